//! DNS labels and subdomains, and label keys and values. Rules can compare and return the error
//! messages, so they match those of Kubernetes exactly.

/// The syntax of one kind of name, for error messages.
struct Shape {
    says: &'static str,
    examples: &'static [&'static str],
    pattern: &'static str,
}

const LABEL: Shape = Shape {
    says: "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', \
           and must start and end with an alphanumeric character",
    examples: &["my-name", "123-abc"],
    pattern: "[a-z0-9]([-a-z0-9]*[a-z0-9])?",
};

const SUBDOMAIN: Shape = Shape {
    says: "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["example.com"],
    pattern: r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*",
};

const OLD_LABEL: Shape = Shape {
    says: "a DNS-1035 label must consist of lower case alphanumeric characters or '-', \
           start with an alphabetic character, and end with an alphanumeric character",
    examples: &["my-name", "abc-123"],
    pattern: "[a-z]([-a-z0-9]*[a-z0-9])?",
};

const NAME: Shape = Shape {
    says: "must consist of alphanumeric characters, '-', '_' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["MyName", "my.name", "123-abc"],
    pattern: "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]",
};

const LABEL_VALUE: Shape = Shape {
    says: "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', \
           and must start and end with an alphanumeric character",
    examples: &["MyValue", "my_value", "12345"],
    pattern: "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?",
};

/// Maximum length of a DNS label, and of a label name or value.
const LABEL_LENGTH: usize = 63;
/// Maximum length of a subdomain.
const SUBDOMAIN_LENGTH: usize = 253;

/// Validates an RFC 1123 label.
pub(super) fn label(text: &str) -> Vec<String> {
    let shape = match (is_label(text), is_subdomain(text)) {
        (true, _) => None,
        (false, true) => Some("must not contain dots".to_owned()),
        (false, false) => Some(LABEL.refusal()),
    };
    too_long(text, LABEL_LENGTH)
        .into_iter()
        .chain(shape)
        .collect()
}

/// Validates an RFC 1123 subdomain.
pub(super) fn subdomain(text: &str) -> Vec<String> {
    let shape = (!is_subdomain(text)).then(|| SUBDOMAIN.refusal());
    too_long(text, SUBDOMAIN_LENGTH)
        .into_iter()
        .chain(shape)
        .collect()
}

/// Validates an RFC 1035 label.
pub(super) fn old_label(text: &str) -> Vec<String> {
    let fits = is_label(text) && text.starts_with(|letter: char| letter.is_ascii_lowercase());
    let shape = (!fits).then(|| OLD_LABEL.refusal());
    too_long(text, LABEL_LENGTH)
        .into_iter()
        .chain(shape)
        .collect()
}

/// Validates a label value.
pub(super) fn label_value(text: &str) -> Vec<String> {
    let fits = text.is_empty() || is_name(text);
    let shape = (!fits).then(|| LABEL_VALUE.refusal());
    too_long(text, LABEL_LENGTH)
        .into_iter()
        .chain(shape)
        .collect()
}

/// Validates a label key: a name with an optional subdomain prefix and `/`.
pub(super) fn qualified_name(text: &str) -> Vec<String> {
    match text.split('/').collect::<Vec<_>>()[..] {
        [name] => name_part(name),
        [prefix, name] => [prefix_part(prefix), name_part(name)].concat(),
        _ => vec![format!(
            "a qualified name {} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')",
            NAME.refusal()
        )],
    }
}

fn prefix_part(prefix: &str) -> Vec<String> {
    if prefix.is_empty() {
        return vec!["prefix part must be non-empty".to_owned()];
    }
    let wrong = subdomain(prefix);
    wrong
        .into_iter()
        .map(|why| format!("prefix part {why}"))
        .collect()
}

fn name_part(name: &str) -> Vec<String> {
    let empty = name.is_empty().then(|| "must be non-empty".to_owned());
    let shape = (!is_name(name)).then(|| NAME.refusal());
    let wrong = empty
        .into_iter()
        .chain(too_long(name, LABEL_LENGTH))
        .chain(shape);
    wrong.map(|why| format!("name part {why}")).collect()
}

/// Masks the trailing dash of a name prefix, so that it can be validated as a complete name.
pub(super) fn completed(prefix: &str) -> String {
    match prefix.strip_suffix('-') {
        // Kubernetes replaces the last two bytes with the letter.
        Some(rest) if !rest.is_empty() => {
            let kept = rest.len() - 1;
            format!("{}a", rest.get(..kept).unwrap_or(rest))
        }
        _ => prefix.to_owned(),
    }
}

fn too_long(text: &str, most: usize) -> Option<String> {
    (text.len() > most).then(|| format!("must be no more than {most} characters"))
}

fn is_label(text: &str) -> bool {
    let alphanumeric = |letter: u8| letter.is_ascii_lowercase() || letter.is_ascii_digit();
    ends_and_holds(text, alphanumeric, b"-")
}

fn is_subdomain(text: &str) -> bool {
    text.split('.').all(is_label)
}

fn is_name(text: &str) -> bool {
    ends_and_holds(text, |letter| letter.is_ascii_alphanumeric(), b"-_.")
}

/// Whether `text` starts and ends with an `allowed` byte and contains only those and `others`.
fn ends_and_holds(text: &str, letters: fn(u8) -> bool, others: &[u8]) -> bool {
    let ends = [text.bytes().next(), text.bytes().next_back()];
    ends.into_iter().all(|end| end.is_some_and(letters))
        && text
            .bytes()
            .all(|letter| letters(letter) || others.contains(&letter))
}

impl Shape {
    /// Returns the error message for a name that does not match.
    fn refusal(&self) -> String {
        let examples: Vec<_> = self
            .examples
            .iter()
            .map(|name| format!("'{name}', "))
            .collect();
        let (says, examples, pattern) = (self.says, examples.join(" or "), self.pattern);
        format!("{says} (e.g. {examples}regex used for validation is '{pattern}')")
    }
}
