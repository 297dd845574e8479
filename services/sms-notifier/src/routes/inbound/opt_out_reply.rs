//! Replies to STOP, START and HELP. Twilio replies itself, except for a short code without a Messaging Service.

use deskbell_domain::sms::sent_forms;
use deskbell_store::model::inbound_sms::{InboundSmsOutcome, SmsKeyword};
use deskbell_twilio::callback::InboundMessage;
use deskbell_twilio::twiml::escape;

/// Whether Twilio leaves the reply to us.
pub(super) fn is_required(message: &InboundMessage) -> bool {
    message.messaging_service_sid.is_none() && !message.to.starts_with('+')
}

pub(super) fn for_keyword(keyword: SmsKeyword, outcome: InboundSmsOutcome) -> Option<&'static str> {
    match keyword {
        SmsKeyword::Stop => Some("You won't get any more texts. Reply START to resume."),
        SmsKeyword::Yes if outcome != InboundSmsOutcome::KeywordApplied => None,
        SmsKeyword::Start | SmsKeyword::Yes => Some("Texts resumed. Reply STOP to opt out."),
        SmsKeyword::Help => {
            Some("We send texts about customer chats. Reply STOP to opt out or START to resume.")
        }
    }
}

/// Prefixes the business name, as in all our texts.
pub(super) fn with_business_name(business_name: &str, body: &str) -> String {
    let [name, _] = sent_forms(business_name);
    if name.is_empty() { body.to_owned() } else { format!("{name}: {body}") }
}

pub(super) fn twiml(text: Option<&str>) -> String {
    let message = text.map_or_default(|text| format!("<Message>{}</Message>", escape(text)));
    format!(r#"<?xml version="1.0" encoding="UTF-8"?><Response>{message}</Response>"#)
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
    fn reply_is_required_only_for_standalone_short_code() {
        assert!(is_required(&sent_to("33733", None)));
        assert!(!is_required(&sent_to("33733", Some("MG1"))) && !is_required(&sent_to("+15005550006", None)));
    }

    #[test]
    fn business_name_is_prefixed_and_escaped() {
        let stopped = for_keyword(SmsKeyword::Stop, InboundSmsOutcome::KeywordApplied).unwrap();
        let response = twiml(Some(&with_business_name("Tom & <Jerry>", stopped)));
        assert!(
            response.contains("<Message>Tom &amp; &lt;Jerry&gt;: You won't get any more texts"),
            "{response}"
        );
        assert_eq!(with_business_name("", stopped), stopped);
        assert!(twiml(None).ends_with("<Response></Response>"));
    }

    #[test]
    fn yes_is_confirmed_only_after_opt_out() {
        assert_eq!(for_keyword(SmsKeyword::Yes, InboundSmsOutcome::Stored), None);
        assert_eq!(
            for_keyword(SmsKeyword::Yes, InboundSmsOutcome::KeywordApplied),
            for_keyword(SmsKeyword::Start, InboundSmsOutcome::Ignored)
        );
    }
}
