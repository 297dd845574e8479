-- When sms-notifier last hit each limit on incoming calls, for the Health page.
CREATE TABLE reached_limits (
    name text NOT NULL PRIMARY KEY,
    reached_at integer NOT NULL
) STRICT;
