//! Builds a voicemail's text from speech results. Each turn is a line, and tabs separate its partial results.

use super::SPEECH_CHARS_MAX;
use crate::text::simplify::simplify;

/// A final result replaces its turn. A partial one may revise the last, or start over with only the next words.
pub fn add_speech(transcript: &str, turn: u8, speech: &str, is_partial: bool) -> String {
    let speech: String = speech.replace(char::is_control, " ").chars().take(SPEECH_CHARS_MAX).collect();
    let mut lines = transcript.lines().chain(std::iter::repeat(""));
    let mut turns: Vec<&str> = lines.by_ref().take(turn.into()).collect();
    let current = lines.next().filter(|_| is_partial).unwrap_or_default();

    let mut parts: Vec<&str> = current.split_terminator('\t').collect();
    while parts.pop_if(|last| is_revised_by(last, &speech)).is_some() {}
    parts.push(&speech);
    let line: String = parts.join("\t").chars().take(SPEECH_CHARS_MAX).collect();
    turns.push(&line);
    turns.join("\n")
}

/// Whether most of the earlier words are still there, perhaps completed.
fn is_revised_by(earlier: &str, later: &str) -> bool {
    let later = simplify(later);
    let earlier = simplify(earlier);
    let kept = earlier.split_whitespace().filter(|word| later.contains(&format!(" {word}"))).count();
    kept * 2 > earlier.split_whitespace().count()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after_partials(results: &[&str]) -> String {
        results.iter().fold(String::new(), |transcript, speech| add_speech(&transcript, 0, speech, true))
    }

    #[test]
    fn partial_result_that_starts_over_keeps_earlier_words() {
        assert_eq!(
            after_partials(&["I smell", "I smell gas", "at 12", "at 12 Elm"]),
            "I smell gas\tat 12 Elm"
        );
        assert_eq!(after_partials(&["I smell gas", "I am outside"]), "I smell gas\tI am outside");
    }

    #[test]
    fn revised_and_final_results_repeat_nothing() {
        assert_eq!(after_partials(&["wat", "Water is lea", "Water was leaking"]), "Water was leaking");
        assert_eq!(after_partials(&["A pipe", "burst", "A pipe burst here"]), "A pipe burst here");
        assert_eq!(add_speech("Hello\neye\tsmell", 1, "I smell gas", false), "Hello\nI smell gas");
    }
}
