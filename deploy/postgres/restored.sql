-- Run once after pg_restore, before the services start.

-- Open chat windows then forget messages that the backup lacks, instead of waiting for numbers that come a second time.
UPDATE settings SET value = jsonb_build_object('epoch', gen_random_uuid()::text), version = version + 1 WHERE section = 'epoch';

-- What was waiting may have been sent since the backup.
UPDATE deliveries SET resend = 'possible_duplicate' WHERE state = 'ready' AND resend IS NULL;
