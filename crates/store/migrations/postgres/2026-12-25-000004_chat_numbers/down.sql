ALTER TABLE sms_answers DROP COLUMN chat_number;
ALTER TABLE attempts DROP COLUMN chat_number;
DROP TABLE chat_numbers;
