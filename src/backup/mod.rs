//! Default backups: adds backup configuration, in the operator's own format, to a database that is
//! applied without any.
//!
//! [`inject`] returns a patch that adds absent keys or removes keys that it added earlier, together
//! with warnings or the reason why nothing was added.
//! It is deterministic (the same arguments give the same bytes) and idempotent.
//! If a required fact is unknown, nothing is added: a database without backups is reported, but one
//! that its operator rejects is lost.

pub(crate) mod cadence;
mod validate;
pub(crate) mod defaults;
pub(crate) mod dialect;
pub(crate) mod injection;
mod preserve;
pub(crate) mod context;
mod merge;
mod ownership;
mod pending;
pub(crate) mod record;
pub(crate) mod stamp;
mod skip;
mod schema;

pub(crate) use context::PREREQUISITES_MET;
pub(crate) use context::STORAGE_REACHABLE;
pub use context::{ClusterLookup, InjectionContext, SecretState};
pub(crate) use defaults::opts_out;
pub use defaults::{CompiledDefaults, Defaults, OPT_OUT};
pub(crate) use defaults::{DefaultsError, KIND};
pub(crate) use injection::{BackupSkip, BackupSkipReason, truncate_warning};
pub use injection::{Injection, MAX_WARNING_LEN};
pub use merge::additions;
pub(crate) use merge::is_superset;
pub(crate) use merge::{Patch, applied, merge_patch};
pub use record::ANNOTATION;
pub(crate) use record::abbreviated;
pub use schema::Schema;
pub(crate) use stamp::assign_provisional_identity;

use serde_json::Value;

use crate::api::backup_defaults::OnUpdate;
pub(crate) use dialect::Dialect;
pub(crate) use dialect::{Companions, is_companion_name};
use dialect::{DialectContext, Proposal};
pub(crate) use dialect::{
    Prerequisites, VERIFY_STORAGE, enabling_step, needs_verified_storage, plugin_rollout,
    storage_step,
};
use merge::Additions;
pub(crate) use pending::{may_pass, pending_reason};
use record::Record;

use crate::base::object::Object;
use crate::base::request::{Operation, Request, User};

pub(crate) use crate::operators::COMPANIONS;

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
    pub(crate) restores: Option<&'static str>,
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
    Dialect::all().map(|dialect| DatabaseKind {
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
    pub(crate) injection: Injection,
    /// Whether the operator would restart the database to apply them.
    pub(crate) restarts: bool,
}

/// Computes the possible additions to an existing database, regardless of the `onUpdate` setting of
/// its defaults.
#[must_use]
pub fn offer(object: &Object, defaults: &Defaults, context: &InjectionContext<'_>) -> BackupOffer {
    let skipped =
        |skip| BackupOffer { injection: Injection::skipped(skip, Vec::new()), restarts: false };
    let Some(dialect) = Dialect::of(object) else {
        return skipped(not_a_database());
    };
    let mut request = Request::create(object.clone(), User::default());
    request.operation = Operation::Update;
    let bypass = skip::bypass_reason(&request, object, dialect, context);
    if let Some(skip) = bypass.or_else(|| skip::opt_out_reason(object)) {
        return skipped(skip);
    }
    let result = matching_defaults(&request, object, defaults, context).and_then(|selected| {
        propose(&request, object, dialect, selected, context).map(|it| (selected, it))
    });
    match result {
        Err(skip) => skipped(skip),
        Ok((selected, mut proposal)) => {
            if proposal.is_permanent {
                proposal.warnings.push(
                    "if these settings are removed again, the operator stops reconciling the database until you authorize that; commit them to its manifest".to_owned(),
                );
            }
            let is_unstamped = |it: &Value| it.to_string().contains(stamp::PLACEHOLDER);
            if proposal.additions.iter().any(|(_, it)| is_unstamped(it)) {
                proposal.warnings.push(format!(
                    "the manifest has no UID to make the backup path unique: replace {} with a value that no database has used",
                    stamp::PLACEHOLDER
                ));
            }
            BackupOffer {
                restarts: proposal.restarts,
                injection: build_injection(&request, object, selected, proposal),
            }
        }
    }
}

/// Computes the patch that adds backups to the database in `request`.
#[must_use]
pub fn inject(request: &Request, defaults: &Defaults, context: &InjectionContext<'_>) -> Injection {
    if matches!(request.operation, Operation::Delete | Operation::Connect) {
        return not_applicable();
    }
    let (Some(object), true) = (&request.object, request.subresource.is_empty()) else {
        return not_applicable();
    };
    let Some(dialect) = Dialect::of(object) else {
        return not_applicable();
    };
    if let Some(skip) = skip::bypass_reason(request, object, dialect, context) {
        return Injection::skipped(skip, Vec::new());
    }
    let maintained = stamp::renew_copied(request, object, dialect)
        .or_else(|| preserve::maintain_injected(request, object, dialect, defaults, context));
    let mut injection =
        maintained.unwrap_or_else(|| add_defaults(request, object, dialect, defaults, context));
    if let Some(warning) = dialect.missing_prerequisite(object, context.around) {
        injection.warn(warning);
    }
    preserve::warn_of_lost_backups(request, dialect, context, &mut injection);
    for dialect in Dialect::all() {
        (dialect.extras.warn)(request, context.around, &mut injection);
    }
    injection
}

fn add_defaults(
    request: &Request,
    object: &Object,
    dialect: &'static Dialect,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Injection {
    if let Some(skip) = skip::opt_out_reason(object) {
        return Injection::skipped(skip, Vec::new());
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

/// Whether the request updates a database that is older than its defaults.
fn updates_older_database(request: &Request, selected: &CompiledDefaults) -> bool {
    request.operation == Operation::Update
        && !request.old_object.as_ref().is_some_and(|stored| selected.precede(stored))
}

/// Returns the matching defaults, unless their `onUpdate` rules the request out.
fn select_defaults<'d>(
    request: &Request,
    object: &Object,
    defaults: &'d Defaults,
    context: &InjectionContext<'_>,
) -> Result<&'d CompiledDefaults, BackupSkip> {
    let selected = matching_defaults(request, object, defaults, context)?;
    // `Never` does not complete backups that were injected before, either.
    let was_injected = request.old_object.as_ref().and_then(Record::of).is_some();
    if selected.spec.on_update == OnUpdate::Never
        && (was_injected || updates_older_database(request, selected))
    {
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
        BackupSkip::new(BackupSkipReason::NoDefaults, "no BackupDefaults apply to this database")
    };
    if defaults.all().is_empty() {
        return Err(no_defaults());
    }
    let name = &request.target.namespace;
    let namespace = context.around.namespace(name);
    let namespace = namespace.ok_or_else(|| {
        let message = format!("namespace {name:?} is unknown");
        BackupSkip::new(BackupSkipReason::Unknown, message)
    })?;
    defaults.for_database(object, &namespace).ok_or_else(no_defaults)
}

fn propose(
    request: &Request,
    object: &Object,
    dialect: &'static Dialect,
    selected: &CompiledDefaults,
    context: &InjectionContext<'_>,
) -> Result<Proposal, BackupSkip> {
    let schema = context.schema.ok_or_else(|| {
        let message = format!("the CRD schema of {} is unavailable", dialect.kind);
        BackupSkip::new(BackupSkipReason::Unknown, message)
    })?;
    let ctx = DialectContext::new(request, object, dialect, selected, schema, context.around);
    if let Some(skip) = skip::defer_reason(object, ctx.namespace, ctx.name, dialect, context) {
        return Err(skip);
    }
    let proposal = (dialect.propose)(&ctx)?;
    match schema_violations(schema, &proposal.additions).first() {
        Some(violation) => Err(BackupSkip::new(BackupSkipReason::Impossible, violation.clone())),
        None => Ok(proposal),
    }
}

/// Lists the parts of `additions` that the API server would prune or reject.
fn schema_violations(schema: &Schema, additions: &Additions) -> Vec<String> {
    let each = additions.iter();
    each.flat_map(|(path, value)| schema.violations(path, value)).collect()
}

fn resolve_proposal(
    request: &Request,
    object: &Object,
    selected: &CompiledDefaults,
    proposal: Proposal,
) -> Injection {
    let adds = !proposal.additions.is_empty() && request.operation == Operation::Update;
    if adds && proposal.is_permanent && updates_older_database(request, selected) {
        let message = "a database of this kind that is older than its BackupDefaults gets backups only from `firebreak plan --backup`";
        return Injection::skipped(BackupSkip::new(BackupSkipReason::Update, message), Vec::new());
    }
    if adds && proposal.restarts && !selected.spec.allow_restart {
        let message = "adding backups would restart the database, and allowRestart is not true";
        let is_owed = !updates_older_database(request, selected);
        let warnings = Vec::from_iter(is_owed.then(|| {
            format!("the database has no backups: {message}; see `firebreak plan --backup`")
        }));
        return Injection::skipped(BackupSkip::new(BackupSkipReason::Update, message), warnings);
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
    let mut record = Record::extended(Record::of(object), selected, &additions, object.value());
    record.set_stamp(&stamp::of(request.old_object.as_ref().unwrap_or(object)));
    // The user applies an offer, which has no old object, and then owns its values.
    let is_offer = is_update && request.old_object.is_none();
    let record = if is_offer { record.without_values() } else { record };
    let annotation = record.to_annotation();
    let defaults = Some(selected.name.clone());
    // On creation, an annotation of this name in another format belongs to the user.
    if before.is_none() {
        additions.add(&["metadata", "annotations", ANNOTATION], annotation);
        return patch_injection(additions, object, proposal.warnings, defaults);
    }
    let mut injection = patch_injection(additions, object, proposal.warnings, defaults);
    if (is_update || Record::of(object).is_some()) && injection.left.is_none() {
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
            let message = format!("{}: parent field is not a map", error.0);
            Injection::skipped(BackupSkip::new(BackupSkipReason::Unreadable, message), warnings)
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
    let bypass = skip::bypass_reason(&request, object, dialect, context);
    if let Some(skip) = bypass.or_else(|| skip::opt_out_reason(object)) {
        return Err(skip);
    }
    let selected = select_defaults(&request, object, defaults, context)?;
    let empty = Schema::new(Value::Null);
    let schema = context.schema.unwrap_or(&empty);
    let ctx = DialectContext::new(&request, object, dialect, selected, schema, context.around);
    if let Some(skip) = skip::defer_reason(object, ctx.namespace, ctx.name, dialect, context) {
        return Err(skip);
    }
    let companions = (dialect.companions)(&ctx)?;
    let defaults = (!companions.objects.is_empty()).then(|| selected.name.clone());
    Ok(Companions { defaults, ..companions })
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

    const CONTEXT: InjectionContext<'static> =
        InjectionContext { schema: None, around: &EmptyCluster, operators: &[] };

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
        assert_eq!(schema_violations(&schema, &additions), ["spec: not in the CRD schema"]);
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
            ("pxc.percona.com/v1", "PerconaXtraDBCluster", json!({}), None),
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

    /// A cluster with verified storage, whose Secrets have these keys.
    struct WithKeys(&'static [&'static str]);

    impl ClusterLookup for WithKeys {
        fn namespace(&self, name: &str) -> Option<Object> {
            EmptyCluster.namespace(name)
        }

        fn objects(&self, _: &str, _: &str, _: &str) -> Option<Vec<Object>> {
            Some(Vec::new())
        }

        fn secret(&self, _: &str, _: &str) -> SecretState {
            SecretState::Present(self.0.iter().map(|key| (*key).to_owned()).collect())
        }

        fn is_reachable(&self, _: &str) -> bool {
            true
        }
    }

    #[test]
    fn private_ca_is_passed_to_the_operator_and_must_be_in_the_secret() {
        const KEYS: &[&str] = &["ca.crt", "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "s3.conf"];
        let s3 =
            json!({"bucket": "b", "region": "r", "credentialsSecret": "keys", "caKey": "ca.crt"});
        let defaults = object(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND, "metadata": {"name": "default"},
            "spec": {"appliesTo": {"databases": ["*"]}, "storage": {"name": "store", "s3": s3},
                "images": {"PerconaXtraDBCluster": {"*": "x"}},
                "overrides": {"Cluster": {"barmanObjectStore": {}}},
                "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]}
        }));
        let defaults = Defaults::compile([&defaults]).unwrap();
        let schema = Schema::assumed();
        for (version, kind, field) in [
            ("pxc.percona.com/v1", "PerconaXtraDBCluster", "caBundle"),
            ("postgresql.cnpg.io/v1", "Cluster", "endpointCA"),
            ("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", "conf.d/ca.crt"),
            ("k8s.mariadb.com/v1alpha1", "MariaDB", "caSecretKeyRef"),
        ] {
            let database = object(json!({"apiVersion": version, "kind": kind,
                "metadata": {"name": "db1", "namespace": "shop"},
                "spec": {"crVersion": "1.19.0",
                    "pxc": {"size": 3, "image": "percona/percona-xtradb-cluster:8.4.7-7.1"}}}));
            for (keys, expected) in [(KEYS, field), (&KEYS[1..], "has no key ca.crt")] {
                let around = &WithKeys(keys);
                let context = InjectionContext { schema: Some(&schema), around, operators: &[] };
                let offered = offer(&database, &defaults, &context);
                let added = format!("{offered:?} {:?}", companions(&database, &defaults, &context));
                assert!(added.contains(expected), "{kind}: {added}");
            }
        }
    }
}
