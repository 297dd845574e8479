//! Password hashing: argon2id (RFC 9106) in PHC format, on blocking threads.
//!
//! A check takes 19 MiB and tens of milliseconds by design, so concurrency is limited. The rest queue with a
//! timeout, and anonymous callers have their own queue. Unknown users are checked against a dummy hash to
//! keep the timing the same.

use std::fmt;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use argon2::password_hash::PasswordHasher as _;
use argon2::password_hash::phc::{Output, PasswordHash};
use argon2::{Algorithm, Argon2, Block, Params, Version};
use deskbell_http::Problem;
use deskbell_store::model::user::NO_PASSWORD_HASH;
use secrecy::{ExposeSecret as _, SecretString};
use serde::Deserialize;
use tokio::sync::Semaphore;
use zxcvbn::{Score, zxcvbn};

/// Matches the minimum for ADMIN_PASSWORD.
const NEW_PASSWORD_MIN_CHARS: usize = 8;
/// A zxcvbn estimate of a million guesses or more.
const NEW_PASSWORD_MIN_SCORE: Score = Score::Two;
/// zxcvbn sees only this prefix: its cost grows with each unusual character, to seconds for 64 of them.
const ESTIMATED_CHARS: usize = 20;
/// Bounds the hashing work that an attacker can cause.
const PASSWORD_MAX_BYTES: usize = 256;

/// Each concurrent check uses 19 MiB.
const ANONYMOUS_CONCURRENCY: usize = 2;
const KNOWN_CONCURRENCY: usize = 1;
const QUEUE_TIMEOUT: Duration = Duration::from_secs(5);

#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "SecretString")]
pub(crate) struct Password(SecretString);

/// Checked for length only. The strength check is expensive and happens in [`Passwords::hash`].
#[derive(Clone, Debug, Deserialize)]
#[serde(try_from = "SecretString")]
pub(crate) struct NewPassword(SecretString);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PasswordError {
    Length,
    Short,
}

impl fmt::Display for PasswordError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Length => write!(f, "must be 1 to {PASSWORD_MAX_BYTES} bytes long"),
            Self::Short => write!(f, "must be at least {NEW_PASSWORD_MIN_CHARS} characters"),
        }
    }
}

impl std::error::Error for PasswordError {}

impl TryFrom<SecretString> for Password {
    type Error = PasswordError;

    fn try_from(text: SecretString) -> Result<Self, PasswordError> {
        match text.expose_secret().len() {
            1..=PASSWORD_MAX_BYTES => Ok(Self(text)),
            _ => Err(PasswordError::Length),
        }
    }
}

impl TryFrom<SecretString> for NewPassword {
    type Error = PasswordError;

    fn try_from(text: SecretString) -> Result<Self, PasswordError> {
        let Password(text) = text.try_into()?;
        if text.expose_secret().chars().count() < NEW_PASSWORD_MIN_CHARS {
            return Err(PasswordError::Short);
        }
        Ok(Self(text))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Caller {
    Anonymous,
    /// Logged in, holding a link, or using a known browser.
    Known,
}

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Passwords {
    anonymous: Arc<Semaphore>,
    known: Arc<Semaphore>,
    /// Reused argon2 buffers: the allocator would not give memory freed by one thread to another.
    memory: Arc<Mutex<Vec<Vec<Block>>>>,
}

impl Passwords {
    pub(crate) fn new() -> Self {
        let semaphore = |permits| Arc::new(Semaphore::new(permits));
        Self {
            anonymous: semaphore(ANONYMOUS_CONCURRENCY),
            known: semaphore(KNOWN_CONCURRENCY),
            memory: Arc::default(),
        }
    }

    /// Rejects an easily guessed password, with an error at the JSON pointer `field`.
    pub(crate) async fn hash(
        &self,
        NewPassword(password): NewPassword,
        field: &'static str,
    ) -> Result<String, Problem> {
        let work = move || if is_common(&password) { Ok(None) } else { hash(&password).map(Some) };
        self.run_limited(Caller::Known, work).await?.ok_or_else(|| {
            Problem::invalid_field(field, "must be harder to guess; try a few unrelated words")
        })
    }

    /// Without a hash, does the same work and returns `false`.
    pub(crate) async fn verify(
        &self,
        Password(password): Password,
        hash: Option<&str>,
        caller: Caller,
    ) -> Result<bool, Problem> {
        let has_hash = hash.is_some();
        let hash = hash.unwrap_or(NO_PASSWORD_HASH).to_owned();

        let memory = Arc::clone(&self.memory);
        let check = move || {
            let mut buffer = memory.lock().unwrap_or_else(PoisonError::into_inner).pop().unwrap_or_default();
            let is_match = verify_hash(&password, &hash, &mut buffer);
            memory.lock().unwrap_or_else(PoisonError::into_inner).push(buffer);
            is_match
        };

        let is_match = self.run_limited(caller, check).await?;
        Ok(is_match && has_hash)
    }

    async fn run_limited<T, F>(&self, caller: Caller, work: F) -> Result<T, Problem>
    where
        T: Send + 'static,
        F: FnOnce() -> anyhow::Result<T> + Send + 'static,
    {
        let semaphore = match caller {
            Caller::Anonymous => &self.anonymous,
            Caller::Known => &self.known,
        };
        let permit = tokio::time::timeout(QUEUE_TIMEOUT, Arc::clone(semaphore).acquire_owned())
            .await
            .map_err(|waited| Problem::unavailable("too many logins in progress; try again", waited))?
            .map_err(Problem::internal)?;

        let done = tokio::task::spawn_blocking(move || {
            let _permit = permit;
            work()
        });
        let done = done.await.context("hashing was interrupted").and_then(|result| result);
        done.map_err(|error| Problem::internal(error.into_boxed_dyn_error()))
    }
}

fn hash(password: &SecretString) -> anyhow::Result<String> {
    let hash = Argon2::default().hash_password(password.expose_secret().as_bytes());
    Ok(hash.map_err(|error| anyhow!("couldn't hash the password: {error}"))?.to_string())
}

fn is_common(password: &SecretString) -> bool {
    let prefix: String = password.expose_secret().chars().take(ESTIMATED_CHARS).collect();
    zxcvbn(&prefix, &["deskbell"]).score() < NEW_PASSWORD_MIN_SCORE
}

fn verify_hash(password: &SecretString, hash: &str, memory: &mut Vec<Block>) -> anyhow::Result<bool> {
    let hash = PasswordHash::new(hash).map_err(|error| anyhow!("couldn't parse the stored hash: {error}"))?;
    let (Some(salt), Some(expected)) = (&hash.salt, &hash.hash) else {
        bail!("the stored hash is incomplete")
    };

    let build_hasher = || {
        let version = hash.version.map(Version::try_from).transpose()?.unwrap_or_default();
        let params = Params::try_from(&hash)?;
        Ok(Argon2::new(Algorithm::try_from(hash.algorithm.as_str())?, version, params))
    };
    let hasher = build_hasher()
        .map_err(|error: argon2::password_hash::Error| anyhow!("the stored hash is unsupported: {error}"))?;

    memory.resize(hasher.params().block_count(), Block::new());
    let mut found = vec![0; expected.len()];
    hasher
        .hash_password_into_with_memory(
            password.expose_secret().as_bytes(),
            salt,
            &mut found,
            &mut memory[..],
        )
        .map_err(|error| anyhow!("couldn't verify the password: {error}"))?;

    Ok(Output::new(&found).is_ok_and(|found| found == *expected))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn password(text: &str) -> Password {
        SecretString::from(text).try_into().unwrap()
    }

    #[tokio::test]
    async fn only_correct_password_of_existing_user_verifies() {
        let passwords = Passwords::new();
        let new = NewPassword::try_from(SecretString::from("correct horse")).unwrap();
        let hash = passwords.hash(new, "/password").await.unwrap();
        let cost = "$argon2id$v=19$m=19456,t=2,p=1$";
        assert!(hash.starts_with(cost), "{hash}");
        assert!(
            NO_PASSWORD_HASH.starts_with(cost) && NO_PASSWORD_HASH.len() == hash.len(),
            "the dummy hash must cost the same as a real one"
        );
        assert!(passwords.verify(password("correct horse"), Some(&hash), Caller::Anonymous).await.unwrap());
        assert!(!passwords.verify(password("correct house"), Some(&hash), Caller::Known).await.unwrap());
        assert!(!passwords.verify(password("correct horse"), None, Caller::Anonymous).await.unwrap());
    }

    #[tokio::test]
    async fn known_callers_skip_anonymous_queue() {
        let passwords = Passwords::new();
        let _guessing = passwords.anonymous.acquire_many(2).await.unwrap();
        assert!(!passwords.verify(password("wrong"), None, Caller::Known).await.unwrap());
    }

    #[tokio::test]
    async fn bad_passwords_are_rejected_and_debug_is_redacted() {
        let new = |text: &str| NewPassword::try_from(SecretString::from(text));
        for common in ["12345678", "password1", "Qwertyuiop", "deskbell1", "aaaaaaaaaaaa", "P@ssw0rd"] {
            assert!(Passwords::new().hash(new(common).unwrap(), "/new").await.is_err(), "{common}");
        }
        assert_eq!(new("1234567").err(), Some(PasswordError::Short));
        assert_eq!(new("").err(), Some(PasswordError::Length));
        assert_eq!(new(&"x".repeat(257)).err(), Some(PasswordError::Length));
        assert!(!format!("{:?}", new("correct horse").unwrap()).contains("horse"));
    }
}
