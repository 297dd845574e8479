//! The words of a notice: `Acme Plumbing: New chat from Maria: Water is leaking... https://chat.acme.example/r/…`
//!
//! It fits the budget, one GSM-7 segment by default. When it is too long, the customer's words are cut first, then
//! the two names; the headline and the link never are. The link is the only thing in it that can be clicked.
//!
//! Words in other scripts than the Latin one are sent as they are, which takes UCS-2 and twice the segments. Whoever wants to
//! pay for one only reads "New chat in Arabic", and the link.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use unicode_segmentation::UnicodeSegmentation as _;

use super::direction::{LEFT_TO_RIGHT, is_right_to_left, names_apart};
use super::segments::{Encoding, GSM7_PART, GSM7_SINGLE};
use super::transliterate::{other_script, readable, to_gsm7};
use super::unlink::unlink;
use super::{count, gsm7};
use crate::notice::{NoticeKind, NoticeType};

/// Marks that something was cut off.
const ELLIPSIS: &str = "...";
/// Fewest septets in which a cut text still says something; below, it is left out.
const WORTH_SHOWING_SEPTETS: u32 = 8;
/// What the business name keeps of the room while it competes with the customer's name.
const BUSINESS_KEEPS_SEPTETS: u32 = 24;
/// Most segments that a budget can have; the provider refuses bodies of more than 1,600 characters.
const BUDGET_MAX_SEGMENTS: u32 = 10;

/// What happened, as the first words of the notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Headline<'a> {
    /// A customer began a chat.
    NewChat,
    /// A chat is urgent, by the owner's words or the visitor's tick.
    UrgentChat,
    /// Nobody has answered an urgent chat.
    UrgentUnanswered {
        /// For how long, in whole minutes.
        waiting_min: u32,
    },
    /// A customer wrote outside opening hours.
    OfflineHours,
    /// A customer writes again.
    CustomerReply,
    /// Nobody has answered.
    UnassignedChat {
        /// For how long, in whole minutes.
        waiting_min: u32,
    },
    /// The owner tries out the notifications.
    Test,
    /// Somebody asked for another link to a chat.
    NewLink,
    /// Somebody has the chat.
    ChatTaken,
    /// The texts that are allowed in a day run out, or have.
    DailyLimit,
    /// Texts do not reach another recipient any more.
    RecipientUnreachable,
    /// What became of an answer by SMS.
    AnswerReceipt,
    /// An answer has not reached its customer.
    CustomerUnreached,
    /// A colleague gives the reader a chat.
    HandedOver,
    /// Several customers wait, and were not told of before.
    SeveralWaiting {
        /// Whether each of them has an emergency.
        is_urgent: bool,
        /// How many.
        customers: usize,
        /// Since when the first of them does, as people say it.
        longest_since: &'a str,
    },
}

/// "40 min", "16 h".
fn duration(minutes: u32) -> String {
    if minutes < 120 { format!("{minutes} min") } else { format!("{} h", minutes / 60) }
}

impl Headline<'_> {
    /// Of a notice; `waiting_s` is for how long the customer has waited, in seconds.
    pub fn of(kind: NoticeKind, waiting_s: u64) -> Self {
        // To the nearest minute.
        let waiting_min = u32::try_from((waiting_s.saturating_add(30) / 60).max(1)).unwrap_or(u32::MAX);
        match kind {
            NoticeKind::Test => Self::Test,
            NoticeKind::NewLink => Self::NewLink,
            NoticeKind::Chat(NoticeType::NewChat) => Self::NewChat,
            NoticeKind::ChatTaken => Self::ChatTaken,
            NoticeKind::DailyLimit => Self::DailyLimit,
            NoticeKind::RecipientUnreachable => Self::RecipientUnreachable,
            NoticeKind::AnswerReceipt | NoticeKind::CustomerAnswer | NoticeKind::CustomerReceipt => {
                Self::AnswerReceipt
            }
            NoticeKind::CustomerUnreached => Self::CustomerUnreached,
            NoticeKind::HandedOver => Self::HandedOver,
            NoticeKind::Chat(NoticeType::UrgentChat) if waiting_s > 0 => {
                Self::UrgentUnanswered { waiting_min }
            }
            NoticeKind::Chat(NoticeType::UrgentChat) => Self::UrgentChat,
            NoticeKind::Chat(NoticeType::OfflineHours) => Self::OfflineHours,
            NoticeKind::Chat(NoticeType::CustomerReply) => Self::CustomerReply,
            NoticeKind::Chat(NoticeType::UnassignedChat) => Self::UnassignedChat { waiting_min },
        }
    }

    pub(super) fn words(self) -> Cow<'static, str> {
        match self {
            Self::NewChat => "New chat".into(),
            Self::UrgentChat => "URGENT chat".into(),
            Self::UrgentUnanswered { waiting_min } => {
                format!("URGENT, waiting {}", duration(waiting_min)).into()
            }
            Self::OfflineHours => "Chat while closed".into(),
            Self::CustomerReply => "New message".into(),
            Self::UnassignedChat { waiting_min } => {
                format!("Still waiting ({})", duration(waiting_min)).into()
            }
            Self::Test => "Test notification".into(),
            Self::NewLink => "Your new link to the chat".into(),
            Self::ChatTaken => "Urgent chat".into(),
            Self::DailyLimit => "Daily limit of texts".into(),
            Self::RecipientUnreachable => "Texts no longer reach".into(),
            Self::AnswerReceipt => "Your answer".into(),
            Self::CustomerUnreached => "The answer has not reached".into(),
            Self::HandedOver => "Chat".into(),
            Self::SeveralWaiting { is_urgent, customers, longest_since } => {
                let urgent = if is_urgent { "URGENT, " } else { "" };
                format!("{urgent}{customers} customers wait, the longest since {longest_since}").into()
            }
        }
    }

    /// The headline of a customer's words that are not shown, as they are in this script. None where the words are ours.
    fn in_script(self, script: &str) -> Option<String> {
        let joint = match self {
            Self::NewChat | Self::UrgentChat | Self::CustomerReply => " in ",
            Self::OfflineHours | Self::UrgentUnanswered { .. } | Self::UnassignedChat { .. } => ", in ",
            _ => return None,
        };
        Some(format!("{}{joint}{script}", self.words()))
    }

    /// What stands between the headline and the customer's name.
    pub(super) const fn joint(self) -> &'static str {
        match self {
            Self::NewChat | Self::UrgentChat | Self::OfflineHours | Self::CustomerReply => " from ",
            Self::UrgentUnanswered { .. }
            | Self::UnassignedChat { .. }
            | Self::Test
            | Self::DailyLimit
            | Self::AnswerReceipt
            | Self::SeveralWaiting { .. } => ": ",
            Self::NewLink | Self::ChatTaken | Self::HandedOver => " with ",
            Self::RecipientUnreachable | Self::CustomerUnreached => " ",
        }
    }
}

/// How much a notice may cost, in septets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget(u32);

impl Budget {
    /// 160 septets, the default.
    pub const ONE_SEGMENT: Self = Self(GSM7_SINGLE);

    /// Room for that many segments (1 to 10). Each leaves one septet aside, since a character of two is not split.
    pub fn segments(segments: u32) -> Self {
        match segments.clamp(1, BUDGET_MAX_SEGMENTS) {
            1 => Self::ONE_SEGMENT,
            several => Self(several * (GSM7_PART - 1)),
        }
    }
}

/// What is sent of words that are not in the Latin script.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum OtherScripts {
    /// The words, in two segments at most, and four where two are usual.
    #[default]
    AsWritten,
    /// In which script they are, in one segment.
    Named,
}

/// A segment in another script holds less than half as much.
const OTHER_SCRIPTS_SEGMENTS: u32 = 2;

/// What a notice is made of. All texts but the link may be anything; they are transliterated and made unclickable.
#[derive(Clone, Copy)]
pub struct ComposeInput<'a> {
    /// Who is notified: the business.
    pub business_name: &'a str,
    /// What happened.
    pub headline: Headline<'a>,
    /// What the customer calls himself.
    pub customer_name: Option<&'a str>,
    /// The customer's words; as much of them as fits is shown.
    pub preview: &'a str,
    /// Where the chat opens. Made by us, in ASCII without white space; goes out as it is.
    pub link: &'a str,
    /// How long the whole may be, in the Latin script.
    pub budget: Budget,
    /// What is sent of other scripts.
    pub other_scripts: OtherScripts,
}

/// The text of a notice, ready to send.
#[derive(Clone, PartialEq, Eq)]
pub struct SmsText {
    body: String,
    segments: u32,
}

impl SmsText {
    /// Takes the words as they are.
    pub fn new(body: String) -> Self {
        Self { segments: count(&body).segments, body }
    }

    /// Words a notice. Exceeds the budget only when headline and link alone do.
    pub fn compose(input: &ComposeInput<'_>) -> Self {
        let customer = input.customer_name.unwrap_or_default();
        let words = [input.business_name, customer, input.preview].map(|text| plain(text, input.budget));
        let [business, customer, preview] = words;
        let is_ours = input.headline.in_script("").is_none();
        let preview = if is_ours { names_apart(&preview) } else { preview };
        let words = [names_apart(&business), names_apart(&customer), preview];
        let headline = input.headline.words();
        if words.iter().all(|text| gsm7::is_gsm7(text)) {
            return Self::fit(input, &headline, &words, Encoding::Gsm7, input.budget.0);
        }
        match input.other_scripts {
            OtherScripts::AsWritten => Self::in_other_script(input, &headline, &words),
            // Nobody can choose among names that cannot be read, whatever the text costs.
            OtherScripts::Named if input.headline == Headline::AnswerReceipt => {
                Self::in_other_script(input, &headline, &words)
            }
            OtherScripts::Named => Self::in_latin(input, &headline, words),
        }
    }

    fn in_other_script(input: &ComposeInput<'_>, headline: &str, words: &[String; 3]) -> Self {
        let encoding = Encoding::Ucs2;
        let segments_max = input.budget.0.div_ceil(GSM7_SINGLE) * OTHER_SCRIPTS_SEGMENTS;
        let mut room = encoding.max_in_segment(segments_max) * segments_max;
        loop {
            let text = Self::fit(input, headline, words, encoding, room);
            if text.segments <= segments_max || room == 0 {
                return text;
            }
            // A character of several code units is not split, so that the first segment may stay partly empty.
            room = room.saturating_sub(4);
        }
    }

    /// Of a customer's words in another script, and of the name, only the script is told. Names in words of ours are spelt out,
    /// since they tell one customer from another.
    fn in_latin(
        input: &ComposeInput<'_>,
        headline: &str,
        [business, customer, preview]: [String; 3],
    ) -> Self {
        let naming = |text: &str| other_script(text).and_then(|script| input.headline.in_script(&script));
        let spelt_out = |text: &str| unlink(&to_gsm7(text, usize::MAX));
        let shown = |text: &str| if naming(text).is_some() { String::new() } else { spelt_out(text) };
        // Arabic and Hebrew are written without vowels: spelt out, a company's name is only a riddle.
        let is_riddle = business.chars().find_map(is_right_to_left) == Some(true);
        let business = if is_riddle { String::new() } else { spelt_out(&business) };
        let words = [business, shown(&customer), shown(&preview)];
        let headline = naming(&preview).unwrap_or_else(|| headline.to_owned());
        Self::fit(input, &headline, &words, Encoding::Gsm7, input.budget.0)
    }

    /// Puts business, customer and preview into the room that headline and link leave.
    fn fit(
        input: &ComposeInput<'_>,
        headline: &str,
        [business, customer, preview]: &[String; 3],
        encoding: Encoding,
        room: u32,
    ) -> Self {
        let mut room = room.saturating_sub(encoding.cost(headline) + 1 + encoding.cost(input.link));
        let joint = input.headline.joint();
        let (business, customer) = fit_names(encoding, business, customer, joint, room);
        let mut body = String::with_capacity(input.budget.0 as usize);
        // Phones lay a text out as its first letter is read. Ours are English, whatever the company is called.
        if business.chars().find_map(is_right_to_left) == Some(true) {
            body.push(LEFT_TO_RIGHT);
            room = room.saturating_sub(1);
        }
        push_part(&mut body, &business, "", ": ");
        body.push_str(headline);
        push_part(&mut body, &customer, joint, "");
        room =
            room.saturating_sub(part_cost(encoding, &business, ": ") + part_cost(encoding, &customer, joint));
        push_part(&mut body, &shorten(encoding, preview, room.saturating_sub(2)), ": ", "");
        body.push(' ');
        body.push_str(input.link);
        Self::new(body)
    }

    /// What is sent.
    pub fn body(&self) -> &str {
        &self.body
    }

    /// What it is billed as.
    pub fn segments(&self) -> u32 {
        self.segments
    }

    /// What is sent, for the store and the request.
    pub fn into_body(self) -> String {
        self.body
    }
}

impl std::fmt::Debug for SmsText {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "SmsText({} segments)", self.segments)
    }
}

/// Somebody else's text as it may have been sent: as it is, and spelt out in Latin letters.
pub fn as_sent(text: &str) -> [String; 2] {
    [plain(text, Budget::ONE_SEGMENT), unlink(&to_gsm7(text, GSM7_SINGLE as usize))]
}

fn plain(text: &str, budget: Budget) -> String {
    unlink(&readable(text, budget.0 as usize))
}

/// The names as they fit into `room`, with what joins them to the rest. Where both do not fit, the business's name,
/// which its owner knows, gives way first, down to what lets him tell several businesses apart.
fn fit_names<'a>(
    encoding: Encoding,
    business: &'a str,
    customer: &'a str,
    joint: &str,
    room: u32,
) -> (Cow<'a, str>, Cow<'a, str>) {
    let wanted = part_cost(encoding, business, ": ") + part_cost(encoding, customer, joint);
    if wanted <= room {
        return (business.into(), customer.into());
    }
    let left_by_customer = room.saturating_sub(part_cost(encoding, customer, joint));
    let for_business = left_by_customer.max(BUSINESS_KEEPS_SEPTETS.min(room));
    let business = shorten(encoding, business, for_business.saturating_sub(2));
    let for_customer = room.saturating_sub(part_cost(encoding, &business, ": ") + encoding.cost(joint));
    (business, shorten(encoding, customer, for_customer))
}

/// What a part takes with what joins it; an empty part needs no joint.
fn part_cost(encoding: Encoding, part: &str, joint: &str) -> u32 {
    if part.is_empty() { 0 } else { encoding.cost(part) + encoding.cost(joint) }
}

fn push_part(body: &mut String, part: &str, before: &str, behind: &str) {
    if !part.is_empty() {
        body.extend([before, part, behind]);
    }
}

/// The text within `max`: whole, cut and marked, or nothing when too little would be left.
pub(super) fn shorten(encoding: Encoding, text: &str, max: u32) -> Cow<'_, str> {
    if encoding.cost(text) <= max {
        return text.into();
    }
    if max < WORTH_SHOWING_SEPTETS {
        return "".into();
    }
    let room = max - encoding.cost(ELLIPSIS);
    let mut used = 0;
    let fits = |character: &&str| {
        used += encoding.cost(character);
        used <= room
    };
    let end = text.graphemes(true).take_while(fits).map(str::len).sum();
    let kept = text[..end].trim_end_matches([' ', '.', ',', ':', ';', '-']);
    format!("{kept}{ELLIPSIS}").into()
}

#[cfg(test)]
mod tests;
