-- Which automatic answer it is: closed, urgent or late. NULL if a person wrote it.
ALTER TABLE messages ADD COLUMN auto text;

-- When to look whether an automatic answer is due.
ALTER TABLE conversations ADD COLUMN auto_due_at timestamptz;
CREATE INDEX conversations_auto_due ON conversations (auto_due_at) WHERE auto_due_at IS NOT NULL;
