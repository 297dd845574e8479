//! Chooses the one phone that rings.

use std::time::Duration;

use crate::quiet_hours::next_allowed_at;
use crate::routing::CallHandling;
use crate::settings::NotificationSettings;
use crate::team::recipient::{Recipient, RecipientRole};
use crate::time::Timestamp;

/// Twilio rings up to five seconds longer.
pub const RING_TIME: Duration = Duration::from_secs(18);
/// For ringing and the "press 1" prompt together, so that the caller hears "press 9" within 35 seconds.
pub const FORWARDING_TIME: Duration = Duration::from_secs(30);
pub const CALL_TIME_LIMIT: Duration = Duration::from_secs(30 * 60);

/// Someone in the first group's office, or else its on-call person, or else an owner. Skips anyone who is away or in
/// quiet hours, and the phone that forwarded the call, which has already rung.
pub fn person_to_ring<'a>(
    settings: &NotificationSettings,
    recipients: &'a [Recipient],
    forwarded_from: Option<&str>,
    now: Timestamp,
) -> Option<&'a Recipient> {
    if !settings.enabled || settings.routing.incoming_calls == CallHandling::TakeMessage {
        return None;
    }

    let group = settings.routing.groups.first();
    let office = group.map(|group| group.office_at(settings.opening_hours.as_ref(), recipients, now));
    let rotation = group.and_then(|group| settings.rotation(group, recipients));
    let on_call = rotation.and_then(|rotation| rotation.at(now).recipient);
    let owners = recipients.iter().filter(|person| person.role == RecipientRole::Owner);

    office.into_iter().flatten().chain(on_call).chain(owners).find(|person| {
        person.for_non_sms().is_textable()
            && !person.is_away(now)
            && next_allowed_at(person, settings, now) == now
            && forwarded_from != Some(person.phone.as_e164())
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::ids::GroupId;
    use crate::phone::PhoneNumber;
    use crate::time::ManualClock;

    const OWNER: &str = "+14155550100";

    fn at(time: &str) -> Timestamp {
        format!("2027-01-04T{time}:00Z").parse().unwrap()
    }

    #[test]
    fn on_call_person_rings_before_owner_unless_unavailable() {
        let clock = ManualClock::new(at("00:00"));
        let person = |name, phone: &str, role| Recipient {
            verified_at: Some(at("00:00")),
            ..Recipient::new(&clock, name, PhoneNumber::from_e164_stored(phone).unwrap(), role)
        };
        let quiet = |from, to| {
            serde_json::from_value(
                json!({ "time_zone": "UTC", "weekly": { "monday": [{ "from": from, "to": to }] } }),
            )
            .unwrap()
        };
        let leo = Recipient {
            quiet_hours: quiet("01:00", "03:00"),
            ..person("Leo", "+14155550101", RecipientRole::Manager)
        };
        let people = [person("Owner", OWNER, RecipientRole::Owner), leo];
        let mut settings =
            NotificationSettings { quiet_hours: quiet("02:00", "04:00"), ..NotificationSettings::default() };
        let rung = |settings: &NotificationSettings, time, forwarded_from| {
            person_to_ring(settings, &people, forwarded_from, at(time)).map(|person| person.name.as_str())
        };
        assert_eq!(rung(&settings, "12:00", None), Some("Owner"));
        assert_eq!(rung(&settings, "12:00", Some(OWNER)), None);

        let turns = json!({ "every": "week", "since": "2027-01-01", "at": "08:00" });
        let group = json!({ "id": GroupId::mint(&clock), "name": "Team", "members": [people[1].id], "turns": turns, "pages": [], "words": [] });
        settings.routing.groups.push(serde_json::from_value(group).unwrap());
        for (time, expected) in
            [("12:00", Some("Leo")), ("01:30", Some("Owner")), ("02:30", None), ("03:30", Some("Leo"))]
        {
            assert_eq!(rung(&settings, time, None), expected, "{time}");
        }
        settings.routing.incoming_calls = CallHandling::TakeMessage;
        assert_eq!(rung(&settings, "12:00", None), None);
    }
}
