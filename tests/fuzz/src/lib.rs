//! Shared by the fuzz targets.

use std::sync::LazyLock;

use deskbell_domain::settings::NotificationSettings;

pub static SETTINGS: LazyLock<NotificationSettings> = LazyLock::new(|| NotificationSettings {
    business_name: "Acme".to_owned(),
    ..NotificationSettings::default()
});

/// Reads `start~~middle~~end`, and repeats the middle until the input has `bytes_max`. A fuzzer rarely builds the long,
/// repetitive inputs that expose quadratic work.
pub fn stretch(input: &[u8], bytes_max: usize) -> Vec<u8> {
    let stretched = || {
        let (start, rest) = split(input)?;
        let (middle, end) = split(rest)?;
        let times = bytes_max.saturating_sub(start.len() + end.len()).checked_div(middle.len())?;
        Some([start, &middle.repeat(times), end].concat())
    };
    stretched().unwrap_or_else(|| input.to_vec())
}

pub fn stretch_text(input: &[u8], bytes_max: usize) -> String {
    String::from_utf8_lossy_owned(stretch(input, bytes_max))
}

fn split(input: &[u8]) -> Option<(&[u8], &[u8])> {
    let index = input.windows(2).position(|pair| pair == b"~~")?;
    Some((&input[..index], &input[index + 2..]))
}
