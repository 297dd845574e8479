//! Composes the customer texts and emails that admin-api plans, and registers whether they can be sent.

use deskbell_domain::delivery::{Delivery, NewAttempt};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::templates::{CustomerText, EmailText, SmsText};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::team::token::LinkToken;

use super::{Engine, StepError};

impl Engine {
    /// Tells the other services what this notifier can send, so no customer is promised a text that cannot go out.
    pub async fn register_sender(&self) -> Result<(), StepError> {
        self.register_email_sender().await?;
        self.store.retry_rejected_emails(self.clock().now()).await?;
        let kind = match self.provider.kind() {
            SenderKind::Simulated if self.options.is_chat_public => None,
            _ if self.options.are_customer_links_unreachable() => {
                tracing::warn!(
                    "not sending texts or emails to customers because their links wouldn't work; set \
                     PUBLIC_CHAT_URL"
                );
                None
            }
            kind => Some(kind),
        };
        Ok(self
            .store
            .announce_sender(self.provider.sender(), kind, self.provider.defers_to().is_none())
            .await?)
    }

    pub(super) fn prepare_for_customer(&self, delivery: &Delivery, token: &LinkToken) -> NewAttempt {
        let facts = &delivery.facts;
        if delivery.kind == NoticeKind::CustomerReceipt {
            // Receipts have no link. A number gets only one per day, so the body identifies it in the
            // provider's list.
            let attempt = self.new_attempt(
                SmsText::new(facts.preview.clone()).into(),
                token,
                false,
                self.options.customer_link_ttl,
            );
            return NewAttempt { reference: facts.preview.clone(), ..attempt };
        }
        let reply = facts.answer.as_ref();
        let text = CustomerText {
            business_name: &facts.business_name,
            replies: &facts.preview,
            locale: reply.and_then(|reply| reply.locale.as_deref()).unwrap_or("en"),
            link: &format!("{}/c/{}", self.options.chat_url, token.reveal()),
            accepts_replies: self.provider.kind() != SenderKind::OneWay,
            is_confirmed: reply.is_some_and(|reply| reply.is_confirmed && !reply.is_first),
        };
        let body = if self.sends_email() { EmailText::reply(&text).into() } else { text.compose().into() };
        self.new_attempt(body, token, true, self.options.customer_link_ttl)
    }
}
