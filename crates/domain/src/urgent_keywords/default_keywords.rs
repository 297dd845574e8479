//! Default urgent keywords: home-service emergencies worth waking someone for.
//!
//! Tested against the sample messages in `tests/sentences.tsv`.

use std::collections::BTreeMap;

/// "Urgent" in each language. Robocalls say it too.
pub(super) const URGENT: [&str; 7] = ["urgent", "urgente", "urge", "dringend", "عاجل", "مستعجل", "ضروري"];
/// Says when, but not why.
pub(super) const ASAP: [&str; 3] = ["asap", "au plus vite", "so schnell wie möglich"];
pub(super) const EMERGENCY: [&str; 9] =
    ["emergency", "emergencia", "urgencia", "urgence", "Notfall", "emergência", "urgência", "طارئ", "طوارئ"];

#[rustfmt::skip]
const EN: &[&str] = &[
    "emergency", "urgent", "asap", "come now", "come quickly", "hurry please", "please hurry", "plumber now",
    // Water
    "flood", "burst", "water everywhere", "water pouring", "water coming through", "water leak", "leaking badly",
    "leaking everywhere", "through ceiling", "running down stairs", "running down wall", "filling with water",
    "under water", "won't stop", "can't find stopcock", "overflowing", "neighbour dripping", "downstairs dripping",
    "dripping light", "water coming in", "water coming up", "water all over", "ceiling dripping", "ceiling leaking",
    "ceiling coming down", "ceiling collapsed", "pouring out", "pouring from", "leaking through", "can't turn off",
    "can't stop", "gushing", "bust", "water coming down", "ceiling bulging", "ceiling fell", "soaked",
    "pipe came off", "off in my hand", "filling up", "water rising", "won't turn off", "stopcock broken",
    "leaking all over", "dripping fuse",
    "water coming ceiling", "inches of water", "over the rim", "popped off",
    "spraying everywhere", "geyser", "ankle deep", "knee deep", "pipe broke", "pipe snapped",
    "won't quit filling", "can't find shutoff", "pipe frozen", "pipe froze", "frozen pipe",
    // Gas, fire, electricity
    "gas leak", "gas smell", "smell gas", "rotten eggs", "alarm going off", "alarm goes off", "alarm beeping",
    "feel dizzy", "on fire", "caught fire", "house fire", "smell smoke", "smoke coming", "full of smoke",
    "burning smell", "burning plastic", "socket smoking", "sparks", "electric shock", "got shock", "live wire",
    "cable down", "no power", "power cut", "power outage", "lost power", "buzzing", "hot to touch", "small fire",
    "melted", "power out", "lights went out", "smoke from", "fire in kitchen", "gas hissing", "leaking gas",
    "monoxide beeping", "socket bang", "power broken", "power went", "power tripped", "is burning", "steam coming",
    "smell eggs", "monoxide chirping", "outlet hot", "plug hot", "propane smell", "smell propane", "smell sulfur",
    "flames rolling", "flames shooting", "see flames", "burnt smell", "smell burnt", "shocked me",
    "filling with smoke", "electrical fire", "monoxide leak", "monoxide in",
    // Heating and drains
    "no water", "shivering", "sewage", "toilet backing up", "drain backing up", "no heating", "boiler broken",
    "boiler is out", "boiler not working", "freezing cold", "we are freezing", "sewer coming up",
    // Doors and roof
    "locked out", "locked inside", "stuck in lift", "trapped", "broken into", "broke in", "break in", "burgled",
    "blown off", "raining into", "raining in", "kicked in", "can't get in", "can't get out", "stuck in elevator",
    "child locked", "child inside", "keys inside", "key won't turn", "door jammed", "can't lock", "won't close",
    "won't lock", "locked in bathroom", "burglars", "can't open door inside",
];

#[rustfmt::skip]
const ES: &[&str] = &[
    "emergencia", "urgente", "urgencia", "vengan ya", "vengan rápido", "venir ya", "manden a alguien", "socorro",
    "auxilio", "urge", "cuanto antes", "fontanero ya",
    // Water
    "inundación", "inundado", "reventado", "fuga de agua", "sale agua", "palmo de agua", "no para", "lloviendo en",
    "lloviendo dentro", "sótano agua", "agua sótano", "no consigo cerrar llave", "no puedo cerrar llave",
    "viniendo abajo", "mojando", "lloviendo encima", "llueve dentro", "llueve encima", "vecina agua",
    "agua del techo", "pérdida de agua", "agua por todos lados", "agua por todas partes", "agua por el enchufe",
    "escape en", "agua sale", "hay mucha agua", "perdiendo mucha agua", "agua hirviendo", "echando agua", "tubo roto",
    "roto tubo", "sale del techo", "gotea techo", "techo cae", "cae techo", "encharcado", "achicando agua",
    "sigue saliendo", "desborda", "lleno de agua",
    "centímetros de agua", "charco", "inodoro sale", "váter sale",
    // Gas, fire, electricity
    "fuga de gas", "olor a gas", "huele a quemado", "olor a quemado", "monóxido", "incendio", "fuego", "hay humo",
    "sale humo", "chispas", "cortocircuito", "calambre", "calambrazo", "descarga eléctrica", "cable pelado",
    "explotado", "sin luz", "se fue la luz", "sin electricidad", "sin corriente", "pérdida de gas", "escape de gas",
    "echando humo", "se quema", "no hay luz", "no tenemos luz", "no tengo luz", "no hay electricidad", "olemos gas",
    "pita detector", "detector pita", "huele gas", "gas huele", "huele raro", "gas no se apaga", "enchufe humo",
    "humo enchufe", "me dio descarga", "saltó la luz", "alarma pitando", "humo negro", "huele a huevos", "olor a huevos",
    // Heating and drains
    "sin calefacción", "sin agua", "aguas negras", "aguas fecales", "caca", "no funciona la calefacción",
    "no hay agua", "estoy helada", "caldera no funciona", "caldera roto", "no tenemos calefacción",
    "no hay calefacción", "se estropeó calefacción", "calefacción estropeado",
    // Doors
    "encerrado", "partió llave", "rompió llave", "acaban de robar", "me robaron", "han robado", "entraron a robar", "abrir puerta dentro",
    "respirador", "no puedo salir", "atrapado", "perdí las llaves", "me quedé fuera", "me quedé afuera",
    "no puedo entrar", "atorada", "hijo dentro", "llaves dentro", "no tengo llaves", "puerta no cierra",
    "roto puerta", "llave no gira", "puerta atascó",
];

#[rustfmt::skip]
const FR: &[&str] = &[
    "urgence", "urgent", "venez vite", "au plus vite", "tout de suite", "au secours", "dans l'heure",
    "plombier maintenant", "vite plombier",
    // Water
    "inondation", "fuite d'eau", "tuyau éclaté", "coule partout", "eau partout", "ruisselle", "impossible de couper",
    "resté dans la main", "déborde", "débordent", "coule chez", "fuit chez", "effondrer", "pleut dans", "pleut sur",
    "voisin eau", "goutte voisin", "en a partout", "coule plafond", "fuite plafond", "eau du plafond",
    "dégât des eaux", "impossible d'arrêter", "n'arrive pas à couper", "plein d'eau", "ballon fuit",
    "chauffe-eau fuit", "pas d'eau depuis", "vient de péter", "eau coule", "eau chez", "sous l'eau", "eau jusqu'au",
    "fuit de partout", "fuite énorme", "grosse fuite", "coule à flots", "coule encore", "éclaté tuyau",
    "plafond tomber", "plafond écroulé", "pas à fermer l'eau", "trouve pas robinet d'arrêt", "trempé",
    "centimètres d'eau", "flaque", "vient de se détacher", "eau remonte",
    // Gas, fire, electricity
    "fuite de gaz", "odeur de gaz", "sent le gaz", "monoxyde sonne", "vertiges", "incendie", "prend feu", "pris feu",
    "en feu", "de la fumée", "odeur de brûlé", "sent le brûlé", "plastique brûlé", "étincelles", "court-circuit",
    "décharge", "exploser", "plus d'électricité", "plus de courant", "plus de lumière", "panne de courant",
    "courant sauté", "ça fume", "prise fume", "prends du jus", "pris le jus", "début de feu", "fumée noire",
    "sent le cramé", "sent le plastique", "prend la fumée", "train de brûler", "vapeur sort", "gaz fuit",
    "gaz siffle", "sent bizarre", "veut plus s'éteindre", "le feu dans", "fume prise", "électrocuté", "mal à la tête",
    "mal au crâne", "fil dénudé", "détecteur sonne", "œufs pourris", "monoxyde n'arrête pas",
    // Heating and drains
    "plus de chauffage", "pas de chauffage", "plus d'eau", "pas d'eau chaude", "refoule", "refoulent",
    "égouts remontent", "égout remonte", "panne de chauffage", "chaudière marche plus", "chaudière morte",
    "chaudière plus marche", "plus marche chaudière", "ni chauffage", "wc remonte",
    // Doors
    "enfermé", "coincé", "bloqué dans", "bloqué à l'intérieur", "clé cassée", "cambriolé", "cambriolage",
    "serrure arrachée", "perdu mes clés", "ne peux pas rentrer", "n'arrive pas à rentrer", "ne peux pas sortir",
    "dehors sans clés", "porte claquée", "plus à l'ouvrir", "fils à l'intérieur", "fils dedans", "fils seuls",
    "porte ferme plus", "porte ferme pas", "clé tourne pas", "défoncé porte", "clés dedans", "toit envolé", "voleurs",
    "pas à ouvrir la porte",
];

#[rustfmt::skip]
const DE: &[&str] = &[
    "Notfall", "dringend", "sofort kommen", "schnell kommen", "so schnell wie möglich", "Klempner sofort",
    "sofort Klempner",
    // Water
    "Überschwemmung", "überschwemmt", "überflutet", "Rohrbruch", "Wasserrohrbruch", "geplatzt", "Wasserschaden",
    "unter Wasser", "Wasser läuft", "läuft Wasser", "Wasser steht", "durch die Decke", "ausgelaufen", "läuft aus",
    "läuft über", "alles nass", "Absperrhahn", "Haupthahn", "steht Wasser", "Nachbar tropft", "Nachbarn tropft",
    "läuft beim Nachbarn", "Decke tropft", "Wasser überall", "überall Wasser", "leckt", "aufgeplatzt", "spritzt wie",
    "läuft von der Decke", "läuft auf", "läuft rein", "läuft voll", "spuckt Wasser", "schwimmt", "viel Wasser",
    "hört nicht auf", "Wasser nicht abgestellt", "Decke kommt runter", "Decke runtergekommen", "bis zu den Knöcheln",
    "großes Leck", "Wasser durch", "Eimer voll", "geflutet", "drückt in", "Zentimeter Wasser", "Pfütze", "gerade abgegangen",
    // Gas, fire, electricity
    "Gasgeruch", "Gasleck", "Gas tritt aus", "Melder piept", "Kohlenmonoxid", "Feuer", "Funken", "Rauch", "qualmt",
    "schmort", "verschmort", "knistert", "riecht verbrannt", "Stromschlag", "gewischt bekommen", "Schlag bekommen",
    "Kurzschluss", "kein Strom", "Strom ausgefallen", "Stromausfall", "raucht", "stinkt verbrannt", "Gas ausströmt",
    "kein Licht", "ohne Strom", "Brandmeldeanlage", "nach Gas", "wie Gas", "Gaszähler zischt", "Gasherd zischt",
    "Gasflasche zischt", "geht nicht mehr aus", "brennt", "Strom weg", "Sicherung raus", "Sicherung fliegt",
    "Melder geht los", "Kohlenmonoxidmelder", "schwindelig", "faule Eier", "Melder piepst", "Steckdose heiß",
    // Heating and drains
    "keine Heizung", "Heizungsausfall", "Heizung geht nicht", "geht Heizung nicht", "kein Warmwasser", "kein Wasser",
    "friere", "Abwasser", "kommt hoch", "Brühe hoch", "Heizung funktioniert nicht", "Heizung läuft nicht", "friert",
    "Heizung tot", "Heizung springt nicht an", "Fäkalien",
    // Doors and roof
    "ausgesperrt", "eingesperrt", "eingeschlossen", "eingebrochen", "Einbruch", "Schlüssel abgebrochen",
    "macht nicht auf", "regnet rein", "regnet ins", "Dach abgedeckt", "Beatmungsgerät", "komme nicht rein",
    "komme nicht in die Wohnung", "komme nicht raus", "Schlüssel verloren", "steckengeblieben", "kriegt nicht auf",
    "Kind drin", "eingetreten", "eingeschlagen", "Einbrecher", "Schlüssel weg", "Schlüssel dreht nicht",
    "Tür zugefallen", "Tür nicht zu", "kommt nicht raus", "Aufzug steckt", "innen nicht auf",
];

#[rustfmt::skip]
const PT: &[&str] = &[
    "emergência", "urgente", "urgência", "vem logo", "vir agora", "venham já", "venham rápido", "socorro",
    "ajuda rápido", "encanador agora", "venham depressa",
    // Water
    "inundação", "alagamento", "estourou", "rompeu", "vazamento de água", "jorrando", "cheia de água",
    "continua a subir", "deitar água", "transbordou", "não pára", "rachou", "está a encher", "não consigo fechar",
    "escorrer", "chovendo dentro", "teto cedeu", "teto caindo", "chovendo em", "vizinha pingando", "vizinha água",
    "rebentou", "vazando muito", "água pelo teto", "água do teto", "água por todo lado", "inundou",
    "esquentador verter", "pingando no", "chovendo no", "arrebentou", "água saindo", "saindo água", "saindo do teto",
    "cuspir água", "entrar água", "entrando chuva", "enchendo de água", "debaixo de água", "desligar a água",
    "fechar a água", "não desliga", "saiu na minha mão", "vazamento enorme", "caiu teto", "teto cair", "muita água",
    "centímetros de água", "uma poça", "acabou de soltar",
    // Gas, fire, electricity
    "vazamento de gás", "fuga de gás", "cheiro de queimado", "cheiro a queimado", "monóxido", "incêndio",
    "pegando fogo", "a arder", "chama por fora", "saindo fumaça", "faíscas", "curto-circuito", "levei choque",
    "sem luz", "sem energia", "acabou a energia", "acabou a luz", "faltou luz", "tomei choque", "apanhei choque",
    "vazando gás", "explodiu", "a sair fumo", "sem eletricidade", "faltou energia", "está a queimar",
    "fumaça no quadro", "cheirando gás", "gás chiando", "chiando gás", "fedendo a gás", "fumaça na tomada",
    "tomada fumaça", "fogo na", "deu choque", "caiu disjuntor", "respirador", "plástico queimado", "soltando vapor",
    "deitar fumo", "cheiro de ovo", "tomada quente",
    // Heating and drains
    "sem aquecimento", "sem água", "esgoto", "minha caldeira parou", "caldeira morreu", "caldeira não funciona",
    "nem aquecimento", "cocô",
    // Doors
    "trancou", "preso dentro", "preso no", "parti chave", "quebrou chave", "chave partida", "arrombaram",
    "assaltaram", "roubaram", "tranquei", "preso na", "fechadura encravou", "não consigo entrar", "não consigo sair",
    "perdi a chave", "perdi as chaves", "fiquei fora", "filho preso", "filho dentro", "porta não fecha",
    "entraram em casa", "porta bateu", "chaves dentro", "não consegue sair", "não consegue abrir", "ladrões",
];

#[rustfmt::skip]
const AR: &[&str] = &[
    "طارئ", "طوارئ", "ضروري", "عاجل", "مستعجل", "بسرعة", "النجدة", "سباك الحين", "الحقوني",
    // Water
    "غرق", "غرقان", "مغرق", "فيضان", "انفجر", "فرقع", "المطر ينزل", "من السقف", "يمتلئ بالمياه", "تفور", "انشق",
    "يفيض", "المطر يفوت", "ماسورة مكسورة", "فاض", "طافح", "السخان يسرب", "ماء بتعلى", "ماء نازل",
    "نازل ماء", "مليان ماء", "تسريب كبير", "السقف وقع", "منفوخ", "مش عارف اقفل", "لاقي المحبس", "خرم ماسورة",
    "سنتيمتر ماء", "بركة ماء", "انفلت",
    // Gas, fire, electricity
    "رائحة غاز", "تسريب غاز", "الكربون", "حريق", "ريحة شياط", "طالع دخان", "شرار", "كهربني", "اتكهربت", "سلك عريان",
    "انقطعت الكهرباء", "انقطع التيار", "بدون كهرباء", "خرج دخان", "تكهربني", "في دخان", "نار", "طالع بخار",
    "الغاز نازل", "الغاز يصفر", "الفيش دخان", "دخان الفيش", "بلاستيك محروق", "القاطع يفصل", "راسي يوجعني",
    "الكهرباء قاطعة", "بيض فاسد", "الفيش ساخن",
    // Heating and drains
    "بدون تدفئة", "المجاري", "لا يوجد ماء", "بدون ماء", "التدفئة لا تعمل",
    "التدفئة خربان", "ما عندنا تدفئة", "الدفاية ما تشتغل", "لا تدفئة", "مافي ماء",
    // Doors
    "محبوس", "ضيعت مفاتيحي", "المفتاح انكسر", "المفتاح جوا", "حرامية", "انسرق", "اتقفل عليا", "نسيت المفتاح",
    "ما اقدر ادخل", "مش عارف ادخل", "برا البيت", "ما يقدر يطلع", "بالاسانسير", "قفلت الباب", "ابني جوا", "مو راضي",
    "الباب ما يفتح", "الباب مقفول", "ضاعت المفاتيح", "القفل معلق", "كسروا باب", "ما تقدر تفتح",
];

pub(super) fn for_language(language: &str) -> &'static [&'static str] {
    match language {
        "ar" => AR,
        "de" => DE,
        "en" => EN,
        "es" => ES,
        "fr" => FR,
        "pt" => PT,
        _ => &[],
    }
}

pub(super) fn by_language() -> BTreeMap<String, Vec<String>> {
    let phrases = |language| {
        let situations = super::implied_emergencies::SITUATIONS
            .iter()
            .filter(|_| language == "en")
            .map(|(example, _)| example);
        for_language(language).iter().chain(situations).map(|&phrase| phrase.to_owned()).collect()
    };
    ["ar", "de", "en", "es", "fr", "pt"].map(|language| (language.to_owned(), phrases(language))).into()
}

/// Normalized substrings that identify the phrases about gas, fire, carbon monoxide, and an alarm of any kind. The first
/// match decides.
pub(super) const HAZARDS: [&str; 4] = [
    "gas gaz propane sulfur egg huevo oeuf eier ovo غاز بيض",
    "fire flame smok burn incendi fuego humo quema feu fum brule crame rauch qualm brenn brand fogo arder queima حريق دخان نار شياط محروق",
    "monox الكربون",
    "alarm detect melder",
];

pub(super) fn is_hazard(phrase: &str) -> bool {
    hazard_of(phrase).is_some()
}

/// The phrase's entry in [`HAZARDS`].
pub(super) fn hazard_of(phrase: &str) -> Option<&'static str> {
    let phrase = crate::text::simplify::simplify(phrase);
    HAZARDS.into_iter().find(|hazard| hazard.split(' ').any(|part| phrase.contains(part)))
}
