-- 'staff' or 'form'. Null for the other sources, which the first message shows.
ALTER TABLE conversation_extras ADD COLUMN source text;
CREATE INDEX conversation_extras_by_source ON conversation_extras (source, conversation_id) WHERE source IS NOT NULL;

-- The teammate or API token that recorded the consent.
ALTER TABLE customer_reach ADD COLUMN consent_by text;

-- Finds a retried text without knowing its chat.
CREATE INDEX messages_by_user_request ON messages (client_message_id) WHERE author_id IS NOT NULL;
