use deskbell_domain::{ChallengeId, UserId};
use deskbell_http::Problem;
use deskbell_store::model::credential::NewChallenge;
use serde::Serialize;
use serde_json::Value;
use utoipa::ToSchema;

use crate::credentials::passkeys::{CHALLENGE_TTL, PasskeyCeremony};
use crate::state::AppState;

/// A WebAuthn challenge for `navigator.credentials`.
#[derive(Serialize, ToSchema)]
pub(crate) struct PasskeyChallenge {
    /// Send this ID back with the credential. It can be used once and expires after five minutes.
    challenge_id: ChallengeId,
    /// A `PublicKeyCredentialCreationOptionsJSON` or `PublicKeyCredentialRequestOptionsJSON` object (WebAuthn
    /// Level 3).
    #[schema(value_type = Object)]
    options: Value,
}

impl PasskeyChallenge {
    /// Stores the ceremony's state for verifying the response.
    pub(crate) async fn issue(
        state: &AppState,
        user: Option<UserId>,
        ceremony: PasskeyCeremony,
    ) -> Result<Self, Problem> {
        let now = state.now();
        let id = ChallengeId::mint(&*state.clock);
        let challenge =
            NewChallenge { id, user, state: &ceremony.state, expires_at: now.plus(CHALLENGE_TTL) };
        if !state.store.add_challenge(&challenge, now).await? {
            return Err(Problem::too_many_requests(CHALLENGE_TTL));
        }
        Ok(Self { challenge_id: id, options: ceremony.options })
    }
}
