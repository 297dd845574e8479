-- Which chat each of the company's further numbers stands for on a recipient's phone. There are no foreign keys: a number has to
-- rest after its chat is deleted, too.
CREATE TABLE chat_numbers (
    recipient_id uuid NOT NULL,
    number text NOT NULL,
    conversation_id uuid,
    -- The last text, either way.
    used_at timestamptz NOT NULL,
    PRIMARY KEY (recipient_id, number)
);
-- Null for the main number.
ALTER TABLE attempts ADD COLUMN chat_number text;
ALTER TABLE sms_answers ADD COLUMN chat_number text;
