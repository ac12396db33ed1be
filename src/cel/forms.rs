//! Documentation for macros and other syntax that is not a function call.

/// A macro or operator that is not a function call.
#[derive(Debug, Clone, Copy)]
pub struct SyntaxForm {
    /// Accepted syntax.
    pub forms: &'static [&'static str],
    /// One-sentence description of the result.
    pub says: &'static str,
    /// Example expressions with their results as JSON.
    pub examples: &'static [(&'static str, &'static str)],
}

/// The macros, and the operators that control which of their operands are evaluated.
pub const SYNTAX_FORMS: &[SyntaxForm] = &[
    SyntaxForm {
        forms: &["has(a.b)"],
        says: "Whether the field is present. The operand itself must be present, or null.",
        examples: &[("has({'a': 1}.a)", "true"), ("has({'a': 1}.b)", "false")],
    },
    SyntaxForm {
        forms: &["a && b"],
        says: "Logical AND. A false operand absorbs an error in the other.",
        examples: &[("true && false", "false"), ("1 / 0 == 1 && false", "false")],
    },
    SyntaxForm {
        forms: &["a || b"],
        says: "Logical OR. A true operand absorbs an error in the other.",
        examples: &[("true || false", "true"), ("1 / 0 == 1 || true", "true")],
    },
    SyntaxForm {
        forms: &["a ? b : c"],
        says: "Conditional. Only the selected branch is evaluated. Both branches must have the same type.",
        examples: &[("2 > 1 ? 'more' : 'less'", "\"more\"")],
    },
    SyntaxForm {
        forms: &["a.?b"],
        says: "The field as an optional, which is empty if the field is absent.",
        examples: &[("{'a': 1}.?b.hasValue()", "false"), ("{'a': 1}.?a.orValue(0)", "1")],
    },
    SyntaxForm {
        forms: &["a[?b]"],
        says: "The value at a key or index as an optional, which is empty if there is none.",
        examples: &[("{'a-b': 1}[?'a-b'].orValue(0)", "1"), ("[1, 2][?5].orValue(0)", "0")],
    },
    SyntaxForm {
        forms: &["[?a]", "{?k: a}"],
        says: "A list element or map entry that is omitted if the optional is empty.",
        examples: &[("[1, ?optional.none()]", "[1]"), ("{?'k': optional.of(1)}", "{\"k\": 1}")],
    },
    SyntaxForm {
        forms: &[
            "list.all(x, condition)",
            "map.all(k, condition)",
            "list.all(i, x, condition)",
            "map.all(k, v, condition)",
        ],
        says: "Whether the condition is true for all list elements or map keys; with two variables, for all index-value or key-value pairs.",
        examples: &[("[1, 2].all(x, x > 0)", "true"), ("{'a': 1}.all(k, v, v > 1)", "false")],
    },
    SyntaxForm {
        forms: &["list.exists(x, condition)", "map.exists(k, v, condition)"],
        says: "Whether the condition is true for at least one element.",
        examples: &[("[1, 2].exists(x, x > 1)", "true"), ("{'a': 1}.exists(k, v, v > 1)", "false")],
    },
    SyntaxForm {
        forms: &["list.exists_one(x, condition)", "map.existsOne(k, v, condition)"],
        says: "Whether the condition is true for exactly one element. Both spellings accept one or two variables.",
        examples: &[
            ("[1, 2, 2].exists_one(x, x == 1)", "true"),
            ("[1, 2, 2].existsOne(i, x, x == 2)", "false"),
        ],
    },
    SyntaxForm {
        forms: &["list.filter(x, condition)"],
        says: "The list elements or map keys for which the condition is true.",
        examples: &[("[1, 2, 3].filter(x, x > 1)", "[2, 3]")],
    },
    SyntaxForm {
        forms: &["list.map(x, value)", "list.map(x, condition, value)"],
        says: "The list of transformed elements. With a condition, only matching elements are included.",
        examples: &[
            ("[1, 2].map(x, x * 10)", "[10, 20]"),
            ("[1, 2].map(x, x > 1, x * 10)", "[20]"),
        ],
    },
    SyntaxForm {
        forms: &["list.transformList(i, x, value)", "map.transformList(k, v, condition, value)"],
        says: "Like `map`, with two variables.",
        examples: &[("['a', 'b'].transformList(i, x, string(i) + x)", "[\"0a\", \"1b\"]")],
    },
    SyntaxForm {
        forms: &["map.transformMap(k, v, value)", "map.transformMap(k, v, condition, value)"],
        says: "A map with the same keys and transformed values.",
        examples: &[("{'a': 1}.transformMap(k, v, v + 1)", "{\"a\": 2}")],
    },
    SyntaxForm {
        forms: &[
            "map.transformMapEntry(k, v, entry)",
            "map.transformMapEntry(k, v, condition, entry)",
        ],
        says: "A map that merges the entries produced by each iteration. A duplicate key is an error.",
        examples: &[("{'a': 1}.transformMapEntry(k, v, {k + k: v})", "{\"aa\": 1}")],
    },
    SyntaxForm {
        forms: &["list.sortBy(x, key)"],
        says: "The list sorted by the key computed for each element.",
        examples: &[("['bb', 'a'].sortBy(x, size(x))", "[\"a\", \"bb\"]")],
    },
    SyntaxForm {
        forms: &["optional.optMap(x, value)"],
        says: "An optional with the transformed value, or an empty one if the receiver is empty.",
        examples: &[("optional.of(2).optMap(x, x * 2).value()", "4")],
    },
    SyntaxForm {
        forms: &["optional.optFlatMap(x, optional)"],
        says: "Like `optMap`, for an expression that itself returns an optional.",
        examples: &[("optional.of({'a': 1}).optFlatMap(x, x.?b).hasValue()", "false")],
    },
];
