-- Alerts in the app. The one key with which they are signed: a new one would end every subscription.
CREATE TABLE push_keys (
    id integer PRIMARY KEY CHECK (id = 1),
    private_key blob NOT NULL,
    public_key blob NOT NULL,
    created_at integer NOT NULL
) STRICT, WITHOUT ROWID;

-- A login's subscription. Logging out ends it.
CREATE TABLE push_devices (
    id blob PRIMARY KEY,
    user_id blob NOT NULL REFERENCES users ON DELETE CASCADE,
    session blob NOT NULL UNIQUE REFERENCES sessions ON DELETE CASCADE,
    endpoint text NOT NULL UNIQUE,
    p256dh blob NOT NULL,
    auth blob NOT NULL,
    name text NOT NULL,
    created_at integer NOT NULL,
    shown_at integer,
    failing_since integer
) STRICT;
CREATE INDEX push_devices_by_user ON push_devices (user_id);

CREATE TABLE absences (
    id blob PRIMARY KEY,
    recipient_id blob NOT NULL REFERENCES recipients ON DELETE CASCADE,
    from_at integer NOT NULL,
    until_at integer NOT NULL,
    created_by blob,
    created_at integer NOT NULL
) STRICT;
CREATE INDEX absences_by_recipient ON absences (recipient_id, until_at);

ALTER TABLE recipients ADD COLUMN text_after_s integer NOT NULL DEFAULT 0;
ALTER TABLE deliveries ADD COLUMN text_after_s integer NOT NULL DEFAULT 0;
ALTER TABLE deliveries ADD COLUMN shown_at integer;
ALTER TABLE deliveries ADD COLUMN seen_at integer;
ALTER TABLE deliveries ADD COLUMN taken_by text;
