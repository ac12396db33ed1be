//! Checks calls: function lookup, overload resolution and constant folding.

use std::sync::Arc;

use super::super::ast::{Ast, AstNode};
use super::super::budget::{CostBudget, EvalError};
use super::super::error::{CompileError, did_you_mean};
use super::super::functions::opaque::Opaque;
use super::super::functions::{LiteralHandling, ordered, patterns, text_format};
use super::super::program::{CheckedExpr, Op};
use super::super::signature::{self, FunctionEntry, format_call, operator_symbol};
use super::super::types::Type;
use super::super::value::Value;
use super::names::{dotted_name, root_ident};
use super::{CheckResult, Checker, TypedExpr, callable_names};

/// Receiver, name and arguments of a call.
type CallParts<'t> = (Option<&'t Ast>, &'t str, &'t [Ast]);

/// Cost limit for constant-folding one call.
const CONST_FOLD_COST_LIMIT: u64 = 10_000;

impl Checker<'_> {
    pub(super) fn call(&mut self, ast: &Ast, parts: CallParts<'_>) -> CheckResult {
        let (target, name, arguments) = parts;
        if let ("_[_]", [operand, key]) = (name, arguments) {
            return self.index(ast, operand, key, false);
        }
        let callee = self.resolve_function(ast, target, name)?;
        let target = target.filter(|_| callee.member);
        let mut args = Vec::with_capacity(arguments.len() + 1);
        let format_depth = usize::from(name == "format");
        self.format_depth += format_depth;
        for part in target.into_iter().chain(arguments) {
            args.push(self.check_expr(part)?);
        }
        self.format_depth -= format_depth;
        let types: Vec<Type> = args.iter().map(|it| it.ty.clone()).collect();
        let ty = self.resolve_overload(ast, &callee, &types)?;
        if let ("format", Some(format), [values]) = (callee.name, target, arguments) {
            self.check_format(ast, format, values)?;
        }
        let mut exprs: Vec<CheckedExpr> = args.into_iter().map(|it| it.expr).collect();
        if callee.name == "sum" {
            exprs.push(CheckedExpr { op: Op::Constant(ordered::zero(&ty)), span: ast.span });
        }
        let op = self.fold_constants(ast, &callee, exprs)?;
        Ok(TypedExpr { expr: CheckedExpr { op, span: ast.span }, ty })
    }

    /// Resolves the called function, trying the qualified name first.
    fn resolve_function(
        &self,
        ast: &Ast,
        target: Option<&Ast>,
        name: &str,
    ) -> Result<Callee, CompileError> {
        let prefix = target.and_then(dotted_name);
        let full = prefix.map(|prefix| format!("{}.{name}", prefix.trim_start_matches('.')));
        let qualified = full.as_deref().and_then(Callee::lookup);
        if let Some(callee) = qualified {
            return Ok(callee);
        }
        let member = target.is_some();
        match Callee::lookup(name.trim_start_matches('.')) {
            Some(callee) => Ok(Callee { member, ..callee }),
            None => self.unknown_function(ast, target, name),
        }
    }

    fn unknown_function<T>(
        &self,
        ast: &Ast,
        target: Option<&Ast>,
        name: &str,
    ) -> Result<T, CompileError> {
        let prefix = target.and_then(dotted_name).unwrap_or_default();
        let root = target.and_then(root_ident);
        if let Some(reason) = root.and_then(super::names::unsupported_reason) {
            return self.error(ast.at, reason);
        }
        let full = format!("{prefix}.{name}");
        let suggestion =
            [did_you_mean(&full, callable_names()), did_you_mean(name, callable_names())];
        let suggestion = suggestion.into_iter().find(|suggestion| !suggestion.is_empty());
        let suggestion = suggestion.unwrap_or_default();
        self.error(ast.at, format!("undeclared function `{name}`{suggestion}"))
    }

    /// Returns the result type of the matching overloads, or `dyn` if they disagree.
    fn resolve_overload(
        &mut self,
        ast: &Ast,
        callee: &Callee,
        args: &[Type],
    ) -> Result<Type, CompileError> {
        let mut result: Option<Type> = None;
        for overload in &callee.entry.overloads {
            if overload.member != callee.member {
                continue;
            }
            let mut substitutions = Vec::new();
            let params = overload.params.iter();
            let params = params.map(|ty| self.types.instantiate(ty, &mut substitutions));
            let params: Vec<Type> = params.collect();
            if self.types.unify_all(args, &params) {
                let ty = self.types.instantiate(&overload.result, &mut substitutions);
                let ty = self.types.resolve(&ty);
                result = Some(match result {
                    Some(other) if other != ty => Type::Dyn,
                    _ => ty,
                });
            }
        }
        match result {
            Some(ty) => Ok(ty),
            None => self.error(ast.at, self.no_overload_message(callee, args)),
        }
    }

    /// Checks a literal format string against the types of a literal argument list.
    fn check_format(&self, ast: &Ast, format: &Ast, values: &Ast) -> Result<(), CompileError> {
        let (AstNode::Literal(Value::String(format)), AstNode::List(_)) =
            (&format.node, &values.node)
        else {
            return Ok(());
        };
        let types = self.last_list_types.iter().map(|ty| self.types.finalize(ty));
        let checked = text_format::check_clauses(format, &types.collect::<Vec<_>>());
        checked.or_else(|reason| self.error(ast.at, reason.to_string()))
    }

    /// Builds the error message for a call that matches no overload.
    fn no_overload_message(&self, callee: &Callee, args: &[Type]) -> String {
        let types = args.iter().map(|ty| self.types.finalize(ty).to_string());
        let types: Vec<String> = types.collect();
        let name = callee.name;
        let call = match types.split_first() {
            Some((target, rest)) if callee.member => {
                format!("{target}.{}", format_call(name, rest))
            }
            _ => format_call(name, &types),
        };
        let candidates = callee.entry.overloads.iter().map(|it| it.text);
        let candidates: Vec<&str> = candidates.take(4).collect();
        if operator_symbol(name).is_some() {
            return format!("no matching overload for `{call}`");
        }
        format!(
            "no matching overload for `{call}`; candidates include `{}`",
            candidates.join("`, `")
        )
    }

    /// Precompiles a literal regular expression and folds a call whose arguments are all constants.
    fn fold_constants(
        &self,
        ast: &Ast,
        callee: &Callee,
        mut exprs: Vec<CheckedExpr>,
    ) -> Result<Op, CompileError> {
        let function = callee.entry.function;
        if let LiteralHandling::Pattern(index) = function.literal {
            self.precompile_regex(ast, exprs.get_mut(index))?;
        }
        let foldable =
            matches!(function.literal, LiteralHandling::Folded | LiteralHandling::Checked);
        let constants = exprs.iter().map(as_constant).collect::<Option<Vec<_>>>();
        if let (true, Some(values)) = (foldable, constants) {
            match (function.run)(&values, &mut CostBudget::new(CONST_FOLD_COST_LIMIT)) {
                Ok(value) => return Ok(Op::Constant(value)),
                Err(EvalError::Wrong(reason)) if function.literal == LiteralHandling::Checked => {
                    return self.error(ast.at, reason);
                }
                Err(_) => {}
            }
        }
        Ok(Op::Call(callee.name, function, exprs))
    }

    /// Compiles a regular expression if it is a literal.
    fn precompile_regex(
        &self,
        ast: &Ast,
        expr: Option<&mut CheckedExpr>,
    ) -> Result<(), CompileError> {
        let Some(expr) = expr else { return Ok(()) };
        let Op::Constant(Value::String(text)) = &expr.op else {
            return Ok(());
        };
        match patterns::compile(text) {
            Ok(pattern) => {
                let opaque = Opaque::Pattern(pattern);
                expr.op = Op::Constant(Value::Opaque(Arc::new(opaque)));
                Ok(())
            }
            Err(reason) => self.error(ast.at, reason.to_string()),
        }
    }
}

/// A resolved function.
struct Callee {
    name: &'static str,
    entry: &'static FunctionEntry,
    /// Whether it is called on a receiver. Otherwise any prefix before a dot is part of its name.
    member: bool,
}

impl Callee {
    fn lookup(name: &str) -> Option<Self> {
        signature::find(name).map(|(name, entry)| Self { name, entry, member: false })
    }
}

fn as_constant(expr: &CheckedExpr) -> Option<Value<'static>> {
    match &expr.op {
        Op::Constant(value) => Some(value.clone()),
        _ => None,
    }
}
