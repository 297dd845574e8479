-- When the settings last changed while the chat's first message was held for opening.
ALTER TABLE chat_handling ADD COLUMN held_at integer;
