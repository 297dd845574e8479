//! The second factor: a TOTP code (RFC 6238: SHA-1, six digits, 30 seconds, one step of skew either way) or a
//! recovery code.
//!
//! Codes are single-use: the last accepted time step is stored, and a used recovery code is deleted.

use actix_web::http::StatusCode;
use deskbell_domain::Timestamp;
use deskbell_domain::team::recovery_code::RecoveryCode;
use deskbell_http::{ClientIp, Problem};
use deskbell_store::model::user::User;
use rand::Rng as _;
use serde_json::json;
use totp_rs::{Builder, Secret, Totp};

use crate::audit;
use crate::audit::Actor;
use crate::login::sessions;
use crate::state::AppState;

/// The output size of SHA-1 (RFC 4226 §4, R6).
pub(crate) const SECRET_BYTES: usize = 20;
const STEP_S: u64 = 30;
const SKEW_STEPS: u16 = 1;
const DIGITS: u8 = 6;

pub(crate) fn new_secret() -> [u8; SECRET_BYTES] {
    let mut secret = [0; SECRET_BYTES];
    rand::rng().fill_bytes(&mut secret);
    secret
}

/// The secret in Base32, and the `otpauth` URL for a QR code.
pub(crate) fn secret_and_url(secret: [u8; SECRET_BYTES], business: &str, email: &str) -> (String, String) {
    // The URL uses a colon to separate issuer and account.
    let [business, email] = [business, email].map(|part| part.replace(':', " "));
    let totp = settings().with_secret(secret).with_issuer(Some(business)).with_account_name(email).build();
    let totp = totp.expect("six digits, 160 bits, no colon");
    (Secret::from(secret).to_base32(), totp.to_url().expect("the account name is never empty"))
}

/// The code's time step, if the code is valid now.
pub(crate) fn matching_step(secret: &[u8], code: &str, now: Timestamp) -> Option<i64> {
    let totp: Totp = settings().with_secret(secret).build_noncompliant();
    let step = totp.check(code, now.as_unix_millis() / 1_000)?;
    i64::try_from(step).ok()
}

fn settings() -> Builder {
    Builder::new().with_digits(DIGITS).with_skew(SKEW_STEPS).with_step_duration(STEP_S)
}

/// Call after the password check. Passes if the user has no confirmed second factor.
pub(crate) async fn check(
    state: &AppState,
    client: ClientIp,
    user: &User,
    code: Option<&str>,
) -> Result<(), Problem> {
    let totp = state.store.totp(user.id).await?;
    let Some(totp) = totp.filter(|totp| totp.confirmed_at.is_some()) else { return Ok(()) };

    let code = code.map(without_spaces).filter(|code| !code.is_empty()).ok_or_else(code_required)?;
    let accepted = match matching_step(&totp.secret, &code, state.now()) {
        Some(step) => state.store.use_totp_step(user.id, step).await?,
        None => use_recovery_code(state, user, &code).await?,
    };
    if accepted {
        return Ok(());
    }

    sessions::record_failed_login(state, client, user, "code");
    Err(wrong_code())
}

/// `false` if the code is not one of the user's.
async fn use_recovery_code(state: &AppState, user: &User, code: &str) -> Result<bool, Problem> {
    let Ok(code) = RecoveryCode::parse(code) else { return Ok(false) };
    let actor = Actor::user(user.id, &user.email);
    let entry = state.audit_entry(&actor, "user.recovery_code", audit::user_target(user.id), json!({}));
    Ok(state.store.use_recovery_code(user.id, code.hash(), &entry).await?)
}

/// Codes are displayed in groups, so users type spaces.
pub(crate) fn without_spaces(code: &str) -> String {
    code.chars().filter(|letter| !letter.is_whitespace()).collect()
}

fn code_required() -> Problem {
    Problem::new(StatusCode::UNAUTHORIZED, "code_required", "Enter the code from your authenticator app")
}

fn wrong_code() -> Problem {
    Problem::new(StatusCode::UNAUTHORIZED, "wrong_code", "This code is incorrect or has already been used")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The SHA-1 vectors of RFC 6238, appendix B: the last six of their eight digits.
    const VECTORS: [(i64, &str); 6] = [
        (59, "287082"),
        (1_111_111_109, "081804"),
        (1_111_111_111, "050471"),
        (1_234_567_890, "005924"),
        (2_000_000_000, "279037"),
        (20_000_000_000, "353130"),
    ];
    const SECRET: &[u8] = b"12345678901234567890";

    fn at(seconds: i64) -> Timestamp {
        Timestamp::from_micros(seconds * 1_000_000)
    }

    #[test]
    fn rfc_6238_vectors_are_accepted() {
        for (seconds, code) in VECTORS {
            assert_eq!(matching_step(SECRET, code, at(seconds)), Some(seconds / 30), "{seconds}");
        }
    }

    #[test]
    fn at_most_one_step_of_skew_is_allowed() {
        let seconds = 1_111_111_110;
        let code = "050471";
        for (offset, accepted) in [(-60, false), (-30, true), (0, true), (30, true), (59, true), (60, false)]
        {
            let step = matching_step(SECRET, code, at(seconds + offset));
            assert_eq!(step.is_some(), accepted, "{offset}");
            assert!(step.is_none_or(|step| step == seconds / 30), "should return the code's own time step");
        }
    }

    #[test]
    fn malformed_codes_are_rejected() {
        for invalid in ["", "28708", "2870820", "94287082", "+87082", "٢٨٧٠٨٢", "abcdef"] {
            assert_eq!(matching_step(SECRET, invalid, at(59)), None, "{invalid}");
        }
    }

    #[test]
    fn secret_is_encoded_as_base32_and_otpauth_url() {
        let secret: [u8; SECRET_BYTES] = SECRET.try_into().unwrap();
        let (text, url) = secret_and_url(secret, "Acme: Plumbing", "owner@example.com");
        assert_eq!(text, "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ");
        assert!(url.starts_with("otpauth://totp/Acme%20%20Plumbing:owner%40example.com?"), "{url}");
        assert!(url.contains(&format!("secret={text}")) && url.contains("issuer=Acme"), "{url}");
    }
}
