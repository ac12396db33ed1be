//! The Kubernetes named formats library, which validates strings.

mod names;
mod encodings;
mod uri;

use std::sync::Arc;

use super::opaque::Opaque;
use super::{Function, LiteralHandling, function};
use crate::cel::{CostBudget, EvalError, EvalResult, Value};

/// A named format.
#[derive(Debug)]
pub struct NamedFormat {
    name: &'static str,
    /// Returns the validation errors for a string; empty if it is valid.
    validate: fn(&str) -> Vec<String>,
}

impl PartialEq for NamedFormat {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

const fn format(name: &'static str, validate: fn(&str) -> Vec<String>) -> NamedFormat {
    NamedFormat { name, validate }
}

static FORMATS: [NamedFormat; 13] = [
    format("dns1123Label", names::label),
    format("dns1123Subdomain", names::subdomain),
    format("dns1035Label", names::dns1035_label),
    format("qualifiedName", names::qualified_name),
    format("dns1123LabelPrefix", |text| names::label(&names::mask_trailing_dash(text))),
    format("dns1123SubdomainPrefix", |text| names::subdomain(&names::mask_trailing_dash(text))),
    format("dns1035LabelPrefix", |text| names::dns1035_label(&names::mask_trailing_dash(text))),
    format("labelValue", names::label_value),
    format("uri", uri::uri),
    format("uuid", encodings::uuid),
    format("byte", encodings::byte),
    format("date", encodings::date),
    format("datetime", encodings::datetime),
];

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["format.named(string) -> optional(Format)"],
        "The format with the given name, as an optional.",
        named,
    )
    .with_examples(&[
        ("format.named('dns1123Label').hasValue()", "true"),
        ("format.named('nope').hasValue()", "false"),
        ("format.named('uuid').value() == format.uuid()", "true"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["<Format>.validate(string) -> optional(list(string))"],
        "The validation errors for a string, or an empty optional if it is valid.",
        validate,
    )
    .with_examples(&[
        (
            "format.dns1123Label().validate('my-label').hasValue()",
            "false",
        ),
        (
            "format.uuid().validate('x').orValue([])",
            "[\"does not match the UUID format\"]",
        ),
    ]),
    function(
        &["format.dns1123Label() -> Format"],
        "An RFC 1123 label, such as a namespace name: at most 63 lowercase letters, digits and `-`.",
        |given, _| constant(given, "dns1123Label"),
    )
    .with_examples(&[
        (
            "format.dns1123Label().validate('my-label-name').hasValue()",
            "false",
        ),
        (
            "format.dns1123Label().validate('a.b').value()",
            "[\"must not contain dots\"]",
        ),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.dns1123Subdomain() -> Format"],
        "An RFC 1123 subdomain, such as a pod name: labels separated by `.`, at most 253 characters.",
        |given, _| constant(given, "dns1123Subdomain"),
    )
    .with_examples(&[(
        "format.dns1123Subdomain().validate('apiextensions.k8s.io').hasValue()",
        "false",
    )])
    .literal(LiteralHandling::Folded),
    function(
        &["format.dns1035Label() -> Format"],
        "An RFC 1035 label, such as a Service name, which must start with a letter.",
        |given, _| constant(given, "dns1035Label"),
    )
    .with_examples(&[
        (
            "format.dns1035Label().validate('my-label-name').hasValue()",
            "false",
        ),
        ("format.dns1035Label().validate('1abc').hasValue()", "true"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.qualifiedName() -> Format"],
        "A label key: a name with an optional subdomain prefix and `/`.",
        |given, _| constant(given, "qualifiedName"),
    )
    .with_examples(&[(
        "format.qualifiedName().validate('apiextensions.k8s.io/v1beta1').hasValue()",
        "false",
    )])
    .literal(LiteralHandling::Folded),
    function(
        &["format.dns1123LabelPrefix() -> Format"],
        "A prefix of a `dns1123Label`, which may end with `-`.",
        |given, _| constant(given, "dns1123LabelPrefix"),
    )
    .with_examples(&[(
        "format.dns1123LabelPrefix().validate('my-label-prefix-').hasValue()",
        "false",
    )])
    .literal(LiteralHandling::Folded),
    function(
        &["format.dns1123SubdomainPrefix() -> Format"],
        "A prefix of a `dns1123Subdomain`, which may end with `-`.",
        |given, _| constant(given, "dns1123SubdomainPrefix"),
    )
    .with_examples(&[(
        "format.dns1123SubdomainPrefix().validate('mysubdomain.prefix.-').hasValue()",
        "false",
    )])
    .literal(LiteralHandling::Folded),
    function(
        &["format.dns1035LabelPrefix() -> Format"],
        "A prefix of a `dns1035Label`, which may end with `-`.",
        |given, _| constant(given, "dns1035LabelPrefix"),
    )
    .with_examples(&[(
        "format.dns1035LabelPrefix().validate('my-label-prefix-').hasValue()",
        "false",
    )])
    .literal(LiteralHandling::Folded),
    function(
        &["format.labelValue() -> Format"],
        "A label value: empty, or at most 63 letters, digits, `-`, `_` and `.`.",
        |given, _| constant(given, "labelValue"),
    )
    .with_examples(&[
        (
            "format.labelValue().validate('my-cool-label-Value').hasValue()",
            "false",
        ),
        ("format.labelValue().validate('').hasValue()", "false"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.uri() -> Format"],
        "A URI with a scheme, or a path that starts with `/`.",
        |given, _| constant(given, "uri"),
    )
    .with_examples(&[
        (
            "format.uri().validate('http://example.com').hasValue()",
            "false",
        ),
        ("format.uri().validate('example.com').hasValue()", "true"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.uuid() -> Format"],
        "A UUID, with or without dashes.",
        |given, _| constant(given, "uuid"),
    )
    .with_examples(&[
        (
            "format.uuid().validate('123e4567-e89b-12d3-a456-426614174000').hasValue()",
            "false",
        ),
        (
            "format.uuid().validate('x').value()",
            "[\"does not match the UUID format\"]",
        ),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.byte() -> Format"],
        "Base64-encoded bytes.",
        |given, _| constant(given, "byte"),
    )
    .with_examples(&[
        ("format.byte().validate('aGVsbG8=').hasValue()", "false"),
        (
            "format.byte().validate('hello').value()",
            "[\"invalid base64\"]",
        ),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.date() -> Format"],
        "A date, such as `2021-01-01`.",
        |given, _| constant(given, "date"),
    )
    .with_examples(&[
        ("format.date().validate('2021-01-01').hasValue()", "false"),
        (
            "format.date().validate('2021-13-01').value()",
            "[\"invalid date\"]",
        ),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["format.datetime() -> Format"],
        "A timestamp, such as `2021-01-01T00:00:00Z`.",
        |given, _| constant(given, "datetime"),
    )
    .with_examples(&[
        (
            "format.datetime().validate('2021-01-01T00:00:00Z').hasValue()",
            "false",
        ),
        (
            "format.datetime().validate('2021-01-01').value()",
            "[\"invalid datetime\"]",
        ),
    ])
    .literal(LiteralHandling::Folded),
];

/// Upper bound on the length of a format's error messages, excluding the quoted input.
const MAX_MESSAGE_BYTES: usize = 1_000;

/// Maximum factor by which quoting expands the input.
const MAX_QUOTE_EXPANSION: usize = 4;

fn constant<'a>(args: &[Value<'a>], name: &str) -> EvalResult<'a> {
    match (args, find(name)) {
        ([], Some(format)) => Ok(format),
        _ => Err(EvalError::Unfit),
    }
}

fn named<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(name)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge(1)?;
    Ok(find(name).map_or(Value::Optional(None), Value::some))
}

fn find<'a>(name: &str) -> Option<Value<'a>> {
    let format = FORMATS.iter().find(|format| format.name == name)?;
    Some(Value::Opaque(Arc::new(Opaque::Format(format))))
}

fn validate<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::Opaque(format), Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    let Opaque::Format(format) = &**format else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(
        text.len().saturating_mul(MAX_QUOTE_EXPANSION).saturating_add(MAX_MESSAGE_BYTES),
    )?;
    let errors = (format.validate)(text);
    if errors.is_empty() {
        return Ok(Value::Optional(None));
    }
    Ok(Value::list(errors.into_iter().map(Value::text).collect()).some())
}

#[cfg(test)]
mod tests;
