//! Copies what a restore must not undo from the replaced database: opt-outs, blocks, and access that was taken away.

use std::path::Path;

use anyhow::ensure;
use diesel::connection::SimpleConnection as _;
use diesel::dsl::sql;
use diesel::sql_types::{Bool, Text};
use diesel::{QueryResult, RunQueryDsl as _, SqliteConnection, sql_query};

use crate::SqliteFile;

/// Brings the database at a path up to the current schema.
pub type Migrate<'a> = dyn Fn(&Path) -> anyhow::Result<()> + 'a;

/// Pairs of (table that must exist, statement). The later of STOP and START wins.
const FROM_ANY_DATABASE: [(&str, &str); 5] = [
    (
        "silenced",
        "INSERT INTO main.silenced AS kept (address, reason, since) SELECT address, reason, since FROM replaced.silenced WHERE true \
         ON CONFLICT DO UPDATE SET reason = excluded.reason, since = excluded.since WHERE excluded.since > kept.since",
    ),
    (
        "blocked_numbers",
        "INSERT OR IGNORE INTO main.blocked_numbers (phone, blocked_at) SELECT phone, blocked_at FROM replaced.blocked_numbers; \
         UPDATE main.conversations AS kept SET is_blocked = later.is_blocked, status = 'closed', \
           closed_at = coalesce(later.closed_at, kept.closed_at), unassigned_due_at = NULL \
         FROM replaced.conversations AS later WHERE later.id = kept.id AND later.is_blocked <> kept.is_blocked",
    ),
    (
        "inbound_sms",
        "UPDATE main.recipients AS kept SET disabled_reason = later.disabled_reason, opted_at = later.opted_at, \
           texts_fail = later.texts_fail, unreachable_told = later.unreachable_told \
         FROM replaced.recipients AS later WHERE later.phone = kept.phone AND later.opted_at > coalesce(kept.opted_at, 0)",
    ),
    // The website posts to the latest contact form URL, and an earlier one may have leaked.
    (
        "settings",
        "REPLACE INTO main.settings SELECT * FROM replaced.settings WHERE section = 'contact_forms'",
    ),
    // Treat a token as revoked only if the replaced database's audit log mentions it.
    (
        "api_tokens",
        "DELETE FROM main.api_tokens WHERE 'token:' || lower(hex(id)) IN (SELECT replace(target, '-', '') FROM replaced.audit) \
           AND (id NOT IN (SELECT id FROM replaced.api_tokens) OR user_id IN (SELECT id FROM replaced.users WHERE disabled_at IS NOT NULL))",
    ),
];

/// A new server's database lacks everything, which doesn't mean that it was removed.
const FROM_SAME_INSTALLATION: [(&str, &str); 2] = [
    (
        "blocked_numbers",
        "DELETE FROM main.blocked_numbers WHERE phone NOT IN (SELECT phone FROM replaced.blocked_numbers)",
    ),
    // The self-check has yet to announce that the damage is repaired.
    ("settings", "REPLACE INTO main.settings SELECT * FROM replaced.settings WHERE section = 'self_check'"),
];

/// Audit entries expire, but users don't. An import keeps users' IDs too, so after one only the audit log can tell.
const IS_SAME_INSTALLATION: &str = "\
    SELECT EXISTS (SELECT 1 FROM replaced.audit JOIN main.audit USING (id)) \
      OR EXISTS (SELECT 1 FROM replaced.users JOIN main.users USING (id)) \
        AND NOT EXISTS (SELECT 1 FROM replaced.audit WHERE action = 'export.import')";

impl SqliteFile {
    /// Returns a sentence for each change of access that was kept. On error, some changes may be missing, but everything
    /// readable is still copied.
    pub(crate) fn carry_over(&self, replaced: &Self, migrate: &Migrate<'_>) -> anyhow::Result<Vec<String>> {
        ensure!(replaced.exists(), "there was no database to replace");

        let available = tables(&mut replaced.connect("mode=ro")?)?;
        migrate(&self.path)?;
        let mut connection = self.connect("mode=rw")?;
        sql_query("ATTACH ? AS replaced")
            .bind::<Text, _>(replaced.uri("mode=ro")?)
            .execute(&mut connection)?;

        let from_any_database = run_steps(&mut connection, &FROM_ANY_DATABASE, &available);

        let is_same: bool = sql::<Bool>(IS_SAME_INSTALLATION).get_result(&mut connection)?;
        ensure!(is_same, "the replaced database was a different installation");
        let from_same_installation = run_steps(&mut connection, &FROM_SAME_INSTALLATION, &available);
        connection.batch_execute(include_str!("keep_access_changes.sql"))?;

        from_any_database?;
        from_same_installation?;
        Ok(sql::<Text>("SELECT line FROM report ORDER BY rowid").load(&mut connection)?)
    }
}

/// Skips the steps whose table isn't `available`, and runs every other one before it reports the first failure.
pub(crate) fn run_steps(
    connection: &mut SqliteConnection,
    steps: &[(&str, &str)],
    available: &[String],
) -> QueryResult<()> {
    let possible = steps.iter().filter(|(table, _)| available.iter().any(|name| name == table));
    let results: Vec<_> = possible.map(|(_, statement)| connection.batch_execute(statement)).collect();
    results.into_iter().collect()
}

pub(crate) fn tables(connection: &mut SqliteConnection) -> QueryResult<Vec<String>> {
    sql::<Text>("SELECT name FROM sqlite_schema WHERE type = 'table'").load(connection)
}
