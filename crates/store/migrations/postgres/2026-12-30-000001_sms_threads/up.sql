-- The state of each SMS thread with a recipient. It replaces sms_choices, which the previous release still uses.
CREATE TABLE sms_threads (
    recipient_id uuid NOT NULL REFERENCES recipients ON DELETE CASCADE,
    -- Empty for the main number.
    chat_number text NOT NULL,
    state jsonb NOT NULL,
    PRIMARY KEY (recipient_id, chat_number)
);
CREATE INDEX sms_answers_held ON sms_answers (recipient_id) WHERE state = 'asked';

-- What a recipient may be responding to that the delivery log doesn't show: a forwarded call, or a deleted chat.
CREATE TABLE reply_topics (
    id text PRIMARY KEY,
    recipient_id uuid NOT NULL,
    caller text,
    started_at timestamptz NOT NULL,
    ends_at timestamptz NOT NULL
);
