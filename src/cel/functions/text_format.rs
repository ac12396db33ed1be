//! The string `format` function, with the American English locale that Kubernetes uses: `%f`
//! separates thousands with commas, and `%e` always has six decimals and treats its precision as a
//! width to pad with spaces. A precision above 255 is rejected; Kubernetes loses digits there.

use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::types::Type;
use crate::cel::value::Value;

use super::format_values::Output;
use super::{Function, format_numbers, format_values, function};

pub(super) const FUNCTIONS: &[Function] = &[function(
    &["<string>.format(list(dyn)) -> string"],
    "Substitutes values for formatting clauses: %s for any value, %d for integers, %b, %o, %x and %X for integers in base 2, 8 and 16, %f and %e for doubles, and %% for a percent sign. A precision follows the percent sign, as in %.2f.",
    format,
)
.with_examples(&[
    (
        "'this is a string: %s\\nand an integer: %d'.format(['str', 42])",
        "\"this is a string: str\\nand an integer: 42\"",
    ),
    (
        "'a double substituted with %%s: %s'.format([64.2])",
        "\"a double substituted with %s: 64.2\"",
    ),
    ("'string type: %s'.format([type('')])", "\"string type: string\""),
    (
        "'timestamp: %s'.format([timestamp('2023-02-03T23:31:20+00:00')])",
        "\"timestamp: 2023-02-03T23:31:20Z\"",
    ),
    (
        "'duration: %s'.format([duration('1h45m47s')])",
        "\"duration: 6347s\"",
    ),
    ("'%f'.format([3.14])", "\"3.140000\""),
    ("'%.2f'.format([12345.678])", "\"12,345.68\""),
    (
        "'scientific notation: %e'.format([2.71828])",
        "\"scientific notation: 2.718280×10⁰⁰\"",
    ),
    ("'5 in binary: %b'.format([5])", "\"5 in binary: 101\""),
    ("'26 in hex: %x'.format([26])", "\"26 in hex: 1a\""),
    (
        "'26 in hex (uppercase): %X'.format([26])",
        "\"26 in hex (uppercase): 1A\"",
    ),
    ("'30 in octal: %o'.format([30])", "\"30 in octal: 36\""),
    (
        "'a map inside a list: %s'.format([[dyn(1), dyn({'a': 'x', 'b': 'y'})]])",
        r#""a map inside a list: [1, {\"a\":\"x\", \"b\":\"y\"}]""#,
    ),
    (
        "'true bool: %s - false bool: %s\\nbinary bool: %b'.format([true, false, true])",
        "\"true bool: true - false bool: false\\nbinary bool: 1\"",
    ),
])];

/// Writes a value with an optional precision. Returns `Unfit` for an unsupported type.
type Write = fn(&Value<'_>, Option<usize>, &mut Output<'_>) -> Result<(), EvalError>;

/// A formatting clause, identified by the letter after the percent sign.
struct Clause {
    letter: char,
    /// Description of the accepted types.
    expected: &'static str,
    accepts: fn(&Type) -> bool,
    write: Write,
}

const fn clause(
    letter: char,
    expected: &'static str,
    accepts: fn(&Type) -> bool,
    write: Write,
) -> Clause {
    Clause { letter, expected, accepts, write }
}

const CLAUSES: &[Clause] = &[
    clause('s', "values that convert to string", is_stringable, format_values::write_value),
    clause('d', "integers", is_integer, format_numbers::decimal),
    clause('f', "doubles", is_double, format_numbers::fixed),
    clause('e', "doubles", is_double, format_numbers::scientific),
    clause('b', "integers and bools", is_integer_or_bool, format_numbers::binary),
    clause('o', "integers", is_integer, format_numbers::octal),
    clause('x', "integers, strings and bytes", supports_hex, format_numbers::hex),
    clause('X', "integers, strings and bytes", supports_hex, format_numbers::upper_hex),
];

fn is_stringable(ty: &Type) -> bool {
    match ty {
        Type::Optional(_) | Type::Opaque(_) | Type::Record(_) => false,
        Type::List(item) => is_stringable(item),
        Type::Map(_, value) => is_stringable(value),
        _ => true,
    }
}

fn is_integer(ty: &Type) -> bool {
    matches!(ty, Type::Dyn | Type::Int | Type::Uint)
}

/// Strings are accepted for the non-finite values, such as `'NaN'`.
fn is_double(ty: &Type) -> bool {
    matches!(ty, Type::Dyn | Type::Double | Type::String)
}

fn is_integer_or_bool(ty: &Type) -> bool {
    is_integer(ty) || *ty == Type::Bool
}

fn supports_hex(ty: &Type) -> bool {
    is_integer(ty) || matches!(ty, Type::String | Type::Bytes)
}

/// A segment of a format string.
enum Segment<'f> {
    Text(&'f str),
    Clause(&'static Clause, Option<usize>),
}

fn format<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(format), Value::List(values)] = args else {
        return Err(EvalError::Unfit);
    };
    let mut out = Output::new(budget);
    let mut arguments = values.iter();
    let mut rest = &**format;
    while let Some((segment, remaining)) = next_segment(rest)? {
        rest = remaining;
        match segment {
            Segment::Text(text) => out.write(text)?,
            Segment::Clause(clause, precision) => {
                let value = arguments.next().ok_or_else(|| missing_argument(values.len()))?;
                (clause.write)(&value, precision, &mut out)
                    .map_err(|error| clause.map_error(&value, error))?;
            }
        }
    }
    Ok(Value::text(out.text))
}

impl Clause {
    /// Replaces a type mismatch with an error that names the clause.
    fn map_error(&self, value: &Value<'_>, error: EvalError) -> EvalError {
        match error {
            EvalError::Unfit => self.type_mismatch(value.type_name()),
            error => error,
        }
    }

    fn type_mismatch(&self, ty: &str) -> EvalError {
        let letter = self.letter;
        let expected = self.expected;
        eval_error(format!("\"%{letter}\" takes {expected}, not a value of type \"{ty}\""))
    }
}

fn missing_argument(values: usize) -> EvalError {
    eval_error(format!("format string has more clauses than arguments ({values} given)"))
}

/// Checks that a format string takes exactly the given number and types of arguments.
pub(in crate::cel) fn check_clauses(format: &str, types: &[Type]) -> Result<(), EvalError> {
    let mut remaining = types.iter();
    let mut rest = format;
    while let Some((segment, after)) = next_segment(rest)? {
        rest = after;
        if let Segment::Clause(clause, _) = segment {
            let ty = remaining.next().ok_or_else(|| missing_argument(types.len()))?;
            if !(clause.accepts)(ty) {
                return Err(clause.type_mismatch(&ty.to_string()));
            }
        }
    }
    match (types.len(), remaining.len()) {
        (_, 0) => Ok(()),
        (values, unused) => Err(eval_error(format!(
            "wrong number of format arguments: expected {}, got {values}",
            values - unused
        ))),
    }
}

/// Returns the next segment of a format string and the remainder, or `None` at the end.
fn next_segment(format: &str) -> Result<Option<(Segment<'_>, &str)>, EvalError> {
    let Some(after) = format.strip_prefix('%') else {
        let (text, remaining) = format.split_at(format.find('%').unwrap_or(format.len()));
        return Ok((!text.is_empty()).then_some((Segment::Text(text), remaining)));
    };
    if let Some(remaining) = after.strip_prefix('%') {
        return Ok(Some((Segment::Text("%"), remaining)));
    }
    let (precision, after) = parse_precision(after)?;
    let mut letters = after.chars();
    let letter = letters.next().ok_or_else(|| {
        eval_error("format string ends inside a clause; use \"%%\" for a percent sign")
    })?;
    let found = CLAUSES.iter().find(|clause| clause.letter == letter);
    let clause = found.ok_or_else(|| {
        let letters: String = CLAUSES.iter().map(|clause| clause.letter).collect();
        eval_error(format!(
            "unrecognized formatting clause \"%{letter}\"; \"%\" must be followed by one of \"{letters}%\""
        ))
    })?;
    Ok(Some((Segment::Clause(clause, precision), letters.as_str())))
}

fn parse_precision(after: &str) -> Result<(Option<usize>, &str), EvalError> {
    let Some(after) = after.strip_prefix('.') else {
        return Ok((None, after));
    };
    let end = after.find(|c: char| !c.is_ascii_digit());
    let (digits, rest) = after.split_at(end.unwrap_or(after.len()));
    let parsed = digits.parse::<u8>().map_err(|_| {
        eval_error(format!("invalid precision \"{digits}\"; expected a number from 0 to 255"))
    })?;
    Ok((Some(usize::from(parsed)), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn render(text: &'static str, values: &[Value<'static>]) -> Result<String, EvalError> {
        let args = [Value::text(text), Value::list(values.to_vec())];
        match format(&args, &mut CostBudget::new(1_000))? {
            Value::String(text) => Ok(text.to_string()),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn double_percent_is_a_literal_percent() {
        let text = Value::text("text");
        assert_eq!(render("%%%s%%", std::slice::from_ref(&text)).unwrap(), "%text%");
        assert_eq!(render("%% and %%", &[]).unwrap(), "% and %");
        assert_eq!(render("%%s", &[text]).unwrap(), "%s");
    }

    #[test]
    fn precision_is_ignored_by_other_clauses() {
        assert_eq!(render("%.3s", &[Value::text("abcdef")]).unwrap(), "abcdef");
        assert_eq!(render("%.3x", &[Value::Int(12)]).unwrap(), "c");
    }

    #[test]
    fn extra_arguments_are_ignored_at_runtime() {
        assert_eq!(render("%d", &[Value::Int(1), Value::Int(2)]).unwrap(), "1");
        assert_eq!(render("", &[Value::Int(1)]).unwrap(), "");
    }

    #[test]
    fn a_clause_without_a_value_is_an_error() {
        let error = render("%d %d", &[Value::Int(1)]).unwrap_err();
        assert_eq!(error.to_string(), "format string has more clauses than arguments (1 given)");
    }

    #[test]
    fn every_clause_rejects_unsupported_values() {
        for (clause, value) in [
            ("%d", Value::Double(1.0)),
            ("%d", Value::text("1")),
            ("%d", Value::Duration(1)),
            ("%b", Value::text("a")),
            ("%o", Value::Bool(true)),
            ("%o", Value::text("a")),
            ("%x", Value::Bool(true)),
            ("%X", Value::Double(0.5)),
            ("%f", Value::Int(1)),
            ("%f", Value::text("1.5")),
            ("%e", Value::Uint(1)),
            ("%s", Value::Null.some()),
        ] {
            let error = render(clause, &[value]).unwrap_err();
            let has_prefix = error.to_string().starts_with(&format!("\"{clause}\" takes "));
            assert!(has_prefix, "{error}");
        }
        for clause in ["%d", "%e", "%f", "%x", "%X", "%b", "%o"] {
            assert!(matches!(render(clause, &[Value::Null]), Err(EvalError::Wrong(_))));
        }
    }

    #[test]
    fn format_string_is_checked_statically() {
        for (format, values) in [("", 0), ("%%", 0), ("%s", 1), ("%.2f%d", 2), ("%s %s", 2)] {
            assert_eq!(
                check_clauses(format, &[Type::Dyn, Type::Dyn][..values]),
                Ok(()),
                "{format}"
            );
        }
        for (format, values) in [
            ("", 1),
            ("%s %s", 1),
            ("%s %s", 3),
            ("%q", 1),
            ("%E", 1),
            ("%3d", 1),
            ("%é", 1),
            ("%", 1),
            ("filler %", 0),
            ("%%%", 0),
            ("%.f", 1),
            ("%.34", 1),
            ("%.256f", 1),
            ("%.99999999999999999999f", 1),
        ] {
            let types = [Type::Dyn, Type::Dyn, Type::Dyn];
            assert!(check_clauses(format, &types[..values]).is_err(), "{format}");
        }
    }

    #[test]
    fn clause_argument_types_are_checked_statically() {
        let list = |ty| Type::List(Box::new(ty));
        for (format, ty, accepts) in [
            ("%d", Type::Uint, true),
            ("%d", Type::Double, false),
            ("%d", list(Type::Int), false),
            ("%b", Type::Bool, true),
            ("%b", Type::Null, false),
            ("%o", Type::Bool, false),
            ("%x", Type::Bytes, true),
            ("%X", Type::Double, false),
            ("%f", Type::String, true),
            ("%f", Type::Int, false),
            ("%e", Type::Dyn, true),
            ("%s", Type::Null, true),
            ("%s", list(Type::Type(Box::new(Type::Int))), true),
            ("%s", Type::Opaque("Quantity"), false),
            ("%s", list(Type::Optional(Box::new(Type::Int))), false),
        ] {
            let checked = check_clauses(format, std::slice::from_ref(&ty));
            assert_eq!(checked.is_ok(), accepts, "{format} {ty}");
        }
    }

    #[test]
    fn output_is_charged() {
        let long = Value::text("x".repeat(1_000));
        let args = [Value::text("%s%s"), Value::list(vec![long.clone(), long])];
        let result = format(&args, &mut CostBudget::new(150));
        assert!(matches!(result, Err(EvalError::Exhausted)));
    }
}
