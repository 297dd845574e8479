//! Composes an offline reply: `Miller Plumbing: Tomorrow at ten. Reply at https://chat.example/c/…`
//!
//! It never contains anything the customer wrote, because the number may be a stranger's.

use unicode_segmentation::UnicodeSegmentation as _;

use super::{ELLIPSIS, SmsText};
use crate::sms::gsm7;
use crate::sms::transliterate::normalize_keeping_symbols;
use crate::text::language::language;
use crate::urgency::can_wait::CorrectionOffer;
use crate::urgency::offer::offer_sentence;

/// Replies up to this length are texted whole in any script. Even in emoji, that's within the provider's limit.
pub const REPLY_CHARS_MAX: usize = 400;

/// Template strings in one of the widget's languages.
struct Strings {
    reply_at: &'static str,
    reply_by_text: &'static str,
    read_more: &'static str,
    stop: &'static str,
}

impl Strings {
    /// Latin-script strings must stay within GSM-7.
    fn for_locale(locale: &str) -> Self {
        let [reply_at, reply_by_text, read_more, stop] = match &*language(locale) {
            "es" => ["Responde en:", "Responde por SMS o en:", "Texto completo:", "STOP para darte de baja."],
            "fr" => {
                ["Répondez ici :", "Répondez par SMS ou sur", "Lire la suite :", "STOP pour vous désabonner."]
            }
            "de" => ["Hier antworten:", "Per SMS oder hier antworten:", "Weiterlesen:", "Abmelden mit STOP."],
            "pt" => ["Responda aqui:", "Responda por SMS ou em", "Texto completo:", "Envie STOP para sair."],
            "ar" => ["للرد:", "رد برسالة أو هنا:", "النص الكامل:", "للإيقاف أرسل STOP"],
            _ => ["Reply at", "Reply by text or at", "Read more:", "Reply STOP to opt out."],
        };
        Self { reply_at, reply_by_text, read_more, stop }
    }
}

#[derive(Clone, Copy)]
pub struct CustomerText<'a> {
    pub business_name: &'a str,
    pub replies: &'a str,
    pub locale: &'a str,
    /// Opens the conversation, and identifies this text in the provider's message list.
    pub link: &'a str,
    /// Whether the sender can receive texts.
    pub accepts_replies: bool,
    /// Whether the customer has responded to a text before, so instructions can be omitted.
    pub is_confirmed: bool,
}

impl CustomerText<'_> {
    pub fn compose(&self) -> SmsText {
        let Self { link, accepts_replies, is_confirmed, .. } = *self;
        let strings = Strings::for_locale(self.locale);
        let name = normalize_keeping_symbols(self.business_name);
        let stop = if accepts_replies && !is_confirmed { strings.stop } else { "" };
        let text =
            |replies: &str, lead: &str| format!("{name}: {replies}\n{}", [lead, link, stop].join(" ").trim());

        let lead = match (accepts_replies, is_confirmed) {
            (false, _) => strings.reply_at,
            (true, false) => strings.reply_by_text,
            (true, true) => "",
        };

        let Some((limit, _)) = self.replies.char_indices().nth(REPLY_CHARS_MAX) else {
            return SmsText::new(text(&normalize_keeping_symbols(self.replies), lead));
        };
        SmsText::new(text(&shorten(self.replies, limit), strings.read_more))
    }
}

/// Half a price or link would mislead, so the cut falls at whitespace if there's any within `limit` bytes.
fn shorten(replies: &str, limit: usize) -> String {
    let bounds = || replies.grapheme_indices(true).skip(1).take_while(|(at, _)| *at <= limit);
    let last_space = bounds().filter(|(_, next)| next.starts_with(char::is_whitespace)).last();
    let end = last_space.or_else(|| bounds().last()).map_or(limit, |(at, _)| at);
    let start = normalize_keeping_symbols(replies[..end].trim_end());

    // A phone could take the dots for part of a link.
    let ends_with_link = start.split_whitespace().next_back().is_some_and(|word| word.contains('/'));
    if ends_with_link { format!("{start} {ELLIPSIS}") } else { start + ELLIPSIS }
}

pub fn fits_in_text(replies: &str) -> bool {
    replies.chars().count() <= REPLY_CHARS_MAX
}

/// Leaves out the business's emergency number, which would compete with the fire department's.
pub fn safety_text(
    business_name: &str,
    locale: &str,
    advice: &str,
    is_alerting: bool,
    offers_later: bool,
) -> String {
    let advice = normalize_keeping_symbols(advice);
    let mut sentences = vec![&*advice];
    if is_alerting {
        sentences.push(alerting_sentence(locale));
    }
    if offers_later {
        sentences.push(later_sentence(locale, CorrectionOffer::IfNoDanger));
    }

    automatic_text(business_name, locale, &sentences.join(" "), None)
}

/// Tells a customer that a file they texted didn't reach the team.
pub fn file_refusal(business_name: &str, locale: &str, emergency_phone: Option<&str>) -> String {
    let refusal = match &*language(locale) {
        "es" => "No pudimos abrir un archivo que enviaste. Cuéntanos por SMS qué contiene.",
        "fr" => "Nous n'avons pas pu ouvrir un de vos fichiers. Décrivez-le par SMS.",
        "de" => "Wir konnten eine Ihrer Dateien nicht öffnen. Bitte beschreiben Sie sie per SMS.",
        "pt" => "Falha ao abrir um dos seus arquivos. Descreva-o por SMS.",
        "ar" => "تعذر فتح أحد ملفاتك. يرجى وصفه برسالة نصية.",
        _ => "We couldn't open a file you sent. Please describe it in a text.",
    };
    automatic_text(business_name, locale, refusal, emergency_phone)
}

/// Confirms an opt-out in the customer's own words, which may not have been meant as one.
pub fn opt_out_confirmation(business_name: &str, locale: &str) -> String {
    let confirmation = match &*language(locale) {
        "es" => "Ya no te enviaremos SMS. Responde START para volver a recibirlos.",
        "fr" => "Vous ne recevrez plus nos SMS. Répondez START pour les réactiver.",
        "de" => "Sie erhalten keine SMS mehr von uns. Mit START melden Sie sich wieder an.",
        "pt" => "Vamos parar de enviar SMS. Responda START para voltar a receber.",
        "ar" => "لن نرسل لك رسائل أخرى. أرسل START لاستئنافها.",
        _ => "We won't text you again. Reply START to resume texts.",
    };
    format!("{}: {confirmation}", normalize_keeping_symbols(business_name))
}

/// Acknowledges a customer's first text.
pub fn receipt(
    business_name: &str,
    locale: &str,
    emergency_phone: Option<&str>,
    offers_urgent: bool,
) -> String {
    let received = match &*language(locale) {
        "es" => "¡Gracias! Responderemos por SMS.",
        "fr" => "Merci ! Nous vous répondrons par SMS.",
        "de" => "Danke! Wir melden uns per SMS.",
        "pt" => "Obrigado! Responderemos por SMS.",
        "ar" => "شكرًا! سنرد برسالة نصية.",
        _ => "Thanks! We'll text you back.",
    };
    automatic_text(business_name, locale, &with_offer(received, locale, offers_urgent), emergency_phone)
}

/// Acknowledges an emergency.
pub fn urgent_receipt(
    business_name: &str,
    locale: &str,
    emergency_phone: Option<&str>,
    correction: Option<CorrectionOffer>,
) -> String {
    let mut sentences = vec![alerting_sentence(locale)];
    sentences.extend(correction.map(|offer| later_sentence(locale, offer)));

    automatic_text(business_name, locale, &sentences.join(" "), emergency_phone)
}

/// Like STOP, LATER is the same in every language.
fn later_sentence(locale: &str, offer: CorrectionOffer) -> &'static str {
    match offer {
        CorrectionOffer::IfItCanWait => match &*language(locale) {
            "es" => "Responde LATER si puede esperar.",
            "fr" => "Répondez LATER si cela peut attendre.",
            "de" => "Antworten Sie LATER, wenn es warten kann.",
            "pt" => "Responda LATER se puder esperar.",
            "ar" => "أرسل LATER إذا كان الأمر يحتمل الانتظار.",
            _ => "Reply LATER if it can wait.",
        },
        CorrectionOffer::IfNoDanger => match &*language(locale) {
            "es" => "Si entendimos mal y no hay peligro, responde LATER.",
            "fr" => "Si nous avons mal compris et qu'il n'y a aucun danger, répondez LATER.",
            "de" => "Falls wir Sie falsch verstanden haben und keine Gefahr besteht, antworten Sie LATER.",
            "pt" => "Se entendemos mal e ninguém corre perigo, responda LATER.",
            "ar" => "إذا أسأنا الفهم ولا يوجد أي خطر، أرسل LATER.",
            _ => "If we misunderstood and there's no danger, reply LATER.",
        },
    }
}

/// Confirms a customer's LATER, and says how to undo it.
pub fn later_confirmation(
    business_name: &str,
    locale: &str,
    emergency_phone: Option<&str>,
    offers_urgent: bool,
) -> String {
    let confirmation = match &*language(locale) {
        "es" => "De acuerdo, responderemos luego.",
        "fr" => "Entendu, nous répondrons plus tard.",
        "de" => "In Ordnung, wir melden uns später.",
        "pt" => "Certo, responderemos mais tarde.",
        "ar" => "حسنًا، سنرد لاحقًا.",
        _ => "OK, we'll get back to you later.",
    };
    automatic_text(business_name, locale, &with_offer(confirmation, locale, offers_urgent), emergency_phone)
}

fn alerting_sentence(locale: &str) -> &'static str {
    match &*language(locale) {
        "es" => "Estamos avisando al equipo.",
        "fr" => "Nous alertons notre équipe.",
        "de" => "Wir alarmieren unser Team.",
        "pt" => "Estamos avisando a equipe.",
        "ar" => "نبلغ فريقنا الآن.",
        _ => "We're alerting our team now.",
    }
}

/// Tells a waiting customer what to do in an emergency.
pub fn urgent_offer(
    business_name: &str,
    locale: &str,
    emergency_phone: Option<&str>,
    offers_urgent: bool,
) -> String {
    let delay = match &*language(locale) {
        "es" => "Podemos tardar en responder.",
        "fr" => "Notre réponse peut tarder.",
        "de" => "Unsere Antwort kann etwas dauern.",
        "pt" => "Podemos demorar a responder.",
        "ar" => "قد يتأخر ردنا.",
        _ => "It may take us a while to reply.",
    };
    automatic_text(business_name, locale, &with_offer(delay, locale, offers_urgent), emergency_phone)
}

fn with_offer(message: &str, locale: &str, offers_urgent: bool) -> String {
    if offers_urgent { format!("{message} {}", offer_sentence(locale)) } else { message.to_owned() }
}

fn automatic_text(business_name: &str, locale: &str, message: &str, emergency_phone: Option<&str>) -> String {
    let call = match &*language(locale) {
        "es" => "¿Es urgente? Llama al",
        "fr" => "Une urgence ? Appelez le",
        "de" => "Notfall? Rufen Sie an:",
        "pt" => "É urgente? Ligue para",
        "ar" => "للطوارئ اتصل على",
        _ => "Emergency? Call",
    };

    // In Arabic text the number's digit groups would otherwise be shown in reverse order.
    let mark = if gsm7::is_gsm7(call) { String::new() } else { crate::sms::LEFT_TO_RIGHT.to_string() };
    let emergency = emergency_phone
        .map_or_default(|phone| format!("{call} {mark}{}. ", normalize_keeping_symbols(phone)));

    format!(
        "{}: {message} {emergency}{}",
        normalize_keeping_symbols(business_name),
        Strings::for_locale(locale).stop
    )
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const LINK: &str = "https://chat.miller.example/c/Ab3dEf6hIj9lMn2pQr5tUv";
    const FIRST: CustomerText<'_> = CustomerText {
        business_name: "Miller Plumbing",
        replies: "Tomorrow at ten. Can you send a photo?",
        locale: "en-US",
        link: LINK,
        accepts_replies: true,
        is_confirmed: false,
    };

    #[test]
    fn text_offers_only_supported_reply_options() {
        let tail =
            |text: CustomerText<'_>| text.compose().body().lines().last().unwrap().replace(LINK, "LINK");
        assert_eq!(tail(FIRST), "Reply by text or at LINK Reply STOP to opt out.");
        assert_eq!(tail(CustomerText { accepts_replies: false, ..FIRST }), "Reply at LINK");
        assert_eq!(tail(CustomerText { is_confirmed: true, ..FIRST }), "LINK");
        assert_eq!(
            tail(CustomerText { replies: &"word ".repeat(99), ..FIRST }),
            "Read more: LINK Reply STOP to opt out."
        );
        assert_eq!(FIRST.compose().segments(), 1);
    }

    #[test]
    fn latin_locales_use_gsm7() {
        for locale in ["en", "es-MX", "fr", "DE", "pt-BR", "fi", ""] {
            let Strings { reply_at, reply_by_text, read_more, stop } = Strings::for_locale(locale);
            assert!(gsm7::is_gsm7(&[reply_at, reply_by_text, read_more, stop].concat()), "{locale}");
            for correction in [CorrectionOffer::IfItCanWait, CorrectionOffer::IfNoDanger] {
                assert!(gsm7::is_gsm7(later_sentence(locale, correction)), "{locale}");
            }
            for (phone, offers_urgent) in [(Some("(415) 555-0100"), false), (None, true)] {
                let correction = offers_urgent.then_some(CorrectionOffer::IfItCanWait);
                let urgent_receipt = urgent_receipt("Miller Plumbing", locale, phone, correction);
                assert_eq!(SmsText::new(urgent_receipt).segments(), 1, "{locale}");

                for compose in [receipt, urgent_offer, later_confirmation] {
                    assert_eq!(
                        SmsText::new(compose("Miller Plumbing", locale, phone, offers_urgent)).segments(),
                        1,
                        "{locale}"
                    );
                }
            }
        }
        let text = CustomerText { replies: "I’m there – mañana, sí", ..FIRST }.compose();
        assert!(text.body().contains("I'm there - mañana, si"), "{}", text.body());
    }

    #[test]
    fn symbols_and_urls_are_preserved() {
        for replies in [
            "1½ hours",
            "Monday ✅ Tuesday ❌",
            "👍",
            "Pay at https://pay.example/7",
            "One\nTwo",
            "سنأتي غدا",
        ] {
            assert!(CustomerText { replies, ..FIRST }.compose().body().contains(replies), "{replies}");
        }
    }

    #[test]
    fn typical_replies_are_not_truncated_in_any_script() {
        for letter in ["a", "水", "غ", "👍"] {
            let replies = &format!("👍{} $90", letter.repeat(315));
            assert!(CustomerText { replies, ..FIRST }.compose().body().contains(replies), "{letter}");
        }
    }

    #[test]
    fn shortening_never_splits_a_price_or_link() {
        let long_link = format!("https://pay.example/{}", "a-".repeat(200));
        for (words, last) in [(79, "$900-$1,400"), (76, "https://pay.example/invoice/7"), (2, &long_link)] {
            let replies = &format!("{}{last}", "word ".repeat(words));
            let text = CustomerText { replies, ..FIRST }.compose();
            assert!(text.body().contains("word...\n"), "{}", text.body());
        }
    }

    #[test]
    fn ellipsis_is_not_part_of_a_link() {
        let replies = &format!("Pay at https://pay.example/7 {}", "a".repeat(400));
        assert!(CustomerText { replies, ..FIRST }.compose().body().contains("/7 ...\n"));
    }

    proptest! {
        #[test]
        fn text_keeps_link_and_fits_provider_limit(replies in "\\PC{1,600}|[a-z€ ]{1,600}", locale in "en|ar|fr") {
            let text = CustomerText { replies: &replies, locale: &locale, ..FIRST }.compose();
            prop_assert!(text.body().encode_utf16().count() <= 1_600 && text.body().contains(LINK));
        }
    }
}
