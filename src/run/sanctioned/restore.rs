//! Static validation of restore drills.

use std::sync::LazyLock;

use std::collections::BTreeSet;

use super::probes;
use crate::api::experiment::probe::ProbeSpec;
use crate::api::experiment::restore::RestoreMethod;
use crate::api::experiment::restore::RestoreSpec;
use crate::api::experiment::sanctioned::{
    BackupSpec, PreflightSpec, SafetySpec, SanctionedExperimentSpec,
};
use crate::base::object::{Field, Object, Unreadable};
use crate::recover::checks::SCRATCH_HOST;
use crate::recover::job;

/// What `job` has to be for a database that no operator's drill restores.
static JOB_EXPECTED: LazyLock<String> = LazyLock::new(|| {
    let mut kinds: Vec<&str> =
        RestoreMethod::of_operators().into_iter().map(|method| method.kinds()[0].2).collect();
    let last = kinds.pop().unwrap_or_default();
    format!("the spec of a Job, because spec.database is no {} or {last}", kinds.join(", "))
});

/// Stands in for the address of the scratch pod.
const ANY_HOST: &str = "scratch";

/// Returns the validation errors of a drill, including those of its probes.
pub(super) fn validate(
    object: &Object,
    spec: &SanctionedExperimentSpec,
    restore: &RestoreSpec,
) -> Vec<Unreadable> {
    let root = object.spec();
    let namespace = &object.reference().namespace;
    let field = root.get("native").get("restore");
    let mut aimed = spec.clone();
    aimed.recovery.probes = restore.aim(&spec.recovery.probes, ANY_HOST);
    let mut errors = probes::validate(&root, &aimed, namespace);
    errors.extend(validate_experiment(&root, spec, namespace));
    errors.extend(validate_restore(&field, spec, restore));
    errors.extend(validate_assertions(&field.get("assertions"), restore));
    let list = root.get("recovery").get("probes").items();
    let probes = list.iter().flatten().zip(&spec.recovery.probes);
    errors.extend(probes.filter_map(|(field, probe)| validate_host(field, probe)));
    if restore.job.is_some() {
        errors.extend(job::validate(&field.get("job")));
    }
    if !restore.queries().is_empty() {
        let login = restore.login(ANY_HOST);
        let database = spec.database.as_ref();
        errors.extend(probes::validate_sql(&field.get("sql"), &login, database, namespace));
    }
    errors
}

/// Returns an error for each row whose condition holds.
fn errors<const N: usize>(rows: [(Field<'_>, bool, &str); N]) -> Vec<Unreadable> {
    let invalid = rows.into_iter().filter(|(_, is_invalid, _)| *is_invalid);
    let errors = invalid.map(|(field, _, expected)| field.unreadable(expected));
    errors.collect()
}

fn validate_experiment(
    root: &Field<'_>,
    spec: &SanctionedExperimentSpec,
    namespace: &str,
) -> Vec<Unreadable> {
    let own = spec.subject().and_then(|it| it.namespace.as_deref());
    let unused = "nothing, because a restore drill injects no fault";
    errors([
        (
            root.get("workload"),
            spec.workload.is_some(),
            "spec.database instead, because only databases have backups",
        ),
        (
            root.get("database").get("namespace"),
            own.is_some_and(|it| it != namespace && !namespace.is_empty()),
            "the experiment's own namespace, in which a restore drill reads the backup",
        ),
        (root.get("preflight"), spec.preflight != PreflightSpec::default(), unused),
        (root.get("backup"), spec.backup != BackupSpec::default(), unused),
        (root.get("safety"), spec.safety != SafetySpec::default(), unused),
    ])
}

fn validate_restore(
    field: &Field<'_>,
    spec: &SanctionedExperimentSpec,
    restore: &RestoreSpec,
) -> Vec<Unreadable> {
    let has_method = spec.database.iter().all(|it| restore.method(it).is_some());
    let has_checks = !restore.queries().is_empty() || !spec.recovery.probes.is_empty();
    let has_target_time = restore.point_in_time.is_some() || restore.ago.is_some();
    let job = restore.job.as_ref();
    let rto = restore.rto.map(|it| it.0).unwrap_or_default();
    errors([
        (field.get("job"), !has_method, JOB_EXPECTED.as_str()),
        (
            field.get("job").get("template").get("spec").get("containers"),
            has_checks && job.is_some_and(|it| !job::has_server(it)),
            "a container with a readinessProbe: the server that the queries and probes check",
        ),
        (
            field.get("ago"),
            restore.point_in_time.is_some() && restore.ago.is_some(),
            "at most one of pointInTime and ago",
        ),
        (
            field.get("timeout"),
            restore.time_allowed().is_zero() || restore.time_allowed() < rto,
            "a positive duration no shorter than rto",
        ),
        (
            field.get("dataTimeQuery"),
            restore.rpo.is_some() && restore.data_time_query.is_none() && has_target_time,
            "a query, because nothing else shows whether this drill meets rpo",
        ),
        (
            field.get("storageClass"),
            job.is_some() && restore.storage_class.is_some(),
            "nothing, because a Job declares its own volumes",
        ),
        (
            field.get("sql").get("host"),
            restore.sql.as_ref().is_some_and(|it| !it.host.is_empty()),
            "no host, because the queries run on the scratch instance",
        ),
    ])
}

fn validate_assertions(list: &Field<'_>, restore: &RestoreSpec) -> Vec<Unreadable> {
    let mut names = BTreeSet::new();
    let fields = list.items().unwrap_or_default();
    let all = fields.iter().zip(&restore.assertions).flat_map(|(field, it)| {
        let mut all = errors([
            (field.get("query"), it.query.trim().is_empty(), "a query"),
            (
                field.get("max"),
                it.min.zip(it.max).is_some_and(|(min, max)| max < min),
                "a number no less than min",
            ),
        ]);
        all.extend(probes::validate_name(field, &it.name, &mut names));
        all
    });
    all.collect()
}

/// Rejects a probe of another host, which could pass on the source or write to it.
fn validate_host(field: &Field<'_>, probe: &ProbeSpec) -> Option<Unreadable> {
    let is_scratch = |url: &str| {
        let rest = url.split_once("://").and_then(|it| it.1.strip_prefix(SCRATCH_HOST));
        rest.is_some_and(|it| it.is_empty() || it.starts_with([':', '/']))
    };
    let placeholder = format!("the host {SCRATCH_HOST}, which stands for the scratch instance");
    errors([
        (
            field.get("sql").get("host"),
            probe.sql.as_ref().is_some_and(|it| !it.host.is_empty()),
            "no host, because the probe checks the scratch instance",
        ),
        (
            field.get("tcp").get("host"),
            probe.tcp.as_ref().is_some_and(|it| it.host != SCRATCH_HOST),
            &placeholder,
        ),
        (
            field.get("http").get("url"),
            probe.http.as_ref().is_some_and(|it| !is_scratch(&it.url)),
            &placeholder,
        ),
    ])
    .pop()
}
