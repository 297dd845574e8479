//! OpenAPI schemas for types whose JSON differs from their fields.

use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

use crate::company::opening_hours::{OpeningHours, OpeningHoursJson, QuietHours, QuietHoursJson};
use crate::notices::kind::NoticeKind;

macro_rules! written_as {
    ($($type:ident = $json:ident),+) => {$(
        impl PartialSchema for $type {
            fn schema() -> RefOr<Schema> {
                $json::schema()
            }
        }

        impl ToSchema for $type {
            fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
                $json::schemas(schemas);
            }
        }
    )+};
}

written_as!(OpeningHours = OpeningHoursJson, QuietHours = QuietHoursJson);

impl PartialSchema for NoticeKind {
    fn schema() -> RefOr<Schema> {
        ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some("The notification type, including test notifications."))
            .enum_values(Some(Self::ALL.map(Self::as_str)))
            .into()
    }
}

impl ToSchema for NoticeKind {}
