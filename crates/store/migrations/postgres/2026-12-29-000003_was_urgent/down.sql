ALTER TABLE conversation_extras DROP COLUMN was_urgent;
