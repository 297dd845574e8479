//! SQL types and functions shared by both databases.

pub use deskbell_domain::diesel_mappings::SqlJson;
pub use deskbell_domain::sql_types::{Id, Instant, Json};
pub use diesel::sql_types::{BigInt, Binary, Bool, Integer, Nullable, Text};

use diesel::dsl::Eq;
use diesel::expression::AsExpression;
use diesel::sql_types::{SingleValue, SqlType};
use diesel::{Expression, ExpressionMethods as _};

/// Keeps SQLite from using an index for `condition`. It assumes that equality is selective, but one recipient or state
/// can match most of a table.
pub(crate) fn unindexed<C>(condition: C) -> Eq<C, bool>
where
    C: Expression<SqlType: SqlType + SingleValue>,
    bool: AsExpression<C::SqlType>,
{
    condition.eq(true)
}

#[diesel::declare_sql_function]
extern "SQL" {
    fn coalesce(value: Nullable<Text>, otherwise: Text) -> Text;

    /// `first` counts from 1; both arguments are in characters.
    fn substr(text: Text, first: Integer, length: Integer) -> Text;
}
