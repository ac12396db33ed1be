//! Keyed hash (SipHash-2-4). Without the key, a digest cannot be matched to its input, which
//! prevents dictionary attacks.

use siphasher::sip::SipHasher24;

/// SipHash key, derived from a salt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Key(u64, u64);

/// Fixed, public keys that derive the two halves of a key from one salt.
const DERIVATION_KEYS: [Key; 2] = [Key(0, 1), Key(2, 3)];

impl Key {
    pub(super) fn from_salt(salt: &str) -> Self {
        let [one, other] = DERIVATION_KEYS.map(|half| half.digest(salt.as_bytes()));
        Self(one, other)
    }

    pub(super) fn digest(self, text: &[u8]) -> u64 {
        SipHasher24::new_with_keys(self.0, self.1).hash(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digests_match_published_siphash_test_vectors() {
        let key = Key(0x0706_0504_0302_0100, 0x0f0e_0d0c_0b0a_0908);
        let text: Vec<u8> = (0..15).collect();
        assert_eq!(key.digest(&text), 0xa129_ca61_49be_45e5);
        assert_eq!(key.digest(&[]), 0x726f_db47_dd0e_0e31);
    }

    #[test]
    fn different_salts_give_different_keys() {
        assert_ne!(Key::from_salt("a"), Key::from_salt("b"));
        assert_eq!(Key::from_salt("a"), Key::from_salt("a"));
    }
}
