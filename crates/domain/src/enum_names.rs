//! Stable string names for enum variants, used in the database, JSON, and settings.

#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected one of {0}")]
pub struct NameError(String);

impl NameError {
    pub fn expected(names: &[&str]) -> Self {
        Self(names.join(", "))
    }
}

/// Generates `ALL`, `as_str`, `Display` and `FromStr` for an enum. List the variants in display order; a
/// missing one is a compile error.
#[macro_export]
macro_rules! stable_names {
    ($type:ident { $($variant:ident = $name:literal),+ $(,)? }) => {
        impl $type {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$variant),+];

            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name),+ }
            }
        }

        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(self.as_str())
            }
        }

        impl std::str::FromStr for $type {
            type Err = $crate::enum_names::NameError;

            fn from_str(name: &str) -> Result<Self, Self::Err> {
                let known = Self::ALL.into_iter().find(|value| value.as_str() == name);
                known.ok_or_else(|| $crate::enum_names::NameError::expected(&[$($name),+]))
            }
        }
    };
}

#[cfg(test)]
mod tests {
    use std::fmt::Debug;
    use std::str::FromStr;

    use serde::Serialize;

    use crate::business::widget_settings::WidgetPosition;
    use crate::conversations::{Author, ConversationStatus};
    use crate::delivery::{AttemptOutcome, DeliveryReason, DeliveryState, Resend};
    use crate::notice_kinds::NoticeType;
    use crate::team::recipient::{DisabledReason, RecipientRole};
    use crate::team::user::UserRole;

    fn round_trips<T>(values: &[T])
    where
        T: Copy + Debug + FromStr<Err: Debug> + PartialEq + Serialize + ToString,
    {
        for value in values {
            assert_eq!(value.to_string().parse::<T>().unwrap(), *value);
            assert_eq!(serde_json::to_value(value).unwrap(), value.to_string());
        }
        assert!("".parse::<T>().is_err());
    }

    #[test]
    fn display_and_json_names_match() {
        round_trips(&AttemptOutcome::ALL);
        round_trips(&Author::ALL);
        round_trips(&ConversationStatus::ALL);
        round_trips(&DeliveryReason::ALL);
        round_trips(&DeliveryState::ALL);
        round_trips(&DisabledReason::ALL);
        round_trips(&NoticeType::ALL);
        round_trips(&RecipientRole::ALL);
        round_trips(&Resend::ALL);
        round_trips(&UserRole::ALL);
        round_trips(&WidgetPosition::ALL);
    }

    #[test]
    fn parse_error_lists_valid_names() {
        let error = "boss".parse::<RecipientRole>().unwrap_err();
        assert_eq!(error.to_string(), "expected one of owner, manager");
    }
}
