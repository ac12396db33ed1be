//! The type checker. Turns an AST into a program: resolves names and rejects ill-typed expressions.

mod calls;
mod literals;
mod names;
mod selections;

use super::ast::{Ast, AstNode, ComprehensionAst, ComprehensionKind};
use super::environment::Environment;
use super::error::CompileError;
use super::macros;
use super::prescan::MAX_NESTING_DEPTH;
use super::program::{CheckedExpr, Comprehension, Op, Program};
use super::types::Type;
use super::unify::Unifier;

/// Type-checks a parsed expression.
///
/// # Errors
///
/// Returns the first error, with its location.
pub(super) fn check(
    environment: &Environment,
    source: &str,
    ast: &Ast,
) -> Result<Program, CompileError> {
    let mut checker = Checker {
        environment,
        source,
        types: Unifier::default(),
        locals: Vec::new(),
        reads: Vec::new(),
        literals: Vec::new(),
        depth: 0,
        max_depth: 0,
        format_depth: 0,
        last_list_types: Vec::new(),
    };
    let typed = checker.check_expr(ast)?;
    checker.check_homogeneous_literals()?;
    let output = checker.types.finalize(&typed.ty);
    Ok(Program {
        source: source.to_owned(),
        root: typed.expr,
        output,
        reads: checker.reads,
        nesting: checker.max_depth,
    })
}

/// A program node with its inferred type.
struct TypedExpr {
    expr: CheckedExpr,
    ty: Type,
}

struct Checker<'e> {
    environment: &'e Environment,
    source: &'e str,
    types: Unifier,
    /// Variables bound by the enclosing macros, outermost first.
    locals: Vec<(String, Type)>,
    /// Slots of the declared variables that the expression reads.
    reads: Vec<usize>,
    /// Offsets and types of the elements of each list or map literal, in source order.
    literals: Vec<Vec<(usize, Type)>>,
    /// Number of nodes that enclose the current one.
    depth: usize,
    max_depth: usize,
    /// Number of enclosing `format` calls. Inside one, list literals may mix element types.
    format_depth: usize,
    /// Element types of the most recently checked list literal.
    last_list_types: Vec<Type>,
}

type CheckResult = Result<TypedExpr, CompileError>;

impl Checker<'_> {
    fn error<T>(&self, at: usize, message: impl Into<String>) -> Result<T, CompileError> {
        Err(CompileError::at(self.source, at, message))
    }

    /// Records a nesting depth of `extra` below the current node and enforces the limit.
    fn record_depth(&mut self, extra: usize, at: usize) -> Result<(), CompileError> {
        let depth = self.depth + extra;
        self.max_depth = self.max_depth.max(depth);
        if depth <= MAX_NESTING_DEPTH {
            return Ok(());
        }
        let message = format!(
            "expression is nested {depth} levels deep, including the variables it reads; the limit is {MAX_NESTING_DEPTH}"
        );
        self.error(at, message)
    }

    fn check_expr(&mut self, ast: &Ast) -> CheckResult {
        self.record_depth(1, ast.at)?;
        self.depth += 1;
        let checked = self.check_node(ast);
        self.depth -= 1;
        checked
    }

    fn check_node(&mut self, ast: &Ast) -> CheckResult {
        let typed = |op: Op, ty: Type| TypedExpr { expr: CheckedExpr { op, span: ast.span }, ty };
        match &ast.node {
            AstNode::Literal(value) => {
                Ok(typed(Op::Constant(value.clone()), literals::literal_type(value)))
            }
            AstNode::Ident(name) => {
                let (op, ty) = self.resolve_ident(name, ast)?;
                Ok(typed(op, ty))
            }
            AstNode::Field(operand, field) => self.field(ast, operand, field),
            AstNode::OptionalField(operand, field) => self.optional_field(ast, operand, field),
            AstNode::Has(operand, field) => self.has(ast, operand, field),
            AstNode::OptionalIndex(pair) => self.index(ast, &pair[0], &pair[1], true),
            AstNode::And(pair) => {
                let pair = self.check_bool_pair(pair)?;
                Ok(typed(Op::And(pair), Type::Bool))
            }
            AstNode::Or(pair) => {
                let pair = self.check_bool_pair(pair)?;
                Ok(typed(Op::Or(pair), Type::Bool))
            }
            AstNode::Conditional(parts) => self.conditional(ast, parts),
            AstNode::Call(target, name, arguments) => {
                self.call(ast, (target.as_deref(), name, arguments))
            }
            AstNode::List(items) => self.list(ast, items),
            AstNode::Map(entries) => self.map(ast, entries),
            AstNode::Message(name) => self.message(ast, name),
            AstNode::Comprehension(comprehension) => self.comprehension(ast, comprehension),
            AstNode::OptMap { optional, name, body, flat } => {
                self.opt_map(ast, optional, name, body, *flat)
            }
        }
    }

    /// Checks an expression that must be a bool.
    fn check_bool(&mut self, ast: &Ast) -> Result<CheckedExpr, CompileError> {
        let typed = self.check_expr(ast)?;
        if self.types.unify(&typed.ty, &Type::Bool) {
            return Ok(typed.expr);
        }
        let ty = self.types.finalize(&typed.ty);
        self.error(ast.at, format!("expected bool, found {ty}"))
    }

    fn check_bool_pair(&mut self, pair: &[Ast; 2]) -> Result<Box<[CheckedExpr; 2]>, CompileError> {
        let [a, b] = pair;
        Ok(Box::new([self.check_bool(a)?, self.check_bool(b)?]))
    }

    fn conditional(&mut self, ast: &Ast, parts: &[Ast; 3]) -> CheckResult {
        let [condition, yes, no] = parts;
        let condition = self.check_bool(condition)?;
        let yes = self.check_expr(yes)?;
        let no = self.check_expr(no)?;
        let var = self.types.fresh();
        let branch_types = [yes.ty.clone(), no.ty.clone()];
        if !self.types.unify_all(&branch_types, &[var.clone(), var.clone()]) {
            let [yes, no] = branch_types.map(|ty| self.types.finalize(&ty));
            let message = format!("conditional branches have different types: {yes} and {no}");
            return self.error(ast.at, message);
        }
        Ok(TypedExpr {
            expr: CheckedExpr {
                op: Op::Conditional(Box::new([condition, yes.expr, no.expr])),
                span: ast.span,
            },
            ty: self.types.resolve(&var),
        })
    }

    fn message(&mut self, ast: &Ast, name: &str) -> CheckResult {
        let message = if name == "Object" || name == "JSONPatch" {
            format!("`{name}{{…}}` is for mutations, which rules do not support")
        } else {
            format!("unknown message type `{name}`")
        };
        self.error(ast.at, message)
    }

    /// Returns the types of a comprehension's iteration variables.
    fn iteration_types(
        &mut self,
        range: &Type,
        two_variables: bool,
        ast: &Ast,
    ) -> Result<(Type, Type), CompileError> {
        match (self.types.resolve(range), two_variables) {
            (Type::List(item), false) => Ok((*item, Type::Dyn)),
            (Type::List(item), true) => Ok((Type::Int, *item)),
            (Type::Map(key, value), _) => Ok((*key, *value)),
            (Type::Dyn | Type::Param(_), _) => Ok((Type::Dyn, Type::Dyn)),
            (ty, _) => {
                let message = format!("expected a list or map, found {ty}");
                self.error(ast.at, message)
            }
        }
    }

    fn comprehension(&mut self, ast: &Ast, comprehension: &ComprehensionAst) -> CheckResult {
        let range = self.check_expr(&comprehension.range)?;
        let two_variables = comprehension.second.is_some();
        let (first, second) =
            self.iteration_types(&range.ty, two_variables, &comprehension.range)?;
        if let (ComprehensionKind::Sort, ty @ Type::Map(..)) =
            (comprehension.kind, self.types.resolve(&range.ty))
        {
            let message = format!("expected a list, found {ty}");
            return self.error(comprehension.range.at, message);
        }
        let outer = self.locals.len();
        self.locals.push((comprehension.first.clone(), first.clone()));
        if let Some(name) = &comprehension.second {
            self.locals.push((name.clone(), second));
        }
        let filter = comprehension.filter.as_ref();
        let filter = filter.map(|filter| self.check_bool(filter)).transpose()?;
        let is_predicate = matches!(
            comprehension.kind,
            ComprehensionKind::All
                | ComprehensionKind::Exists
                | ComprehensionKind::ExistsOne
                | ComprehensionKind::Filter
        );
        let body = if is_predicate {
            let expr = self.check_bool(&comprehension.body)?;
            let ty = Type::Bool;
            TypedExpr { expr, ty }
        } else {
            self.check_expr(&comprehension.body)?
        };
        self.locals.truncate(outer);
        let ty = self.comprehension_type(comprehension, &first, &body.ty)?;
        Ok(TypedExpr {
            expr: CheckedExpr {
                op: Op::Comprehension(Box::new(Comprehension {
                    kind: comprehension.kind,
                    range: range.expr,
                    two_variables,
                    filter,
                    body: body.expr,
                })),
                span: ast.span,
            },
            ty,
        })
    }

    /// Returns the result type of a comprehension.
    fn comprehension_type(
        &mut self,
        comprehension: &ComprehensionAst,
        first: &Type,
        body: &Type,
    ) -> Result<Type, CompileError> {
        let list = |ty: Type| Type::List(Box::new(ty));
        Ok(match comprehension.kind {
            ComprehensionKind::All | ComprehensionKind::Exists | ComprehensionKind::ExistsOne => {
                Type::Bool
            }
            ComprehensionKind::Filter => list(first.clone()),
            ComprehensionKind::List => list(body.clone()),
            ComprehensionKind::Map => Type::Map(Box::new(first.clone()), Box::new(body.clone())),
            ComprehensionKind::Entries => match self.types.resolve(body) {
                Type::Map(key, value) => Type::Map(key, value),
                Type::Dyn | Type::Param(_) => Type::Map(Box::new(Type::Dyn), Box::new(Type::Dyn)),
                ty => {
                    let message = format!("expected a map of entries, found {ty}");
                    return self.error(comprehension.body.at, message);
                }
            },
            ComprehensionKind::Sort => match self.types.resolve(body) {
                ty @ (Type::List(_)
                | Type::Map(..)
                | Type::Null
                | Type::Optional(_)
                | Type::Type(_)
                | Type::Opaque(_)
                | Type::Record(_)) => {
                    let message = format!("cannot sort by {ty}, which is not an ordered type");
                    return self.error(comprehension.body.at, message);
                }
                _ => list(first.clone()),
            },
        })
    }

    fn opt_map(
        &mut self,
        ast: &Ast,
        optional: &Ast,
        name: &str,
        body: &Ast,
        flat: bool,
    ) -> CheckResult {
        let target = self.check_expr(optional)?;
        let inner = match self.types.resolve(&target.ty) {
            Type::Optional(inner) => *inner,
            Type::Dyn | Type::Param(_) => Type::Dyn,
            ty => {
                let message = format!("expected an optional, found {ty}");
                return self.error(optional.at, message);
            }
        };
        self.locals.push((name.to_owned(), inner));
        let result = self.check_expr(body)?;
        self.locals.pop();
        let ty = match (flat, self.types.resolve(&result.ty)) {
            (false, ty) => Type::Optional(Box::new(ty)),
            (true, ty @ (Type::Optional(_) | Type::Dyn | Type::Param(_))) => ty,
            (true, ty) => {
                let message = format!("expected an optional, found {ty}");
                return self.error(body.at, message);
            }
        };
        Ok(TypedExpr {
            expr: CheckedExpr {
                op: Op::OptMap(Box::new([target.expr, result.expr]), flat),
                span: ast.span,
            },
            ty,
        })
    }
}

/// Returns the names of all functions and macros, excluding operators.
fn callable_names() -> impl Iterator<Item = &'static str> {
    let functions = super::signature::names().filter(|name| name.starts_with(char::is_alphabetic));
    functions.chain(macros::names())
}
