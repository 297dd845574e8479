//! Lists the customers in a text that covers several.

use std::collections::HashSet;
use std::time::Duration;

use crate::business::local_time::BusinessClock;
use crate::conversations::opening::{OPENING_CHARS, is_nameless, nameless_label, quote_opening};
use crate::conversations::visitor_name::is_visitor_name;
use crate::notice_facts::excerpt::whole_words;
use crate::notice_facts::{NoticeFacts, TextLength};
use crate::notices::templates::as_quoted;
use crate::priority::Priority;
use crate::sms::gsm7::is_gsm7;
use crate::time::Timestamp;

/// Shared among the nameless customers, so that their quotes don't crowd out the names.
const ALL_QUOTES_CHARS: usize = 150;
const RATIONED_QUOTES_CHARS: usize = 36;
const QUOTE_CHARS_MIN: usize = 12;
/// About what three segments leave for an urgent text's quote and its list of other customers.
const URGENT_PREVIEW_CHARS: usize = 280;
/// However long that list is, a new emergency's quote has room for an address.
const NEW_QUOTE_CHARS_MIN: usize = 160;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BundleSummary {
    pub customers: usize,
    /// Each customer's name, or their opening words; longest wait first.
    pub names: Vec<String>,
    /// Whether `names` quotes anyone, which is worth another segment.
    pub has_quotes: bool,
    /// When the longest wait began, in the business's local format.
    pub oldest_since: String,
    /// The name and message of the customer with the highest priority. Among equals, a chat that isn't blocked
    /// wins, then a network's first urgent chat, then the shortest wait.
    pub latest: (Option<String>, String),
    /// Whether that customer's notice is a repeat.
    pub is_repeat: bool,
    /// `names` without that customer.
    pub other_names: Vec<String>,
}

impl BundleSummary {
    /// Takes one notice per customer, each with the time it was planned.
    pub fn from_notices(notices: &[(&NoticeFacts, Timestamp)], clock: &BusinessClock) -> Self {
        let since = |(facts, planned_at): &(&NoticeFacts, Timestamp)| {
            planned_at.minus(Duration::from_secs(facts.waiting_s))
        };
        let quote_chars = quote_chars(notices);
        let name = |facts: &NoticeFacts| {
            if facts.is_about_blocked_chat() {
                return name_with_number(facts, clock).map(|name| format!("{name} (blocked)"));
            }
            quote_chars
                .and_then(|chars| by_opening(facts, chars, clock))
                .or_else(|| name_with_number(facts, clock))
        };

        let mut waiting = notices.to_vec();
        waiting.sort_by_key(since);
        let quoted = waiting.iter().max_by_key(|(facts, _)| {
            (
                Priority::urgent(facts.is_hazard()),
                !facts.is_about_blocked_chat(),
                facts.quota_usage().is_available(),
            )
        });

        // In a flood, every visitor may start with the same words, and one of them stands for all.
        let mut openings = HashSet::from([quoted.and_then(|(facts, _)| visitor_opening(facts))]);
        let listed = waiting.iter().filter(|notice| {
            let is_quoted = quoted.is_some_and(|quoted| std::ptr::eq(quoted, *notice));
            is_quoted || visitor_opening(notice.0).is_none_or(|opening| openings.insert(Some(opening)))
        });
        let names: Vec<_> = listed.filter_map(|(facts, _)| name(facts)).collect();

        let mut other_names = names.clone();
        let quoted_name = quoted.and_then(|(facts, _)| name(facts));
        if let Some(index) = names.iter().position(|name| Some(name) == quoted_name.as_ref()) {
            other_names.remove(index);
        }

        let latest = quoted.map_or_else(Default::default, |(facts, _)| {
            let is_opening_quoted = facts.opening().is_none();
            let name = if is_opening_quoted { name_with_number(facts, clock) } else { quoted_name };
            (name, facts.words())
        });

        Self {
            other_names,
            is_repeat: quoted.is_some_and(|(facts, _)| facts.is_overdue()),
            customers: waiting.len(),
            has_quotes: quote_chars.is_some(),
            names,
            latest,
            oldest_since: waiting.first().map_or_else(String::new, |first| clock.format_past(since(first))),
        }
    }

    /// For a text that may be cut short. Earlier chats may be spam that's meant to hide the latest.
    pub fn names_newest_first(&self) -> String {
        Vec::from_iter(self.names.iter().rev().map(String::as_str)).join(", ")
    }

    /// The latest message, shortened to leave room for the other customers' names.
    pub fn urgent_preview(&self) -> String {
        let (_, message) = &self.latest;
        if self.other_names.is_empty() {
            return message.clone();
        }

        // A list that may be cut short starts with the newest, because the earlier chats may be spam.
        let mut names = self.other_names.clone();
        let may_be_cut_short = names.join(", ").chars().count() > URGENT_PREVIEW_CHARS - NEW_QUOTE_CHARS_MIN;
        if may_be_cut_short {
            names.reverse();
        }

        let others = format!("Also waiting: {}", names.join(", "));
        let chars_min = if self.is_repeat { OPENING_CHARS } else { NEW_QUOTE_CHARS_MIN };
        // Outside GSM-7, a text holds too little to spare any.
        let room = if is_gsm7(&as_quoted(&format!("{message} {others}"))) { URGENT_PREVIEW_CHARS } else { 0 };
        let quote = whole_words(message, room.saturating_sub(others.chars().count()).max(chars_min));
        if quote.is_empty() { others } else { format!("{quote} - {others}") }
    }
}

/// How much of each nameless customer's words to quote. `None` if there are none, or too many.
fn quote_chars(notices: &[(&NoticeFacts, Timestamp)]) -> Option<usize> {
    let nameless = notices.iter().filter(|(facts, _)| is_nameless(facts.customer_name())).count();
    let is_rationed =
        notices.iter().any(|(facts, _)| matches!(facts.length, TextLength::Rationed | TextLength::OverLimit));
    let total = if is_rationed { RATIONED_QUOTES_CHARS } else { ALL_QUOTES_CHARS };
    let share = total.checked_div(nameless)?;
    (share >= QUOTE_CHARS_MIN).then_some(share.min(OPENING_CHARS))
}

fn opening_of(facts: &NoticeFacts) -> String {
    let first_quote = || facts.fitted_quotes().into_iter().next().map_or_default(|quote| quote.words);
    facts.opening().map_or_else(first_quote, str::to_owned)
}

/// `None` for a customer who has a name or a number.
fn visitor_opening(facts: &NoticeFacts) -> Option<String> {
    let is_visitor = facts.customer_name().is_none_or(is_visitor_name);
    if is_visitor { quote_opening(&opening_of(facts), OPENING_CHARS) } else { None }
}

fn by_opening(facts: &NoticeFacts, chars_max: usize, clock: &BusinessClock) -> Option<String> {
    let name = facts.customer_name();
    let opening = &opening_of(facts);
    match number_to_call(facts, clock) {
        Some(number) if is_nameless(name) => Some(format!("{number} {}", quote_opening(opening, chars_max)?)),
        _ => nameless_label(name, opening, chars_max),
    }
}

fn number_to_call(facts: &NoticeFacts, clock: &BusinessClock) -> Option<String> {
    facts.callback().filter(|to| !to.can_text)?.number(clock.country())
}

/// Adds the number of a customer who can't be texted.
fn name_with_number(facts: &NoticeFacts, clock: &BusinessClock) -> Option<String> {
    match (facts.customer_name(), number_to_call(facts, clock)) {
        (Some(name), Some(number)) => Some(format!("{name} at {number}")),
        (name, number) => number.or_else(|| name.map(str::to_owned)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::NotificationSettings;

    #[test]
    fn summary_lists_longest_wait_first() {
        let facts = |name: Option<&str>, waiting_s| NoticeFacts {
            waiting_s,
            ..NoticeFacts::first_message(name, "Hello")
        };
        let at = |time: &str| format!("2026-03-01T{time}Z").parse::<Timestamp>().unwrap();
        let ada = facts(Some("Ada"), 0);
        let ben = facts(Some("Ben"), 3_600);
        let anonymous = facts(None, 0);
        let notices = [(&ada, at("22:00:00")), (&ben, at("22:40:00")), (&anonymous, at("23:00:00"))];
        let clock = NotificationSettings::default()
            .clock("DE".parse().unwrap(), "2026-03-02T07:00:00Z".parse().unwrap());
        let summary = BundleSummary::from_notices(&notices, &clock);
        assert_eq!((summary.customers, &*summary.oldest_since), (3, "21:40 UTC"));
        assert_eq!(summary.names, ["Ben", "Ada", "\"Hello\""]);
        assert_eq!(summary.latest, (None, "Hello".to_owned()));
        assert_eq!(summary.urgent_preview(), "Hello - Also waiting: Ben, Ada");

        let wordy = BundleSummary { latest: (None, "water ".repeat(50)), ..summary }.urgent_preview();
        assert!(wordy.ends_with("Ben, Ada") && wordy.len() < 290, "{wordy}");
    }

    #[test]
    fn blocked_chat_is_marked_and_yields_the_quote() {
        let nora = NoticeFacts::first_message(Some("Nora"), "I smell gas");
        let mut spammer = NoticeFacts::first_message(Some("Phone 0188"), "(Blocked chat) Fire sale");
        spammer.chat_mut().unwrap().is_blocked = true;
        let now = Timestamp::default();
        let clock = NotificationSettings::default().clock(crate::phone::Country::US, now);

        let summary = BundleSummary::from_notices(&[(&nora, now), (&spammer, now)], &clock);

        assert_eq!(summary.urgent_preview(), "I smell gas - Also waiting: Phone 0188 (blocked)");
    }

    #[test]
    fn nameless_customers_are_quoted_until_there_are_too_many() {
        let mut facts = NoticeFacts::first_message(Some("Phone 0199"), "That works");
        facts.chat_mut().unwrap().customer.opening = Some("My kitchen sink drips all night".to_owned());
        let now = Timestamp::default();
        let clock = NotificationSettings::default().clock(crate::phone::Country::US, now);
        let first_of =
            |count| BundleSummary::from_notices(&vec![(&facts, now); count], &clock).names.remove(0);
        assert_eq!(
            [2, 8, 13].map(first_of),
            [r#"0199 "My kitchen sink drips all night""#, r#"0199 "My kitchen sink...""#, "Phone 0199"]
        );
    }
}
