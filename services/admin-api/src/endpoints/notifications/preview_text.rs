//! Composes the preview with the same code as real notices.

use actix_web::web::{Data, Json};
use deskbell_domain::dispatch::CommandHints;
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_facts::excerpt::Quote;
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::templates::{ComposeInput, MaxLength, SmsText};
use deskbell_domain::settings::OtherScripts;
use deskbell_domain::sms::{Encoding, count};
use deskbell_http::{JsonBody, Problem};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use crate::state::AppState;
use crate::view::cost::Cost;

/// The same length as a real token.
pub(crate) const EXAMPLE_TOKEN: &str = "Ab3dEf6hIj9lMn2pQr5tUv";
pub(crate) const EXAMPLE_CUSTOMER: &str = "Maria Lopez";
const EXAMPLE_BODY: &str = "Hello, my sink is leaking. Can you come today?";

/// The notification to preview. Omitted fields use your settings or sample values.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NotificationPreviewRequest {
    /// The notification type. Defaults to `new_chat`.
    #[serde(rename = "type")]
    kind: Option<NoticeKind>,
    #[validate(length(max = 200))]
    business_name: Option<String>,
    #[validate(length(max = 200))]
    customer: Option<String>,
    #[validate(length(max = 4000))]
    body: Option<String>,
    other_scripts: Option<OtherScripts>,
}

/// A preview of a notification text.
#[derive(Serialize, ToSchema)]
pub(crate) struct NotificationPreview {
    /// The message text, with a sample link.
    text: String,
    encoding: Encoding,
    /// The number of billable SMS segments.
    segments: u32,
    /// The message length, in septets for GSM-7 or UTF-16 code units for UCS-2.
    septets_or_units: u32,
    /// The maximum number of septets or code units per segment.
    max_in_segment: u32,
    /// The cost per recipient. Null if no price is set.
    cost: Option<Cost>,
}

/// Preview a notification
#[utoipa::path(post, path = "/api/v1/notifications/preview", operation_id = "preview_notification",
    request_body = NotificationPreviewRequest, responses((status = 200, description = "The preview.", body = NotificationPreview))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    JsonBody(request): JsonBody<NotificationPreviewRequest>,
) -> Result<Json<NotificationPreview>, Problem> {
    let settings = state.store.settings().await?.settings;
    let kind = request.kind.unwrap_or(NoticeKind::Chat(NoticeType::NewChat));
    let waiting_s = u64::from(settings.unassigned_after_s);

    let body = request.or_example(request.body.as_deref(), EXAMPLE_BODY, kind).unwrap_or_default();
    let path = if kind == NoticeKind::Test { "?test=" } else { "r/" };
    let link = format!("{}/{path}{EXAMPLE_TOKEN}", state.site.url);

    let text = SmsText::compose(&ComposeInput {
        claimed_by: None,
        passed_by: None,
        business_name: request.business_name.as_deref().unwrap_or(&settings.business_name),
        kind,
        waiting_s,
        bundle: None,
        customer_name: request.or_example(request.customer.as_deref(), EXAMPLE_CUSTOMER, kind),
        preview: Quote::new(None, body).words.into(),
        link: &NoticeFacts::default().text_ending(
            &link,
            CommandHints::for_sample(kind.is_urgent()),
            state.site.default_country,
        ),
        max_length: MaxLength::segments(kind.segments(&NoticeFacts::default())),
        other_scripts: request.other_scripts.unwrap_or(settings.other_scripts),
    });

    let size = count(text.body());
    Ok(Json(NotificationPreview {
        encoding: size.encoding,
        segments: size.segments,
        septets_or_units: size.units,
        max_in_segment: size.encoding.max_in_segment(size.segments),
        cost: Cost::for_segments(u64::from(size.segments), &settings),
        text: text.into_body(),
    }))
}

impl NotificationPreviewRequest {
    /// Falls back to the example, except for a test, which has no customer.
    fn or_example<'a>(
        &self,
        value: Option<&'a str>,
        example: &'static str,
        kind: NoticeKind,
    ) -> Option<&'a str> {
        value.or((kind != NoticeKind::Test).then_some(example))
    }
}
