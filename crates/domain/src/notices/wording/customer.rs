//! Composes an offline reply: `Miller Plumbing: Tomorrow at ten. Reply at https://chat.example/c/…`
//!
//! It never contains anything the customer wrote, because the number may be a stranger's.

use unicode_segmentation::UnicodeSegmentation as _;

use super::{ELLIPSIS, SmsText};
use crate::sms::gsm7;
use crate::sms::transliterate::faithful;

/// Replies up to this length are texted whole in any script. Even in emoji, that's within the provider's limit.
pub const REPLY_CHARS_MAX: usize = 400;

pub(crate) fn language(locale: &str) -> String {
    locale.split('-').next().unwrap_or(locale).to_ascii_lowercase()
}

/// Template strings in one of the widget's languages.
struct Words {
    answer_here: &'static str,
    answer_this: &'static str,
    all_of_it: &'static str,
    stop: &'static str,
}

impl Words {
    /// Latin-script strings must stay within GSM-7.
    fn of(locale: &str) -> Self {
        let [answer_here, answer_this, all_of_it, stop] = match &*language(locale) {
            "es" => ["Responde en:", "Responde por SMS o en:", "Texto completo:", "STOP para darte de baja."],
            "fr" => {
                ["Répondez ici :", "Répondez par SMS ou sur", "Lire la suite :", "STOP pour vous désabonner."]
            }
            "de" => ["Hier antworten:", "Per SMS oder hier antworten:", "Weiterlesen:", "Abmelden mit STOP."],
            "pt" => ["Responda aqui:", "Responda por SMS ou em", "Texto completo:", "Envie STOP para sair."],
            "ar" => ["للرد:", "رد برسالة أو هنا:", "النص الكامل:", "للإيقاف أرسل STOP"],
            _ => ["Reply at", "Reply by text or at", "Read more:", "Reply STOP to opt out."],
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
    /// Whether the customer has responded to a text before, so instructions can be omitted.
    pub is_confirmed: bool,
}

impl CustomerText<'_> {
    pub fn compose(&self) -> SmsText {
        let Self { link, can_be_answered, is_confirmed, .. } = *self;
        let words = Words::of(self.locale);
        let name = faithful(self.business_name);
        let stop = if can_be_answered && !is_confirmed { words.stop } else { "" };
        let text =
            |answers: &str, lead: &str| format!("{name}: {answers}\n{}", [lead, link, stop].join(" ").trim());
        let lead = match (can_be_answered, is_confirmed) {
            (false, _) => words.answer_here,
            (true, false) => words.answer_this,
            (true, true) => "",
        };
        let Some((limit, _)) = self.answers.char_indices().nth(REPLY_CHARS_MAX) else {
            return SmsText::new(text(&faithful(self.answers), lead));
        };
        // Half a price or an address would mislead, so the cut falls between words.
        let bounds = self.answers.split_word_bound_indices().map(|(at, _)| at);
        let end = bounds.take_while(|at| *at <= limit).last().filter(|at| *at > limit / 2).unwrap_or(limit);
        SmsText::new(text(&(faithful(self.answers[..end].trim_end()) + ELLIPSIS), words.all_of_it))
    }
}

pub fn fits_a_text(answers: &str) -> bool {
    answers.chars().count() <= REPLY_CHARS_MAX
}

pub fn safety_text(business_name: &str, locale: &str, advice: &str) -> String {
    format!("{}: {} {}", faithful(business_name), faithful(advice), Words::of(locale).stop)
}

/// Acknowledges a customer's first text.
pub fn receipt(business_name: &str, locale: &str, emergency_phone: Option<&str>) -> String {
    let [received, call] = match &*language(locale) {
        "es" => ["¡Gracias! Responderemos por SMS.", "¿Es urgente? Llama al"],
        "fr" => ["Merci ! Nous vous répondrons par SMS.", "Une urgence ? Appelez le"],
        "de" => ["Danke! Wir melden uns per SMS.", "Notfall? Rufen Sie an:"],
        "pt" => ["Obrigado! Responderemos por SMS.", "É urgente? Ligue para"],
        "ar" => ["شكرًا! سنرد برسالة نصية.", "للطوارئ اتصل على"],
        _ => ["Thanks! We'll text you back.", "Emergency? Call"],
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
        assert_eq!(tail(FIRST), "Reply by text or at LINK Reply STOP to opt out.");
        assert_eq!(tail(CustomerText { can_be_answered: false, ..FIRST }), "Reply at LINK");
        assert_eq!(tail(CustomerText { is_confirmed: true, ..FIRST }), "LINK");
        assert_eq!(
            tail(CustomerText { answers: &"word ".repeat(99), ..FIRST }),
            "Read more: LINK Reply STOP to opt out."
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

    #[test]
    fn ordinary_replies_arrive_whole_in_any_script() {
        for letter in ["a", "水", "غ", "👍"] {
            let answers = &format!("👍{} $90", letter.repeat(315));
            assert!(CustomerText { answers, ..FIRST }.compose().body().contains(answers), "{letter}");
        }
    }

    proptest! {
        #[test]
        fn it_keeps_its_link_within_the_providers_limit(answers in "\\PC{1,600}|[a-z€ ]{1,600}", locale in "en|ar|fr") {
            let text = CustomerText { answers: &answers, locale: &locale, ..FIRST }.compose();
            prop_assert!(text.body().encode_utf16().count() <= 1_600 && text.body().contains(LINK));
        }
    }
}
