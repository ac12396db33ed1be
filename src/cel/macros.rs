//! Expands macros: calls whose arguments are variable names and unevaluated expressions.

use super::ast::{Ast, AstNode, ComprehensionAst, ComprehensionKind};
use super::error::CompileError;

/// The comprehension macros: name, number of iteration variables, and kind.
const COMPREHENSIONS: &[(&str, usize, ComprehensionKind)] = &[
    ("all", 1, ComprehensionKind::All),
    ("all", 2, ComprehensionKind::All),
    ("exists", 1, ComprehensionKind::Exists),
    ("exists", 2, ComprehensionKind::Exists),
    ("exists_one", 1, ComprehensionKind::ExistsOne),
    ("existsOne", 1, ComprehensionKind::ExistsOne),
    ("exists_one", 2, ComprehensionKind::ExistsOne),
    ("existsOne", 2, ComprehensionKind::ExistsOne),
    ("filter", 1, ComprehensionKind::Filter),
    ("map", 1, ComprehensionKind::List),
    ("sortBy", 1, ComprehensionKind::Sort),
    ("transformList", 2, ComprehensionKind::List),
    ("transformMap", 2, ComprehensionKind::Map),
    ("transformMapEntry", 2, ComprehensionKind::Entries),
];

/// Returns the names of all macros.
pub(super) fn names() -> impl Iterator<Item = &'static str> {
    let comprehensions = COMPREHENSIONS.iter().map(|(name, ..)| *name);
    comprehensions.chain(["has", "optMap", "optFlatMap"])
}

/// Whether the macro accepts a filter between its variables and its body.
fn accepts_filter(kind: ComprehensionKind) -> bool {
    matches!(kind, ComprehensionKind::List | ComprehensionKind::Map | ComprehensionKind::Entries)
}

/// A parsed call that may be a macro.
pub(super) struct ParsedCall<'s> {
    pub(super) source: &'s str,
    pub(super) at: usize,
    pub(super) target: Option<Box<Ast>>,
    pub(super) name: String,
    pub(super) arguments: Vec<Ast>,
}

impl ParsedCall<'_> {
    /// Returns the expanded macro, or a plain call node if no macro matches.
    pub(super) fn expand(self) -> Result<AstNode, CompileError> {
        match (&self.target, self.name.as_str(), self.arguments.len()) {
            (None, "has", 1) => self.has(),
            (Some(_), "optMap", 2) => self.opt_map(false),
            (Some(_), "optFlatMap", 2) => self.opt_map(true),
            (Some(_), name, count) => match find_comprehension(name, count) {
                Some((variable_count, kind)) => self.comprehension(variable_count, kind),
                None => Ok(self.call()),
            },
            _ => Ok(self.call()),
        }
    }

    fn call(self) -> AstNode {
        AstNode::Call(self.target, self.name, self.arguments)
    }

    fn error<T>(&self, at: usize, message: impl Into<String>) -> Result<T, CompileError> {
        Err(CompileError::at(self.source, at, message))
    }

    fn has(mut self) -> Result<AstNode, CompileError> {
        match self.arguments.pop().map(|ast| (ast.at, ast.node)) {
            Some((_, AstNode::Field(operand, field))) => Ok(AstNode::Has(operand, field)),
            found => {
                let at = found.map_or(self.at, |(at, _)| at);
                self.error(at, "`has` requires a field selection, such as `has(object.spec.mode)`")
            }
        }
    }

    fn opt_map(mut self, flat: bool) -> Result<AstNode, CompileError> {
        let name = self.variable(0)?;
        match (self.target.take(), self.arguments.pop()) {
            (Some(optional), Some(body)) => {
                Ok(AstNode::OptMap { optional, name, body: Box::new(body), flat })
            }
            _ => self.error(
                self.at,
                "macro requires an optional receiver, a variable name and an expression",
            ),
        }
    }

    fn comprehension(
        mut self,
        variable_count: usize,
        kind: ComprehensionKind,
    ) -> Result<AstNode, CompileError> {
        let first = self.variable(0)?;
        let second = (variable_count == 2).then(|| self.variable(1)).transpose()?;
        if second.as_ref() == Some(&first) {
            return self.error(self.at, format!("duplicate iteration variable `{first}`"));
        }
        let body = self.arguments.pop();
        let filter =
            (self.arguments.len() > variable_count).then(|| self.arguments.pop()).flatten();
        match (self.target.take(), body) {
            (Some(range), Some(body)) => Ok(AstNode::Comprehension(Box::new(ComprehensionAst {
                kind,
                range: *range,
                first,
                second,
                filter,
                body,
            }))),
            _ => self
                .error(self.at, "macro requires a list or map, a variable name and an expression"),
        }
    }

    /// Returns the argument at `index`, which must be a simple identifier.
    fn variable(&self, index: usize) -> Result<String, CompileError> {
        match self.arguments.get(index).map(|ast| (&ast.node, ast.at)) {
            Some((AstNode::Ident(name), _)) if !name.starts_with('.') => Ok(name.clone()),
            found => {
                let at = found.map_or(self.at, |(_, at)| at);
                let name = &self.name;
                self.error(at, format!("this argument of `{name}` must be a variable name"))
            }
        }
    }
}

fn find_comprehension(name: &str, arguments: usize) -> Option<(usize, ComprehensionKind)> {
    let fits = |variable_count: usize, kind: ComprehensionKind| {
        arguments == variable_count + 1 || (accepts_filter(kind) && arguments == variable_count + 2)
    };
    let found = COMPREHENSIONS.iter().find(|(candidate, variable_count, kind)| {
        *candidate == name && fits(*variable_count, *kind)
    });
    found.map(|(_, variable_count, kind)| (*variable_count, *kind))
}
