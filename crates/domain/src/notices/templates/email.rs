//! Email templates. Unlike texts, emails are never truncated or transliterated.

use std::fmt;

use super::{ComposeInput, CustomerText};
use crate::sms::disable_links::unlink;
use crate::text::language::language;
use crate::text::line::single_line;

/// `Display` gives the form stored in the log: subject, empty line, body.
pub struct EmailText {
    subject: String,
    body: String,
}

impl EmailText {
    /// Composes a staff notification. As in a text, only our link is clickable.
    pub fn notice(input: &ComposeInput<'_>, opens_chat: bool) -> Self {
        let ComposeInput { customer_name, link, .. } = *input;
        let sanitize = |text| unlink(&single_line(text).collect::<String>());
        let name = customer_name.map(|name| format!("{}{}", input.headline().before_name, sanitize(name)));
        let link = if opens_chat {
            &format!("Open the chat:\n{link}\n\nReply in the chat. The customer won't see email replies.")
        } else {
            link
        };

        let subject = format!("{}{}", input.format_headline(), name.unwrap_or_default());
        let message = input.unlink_preview(&single_line(&input.preview).collect::<String>());
        Self { subject, body: format!("{message}\n\n{link}").trim_start().to_owned() }
    }

    /// Composes an offline reply. It contains nothing the customer wrote, because the address may be a
    /// stranger's.
    pub fn reply(&CustomerText { business_name, replies, locale, link, .. }: &CustomerText<'_>) -> Self {
        let [subject, reply_prompt, email_replies, unsubscribe] = match &*language(locale) {
            "es" => [
                "Respondimos a tu mensaje",
                "Responde en el chat:",
                "Si respondes a este correo, tu mensaje irá a nuestro buzón y no al chat.",
                "Si recibiste este correo por error o quieres darte de baja, usa el enlace de arriba.",
            ],
            "fr" => [
                "Réponse à votre message",
                "Répondez dans le chat :",
                "Si vous répondez à cet e-mail, votre message ira dans notre boîte mail, pas dans le chat.",
                "Pour vous désabonner ou signaler une erreur de destinataire, utilisez le lien ci-dessus.",
            ],
            "de" => [
                "Antwort auf Ihre Nachricht",
                "Im Chat antworten:",
                "Antworten auf diese E-Mail gehen an unser Postfach, nicht in den Chat.",
                "Über den Link oben können Sie diese E-Mails abbestellen oder eine falsche Adresse melden.",
            ],
            "pt" => [
                "Respondemos à sua mensagem",
                "Responda no chat:",
                "Se você responder a este e-mail, a mensagem irá para nossa caixa de entrada, não para o chat.",
                "Se você recebeu este e-mail por engano ou quer se descadastrar, use o link acima.",
            ],
            "ar" => [
                "رد على رسالتك",
                "للرد في المحادثة:",
                "الرد على هذه الرسالة يذهب إلى بريدنا الإلكتروني وليس إلى المحادثة.",
                "إذا وصلتك هذه الرسالة بالخطأ أو أردت إلغاء الاشتراك، فاستخدم الرابط أعلاه.",
            ],
            _ => [
                "We replied to your message",
                "Reply in the chat:",
                "Replies to this email go to our email inbox, not to the chat.",
                "If you got this email by mistake or want to unsubscribe, use the link above.",
            ],
        };

        Self {
            subject: format!("{business_name}: {subject}"),
            body: format!("{replies}\n\n{reply_prompt}\n{link}?by=mail\n\n{email_replies}\n{unsubscribe}"),
        }
    }

    /// Splits the `Display` form into subject and body.
    pub fn parts(displayed: &str) -> (&str, &str) {
        displayed.split_once("\n\n").unwrap_or((displayed, ""))
    }
}

impl fmt::Display for EmailText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n\n{}", self.subject, self.body)
    }
}
