-- `Handling` in crates/domain/src/conversations/owner.rs explains these.
ALTER TABLE chat_handling ADD COLUMN passed_at integer;
ALTER TABLE chat_handling ADD COLUMN passed_by blob;
ALTER TABLE chat_handling ADD COLUMN is_passed_by_several integer NOT NULL DEFAULT 0;
