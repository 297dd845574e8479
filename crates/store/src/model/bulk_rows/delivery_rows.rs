//! Bulk rows for deliveries, their attempts, and their links.

use super::*;

row! {
    #[derive(Insertable)]
    DeliveryInsert<'a> in deliveries {
        id: DeliveryId,
        event_id: EventId,
        conversation_id: Option<ConversationId>,
        recipient_id: Option<RecipientId>,
        recipient_name: &'a str,
        recipient_role: &'a str,
        phone: &'a str,
        provider: &'a str,
        kind: NoticeKind,
        priority: i32,
        facts: SqlJson,
        state: DeliveryState,
        reason: Option<DeliveryReason>,
        attempts: i32,
        due_at: Timestamp,
        next_at: Option<Timestamp>,
        created_at: Timestamp,
        updated_at: Timestamp,
        text_after_s: i32,
    }
}

impl<'a> DeliveryInsert<'a> {
    pub(crate) fn new(delivery: &'a Delivery) -> Self {
        let facts = serde_json::to_value(&delivery.facts).expect("facts are plain strings and numbers");
        Self {
            id: delivery.id,
            event_id: delivery.event_id,
            conversation_id: delivery.conversation_id,
            recipient_id: delivery.recipient_id,
            recipient_name: &delivery.recipient_name,
            recipient_role: &delivery.recipient_role,
            phone: &delivery.phone,
            provider: &delivery.provider,
            kind: delivery.kind,
            priority: delivery.priority(),
            facts: SqlJson(facts),
            state: delivery.state,
            reason: delivery.reason,
            attempts: delivery.attempts,
            due_at: delivery.due_at,
            next_at: delivery.next_at,
            created_at: delivery.created_at,
            updated_at: delivery.updated_at,
            text_after_s: delivery.text_after_s,
        }
    }
}

row! {
    #[derive(Insertable)]
    AttemptInsert<'a> in attempts {
        id: AttemptId,
        delivery_id: DeliveryId,
        number: i32,
        body: &'a str,
        reference: &'a str,
        segments: i32,
        started_at: Timestamp,
        chat_number: Option<&'a str>,
        shown_quotes: SqlJson,
    }
}

impl<'a> AttemptInsert<'a> {
    /// `delivery.attempts` must already count this attempt.
    pub(crate) fn new(delivery: &Delivery, attempt: &'a NewAttempt, now: Timestamp) -> Self {
        Self {
            id: attempt.id,
            delivery_id: delivery.id,
            number: delivery.attempts,
            body: &attempt.stored_body,
            reference: &attempt.reference,
            segments: i32::try_from(attempt.segments).unwrap_or(i32::MAX),
            started_at: now,
            chat_number: attempt.chat_number.as_deref(),
            shown_quotes: SqlJson(serde_json::json!(attempt.shown_quotes)),
        }
    }
}

row! {
    /// An additional chat that a bundle's link opens.
    #[derive(Insertable)]
    LinkChatInsert<'a> in link_chats {
        token_hash: &'a [u8],
        conversation_id: ConversationId,
    }
}

impl<'a> LinkChatInsert<'a> {
    /// `None` if the text has no link or the delivery has no chat.
    pub(crate) fn new(other: &Delivery, attempt: &'a NewAttempt) -> Option<Self> {
        let token_hash = attempt.link_hash.as_ref()?;
        Some(Self { token_hash, conversation_id: other.conversation_id? })
    }
}

row! {
    #[derive(Insertable)]
    LinkInsert<'a> in links {
        token_hash: &'a [u8],
        attempt_id: AttemptId,
        conversation_id: ConversationId,
        recipient_id: RecipientId,
        expires_at: Timestamp,
    }
}

impl<'a> LinkInsert<'a> {
    /// `None` if the text has no link, or the delivery has no chat or recipient.
    pub(crate) fn new(delivery: &Delivery, attempt: &'a NewAttempt) -> Option<Self> {
        Some(Self {
            token_hash: attempt.link_hash.as_ref()?,
            attempt_id: attempt.id,
            conversation_id: delivery.conversation_id?,
            recipient_id: delivery.recipient_id?,
            expires_at: attempt.link_expires_at,
        })
    }
}

row! {
    #[derive(AsChangeset)]
    DeliveryUpdate<'a> in deliveries {
        id: DeliveryId,
        kind: NoticeKind,
        priority: i32,
        phone: &'a str,
        state: DeliveryState,
        reason: Option<DeliveryReason>,
        code: Option<i32>,
        resend: Option<Resend>,
        attempts: i32,
        due_at: Timestamp,
        next_at: Option<Timestamp>,
        updated_at: Timestamp,
        bundled_with: Option<DeliveryId>,
        text_after_s: i32,
    }
}

impl<'a> DeliveryUpdate<'a> {
    pub(crate) fn new(delivery: &'a Delivery) -> Self {
        Self {
            id: delivery.id,
            kind: delivery.kind,
            priority: delivery.priority(),
            phone: &delivery.phone,
            state: delivery.state,
            reason: delivery.reason,
            code: delivery.code,
            resend: delivery.resend,
            attempts: delivery.attempts,
            due_at: delivery.due_at,
            next_at: delivery.next_at,
            updated_at: delivery.updated_at,
            bundled_with: delivery.bundled_with,
            text_after_s: delivery.text_after_s,
        }
    }
}

row! {
    #[derive(AsChangeset)]
    AttemptUpdate<'a> in attempts {
        id: AttemptId,
        ended_at: Option<Timestamp>,
        outcome: Option<AttemptOutcome>,
        sid: Option<&'a str>,
        status: Option<&'a str>,
        code: Option<i32>,
    }
}

impl<'a> AttemptUpdate<'a> {
    pub(crate) fn new(attempt: &'a Attempt) -> Self {
        Self {
            id: attempt.id,
            ended_at: attempt.ended_at,
            outcome: attempt.outcome,
            sid: attempt.sid.as_deref(),
            status: attempt.status.as_deref(),
            code: attempt.code,
        }
    }
}
