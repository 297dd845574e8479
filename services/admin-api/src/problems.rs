//! Error responses shared by several endpoints.

use actix_web::http::StatusCode;
use deskbell_http::Problem;
use deskbell_store::StoreError;

pub(crate) fn store_problem(error: StoreError) -> Problem {
    if error.is_transient() {
        return Problem::unavailable("the database is not available, try again in a moment", error);
    }
    Problem::internal(error)
}

pub(crate) fn no_such_conversation() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "conversation_not_found", "No such conversation")
}

pub(crate) fn no_such_user() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "user_not_found", "No such user")
}

pub(crate) fn email_taken() -> Problem {
    Problem::conflict("email_taken", "there is a user with this mail address already")
        .with_field("/email", "belongs to another user")
}

/// The challenge was already used, has expired, or belongs to another user.
pub(crate) fn challenge_gone() -> Problem {
    Problem::conflict("challenge_gone", "this has taken too long, or was answered before: begin again")
}

pub(crate) fn no_such_recipient() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "recipient_not_found", "No such recipient")
}

pub(crate) fn number_taken() -> Problem {
    Problem::conflict("number_taken", "another recipient has this number already")
        .with_field("/phone", "belongs to another recipient")
}

pub(crate) fn no_such_hook() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "hook_not_found", "No such webhook")
}

pub(crate) fn no_mail() -> Problem {
    Problem::conflict(
        "mail_not_set_up",
        "mail is not set up: whoever runs the server gives admin-api MAIL_URL and MAIL_FROM",
    )
}
