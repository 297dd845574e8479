-- Whether the group's office was notified first at the last check, to detect opening and closing time.
ALTER TABLE duties ADD COLUMN is_office_first boolean NOT NULL DEFAULT false;
