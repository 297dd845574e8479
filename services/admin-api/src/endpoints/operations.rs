//! Health, the doctor, dead letters and the audit log.

pub(crate) mod check_texting;
pub(crate) mod dismiss_dead_letter;
pub(crate) mod list_audit;
pub(crate) mod list_dead_letters;
pub(crate) mod replay_dead_letter;
pub(crate) mod run_doctor;
pub(crate) mod save_heartbeat;
pub(crate) mod show_health;
pub(crate) mod show_heartbeat;
