//! The compilation environment: declared variables and record types.

use std::sync::Arc;

use super::check::check;
use super::error::CompileError;
use super::parse::parse;
use super::prescan::check_size;
use super::program::Program;
use super::signature;
use super::stack;
use super::types::{RecordType, Type};

/// Declaration of a record type.
#[derive(Debug, Clone, Copy)]
pub struct RecordDecl {
    /// Type name.
    pub name: &'static str,
    /// One-sentence description.
    pub says: &'static str,
    /// Field declarations.
    pub fields: &'static [Declaration],
}

/// Declaration of a variable or a record field.
#[derive(Debug, Clone, Copy)]
pub struct Declaration {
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
    pub(super) ty: Type,
    /// Nesting depth of the expression that defines the variable.
    pub(super) nesting: usize,
}

impl Environment {
    /// Creates an environment. A record type may refer only to those declared before it; an
    /// unrecognized type expression becomes `dyn`.
    #[must_use]
    pub fn new(record_decls: &[RecordDecl], variables: &[Declaration]) -> Self {
        let mut records: Vec<Type> = Vec::new();
        for decl in record_decls {
            let fields = decl.fields.iter();
            let fields = fields.map(|field| (field.name, type_or_dyn(field.kind, &records)));
            let record = RecordType { name: decl.name, fields: fields.collect() };
            records.push(Type::Record(Arc::new(record)));
        }
        let variable = |declaration: &Declaration| Variable {
            name: declaration.name.to_owned(),
            ty: type_or_dyn(declaration.kind, &records),
            nesting: 0,
        };
        Self { variables: variables.iter().map(variable).collect() }
    }

    /// Declares another variable, such as `variables.owner`, with the output type of `program`.
    pub(crate) fn declare(&mut self, name: &str, program: &Program) {
        self.variables.push(Variable {
            name: name.to_owned(),
            ty: program.output.clone(),
            nesting: program.nesting,
        });
    }

    /// Returns the index of a variable, in declaration order.
    #[must_use]
    pub(crate) fn slot(&self, name: &str) -> Option<usize> {
        self.variables.iter().position(|variable| variable.name == name)
    }

    /// Parses and type-checks an expression.
    ///
    /// # Errors
    ///
    /// Returns the first syntax or type error, with its location.
    pub fn compile(&self, source: &str) -> Result<Program, CompileError> {
        check_size(source)?;
        stack::for_compilation(source, || check(self, source, &parse(source)?))
    }
}

fn type_or_dyn(type_expr: &str, records: &[Type]) -> Type {
    signature::parse_type(type_expr, records).unwrap_or(Type::Dyn)
}
