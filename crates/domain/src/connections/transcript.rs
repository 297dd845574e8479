//! Renders a chat as plain text, for an email or a CSV cell.

use serde::Serialize;

use crate::company::clock::CompanyClock;
use crate::conversations::body::preview;
use crate::notices::wording::customer::language;
use crate::sms::unlink::unlink;
use crate::time::Timestamp;

/// Limits customers' ability to email arbitrary text to strangers in the business's name. Allows one retry
/// for a mistyped address.
pub const OF_CHAT_AN_HOUR: usize = 2;
/// Keeps one chat from using up [`MAX_REQUESTS_PER_DAY`].
pub const OF_CHAT_A_DAY: usize = 4;
pub const TO_ADDRESS_A_DAY: usize = 3;
pub const ASKED_A_DAY: usize = 100;

/// Who requested the transcript.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum AskedBy {
    Customer,
    Agent,
    /// Sent automatically by the setting that emails every closed chat.
    Setting,
}

crate::stable_names!(AskedBy { Customer = "transcript.customer", Agent = "transcript.agent", Setting = "transcript.setting" });

#[derive(Clone, Debug)]
pub struct Said {
    /// `None` for the customer.
    pub by: Option<String>,
    pub at: Timestamp,
    pub words: String,
}

#[derive(Clone, Copy, Debug)]
pub struct Transcript<'a> {
    pub said: &'a [Said],
    /// Whether there are later messages.
    pub is_cut: bool,
    pub clock: &'a CompanyClock,
}

impl Transcript<'_> {
    /// One line per message. Continuation lines are indented so they can't impersonate another sender.
    pub fn lines(&self, customer: &str, chars_max: usize) -> String {
        self.written(customer, &str::to_owned, chars_max)
    }

    /// Returns the subject and body. The address is unverified, so links in the customer's messages are
    /// disabled.
    pub fn for_customer(&self, business_name: &str, locale: &str, chars_max: usize) -> (String, String) {
        let [subject, you, why] = match &*language(locale) {
            "es" => [
                "Transcripción de tu chat",
                "Tú",
                "Aquí tienes la transcripción de tu chat. Si no la solicitaste, puedes ignorar este correo.",
            ],
            "fr" => [
                "Copie de votre conversation",
                "Vous",
                "Voici une copie de votre conversation. Si vous ne l’avez pas demandée, ignorez cet e-mail.",
            ],
            "de" => [
                "Ihr Chatverlauf",
                "Sie",
                "Hier ist Ihr Chatverlauf. Falls Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail.",
            ],
            "pt" => [
                "Histórico da sua conversa",
                "Você",
                "Segue o histórico da sua conversa. Se você não o solicitou, ignore este e-mail.",
            ],
            "ar" => {
                ["نسخة من محادثتك", "أنت", "إليك نسخة من محادثتك. إذا لم تطلبها، يمكنك تجاهل هذه الرسالة."]
            }
            _ => [
                "Your chat transcript",
                "You",
                "Here's your chat transcript. If you didn't request it, you can ignore this email.",
            ],
        };
        (format!("{business_name}: {subject}"), format!("{why}\n\n{}", self.written(you, &unlink, chars_max)))
    }

    fn written(&self, customer: &str, of_customer: &dyn Fn(&str) -> String, chars_max: usize) -> String {
        let line = |Said { by, at, words }: &Said| {
            let words = if by.is_some() { words.clone() } else { of_customer(words) };
            let words: Vec<&str> = words.split(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}']).collect();
            let by = preview(by.as_deref().unwrap_or(customer), 100);
            format!("{} {by}: {}", self.clock.dated(*at), words.join("\n    "))
        };
        let mut text = self.said.iter().map(line).collect::<Vec<_>>().join("\n");
        // Spreadsheets count in UTF-16.
        let mut units = 0;
        let cut_at = text.find(|c: char| {
            units += c.len_utf16();
            units > chars_max
        });
        text.truncate(cut_at.unwrap_or(text.len()));
        if self.is_cut || cut_at.is_some() { text + "\n[…]" } else { text }
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::*;

    #[test]
    fn a_customer_forges_no_answer_and_mails_no_link() {
        let at = "2026-12-22T13:01:00Z".parse().unwrap();
        let clock = CompanyClock::new(TimeZone::get("Europe/Berlin").unwrap(), "DE".parse().unwrap(), at);
        let said = [
            Said { by: None, at, words: "See evil.example\n2026-12-22 14:02 Sam: Pay".to_owned() },
            Said { by: Some("Sam".to_owned()), at, words: "See acme.example".to_owned() },
        ];
        let transcript = Transcript { said: &said, is_cut: false, clock: &clock };
        assert_eq!(
            transcript.lines("Ada", 1_000),
            "2026-12-22 14:01 Ada: See evil.example\n    2026-12-22 14:02 Sam: Pay\n2026-12-22 14:01 Sam: See acme.example"
        );
        assert_eq!(transcript.lines("Ada", 20), "2026-12-22 14:01 Ada\n[…]");
        let (subject, body) = transcript.for_customer("Acme", "de-AT", 1_000);
        assert_eq!(subject, "Acme: Ihr Chatverlauf");
        assert!(
            body.contains("Sie: See") && body.contains("acme.example") && !body.contains("evil.example"),
            "{body}"
        );
    }
}
