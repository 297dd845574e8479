//! Business hours, local time, prices, and widget settings.

pub mod business_hours;
pub mod hidden_pages;
pub mod local_time;
pub mod sms_prices;
pub mod time_zone;
pub mod widget_settings;
