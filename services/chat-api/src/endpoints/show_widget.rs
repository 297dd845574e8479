//! `GET /api/v1/widget`: what the chat window shows before there is a conversation.

use actix_web::http::header;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::Timestamp;
use deskbell_domain::conversations::Via;
use deskbell_domain::phone::{fewest_digits, tel_uri};
use deskbell_http::{ClientIp, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::business_hours::BusinessHours;
use crate::openapi::{OriginProblem, StorageProblem};
use crate::problems::read;
use crate::state::AppState;

const CACHED_FOR: &str = "max-age=15";

/// What the chat window shows before there is a conversation.
#[derive(Serialize, ToSchema)]
pub(crate) struct WidgetInfo {
    /// The company's name.
    #[schema(example = "Miller Plumbing")]
    business_name: String,
    /// Whether it is open.
    open: bool,
    /// When it opens again, if it is closed and that is known (RFC 3339, UTC).
    #[schema(required = true)]
    open_again_at: Option<Timestamp>,
    /// How long a first answer took lately (the median, in seconds); null when too few were given to tell.
    #[schema(required = true, minimum = 0)]
    answers_within_s: Option<u64>,
    /// Whether a visitor may say that a message is urgent.
    urgent_allowed: bool,
    /// Whether an urgent message notifies staff right now. If not, don't promise that it does.
    #[schema(required = false)]
    can_notify: bool,
    /// Digits of the shortest full telephone number in the company's country. Whoever leaves one with fewer should be asked
    /// whether it is complete, and be believed.
    #[schema(example = 10)]
    phone_digits_min: usize,
    /// What is said before the customer has written; null: the window's own words.
    #[schema(required = true)]
    greeting: Option<String>,
    /// Whom to call in an emergency, or when the chat is out of order; null if the company names nobody.
    #[schema(required = true)]
    emergency_phone: Option<EmergencyPhone>,
    /// The ways by which an answer can follow a customer who has left. Promise no other.
    answers_by: Vec<Via>,
    /// What has to be linked where a number is asked for, in the sentence that carriers want; null where a short one will do.
    #[schema(required = true)]
    text_terms: Option<TextTerms>,
    /// Whether name and number are asked for before the first message, and not after it.
    contact_first: bool,
    /// Whether a visitor may send photos, PDFs and voice messages.
    files_allowed: bool,
    /// Whether photos may be in HEIC.
    reads_heic: bool,
}

/// Pages of the company.
#[derive(Serialize, ToSchema)]
pub(crate) struct TextTerms {
    terms_url: String,
    privacy_url: String,
}

/// A telephone number.
#[derive(Serialize, ToSchema)]
pub(crate) struct EmergencyPhone {
    /// As the company writes it.
    #[schema(example = "(415) 555-2671")]
    text: String,
    /// To call it (RFC 3966).
    #[schema(example = "tel:+14155552671")]
    uri: String,
}

/// Tells about the company.
#[utoipa::path(
    get,
    path = "/api/v1/widget",
    operation_id = "show_widget",
    tag = "widget",
    responses(
        (status = 200, description = "The company, its hours and how fast it answers", body = WidgetInfo),
        StorageProblem,
        OriginProblem,
    ),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    request: HttpRequest,
) -> Result<HttpResponse, Problem> {
    state.installations.note(request.headers(), client.network());
    let settings = state.settings.current();
    let hours = BusinessHours::new(state.settings.clone(), state.clock.clone()).now();
    let site = state.settings.site();
    let country = settings.country.unwrap_or(state.default_country);
    let emergency_phone = site
        .emergency_phone
        .as_ref()
        .and_then(|text| Some(EmergencyPhone { text: text.clone(), uri: tel_uri(text, country)? }));
    let texting = state.texting(&settings);
    let median = read(state.answer_time.median(&state.store, state.clock.now())).await?;
    Ok(HttpResponse::Ok().insert_header((header::CACHE_CONTROL, CACHED_FOR)).json(WidgetInfo {
        business_name: settings.business_name.clone(),
        open: hours.open,
        can_notify: hours.can_notify,
        open_again_at: hours.open_again_at,
        answers_within_s: median.map(|median| median.as_secs()),
        urgent_allowed: settings.visitor_may_mark_urgent,
        phone_digits_min: fewest_digits(country),
        greeting: site.widget.greeting.clone(),
        emergency_phone,
        answers_by: texting
            .is_on()
            .then_some(Via::Text)
            .into_iter()
            .chain(texting.mails().then_some(Via::Mail))
            .collect(),
        text_terms: texting.terms_to_show().map(|(terms, privacy)| TextTerms {
            terms_url: terms.to_owned(),
            privacy_url: privacy.to_owned(),
        }),
        contact_first: site.widget.contact_first,
        files_allowed: state.takes_files(),
        reads_heic: deskbell_files::READS_HEIC,
    }))
}
