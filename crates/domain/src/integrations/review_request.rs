//! The words that ask a customer for a review. They only fill the reply box: a person sends them.

use crate::text::language::language;

/// Asks for any review, because review sites forbid asking only for good ones. The link is last, so that no
/// punctuation joins it.
pub fn review_request(review_url: &str, locale: &str) -> String {
    let request = match &*language(locale) {
        "es" => "Gracias por elegirnos. Si tienes un minuto, nos ayudaría mucho tu reseña:",
        "fr" => "Merci de votre confiance. Si vous avez une minute, votre avis nous aiderait :",
        "de" => "Danke für Ihr Vertrauen. Wenn Sie eine Minute haben, freuen wir uns über Ihre Bewertung:",
        "pt" => "Agradecemos a preferência. Se tiver um minuto, deixe sua avaliação:",
        "ar" => "شكرًا لاختيارك لنا. إن سمح وقتك، يسعدنا أن تكتب تقييمًا:",
        _ => "Thanks for choosing us. If you have a minute, we'd appreciate a review:",
    };
    format!("{request} {review_url}")
}
