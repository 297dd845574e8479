//! Error responses shared by several endpoints.

use actix_web::http::StatusCode;
use deskbell_http::Problem;

pub(crate) fn no_such_conversation() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "conversation_not_found", "Chat not found")
}

pub(crate) fn no_such_user() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "user_not_found", "User not found")
}

pub(crate) fn email_taken() -> Problem {
    Problem::conflict("email_taken", "a user with this email address already exists")
        .with_field("/email", "belongs to another user")
}

/// The challenge was already used, has expired, or belongs to another user.
pub(crate) fn challenge_gone() -> Problem {
    Problem::conflict("challenge_gone", "This request has expired or was already completed. Try again.")
}

pub(crate) fn no_such_recipient() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "recipient_not_found", "Recipient not found")
}

pub(crate) fn number_taken() -> Problem {
    Problem::conflict("number_taken", "another recipient already uses this number")
        .with_field("/phone", "belongs to another recipient")
}

pub(crate) fn no_such_webhook() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "hook_not_found", "Webhook not found")
}

pub(crate) fn email_not_configured() -> Problem {
    Problem::conflict(
        "mail_not_set_up",
        "Email isn't set up. An admin can connect it in Settings > Twilio and email.",
    )
}

pub(crate) fn no_one_to_alert() -> Problem {
    Problem::conflict("no_one_to_alert", "There's no one else to alert, so nothing changed.")
}
