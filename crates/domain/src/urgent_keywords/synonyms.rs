//! Synonyms for the words of built-in phrases: "water pouring" also matches "water gushing".
//!
//! The first word of each row is the one that phrases use.

use std::collections::HashMap;
use std::sync::LazyLock;

use super::grammar::Language;
use super::keyword_rule::Word;
use crate::text::simplify::simplify;

#[rustfmt::skip]
const EN: &[&str] = &[
    "pouring gushing shooting spraying streaming squirting spurting pissing spilling flooding bubbling",
    "coming running pouring dripping leaking gushing going seeping streaming",
    "ceiling roof floor floorboards wall walls light lights socket sockets window stairs carpet",
    "boiler heating heater furnace radiators",
    "broken broke dead died gone stopped failed packed conked knackered bust",
    "power electricity electric electrics",
    "smell stinks stink reeks smelt",
    "pipe tap hose cylinder tank radiator valve boiler heater toilet",
    "burst split cracked exploded popped ruptured",
    "socket plug fuse wall cable wire wires switch oven cooker dryer washing dishwasher fan lights",
    "smoking sparking burning melting crackling smoke sparks flames flash",
    "child kid son daughter baby toddler mum mother dad father nan gran grandma grandad wife husband flatmate tenant neighbour",
    "locked stuck trapped",
    "door lock shutter key window",
    "jammed broken snapped smashed kicked broke stuck died",
    "plumber electrician locksmith somebody someone anyone engineer",
    "now tonight immediately asap",
    "turn shut switch",
];

#[rustfmt::skip]
const ES: &[&str] = &[
    "sale saliendo cae cayendo baja bajando entra entrando sube subiendo llega llegando chorrea brota gotea cayo salio",
    "tubo tuberia cano manguera grifo radiador calentador termo boiler calefon tanque tinaco cisterna bomba",
    "roto rompio revento reventado exploto rajo partio solto cayo salto",
    "caldera calefaccion calentador calefactor estufa boiler",
    "funciona va enciende prende arranca calienta",
    "techo pared lampara cuadro enchufe piso suelo escalera",
    "enchufe cuadro cable interruptor horno lavadora secadora nevera ventilador",
    "humo chispas fuego llamas",
    "quema quemando quemado ardiendo prendio",
    "hijo hija nino nina bebe mama madre papa padre abuela abuelo vecina vecino companera companero inquilina mujer marido",
    "encerrado atrapado atorado trancado",
    "puerta cerradura ventana persiana",
    "cierra cerrar abre abrir gira",
    "fontanero plomero electricista cerrajero alguien tecnico",
    "ya ahora ahorita inmediatamente",
];

#[rustfmt::skip]
const FR: &[&str] = &[
    "coule sort gicle passe traverse descend goutte rentre entre monte tombe jaillit pisse ruisselle",
    "tuyau canalisation conduite robinet flexible radiateur ballon cumulus chauffe joint vanne raccord",
    "eclate pete casse perce lache explose fendu creve saute tombe gele",
    "chaudiere chauffage radiateurs poele",
    "morte hs panne arretee",
    "marche allume demarre fonctionne chauffe",
    "plafond plancher mur murs escalier lustre lampe parquet sol tableau lit baignoire",
    "prise tableau compteur interrupteur four lave fil fils cable hotte seche",
    "fume brule crame etincelles fondu claque gresille fumee",
    "fils fille bebe enfant enfants mere pere mari femme voisine voisin coloc grand locataire",
    "enferme coince bloque",
    "porte serrure rideau verrou fenetre baie",
    "ferme ouvre tourne fermer ouvrir",
    "plombier electricien serrurier quelqu technicien",
    "maintenant vite immediatement urgence",
];

#[rustfmt::skip]
const DE: &[&str] = &[
    "lauft schiesst steigt tropft spritzt kommt stromt drangt druckt spruht sprudelt platschert",
    "rohr leitung wasserleitung schlauch hahn heizkorper boiler speicher therme dichtung ventil",
    "geplatzt gerissen gebrochen abgebrochen gefallen explodiert undicht kaputt ab aufgeplatzt",
    "heizung therme ofen",
    "tot weg kaputt ausgefallen aus kalt eimer defekt",
    "decke wand lampe treppe boden wande kuchendecke tur steckdose sicherungskasten",
    "steckdose sicherungskasten schalter kabel herd ofen trockner waschmaschine spulmaschine wand",
    "brennt raucht qualmt schmort funkt knistert blitzt knallt geknallt gefunkt",
    "sohn tochter kind baby mutter vater oma opa frau mann nachbarin nachbar mitbewohnerin mitbewohner mieter kinder vermieter",
    "eingesperrt eingeschlossen festgesteckt gefangen",
    "tur schloss schlussel tor rolltor haustur",
    "zu auf dreht",
    "klempner elektriker schlusseldienst jemand jemanden installateur monteur",
    "sofort jetzt",
];

#[rustfmt::skip]
const PT: &[&str] = &[
    "saindo sai cai caindo descendo desce subindo sobe entrando entra escorrendo escorrer pingando jorrando passando espirrando vazando chegando boiando",
    "cano torneira mangueira registro radiador esquentador termoacumulador boiler caixa tubo cilindro",
    "estourou rebentou arrebentou rachou quebrou explodiu partiu soltou furou caiu congelou rompeu",
    "caldeira aquecimento aquecedor esquentador",
    "morreu avariou quebrou pifou",
    "funciona liga arranca acende aquece",
    "teto parede paredes lampada piso chao escada laje quadro luz",
    "tomada quadro fio interruptor forno maquina secadora ficha exaustor fogao",
    "fumaca faisca faiscas fumo fogo chamas estalando",
    "filho filha bebe menino menina mae pai avo vo mulher marido vizinha vizinho colega nenem inquilino",
    "preso trancado trancou fechado",
    "porta fechadura chave portao janela",
    "fecha abre gira fechar abrir",
    "encanador canalizador eletricista chaveiro alguem tecnico",
    "agora ja imediatamente",
];

#[rustfmt::skip]
const AR: &[&str] = &[
    "نازل يتسرب ينقط طالع داخل يخرج يسرب يفور وصل يعلى يرش يدخل",
    "ماسورة مواسير حنفية خرطوم خزان سخان بويلر رادياتير محبس انبوبة",
    "انفجر انكسر انشق فرقع طق انخرم انقطع",
    "التدفئة الدفاية السخان الصوبة المدفأة",
    "خربان خربت معطلة واقفة وقفت بايظ عطلان توقفت متوقفة",
    "الفيش الفيشة لوحة طبلون الكبسة الغسالة الفرن السلك عداد الشفاط النشافة",
    "دخان شرار شرارة نار يولع طقطقة",
    "ابني بنتي امي ابوي والدي والدتي ولدي طفلي طفلتي زوجتي صاحبتي جارتنا البيبي الاولاد اولاد بيبي",
    "محبوس عالق",
    "الباب القفل المفتاح الشباك",
    "يفتح يقفل يسكر يلف ينزل",
    "سباك كهربائي نجار حد احد فني",
    "الحين دلوقتي هلق حالا الان الليلة",
];

/// Keyed by language and the stem of the row's first word.
static ROWS: LazyLock<HashMap<(&str, String), Vec<Word>>> = LazyLock::new(|| {
    let rows = [("ar", AR), ("de", DE), ("en", EN), ("es", ES), ("fr", FR), ("pt", PT)];
    let rows = rows.into_iter().filter_map(|(tag, rows)| Some((Language::find(tag)?, rows)));
    rows.flat_map(|(language, rows)| rows.iter().map(move |row| parse_row(language, row))).collect()
});

fn parse_row(language: &'static Language, row: &str) -> ((&'static str, String), Vec<Word>) {
    let words: Vec<_> = simplify(row).split_whitespace().map(|word| Word::new(language, word)).collect();
    ((language.tag, words[0].stem.clone()), words)
}

pub(super) fn lookup(language: &Language, stem: &str) -> &'static [Word] {
    ROWS.get(&(language.tag, stem.to_owned())).map_or(&[], Vec::as_slice)
}
