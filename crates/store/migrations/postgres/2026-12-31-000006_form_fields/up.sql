-- The latest contact form submissions, for choosing field roles and recognizing retries.
CREATE TABLE form_submissions (
    conversation_id uuid NOT NULL PRIMARY KEY REFERENCES conversations ON DELETE CASCADE,
    -- A hash of the answers and the sender's submission ID, if it has one.
    retry_id uuid,
    sample jsonb NOT NULL
);

-- The wording of a contact form's checkbox.
ALTER TABLE customer_reach ADD COLUMN consent_label text;
