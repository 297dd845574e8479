-- All are partial, so a chat that starts without contact details writes to none of them.
CREATE INDEX conversations_unmatched ON conversations (id)
    WHERE (email IS NOT NULL AND known_email IS NULL) OR (phone IS NOT NULL AND known_phone IS NULL);
CREATE INDEX conversations_by_email ON conversations (known_email) WHERE known_email <> '';
CREATE INDEX conversations_by_phone ON conversations (known_phone) WHERE known_phone <> '';
CREATE INDEX conversation_extras_by_customer ON conversation_extras (customer_id, conversation_id) WHERE customer_id IS NOT NULL;
CREATE INDEX deliveries_unreviewed ON deliveries (reason) WHERE state = 'unknown' AND acknowledged_at IS NULL;
