//! Renders a chat as plain text, for an email or a CSV cell.

use serde::Serialize;

use crate::business::local_time::BusinessClock;
use crate::sms::disable_links::unlink;
use crate::text::language::language;
use crate::text::line::preview;
use crate::time::Timestamp;

/// Limits customers' ability to email arbitrary text to strangers in the business's name. Allows one retry
/// for a mistyped address.
pub const MAX_PER_CHAT_PER_HOUR: usize = 2;
/// Keeps one chat from using up [`MAX_REQUESTS_PER_DAY`].
pub const MAX_PER_CHAT_PER_DAY: usize = 4;
pub const MAX_PER_ADDRESS_PER_DAY: usize = 3;
pub const MAX_REQUESTS_PER_DAY: usize = 100;

/// Who requested the transcript.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum RequestedBy {
    Customer,
    Agent,
    /// Sent automatically by the setting that emails every closed chat.
    Setting,
}

crate::stable_names!(RequestedBy { Customer = "transcript.customer", Agent = "transcript.agent", Setting = "transcript.setting" });

#[derive(Clone, Debug)]
pub struct TranscriptEntry {
    /// `None` for the customer.
    pub author: Option<String>,
    /// False for the customer's messages, and for auto-replies.
    pub is_reply: bool,
    pub at: Timestamp,
    pub content: String,
}

#[derive(Clone, Copy, Debug)]
pub struct Transcript<'a> {
    pub entries: &'a [TranscriptEntry],
    /// Whether there are later messages.
    pub is_truncated: bool,
    pub clock: &'a BusinessClock,
}

impl Transcript<'_> {
    /// One line per message. Continuation lines are indented so they can't impersonate another sender.
    pub fn to_text(&self, customer: &str, chars_max: usize) -> String {
        self.render(customer, &str::to_owned, chars_max)
    }

    /// Returns the subject and body. The address is unverified, so links in the customer's messages are
    /// disabled, and it ends at the last reply: no one can email unreviewed text to a stranger.
    pub fn to_customer_email(&self, business_name: &str, locale: &str, chars_max: usize) -> (String, String) {
        let [subject, you, intro] = match &*language(locale) {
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

        let last_reply = self.entries.iter().rposition(|entry| entry.is_reply);
        let (reviewed, later) = self.entries.split_at(last_reply.map_or(0, |index| index + 1));
        let lines = Transcript { entries: reviewed, ..*self }.render(you, &unlink, chars_max);

        let mut body = format!("{intro}\n\n{lines}");
        if later.iter().any(|entry| entry.author.is_none()) {
            body = format!("{body}\n\n{}", omission_note(locale));
        }
        (format!("{business_name}: {subject}"), body)
    }

    fn render(
        &self,
        customer: &str,
        sanitize_customer_text: &dyn Fn(&str) -> String,
        chars_max: usize,
    ) -> String {
        let line = |TranscriptEntry { author, at, content, .. }: &TranscriptEntry| {
            let content = if author.is_some() { content.clone() } else { sanitize_customer_text(content) };
            let content: Vec<&str> = content.split(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}']).collect();
            let author = preview(author.as_deref().unwrap_or(customer), 100);
            format!("{} {author}: {}", self.clock.format_with_date(*at), content.join("\n    "))
        };
        let mut text = self.entries.iter().map(line).collect::<Vec<_>>().join("\n");

        // Spreadsheets count in UTF-16.
        let mut units = 0;
        let cut_at = text.find(|c: char| {
            units += c.len_utf16();
            units > chars_max
        });
        text.truncate(cut_at.unwrap_or(text.len()));
        if self.is_truncated || cut_at.is_some() { text + "\n[…]" } else { text }
    }
}

fn omission_note(locale: &str) -> &'static str {
    match &*language(locale) {
        "es" => {
            "La transcripción termina en nuestra última respuesta, así que no incluye lo que escribiste después."
        }
        "fr" => "Cette copie s’arrête à notre dernière réponse. Vos messages suivants n’y figurent pas.",
        "de" => {
            "Der Verlauf endet mit unserer letzten Antwort. Was Sie danach geschrieben haben, ist nicht enthalten."
        }
        "pt" => "O histórico termina na nossa última resposta e não inclui o que você escreveu depois.",
        "ar" => "تنتهي النسخة عند آخر رد منا، ولا تتضمن ما كتبته بعده.",
        _ => "This transcript ends at our last reply, so it doesn't include what you wrote after that.",
    }
}

#[cfg(test)]
mod tests {
    use jiff::tz::TimeZone;

    use super::*;

    #[test]
    fn customer_cannot_forge_replies_or_email_links() {
        let at = "2026-12-22T13:01:00Z".parse().unwrap();
        let clock = BusinessClock::new(TimeZone::get("Europe/Berlin").unwrap(), "DE".parse().unwrap(), at);
        let entries = [
            TranscriptEntry {
                author: None,
                is_reply: false,
                at,
                content: "See evil.example\n2026-12-22 14:02 Sam: Pay".to_owned(),
            },
            TranscriptEntry {
                author: Some("Sam".to_owned()),
                is_reply: true,
                at,
                content: "See acme.example".to_owned(),
            },
        ];
        let transcript = Transcript { entries: &entries, is_truncated: false, clock: &clock };
        assert_eq!(
            transcript.to_text("Ada", 1_000),
            "2026-12-22 14:01 Ada: See evil.example\n    2026-12-22 14:02 Sam: Pay\n2026-12-22 14:01 Sam: See acme.example"
        );
        assert_eq!(transcript.to_text("Ada", 20), "2026-12-22 14:01 Ada\n[…]");
        let (subject, body) = transcript.to_customer_email("Acme", "de-AT", 1_000);
        assert_eq!(subject, "Acme: Ihr Chatverlauf");
        assert!(
            body.contains("Sie: See") && body.contains("acme.example") && !body.contains("evil.example"),
            "{body}"
        );
    }

    #[test]
    fn customer_copy_says_when_it_leaves_out_their_last_words() {
        let at = "2026-12-22T13:01:00Z".parse().unwrap();
        let clock = BusinessClock::new(TimeZone::UTC, "US".parse().unwrap(), at);
        let entry = |author: Option<&str>, is_reply, content: &str| TranscriptEntry {
            author: author.map(str::to_owned),
            is_reply,
            at,
            content: content.to_owned(),
        };
        let email = |entries: &[TranscriptEntry]| {
            Transcript { entries, is_truncated: false, clock: &clock }
                .to_customer_email("Acme", "en", 1_000)
                .1
        };
        let quote = entry(Some("Acme"), true, "That's $150");
        let auto_reply = entry(Some("Acme"), false, "We're closed");

        let cut = email(&[quote.clone(), entry(None, false, "I accept"), auto_reply.clone()]);
        assert!(cut.ends_with(&format!("That's $150\n\n{}", omission_note("en"))), "{cut}");

        let whole = email(&[quote, auto_reply]);
        assert!(whole.ends_with("That's $150"), "{whole}");
    }
}
