//! What differs between channels. The SMS engine plans for all of them, and each has its own engine for
//! sending, so that none can block another.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::delivery::Channel;
use deskbell_domain::offline_replies::SenderKind;

use super::{Engine, EngineOptions};
use crate::providers::{NativePush, Provider, PushProvider, PushService, SMS_PROVIDER_NAMES};

impl EngineOptions {
    /// Adjusts the configured options, which are those for SMS.
    pub(crate) fn for_channel(mut self, channel: Channel) -> Self {
        let policy = &mut self.policy;
        match channel {
            Channel::Sms => {}
            Channel::Email => {
                // Leaves time to record the outcome.
                policy.request_timeout = policy.lease * 2 / 3;
                self.segment_time = self.segment_time.min(Duration::from_millis(200));
                // Microsoft allows three concurrent connections per mailbox.
                self.in_flight = 2;
                self.urgent_in_flight = 1;
            }
            Channel::Push => policy.expire_after = PushProvider::RETRY_WINDOW,
            Channel::Voice => {
                // After this, the call is left to the next escalation round.
                policy.expire_after = Duration::from_secs(5 * 60);
                // Long enough for the phone to ring and the message to play twice.
                policy.poll_after = policy.poll_after.min(Duration::from_secs(90));
                // Twilio places one call per second per account.
                self.segment_time = self.segment_time.min(Duration::from_secs(1));
                // Calls have separate limits and are never bundled.
                self.flood.texts_max = 0;
            }
        }

        if !channel.has_status_lookup() {
            policy.reconcile_window = Duration::ZERO;
            policy.resend_when_unresolved = true;
        }
        self
    }
}

impl Engine {
    /// Derives the engine for another provider's channel from the SMS engine.
    #[must_use]
    pub fn with_provider(&self, provider: Arc<dyn Provider>) -> Self {
        let options = EngineOptions::clone(&self.options).for_channel(Channel::of(provider.name()));
        Self { provider, options: Arc::new(options), ..self.clone() }
    }

    /// Without a `service`, pushes fail and the fallback texts go out immediately.
    #[must_use]
    pub fn for_pushes(&self, service: Option<Arc<dyn PushService>>, native: Option<Arc<NativePush>>) -> Self {
        let store = self.store.clone();
        let clock = Arc::clone(&self.clock);
        let are_texts_sent = self.sms.kind() != SenderKind::Simulated;
        self.with_provider(Arc::new(PushProvider { store, clock, service, native, are_texts_sent }))
    }

    pub(crate) fn channel(&self) -> Channel {
        Channel::of(self.provider.name())
    }

    /// The name of the budget that this engine's messages count against.
    pub(super) fn sender(&self) -> &str {
        if self.channel() == Channel::Sms { self.sms.sender() } else { self.provider.name() }
    }

    pub(super) fn chat_numbers(&self) -> &[String] {
        if self.channel() == Channel::Sms { self.sms.chat_numbers() } else { &[] }
    }

    /// The stored provider names of the deliveries that this engine sends. A dry run never takes texts that
    /// another notifier can really send.
    pub(super) fn served_providers(&self) -> Vec<&'static str> {
        if self.channel() == Channel::Sms && self.sms.kind() != SenderKind::Simulated {
            SMS_PROVIDER_NAMES.to_vec()
        } else {
            vec![self.provider.name()]
        }
    }
}
