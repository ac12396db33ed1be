//! Default backups: adds backup configuration, in the operator's own format, to a database that is
//! applied without any.
//!
//! [`inject`] returns a patch that only adds absent keys, together with warnings or the reason why
//! nothing was added. It is deterministic (the same arguments give the same bytes) and idempotent.
//! If a required fact is unknown, nothing is added: a database without backups is reported, but one
//! that its operator rejects is lost.

mod cadence;
mod check;
mod defaults;
mod dialect;
mod injection;
mod kept;
mod known;
mod merge;
mod refrain;
mod schema;
pub mod spec;

pub use defaults::{Defaults, KIND, OPT_OUT, One, Problem};
pub use injection::{Injection, LONGEST_WARNING, Left, Why, cut};
pub use known::{Around, Known, STORAGE_REACHABLE, Secret};
pub use merge::{ANNOTATION, Patch, additions, applied, merge_patch};
pub use schema::Schema;

use serde_json::Value;

use dialect::{Case, Dialect, Proposal};
pub use dialect::{Companions, is_beside};
use merge::Additions;
use spec::OnUpdate;

use crate::object::Object;
use crate::request::{Operation, Request, User};

/// A database kind that supports backup injection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DatabaseKind {
    /// API group.
    pub group: &'static str,
    /// Kind.
    pub kind: &'static str,
    /// Supported API versions.
    pub versions: &'static [&'static str],
    /// Kind of its restore objects, in the same API group. `None` if a restore creates a new
    /// database.
    pub restores: Option<&'static str>,
}

impl DatabaseKind {
    /// Returns the resource name that `kubectl` accepts, such as `clusters.postgresql.cnpg.io`.
    /// This is also the name of the CRD.
    #[must_use]
    pub fn resource(self) -> String {
        format!("{}s.{}", self.kind.to_lowercase(), self.group)
    }
}

/// Returns all database kinds that support backup injection.
pub fn kinds() -> impl Iterator<Item = DatabaseKind> {
    dialect::ALL.iter().map(|dialect| DatabaseKind {
        group: dialect.group,
        kind: dialect.kind,
        versions: dialect.versions,
        restores: dialect.restores.map(|restores| restores.kind),
    })
}

/// Backup configuration that a user could choose to add to an existing database.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Offer {
    /// The possible additions, or the reason why there are none.
    pub injection: Injection,
    /// Whether the operator would restart the database to apply them.
    pub restarts: bool,
}

/// Computes the possible additions to an existing database, regardless of the `onUpdate` setting of
/// its defaults.
#[must_use]
pub fn offer(object: &Object, defaults: &Defaults, known: &Known<'_>) -> Offer {
    let none = |left| Offer {
        injection: Injection::left(left, Vec::new()),
        restarts: false,
    };
    let Some(dialect) = Dialect::of(object) else {
        return none(not_a_database());
    };
    let mut request = Request::create(object.clone(), User::default());
    request.operation = Operation::Update;
    if let Some(left) = refrain::untouched(&request, object, dialect, known) {
        return none(left);
    }
    let asked = (&request, object);
    let answer = applying(&request, object, defaults, known)
        .and_then(|one| propose(asked, dialect, one, known).map(|it| (one, it)));
    match answer {
        Err(left) => none(left),
        Ok((_, proposal)) if proposal.only_new => none(only_new()),
        Ok((one, proposal)) => Offer {
            restarts: proposal.restarts,
            injection: written(asked, one, proposal),
        },
    }
}

fn only_new() -> Left {
    let message = "backups can only be injected when a database of this kind is created";
    Left::new(Why::Update, message)
}

/// API group and kind of the companion objects, which schedule backups separately from the database
/// object.
pub const COMPANIONS: &[(&str, &str)] = &[
    ("k8s.mariadb.com", "PhysicalBackup"),
    ("postgresql.cnpg.io", "ScheduledBackup"),
];

/// Computes the patch that adds backups to the database in `request`.
#[must_use]
pub fn inject(request: &Request, defaults: &Defaults, known: &Known<'_>) -> Injection {
    let updates = match request.operation {
        Operation::Create => false,
        Operation::Update => true,
        Operation::Delete | Operation::Connect => return not_asked(),
    };
    let (Some(object), true) = (&request.object, request.subresource.is_empty()) else {
        return not_asked();
    };
    let Some(dialect) = Dialect::of(object) else {
        return not_asked();
    };
    if let Some(left) = refrain::untouched(request, object, dialect, known) {
        return Injection::left(left, Vec::new());
    }
    if updates && let Some(kept) = kept::keep(request, object, dialect, known) {
        return kept;
    }
    let answer = choose(request, object, defaults, known)
        .and_then(|one| propose((request, object), dialect, one, known).map(|it| (one, it)));
    match answer {
        Ok((one, proposal)) => answered((request, object), one, proposal),
        Err(left) => Injection::left(left, Vec::new()),
    }
}

fn not_asked() -> Injection {
    Injection::left(not_a_database(), Vec::new())
}

fn not_a_database() -> Left {
    Left::new(
        Why::NotAsked,
        "the request does not create or update a supported database",
    )
}

/// Returns the matching defaults, unless the request is an update and their `onUpdate` is `Never`.
fn choose<'d>(
    request: &Request,
    object: &Object,
    defaults: &'d Defaults,
    known: &Known<'_>,
) -> Result<&'d One, Left> {
    let one = applying(request, object, defaults, known)?;
    if request.operation == Operation::Update && one.spec.on_update == OnUpdate::Never {
        let message = format!("{one} does not inject on update (onUpdate is Never)");
        return Err(Left::new(Why::Update, message));
    }
    Ok(one)
}

/// Returns the defaults that match the database and its namespace.
fn applying<'d>(
    request: &Request,
    object: &Object,
    defaults: &'d Defaults,
    known: &Known<'_>,
) -> Result<&'d One, Left> {
    let none = || Left::new(Why::NoDefaults, "no BackupDefaults apply to this database");
    if defaults.all().is_empty() {
        return Err(none());
    }
    let name = &request.target.namespace;
    let namespace = known.around.namespace(name);
    let namespace = namespace.ok_or_else(|| {
        let message = format!("namespace {name:?} is unknown; no backups are added");
        Left::new(Why::Unknown, message)
    })?;
    defaults.for_database(object, &namespace).ok_or_else(none)
}

fn propose(
    (request, object): (&Request, &Object),
    dialect: &'static Dialect,
    one: &One,
    known: &Known<'_>,
) -> Result<Proposal, Left> {
    let (namespace, name) = (&request.target.namespace, name_of(request, object));
    let schema = known.schema.ok_or_else(|| {
        let message = format!(
            "the CRD schema of {} is unavailable; no backups are added",
            dialect.kind
        );
        Left::new(Why::Unknown, message)
    })?;
    if let Some(left) = refrain::waiting(object, (namespace, name), dialect, known) {
        return Err(left);
    }
    let case = Case {
        dialect,
        object,
        namespace,
        name,
        one,
        schema,
        around: known.around,
    };
    let proposal = (dialect.propose)(&case)?;
    match misfits(schema, &proposal.additions).first() {
        Some(misfit) => Err(Left::new(
            Why::Impossible,
            format!("{misfit}; no backups are added"),
        )),
        None => Ok(proposal),
    }
}

fn name_of<'a>(request: &'a Request, object: &'a Object) -> &'a str {
    match object.reference().name.as_str() {
        "" => &request.target.name,
        name => name,
    }
}

/// Lists the parts of `additions` that the API server would prune or reject.
fn misfits(schema: &Schema, additions: &Additions) -> Vec<String> {
    let each = additions.iter();
    each.flat_map(|(path, value)| schema.misfits(path, value))
        .collect()
}

fn answered((request, object): (&Request, &Object), one: &One, proposal: Proposal) -> Injection {
    let adds = !proposal.additions.is_empty() && request.operation == Operation::Update;
    if adds && proposal.restarts && !one.spec.allow_restart {
        let message = "adding backups would restart the database, and allowRestart is not true";
        return Injection::left(Left::new(Why::Update, message), Vec::new());
    }
    if adds && proposal.only_new {
        return Injection::left(only_new(), Vec::new());
    }
    written((request, object), one, proposal)
}

/// Builds the patch that applies `proposal` and records the added fields in the [`ANNOTATION`].
fn written((request, object): (&Request, &Object), one: &One, proposal: Proposal) -> Injection {
    let mut additions = proposal.additions;
    if additions.is_empty() {
        let complete = || Left::new(Why::Complete, "there is nothing to add");
        return Injection::left(proposal.left.unwrap_or_else(complete), proposal.warnings);
    }
    let updates = request.operation == Operation::Update;
    let before = object.annotation(ANNOTATION);
    let noted = before.map(merge::noted).unwrap_or_default();
    let note = additions.note(one, &noted, object.value());
    let defaults = Some(one.name.clone());
    // On creation, an existing annotation of this name belongs to the user, who may have copied it
    // with the object.
    if before.is_none() {
        additions.add(&["metadata", "annotations", ANNOTATION], Value::from(note));
        return patched(additions, object, proposal.warnings, defaults);
    }
    let mut injection = patched(additions, object, proposal.warnings, defaults);
    if updates && injection.left.is_none() {
        merge::renote(&mut injection.patch, note);
    }
    injection
}

fn patched(
    additions: Additions,
    object: &Object,
    warnings: Vec<String>,
    defaults: Option<String>,
) -> Injection {
    match additions.patch(object.value()) {
        Ok(patch) => Injection::added(patch, warnings, defaults),
        Err(place) => {
            let message = format!(
                "{}: parent field is not a map; no backups are added",
                place.0
            );
            Injection::left(Left::new(Why::Unreadable, message), warnings)
        }
    }
}

/// Returns the companion objects that schedule the backups of a database, if its operator uses such
/// objects and the user has not created any.
///
/// The controller creates, updates and deletes them. They have an owner reference to the database
/// if it has a UID.
///
/// # Errors
/// Returns the reason why the database gets no companion objects.
pub fn companions(
    object: &Object,
    defaults: &Defaults,
    known: &Known<'_>,
) -> Result<Companions, Left> {
    let Some(dialect) = Dialect::of(object) else {
        return Ok(Companions::default());
    };
    let request = Request::create(object.clone(), User::default());
    if let Some(left) = refrain::untouched(&request, object, dialect, known) {
        return Err(left);
    }
    let one = choose(&request, object, defaults, known)?;
    let reference = object.reference();
    let named = (reference.namespace.as_str(), reference.name.as_str());
    if let Some(left) = refrain::waiting(object, named, dialect, known) {
        return Err(left);
    }
    let empty = Schema::new(Value::Null);
    let companions = (dialect.companions)(&Case {
        dialect,
        object,
        namespace: named.0,
        name: named.1,
        one,
        schema: known.schema.unwrap_or(&empty),
        around: known.around,
    })?;
    let defaults = (!companions.objects.is_empty()).then(|| one.name.clone());
    Ok(Companions {
        defaults,
        ..companions
    })
}

/// Returns why a database has no backups, or `None` if it has some or is not of a supported kind.
#[must_use]
pub fn unprotected(object: &Object, around: &dyn Around) -> Option<String> {
    let dialect = Dialect::of(object)?;
    (dialect.lacks)(object, around)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// An empty cluster in which PhysicalBackups cannot be listed.
    struct Nothing;

    impl Around for Nothing {
        fn namespace(&self, name: &str) -> Option<Object> {
            let metadata = json!({"name": name});
            let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
            Some(object(namespace))
        }

        fn objects(&self, _: &str, kind: &str, _: &str) -> Option<Vec<Object>> {
            (kind != "PhysicalBackup").then(Vec::new)
        }

        fn secret(&self, _: &str, _: &str) -> Secret {
            Secret::Absent
        }

        fn is_reachable(&self, _: &str) -> bool {
            false
        }
    }

    const KNOWN: Known<'static> = Known {
        schema: None,
        around: &Nothing,
        operators: &[],
    };

    fn object(value: Value) -> Object {
        Object::new(value).unwrap()
    }

    fn defaults() -> Defaults {
        let defaults = object(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND, "metadata": {"name": "default"},
            "spec": {
                "appliesTo": {"databases": ["*"]},
                "storage": {"name": "store", "s3": {"bucket": "b", "credentialsSecret": "keys"}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]
            }
        }));
        Defaults::compile([&defaults]).unwrap()
    }

    #[test]
    fn what_is_no_database_is_said_to_be_none() {
        let pod = object(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}}));
        let offered = offer(&pod, &defaults(), &KNOWN);
        assert_eq!(offered.injection.left, Some(not_a_database()));
        let beside = companions(&pod, &defaults(), &KNOWN);
        assert_eq!(beside, Ok(Companions::default()));
        let request = Request::create(pod, User::default());
        let injection = inject(&request, &defaults(), &KNOWN);
        assert_eq!(injection.left, Some(not_a_database()));
    }

    #[test]
    fn what_the_schema_does_not_name_does_not_fit() {
        let mut additions = Additions::default();
        additions.add(&["spec", "backup"], json!({}));
        let schema = Schema::new(json!({"type": "object"}));
        assert_eq!(
            misfits(&schema, &additions),
            ["spec: not in the CRD schema"]
        );
    }

    #[test]
    fn a_note_that_a_new_database_brings_along_is_its_authors_own() {
        let database = object(json!({
            "apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
            "metadata": {"name": "db1", "namespace": "shop", "annotations": {ANNOTATION: "copied"}},
            "spec": {}
        }));
        let defaults = defaults();
        let added = |operation: Operation| -> Vec<String> {
            let mut request = Request::create(database.clone(), User::default());
            request.operation = operation;
            let mut proposal = Proposal::default();
            proposal.additions.add(&["spec", "backup"], json!({}));
            let injection = written((&request, &database), &defaults.all()[0], proposal);
            additions(&injection.patch).map(|it| it.0).collect()
        };
        let note = "/metadata/annotations/firebreak.dev~1backup-injected";
        assert_eq!(added(Operation::Create), ["/spec/backup"]);
        assert_eq!(added(Operation::Update), ["/spec/backup", note]);
    }

    #[test]
    fn defaults_are_named_where_they_make_something_beside_a_database() {
        let store = json!({"barmanObjectStore": {"destinationPath": "s3://b/db1"}});
        for (api_version, kind, backup, named) in [
            ("postgresql.cnpg.io/v1", "Cluster", store, Some("default")),
            (
                "pxc.percona.com/v1",
                "PerconaXtraDBCluster",
                json!({}),
                None,
            ),
        ] {
            let database = object(json!({
                "apiVersion": api_version, "kind": kind,
                "metadata": {"name": "db1", "namespace": "shop"}, "spec": {"backup": backup}
            }));
            let made = companions(&database, &defaults(), &KNOWN).unwrap();
            assert_eq!(made.defaults.as_deref(), named, "{kind}");
        }
    }

    fn mariadb() -> Object {
        object(json!({
            "apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "MariaDB",
            "metadata": {"name": "db1", "namespace": "shop"}, "spec": {}
        }))
    }

    #[test]
    fn a_database_that_is_not_written_is_given_nothing() {
        for operation in [Operation::Delete, Operation::Connect] {
            let mut request = Request::create(mariadb(), User::default());
            request.operation = operation;
            assert_eq!(inject(&request, &defaults(), &KNOWN), not_asked());
        }
    }

    #[test]
    fn nothing_is_made_beside_a_database_that_may_have_backups_of_its_own() {
        let left = companions(&mariadb(), &defaults(), &KNOWN).unwrap_err();
        let message = "cannot determine whether the database already has backups";
        assert_eq!(left, Left::new(Why::Unknown, message));
    }
}
