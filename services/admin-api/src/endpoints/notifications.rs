//! Notification settings, recipients and the delivery log.

mod settings_body;

pub(crate) mod acknowledge_delivery;
pub(crate) mod add_recipient;
pub(crate) mod edit_recipient;
pub(crate) mod list_deliveries;
pub(crate) mod list_recipients;
pub(crate) mod parse_phone;
pub(crate) mod patch_settings;
pub(crate) mod preview_recipient_removal;
pub(crate) mod preview_text;
pub(crate) mod remove_recipient;
pub(crate) mod reorder_recipients;
pub(crate) mod save_settings;
pub(crate) mod send_test;
pub(crate) mod show_default_urgent_keywords;
pub(crate) mod show_recipient;
pub(crate) mod show_settings;
pub(crate) mod show_test_result;
pub(crate) mod show_usage;
