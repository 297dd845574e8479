use diesel::QueryResult;
use diesel::backend::Backend;
use diesel::query_builder::{AstPass, Query, QueryFragment, QueryId};
use diesel::query_dsl::RunQueryDslSupport;

/// Lets Diesel cache a statement whose SQL has few variants. Diesel otherwise prepares every `UPDATE` again,
/// which costs a round trip.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Prepared<Change>(pub(crate) Change);

impl<DB: Backend, Change: QueryFragment<DB>> QueryFragment<DB> for Prepared<Change> {
    fn walk_ast<'b>(&'b self, out: AstPass<'_, 'b, DB>) -> QueryResult<()> {
        self.0.walk_ast(out)
    }

    fn is_safe_to_cache_prepared(&self, _: &DB) -> QueryResult<bool> {
        Ok(true)
    }
}

/// Cached by its SQL text.
impl<Change> QueryId for Prepared<Change> {
    type QueryId = ();
    const HAS_STATIC_QUERY_ID: bool = false;
}

impl<Change> RunQueryDslSupport for Prepared<Change> {}

impl<Change: Query> Query for Prepared<Change> {
    type SqlType = Change::SqlType;
}
