ALTER TABLE customer_reach DROP COLUMN landline_phone;
ALTER TABLE customer_texts DROP COLUMN consent_at;
ALTER TABLE customer_texts DROP COLUMN due_at;
ALTER TABLE customer_texts DROP COLUMN call_state;
ALTER TABLE customer_texts DROP COLUMN call_sid;
