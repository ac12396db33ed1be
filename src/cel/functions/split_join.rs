//! Joining, splitting and replacing strings.

use std::iter;

use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::list::List;
use crate::cel::value::{Text, Value};

pub(super) fn replace<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text), Value::String(old), Value::String(new)] => {
            replace_n(text, old, new, usize::MAX, budget)
        }
        [Value::String(text), Value::String(old), Value::String(new), Value::Int(max)] => {
            replace_n(text, old, new, limit(*max), budget)
        }
        _ => Err(EvalError::Unfit),
    }
}

/// Converts a count argument to a limit. A negative count means no limit.
fn limit(max: i64) -> usize {
    usize::try_from(max).unwrap_or(usize::MAX)
}

fn replace_n<'a>(
    text: &Text<'a>,
    old: &str,
    new: &str,
    max: usize,
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    budget.charge_bytes(text.len().saturating_add(old.len()))?;
    let occurrences = text.matches(old).take(max).count();
    if occurrences == 0 {
        return Ok(Value::String(text.clone()));
    }
    let length = text
        .len()
        .saturating_sub(occurrences.saturating_mul(old.len()))
        .saturating_add(occurrences.saturating_mul(new.len()));
    budget.charge_bytes(length)?;
    Ok(Value::text(text.replacen(old, new, occurrences)))
}

pub(super) fn split<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (text, separator, max) = match args {
        [Value::String(text), Value::String(separator)] => (text, separator, usize::MAX),
        [Value::String(text), Value::String(separator), Value::Int(max)] => {
            (text, separator, limit(*max))
        }
        _ => return Err(EvalError::Unfit),
    };
    budget.charge_bytes(text.len().saturating_add(separator.len()))?;
    let parts: Result<Vec<_>, EvalError> = match text {
        Text::Borrowed(text) => split_n(text, separator, max)
            .map(|part| budget.charge(1).map(|()| Value::text(part)))
            .collect(),
        Text::Shared(text) => split_n(text, separator, max)
            .map(|part| budget.charge(1).map(|()| Value::text(part.to_owned())))
            .collect(),
    };
    parts.map(Value::list)
}

/// Splits `text` into at most `max` parts. The last part holds the remainder.
fn split_n<'s, 't: 's>(
    text: &'t str,
    separator: &'s str,
    max: usize,
) -> Box<dyn Iterator<Item = &'t str> + 's> {
    if separator.is_empty() {
        Box::new(split_chars(text, max))
    } else {
        Box::new(text.splitn(max, separator))
    }
}

/// Splits `text` into characters, in at most `max` parts. The last part holds the remainder.
fn split_chars(text: &str, max: usize) -> impl Iterator<Item = &str> {
    let mut rest = text;
    (0..max).map_while(move |index| {
        let length = match rest.chars().next()? {
            _ if index + 1 == max => rest.len(),
            character => character.len_utf8(),
        };
        let (part, remainder) = rest.split_at_checked(length)?;
        rest = remainder;
        Some(part)
    })
}

pub(super) fn join<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::List(list)] => join_with(list, "", budget),
        [Value::List(list), Value::String(separator)] => join_with(list, separator, budget),
        _ => Err(EvalError::Unfit),
    }
}

fn join_with<'a>(list: &List<'a>, separator: &str, budget: &mut CostBudget) -> EvalResult<'a> {
    let mut text = String::new();
    for (item, before) in list.iter().zip(iter::once("").chain(iter::repeat(separator))) {
        let Value::String(part) = item else {
            let type_name = item.type_name();
            return Err(eval_error(format!(
                "join requires a list of strings, found an element of type \"{type_name}\""
            )));
        };
        budget.charge(1)?;
        budget.charge_bytes(before.len().saturating_add(part.len()))?;
        text.push_str(before);
        text.push_str(&part);
    }
    Ok(Value::text(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn call_with_strings(
        run: crate::cel::functions::FunctionImpl,
        strings: &[&'static str],
        max: Option<i64>,
    ) -> String {
        let mut args: Vec<_> = strings.iter().map(|text| Value::text(*text)).collect();
        args.extend(max.map(Value::Int));
        render(run(&args, &mut CostBudget::new(100)).unwrap())
    }

    fn render(value: Value<'_>) -> String {
        match value {
            Value::String(text) => text.to_string(),
            Value::List(list) => list.iter().map(|part| render(part) + "|").collect(),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn empty_string_is_replaced_between_all_characters() {
        let call = |max| call_with_strings(replace, &["aé", "", "-"], max);
        assert_eq!(call(None), "-a-é-");
        assert_eq!(call(Some(10)), "-a-é-");
        assert_eq!(call(Some(2)), "-a-é");
        assert_eq!(call(Some(0)), "aé");
        assert_eq!(call(Some(-5)), "-a-é-");
        assert_eq!(call_with_strings(replace, &["aaa", "aa", "b"], None), "ba");
    }

    #[test]
    fn empty_separator_splits_into_characters() {
        let call = |max| call_with_strings(split, &["aé€", ""], Some(max));
        assert_eq!(call(0), "");
        assert_eq!(call(1), "aé€|");
        assert_eq!(call(2), "a|é€|");
        assert_eq!(call(3), "a|é|€|");
        assert_eq!(call(4), "a|é|€|");
        assert_eq!(call(-1), "a|é|€|");
        assert_eq!(call_with_strings(split, &["", ""], Some(1)), "");
        assert_eq!(call_with_strings(split, &["", ""], None), "");
    }

    #[test]
    fn split_retains_empty_parts() {
        assert_eq!(call_with_strings(split, &["a,b,,c", ","], None), "a|b||c|");
        assert_eq!(call_with_strings(split, &["", ","], None), "|");
        assert_eq!(call_with_strings(split, &["", ","], Some(1)), "|");
        assert_eq!(call_with_strings(split, &["a,b", ","], Some(9)), "a|b|");
    }

    #[test]
    fn join_rejects_non_strings() {
        let list = Value::list(vec![Value::text("a"), Value::Int(1)]);
        let error = join(&[list], &mut CostBudget::new(100)).unwrap_err();
        assert_eq!(
            error.to_string(),
            "join requires a list of strings, found an element of type \"int\""
        );
    }

    #[test]
    fn replace_is_charged_before_allocating() {
        let long = "x".repeat(1_000_000);
        let args = [Value::text("aaaa"), Value::text("a"), Value::text(long)];
        let result = replace(&args, &mut CostBudget::new(1_000));
        assert!(matches!(result, Err(EvalError::Exhausted)));
    }

    #[test]
    fn split_is_charged_per_part() {
        let args = [Value::text(",".repeat(50)), Value::text(",")];
        assert!(matches!(split(&args, &mut CostBudget::new(50)), Err(EvalError::Exhausted)));
        assert!(split(&args, &mut CostBudget::new(60)).is_ok());
    }
}
