//! Resolves identifiers to iteration variables, declared variables and types.

use super::super::program::Code;
use super::super::refusal::{Refusal, nearest};
use super::super::signature::named_type;
use super::super::tree::{Node, Tree};
use super::super::types::Type;
use super::super::value::Value;
use super::Checker;

/// Names that other CEL environments provide and firebreak does not, each with its error message.
const ELSEWHERE: &[(&str, &str)] = &[
    (
        "authorizer",
        "`authorizer` is not available: it queries the API server, and rules read only their inputs so that verdicts are reproducible; use `limits.accounts` to restrict who may start chaos",
    ),
    (
        "params",
        "`params` is only available in a ValidatingAdmissionPolicy with a paramKind; define the value as a policy variable",
    ),
    (
        "self",
        "`self` is only available in CRD validation rules; use `object`",
    ),
    (
        "oldSelf",
        "`oldSelf` is only available in CRD validation rules; use `oldObject`",
    ),
    (
        "math",
        "the `math` library is not available in Kubernetes CEL",
    ),
    (
        "base64",
        "the `base64` library is not available in Kubernetes CEL",
    ),
    (
        "cel",
        "the `cel.bind` macro is not available in Kubernetes CEL; define a policy variable",
    ),
];

impl Checker<'_> {
    /// Resolves an identifier.
    pub(super) fn name(&mut self, name: &str, tree: &Tree) -> Result<(Code, Type), Refusal> {
        if let Some(found) = self.local(name) {
            return Ok(found);
        }
        let plain = name.trim_start_matches('.');
        match self.variable(plain, tree)? {
            Some(found) => Ok(found),
            None => match typed(plain) {
                Some(found) => Ok(found),
                None => self.unknown(plain, tree),
            },
        }
    }

    fn local(&self, name: &str) -> Option<(Code, Type)> {
        let index = self.locals.iter().rposition(|(own, _)| own == name)?;
        let (_, kind) = self.locals.get(index)?;
        Some((Code::Local(index), kind.clone()))
    }

    /// Resolves a declared variable and records that it is read.
    fn variable(&mut self, name: &str, tree: &Tree) -> Result<Option<(Code, Type)>, Refusal> {
        let environment = self.environment;
        let Some(slot) = environment.slot(name) else {
            return Ok(None);
        };
        let Some(variable) = environment.variables.get(slot) else {
            return Ok(None);
        };
        self.reaches(variable.nesting, tree.at)?;
        if !self.reads.contains(&slot) {
            self.reads.push(slot);
        }
        Ok(Some((Code::Global(slot), variable.kind.clone())))
    }

    /// Resolves a selection chain such as `variables.owner` or `google.protobuf.Duration` as one
    /// qualified name. Returns `None` if no such name exists.
    pub(super) fn qualified(&mut self, tree: &Tree) -> Result<Option<(Code, Type)>, Refusal> {
        let Some(name) = dotted(tree) else {
            return Ok(None);
        };
        let root = name.split('.').next().unwrap_or_default();
        if self.local(root).is_some() {
            return Ok(None);
        }
        let plain = name.trim_start_matches('.');
        let found = self.variable(plain, tree)?;
        Ok(found.or_else(|| typed(plain)))
    }

    fn unknown<T>(&self, name: &str, tree: &Tree) -> Result<T, Refusal> {
        if let Some(why) = elsewhere(name) {
            return self.refuse(tree.at, why);
        }
        let declared = self.environment.variables.iter();
        let declared = declared.map(|variable| variable.name.as_str());
        let locals = self.locals.iter().map(|(name, _)| name.as_str());
        let near = nearest(name, locals.chain(declared));
        self.refuse(tree.at, format!("undeclared variable `{name}`{near}"))
    }

    /// Reports a field of `variables` that has not been declared yet.
    pub(super) fn unknown_variable<T>(&self, name: &str, tree: &Tree) -> Result<T, Refusal> {
        let declared = self.environment.variables.iter();
        let declared = declared.filter_map(|variable| variable.name.strip_prefix("variables."));
        let near = nearest(name, declared);
        let message = format!("variable `{name}` is not declared before this expression{near}");
        self.refuse(tree.at, message)
    }
}

/// Returns the error message for a name that only other CEL environments provide.
pub(super) fn elsewhere(name: &str) -> Option<&'static str> {
    let found = ELSEWHERE.iter().find(|(own, _)| *own == name);
    found.map(|(_, why)| *why)
}

fn typed(name: &str) -> Option<(Code, Type)> {
    let (name, kind) = named_type(name)?;
    let code = Code::Constant(Value::Type(name));
    Some((code, Type::Type(Box::new(kind))))
}

/// Joins a selection chain into a dotted name.
pub(super) fn dotted(tree: &Tree) -> Option<String> {
    match &tree.node {
        Node::Name(name) => Some(name.clone()),
        Node::Field(operand, field) => dotted(operand).map(|name| format!("{name}.{field}")),
        _ => None,
    }
}

/// Returns the identifier at the start of a chain of selections and calls.
pub(super) fn root(tree: &Tree) -> Option<&str> {
    let mut tree = tree;
    loop {
        tree = match &tree.node {
            Node::Name(name) => return Some(name),
            Node::Field(operand, _) | Node::Call(Some(operand), ..) => operand,
            _ => return None,
        };
    }
}
