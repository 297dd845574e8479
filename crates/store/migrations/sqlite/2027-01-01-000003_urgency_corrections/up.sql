-- `Handling` in crates/domain/src/conversations/owner.rs explains these.
ALTER TABLE chat_handling ADD COLUMN marked_urgent_at integer;
ALTER TABLE chat_handling ADD COLUMN marked_not_urgent_at integer;

-- When the customer said that it can wait. Cleared once admin-api has told the team.
ALTER TABLE chat_handling ADD COLUMN all_clear_due_at integer;
CREATE INDEX chat_handling_all_clear ON chat_handling (all_clear_due_at) WHERE all_clear_due_at IS NOT NULL;
