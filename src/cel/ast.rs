//! The AST, before name resolution and type checking. Macros have their own nodes.

use super::error::Span;
use super::value::Value;

/// An expression with its source location.
#[derive(Debug, Clone)]
pub(super) struct Ast {
    pub(super) node: AstNode,
    /// Span of the entire expression.
    pub(super) span: Span,
    /// Offset that error carets point at: the operator, or the parenthesis of a call.
    pub(super) at: usize,
}

/// Kind and operands of an expression.
#[derive(Debug, Clone)]
pub(super) enum AstNode {
    /// A literal.
    Literal(Value<'static>),
    /// An identifier. With a leading dot it is not resolved against iteration variables.
    Ident(String),
    /// `operand.field`.
    Field(Box<Ast>, String),
    /// `operand.?field`.
    OptionalField(Box<Ast>, String),
    /// `has(operand.field)`.
    Has(Box<Ast>, String),
    /// `operand[?key]`.
    OptionalIndex(Box<[Ast; 2]>),
    /// `a && b`.
    And(Box<[Ast; 2]>),
    /// `a || b`.
    Or(Box<[Ast; 2]>),
    /// `a ? b : c`.
    Conditional(Box<[Ast; 3]>),
    /// A function or operator call: receiver, name and arguments.
    Call(Option<Box<Ast>>, String, Vec<Ast>),
    /// A list literal. The flag marks optional elements, which are omitted when empty.
    List(Vec<(bool, Ast)>),
    /// A map literal. The flag marks optional entries, which are omitted when empty.
    Map(Vec<(bool, Ast, Ast)>),
    /// `Name{…}`.
    Message(String),
    /// A comprehension over a list or map.
    Comprehension(Box<ComprehensionAst>),
    /// `optional.optMap(name, body)`, or `optFlatMap` if `flat` is set.
    OptMap { optional: Box<Ast>, name: String, body: Box<Ast>, flat: bool },
}

/// A comprehension over a list or map.
#[derive(Debug, Clone)]
pub(super) struct ComprehensionAst {
    pub(super) kind: ComprehensionKind,
    pub(super) range: Ast,
    pub(super) first: String,
    pub(super) second: Option<String>,
    pub(super) filter: Option<Ast>,
    pub(super) body: Ast,
}

/// The result that a comprehension computes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ComprehensionKind {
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
