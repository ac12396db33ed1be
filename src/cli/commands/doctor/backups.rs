//! Checks that each BackupDefaults can add backups, and has added them. It reads their status,
//! because only firebreak's own requests show what its ServiceAccount can see.

use super::observation::Observation;
use super::report::{Check, Finding, Status, counted};
use crate::api::backup_defaults::BackupDefaultsStatus;
use crate::api::experiment::restore::RestoreMethod;
use crate::api::policy::GROUP;
use crate::backup::enabling_step;
use crate::backup::{KIND, PREREQUISITES_MET};
use crate::base::advice::{Advice, advice, command};
use crate::base::calendar::format_age;
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs;
use crate::model::assessment::age_of;
use crate::model::inventory::is_twin_name;
use crate::recover::Scratch;

const OLD_COPY: std::time::Duration = std::time::Duration::from_hours(72);
/// A rehearsal rarely takes longer, and a twin has all the members of its original.
const OLD_TWIN: std::time::Duration = std::time::Duration::from_hours(6);

pub(super) fn check(observed: &Observation) -> Vec<Finding> {
    observed.cluster.all(GROUP, KIND).flat_map(check_defaults).collect()
}

/// Lists the copies of `firebreak restore` and `rehearse` that may have been forgotten. Nothing else reports them.
pub(super) fn check_copies(observed: &Observation) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (group, _, kind) in RestoreMethod::all().map(|method| method.kinds()[0]) {
        for copy in observed.cluster.all(group, kind).filter(|own| Scratch::of_copy(own).is_some())
        {
            let age = stored_runs::created(copy).and_then(|created| age_of(created, observed.now));
            let reference = copy.reference();
            let (what, limit) = if is_twin_name(&reference.name) {
                ("the twin of a rehearsal", OLD_TWIN)
            } else {
                ("a restored copy", OLD_COPY)
            };
            let Some(age) = age.filter(|age| *age > limit) else { continue };
            let message =
                format!("{reference} is {what} from {} ago, and has no backups", format_age(age));
            let fix = Advice::run(
                "if it is no longer needed, run",
                command!("firebreak restore {}/{} --discard", reference.namespace, reference.name),
            );
            findings.push(Check::Backups.finding(Status::Warning, message).fix(fix));
        }
    }
    findings
}

/// Adds the steps that the status of a BackupDefaults lists, one on each line of `message`.
fn with_prerequisites(finding: Finding, defaults: &Object, message: &str) -> Finding {
    // The status has this command without a context, so it is written again.
    let enabling = enabling_step(defaults);
    let stored = enabling.as_ref().map(Advice::for_any_reader);
    let (own, others): (Vec<&str>, Vec<&str>) =
        message.lines().partition(|line| stored.as_deref() == Some(line));

    let wait = command!(
        "kubectl wait --for=condition={} backupdefaults/{}",
        PREREQUISITES_MET,
        defaults.reference().name
    );
    let first = enabling.filter(|_| !own.is_empty()).unwrap_or_default();
    let fix = first.next(Advice::run("once all of that is done, run", wait));
    finding.details(others.into_iter().map(str::to_owned)).fix(fix)
}

fn check_defaults(defaults: &Object) -> Vec<Finding> {
    let name = format!("{KIND} {}", defaults.reference().name);
    let status: BackupDefaultsStatus = stored_runs::status(defaults);
    let condition = |kind: &str| status.conditions.iter().find(|found| found.type_ == kind);
    let current = condition(PREREQUISITES_MET)
        .filter(|found| found.observed_generation == defaults.generation());
    let warning = |message: String| Check::Backups.finding(Status::Warning, message);
    let (Some(ready), Some(prerequisites)) = (condition("Ready"), current) else {
        let unknown = warning(format!("{name} has no current status, so what it lacks is unknown"));
        return vec![
            unknown
                .fix("try again in a few seconds; if it stays, read the log of firebreak's leader"),
        ];
    };
    if ready.status != "True" {
        let invalid = warning(format!("{name} is invalid, and adds no backups"));
        return vec![invalid.details([ready.message.clone()]).fix("correct those fields")];
    }
    let mut findings = Vec::new();
    if prerequisites.status != "True" {
        let finding = warning(format!("{name} cannot add backups yet"));
        findings.push(with_prerequisites(finding, defaults, &prerequisites.message));
    }
    if !status.unprotected.is_empty() {
        let count = counted(status.unprotected.len(), "database");
        let lines = status.unprotected.iter().map(|database| {
            format!(
                "{} {}/{}: {}",
                database.kind, database.namespace, database.name, database.reason
            )
        });
        findings.push(
            warning(format!("{name} selects {count} without backups")).details(lines).fix(advice![
                "do what each line says; for any other, run the commands that ",
                command!("firebreak plan --backup --context"),
                " prints for it"
            ]),
        );
    }
    if findings.is_empty() {
        let count = counted(status.injected.unwrap_or(0) as usize, "database");
        let message = format!("{name} has configured the backups of {count}");
        let check = advice![command!("firebreak backups"), " shows whether they succeed"];
        findings.push(Check::Backups.finding(Status::Ok, message).fix(check));
    }
    findings
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn observe(generation: i64, met: &str, unprotected: &Value) -> Observation {
        let condition = |kind: &str, status: &str| {
            json!({"type": kind, "status": status, "reason": "Any", "message": "first\nsecond",
                "observedGeneration": 1, "lastTransitionTime": "2026-01-01T00:00:00Z"})
        };
        Observation::with([json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
            "metadata": {"name": "shop", "generation": generation},
            "status": {"unprotected": unprotected,
                "conditions": [condition("Ready", "True"), condition(PREREQUISITES_MET, met)]}})])
    }

    /// Returns a cluster with the copy that a restore with this ID has created.
    fn with_copy(id: &str, hours_ago: i64) -> Observation {
        let created = Observation::with([]).now - jiff::SignedDuration::from_hours(hours_ago);
        Observation::with([
            json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": {"instances": 1},
            "metadata": {"name": format!("restore-{}", &id[..12]), "namespace": "shop", "creationTimestamp": created,
                "labels": {"firebreak.dev/restore-drill": id}, "annotations": {"firebreak.dev/restored-from": "db"}}}),
        ])
    }

    #[test]
    fn copy_is_listed_after_three_days() {
        let id = "0123456789abcdef";
        assert!(check_copies(&with_copy(id, 71)).is_empty());

        let old = with_copy(id, 73);
        old.assert_finds(Check::Backups, Status::Warning, "is a restored copy");
        old.assert_finds(Check::Backups, Status::Warning, "shop/restore-0123456789ab --discard");
    }

    #[test]
    fn twin_is_listed_after_six_hours() {
        let id = "twin0123456789ab";
        assert!(check_copies(&with_copy(id, 5)).is_empty());

        let old = with_copy(id, 7);
        old.assert_finds(Check::Backups, Status::Warning, "is the twin of a rehearsal");
        old.assert_finds(Check::Backups, Status::Warning, "shop/restore-twin01234567 --discard");
    }

    #[test]
    fn defaults_are_ok_only_if_nothing_is_missing_and_no_database_waits() {
        let none = json!([]);
        let one = json!([{"kind": "Cluster", "namespace": "shop", "name": "db", "reason": "late"}]);
        observe(1, "True", &none).assert_finds(Check::Backups, Status::Ok, "0 databases");
        for (observed, text) in [
            (observe(2, "True", &none), "no current status"),
            (observe(1, "False", &none), r#"["first", "second"]"#),
            (observe(1, "True", &one), "Cluster shop/db: late"),
        ] {
            observed.assert_finds(Check::Backups, Status::Warning, text);
            assert!(check(&observed).iter().all(|finding| finding.status != Status::Ok));
        }
    }
}
