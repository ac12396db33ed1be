//! The AST, before name resolution and type checking. Macros have their own nodes.

use super::refusal::Span;
use super::value::Value;

/// An expression with its source location.
#[derive(Debug, Clone)]
pub(super) struct Tree {
    pub(super) node: Node,
    /// Span of the entire expression.
    pub(super) span: Span,
    /// Offset that error carets point at: the operator, or the parenthesis of a call.
    pub(super) at: usize,
}

/// Kind and operands of an expression.
#[derive(Debug, Clone)]
pub(super) enum Node {
    /// A literal.
    Literal(Value<'static>),
    /// An identifier. With a leading dot it is not resolved against iteration variables.
    Name(String),
    /// `operand.field`.
    Field(Box<Tree>, String),
    /// `operand.?field`.
    OptionalField(Box<Tree>, String),
    /// `has(operand.field)`.
    Has(Box<Tree>, String),
    /// `operand[?key]`.
    OptionalIndex(Box<[Tree; 2]>),
    /// `a && b`.
    And(Box<[Tree; 2]>),
    /// `a || b`.
    Or(Box<[Tree; 2]>),
    /// `a ? b : c`.
    Choice(Box<[Tree; 3]>),
    /// A function or operator call: receiver, name and arguments.
    Call(Option<Box<Tree>>, String, Vec<Tree>),
    /// A list literal. The flag marks optional elements, which are omitted when empty.
    List(Vec<(bool, Tree)>),
    /// A map literal. The flag marks optional entries, which are omitted when empty.
    Map(Vec<(bool, Tree, Tree)>),
    /// `Name{…}`.
    Message(String),
    /// A comprehension over a list or map.
    Fold(Box<FoldTree>),
    /// `optional.optMap(name, body)`, or `optFlatMap` if `flat` is set.
    Inside {
        optional: Box<Tree>,
        name: String,
        body: Box<Tree>,
        flat: bool,
    },
}

/// A comprehension over a list or map.
#[derive(Debug, Clone)]
pub(super) struct FoldTree {
    pub(super) kind: FoldKind,
    pub(super) range: Tree,
    pub(super) first: String,
    pub(super) second: Option<String>,
    pub(super) filter: Option<Tree>,
    pub(super) body: Tree,
}

/// The result that a comprehension computes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum FoldKind {
    /// `all`: whether the body is true for every element.
    All,
    /// `exists`: whether the body is true for at least one element.
    Exists,
    /// `exists_one`: whether the body is true for exactly one element.
    ExistsOne,
    /// `filter`: the elements for which the body is true.
    Filter,
    /// `map` and `transformList`: a list of the body's results.
    List,
    /// `transformMap`: a map from each key to the body's result.
    Map,
    /// `transformMapEntry`: a map of the entries that the body returns.
    Entries,
    /// `sortBy`: the list sorted by the body's result.
    Sort,
}
