//! JSON settings that an earlier release may have written.

use std::sync::Once;

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Fields that this release cannot parse fall back to their defaults, so that a value that's no longer valid
/// doesn't stop notifications.
pub(crate) fn read_settings<T: Default + Serialize + DeserializeOwned>(document: Value) -> T {
    if let Ok(settings) = T::deserialize(&document) {
        return settings;
    }
    let mut settings = T::default();
    let Value::Object(fields) = document else { return settings };
    for (name, value) in fields {
        let mut with_field = serde_json::to_value(&settings).expect("settings are plain JSON");
        with_field[&name] = value;
        match serde_json::from_value(with_field) {
            Ok(parsed) => settings = parsed,
            Err(error) => warn_once(&name, &error),
        }
    }
    settings
}

/// Logs only once, because settings are read constantly.
fn warn_once(name: &str, error: &serde_json::Error) {
    static WARNED: Once = Once::new();
    WARNED.call_once(|| {
        tracing::warn!(
            setting = name,
            error = %error,
            "ignoring an unreadable setting from an earlier release; save it again"
        );
    });
}
