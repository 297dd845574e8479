ALTER TABLE absences ADD COLUMN instead_id uuid REFERENCES recipients ON DELETE SET NULL;
-- Groups are in the settings. One that is gone counts as the first.
ALTER TABLE conversations ADD COLUMN group_id uuid;
-- Set for a key that was pressed in a call, which says for which chat it is.
ALTER TABLE sms_answers ADD COLUMN conversation_id uuid;
-- In place of `reason`, for those that the release before cannot read.
ALTER TABLE deliveries ADD COLUMN new_reason text;

-- Who was last told that they are on duty, and when to look again. It decides nothing else.
CREATE TABLE duties (
    group_id uuid PRIMARY KEY,
    recipient_id uuid,
    until_at timestamptz NOT NULL
);

-- Whom a waiting chat was offered at their desk.
CREATE TABLE offers (
    conversation_id uuid NOT NULL REFERENCES conversations ON DELETE CASCADE,
    user_id uuid NOT NULL REFERENCES users ON DELETE CASCADE,
    offered_at timestamptz NOT NULL,
    is_open boolean NOT NULL,
    PRIMARY KEY (conversation_id, user_id)
);
