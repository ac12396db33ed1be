//! String functions. Indices and lengths count characters (Unicode code points), never bytes.
//!
//! `indexOf` and `lastIndexOf` also apply to lists: they are declared once, here, and `positions`
//! dispatches on the receiver. Strings have no `reverse`, because Kubernetes has none.

use super::{Function, function, pieces, positions};
use crate::cel::budget::{Answer, Budget, Failure};
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["<string>.startsWith(string) -> bool"],
        "Whether the string starts with the prefix.",
        starts_with,
    )
    .shown(&[
        ("'chaos-mesh'.startsWith('chaos')", "true"),
        ("'chaos-mesh'.startsWith('')", "true"),
    ]),
    function(
        &["<string>.endsWith(string) -> bool"],
        "Whether the string ends with the suffix.",
        ends_with,
    )
    .shown(&[
        ("'chaos-mesh'.endsWith('mesh')", "true"),
        ("'chaos-mesh'.endsWith('Mesh')", "false"),
    ]),
    function(
        &["<string>.contains(string) -> bool"],
        "Whether the string contains the substring.",
        contains,
    )
    .shown(&[
        ("'pod-kill'.contains('-')", "true"),
        ("'pod-kill'.contains('_')", "false"),
    ]),
    function(
        &["<string>.charAt(int) -> string"],
        "The character at an index. An index equal to the length yields the empty string; any other index out of range is an error.",
        positions::char_at,
    )
    .shown(&[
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
    .shown(&[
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
    .shown(&[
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
    .shown(&[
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
    .shown(&[
        ("'TacoCat'.lowerAscii()", "\"tacocat\""),
        ("'TacoCÆt Xii'.lowerAscii()", "\"tacocÆt xii\""),
    ]),
    function(
        &["<string>.upperAscii() -> string"],
        "The string with the letters a to z converted to uppercase.",
        upper_ascii,
    )
    .shown(&[
        ("'TacoCat'.upperAscii()", "\"TACOCAT\""),
        ("'TacoCÆt Xii'.upperAscii()", "\"TACOCÆT XII\""),
    ]),
    function(
        &["<string>.trim() -> string"],
        "The string without leading and trailing whitespace.",
        trim,
    )
    .shown(&[("'  \\ttrim\\n    '.trim()", "\"trim\"")]),
    function(
        &[
            "<string>.replace(string, string) -> string",
            "<string>.replace(string, string, int) -> string",
        ],
        "Replaces all occurrences of a substring, or at most the given number.",
        pieces::replace,
    )
    .shown(&[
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
        pieces::split,
    )
    .shown(&[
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
        pieces::join,
    )
    .shown(&[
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
    .shown(&[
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

fn starts_with<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    match args {
        [Value::String(text), Value::String(start)] => {
            budget.charge_text(start.len())?;
            Ok(Value::Bool(text.starts_with(&**start)))
        }
        _ => Err(Failure::Unfit),
    }
}

fn ends_with<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    match args {
        [Value::String(text), Value::String(end)] => {
            budget.charge_text(end.len())?;
            Ok(Value::Bool(text.ends_with(&**end)))
        }
        _ => Err(Failure::Unfit),
    }
}

fn contains<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    match args {
        [Value::String(text), Value::String(part)] => {
            budget.charge_text(text.len().saturating_add(part.len()))?;
            Ok(Value::Bool(text.contains(&**part)))
        }
        _ => Err(Failure::Unfit),
    }
}

fn lower_ascii<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    let [Value::String(text)] = args else {
        return Err(Failure::Unfit);
    };
    budget.charge_text(text.len())?;
    Ok(Value::text(text.to_ascii_lowercase()))
}

fn upper_ascii<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    let [Value::String(text)] = args else {
        return Err(Failure::Unfit);
    };
    budget.charge_text(text.len())?;
    Ok(Value::text(text.to_ascii_uppercase()))
}

fn trim<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    let [Value::String(text)] = args else {
        return Err(Failure::Unfit);
    };
    budget.charge_text(text.len())?;
    let start = text.len() - text.trim_start().len();
    let end = start + text.trim().len();
    Ok(Value::String(text.part(start..end)))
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
pub(super) fn escape(of: char) -> Option<&'static str> {
    let found = ESCAPES.iter().find(|(own, _)| *own == of);
    found.map(|(_, escape)| *escape)
}

fn quote<'a>(args: &[Value<'a>], budget: &mut Budget) -> Answer<'a> {
    let [Value::String(text)] = args else {
        return Err(Failure::Unfit);
    };
    // Escaping at most doubles the length, and two quotes are added.
    budget.charge_text(text.len().saturating_mul(2).saturating_add(2))?;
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

    fn ask(run: crate::cel::functions::Run, text: &'static str) -> String {
        match run(&[Value::text(text)], &mut Budget::new(100)).unwrap() {
            Value::String(text) => text.to_string(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn white_space_is_what_unicode_says() {
        assert_eq!(ask(trim, " \u{c}\n\r\t\u{b}text  "), "text");
        assert_eq!(
            ask(trim, "\u{85}\u{a0}\u{1680}text\u{2000}\u{2009}"),
            "text"
        );
        assert_eq!(
            ask(trim, "\u{200a}text\u{2028}\u{2029}\u{202f}\u{205f}\u{3000}"),
            "text"
        );
        let kept = "\u{180e}text\u{200b}\u{200c}\u{200d}\u{2060}\u{feff}";
        assert_eq!(ask(trim, kept), kept);
        assert_eq!(ask(trim, " \t "), "");
    }

    #[test]
    fn only_what_an_expression_escapes_is_escaped() {
        assert_eq!(
            ask(quote, "\u{7}\u{8}\u{c}\n\r\t\u{b}"),
            r#""\a\b\f\n\r\t\v""#
        );
        assert_eq!(ask(quote, "\0\u{7f}\u{200b}'"), "\"\0\u{7f}\u{200b}'\"");
        assert_eq!(ask(quote, "\\ starts with"), r#""\\ starts with""#);
    }

    #[test]
    fn letters_beyond_ascii_keep_their_case() {
        assert_eq!(ask(lower_ascii, "ſKÆ"), "ſkÆ");
        assert_eq!(ask(upper_ascii, "ıæk"), "ıæK");
    }

    #[test]
    fn other_values_are_refused() {
        for function in FUNCTIONS {
            for args in [&[][..], &[Value::Null], &[Value::Int(1), Value::Int(1)]] {
                let answer = (function.run)(args, &mut Budget::new(100));
                assert!(
                    matches!(answer, Err(Failure::Unfit)),
                    "{}",
                    function.signatures[0]
                );
            }
        }
    }
}
