-- The phone numbers and notification types that the server's settings had at the last start. They aren't in
-- `settings`, because chat-api can read that table.
CREATE TABLE configured_values (
    -- A restore or a move starts a new epoch, which has no row until the next start.
    epoch text NOT NULL PRIMARY KEY,
    value text NOT NULL
) STRICT;
