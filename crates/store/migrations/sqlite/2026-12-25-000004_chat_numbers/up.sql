-- Which chat each of the company's further numbers stands for on a recipient's phone. There are no foreign keys: a number has to
-- rest after its chat is deleted, too.
CREATE TABLE chat_numbers (
    recipient_id blob NOT NULL,
    number text NOT NULL,
    conversation_id blob,
    -- The last text, either way.
    used_at integer NOT NULL,
    PRIMARY KEY (recipient_id, number)
) STRICT;
-- Null for the main number.
ALTER TABLE attempts ADD COLUMN chat_number text;
ALTER TABLE sms_answers ADD COLUMN chat_number text;
