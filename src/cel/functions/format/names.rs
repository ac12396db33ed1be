//! DNS labels and subdomains, and label keys and values. Rules can compare and return the error
//! messages, so they match those of Kubernetes exactly.

/// The syntax of one kind of name, for error messages.
struct NameSyntax {
    message: &'static str,
    examples: &'static [&'static str],
    pattern: &'static str,
}

const LABEL: NameSyntax = NameSyntax {
    message: "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', \
           and must start and end with an alphanumeric character",
    examples: &["my-name", "123-abc"],
    pattern: "[a-z0-9]([-a-z0-9]*[a-z0-9])?",
};

const SUBDOMAIN: NameSyntax = NameSyntax {
    message: "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["example.com"],
    pattern: r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*",
};

const DNS1035_LABEL: NameSyntax = NameSyntax {
    message: "a DNS-1035 label must consist of lower case alphanumeric characters or '-', \
           start with an alphabetic character, and end with an alphanumeric character",
    examples: &["my-name", "abc-123"],
    pattern: "[a-z]([-a-z0-9]*[a-z0-9])?",
};

const NAME: NameSyntax = NameSyntax {
    message: "must consist of alphanumeric characters, '-', '_' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["MyName", "my.name", "123-abc"],
    pattern: "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]",
};

const LABEL_VALUE: NameSyntax = NameSyntax {
    message: "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["MyValue", "my_value", "12345"],
    pattern: "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?",
};

/// Maximum length of a DNS label, and of a label name or value.
const MAX_LABEL_LENGTH: usize = 63;
/// Maximum length of a subdomain.
const MAX_SUBDOMAIN_LENGTH: usize = 253;

/// Validates an RFC 1123 label.
pub(super) fn label(text: &str) -> Vec<String> {
    let syntax_error = match (is_label(text), is_subdomain(text)) {
        (true, _) => None,
        (false, true) => Some("must not contain dots".to_owned()),
        (false, false) => Some(LABEL.error()),
    };
    too_long(text, MAX_LABEL_LENGTH).into_iter().chain(syntax_error).collect()
}

/// Validates an RFC 1123 subdomain.
pub(super) fn subdomain(text: &str) -> Vec<String> {
    let syntax_error = (!is_subdomain(text)).then(|| SUBDOMAIN.error());
    too_long(text, MAX_SUBDOMAIN_LENGTH).into_iter().chain(syntax_error).collect()
}

/// Validates an RFC 1035 label.
pub(super) fn dns1035_label(text: &str) -> Vec<String> {
    let valid = is_label(text) && text.starts_with(|c: char| c.is_ascii_lowercase());
    let syntax_error = (!valid).then(|| DNS1035_LABEL.error());
    too_long(text, MAX_LABEL_LENGTH).into_iter().chain(syntax_error).collect()
}

/// Validates a label value.
pub(super) fn label_value(text: &str) -> Vec<String> {
    let valid = text.is_empty() || is_name(text);
    let syntax_error = (!valid).then(|| LABEL_VALUE.error());
    too_long(text, MAX_LABEL_LENGTH).into_iter().chain(syntax_error).collect()
}

/// Validates a label key: a name with an optional subdomain prefix and `/`.
pub(super) fn qualified_name(text: &str) -> Vec<String> {
    match text.split('/').collect::<Vec<_>>()[..] {
        [name] => name_part(name),
        [prefix, name] => [prefix_part(prefix), name_part(name)].concat(),
        _ => vec![format!(
            "a qualified name {} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')",
            NAME.error()
        )],
    }
}

fn prefix_part(prefix: &str) -> Vec<String> {
    if prefix.is_empty() {
        return vec!["prefix part must be non-empty".to_owned()];
    }
    let errors = subdomain(prefix);
    errors.into_iter().map(|error| format!("prefix part {error}")).collect()
}

fn name_part(name: &str) -> Vec<String> {
    let empty = name.is_empty().then(|| "must be non-empty".to_owned());
    let syntax_error = (!is_name(name)).then(|| NAME.error());
    let errors = empty.into_iter().chain(too_long(name, MAX_LABEL_LENGTH)).chain(syntax_error);
    errors.map(|error| format!("name part {error}")).collect()
}

/// Masks the trailing dash of a name prefix, so that it can be validated as a complete name.
pub(super) fn mask_trailing_dash(prefix: &str) -> String {
    match prefix.strip_suffix('-') {
        // Kubernetes replaces the last two bytes with the letter.
        Some(rest) if !rest.is_empty() => {
            let end = rest.len() - 1;
            format!("{}a", rest.get(..end).unwrap_or(rest))
        }
        _ => prefix.to_owned(),
    }
}

fn too_long(text: &str, max: usize) -> Option<String> {
    (text.len() > max).then(|| format!("must be no more than {max} characters"))
}

fn is_label(text: &str) -> bool {
    let alphanumeric = |c: u8| c.is_ascii_lowercase() || c.is_ascii_digit();
    matches_charset(text, alphanumeric, b"-")
}

fn is_subdomain(text: &str) -> bool {
    text.split('.').all(is_label)
}

fn is_name(text: &str) -> bool {
    matches_charset(text, |c| c.is_ascii_alphanumeric(), b"-_.")
}

/// Whether `text` starts and ends with an `allowed` byte and contains only those and `others`.
fn matches_charset(text: &str, allowed: fn(u8) -> bool, others: &[u8]) -> bool {
    let ends = [text.bytes().next(), text.bytes().next_back()];
    ends.into_iter().all(|end| end.is_some_and(allowed))
        && text.bytes().all(|c| allowed(c) || others.contains(&c))
}

impl NameSyntax {
    /// Returns the error message for a name that does not match.
    fn error(&self) -> String {
        let examples: Vec<_> = self.examples.iter().map(|name| format!("'{name}', ")).collect();
        let message = self.message;
        let examples = examples.join(" or ");
        let pattern = self.pattern;
        format!("{message} (e.g. {examples}regex used for validation is '{pattern}')")
    }
}
