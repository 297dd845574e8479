//! `GET /api/v1/widget`: the details the widget shows before a conversation starts.

use actix_web::http::header;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Via;
use deskbell_domain::phone::{min_digits, tel_uri};
use deskbell_http::{ClientIp, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::background::business_hours::BusinessHours;
use crate::openapi::{OriginProblem, StorageProblem};
use crate::problems::run_query;
use crate::state::AppState;

const CACHE_POLICY: &str = "max-age=15";

/// The business details and settings that the chat widget needs before a chat starts.
#[derive(Serialize, ToSchema)]
pub(crate) struct WidgetInfo {
    /// The business name.
    #[schema(example = "Miller Plumbing")]
    business_name: String,
    /// Whether the business is currently open.
    open: bool,
    /// When the business reopens, if it's closed and the time is known (RFC 3339, UTC).
    #[schema(required = true)]
    open_again_at: Option<Timestamp>,
    /// The median time to first reply for recent chats, in seconds. Null if there isn't enough data.
    #[schema(required = true, minimum = 0)]
    answers_within_s: Option<u64>,
    /// Whether customers can mark a message as urgent.
    urgent_allowed: bool,
    /// Whether an urgent message notifies staff right now. If not, don't promise that it does.
    #[schema(required = false)]
    can_notify: bool,
    /// The minimum number of digits in a full phone number in the business's country. If a customer enters
    /// fewer, ask them to confirm the number, then accept it.
    #[schema(example = 10)]
    phone_digits_min: usize,
    /// The IANA time zone that the business's hours and auto-replies use. Absent if it has no business hours.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false, example = "America/Chicago")]
    time_zone: Option<String>,
    /// The greeting shown before the customer's first message, or null to use the widget's default.
    #[schema(required = true)]
    greeting: Option<String>,
    /// The number to call in an emergency or when chat is unavailable. Null if none is set.
    #[schema(required = true)]
    emergency_phone: Option<EmergencyPhone>,
    /// The channels available for offline replies after a customer leaves. Offer only these channels.
    answers_by: Vec<Via>,
    /// The links to include in the carrier-required consent notice when you ask for a phone number. Null if
    /// the short notice is enough.
    #[schema(required = true)]
    text_terms: Option<TextTerms>,
    /// Whether to show an SMS consent checkbox, initially empty, and send its state as `sms_consent`.
    #[schema(required = false)]
    sms_consent_required: bool,
    /// Whether the business texts only customers who opt in. While you show no checkbox, send `sms_consent` as
    /// `false`, so that the customer isn't texted if the business turns on texts later.
    #[schema(required = false)]
    sms_opt_in_only: bool,
    /// Whether to ask for the customer's name and phone number before their first message instead of after.
    contact_first: bool,
    /// Whether customers can send photos, PDFs, and voice messages.
    files_allowed: bool,
    /// Whether the server converts HEIC photos to JPEG. If not, it keeps them as downloads.
    reads_heic: bool,
}

/// Links to the business's terms of service and privacy policy.
#[derive(Serialize, ToSchema)]
pub(crate) struct TextTerms {
    terms_url: String,
    privacy_url: String,
}

/// The business's emergency phone number.
#[derive(Serialize, ToSchema)]
pub(crate) struct EmergencyPhone {
    /// The number, formatted for display.
    #[schema(example = "(415) 555-2671")]
    text: String,
    /// The number as a `tel:` URI (RFC 3966).
    #[schema(example = "tel:+14155552671")]
    uri: String,
}

/// Get widget settings
///
/// Returns the business's name, availability, typical reply time, and chat widget settings.
#[utoipa::path(
    get,
    path = "/api/v1/widget",
    operation_id = "get_widget_settings",
    tag = "widget",
    responses(
        (status = 200, description = "The business details and widget settings", body = WidgetInfo),
        StorageProblem,
        OriginProblem,
    ),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    request: HttpRequest,
) -> Result<HttpResponse, Problem> {
    state.installations.record(request.headers(), client.network());

    let settings = state.settings.current();
    let hours = BusinessHours::new(state.settings.clone(), state.clock.clone()).availability();
    let zone = settings.local_time_zone();
    let site = state.settings.site();
    let country = settings.country.unwrap_or(state.default_country);
    let emergency_phone = site
        .emergency_phone_text(country)
        .and_then(|text| Some(EmergencyPhone { uri: tel_uri(&text, country)?, text }));

    let texting = state.texting(&settings);
    let median = run_query(state.reply_time.median(&state.store, state.clock.now())).await?;

    let mut answers_by = Vec::new();
    if texting.asks_for_consent() {
        answers_by.push(Via::Text);
    }
    if texting.emails_enabled() {
        answers_by.push(Via::Mail);
    }

    Ok(HttpResponse::Ok().insert_header((header::CACHE_CONTROL, CACHE_POLICY)).json(WidgetInfo {
        business_name: settings.business_name.clone(),
        open: hours.open,
        can_notify: hours.can_notify,
        open_again_at: hours.open_again_at,
        time_zone: zone.iana_name().filter(|_| settings.opening_hours.is_some()).map(str::to_owned),
        answers_within_s: median.map(|median| median.as_secs()),
        urgent_allowed: settings.visitor_may_mark_urgent,
        phone_digits_min: min_digits(country),
        greeting: site.widget.greeting.clone(),
        emergency_phone,
        answers_by,
        text_terms: texting.terms_to_show().map(|(terms, privacy)| TextTerms {
            terms_url: terms.to_owned(),
            privacy_url: privacy.to_owned(),
        }),
        sms_consent_required: texting.requires_checkbox(),
        sms_opt_in_only: texting.requires_opt_in(),
        contact_first: site.widget.contact_first,
        files_allowed: state.accepts_files(),
        reads_heic: deskbell_files::SUPPORTS_HEIC,
    }))
}
