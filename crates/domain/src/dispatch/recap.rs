//! An announcement quotes every unread message, since a phone may have missed some. Each text then leaves out the
//! ones that its phone has shown.

use crate::conversations::wait_check::Occasion;
use crate::delivery::Delivery;
use crate::ids::ConversationId;
use crate::notice_facts::excerpt::QuoteExtent;

/// A message that was in a text that's assumed to have arrived.
#[derive(Debug)]
pub struct ShownMessage {
    pub chat: ConversationId,
    pub phone: String,
    pub extent: QuoteExtent,
}

/// Whether it's an ordinary announcement that may quote messages from earlier ones.
pub fn may_recap(notice: &Delivery) -> bool {
    let is_announcement = notice.facts.occasion() == Some(Occasion::Message) && !notice.kind.is_urgent();
    notice.is_text() && is_announcement && notice.facts.quotes().len() > 1
}

pub(super) fn omit_shown_messages(notice: &mut Delivery, shown: &[ShownMessage]) {
    if !may_recap(notice) {
        return;
    }

    let on_this_phone =
        shown.iter().filter(|old| Some(old.chat) == notice.conversation_id && old.phone == notice.phone);
    let was_shown = |extent| on_this_phone.clone().any(|old| old.extent.covers(extent));

    let mut quotes = notice.facts.quotes();
    let latest = quotes.pop();
    quotes.retain(|quote| !quote.extent().is_some_and(was_shown));
    quotes.extend(latest);
    notice.facts.replace_quotes(quotes);
}
