use deskbell_domain::Timestamp;
use deskbell_domain::conversations::auto_answer::FirstMessage;
use deskbell_domain::conversations::body::preview;
use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::notices::calls::Calling;
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::notices::staff_reach::{Channels, Obstacle};
use deskbell_domain::notices::wording::{CallText, ComposeInput, SmsText};
use deskbell_domain::routing::rehearsal::{Question, Rehearsal, Round};
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::StoreResult;
use serde::Serialize;
use utoipa::ToSchema;

use super::duty::NamedRecipient;
use crate::background::staff_reach;
use crate::endpoints::notifications::preview::{EXAMPLE_CUSTOMER, EXAMPLE_TOKEN};
use crate::state::AppState;

/// A preview of the notifications sent until someone replies, claims the chat, or presses 1 on a call.
#[derive(Serialize, ToSchema)]
#[schema(as = Rehearsal)]
pub(crate) struct RehearsalView {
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
    steps: Vec<RehearsedStep>,
}

#[derive(Serialize, ToSchema)]
struct RehearsedStep {
    at: Timestamp,
    after_s: u64,
    told: Vec<Told>,
    not_told: Vec<NotTold>,
}

#[derive(Serialize, ToSchema)]
#[schema(as = RehearsedNotice)]
struct Told {
    recipient: NamedRecipient,
    by: Way,
    /// When the recipient would be notified. Later than the step's time if delayed by quiet hours. Recipients
    /// with the app get a push notification at this time, and a text based on their preferences.
    at: Timestamp,
    text: String,
    /// Why the notification probably wouldn't be delivered.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    warning: Option<&'static str>,
}

#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = RehearsedWay)]
enum Way {
    Sms,
    Call,
}

#[derive(Serialize, ToSchema)]
#[schema(as = RehearsedSilence)]
struct NotTold {
    recipient: NamedRecipient,
    reason: DeliveryReason,
    explanation: String,
}

struct Wording<'a> {
    settings: &'a NotificationSettings,
    question: Question<'a>,
    link: String,
    calling: Option<Calling>,
    channels: Channels,
}

impl RehearsalView {
    pub(crate) async fn read(
        state: &AppState,
        settings: &NotificationSettings,
        question: Question<'_>,
        rehearsal: &Rehearsal<'_>,
    ) -> StoreResult<Self> {
        let link = format!("{}/r/{EXAMPLE_TOKEN}", state.site.url);
        let channels = staff_reach::channels(state).await?;
        let can_notify = channels.reach(settings, &state.store.recipients().await?).urgent;
        let wording = Wording { settings, channels, question, link, calling: state.store.calling().await? };
        let is_alerted = can_notify
            && rehearsal.rounds[0]
                .people
                .iter()
                .any(|fate| fate.text.is_ok_and(|(kind, _)| kind.is_urgent()));
        let first = FirstMessage {
            at: question.at,
            is_urgent: rehearsal.first.urgency.is_some(),
            is_alerted,
            locale: None,
        };
        let (rules, _) = state.store.auto_rules(state.site.default_country).await?;
        let advice = rules.safety_advice(&[question.message.to_owned()], None, None, question.at);
        Ok(Self {
            customer_reads: advice
                .into_iter()
                .chain(rules.rehearse(first))
                .map(|answer| answer.text)
                .collect(),
            at: question.at,
            kind: rehearsal.first.kind,
            word: settings.urgent_words.matches(question.message).map(str::to_owned),
            group: rehearsal.group.map(|group| group.name.clone()),
            steps: rehearsal.rounds.iter().map(|round| wording.step(round)).collect(),
        })
    }
}

impl Wording<'_> {
    fn step(&self, round: &Round<'_>) -> RehearsedStep {
        let facts = NoticeFacts {
            business_name: self.settings.business_name.clone(),
            customer_name: Some(EXAMPLE_CUSTOMER.to_owned()),
            preview: preview(self.question.message, 200),
            waiting_s: round.notice.waited_s,
            ..NoticeFacts::default()
        };
        let input = |kind: NoticeKind, at: Timestamp| {
            ComposeInput::new((kind, &facts), at.since(round.at), &self.link, self.settings.other_scripts)
        };
        let (mut told, mut not_told) = (Vec::new(), Vec::new());
        for fate in &round.people {
            let recipient = NamedRecipient::from(fate.recipient);
            match fate.text {
                Ok((kind, at)) => {
                    let text = SmsText::compose(&input(kind, at)).into_body();
                    let warning = self.channels.text_obstacle_for(fate.recipient).map(Obstacle::explanation);
                    told.push(Told { recipient: recipient.clone(), by: Way::Sms, at, text, warning });
                }
                Err(reason) => {
                    let explanation = fate.on_duty.map_or_else(
                        || reason.title().to_owned(),
                        |other| format!("{} is on call.", other.name),
                    );
                    not_told.push(NotTold { recipient: recipient.clone(), reason, explanation });
                }
            }
            if let Some(at) = fate.call_at.filter(|_| self.calling.is_some()) {
                let text = CallText::notice(&input(round.notice.kind, at), self.calling)
                    .to_string()
                    .replace('\n', " ");
                told.push(Told { recipient, by: Way::Call, at, text, warning: None });
            }
        }
        RehearsedStep { at: round.at, after_s: round.at.since(self.question.at).as_secs(), told, not_told }
    }
}
