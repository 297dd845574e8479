-- The reply that claimed the chat. NULL if a teammate claimed it on purpose.
ALTER TABLE chat_handling ADD COLUMN claiming_reply_seq integer;
-- Whether the claimant has said that the emergency is over.
ALTER TABLE chat_handling ADD COLUMN is_done integer NOT NULL DEFAULT 0;
