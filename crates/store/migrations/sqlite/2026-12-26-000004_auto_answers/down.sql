DROP INDEX conversations_auto_due;
ALTER TABLE conversations DROP COLUMN auto_due_at;
ALTER TABLE messages DROP COLUMN auto;
