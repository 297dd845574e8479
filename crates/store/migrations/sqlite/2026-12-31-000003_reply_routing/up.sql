-- When a question last explained how to address a customer.
ALTER TABLE sms_threads ADD COLUMN tip_shown_at integer;

-- Whether the forwarded call only rang.
ALTER TABLE reply_topics ADD COLUMN was_missed integer NOT NULL DEFAULT 0;
