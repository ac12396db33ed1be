//! The hash behind stored names, IDs and schedules, whose values must never change.

use std::hash::Hasher as _;

use fnv::FnvHasher;

/// Returns the 64-bit FNV-1a hash, which is the same on every machine and in every release. It is
/// not cryptographic, and does not hide its input.
pub(crate) fn stable_hash(bytes: impl IntoIterator<Item = u8>) -> u64 {
    let mut hasher = FnvHasher::default();
    for byte in bytes {
        hasher.write_u8(byte);
    }
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hash_matches_the_published_vectors_of_fnv_1a() {
        assert_eq!(stable_hash("".bytes()), 0xcbf2_9ce4_8422_2325);
        assert_eq!(stable_hash("foobar".bytes()), 0x8594_4171_f739_67e8);
    }
}
