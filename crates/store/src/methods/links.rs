//! The links in notices, and the chats that browsers have opened with them.

use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};

use crate::backend::methods;
use crate::model::link::{DescribeLinkOpened, Link, OpenLinkOutcome, OpenedChat};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in links:

    pub change open_link(
        token: TokenHash, browser: TokenHash, now: Timestamp, entry: &DescribeLinkOpened<'_>,
    ) -> OpenLinkOutcome;
    /// Also revokes access for browsers that opened the links. Returns how many links were still valid.
    pub change revoke_links(id: ConversationId, entry: &AuditEntry) -> usize;
    pub read peek_link(token: TokenHash) -> Option<Link>;
    pub read other_linked_chats(token: TokenHash) -> Vec<ConversationId>;
    pub read count_opened_chats(
        browser: TokenHash, recipient: RecipientId, chats: &[ConversationId], now: Timestamp,
    ) -> usize;
    pub read opened_chat(browser: TokenHash, id: ConversationId, now: Timestamp) -> Option<OpenedChat>;
    pub read opened_chats(browser: TokenHash, now: Timestamp) -> Vec<OpenedChat>;
}
