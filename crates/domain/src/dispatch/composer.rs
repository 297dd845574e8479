//! Turns a delivery into an attempt: its words, its link, and its cost. The wording is in [`crate::notices::templates`].

use std::sync::Mutex;
use std::time::Duration;

use rand::rngs::StdRng;

use crate::delivery::{Channel, Delivery, NewAttempt};
use crate::dispatch::{BusinessSnapshot, CommandHints};
use crate::ids::AttemptId;
use crate::notice_facts::TextLength;
use crate::notice_facts::excerpt::QuoteExtent;
use crate::notice_kinds::NoticeKind;
use crate::notices::bundling::BundleSummary;
use crate::notices::call_limits::CallCapability;
use crate::notices::templates::{
    CallScript, ComposeInput, CustomerText, EmailText, MaxLength, PushText, SmsText,
};
use crate::offline_replies::SenderKind;
use crate::phone::{Country, PhoneNumber};
use crate::team::bearer_token::LinkToken;
use crate::time::Clock;

const SUMMARY_SEGMENTS: u32 = 2;

pub struct Composer<'a> {
    pub channel: Channel,
    /// What the SMS sender can do.
    pub sender_kind: SenderKind,
    /// Set only for calls.
    pub call_capability: Option<CallCapability>,
    /// Base of recipients' links: `{admin_url}/r/<token>`.
    pub admin_url: &'a str,
    pub link_ttl: Duration,
    /// Base of customers' links: `{chat_url}/c/<token>`.
    pub chat_url: &'a str,
    pub customer_link_ttl: Duration,
    /// Used if the business hasn't set a country.
    pub default_country: Country,
    /// Generates the links' tokens.
    pub rng: &'a Mutex<StdRng>,
    pub clock: &'a dyn Clock,
}

impl Composer<'_> {
    /// Composes the text of a delivery, or of the bundle that it carries. Each attempt has its own link, which
    /// identifies its text at the provider.
    pub fn compose(
        &self,
        delivery: &Delivery,
        summary: Option<&BundleSummary>,
        business: &BusinessSnapshot,
    ) -> NewAttempt {
        let settings = &business.settings;
        let token = LinkToken::generate(&mut *self.rng.lock().expect("RNG lock is not poisoned"));
        if delivery.is_to_customer() {
            return self.compose_for_customer(delivery, &token);
        }

        if delivery.kind == NoticeKind::JobMoved && delivery.is_text() {
            let input =
                ComposeInput::new(delivery.kind, &delivery.facts, Duration::ZERO, "", settings.other_scripts);
            return self.unlinked_attempt(SmsText::compose(&input), &token);
        }

        // A push notification or a call has no link that works without a login.
        let opens_chat = links_to_chat(delivery) && (delivery.is_text() || delivery.is_email());
        let ending = self.ending(delivery, summary, &token, business);

        let delay = self.clock.now().since(delivery.created_at);
        let input = ComposeInput::new(delivery.kind, &delivery.facts, delay, &ending, settings.other_scripts);
        let (body, shown_quotes) = match summary {
            None => self.render_single(delivery, input, opens_chat),
            Some(bundle) => (self.render_bundle(delivery, bundle, &input, opens_chat), Vec::new()),
        };

        NewAttempt { shown_quotes, ..self.new_attempt(body, &token, opens_chat, self.link_ttl) }
    }

    fn compose_for_customer(&self, delivery: &Delivery, token: &LinkToken) -> NewAttempt {
        let facts = &delivery.facts;
        if delivery.kind == NoticeKind::CustomerReceipt {
            return self.unlinked_attempt(SmsText::new(facts.preview.clone()), token);
        }

        let reply = facts.reply();
        let text = CustomerText {
            business_name: &facts.business_name,
            replies: &facts.preview,
            locale: reply.and_then(|reply| reply.locale.as_deref()).unwrap_or("en"),
            link: &format!("{}/c/{}", self.chat_url, token.reveal()),
            accepts_replies: self.accepts_replies(delivery),
            is_confirmed: reply.is_some_and(|reply| reply.is_confirmed && !reply.is_first),
        };

        let body = if delivery.is_email() { EmailText::reply(&text).into() } else { text.compose().into() };
        let opens_chat = true;
        self.new_attempt(body, token, opens_chat, self.customer_link_ttl)
    }

    /// The link. A text about one chat also says what to do, such as "Text 1 to claim".
    fn ending(
        &self,
        delivery: &Delivery,
        summary: Option<&BundleSummary>,
        token: &LinkToken,
        BusinessSnapshot { settings, recipients }: &BusinessSnapshot,
    ) -> String {
        let lacks_login = recipients
            .iter()
            .any(|person| Some(person.id) == delivery.recipient_id && person.user_id.is_none());
        let link = format!("{}/{}", self.admin_url, link_path(delivery, summary, token, lacks_login));
        if !delivery.is_text() || summary.is_some() {
            return link;
        }

        let hints = match delivery.conversation_id.filter(|_| self.accepts_replies(delivery)) {
            Some(chat) if delivery.kind.is_urgent() => CommandHints::Urgent(Some(chat)),
            Some(chat) if delivery.kind.is_about_job() => CommandHints::Job(chat),
            Some(chat) => CommandHints::Ordinary(chat),
            None => CommandHints::None,
        };
        let country = settings.country.unwrap_or(self.default_country);
        delivery.facts.text_ending(&link, hints, country)
    }

    /// Also returns the quotes that a text shows.
    fn render_single(
        &self,
        delivery: &Delivery,
        input: ComposeInput<'_>,
        opens_chat: bool,
    ) -> (RenderedBody, Vec<QuoteExtent>) {
        // A customer with no name is known by their first words.
        let label = delivery.facts.label();
        let customer_name = label.as_deref().or(input.customer_name);
        let input = ComposeInput { customer_name, ..input };
        if self.channel != Channel::Sms {
            return (self.render(&input, opens_chat), Vec::new());
        }

        let text = SmsText::compose(&input);
        let shown_quotes = text.shown_quotes(&delivery.facts);
        (text.into(), shown_quotes)
    }

    fn render_bundle(
        &self,
        delivery: &Delivery,
        bundle: &BundleSummary,
        input: &ComposeInput<'_>,
        opens_chat: bool,
    ) -> RenderedBody {
        let is_urgent = delivery.kind.is_urgent();

        // Quoting what customers wrote takes one more segment than listing their names.
        let has_quotes = bundle.has_quotes || is_urgent;
        let max_length = input.max_length.min(MaxLength::segments(SUMMARY_SEGMENTS + u32::from(has_quotes)));

        // Quote the latest urgent message: earlier ones may be spam meant to hide it.
        let (customer_name, preview) = if delivery.facts.length == TextLength::OverLimit {
            // Without a quote, a gas leak would look like the spam that used up the limit.
            let hazard = if delivery.facts.is_hazard() { "(Gas, fire, or CO) " } else { "" };
            (None, format!("{hazard}{}", bundle.names_newest_first()))
        } else if is_urgent {
            (bundle.latest.0.as_deref(), bundle.urgent_preview())
        } else {
            (None, bundle.names.join(", "))
        };

        let kind = delivery.kind;
        let input = ComposeInput {
            kind,
            bundle: Some(bundle),
            max_length,
            customer_name,
            preview: preview.into(),
            ..*input
        };
        self.render(&input, opens_chat)
    }

    fn render(&self, input: &ComposeInput<'_>, opens_chat: bool) -> RenderedBody {
        match self.channel {
            Channel::Sms => SmsText::compose(input).into(),
            Channel::Email => EmailText::notice(input, opens_chat).into(),
            Channel::Push => PushText::notice(input).into(),
            Channel::Voice => CallScript::notice(input, self.call_capability).into(),
        }
    }

    /// No one can reply to a sender that's a name instead of a number.
    fn accepts_replies(&self, delivery: &Delivery) -> bool {
        delivery.is_text()
            && self.sender_kind != SenderKind::OneWay
            && PhoneNumber::can_reply(&delivery.phone)
    }

    /// A phone rarely gets the same words twice in a day, so they identify the text in the provider's list.
    fn unlinked_attempt(&self, text: SmsText, token: &LinkToken) -> NewAttempt {
        let opens_chat = false;
        let attempt = self.new_attempt(text.into(), token, opens_chat, self.link_ttl);
        NewAttempt { reference: attempt.body.clone(), ..attempt }
    }

    fn new_attempt(
        &self,
        RenderedBody { body, segments }: RenderedBody,
        token: &LinkToken,
        opens_chat: bool,
        link_ttl: Duration,
    ) -> NewAttempt {
        NewAttempt {
            id: AttemptId::mint(self.clock),
            segments,
            stored_body: token.redact(&body),
            body,
            reference: token.reference(),
            link_hash: opens_chat.then(|| *token.hash().as_bytes()),
            link_expires_at: self.clock.now().plus(link_ttl),
            chat_number: None,
            shown_quotes: Vec::new(),
        }
    }
}

/// A message body and its cost against the daily limit.
struct RenderedBody {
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

impl From<CallScript> for RenderedBody {
    fn from(script: CallScript) -> Self {
        Self { segments: 1, body: script.to_string() }
    }
}

/// The admin panel path that a notice links to.
fn link_path(
    delivery: &Delivery,
    summary: Option<&BundleSummary>,
    token: &LinkToken,
    lacks_login: bool,
) -> String {
    if delivery.is_push() {
        return push_path(delivery, summary);
    }

    // Even a link that opens no chat has the token, because that identifies the text at the provider.
    let secret = token.reveal();
    if let Some((path, anchor)) = delivery.kind.rules().admin_page {
        format!("{path}{secret}{anchor}")
    } else if links_to_chat(delivery) {
        format!("r/{secret}")
    } else if delivery.kind == NoticeKind::Test {
        format!("?test={secret}")
    } else if lacks_login {
        // The chats that links have opened in their browser.
        format!("r/chat?{secret}")
    } else {
        format!("?{secret}")
    }
}

/// Push devices are logged in, so their links need no token.
fn push_path(delivery: &Delivery, summary: Option<&BundleSummary>) -> String {
    if let Some((path, anchor)) = delivery.kind.rules().admin_page {
        return format!("{}{anchor}", path.trim_end_matches('?'));
    }

    match delivery.conversation_id {
        Some(chat) if summary.is_none() => format!("inbox/{chat}"),
        _ if delivery.kind == NoticeKind::Test => "phone".to_owned(),
        _ => "inbox".to_owned(),
    }
}

fn links_to_chat(delivery: &Delivery) -> bool {
    let is_withheld = delivery.facts.withholds_link() || delivery.kind == NoticeKind::JobMoved;
    delivery.conversation_id.is_some() && delivery.recipient_id.is_some() && !is_withheld
}
