//! Passkeys (WebAuthn, level 3).
//!
//! A passkey replaces the address and both factors, so it must be discoverable and must verify its user by
//! fingerprint or PIN. It is bound to the host of PUBLIC_ADMIN_URL. Challenges are single-use and kept in the
//! store for a few minutes, so that any instance can verify the response.

use std::sync::Arc;
use std::time::Duration;

use actix_web::http::StatusCode;
use deskbell_domain::UserId;
use deskbell_http::Problem;
use deskbell_store::model::credential::Passkey as Stored;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use url::Url;
use webauthn_rs::prelude::{
    DiscoverableAuthentication, Passkey, PasskeyRegistration, PublicKeyCredential,
    RegisterPublicKeyCredential, Webauthn, WebauthnBuilder,
};
use webauthn_rs_proto::ResidentKeyRequirement;

/// Both the browser's timeout and the challenge's lifetime in the store.
pub(crate) const CHALLENGE_TTL: Duration = Duration::from_secs(300);
const RELYING_PARTY: &str = "Deskbell";

/// Cheap to clone.
#[derive(Clone)]
pub(crate) struct Passkeys(Option<Arc<Webauthn>>);

/// The server's first step of a registration or authentication.
pub(crate) struct PasskeyCeremony {
    /// The JSON options for `navigator.credentials`.
    pub(crate) options: Value,
    /// Needed to verify the response; never leaves the server.
    pub(crate) state: Value,
}

pub(crate) struct NewPasskey {
    pub(crate) credential_id: Vec<u8>,
    pub(crate) credential: Value,
}

pub(crate) struct UnverifiedPasskey<'a> {
    pub(crate) user: UserId,
    pub(crate) credential_id: &'a [u8],
}

impl Passkeys {
    /// Passkeys are bound to host names, so they are unavailable if `panel` is an IP address.
    pub(crate) fn new(panel: &Url) -> anyhow::Result<Self> {
        let Some(host) = panel.domain() else { return Ok(Self(None)) };
        let webauthn =
            WebauthnBuilder::new(host, panel)?.rp_name(RELYING_PARTY).timeout(CHALLENGE_TTL).build()?;
        Ok(Self(Some(Arc::new(webauthn))))
    }

    fn webauthn(&self) -> Result<&Webauthn, Problem> {
        self.0.as_deref().ok_or_else(|| {
            let detail = "passkeys require PUBLIC_ADMIN_URL to use a hostname, not an IP address";
            Problem::conflict("passkeys_unavailable", detail)
        })
    }

    /// Excludes devices that already hold one of the `existing` passkeys.
    pub(crate) fn start_registration(
        &self,
        user: UserId,
        email: &str,
        name: &str,
        existing: &[Stored],
    ) -> Result<PasskeyCeremony, Problem> {
        let existing = existing.iter().map(|passkey| passkey.credential_id.clone()).collect();
        let started =
            self.webauthn()?.start_passkey_registration(user.as_uuid(), email, name, Some(existing));
        let (mut creation, state) = started.map_err(Problem::internal)?;
        if let Some(selection) = &mut creation.public_key.authenticator_selection {
            selection.resident_key = Some(ResidentKeyRequirement::Required);
            selection.require_resident_key = true;
        }
        Ok(PasskeyCeremony { options: to_json(&creation.public_key)?, state: to_json(&state)? })
    }

    pub(crate) fn finish_registration(
        &self,
        response: &RegisterPublicKeyCredential,
        state: Value,
    ) -> Result<NewPasskey, Problem> {
        let state: PasskeyRegistration = from_json(state)?;
        let passkey = self.webauthn()?.finish_passkey_registration(response, &state).map_err(|error| {
            tracing::info!(error = %error, "passkey registration rejected");
            Problem::invalid_field("/credential", format!("couldn't be verified: {error}"))
        })?;
        let credential_id: &[u8] = passkey.cred_id().as_ref();
        Ok(NewPasskey { credential_id: credential_id.to_vec(), credential: to_json(&passkey)? })
    }

    pub(crate) fn start_authentication(&self) -> Result<PasskeyCeremony, Problem> {
        let started = self.webauthn()?.start_discoverable_authentication();
        let (request, state) = started.map_err(Problem::internal)?;
        Ok(PasskeyCeremony { options: to_json(&request.public_key)?, state: to_json(&state)? })
    }

    /// The user and credential that a response names, not yet verified.
    pub(crate) fn identify<'a>(
        &self,
        response: &'a PublicKeyCredential,
    ) -> Result<UnverifiedPasskey<'a>, Problem> {
        let identified = self.webauthn()?.identify_discoverable_authentication(response);
        let (user, credential_id) = identified.map_err(|_| wrong_passkey())?;
        Ok(UnverifiedPasskey { user: UserId::from_uuid(user), credential_id })
    }

    /// Verifies the response and returns the passkey with its updated counter.
    pub(crate) fn verify(
        &self,
        response: &PublicKeyCredential,
        state: Value,
        stored: &Stored,
    ) -> Result<Value, Problem> {
        let state: DiscoverableAuthentication = from_json(state)?;
        let mut passkey: Passkey = from_json(stored.credential.clone())?;

        let checked = self.webauthn()?.finish_discoverable_authentication_v2(response, state, &passkey);
        let result = checked.map_err(|error| {
            tracing::info!(error = %error, passkey.id = %stored.id, "passkey authentication failed");
            wrong_passkey()
        })?;
        if !result.user_verified() {
            return Err(wrong_passkey());
        }

        passkey.update_credential(&result);
        to_json(&passkey)
    }
}

/// The same 401 for every cause.
pub(crate) fn wrong_passkey() -> Problem {
    Problem::new(StatusCode::UNAUTHORIZED, "wrong_passkey", "Couldn't verify this passkey")
}

fn to_json(value: &impl Serialize) -> Result<Value, Problem> {
    serde_json::to_value(value).map_err(Problem::internal)
}

fn from_json<T: DeserializeOwned>(value: Value) -> Result<T, Problem> {
    serde_json::from_value(value).map_err(Problem::internal)
}
