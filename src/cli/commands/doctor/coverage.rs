//! Checks the policies, and the databases that they protect.

use std::collections::BTreeSet;

use super::observation::Observation;
use super::report::{Check, Finding, Status, counted};
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::{Advice, advice, command};
use crate::base::gitops;
use crate::base::request::User;
use crate::chaos::{Permission, is_granted_on};
use crate::cluster::k8s::watch;
use crate::guard::policy::{Enforcement, Policy, PolicySet};
use crate::model::assessment::{Assessment, Health, ProblemKind, Thresholds};
use crate::model::inventory::{
    Database, Group, Inventory, PodId, ROLE_LABEL, SoleWriter, Writer, families,
};

pub(super) const VIEWER: &str = "list what the ClusterRole firebreak-viewer allows";

fn limit_databases() -> Advice {
    advice!["apply the policies that ", command!("firebreak init policy"), " drafts"]
}

pub(super) fn check(observed: &Observation, inventory: &Inventory) -> Vec<Finding> {
    let mut findings: Vec<Finding> = emergency_stops(observed).collect();
    let set = watch::policies(&observed.cluster);
    let errors: Vec<String> = observed.list_errors().map(str::to_owned).collect();
    if let Some((first, others)) = errors.split_first() {
        let message = "the cluster could be read only in part, so what is protected is unknown";
        findings.push(Check::Cluster.not_verified(message, first, VIEWER).details(others.to_vec()));
    }
    match observed.cluster.list_error(GROUP, POLICY) {
        Some(error) => findings.push(Check::Policies.not_verified(
            "the policies could not be listed",
            error,
            VIEWER,
        )),
        None => findings.extend(invalid_policies(&set)),
    }
    if !errors.is_empty() {
        return findings;
    }
    findings.extend(set.policies().iter().map(|it| policy(it, observed, inventory)));
    findings.extend(only_reported(&set, inventory));
    findings.push(teams(&set, inventory));
    let before = findings.len();
    for (_, group) in inventory.groups() {
        let found = group.database.as_deref().filter(|_| !group.is_scratch);
        findings.extend(found.map(|it| database(group, it, &set, inventory)));
        findings
            .extend(Assessment::of_data(inventory, group, observed.now).and_then(broken_backups));
    }
    if findings.len() == before {
        let none = Check::Databases.finding(Status::Note, "no database was found");
        findings.push(none.fix("if there is one, annotate it as in docs/reference/databases.md"));
        findings.extend(future_databases(&set));
    }
    findings
}

/// Warns if policies deny, but none would protect the first database.
fn future_databases(set: &PolicySet) -> Option<Finding> {
    let denying = || set.policies().iter().filter(|policy| denies(policy));
    let message = "no policy that denies has database limits, so chaos may hit the primary of a database that is added later";
    (denying().next().is_some() && !denying().any(Policy::has_database_limits))
        .then(|| Check::Databases.finding(Status::Warning, message).fix(limit_databases()))
}

/// Says how much is covered only by policies that deny nothing.
fn only_reported(set: &PolicySet, inventory: &Inventory) -> Option<Finding> {
    let (denying, lenient): (Vec<&Policy>, Vec<_>) =
        set.policies().iter().partition(|policy| denies(policy));
    let covers = |policies: &[&Policy], group: &Group| {
        policies.iter().any(|policy| policy.protects.covers(group, &[], inventory))
    };
    let groups = inventory.groups().map(|(_, group)| group).filter(|group| !group.is_scratch);
    let open = groups.filter(|group| covers(&lenient, group) && !covers(&denying, group));
    let (databases, workloads): (Vec<_>, Vec<_>) = open.partition(|group| group.database.is_some());
    let status = if databases.is_empty() && workloads.is_empty() && !denying.is_empty() {
        Status::Note
    } else {
        Status::Warning
    };
    let extent = match (denying.len(), lenient.len()) {
        (_, 0) => return None,
        (0, _) => "no policy denies chaos".to_owned(),
        (_, count) => format!("{count} of {} policies deny nothing", set.policies().len()),
    };
    let message = format!(
        "{extent}: violations on {} and {} are only reported",
        counted(databases.len(), "database"),
        counted(workloads.len(), "other workload")
    );
    let names = lenient.iter().map(|policy| format!("{} ({:?})", policy.name, policy.enforcement));
    let fix = super::protection::enforce(set);
    Some(Check::Policies.finding(status, message).details(names).fix(fix))
}

fn emergency_stops(observed: &Observation) -> impl Iterator<Item = Finding> {
    observed.cluster.all(GROUP, "EmergencyStop").map(|stop| {
        let name = &stop.reference().name;
        Check::Cluster
            .finding(Status::Warning, format!("EmergencyStop {name} denies chaos in its scope"))
            .fix(advice![
                "when the incident is over, run ",
                command!("firebreak resume --stop {}", name)
            ])
    })
}

/// Returns the GitOps controllers that run here and may delete pods in every namespace.
fn powerful_controllers(inventory: &Inventory) -> BTreeSet<String> {
    let anywhere = Permission::delete_pods(None);
    inventory
        .pods()
        .map(|(_, pod)| User::service_account(&pod.namespace, &pod.service_account))
        .filter(|user| gitops::is_controller(&user.name))
        .filter(|user| {
            is_granted_on(user, &anywhere, None, inventory.referenced_objects()) != Some(false)
        })
        .map(|user| user.name)
        .collect()
}

fn teams(set: &PolicySet, inventory: &Inventory) -> Finding {
    if set.isolates_teams() {
        let controllers = powerful_controllers(inventory);
        if !controllers.is_empty() && !set.requires_consent() {
            let message = "isolation goes by the author's permissions, and whoever commits to Git has those of a GitOps controller";
            return Check::Teams.finding(Status::Warning, message).details(controllers).fix(
                "set `spec.teams.requireConsent: true` in the policy that isolates teams, after trusting the namespaces that hold experiments for others; see docs/guides/teams.md",
            );
        }
        let except =
            "Chaos Mesh's objects are left to its own authorization webhook, which was not checked";
        return Check::Teams
            .finding(Status::Ok, "a policy isolates teams")
            .details([except.to_owned()]);
    }
    let message =
        "teams are not isolated: objects in one namespace can affect databases in another";
    Check::Teams
        .finding(Status::Note, message)
        .fix("set `spec.teams.isolate: true` in a policy with `enforcement: Deny`, after trusting the namespaces of backup CronJobs; see docs/guides/teams.md")
}

fn denies(policy: &Policy) -> bool {
    policy.enforcement == Enforcement::Deny
}

fn invalid_policies(set: &PolicySet) -> Option<Finding> {
    if set.broken().is_empty() {
        return None;
    }

    let invalid =
        Check::Policies.finding(Status::Problem, "a policy is invalid, so all chaos is denied");
    let problems = set.broken().iter().map(ToString::to_string);
    Some(invalid.details(problems).fix("correct or delete the policy"))
}

fn policy(policy: &Policy, observed: &Observation, inventory: &Inventory) -> Finding {
    let groups = inventory.groups().map(|(_, group)| group);
    let covered = groups.filter(|it| policy.protects.covers(it, &[], inventory));
    let (databases, workloads): (Vec<_>, Vec<_>) = covered.partition(|it| it.database.is_some());
    let mut stored = observed.cluster.all(GROUP, POLICY);
    let is_built_in = stored.all(|object| object.reference().name != policy.name);
    let origin = if is_built_in { "built in, " } else { "" };
    let title = format!("{} ({origin}{:?})", policy.name, policy.enforcement);
    if databases.is_empty() && workloads.is_empty() {
        let idle = Check::Policies
            .finding(Status::Note, format!("{title} protects nothing that runs now"));
        return idle.fix("if it should, check its spec.protects");
    }
    let message = format!(
        "{title} {} {} and {}{}",
        if denies(policy) { "protects" } else { "only reports on" },
        counted(databases.len(), "database"),
        counted(workloads.len(), "other workload"),
        if policy.is_conditional() { "; chaos only where its match conditions hold" } else { "" },
    );
    let names = databases.iter().chain(&workloads).map(ToString::to_string);
    let status = if denies(policy) { Status::Ok } else { Status::Note };
    Check::Policies.finding(status, message).details(names)
}

fn database(group: &Group, database: &Database, set: &PolicySet, inventory: &Inventory) -> Finding {
    let health = Health::of(inventory, group);
    let healthy = health.map_or(0, Health::count_up);
    let message = format!(
        "{group} ({}): {healthy} of {} members healthy, {}",
        database.engine,
        group.size,
        describe_primary(database, inventory)
    );
    let protecting =
        set.policies().iter().filter(|it| denies(it) && it.protects.covers(group, &[], inventory));
    let protecting: Vec<&Policy> = protecting.collect();
    let names = protecting.iter().map(|policy| policy.name.as_str()).collect::<Vec<_>>().join(", ");
    let mut finding = Check::Databases.finding(Status::Ok, message);
    let mut fixes = Vec::new();
    if protecting.is_empty() && has_database_limits(group, set, inventory) {
        // The check of the policies warns of this once, with the fix.
        finding.status = Status::Note;
        finding.details.push("its policies are not enforced".to_owned());
    } else if protecting.is_empty() {
        finding.details.push("no policy with `enforcement: Deny` protects it".to_owned());
        fixes.push(advice![limit_databases(), ", or widen spec.protects of a policy"]);
    } else if protecting.iter().any(|policy| policy.limits_databases()) {
        finding.details.push(format!("protected by {names}"));
    } else {
        finding.details.push(format!(
            "no database limit covers it: {names} would let chaos hit its primary and its quorum"
        ));
        fixes.push(limit_databases());
    }
    finding.details.extend(database.warning.clone());
    finding.details.extend(health.and_then(Health::replica_remark));
    if let Some(doubt) = &database.doubt {
        finding.details.push(format!("its state may be read incorrectly: {doubt}"));
        let has_operator = families().any(|it| group.api_group == it.group);
        let fix = if has_operator {
            "upgrade firebreak"
        } else {
            "annotate it as in docs/reference/databases.md"
        };
        fixes.push(fix.into());
    } else if matches!(database.writer, Writer::Unknown { .. }) && !database.paused {
        finding.details.push("every member is protected as if it were the primary".to_owned());
        fixes.push(advice!["if no failover is in progress, ", how_to_find_primary(group)]);
    }
    if let Some((detail, fix)) = trouble(group, database, health) {
        finding.details.extend(detail);
        fixes.push(fix);
    }
    if !fixes.is_empty() {
        finding.status = Status::Warning;
        finding.fix = Some(fixes.into_iter().fold(Advice::default(), Advice::and));
    }
    finding
}

/// Returns why a database does not run as it should, if its count of members does not show that, and what to do.
fn trouble(
    group: &Group,
    database: &Database,
    health: Option<Health<'_>>,
) -> Option<(Option<String>, Advice)> {
    let ailing = health.filter(|health| health.needs_attention());
    let is_down = health.map_or(0, Health::count_up) == 0;
    let (detail, fix) = if let Some(reason) = ailing.and_then(Health::complaint) {
        (format!("it is unhealthy: {reason}"), "repair it before any experiment")
    } else if is_down && (database.paused || group.size == 0) {
        (
            "it is stopped, and serves no client".to_owned(),
            "if it should run, resume it or scale it up",
        )
    } else if database.paused {
        (
            "it is paused, so its operator does not repair it or fail over".to_owned(),
            "when the work on it is done, resume it",
        )
    } else {
        let fix = advice![
            "see which members are down: ",
            command!("firebreak databases {}/{}", group.namespace, group.name)
        ];
        return ailing.map(|_| (None, fix));
    };
    Some((Some(detail), fix.into()))
}

fn has_database_limits(group: &Group, set: &PolicySet, inventory: &Inventory) -> bool {
    set.policies()
        .iter()
        .any(|policy| policy.limits_databases() && policy.protects.covers(group, &[], inventory))
}

/// Reports backups that were set up and do not work. To have none may be a choice, so that is only a note.
fn broken_backups(database: Assessment<'_>) -> Option<Finding> {
    let problems = database.problems(Thresholds::DEFAULT).into_iter();
    let worst = problems
        .filter(|problem| !problem.is_unknown())
        .min_by_key(|problem| problem.kind() == ProblemKind::Missing)?;
    let status = if worst.kind() == ProblemKind::Missing { Status::Note } else { Status::Warning };
    let Group { namespace, name, .. } = database.group;
    let finding = Check::Databases.finding(status, database.describe(&worst));
    Some(finding.fix(advice!["see ", command!("firebreak risks {}/{}", namespace, name)]))
}

fn how_to_find_primary(group: &Group) -> Advice {
    if families().any(|family| group.api_group == family.group) {
        advice![
            "see why its operator reports no primary: ",
            command!("firebreak databases {}/{}", group.namespace, group.name)
        ]
    } else {
        format!(
            "annotate its workload with {ROLE_LABEL}=KEY=VALUE, a label that only the primary has"
        )
        .into()
    }
}

fn describe_primary(database: &Database, inventory: &Inventory) -> String {
    let name = |pod: &PodId| inventory.pod(*pod).name.as_str();
    match &database.writer {
        Writer::Any { .. } if database.replication.sole_writer == Some(SoleWriter::Unmarked) => {
            "primary not marked, so only its quorum is protected".to_owned()
        }
        Writer::Known(pods) if pods.is_empty() => "no primary".to_owned(),
        Writer::Known(pods) => {
            format!("primary {}", pods.iter().map(name).collect::<Vec<_>>().join(" and "))
        }
        Writer::Any { .. } => "any member may take writes".to_owned(),
        Writer::Unknown { .. } => "primary unknown".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::observation::{pod, policy};
    use super::*;

    /// Returns a StatefulSet of two PostgreSQL pods with these values of the label `role`.
    fn postgres(roles: [&str; 2]) -> Vec<Value> {
        let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"namespace": "shop", "name": "pg", "annotations": {ROLE_LABEL: "role=primary", "firebreak.dev/database": "postgresql"}},
            "spec": {"replicas": 2}});
        let pods = roles.iter().enumerate().map(|(index, role)| {
            let mut pod = pod("shop", &format!("pg-{index}"), "postgres:17");
            pod["metadata"]["labels"] = json!({"role": role});
            pod["metadata"]["ownerReferences"] =
                json!([{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]);
            pod
        });
        pods.chain([set]).collect()
    }

    /// Returns a cluster in which policies with this spec replace both built-in ones.
    fn replacing_built_in(mut objects: Vec<Value>, spec: &Value) -> Observation {
        let mut system = policy(spec);
        system["metadata"]["name"] = json!("baseline-system");
        objects.extend([policy(spec), system]);
        Observation::with(objects)
    }

    #[test]
    fn database_that_is_stopped_is_not_ok() {
        let hibernated = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": {"instances": 3},
            "metadata": {"namespace": "shop", "name": "pg", "annotations": {"cnpg.io/hibernation": "on"}}});
        let mut scaled_down = postgres(["primary", "replica"]).pop().unwrap();
        scaled_down["spec"]["replicas"] = 0.into();
        for database in [hibernated, scaled_down] {
            let observed =
                Observation::with([database, policy(&json!({"limits": {"database": {}}}))]);
            observed.assert_finds(Check::Databases, Status::Warning, "serves no client");
        }
    }

    #[test]
    fn team_isolation_is_reported() {
        for (isolate, status) in [(true, Status::Ok), (false, Status::Note)] {
            let observed = replacing_built_in(Vec::new(), &json!({"teams": {"isolate": isolate}}));
            observed.assert_finds(Check::Teams, status, "isolate");
        }
    }

    #[test]
    fn built_in_invalid_and_lenient_policies_are_found() {
        let plain = Observation::with([pod("shop", "web", "web")]);
        plain.assert_finds(Check::Policies, Status::Ok, "baseline (built in, Deny) protects");
        let invalid = Observation::with([policy(&json!({"unknown": 1}))]);
        invalid.assert_finds(Check::Policies, Status::Problem, "is invalid");
        let lenient = replacing_built_in(Vec::new(), &json!({"enforcement": "Audit"}));
        lenient.assert_finds(Check::Policies, Status::Warning, "no policy denies");
    }

    #[test]
    fn database_is_shown_with_its_primary_and_policies() {
        let with = |roles, spec| replacing_built_in(postgres(roles), &spec);
        let unlimited = with(["replica", "primary"], json!({}));
        unlimited.assert_finds(Check::Databases, Status::Warning, "no database limit covers it");
        let without_database = replacing_built_in(Vec::new(), &json!({}));
        without_database.assert_finds(Check::Databases, Status::Warning, "that is added later");
        let protected = with(["replica", "primary"], json!({"limits": {"database": {}}}));
        protected.assert_finds(
            Check::Databases,
            Status::Ok,
            "2 of 2 members healthy, primary pg-1",
        );
        protected.assert_finds(
            Check::Policies,
            Status::Ok,
            "baseline (Deny) protects 1 database and 0",
        );
        let elsewhere = with(
            ["replica", "primary"],
            json!({"protects": {"pods": {"matchLabels": {"a": "b"}}}}),
        );
        elsewhere.assert_finds(Check::Databases, Status::Warning, "no policy");
        elsewhere.assert_finds(Check::Policies, Status::Note, "protects nothing");
        with(["", ""], json!({})).assert_finds(
            Check::Databases,
            Status::Warning,
            "primary unknown",
        );
    }

    #[test]
    fn database_that_lacks_a_member_is_not_ok() {
        let objects = postgres(["replica", "primary"]).into_iter().skip(1);
        let limited = policy(&json!({"limits": {"database": {}}}));
        let observed = Observation::with(objects.chain([limited]));
        observed.assert_finds(Check::Databases, Status::Warning, "1 of 2 members healthy");
    }

    #[test]
    fn policy_with_match_conditions_is_marked() {
        let spec = json!({"matchConditions": [{"name": "always", "expression": "true"}]});
        let observed = Observation::with([policy(&spec), pod("shop", "web", "web")]);
        observed.assert_finds(Check::Policies, Status::Ok, "where its match conditions hold");
    }

    #[test]
    fn forbidden_lists_are_not_taken_for_empty_ones() {
        let mut observed = Observation::with([]);
        observed.cluster.set_list_error(GROUP, POLICY, Some("forbidden".to_owned()));
        let findings = check(&observed, &observed.cluster.inventory());
        let statuses: Vec<Status> = findings.iter().map(|it| it.status).collect();
        assert_eq!(statuses, [Status::NotVerified; 2]);
    }
}
