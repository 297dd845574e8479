//! Users log in to the panel; recipients are told by phone or mail. One person can be both.

pub mod absence;
pub mod device;
pub mod recipient;
pub mod recovery_code;
pub mod token;
pub mod user;
