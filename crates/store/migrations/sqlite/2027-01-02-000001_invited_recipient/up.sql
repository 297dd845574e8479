ALTER TABLE invitations ADD COLUMN recipient_id blob;
