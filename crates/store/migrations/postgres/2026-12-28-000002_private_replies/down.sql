ALTER TABLE customer_reach DROP COLUMN phone_since_seq;
