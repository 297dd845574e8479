//! One versioned body for both GET and PUT.

use deskbell_domain::QuickReplyId;
use deskbell_domain::conversations::quick_reply::{QuickReplies, QuickReply, QuickReplyError};
use deskbell_http::Problem;
use deskbell_store::model::admin::VersionedReplies;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

/// All quick replies, in their order.
#[derive(Deserialize, Serialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
#[schema(as = QuickReplies)]
pub(crate) struct RepliesBody {
    /// Counts changes. Write back the one you have read: if somebody was faster, nothing is changed.
    #[validate(range(min = 0))]
    pub(super) version: i64,
    /// At most 50.
    #[schema(max_items = 50)]
    replies: Vec<ReplyBody>,
}

/// A text that agents answer with at one tap.
#[derive(Deserialize, Serialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = QuickReply)]
struct ReplyBody {
    /// Chosen by whoever adds it.
    id: QuickReplyId,
    /// 1 to 40 characters.
    #[schema(min_length = 1, max_length = 40, example = "On my way")]
    title: String,
    /// 1 to 1,000 characters.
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
                QuickReplyError::Id(place) => format!("/replies/{place}/id"),
                QuickReplyError::Title(place) => format!("/replies/{place}/title"),
                QuickReplyError::Body(place) => format!("/replies/{place}/body"),
            };
            Problem::invalid_field(field, error.to_string())
        })
    }
}
