//! Default auto-reply templates and date formats for each language.

use super::AutoReplyKind;

pub(super) struct Language {
    pub(super) tag: &'static str,
    closed: &'static str,
    urgent: &'static str,
    late: &'static str,
    /// Follows `late` if the customer left no contact details.
    pub(super) ask_for_number: &'static str,
    /// Appended to `closed`, `urgent`, and `late`.
    call_prompt: &'static str,
    safety: &'static str,
    /// Fallback wording for countries with no known emergency number.
    pub(super) emergency_number: &'static str,
    pub(super) today: &'static str,
    pub(super) tomorrow: &'static str,
    /// Monday first.
    pub(super) weekdays: [&'static str; 7],
    /// A `strftime` format, like `time`. `%B` comes from `months`, since numeric dates such as 6/1 are
    /// ambiguous.
    pub(super) date: &'static str,
    pub(super) months: [&'static str; 12],
    /// `None` uses the time format of the business's country.
    pub(super) time: Option<&'static str>,
}

pub fn language_tags() -> [&'static str; 6] {
    LANGUAGES.each_ref().map(|language| language.tag)
}

impl Language {
    /// The first supported language among these BCP 47 tags, or English.
    pub(super) fn for_locales(locales: [Option<&str>; 2]) -> &'static Self {
        let known = |locale: &str| {
            let tag = locale.split(['-', '_']).next()?;
            LANGUAGES.iter().find(|language| language.tag.eq_ignore_ascii_case(tag))
        };
        locales.into_iter().flatten().find_map(known).unwrap_or(&LANGUAGES[0])
    }

    pub(super) fn default_template(&self, kind: AutoReplyKind) -> String {
        let template = match kind {
            AutoReplyKind::Closed => self.closed,
            AutoReplyKind::Urgent => self.urgent,
            AutoReplyKind::Late => self.late,
            AutoReplyKind::Safety => return self.safety.to_owned(),
        };
        format!("{template} {}", self.call_prompt)
    }
}

#[rustfmt::skip]
static LANGUAGES: [Language; 6] = [
    Language {
        tag: "en",
        closed: "We're closed right now. We reopen {opens}. We'll reply when we're back.",
        urgent: "We're notifying our team now.",
        late: "Sorry for the wait. We'll reply as soon as we can.",
        ask_for_number: "Leave your number so we can reach you.",
        call_prompt: "If it can't wait, call {phone}.",
        safety: "If you smell gas, see fire or smoke, or hear a carbon monoxide alarm, get everyone outside now. Don't use switches or flames. Call {emergency} from outside. Don't wait for our reply.",
        emergency_number: "your local emergency number",
        today: "today",
        tomorrow: "tomorrow",
        weekdays: ["on Monday", "on Tuesday", "on Wednesday", "on Thursday", "on Friday", "on Saturday", "on Sunday"],
        date: "on %B %-d",
        months: ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"],
        time: None,
    },
    Language {
        tag: "es",
        closed: "En este momento estamos fuera de horario. Abrimos {opens}. Te responderemos en cuanto volvamos.",
        urgent: "Ya estamos avisando a nuestro equipo.",
        late: "Disculpa la espera. Te responderemos lo antes posible.",
        ask_for_number: "Déjanos tu número para poder contactarte.",
        call_prompt: "Si necesitas ayuda inmediata, llama al {phone}.",
        safety: "Si huele a gas, hay fuego o humo, o suena la alarma de monóxido de carbono, saca a todos ahora. No toques interruptores ni enciendas fuego. Llama al {emergency} desde afuera. No esperes nuestra respuesta.",
        emergency_number: "número de emergencias",
        today: "hoy",
        tomorrow: "mañana",
        weekdays: ["el lunes", "el martes", "el miércoles", "el jueves", "el viernes", "el sábado", "el domingo"],
        date: "el %-d de %B",
        months: ["enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre", "octubre", "noviembre", "diciembre"],
        time: Some("a las %H:%M"),
    },
    Language {
        tag: "fr",
        closed: "Nous sommes actuellement fermés. Nous rouvrons {opens}. Nous vous répondrons dès notre retour.",
        urgent: "Nous prévenons immédiatement notre équipe.",
        late: "Désolés pour l’attente. Nous vous répondrons dès que possible.",
        ask_for_number: "Laissez votre numéro pour que nous puissions vous joindre.",
        call_prompt: "Si cela ne peut pas attendre, appelez le {phone}.",
        safety: "En cas d’odeur de gaz, de feu, de fumée ou d’alarme au monoxyde de carbone, faites sortir tout le monde immédiatement. N’utilisez ni interrupteur ni flamme. Appelez le {emergency} une fois dehors. N’attendez pas notre réponse.",
        emergency_number: "numéro d’urgence",
        today: "aujourd’hui",
        tomorrow: "demain",
        weekdays: ["lundi", "mardi", "mercredi", "jeudi", "vendredi", "samedi", "dimanche"],
        date: "le %-d %B",
        months: ["janvier", "février", "mars", "avril", "mai", "juin", "juillet", "août", "septembre", "octobre", "novembre", "décembre"],
        time: Some("à %-H h %M"),
    },
    Language {
        tag: "de",
        closed: "Wir haben zurzeit geschlossen. Wir öffnen {opens}. Sobald wir zurück sind, melden wir uns bei Ihnen.",
        urgent: "Wir benachrichtigen jetzt unser Team.",
        late: "Entschuldigen Sie die Wartezeit. Wir antworten so bald wie möglich.",
        ask_for_number: "Hinterlassen Sie Ihre Nummer, damit wir Sie erreichen können.",
        call_prompt: "Wenn es eilt, rufen Sie bitte unter {phone} an.",
        safety: "Verlassen Sie bei Gasgeruch, Feuer, Rauch oder Kohlenmonoxid-Alarm sofort mit allen Anwesenden das Gebäude. Benutzen Sie keine Schalter und kein offenes Feuer. Wählen Sie draußen {emergency}. Warten Sie nicht auf unsere Antwort.",
        emergency_number: "den Notruf",
        today: "heute",
        tomorrow: "morgen",
        weekdays: ["am Montag", "am Dienstag", "am Mittwoch", "am Donnerstag", "am Freitag", "am Samstag", "am Sonntag"],
        date: "am %-d. %B",
        months: ["Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober", "November", "Dezember"],
        time: Some("um %-H:%M Uhr"),
    },
    Language {
        tag: "pt",
        closed: "Estamos fora do horário de atendimento. Reabrimos {opens}. Responderemos assim que voltarmos.",
        urgent: "Já estamos avisando nossa equipe.",
        late: "Desculpe a demora. Responderemos assim que possível.",
        ask_for_number: "Deixe seu número para podermos falar com você.",
        call_prompt: "Se não puder esperar, ligue para {phone}.",
        safety: "Se houver cheiro de gás, fogo ou fumaça, ou se o alarme de monóxido de carbono tocar, saiam todos agora. Não use interruptores nem acenda fogo. Do lado de fora, ligue para o {emergency}. Não espere nossa resposta.",
        emergency_number: "número de emergência",
        today: "hoje",
        tomorrow: "amanhã",
        weekdays: ["na segunda-feira", "na terça-feira", "na quarta-feira", "na quinta-feira", "na sexta-feira", "no sábado", "no domingo"],
        date: "em %-d de %B",
        months: ["janeiro", "fevereiro", "março", "abril", "maio", "junho", "julho", "agosto", "setembro", "outubro", "novembro", "dezembro"],
        time: Some("às %H:%M"),
    },
    Language {
        tag: "ar",
        closed: "نحن الآن خارج ساعات العمل. نستأنف العمل {opens}. سنرد عليك عند عودتنا.",
        urgent: "نعمل الآن على إبلاغ فريقنا.",
        late: "نعتذر عن التأخير. سنرد في أقرب وقت ممكن.",
        ask_for_number: "اترك رقمك لنتمكن من التواصل معك.",
        call_prompt: "إذا كان الأمر لا يحتمل الانتظار، فاتصل على {phone}.",
        safety: "إذا شممت رائحة غاز أو رأيت نارًا أو دخانًا أو سمعت إنذار أول أكسيد الكربون، فأخرج الجميع فورًا. لا تستخدم مفاتيح الكهرباء أو اللهب. اتصل على {emergency} من الخارج. لا تنتظر ردنا.",
        emergency_number: "رقم الطوارئ",
        today: "اليوم",
        tomorrow: "غدًا",
        weekdays: ["يوم الاثنين", "يوم الثلاثاء", "يوم الأربعاء", "يوم الخميس", "يوم الجمعة", "يوم السبت", "يوم الأحد"],
        date: "يوم %-d %B",
        months: ["يناير", "فبراير", "مارس", "أبريل", "مايو", "يونيو", "يوليو", "أغسطس", "سبتمبر", "أكتوبر", "نوفمبر", "ديسمبر"],
        time: Some("الساعة %H:%M"),
    },
];
