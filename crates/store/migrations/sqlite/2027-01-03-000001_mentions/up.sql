-- The chats that each question or receipt mentions, so that it can be erased with any of them.
CREATE TABLE receipt_chats (
    event_id blob NOT NULL,
    -- All zeros if it mentions none.
    conversation_id blob NOT NULL,
    created_at integer NOT NULL,
    PRIMARY KEY (event_id, conversation_id)
) STRICT;
CREATE INDEX receipt_chats_by_conversation ON receipt_chats (conversation_id);
CREATE INDEX receipt_chats_by_time ON receipt_chats (created_at);

-- The chats that a held text may be for, as a JSON array.
ALTER TABLE sms_answers ADD COLUMN held_for text;
