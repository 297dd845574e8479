//! The Diesel schema matches what the migrations create on both databases. The search index differs between them.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use crate::test_database::Db;

/// Maps `table.column` to its type in `schema.rs`, prefixed with `nullable` where applicable.
type Columns = BTreeMap<String, String>;

const SCHEMA: &str = concat!(
    include_str!("../../src/schema.rs"),
    include_str!("../../src/schema/accounts.rs"),
    include_str!("../../src/schema/chats.rs"),
    include_str!("../../src/schema/push.rs"),
    include_str!("../../src/schema/integrations.rs"),
    include_str!("../../src/schema/routing.rs"),
    include_str!("../../src/schema/attachments.rs"),
    include_str!("../../src/schema/offline_replies.rs")
);
const MIGRATIONS_TABLE: &str = "__diesel_schema_migrations";

#[tokio::test]
async fn postgres_matches_diesel_schema() {
    let db = Db::postgres().await;
    let sql = format!(
        "SELECT table_name || '.' || column_name || ' ' || is_nullable || ' ' || udt_name AS value \
         FROM information_schema.columns WHERE table_schema = 'public' AND table_name <> '{MIGRATIONS_TABLE}' \
         AND table_name NOT LIKE 'search%'"
    );
    let found = columns(&db.query_strings(&sql).await, |udt| match udt {
        "uuid" => "Id",
        "timestamptz" => "Instant",
        "jsonb" => "Json",
        "text" => "Text",
        "bytea" => "Binary",
        "int8" => "BigInt",
        "int4" => "Integer",
        "bool" => "Bool",
        other => panic!("no schema.rs type for {other}"),
    });
    assert_eq!(found, declared());
}

#[tokio::test]
async fn sqlite_matches_diesel_schema() {
    let db = Db::sqlite();
    // Primary key columns are never null in a STRICT table, whatever the pragma reports.
    let sql = format!(
        "SELECT t.name || '.' || c.name || ' ' || CASE WHEN c.\"notnull\" OR c.pk THEN 'NO' ELSE 'YES' END || ' ' \
         || lower(c.type) AS value FROM sqlite_schema t JOIN pragma_table_info(t.name) c \
         WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite\\_%' ESCAPE '\\' AND t.name <> '{MIGRATIONS_TABLE}' \
         AND t.name NOT LIKE 'search%'"
    );
    let found = columns(&db.query_strings(&sql).await, |stored| match stored {
        "blob" => "blob",
        "integer" => "integer",
        "text" => "text",
        other => panic!("no schema.rs type for {other}"),
    });
    let expected: Columns = declared()
        .into_iter()
        .map(|(column, declared)| {
            let stored = match declared.trim_start_matches("nullable ") {
                "Id" | "Binary" => "blob",
                "Instant" | "BigInt" | "Integer" | "Bool" => "integer",
                "Text" | "Json" => "text",
                other => panic!("no SQLite type for {other}"),
            };
            let nullable = if declared.starts_with("nullable ") { "nullable " } else { "" };
            (column, format!("{nullable}{stored}"))
        })
        .collect();
    assert_eq!(found, expected);
    let non_strict = "SELECT name AS value FROM pragma_table_list WHERE NOT strict AND schema = 'main' \
                 AND name NOT LIKE 'sqlite%' AND name NOT LIKE 'search_words%' AND name NOT LIKE '\\_\\_diesel%' ESCAPE '\\'";
    assert_eq!(
        db.query_strings(non_strict).await,
        Vec::<String>::new(),
        "SQLite checks types in STRICT tables only"
    );
}

#[tokio::test]
async fn indexes_match_across_databases() {
    let postgres = Db::postgres().await;
    let sqlite = Db::sqlite();
    let named = postgres
        .query_strings(&format!(
            "SELECT indexname::text AS value FROM pg_indexes WHERE schemaname = 'public' AND tablename <> '{MIGRATIONS_TABLE}' \
             AND indexname NOT LIKE '%_pkey' AND indexname NOT LIKE '%_key' \
             AND indexdef NOT LIKE '%USING gin%' ORDER BY 1"
        ))
        .await;
    // SQLite's full-text index is a table, so GIN indexes are excluded above.
    let in_sqlite =
        "SELECT name AS value FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL ORDER BY 1";
    assert_eq!(named, sqlite.query_strings(in_sqlite).await);
    assert!(named.len() > 5);

    let unique = "SELECT count(*) AS value FROM pg_constraint WHERE contype IN ('p', 'u') \
                  AND connamespace = 'public'::regnamespace AND conrelid <> '__diesel_schema_migrations'::regclass";
    let in_sqlite = format!(
        "SELECT count(*) AS value FROM sqlite_schema t JOIN pragma_index_list(t.name) i \
         WHERE t.type = 'table' AND t.name <> '{MIGRATIONS_TABLE}' AND t.name NOT LIKE 'search_words%' AND i.origin IN ('pk', 'u')"
    );
    assert_eq!(
        postgres.query_i64(unique).await,
        sqlite.query_i64(&in_sqlite).await,
        "primary and unique keys"
    );
}

#[test]
fn migrations_match_across_databases() {
    let names = |database: &str| {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../store/migrations").join(database);
        let entries = fs::read_dir(folder).unwrap();
        let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        names
    };
    assert_eq!(names("postgres"), names("sqlite"));
}

/// Parses lines of the form `table.column YES|NO type`.
fn columns(lines: &[String], name: impl Fn(&str) -> &'static str) -> Columns {
    lines
        .iter()
        .map(|line| {
            let [column, nullable, stored] =
                <[&str; 3]>::try_from(line.split(' ').collect::<Vec<_>>()).unwrap();
            let nullable = if nullable == "YES" { "nullable " } else { "" };
            (column.to_owned(), format!("{nullable}{}", name(stored)))
        })
        .collect()
}

/// Parses the columns from the `table!` source.
fn declared() -> Columns {
    let mut columns = Columns::new();
    let mut table = None;
    let mut sql_name = None;
    for line in SCHEMA.lines().map(str::trim) {
        if let Some((name, _)) = line.strip_suffix(") {").and_then(|line| line.split_once(" (")) {
            table = sql_name.take().or(Some(name)).filter(|name| *name != MIGRATIONS_TABLE);
        } else if line.starts_with("#[sql_name") {
            sql_name = line.split('"').nth(1);
        } else if let (Some((column, declared)), Some(table)) = (line.split_once(" -> "), table) {
            let column = sql_name.take().unwrap_or(column);
            let declared = declared.trim_end_matches(',');
            let nullable = declared.strip_circumfix("Nullable<", '>');
            let declared = nullable.map_or(declared.to_owned(), |inner| format!("nullable {inner}"));
            // Skip `joinable!(messages -> conversations (…))`, which isn't a column.
            if !line.starts_with("diesel::") {
                columns.insert(format!("{table}.{column}"), declared);
            }
        }
    }
    assert!(columns.len() > 100, "too few columns parsed; did the schema.rs format change?");
    columns
}
