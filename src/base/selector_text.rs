//! Parser for label selector strings (`app=pg,tier notin (a,b),!legacy`). It follows the Kubernetes
//! grammar and validation rules for keys and values.

use crate::base::object::{Field, Unreadable};
use crate::base::selector::{LabelSelector, Operator, Requirement};

/// Error for a string that Kubernetes would reject as a label selector.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct SelectorError(String);

/// Label that Kubernetes sets on every namespace.
pub(crate) const NAMESPACE_NAME_LABEL: &str = "kubernetes.io/metadata.name";

/// Maximum length of a label value, and of the name part of a key.
const MAX_NAME_LEN: usize = 63;
/// Maximum length of the prefix of a key.
const MAX_PREFIX_LEN: usize = 253;

/// Parses a label selector. The empty string matches everything.
///
/// # Errors
/// Fails if Kubernetes would reject the selector. Also rejects `<` and `>`, which no chaos tool
/// needs.
pub(crate) fn parse(text: &str) -> Result<LabelSelector, SelectorError> {
    let mut parser = Parser { tokens: tokenize(text), position: 0 };
    let requirements = parser.requirements()?;
    Ok(LabelSelector { requirements })
}

/// Whether `key` is a valid label key: a name with an optional DNS prefix.
#[must_use]
pub(crate) fn valid_key(key: &str) -> bool {
    let (prefix, name) = match key.split_once('/') {
        Some((prefix, name)) => (Some(prefix), name),
        None => (None, key),
    };
    !name.is_empty() && valid_value(name) && prefix.is_none_or(valid_prefix)
}

/// Whether `value` is a valid label value: empty, or a short name.
#[must_use]
pub(crate) fn valid_value(value: &str) -> bool {
    let bytes = value.as_bytes();
    let inner = |byte: &u8| byte.is_ascii_alphanumeric() || b"-_.".contains(byte);
    let edge = |byte: Option<&u8>| byte.is_none_or(u8::is_ascii_alphanumeric);
    bytes.len() <= MAX_NAME_LEN
        && bytes.iter().all(inner)
        && edge(bytes.first())
        && edge(bytes.last())
}

/// Validates the key and values of a requirement.
///
/// # Errors
/// Names the first invalid key or value.
pub(crate) fn validate(requirement: &Requirement) -> Result<(), SelectorError> {
    if !valid_key(&requirement.key) {
        return Err(SelectorError(format!("\"{}\" is not a valid label key", requirement.key)));
    }
    match requirement.values.iter().find(|value| !valid_value(value)) {
        Some(value) => Err(SelectorError(format!("\"{value}\" is not a valid label value"))),
        None => Ok(()),
    }
}

/// Reads and validates a `{matchLabels, matchExpressions}` selector in a firebreak custom resource.
/// The API server does not check its label syntax, and an invalid key or value would never match.
///
/// # Errors
/// Fails like [`LabelSelector::read`], and if a key or value is invalid.
pub(crate) fn read_valid(field: &Field<'_>) -> Result<LabelSelector, Unreadable> {
    let selector = LabelSelector::read(field)?;
    let mut results = selector.requirements.iter().map(validate);
    match results.find_map(Result::err) {
        Some(SelectorError(found)) => {
            Err(Unreadable::new(field.path(), found, "valid label keys and values"))
        }
        None => Ok(selector),
    }
}

/// Reads a field of a firebreak custom resource that selects namespaces: a list of names, or a
/// selector as in [`read_valid`].
pub(crate) fn read_namespaces(field: &Field<'_>) -> Result<LabelSelector, Vec<Unreadable>> {
    let Some(items) = field.items().ok().filter(|_| field.is_set()) else {
        return read_valid(field).map_err(|error| vec![error]);
    };
    if items.is_empty() {
        let accepted = "at least one name; omit the field to select all namespaces";
        return Err(vec![field.unreadable(accepted)]);
    }
    let mut values = Vec::new();
    let mut errors = Vec::new();
    for item in &items {
        match item.required_string() {
            Ok(name) if is_dns_label(name) => {
                values.push(name.to_owned());
            }
            Ok(_) | Err(_) => errors.push(item.unreadable(
                "the name of one namespace: lower-case letters, digits and '-', without wildcards",
            )),
        }
    }
    if !errors.is_empty() {
        return Err(errors);
    }
    let requirements =
        vec![Requirement { key: NAMESPACE_NAME_LABEL.to_owned(), operator: Operator::In, values }];
    Ok(LabelSelector { requirements })
}

/// Whether `name` is a DNS label, as the name of a namespace is.
pub(crate) fn is_dns_label(name: &str) -> bool {
    valid_prefix(name) && name.len() <= MAX_NAME_LEN && !name.contains('.')
}

fn valid_prefix(prefix: &str) -> bool {
    let lower = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    let label = |label: &str| {
        let bytes = label.as_bytes();
        let edges = [bytes.first(), bytes.last()];
        edges.iter().all(|edge| edge.is_some_and(|byte| lower(*byte)))
            && bytes.iter().all(|byte| lower(*byte) || *byte == b'-')
    };
    prefix.len() <= MAX_PREFIX_LEN && prefix.split('.').all(label)
}

const SYMBOLS: &[char] = &['=', '!', '(', ')', ',', '>', '<'];
const WHITESPACE: &[char] = &[' ', '\t', '\r', '\n'];

/// Splits a selector into identifiers and symbols.
fn tokenize(text: &str) -> Vec<&str> {
    let mut tokens = Vec::new();
    let mut rest = text.trim_start_matches(WHITESPACE);
    while !rest.is_empty() {
        let length = match rest.find(|c| SYMBOLS.contains(&c) || WHITESPACE.contains(&c)) {
            Some(0) if rest.starts_with("==") || rest.starts_with("!=") => 2,
            Some(0) => 1,
            Some(length) => length,
            None => rest.len(),
        };
        let (token, after) = rest.split_at(length);
        tokens.push(token);
        rest = after.trim_start_matches(WHITESPACE);
    }
    tokens
}

fn is_identifier(token: &str) -> bool {
    !token.is_empty() && !token.starts_with(SYMBOLS)
}

struct Parser<'a> {
    tokens: Vec<&'a str>,
    position: usize,
}

impl<'a> Parser<'a> {
    /// Returns the next token without consuming it, or an empty string at the end.
    fn peek(&self) -> &'a str {
        self.tokens.get(self.position).copied().unwrap_or_default()
    }

    fn next(&mut self) -> &'a str {
        let token = self.peek();
        self.position = self.position.saturating_add(1);
        token
    }

    fn requirements(&mut self) -> Result<Vec<Requirement>, SelectorError> {
        let mut requirements = Vec::new();
        if self.peek().is_empty() {
            return Ok(requirements);
        }
        loop {
            let requirement = self.requirement()?;
            validate(&requirement)?;
            requirements.push(requirement);
            match self.next() {
                "" => return Ok(requirements),
                "," => {}
                other => return Err(expected("\",\" or the end", other)),
            }
        }
    }

    fn requirement(&mut self) -> Result<Requirement, SelectorError> {
        let negated = self.peek() == "!";
        if negated {
            self.next();
        }
        let key = self.next();
        if !is_identifier(key) {
            return Err(expected("a key", key));
        }
        let (operator, values) = match self.peek() {
            _ if negated => (Operator::DoesNotExist, Vec::new()),
            "" | "," => (Operator::Exists, Vec::new()),
            _ => self.comparison()?,
        };
        let key = key.to_owned();
        Ok(Requirement { key, operator, values })
    }

    fn comparison(&mut self) -> Result<(Operator, Vec<String>), SelectorError> {
        match self.next() {
            "=" | "==" => Ok((Operator::In, vec![self.exact_value()?])),
            "!=" => Ok((Operator::NotIn, vec![self.exact_value()?])),
            "in" => Ok((Operator::In, self.values()?)),
            "notin" => Ok((Operator::NotIn, self.values()?)),
            other => Err(expected("one of =, ==, !=, in, notin", other)),
        }
    }

    fn exact_value(&mut self) -> Result<String, SelectorError> {
        match self.peek() {
            "" | "," => Ok(String::new()),
            token if is_identifier(token) => Ok(self.next().to_owned()),
            other => Err(expected("a value", other)),
        }
    }

    /// Parses `(a,b)`. An empty entry is the empty value, but `()` is an error.
    fn values(&mut self) -> Result<Vec<String>, SelectorError> {
        let open = self.next();
        if open != "(" {
            return Err(expected("\"(\"", open));
        }
        if self.peek() == ")" {
            return Err(expected("a value", ")"));
        }
        let mut values = Vec::new();
        loop {
            let value = if is_identifier(self.peek()) { self.next() } else { "" };
            values.push(value.to_owned());
            match self.next() {
                "," => {}
                ")" => return Ok(values),
                other => return Err(expected("\",\" or \")\"", other)),
            }
        }
    }
}

fn expected(description: &str, found: &str) -> SelectorError {
    SelectorError(if found.is_empty() {
        format!("{description} expected at the end")
    } else {
        format!("{description} expected at \"{found}\"")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_selectors_are_parsed() {
        for (text, meaning) in [
            ("", ""),
            ("  ", ""),
            ("a", "a"),
            ("!a", "!a"),
            ("a=b", "a=b"),
            ("a == b , c", "a=b,c"),
            ("a=", "a="),
            ("a=,b", "a=,b"),
            ("a!=b", "a!=b"),
            ("a in (b,c)", "a in (b,c)"),
            ("a in(,b)", "a in (,b)"),
            ("a in (b,)", "a in (b,)"),
            ("a notin (b)", "a!=b"),
            ("in=notin", "in=notin"),
            ("in in (in)", "in=in"),
            ("x.io/a=b", "x.io/a=b"),
        ] {
            assert_eq!(parse(text).unwrap().to_string(), meaning, "{text:?}");
        }
    }

    #[test]
    fn invalid_selectors_are_rejected() {
        let long = "a".repeat(64);
        for text in [
            "=b",
            "a=b c",
            "a,",
            ",a",
            "!",
            "!a=b",
            "a b",
            "a=(b)",
            "a in b",
            "a in ()",
            "a in (b",
            "a in (b c)",
            "a notin",
            "a=b=c",
            "a===b",
            "a!",
            "a>b",
            "-a",
            "a.",
            "a=b!",
            "a=-b",
            "X.io/a",
            "/a",
            "x.io/",
            "x.io/a/b",
            "x..io/a",
            "ä",
            &long,
            "a=x\0",
        ] {
            assert!(parse(text).is_err(), "{text:?}");
        }
    }
}
