//! Parses the overload signatures in the function tables, and type expressions.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use super::functions::{Function, LIBRARIES};
use super::types::Type;

/// One overload of a function.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Overload {
    /// Whether it is a member overload, called on a receiver as in `'a'.size()`.
    pub(super) member: bool,
    /// Parameter types, including the receiver.
    pub(super) params: Vec<Type>,
    /// Result type.
    pub(super) result: Type,
    /// The signature as written in the function table.
    pub(super) text: &'static str,
}

/// A function with all of its overloads.
pub(super) struct FunctionEntry {
    pub(super) function: &'static Function,
    pub(super) overloads: Vec<Overload>,
}

/// Looks up a function by name.
pub(super) fn find(name: &str) -> Option<(&'static str, &'static FunctionEntry)> {
    table().get_key_value(name).map(|(name, entry)| (*name, entry))
}

/// Returns the names of all functions.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    table().keys().copied()
}

fn table() -> &'static BTreeMap<&'static str, FunctionEntry> {
    static TABLE: OnceLock<BTreeMap<&'static str, FunctionEntry>> = OnceLock::new();
    TABLE.get_or_init(|| {
        let functions = LIBRARIES.iter().flat_map(|(_, functions)| *functions);
        functions.filter_map(parse_entry).collect()
    })
}

fn parse_entry(function: &'static Function) -> Option<(&'static str, FunctionEntry)> {
    let parsed = function.signatures.iter().map(|text| parse_signature(text));
    let parsed: Vec<(&str, Overload)> = parsed.collect::<Option<_>>()?;
    let (name, _) = parsed.first()?;
    let name = *name;
    let signatures = parsed.into_iter().map(|(_, signature)| signature).collect();
    Some((name, FunctionEntry { function, overloads: signatures }))
}

/// Parses a signature such as `<string>.charAt(int) -> string` or `optional.of(T) -> optional(T)`.
fn parse_signature(text: &'static str) -> Option<(&'static str, Overload)> {
    let (call, result) = text.rsplit_once(" -> ")?;
    let (target, rest) = match call.strip_prefix('<') {
        Some(call) => call.split_once(">.").map(|(it, rest)| (Some(it), rest))?,
        None => (None, call),
    };
    let (name, arguments) = rest.strip_suffix(')')?.split_once('(')?;
    let arguments = split_arguments(arguments).into_iter();
    let params = target.into_iter().chain(arguments);
    let signature = Overload {
        member: target.is_some(),
        params: params.map(|type_expr| parse_type(type_expr, &[])).collect::<Option<_>>()?,
        result: parse_type(result, &[])?,
        text,
    };
    Some((name, signature))
}

/// Parses a type expression such as `list(string)`. Record types are looked up by name in
/// `records`.
pub(super) fn parse_type(type_expr: &str, records: &[Type]) -> Option<Type> {
    if let Some((name, inner)) = type_expr.strip_suffix(')').and_then(|it| it.split_once('(')) {
        let type_args: Vec<Type> = split_arguments(inner)
            .into_iter()
            .map(|type_expr| parse_type(type_expr, records))
            .collect::<Option<_>>()?;
        return match (name, <[Type; 2]>::try_from(type_args)) {
            ("map", Ok([key, value])) => Some(Type::Map(Box::new(key), Box::new(value))),
            ("list", Err(type_args)) => type_args.into_iter().next().map(Box::new).map(Type::List),
            ("optional", Err(type_args)) => {
                type_args.into_iter().next().map(Box::new).map(Type::Optional)
            }
            ("type", Err(type_args)) => type_args.into_iter().next().map(Box::new).map(Type::Type),
            _ => None,
        };
    }
    let simple = SIMPLE_TYPES.iter().find(|(candidate, _)| *candidate == type_expr);
    let record = || {
        let named = |ty: &&Type| matches!(ty, Type::Record(record) if record.name == type_expr);
        records.iter().find(named).cloned()
    };
    let parameter = || {
        let letter = type_expr.as_bytes().first().filter(|_| type_expr.len() == 1)?;
        letter.is_ascii_uppercase().then(|| Type::Param(u32::from(letter - b'A')))
    };
    simple.map(|(_, ty)| ty.clone()).or_else(record).or_else(parameter)
}

/// Splits at commas outside parentheses.
fn split_arguments(text: &str) -> Vec<&str> {
    let mut depth = 0_usize;
    let split = text.split(|c: char| {
        match c {
            '(' => depth += 1,
            ')' => depth = depth.saturating_sub(1),
            _ => {}
        }
        c == ',' && depth == 0
    });
    split.map(str::trim).filter(|it| !it.is_empty()).collect()
}

/// Types without parameters, by name.
const SIMPLE_TYPES: &[(&str, Type)] = &[
    ("dyn", Type::Dyn),
    ("null", Type::Null),
    ("bool", Type::Bool),
    ("int", Type::Int),
    ("uint", Type::Uint),
    ("double", Type::Double),
    ("string", Type::String),
    ("bytes", Type::Bytes),
    ("timestamp", Type::Timestamp),
    ("duration", Type::Duration),
    ("Quantity", Type::Opaque("kubernetes.Quantity")),
    ("IP", Type::Opaque("net.IP")),
    ("CIDR", Type::Opaque("net.CIDR")),
    ("URL", Type::Opaque("kubernetes.URL")),
    ("Semver", Type::Opaque("kubernetes.Semver")),
    ("Format", Type::Opaque("kubernetes.NamedFormat")),
];

/// Returns the symbol of an operator, or `None` for an ordinary function.
pub(super) fn operator_symbol(name: &str) -> Option<&str> {
    if name == "@in" {
        return Some("in");
    }
    let symbol = name.trim_matches('_');
    (name.contains('_') && !symbol.contains(char::is_alphabetic)).then_some(symbol)
}

/// Formats a call with the given argument types in source syntax.
pub(super) fn format_call<T: AsRef<str>>(name: &str, types: &[T]) -> String {
    let types: Vec<&str> = types.iter().map(AsRef::as_ref).collect();
    match (operator_symbol(name), types.as_slice()) {
        (Some(symbol), [a, b]) => format!("{a} {symbol} {b}"),
        (Some(symbol), [a]) => format!("{symbol}{a}"),
        _ => format!("{name}({})", types.join(", ")),
    }
}

/// Resolves a type identifier, as in `type(x) == int`, to its runtime name and its type.
pub(super) fn named_type(name: &str) -> Option<(&'static str, Type)> {
    let dynamic = || Box::new(Type::Dyn);
    let found = match name {
        "bool" => ("bool", Type::Bool),
        "int" => ("int", Type::Int),
        "uint" => ("uint", Type::Uint),
        "double" => ("double", Type::Double),
        "string" => ("string", Type::String),
        "bytes" => ("bytes", Type::Bytes),
        "null_type" => ("null_type", Type::Null),
        "list" => ("list", Type::List(dynamic())),
        "map" => ("map", Type::Map(dynamic(), dynamic())),
        "type" => ("type", Type::Type(dynamic())),
        "optional_type" => ("optional_type", Type::Optional(dynamic())),
        "google.protobuf.Timestamp" => ("google.protobuf.Timestamp", Type::Timestamp),
        "google.protobuf.Duration" => ("google.protobuf.Duration", Type::Duration),
        _ => {
            let opaque = SIMPLE_TYPES.iter().find_map(|(_, ty)| match ty {
                Type::Opaque(candidate) if *candidate == name => Some(*candidate),
                _ => None,
            })?;
            (opaque, Type::Opaque(opaque))
        }
    };
    Some(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_library_function_parses_and_is_declared_once() {
        for (library, functions) in LIBRARIES {
            for function in *functions {
                let names: Vec<_> = function
                    .signatures
                    .iter()
                    .map(|text| {
                        parse_signature(text).unwrap_or_else(|| panic!("{library}: {text}")).0
                    })
                    .collect();
                assert!(names.iter().all(|name| *name == names[0]), "{names:?}");
                let (_, found) = find(names[0]).unwrap();
                let same = found.function.signatures == function.signatures;
                assert!(same, "{library}: `{}` is declared twice", names[0]);
            }
        }
    }

    #[test]
    fn signatures_parse_into_overloads() {
        let (name, member) = parse_signature("<list(T)>.indexOf(T) -> int").unwrap();
        assert_eq!((name, member.member), ("indexOf", true));
        let param = Type::Param(u32::from(b'T' - b'A'));
        assert_eq!(member.params, [Type::List(Box::new(param.clone())), param]);
        let (name, global) = parse_signature("optional.none() -> optional(T)").unwrap();
        assert_eq!((name, global.params.len()), ("optional.none", 0));
        let (_, map) = parse_signature("f(map(string, list(int))) -> type(dyn)").unwrap();
        assert_eq!(map.params[0].to_string(), "map(string, list(int))");
        for invalid in ["f(int)", "f(whole) -> int", "f(map(int)) -> int", "f -> int"] {
            assert_eq!(parse_signature(invalid), None, "{invalid}");
        }
    }
}
