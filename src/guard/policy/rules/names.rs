//! Validation of the names and reasons in a policy.

use crate::api::reason::is_reason;
use crate::guard::policy::Reason;

/// Required format of a name or a reason.
pub(super) struct NameFormat {
    pub(super) is_valid: fn(&str) -> bool,
    /// Description of the accepted values.
    pub(super) expected: &'static str,
}

/// Format of a variable name, which expressions use as an identifier.
pub(super) const IDENTIFIER: NameFormat = NameFormat {
    is_valid: is_identifier,
    expected: "a name of letters, digits and _ that is not reserved in CEL, such as \"owner\"",
};

/// Format of a rule or condition name.
pub(super) const NAME: NameFormat = NameFormat {
    is_valid: is_qualified_name,
    expected: "a name of letters, digits, -, _ and ., such as \"owner-named\"",
};

/// Format of a custom reason.
pub(super) const REASON: NameFormat = NameFormat {
    is_valid: |text| is_reason(text) && !Reason::is_reserved(text),
    expected: "a PascalCase identifier that is not one of firebreak's built-in reasons, such as \"OwnerMissing\"",
};

/// Keywords and reserved words of CEL.
const RESERVED: [&str; 21] = [
    "as",
    "break",
    "const",
    "continue",
    "else",
    "false",
    "for",
    "function",
    "if",
    "import",
    "in",
    "let",
    "loop",
    "namespace",
    "null",
    "package",
    "return",
    "true",
    "var",
    "void",
    "while",
];

/// Maximum lengths of the name and of the prefix of a qualified name.
const MAX_LENGTHS: (usize, usize) = (63, 253);

fn is_identifier(text: &str) -> bool {
    let mut letters = text.bytes();
    let first = letters.next().is_some_and(|it| it == b'_' || it.is_ascii_alphabetic());
    first
        && letters.all(|it| it == b'_' || it.is_ascii_alphanumeric())
        && text.len() <= MAX_LENGTHS.0
        && !RESERVED.contains(&text)
}

/// Whether a string is a Kubernetes qualified name.
fn is_qualified_name(text: &str) -> bool {
    let (domain, name) = text.split_once('/').unwrap_or(("a", text));
    let lower = |it: u8| it.is_ascii_lowercase() || it.is_ascii_digit();
    let label = |label: &str| consists_of(label, lower, b"-");
    domain.len() <= MAX_LENGTHS.1
        && domain.split('.').all(label)
        && name.len() <= MAX_LENGTHS.0
        && consists_of(name, |it| it.is_ascii_alphanumeric(), b"-_.")
}

/// Whether a string is non-empty, consists of allowed characters and separators, and neither starts
/// nor ends with a separator.
fn consists_of(text: &str, is_allowed: fn(u8) -> bool, separators: &[u8]) -> bool {
    let ends = |it: Option<&u8>| it.is_some_and(|it| is_allowed(*it));
    let bytes = text.as_bytes();
    ends(bytes.first())
        && ends(bytes.last())
        && bytes.iter().all(|it| is_allowed(*it) || separators.contains(it))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_name_must_be_cel_identifier() {
        for name in ["owner", "_a1", "Owner", &"a".repeat(63)] {
            assert!(is_identifier(name), "{name}");
        }
        for name in ["", "1a", "a-b", "a.b", "in", "namespace", "ä", &"a".repeat(64)] {
            assert!(!is_identifier(name), "{name}");
        }
    }

    #[test]
    fn rule_name_must_be_qualified_name() {
        let longest = format!("{}/{}", "a".repeat(253), "a".repeat(63));
        for name in ["owner-named", "a", "A.b_c-1", "example.com/a", &longest] {
            assert!(is_qualified_name(name), "{name}");
        }
        for name in [
            "",
            "-a",
            "a-",
            "a b",
            "/a",
            "a/",
            "A.com/a",
            "a/b/c",
            &"a".repeat(64),
            &format!("a{longest}"),
        ] {
            assert!(!is_qualified_name(name), "{name}");
        }
    }

    #[test]
    fn reason_must_be_pascal_case_and_not_built_in() {
        assert!((REASON.is_valid)("OwnerMissing"));
        assert!((REASON.is_valid)(&"A".repeat(63)));
        for reason in [
            "",
            "ownerMissing",
            "Owner-Missing",
            "Owner Missing",
            "PrimaryAtRisk",
            "*",
            &"A".repeat(64),
        ] {
            assert!(!(REASON.is_valid)(reason), "{reason}");
        }
    }
}
