use deskbell_domain::Timestamp;
use deskbell_domain::auto_replies::FirstMessage;
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::dispatch::CommandHints;
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::call_limits::CallCapability;
use deskbell_domain::notices::routing_preview::{PreviewInput, Round, RoutingPreview};
use deskbell_domain::notices::staff_reachability::{ChannelStatus, NotificationBlocker};
use deskbell_domain::notices::templates::{CallScript, ComposeInput, SmsText};
use deskbell_domain::phone::Country;
use deskbell_domain::routing::SkipCause;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::text::line::preview;
use deskbell_store::StoreResult;
use serde::Serialize;
use utoipa::ToSchema;

use crate::background::staff_reachability;
use crate::endpoints::notifications::preview_text::{EXAMPLE_CUSTOMER, EXAMPLE_TOKEN};
use crate::state::AppState;
use crate::view::on_call::NamedRecipient;

/// A preview of the notifications sent until someone replies, claims the chat, or presses 1 on a call.
#[derive(Serialize, ToSchema)]
#[schema(as = RoutingPreview)]
pub(crate) struct RoutingPreviewView {
    /// When the simulated chat starts.
    at: Timestamp,
    kind: NoticeType,
    /// The urgent keyword found in the message, if any.
    word: Option<String>,
    /// The name of the chat's group. Null if there are no groups.
    group: Option<String>,
    /// The auto-replies the customer would see.
    customer_reads: Vec<String>,
    /// One step per notification. Each step lists every recipient.
    steps: Vec<RoutingPreviewStep>,
}

#[derive(Serialize, ToSchema)]
struct RoutingPreviewStep {
    at: Timestamp,
    after_s: u64,
    told: Vec<NotifiedRecipient>,
    not_told: Vec<SkippedRecipient>,
}

#[derive(Serialize, ToSchema)]
struct NotifiedRecipient {
    recipient: NamedRecipient,
    by: PreviewChannel,
    /// When the recipient would be notified. Later than the step's time if delayed by quiet hours. Recipients
    /// with the app get a push notification at this time, and a text based on their preferences.
    at: Timestamp,
    text: String,
    /// Why the notification probably wouldn't be delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    warning: Option<&'static str>,
}

/// How a recipient would be notified.
#[derive(Serialize, ToSchema, strum::EnumMessage, strum::VariantArray)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PreviewChannel {
    /// A text.
    Sms,
    /// A phone call.
    Call,
}

#[derive(Serialize, ToSchema)]
struct SkippedRecipient {
    recipient: NamedRecipient,
    reason: DeliveryReason,
    explanation: String,
}

struct StepBuilder<'a> {
    settings: &'a NotificationSettings,
    scenario: PreviewInput<'a>,
    link: String,
    calling: Option<CallCapability>,
    channels: ChannelStatus,
    country: Country,
}

impl RoutingPreviewView {
    pub(crate) async fn read(
        state: &AppState,
        settings: &NotificationSettings,
        scenario: PreviewInput<'_>,
        result: &RoutingPreview<'_>,
    ) -> StoreResult<Self> {
        let link = format!("{}/r/{EXAMPLE_TOKEN}", state.site.url);
        let channels = staff_reachability::channels(state).await?;
        let can_notify = channels.reachability(settings, &state.store.recipients().await?).urgent;
        let builder = StepBuilder {
            settings,
            channels,
            scenario,
            link,
            country: settings.country.unwrap_or(state.site.default_country),
            calling: state.store.call_capability().await?,
        };

        let is_team_notified = can_notify
            && result.rounds[0]
                .people
                .iter()
                .any(|outcome| outcome.text.is_ok_and(|(kind, _)| kind.is_urgent()));
        let first = FirstMessage {
            at: scenario.at,
            is_urgent: result.first.urgency.is_some(),
            is_team_notified,
            locale: None,
        };

        let (rules, _) = state.store.auto_reply_rules(state.site.default_country).await?;
        let advice = rules.safety_advice(&[scenario.message.to_owned()], None, None, scenario.at);
        Ok(Self {
            customer_reads: advice.into_iter().chain(rules.simulate(first)).map(|reply| reply.text).collect(),
            at: scenario.at,
            kind: result.first.kind,
            word: settings.urgent_words.matches(scenario.message).map(str::to_owned),
            group: result.group.map(|group| group.name.clone()),
            steps: result.rounds.iter().map(|round| builder.step(round, &result.rounds)).collect(),
        })
    }
}

impl StepBuilder<'_> {
    fn step(&self, round: &Round<'_>, all: &[Round<'_>]) -> RoutingPreviewStep {
        let mut facts = NoticeFacts {
            business_name: self.settings.business_name.clone(),
            waiting_s: round.notice.waited_s,
            ..NoticeFacts::first_message(Some(EXAMPLE_CUSTOMER), &preview(self.scenario.message, 200))
        };
        if let Some(chat) = facts.chat_mut() {
            chat.emergency.can_pass =
                round.people.iter().filter(|person| person.recipient.is_textable()).count() > 1;
        }
        let input = |kind: NoticeKind, at: Timestamp| {
            ComposeInput::new(kind, &facts, at.since(round.at), &self.link, self.settings.other_scripts)
        };

        let mut told = Vec::new();
        let mut not_told = Vec::new();
        for outcome in &round.people {
            let recipient = NamedRecipient::from(outcome.recipient);
            match outcome.text {
                Ok((kind, at)) => {
                    let mut earlier =
                        all.iter().filter(|other| other.at < round.at).flat_map(|other| &other.people);
                    let is_repeat =
                        earlier.any(|other| other.recipient.id == outcome.recipient.id && other.text.is_ok());
                    let hints = CommandHints::for_sample(kind.is_urgent() && !is_repeat);
                    let ending = facts.text_ending(&self.link, hints, self.country);
                    let text =
                        SmsText::compose(&ComposeInput { link: &ending, ..input(kind, at) }).into_body();

                    let warning = self
                        .channels
                        .text_blocker_for(outcome.recipient)
                        .map(NotificationBlocker::explanation);
                    told.push(NotifiedRecipient {
                        recipient: recipient.clone(),
                        by: PreviewChannel::Sms,
                        at,
                        text,
                        warning,
                    });
                }
                Err(reason) => {
                    let explanation = outcome
                        .skip_cause
                        .as_ref()
                        .map_or_else(|| reason.title().to_owned(), SkipCause::explanation);
                    not_told.push(SkippedRecipient { recipient: recipient.clone(), reason, explanation });
                }
            }

            if self.calling.is_some()
                && let Some(at) = outcome.call_at
            {
                let text = CallScript::notice(&input(round.notice.kind, at), self.calling)
                    .to_string()
                    .replace('\n', " ");
                told.push(NotifiedRecipient { recipient, by: PreviewChannel::Call, at, text, warning: None });
            }
        }

        RoutingPreviewStep {
            at: round.at,
            after_s: round.at.since(self.scenario.at).as_secs(),
            told,
            not_told,
        }
    }
}
