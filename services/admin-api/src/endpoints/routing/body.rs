use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::routing::CallHandling;
use deskbell_domain::routing::{AutoAssignment, EscalationSettings, Group, InvalidRouting, Routing};
use deskbell_http::Problem;
use deskbell_store::StoreResult;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::state::AppState;

/// Rules for notifying recipients and assigning chats. Without groups, all recipients are notified
/// immediately.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Routing)]
pub(crate) struct RoutingBody {
    groups: Vec<Group>,
    urgent: EscalationSettings,
    #[serde(rename = "share")]
    auto_assignment: AutoAssignment,
    /// Unchanged if omitted.
    #[schema(nullable = false)]
    incoming_calls: Option<CallHandling>,
}

impl RoutingBody {
    /// `pointer` is the JSON pointer to this object in the request body.
    pub(crate) async fn into_validated(self, state: &AppState, pointer: &str) -> Result<Routing, Problem> {
        let recipients = state.store.recipients().await?;
        let Self { groups, urgent, auto_assignment, incoming_calls } = self;
        let stored = state.store.settings().await?.settings.routing;

        let incoming_calls = incoming_calls.unwrap_or(stored.incoming_calls);
        let mut routing = Routing { groups, urgent, auto_assignment, incoming_calls };
        routing.keep_omitted_offices(&stored, &recipients);

        let invalid =
            |InvalidRouting { field, message }| Problem::invalid_field(format!("{pointer}{field}"), message);
        routing.validated(&recipients).map_err(invalid)
    }
}

/// The routing settings and related configuration.
#[derive(Serialize, ToSchema)]
pub(crate) struct StoredRouting {
    /// The settings version, shared with the notification settings.
    version: i64,
    routing: RoutingBody,
    /// The time zone for shift changes and routing previews. Null if the business hasn't set one, in which
    /// case UTC is used.
    time_zone: Option<String>,
    /// Whether business hours are set. Until they are, `business_hours_members` has no effect.
    has_business_hours: bool,
    /// Whether a phone number is configured for outgoing calls.
    can_call: bool,
    /// Whether Twilio can notify this server when a recipient presses 1.
    hears_keys: bool,
    /// The number that calls come from, in E.164 format, if known.
    call_number: Option<String>,
}

impl StoredRouting {
    pub(crate) async fn read(state: &AppState) -> StoreResult<Self> {
        let stored = state.store.settings().await?;
        let recipients = state.store.recipients().await?;
        let time_zone = stored.settings.known_time_zone();
        let calling = state.store.call_capability().await?;

        let Routing { mut groups, urgent, auto_assignment, incoming_calls } = stored.settings.routing;
        for group in &mut groups {
            group.members = group.members_among(&recipients).iter().map(|member| member.id).collect();
            group.office = Some(group.office_among(&recipients).iter().map(|member| member.id).collect());
        }

        Ok(Self {
            version: stored.version,
            routing: RoutingBody { groups, urgent, auto_assignment, incoming_calls: Some(incoming_calls) },
            time_zone: time_zone.map(String::from),
            has_business_hours: stored.settings.opening_hours.is_some(),
            can_call: calling.is_some(),
            hears_keys: calling == Some(CallCapability::WithKeypad),
            call_number: state.site.call_number.clone(),
        })
    }
}
