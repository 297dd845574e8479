//! Maps locales to text-to-speech voices.
//!
//! Source: <https://www.twilio.com/docs/voice/twiml/say/text-speech>. The account's default voice fails on
//! languages it doesn't support, so every language except English specifies a voice.

/// (lowercase browser locale, Twilio language, standard-tier voice)
const VOICES: &[(&str, &str, &str)] = &[
    ("ar", "arb", "Polly.Zeina"),
    ("bg", "bg-BG", "Google.bg-BG-Standard-B"),
    ("ca", "ca-ES", "Google.ca-ES-Standard-B"),
    ("cs", "cs-CZ", "Google.cs-CZ-Standard-B"),
    ("cy", "cy-GB", "Polly.Gwyneth"),
    ("da", "da-DK", "Polly.Naja"),
    ("de", "de-DE", "Polly.Marlene"),
    ("el", "el-GR", "Google.el-GR-Standard-B"),
    ("es", "es-US", "Polly.Penelope"),
    ("es-es", "es-ES", "Polly.Conchita"),
    ("es-mx", "es-MX", "Polly.Mia"),
    ("fi", "fi-FI", "Google.fi-FI-Standard-B"),
    ("fil", "fil-PH", "Google.fil-PH-Standard-A"),
    ("fr", "fr-FR", "Polly.Celine"),
    ("fr-ca", "fr-CA", "Polly.Chantal"),
    ("he", "he-IL", "Google.he-IL-Standard-A"),
    ("hi", "hi-IN", "Google.hi-IN-Standard-A"),
    ("hu", "hu-HU", "Google.hu-HU-Standard-B"),
    ("id", "id-ID", "Google.id-ID-Standard-A"),
    ("is", "is-IS", "Polly.Dora"),
    ("it", "it-IT", "Polly.Carla"),
    ("ja", "ja-JP", "Polly.Mizuki"),
    ("ko", "ko-KR", "Polly.Seoyeon"),
    ("nb", "nb-NO", "Polly.Liv"),
    ("nl", "nl-NL", "Polly.Lotte"),
    ("nn", "nb-NO", "Polly.Liv"),
    ("no", "nb-NO", "Polly.Liv"),
    ("pl", "pl-PL", "Polly.Ewa"),
    ("pt", "pt-BR", "Polly.Vitoria"),
    ("pt-pt", "pt-PT", "Polly.Ines"),
    ("ro", "ro-RO", "Polly.Carmen"),
    ("ru", "ru-RU", "Polly.Tatyana"),
    ("sk", "sk-SK", "Google.sk-SK-Standard-B"),
    ("sv", "sv-SE", "Polly.Astrid"),
    ("th", "th-TH", "Google.th-TH-Standard-A"),
    ("tr", "tr-TR", "Polly.Filiz"),
    ("uk", "uk-UA", "Google.uk-UA-Standard-A"),
    ("vi", "vi-VN", "Google.vi-VN-Standard-A"),
    ("zh", "cmn-CN", "Polly.Zhiyu"),
    ("zh-hk", "yue-HK", "Google.yue-HK-Standard-A"),
];

/// Returns the Twilio language and voice for `locale`, preferring a regional match.
pub(super) fn find(locale: &str) -> Option<(&'static str, &'static str)> {
    let locale = locale.to_ascii_lowercase();
    let mut subtags = locale.split(['-', '_']);
    let language = subtags.next()?;
    let regional = subtags.find(|subtag| subtag.len() == 2).map(|region| format!("{language}-{region}"));
    let row = |tag: &str| VOICES.iter().find(|row| row.0 == tag).map(|row| (row.1, row.2));
    regional.as_deref().and_then(row).or_else(|| row(language))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn region_without_voice_falls_back_to_language() {
        for (locale, expected) in [
            ("fr-CA", Some("fr-CA")),
            ("fr-BE", Some("fr-FR")),
            ("es-419", Some("es-US")),
            ("zh-Hant-HK", Some("yue-HK")),
            ("PT_pt", Some("pt-PT")),
            ("en-GB", None),
            ("tlh", None),
            ("", None),
        ] {
            assert_eq!(find(locale).map(|(language, _)| language), expected, "{locale}");
        }
    }
}
