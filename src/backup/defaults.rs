//! Compiles BackupDefaults and selects the one that applies to a database.
//!
//! If several match, the most specific wins: first the one with more namespace selector
//! requirements, then the one that names the kind rather than `*`. Two that are equally specific
//! and could match the same database are a tie, which is rejected.

use std::collections::BTreeMap;
use std::fmt;

use super::check::wrong;
use super::dialect::{self, Dialect};
use super::spec::BackupDefaultsSpec;
use crate::object::{Field, Object, ObjectRef, Unreadable};
use crate::policy;
use crate::policy::spec::GROUP;
use crate::selector::{LabelSelector, Operator, Requirement};
use crate::selector_text::read_valid;

/// Kind of BackupDefaults objects.
pub const KIND: &str = "BackupDefaults";

/// Annotation that opts a database or namespace out of injection when set to `ignore`.
pub const OPT_OUT: &str = "firebreak.dev/backup-defaults";

/// A validation error in a BackupDefaults object.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{object}: {problem}")]
pub struct Problem {
    /// The invalid BackupDefaults.
    pub object: ObjectRef,
    /// The invalid field, its value, and the accepted values.
    pub problem: Unreadable,
}

/// A validated and compiled BackupDefaults object.
#[derive(Debug, Clone)]
pub struct One {
    /// Name of the object.
    pub name: String,
    /// Value of `metadata.generation`, or 0 if the API server has not set it yet.
    pub generation: i64,
    /// Spec of the object.
    pub spec: BackupDefaultsSpec,
    namespaces: LabelSelector,
    kinds: Vec<Kinds>,
}

/// An entry of `appliesTo.databases`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kinds {
    All,
    Of(&'static Dialect),
}

impl fmt::Display for One {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{KIND} {}", self.name)
    }
}

/// The set of all compiled BackupDefaults.
#[derive(Debug, Clone, Default)]
pub struct Defaults {
    all: Vec<One>,
}

impl Defaults {
    /// Compiles the BackupDefaults among `objects`, ignoring other kinds.
    ///
    /// # Errors
    /// Returns all validation errors.
    pub fn compile<'a>(
        objects: impl IntoIterator<Item = &'a Object>,
    ) -> Result<Self, Vec<Problem>> {
        let (defaults, problems) = Self::in_force(objects);
        if problems.is_empty() {
            Ok(defaults)
        } else {
            Err(problems)
        }
    }

    /// Compiles the valid BackupDefaults among `objects`, and returns the errors of the others. As
    /// in a cluster, invalid ones apply to nothing.
    pub fn in_force<'a>(objects: impl IntoIterator<Item = &'a Object>) -> (Self, Vec<Problem>) {
        Self::sort(&mut objects.into_iter())
    }

    /// Non-generic body of `compile_lenient`, so that the binary holds one copy instead of one per
    /// iterator type.
    fn sort(objects: &mut dyn Iterator<Item = &Object>) -> (Self, Vec<Problem>) {
        let mut defaults = Self::default();
        let mut problems = Vec::new();
        for object in objects.filter(|it| it.is(GROUP, KIND)) {
            let tied = |one: One| match defaults.tie(&one) {
                Some(tie) => Err(vec![tie]),
                None => Ok(one),
            };
            match One::compile(object).and_then(tied) {
                Ok(one) => defaults.all.push(one),
                Err(wrong) => problems.extend(wrong.into_iter().map(|problem| Problem {
                    object: object.reference().clone(),
                    problem,
                })),
            }
        }
        defaults.all.sort_by(|a, b| a.name.cmp(&b.name));
        (defaults, problems)
    }

    /// Returns all defaults, sorted by name.
    #[must_use]
    pub fn all(&self) -> &[One] {
        &self.all
    }

    /// Returns the most specific defaults that match `database` in `namespace`, unless either of
    /// them opts out.
    #[must_use]
    pub fn for_database(&self, database: &Object, namespace: &Object) -> Option<&One> {
        if opts_out(database) || opts_out(namespace) {
            return None;
        }
        let labels = labels(namespace);
        let applying = self.all.iter().filter_map(|one| {
            let kinds = one.kinds.iter().filter(|kinds| kinds.has(database));
            let rank = kinds.map(|kinds| one.rank(*kinds)).max()?;
            one.namespaces.matches(&labels).then_some((rank, one))
        });
        applying.max_by_key(|(rank, _)| *rank).map(|(_, one)| one)
    }

    fn tie(&self, one: &One) -> Option<Unreadable> {
        let same = self.all.iter().find(|other| other.name == one.name);
        if same.is_some() {
            let found = format!("{:?} is a duplicate", one.name);
            return Some(Unreadable::new("metadata.name", found, "a unique name"));
        }
        self.all.iter().find_map(|other| {
            let both = one.kinds.iter().find(|kinds| other.kinds.contains(kinds))?;
            let equal = one.rank(*both) == other.rank(*both);
            (equal && may_meet(&one.namespaces, &other.namespaces)).then(|| {
                Unreadable::new(
                    "spec.appliesTo",
                    format!("as specific as {other} for {both}"),
                    "databases or namespaces that do not overlap, or one more requirement in the namespace selector",
                )
            })
        })
    }
}

impl Kinds {
    fn dialect(self) -> Option<&'static Dialect> {
        match self {
            Self::All => None,
            Self::Of(dialect) => Some(dialect),
        }
    }

    fn has(self, database: &Object) -> bool {
        match self {
            Self::All => true,
            Self::Of(dialect) => database.is(dialect.group, dialect.kind),
        }
    }
}

impl fmt::Display for Kinds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::All => f.write_str("every database"),
            Self::Of(dialect) => f.write_str(dialect.kind),
        }
    }
}

/// Whether `object` has the opt-out annotation.
pub(super) fn opts_out(object: &Object) -> bool {
    object.annotation(OPT_OUT) == Some("ignore")
}

fn labels(object: &Object) -> BTreeMap<String, String> {
    let labels = object.root().get("metadata").get("labels").text_map();
    labels.ok().flatten().unwrap_or_default()
}

/// Whether some label set could match both selectors. Returns false only if they are certainly
/// disjoint.
fn may_meet(one: &LabelSelector, other: &LabelSelector) -> bool {
    let apart = |a: &Requirement, b: &Requirement| {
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
    let pairs = |a: &LabelSelector, b: &LabelSelector| {
        let mut found = a.requirements.iter();
        found.any(|x| b.requirements.iter().any(|y| apart(x, y)))
    };
    !pairs(one, other) && !pairs(other, one)
}

impl One {
    fn compile(object: &Object) -> Result<Self, Vec<Unreadable>> {
        let one = |problem| vec![problem];
        let spec: BackupDefaultsSpec = policy::read(object).map_err(one)?;
        let applies = object.spec().get("appliesTo");
        let kinds = kinds(&applies.get("databases")).map_err(one)?;
        let named: Vec<&Dialect> = kinds.iter().filter_map(|kinds| kinds.dialect()).collect();
        let problems = wrong(&object.spec(), &spec, &named);
        if !problems.is_empty() {
            return Err(problems);
        }
        Ok(Self {
            name: object.reference().name.clone(),
            generation: object.generation().unwrap_or(0),
            namespaces: read_valid(&applies.get("namespaces")).map_err(one)?,
            kinds,
            spec,
        })
    }

    /// Returns operator-specific caveats about these defaults, one sentence each.
    #[must_use]
    pub fn notes(&self) -> Vec<String> {
        let kinds = self.kinds.iter();
        let named = kinds.filter_map(|kinds| match kinds {
            Kinds::All => None,
            Kinds::Of(dialect) => (dialect.notes)(&self.spec).map(|note| (dialect.kind, note)),
        });
        named
            .map(|(kind, note)| format!("{kind}: {note}"))
            .collect()
    }

    /// Whether point-in-time recovery is enabled.
    pub(super) fn has_logs(&self) -> bool {
        self.spec
            .point_in_time
            .as_ref()
            .is_some_and(|it| it.enabled)
    }

    fn rank(&self, kinds: Kinds) -> (usize, bool) {
        (self.namespaces.requirements.len(), kinds != Kinds::All)
    }
}

fn kinds(field: &Field<'_>) -> Result<Vec<Kinds>, Unreadable> {
    let kinds: Result<Vec<Kinds>, Unreadable> = field.items()?.iter().map(kind).collect();
    match kinds? {
        none if none.is_empty() => Err(field.unreadable("at least one kind, or \"*\"")),
        kinds => Ok(kinds),
    }
}

fn kind(field: &Field<'_>) -> Result<Kinds, Unreadable> {
    let text = field.required_text()?;
    if text == "*" {
        return Ok(Kinds::All);
    }
    let found = dialect::ALL.iter().find(|dialect| dialect.is_named(text));
    found.map(Kinds::Of).ok_or_else(|| {
        let known: Vec<&str> = dialect::ALL.iter().map(|dialect| dialect.kind).collect();
        field.unreadable(format!("\"*\" or one of {}", known.join(", ")))
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::selector_text::parse;

    #[test]
    fn a_namespace_is_chosen_by_the_labels_it_has() {
        let metadata = json!({"name": "shop", "labels": {"env": "prod"}});
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
        let found = labels(&Object::new(namespace).unwrap());
        assert_eq!(found.get("env").map(String::as_str), Some("prod"));
    }

    #[test]
    fn namespaces_that_one_selector_takes_and_the_other_leaves_out_meet_in_neither_order() {
        let meet = |one: &str, other: &str| may_meet(&parse(one).unwrap(), &parse(other).unwrap());
        for (one, other, expected) in [
            ("env=prod", "env!=prod", false),
            ("env!=prod", "env=prod", false),
            ("env=prod", "!env", false),
            ("!env", "env", false),
            ("env in (prod,test)", "env!=prod", true),
        ] {
            assert_eq!(meet(one, other), expected, "{one} and {other}");
        }
    }

    #[test]
    fn only_an_operator_whose_backups_need_care_has_a_note() {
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
        let notes = Defaults::compile([&defaults]).unwrap().all()[0].notes();
        assert_eq!(notes.len(), 1, "{notes:?}");
        assert!(notes[0].starts_with("PerconaXtraDBCluster: "), "{notes:?}");
    }
}
