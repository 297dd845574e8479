//! One versioned body for both GET and PUT.

use deskbell_domain::QuickReplyId;
use deskbell_domain::conversations::quick_reply::{QuickReplies, QuickReply, QuickReplyError};
use deskbell_http::Problem;
use deskbell_store::model::settings_and_audit::VersionedReplies;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

/// All quick replies, in display order.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = QuickReplies)]
pub(crate) struct RepliesBody {
    /// The version of these settings. When updating, send the version you last retrieved. If the settings
    /// have changed since then, the request returns 409 and nothing is saved.
    #[validate(range(min = 0))]
    pub(super) version: i64,
    /// Up to 50 quick replies.
    #[schema(max_items = 50)]
    replies: Vec<ReplyBody>,
}

/// A saved message that agents can use to reply with one tap.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = QuickReply)]
struct ReplyBody {
    /// An ID that you generate when adding the quick reply.
    id: QuickReplyId,
    /// The title, 1 to 40 characters.
    #[schema(min_length = 1, max_length = 40, example = "On my way")]
    title: String,
    /// The message text, 1 to 1,000 characters.
    #[schema(min_length = 1, max_length = 1000)]
    body: String,
}

impl From<VersionedReplies> for RepliesBody {
    fn from(stored: VersionedReplies) -> Self {
        let replies = stored.replies.into_vec().into_iter();
        let replies = replies.map(|QuickReply { id, title, body }| ReplyBody { id, title, body }).collect();
        Self { version: stored.version, replies }
    }
}

impl TryFrom<RepliesBody> for QuickReplies {
    type Error = Problem;

    fn try_from(body: RepliesBody) -> Result<Self, Problem> {
        let replies = body.replies.into_iter();
        let replies = replies.map(|ReplyBody { id, title, body }| QuickReply { id, title, body }).collect();
        Self::parse(replies).map_err(|error| {
            let field = match error {
                QuickReplyError::TooMany => "/replies".to_owned(),
                QuickReplyError::Id(index) => format!("/replies/{index}/id"),
                QuickReplyError::Title(index) => format!("/replies/{index}/title"),
                QuickReplyError::Body(index) => format!("/replies/{index}/body"),
            };
            Problem::invalid_field(field, error.to_string())
        })
    }
}
