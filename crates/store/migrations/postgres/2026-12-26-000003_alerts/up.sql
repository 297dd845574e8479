-- Alerts in the app. The one key with which they are signed: a new one would end every subscription.
CREATE TABLE push_keys (
    id integer PRIMARY KEY CHECK (id = 1),
    private_key bytea NOT NULL,
    public_key bytea NOT NULL,
    created_at timestamptz NOT NULL
);

-- A login's subscription. Logging out ends it.
CREATE TABLE push_devices (
    id uuid PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users ON DELETE CASCADE,
    session bytea NOT NULL UNIQUE REFERENCES sessions ON DELETE CASCADE,
    endpoint text NOT NULL UNIQUE,
    p256dh bytea NOT NULL,
    auth bytea NOT NULL,
    name text NOT NULL,
    created_at timestamptz NOT NULL,
    shown_at timestamptz,
    failing_since timestamptz
);
CREATE INDEX push_devices_by_user ON push_devices (user_id);

CREATE TABLE absences (
    id uuid PRIMARY KEY,
    recipient_id uuid NOT NULL REFERENCES recipients ON DELETE CASCADE,
    from_at timestamptz NOT NULL,
    until_at timestamptz NOT NULL,
    created_by uuid,
    created_at timestamptz NOT NULL
);
CREATE INDEX absences_by_recipient ON absences (recipient_id, until_at);

ALTER TABLE recipients ADD COLUMN text_after_s integer NOT NULL DEFAULT 0;
ALTER TABLE deliveries ADD COLUMN text_after_s integer NOT NULL DEFAULT 0;
ALTER TABLE deliveries ADD COLUMN shown_at timestamptz;
ALTER TABLE deliveries ADD COLUMN seen_at timestamptz;
ALTER TABLE deliveries ADD COLUMN taken_by text;
