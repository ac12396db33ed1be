//! Decodes base64 in Secrets and scripts.

use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine as _, alphabet};

/// Minimum length of a base64 string that is decoded.
const MIN_ENCODED_LEN: usize = 40;

/// Returns the base64 strings in `text`, each with what it decodes to: either the entire text, which
/// may be line-wrapped, or individual words.
pub(crate) fn find_encoded(text: &str) -> Vec<(&str, String)> {
    let encoded: String = text.split_whitespace().collect();
    let encoded = encoded.trim_end_matches('=');
    if encoded.chars().all(is_base64_char)
        && let Some(plain) = decode(encoded)
    {
        return vec![(text, plain)];
    }

    let words = text.split(|letter| !is_base64_char(letter));
    words.filter_map(|word| Some((word, decode(word)?))).collect()
}

fn is_base64_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || "+/-_".contains(c)
}

/// Decodes a word of at least `MIN_ENCODED_LEN` characters, in the standard or URL-safe alphabet,
/// with or without padding.
fn decode(word: &str) -> Option<String> {
    const LENIENT: GeneralPurpose = GeneralPurpose::new(
        &alphabet::STANDARD,
        GeneralPurposeConfig::new()
            .with_decode_allow_trailing_bits(true)
            .with_decode_padding_mode(DecodePaddingMode::Indifferent),
    );
    if word.len() < MIN_ENCODED_LEN {
        return None;
    }
    let standard = word.replace('-', "+").replace('_', "/");
    // A single trailing character does not encode a byte.
    let usable_len = standard.len() - usize::from(standard.len() % 4 == 1);
    let bytes = LENIENT.decode(standard.get(..usable_len)?).ok()?;
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decode_all(text: &str) -> Vec<String> {
        find_encoded(text).into_iter().map(|(_, decoded)| decoded).collect()
    }

    #[test]
    fn base64_is_found_alone_wrapped_and_among_words() {
        let encoded = "YXBpVmVyc2lvbjogY2hhb3MtbWVzaC5vcmcvdjFhbHBoYTEK";
        let plain = "apiVersion: chaos-mesh.org/v1alpha1\n";
        let (one, two) = encoded.split_at(20);
        for text in [
            encoded.to_owned(),
            format!("{one}\n  {two}\n"),
            format!("echo {encoded} | base64 -d | kubectl apply -f -"),
            format!("echo {encoded}"),
            format!("{encoded}x"),
        ] {
            assert_eq!(decode_all(&text), [plain], "{text}");
        }
    }

    #[test]
    fn binary_data_and_plain_words_are_ignored() {
        assert!(decode_all(&"_".repeat(50)).is_empty());
        assert!(decode_all("make build").is_empty());
    }

    #[test]
    fn forty_characters_are_the_minimum_length() {
        let encoded = "a2luZDogUG9kQ2hhb3MKYXBpVmVyc2lvbjogdjEK";
        assert_eq!(decode_all(encoded), ["kind: PodChaos\napiVersion: v1\n"]);
        let shorter = encoded.split_at(MIN_ENCODED_LEN - 1).0;
        assert!(decode_all(shorter).is_empty());
    }
}
