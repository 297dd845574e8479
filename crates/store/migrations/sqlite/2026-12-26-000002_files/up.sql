-- The files that a message or a waiting text announces, as a JSON array; NULL for none.
ALTER TABLE messages ADD COLUMN files text;
ALTER TABLE sms_answers ADD COLUMN files text;
ALTER TABLE customer_texts ADD COLUMN files text;

-- Knows every byte in the file store: a row is written before its bytes, and deleted after them.
CREATE TABLE files (
    key blob PRIMARY KEY,
    -- A row without a conversation is deleted with its bytes, unless keep_until is still to come.
    conversation_id blob REFERENCES conversations ON DELETE SET NULL,
    keep_until integer,
    -- The message, and the place among its files, from 0.
    seq integer,
    position integer NOT NULL,
    kind text NOT NULL,
    secret blob NOT NULL,
    -- NULL while there are no bytes.
    media_type text,
    bytes integer NOT NULL DEFAULT 0,
    small_bytes integer NOT NULL DEFAULT 0,
    width integer,
    height integer,
    duration_ms integer,
    -- Set on a row that only keeps the place of a removed file.
    removed_at integer,
    -- Likewise for a file that was refused, until it is sent again.
    refused_at integer,
    -- The MMS from which it is still to be fetched, and when that is tried. With no such time, it could not be had.
    sms_sid text,
    fetch_at integer,
    UNIQUE (conversation_id, seq, position)
) STRICT;
CREATE INDEX files_to_fetch ON files (fetch_at) WHERE fetch_at IS NOT NULL;
CREATE INDEX files_not_had ON files (key) WHERE sms_sid IS NOT NULL;
