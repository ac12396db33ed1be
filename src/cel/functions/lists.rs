//! The Kubernetes list library and version 3 of the cel-go lists extension.
//!
//! `indexOf` and `lastIndexOf` also apply to strings and are declared in `strings`. `includes` was
//! added in Kubernetes 1.37 and is not supported. `sum`, `min`, `max` and `isSorted` have one
//! overload per element type, so calling them on any other list is a compile error.

use super::{Function, function, ordered};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::list::List;
use crate::cel::order::equal;
use crate::cel::value::Value;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &[
            "<list(int)>.isSorted() -> bool",
            "<list(uint)>.isSorted() -> bool",
            "<list(double)>.isSorted() -> bool",
            "<list(bool)>.isSorted() -> bool",
            "<list(duration)>.isSorted() -> bool",
            "<list(timestamp)>.isSorted() -> bool",
            "<list(string)>.isSorted() -> bool",
            "<list(bytes)>.isSorted() -> bool",
        ],
        "Whether the list is in non-descending order.",
        ordered::is_sorted,
    )
    .with_examples(&[
        ("[1, 2, 3].isSorted()", "true"),
        ("['a', 'b', 'b', 'c'].isSorted()", "true"),
        ("[2.0, 1.0].isSorted()", "false"),
        ("[1].isSorted()", "true"),
        ("[].isSorted()", "true"),
    ]),
    function(
        &[
            "<list(int)>.sum() -> int",
            "<list(uint)>.sum() -> uint",
            "<list(double)>.sum() -> double",
            "<list(duration)>.sum() -> duration",
        ],
        "The sum of the elements. An empty list yields the zero of its element type, or int 0 if that type is unknown.",
        ordered::sum,
    )
    .with_examples(&[
        ("[1, 3].sum()", "4"),
        ("[1.0, 3.0].sum()", "4.0"),
        ("[duration('1m'), duration('1s')].sum() == duration('1m1s')", "true"),
        ("[].sum()", "0"),
        (
            "[duration('1s')].slice(0, 0).sum() == duration('0s')",
            "true",
        ),
    ]),
    function(
        &[
            "<list(int)>.min() -> int",
            "<list(uint)>.min() -> uint",
            "<list(double)>.min() -> double",
            "<list(bool)>.min() -> bool",
            "<list(duration)>.min() -> duration",
            "<list(timestamp)>.min() -> timestamp",
            "<list(string)>.min() -> string",
            "<list(bytes)>.min() -> bytes",
        ],
        "The smallest element. An empty list is an error.",
        ordered::min,
    )
    .with_examples(&[
        ("[1, 3].min()", "1"),
        ("[1].min()", "1"),
        ("([0] + []).min()", "0"),
    ]),
    function(
        &[
            "<list(int)>.max() -> int",
            "<list(uint)>.max() -> uint",
            "<list(double)>.max() -> double",
            "<list(bool)>.max() -> bool",
            "<list(duration)>.max() -> duration",
            "<list(timestamp)>.max() -> timestamp",
            "<list(string)>.max() -> string",
            "<list(bytes)>.max() -> bytes",
        ],
        "The largest element. An empty list is an error.",
        ordered::max,
    )
    .with_examples(&[("[1, 3].max()", "3"), ("['b', 'a'].max()", "\"b\"")]),
    function(
        &[
            "<list(int)>.sort() -> list(int)",
            "<list(uint)>.sort() -> list(uint)",
            "<list(double)>.sort() -> list(double)",
            "<list(bool)>.sort() -> list(bool)",
            "<list(duration)>.sort() -> list(duration)",
            "<list(timestamp)>.sort() -> list(timestamp)",
            "<list(string)>.sort() -> list(string)",
            "<list(bytes)>.sort() -> list(bytes)",
        ],
        "The elements in ascending order.",
        ordered::sort,
    )
    .with_examples(&[
        ("[3, 2, 1].sort()", "[1, 2, 3]"),
        ("['b', 'c', 'a'].sort()", "[\"a\", \"b\", \"c\"]"),
    ]),
    function(
        &["<list(A)>.slice(int, int) -> list(A)"],
        "The elements from the start index (inclusive) to the end index (exclusive).",
        slice,
    )
    .with_examples(&[
        ("[1, 2, 3, 4].slice(1, 3)", "[2, 3]"),
        ("[1, 2, 3, 4].slice(2, 4)", "[3, 4]"),
    ]),
    function(
        &[
            "<list(list(A))>.flatten() -> list(A)",
            "<list(dyn)>.flatten(int) -> list(dyn)",
        ],
        "The list with nested lists flattened, by one level or to the given depth.",
        flatten,
    )
    .with_examples(&[
        ("[dyn(1), dyn([2, 3]), dyn([4])].flatten()", "[1, 2, 3, 4]"),
        (
            "[dyn(1), dyn([dyn(2), dyn([3, 4])])].flatten()",
            "[1, 2, [3, 4]]",
        ),
        (
            "[dyn(1), dyn(2), dyn([]), dyn([]), dyn([3, 4])].flatten()",
            "[1, 2, 3, 4]",
        ),
        (
            "[dyn(1), dyn([dyn(2), dyn([dyn(3), dyn([4])])])].flatten(2)",
            "[1, 2, 3, [4]]",
        ),
    ]),
    function(
        &["<list(A)>.distinct() -> list(A)"],
        "The list without duplicates. The first occurrence of each element is retained.",
        distinct,
    )
    .with_examples(&[
        ("[1, 2, 2, 3, 3, 3].distinct()", "[1, 2, 3]"),
        (
            "['b', 'b', 'c', 'a', 'c'].distinct()",
            "[\"b\", \"c\", \"a\"]",
        ),
        (
            "[dyn(1), dyn('b'), dyn(2), dyn('b')].distinct()",
            "[1, \"b\", 2]",
        ),
    ]),
    function(
        &["<list(A)>.reverse() -> list(A)"],
        "The elements in reverse order.",
        reverse,
    )
    .with_examples(&[("[5, 3, 1, 2].reverse()", "[2, 1, 3, 5]")]),
    function(
        &["lists.range(int) -> list(int)"],
        "The integers from 0 up to, but not including, the argument.",
        range,
    )
    .with_examples(&[
        ("lists.range(5)", "[0, 1, 2, 3, 4]"),
        ("lists.range(-1)", "[]"),
    ]),
    function(
        &["<list(A)>.first() -> optional(A)"],
        "The first element, as an optional.",
        first,
    )
    .with_examples(&[
        ("[1, 2, 3].first().value()", "1"),
        ("[].first().hasValue()", "false"),
    ]),
    function(
        &["<list(A)>.last() -> optional(A)"],
        "The last element, as an optional.",
        last,
    )
    .with_examples(&[
        ("[1, 2, 3].last().value()", "3"),
        ("[].last().hasValue()", "false"),
    ]),
];

fn slice<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list), Value::Int(start), Value::Int(end)] = args else {
        return Err(EvalError::Unfit);
    };
    let length = list.len();
    let (from, to) = bounds(*start, *end).filter(|(_, to)| *to <= length).ok_or_else(|| {
        eval_error(format!("invalid slice from {start} to {end} of a list of length {length}"))
    })?;
    budget.charge(to.saturating_sub(from))?;
    Ok(Value::list((from..to).map_while(|index| list.get(index)).collect()))
}

/// Converts slice bounds to indices, if they are non-negative and in order.
fn bounds(start: i64, end: i64) -> Option<(usize, usize)> {
    let bounds = (usize::try_from(start).ok()?, usize::try_from(end).ok()?);
    (bounds.0 <= bounds.1).then_some(bounds)
}

fn flatten<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::List(list)] => flatten_to_depth(list, 1, budget),
        [Value::List(list), Value::Int(depth)] => {
            let depth = usize::try_from(*depth).map_err(|_| {
                eval_error(format!("flatten depth must not be negative, got {depth}"))
            })?;
            flatten_to_depth(list, depth, budget)
        }
        _ => Err(EvalError::Unfit),
    }
}

fn flatten_to_depth<'a>(list: &List<'a>, depth: usize, budget: &mut CostBudget) -> EvalResult<'a> {
    let mut stack = vec![(list.clone(), 0)];
    let mut values = Vec::new();
    while let Some((list, index)) = stack.last_mut() {
        let item = list.get(*index);
        *index += 1;
        budget.charge(1)?;
        match item {
            None => drop(stack.pop()),
            Some(Value::List(inner)) if stack.len() <= depth => stack.push((inner, 0)),
            Some(item) => values.push(item),
        }
    }
    Ok(Value::list(values))
}

fn distinct<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    let mut unique: Vec<Value<'a>> = Vec::new();
    for item in list.iter() {
        budget.charge(1)?;
        let mut duplicate = false;
        for other in &unique {
            duplicate = equal(&item, other, budget)?;
            if duplicate {
                break;
            }
        }
        if !duplicate {
            unique.push(item);
        }
    }
    Ok(Value::list(unique))
}

fn reverse<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge(list.len())?;
    let mut values: Vec<_> = list.iter().collect();
    values.reverse();
    Ok(Value::list(values))
}

fn range<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::Int(count)] = args else {
        return Err(EvalError::Unfit);
    };
    // Charge before allocating: the count is unbounded.
    budget.charge(usize::try_from((*count).max(0)).unwrap_or(usize::MAX))?;
    Ok(Value::list((0..*count).map(Value::Int).collect()))
}

fn first<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    optional_element(args, |_| 0, budget)
}

fn last<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    optional_element(args, |length| length.saturating_sub(1), budget)
}

fn optional_element<'a>(
    args: &[Value<'a>],
    index: fn(usize) -> usize,
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    let [Value::List(list)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge(1)?;
    let end = list.get(index(list.len()));
    Ok(end.map_or(Value::Optional(None), Value::some))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(items: &[i64]) -> Value<'static> {
        Value::list(items.iter().copied().map(Value::Int).collect())
    }

    fn run(
        run: crate::cel::functions::FunctionImpl,
        args: &[Value<'static>],
        steps: u64,
    ) -> Result<String, EvalError> {
        run(args, &mut CostBudget::new(steps)).map(|value| format!("{value:?}"))
    }

    #[test]
    fn slice_rejects_invalid_bounds() {
        let call = |start, end| {
            let args = [list(&[1, 2, 3, 4]), Value::Int(start), Value::Int(end)];
            run(slice, &args, 100)
        };
        assert_eq!(call(1, 3).unwrap(), "List([Int(2), Int(3)])");
        assert_eq!(call(4, 4).unwrap(), "List([])");
        for (start, end) in [(2, 5), (5, 5), (-1, 2), (0, -1), (3, 1), (0, i64::MAX)] {
            assert!(matches!(call(start, end), Err(EvalError::Wrong(_))), "{start} {end}");
        }
    }

    #[test]
    fn flatten_respects_depth() {
        let deep = Value::list(vec![Value::Int(1), Value::list(vec![list(&[2])])]);
        let call = |depth| run(flatten, &[deep.clone(), Value::Int(depth)], 100);
        assert_eq!(call(0).unwrap(), "List([Int(1), List([List([Int(2)])])])");
        assert_eq!(call(1).unwrap(), "List([Int(1), List([Int(2)])])");
        assert_eq!(call(2).unwrap(), "List([Int(1), Int(2)])");
        assert_eq!(call(i64::MAX).unwrap(), "List([Int(1), Int(2)])");
        assert!(matches!(call(-1), Err(EvalError::Wrong(_))));
    }

    #[test]
    fn range_is_charged_before_allocating() {
        let call = |count| run(range, &[Value::Int(count)], 3);
        assert_eq!(call(3).unwrap(), "List([Int(0), Int(1), Int(2)])");
        assert_eq!(call(-5).unwrap(), "List([])");
        assert_eq!(call(4), Err(EvalError::Exhausted));
        assert_eq!(call(i64::MAX), Err(EvalError::Exhausted));
    }

    #[test]
    fn distinct_removes_numerically_equal_values() {
        let numbers = vec![Value::Int(1), Value::Double(1.0), Value::Uint(1)];
        let result = run(distinct, &[Value::list(numbers)], 100);
        assert_eq!(result.unwrap(), "List([Int(1)])");
    }

    #[test]
    fn list_functions_reject_other_receivers() {
        for invalid in [Value::text("abc"), Value::Int(1), Value::Null] {
            let members = FUNCTIONS.iter().filter(|row| row.signatures[0].starts_with('<'));
            for function in members {
                assert_eq!(
                    run(function.run, std::slice::from_ref(&invalid), 10),
                    Err(EvalError::Unfit)
                );
            }
        }
    }
}
