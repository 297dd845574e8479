-- Run once after pg_restore, before the services start.

-- Make open chat widgets discard messages that aren't in the backup, because their sequence numbers will be reused.
UPDATE settings SET value = jsonb_build_object('epoch', gen_random_uuid()::text), version = version + 1 WHERE section = 'epoch';

-- Pending deliveries may have been sent since the backup.
UPDATE deliveries SET resend = 'possible_duplicate' WHERE state = 'ready' AND resend IS NULL;
