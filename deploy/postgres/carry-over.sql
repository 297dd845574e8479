-- Copies what a restore must not undo: opt-outs, blocked numbers, the contact form URL, and access that was taken away. Prints
-- the changes of access. Mirrors preserve_on_restore.rs and keep_access_changes.sql in crates/backup/src.
--
-- Run with psql on the database being replaced, with --set=restored=NAME_OR_URL of the restored one.
\set ON_ERROR_STOP on
\set QUIET on

CREATE TEMP VIEW access_changes AS
SELECT * FROM audit
WHERE action IN ('user.create', 'user.update', 'user.password', 'user.reset', 'user.totp', 'user.recovery_code')
  OR action ~ '^(passkey|recipient|hook)\.';

SELECT
  (SELECT coalesce(json_agg(silenced), '[]') FROM silenced) AS opt_outs,
  (SELECT coalesce(json_agg(blocked_numbers), '[]') FROM blocked_numbers) AS blocked,
  (SELECT coalesce(json_agg(recipients), '[]') FROM recipients) AS recipients,
  (SELECT coalesce(json_agg(settings), '[]') FROM settings WHERE section = 'contact_forms') AS forms,
  (SELECT coalesce(json_agg(users), '[]') FROM users) AS users,
  (SELECT coalesce(json_agg(totp), '[]') FROM totp) AS totp,
  (SELECT coalesce(json_agg(recovery_codes), '[]') FROM recovery_codes) AS recovery_codes,
  (SELECT coalesce(json_agg(passkeys), '[]') FROM passkeys) AS passkeys,
  (SELECT coalesce(json_agg(access_changes), '[]') FROM access_changes) AS changes,
  pg_get_viewdef('access_changes') AS select_changes,
  ARRAY(SELECT url FROM hooks WHERE off_reason IS NULL) AS webhook_urls,
  ARRAY(SELECT id FROM conversations WHERE is_blocked) AS blocked_chats,
  ARRAY(SELECT id FROM audit ORDER BY id LIMIT 1) AS first_audit_entry,
  (SELECT coalesce(min(at), 'infinity') FROM audit) AS audited_since,
  EXISTS (SELECT FROM audit WHERE action = 'export.import') AS has_import,
  current_database() || pg_postmaster_start_time() AS replaced,
  ARRAY(
    SELECT target FROM audit WHERE target LIKE 'token:%'
    EXCEPT SELECT 'token:' || api_tokens.id FROM api_tokens JOIN users ON users.id = user_id WHERE disabled_at IS NULL
  ) AS revoked
\gset

\connect :restored

SELECT current_database() || pg_postmaster_start_time() = :'replaced' AS is_same_database \gset
\if :is_same_database
  DO $$ BEGIN RAISE 'this is the restored database; connect to the one that it replaces'; END $$;
\endif

BEGIN;

CREATE TEMP TABLE report (line text, position serial);
CREATE TEMP TABLE later_recipients AS SELECT * FROM json_populate_recordset(NULL::recipients, :'recipients');

-- The later of STOP and START wins.
INSERT INTO silenced AS kept SELECT * FROM json_populate_recordset(NULL::silenced, :'opt_outs')
ON CONFLICT (address) DO UPDATE SET reason = excluded.reason, since = excluded.since WHERE excluded.since > kept.since;

UPDATE recipients AS kept
SET (disabled_reason, opted_at, texts_fail, unreachable_told) =
  (later.disabled_reason, later.opted_at, later.texts_fail, later.unreachable_told)
FROM later_recipients AS later
WHERE later.phone = kept.phone AND later.opted_at > coalesce(kept.opted_at, '-infinity');

-- A new server's database lacks everything, which doesn't mean that it was removed. Audit entries expire, but users don't. An
-- import keeps users' IDs too, so after one only the audit log can tell.
SELECT EXISTS (SELECT FROM audit WHERE id = ANY (:'first_audit_entry'))
  OR EXISTS (SELECT FROM users JOIN json_populate_recordset(NULL::users, :'users') USING (id)) AND NOT :'has_import'
  AS is_same_installation \gset
DELETE FROM blocked_numbers WHERE :'is_same_installation';
INSERT INTO blocked_numbers SELECT * FROM json_populate_recordset(NULL::blocked_numbers, :'blocked') ON CONFLICT DO NOTHING;
UPDATE conversations
SET is_blocked = NOT is_blocked, status = 'closed', closed_at = coalesce(closed_at, now()), unassigned_due_at = NULL
WHERE :'is_same_installation' AND is_blocked <> (id = ANY (:'blocked_chats'));

DELETE FROM api_tokens WHERE 'token:' || id = ANY (:'revoked');

INSERT INTO settings SELECT * FROM json_populate_recordset(NULL::settings, :'forms')
ON CONFLICT (section) DO UPDATE SET value = excluded.value;

\if :is_same_installation
  -- The replaced database is usually the newer one, but not after a rehearsed move. So the audit logs decide for each user,
  -- recipient, and webhook: the backup wins if it has the later change. Where the replaced log has expired, they can't be compared.
  CREATE TEMP TABLE later_changes AS SELECT * FROM json_populate_recordset(NULL::audit, :'changes');
  CREATE TEMP TABLE backup_changes AS :select_changes

  CREATE TEMP TABLE outdated AS
  SELECT id, 'user:' || id AS target FROM users
  UNION SELECT id, 'recipient:' || id FROM recipients
  UNION SELECT id, 'hook:' || id FROM hooks;
  DELETE FROM outdated
  WHERE (SELECT max(at) FROM backup_changes WHERE target = outdated.target AND at >= :'audited_since')
    > (SELECT coalesce(max(at), '-infinity') FROM later_changes WHERE target = outdated.target);

  -- These entries explain the changes below, and let the next restore keep them too.
  INSERT INTO audit SELECT * FROM later_changes WHERE target IN (SELECT target FROM outdated) ON CONFLICT DO NOTHING;

  -- Users

  CREATE TEMP TABLE later_users AS
  SELECT * FROM json_populate_recordset(NULL::users, :'users') WHERE id IN (SELECT id FROM outdated);
  CREATE TEMP TABLE later_totp AS SELECT * FROM json_populate_recordset(NULL::totp, :'totp');
  CREATE TEMP TABLE later_codes AS SELECT * FROM json_populate_recordset(NULL::recovery_codes, :'recovery_codes');
  CREATE TEMP TABLE later_passkeys AS SELECT * FROM json_populate_recordset(NULL::passkeys, :'passkeys');

  -- A factor that both databases have appears twice.
  CREATE TEMP TABLE factors AS
  SELECT user_id, secret FROM totp WHERE confirmed_at IS NOT NULL
  UNION ALL SELECT user_id, credential_id FROM passkeys
  UNION ALL SELECT user_id, secret FROM later_totp WHERE confirmed_at IS NOT NULL
  UNION ALL SELECT user_id, credential_id FROM later_passkeys;

  INSERT INTO report
  SELECT later.email || ' stays disabled.' AS line FROM users AS kept JOIN later_users AS later USING (id)
  WHERE kept.disabled_at IS NULL AND later.disabled_at IS NOT NULL
  UNION ALL
  SELECT later.email || ' keeps the newer role (' || later.role || ').' FROM users AS kept JOIN later_users AS later USING (id)
  WHERE kept.role <> later.role
  UNION ALL
  SELECT later.email || ' keeps the newer password.' FROM users AS kept JOIN later_users AS later USING (id)
  WHERE kept.password_hash <> later.password_hash
  UNION ALL
  SELECT email || ' keeps the newer two-factor settings and passkeys.' FROM later_users
  WHERE id IN (SELECT user_id FROM factors GROUP BY user_id, secret HAVING count(*) = 1)
  ORDER BY line;

  UPDATE users AS kept
  SET role = later.role, password_hash = later.password_hash, browser_key = later.browser_key,
    disabled_at = coalesce(kept.disabled_at, later.disabled_at)
  FROM later_users AS later WHERE later.id = kept.id;

  DELETE FROM totp WHERE user_id IN (SELECT id FROM later_users);
  DELETE FROM recovery_codes WHERE user_id IN (SELECT id FROM later_users);
  DELETE FROM passkeys WHERE user_id IN (SELECT id FROM later_users);
  INSERT INTO totp SELECT * FROM later_totp WHERE user_id IN (SELECT id FROM later_users);
  INSERT INTO recovery_codes SELECT * FROM later_codes WHERE user_id IN (SELECT id FROM later_users);
  INSERT INTO passkeys SELECT * FROM later_passkeys WHERE user_id IN (SELECT id FROM later_users);

  -- Recipients

  CREATE TEMP TABLE renumbered AS
  SELECT * FROM later_recipients WHERE id IN (SELECT id FROM outdated) AND phone NOT IN (SELECT phone FROM recipients);

  INSERT INTO report SELECT name || ' keeps the newer number (' || phone || ').' FROM renumbered;
  UPDATE recipients AS kept
  SET (phone, verified_at, disabled_reason, opted_at, texts_fail, unreachable_told) =
    (later.phone, later.verified_at, later.disabled_reason, later.opted_at, later.texts_fail, later.unreachable_told)
  FROM renumbered AS later WHERE later.id = kept.id;

  CREATE TEMP TABLE removed AS
  SELECT id, name, phone FROM recipients
  WHERE id IN (SELECT id FROM outdated) AND verified_at IS NOT NULL
    AND phone NOT IN (SELECT phone FROM later_recipients WHERE verified_at IS NOT NULL);

  INSERT INTO report SELECT name || ' (' || phone || ') is unconfirmed, and gets no notifications.' FROM removed;
  UPDATE recipients SET verified_at = NULL WHERE id IN (SELECT id FROM removed);
  UPDATE links SET revoked_at = expires_at WHERE recipient_id IN (SELECT id FROM removed UNION SELECT id FROM renumbered);

  -- An old email address would get customers' messages too.
  UPDATE recipients AS kept SET email = later.email, email_when = later.email_when
  FROM later_recipients AS later WHERE later.phone = kept.phone AND kept.id IN (SELECT id FROM outdated);

  -- Webhooks

  CREATE TEMP TABLE deleted AS
  SELECT id, url FROM hooks WHERE id IN (SELECT id FROM outdated) AND off_reason IS NULL AND url <> ALL (:'webhook_urls');

  -- The rest of a URL can be a secret.
  INSERT INTO report SELECT 'A webhook for ' || split_part(url, '/', 3) || ' is turned off.' FROM deleted;
  UPDATE hooks SET off_reason = 'by_hand' WHERE id IN (SELECT id FROM deleted);

  -- What's left

  INSERT INTO report SELECT 'No active admin is left. Add one with: deskbell admin create EMAIL'
  WHERE NOT EXISTS (SELECT FROM users WHERE role = 'admin' AND disabled_at IS NULL);

  INSERT INTO report SELECT 'No one is left to text. Add or confirm a phone number in Mobile Notifications.'
  WHERE NOT EXISTS (SELECT FROM recipients WHERE verified_at IS NOT NULL AND disabled_reason IS NULL);
\else
  INSERT INTO report VALUES (
    'The replaced database was a different installation. Make any changes to users, recipients, webhooks, API tokens, blocks, '
    'and opt-outs since the backup again.'
  );
\endif

COMMIT;

SELECT '- ' || line FROM report ORDER BY position \g (format=unaligned tuples_only=on)
