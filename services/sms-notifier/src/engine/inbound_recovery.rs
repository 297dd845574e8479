//! Recovers the texts and calls whose webhooks were missed, from the provider's lists.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::incoming_calls::Voicemail;
use deskbell_live::hint::Work;
use deskbell_store::model::inbound_sms::Recovered;
use deskbell_store::model::incoming_call::Call;
use deskbell_store::model::marker::Marker;
use futures_util::{StreamExt as _, TryStreamExt as _, stream};

use super::{Engine, StepError};
use crate::providers::{ListError, ReceivedCall};

/// A list may not have the latest texts yet, and the latest calls may not have ended.
const LIST_DELAY_MAX: Duration = Duration::from_mins(10);
/// Holds SQLite's writer only briefly.
const BATCH_SIZE: usize = 200;
const CONCURRENT_LOOKUPS: usize = 10;

impl Engine {
    /// Returns `false` if the provider didn't respond.
    pub async fn recover_missed_inbound(&self) -> Result<bool, StepError> {
        let now = self.clock().now();
        let restored_at = self.store.restore_awaiting_opt_outs(now).await?;

        // If the credentials went missing, keep the position, so that the gap is recovered when they're back.
        let has_lost_credentials = !self.has_credentials()
            && (restored_at.is_some() || self.store.marker(Marker::TwilioInUse).await?.is_some());
        if has_lost_credentials {
            return Ok(true);
        }

        self.find_forgotten_outage_texts().await?;
        let mut history = self.store.poll_history().await?;
        history.recorded_since = history.recorded_since.max(self.options.connected_at);
        let listed = self.sms.received_since(history.texts_since(now)).await;
        self.record_credential_status(listed.as_ref().err()).await?;

        if let Some(restored_at) = restored_at
            && !self.replay_opt_outs(restored_at, history.complete_until).await?
        {
            return Ok(false);
        }

        let Ok(listed) = listed else { return Ok(false) };
        self.record_outage_texts_first().await?;
        let missed = self.unrecorded(listed, |sms| &sms.sid).await?;
        let texts: Vec<_> = stream::iter(missed)
            .map(|sms| self.inspect(sms))
            .buffered(CONCURRENT_LOOKUPS)
            .try_collect()
            .await?;
        let calls = match history.calls_since(now) {
            Some(since) => self.missed_calls(since).await?,
            None => Some(Vec::new()),
        };

        let mut recovered: Vec<_> =
            texts.iter().map(|text| Recovered::Text(self.to_inbound(text), text.sms.keyword)).collect();
        recovered.extend(calls.iter().flatten().map(|ReceivedCall { sid, from, received_at }| {
            Recovered::Call(Call { sid, from, voicemail: Voicemail::default() }, *received_at)
        }));
        for batch in recovered.chunks(BATCH_SIZE) {
            self.store_recovered(batch).await?;
            tracing::warn!(found = batch.len(), "recovered missed texts and calls from the provider's lists");
            self.announce(Work::IncomingText);
        }

        if calls.is_some() {
            self.store.finish_poll(now.minus(LIST_DELAY_MAX), now).await?;
        }
        Ok(calls.is_some())
    }

    /// On a quiet day, the poll is the first request to notice a rotated token.
    async fn record_credential_status(&self, error: Option<&ListError>) -> Result<(), StepError> {
        let rejected_at = match error {
            Some(ListError::Unavailable) => return Ok(()),
            Some(ListError::Unauthorized) => Some(self.clock().now()),
            Some(ListError::Forbidden) | None => {
                self.store.set_marker(Marker::TwilioAccepted, Some(self.clock().now())).await?;
                None
            }
        };
        Ok(self.store.set_marker(Marker::TwilioRejected, rejected_at).await?)
    }

    async fn missed_calls(&self, since: Timestamp) -> Result<Option<Vec<ReceivedCall>>, StepError> {
        let Some(listed) = self.sms.ended_calls_since(since).await else { return Ok(None) };
        let calls = self.unrecorded(listed, |call| &call.sid).await?;
        if calls.is_empty() {
            return Ok(Some(calls));
        }

        let Some(are_ours) = self.sms.routes_calls_here().await else { return Ok(None) };
        if are_ours {
            return Ok(Some(calls));
        }

        // Another system took them. They mustn't turn up as missed if Deskbell takes over the number.
        for call in calls {
            self.store.ignore_call(&call.sid, call.received_at).await?;
        }
        Ok(Some(Vec::new()))
    }

    pub(super) async fn unrecorded<T: Send>(
        &self,
        mut listed: Vec<T>,
        sid: fn(&T) -> &String,
    ) -> Result<Vec<T>, StepError> {
        let ids = listed.iter().map(sid).cloned().collect();
        let recorded: HashSet<String> = self.store.recorded_inbound_ids(ids).await?.into_iter().collect();
        listed.retain(|item| !recorded.contains(sid(item)));
        Ok(listed)
    }

    /// One bad text must not block the others.
    async fn store_recovered(&self, batch: &[Recovered<'_>]) -> Result<(), StepError> {
        match self.store.store_recovered(batch).await {
            Err(error) if !error.is_transient() => {}
            result => return Ok(result?),
        }

        for one in batch.chunks(1) {
            match self.store.store_recovered(one).await {
                Err(error) if !error.is_transient() => {
                    tracing::error!(%error, "failed to store a recovered text or call");
                }
                result => result?,
            }
        }
        Ok(())
    }
}
