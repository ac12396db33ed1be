//! Index-based string functions, and `indexOf` and `lastIndexOf` on lists.

use std::ops::Range;

use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::list::List;
use crate::cel::order::equal;
use crate::cel::value::{Text, Value};

pub(super) fn char_at<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text), Value::Int(at)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    let start = byte_offset(text, *at)?;
    let rest = text.get(start..).unwrap_or_default();
    let length = rest.chars().next().map_or(0, char::len_utf8);
    Ok(Value::String(text.slice(start..start + length)))
}

pub(super) fn substring<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (text, start, end) = match args {
        [Value::String(text), Value::Int(start)] => (text, *start, None),
        [Value::String(text), Value::Int(start), Value::Int(end)] => (text, *start, Some(*end)),
        _ => return Err(EvalError::Unfit),
    };
    budget.charge_bytes(text.len())?;
    if let Some(end) = end.filter(|end| *end < start) {
        return Err(eval_error(format!("substring end {end} is before start {start}")));
    }
    let end = end.map_or(Ok(text.len()), |end| byte_offset(text, end))?;
    Ok(Value::String(text.slice(byte_offset(text, start)?..end)))
}

pub(super) fn index_of<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let found = match args {
        [Value::String(text), Value::String(part)] => find_first(text, part, 0, budget)?,
        [Value::String(text), Value::String(part), Value::Int(from)] => {
            find_first(text, part, *from, budget)?
        }
        [Value::List(list), value] => find_in_list(list, value, 0..list.len(), budget)?,
        _ => return Err(EvalError::Unfit),
    };
    Ok(Value::Int(found))
}

pub(super) fn last_index_of<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let found = match args {
        [Value::String(text), Value::String(part)] => {
            budget.charge_bytes(text.len())?;
            let end = char_count(text);
            // A non-empty match starts at the last character at the latest; the empty string
            // matches at the end.
            let from = if part.is_empty() { end } else { (end - 1).max(0) };
            find_last(text, part, from, budget)?
        }
        [Value::String(text), Value::String(part), Value::Int(from)] => {
            find_last(text, part, *from, budget)?
        }
        [Value::List(list), value] => find_in_list(list, value, (0..list.len()).rev(), budget)?,
        _ => return Err(EvalError::Unfit),
    };
    Ok(Value::Int(found))
}

/// Returns the index of the first match at or after `from`. As in Kubernetes, the empty string
/// matches at `from`, even if that is out of range.
fn find_first(
    text: &str,
    part: &str,
    from: i64,
    budget: &mut CostBudget,
) -> Result<i64, EvalError> {
    if part.is_empty() {
        return Ok(from);
    }
    budget.charge_bytes(text.len().saturating_add(part.len()))?;
    let Some(start) = search_start(text, from)? else {
        return Ok(-1);
    };
    let rest = text.get(start..).unwrap_or_default();
    Ok(rest
        .find(part)
        .map_or(-1, |at| from.saturating_add(char_count(rest.get(..at).unwrap_or_default()))))
}

/// Returns the index of the last match that starts at or before `from`.
fn find_last(text: &str, part: &str, from: i64, budget: &mut CostBudget) -> Result<i64, EvalError> {
    if part.is_empty() {
        return Ok(from);
    }
    budget.charge_bytes(text.len().saturating_add(part.len()))?;
    let Some(start) = search_start(text, from)? else {
        return Ok(-1);
    };
    // A match that starts at `from` extends past it by the length of the substring.
    let mut end = start.saturating_add(part.len()).min(text.len());
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    let found = text.get(..end).unwrap_or_default().rfind(part);
    Ok(found.map_or(-1, |at| char_count(text.get(..at).unwrap_or_default())))
}

/// Returns the byte offset at which a search starts, or `None` past the last character. A negative
/// index is an error.
fn search_start(text: &str, from: i64) -> Result<Option<usize>, EvalError> {
    let from = usize::try_from(from)
        .map_err(|_| eval_error(format!("search index must not be negative, got {from}")))?;
    Ok(text.char_indices().nth(from).map(|(byte, _)| byte))
}

/// Converts a character index to a byte offset. The index may equal the length.
fn byte_offset(text: &str, at: i64) -> Result<usize, EvalError> {
    let ends = text.char_indices().map(|(byte, _)| byte);
    usize::try_from(at).ok().and_then(|at| ends.chain([text.len()]).nth(at)).ok_or_else(|| {
        let length = char_count(text);
        eval_error(format!("index {at} is out of range for a string of length {length}"))
    })
}

fn char_count(text: &str) -> i64 {
    i64::try_from(text.chars().count()).unwrap_or(i64::MAX)
}

/// Returns the first of `indices` at which the list contains `value`, or -1.
fn find_in_list(
    list: &List<'_>,
    value: &Value<'_>,
    mut indices: impl Iterator<Item = usize>,
    budget: &mut CostBudget,
) -> Result<i64, EvalError> {
    let found = loop {
        let Some(index) = indices.next() else {
            return Ok(-1);
        };
        match list.get(index) {
            Some(element) if equal(&element, value, budget)? => break index,
            _ => budget.charge(1)?,
        }
    };
    Ok(i64::try_from(found).unwrap_or(i64::MAX))
}

impl Text<'_> {
    /// Returns a byte range of the string. A borrowed string stays borrowed.
    pub(super) fn slice(&self, range: Range<usize>) -> Self {
        match self {
            Self::Borrowed(text) => Self::Borrowed(text.get(range).unwrap_or_default()),
            Self::Shared(text) => text.get(range).unwrap_or_default().to_owned().into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn call(
        run: crate::cel::functions::FunctionImpl,
        text: &'static str,
        args: &[Value<'static>],
    ) -> Result<String, EvalError> {
        let mut all = vec![Value::text(text)];
        all.extend_from_slice(args);
        run(&all, &mut CostBudget::new(100)).map(|value| format!("{value:?}"))
    }

    fn at(
        run: crate::cel::functions::FunctionImpl,
        text: &'static str,
        part: &'static str,
        from: i64,
    ) -> i64 {
        let args = [Value::text(text), Value::text(part), Value::Int(from)];
        match run(&args, &mut CostBudget::new(100)) {
            Ok(Value::Int(index)) => index,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn positions_count_characters() {
        assert_eq!(at(index_of, "ta©o©αT", "©", 3), 4);
        assert_eq!(at(index_of, "ta©o©αT", "©α", 5), -1);
        assert_eq!(at(last_index_of, "ta©o©αT", "©", 3), 2);
        assert_eq!(at(last_index_of, "ta©o©αT", "©α", 4), 4);
        assert_eq!(at(last_index_of, "bananananana", "nana", 7), 6);
        let part = call(substring, "ta©o©αT", &[Value::Int(2), Value::Int(6)]);
        assert_eq!(part.unwrap(), r#"String("©o©α")"#);
    }

    #[test]
    fn search_past_the_end_finds_nothing() {
        for from in [3, 4, i64::MAX] {
            assert_eq!(at(index_of, "abc", "b", from), -1);
            assert_eq!(at(last_index_of, "abc", "b", from), -1);
        }
        assert_eq!(at(last_index_of, "abc", "b", 2), 1);
        assert_eq!(at(last_index_of, "abc", "abcd", 2), -1);
    }

    #[test]
    fn empty_string_matches_at_any_start_index() {
        for from in [-7, -1, 0, 20] {
            assert_eq!(at(index_of, "abc", "", from), from);
            assert_eq!(at(last_index_of, "abc", "", from), from);
        }
    }

    #[test]
    fn empty_string_contains_only_itself() {
        let search = |part| call(last_index_of, "", &[Value::text(part)]).unwrap();
        assert_eq!(search("@@"), "Int(-1)");
        assert_eq!(search(""), "Int(0)");
        assert_eq!(at(last_index_of, "", "l", 2), -1);
        assert_eq!(at(index_of, "", "l", 3), -1);
    }

    #[test]
    fn character_count_is_charged_first() {
        let args = [Value::text("a".repeat(1_000)), Value::text("")];
        let result = last_index_of(&args, &mut CostBudget::new(99));
        assert_eq!(result.err(), Some(EvalError::Exhausted));
    }

    #[test]
    fn index_out_of_range_is_an_error() {
        let outside: [(crate::cel::functions::FunctionImpl, &[i64]); 7] = [
            (char_at, &[6]),
            (char_at, &[-1]),
            (substring, &[6]),
            (substring, &[-1]),
            (substring, &[0, 6]),
            (substring, &[-2, -1]),
            (substring, &[3, 2]),
        ];
        for (run, indices) in outside {
            let args: Vec<_> = indices.iter().copied().map(Value::Int).collect();
            assert!(matches!(call(run, "hello", &args), Err(EvalError::Wrong(_))), "{indices:?}");
        }
        let before = [Value::text("l"), Value::Int(-1)];
        assert!(matches!(call(index_of, "hello", &before), Err(EvalError::Wrong(_))));
        assert!(matches!(call(last_index_of, "hello", &before), Err(EvalError::Wrong(_))));
    }

    #[test]
    fn list_index_of_takes_no_start_index() {
        let list = Value::list(vec![Value::text("a")]);
        let args = [list, Value::text("a"), Value::Int(0)];
        assert!(matches!(index_of(&args, &mut CostBudget::new(100)), Err(EvalError::Unfit)));
    }

    #[test]
    fn substring_of_borrowed_string_is_not_copied() {
        let object = String::from("chaos-mesh");
        let args = [Value::text(object.as_str()), Value::Int(6)];
        let part = substring(&args, &mut CostBudget::new(100)).unwrap();
        assert!(matches!(part, Value::String(Text::Borrowed("mesh"))));
    }
}
