//! Whether staff can be notified. Every screen that promises a notification, or warns of a missing one, uses this.

use serde::Serialize;

use crate::ids::RecipientId;
use crate::notice_kinds::NoticeType;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;

/// The channels the server can currently send on.
#[derive(Clone, Debug, Default)]
pub struct ChannelStatus {
    /// A problem that blocks every channel.
    pub outage: Option<NotificationBlocker>,
    /// A problem that blocks all texts.
    pub text_blocker: Option<NotificationBlocker>,
    pub has_email: bool,
    /// Recipients with a working device.
    pub push_to: Vec<RecipientId>,
}

/// Why staff aren't notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum NotificationBlocker {
    /// Notifications for new chats are turned off.
    TurnedOff,
    /// No recipient gets notifications for new chats.
    NoRecipients,
    /// Texting isn't set up.
    TextsNotSetUp,
    /// Texts aren't being delivered.
    TextsFailing,
    /// The service that sends notifications isn't running.
    NotifierDown,
}

impl NotificationBlocker {
    pub const fn explanation(self) -> &'static str {
        match self {
            Self::TurnedOff => "Notifications are turned off.",
            Self::NoRecipients => "No confirmed recipient is set up to be notified.",
            Self::TextsNotSetUp => "Texting isn't set up.",
            Self::TextsFailing => "Texts aren't being delivered.",
            Self::NotifierDown => "The notification service isn't working.",
        }
    }
}

/// Whether anyone is notified when a customer starts a chat.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct StaffReachability {
    /// How many people get texts.
    pub by_text: usize,
    /// How many people get push notifications.
    pub by_push: usize,
    /// How many people get emails.
    pub by_email: usize,
    /// Whether an urgent chat notifies someone at any hour.
    pub urgent: bool,
    /// Why no one is notified; null if someone is.
    pub obstacle: Option<NotificationBlocker>,
    /// A human-readable explanation of `obstacle`.
    pub why: Option<&'static str>,
}

impl ChannelStatus {
    pub fn text_blocker_for(&self, person: &Recipient) -> Option<NotificationBlocker> {
        self.text_blocker
            .or(person.is_sms_unreachable().then_some(NotificationBlocker::TextsFailing))
            .or(self.outage)
    }

    pub fn reachability(
        &self,
        settings: &NotificationSettings,
        recipients: &[Recipient],
    ) -> StaffReachability {
        let wants = |person: &Recipient, kind| {
            settings.enabled && settings.types.contains(&kind) && person.wants(kind)
        };
        let first_messages = NoticeType::FIRST_MESSAGES;
        let listed: Vec<_> = recipients
            .iter()
            .filter(|person| {
                person.may_be_notified() && first_messages.iter().any(|kind| wants(person, *kind))
            })
            .collect();

        let [by_text, by_push, by_email] = [0, 1, 2]
            .map(|channel| listed.iter().filter(|person| self.working_channels(person)[channel]).count());

        let is_turned_on =
            settings.enabled && first_messages.iter().any(|kind| settings.types.contains(kind));
        let obstacle = if by_text + by_push + by_email > 0 {
            None
        } else if let Some(person) = listed.first() {
            self.text_blocker_for(person)
        } else if is_turned_on {
            Some(NotificationBlocker::NoRecipients)
        } else {
            Some(NotificationBlocker::TurnedOff)
        };

        let urgent = listed.iter().any(|person| {
            wants(person, NoticeType::UrgentChat) && self.working_channels(person).contains(&true)
        });

        StaffReachability {
            by_text,
            by_push,
            by_email,
            urgent,
            obstacle,
            why: obstacle.map(NotificationBlocker::explanation),
        }
    }

    /// Returns `[text, push, email]`.
    fn working_channels(&self, person: &Recipient) -> [bool; 3] {
        [
            self.text_blocker_for(person).is_none(),
            self.push_to.contains(&person.id),
            self.has_email && person.notification_email().is_some(),
        ]
        .map(|works| works && self.outage.is_none())
    }
}

#[cfg(test)]
mod tests {
    use super::NotificationBlocker::{NoRecipients, NotifierDown, TextsFailing, TextsNotSetUp, TurnedOff};
    use super::*;
    use crate::notices::recipients::tests::recipient;
    use crate::team::recipient::RecipientRole;

    #[test]
    fn one_working_channel_is_enough() {
        let sam = recipient("+14155552671", RecipientRole::Owner);
        let no_account = ChannelStatus { text_blocker: Some(TextsNotSetUp), ..ChannelStatus::default() };
        let push = ChannelStatus { push_to: vec![sam.id], ..ChannelStatus::default() };
        for (channels, enabled, person, obstacle) in [
            (ChannelStatus::default(), true, sam.clone(), None),
            (push.clone(), true, Recipient { texts_fail: true, ..sam.clone() }, None),
            (push.clone(), false, sam.clone(), Some(TurnedOff)),
            (no_account, true, sam.clone(), Some(TextsNotSetUp)),
            (ChannelStatus { outage: Some(NotifierDown), ..push }, true, sam.clone(), Some(NotifierDown)),
            (
                ChannelStatus::default(),
                true,
                Recipient { texts_fail: true, ..sam.clone() },
                Some(TextsFailing),
            ),
            (ChannelStatus::default(), true, Recipient { verified_at: None, ..sam }, Some(NoRecipients)),
        ] {
            let reachability = channels.reachability(
                &NotificationSettings { enabled, ..NotificationSettings::default() },
                &[person],
            );
            assert_eq!((reachability.obstacle, reachability.urgent), (obstacle, obstacle.is_none()));
        }
    }
}
