//! Resolves identifiers to iteration variables, declared variables and types.

use super::super::ast::{Ast, AstNode};
use super::super::error::{CompileError, did_you_mean};
use super::super::program::Op;
use super::super::signature::named_type;
use super::super::types::Type;
use super::super::value::Value;
use super::Checker;

/// Names that other CEL environments provide and firebreak does not, each with its error message.
const UNSUPPORTED_NAMES: &[(&str, &str)] = &[
    (
        "authorizer",
        "`authorizer` is not available: it queries the API server, and rules read only their inputs so that verdicts are reproducible; use `limits.accounts` to restrict who may start chaos",
    ),
    (
        "params",
        "`params` is only available in a ValidatingAdmissionPolicy with a paramKind; define the value as a policy variable",
    ),
    ("self", "`self` is only available in CRD validation rules; use `object`"),
    ("oldSelf", "`oldSelf` is only available in CRD validation rules; use `oldObject`"),
    ("math", "the `math` library is not available in Kubernetes CEL"),
    ("base64", "the `base64` library is not available in Kubernetes CEL"),
    ("cel", "the `cel.bind` macro is not available in Kubernetes CEL; define a policy variable"),
];

impl Checker<'_> {
    /// Resolves an identifier.
    pub(super) fn resolve_ident(
        &mut self,
        name: &str,
        ast: &Ast,
    ) -> Result<(Op, Type), CompileError> {
        if let Some(found) = self.local(name) {
            return Ok(found);
        }
        let bare = name.trim_start_matches('.');
        match self.variable(bare, ast)? {
            Some(found) => Ok(found),
            None => match type_constant(bare) {
                Some(found) => Ok(found),
                None => self.undeclared(bare, ast),
            },
        }
    }

    fn local(&self, name: &str) -> Option<(Op, Type)> {
        let index = self.locals.iter().rposition(|(candidate, _)| candidate == name)?;
        let (_, ty) = self.locals.get(index)?;
        Some((Op::Local(index), ty.clone()))
    }

    /// Resolves a declared variable and records that it is read.
    fn variable(&mut self, name: &str, ast: &Ast) -> Result<Option<(Op, Type)>, CompileError> {
        let environment = self.environment;
        let Some(slot) = environment.slot(name) else {
            return Ok(None);
        };
        let Some(variable) = environment.variables.get(slot) else {
            return Ok(None);
        };
        self.record_depth(variable.nesting, ast.at)?;
        if !self.reads.contains(&slot) {
            self.reads.push(slot);
        }
        Ok(Some((Op::Global(slot), variable.ty.clone())))
    }

    /// Resolves a selection chain such as `variables.owner` or `google.protobuf.Duration` as one
    /// qualified name. Returns `None` if no such name exists.
    pub(super) fn resolve_qualified(
        &mut self,
        ast: &Ast,
    ) -> Result<Option<(Op, Type)>, CompileError> {
        let Some(name) = dotted_name(ast) else {
            return Ok(None);
        };
        let root = name.split('.').next().unwrap_or_default();
        if self.local(root).is_some() {
            return Ok(None);
        }
        let bare = name.trim_start_matches('.');
        let found = self.variable(bare, ast)?;
        Ok(found.or_else(|| type_constant(bare)))
    }

    fn undeclared<T>(&self, name: &str, ast: &Ast) -> Result<T, CompileError> {
        if let Some(reason) = unsupported_reason(name) {
            return self.error(ast.at, reason);
        }
        let declared = self.environment.variables.iter();
        let declared = declared.map(|variable| variable.name.as_str());
        let locals = self.locals.iter().map(|(name, _)| name.as_str());
        let suggestion = did_you_mean(name, locals.chain(declared));
        self.error(ast.at, format!("undeclared variable `{name}`{suggestion}"))
    }

    /// Reports a field of `variables` that has not been declared yet.
    pub(super) fn unknown_variable<T>(&self, name: &str, ast: &Ast) -> Result<T, CompileError> {
        let declared = self.environment.variables.iter();
        let declared = declared.filter_map(|variable| variable.name.strip_prefix("variables."));
        let suggestion = did_you_mean(name, declared);
        let message =
            format!("variable `{name}` is not declared before this expression{suggestion}");
        self.error(ast.at, message)
    }
}

/// Returns the error message for a name that only other CEL environments provide.
pub(super) fn unsupported_reason(name: &str) -> Option<&'static str> {
    let found = UNSUPPORTED_NAMES.iter().find(|(candidate, _)| *candidate == name);
    found.map(|(_, reason)| *reason)
}

fn type_constant(name: &str) -> Option<(Op, Type)> {
    let (name, ty) = named_type(name)?;
    let op = Op::Constant(Value::Type(name));
    Some((op, Type::Type(Box::new(ty))))
}

/// Joins a selection chain into a dotted name.
pub(super) fn dotted_name(ast: &Ast) -> Option<String> {
    match &ast.node {
        AstNode::Ident(name) => Some(name.clone()),
        AstNode::Field(operand, field) => {
            dotted_name(operand).map(|name| format!("{name}.{field}"))
        }
        _ => None,
    }
}

/// Returns the identifier at the start of a chain of selections and calls.
pub(super) fn root_ident(ast: &Ast) -> Option<&str> {
    let mut ast = ast;
    loop {
        ast = match &ast.node {
            AstNode::Ident(name) => return Some(name),
            AstNode::Field(operand, _) | AstNode::Call(Some(operand), ..) => operand,
            _ => return None,
        };
    }
}
