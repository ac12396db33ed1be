//! Checks scalar, list and map literals.

use super::super::ast::Ast;
use super::super::error::CompileError;
use super::super::program::{CheckedExpr, Op};
use super::super::types::Type;
use super::super::value::Value;
use super::{CheckResult, Checker, TypedExpr};

/// Returns the type of a scalar literal.
pub(super) fn literal_type(value: &Value<'_>) -> Type {
    match value {
        Value::Null => Type::Null,
        Value::Bool(_) => Type::Bool,
        Value::Int(_) => Type::Int,
        Value::Uint(_) => Type::Uint,
        Value::Double(_) => Type::Double,
        Value::String(_) => Type::String,
        Value::Bytes(_) => Type::Bytes,
        _ => Type::Dyn,
    }
}

/// Returns the type of a list element as written, so an optional element has an optional type.
fn element_type(((optional, _), (_, ty)): (&(bool, Ast), &(usize, Type))) -> Type {
    match optional {
        true => Type::Optional(Box::new(ty.clone())),
        false => ty.clone(),
    }
}

impl Checker<'_> {
    pub(super) fn list(&mut self, ast: &Ast, items: &[(bool, Ast)]) -> CheckResult {
        let mut exprs = Vec::with_capacity(items.len());
        let mut types = Vec::with_capacity(items.len());
        for (optional, item) in items {
            let (expr, ty) = self.entry(*optional, item)?;
            exprs.push((*optional, expr));
            types.push((item.at, ty));
        }
        let ty = self.common_type(&types);
        self.last_list_types = items.iter().zip(&types).map(element_type).collect();
        if self.format_depth == 0 {
            self.literals.push(types);
        }
        Ok(TypedExpr {
            expr: CheckedExpr { op: Op::List(exprs), span: ast.span },
            ty: Type::List(Box::new(ty)),
        })
    }

    pub(super) fn map(&mut self, ast: &Ast, entries: &[(bool, Ast, Ast)]) -> CheckResult {
        let mut exprs = Vec::with_capacity(entries.len());
        let mut keys = Vec::new();
        let mut values = Vec::new();
        for (optional, key, value) in entries {
            let at = (key.at, value.at);
            let key = self.check_expr(key)?;
            let (expr, ty) = self.entry(*optional, value)?;
            keys.push((at.0, key.ty));
            values.push((at.1, ty));
            exprs.push((*optional, key.expr, expr));
        }
        let ty = Type::Map(Box::new(self.key_type(&keys)), Box::new(self.common_type(&values)));
        if self.format_depth == 0 {
            self.literals.extend([keys, values]);
        }
        Ok(TypedExpr { expr: CheckedExpr { op: Op::Map(exprs), span: ast.span }, ty })
    }

    /// Checks a list element or map value. For an optional one, returns the type inside the
    /// optional.
    fn entry(&mut self, optional: bool, ast: &Ast) -> Result<(CheckedExpr, Type), CompileError> {
        let typed = self.check_expr(ast)?;
        if !optional {
            return Ok((typed.expr, typed.ty));
        }
        match self.types.resolve(&typed.ty) {
            Type::Optional(inner) => Ok((typed.expr, *inner)),
            Type::Dyn | Type::Param(_) => Ok((typed.expr, Type::Dyn)),
            ty => self.error(ast.at, format!("expected an optional, found {ty}")),
        }
    }

    /// Returns the common type of the keys, or `dyn` for a type that cannot be a key and fails at
    /// runtime. Retaining that type would double the size of the map's type with each enclosing
    /// map, until memory runs out.
    fn key_type(&mut self, keys: &[(usize, Type)]) -> Type {
        let joined = self.common_type(keys);
        match self.types.resolve(&joined) {
            Type::List(_) | Type::Map(..) | Type::Optional(_) | Type::Type(_) => Type::Dyn,
            _ => joined,
        }
    }

    /// Returns the common type of the elements.
    fn common_type(&mut self, types: &[(usize, Type)]) -> Type {
        let mut types = types.iter().map(|(_, ty)| ty);
        let Some(first) = types.next() else {
            return self.types.fresh();
        };
        types.fold(first.clone(), |joined, ty| self.types.join(&joined, ty))
    }

    /// Rejects list and map literals with mixed element types, as Kubernetes does.
    pub(super) fn check_homogeneous_literals(&self) -> Result<(), CompileError> {
        for values in &self.literals {
            let mut types = values.iter().map(|(at, ty)| (at, self.types.finalize(ty)));
            let Some((_, first)) = types.next() else {
                continue;
            };
            if let Some((at, ty)) = types.find(|(_, ty)| *ty != first) {
                let message = format!(
                    "expected {first} like the first element, found {ty}; wrap each element in `dyn(…)` to mix types"
                );
                return self.error(*at, message);
            }
        }
        Ok(())
    }
}
