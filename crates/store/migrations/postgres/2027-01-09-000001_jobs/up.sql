ALTER TABLE conversation_extras ADD COLUMN job_details text;
-- The recipient who was dispatched with the details, until the job is reassigned.
ALTER TABLE conversation_extras ADD COLUMN job_recipient_id uuid;
ALTER TABLE conversation_extras ADD COLUMN outcome text;

-- Whether the note was written on a link page. If so, author_id is a recipient's.
ALTER TABLE notes ADD COLUMN is_by_link boolean NOT NULL DEFAULT false;
