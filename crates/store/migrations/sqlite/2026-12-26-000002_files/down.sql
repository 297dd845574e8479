DROP TABLE files;
ALTER TABLE messages DROP COLUMN files;
ALTER TABLE sms_answers DROP COLUMN files;
ALTER TABLE customer_texts DROP COLUMN files;
