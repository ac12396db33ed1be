//! Compiles BackupDefaults and selects the one that applies to a database.
//!
//! If several match, the most specific wins: first the one with more namespace selector
//! requirements, then the one that names the kind rather than `*`. Two that are equally specific
//! and could match the same database are a tie, which is rejected.

use std::collections::BTreeMap;
use std::fmt;

use jiff::Timestamp;
use serde_json::{Map, Value, json};

use super::dialect::Dialect;
use super::validate::validate_spec;
use crate::api::backup_defaults::BackupDefaultsSpec;
use crate::api::policy::GROUP;
use crate::base::object::{Field, Object, ObjectRef, Unreadable};
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text::read_namespaces;
use crate::guard::policy;

/// Kind of BackupDefaults objects.
pub(crate) const KIND: &str = "BackupDefaults";

/// Annotation that opts a database or namespace out of injection when set to `ignore`.
pub const OPT_OUT: &str = crate::api::backup_defaults::OPT_OUT_ANNOTATION;

/// A validation error in a BackupDefaults object.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{object}: {problem}")]
pub struct DefaultsError {
    /// The invalid BackupDefaults.
    pub(crate) object: ObjectRef,
    /// The invalid field, its value, and the accepted values.
    pub(crate) problem: Unreadable,
}

/// A validated and compiled BackupDefaults object.
#[derive(Debug, Clone)]
pub struct CompiledDefaults {
    /// Name of the object.
    pub name: String,
    /// Value of `metadata.generation`, or 0 if the API server has not set it yet.
    pub(crate) generation: i64,
    /// Spec of the object.
    pub spec: BackupDefaultsSpec,
    created: Option<Timestamp>,
    namespaces: LabelSelector,
    kinds: Vec<KindSelector>,
}

/// An entry of `appliesTo.databases`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum KindSelector {
    All,
    Of(&'static Dialect),
}

impl fmt::Display for CompiledDefaults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{KIND} {}", self.name)
    }
}

/// The set of all compiled BackupDefaults.
#[derive(Debug, Clone, Default)]
pub struct Defaults {
    all: Vec<CompiledDefaults>,
}

impl Defaults {
    /// Compiles the BackupDefaults among `objects`, ignoring other kinds.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn compile<'a>(
        objects: impl IntoIterator<Item = &'a Object>,
    ) -> Result<Self, Vec<DefaultsError>> {
        let (defaults, problems) = Self::compile_lenient(objects);
        if problems.is_empty() { Ok(defaults) } else { Err(problems) }
    }

    /// Compiles the valid BackupDefaults among `objects`, and returns the errors of the others. As
    /// in a cluster, invalid ones apply to nothing.
    pub(crate) fn compile_lenient<'a>(
        objects: impl IntoIterator<Item = &'a Object>,
    ) -> (Self, Vec<DefaultsError>) {
        Self::compile_dyn(&mut objects.into_iter())
    }

    /// Non-generic body of `compile_lenient`, so that the binary holds one copy instead of one per
    /// iterator type.
    fn compile_dyn(objects: &mut dyn Iterator<Item = &Object>) -> (Self, Vec<DefaultsError>) {
        let mut defaults = Self::default();
        let mut problems = Vec::new();
        for object in objects.filter(|it| it.is(GROUP, KIND)) {
            let reject_tie = |compiled: CompiledDefaults| match defaults.find_tie(&compiled) {
                Some(tie) => Err(vec![tie]),
                None => Ok(compiled),
            };
            match policy::compile_spec(object, CompiledDefaults::compile).and_then(reject_tie) {
                Ok(compiled) => defaults.all.push(compiled),
                Err(errors) => {
                    problems.extend(errors.into_iter().map(|problem| DefaultsError {
                        object: object.reference().clone(),
                        problem,
                    }));
                }
            }
        }
        defaults.all.sort_by(|a, b| a.name.cmp(&b.name));
        (defaults, problems)
    }

    /// Returns all defaults, sorted by name.
    #[must_use]
    pub fn all(&self) -> &[CompiledDefaults] {
        &self.all
    }

    /// Returns the most specific defaults that match `database` in `namespace`, unless either of
    /// them opts out.
    #[must_use]
    pub(crate) fn for_database(
        &self,
        database: &Object,
        namespace: &Object,
    ) -> Option<&CompiledDefaults> {
        if opts_out(database) || opts_out(namespace) {
            return None;
        }
        let labels = labels(namespace);
        let matching = self.all.iter().filter_map(|compiled| {
            let kinds = compiled.kinds.iter().filter(|kinds| kinds.matches(database));
            let rank = kinds.map(|kinds| compiled.specificity(*kinds)).max()?;
            compiled.namespaces.matches(&labels).then_some((rank, compiled))
        });
        matching.max_by_key(|(rank, _)| *rank).map(|(_, compiled)| compiled)
    }

    fn find_tie(&self, candidate: &CompiledDefaults) -> Option<Unreadable> {
        let duplicate = self.all.iter().find(|other| other.name == candidate.name);
        if duplicate.is_some() {
            let found = format!("{:?} is a duplicate", candidate.name);
            return Some(Unreadable::new("metadata.name", found, "a unique name"));
        }
        self.all.iter().find_map(|other| {
            let common_kind = candidate.kinds.iter().find(|kinds| other.kinds.contains(kinds))?;
            let equal = candidate.specificity(*common_kind) == other.specificity(*common_kind);
            (equal && may_overlap(&candidate.namespaces, &other.namespaces)).then(|| {
                Unreadable::new(
                    "spec.appliesTo",
                    format!("as specific as {other} for {common_kind}"),
                    "databases or namespaces that do not overlap, or one more requirement in the namespace selector",
                )
            })
        })
    }
}

impl KindSelector {
    fn dialect(self) -> Option<&'static Dialect> {
        match self {
            Self::All => None,
            Self::Of(dialect) => Some(dialect),
        }
    }

    fn matches(self, database: &Object) -> bool {
        match self {
            Self::All => true,
            Self::Of(dialect) => database.is(dialect.group, dialect.kind),
        }
    }
}

impl fmt::Display for KindSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::All => f.write_str("every database"),
            Self::Of(dialect) => f.write_str(dialect.kind),
        }
    }
}

/// Whether `object` has the opt-out annotation.
pub(crate) fn opts_out(object: &Object) -> bool {
    object.annotation(OPT_OUT) == Some("ignore")
}

fn creation_time(object: &Object) -> Option<Timestamp> {
    object.at(&["metadata", "creationTimestamp"])?.as_str()?.parse().ok()
}

fn labels(object: &Object) -> BTreeMap<String, String> {
    let labels = object.root().get("metadata").get("labels").string_map();
    labels.ok().flatten().unwrap_or_default()
}

/// Whether some label set could match both selectors. Returns false only if they are certainly
/// disjoint.
fn may_overlap(first: &LabelSelector, second: &LabelSelector) -> bool {
    let are_disjoint = |a: &Requirement, b: &Requirement| {
        let shared = || a.values.iter().any(|value| b.values.contains(value));
        let covered = || a.values.iter().all(|value| b.values.contains(value));
        a.key == b.key
            && match (a.operator, b.operator) {
                (Operator::In, Operator::In) => !shared(),
                (Operator::In, Operator::NotIn) => covered(),
                (Operator::In | Operator::Exists, Operator::DoesNotExist) => true,
                (Operator::In, Operator::Exists)
                | (Operator::NotIn | Operator::Exists | Operator::DoesNotExist, _) => false,
            }
    };
    let any_disjoint = |a: &LabelSelector, b: &LabelSelector| {
        let mut requirements = a.requirements.iter();
        requirements.any(|x| b.requirements.iter().any(|y| are_disjoint(x, y)))
    };
    !any_disjoint(first, second) && !any_disjoint(second, first)
}

impl CompiledDefaults {
    fn compile(object: &Object, spec: BackupDefaultsSpec) -> Result<Self, Vec<Unreadable>> {
        let applies = object.spec().get("appliesTo");
        let mut problems = Vec::new();
        let kinds = parse_kinds(&applies.get("databases"), &mut problems);
        let dialects: Vec<&Dialect> = kinds.iter().filter_map(|kinds| kinds.dialect()).collect();
        problems.extend(validate_spec(&object.spec(), &spec, &dialects));
        let namespaces = read_namespaces(&applies.get("namespaces"));
        let namespaces = namespaces.map_err(|errors| problems.extend(errors));
        let Some(namespaces) = namespaces.ok().filter(|_| problems.is_empty()) else {
            return Err(problems);
        };
        Ok(Self {
            name: object.reference().name.clone(),
            generation: object.generation().unwrap_or(0),
            created: creation_time(object),
            namespaces,
            kinds,
            spec,
        })
    }

    /// Whether these defaults existed when a database was created, so that it should have got
    /// their backups.
    pub(crate) fn precede(&self, database: &Object) -> bool {
        self.created.is_some_and(|created| creation_time(database) >= Some(created))
    }

    /// Whether these defaults single out a namespace, by its name or its labels.
    pub(crate) fn names_namespace(&self, namespace: &Object) -> bool {
        !self.namespaces.requirements.is_empty() && self.selects_namespace(namespace)
    }

    /// Whether these defaults can apply to the databases of a namespace.
    pub(crate) fn selects_namespace(&self, namespace: &Object) -> bool {
        !opts_out(namespace) && self.namespaces.matches(&labels(namespace))
    }

    /// Whether `appliesTo.databases` has `*`.
    pub(crate) fn selects_every_kind(&self) -> bool {
        self.kinds.contains(&KindSelector::All)
    }

    /// Returns the key of the storage's private CA in its Secret.
    pub(crate) fn ca_key(&self) -> Option<&str> {
        self.spec.storage.s3.ca_key.as_deref()
    }

    /// Returns the Secret and the key of the storage's private CA, as operators refer to them.
    pub(crate) fn ca_selector(&self) -> Option<Value> {
        let key = self.ca_key()?;
        Some(json!({"name": self.spec.storage.s3.credentials_secret, "key": key}))
    }

    /// Returns the key of the storage's private CA, if this Secret must have it.
    pub(super) fn ca_key_in(&self, secret: &str) -> Option<&str> {
        self.ca_key().filter(|_| secret == self.spec.storage.s3.credentials_secret)
    }

    /// Returns the API group and kind of each database that `appliesTo` lists by name.
    pub(crate) fn named_kinds(&self) -> impl Iterator<Item = (&'static str, &'static str)> {
        let dialects = self.kinds.iter().filter_map(|kinds| kinds.dialect());
        dialects.map(|dialect| (dialect.group, dialect.kind))
    }

    /// Returns the `overrides` for a kind.
    pub(super) fn overrides_for(&self, dialect: &Dialect) -> Option<&Map<String, Value>> {
        let found = self.spec.overrides.iter().find(|(kind, _)| dialect.is_named(kind));
        found.map(|(_, fields)| fields)
    }

    /// Returns operator-specific caveats about these defaults, one sentence each.
    #[must_use]
    pub fn caveats(&self) -> Vec<String> {
        let kinds = self.kinds.iter();
        let caveats = kinds.filter_map(|kinds| match kinds {
            KindSelector::All => None,
            KindSelector::Of(dialect) => {
                (dialect.caveat)(&self.spec).map(|caveat| (dialect.kind, caveat))
            }
        });
        caveats.map(|(kind, caveat)| format!("{kind}: {caveat}")).collect()
    }

    /// Whether point-in-time recovery is enabled.
    pub(crate) fn pitr_enabled(&self) -> bool {
        self.spec.point_in_time.as_ref().is_some_and(|it| it.enabled)
    }

    fn specificity(&self, kinds: KindSelector) -> (usize, bool) {
        (self.namespaces.requirements.len(), kinds != KindSelector::All)
    }
}

/// Returns the valid kinds, and appends the errors of the others.
fn parse_kinds(field: &Field<'_>, errors: &mut Vec<Unreadable>) -> Vec<KindSelector> {
    let items = field.items().unwrap_or_default();
    if items.is_empty() {
        errors.push(field.unreadable("at least one kind, or \"*\""));
    }
    let parse = |item| parse_kind(item).map_err(|error| errors.push(error)).ok();
    items.iter().filter_map(parse).collect()
}

fn parse_kind(field: &Field<'_>) -> Result<KindSelector, Unreadable> {
    let text = field.required_string()?;
    if text == "*" {
        return Ok(KindSelector::All);
    }
    let found = Dialect::all().find(|dialect| dialect.is_named(text));
    found.map(KindSelector::Of).ok_or_else(|| {
        let supported: Vec<&str> = Dialect::all().map(|dialect| dialect.kind).collect();
        field.unreadable(format!("\"*\" or one of {}", supported.join(", ")))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::selector_text::parse;

    #[test]
    fn namespace_labels_are_read() {
        let metadata = json!({"name": "shop", "labels": {"env": "prod"}});
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
        let found = labels(&Object::new(namespace).unwrap());
        assert_eq!(found.get("env").map(String::as_str), Some("prod"));
    }

    #[test]
    fn disjoint_selectors_do_not_overlap_in_either_order() {
        let overlap =
            |one: &str, other: &str| may_overlap(&parse(one).unwrap(), &parse(other).unwrap());
        for (one, other, expected) in [
            ("env=prod", "env!=prod", false),
            ("env!=prod", "env=prod", false),
            ("env=prod", "!env", false),
            ("!env", "env", false),
            ("env in (prod,test)", "env!=prod", true),
        ] {
            assert_eq!(overlap(one, other), expected, "{one} and {other}");
        }
    }

    #[test]
    fn only_affected_operators_have_a_caveat() {
        let s3 = json!({"bucket": "b", "credentialsSecret": "keys"});
        let defaults = Object::new(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND, "metadata": {"name": "default"},
            "spec": {
                "appliesTo": {"databases": ["PerconaXtraDBCluster", "postgresql"]},
                "storage": {"name": "store", "s3": s3}, "pointInTime": {"enabled": true},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]
            }
        }))
        .unwrap();
        let notes = Defaults::compile([&defaults]).unwrap().all()[0].caveats();
        assert_eq!(notes.len(), 1, "{notes:?}");
        assert!(notes[0].starts_with("PerconaXtraDBCluster: "), "{notes:?}");
    }
}
