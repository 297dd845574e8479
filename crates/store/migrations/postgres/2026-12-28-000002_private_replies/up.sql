-- The chat's last message when its number was replaced. Texts and replies up to it belong to an earlier number.
ALTER TABLE customer_reach ADD COLUMN phone_since_seq bigint NOT NULL DEFAULT 0;
