DROP TABLE offers;
DROP TABLE duties;
ALTER TABLE deliveries DROP COLUMN new_reason;
ALTER TABLE sms_answers DROP COLUMN conversation_id;
ALTER TABLE conversations DROP COLUMN group_id;
ALTER TABLE absences DROP COLUMN instead_id;
