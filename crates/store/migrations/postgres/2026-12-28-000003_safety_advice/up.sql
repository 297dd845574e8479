-- The latest auto-reply with safety advice. Its `auto` is 'urgent', which the previous release can read.
ALTER TABLE conversation_extras ADD COLUMN safety_seq bigint;
