-- Run once after pg_restore, while the services are stopped.

-- Make open chat widgets discard messages that aren't in the backup, because their sequence numbers will be reused.
-- Staff texts from before `restored_at` are never forwarded. It's rounded up, because Twilio dates texts by the second.
UPDATE settings SET version = version + 1, value = jsonb_build_object(
  'epoch', gen_random_uuid()::text,
  'restored_at', ceil(extract(epoch FROM now()))::bigint * 1000000
) WHERE section = 'epoch';

-- Pending deliveries may have been sent since the backup.
UPDATE deliveries SET resend = 'possible_duplicate' WHERE state = 'ready' AND resend IS NULL;

-- Any of these may have been ended or used since the backup. Push notifications end with their sessions. Chat links and
-- invitations expire instead, so that they can be sent again.
DELETE FROM sessions;
DELETE FROM opened_chats;
DELETE FROM password_resets;
UPDATE links SET expires_at = now() WHERE expires_at > now();
UPDATE invitations SET expires_at = now() WHERE expires_at > now();
