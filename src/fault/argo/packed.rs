//! Decodes base64 in Secrets and scripts.

use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine as _, alphabet};

/// Minimum length of a base64 string that is decoded.
const SHORTEST: usize = 40;

/// Returns the base64 strings in `text`, decoded: either the entire text, which may be
/// line-wrapped, or individual words.
pub(super) fn decoded(text: &str) -> Vec<String> {
    let packed: String = text.split_whitespace().collect();
    let packed = packed.trim_end_matches('=');
    if packed.chars().all(is_digit)
        && let Some(whole) = decode(packed)
    {
        return vec![whole];
    }
    text.split(|c| !is_digit(c)).filter_map(decode).collect()
}

fn is_digit(c: char) -> bool {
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
    if word.len() < SHORTEST {
        return None;
    }
    let standard = word.replace('-', "+").replace('_', "/");
    // A single trailing character does not encode a byte.
    let whole = standard.len() - usize::from(standard.len() % 4 == 1);
    let bytes = LENIENT.decode(standard.get(..whole)?).ok()?;
    String::from_utf8(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_in_base64_is_found_whole_wrapped_and_among_words() {
        let packed = "YXBpVmVyc2lvbjogY2hhb3MtbWVzaC5vcmcvdjFhbHBoYTEK";
        let plain = "apiVersion: chaos-mesh.org/v1alpha1\n";
        let (one, two) = packed.split_at(20);
        for text in [
            packed.to_owned(),
            format!("{one}\n  {two}\n"),
            format!("echo {packed} | base64 -d | kubectl apply -f -"),
            format!("echo {packed}"),
            format!("{packed}x"),
        ] {
            assert_eq!(decoded(&text), [plain], "{text}");
        }
    }

    #[test]
    fn what_is_no_text_is_left_alone() {
        assert!(decoded(&"_".repeat(50)).is_empty());
        assert!(decoded("make build").is_empty());
    }

    #[test]
    fn forty_characters_are_worth_a_look() {
        let packed = "a2luZDogUG9kQ2hhb3MKYXBpVmVyc2lvbjogdjEK";
        assert_eq!(decoded(packed), ["kind: PodChaos\napiVersion: v1\n"]);
        let shorter = packed.split_at(SHORTEST - 1).0;
        assert!(decoded(shorter).is_empty());
    }
}
