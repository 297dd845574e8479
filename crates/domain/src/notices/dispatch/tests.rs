use super::*;
use crate::delivery::{DeliveryState, TWILIO};
use crate::ids::{AttemptId, ConversationId, EventId};
use crate::notices::facts::NoticeFacts;
use crate::notices::kind::{NoticeKind, NoticeType};
use crate::notices::recipients::tests::{NOW, recipient};
use crate::people::recipient::RecipientRole;
use crate::time::ManualClock;

const NEW: NoticeKind = NoticeKind::Chat(NoticeType::NewChat);
const URGENT: NoticeKind = NoticeKind::Chat(NoticeType::UrgentChat);
const HOUR: Duration = Duration::from_secs(3_600);

/// One recipient's due notices and the sender's limits.
struct Scene {
    company: Company,
    due: Vec<Delivery>,
    earlier_urgent: Vec<Delivery>,
    conversations: ConversationsNow,
    budget: SenderBudget,
    limit: usize,
    segment_time: Duration,
    texts_max: usize,
}

impl Scene {
    /// Takes `(kind, age, time held back)` for each notice. Each gets its own conversation.
    fn of(notices: &[(NoticeKind, Duration, Duration)]) -> Self {
        let owner = recipient("+14155552671", RecipientRole::Owner);
        let plan = |&(kind, age, held_back): &(NoticeKind, Duration, Duration)| {
            let clock = ManualClock::new(NOW.minus(age));
            let planned = NewDelivery {
                id: DeliveryId::mint(&clock),
                event_id: EventId::mint(&clock),
                conversation_id: Some(ConversationId::mint(&clock)),
                recipient: Some((&owner).into()),
                provider: TWILIO,
                kind,
                facts: NoticeFacts::default(),
                suppressed: None,
                due_at: NOW.minus(age).plus(held_back),
                text_after_s: 0,
            };
            Delivery::planned(planned, NOW.minus(age))
        };
        let due = notices.iter().map(plan).collect();
        let company = Company { recipients: vec![owner], ..Company::default() };
        Self {
            company,
            due,
            earlier_urgent: Vec::new(),
            conversations: ConversationsNow::default(),
            budget: SenderBudget::unused(),
            limit: 10,
            segment_time: Duration::ZERO,
            texts_max: 0,
        }
    }

    fn fresh(kinds: &[NoticeKind]) -> Self {
        Self::of(&kinds.iter().map(|kind| (*kind, Duration::ZERO, Duration::ZERO)).collect::<Vec<_>>())
    }

    /// Returns the number of notices in each text and the outcomes of the unsent notices.
    fn dispatch(mut self) -> (Vec<usize>, Vec<(Fate, Option<DeliveryReason>)>) {
        let flood = FloodRules { texts_max: self.texts_max };
        let request = ClaimRequest {
            sender: "+15005550006",
            chat_numbers: &[],
            providers: &[TWILIO],
            limit: self.limit,
            urgent_only: false,
            segment_time: self.segment_time,
            flood,
            policy: &DeliveryPolicy::default(),
            now: NOW,
            default_country: Country::US,
            prepare: &|_, _, _| NewAttempt {
                id: AttemptId::mint(&ManualClock::new(NOW)),
                body: String::new(),
                stored_body: String::new(),
                reference: String::new(),
                segments: 1,
                link_hash: None,
                link_expires_at: NOW,
                chat_number: None,
            },
            plan_cap_warning: &|_, _, _| Vec::new(),
        };
        self.conversations.first_urgent = FirstUrgentChats::of(&self.earlier_urgent, &request);
        let (new, count) = (self.due.iter().map(|delivery| delivery.id).collect(), self.due.len());
        let later = choose(&mut Vec::new(), self.due.clone(), &request);
        assert_eq!(later.len(), count.saturating_sub(self.limit), "selection respects the limit");
        let mut dispatch = Dispatch::new(&request, &self.company, self.budget, &new);
        dispatch.alerts(self.due, &self.conversations, RecentTexts::new(flood, &[], &[]));
        assert_eq!(dispatch.decided().count(), count, "every new notice must be saved");
        assert!(dispatch.granted.iter().all(|(text, _)| text.delivery.state == DeliveryState::Sending));
        (
            dispatch.granted.iter().map(|(text, _)| text.deliveries().count()).collect(),
            dispatch.others.iter().map(|(delivery, fate)| (*fate, delivery.reason)).collect(),
        )
    }
}

#[test]
fn each_notice_is_sent_or_has_a_fate() {
    use DeliveryReason::{Answered, DailyCap, ManyChats, RecipientRemoved, TooOld};
    use Fate::{GivenUp, HeldBack, Left, Withdrawn};
    let late = || Scene::of(&[(NEW, HOUR, Duration::ZERO)]);
    let mut answered = late();
    answered.conversations.settled.extend(answered.due[0].conversation_id);
    let mut capped = Scene::fresh(&[NEW, NoticeKind::NewLink]);
    capped.company.settings.daily_cap_segments = 0;
    let mut open_circuit = Scene::fresh(&[URGENT, NEW]);
    open_circuit.budget.circuit_until = Some(NOW.plus(Duration::from_secs(30)));
    let night = [NEW, URGENT, NEW, URGENT, NEW].map(|kind| (kind, HOUR, HOUR));
    for (name, scene, texts, fates) in [
        ("fresh", Scene::fresh(&[NEW, NEW]), vec![1, 1], vec![]),
        ("late", late(), vec![1], vec![]),
        ("held back together", Scene::of(&night), vec![3, 2], vec![]),
        ("too old", Scene::of(&[(NEW, HOUR * 24, Duration::ZERO)]), vec![], vec![(GivenUp, Some(TooOld))]),
        ("answered", answered, vec![], vec![(Withdrawn, Some(Answered))]),
        (
            "removed",
            Scene { company: Company::default(), ..late() },
            vec![],
            vec![(Withdrawn, Some(RecipientRemoved))],
        ),
        ("capped", capped, vec![], vec![(HeldBack, Some(DailyCap)), (GivenUp, Some(DailyCap))]),
        (
            "flood",
            Scene { texts_max: 1, ..Scene::fresh(&[NEW, NEW, URGENT]) },
            vec![1, 1],
            vec![(HeldBack, Some(ManyChats))],
        ),
        ("an emergency tries an open circuit", open_circuit, vec![1], vec![(Left, None)]),
        ("no slot", Scene { limit: 1, ..Scene::fresh(&[NEW, NEW]) }, vec![1], vec![(Left, None)]),
        (
            "slow sender",
            Scene { segment_time: HOUR, ..Scene::fresh(&[NEW; 3]) },
            vec![1],
            vec![(Left, None); 2],
        ),
    ] {
        assert_eq!(scene.dispatch(), (texts, fates), "{name}");
    }
}

#[test]
fn a_text_behind_its_alert_goes_alone_unless_the_chat_was_seen() {
    const MINUTE: Duration = Duration::from_secs(60);
    let mut scene = Scene::of(&[(NEW, MINUTE, MINUTE); 3]);
    scene.due.iter_mut().for_each(|text| text.text_after_s = 60);
    scene.due[1].seen_at = Some(NOW);
    assert_eq!(scene.dispatch(), (vec![1, 1], vec![(Fate::Withdrawn, Some(DeliveryReason::TakenUp))]));
}

#[test]
fn an_escalation_to_a_new_recipient_can_use_its_chats_reserve() {
    use crate::notices::network::EmergencyShare::{Begun, Untouched};
    for (share, earlier_attempts, texts) in [(Untouched, 0, 1), (Untouched, 1, 0), (Begun, 0, 0)] {
        let mut scene = Scene::fresh(&[URGENT]);
        scene.budget.day = scene.company.settings.day_at(NOW).number;
        scene.budget.segments = scene.company.settings.daily_cap_segments - 1;
        scene.due[0].facts.emergency_share = share;
        scene.earlier_urgent.push(Delivery { attempts: earlier_attempts, ..scene.due[0].clone() });
        scene.due[0].facts.emergency_share = Begun;
        assert_eq!(scene.dispatch().0.len(), texts, "{share:?}, {earlier_attempts}");
    }
}

#[test]
fn a_networks_first_chat_marked_urgent_is_sent_after_ordinary_texts_run_out() {
    use crate::notices::network::EmergencyShare::{Begun, Untouched};
    for (emergency_share, texts) in [(Untouched, 1), (Begun, 0)] {
        let mut scene = Scene::fresh(&[URGENT]);
        scene.budget.day = scene.company.settings.day_at(NOW).number;
        (scene.budget.segments, scene.company.settings.daily_cap_segments) = (90, 100);
        scene.due[0].facts = NoticeFacts { is_only_marked: true, emergency_share, ..NoticeFacts::default() };
        assert_eq!(scene.dispatch().0.len(), texts, "{emergency_share:?}");
    }
}
