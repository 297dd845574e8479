//! SQL types and functions shared by both databases.

pub use deskbell_domain::diesel_mappings::{Id, Instant, Json, SqlJson};
pub use diesel::sql_types::{BigInt, Binary, Bool, Integer, Nullable, Text};

#[diesel::declare_sql_function]
extern "SQL" {
    fn coalesce(value: Nullable<Text>, otherwise: Text) -> Text;

    #[sql_name = "coalesce"]
    fn coalesce_nullable(one: Nullable<Text>, other: Nullable<Text>) -> Nullable<Text>;

    /// `first` counts from 1; both arguments are in characters.
    fn substr(text: Text, first: Integer, length: Integer) -> Text;
}
