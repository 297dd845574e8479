//! Replies to STOP, START and HELP. Twilio replies itself, except for a short code without a Messaging Service.

use deskbell_domain::notices::wording;
use deskbell_store::model::inbound_sms::{SmsWish, TakenIn};
use deskbell_twilio::callback::InboundMessage;

/// Whether Twilio leaves the reply to us.
pub(super) fn is_ours(message: &InboundMessage) -> bool {
    message.messaging_service_sid.is_none() && !message.to.starts_with('+')
}

pub(super) fn words(wish: SmsWish, taken_in: TakenIn) -> Option<&'static str> {
    match wish {
        SmsWish::Stop => Some("You won't get any more texts. Reply START to resume."),
        SmsWish::Yes if taken_in != TakenIn::Heeded => None,
        SmsWish::Start | SmsWish::Yes => Some("Texts resumed. Reply STOP to opt out."),
        SmsWish::Help => {
            Some("We send texts about customer chats. Reply STOP to opt out or START to resume.")
        }
    }
}

/// Prefixes the business name, as in all our texts.
pub(super) fn text(company: &str, words: &str) -> String {
    let [name, _] = wording::as_sent(company);
    if name.is_empty() { words.to_owned() } else { format!("{name}: {words}") }
}

pub(super) fn twiml(text: Option<&str>) -> String {
    let message = text.map(|text| format!("<Message>{}</Message>", escape(text))).unwrap_or_default();
    format!(r#"<?xml version="1.0" encoding="UTF-8"?><Response>{message}</Response>"#)
}

fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sent_to(to: &str, service: Option<&str>) -> InboundMessage {
        let fields = [("MessageSid", "SM1"), ("From", "+14155552671"), ("To", to)];
        let fields = fields.into_iter().chain(service.map(|sid| ("MessagingServiceSid", sid)));
        let form: Vec<_> = fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        InboundMessage::parse(&form).unwrap()
    }

    #[test]
    fn only_a_short_code_of_its_own_is_left_to_us() {
        assert!(is_ours(&sent_to("33733", None)));
        assert!(!is_ours(&sent_to("33733", Some("MG1"))) && !is_ours(&sent_to("+15005550006", None)));
    }

    #[test]
    fn the_company_is_named_whatever_its_name_has_in_it() {
        let stopped = words(SmsWish::Stop, TakenIn::Heeded).unwrap();
        let answer = twiml(Some(&text("Tom & <Jerry>", stopped)));
        assert!(
            answer.contains("<Message>Tom &amp; &lt;Jerry&gt;: You won't get any more texts"),
            "{answer}"
        );
        assert_eq!(text("", stopped), stopped);
        assert!(twiml(None).ends_with("<Response></Response>"));
    }

    #[test]
    fn yes_is_an_answer_unless_texts_were_stopped() {
        assert_eq!(words(SmsWish::Yes, TakenIn::Kept), None);
        assert_eq!(words(SmsWish::Yes, TakenIn::Heeded), words(SmsWish::Start, TakenIn::Nothing));
    }
}
