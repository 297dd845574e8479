//! What questions and receipts call a customer.

use crate::business::local_time::BusinessClock;
use crate::conversations::ConversationStatus;
use crate::conversations::opening::{
    OPENING_CHARS, choose_detail, choose_opening, is_nameless, nameless_label, quote_opening, without_markers,
};
use crate::staff_texts::outcome::{OfferedCustomer, TextedCustomer};
use crate::text::labels::{
    common_prefix_len, escape_name, escape_quotes, quote_briefly, quote_excerpt, short_name,
};

/// What follows each offered label, so that the sender can tell who it is: ` ("My sink drips", URGENT)`. The
/// parentheses set it apart from what they should type.
pub(super) fn descriptions(offered: &[OfferedCustomer], clock: &BusinessClock) -> Vec<String> {
    let hints: Vec<_> = offered.iter().map(|option| hints(option, offered)).collect();

    let described = offered.iter().zip(&hints).map(|(OfferedCustomer { customer, .. }, own)| {
        let is_shared = !own.is_empty() && hints.iter().filter(|other| *other == own).count() > 1;
        let time = customer.last_message.as_ref().filter(|_| is_shared).map(|(_, at)| clock.format_past(*at));

        let parts: Vec<_> =
            own.iter().map(String::as_str).chain(time.as_deref()).chain(remark(customer)).collect();
        if parts.is_empty() { String::new() } else { format!(" ({})", parts.join(", ")) }
    });
    described.collect()
}

/// Empty if the label says enough.
fn hints(OfferedCustomer { label, customer }: &OfferedCustomer, offered: &[OfferedCustomer]) -> Vec<String> {
    let name = customer.name.as_deref();
    if is_nameless(name) {
        return Vec::from_iter(opening_among(customer, offered));
    }

    // Digits stand in for a name that's shared or can't be typed.
    let is_digits = label.starts_with(|c: char| c.is_ascii_digit());
    let name = if is_digits {
        Some(escape_name(&short_name(name)))
    } else {
        Some(full_name(customer)).filter(|name| customer.needs_excerpt && name != label)
    };
    let words = last_words(customer).filter(|_| customer.needs_excerpt || is_digits);
    name.into_iter().chain(words.map(|words| quote_briefly(&words))).collect()
}

/// Adds more of a nameless customer's words if their opening says little, or another choice starts the same way.
fn opening_among(customer: &TextedCustomer, offered: &[OfferedCustomer]) -> Option<String> {
    let own = choose_opening(&customer.introduction)?;
    let quote = quote_opening(own, OPENING_CHARS)?;

    let openings = offered.iter().filter_map(|other| choose_opening(&other.customer.introduction));
    let alike: Vec<_> =
        openings.filter(|other| quote_opening(other, OPENING_CHARS).as_ref() == Some(&quote)).collect();
    let detail = if alike.iter().any(|other| *other != own) {
        Some(&own[common_prefix_len(&alike)..])
    } else {
        choose_detail(&customer.introduction)
    };

    Some(detail.map_or_else(
        || quote.clone(),
        |detail| format!("{quote} / {}", quote_briefly(&escape_quotes(detail))),
    ))
}

fn remark(customer: &TextedCustomer) -> Option<&'static str> {
    let chat = &customer.chat;
    if chat.status == ConversationStatus::Closed {
        return Some(if chat.is_blocked { "blocked" } else { "closed" });
    }
    (chat.urgent_since.is_some() && chat.needs_reply_since().is_some()).then_some("URGENT")
}

pub(super) fn full_name(customer: &TextedCustomer) -> String {
    escape_name(&customer.display_name())
}

/// The label for a single customer, where the full name fits.
pub(super) fn full_label(customer: &TextedCustomer) -> String {
    let name = customer.display_name();
    let opening = choose_opening(&customer.introduction);
    if let Some(label) = opening.and_then(|opening| nameless_label(Some(&name), opening, OPENING_CHARS)) {
        return label;
    }

    match last_words(customer).filter(|_| customer.needs_excerpt) {
        Some(words) => format!("{} ({})", full_name(customer), quote_excerpt(&words)),
        None => full_name(customer),
    }
}

fn last_words(customer: &TextedCustomer) -> Option<String> {
    let words = without_markers(&customer.last_message.as_ref()?.0);
    (!words.is_empty()).then(|| escape_quotes(words))
}
