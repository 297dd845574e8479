//! The thread rule: which chat a customer's text belongs to, and who may read the replies.
//!
//! Staff see one thread for the website and for texts. Anyone can type a number, though, so the visitor sees neither
//! that number's texts nor the replies to them.

/// A website chat whose current number has texted.
#[derive(Clone, Copy, Debug)]
pub struct SharedThread {
    pub is_opted_out: bool,
    /// Whether the visitor has written since staff replied to the last text.
    pub has_visitor_returned: bool,
}

impl SharedThread {
    /// A visitor can't redirect replies by writing in between. Only the phone's owner can, by opting out.
    pub const fn is_text_only(self) -> bool {
        !(self.is_opted_out && self.has_visitor_returned)
    }
}
