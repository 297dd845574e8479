//! The JSON format of [`NoticeFacts`]. Stored rows must still load, so a new field needs a default.
//!
//! One flat object serves every kind of notice, and the delivery's `kind` column says how to read it.

use serde::{Deserialize, Serialize, Serializer};

use super::excerpt::Quote;
use super::{
    Callback, ChatFacts, ClaimStatus, Content, Customer, EmergencyFacts, NoticeFacts, ReplyFacts,
    RoutingFacts, TextLength, TextPurpose, UndeliveredFacts,
};
use crate::conversations::wait_check::Occasion;
use crate::network_hash::{NetworkHash, UrgentQuotaUsage};
use crate::notice_kinds::NoticeKind;
use crate::routing::SkipCause;
use crate::time::Timestamp;

#[derive(Default, Serialize, Deserialize)]
struct StoredFacts {
    business_name: String,
    customer_name: Option<String>,
    preview: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    opening: Option<String>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    quotes: Vec<Quote>,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    warning: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    topic: Option<String>,
    waiting_s: u64,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    occasion: Option<Occasion>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_claimant: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    asks_to_confirm: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_hazard: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_urgent_test: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_in_conversation: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_in_thread: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    waits_for_return: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    network: Option<NetworkHash>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_from_blocked_network: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_blocked: bool,
    #[serde(default, skip_serializing_if = "UrgentQuotaUsage::is_available")]
    emergency_share: UrgentQuotaUsage,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    skip_cause: Option<SkipCause>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    locale: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    cause: Option<Quote>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    claimed_by: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    passed_by: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    can_pass: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    callback: Option<Callback>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    goes_first: Option<bool>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    withholds_link: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_job_details: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    answer: Option<StoredReply>,
}

#[derive(Default, Serialize, Deserialize)]
struct StoredReply {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    first_seq: Option<i64>,
    seq: i64,
    locale: Option<String>,
    is_confirmed: bool,
    is_first: bool,
    answers_a_text: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_text_only: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_automated: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_safety_advice: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_file_refusal: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_urgent_offer: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_urgent_receipt: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    has_staff_consent: bool,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    is_unprompted: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    opted_out_at: Option<Timestamp>,
}

impl NoticeFacts {
    pub fn from_stored(kind: NoticeKind, json: serde_json::Value) -> serde_json::Result<Self> {
        let mut stored: StoredFacts = serde_json::from_value(json)?;

        Ok(Self {
            business_name: std::mem::take(&mut stored.business_name),
            preview: std::mem::take(&mut stored.preview),
            waiting_s: stored.waiting_s,
            routing: RoutingFacts {
                goes_first: stored.goes_first,
                skip_cause: stored.skip_cause.take(),
                waits_for_return: stored.waits_for_return,
            },
            length: TextLength::Full,
            content: stored.into_content(kind),
        })
    }
}

impl Serialize for NoticeFacts {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Self { business_name, preview, waiting_s, routing, length: _, content } = self.clone();

        let stored = StoredFacts {
            business_name,
            preview,
            waiting_s,
            goes_first: routing.goes_first,
            skip_cause: routing.skip_cause,
            waits_for_return: routing.waits_for_return,
            ..StoredFacts::from_content(content)
        };
        stored.serialize(serializer)
    }
}

impl StoredFacts {
    fn from_content(content: Content) -> Self {
        match content {
            Content::Chat(chat) => Self::from_chat(*chat),
            Content::ChatUpdate(customer) => Self::from_customer(customer),
            Content::Assignment { customer, topic, is_urgent, has_details } => Self {
                topic,
                is_in_conversation: is_urgent,
                has_job_details: has_details,
                ..Self::from_customer(customer)
            },
            Content::UndeliveredReply(reply) => Self {
                is_in_conversation: reply.ignores_quiet_hours,
                withholds_link: reply.withholds_link,
                answer: Some(StoredReply { seq: reply.seq, ..StoredReply::default() }),
                ..Self::from_customer(reply.customer)
            },
            Content::ReplyReceipt { is_from_chat_number } => {
                Self { is_in_thread: is_from_chat_number, ..Self::default() }
            }
            Content::UnreachableTeammate { name, is_own_opt_out } => {
                Self { customer_name: Some(name), is_in_conversation: is_own_opt_out, ..Self::default() }
            }
            Content::OfflineReply(reply) => {
                Self { answer: Some(StoredReply::from_reply(reply)), ..Self::default() }
            }
            Content::AutomaticText { purpose, is_confirmed } => {
                let text = StoredReply { is_confirmed, ..StoredReply::from_purpose(purpose) };
                Self { answer: Some(text), ..Self::default() }
            }
            Content::Test { is_urgent } => Self { is_urgent_test: is_urgent, ..Self::default() },
            Content::System => Self::default(),
        }
    }

    fn into_content(mut self, kind: NoticeKind) -> Content {
        let customer = Customer { name: self.customer_name.take(), opening: self.opening.take() };
        let reply = self.answer.take().unwrap_or_default();

        match kind {
            NoticeKind::Chat(_) => self.into_chat(customer).into(),
            NoticeKind::NewLink | NoticeKind::ChatClaimed => Content::ChatUpdate(customer),
            NoticeKind::Assigned | NoticeKind::JobChanged | NoticeKind::JobMoved | NoticeKind::FollowUp => {
                Content::Assignment {
                    customer,
                    topic: self.topic,
                    is_urgent: self.is_in_conversation,
                    has_details: self.has_job_details,
                }
            }
            NoticeKind::ReplyUndelivered => Content::UndeliveredReply(UndeliveredFacts {
                customer,
                seq: reply.seq,
                ignores_quiet_hours: self.is_in_conversation,
                withholds_link: self.withholds_link,
            }),
            NoticeKind::ReplyReceipt => Content::ReplyReceipt { is_from_chat_number: self.is_in_thread },
            NoticeKind::RecipientUnreachable => Content::UnreachableTeammate {
                name: customer.name.unwrap_or_default(),
                is_own_opt_out: self.is_in_conversation,
            },
            NoticeKind::OfflineReply => Content::OfflineReply(reply.into_reply()),
            NoticeKind::CustomerReceipt => {
                Content::AutomaticText { purpose: reply.purpose(), is_confirmed: reply.is_confirmed }
            }
            NoticeKind::Test => Content::Test { is_urgent: self.is_urgent_test },
            NoticeKind::DailyLimit
            | NoticeKind::OnCall
            | NoticeKind::WebhookDisabled
            | NoticeKind::SystemProblem
            | NoticeKind::SystemRecovered => Content::System,
        }
    }

    fn from_customer(customer: Customer) -> Self {
        Self { customer_name: customer.name, opening: customer.opening, ..Self::default() }
    }

    fn from_chat(chat: ChatFacts) -> Self {
        let EmergencyFacts { is_hazard, cause, claim, can_pass, quota_usage, locale } = chat.emergency;
        let is_claimant = matches!(claim, ClaimStatus::Theirs | ClaimStatus::NeedsConfirmation);
        let asks_to_confirm = claim == ClaimStatus::NeedsConfirmation;
        let (claimed_by, passed_by) = match claim {
            ClaimStatus::Teammate(name) => (Some(name), None),
            ClaimStatus::Passed(name) => (None, Some(name)),
            _ => (None, None),
        };

        Self {
            quotes: chat.quotes,
            warning: chat.warning,
            occasion: chat.occasion,
            is_in_conversation: chat.is_talking_to_customer,
            callback: chat.callback,
            network: chat.network,
            is_from_blocked_network: chat.is_from_blocked_network,
            is_blocked: chat.is_blocked,
            is_hazard,
            cause,
            emergency_share: quota_usage,
            locale,
            is_claimant,
            asks_to_confirm,
            claimed_by,
            passed_by,
            can_pass,
            ..Self::from_customer(chat.customer)
        }
    }

    fn into_chat(self, customer: Customer) -> ChatFacts {
        let claim = if self.asks_to_confirm {
            ClaimStatus::NeedsConfirmation
        } else if self.is_claimant {
            ClaimStatus::Theirs
        } else if let Some(name) = self.passed_by {
            ClaimStatus::Passed(name)
        } else {
            self.claimed_by.map_or(ClaimStatus::Unclaimed, ClaimStatus::Teammate)
        };

        ChatFacts {
            customer,
            quotes: self.quotes,
            warning: self.warning,
            occasion: self.occasion,
            is_talking_to_customer: self.is_in_conversation,
            callback: self.callback,
            network: self.network,
            is_from_blocked_network: self.is_from_blocked_network,
            is_blocked: self.is_blocked,
            emergency: EmergencyFacts {
                is_hazard: self.is_hazard,
                cause: self.cause,
                claim,
                can_pass: self.can_pass,
                quota_usage: self.emergency_share,
                locale: self.locale,
            },
            webhook_event: None,
        }
    }
}

impl StoredReply {
    fn from_reply(reply: ReplyFacts) -> Self {
        Self {
            first_seq: reply.first_seq,
            seq: reply.seq,
            locale: reply.locale,
            is_confirmed: reply.is_confirmed,
            is_first: reply.is_first,
            answers_a_text: reply.is_reply_to_text,
            is_text_only: reply.is_text_only,
            is_automated: reply.is_automated,
            has_staff_consent: reply.has_staff_consent,
            is_unprompted: reply.is_unprompted,
            ..Self::default()
        }
    }

    fn into_reply(self) -> ReplyFacts {
        ReplyFacts {
            first_seq: self.first_seq,
            seq: self.seq,
            locale: self.locale,
            is_confirmed: self.is_confirmed,
            is_first: self.is_first,
            is_reply_to_text: self.answers_a_text,
            is_text_only: self.is_text_only,
            is_automated: self.is_automated,
            has_staff_consent: self.has_staff_consent,
            is_unprompted: self.is_unprompted,
        }
    }

    fn from_purpose(purpose: TextPurpose) -> Self {
        Self {
            is_safety_advice: purpose.is_safety_advice(),
            is_file_refusal: purpose == TextPurpose::FileRefusal,
            is_urgent_offer: purpose.is_urgent_offer(),
            is_urgent_receipt: purpose.is_urgent_receipt(),
            opted_out_at: purpose.opted_out_at(),
            ..Self::default()
        }
    }

    const fn purpose(&self) -> TextPurpose {
        if let Some(opted_out_at) = self.opted_out_at {
            TextPurpose::OptOutConfirmation { opted_out_at }
        } else if self.is_safety_advice {
            TextPurpose::SafetyAdvice { is_also_urgent_receipt: self.is_urgent_receipt }
        } else if self.is_urgent_receipt {
            TextPurpose::UrgentReceipt
        } else if self.is_file_refusal {
            TextPurpose::FileRefusal
        } else if self.is_urgent_offer {
            TextPurpose::UrgentOffer
        } else {
            TextPurpose::Receipt
        }
    }
}
