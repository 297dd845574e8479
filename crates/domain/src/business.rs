//! Business hours, local time, prices, and widget settings.

pub mod business_hours;
pub mod clock;
pub mod money;
pub mod page_pattern;
pub mod time_zone;
pub mod widget_settings;
