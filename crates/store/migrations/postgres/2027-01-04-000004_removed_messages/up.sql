ALTER TABLE messages ADD COLUMN removed_at timestamptz;
-- For a reply: the start of the wait that it ended, which resumes if the reply is removed.
ALTER TABLE messages ADD COLUMN ended_wait_since timestamptz;
