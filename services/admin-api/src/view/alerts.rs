use base64::Engine as _;
use deskbell_domain::company::opening_hours::QuietHours;
use deskbell_domain::people::device::Device;
use deskbell_domain::{DeviceId, RecipientId, Timestamp};
use deskbell_push::BASE64;
use deskbell_store::StoreResult;
use serde::Serialize;
use utoipa::ToSchema;

use crate::access::CurrentUser;
use crate::state::AppState;

/// How one is alerted in the app.
#[derive(Serialize, ToSchema)]
pub(crate) struct Alerts {
    /// The key to subscribe with, in URL-safe Base64; null while alerts are off.
    public_key: Option<String>,
    /// Why they are off, for whoever runs the server.
    off_because: Option<&'static str>,
    /// The number that texts come from, in E.164, if it is known.
    company_number: Option<String>,
    /// Null until an admin links a number to this user. Nothing rings before.
    recipient: Option<OwnRecipient>,
    devices: Vec<DeviceView>,
}

/// One's own place on the list of recipients.
#[derive(Serialize, ToSchema)]
struct OwnRecipient {
    id: RecipientId,
    name: String,
    /// Masked.
    phone: String,
    /// Only tests ring until an admin has confirmed the number.
    verified: bool,
    /// How long an ordinary text waits for one to look at its alert; 0 sends both at once.
    text_after_s: i32,
    /// Null is whenever the company has them.
    quiet_hours: Option<QuietHours>,
}

/// A browser or installed app that gets alerts.
#[derive(Serialize, ToSchema)]
#[schema(as = Device)]
pub(crate) struct DeviceView {
    id: DeviceId,
    #[schema(example = "iPhone")]
    name: String,
    created_at: Timestamp,
    /// When it last showed an alert.
    shown_at: Option<Timestamp>,
    /// Since when its alerts are refused. After 7 days it is removed.
    failing_since: Option<Timestamp>,
    /// Whether it belongs to the login that asks.
    current: bool,
}

impl DeviceView {
    pub(crate) fn new(device: Device, user: &CurrentUser) -> Self {
        let current = user.is_at(&device);
        let Device { id, name, created_at, shown_at, failing_since, .. } = device;
        Self { id, name, created_at, shown_at, failing_since, current }
    }
}

impl Alerts {
    pub(crate) async fn read(state: &AppState, user: &CurrentUser) -> StoreResult<Self> {
        let store = &state.store;
        let key = store.public_push_key().await?.filter(|_| state.site.alerts_off.is_none());
        let no_key = key.is_none().then_some("Start sms-notifier to generate the push notification key.");
        Ok(Self {
            off_because: state.site.alerts_off.or(no_key),
            public_key: key.map(|key| BASE64.encode(key)),
            company_number: store.company_number().await?,
            recipient: store.recipient_of(user.id).await?.map(|own| OwnRecipient {
                id: own.id,
                phone: own.phone.masked(),
                name: own.name,
                verified: own.verified_at.is_some(),
                text_after_s: own.text_after_s,
                quiet_hours: own.quiet_hours,
            }),
            devices: store
                .devices_of(user.id)
                .await?
                .into_iter()
                .map(|device| DeviceView::new(device, user))
                .collect(),
        })
    }
}
