//! A type-checked expression, with variables resolved to slots and calls resolved to functions.

use super::functions::Function;
use super::refusal::Span;
use super::tree::FoldKind;
use super::types::Type;
use super::value::{Text, Value};

/// A compiled expression. It can be evaluated any number of times, from any thread.
#[derive(Debug)]
pub struct Program {
    pub(super) source: String,
    pub(super) step: Step,
    pub(super) output: Type,
    pub(super) reads: Vec<usize>,
    /// Nesting depth, including the definitions of the variables it reads.
    pub(super) nesting: usize,
}

impl Program {
    /// Returns the source text.
    #[must_use]
    pub fn source(&self) -> &str {
        &self.source
    }

    /// Returns the result type.
    #[must_use]
    pub fn output(&self) -> &Type {
        &self.output
    }

    /// Whether the program reads the variable in `slot`.
    #[must_use]
    pub fn reads(&self, slot: usize) -> bool {
        self.reads.contains(&slot)
    }
}

/// A node of a program, with its source span.
#[derive(Debug)]
pub(super) struct Step {
    pub(super) code: Code,
    pub(super) span: Span,
}

/// The operation that a node performs.
#[derive(Debug)]
pub(super) enum Code {
    /// A constant.
    Constant(Value<'static>),
    /// A declared variable, by slot.
    Global(usize),
    /// A variable bound by a macro, indexed from the outermost.
    Local(usize),
    /// `operand.field`.
    Field(Box<Step>, Text<'static>),
    /// `operand.?field`.
    OptionalField(Box<Step>, Text<'static>),
    /// `has(operand.field)`.
    Has(Box<Step>, Text<'static>),
    /// `operand[key]`, or `operand[?key]` if the flag is set.
    Index(Box<[Step; 2]>, bool),
    /// `a && b`.
    And(Box<[Step; 2]>),
    /// `a || b`.
    Or(Box<[Step; 2]>),
    /// `a ? b : c`.
    Choice(Box<[Step; 3]>),
    /// A function call.
    Call(&'static str, &'static Function, Vec<Step>),
    /// A list literal. The flag marks optional elements.
    List(Vec<(bool, Step)>),
    /// A map literal. The flag marks optional entries.
    Map(Vec<(bool, Step, Step)>),
    /// A comprehension.
    Fold(Box<Fold>),
    /// `optMap`, or `optFlatMap` if the flag is set.
    Inside(Box<[Step; 2]>, bool),
}

/// A type-checked comprehension.
#[derive(Debug)]
pub(super) struct Fold {
    pub(super) kind: FoldKind,
    pub(super) range: Step,
    /// Whether two iteration variables are bound: the key or index, and the value.
    pub(super) pairs: bool,
    pub(super) filter: Option<Step>,
    pub(super) body: Step,
}
