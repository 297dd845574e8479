//! `POST /forms/{key}`: starts a chat from a contact form. It never texts the customer or joins another chat.

use actix_multipart::{Multipart, MultipartError};
use actix_web::http::StatusCode;
use actix_web::web::{Bytes, Data, Json, Path};
use actix_web::{HttpMessage as _, HttpRequest};
use deskbell_domain::ClientMessageId;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::conversations::message_input::MessageBody;
use deskbell_domain::integrations::contact_form::{DUPLICATE_WINDOW, Lead, json_pairs, url_encoded_pairs};
use deskbell_domain::offline_replies::TextConsent;
use deskbell_domain::phone::extract_number;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_events::v1::Callback;
use deskbell_http::{BoundedBody, ClientIp, Problem, RequestTrace};
use deskbell_store::Visitor;
use futures_util::{TryStreamExt as _, stream};
use serde::Serialize;
use utoipa::ToSchema;

use crate::first_message::{FirstMessage, create_conversation};
use crate::openapi::FormProblems;
use crate::problems::run_query;
use crate::state::AppState;
use crate::urgent_chat_limits::Source;

/// The submission is saved.
#[derive(Serialize, ToSchema)]
pub(crate) struct FormReceipt {
    /// Whether the same submission arrived in the last ten minutes, so no chat was started.
    duplicate: bool,
}

/// Submit a contact form
///
/// Starts a chat from any set of fields. Call it from your server, because the key is secret. The customer can be
/// texted only if `sms_consent` is `true`, `yes`, `on`, or `1`.
#[utoipa::path(post, path = "/forms/{key}", operation_id = "submit_form", tag = "conversations",
    params(("key" = String, Path, description = "From Settings > Integrations > Contact forms")),
    request_body(content((Object = "application/json"), (Object = "application/x-www-form-urlencoded"), (Object = "multipart/form-data"))),
    responses((status = 200, description = "The submission is saved", body = FormReceipt), FormProblems),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    trace: RequestTrace,
    key: Path<String>,
    request: HttpRequest,
    BoundedBody(body): BoundedBody,
) -> Result<Json<FormReceipt>, Problem> {
    state.limits.count_read(client.network())?;
    if !run_query(state.store.form_settings()).await?.0.accepts(&key) {
        return Err(Problem::not_found(
            "this form URL is wrong or was replaced; see Settings > Integrations > Contact forms",
        ));
    }
    let (settings, now) = (state.settings.current(), state.clock.now());
    let country = state.texting(&settings).country();
    let lead = Lead::parse(&read_pairs(&request, body).await?, &settings, country)
        .ok_or_else(|| Problem::invalid("the submission is empty; send its fields as form data or JSON"))?;
    let (id, since, sender) = (lead.id(&key, now), now.minus(DUPLICATE_WINDOW), lead.sender(country));
    if run_query(state.store.was_submitted_since([id, lead.id(&key, since)], since)).await? {
        return Ok(Json(FormReceipt { duplicate: true }));
    }
    state.limits.count_form(sender)?;
    let first = first_message(&state, id, lead).await?;
    let stored = create_conversation(&state, Source::Form(sender), trace, first).await?;
    // Elementor shows the customer an error for any status but 200.
    Ok(Json(FormReceipt { duplicate: stored.status != StatusCode::CREATED }))
}

async fn first_message(state: &AppState, id: ClientMessageId, lead: Lead) -> Result<FirstMessage, Problem> {
    let Lead { name, phone, email, page_url, body, answers, agrees_to_texts, urgency } = lead;
    let settings = state.settings.current();
    let texting = state.texting(&settings);
    let can_text = match texting.textable_number(phone.as_deref()) {
        Ok(number) if agrees_to_texts => {
            run_query(state.store.find_suppressed(vec![number.as_e164().to_owned()])).await?.is_empty()
        }
        _ => false,
    };
    let to_call =
        phone.as_ref().filter(|_| !can_text).and_then(|phone| extract_number(phone, texting.country()));
    let consent = Some(if agrees_to_texts { TextConsent::Form } else { TextConsent::CheckboxDeclined });
    let group_id = settings.routing.group_for(page_url.as_deref(), &answers).map(|group| group.id);
    let locale = state.settings.site().widget.locale.clone();
    Ok(FirstMessage {
        client_message_id: id,
        delayed_since: None,
        body: MessageBody::parse(&body).map_err(Problem::internal)?,
        files: Attachments::default(),
        visitor: Visitor { name, email, phone, page_url, locale, group_id, consent, ..Visitor::default() },
        urgency,
        callback: to_call.map(|phone| Callback { phone, can_text }),
        token_hash: TokenHash::FORM,
    })
}

/// Recognizes JSON by its content, because many scripts send it with the wrong type.
async fn read_pairs(request: &HttpRequest, body: Bytes) -> Result<Vec<(String, String)>, Problem> {
    if request.content_type().eq_ignore_ascii_case("multipart/form-data") {
        let parts = Multipart::new(request.headers(), stream::iter([Ok(body)]));
        return multipart_pairs(parts)
            .await
            .map_err(|error| Problem::bad_request("broken_body", error.to_string()));
    }
    let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&body).trim_ascii();
    if !matches!(body, [b'{' | b'[', ..]) {
        return Ok(url_encoded_pairs(body));
    }
    let json = serde_json::from_str(&String::from_utf8_lossy(body));
    Ok(json_pairs("", &json.map_err(|error| Problem::bad_request("invalid_json", error.to_string()))?))
}

async fn multipart_pairs(mut parts: Multipart) -> Result<Vec<(String, String)>, MultipartError> {
    let mut pairs = Vec::new();
    while let Some(part) = parts.try_next().await? {
        let name = part.name().unwrap_or_default().to_owned();
        let file = part
            .content_disposition()
            .and_then(|header| header.get_filename())
            .filter(|file| !file.is_empty());
        let file = file.map(|file| format!("{file} (file not saved)"));
        let content = part.try_collect::<Vec<Bytes>>().await?.concat();
        pairs.push((name, file.unwrap_or_else(|| String::from_utf8_lossy(&content).into_owned())));
    }
    Ok(pairs)
}
