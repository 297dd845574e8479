mod quotes;

use std::sync::Mutex;

use rand::SeedableRng as _;
use rand::rngs::StdRng;

use super::*;
use crate::conversations::wait_check::Occasion;
use crate::delivery::{DeliveryPolicy, DeliveryState, NewDelivery, TWILIO};
use crate::dispatch::composer::Composer;
use crate::ids::{ConversationId, EventId};
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::bundling::FloodRules;
use crate::notices::planner::PlannerOptions;
use crate::notices::recipients::tests::{NOW, recipient};
use crate::offline_replies::SenderKind;
use crate::phone::Country;
use crate::team::recipient::RecipientRole;
use crate::time::{Clock, ManualClock};

const NEW: NoticeKind = NoticeKind::Chat(NoticeType::NewChat);
const URGENT: NoticeKind = NoticeKind::Chat(NoticeType::UrgentChat);
const HOUR: Duration = Duration::from_secs(3_600);

/// One recipient's due notices and the sender's limits.
struct Fixture {
    business: BusinessSnapshot,
    due: Vec<Delivery>,
    earlier_urgent: Vec<Delivery>,
    unfinished: Vec<Delivery>,
    conversations: RecheckContext,
    budget: SenderBudget,
    limit: usize,
    segment_time: Duration,
    texts_max: usize,
}

impl Fixture {
    /// Takes `(kind, age, time held back)` for each notice. Each gets its own conversation.
    fn new(notices: &[(NoticeKind, Duration, Duration)]) -> Self {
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
        let business = BusinessSnapshot { recipients: vec![owner], ..BusinessSnapshot::default() };
        Self {
            business,
            due,
            earlier_urgent: Vec::new(),
            unfinished: Vec::new(),
            conversations: RecheckContext::default(),
            budget: SenderBudget::unused(),
            limit: 10,
            segment_time: Duration::ZERO,
            texts_max: 0,
        }
    }

    fn fresh(kinds: &[NoticeKind]) -> Self {
        Self::new(&kinds.iter().map(|kind| (*kind, Duration::ZERO, Duration::ZERO)).collect::<Vec<_>>())
    }

    fn decide(mut self) -> Decisions {
        let flood = FloodRules { texts_max: self.texts_max };
        let clock = &ManualClock::new(NOW);
        let request = LeaseRequest {
            sender: "+15005550006",
            chat_numbers: &[],
            providers: vec![TWILIO],
            limit: self.limit,
            urgent_only: false,
            segment_time: self.segment_time,
            flood,
            policy: &DeliveryPolicy::default(),
            now: NOW,
            default_country: Country::US,
            composer: Composer {
                channel: Channel::Sms,
                sender_kind: SenderKind::TwoWay,
                call_capability: None,
                admin_url: "",
                link_ttl: HOUR,
                chat_url: "",
                customer_link_ttl: HOUR,
                default_country: Country::US,
                rng: &Mutex::new(StdRng::seed_from_u64(0)),
                clock,
            },
            planner: PlannerOptions { sms_provider: TWILIO, has_email: false, bundles_backlog: false, clock },
        };
        self.conversations.urgent_history = UrgentHistory::new(self.earlier_urgent);
        let count = self.due.len();
        let later = Candidates::new(Vec::new(), &self.due, &request).later;
        assert_eq!(later.len(), count.saturating_sub(self.limit), "selection respects the limit");
        let batch = DueBatch {
            unsaved: self.due.iter().map(|delivery| delivery.id).collect(),
            to_staff: self.due,
            chats: self.conversations,
            recent_texts: RecentTexts::new(flood, &[], &[]),
            to_customers: None,
            unfinished: self.unfinished,
        };
        let dispatch = decide(&request, &self.business, self.budget, batch);
        assert_eq!(dispatch.to_insert().count(), count, "every new notice must be saved");
        assert!(dispatch.granted.iter().all(|(text, _)| text.delivery.state == DeliveryState::Sending));
        dispatch
    }

    /// Returns the number of notices in each text and the outcomes of the unsent notices.
    fn dispatch(self) -> (Vec<usize>, Vec<(UnsentOutcome, Option<DeliveryReason>)>) {
        let dispatch = self.decide();
        (
            dispatch.granted.iter().map(|(text, _)| text.deliveries().count()).collect(),
            dispatch.unsent.iter().map(|(delivery, outcome)| (*outcome, delivery.reason)).collect(),
        )
    }
}

#[test]
fn every_notice_is_sent_or_has_unsent_outcome() {
    use DeliveryReason::{Answered, DailyCap, ManyChats, RecipientRemoved, TooOld};
    use UnsentOutcome::{Canceled, Dropped, HeldBack, StillDue};
    let late = || Fixture::new(&[(NEW, HOUR, Duration::ZERO)]);
    let mut answered = late();
    answered.conversations.settled.extend(answered.due[0].conversation_id);
    let mut capped = Fixture::fresh(&[NEW, NoticeKind::NewLink]);
    capped.business.settings.daily_cap_segments = 0;
    let mut open_circuit = Fixture::fresh(&[URGENT, NEW]);
    open_circuit.budget.circuit_until = Some(NOW.plus(Duration::from_secs(30)));
    let night = [NEW, URGENT, NEW, URGENT, NEW].map(|kind| (kind, HOUR, HOUR));
    for (name, fixture, texts, outcomes) in [
        ("fresh", Fixture::fresh(&[NEW, NEW]), vec![1, 1], vec![]),
        ("late", late(), vec![1], vec![]),
        ("held back together", Fixture::new(&night), vec![3, 2], vec![]),
        ("too old", Fixture::new(&[(NEW, HOUR * 24, Duration::ZERO)]), vec![], vec![(Dropped, Some(TooOld))]),
        ("answered", answered, vec![], vec![(Canceled, Some(Answered))]),
        (
            "removed",
            Fixture { business: BusinessSnapshot::default(), ..late() },
            vec![],
            vec![(Canceled, Some(RecipientRemoved))],
        ),
        ("capped", capped, vec![], vec![(HeldBack, Some(DailyCap)), (Dropped, Some(DailyCap))]),
        (
            "flood",
            Fixture { texts_max: 1, ..Fixture::fresh(&[NEW, NEW, URGENT]) },
            vec![1, 1],
            vec![(HeldBack, Some(ManyChats))],
        ),
        ("an emergency tries an open circuit", open_circuit, vec![1], vec![(StillDue, None)]),
        ("no slot", Fixture { limit: 1, ..Fixture::fresh(&[NEW, NEW]) }, vec![1], vec![(StillDue, None)]),
        (
            "slow sender",
            Fixture { segment_time: HOUR, ..Fixture::fresh(&[NEW; 3]) },
            vec![1],
            vec![(StillDue, None); 2],
        ),
    ] {
        assert_eq!(fixture.dispatch(), (texts, outcomes), "{name}");
    }
}

#[test]
fn receipt_waits_only_for_an_earlier_receipt_to_its_phone() {
    use DeliveryState::{Ready, Sending};
    const RECEIPT: NoticeKind = NoticeKind::ReplyReceipt;
    let waits_behind = |kind, other_kind, change: fn(&mut Delivery)| {
        let mut other = Fixture::new(&[(other_kind, Duration::from_secs(1), Duration::ZERO)]).due.remove(0);
        other.state = Sending;
        change(&mut other);
        let (texts, _) = Fixture { unfinished: vec![other], ..Fixture::fresh(&[kind]) }.dispatch();
        texts.is_empty()
    };

    assert!(waits_behind(RECEIPT, RECEIPT, |_| {}));
    assert!(waits_behind(RECEIPT, RECEIPT, |retry| retry.state = Ready));
    assert!(
        !waits_behind(RECEIPT, RECEIPT, |later| (later.state, later.created_at) = (Ready, NOW.plus(HOUR)))
    );
    assert!(!waits_behind(RECEIPT, RECEIPT, |other| other.phone = "+14155552672".to_owned()));
    assert!(!waits_behind(RECEIPT, NEW, |_| {}));
    assert!(!waits_behind(URGENT, RECEIPT, |_| {}));

    let in_one_lease = Fixture::fresh(&[RECEIPT, RECEIPT, NEW]).dispatch();
    assert_eq!(in_one_lease, (vec![1, 1], vec![(UnsentOutcome::StillDue, None)]));
}

#[test]
fn text_after_push_is_sent_unbundled_unless_chat_was_seen() {
    const MINUTE: Duration = Duration::from_secs(60);
    let mut fixture = Fixture::new(&[(NEW, MINUTE, MINUTE); 3]);
    fixture.due.iter_mut().for_each(|text| text.text_after_s = 60);
    fixture.due[1].seen_at = Some(NOW);
    assert_eq!(
        fixture.dispatch(),
        (vec![1, 1], vec![(UnsentOutcome::Canceled, Some(DeliveryReason::AlreadyHandled))])
    );
}

const CAPPED: (UnsentOutcome, Option<DeliveryReason>) =
    (UnsentOutcome::HeldBack, Some(DeliveryReason::DailyCap));

fn at_daily_cap(mut fixture: Fixture) -> Fixture {
    fixture.budget.day = fixture.business.settings.day_at(NOW).number;
    fixture.budget.segments = fixture.business.settings.daily_cap_segments;
    fixture
}

#[test]
fn each_priority_gets_one_text_over_the_cap() {
    let mut fixture = at_daily_cap(Fixture::fresh(&[URGENT, URGENT, URGENT, URGENT, NEW]));
    for hazard in &mut fixture.due[2..4] {
        hazard.facts.chat_mut().unwrap().emergency.is_hazard = true;
    }
    assert_eq!(fixture.dispatch(), (vec![1, 1], vec![CAPPED; 3]));

    let waiting = at_daily_cap(Fixture::new(&[(URGENT, HOUR, HOUR); 3]));
    assert_eq!(waiting.dispatch(), (vec![3], vec![]));

    let mut turned_off = Fixture::fresh(&[URGENT]);
    turned_off.business.settings.daily_cap_segments = 0;
    assert_eq!(turned_off.dispatch(), (vec![], vec![CAPPED]));
}

#[test]
fn repeat_goes_over_the_cap_only_if_its_emergency_is_new_to_the_phone() {
    use DeliveryState::{Delivered, Ready, Undelivered};
    let is_sent_after = |first_notices: &[DeliveryState]| {
        let mut fixture = at_daily_cap(Fixture::fresh(&[URGENT]));
        for (hours_ago, state) in (1..).zip(first_notices.iter().rev()) {
            let clock = ManualClock::new(NOW.minus(HOUR * hours_ago));
            let id = DeliveryId::mint(&clock);
            let created_at = clock.now();
            fixture.earlier_urgent.push(Delivery { id, created_at, state: *state, ..fixture.due[0].clone() });
        }
        fixture.due[0].facts.chat_mut().unwrap().occasion = Some(Occasion::Escalation);
        fixture.dispatch().0 == [1]
    };

    assert!(!is_sent_after(&[Delivered]));
    assert!(is_sent_after(&[]), "the escalation reaches someone new");
    assert!(is_sent_after(&[Undelivered]));
    assert!(is_sent_after(&[Delivered, Ready]), "the chat has a second emergency");
}

#[test]
fn only_a_text_that_flood_control_held_delays_the_next_summary() {
    let seconds = Duration::from_secs;
    let wait_after = |earlier: &[(NoticeKind, Duration, Duration)]| {
        let mut notices = Fixture::new(&[earlier, &[(NEW, Duration::ZERO, Duration::ZERO)]].concat()).due;
        notices.iter_mut().for_each(|notice| notice.facts.preview = "Same words".to_owned());
        let next = Bundle { delivery: notices.pop().unwrap(), others: Vec::new() };
        let texts: Vec<_> = notices.iter().map(|text| (text.clone(), text.due_at)).collect();
        let mut recent = RecentTexts::new(FloodRules { texts_max: 10 }, &notices, &texts);
        recent.held_until(&next, NOW).unwrap().since(NOW).as_secs()
    };
    let on_time = (NEW, seconds(60), Duration::ZERO);
    let delayed = (NEW, seconds(11), seconds(1));
    let reminder = (NoticeKind::Chat(NoticeType::UnassignedChat), seconds(11), seconds(1));
    assert_eq!(wait_after(&[delayed]), 1, "after a late first notification");
    assert_eq!(wait_after(&[(NEW, seconds(300), seconds(290))]), 1, "after quiet hours");
    assert_eq!(wait_after(&[on_time, reminder]), 1, "after a reminder");
    assert_eq!(wait_after(&[on_time, delayed]), 110, "after a summary");
}
