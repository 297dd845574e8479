-- `Handling` in crates/domain/src/conversations/owner.rs explains these.
ALTER TABLE chat_handling ADD COLUMN passed_at timestamptz;
ALTER TABLE chat_handling ADD COLUMN passed_by uuid;
ALTER TABLE chat_handling ADD COLUMN is_passed_by_several boolean NOT NULL DEFAULT false;
