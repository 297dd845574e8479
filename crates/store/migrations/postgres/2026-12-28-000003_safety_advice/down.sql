ALTER TABLE conversation_extras DROP COLUMN safety_seq;
