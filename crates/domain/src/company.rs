//! Business hours, local time, prices, and widget settings.

pub mod clock;
pub mod money;
pub mod opening_hours;
pub mod page_pattern;
pub mod site;
pub mod time_zone;
