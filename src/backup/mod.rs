//! Default backups: adds backup configuration, in the operator's own format, to a database that is
//! applied without any.
//!
//! [`inject`] returns a patch that only adds absent keys, together with warnings or the reason why
//! nothing was added. It is deterministic (the same arguments give the same bytes) and idempotent.
//! If a required fact is unknown, nothing is added: a database without backups is reported, but one
//! that its operator rejects is lost.

mod cadence;
mod validate;
mod defaults;
mod dialect;
mod injection;
mod preserve;
mod context;
mod merge;
mod skip;
mod schema;
pub mod spec;

pub use context::{ClusterLookup, InjectionContext, STORAGE_REACHABLE, SecretState};
pub use defaults::{CompiledDefaults, Defaults, DefaultsError, KIND, OPT_OUT};
pub use injection::{BackupSkip, BackupSkipReason, Injection, MAX_WARNING_LEN, truncate_warning};
pub use merge::{ANNOTATION, Patch, additions, applied, merge_patch};
pub use schema::Schema;

use serde_json::Value;

pub use dialect::{Companions, is_companion_name};
use dialect::{Dialect, DialectContext, Proposal};
use merge::Additions;
use spec::OnUpdate;

use crate::object::Object;
use crate::request::{Operation, Request, User};

pub use crate::compat::core_paths::backup::*;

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
pub struct BackupOffer {
    /// The possible additions, or the reason why there are none.
    pub injection: Injection,
    /// Whether the operator would restart the database to apply them.
    pub restarts: bool,
}

/// Computes the possible additions to an existing database, regardless of the `onUpdate` setting of
/// its defaults.
#[must_use]
pub fn offer(object: &Object, defaults: &Defaults, context: &InjectionContext<'_>) -> BackupOffer {
    let skipped = |skip| BackupOffer {
        injection: Injection::skipped(skip, Vec::new()),
        restarts: false,
    };
    let Some(dialect) = Dialect::of(object) else {
        return skipped(not_a_database());
    };
    let mut request = Request::create(object.clone(), User::default());
    request.operation = Operation::Update;
    if let Some(skip) = skip::bypass_reason(&request, object, dialect, context) {
        return skipped(skip);
    }
    let result = matching_defaults(&request, object, defaults, context).and_then(|selected| {
        propose(&request, object, dialect, selected, context).map(|it| (selected, it))
    });
    match result {
        Err(skip) => skipped(skip),
        Ok((_, proposal)) if proposal.create_only => skipped(create_only_skip()),
        Ok((selected, proposal)) => BackupOffer {
            restarts: proposal.restarts,
            injection: build_injection(&request, object, selected, proposal),
        },
    }
}

fn create_only_skip() -> BackupSkip {
    let message = "backups can only be injected when a database of this kind is created";
    BackupSkip::new(BackupSkipReason::Update, message)
}

/// API group and kind of the companion objects, which schedule backups separately from the database
/// object.
pub const COMPANIONS: &[(&str, &str)] = &[
    ("k8s.mariadb.com", "PhysicalBackup"),
    ("postgresql.cnpg.io", "ScheduledBackup"),
];

/// Computes the patch that adds backups to the database in `request`.
#[must_use]
pub fn inject(request: &Request, defaults: &Defaults, context: &InjectionContext<'_>) -> Injection {
    let is_update = match request.operation {
        Operation::Create => false,
        Operation::Update => true,
        Operation::Delete | Operation::Connect => return not_applicable(),
    };
    let (Some(object), true) = (&request.object, request.subresource.is_empty()) else {
        return not_applicable();
    };
    let Some(dialect) = Dialect::of(object) else {
        return not_applicable();
    };
    if let Some(skip) = skip::bypass_reason(request, object, dialect, context) {
        return Injection::skipped(skip, Vec::new());
    }
    if is_update
        && let Some(preserved) = preserve::preserve_injected(request, object, dialect, context)
    {
        return preserved;
    }
    let result = select_defaults(request, object, defaults, context).and_then(|selected| {
        propose(request, object, dialect, selected, context).map(|it| (selected, it))
    });
    match result {
        Ok((selected, proposal)) => resolve_proposal(request, object, selected, proposal),
        Err(skip) => Injection::skipped(skip, Vec::new()),
    }
}

fn not_applicable() -> Injection {
    Injection::skipped(not_a_database(), Vec::new())
}

fn not_a_database() -> BackupSkip {
    BackupSkip::new(
        BackupSkipReason::NotAsked,
        "the request does not create or update a supported database",
    )
}

/// Returns the matching defaults, unless the request is an update and their `onUpdate` is `Never`.
fn select_defaults<'d>(
    request: &Request,
    object: &Object,
    defaults: &'d Defaults,
    context: &InjectionContext<'_>,
) -> Result<&'d CompiledDefaults, BackupSkip> {
    let selected = matching_defaults(request, object, defaults, context)?;
    if request.operation == Operation::Update && selected.spec.on_update == OnUpdate::Never {
        let message = format!("{selected} does not inject on update (onUpdate is Never)");
        return Err(BackupSkip::new(BackupSkipReason::Update, message));
    }
    Ok(selected)
}

/// Returns the defaults that match the database and its namespace.
fn matching_defaults<'d>(
    request: &Request,
    object: &Object,
    defaults: &'d Defaults,
    context: &InjectionContext<'_>,
) -> Result<&'d CompiledDefaults, BackupSkip> {
    let no_defaults = || {
        BackupSkip::new(
            BackupSkipReason::NoDefaults,
            "no BackupDefaults apply to this database",
        )
    };
    if defaults.all().is_empty() {
        return Err(no_defaults());
    }
    let name = &request.target.namespace;
    let namespace = context.around.namespace(name);
    let namespace = namespace.ok_or_else(|| {
        let message = format!("namespace {name:?} is unknown; no backups are added");
        BackupSkip::new(BackupSkipReason::Unknown, message)
    })?;
    defaults
        .for_database(object, &namespace)
        .ok_or_else(no_defaults)
}

fn propose(
    request: &Request,
    object: &Object,
    dialect: &'static Dialect,
    selected: &CompiledDefaults,
    context: &InjectionContext<'_>,
) -> Result<Proposal, BackupSkip> {
    let (namespace, name) = (&request.target.namespace, name_of(request, object));
    let schema = context.schema.ok_or_else(|| {
        let message = format!(
            "the CRD schema of {} is unavailable; no backups are added",
            dialect.kind
        );
        BackupSkip::new(BackupSkipReason::Unknown, message)
    })?;
    if let Some(skip) = skip::defer_reason(object, namespace, name, dialect, context) {
        return Err(skip);
    }
    let dialect_ctx = DialectContext {
        dialect,
        object,
        namespace,
        name,
        defaults: selected,
        schema,
        cluster: context.around,
    };
    let proposal = (dialect.propose)(&dialect_ctx)?;
    match schema_violations(schema, &proposal.additions).first() {
        Some(violation) => Err(BackupSkip::new(
            BackupSkipReason::Impossible,
            format!("{violation}; no backups are added"),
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
fn schema_violations(schema: &Schema, additions: &Additions) -> Vec<String> {
    let each = additions.iter();
    each.flat_map(|(path, value)| schema.violations(path, value))
        .collect()
}

fn resolve_proposal(
    request: &Request,
    object: &Object,
    selected: &CompiledDefaults,
    proposal: Proposal,
) -> Injection {
    let adds = !proposal.additions.is_empty() && request.operation == Operation::Update;
    if adds && proposal.restarts && !selected.spec.allow_restart {
        let message = "adding backups would restart the database, and allowRestart is not true";
        return Injection::skipped(
            BackupSkip::new(BackupSkipReason::Update, message),
            Vec::new(),
        );
    }
    if adds && proposal.create_only {
        return Injection::skipped(create_only_skip(), Vec::new());
    }
    build_injection(request, object, selected, proposal)
}

/// Builds the patch that applies `proposal` and records the added fields in the [`ANNOTATION`].
fn build_injection(
    request: &Request,
    object: &Object,
    selected: &CompiledDefaults,
    proposal: Proposal,
) -> Injection {
    let mut additions = proposal.additions;
    if additions.is_empty() {
        let complete = || BackupSkip::new(BackupSkipReason::Complete, "there is nothing to add");
        return Injection::skipped(proposal.skip.unwrap_or_else(complete), proposal.warnings);
    }
    let is_update = request.operation == Operation::Update;
    let before = object.annotation(ANNOTATION);
    let previous_pointers = before.map(merge::injected_pointers).unwrap_or_default();
    let annotation = additions.annotation_value(selected, &previous_pointers, object.value());
    let defaults = Some(selected.name.clone());
    // On creation, an existing annotation of this name belongs to the user, who may have copied it
    // with the object.
    if before.is_none() {
        additions.add(
            &["metadata", "annotations", ANNOTATION],
            Value::from(annotation),
        );
        return patch_injection(additions, object, proposal.warnings, defaults);
    }
    let mut injection = patch_injection(additions, object, proposal.warnings, defaults);
    if is_update && injection.left.is_none() {
        merge::overwrite_annotation(&mut injection.patch, annotation);
    }
    injection
}

fn patch_injection(
    additions: Additions,
    object: &Object,
    warnings: Vec<String>,
    defaults: Option<String>,
) -> Injection {
    match additions.patch(object.value()) {
        Ok(patch) => Injection::added(patch, warnings, defaults),
        Err(error) => {
            let message = format!(
                "{}: parent field is not a map; no backups are added",
                error.0
            );
            Injection::skipped(
                BackupSkip::new(BackupSkipReason::Unreadable, message),
                warnings,
            )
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
    context: &InjectionContext<'_>,
) -> Result<Companions, BackupSkip> {
    let Some(dialect) = Dialect::of(object) else {
        return Ok(Companions::default());
    };
    let request = Request::create(object.clone(), User::default());
    if let Some(skip) = skip::bypass_reason(&request, object, dialect, context) {
        return Err(skip);
    }
    let selected = select_defaults(&request, object, defaults, context)?;
    let reference = object.reference();
    let (namespace, name) = (reference.namespace.as_str(), reference.name.as_str());
    if let Some(skip) = skip::defer_reason(object, namespace, name, dialect, context) {
        return Err(skip);
    }
    let empty = Schema::new(Value::Null);
    let companions = (dialect.companions)(&DialectContext {
        dialect,
        object,
        namespace,
        name,
        defaults: selected,
        schema: context.schema.unwrap_or(&empty),
        cluster: context.around,
    })?;
    let defaults = (!companions.objects.is_empty()).then(|| selected.name.clone());
    Ok(Companions {
        defaults,
        ..companions
    })
}

/// Returns why a database has no backups, or `None` if it has some or is not of a supported kind.
#[must_use]
pub fn unprotected_reason(object: &Object, cluster: &dyn ClusterLookup) -> Option<String> {
    let dialect = Dialect::of(object)?;
    (dialect.unprotected_reason)(object, cluster)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// An empty cluster in which PhysicalBackups cannot be listed.
    struct EmptyCluster;

    impl ClusterLookup for EmptyCluster {
        fn namespace(&self, name: &str) -> Option<Object> {
            let metadata = json!({"name": name});
            let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata});
            Some(object(namespace))
        }

        fn objects(&self, _: &str, kind: &str, _: &str) -> Option<Vec<Object>> {
            (kind != "PhysicalBackup").then(Vec::new)
        }

        fn secret(&self, _: &str, _: &str) -> SecretState {
            SecretState::Absent
        }

        fn is_reachable(&self, _: &str) -> bool {
            false
        }
    }

    const CONTEXT: InjectionContext<'static> = InjectionContext {
        schema: None,
        around: &EmptyCluster,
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
    fn non_database_is_skipped() {
        let pod = object(json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}}));
        let offered = offer(&pod, &defaults(), &CONTEXT);
        assert_eq!(offered.injection.left, Some(not_a_database()));
        let companion_result = companions(&pod, &defaults(), &CONTEXT);
        assert_eq!(companion_result, Ok(Companions::default()));
        let request = Request::create(pod, User::default());
        let injection = inject(&request, &defaults(), &CONTEXT);
        assert_eq!(injection.left, Some(not_a_database()));
    }

    #[test]
    fn field_missing_from_schema_is_a_violation() {
        let mut additions = Additions::default();
        additions.add(&["spec", "backup"], json!({}));
        let schema = Schema::new(json!({"type": "object"}));
        assert_eq!(
            schema_violations(&schema, &additions),
            ["spec: not in the CRD schema"]
        );
    }

    #[test]
    fn existing_annotation_is_not_overwritten_on_create() {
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
            let injection = build_injection(&request, &database, &defaults.all()[0], proposal);
            additions(&injection.patch).map(|it| it.0).collect()
        };
        let annotation = "/metadata/annotations/firebreak.dev~1backup-injected";
        assert_eq!(added(Operation::Create), ["/spec/backup"]);
        assert_eq!(added(Operation::Update), ["/spec/backup", annotation]);
    }

    #[test]
    fn companions_name_their_defaults_only_if_objects_exist() {
        let store = json!({"barmanObjectStore": {"destinationPath": "s3://b/db1"}});
        for (api_version, kind, backup, expected) in [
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
            let result = companions(&database, &defaults(), &CONTEXT).unwrap();
            assert_eq!(result.defaults.as_deref(), expected, "{kind}");
        }
    }

    fn mariadb() -> Object {
        object(json!({
            "apiVersion": "k8s.mariadb.com/v1alpha1", "kind": "MariaDB",
            "metadata": {"name": "db1", "namespace": "shop"}, "spec": {}
        }))
    }

    #[test]
    fn delete_and_connect_are_skipped() {
        for operation in [Operation::Delete, Operation::Connect] {
            let mut request = Request::create(mariadb(), User::default());
            request.operation = operation;
            assert_eq!(inject(&request, &defaults(), &CONTEXT), not_applicable());
        }
    }

    #[test]
    fn no_companions_if_existing_backups_cannot_be_listed() {
        let skip = companions(&mariadb(), &defaults(), &CONTEXT).unwrap_err();
        let message = "cannot determine whether the database already has backups";
        assert_eq!(skip, BackupSkip::new(BackupSkipReason::Unknown, message));
    }
}
