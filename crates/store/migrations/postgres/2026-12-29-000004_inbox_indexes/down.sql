DROP INDEX conversations_by_assignee;
CREATE INDEX conversations_by_assignee ON conversations (assignee_id, last_message_at DESC, id DESC);
DROP INDEX conversations_waiting_urgent;
DROP INDEX conversations_waiting_by_owner;
DROP INDEX conversations_open_by_owner;
