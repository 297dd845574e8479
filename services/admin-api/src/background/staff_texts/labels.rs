//! What questions and receipts call a customer.

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::opening::{
    OPENING_CHARS, choose_detail, choose_opening, nameless_label, quote_opening, without_markers,
};
use deskbell_domain::text::labels::{
    self, common_prefix_len, escape_name, escape_quotes, quote_briefly, quote_excerpt,
};
use deskbell_store::model::staff_text::TextedCustomer;

/// Labels the offered customers. Duplicate labels are disambiguated by message text, then by message time.
pub(super) fn choice_labels(
    offered: &[(usize, TextedCustomer)],
    clock: &BusinessClock,
) -> Vec<(usize, String)> {
    let labels: Vec<String> = offered.iter().map(|(_, customer)| label_among(customer, offered)).collect();

    let labels: Vec<String> = offered
        .iter()
        .zip(&labels)
        .map(|((_, customer), own)| {
            let alike = offered.iter().zip(&labels).filter(|(_, other)| *other == own);
            let messages: Vec<&str> =
                alike.filter_map(|((_, other), _)| Some(&*other.last_message.as_ref()?.0)).collect();
            match &customer.last_message {
                Some((words, _)) if messages.len() > 1 => {
                    let distinct_part = &words[common_prefix_len(&messages)..];
                    with_detail(customer, distinct_part)
                }
                _ => own.clone(),
            }
        })
        .collect();

    let choices = offered.iter().zip(&labels).map(|((number, customer), own)| {
        let is_shared = labels.iter().filter(|label| *label == own).count() > 1;
        let label = match &customer.last_message {
            Some((_, at)) if is_shared => format!("{own} {}", clock.format_past(*at)),
            _ => own.clone(),
        };

        let chat = &customer.conversation;
        let is_urgent = chat.urgent_since.is_some() && chat.needs_reply_since().is_some();
        let remark = if chat.status == ConversationStatus::Closed {
            " (closed)"
        } else if is_urgent {
            " (URGENT)"
        } else {
            ""
        };

        (*number, label + remark)
    });
    choices.collect()
}

/// Adds more of a nameless customer's words if their opening says little, or another choice starts the same way.
fn label_among(customer: &TextedCustomer, offered: &[(usize, TextedCustomer)]) -> String {
    let Some(own) = choose_opening(&customer.introduction) else { return label(customer) };
    let openings = offered.iter().filter_map(|(_, other)| choose_opening(&other.introduction));
    let alike: Vec<_> = openings
        .filter(|other| quote_opening(other, OPENING_CHARS) == quote_opening(own, OPENING_CHARS))
        .collect();
    let detail = if alike.iter().any(|other| *other != own) {
        Some(&own[common_prefix_len(&alike)..])
    } else {
        choose_detail(&customer.introduction)
    };
    detail.map_or_else(|| label(customer), |detail| with_detail(customer, detail))
}

fn with_detail(customer: &TextedCustomer, detail: &str) -> String {
    format!("{} ({})", short_label(customer), quote_briefly(&escape_quotes(detail)))
}

pub(super) fn full_name(customer: &TextedCustomer) -> Option<String> {
    customer.conversation.name.as_deref().map(escape_name)
}

pub(super) fn label(customer: &TextedCustomer) -> String {
    with_excerpt(short_label(customer), customer, quote_briefly)
}

/// The label for a single customer, where the full name fits.
pub(super) fn full_label(customer: &TextedCustomer) -> String {
    let name = by_opening(customer).or_else(|| full_name(customer));
    with_excerpt(name.unwrap_or_else(|| short_label(customer)), customer, quote_excerpt)
}

fn short_label(customer: &TextedCustomer) -> String {
    by_opening(customer)
        .unwrap_or_else(|| escape_name(&labels::short_name(customer.conversation.name.as_deref())))
}

fn by_opening(customer: &TextedCustomer) -> Option<String> {
    nameless_label(
        customer.conversation.name.as_deref(),
        choose_opening(&customer.introduction)?,
        OPENING_CHARS,
    )
}

fn with_excerpt(label: String, customer: &TextedCustomer, quote: fn(&str) -> String) -> String {
    let words = customer.last_message.as_ref().map_or("", |(message, _)| without_markers(message));
    let adds_something = !words.is_empty() && choose_opening(&customer.introduction) != Some(words);
    if customer.needs_excerpt && adds_something {
        format!("{label} ({})", quote(&escape_quotes(words)))
    } else {
        label
    }
}
