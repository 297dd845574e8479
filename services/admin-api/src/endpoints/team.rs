pub(crate) mod add_user;
pub(crate) mod edit_user;
pub(crate) mod list_users;
pub(crate) mod reset_password;
pub(crate) mod review_user_access;
