//! `PUT /api/v1/conversations/{id}/contact`: adds or corrects the customer's contact details. Sends no text.

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::message_input::{ContactEmail, ContactPhone, CustomerName};
use deskbell_domain::offline_replies::TextConsent;
use deskbell_http::{ClientIp, JsonBody, Problem};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::offline_reply::{ContactAuthor, ContactChange, ContactChangeOutcome};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::show_contact::Contact;
use crate::openapi::{ContactProblems, OriginProblem, VisitorProblems};
use crate::problems::{conversation_not_found, run_query};
use crate::state::AppState;
use crate::widget::verified_customer;
use crate::widget::visitor_auth::VisitorAuth;

/// The contact details to update. Omitted or blank fields are left unchanged. Limits are the same as when
/// starting a chat.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditContact {
    name: Option<String>,
    phone: Option<String>,
    email: Option<String>,
    /// Whether the SMS consent notice was shown below the phone number field. Stored as proof of consent, unless
    /// the business requires opt-in.
    #[serde(default)]
    agrees_to_texts: bool,
    /// Whether the customer checked the SMS consent box. It overrides `agrees_to_texts`. If `false`, they
    /// aren't texted until they agree or text first. `true` counts only with the `phone` that it's for. Where the
    /// business requires opt-in, a new or changed number isn't texted unless this is `true`.
    #[schema(nullable = false)]
    sms_consent: Option<bool>,
    /// A JWT from your website that verifies the customer's identity. Its email address and phone number fill
    /// in any missing values. If it includes a name, the customer can no longer change their name.
    customer_token: Option<String>,
}

/// Update contact details
///
/// Adds or corrects the customer's name, phone number, or email address.
#[utoipa::path(
    put,
    path = "/api/v1/conversations/{conversation_id}/contact",
    operation_id = "update_contact",
    tag = "conversations",
    params(("conversation_id" = String, Path, format = Uuid, description = "The chat ID")),
    request_body = EditContact,
    responses(
        (status = 200, description = "The updated contact details", body = Contact),
        VisitorProblems,
        ContactProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    id: Path<ConversationId>,
    JsonBody(mut body): JsonBody<EditContact>,
) -> Result<Json<Contact>, Problem> {
    state.limits.count_message(client.network(), visitor.0)?;
    visitor.check(&state, *id).await?;

    let is_phone_typed = body.phone.is_some();
    let has_details =
        is_phone_typed || body.name.is_some() || body.email.is_some() || body.customer_token.is_some();
    if body.sms_consent == Some(true) && !has_details {
        return Err(Problem::invalid_field(
            "/phone",
            "is required, because consent covers only the number that comes with it",
        ));
    }

    let customer_token_problem = body.apply_customer_token(&state, *id).await?;

    let settings = state.settings.current();
    let texting = state.texting(&settings);
    let change = ContactChange {
        name: body.name.as_deref().and_then(CustomerName::new).map(|name| Some(name.into_string())),
        phone: body.phone.as_deref().and_then(ContactPhone::new).map(|phone| Some(phone.into_string())),
        email: body.email.as_deref().and_then(ContactEmail::new).map(|email| Some(email.into_string())),
        country: texting.country(),
        needs_consent: is_phone_typed && texting.requires_opt_in(),
    };

    // Only a number that the customer entered can have their consent.
    let consent = if is_phone_typed {
        let agrees_by_notice = body.agrees_to_texts && !texting.requires_opt_in();
        let notice = if agrees_by_notice { texting.consent_notice() } else { None };
        body.sms_consent.map(TextConsent::from_checkbox).or(notice)
    } else {
        let is_unasked_number = change.phone.is_some() && texting.requires_opt_in();
        let has_declined = body.sms_consent == Some(false);
        (is_unasked_number || has_declined).then_some(TextConsent::CheckboxDeclined)
    };

    let author = ContactAuthor { token: visitor.0, consent, now: state.clock.now() };
    match run_query(state.store.update_contact_as_visitor(*id, &change, author)).await? {
        ContactChangeOutcome::Done(chat) => {
            hint::publish_activity(&state.bus, *id, ConversationActivity::Changed);
            let mut contact = Contact::load(*chat, &state).await?;
            contact.customer_token_problem = customer_token_problem;
            Ok(Json(contact))
        }
        ContactChangeOutcome::LimitReached => Err(Problem::conflict(
            "too_many_corrections",
            "contact details can no longer be changed; send them in a message instead",
        )),
        ContactChangeOutcome::NotFound => Err(conversation_not_found()),
    }
}

impl EditContact {
    /// Merges in the verified identity; a typed name never replaces a verified one. Returns why the token was
    /// ignored, if it was.
    async fn apply_customer_token(
        &mut self,
        state: &AppState,
        id: ConversationId,
    ) -> Result<Option<String>, Problem> {
        let (verified, problem) =
            verified_customer::verify_identity(state, self.customer_token.as_deref()).await?;

        if let Some(customer) = verified {
            let is_same_customer = run_query(state.store.set_verified_customer(id, &customer)).await?;
            if !is_same_customer {
                self.name = None;
                self.email = None;
                self.phone = None;
                self.sms_consent = None;
                return Ok(Some(
                    "this chat belongs to another customer; call reset() when a customer logs out".to_owned(),
                ));
            }

            let chat = run_query(state.store.conversation(id)).await?.ok_or_else(conversation_not_found)?;
            if self.email.is_none() && chat.email.is_none() {
                self.email = customer.email;
            }
            if self.phone.is_none() && chat.phone.is_none() {
                self.phone = customer.phone;
            }
        }

        if self.name.is_some() || self.customer_token.is_some() {
            let extras =
                run_query(state.store.extras_by_conversation(&[id])).await?.remove(&id).unwrap_or_default();
            self.name = extras.customer_name.or(self.name.take());
        }

        Ok(problem)
    }
}
