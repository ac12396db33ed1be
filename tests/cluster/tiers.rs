//! The tiers that `FIREBREAK_TIER` selects. A test is in the long tier if its path has the module
//! `long`, and otherwise in the short one.
//!
//! To be in both, a test is re-exported from the module `long` of its file. It then calls
//! [`by_tier`], or uses a temporary cluster, which has stub CRDs in the short tier.

/// Returns `short` in the short tier, and otherwise `full`.
pub(crate) fn by_tier<T>(short: T, full: T) -> T {
    if Tier::selected() == Some(Tier::Short) { short } else { full }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tier {
    Short,
    Long,
}

impl Tier {
    /// Returns the tier that is selected, or `None` for all tests at their full load.
    fn selected() -> Option<Self> {
        match std::env::var("FIREBREAK_TIER").as_deref() {
            Ok("all") | Err(_) => None,
            Ok("short") => Some(Self::Short),
            Ok("long") => Some(Self::Long),
            Ok(other) => panic!("FIREBREAK_TIER is {other:?}, expected short, long or all"),
        }
    }
}

/// Whether `test` is in the selected tier. `all` has the names of all tests.
pub(crate) fn is_in_selected_tier(test: &str, all: &[&str]) -> bool {
    let is_long = test.contains("::long::");
    match Tier::selected() {
        Some(tier) => is_long == (tier == Tier::Long),
        // A test that is in both tiers runs once.
        None => !is_long || !all.contains(&test.replace("::long::", "::").as_str()),
    }
}
