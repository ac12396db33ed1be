//! Checks a database of which manifests show only the declaration.

use super::finding::{Finding, Findings};
use super::{Limits, Reason, Severity, acceptance, backups, volumes};
use crate::base::advice::Advice;
use crate::model::assessment::{Plan, is_cache, needs_backup, plan_of_tools};
use crate::model::inventory::{ACCEPT_RISK, Declared, GroupId, Inventory};

/// Returns the findings of a declared database. Their `group` has no meaning.
pub(crate) fn assess_declared(
    declared: &Declared,
    inventory: &Inventory,
    limits: Limits,
) -> Vec<Finding> {
    let mut findings = Findings::new(GroupId::default());
    let Declared { group, engine, source, .. } = declared;
    let is_volatile = declared.has_volume.value == Some(false);
    check_size(declared, &mut findings);
    if is_volatile {
        let field = declared.has_volume.field.as_deref().unwrap_or_default();
        volumes::report_ephemeral(
            engine,
            format!("without `{field}`, {source} gives it no volume"),
            &mut findings,
        );
    }
    // A server without a volume starts again with whatever password its Secret has.
    if let Some(field) = declared.regenerated_password.as_ref().filter(|_| !is_volatile) {
        findings
            .add(Reason::SyncReplacesPassword, format!("Argo CD renders {source} without `lookup`, so each render generates another password, and the server keeps the first"))
            .fix(Advice::from("copy the passwords that the server accepts into a Secret of another name, with the keys of the chart's").then(format!("name that in `{field}`")));
    }
    if is_volatile && is_cache(engine) {
        findings.lower(Reason::NodeLossTakesAllMembers, Severity::Low);
    } else if declared.has_backups.value != Some(true) && needs_backup(engine) {
        check_backups(declared, inventory, limits, &mut findings);
    } else if declared.has_schedule.value == Some(false) {
        let field = declared.has_schedule.field.as_deref().unwrap_or_default();
        findings
            .add(
                Reason::BackupStale,
                format!("`{field}` is empty, so {source} schedules no backup"),
            )
            .fix(format!("add a schedule to `{field}`"));
    }
    backups::check_secrets(group, inventory, &mut findings);
    if declared.size.value.is_none()
        && let Some(finding) = findings.by_reason.get_mut(&Reason::BackupUnknown)
    {
        finding.accepted_with = Some(Reason::DatabaseNotAssessed);
    }
    let annotations = group.annotations.iter();
    let own = annotations.filter_map(|(key, value)| {
        Some((key.strip_prefix(ACCEPT_RISK)?.to_owned(), value.to_owned()))
    });
    acceptance::accept(&mut findings, &own.collect(), group, inventory, limits.now);
    findings.by_reason.into_values().collect()
}

fn check_size(declared: &Declared, findings: &mut Findings) {
    let Declared { engine, source, .. } = declared;
    let field = declared
        .size
        .field
        .as_ref()
        .map_or("their number".to_owned(), |field| format!("`{field}`"));
    match declared.size.value {
        None => findings
            .add(Reason::DatabaseNotAssessed, format!("{source} installs {engine}, with a number of members that the manifests do not show"))
            .fix("assess it in a cluster or a snapshot, or render it into the manifests; to keep it out of the gate, accept this risk"),
        Some(1) => {
            findings
                .add(Reason::NodeLossTakesAllMembers, format!("{source} installs {engine} with one member"))
                .fix("add members that replicate, as the manual of its chart or operator says, or accept this risk");
            findings.lower(Reason::NodeLossTakesAllMembers, Severity::Medium);
        }
        Some(2) if declared.needs_majority => findings
            .add(Reason::NodeLossTakesQuorum, format!("{source} installs {engine} with 2 members, and a majority needs both"))
            .fix(Advice::from("make sure that a third node can take a member").then(format!("raise {field} to 3"))),
        Some(_) => {}
    }
}

fn check_backups(
    declared: &Declared,
    inventory: &Inventory,
    limits: Limits,
    findings: &mut Findings,
) {
    let Declared { group, source, has_backups, .. } = declared;
    if let Some(Plan::OfTool(planned)) = plan_of_tools(inventory, group) {
        return backups::report_planned(group, planned, limits, findings);
    }
    match &has_backups.field {
        Some(field) if declared.owns_backups && has_backups.value == Some(false) => findings
            .add(
                Reason::NoBackup,
                format!(
                    "without `{field}`, {source} takes no backups, not counting BackupDefaults"
                ),
            )
            .fix(
                Advice::from(
                    "create a bucket outside the cluster, and a Secret with its credentials",
                )
                .then(format!("set up `{field}` as the manual of its chart or operator says")),
            ),
        Some(_) | None => backups::report_unplanned(&declared.engine, findings),
    }
}
