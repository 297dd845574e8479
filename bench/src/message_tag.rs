//! Tags that identify a message wherever its text appears, in any encoding.

const PREFIX: &[u8] = b"zq";
const DIGITS: usize = 16;

pub fn encode(number: u64) -> String {
    format!("zq{number:016x}")
}

pub fn find(text: &[u8]) -> Option<u64> {
    text.windows(PREFIX.len() + DIGITS).filter(|window| window.starts_with(PREFIX)).find_map(|window| {
        let digits = std::str::from_utf8(&window[PREFIX.len()..]).ok()?;
        u64::from_str_radix(digits, 16).ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_tag_in_form_encoded_body() {
        let text = format!("To=%2B1500&Body=New+chat%3A+{}+Hello", encode(0xabc));
        assert_eq!(find(text.as_bytes()), Some(0xabc));
        assert_eq!(find(b"Body=zqnothing+here+at+all+zq"), None);
    }
}
