DROP INDEX messages_by_user_request;
ALTER TABLE customer_reach DROP COLUMN consent_by;
DROP INDEX conversation_extras_by_source;
ALTER TABLE conversation_extras DROP COLUMN source;
