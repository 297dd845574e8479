//! Users log in to the admin panel; recipients are notified by phone or email. One person can be both.

pub mod device;
pub mod recipient;
pub mod recovery_code;
pub mod time_off;
pub mod token;
pub mod user;
