//! Post-chat settings, contact forms, and the identity verification secret.

pub(crate) mod create_form_url;
pub(crate) mod delete_form_url;
pub(crate) mod delete_identity_secret;
pub(crate) mod list_form_fields;
pub(crate) mod rotate_identity_secret;
pub(crate) mod save_post_chat;
pub(crate) mod set_form_field_role;
pub(crate) mod show_contact_forms;
pub(crate) mod show_identity_secret;
pub(crate) mod show_post_chat;
