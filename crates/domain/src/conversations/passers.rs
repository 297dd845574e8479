//! The teammates who have passed an emergency.

use serde::{Deserialize, Serialize};

use crate::ids::TeammateId;

/// How many passers are remembered. More than this is rare, and the earliest are then recorded as unknown.
const KNOWN_MAX: usize = 4;

/// Stored as a list in the order that they passed, with a `null` first if some are unknown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "Vec<Option<TeammateId>>", into = "Vec<Option<TeammateId>>")]
pub struct Passers {
    /// Latest first.
    known: [Option<TeammateId>; KNOWN_MAX],
    /// Whether someone else has passed too.
    has_unknown: bool,
}

impl Passers {
    pub const UNKNOWN: Self = Self { known: [None; KNOWN_MAX], has_unknown: true };

    #[must_use]
    pub fn with(mut self, teammate: TeammateId) -> Self {
        let earlier_place = self.known.iter().position(|known| *known == Some(teammate));
        let freed_place = earlier_place.unwrap_or(KNOWN_MAX - 1);
        self.has_unknown |= earlier_place.is_none() && self.known[freed_place].is_some();

        self.known[..=freed_place].rotate_right(1);
        self.known[0] = Some(teammate);
        self
    }

    pub const fn latest(&self) -> Option<TeammateId> {
        self.known[0]
    }

    pub fn may_include(&self, teammate: TeammateId) -> bool {
        self.has_unknown || self.known.contains(&Some(teammate))
    }
}

impl From<Vec<Option<TeammateId>>> for Passers {
    fn from(list: Vec<Option<TeammateId>>) -> Self {
        let none_known = Self { has_unknown: list.contains(&None), ..Self::default() };
        list.into_iter().flatten().fold(none_known, Self::with)
    }
}

impl From<Passers> for Vec<Option<TeammateId>> {
    fn from(passers: Passers) -> Self {
        let known = passers.known.into_iter().rev().filter(Option::is_some);
        passers.has_unknown.then_some(None).into_iter().chain(known).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn teammate(number: u128) -> TeammateId {
        TeammateId::from_uuid(uuid::Uuid::from_u128(number))
    }

    #[test]
    fn passing_again_counts_once() {
        let passers = [1, 2, 1, 3, 4, 2].into_iter().map(teammate).fold(Passers::default(), Passers::with);

        assert_eq!(Vec::from(passers), [1, 3, 4, 2].map(teammate).map(Some));
        assert_eq!(passers.latest(), Some(teammate(2)));
        assert!(!passers.may_include(teammate(5)));
    }

    #[test]
    fn passer_who_no_longer_fits_still_counts() {
        let passers = (1..=5).map(teammate).fold(Passers::default(), Passers::with);
        assert!(passers.may_include(teammate(1)));
        assert_eq!(Passers::from(Vec::from(passers)), passers);
    }
}
