-- What sms-notifier last learned about the Twilio account, for admin-api, which has no credentials. There's one row.
CREATE TABLE twilio_report (
    id text NOT NULL PRIMARY KEY,
    value text NOT NULL
) STRICT;
