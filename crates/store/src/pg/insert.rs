//! Bulk insert whose SQL does not depend on the row count.

use diesel::QueryResult;
use diesel::pg::Pg;
use diesel::query_builder::{AstPass, Query, QueryFragment, QueryId};

use crate::model::insert::{Columns, Row};
use crate::types::sql::Id;

/// Inserts rows, sent as one array per column, ignoring conflicts. Returns the keys of the inserted rows.
pub(crate) struct InsertRows<C> {
    columns: C,
    key: &'static str,
}

impl<C: Columns> InsertRows<C> {
    pub(crate) fn new<R: Row<Columns = C>>(rows: Vec<R>, key: &'static str) -> Self {
        Self { columns: R::columns(rows), key }
    }
}

impl<C: Columns> QueryFragment<Pg> for InsertRows<C> {
    fn walk_ast<'b>(&'b self, mut out: AstPass<'_, 'b, Pg>) -> QueryResult<()> {
        out.push_sql("INSERT INTO ");
        out.push_sql(C::PLACE);
        out.push_sql(" SELECT * FROM unnest(");
        self.columns.bind(&mut out)?;
        out.push_sql(") ON CONFLICT DO NOTHING RETURNING ");
        out.push_identifier(self.key)
    }
}

/// Cached by its SQL text.
impl<C> QueryId for InsertRows<C> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<C> Query for InsertRows<C> {
    type SqlType = Id;
}
