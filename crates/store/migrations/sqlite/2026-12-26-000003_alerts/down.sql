DROP TABLE push_keys;
DROP TABLE push_devices;
DROP TABLE absences;
ALTER TABLE recipients DROP COLUMN text_after_s;
ALTER TABLE deliveries DROP COLUMN text_after_s;
ALTER TABLE deliveries DROP COLUMN shown_at;
ALTER TABLE deliveries DROP COLUMN seen_at;
ALTER TABLE deliveries DROP COLUMN taken_by;
