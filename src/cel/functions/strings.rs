//! String functions. Indices and lengths count characters (Unicode code points), never bytes.
//!
//! `indexOf` and `lastIndexOf` also apply to lists: they are declared once, here, and `positions`
//! dispatches on the receiver. Strings have no `reverse`, because Kubernetes has none.

use super::{Function, function, positions, split_join};
use crate::cel::budget::{CostBudget, EvalError, EvalResult};
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["<string>.startsWith(string) -> bool"],
        "Whether the string starts with the prefix.",
        starts_with,
    )
    .with_examples(&[
        ("'chaos-mesh'.startsWith('chaos')", "true"),
        ("'chaos-mesh'.startsWith('')", "true"),
    ]),
    function(
        &["<string>.endsWith(string) -> bool"],
        "Whether the string ends with the suffix.",
        ends_with,
    )
    .with_examples(&[
        ("'chaos-mesh'.endsWith('mesh')", "true"),
        ("'chaos-mesh'.endsWith('Mesh')", "false"),
    ]),
    function(
        &["<string>.contains(string) -> bool"],
        "Whether the string contains the substring.",
        contains,
    )
    .with_examples(&[
        ("'pod-kill'.contains('-')", "true"),
        ("'pod-kill'.contains('_')", "false"),
    ]),
    function(
        &["<string>.charAt(int) -> string"],
        "The character at an index. An index equal to the length yields the empty string; any other index out of range is an error.",
        positions::char_at,
    )
    .with_examples(&[
        ("'hello'.charAt(4)", "\"o\""),
        ("'hello'.charAt(5)", "\"\""),
        ("'ÿß€😀'.charAt(2)", "\"€\""),
    ]),
    function(
        &[
            "<string>.indexOf(string) -> int",
            "<string>.indexOf(string, int) -> int",
            "<list(A)>.indexOf(A) -> int",
        ],
        "The index of the first occurrence of a substring or list element, or -1. A string search can start at a given index. The empty string matches where the search starts.",
        positions::index_of,
    )
    .with_examples(&[
        ("'hello mellow'.indexOf('')", "0"),
        ("'hello mellow'.indexOf('ello')", "1"),
        ("'hello mellow'.indexOf('jello')", "-1"),
        ("'hello mellow'.indexOf('', 2)", "2"),
        ("'hello mellow'.indexOf('ello', 2)", "7"),
        ("'hello mellow'.indexOf('ello', 20)", "-1"),
        ("[1, 2, 2, 3].indexOf(2)", "1"),
        ("[1.0].indexOf(1.1)", "-1"),
        ("[].indexOf('string')", "-1"),
    ]),
    function(
        &[
            "<string>.lastIndexOf(string) -> int",
            "<string>.lastIndexOf(string, int) -> int",
            "<list(A)>.lastIndexOf(A) -> int",
        ],
        "The index of the last occurrence of a substring or list element, or -1. A string search can be limited to matches that start at or before a given index. The empty string matches where the search starts.",
        positions::last_index_of,
    )
    .with_examples(&[
        ("'hello mellow'.lastIndexOf('')", "12"),
        ("'hello mellow'.lastIndexOf('ello')", "7"),
        ("'hello mellow'.lastIndexOf('jello')", "-1"),
        ("'hello mellow'.lastIndexOf('ello', 6)", "1"),
        ("['a', 'b', 'b', 'c'].lastIndexOf('b')", "2"),
    ]),
    function(
        &[
            "<string>.substring(int) -> string",
            "<string>.substring(int, int) -> string",
        ],
        "The substring from the start index (inclusive) to the end of the string or to the end index (exclusive).",
        positions::substring,
    )
    .with_examples(&[
        ("'tacocat'.substring(4)", "\"cat\""),
        ("'tacocat'.substring(7)", "\"\""),
        ("'tacocat'.substring(0, 4)", "\"taco\""),
        ("'ÿß€😀'.substring(1, 3)", "\"ß€\""),
    ]),
    function(
        &["<string>.lowerAscii() -> string"],
        "The string with the letters A to Z converted to lowercase.",
        lower_ascii,
    )
    .with_examples(&[
        ("'TacoCat'.lowerAscii()", "\"tacocat\""),
        ("'TacoCÆt Xii'.lowerAscii()", "\"tacocÆt xii\""),
    ]),
    function(
        &["<string>.upperAscii() -> string"],
        "The string with the letters a to z converted to uppercase.",
        upper_ascii,
    )
    .with_examples(&[
        ("'TacoCat'.upperAscii()", "\"TACOCAT\""),
        ("'TacoCÆt Xii'.upperAscii()", "\"TACOCÆT XII\""),
    ]),
    function(
        &["<string>.trim() -> string"],
        "The string without leading and trailing whitespace.",
        trim,
    )
    .with_examples(&[("'  \\ttrim\\n    '.trim()", "\"trim\"")]),
    function(
        &[
            "<string>.replace(string, string) -> string",
            "<string>.replace(string, string, int) -> string",
        ],
        "Replaces all occurrences of a substring, or at most the given number.",
        split_join::replace,
    )
    .with_examples(&[
        ("'hello hello'.replace('he', 'we')", "\"wello wello\""),
        ("'hello hello'.replace('he', 'we', -1)", "\"wello wello\""),
        ("'hello hello'.replace('he', 'we', 1)", "\"wello hello\""),
        ("'hello hello'.replace('he', 'we', 0)", "\"hello hello\""),
        ("'abc'.replace('', '-')", "\"-a-b-c-\""),
    ]),
    function(
        &[
            "<string>.split(string) -> list(string)",
            "<string>.split(string, int) -> list(string)",
        ],
        "Splits the string at a separator. With a limit, the last part holds the remainder. An empty separator splits into characters.",
        split_join::split,
    )
    .with_examples(&[
        (
            "'hello hello hello'.split(' ')",
            "[\"hello\", \"hello\", \"hello\"]",
        ),
        ("'hello hello hello'.split(' ', 0)", "[]"),
        (
            "'hello hello hello'.split(' ', 1)",
            "[\"hello hello hello\"]",
        ),
        (
            "'hello hello hello'.split(' ', 2)",
            "[\"hello\", \"hello hello\"]",
        ),
        (
            "'hello hello hello'.split(' ', -1)",
            "[\"hello\", \"hello\", \"hello\"]",
        ),
    ]),
    function(
        &[
            "<list(string)>.join() -> string",
            "<list(string)>.join(string) -> string",
        ],
        "Concatenates a list of strings, with an optional separator.",
        split_join::join,
    )
    .with_examples(&[
        ("['hello', 'mellow'].join()", "\"hellomellow\""),
        ("['hello', 'mellow'].join(' ')", "\"hello mellow\""),
        ("[].join()", "\"\""),
        ("[].join('/')", "\"\""),
    ]),
    function(
        &["strings.quote(string) -> string"],
        "The string as a double-quoted CEL literal, with escapes.",
        quote,
    )
    .with_examples(&[
        (
            "strings.quote('single-quote with \"double quote\"')",
            r#""\"single-quote with \\\"double quote\\\"\"""#,
        ),
        (
            "strings.quote('two escape sequences \\a\\n')",
            r#""\"two escape sequences \\a\\n\"""#,
        ),
    ]),
];

fn starts_with<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text), Value::String(start)] => {
            budget.charge_bytes(start.len())?;
            Ok(Value::Bool(text.starts_with(&**start)))
        }
        _ => Err(EvalError::Unfit),
    }
}

fn ends_with<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text), Value::String(end)] => {
            budget.charge_bytes(end.len())?;
            Ok(Value::Bool(text.ends_with(&**end)))
        }
        _ => Err(EvalError::Unfit),
    }
}

fn contains<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text), Value::String(part)] => {
            budget.charge_bytes(text.len().saturating_add(part.len()))?;
            Ok(Value::Bool(text.contains(&**part)))
        }
        _ => Err(EvalError::Unfit),
    }
}

fn lower_ascii<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    Ok(Value::text(text.to_ascii_lowercase()))
}

fn upper_ascii<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    Ok(Value::text(text.to_ascii_uppercase()))
}

fn trim<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    let start = text.len() - text.trim_start().len();
    let end = start + text.trim().len();
    Ok(Value::String(text.slice(start..end)))
}

/// Characters that are escaped, with their escape sequences.
const ESCAPES: &[(char, &str)] = &[
    ('\u{7}', "\\a"),
    ('\u{8}', "\\b"),
    ('\u{c}', "\\f"),
    ('\n', "\\n"),
    ('\r', "\\r"),
    ('\t', "\\t"),
    ('\u{b}', "\\v"),
    ('\\', "\\\\"),
    ('"', "\\\""),
];

/// Returns the escape sequence for a character, if it has one.
pub(super) fn escape(c: char) -> Option<&'static str> {
    let found = ESCAPES.iter().find(|(candidate, _)| *candidate == c);
    found.map(|(_, escape)| *escape)
}

fn quote<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    // Escaping at most doubles the length, and two quotes are added.
    budget.charge_bytes(text.len().saturating_mul(2).saturating_add(2))?;
    let mut quoted = String::with_capacity(text.len().saturating_add(2));
    quoted.push('"');
    for character in text.chars() {
        match escape(character) {
            Some(escape) => quoted.push_str(escape),
            None => quoted.push(character),
        }
    }
    quoted.push('"');
    Ok(Value::text(quoted))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn call(run: crate::cel::functions::FunctionImpl, text: &'static str) -> String {
        match run(&[Value::text(text)], &mut CostBudget::new(100)).unwrap() {
            Value::String(text) => text.to_string(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn trim_removes_unicode_whitespace() {
        assert_eq!(call(trim, " \u{c}\n\r\t\u{b}text  "), "text");
        assert_eq!(call(trim, "\u{85}\u{a0}\u{1680}text\u{2000}\u{2009}"), "text");
        assert_eq!(call(trim, "\u{200a}text\u{2028}\u{2029}\u{202f}\u{205f}\u{3000}"), "text");
        let untrimmed = "\u{180e}text\u{200b}\u{200c}\u{200d}\u{2060}\u{feff}";
        assert_eq!(call(trim, untrimmed), untrimmed);
        assert_eq!(call(trim, " \t "), "");
    }

    #[test]
    fn quote_uses_only_cel_escapes() {
        assert_eq!(call(quote, "\u{7}\u{8}\u{c}\n\r\t\u{b}"), r#""\a\b\f\n\r\t\v""#);
        assert_eq!(call(quote, "\0\u{7f}\u{200b}'"), "\"\0\u{7f}\u{200b}'\"");
        assert_eq!(call(quote, "\\ starts with"), r#""\\ starts with""#);
    }

    #[test]
    fn non_ascii_letters_keep_their_case() {
        assert_eq!(call(lower_ascii, "ſKÆ"), "ſkÆ");
        assert_eq!(call(upper_ascii, "ıæk"), "ıæK");
    }

    #[test]
    fn string_functions_reject_other_types() {
        for function in FUNCTIONS {
            for args in [&[][..], &[Value::Null], &[Value::Int(1), Value::Int(1)]] {
                let result = (function.run)(args, &mut CostBudget::new(100));
                assert!(matches!(result, Err(EvalError::Unfit)), "{}", function.signatures[0]);
            }
        }
    }
}
