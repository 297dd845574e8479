//! The text that brings an answer to a customer: `Miller Plumbing: Tomorrow at ten. Answer here: https://chat.example/c/…`
//!
//! It never contains anything the customer wrote, because the number may be a stranger's.

use super::{SmsText, shorten};
use crate::sms::gsm7;
use crate::sms::segments::Encoding;
use crate::sms::transliterate::faithful;

const SEGMENTS_MAX: u32 = 3;

pub(crate) fn language(locale: &str) -> String {
    locale.split('-').next().unwrap_or(locale).to_ascii_lowercase()
}

/// The fixed wording, in one of the widget's languages.
struct Words {
    answer_here: &'static str,
    answer_this: &'static str,
    all_of_it: &'static str,
    stop: &'static str,
}

impl Words {
    /// Wording in Latin script stays within GSM-7.
    fn of(locale: &str) -> Self {
        let [answer_here, answer_this, all_of_it, stop] = match &*language(locale) {
            "es" => {
                ["Responde en:", "Responde a este SMS o en:", "Texto completo:", "STOP para darte de baja."]
            }
            "fr" => [
                "Répondez ici :",
                "Répondez à ce SMS ou ici :",
                "La suite :",
                "STOP pour ne plus en recevoir.",
            ],
            "de" => {
                ["Hier antworten:", "Antwort per SMS oder hier:", "Ganzer Text:", "STOP beendet die SMS."]
            }
            "pt" => ["Responda aqui:", "Responda a este SMS ou aqui:", "Texto completo:", "STOP para sair."],
            "ar" => ["للرد:", "رد برسالة أو هنا:", "النص كاملا:", "للإيقاف أرسل STOP"],
            _ => ["Answer here:", "Answer this text, or here:", "All of it:", "STOP ends texts."],
        };
        Self { answer_here, answer_this, all_of_it, stop }
    }
}

#[derive(Clone, Copy)]
pub struct CustomerText<'a> {
    pub business_name: &'a str,
    pub answers: &'a str,
    pub locale: &'a str,
    /// Opens the conversation, and identifies this text in the provider's message list.
    pub link: &'a str,
    /// Whether the sender can receive texts.
    pub can_be_answered: bool,
    /// Whether the customer has reacted to a text before, and so needs no instructions.
    pub is_confirmed: bool,
}

impl CustomerText<'_> {
    /// Three segments at most.
    pub fn compose(&self) -> SmsText {
        let Self { link, can_be_answered, is_confirmed, .. } = *self;
        let words = Words::of(self.locale);
        let (name, answers) = (faithful(self.business_name), faithful(self.answers));
        let stop = if can_be_answered && !is_confirmed { words.stop } else { "" };
        let text =
            |answers: &str, lead: &str| format!("{name}: {answers}\n{}", [lead, link, stop].join(" ").trim());
        let lead = match (can_be_answered, is_confirmed) {
            (false, _) => words.answer_here,
            (true, false) => words.answer_this,
            (true, true) => "",
        };
        let whole = SmsText::new(text(&answers, lead));
        if whole.segments() <= SEGMENTS_MAX {
            return whole;
        }
        let around = text("", words.all_of_it);
        let encoding =
            if gsm7::is_gsm7(&answers) && gsm7::is_gsm7(&around) { Encoding::Gsm7 } else { Encoding::Ucs2 };
        let room =
            (encoding.max_in_segment(SEGMENTS_MAX) * SEGMENTS_MAX).saturating_sub(encoding.cost(&around));
        // Multi-unit characters are not split across segments, so `room` may not be fully usable.
        let mut cut = (0..=room)
            .rev()
            .map(|room| SmsText::new(text(&shorten(encoding, &answers, room), words.all_of_it)));
        cut.find(|text| text.segments() <= SEGMENTS_MAX).unwrap_or_else(|| SmsText::new(around))
    }
}

/// Whether the answers leave room for a typical company name, the fixed wording and the link.
pub fn fits_a_text(answers: &str) -> bool {
    let answers = SmsText::new(faithful(answers));
    answers.segments() <= if gsm7::is_gsm7(answers.body()) { 2 } else { 1 }
}

/// "We have it": the only text to a customer that no person has written.
pub fn receipt(business_name: &str, locale: &str, emergency_phone: Option<&str>) -> String {
    let [received, call] = match &*language(locale) {
        "es" => ["Recibido, te respondemos por SMS.", "¿Es urgente? Llama al"],
        "fr" => ["Message bien arrivé, nous répondons ici.", "Une urgence ? Appelez le"],
        "de" => ["Ist angekommen, wir antworten hier.", "Notfall? Rufen Sie an:"],
        "pt" => ["Recebemos e vamos responder aqui.", "É urgente? Ligue para"],
        "ar" => ["وصلت رسالتك وسنرد هنا.", "للطوارئ اتصل على"],
        _ => ["We have it and answer here.", "Emergency? Call"],
    };
    // In Arabic text the number's digit groups would otherwise be shown in reverse order.
    let mark = if gsm7::is_gsm7(call) { String::new() } else { crate::sms::LEFT_TO_RIGHT.to_string() };
    let emergency =
        emergency_phone.map(|phone| format!("{call} {mark}{}. ", faithful(phone))).unwrap_or_default();
    format!("{}: {received} {emergency}{}", faithful(business_name), Words::of(locale).stop)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const LINK: &str = "https://chat.miller.example/c/Ab3dEf6hIj9lMn2pQr5tUv";
    const FIRST: CustomerText<'_> = CustomerText {
        business_name: "Miller Plumbing",
        answers: "Tomorrow at ten. Can you send a photo?",
        locale: "en-US",
        link: LINK,
        can_be_answered: true,
        is_confirmed: false,
    };

    #[test]
    fn it_offers_only_the_ways_back_that_work() {
        let tail =
            |text: CustomerText<'_>| text.compose().body().lines().last().unwrap().replace(LINK, "LINK");
        assert_eq!(tail(FIRST), "Answer this text, or here: LINK STOP ends texts.");
        assert_eq!(tail(CustomerText { can_be_answered: false, ..FIRST }), "Answer here: LINK");
        assert_eq!(tail(CustomerText { is_confirmed: true, ..FIRST }), "LINK");
        assert_eq!(
            tail(CustomerText { answers: &"word ".repeat(99), ..FIRST }),
            "All of it: LINK STOP ends texts."
        );
        assert_eq!(FIRST.compose().segments(), 1);
    }

    #[test]
    fn latin_languages_are_sent_in_the_cheap_alphabet() {
        for locale in ["en", "es-MX", "fr", "DE", "pt-BR", "fi", ""] {
            let Words { answer_here, answer_this, all_of_it, stop } = Words::of(locale);
            assert!(gsm7::is_gsm7(&[answer_here, answer_this, all_of_it, stop].concat()), "{locale}");
            assert_eq!(
                SmsText::new(receipt("Miller Plumbing", locale, Some("(415) 555-0100"))).segments(),
                1,
                "{locale}"
            );
        }
        let text = CustomerText { answers: "I’m there – mañana, sí", ..FIRST }.compose();
        assert!(text.body().contains("I'm there - mañana, si"), "{}", text.body());
    }

    #[test]
    fn signs_and_addresses_arrive_as_they_were_written() {
        for answers in [
            "1½ hours",
            "Monday ✅ Tuesday ❌",
            "👍",
            "Pay at https://pay.example/7",
            "One\nTwo",
            "سنأتي غدا",
        ] {
            assert!(CustomerText { answers, ..FIRST }.compose().body().contains(answers), "{answers}");
        }
    }

    proptest! {
        #[test]
        fn it_keeps_its_link_within_three_segments(answers in "\\PC{1,600}|[a-z€ ]{1,600}", locale in "en|ar|fr") {
            let text = CustomerText { answers: &answers, locale: &locale, ..FIRST }.compose();
            prop_assert!(text.segments() <= 3 && text.body().contains(LINK));
        }
    }
}
