//! Fits a message on one line.

/// Between messages that are quoted together.
pub const SEPARATOR: &str = " / ";

/// Trims the text and collapses each run of white space and control characters into one space.
pub fn single_line(text: &str) -> impl Iterator<Item = char> {
    let is_gap = |c: char| c.is_whitespace() || c.is_control();
    let mut gap = false;
    text.trim_matches(is_gap).chars().filter_map(move |c| {
        let repeated = gap && is_gap(c);
        gap = is_gap(c);
        (!repeated).then_some(if gap { ' ' } else { c })
    })
}

/// The text as a [`single_line`], truncated to `max_chars` including a trailing `...`.
pub fn preview(text: &str, max_chars: usize) -> String {
    const ELLIPSIS: &str = "...";
    let mut line: Vec<char> = single_line(text).take(max_chars.saturating_add(1)).collect();
    if line.len() <= max_chars {
        return line.into_iter().collect();
    }
    line.truncate(max_chars.saturating_sub(ELLIPSIS.len()));
    let kept: String = line.into_iter().collect();
    format!("{}{}", kept.trim_end(), &ELLIPSIS[..ELLIPSIS.len().min(max_chars)])
}
