//! Leasing: each due notice within budget gets an attempt, committed before its request starts.

use std::time::Duration;

use deskbell_domain::AttemptId;
use deskbell_domain::delivery::{Channel, Delivery, NewAttempt};
use deskbell_domain::notices::bundling::BundleSummary;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::notices::templates::{
    CallScript, ComposeInput, EmailText, MaxLength, PushText, SmsText,
};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::LinkToken;
use deskbell_store::LeasedBatch;

use super::hints::hint_for_leased;
use super::{Engine, StepError};

const SUMMARY_SEGMENTS: u32 = 2;

/// Builds the store's lease request. Its closures borrow the engine, so it's only valid for one call.
macro_rules! lease_request {
    ($engine:expr, $limit:expr, $urgent_only:expr) => {
        deskbell_domain::notices::dispatch::LeaseRequest {
            sender: $engine.sender(),
            chat_numbers: $engine.chat_numbers(),
            providers: &$engine.served_providers(),
            limit: $limit,
            urgent_only: $urgent_only,
            segment_time: $engine.options.segment_time,
            flood: $engine.options.flood,
            policy: $engine.policy(),
            now: $engine.clock().now(),
            default_country: $engine.options.default_country,
            prepare: &|delivery, summary, settings| $engine.prepare(delivery, summary, settings),
            plan_cap_warning: &|warning, settings, recipients| {
                $engine.planner($engine.provider.name(), settings, recipients).daily_limit(warning)
            },
        }
    };
}
pub(super) use lease_request;

/// A message body and its cost against the daily limit.
pub(super) struct RenderedBody {
    body: String,
    segments: u32,
}

impl From<SmsText> for RenderedBody {
    fn from(text: SmsText) -> Self {
        Self { segments: text.segments(), body: text.into_body() }
    }
}

impl From<EmailText> for RenderedBody {
    fn from(email: EmailText) -> Self {
        Self { segments: 1, body: email.to_string() }
    }
}

impl From<PushText> for RenderedBody {
    fn from(push: PushText) -> Self {
        Self { segments: 0, body: push.to_string() }
    }
}

impl Engine {
    /// Commits attempts for at most `limit` due notices, in order of priority. After an error, either
    /// nothing was leased or the leases will expire.
    pub async fn lease(&self, limit: usize, urgent_only: bool) -> Result<LeasedBatch, StepError> {
        let lease = self.store.lease(&lease_request!(self, limit, urgent_only)).await?;
        self.send_hints(lease.attempts.iter().map(hint_for_leased));
        if self.channel() != Channel::Push {
            log_unsent(&lease);
        }
        Ok(lease)
    }

    /// Requeues notices that were postponed or skipped for a reason that no longer applies. Returns the
    /// count.
    pub async fn reschedule(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let postponed = self.store.reschedule(now).await?;
        let next = self.store.failover_texts(now).await?;
        let failovers = if next.is_empty() { 0 } else { self.store.schedule_failover(&next, now).await? };
        Ok(postponed + failovers)
    }

    /// Composes the text. Each attempt has its own link, which identifies its text at the provider.
    pub(super) fn prepare(
        &self,
        delivery: &Delivery,
        summary: Option<&BundleSummary>,
        settings: &NotificationSettings,
    ) -> NewAttempt {
        let token = self.with_rng(LinkToken::generate);
        if delivery.is_to_customer() {
            return self.prepare_for_customer(delivery, &token);
        }

        let opens_chat = links_to_chat(delivery) && (delivery.is_text() || delivery.is_email());
        let link = format!("{}/{}", self.options.admin_url, self.link_path(delivery, summary, &token));
        let offers_commands = delivery.kind.is_urgent() && self.sms.kind() != SenderKind::OneWay;
        let country = settings.country.unwrap_or(self.options.default_country);
        let link = if delivery.is_text() && summary.is_none() {
            delivery.facts.text_ending(&link, offers_commands, country)
        } else {
            link
        };

        let delay = self.clock().now().since(delivery.created_at);
        let single_input =
            ComposeInput::new(delivery.kind, &delivery.facts, delay, &link, settings.other_scripts);
        let render = |input: &ComposeInput<'_>| match self.channel() {
            Channel::Sms => RenderedBody::from(SmsText::compose(input)),
            Channel::Email => EmailText::notice(input, opens_chat).into(),
            Channel::Push => PushText::notice(input).into(),
            Channel::Voice => RenderedBody {
                segments: 1,
                body: CallScript::notice(input, self.provider.call_capability()).to_string(),
            },
        };

        let text = match summary {
            None => {
                let label = delivery.facts.label();
                render(&ComposeInput {
                    customer_name: label.as_deref().or(single_input.customer_name),
                    ..single_input
                })
            }
            Some(bundle) => {
                let is_urgent = delivery.kind.is_urgent();
                let segments = SUMMARY_SEGMENTS + u32::from(bundle.has_quotes || is_urgent);
                // Quote the latest urgent message: earlier ones may be spam meant to hide it.
                let (customer_name, preview) = if is_urgent {
                    (bundle.latest.0.as_deref(), &bundle.urgent_preview())
                } else {
                    (None, &bundle.names.join(", "))
                };
                render(&ComposeInput {
                    kind: delivery.kind,
                    bundle: summary,
                    max_length: single_input.max_length.min(MaxLength::segments(segments)),
                    customer_name,
                    preview,
                    ..single_input
                })
            }
        };

        self.new_attempt(text, &token, opens_chat, self.options.link_ttl)
    }

    /// The admin panel path that a notice links to. Push devices are logged in, so their links need no token.
    fn link_path(&self, delivery: &Delivery, summary: Option<&BundleSummary>, token: &LinkToken) -> String {
        let is_test = delivery.kind == NoticeKind::Test;
        let admin_page = delivery.kind.rules().admin_page;

        if delivery.is_push() {
            if let Some((path, anchor)) = admin_page {
                return format!("{}{anchor}", path.trim_end_matches('?'));
            }
            if let Some(chat) = delivery.conversation_id
                && summary.is_none()
            {
                return format!("inbox/{chat}");
            }
            return if is_test { "phone" } else { "inbox" }.to_owned();
        }

        // Even a link that opens no chat has the token, because that identifies the text at the provider.
        let secret = token.reveal();
        if let Some((path, anchor)) = admin_page {
            format!("{path}{secret}{anchor}")
        } else if links_to_chat(delivery) {
            format!("r/{secret}")
        } else if is_test {
            format!("?test={secret}")
        } else {
            format!("?{secret}")
        }
    }

    pub(super) fn new_attempt(
        &self,
        RenderedBody { body, segments }: RenderedBody,
        token: &LinkToken,
        opens_chat: bool,
        link_ttl: Duration,
    ) -> NewAttempt {
        NewAttempt {
            id: AttemptId::mint(self.clock()),
            segments,
            stored_body: token.redact(&body),
            body,
            reference: token.reference(),
            link_hash: opens_chat.then(|| *token.hash().as_bytes()),
            link_expires_at: self.clock().now().plus(link_ttl),
            chat_number: None,
        }
    }
}

const fn links_to_chat(delivery: &Delivery) -> bool {
    delivery.conversation_id.is_some() && delivery.recipient_id.is_some() && !delivery.facts.withholds_link()
}

pub(super) fn log_unsent(lease: &LeasedBatch) {
    if lease.abandoned > 0 {
        tracing::error!(
            notices = lease.abandoned,
            "notifications not sent: expired or too long for the daily limit; see the delivery log"
        );
    }
    if lease.deferred > 0 {
        tracing::info!(
            notices = lease.deferred,
            "notifications delayed by other texts to the same phone, quiet hours, or the daily limit; see \
             the delivery log"
        );
    }
}
