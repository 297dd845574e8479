//! The mail version of a text: nothing is truncated or transliterated.

use std::fmt;

use super::customer::language;
use super::{ComposeInput, CustomerText};
use crate::conversations::body::single_line;
use crate::sms::unlink::unlink;

/// `Display` gives the form stored in the log: subject, empty line, body.
pub struct MailText {
    subject: String,
    body: String,
}

impl MailText {
    /// To a recipient. As in a text, only our link can be clicked.
    pub fn notice(input: &ComposeInput<'_>, opens_chat: bool) -> Self {
        let ComposeInput { customer_name, preview, link, .. } = *input;
        let plain = |text| unlink(&single_line(text).collect::<String>());
        let name = customer_name.map(|name| format!("{}{}", input.headline().before_name, plain(name)));
        let link = if opens_chat {
            &format!(
                "Open the chat:\n{link}\n\nAnswer there: a reply to this mail does not reach the customer."
            )
        } else {
            link
        };
        Self {
            subject: format!("{}{}", input.first_words(), name.unwrap_or_default()),
            body: format!("{}\n\n{link}", plain(preview)).trim_start().to_owned(),
        }
    }

    /// To a customer. Contains nothing they wrote, because the address may be a stranger's.
    pub fn answer(&CustomerText { business_name, answers, locale, link, .. }: &CustomerText<'_>) -> Self {
        let [subject, answer_here, no_more] = match &*language(locale) {
            "es" => [
                "respuesta a tu pregunta",
                "Responde en el chat:",
                "¿No es para ti o no quieres más correos? Indícalo en el mismo enlace.",
            ],
            "fr" => [
                "réponse à votre question",
                "Répondez dans le chat :",
                "Pas pour vous ? Le même lien permet de ne plus recevoir d’e-mails.",
            ],
            "de" => [
                "Antwort auf Ihre Frage",
                "Im Chat antworten:",
                "Nicht für Sie, oder keine E-Mails mehr? Das geht über denselben Link.",
            ],
            "pt" => [
                "resposta à sua pergunta",
                "Responda no chat:",
                "Não é para você, ou não quer mais e-mails? Avise pelo mesmo link.",
            ],
            "ar" => {
                ["رد على سؤالك", "للرد في المحادثة:", "ليست لك أو لا تريد رسائل أخرى؟ أخبرنا عبر الرابط نفسه."]
            }
            _ => [
                "answer to your question",
                "Answer in the chat:",
                "Not for you, or no more emails? Say so at the same link.",
            ],
        };
        Self {
            subject: format!("{business_name}: {subject}"),
            body: format!("{answers}\n\n{answer_here}\n{link}?by=mail\n\n{no_more}"),
        }
    }

    /// Splits the `Display` form into subject and body.
    pub fn parts(displayed: &str) -> (&str, &str) {
        displayed.split_once("\n\n").unwrap_or((displayed, ""))
    }
}

impl fmt::Display for MailText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n\n{}", self.subject, self.body)
    }
}
