//! Suppresses keyword matches about another time or in a general question: "the flood last year", "what does
//! a flood cost?"
//!
//! When in doubt, a message is urgent: a false alarm is better than a missed emergency. So apart from
//! [`can_wait`], only nearby words in the same clause cancel a match, and never if they refer to the present.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::grammar::fold_digraphs;
use super::implied_emergencies::ROUTINE;
use super::narrowing::is_wanted_detector;
use crate::text::simplify::simplify;

/// How many words before a phrase to search for time cues: "last week I smelled gas".
const BEFORE_MAX: usize = 4;
/// How many words on either side to search for all other cues: "the flood in our basement last year".
const AROUND_MAX: usize = 10;

/// Words that start a new clause: cues do not carry across them.
#[rustfmt::skip]
const CONJUNCTIONS: &[&str] = &[
    "and", "but", "because", "y", "pero", "porque", "et", "mais", "car", "und", "aber", "weil", "e", "mas", "بس", "لكن",
];

/// Cues for the past, the future, hypotheticals, and minor problems.
#[rustfmt::skip]
const OTHER_TIMES: &[&str] = &[
    "last year", "last month", "last week", "last winter", "last spring", "last summer", "last autumn", "last time",
    "in january", "in february", "in march", "in april", "in may", "in june", "in july", "in august", "in september",
    "in october", "in november", "in december", "used to", "night when", "thanks for coming out", "was fixed",
    "been fixed", "was repaired", "been repaired", "next week", "next month", "next year", "next winter", "in winter",
    "before winter", "every winter", "every year", "will have", "will we have", "if a", "if i ever", "if i get",
    "in case of", "detectors", "sensors", "we had no", "years ago", "months ago", "weeks ago", "ages ago", "a year ago",
    "a month ago", "a week ago", "covered by", "bit weak", "takes ages to come", "close properly", "your price",
    "your prices",
    "by january", "by february", "by march", "by april", "by may", "by june", "by july", "by august", "by september",
    "by october", "by november", "by december", "in meetings", "in a meeting", "in traffic", "flood light", "flood lights", "tap won not stop dripping",
    "faucet won not stop dripping", "last fall", "ever floods", "ever bursts", "if we ever",
    "bursting at the seams", "gushing about", "smoking hot summer", "smoking deal", "with calls", "with emails", "inbox",
    "sticker shock", "by the bill", "by the price", "by the quote", "my account", "portal", "flood zone", "spark plug",
    "spark plugs", "spark arrestor", "my interest", "with joy", "billing account", "online account", "bills are",
    "bill is", "sale fell", "decade ago", "as a kid", "never came back", "never get", "ever goes",
    "less likely", "were to", "how do i prevent", "how can i prevent", "what counts as", "on the news",

    "ano pasado", "mes pasado", "semana pasada", "invierno pasado", "verano pasado", "hace un ano", "hace dos anos",
    "hace anos", "enero", "febrero", "marzo", "abril", "mayo", "junio", "julio", "agosto", "septiembre", "octubre",
    "noviembre", "diciembre", "vivia", "estuvimos", "noche cuando", "anoche cuando", "semana que viene",
    "mes que viene", "ano que viene", "proximo ano", "proximo invierno", "en invierno", "en verano", "cada invierno",
    "cada ano", "cada semana", "vamos a estar", "estaremos", "si se rompe", "si algun dia", "por si", "en caso de",
    "puede saltar", "detectores", "sensores", "poca agua", "turbia", "cierra bien", "abre bien", "cuesta cambiar una",
    "plan cubre", "agua caliente tarda", "en reuniones", "en una reunion", "grifo no para de gotear",

    "annee derniere", "an dernier", "mois dernier", "semaine derniere", "hiver dernier", "ete dernier", "il y a un an",
    "il y a deux ans", "janvier", "fevrier", "en mars", "avril", "en mai", "juin", "juillet", "aout", "septembre",
    "octobre", "novembre", "decembre", "habitait", "nuit quand", "se passe si", "est reparee", "ete reparee",
    "semaine prochaine", "mois prochain", "annee prochaine", "hiver prochain", "en hiver", "tous les hivers",
    "tous les ans", "aurons", "serons", "si un", "si une", "si je", "si jamais", "en cas de", "en cas d", "detecteurs",
    "capteurs", "peu de pression", "ferme mal", "contrat couvre", "eau chaude met", "ferme pas tres bien", "vos prix",
    "remplacement d un", "en reunion",

    "letztes jahr", "letzten jahr", "letzten monat", "letzte woche", "letzten winter", "letzten sommer",
    "vor einem jahr", "vor zwei jahren", "vor einem monat", "januar", "februar", "im marz", "vom marz", "im april",
    "im mai", "im juni", "im juli", "im august", "im september", "im oktober", "im november", "im dezember",
    "hatten wir", "war der", "wird bald", "nacht beim", "nacht als", "ist repariert", "schon repariert",
    "langst repariert", "wurde repariert", "nachste woche", "nachsten monat", "nachstes jahr", "nachsten winter",
    "im winter", "jeden winter", "jedes jahr", "jede woche", "am montag", "wahrend dem", "wahrend des", "falls ein",
    "falls ich", "wenn ein", "melder fur", "wenig wasser", "erst nach", "was kostet es ein", "vertrag abdeckt",
    "nicht richtig zu", "passiert wenn", "eure preise", "dem umbau", "haben wir dann", "wasserhahn hort nicht auf",

    "ano passado", "mes passado", "semana passada", "inverno passado", "verao passado", "ha um ano", "ha dois anos",
    "faz dois anos", "ha um mes", "faz tempo", "janeiro", "fevereiro", "em marco", "em abril", "em maio", "junho",
    "julho", "em agosto", "setembro", "outubro", "novembro", "dezembro", "noite quando", "ficamos", "foi consertado",
    "foi resolvido", "semana que vem", "mes que vem", "ano que vem", "proximo inverno", "no inverno", "no verao",
    "todo ano", "todos os anos", "todos os invernos", "toda semana", "vamos ficar", "a gente fica", "se um dia",
    "se faltar", "se estourar", "se eu perder", "acontece se", "detetores", "pouca agua", "fecha bem", "abre bem",
    "custa trocar um", "contrato cobre", "agua quente demora", "preco de vcs", "precos de voces", "em reunioes", "em reuniao",
    "torneira nao para de pingar",

    "السنة الماضية", "الشهر الماضي", "الاسبوع الماضي", "الصيف الماضي", "الشتاء الماضي", "قبل سنة", "قبل سنتين",
    "قبل شهر", "من زمان", "اللي فات", "يناير", "فبراير", "مارس", "ابريل", "مايو", "يونيو", "يوليو", "اغسطس", "سبتمبر",
    "اكتوبر", "نوفمبر", "ديسمبر", "امبارح لما", "صلحتوه", "اتصلح", "القادم", "الجاي", "كل سنة", "كل شتا", "راح تنقطع",
    "بنقعد", "بتتاخر", "بكم تغيير", "العقد يغطي", "اذا العقد", "اذا انفجرت", "اذا انقطعت", "لو ضاع", "لو انكسر",
    "التسريب تصلح", "يسكر زين",
];

/// Cues for questions about prices, goods and services.
#[rustfmt::skip]
const QUESTIONS: &[&str] = &[
    "how much", "price", "quote", "cost", "invoice", "do you", "can you fit", "install", "sell", "recommend", "cover",
    "plan", "insurance", "article", "battery", "alarms", "happen", "cuanto", "precio", "presupuesto", "factura",
    "instalan", "instalar", "venden", "tienen", "hacen", "atienden", "trabajan", "quiero", "quisiera", "gustaria",
    "contrato", "seguros", "contra incendios", "un trabajo sobre", "bateria", "chimenea", "es normal", "combien",
    "prix", "devis", "facture", "vous faites", "vous avez", "avez vous", "installez", "vendez", "posez", "travaillez",
    "voudrais", "aimerais", "savoir si", "contrat", "assurance", "assurances", "batterie", "was kostet", "preis",
    "angebot", "rechnung", "macht ihr", "habt ihr", "baut ihr", "haben sie", "bauen sie", "verkauft", "hatte gern",
    "hatten gern", "mochte", "wunschen", "wusste gern", "wie lange", "versicherung", "wartungsvertrag", "artikel",
    "akku", "bei stromausfall", "quanto", "preco", "orcamento", "fatura", "fazem", "atendem", "instalam", "vendem",
    "trabalham", "voces tem", "queria", "gostava", "gostaria", "seguro", "seguradoras", "artigo", "como evitar", "بكم",
    "كم", "سعر", "فاتورة", "عندكم", "تركبون", "تبيعون", "تتعاملون", "ابغى", "ابي", "اريد", "ارغب", "كيف", "العقد",
    "للتامين", "ضد", "التامين", "مقال", "لمبة", "بطارية", "خصم", "كل قديش", "after the burglary", "around here",
    "who came", "barrio", "despues del robo", "que vino", "que arreglo", "numero de urgencias", "telefono de urgencias",
    "quartier", "apres le cambriolage", "est venu pour", "numero d urgence", "ligne d urgence", "gegend",
    "nach dem einbruch", "war so nett", "bairro", "depois do assalto", "que veio", "numero de emergencia",
    "telefone de urgencia", "الحي", "بعد السرقة", "كان محترم", "رقم الطوارئ", "tarda en", "grill", "barbecue",
    "barbacoa", "churrasco",
];

/// Cues that something is happening now; they override all others.
#[rustfmt::skip]
const NOW: &[&str] = &[
    "now", "tonight", "still", "again", "since", "help", "urgent", "urgently", "asap", "is it safe",
    "is an emergency", "its an emergency", "s an emergency",
    "ahora", "ahorita", "ya", "esta noche", "desde", "otra vez", "ayuda", "urgente", "es una emergencia", "es una urgencia",
    "maintenant", "cette nuit", "ce soir", "depuis", "encore", "vite", "c est une urgence",
    "jetzt", "gerade", "grad", "heute", "seit", "wieder geplatzt", "schon wieder", "hilfe", "dringend", "ist ein notfall",
    "agora", "hoje", "esta noite", "de novo", "ajuda", "socorro", "uma emergencia",
    "الان", "الحين", "دلوقتي", "هلق", "الليلة", "من الصبح", "لسه", "مرة ثانية", "ضروري", "عاجل", "مستعجل",
    "حالة طارئة",
];

/// Cues for the customer's own problem or a call for help: "how much do you charge my kitchen is flooded".
#[rustfmt::skip]
const PERSONAL: &[&str] = &[
    "my", "our", "i have", "we have", "anyone", "someone", "somebody", "mi", "tengo", "tenemos", "alguien", "ma", "mon",
    "notre", "quelqu un", "mein", "meine", "unser", "unsere", "bei uns", "jemand", "jemanden", "meu", "minha", "nossa",
    "alguem", "عندي", "عندنا", "حد", "احد", "a plumber", "un fontanero", "un plomero", "un plombier", "einen klempner",
    "um encanador", "um canalizador",
];

/// A date after these belongs to the equipment, not the incident: "gas leak at the boiler you installed last year".
#[rustfmt::skip]
const INSTALLED: &[&str] = &[
    "installed", "fitted", "bought", "serviced", "instalaron", "instalado", "instalada", "pusieron", "compramos", "installe",
    "installee", "posee", "achete", "achetee", "eingebaut", "eingebaute", "installiert", "gekauft", "instalaram", "colocaram",
    "ركبتوه", "ركبتوها", "ركبتم",
];

/// Like [`INSTALLED`], but only before the phrase: "the pipe you fixed last year has burst".
#[rustfmt::skip]
const REPAIRED: &[&str] = &[
    "fixed", "repaired", "replaced", "from", "arreglaron", "repararon", "cambiaron", "del", "repare", "reparee", "remplace",
    "remplacee", "repariert", "reparierte", "vom", "von", "consertaram", "arranjaram", "trocaram", "صلحتوه", "صلحتوها",
];

/// Cues, anywhere in a message, that the customer is in no hurry.
#[rustfmt::skip]
const NO_RUSH: &[&str] = &[
    "no rush", "no hurry", "any day works", "whenever works", "week is fine", "planning ahead", "just curious",
    "hypothetically", "no need to send", "for future reference", "someday",
    "sin prisa", "no hay prisa",
];
/// A message with one of these and one of [`PAPERWORK`] is about a finished job.
#[rustfmt::skip]
const PAST: &[&str] = &[
    "last year", "last winter", "last spring", "last summer", "last fall", "last month", "years ago", "months ago", "back in",
    "you fixed", "you repaired", "guys fixed", "for fixing", "ano pasado", "arreglaron",
];
#[rustfmt::skip]
const PAPERWORK: &[&str] = &[
    "copy of", "need the invoice", "need the receipt", "need a receipt", "resend", "send the invoice",
    "leave a review", "necesito el recibo", "necesito la factura",
];

static OTHER_TIME_MATCHER: LazyLock<AhoCorasick> = LazyLock::new(|| build_matcher(OTHER_TIMES));
static QUESTION_MATCHER: LazyLock<AhoCorasick> = LazyLock::new(|| build_matcher(QUESTIONS));
static NOW_MATCHER: LazyLock<AhoCorasick> = LazyLock::new(|| build_matcher(NOW));
static PERSONAL_MATCHER: LazyLock<AhoCorasick> = LazyLock::new(|| build_matcher(PERSONAL));

fn build_matcher(words: &[&str]) -> AhoCorasick {
    AhoCorasick::new(words.iter().map(|words| fold_digraphs(&simplify(words)).into_owned()))
        .expect("a few hundred short patterns are far below the automaton's limits")
}

/// Whether the phrase at `index` isn't about something happening now. Only one-word phrases can also be
/// dismissed as the topic of a question ("do you sell fire doors?").
pub(super) fn is_false_positive(words: &[String], index: usize, is_one_word: bool) -> bool {
    let is_clause_boundary = |word: &String| CONJUNCTIONS.contains(&word.as_str());
    let before =
        words[..index].iter().rev().take(AROUND_MAX).take_while(|word| !is_clause_boundary(word)).count();
    let after = words[index..].iter().take(AROUND_MAX).take_while(|word| !is_clause_boundary(word)).count();
    let is_installed = |word: &String| INSTALLED.contains(&word.as_str());
    let describes_equipment = words[index - before..index]
        .iter()
        .any(|word| is_installed(word) || REPAIRED.contains(&word.as_str()));
    let dated_before = if describes_equipment { 0 } else { before.min(BEFORE_MAX) };
    let dated_after = words[index..index + after].iter().take_while(|word| !is_installed(word)).count();
    let has = |matcher: &AhoCorasick, before: usize, after: usize| {
        matcher.is_match(&*fold_digraphs(&format!(" {} ", words[index - before..index + after].join(" "))))
    };
    !has(&NOW_MATCHER, before, after)
        && (has(&OTHER_TIME_MATCHER, dated_before, dated_after)
            || (is_one_word && is_wanted_detector(words, index))
            || (is_one_word
                && has(&QUESTION_MATCHER, before, after)
                && !has(&PERSONAL_MATCHER, before, after)))
}

pub(super) fn is_routine(simplified: &str) -> bool {
    !NOW_MATCHER.is_match(simplified)
        && ROUTINE.split('|').any(|cue| simplified.contains(&format!(" {cue} ")))
}

/// Whether the message as a whole says that nothing is urgent. "No rush" doesn't make a gas leak safe.
pub(super) fn can_wait(simplified: &str, is_hazard: bool) -> bool {
    let has = |cues: &[&str]| cues.iter().any(|cue| simplified.contains(&format!(" {cue} ")));
    !NOW_MATCHER.is_match(simplified)
        && ((has(NO_RUSH) && !is_hazard)
            || simplified.contains(" school project ")
            || (has(PAST) && has(PAPERWORK)))
}
