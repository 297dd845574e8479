-- The name that the customer sees on a teammate's reply. NULL shows the business's name.
ALTER TABLE messages ADD COLUMN author_name text;
