ALTER TABLE conversation_extras ADD COLUMN job_details text;
-- The recipient who was dispatched with the details, until the job is reassigned.
ALTER TABLE conversation_extras ADD COLUMN job_recipient_id blob;
ALTER TABLE conversation_extras ADD COLUMN outcome text;

-- Whether the note was written on a link page. If so, author_id is a recipient's.
ALTER TABLE notes ADD COLUMN is_by_link integer NOT NULL DEFAULT 0;
