ALTER TABLE conversations DROP COLUMN handed_over_by;
ALTER TABLE conversations DROP COLUMN hand_over_id;
