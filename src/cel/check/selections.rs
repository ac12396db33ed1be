//! Checks field selection and indexing.

use super::super::ast::{Ast, AstNode};
use super::super::error::{CompileError, did_you_mean};
use super::super::program::{CheckedExpr, Op};
use super::super::types::Type;
use super::super::value::Text;
use super::{CheckResult, Checker, TypedExpr};

impl Checker<'_> {
    pub(super) fn field(&mut self, ast: &Ast, operand: &Ast, name: &str) -> CheckResult {
        if let Some((op, ty)) = self.resolve_qualified(ast)? {
            let span = ast.span;
            let expr = CheckedExpr { op, span };
            return Ok(TypedExpr { expr, ty });
        }
        let (operand, ty) = self.check_selection(ast, operand, name)?;
        let op = Op::Field(operand, shared_text(name));
        Ok(typed(ast, op, ty))
    }

    pub(super) fn optional_field(&mut self, ast: &Ast, operand: &Ast, name: &str) -> CheckResult {
        let (operand, ty) = self.check_selection(ast, operand, name)?;
        let op = Op::OptionalField(operand, shared_text(name));
        Ok(typed(ast, op, optional(ty)))
    }

    pub(super) fn has(&mut self, ast: &Ast, operand: &Ast, name: &str) -> CheckResult {
        let (operand, _) = self.check_selection(ast, operand, name)?;
        Ok(typed(ast, Op::Has(operand, shared_text(name)), Type::Bool))
    }

    /// Checks a selection and returns its operand and the type of the field.
    fn check_selection(
        &mut self,
        ast: &Ast,
        operand: &Ast,
        name: &str,
    ) -> Result<(Box<CheckedExpr>, Type), CompileError> {
        if matches!(&operand.node, AstNode::Ident(name) if name == "variables")
            && self.environment.slot("variables").is_none()
        {
            return self.unknown_variable(name, ast);
        }
        let operand = self.check_expr(operand)?;
        let ty = match self.types.resolve(&operand.ty) {
            Type::Optional(inner) => optional(self.field_type(ast, &inner, name)?),
            ty => self.field_type(ast, &ty, name)?,
        };
        Ok((Box::new(operand.expr), ty))
    }

    /// Returns the type of the field `name` of `ty`.
    fn field_type(&self, ast: &Ast, ty: &Type, name: &str) -> Result<Type, CompileError> {
        match ty {
            Type::Map(_, value) => Ok((**value).clone()),
            Type::Dyn | Type::Param(_) => Ok(Type::Dyn),
            Type::Record(record) => record.field(name).cloned().map_or_else(
                || {
                    let suggestion =
                        did_you_mean(name, record.fields.iter().map(|(name, _)| *name));
                    let message = format!("{} has no field `{name}`{suggestion}", record.name);
                    self.error(ast.at, message)
                },
                Ok,
            ),
            ty => self.error(
                ast.at,
                format!("cannot select `{name}`: type {ty} does not support field selection"),
            ),
        }
    }

    /// `operand[key]` or `operand[?key]`.
    pub(super) fn index(
        &mut self,
        ast: &Ast,
        operand: &Ast,
        key: &Ast,
        is_optional: bool,
    ) -> CheckResult {
        let operand = self.check_expr(operand)?;
        let key = self.check_expr(key)?;
        let (inner, was_optional) = match self.types.resolve(&operand.ty) {
            Type::Optional(inner) => (*inner, true),
            ty => (ty, false),
        };
        let (expected, value_type) = match &inner {
            Type::List(item) => (Type::Int, (**item).clone()),
            Type::Map(key, value) => ((**key).clone(), (**value).clone()),
            Type::Dyn | Type::Param(_) => (Type::Dyn, Type::Dyn),
            ty => return self.error(ast.at, format!("type {ty} does not support indexing")),
        };
        if !self.types.unify(&key.ty, &expected) {
            let found = self.types.finalize(&key.ty);
            let expected = self.types.finalize(&expected);
            let message = format!("cannot index {inner} with {found}; expected {expected}");
            return self.error(ast.at, message);
        }
        let ty = if is_optional || was_optional { optional(value_type) } else { value_type };
        let pair = Box::new([operand.expr, key.expr]);
        Ok(typed(ast, Op::Index(pair, is_optional), ty))
    }
}

fn typed(ast: &Ast, op: Op, ty: Type) -> TypedExpr {
    TypedExpr { expr: CheckedExpr { op, span: ast.span }, ty }
}

/// Wraps a type in an optional, unless it already is one.
fn optional(ty: Type) -> Type {
    match ty {
        Type::Optional(_) => ty,
        ty => Type::Optional(Box::new(ty)),
    }
}

fn shared_text(name: &str) -> Text<'static> {
    Text::Shared(name.into())
}
