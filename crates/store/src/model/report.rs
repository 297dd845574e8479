/// Texts that the provider accepted or may have accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextUsage {
    pub messages: u64,
    pub segments: u64,
}
