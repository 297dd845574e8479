-- Copies what a restore must not undo: opt-outs, blocked numbers, the contact form URL, and API token revocations. Mirrors
-- crates/backup/src/preserve_on_restore.rs.
--
-- Run with psql on the database being replaced, with --set=restored=NAME_OR_URL of the restored one.
\set ON_ERROR_STOP on

SELECT
  (SELECT coalesce(json_agg(silenced), '[]') FROM silenced) AS opt_outs,
  (SELECT coalesce(json_agg(blocked_numbers), '[]') FROM blocked_numbers) AS blocked,
  (SELECT coalesce(json_agg(recipients), '[]') FROM recipients) AS recipients,
  (SELECT coalesce(json_agg(settings), '[]') FROM settings WHERE section = 'contact_forms') AS forms,
  ARRAY(SELECT id FROM conversations WHERE is_blocked) AS blocked_chats,
  ARRAY(SELECT id FROM users) AS users,
  ARRAY(
    SELECT target FROM audit WHERE target LIKE 'token:%'
    EXCEPT SELECT 'token:' || api_tokens.id FROM api_tokens JOIN users ON users.id = user_id WHERE disabled_at IS NULL
  ) AS revoked
\gset

\connect :restored
BEGIN;

-- The later of STOP and START wins.
INSERT INTO silenced AS kept SELECT * FROM json_populate_recordset(NULL::silenced, :'opt_outs')
ON CONFLICT (address) DO UPDATE SET reason = excluded.reason, since = excluded.since WHERE excluded.since > kept.since;

UPDATE recipients AS kept
SET (disabled_reason, opted_at, texts_fail, unreachable_told) =
  (later.disabled_reason, later.opted_at, later.texts_fail, later.unreachable_told)
FROM json_populate_recordset(NULL::recipients, :'recipients') AS later
WHERE later.phone = kept.phone AND later.opted_at > coalesce(kept.opted_at, '-infinity');

SELECT EXISTS (SELECT FROM users WHERE id = ANY (:'users')) AS is_same_installation \gset
DELETE FROM blocked_numbers WHERE :'is_same_installation';
INSERT INTO blocked_numbers SELECT * FROM json_populate_recordset(NULL::blocked_numbers, :'blocked') ON CONFLICT DO NOTHING;
UPDATE conversations
SET is_blocked = NOT is_blocked, status = 'closed', closed_at = coalesce(closed_at, now()), unassigned_due_at = NULL
WHERE :'is_same_installation' AND is_blocked <> (id = ANY (:'blocked_chats'));

DELETE FROM api_tokens WHERE 'token:' || id = ANY (:'revoked');

INSERT INTO settings SELECT * FROM json_populate_recordset(NULL::settings, :'forms')
ON CONFLICT (section) DO UPDATE SET value = excluded.value;

COMMIT;
