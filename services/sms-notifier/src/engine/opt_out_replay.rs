//! After a restore, reads the opt-outs that customers texted since the backup. Texts to customers wait for this.
//!
//! Recovery of missed texts isn't enough, because it stops at 14 days and at the time that Twilio was connected.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::offline_replies::is_opt_out_request;
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_store::model::marker::Marker;

use super::inbound::normalize_number;
use super::{Engine, StepError};
use crate::providers::ListError;

/// Covers texts that were listed late.
const OVERLAP: Duration = Duration::from_hours(24);

impl Engine {
    /// Returns `false` if the provider didn't respond.
    pub(super) async fn replay_opt_outs(
        &self,
        restored_at: Timestamp,
        complete_until: Option<Timestamp>,
    ) -> Result<bool, StepError> {
        let since = complete_until.map_or_default(|at| at.min(restored_at).minus(OVERLAP));
        let listed = match self.sms.received_since(since).await {
            Ok(listed) => listed,
            Err(ListError::Forbidden) => {
                tracing::error!(
                    "can't replay opt-outs because the Twilio API key can't read messages; Twilio still honors \
                     STOP, but check its log for opt-outs in other words"
                );
                Vec::new()
            }
            Err(ListError::Unauthorized | ListError::Unavailable) => return Ok(false),
        };

        for sms in self.unrecorded(listed, |sms| &sms.sid).await? {
            let is_stop = match sms.keyword {
                Some(SmsKeyword::Stop) => true,
                Some(SmsKeyword::Start) => false,
                _ if is_opt_out_request(&sms.body) => true,
                _ => continue,
            };
            let phone = normalize_number(&sms.from);
            self.store.replay_opt_out(&phone, is_stop, sms.received_at, self.clock().now()).await?;
        }

        self.store.set_marker(Marker::OptOutsReplayed, Some(restored_at)).await?;
        tracing::info!("replayed the opt-outs since the backup; texts to customers can be sent");
        Ok(true)
    }
}
