-- A missed call waits in the same queue as customers' texts. These columns are null for texts.
ALTER TABLE customer_texts ADD COLUMN call_sid text;
-- 'ringing', 'answered', or 'missed'.
ALTER TABLE customer_texts ADD COLUMN call_state text;
-- When the call is added to a chat, or discarded if it was answered.
ALTER TABLE customer_texts ADD COLUMN due_at timestamptz;
-- When the caller pressed 1 to agree to texts.
ALTER TABLE customer_texts ADD COLUMN consent_at timestamptz;
-- The number that a reply last failed to reach because it can't receive texts.
ALTER TABLE customer_reach ADD COLUMN landline_phone text;
