-- What the team last did about a chat. `Handling` in crates/domain/src/conversations/owner.rs explains the columns.
CREATE TABLE chat_handling (
    conversation_id blob NOT NULL PRIMARY KEY REFERENCES conversations ON DELETE CASCADE,
    handler_id blob,
    handled_at integer NOT NULL,
    claimed_seq integer,
    is_confirmed integer NOT NULL,
    restarted_at integer,
    repeated_at integer,
    -- A time in the future shows that a wrong clock set the chat's timers.
    updated_at integer NOT NULL
) STRICT;
CREATE INDEX chat_handling_updated ON chat_handling (updated_at);
