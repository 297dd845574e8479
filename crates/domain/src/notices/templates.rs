//! Composes a notice: `Acme Plumbing: New chat from Maria: Water is leaking... https://chat.acme.example/r/…`
//!
//! [`NoticeKind::segments`] sets the limit. To fit, the customer's message is truncated first, then the two
//! names, but never the headline or the link. Only the link is clickable.
//!
//! Non-Latin scripts are sent as written, which takes UCS-2 and more segments. With
//! [`OtherScripts::Named`] the text is just "New chat in Arabic" and the link, in one segment.

mod call;
mod email;
pub(crate) mod offline_reply;
mod push;

use std::borrow::Cow;
use std::time::Duration;

use unicode_segmentation::UnicodeSegmentation as _;

use super::bundling::BundleSummary;
use crate::notice_facts::excerpt::{Quote, QuoteExtent, join, word_end};
use crate::notice_facts::{NoticeFacts, TextLength};
use crate::notice_kinds::{FULL_TEXT_SEGMENTS, Headline, NoticeKind, NoticeType};
use crate::settings::OtherScripts;
use crate::sms::bidi::{LEFT_TO_RIGHT, is_right_to_left, isolate_rtl_names};
use crate::sms::disable_links::{is_email, unlink};
use crate::sms::segments::{Encoding, GSM7_PART, GSM7_SINGLE};
use crate::sms::symbol_names::name_symbols;
use crate::sms::transliterate::{non_latin_script_name, normalize_line, to_gsm7};
use crate::sms::{count, gsm7};

pub use call::CallScript;
pub use email::EmailText;
pub use offline_reply::{
    CustomerText, REPLY_CHARS_MAX, file_refusal, fits_in_text, later_confirmation, opt_out_confirmation,
    receipt, safety_text, urgent_offer, urgent_receipt,
};
pub use push::PushText;

const ELLIPSIS: &str = "...";
const TEAMMATE_CHARS: usize = 20;
/// A part that would be truncated to fewer septets is omitted.
const MIN_TRUNCATED_SEPTETS: u32 = 8;
/// The business name's minimum when it competes with the customer's name for room.
const MIN_BUSINESS_NAME_SEPTETS: u32 = 24;
/// The provider rejects bodies over 1,600 characters.
const SEGMENTS_MAX: u32 = 10;

/// A notice's length limit, in septets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MaxLength(u32);

impl MaxLength {
    pub const ONE_SEGMENT: Self = Self(GSM7_SINGLE);

    /// Clamped to 1 to 10. Each part reserves one septet, because two-septet characters are not split.
    pub fn segments(segments: u32) -> Self {
        match segments.clamp(1, SEGMENTS_MAX) {
            1 => Self::ONE_SEGMENT,
            several => Self(several * (GSM7_PART - 1)),
        }
    }
}

/// A UCS-2 segment holds less than half as much as a GSM-7 one.
const OTHER_SCRIPTS_SEGMENTS: u32 = 2;

/// Every string except the link may be untrusted, so each is transliterated and made unclickable.
#[derive(Clone)]
pub struct ComposeInput<'a> {
    pub business_name: &'a str,
    pub kind: NoticeKind,
    /// How long the customer has waited.
    pub waiting_s: u64,
    /// Set if the text covers several customers.
    pub bundle: Option<&'a BundleSummary>,
    pub customer_name: Option<&'a str>,
    pub claimed_by: Option<&'a str>,
    pub passed_by: Option<&'a str>,
    /// The customer's message, truncated to fit.
    pub preview: Cow<'a, str>,
    /// The link, after any instructions that must not be cut. Must be ASCII; sent unchanged.
    pub link: &'a str,
    /// The length limit for Latin script.
    pub max_length: MaxLength,
    pub other_scripts: OtherScripts,
}

impl<'a> ComposeInput<'a> {
    /// Builds the input for a single-customer notice that was delayed by `held_back`.
    pub fn new(
        kind: NoticeKind,
        facts: &'a NoticeFacts,
        held_back: Duration,
        link: &'a str,
        other_scripts: OtherScripts,
    ) -> Self {
        let waiting_s = facts.waiting_s_after(held_back);
        // The recipient who is talking with the customer needs no second "URGENT".
        let knows_it_is_urgent = kind.is_urgent() && facts.is_talking_to_customer() && waiting_s == 0;
        // Other scripts take extra segments.
        let other_scripts =
            if facts.length == TextLength::OverLimit { OtherScripts::Named } else { other_scripts };

        Self {
            business_name: &facts.business_name,
            kind: if knows_it_is_urgent { NoticeKind::Chat(NoticeType::CustomerReply) } else { kind },
            waiting_s,
            bundle: None,
            customer_name: facts.headline_name(),
            claimed_by: facts.claimed_by(),
            passed_by: facts.passed_by(),
            preview: facts.words().into(),
            link,
            max_length: MaxLength::segments(kind.segments(facts)),
            other_scripts,
        }
    }

    /// An alert quotes no customer, and its reader needs the exact addresses.
    fn unlink_preview(&self, preview: &str) -> String {
        if self.kind.rules().admin_page.is_some() { preview.to_owned() } else { unlink(preview) }
    }

    fn headline(&self) -> Headline {
        let rules = self.kind.rules();
        match self.bundle {
            Some(_) => Headline { text: "", before_name: ": ", before_script: None },
            None if self.waiting_s > 0 => rules.overdue_headline.unwrap_or(rules.headline),
            None => rules.headline,
        }
    }

    fn format_headline(&self) -> String {
        if let Some(BundleSummary { customers, oldest_since, .. }) = self.bundle {
            let urgent = if self.kind.is_urgent() { "URGENT, " } else { "" };
            return format!("{urgent}{customers} chats waiting, oldest since {oldest_since}");
        }

        let minutes = (self.waiting_s.saturating_add(30) / 60).clamp(1, u32::MAX.into());
        let wait = if minutes < 120 { format!("{minutes} min") } else { format!("{} h", minutes / 60) };
        let teammate = |name| unlink(&to_gsm7(name, TEAMMATE_CHARS));
        let claimed = self.claimed_by.map(|name| format!(" (claimed by {})", teammate(name)));
        let passed = self.passed_by.map(|name| format!(" ({} can't take it)", teammate(name)));
        self.headline().text.replace("{wait}", &wait) + &claimed.or(passed).unwrap_or_default()
    }
}

#[derive(Clone, PartialEq, Eq)]
pub struct SmsText {
    body: String,
    segments: u32,
    /// How much of the preview there was room for.
    shown_preview: String,
}

impl SmsText {
    pub fn new(body: String) -> Self {
        Self { segments: count(&body).segments, body, shown_preview: String::new() }
    }

    /// Exceeds the limit only when headline and link alone do.
    pub fn compose(input: &ComposeInput<'_>) -> Self {
        let customer = input.customer_name.unwrap_or_default();
        let [business, customer] =
            [input.business_name, customer].map(|text| sanitize(text, input.max_length));
        let preview = input.unlink_preview(&normalize_preview(&input.preview, input.max_length));
        let is_system_text = input.headline().before_script.is_none();
        let preview = if is_system_text { isolate_rtl_names(&preview) } else { preview };
        let parts = [isolate_rtl_names(&business), isolate_rtl_names(&customer), preview];
        let headline = input.format_headline();

        if parts.iter().all(|text| gsm7::is_gsm7(text)) {
            return Self::fit(input, &headline, &parts, Encoding::Gsm7, input.max_length.0);
        }
        match input.other_scripts {
            OtherScripts::AsWritten => Self::compose_ucs2(input, &headline, &parts),
            // The recipient has to choose among these names, so they must be readable whatever the cost.
            OtherScripts::Named if input.kind.rules().lists_names => {
                Self::compose_ucs2(input, &headline, &parts)
            }
            OtherScripts::Named => Self::compose_gsm7(input, &headline, parts),
        }
    }

    fn compose_ucs2(input: &ComposeInput<'_>, headline: &str, parts: &[String; 3]) -> Self {
        let encoding = Encoding::Ucs2;
        let doubled = input.max_length.0.div_ceil(GSM7_SINGLE) * OTHER_SCRIPTS_SEGMENTS;
        let segments_max = match input.kind {
            // An emergency's address often comes last.
            NoticeKind::Chat(_) => doubled.min(FULL_TEXT_SEGMENTS + u32::from(input.kind.is_urgent())),
            kind if kind.is_about_job() => doubled.min(FULL_TEXT_SEGMENTS),
            _ => doubled,
        };

        let mut room = encoding.max_in_segment(segments_max) * segments_max;
        loop {
            let text = Self::fit(input, headline, parts, encoding, room);
            if text.segments <= segments_max || room == 0 {
                return text;
            }
            // Multi-unit characters are not split across segments, so `room` may not be fully usable.
            room = room.saturating_sub(4);
        }
    }

    /// Replaces a customer's non-Latin name and message with the name of the script. Names in system notices
    /// are transliterated instead, since they identify customers.
    fn compose_gsm7(
        input: &ComposeInput<'_>,
        headline: &str,
        [business, customer, preview]: [String; 3],
    ) -> Self {
        let headline_with_script = |text: &str| {
            Some(format!("{headline}{}{}", input.headline().before_script?, non_latin_script_name(text)?))
        };
        let transliterate = |text: &str| unlink(&to_gsm7(text, usize::MAX));
        let shown = |text: &str| {
            if headline_with_script(text).is_some() { String::new() } else { to_gsm7(text, usize::MAX) }
        };
        // Arabic and Hebrew are written without vowels, so a transliterated business name is unreadable.
        let is_unreadable = business.chars().find_map(is_right_to_left) == Some(true);
        let business = if is_unreadable { String::new() } else { transliterate(&business) };
        let parts = [business, unlink(&shown(&customer)), input.unlink_preview(&shown(&preview))];
        let headline = headline_with_script(&preview).unwrap_or_else(|| headline.to_owned());
        Self::fit(input, &headline, &parts, Encoding::Gsm7, input.max_length.0)
    }

    /// Fits the business name, customer name, and preview into the space left by the headline and link.
    fn fit(
        input: &ComposeInput<'_>,
        headline: &str,
        [business, customer, preview]: &[String; 3],
        encoding: Encoding,
        room: u32,
    ) -> Self {
        let mut room = room.saturating_sub(encoding.cost(headline) + 1 + encoding.cost(input.link));
        let separator = input.headline().before_name;
        let (business, customer) = fit_names(encoding, business, customer, separator, room);

        let mut body = String::with_capacity(input.max_length.0 as usize);
        // Phones infer text direction from the first letter. Notices are in English even if the business name
        // isn't.
        if business.chars().find_map(is_right_to_left) == Some(true) {
            body.push(LEFT_TO_RIGHT);
            room = room.saturating_sub(1);
        }
        push_part(&mut body, &business, "", ": ");
        body.push_str(headline);
        push_part(&mut body, &customer, separator, "");

        room = room
            .saturating_sub(part_cost(encoding, &business, ": ") + part_cost(encoding, &customer, separator));
        let shown_preview = truncate(encoding, preview, room.saturating_sub(2)).into_owned();
        push_part(&mut body, &shown_preview, ": ", "");
        push_part(&mut body, input.link, " ", "");
        Self { shown_preview, ..Self::new(body) }
    }

    /// The quotes that were not cut off, given the facts that it was composed from.
    pub(crate) fn shown_quotes(&self, facts: &NoticeFacts) -> Vec<QuoteExtent> {
        let fitted = facts.fitted_quotes();
        let survives = |count: &usize| self.shown_preview.starts_with(&as_quoted(&join(&fitted[..*count])));
        let shown = (1..=fitted.len()).rfind(survives).unwrap_or(0);
        fitted[..shown].iter().filter_map(Quote::extent).collect()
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

/// A customer's message as a text shows it, unless it's truncated.
pub(super) fn as_quoted(message: &str) -> String {
    unlink(&normalize_preview(message, MaxLength::segments(FULL_TEXT_SEGMENTS)))
}

fn normalize_preview(text: &str, max_length: MaxLength) -> String {
    normalize_line(&name_symbols(text), max_length.0 as usize)
}

fn sanitize(text: &str, max_length: MaxLength) -> String {
    unlink(&normalize_line(text, max_length.0 as usize))
}

/// Fits both names and their separators into `room`. The business name, which its owner knows, is shortened
/// first, down to enough to tell several businesses apart.
fn fit_names<'a>(
    encoding: Encoding,
    business: &'a str,
    customer: &'a str,
    separator: &str,
    room: u32,
) -> (Cow<'a, str>, Cow<'a, str>) {
    let wanted = part_cost(encoding, business, ": ") + part_cost(encoding, customer, separator);
    if wanted <= room {
        return (business.into(), customer.into());
    }

    let left_by_customer = room.saturating_sub(part_cost(encoding, customer, separator));
    let for_business = left_by_customer.max(MIN_BUSINESS_NAME_SEPTETS.min(room));
    let business = truncate(encoding, business, for_business.saturating_sub(2));
    let for_customer = room.saturating_sub(part_cost(encoding, &business, ": ") + encoding.cost(separator));
    (business, truncate(encoding, customer, for_customer))
}

/// Includes the separator, unless the part is empty.
fn part_cost(encoding: Encoding, part: &str, separator: &str) -> u32 {
    if part.is_empty() { 0 } else { encoding.cost(part) + encoding.cost(separator) }
}

fn push_part(body: &mut String, part: &str, before: &str, after: &str) {
    if !part.is_empty() {
        body.extend([before, part, after]);
    }
}

/// Truncates to `max` with an ellipsis; empty if too little would be left.
pub(super) fn truncate(encoding: Encoding, text: &str, max: u32) -> Cow<'_, str> {
    if encoding.cost(text) <= max {
        return text.into();
    }
    if max < MIN_TRUNCATED_SEPTETS {
        return "".into();
    }

    let room = max - encoding.cost(ELLIPSIS);
    let mut used = 0;
    let fits = |character: &&str| {
        used += encoding.cost(character);
        used <= room
    };
    let end: usize = text.graphemes(true).take_while(fits).map(str::len).sum();

    // Part of an email address could be a link.
    let word = text[..end].rfind(' ').map_or(0, |space| space + 1);
    let cuts_email = text[word..].split(' ').next().is_some_and(is_email);
    let end = if cuts_email { word } else { word_end(text, end) };
    let kept = text[..end].trim_end_matches([' ', '.', ',', ':', ';', '-']);
    format!("{kept}{ELLIPSIS}").into()
}

#[cfg(test)]
mod tests;
