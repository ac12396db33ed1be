//! Type unification: binds the type parameters of a signature for one call.

use super::types::Type;

/// Bindings of the type variables in an expression.
#[derive(Debug, Clone, Default)]
pub(super) struct Unifier {
    bindings: Vec<Option<Type>>,
}

/// Maximum depth to which types are compared. Anything deeper matches any type, and a type variable
/// is never bound to a type that deep.
const MAX_TYPE_DEPTH: usize = 32;

impl Unifier {
    /// Creates an unbound type variable.
    pub(super) fn fresh(&mut self) -> Type {
        self.bindings.push(None);
        Type::Param(u32::try_from(self.bindings.len() - 1).unwrap_or(u32::MAX))
    }

    /// Replaces the type parameters in `ty` with fresh type variables, recorded in `substitutions`.
    pub(super) fn instantiate(&mut self, ty: &Type, substitutions: &mut Vec<(u32, Type)>) -> Type {
        match ty {
            Type::Param(var) => {
                let existing = substitutions.iter().find(|(other, _)| other == var);
                if let Some((_, ty)) = existing {
                    return ty.clone();
                }
                let fresh = self.fresh();
                substitutions.push((*var, fresh.clone()));
                fresh
            }
            Type::List(item) => Type::List(Box::new(self.instantiate(item, substitutions))),
            Type::Optional(item) => Type::Optional(Box::new(self.instantiate(item, substitutions))),
            Type::Type(of) => Type::Type(Box::new(self.instantiate(of, substitutions))),
            Type::Map(key, value) => Type::Map(
                Box::new(self.instantiate(key, substitutions)),
                Box::new(self.instantiate(value, substitutions)),
            ),
            plain => plain.clone(),
        }
    }

    /// Substitutes all bound type variables and replaces unbound ones with `dyn`.
    pub(super) fn finalize(&self, ty: &Type) -> Type {
        self.replace(ty, MAX_TYPE_DEPTH, &|_| Type::Dyn)
    }

    /// Substitutes all bound type variables and leaves unbound ones in place.
    pub(super) fn resolve(&self, ty: &Type) -> Type {
        self.replace(ty, MAX_TYPE_DEPTH, &Type::Param)
    }

    fn replace(&self, ty: &Type, depth: usize, on_unbound: &dyn Fn(u32) -> Type) -> Type {
        let Some(depth) = depth.checked_sub(1) else {
            return Type::Dyn;
        };
        let inner = |ty: &Type| Box::new(self.replace(ty, depth, on_unbound));
        match ty {
            Type::Param(var) => match self.binding(*var) {
                Some(ty) => self.replace(ty, depth, on_unbound),
                None => on_unbound(*var),
            },
            Type::List(item) => Type::List(inner(item)),
            Type::Optional(item) => Type::Optional(inner(item)),
            Type::Type(of) => Type::Type(inner(of)),
            Type::Map(key, value) => Type::Map(inner(key), inner(value)),
            plain => plain.clone(),
        }
    }

    fn binding(&self, var: u32) -> Option<&Type> {
        let index = usize::try_from(var).ok()?;
        self.bindings.get(index)?.as_ref()
    }

    fn bind(&mut self, var: u32, ty: Type) {
        let index = usize::try_from(var).ok();
        if let Some(slot) = index.and_then(|index| self.bindings.get_mut(index)) {
            *slot = Some(ty);
        }
    }

    /// Whether each of the `actual` types is assignable to its `expected` type. New bindings are
    /// retained only on success.
    pub(super) fn unify_all(&mut self, actual: &[Type], expected: &[Type]) -> bool {
        let mut trial = self.clone();
        let assignable = actual.len() == expected.len()
            && actual
                .iter()
                .zip(expected)
                .all(|(actual, expected)| trial.is_assignable(actual, expected, MAX_TYPE_DEPTH));
        if assignable {
            *self = trial;
        }
        assignable
    }

    /// Whether `actual` is assignable to `expected`. New bindings are retained only on success.
    pub(super) fn unify(&mut self, actual: &Type, expected: &Type) -> bool {
        self.unify_all(std::slice::from_ref(actual), std::slice::from_ref(expected))
    }

    fn is_assignable(&mut self, actual: &Type, expected: &Type, depth: usize) -> bool {
        let Some(depth) = depth.checked_sub(1) else {
            return true;
        };
        if let Type::Param(var) = expected {
            match self.substitute(actual, *var, depth) {
                (true, _) => return true,
                (false, true) => return false,
                (false, false) => {}
            }
        }
        if let Type::Param(var) = actual {
            return self.substitute(expected, *var, depth).0;
        }
        match (actual, expected) {
            (Type::Dyn, _) | (_, Type::Dyn) | (Type::Type(_), Type::Type(_)) => true,
            (Type::Null, other) | (other, Type::Null) => can_be_null(other),
            (Type::List(a), Type::List(b)) | (Type::Optional(a), Type::Optional(b)) => {
                self.is_assignable(a, b, depth)
            }
            (Type::Map(key, value), Type::Map(keys, values)) => {
                self.is_assignable(key, keys, depth) && self.is_assignable(value, values, depth)
            }
            (a, b) => a == b,
        }
    }

    /// Tries to bind `var` to `ty`. Returns whether that succeeded, and whether `var` was already
    /// bound.
    fn substitute(&mut self, ty: &Type, var: u32, depth: usize) -> (bool, bool) {
        if *ty == Type::Param(var) {
            return (true, true);
        }
        let Some(bound) = self.binding(var).cloned() else {
            let free = !self.occurs(ty, var, depth);
            if free {
                self.bind(var, ty.clone());
            }
            return (free, false);
        };
        if !self.is_assignable(ty, &bound, depth) {
            return (false, true);
        }
        let general = more_general(ty, &bound).clone();
        if !self.occurs(&general, var, depth) {
            self.bind(var, general);
        }
        (true, true)
    }

    /// Occurs check: whether `var` appears in `ty`.
    fn occurs(&self, ty: &Type, var: u32, depth: usize) -> bool {
        let Some(depth) = depth.checked_sub(1) else {
            return true;
        };
        match ty {
            Type::Param(other) => {
                *other == var
                    || self.binding(*other).is_some_and(|bound| self.occurs(bound, var, depth))
            }
            Type::List(item) | Type::Optional(item) | Type::Type(item) => {
                self.occurs(item, var, depth)
            }
            Type::Map(key, value) => self.occurs(key, var, depth) || self.occurs(value, var, depth),
            _ => false,
        }
    }

    /// Returns the common type of `a` and `b`, or `dyn` if they have none.
    pub(super) fn join(&mut self, a: &Type, b: &Type) -> Type {
        if self.unify(a, b) {
            let a = self.resolve(a);
            let b = self.resolve(b);
            more_general(&a, &b).clone()
        } else {
            Type::Dyn
        }
    }
}

/// Whether `null` is assignable to this type.
fn can_be_null(ty: &Type) -> bool {
    matches!(
        ty,
        Type::Null
            | Type::Timestamp
            | Type::Duration
            | Type::Optional(_)
            | Type::Opaque(_)
            | Type::Record(_)
    )
}

/// Returns the more general of two compatible types.
fn more_general<'t>(a: &'t Type, b: &'t Type) -> &'t Type {
    if is_at_least_as_general(a, b) { a } else { b }
}

fn is_at_least_as_general(a: &Type, b: &Type) -> bool {
    match (a, b) {
        (Type::Dyn | Type::Param(_), _) => true,
        (_, Type::Dyn | Type::Param(_)) => false,
        (Type::List(a), Type::List(b)) | (Type::Optional(a), Type::Optional(b)) => {
            is_at_least_as_general(a, b)
        }
        (Type::Map(key, value), Type::Map(keys, values)) => {
            is_at_least_as_general(key, keys) && is_at_least_as_general(value, values)
        }
        (a, b) => a == b,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn nested_list(depth: usize, of: Type) -> Type {
        (0..depth).fold(of, |item, _| Type::List(Box::new(item)))
    }

    #[test]
    fn types_beyond_max_depth_are_treated_as_dyn() {
        let fit = |depth| {
            Unifier::default()
                .unify(&nested_list(depth, Type::Int), &nested_list(depth, Type::String))
        };
        assert!(!fit(MAX_TYPE_DEPTH - 1));
        assert!(fit(MAX_TYPE_DEPTH));
    }

    #[test]
    fn occurs_check_rejects_recursive_binding_at_any_depth() {
        for depth in [1, MAX_TYPE_DEPTH] {
            let mut types = Unifier::default();
            let var = types.fresh();
            assert!(!types.unify(&nested_list(depth, var.clone()), &var));
        }
    }
}
