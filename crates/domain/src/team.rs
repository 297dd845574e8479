//! Users log in to the admin panel; recipients are notified by phone or email. One person can be both.

pub mod bearer_token;
pub mod names;
pub mod push_device;
pub mod recipient;
pub mod recovery_code;
pub mod time_off;
pub mod user;
