ALTER TABLE customer_reach DROP COLUMN email;
ALTER TABLE recipients DROP COLUMN email_when;
ALTER TABLE recipients DROP COLUMN email;
