//! Bulk writes. Rows are bound as one array per column, so the SQL is the same for any row count and
//! PostgreSQL plans it once per connection.

use diesel::QueryResult;
use diesel::pg::Pg;
use diesel::query_builder::{AstPass, Query, QueryFragment, QueryId};
use diesel::query_dsl::RunQueryDslSupport;

use crate::model::bulk_rows::{BulkRow, Parameter};
use crate::sql::Id;

/// Builds a statement from SQL fragments and bind parameters. It can only return IDs.
#[derive(Default)]
pub(crate) struct Statement<'a> {
    /// Each parameter with the SQL before it.
    parts: Vec<(String, Parameter<'a>)>,
    end: String,
}

impl<'a> Statement<'a> {
    pub(crate) fn sql(mut self, sql: &str) -> Self {
        self.end.push_str(sql);
        self
    }

    pub(crate) fn bind(mut self, parameter: Parameter<'a>) -> Self {
        self.parts.push((std::mem::take(&mut self.end), parameter));
        self
    }

    /// `INSERT INTO table (a, b) SELECT * FROM (SELECT unnest($1), unnest($2)) AS given (a, b)`
    pub(crate) fn insert<R: BulkRow>(self, rows: &'a [R]) -> Self {
        let columns = format!(" ({}) SELECT *", R::COLUMNS.join(", "));
        self.sql("INSERT INTO ").bind(R::table()).sql(&columns).with_rows(R::COLUMNS, R::arrays(rows))
    }

    /// `UPDATE table AS stored SET a = given.a FROM (…) AS given (id, a) WHERE stored.id = given.id`
    pub(crate) fn update<R: BulkRow>(self, rows: &'a [R]) -> Self {
        let changed = R::COLUMNS.iter().filter(|name| **name != "id");
        let set: Vec<_> = changed.map(|name| format!("{name} = given.{name}")).collect();
        let update = self.sql("UPDATE ").bind(R::table()).sql(" AS stored SET ").sql(&set.join(", "));
        update.with_rows(R::COLUMNS, R::arrays(rows)).sql(" WHERE stored.id = given.id")
    }

    /// `FROM unnest($1, $2)` would first copy each array to a temporary store, which costs more than writing a row.
    fn with_rows(mut self, columns: &[&str], arrays: Vec<Parameter<'a>>) -> Self {
        for (index, array) in arrays.into_iter().enumerate() {
            self =
                self.sql(if index == 0 { " FROM (SELECT unnest(" } else { ", unnest(" }).bind(array).sql(")");
        }
        self.sql(") AS given (").sql(&columns.join(", ")).sql(")")
    }
}

impl QueryFragment<Pg> for Statement<'_> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        for (sql, parameter) in &self.parts {
            out.push_sql(sql);
            parameter.walk_ast(out.reborrow())?;
        }
        out.push_sql(&self.end);
        Ok(())
    }
}

/// Without an id, the prepared statement is cached by its SQL.
impl QueryId for Statement<'_> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl RunQueryDslSupport for Statement<'_> {}

impl Query for Statement<'_> {
    type SqlType = Id;
}
