//! What callers hear, in the widget's languages.

use crate::notices::templates::offline_reply::language;

/// Heard by the teammate before they're connected. Voicemail can't press a key.
pub const SCREENING_PROMPT: &str = "Customer call. Press 1 to connect.";
/// Heard by a recipient who calls the business's number.
pub const RECIPIENT_PROMPT: &str = "This number sends your chat notifications, so please reply by text.";

/// `%` is the business name.
#[derive(Debug)]
pub struct CallerPrompts {
    pub language: &'static str,
    greeting: &'static str,
    /// Recorded as [`TextConsent::CallKey`](crate::offline_replies::TextConsent), so new wording needs a new ID.
    consent: &'static str,
    hidden_number: &'static str,
    pub goodbye: &'static str,
}

impl CallerPrompts {
    /// Falls back to English.
    pub fn for_locale(locale: Option<&str>) -> &'static Self {
        let wanted = locale.map(language);
        PROMPTS.iter().find(|prompts| Some(prompts.language) == wanted.as_deref()).unwrap_or(&PROMPTS[0])
    }

    pub fn greeting(&self, business_name: &str) -> String {
        self.greeting.replace('%', business_name)
    }

    pub fn consent(&self, business_name: &str) -> String {
        self.consent.replace('%', business_name)
    }

    pub fn hidden_number(&self, business_name: &str) -> String {
        self.hidden_number.replace('%', business_name)
    }
}

static PROMPTS: [CallerPrompts; 6] = [
    CallerPrompts {
        language: "en",
        greeting: "Thanks for calling %. We can't pick up right now. Tell us what you need, then stay on the line.",
        consent: "% can text you about this request. Message frequency varies. Message and data rates may apply. \
            Reply STOP to opt out, or HELP for help. Press 1 if we may text you.",
        hidden_number: "Thanks for calling %. We can't pick up right now, and we can't call back because your \
            number is hidden. Please text us or use the chat on our website.",
        goodbye: "Thanks. We'll get back to you as soon as we can. Goodbye.",
    },
    CallerPrompts {
        language: "es",
        greeting: "Gracias por llamar a %. Ahora no podemos contestar. Dinos qué necesitas y luego permanece en la línea.",
        consent: "% puede enviarte SMS sobre esta solicitud. La frecuencia de los mensajes varía. Pueden aplicarse \
            tarifas de mensajes y datos. Responde STOP para cancelar o HELP para obtener ayuda. Marca 1 si \
            podemos escribirte.",
        hidden_number: "Gracias por llamar a %. Ahora no podemos contestar ni devolverte la llamada, porque tu \
            número está oculto. Envíanos un SMS o usa el chat de nuestro sitio web.",
        goodbye: "Gracias. Te responderemos lo antes posible. Adiós.",
    },
    CallerPrompts {
        language: "fr",
        greeting: "Merci d'avoir appelé %. Nous ne pouvons pas répondre pour le moment. Dites-nous ce dont vous \
            avez besoin, puis restez en ligne.",
        consent: "% peut vous envoyer des SMS concernant cette demande. Leur fréquence varie. Des frais de \
            messagerie et de données peuvent s'appliquer. Répondez STOP pour arrêter ou HELP pour de l'aide. \
            Appuyez sur 1 pour accepter.",
        hidden_number: "Merci d'avoir appelé %. Nous ne pouvons pas répondre pour le moment, ni vous rappeler, car \
            votre numéro est masqué. Envoyez-nous un SMS ou utilisez le chat de notre site.",
        goodbye: "Merci. Nous vous recontacterons dès que possible. Au revoir.",
    },
    CallerPrompts {
        language: "de",
        greeting: "Danke für Ihren Anruf bei %. Wir können gerade nicht ans Telefon. Sagen Sie uns, worum es geht, \
            und bleiben Sie dann in der Leitung.",
        consent: "% kann Ihnen zu dieser Anfrage SMS senden. Die Häufigkeit variiert. Es können SMS- und \
            Datengebühren anfallen. Antworten Sie STOP zum Beenden oder HELP für Hilfe. Drücken Sie die 1, wenn \
            Sie einverstanden sind.",
        hidden_number: "Danke für Ihren Anruf bei %. Wir können gerade nicht ans Telefon und nicht zurückrufen, \
            weil Ihre Nummer unterdrückt ist. Bitte senden Sie uns eine SMS oder nutzen Sie den Chat auf unserer Website.",
        goodbye: "Danke. Wir melden uns so bald wie möglich. Auf Wiederhören.",
    },
    CallerPrompts {
        language: "pt",
        greeting: "Obrigado por ligar para %. Não podemos atender agora. Diga do que você precisa e depois \
            permaneça na linha.",
        consent: "% pode enviar SMS sobre esta solicitação. A frequência das mensagens varia. Pode haver tarifas \
            de mensagens e dados. Responda STOP para cancelar ou HELP para ajuda. Pressione 1 para aceitar.",
        hidden_number: "Obrigado por ligar para %. Não podemos atender agora nem retornar a ligação, porque seu \
            número está oculto. Envie um SMS ou use o chat do nosso site.",
        goodbye: "Obrigado. Entraremos em contato assim que possível. Até logo.",
    },
    CallerPrompts {
        language: "ar",
        greeting: "شكرًا لاتصالك بـ %. لا يمكننا الرد الآن. أخبرنا بما تحتاج إليه، ثم ابقَ على الخط.",
        consent: "يمكن أن تصلك رسائل نصية من % بشأن هذا الطلب. يختلف عدد الرسائل. قد تُطبق رسوم الرسائل \
            والبيانات. أرسل STOP للإيقاف أو HELP للمساعدة. اضغط 1 للموافقة.",
        hidden_number: "شكرًا لاتصالك بـ %. لا يمكننا الرد الآن ولا معاودة الاتصال لأن رقمك مخفي. أرسل لنا رسالة \
            نصية أو استخدم الدردشة على موقعنا.",
        goodbye: "شكرًا. سنتواصل معك في أقرب وقت ممكن. مع السلامة.",
    },
];
