-- Keeps a restore from giving back access, and lists what that changed in `report`. `main` is the restored database, and
-- `replaced` is the same installation's previous one. Mirrors the second half of deploy/postgres/carry-over.sql.
PRAGMA temp_store = MEMORY;
BEGIN;

-- The replaced database is usually the newer one, but not after a rehearsed move. So the audit logs decide for each user,
-- recipient, and webhook: the backup wins if it has the later change. Where the replaced log has expired, they can't be compared.
CREATE TEMP TABLE changes AS
SELECT unhex(substr(target, instr(target, ':') + 1), '-') AS subject, id, at, is_in_backup
FROM (SELECT *, true AS is_in_backup FROM main.audit UNION ALL SELECT *, false FROM replaced.audit)
WHERE at >= (SELECT min(at) FROM replaced.audit) AND (
  action IN ('user.create', 'user.update', 'user.password', 'user.reset', 'user.totp', 'user.recovery_code')
  OR action GLOB 'passkey.*' OR action GLOB 'recipient.*' OR action GLOB 'hook.*'
);

CREATE TEMP TABLE outdated AS
SELECT id FROM main.users UNION SELECT id FROM main.recipients UNION SELECT id FROM main.hooks
EXCEPT
SELECT subject FROM changes GROUP BY subject
HAVING max(at) FILTER (WHERE is_in_backup) > coalesce(max(at) FILTER (WHERE NOT is_in_backup), 0);

-- These entries explain the changes below, and let the next restore keep them too.
INSERT OR IGNORE INTO main.audit
SELECT * FROM replaced.audit WHERE id IN (SELECT id FROM changes WHERE subject IN outdated);

-- Users

CREATE TEMP TABLE later_users AS SELECT * FROM replaced.users WHERE id IN outdated;

-- A factor that both databases have appears twice.
CREATE TEMP TABLE factors AS
SELECT user_id, secret FROM main.totp WHERE confirmed_at IS NOT NULL
UNION ALL SELECT user_id, credential_id FROM main.passkeys
UNION ALL SELECT user_id, secret FROM replaced.totp WHERE confirmed_at IS NOT NULL
UNION ALL SELECT user_id, credential_id FROM replaced.passkeys;

CREATE TEMP TABLE report AS
SELECT line FROM (
  SELECT later.email || ' stays disabled.' AS line FROM main.users AS kept JOIN later_users AS later USING (id)
  WHERE kept.disabled_at IS NULL AND later.disabled_at IS NOT NULL
  UNION ALL
  SELECT later.email || ' keeps the newer role (' || later.role || ').' FROM main.users AS kept JOIN later_users AS later USING (id)
  WHERE kept.role <> later.role
  UNION ALL
  SELECT later.email || ' keeps the newer password.' FROM main.users AS kept JOIN later_users AS later USING (id)
  WHERE kept.password_hash <> later.password_hash
  UNION ALL
  SELECT email || ' keeps the newer two-factor settings and passkeys.' FROM later_users
  WHERE id IN (SELECT user_id FROM factors GROUP BY user_id, secret HAVING count(*) = 1)
) ORDER BY line;

UPDATE main.users AS kept
SET role = later.role, password_hash = later.password_hash, browser_key = later.browser_key,
  disabled_at = coalesce(kept.disabled_at, later.disabled_at)
FROM later_users AS later WHERE later.id = kept.id;

DELETE FROM main.totp WHERE user_id IN (SELECT id FROM later_users);
DELETE FROM main.recovery_codes WHERE user_id IN (SELECT id FROM later_users);
DELETE FROM main.passkeys WHERE user_id IN (SELECT id FROM later_users);
INSERT INTO main.totp SELECT * FROM replaced.totp WHERE user_id IN (SELECT id FROM later_users);
INSERT INTO main.recovery_codes SELECT * FROM replaced.recovery_codes WHERE user_id IN (SELECT id FROM later_users);
INSERT INTO main.passkeys SELECT * FROM replaced.passkeys WHERE user_id IN (SELECT id FROM later_users);

-- Recipients

CREATE TEMP TABLE renumbered AS
SELECT * FROM replaced.recipients WHERE id IN outdated AND phone NOT IN (SELECT phone FROM main.recipients);

INSERT INTO report SELECT name || ' keeps the newer number (' || phone || ').' FROM renumbered;
UPDATE main.recipients AS kept
SET (phone, verified_at, disabled_reason, opted_at, texts_fail, unreachable_told) =
  (later.phone, later.verified_at, later.disabled_reason, later.opted_at, later.texts_fail, later.unreachable_told)
FROM renumbered AS later WHERE later.id = kept.id;

CREATE TEMP TABLE removed AS
SELECT id, name, phone FROM main.recipients
WHERE id IN outdated AND verified_at IS NOT NULL
  AND phone NOT IN (SELECT phone FROM replaced.recipients WHERE verified_at IS NOT NULL);

INSERT INTO report SELECT name || ' (' || phone || ') is unconfirmed, and gets no notifications.' FROM removed;
UPDATE main.recipients SET verified_at = NULL WHERE id IN (SELECT id FROM removed);
UPDATE main.links SET revoked_at = expires_at WHERE recipient_id IN (SELECT id FROM removed UNION SELECT id FROM renumbered);

-- An old email address would get customers' messages too.
UPDATE main.recipients AS kept SET email = later.email, email_when = later.email_when
FROM replaced.recipients AS later WHERE later.phone = kept.phone AND kept.id IN outdated;

-- Webhooks

CREATE TEMP TABLE deleted AS
SELECT id, substr(url, instr(url, '://') + 3) || '/' AS address FROM main.hooks
WHERE id IN outdated AND off_reason IS NULL AND url NOT IN (SELECT url FROM replaced.hooks WHERE off_reason IS NULL);

-- The rest of a URL can be a secret.
INSERT INTO report SELECT 'A webhook for ' || substr(address, 1, instr(address, '/') - 1) || ' is turned off.' FROM deleted;
UPDATE main.hooks SET off_reason = 'by_hand' WHERE id IN (SELECT id FROM deleted);

-- What's left

INSERT INTO report SELECT 'No active admin is left. Add one with: deskbell admin create EMAIL'
WHERE NOT EXISTS (SELECT 1 FROM main.users WHERE role = 'admin' AND disabled_at IS NULL);

INSERT INTO report SELECT 'No one is left to text. Add or confirm a phone number in Mobile Notifications.'
WHERE NOT EXISTS (SELECT 1 FROM main.recipients WHERE verified_at IS NOT NULL AND disabled_reason IS NULL);

COMMIT;
