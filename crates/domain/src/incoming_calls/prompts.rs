//! What callers hear, in the widget's languages.

use super::Voicemail;
use crate::text::language::language;

/// Heard by the teammate before they're connected. Voicemail can't press a key.
pub const SCREENING_PROMPT: &str = "Customer call. Press 1 to connect.";
/// Heard by a recipient who calls the business's number.
pub const RECIPIENT_PROMPT: &str = "This number sends your chat notifications, so please reply by text.";

/// `%` is the business name, or its emergency number.
#[derive(Debug)]
pub struct CallerPrompts {
    pub language: &'static str,
    thanks: &'static str,
    busy: &'static str,
    closed: &'static str,
    pub emergency_key: &'static str,
    emergency_phone: &'static str,
    ask: &'static str,
    ask_again: &'static str,
    ask_emergency: &'static str,
    ask_for_number: &'static str,
    notifying: &'static str,
    /// Recorded as [`TextConsent::CallKey`](crate::offline_replies::TextConsent), so new wording needs a new ID.
    consent: &'static str,
    hidden_number: &'static str,
    goodbye: &'static str,
}

impl CallerPrompts {
    /// Falls back to English.
    pub fn for_locale(locale: Option<&str>) -> &'static Self {
        let wanted = locale.map(language);
        PROMPTS.iter().find(|prompts| Some(prompts.language) == wanted.as_deref()).unwrap_or(&PROMPTS[0])
    }

    pub fn greeting(
        &self,
        business_name: &str,
        is_open: bool,
        offers_key: bool,
        emergency_phone: Option<&str>,
    ) -> String {
        // Without spaces, the digits would be read as one large number.
        let spell = |phone: &str| {
            phone.matches(|c: char| c == '+' || c.is_ascii_digit()).collect::<Vec<_>>().join(" ")
        };
        let mut sentences = vec![self.thanks.replace('%', business_name)];
        sentences.extend(offers_key.then(|| self.emergency_key.to_owned()));
        sentences.push(if is_open { self.busy } else { self.closed }.to_owned());
        sentences.extend(emergency_phone.map(|phone| self.emergency_phone.replace('%', &spell(phone))));
        sentences.join(" ")
    }

    /// Starts the caller's turn to speak.
    pub fn question(&self, voicemail: Voicemail, has_number: bool) -> String {
        let question = match voicemail.turn {
            _ if voicemail.is_emergency() => self.ask_emergency,
            0 => self.ask,
            _ => self.ask_again,
        };
        // Speaking interrupts the prompt, so the question comes last.
        if has_number { question.to_owned() } else { format!("{} {question}", self.ask_for_number) }
    }

    pub fn goodbye(&self, voicemail: Voicemail) -> &'static str {
        if voicemail.is_emergency() { self.notifying } else { self.goodbye }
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
        thanks: "Thanks for calling %.",
        busy: "We can't pick up right now.",
        closed: "We're closed right now.",
        emergency_key: "If this is an emergency, press 9.",
        emergency_phone: "Our emergency number is %.",
        ask: "Tell us what you need.",
        ask_again: "Sorry, we didn't catch that. What do you need?",
        ask_emergency: "Tell us what's wrong, and where you are.",
        ask_for_number: "We can't see your number, so please say one that we can call back.",
        notifying: "We're notifying our team now. Goodbye.",
        consent: "% can send you text messages about this request. Message frequency varies. Message and data rates \
            may apply. Reply STOP to opt out, or HELP for help. Press 1 if we may text you.",
        hidden_number: "Thanks for calling %. We can't pick up right now, and we can't call back because your \
            number is hidden. Please text us or use the chat on our website.",
        goodbye: "Thanks. We'll get back to you as soon as we can. Goodbye.",
    },
    CallerPrompts {
        language: "es",
        thanks: "Gracias por llamar a %.",
        busy: "Ahora no podemos contestar.",
        closed: "En este momento estamos fuera de horario.",
        emergency_key: "Si es una emergencia, marca 9.",
        emergency_phone: "Nuestro número de emergencias es el %.",
        ask: "Dinos qué necesitas.",
        ask_again: "Perdona, no te entendimos. ¿Qué necesitas?",
        ask_emergency: "Dinos qué ocurre y dónde estás.",
        ask_for_number: "No vemos tu número, así que dinos a cuál podemos llamarte.",
        notifying: "Ya estamos avisando a nuestro equipo. Adiós.",
        consent: "% puede enviarte SMS sobre esta solicitud. La frecuencia de los mensajes varía. Pueden aplicarse \
            tarifas de mensajes y datos. Responde STOP para cancelar o HELP para obtener ayuda. Marca 1 si \
            podemos escribirte.",
        hidden_number: "Gracias por llamar a %. Ahora no podemos contestar ni devolverte la llamada, porque tu \
            número está oculto. Envíanos un SMS o usa el chat de nuestro sitio web.",
        goodbye: "Gracias. Te responderemos lo antes posible. Adiós.",
    },
    CallerPrompts {
        language: "fr",
        thanks: "Merci d'avoir appelé %.",
        busy: "Nous ne pouvons pas répondre pour le moment.",
        closed: "Nous sommes actuellement fermés.",
        emergency_key: "En cas d'urgence, appuyez sur 9.",
        emergency_phone: "Notre numéro d'urgence est le %.",
        ask: "Dites-nous ce dont vous avez besoin.",
        ask_again: "Désolés, nous n'avons pas compris. De quoi avez-vous besoin ?",
        ask_emergency: "Dites-nous ce qui se passe et où vous êtes.",
        ask_for_number: "Votre numéro ne s'affiche pas. Indiquez un numéro où vous rappeler.",
        notifying: "Nous prévenons immédiatement notre équipe. Au revoir.",
        consent: "% peut vous envoyer des SMS concernant cette demande. Leur fréquence varie. Des frais de \
            messagerie et de données peuvent s'appliquer. Répondez STOP pour arrêter ou HELP pour de l'aide. \
            Appuyez sur 1 pour accepter.",
        hidden_number: "Merci d'avoir appelé %. Nous ne pouvons pas répondre pour le moment, ni vous rappeler, car \
            votre numéro est masqué. Envoyez-nous un SMS ou utilisez le chat de notre site.",
        goodbye: "Merci. Nous vous recontacterons dès que possible. Au revoir.",
    },
    CallerPrompts {
        language: "de",
        thanks: "Danke für Ihren Anruf bei %.",
        busy: "Wir können gerade nicht ans Telefon.",
        closed: "Wir haben zurzeit geschlossen.",
        emergency_key: "Drücken Sie im Notfall die 9.",
        emergency_phone: "Unsere Notfallnummer lautet %.",
        ask: "Sagen Sie uns, worum es geht.",
        ask_again: "Das haben wir leider nicht verstanden. Worum geht es?",
        ask_emergency: "Sagen Sie uns, was passiert ist und wo Sie sind.",
        ask_for_number: "Wir sehen Ihre Nummer nicht. Bitte nennen Sie eine Rückrufnummer.",
        notifying: "Wir benachrichtigen jetzt unser Team. Auf Wiederhören.",
        consent: "% kann Ihnen zu dieser Anfrage SMS senden. Die Häufigkeit variiert. Es können SMS- und \
            Datengebühren anfallen. Antworten Sie STOP zum Beenden oder HELP für Hilfe. Drücken Sie die 1, wenn \
            Sie einverstanden sind.",
        hidden_number: "Danke für Ihren Anruf bei %. Wir können gerade nicht ans Telefon und nicht zurückrufen, \
            weil Ihre Nummer unterdrückt ist. Bitte senden Sie uns eine SMS oder nutzen Sie den Chat auf unserer Website.",
        goodbye: "Danke. Wir melden uns so bald wie möglich. Auf Wiederhören.",
    },
    CallerPrompts {
        language: "pt",
        thanks: "Obrigado por ligar para %.",
        busy: "Não podemos atender agora.",
        closed: "Estamos fora do horário de atendimento.",
        emergency_key: "Se for uma emergência, pressione 9.",
        emergency_phone: "Nosso número de emergência é %.",
        ask: "Diga do que você precisa.",
        ask_again: "Desculpe, não entendemos. Do que você precisa?",
        ask_emergency: "Diga o que aconteceu e onde você está.",
        ask_for_number: "Não vemos o seu número. Diga um número para retornarmos a ligação.",
        notifying: "Já estamos avisando nossa equipe. Até logo.",
        consent: "% pode enviar SMS sobre esta solicitação. A frequência das mensagens varia. Pode haver tarifas \
            de mensagens e dados. Responda STOP para cancelar ou HELP para ajuda. Pressione 1 para aceitar.",
        hidden_number: "Obrigado por ligar para %. Não podemos atender agora nem retornar a ligação, porque seu \
            número está oculto. Envie um SMS ou use o chat do nosso site.",
        goodbye: "Obrigado. Entraremos em contato assim que possível. Até logo.",
    },
    CallerPrompts {
        language: "ar",
        thanks: "شكرًا لاتصالك بـ %.",
        busy: "لا يمكننا الرد الآن.",
        closed: "نحن الآن خارج ساعات العمل.",
        emergency_key: "إذا كانت الحالة طارئة، فاضغط 9.",
        emergency_phone: "رقم الطوارئ لدينا هو %.",
        ask: "أخبرنا بما تحتاج إليه.",
        ask_again: "عذرًا، لم نفهم. ما الذي تحتاج إليه؟",
        ask_emergency: "أخبرنا بما حدث وأين أنت.",
        ask_for_number: "رقمك لا يظهر لدينا، فيرجى ذكر رقم نتصل بك عليه.",
        notifying: "نعمل الآن على إبلاغ فريقنا. مع السلامة.",
        consent: "يمكن أن تصلك رسائل نصية من % بشأن هذا الطلب. يختلف عدد الرسائل. قد تُطبق رسوم الرسائل \
            والبيانات. أرسل STOP للإيقاف أو HELP للمساعدة. اضغط 1 للموافقة.",
        hidden_number: "شكرًا لاتصالك بـ %. لا يمكننا الرد الآن ولا معاودة الاتصال لأن رقمك مخفي. أرسل لنا رسالة \
            نصية أو استخدم الدردشة على موقعنا.",
        goodbye: "شكرًا. سنتواصل معك في أقرب وقت ممكن. مع السلامة.",
    },
];
