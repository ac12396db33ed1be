//! A type-checked expression, with variables resolved to slots and calls resolved to functions.

use super::ast::ComprehensionKind;
use super::error::Span;
use super::functions::Function;
use super::types::Type;
use super::value::{Text, Value};

/// A compiled expression. It can be evaluated any number of times, from any thread.
#[derive(Debug)]
pub struct Program {
    pub(super) source: String,
    pub(super) root: CheckedExpr,
    pub(super) output: Type,
    pub(super) reads: Vec<usize>,
    /// Nesting depth, including the definitions of the variables it reads.
    pub(super) nesting: usize,
}

impl Program {
    /// Returns the source text.
    #[must_use]
    pub(crate) fn source(&self) -> &str {
        &self.source
    }

    /// Returns the result type.
    #[must_use]
    pub fn output(&self) -> &Type {
        &self.output
    }

    /// Whether the program reads the variable in `slot`.
    #[must_use]
    pub(crate) fn reads(&self, slot: usize) -> bool {
        self.reads.contains(&slot)
    }
}

/// A node of a program, with its source span.
#[derive(Debug)]
pub(super) struct CheckedExpr {
    pub(super) op: Op,
    pub(super) span: Span,
}

/// The operation that a node performs.
#[derive(Debug)]
pub(super) enum Op {
    /// A constant.
    Constant(Value<'static>),
    /// A declared variable, by slot.
    Global(usize),
    /// A variable bound by a macro, indexed from the outermost.
    Local(usize),
    /// `operand.field`.
    Field(Box<CheckedExpr>, Text<'static>),
    /// `operand.?field`.
    OptionalField(Box<CheckedExpr>, Text<'static>),
    /// `has(operand.field)`.
    Has(Box<CheckedExpr>, Text<'static>),
    /// `operand[key]`, or `operand[?key]` if the flag is set.
    Index(Box<[CheckedExpr; 2]>, bool),
    /// `a && b`.
    And(Box<[CheckedExpr; 2]>),
    /// `a || b`.
    Or(Box<[CheckedExpr; 2]>),
    /// `a ? b : c`.
    Conditional(Box<[CheckedExpr; 3]>),
    /// A function call.
    Call(&'static str, &'static Function, Vec<CheckedExpr>),
    /// A list literal. The flag marks optional elements.
    List(Vec<(bool, CheckedExpr)>),
    /// A map literal. The flag marks optional entries.
    Map(Vec<(bool, CheckedExpr, CheckedExpr)>),
    /// A comprehension.
    Comprehension(Box<Comprehension>),
    /// `optMap`, or `optFlatMap` if the flag is set.
    OptMap(Box<[CheckedExpr; 2]>, bool),
}

/// A type-checked comprehension.
#[derive(Debug)]
pub(super) struct Comprehension {
    pub(super) kind: ComprehensionKind,
    pub(super) range: CheckedExpr,
    /// Whether two iteration variables are bound: the key or index, and the value.
    pub(super) two_variables: bool,
    pub(super) filter: Option<CheckedExpr>,
    pub(super) body: CheckedExpr,
}
