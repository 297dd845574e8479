-- Outlasts `conversations.urgent_since`, which is cleared when the emergency is over.
ALTER TABLE conversation_extras ADD COLUMN was_urgent boolean NOT NULL DEFAULT false;
INSERT INTO conversation_extras (conversation_id, was_urgent)
    SELECT id, true FROM conversations
    WHERE urgent_since IS NULL AND id IN (SELECT conversation_id FROM deliveries WHERE kind = 'urgent_chat')
    ON CONFLICT (conversation_id) DO UPDATE SET was_urgent = true;
