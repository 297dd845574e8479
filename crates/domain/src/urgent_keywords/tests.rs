mod everyday_words;
mod other_words;

use proptest::prelude::*;
use serde_json::json;

use super::*;

fn words(words: &[&str]) -> UrgentKeywords {
    UrgentKeywords::new([("en".to_owned(), words.iter().map(|&word| word.to_owned()).collect())].into())
        .unwrap()
}

#[test]
fn defaults_detect_emergencies_in_five_languages() {
    let defaults = UrgentKeywords::default();
    for (text, found) in [
        ("Help, we have a GAS LEAK!!!", "gas leak"),
        ("A burst\n  pipe in the cellar", "burst"),
        ("The pipe has just burst", "burst"),
        ("no heating since yesterday", "no heating"),
        ("¡Es una EMERGENCIA!", "emergencia"),
        ("hay una inundacion en casa", "inundación"),
        ("C'est une fuite d’eau", "fuite d'eau"),
        ("tuyau e\u{301}clate\u{301}", "tuyau éclaté"),
        ("Wir haben eine ÜBERSCHWEMMUNG.", "Überschwemmung"),
        ("Uberschwemmung im Keller", "Überschwemmung"),
        ("vazamento de agua na cozinha", "vazamento de água"),
        ("ｆｌｏｏｄ", "flood"),
    ] {
        assert_eq!(defaults.matches(text), Some(found), "{text}");
    }
    for text in [
        "I would like a quote for a fireplace",
        "Hello",
        "",
        "🔥",
        "insurgently",
        "Brandenburg",
        "gas. Leakage",
    ] {
        assert_eq!(defaults.matches(text), None, "{text}");
    }
}

/// Sample messages written and labeled by a model, one per line: language, `u` (urgent) or `n` (not), text. A
/// blank line separates two sets with the same threshold; routine messages in the second resemble
/// emergencies.
const SENTENCES: &str = include_str!("tests/sentences.tsv");

#[test]
fn defaults_distinguish_emergencies_from_routine_questions() {
    let defaults = UrgentKeywords::default();
    let halves: Vec<_> = SENTENCES.split("\n\n").collect();
    assert_eq!(halves.len(), 2);
    for (half, expected) in halves.iter().flat_map(|half| [(half, "u"), (half, "n")]) {
        let mut all = 0;
        let mut wrong = Vec::new();
        for line in half.lines() {
            let [language, kind, text] = line.splitn(3, '\t').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            if kind != expected {
                continue;
            }
            all += 1;
            let found = defaults.matches(text);
            if found.is_some() != (expected == "u") {
                wrong.push(format!("{language} {found:?} {text}"));
            }
        }
        let percent_max = if expected == "u" { 5 } else { 36 };
        assert!(
            wrong.len() * 100 <= all * percent_max,
            "{} of {all} {expected}:\n{}",
            wrong.len(),
            wrong.join("\n")
        );
    }
}

/// Returns the misclassified messages with this label. A model wrote and labeled both files without seeing
/// the rules.
fn misclassified<'a>(messages: &'a str, label: &str) -> Vec<&'a str> {
    let texts = messages.lines().filter_map(|line| line.strip_prefix(label));
    texts.filter(|text| UrgentKeywords::default().matches(text).is_some() != (label == "urgent")).collect()
}

#[test]
fn tuned_messages_keep_their_results() {
    let sets = [include_str!("tests/tuning.tsv"), include_str!("tests/held_out.tsv")];
    let wrong = sets.map(|messages| ["urgent", "calm"].map(|label| misclassified(messages, label).len()));
    assert_eq!(wrong, [[17, 66], [7, 16]], "misses and false alarms");
}

#[test]
fn accuracy_matches_docs() {
    let count = |label: &str| {
        let lines = include_str!("tests/labeled_messages.tsv").lines();
        let texts: Vec<_> = lines.filter_map(|line| line.strip_prefix(label)?.strip_prefix('\t')).collect();
        let urgent = texts.iter().filter(|text| UrgentKeywords::default().matches(text).is_some()).count();
        let advised = texts.iter().filter(|text| is_hazard(text)).count();
        [texts.len(), urgent, advised]
    };

    assert_eq!(
        ["hazard", "emergency", "routine"].map(count),
        [[237, 198, 177], [413, 259, 3], [1_196, 157, 55]],
        "messages, urgent, and with safety advice; update docs/benchmarks.md"
    );
}

#[test]
fn ongoing_emergency_is_urgent_despite_routine_cues() {
    let defaults = UrgentKeywords::default();
    for text in [
        "the radiator just fell off the wall and water is shooting out",
        "el radiador se cayó de la pared y sale agua a chorros",
        "Der Heizkörper ist von der Wand gefallen und Wasser schießt heraus",
        "my boiler is out and i have a 2 week old baby",
        "ma chaudière est en panne et j'ai un bébé de deux semaines",
        "السخان واقف وعندي بيبي عمره اسبوعين",
        "The boiler you installed last year smells of gas",
        "The pipe you fixed last year has burst",
        "Gas leak at the heater you fitted last week",
        "Die Therme vom letzten Jahr riecht nach Gas",
        "La tubería que arreglaron el año pasado se reventó",
        "La chaudière installée l'année dernière sent le gaz",
        "O cano que consertaram no ano passado estourou",
        "Gas leak! last year you came too",
        "Fuite de gaz ! l'année dernière vous êtes venus aussi",
        "Fuga de gás! no ano passado também vieram",
        "what does it cost, water is pouring out of the ceiling right now",
        "cuánto cuesta, está cayendo agua del techo ahora mismo",
        "كم السعر، الماء ينزل من السقف الحين",
        "how much do you charge my kitchen is flooded",
        "was kostet das meine küche ist überschwemmt",
        "rohrbruch bitte schnell danke",
        "this is an emergency how much do you charge",
        "حالة طارئة بكم تجون",
        "pipe burst 10 minutes ago",
        "need a burst pipe fixed",
        "it smells a bit of gas",
        "watter evrywhere",
        "AC is out, 105 degrees, my mother is 90",
        "I smell gas, no rush",
    ] {
        assert!(defaults.matches(text).is_some(), "{text}");
    }
}

#[test]
fn past_events_and_routine_requests_are_not_urgent() {
    let defaults = UrgentKeywords::default();
    for text in [
        "The flood last year damaged my fence, can you quote a new one?",
        "La inundación del año pasado dañó mi valla, ¿me dan presupuesto?",
        "Die Überschwemmung letztes Jahr hat meinen Zaun beschädigt, machen Sie ein Angebot?",
        "السور خربه فيضان السنة الماضية، ممكن عرض سعر؟",
        "The freezing weather is coming, can you insulate my pipes",
        "Vem aí geada, podem isolar os meus canos?",
        "The shower is hissing a bit",
        "La douche siffle un peu",
        "Die Dusche zischt ein bisschen",
        "Do you sell fire doors?",
        "Tree roots in my sewer line again, when are you free?",
        "The pilot on the water heater blew out",
        "I live in Oakland and need a wire run",
        "The water is off at the meter",
        "I'm outside, the key is under the mat",
        "The smoke detector in the attic needs a battery",
        "I'm leaving now, the water bill is on the table",
        "We looked out the window and saw your van",
    ] {
        assert_eq!(defaults.matches(text), None, "{text}");
    }
}

#[test]
fn names_of_parts_and_everyday_phrases_are_not_urgent() {
    for text in [
        "The P-trap under my sink drips",
        "Good to go now",
        "The light bulb burned out",
        "Quote on an outdoor fire pit",
        "Need a carbon monoxide detector",
        "Necesito un detector de monóxido de carbono",
        "The tub overflow gasket is worn",
        "My spark igniter needs replacing",
        "Need an outlet for a hot tub",
        "The wall flashing is rusty",
        "Put a vent through the roof",
        "A small fire pit in my backyard",
        "Quote on fire sprinklers",
        "No more sparks, thank you",
        "Do you offer emergency service?",
        "I don't need emergency service",
    ] {
        assert_eq!(UrgentKeywords::default().matches(text), None, "{text}");
        assert!(!is_hazard(text), "{text}");
    }
}

#[test]
fn requests_for_haste_and_failed_parts_are_urgent() {
    for text in [
        "I need this fixed ASAP",
        "Can you get it repaired urgently",
        "I need emergency service",
        "My pipes are frozen",
        "AC not working need emergency service",
        "The sewage pump failed",
    ] {
        assert!(UrgentKeywords::default().matches(text).is_some(), "{text}");
    }
    for text in [
        "We have a carbon monoxide leak",
        "Monoxide alarm triggered",
        "stove on fire extinguisher empty",
        "The grill is burning out of control",
    ] {
        assert!(is_hazard(text), "{text}");
    }
}

#[test]
fn custom_phrase_ignores_synonyms_and_time_cues() {
    let words = words(&["quote", "water shooting", "flood"]);
    assert_eq!(words.matches("Could I have a quote next year?"), Some("quote"));
    assert_eq!(words.matches("Last year water was shooting out"), Some("water shooting"));
    assert_eq!(words.matches("Water is gushing out"), None);
    assert_eq!(
        words.matches("The flood last year damaged my fence"),
        None,
        "built-in keywords respect time cues"
    );
}

#[test]
fn phrase_matches_inflections_and_word_gaps() {
    let words = words(&["pipe burst", "leak"]);
    for text in ["The pipe has just now burst", "bursting pipes, pipe bursts", "it is leaking", "two leaks"] {
        assert!(words.matches(text).is_some(), "{text}");
    }
    for text in [
        "The pipe in the bathroom upstairs has burst",
        "burst pipe",
        "It is not a leak",
        "there isn't really any leak",
        "The pipe. Burst",
    ] {
        assert_eq!(words.matches(text), None, "{text}");
    }
    for text in ["I cannot stop the leak", "Oh no, a leak", "oh no a leak"] {
        assert!(words.matches(text).is_some(), "{text}");
    }
}

#[test]
fn keyword_does_not_match_in_another_language() {
    let words = UrgentKeywords::new([("de".to_owned(), vec!["Brand".to_owned()])].into()).unwrap();
    assert_eq!(words.matches("Which brand do you recommend?"), None);
    for text in ["Brand!", "brand im keller", "Hilfe, ein Brand"] {
        assert!(words.matches(text).is_some(), "{text}");
    }
}

#[test]
fn defaults_have_no_redundant_phrases() {
    for (language, words) in default_keywords::by_language() {
        let matcher = Matcher::new(&[(language.clone(), words.clone())].into());
        let mut redundant = Vec::new();
        for word in &words {
            assert!(UrgentKeywords::default().matches(word).is_some(), "{word}");
            // Situations and rewordings are broad, and an owner who removes one keeps the narrower phrases.
            let is_broad = |phrase: &str| {
                implied_emergencies::SITUATIONS.iter().any(|(name, _)| *name == phrase)
                    || Rule::rewordings(phrase).next().is_some()
            };
            let found = matcher.find(word, |other| other != word && !is_broad(other) && !is_broad(word));
            redundant.extend(found.map(|other| format!("{word} ({other})")));
        }
        assert_eq!(redundant, <[String; 0]>::default(), "{language}");
    }
}

#[test]
fn keywords_match_whole_words_only() {
    let words = words(&["gas leak", "fire", "24h"]);
    for text in
        ["fire", "(fire)", "fire!", "\u{feff}fire", "x\u{200b} fire", "on-fire", "¿fire?", "my 24h service"]
    {
        assert!(words.matches(text).is_some(), "{text:?}");
    }
    for text in ["firefly", "misfire", "fire1", "firé1", "Vegas leak", "gas leakproof", "124h"] {
        assert_eq!(words.matches(text), None, "{text:?}");
    }
    assert_eq!(words.matches("fire and gas leak"), Some("gas leak"), "first keyword in the list wins");
}

#[test]
fn overlapping_words_do_not_hide_each_other() {
    let words = words(&["gas smell here", "smell", "gas leak"]);
    assert_eq!(words.matches("gas smell there"), Some("smell"));
    assert_eq!(words.matches("gas gas leak"), Some("gas leak"));
}

#[test]
fn scripts_without_spaces_match_anywhere() {
    let words = words(&["漏水", "ไฟไหม้", "пожар"]);
    assert_eq!(words.matches("厨房漏水了"), Some("漏水"));
    assert_eq!(words.matches("ช่วยด้วยไฟไหม้บ้าน"), Some("ไฟไหม้"));
    assert_eq!(words.matches("ПОЖАР!"), Some("пожар"));
    assert_eq!(words.matches("пожарник"), None);
}

#[test]
fn sharp_s_and_dotted_i_fold() {
    let words = words(&["Straße", "İstanbul"]);
    assert!(words.matches("STRASSE").is_some());
    assert!(words.matches("istanbul").is_some());
}

#[test]
fn invalid_lists_are_rejected_with_specific_errors() {
    let error =
        |json: serde_json::Value| serde_json::from_value::<UrgentKeywords>(json).unwrap_err().to_string();
    assert!(error(json!({"en": ["ok", "  "]})).starts_with("urgent_words: \"  \" (en) must be a word"));
    assert!(error(json!({"en": ["!?"]})).starts_with("urgent_words: \"!?\" (en) must be a word"));
    assert!(error(json!({"en": ["a".repeat(61)]})).contains("1 to 60 characters"));
    assert!(error(json!({"en": vec!["a"; 1_001]})).contains("more than 1,000"));
    assert!(error(json!({"not a tag": []})).contains("language tags"));
    let many: BTreeMap<String, Vec<String>> = (0..33).map(|n| (format!("en-x-{n}"), vec![])).collect();
    assert!(error(json!(many)).contains("more than 32"));
    assert_eq!(UrgentKeywords::new(BTreeMap::new()).unwrap().matches("fire"), None);
}

#[test]
fn json_round_trips() {
    let defaults = UrgentKeywords::default();
    let json = serde_json::to_value(&defaults).unwrap();
    assert_eq!(json["de"][0], "Notfall");
    assert_eq!(serde_json::from_value::<UrgentKeywords>(json).unwrap(), defaults);
}

proptest! {
    #[test]
    fn keyword_matches_in_any_case_and_context(
        before in "(\\PC{0,30}[ .,!?])?",
        after in "([ .,!?]\\PC{0,30})?",
        upper in any::<bool>(),
    ) {
        // Uses a language without grammar support, where a random "no" cannot negate the word.
        let words = UrgentKeywords::new([("sv".to_owned(), vec!["Überflutung".to_owned()])].into()).unwrap();
        let word = if upper { "ÜBERFLUTUNG" } else { "uberflutung" };
        let text = format!("{before}{word}{after}");
        prop_assert_eq!(words.matches(&text), Some("Überflutung"));
    }

    #[test]
    fn valid_list_matches_its_own_keywords(list in proptest::collection::vec("\\PC{1,20}", 1..5)) {
        if let Ok(words) = UrgentKeywords::new([("en".to_owned(), list.clone())].into()) {
            for word in &list {
                prop_assert!(words.matches(word).is_some(), "{word:?}");
            }
        }
    }

    #[test]
    fn searching_never_panics(text in any::<String>()) {
        let _ = UrgentKeywords::default().matches(&text);
    }
}

#[test]
fn hazard_identifies_customer_language() {
    for (text, usual, language) in [
        ("Huele a gas en la cocina", "en", Some("es")),
        ("I smell gas", "es", Some("en")),
        ("Tem uma fuga de gás", "pt-BR", Some("pt")),
        ("Es riecht nach Gas", "en", Some("de")),
        ("A pipe has burst", "en", None),
    ] {
        assert_eq!(hazard_language(text, usual), language, "{text}");
    }
}
