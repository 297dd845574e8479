ALTER TABLE messages ADD COLUMN removed_at integer;
-- For a reply: the start of the wait that it ended, which resumes if the reply is removed.
ALTER TABLE messages ADD COLUMN ended_wait_since integer;

DROP INDEX audit_deletions;
CREATE INDEX audit_deletions ON audit (at)
    WHERE action IN ('conversation.delete', 'customer.delete', 'conversation.remove_message');
