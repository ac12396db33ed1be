//! The compilation environment: declared variables and record types.

use std::sync::Arc;

use super::check::check;
use super::parse::parse;
use super::program::Program;
use super::refusal::Refusal;
use super::signature;
use super::types::{Record, Type};

/// Declaration of a record type.
#[derive(Debug, Clone, Copy)]
pub struct Shape {
    /// Type name.
    pub name: &'static str,
    /// One-sentence description.
    pub says: &'static str,
    /// Field declarations.
    pub fields: &'static [Declared],
}

/// Declaration of a variable or a record field.
#[derive(Debug, Clone, Copy)]
pub struct Declared {
    /// Variable or field name.
    pub name: &'static str,
    /// Type expression, such as `list(string)`. Record types are referenced by name.
    pub kind: &'static str,
    /// One-sentence description.
    pub says: &'static str,
    /// Example rule that reads the variable or field.
    pub example: &'static str,
}

/// The variables in scope when an expression is compiled.
#[derive(Debug, Clone, Default)]
pub struct Environment {
    pub(super) variables: Vec<Variable>,
}

/// A declared variable.
#[derive(Debug, Clone)]
pub(super) struct Variable {
    pub(super) name: String,
    pub(super) kind: Type,
    /// Nesting depth of the expression that defines the variable.
    pub(super) nesting: usize,
}

impl Environment {
    /// Creates an environment. A record type may refer only to those declared before it; an
    /// unrecognized type expression becomes `dyn`.
    #[must_use]
    pub fn new(shapes: &[Shape], variables: &[Declared]) -> Self {
        let mut records: Vec<Type> = Vec::new();
        for shape in shapes {
            let fields = shape.fields.iter();
            let fields = fields.map(|field| (field.name, word(field.kind, &records)));
            let record = Record {
                name: shape.name,
                fields: fields.collect(),
            };
            records.push(Type::Record(Arc::new(record)));
        }
        let variable = |declared: &Declared| Variable {
            name: declared.name.to_owned(),
            kind: word(declared.kind, &records),
            nesting: 0,
        };
        Self {
            variables: variables.iter().map(variable).collect(),
        }
    }

    /// Declares another variable, such as `variables.owner`, with the output type of `program`.
    pub fn declare(&mut self, name: &str, program: &Program) {
        self.variables.push(Variable {
            name: name.to_owned(),
            kind: program.output.clone(),
            nesting: program.nesting,
        });
    }

    /// Returns the index of a variable, in declaration order.
    #[must_use]
    pub fn slot(&self, name: &str) -> Option<usize> {
        self.variables.iter().position(|own| own.name == name)
    }

    /// Parses and type-checks an expression.
    ///
    /// # Errors
    ///
    /// Returns the first syntax or type error, with its location.
    pub fn compile(&self, source: &str) -> Result<Program, Refusal> {
        check(self, source, &parse(source)?)
    }
}

fn word(word: &str, records: &[Type]) -> Type {
    signature::kind(word, records).unwrap_or(Type::Dyn)
}
