-- The account of whoever last replied, even by text. chat-api shows its name, and can't look it up from a recipient.
ALTER TABLE chat_handling ADD COLUMN replier_id blob;
