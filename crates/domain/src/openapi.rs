//! The parts of OpenAPI schemas that can't be derived: custom JSON formats, and descriptions of enum values.

use serde::Serialize;
use strum::{EnumMessage, VariantArray};
use utoipa::openapi::schema::{ObjectBuilder, Schema, Type};
use utoipa::openapi::{Components, RefOr};
use utoipa::{PartialSchema, ToSchema};

use crate::business::business_hours::{BusinessHours, BusinessHoursJson, QuietHours, QuietHoursJson};
use crate::notice_kinds::NoticeKind;

macro_rules! delegate_schema {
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

delegate_schema!(BusinessHours = BusinessHoursJson, QuietHours = QuietHoursJson);

impl PartialSchema for NoticeKind {
    fn schema() -> RefOr<Schema> {
        let values = Self::ALL.map(|kind| match kind {
            Self::Chat(kind) => list_item(&kind, kind.get_documentation()),
            _ => list_item(&kind, kind.get_documentation()),
        });
        ObjectBuilder::new()
            .schema_type(Type::String)
            .description(Some(format!("The notification type.\n{}", values.concat())))
            .enum_values(Some(Self::ALL.map(Self::as_str)))
            .into()
    }
}

impl ToSchema for NoticeKind {
    fn name() -> std::borrow::Cow<'static, str> {
        "NotificationKind".into()
    }
}

/// Lists an enum's values and their doc comments in its description, which utoipa doesn't do.
pub fn describe_values<T: ToSchema + Serialize + EnumMessage + VariantArray>(components: &mut Components) {
    if let Some(RefOr::T(Schema::Object(schema))) = components.schemas.get_mut(&*T::name()) {
        let description = schema.description.get_or_insert_default();
        description.push('\n');
        description.extend(T::VARIANTS.iter().map(|value| list_item(value, value.get_documentation())));
    }
}

fn list_item(value: &impl Serialize, documentation: Option<&str>) -> String {
    let name = serde_json::json!(value);
    let words = documentation.unwrap_or_default().split_whitespace();
    format!("\n- `{}`: {}", name.as_str().unwrap_or_default(), Vec::from_iter(words).join(" "))
}

/// Calls [`describe_values`] for this crate's enums.
pub fn describe_enums(components: &mut Components) {
    describe_values::<crate::business::widget_settings::WidgetPosition>(components);
    describe_values::<crate::conversations::ConversationStatus>(components);
    describe_values::<crate::conversations::Author>(components);
    describe_values::<crate::conversations::Via>(components);
    describe_values::<crate::conversations::files::FileKind>(components);
    describe_values::<crate::conversations::files::FileState>(components);
    describe_values::<crate::conversations::job::Outcome>(components);
    describe_values::<crate::conversations::rating::Rating>(components);
    describe_values::<crate::contact_forms::FieldRole>(components);
    describe_values::<crate::delivery::DeliveryReason>(components);
    describe_values::<crate::delivery::AttemptOutcome>(components);
    describe_values::<crate::delivery::DeliveryState>(components);
    describe_values::<crate::delivery::Resend>(components);
    describe_values::<crate::integrations::webhooks::WebhookEvent>(components);
    describe_values::<crate::integrations::webhooks::WebhookDisabledReason>(components);
    describe_values::<crate::integrations::webhooks::WebhookFormat>(components);
    describe_values::<crate::notice_kinds::NoticeType>(components);
    describe_values::<crate::notices::staff_reachability::NotificationBlocker>(components);
    describe_values::<crate::settings::OtherScripts>(components);
    describe_values::<crate::reports::WaitBucket>(components);
    describe_values::<crate::reports::FunnelStep>(components);
    describe_values::<crate::conversations::channel::ChatSource>(components);
    describe_values::<crate::conversations::channel::MessageChannel>(components);
    describe_values::<crate::reports::Interval>(components);
    describe_values::<crate::routing::CallHandling>(components);
    describe_values::<crate::routing::RotationInterval>(components);
    describe_values::<crate::sms::Encoding>(components);
    describe_values::<crate::team::push_device::Platform>(components);
    describe_values::<crate::team::recipient::RecipientRole>(components);
    describe_values::<crate::team::recipient::DisabledReason>(components);
    describe_values::<crate::team::recipient::EmailPolicy>(components);
    describe_values::<crate::team::user::UserRole>(components);
}
