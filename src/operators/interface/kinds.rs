//! The custom resources that firebreak reads of an operator or a backup tool.

use crate::model::inventory::KindRow;

/// A namespaced kind that the inventory is built from.
pub(crate) struct OperatorKind {
    pub(crate) row: KindRow,
    /// Name of the resource in URLs and RBAC rules.
    pub(crate) plural: &'static str,
}

/// API group, kind and plural of a namespaced resource that the inventory does not need.
pub(crate) type OtherResource = (&'static str, &'static str, &'static str);

/// Declares a constant for each kind, and lists them all in `KINDS`. A row has the API group, the kind
/// and the plural, the `UnlistableEffect`, and the reason why the kind is watched.
macro_rules! kinds {
    ($($constant:ident = ($group:literal, $name:literal, $plural:literal), $unlisted:ident, $why:literal;)+) => {
        $(pub(super) const $constant: $crate::model::inventory::Kind =
            $crate::model::inventory::Kind::new($group, $name);)+

        const KINDS: &[$crate::operators::OperatorKind] = &[$($crate::operators::OperatorKind {
            row: $crate::model::inventory::KindRow {
                kind: $constant,
                unlisted: $crate::model::inventory::UnlistableEffect::$unlisted,
                why: $why,
            },
            plural: $plural,
        }),+];
    };
}
pub(in crate::operators) use kinds;
