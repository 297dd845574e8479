//! OpenAPI schemas for types whose JSON differs from their fields.

use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::{PartialSchema, ToSchema};

use crate::business::business_hours::{BusinessHours, BusinessHoursJson, QuietHours, QuietHoursJson};
use crate::notices::kind::NoticeKind;

macro_rules! delegate_schema {
    ($($type:ident = $json:ident),+) => {$(
        impl PartialSchema for $type {
            fn schema() -> RefOr<Schema> {
                $json::schema()
            }
        }

        impl ToSchema for $type {
            fn name() -> std::borrow::Cow<'static, str> {
                $json::name()
            }

            fn schemas(schemas: &mut Vec<(String, RefOr<Schema>)>) {
                $json::schemas(schemas);
            }
        }
    )+};
}

delegate_schema!(BusinessHours = BusinessHoursJson, QuietHours = QuietHoursJson);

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
