//! A plain-language health status for each part of the system.

use std::time::Duration;

use deskbell_bus::Health;
use deskbell_doctor::{Check, Subject, check_sms_rejection, is_waiting_for_provider, late_remedy};
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_twilio::explain;

use super::health_item::{HealthItem, alarm, ok, warning};

const STILL_SAVED: &str = "Messages are still being saved, so keep an eye on Live Chat.";

#[derive(Clone, Copy, Debug)]
pub(crate) struct HealthSnapshot<'a> {
    pub(crate) notices: &'a NoticeHealth,
    pub(crate) broker: &'a Health,
    /// The age of the oldest due notice, if it's past the alarm threshold.
    pub(crate) late: Option<Duration>,
    /// The age of the oldest event that sms-notifier hasn't consumed, if it's past the alarm threshold.
    pub(crate) unrecorded: Option<Duration>,
    /// The configuration problem, if any.
    pub(crate) settings: Option<&'a Check>,
    /// Whether the business has turned off all chat notifications.
    pub(crate) notifications_disabled: bool,
    pub(crate) is_writable: bool,
    /// Set if any services aren't running.
    pub(crate) missing_services: Option<&'a Check>,
}

impl HealthSnapshot<'_> {
    pub(crate) fn into_items(self) -> Vec<HealthItem> {
        vec![
            self.database_status(),
            self.broker_status(),
            self.sms_status(),
            self.notices_status(),
            self.dead_letters_status(),
            self.settings_status(),
            self.missing_services
                .map_or_else(|| ok(Subject::Services, "All services are running."), HealthItem::from),
        ]
    }

    /// Skips the connectivity check, because this snapshot was just read from the database.
    fn database_status(self) -> HealthItem {
        if self.is_writable {
            return ok(Subject::Database, "Messages are being saved.");
        }
        HealthItem {
            title: "The database can't save new data, so customers can't send messages.".to_owned(),
            ..alarm(
                Subject::Database,
                "Free up disk space on the database server, or point DATABASE_URL to a writable server. \
                 Check the log for the database error.",
            )
        }
    }

    fn settings_status(self) -> HealthItem {
        match self.settings {
            Some(check) => HealthItem::from(check),
            None => ok(Subject::Settings, "Links and URLs are set up correctly."),
        }
    }

    fn broker_status(self) -> HealthItem {
        let waiting = match self.notices.unpublished {
            0 => String::new(),
            1 => " 1 message is queued.".to_owned(),
            count => format!(" {count} messages are queued."),
        };
        match (self.broker.connected, &self.broker.blocked) {
            (true, None) => ok(Subject::Broker, "The message queue is running."),
            (true, Some(reason)) => HealthItem {
                title: format!(
                    "The message queue is blocked, so texts aren't going out.{waiting} {STILL_SAVED}"
                ),
                ..alarm(
                    Subject::Broker,
                    &format!(
                        "Free up memory or disk space on the RabbitMQ server, which reported: {reason}."
                    ),
                )
            },
            (false, _) => HealthItem {
                title: format!(
                    "The message queue is down, so texts aren't going out.{waiting} {STILL_SAVED}"
                ),
                ..alarm(Subject::Broker, "Check that RabbitMQ is running and AMQP_URL is correct.")
            },
        }
    }

    fn sms_status(self) -> HealthItem {
        if self.notifications_disabled {
            return HealthItem {
                title: "Notifications are off, so no one is texted about chats.".to_owned(),
                ..warning(
                    Subject::Sms,
                    "Turn them on in Mobile Notifications, and select at least one notification type under \
                     Rules.",
                )
            };
        }
        let is_on_hold = self.notices.circuit_until.is_some() || self.notices.over_cap > 0;
        check_sms_rejection(self.notices)
            .filter(|_| !is_on_hold)
            .map_or_else(|| self.sending_status(), |check| HealthItem::from(&check))
    }

    fn sending_status(self) -> HealthItem {
        if self.notices.is_nobody_reachable {
            return HealthItem {
                title: "None of your recipients can receive texts.".to_owned(),
                ..alarm(
                    Subject::Sms,
                    "Check each recipient's status in Mobile Notifications, or add and confirm a new \
                     number. Anyone who opted out can text START to resume.",
                )
            };
        }
        if self.notices.circuit_until.is_some() {
            let known = self.notices.circuit_code.and_then(|code| u32::try_from(code).ok()).map(explain);
            return match known {
                Some(known) => HealthItem {
                    title: format!("Texts are on hold. {}", known.title),
                    ..alarm(Subject::Sms, known.remedy)
                },
                None => HealthItem {
                    title:
                        "Texts are on hold because of a problem with your SMS provider account or settings."
                            .to_owned(),
                    ..alarm(Subject::Sms, "Run diagnostics in Settings > Health to find the cause.")
                },
            };
        }
        if self.notices.over_cap > 0 {
            return HealthItem {
                title: match self.notices.over_cap {
                    1 => "You've reached your daily limit. 1 text is on hold until tomorrow.".to_owned(),
                    count => {
                        format!("You've reached your daily limit. {count} texts are on hold until tomorrow.")
                    }
                },
                ..alarm(
                    Subject::Sms,
                    "Reply in Live Chat, or raise the limit in Mobile Notifications > Usage to resume \
                     texts within 10 minutes.",
                )
            };
        }
        if self.notices.cannot_connect {
            return HealthItem {
                title: "Texts are delayed because Deskbell can't connect to Twilio.".to_owned(),
                ..warning(Subject::Sms, "Check the server's network connection and Twilio's status page.")
            };
        }
        if self.notices.is_dry_run {
            return HealthItem {
                title: "Texting is not set up, so no texts are being sent.".to_owned(),
                ..warning(Subject::Sms, "Connect your account in Settings > Twilio and email.")
            };
        }
        self.delivery_status()
    }

    fn delivery_status(self) -> HealthItem {
        match (self.notices.unknown, self.notices.unreachable) {
            (0, 0) => ok(Subject::Sms, "No sending problems detected."),
            (0, count) => HealthItem {
                code: Some("recipient_unreachable"),
                title: match count {
                    1 => "1 recipient is no longer receiving texts.".to_owned(),
                    _ => format!("{count} recipients are no longer receiving texts."),
                },
                ..warning(
                    Subject::Sms,
                    "Go to Mobile Notifications > Recipients to see who's affected and how to fix it.",
                )
            },
            (count, _) => HealthItem {
                title: format!("Couldn't confirm delivery of {}.", format_text_count(count)),
                ..warning(
                    Subject::Sms,
                    "Look for “Status unknown” in Mobile Notifications > Log. Check with the recipient, \
                     then select “Mark as resolved” to clear this warning.",
                )
            },
        }
    }

    fn notices_status(self) -> HealthItem {
        if let Some(age) = self.unrecorded {
            return HealthItem {
                title: format!(
                    "No one has been texted about a customer message from {} ago. {STILL_SAVED}",
                    format_duration(age)
                ),
                needs_server_access: true,
                ..alarm(Subject::Notices, "Start sms-notifier or check its log.")
            };
        }
        match (self.late, self.notices.unsettled) {
            (Some(age), _) => HealthItem {
                needs_server_access: self.is_writable && !is_waiting_for_provider(self.notices),
                title: format!("A text that was due {} ago hasn't been sent yet.", format_duration(age)),
                ..alarm(
                    Subject::Notices,
                    if self.is_writable {
                        late_remedy(self.notices)
                    } else {
                        "Texts will resume once the database can save data again."
                    },
                )
            },
            (None, 0) => ok(Subject::Notices, "No texts are overdue."),
            (None, 1) => ok(Subject::Notices, "1 text is on its way."),
            (None, count) => ok(Subject::Notices, &format!("{count} texts are on their way.")),
        }
    }

    fn dead_letters_status(self) -> HealthItem {
        match self.notices.dead_letters {
            0 => ok(Subject::DeadLetters, "No failed events."),
            count => HealthItem {
                title: match count {
                    1 => "1 event couldn't be processed.".to_owned(),
                    _ => format!("{count} events couldn't be processed."),
                },
                ..warning(
                    Subject::DeadLetters,
                    "Check Live Chat for waiting customers. An admin can retry failed events in Settings > \
                     Health.",
                )
            },
        }
    }
}

fn format_text_count(count: i64) -> String {
    if count == 1 { "1 text".to_owned() } else { format!("{count} texts") }
}

/// Uses a single unit, such as "5 minutes".
fn format_duration(age: Duration) -> String {
    let (count, unit) = match age.as_secs() {
        seconds @ ..120 => (seconds, "second"),
        seconds @ ..7_200 => (seconds / 60, "minute"),
        seconds @ ..172_800 => (seconds / 3_600, "hour"),
        seconds => (seconds / 86_400, "day"),
    };
    if count == 1 { format!("1 {unit}") } else { format!("{count} {unit}s") }
}

#[cfg(test)]
mod tests {
    use deskbell_domain::Timestamp;

    use super::*;
    use crate::view::health_item::{Component, HealthStatus};

    const HEALTHY: Health = Health { connected: true, blocked: None, last_error: None };

    fn items(notices: NoticeHealth, broker: &Health, late_s: Option<u64>) -> Vec<HealthItem> {
        let late = late_s.map(Duration::from_secs);
        let snapshot = HealthSnapshot {
            notices: &notices,
            broker,
            late,
            unrecorded: None,
            settings: None,
            notifications_disabled: false,
            is_writable: true,
            missing_services: None,
        };
        snapshot.into_items()
    }

    fn not_ok(items: &[HealthItem]) -> Vec<(Component, HealthStatus, &str)> {
        let others = items.iter().filter(|item| item.status != HealthStatus::Ok);
        others.map(|item| (item.part, item.status, item.title.as_str())).collect()
    }

    #[test]
    fn healthy_system_reports_all_ok() {
        let items = items(NoticeHealth { unsettled: 2, ..NoticeHealth::default() }, &HEALTHY, None);
        assert_eq!((items.len(), not_ok(&items)), (7, vec![]));
        assert!(items.iter().all(|item| item.remedy.is_none() && !item.title.is_empty()), "{items:?}");
    }

    #[test]
    fn unconsumed_events_raise_alarm() {
        let notices = &NoticeHealth::default();
        let unrecorded = Some(Duration::from_secs(150));
        let snapshot = HealthSnapshot {
            notices,
            broker: &HEALTHY,
            late: None,
            unrecorded,
            settings: None,
            notifications_disabled: false,
            is_writable: true,
            missing_services: None,
        };
        let items = snapshot.into_items();
        let [(Component::Notices, HealthStatus::Alarm, title)] = not_ok(&items)[..] else {
            panic!("{items:?}")
        };
        assert!(title.starts_with("No one has been texted about a customer message from 2 minutes ago."));
    }

    #[test]
    fn bad_public_urls_and_unwritable_database_raise_alarms() {
        let settings = Check::failed(Subject::PublicUrls, "the links open here only").with_remedy("Set it.");
        let notices = &NoticeHealth::default();
        let settings = Some(&settings);
        let snapshot = HealthSnapshot {
            notifications_disabled: false,
            notices,
            broker: &HEALTHY,
            late: None,
            unrecorded: None,
            settings,
            is_writable: false,
            missing_services: None,
        };
        let items = snapshot.into_items();
        let database = "The database can't save new data, so customers can't send messages.";
        let expected = [(Component::Database, database), (Component::Settings, "The links open here only.")];
        assert_eq!(not_ok(&items), expected.map(|(part, title)| (part, HealthStatus::Alarm, title)));
    }

    #[test]
    fn open_circuit_is_not_blamed_on_notifier() {
        let circuit =
            NoticeHealth { circuit_until: Some(Timestamp::from_micros(1)), ..NoticeHealth::default() };
        for (notices, is_blamed) in [(NoticeHealth::default(), true), (circuit, false)] {
            let items = items(notices, &HEALTHY, Some(90));
            let item = items.iter().find(|item| item.part == Component::Notices).unwrap();
            assert_eq!((item.label, item.needs_server_access), ("Notification queue", is_blamed));
            let late = item.remedy.as_deref();
            assert_eq!(late.is_some_and(|remedy| remedy.contains("sms-notifier")), is_blamed, "{late:?}");
        }
    }

    #[test]
    fn each_problem_has_one_component_and_a_remedy() {
        let disconnected = Health { connected: false, ..HEALTHY };
        let full = Health { blocked: Some("low on disk".to_owned()), ..HEALTHY };
        let health = NoticeHealth::default();
        let circuit = NoticeHealth {
            circuit_until: Some(Timestamp::from_micros(1)),
            circuit_code: Some(20_003),
            ..health
        };
        for (found, part, status, expected) in [
            (
                items(NoticeHealth { unpublished: 3, ..health }, &disconnected, None),
                Component::Broker,
                HealthStatus::Alarm,
                "3 messages are queued",
            ),
            (items(health, &full, None), Component::Broker, HealthStatus::Alarm, "is blocked"),
            (items(circuit, &HEALTHY, None), Component::Sms, HealthStatus::Alarm, "on hold"),
            (
                items(NoticeHealth { over_cap: 4, ..health }, &HEALTHY, None),
                Component::Sms,
                HealthStatus::Alarm,
                "4 texts are on hold until tomorrow",
            ),
            (
                items(NoticeHealth { is_dry_run: true, ..health }, &HEALTHY, None),
                Component::Sms,
                HealthStatus::Warning,
                "not set up",
            ),
            (
                items(NoticeHealth { is_nobody_reachable: true, unreachable: 1, ..health }, &HEALTHY, None),
                Component::Sms,
                HealthStatus::Alarm,
                "None of your recipients can receive texts",
            ),
            (
                items(NoticeHealth { unreachable: 1, ..health }, &HEALTHY, None),
                Component::Sms,
                HealthStatus::Warning,
                "1 recipient is",
            ),
            (
                items(NoticeHealth { unknown: 2, ..health }, &HEALTHY, None),
                Component::Sms,
                HealthStatus::Warning,
                "2 texts",
            ),
            (items(health, &HEALTHY, Some(300)), Component::Notices, HealthStatus::Alarm, "5 minutes ago"),
            (
                items(NoticeHealth { dead_letters: 1, ..health }, &HEALTHY, None),
                Component::DeadLetters,
                HealthStatus::Warning,
                "1 event",
            ),
        ] {
            let [(actual_part, actual_status, title)] = not_ok(&found)[..] else { panic!("{found:?}") };
            assert_eq!((actual_part, actual_status), (part, status), "{found:?}");
            assert!(title.contains(expected), "{title}");
            assert!(
                found.iter().all(|item| (item.status == HealthStatus::Ok) == item.remedy.is_none()),
                "{found:?}"
            );
        }
    }
}
