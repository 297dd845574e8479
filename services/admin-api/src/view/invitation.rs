//! An invitation link is shown only once, because only its hash is stored.

use deskbell_domain::team::bearer_token::InvitationToken;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{InvitationId, RecipientId, Timestamp};
use deskbell_store::model::invitation::Invitation;
use serde::Serialize;
use utoipa::ToSchema;

use crate::site_config::SiteConfig;

/// An invitation to join the team.
#[derive(Serialize, ToSchema)]
#[schema(as = Invitation)]
pub(crate) struct InvitationView {
    id: InvitationId,
    email: String,
    name: String,
    role: UserRole,
    created_at: Timestamp,
    /// When the invitation expires. If it has already expired, invite the person again.
    expires_at: Timestamp,
    /// The recipient whose phone is linked to the new user when they accept.
    recipient_id: Option<RecipientId>,
}

impl InvitationView {
    pub(crate) fn new(invitation: Invitation, recipients: &[Recipient]) -> Self {
        Self {
            recipient_id: invitation.recipient(recipients).map(|recipient| recipient.id),
            id: invitation.id,
            email: invitation.email,
            name: invitation.name,
            role: invitation.role,
            created_at: invitation.created_at,
            expires_at: invitation.expires_at,
        }
    }
}

/// An invitation link to share with the new user.
#[derive(Serialize, ToSchema)]
pub(crate) struct InvitationLink {
    id: InvitationId,
    /// The link URL. Returned only once.
    #[schema(example = "https://panel.example/invite#…")]
    url: String,
    expires_at: Timestamp,
}

impl InvitationLink {
    pub(crate) fn new(site: &SiteConfig, token: &InvitationToken, invitation: &Invitation) -> Self {
        Self { id: invitation.id, url: invitation_url(site, token), expires_at: invitation.expires_at }
    }
}

/// A password reset link to share with the user.
#[derive(Serialize, ToSchema)]
pub(crate) struct ResetLink {
    /// The link URL. Returned only once.
    #[schema(example = "https://panel.example/invite#…")]
    pub(crate) url: String,
    pub(crate) expires_at: Timestamp,
}

/// The token is in the fragment, which browsers never send, so it appears in no log or Referer.
pub(crate) fn invitation_url(site: &SiteConfig, token: &InvitationToken) -> String {
    format!("{}/invite#{}", site.url, token.reveal())
}
