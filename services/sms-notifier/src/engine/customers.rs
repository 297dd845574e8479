//! Composes the customer texts and emails that admin-api plans, and registers whether they can be sent.

use deskbell_domain::delivery::{Delivery, NewAttempt};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::wording::{CustomerText, MailText, SmsText};
use deskbell_domain::people::token::LinkToken;
use deskbell_domain::reaching::SenderKind;

use super::{Engine, StepError};

impl Engine {
    /// Tells the other services what this notifier can send, so no customer is promised a text that cannot go out.
    pub async fn announce(&self) -> Result<(), StepError> {
        self.announce_mail().await?;
        self.store.retry_refused_mails(self.clock().now()).await?;
        let kind = match self.provider.kind() {
            SenderKind::Simulated if self.options.is_chat_public => None,
            _ if self.options.customer_links_lead_nowhere() => {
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
            .announce_sender(self.provider.sender(), kind, self.provider.leaves_to().is_none())
            .await?)
    }

    pub(super) fn prepare_for_customer(&self, delivery: &Delivery, token: &LinkToken) -> NewAttempt {
        let facts = &delivery.facts;
        if delivery.kind == NoticeKind::CustomerReceipt {
            // Receipts have no link. A number gets only one per day, so the body identifies it in the
            // provider's list.
            let attempt = self.attempt(
                SmsText::new(facts.preview.clone()).into(),
                token,
                false,
                self.options.customer_link_ttl,
            );
            return NewAttempt { reference: facts.preview.clone(), ..attempt };
        }
        let answer = facts.answer.as_ref();
        let text = CustomerText {
            business_name: &facts.business_name,
            answers: &facts.preview,
            locale: answer.and_then(|answer| answer.locale.as_deref()).unwrap_or("en"),
            link: &format!("{}/c/{}", self.options.chat_url, token.reveal()),
            can_be_answered: self.provider.kind() != SenderKind::OneWay,
            is_confirmed: answer.is_some_and(|answer| answer.is_confirmed && !answer.is_first),
        };
        let worded = if self.sends_mail() { MailText::answer(&text).into() } else { text.compose().into() };
        self.attempt(worded, token, true, self.options.customer_link_ttl)
    }
}
