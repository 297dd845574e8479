//! A plain-language health status for each part of the system.

use std::time::Duration;

use deskbell_bus::Health;
use deskbell_doctor::{Check, Status, late_remedy, refusal};
use deskbell_store::model::delivery::NoticeHealth;
use deskbell_twilio::explain;
use serde::Serialize;
use utoipa::ToSchema;

/// A human-readable status for a system component.
#[derive(Debug, PartialEq, Eq, Serialize, ToSchema)]
pub(crate) struct HealthItem {
    part: Part,
    status: HealthStatus,
    title: String,
    /// The suggested fix.
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
    /// Identifies a specific problem. Currently, the only value is `recipient_unreachable`.
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<&'static str>,
}

/// A system component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Part {
    Database,
    Broker,
    Sms,
    Mail,
    ChatNumbers,
    Notices,
    DeadLetters,
    Settings,
    Services,
    Backup,
    Files,
    Alerts,
    Connections,
}

/// The status of a system component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum HealthStatus {
    /// Working normally.
    Ok,
    /// Needs attention.
    Warning,
    /// A problem is affecting customers or the owner.
    Alarm,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct HealthFacts<'a> {
    pub(crate) notices: &'a NoticeHealth,
    pub(crate) broker: &'a Health,
    /// The age of the oldest due notice, if it's past the alarm threshold.
    pub(crate) late: Option<Duration>,
    /// The age of the oldest event that sms-notifier hasn't consumed, if it's past the alarm threshold.
    pub(crate) unrecorded: Option<Duration>,
    /// The configuration problem, if any.
    pub(crate) settings: Option<&'a Check>,
    /// Whether the business has turned off all chat notifications.
    pub(crate) is_switched_off: bool,
    pub(crate) takes_writes: bool,
    /// Set if any services aren't running.
    pub(crate) missing: Option<&'a Check>,
}

impl HealthFacts<'_> {
    pub(crate) fn in_words(self) -> Vec<HealthItem> {
        vec![
            self.of_database(),
            self.of_broker(),
            self.of_sms(),
            self.of_notices(),
            self.of_dead_letters(),
            self.of_settings(),
            self.missing.map_or_else(
                || ok(Part::Services, "All services are running."),
                |check| of_check(Part::Services, check),
            ),
        ]
    }

    /// Skips the connectivity check, because this snapshot was just read from the database.
    fn of_database(self) -> HealthItem {
        if self.takes_writes {
            return ok(Part::Database, "Messages are being saved.");
        }
        HealthItem {
            title: "The database can't save new data, so customers can't send messages.".to_owned(),
            ..alarm(
                Part::Database,
                "Contact your server administrator immediately. Free up disk space on the database server, \
                 or point DATABASE_URL to a writable server. Check the log for the database error.",
            )
        }
    }

    fn of_settings(self) -> HealthItem {
        match self.settings {
            Some(check) => of_check(Part::Settings, check),
            None => ok(Part::Settings, "Links and URLs are set up correctly."),
        }
    }

    fn of_broker(self) -> HealthItem {
        let waiting = match self.notices.unpublished {
            0 => String::new(),
            1 => " 1 message is queued.".to_owned(),
            count => format!(" {count} messages are queued."),
        };
        match (self.broker.connected, &self.broker.blocked) {
            (true, None) => ok(Part::Broker, "The message queue is running."),
            (true, Some(reason)) => HealthItem {
                title: format!(
                    "The message queue is blocked, so texts aren't going out.{waiting} The broker \
                     reported: {reason}."
                ),
                ..alarm(
                    Part::Broker,
                    "Contact your server administrator. Messages are still being saved, so keep an eye on \
                     Live Chat. Free up memory or disk space on the RabbitMQ server.",
                )
            },
            (false, _) => HealthItem {
                title: format!(
                    "The message queue is down, so texts aren't going out.{waiting} Couldn't connect to \
                     the broker."
                ),
                ..alarm(
                    Part::Broker,
                    "Contact your server administrator. Messages are still being saved, so keep an eye on \
                     Live Chat. Check that RabbitMQ is running and AMQP_URL is correct.",
                )
            },
        }
    }

    fn of_sms(self) -> HealthItem {
        if self.is_switched_off {
            return HealthItem {
                title: "Notifications are off, so no one is texted about chats.".to_owned(),
                ..warning(
                    Part::Sms,
                    "Turn them on in Mobile Notifications, and select at least one notification type under \
                     Rules.",
                )
            };
        }
        let is_held_back = self.notices.circuit_until.is_some() || self.notices.over_cap > 0;
        refusal(self.notices)
            .filter(|_| !is_held_back)
            .map_or_else(|| self.of_sending(), |check| of_check(Part::Sms, &check))
    }

    fn of_sending(self) -> HealthItem {
        if self.notices.is_nobody_reachable {
            return HealthItem {
                title: "None of your recipients can receive texts.".to_owned(),
                ..alarm(
                    Part::Sms,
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
                    ..alarm(Part::Sms, known.remedy)
                },
                None => HealthItem {
                    title:
                        "Texts are on hold because of a problem with your SMS provider account or settings."
                            .to_owned(),
                    ..alarm(Part::Sms, "Run diagnostics in Settings > Health to find the cause.")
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
                    Part::Sms,
                    "Reply in Live Chat, or raise the limit in Mobile Notifications > Usage to resume \
                     texts within 10 minutes.",
                )
            };
        }
        if self.notices.is_dry_run {
            return HealthItem {
                title: "Texting is not set up, so no texts are being sent.".to_owned(),
                ..warning(
                    Part::Sms,
                    "Set TWILIO_ACCOUNT_SID and the other Twilio settings for sms-notifier, and make sure \
                     ENABLE_SMS_NOTIFICATIONS isn't false.",
                )
            };
        }
        self.of_delivery()
    }

    fn of_delivery(self) -> HealthItem {
        match (self.notices.unknown, self.notices.unreachable) {
            (0, 0) => ok(Part::Sms, "No sending problems detected."),
            (0, count) => HealthItem {
                code: Some("recipient_unreachable"),
                title: match count {
                    1 => "1 recipient is no longer receiving texts.".to_owned(),
                    _ => format!("{count} recipients are no longer receiving texts."),
                },
                ..warning(
                    Part::Sms,
                    "Go to Mobile Notifications > Recipients to see who's affected and how to fix it.",
                )
            },
            (count, _) => HealthItem {
                title: format!("Couldn't confirm delivery of {}.", texts(count)),
                ..warning(
                    Part::Sms,
                    "Look for “Status unknown” in Mobile Notifications > Log. Check with the recipient, \
                     then select “Mark as resolved” to clear this warning.",
                )
            },
        }
    }

    fn of_notices(self) -> HealthItem {
        if let Some(age) = self.unrecorded {
            return HealthItem {
                title: format!("No one has been texted about a customer message from {} ago.", in_words(age)),
                ..alarm(
                    Part::Notices,
                    "Contact your server administrator. Messages are still being saved, so keep an eye on \
                     Live Chat. Start sms-notifier or check its log.",
                )
            };
        }
        match (self.late, self.notices.unsettled) {
            (Some(age), _) => HealthItem {
                title: format!("A text that was due {} ago hasn't been sent yet.", in_words(age)),
                ..alarm(
                    Part::Notices,
                    if self.takes_writes {
                        late_remedy(self.notices)
                    } else {
                        "Texts will resume once the database can save data again."
                    },
                )
            },
            (None, 0) => ok(Part::Notices, "No texts are overdue."),
            (None, 1) => ok(Part::Notices, "1 text is on its way."),
            (None, count) => ok(Part::Notices, &format!("{count} texts are on their way.")),
        }
    }

    fn of_dead_letters(self) -> HealthItem {
        match self.notices.dead_letters {
            0 => ok(Part::DeadLetters, "No failed events."),
            count => HealthItem {
                title: match count {
                    1 => "1 event couldn't be processed.".to_owned(),
                    _ => format!("{count} events couldn't be processed."),
                },
                ..warning(
                    Part::DeadLetters,
                    "Check Live Chat for waiting customers. An admin can retry failed events in Settings > \
                     Health.",
                )
            },
        }
    }
}

impl HealthItem {
    pub(crate) fn of_mail(check: &Check) -> Self {
        of_check(Part::Mail, check)
    }

    pub(crate) fn of_alerts(check: &Check) -> Self {
        of_check(Part::Alerts, check)
    }

    pub(crate) fn of_connection(check: &Check) -> Self {
        of_check(Part::Connections, check)
    }

    pub(crate) fn of_files(check: &Check) -> Self {
        of_check(Part::Files, check)
    }

    pub(crate) fn of_backup(check: &Check) -> Self {
        of_check(Part::Backup, check)
    }

    pub(crate) fn of_chat_numbers(check: &Check) -> Self {
        of_check(Part::ChatNumbers, check)
    }
}

fn of_check(part: Part, Check { status, title, remedy, .. }: &Check) -> HealthItem {
    let mut characters = title.chars();
    let title =
        characters.next().map_or_else(String::new, |first| first.to_uppercase().chain(characters).collect());
    HealthItem {
        part,
        status: match status {
            Status::Ok => HealthStatus::Ok,
            Status::Warning => HealthStatus::Warning,
            Status::Failed => HealthStatus::Alarm,
        },
        title: format!("{title}."),
        remedy: remedy.clone(),
        code: None,
    }
}

fn ok(part: Part, title: &str) -> HealthItem {
    HealthItem { part, status: HealthStatus::Ok, title: title.to_owned(), remedy: None, code: None }
}

fn warning(part: Part, remedy: &str) -> HealthItem {
    HealthItem { status: HealthStatus::Warning, remedy: Some(remedy.to_owned()), ..ok(part, "") }
}

fn alarm(part: Part, remedy: &str) -> HealthItem {
    HealthItem { status: HealthStatus::Alarm, ..warning(part, remedy) }
}

fn texts(count: i64) -> String {
    if count == 1 { "1 text".to_owned() } else { format!("{count} texts") }
}

/// Uses a single unit, such as "5 minutes".
fn in_words(age: Duration) -> String {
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

    const WELL: Health = Health { connected: true, blocked: None, last_error: None };

    fn words(notices: NoticeHealth, broker: &Health, late_s: Option<u64>) -> Vec<HealthItem> {
        let late = late_s.map(Duration::from_secs);
        let facts = HealthFacts {
            notices: &notices,
            broker,
            late,
            unrecorded: None,
            settings: None,
            is_switched_off: false,
            takes_writes: true,
            missing: None,
        };
        facts.in_words()
    }

    fn not_ok(words: &[HealthItem]) -> Vec<(Part, HealthStatus, &str)> {
        let others = words.iter().filter(|word| word.status != HealthStatus::Ok);
        others.map(|word| (word.part, word.status, word.title.as_str())).collect()
    }

    #[test]
    fn all_is_well_when_nothing_is_amiss() {
        let words = words(NoticeHealth { unsettled: 2, ..NoticeHealth::default() }, &WELL, None);
        assert_eq!((words.len(), not_ok(&words)), (7, vec![]));
        assert!(words.iter().all(|word| word.remedy.is_none() && !word.title.is_empty()), "{words:?}");
    }

    #[test]
    fn a_notifier_that_takes_up_nothing_is_an_alarm() {
        let notices = &NoticeHealth::default();
        let unrecorded = Some(Duration::from_secs(150));
        let facts = HealthFacts {
            notices,
            broker: &WELL,
            late: None,
            unrecorded,
            settings: None,
            is_switched_off: false,
            takes_writes: true,
            missing: None,
        };
        let words = facts.in_words();
        let [(Part::Notices, HealthStatus::Alarm, title)] = not_ok(&words)[..] else { panic!("{words:?}") };
        assert_eq!(title, "No one has been texted about a customer message from 2 minutes ago.");
    }

    #[test]
    fn links_that_open_nowhere_and_a_full_disk_are_alarms() {
        let settings = Check::failed("Public addresses", "the links open here only").with_remedy("Set it.");
        let notices = &NoticeHealth::default();
        let settings = Some(&settings);
        let facts = HealthFacts {
            is_switched_off: false,
            notices,
            broker: &WELL,
            late: None,
            unrecorded: None,
            settings,
            takes_writes: false,
            missing: None,
        };
        let words = facts.in_words();
        let database = "The database can't save new data, so customers can't send messages.";
        let expected = [(Part::Database, database), (Part::Settings, "The links open here only.")];
        assert_eq!(not_ok(&words), expected.map(|(part, title)| (part, HealthStatus::Alarm, title)));
    }

    #[test]
    fn a_notifier_that_may_not_send_is_not_blamed() {
        let circuit =
            NoticeHealth { circuit_until: Some(Timestamp::from_micros(1)), ..NoticeHealth::default() };
        for (notices, is_blamed) in [(NoticeHealth::default(), true), (circuit, false)] {
            let words = words(notices, &WELL, Some(90));
            let late =
                words.iter().find(|word| word.part == Part::Notices).and_then(|word| word.remedy.as_deref());
            assert_eq!(late.is_some_and(|remedy| remedy.contains("sms-notifier")), is_blamed, "{late:?}");
        }
    }

    #[test]
    fn each_trouble_is_of_one_part_and_says_what_to_do() {
        let away = Health { connected: false, ..WELL };
        let full = Health { blocked: Some("low on disk".to_owned()), ..WELL };
        let health = NoticeHealth::default();
        let circuit = NoticeHealth {
            circuit_until: Some(Timestamp::from_micros(1)),
            circuit_code: Some(20_003),
            ..health
        };
        for (found, part, status, said) in [
            (
                words(NoticeHealth { unpublished: 3, ..health }, &away, None),
                Part::Broker,
                HealthStatus::Alarm,
                "3 messages are queued",
            ),
            (words(health, &full, None), Part::Broker, HealthStatus::Alarm, "low on disk"),
            (words(circuit, &WELL, None), Part::Sms, HealthStatus::Alarm, "on hold"),
            (
                words(NoticeHealth { over_cap: 4, ..health }, &WELL, None),
                Part::Sms,
                HealthStatus::Alarm,
                "4 texts are on hold until tomorrow",
            ),
            (
                words(NoticeHealth { is_dry_run: true, ..health }, &WELL, None),
                Part::Sms,
                HealthStatus::Warning,
                "not set up",
            ),
            (
                words(NoticeHealth { is_nobody_reachable: true, unreachable: 1, ..health }, &WELL, None),
                Part::Sms,
                HealthStatus::Alarm,
                "None of your recipients can receive texts",
            ),
            (
                words(NoticeHealth { unreachable: 1, ..health }, &WELL, None),
                Part::Sms,
                HealthStatus::Warning,
                "1 recipient is",
            ),
            (
                words(NoticeHealth { unknown: 2, ..health }, &WELL, None),
                Part::Sms,
                HealthStatus::Warning,
                "2 texts",
            ),
            (words(health, &WELL, Some(300)), Part::Notices, HealthStatus::Alarm, "5 minutes ago"),
            (
                words(NoticeHealth { dead_letters: 1, ..health }, &WELL, None),
                Part::DeadLetters,
                HealthStatus::Warning,
                "1 event",
            ),
        ] {
            let [(of, how, title)] = not_ok(&found)[..] else { panic!("{found:?}") };
            assert_eq!((of, how), (part, status), "{found:?}");
            assert!(title.contains(said), "{title}");
            assert!(
                found.iter().all(|word| (word.status == HealthStatus::Ok) == word.remedy.is_none()),
                "{found:?}"
            );
        }
    }
}
