-- Mails are deliveries of the provider `mail`. Their address stands where a text has its number: in `deliveries.phone` and
-- `visitor_keys.phone`.
ALTER TABLE recipients ADD COLUMN email text;
ALTER TABLE recipients ADD COLUMN email_when text NOT NULL DEFAULT 'never';
-- The address whose links open this chat.
ALTER TABLE customer_reach ADD COLUMN email text;
