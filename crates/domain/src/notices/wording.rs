//! Composes a notice: `Acme Plumbing: New chat from Maria: Water is leaking... https://chat.acme.example/r/…`
//!
//! It fits the budget, one GSM-7 segment by default. When it is too long, the customer's words are cut first, then
//! the two names; the headline and the link never are. The link is the only thing in it that can be clicked.
//!
//! Non-Latin scripts are sent as written, which takes UCS-2 and twice the segments. With
//! [`OtherScripts::Named`] the text is just "New chat in Arabic" and the link, in one segment.

mod customer;
mod mail;

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use unicode_segmentation::UnicodeSegmentation as _;

use crate::notices::kind::{NoticeKind, NoticeType};
use crate::sms::direction::{LEFT_TO_RIGHT, is_right_to_left, names_apart};
use crate::sms::segments::{Encoding, GSM7_PART, GSM7_SINGLE};
use crate::sms::transliterate::{other_script, readable, to_gsm7};
use crate::sms::unlink::unlink;
use crate::sms::{count, gsm7};

pub use customer::{CustomerText, fits_a_text, receipt};
pub use mail::MailText;

const ELLIPSIS: &str = "...";
/// A text that would be truncated to fewer septets is left out.
const WORTH_SHOWING_SEPTETS: u32 = 8;
/// The business name's minimum when it competes with the customer's name for room.
const BUSINESS_KEEPS_SEPTETS: u32 = 24;
/// The provider refuses bodies of more than 1,600 characters.
const BUDGET_MAX_SEGMENTS: u32 = 10;

/// The first words of a notice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Headline<'a> {
    NewChat,
    UrgentChat,
    UrgentUnanswered {
        waiting_min: u32,
    },
    OfflineHours,
    CustomerReply,
    UnassignedChat {
        waiting_min: u32,
    },
    Test,
    NewLink,
    ChatTaken,
    DailyLimit,
    RecipientUnreachable,
    AnswerReceipt,
    CustomerUnreached,
    HandedOver,
    /// A bundle: several customers are waiting who have not been reported yet.
    SeveralWaiting {
        is_urgent: bool,
        customers: usize,
        /// When the longest wait began, already formatted.
        longest_since: &'a str,
    },
}

/// "40 min", "16 h".
fn duration(minutes: u32) -> String {
    if minutes < 120 { format!("{minutes} min") } else { format!("{} h", minutes / 60) }
}

impl Headline<'_> {
    /// `waiting_s` is how long the customer has waited.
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

    /// The headline that names the script in place of the customer's words. `None` if the preview is our wording.
    fn in_script(self, script: &str) -> Option<String> {
        let joint = match self {
            Self::NewChat | Self::UrgentChat | Self::CustomerReply => " in ",
            Self::OfflineHours | Self::UrgentUnanswered { .. } | Self::UnassignedChat { .. } => ", in ",
            _ => return None,
        };
        Some(format!("{}{joint}{script}", self.words()))
    }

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
    pub const ONE_SEGMENT: Self = Self(GSM7_SINGLE);

    /// Clamped to 1 to 10. Each part reserves one septet, because two-septet characters are not split.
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

/// A UCS-2 segment holds less than half as much as a GSM-7 one.
const OTHER_SCRIPTS_SEGMENTS: u32 = 2;

/// All texts but the link may be untrusted; they are transliterated and made unclickable.
#[derive(Clone, Copy)]
pub struct ComposeInput<'a> {
    pub business_name: &'a str,
    pub headline: Headline<'a>,
    pub customer_name: Option<&'a str>,
    /// The customer's words; as much of them as fits is shown.
    pub preview: &'a str,
    /// Must be ASCII without white space; it is sent unchanged.
    pub link: &'a str,
    /// The length limit for Latin script.
    pub budget: Budget,
    pub other_scripts: OtherScripts,
}

#[derive(Clone, PartialEq, Eq)]
pub struct SmsText {
    body: String,
    segments: u32,
}

impl SmsText {
    pub fn new(body: String) -> Self {
        Self { segments: count(&body).segments, body }
    }

    /// Exceeds the budget only when headline and link alone do.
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
            // The recipient has to choose among these names, so they must be readable whatever the cost.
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
            // Multi-unit characters are not split across segments, so `room` may not be fully usable.
            room = room.saturating_sub(4);
        }
    }

    /// Drops a customer's non-Latin words and name, and only names the script. Names within our own wording are
    /// transliterated, since they tell customers apart.
    fn in_latin(
        input: &ComposeInput<'_>,
        headline: &str,
        [business, customer, preview]: [String; 3],
    ) -> Self {
        let naming = |text: &str| other_script(text).and_then(|script| input.headline.in_script(&script));
        let spelt_out = |text: &str| unlink(&to_gsm7(text, usize::MAX));
        let shown = |text: &str| if naming(text).is_some() { String::new() } else { spelt_out(text) };
        // Arabic and Hebrew are written without vowels, so a transliterated company name is unreadable.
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
        // Phones take a text's direction from its first letter. Ours are English, whatever the company's name.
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

    pub fn body(&self) -> &str {
        &self.body
    }

    pub fn segments(&self) -> u32 {
        self.segments
    }

    pub fn into_body(self) -> String {
        self.body
    }
}

impl std::fmt::Debug for SmsText {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "SmsText({} segments)", self.segments)
    }
}

/// The forms in which a name or quote may appear in a sent text: as written, and transliterated.
pub fn as_sent(text: &str) -> [String; 2] {
    [plain(text, Budget::ONE_SEGMENT), unlink(&to_gsm7(text, GSM7_SINGLE as usize))]
}

fn plain(text: &str, budget: Budget) -> String {
    unlink(&readable(text, budget.0 as usize))
}

/// Fits both names and their separators into `room`. The business name, which its owner knows, is shortened
/// first, down to enough to tell several businesses apart.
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

/// Includes the separator, unless the part is empty.
fn part_cost(encoding: Encoding, part: &str, joint: &str) -> u32 {
    if part.is_empty() { 0 } else { encoding.cost(part) + encoding.cost(joint) }
}

fn push_part(body: &mut String, part: &str, before: &str, behind: &str) {
    if !part.is_empty() {
        body.extend([before, part, behind]);
    }
}

/// Truncates to `max` with an ellipsis; empty if too little would be left.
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
