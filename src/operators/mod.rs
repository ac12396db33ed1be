//! One directory for each database operator and backup tool, with all that firebreak knows of it.
//!
//! The rest of the code names none of them. It asks a [`DatabaseOperator`] or a [`BackupTool`], and so
//! may use the items of this file although it is declared earlier.

#![allow(clippy::disallowed_fields, reason = "this module reads the facts about databases")]

mod interface;
mod typed;
// Code that several operators share.
mod percona;
mod pgbackrest;

pub(crate) use interface::*;

/// Declares the directory of each operator and backup tool, and lists its `OPERATOR` or `TOOL`.
macro_rules! register {
    (operators: [$($operator:ident,)+], backup_tools: [$($tool:ident,)+],) => {
        $(mod $operator;)+
        $(mod $tool;)+

        static DATABASE_OPERATORS: &[DatabaseOperator] = &[$($operator::OPERATOR),+];
        static BACKUP_TOOLS: &[BackupTool] = &[$($tool::TOOL),+];
    };
}

// Commands list them in this order.
register! {
    operators: [
        percona_xtradb,
        percona_mysql,
        percona_mongodb,
        cnpg,
        percona_postgresql,
        crunchy,
        zalando,
        oracle,
        mariadb,
    ],
    backup_tools: [
        velero,
        volsync,
        k8up,
    ],
}

/// Their fields whose values firebreak may write out.
pub(crate) const FIELDS: &str = include_str!("fields.yaml");

/// What an update may change in their resources.
pub(crate) const UPDATE_TABLES: &str = include_str!("updates.yaml");

/// Returns the kinds of all operators and backup tools that the inventory is built from.
pub(crate) fn kinds() -> impl Iterator<Item = &'static OperatorKind> {
    let of_operators = DatabaseOperator::by_group().flat_map(|operator| operator.kinds);
    BackupTool::all().flat_map(|tool| tool.kinds).chain(of_operators)
}

/// Returns the API group, kind and plural of each of their resources that firebreak may read.
pub(crate) fn resources() -> impl Iterator<Item = OtherResource> {
    let of_operators = DatabaseOperator::by_group().flat_map(|operator| operator.other_resources);
    let others = BackupTool::all().flat_map(|tool| tool.other_resources).chain(of_operators);
    let watched = kinds().map(|kind| (kind.row.kind.group(), kind.row.kind.name(), kind.plural));
    watched.chain(others.copied())
}

/// Joins a slice of each operator at compile time. The library has released two such lists as
/// constants, in which iterators cannot be used.
macro_rules! joined {
    ($filler:expr, |$operator:ident| $entries:expr) => {{
        const LEN: usize = {
            let mut len = 0;
            let mut rest = DATABASE_OPERATORS;
            while let [$operator, others @ ..] = rest {
                len += $entries.len();
                rest = others;
            }
            len
        };
        &{
            let mut all = [$filler; LEN];
            let mut free: &mut [_] = &mut all;
            let mut rest = DATABASE_OPERATORS;
            while let [$operator, others @ ..] = rest {
                let (own, later) = free.split_at_mut($entries.len());
                own.copy_from_slice($entries);
                free = later;
                rest = others;
            }
            all
        }
    }};
}

/// ServiceAccount names of database operators, from their manifests and charts. They may be in any
/// namespace. Operators are free to act on their databases: one that cannot replace a pod never
/// finishes a rollout and leaves the database half updated.
pub(crate) const OPERATORS: &[&str] = joined!("", |operator| operator.service_accounts);

/// API group and kind of the companion objects, which schedule backups separately from the database
/// object.
pub(crate) const COMPANIONS: &[(&str, &str)] =
    joined!(("", ""), |operator| match &operator.dialect {
        Some(dialect) => dialect.extras.companion_kinds,
        None => &[],
    });

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;
    use crate::model::inventory::{Inventory, Origin};

    #[test]
    fn every_operator_watches_its_database_under_the_plural_that_rbac_checks_use() {
        for operator in DatabaseOperator::all() {
            let own = operator.kinds.iter().find(|kind| kind.row.kind == operator.family.resource);
            assert_eq!(own.map(|kind| kind.plural), Some(operator.plural().as_str()));
        }
    }

    #[test]
    fn every_operator_has_a_size_so_that_its_scale_downs_are_judged() {
        for operator in DatabaseOperator::all() {
            assert!(operator.settings.size.is_some(), "{} lacks settings.size", operator.name);
        }
    }

    #[test]
    fn database_without_a_status_is_not_healthy() {
        for operator in DatabaseOperator::all() {
            let resource = json!({
                "apiVersion": format!("{}/{}", operator.group, operator.family.supported.api[0]),
                "kind": operator.kind,
                "metadata": {"name": "orders", "namespace": "shop"},
                // Only an operator with units reads this, and it has no database without one.
                "spec": {"replsets": [{"name": "rs0", "size": 3}]},
            });
            let inventory =
                Inventory::from_objects(&[Object::new(resource).unwrap()], Origin::Recorded);
            let database = inventory.groups().find_map(|(_, group)| group.database.as_deref());
            assert!(
                database.unwrap().unhealthy.is_some(),
                "{} ignores unknown_health",
                operator.name
            );
        }
    }
}
