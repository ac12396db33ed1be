//! Finds the installed chaos tools and database operators, and the controllers that the webhook
//! recognizes for them. Like `check`, it decides from the RBAC objects.

use std::collections::{BTreeMap, BTreeSet};

use super::coverage::VIEWER;
use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::base::request::User;
use crate::chaos::{self, ControllerTrust, Permission, Recognition};
use crate::guard::judge::controller::{operator_checks, recognize, wildcard};
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;

/// A chaos tool that has CRDs.
struct Tool {
    name: &'static str,
    group: &'static str,
    /// Resource that its controller updates; `None` if firebreak need not recognize the controller.
    resource: Option<&'static str>,
}

const TOOLS: [Tool; 5] = [
    Tool { name: "Chaos Mesh", group: "chaos-mesh.org", resource: Some("workflownodes/status") },
    Tool { name: "LitmusChaos", group: "litmuschaos.io", resource: Some("chaosengines") },
    Tool { name: "ChaosBlade", group: "chaosblade.io", resource: Some("chaosblades/status") },
    Tool { name: "Argo Workflows", group: "argoproj.io", resource: Some("workflows") },
    Tool { name: "Krkn", group: "krkn.krkn-chaos.dev", resource: None },
];

/// The ServiceAccounts of the running pods, with the means to check their permissions.
struct RunningAccounts<'a> {
    users: Vec<User>,
    inventory: &'a Inventory,
    /// Trusts only the ServiceAccounts in firebreak's settings.
    settings: ControllerTrust<'a>,
}

pub(super) fn check(observed: &Observation, inventory: &Inventory) -> Vec<Finding> {
    let mut findings: Vec<Finding> = events(observed).into_iter().collect();
    findings.extend(missing_tools(observed, inventory));
    if let Some(error) = observed.list_errors().next() {
        findings.push(Check::Tools.not_verified(
            "the controllers of tools and operators were not checked",
            error,
            VIEWER,
        ));
        return findings;
    }
    let running = inventory.pods().map(|(_, pod)| pod).filter(|it| it.phase == "Running");
    let names: BTreeSet<_> =
        running.map(|it| (it.namespace.as_str(), it.service_account.as_str())).collect();
    let accounts = RunningAccounts {
        users: names
            .into_iter()
            .map(|(namespace, name)| User::service_account(namespace, name))
            .collect(),
        inventory,
        settings: ControllerTrust {
            accounts: &observed.accounts,
            recognition: Recognition::Unrecognized,
        },
    };
    let tools = TOOLS.iter().filter(|it| observed.serves(it.group));
    let tools = tools.map(|it| accounts.check_tool(it));
    findings.extend(or_note(Check::Tools, tools.collect(), "no CRD of a chaos tool is installed"));
    let operators = DatabaseOperator::by_group().filter(|it| observed.serves(it.group));
    let operators = operators.map(|it| accounts.check_operator(it));
    findings.extend(or_note(
        Check::Operators,
        operators.collect(),
        "no CRD of a supported operator is installed",
    ));
    findings
}

/// Reports each chaos tool that an experiment needs, and that is not installed.
fn missing_tools(observed: &Observation, inventory: &Inventory) -> Vec<Finding> {
    let mut needed_by = BTreeMap::<&str, Vec<String>>::new();
    for experiment in observed.experiments.iter().flatten() {
        let api_version = experiment.value()["spec"]["template"]["apiVersion"].as_str();
        let (group, _) = api_version.unwrap_or_default().split_once('/').unwrap_or_default();
        if let Some(tool) = inventory.missing_tool(group) {
            needed_by.entry(tool).or_default().push(experiment.reference().to_string());
        }
    }
    let finding = |(tool, experiments): (&str, Vec<String>)| {
        Check::Tools
            .finding(
                Status::Warning,
                format!("{tool} is not installed, so the experiments that need it cannot run"),
            )
            .details(experiments)
            .fix(format!(
                "install {tool}, or replace their spec.template with a fault in spec.native"
            ))
    };
    needed_by.into_iter().map(finding).collect()
}

fn or_note(check: Check, mut findings: Vec<Finding>, note: &str) -> Vec<Finding> {
    if findings.is_empty() {
        findings.push(check.finding(Status::Note, note));
    }
    findings
}

/// Reports the webhook's own evidence. It is no problem in itself, because Events outlast their cause.
fn events(observed: &Observation) -> Option<Finding> {
    match &observed.unrecognized {
        Ok(messages) if messages.is_empty() => None,
        Ok(messages) => Some(
            Check::Tools
                .finding(Status::Warning, "the webhook recently failed to recognize a controller")
                .details(messages.clone())
                .fix("see docs/runbook/FirebreakControllerNotRecognized.md"),
        ),
        Err(error) => Some(Check::Tools.not_verified(
            "Events about unrecognized controllers were not read",
            error,
            "list events",
        )),
    }
}

impl RunningAccounts<'_> {
    fn is_granted(&self, user: &User, permission: &Permission) -> bool {
        chaos::is_granted(user, permission, self.inventory.referenced_objects()) == Some(true)
    }

    fn check_tool(&self, tool: &Tool) -> Finding {
        let Some(resource) = tool.resource else {
            return Check::Tools.finding(Status::Ok, format!("{} is installed", tool.name));
        };
        let is_controller = |user: &&User| {
            let namespace = own_namespace(user);
            let has = |permission: Permission| self.is_granted(user, &permission);
            // An administrator has every permission, which does not show that it is this controller.
            has(Permission::new("update", tool.group, resource, Some(namespace)))
                && (self.settings.is_tool(user)
                    || has(Permission::delete_pods(Some(namespace)))
                        && (chaos::has_tool_name(user) || !has(wildcard(namespace))))
        };
        let found: Vec<&User> = self.users.iter().filter(is_controller).collect();
        if found.is_empty() {
            return Check::Tools
                .finding(Status::Warning, format!("{} is installed, but no running pod is recognized as its controller", tool.name))
                .fix("if it runs, add its ServiceAccount to the setting accounts.tools (docs/reference/judged-requests.md#controllers)");
        }
        let describe = |user: &&User| {
            let is_cluster_wide = self.settings.is_tool(user)
                || self.is_granted(user, &Permission::delete_pods(None));
            let scope = if is_cluster_wide { "" } else { ", where it may delete pods" };
            format!("{}{scope}", user.name)
        };
        let message = format!("{} is installed, and its controller is recognized", tool.name);
        Check::Tools.finding(Status::Ok, message).details(found.iter().map(describe))
    }

    /// Checks that an operator is recognized in every namespace that has one of its databases.
    fn check_operator(&self, resource: &DatabaseOperator) -> Finding {
        let groups = self.inventory.groups().map(|(_, group)| group);
        let databases = groups.filter(|it| it.api_group == resource.group);
        let namespaces: BTreeSet<&str> = databases.map(|it| it.namespace.as_str()).collect();
        let name = format!("{}.{}", resource.plural(), resource.group);
        if namespaces.is_empty() {
            return Check::Operators
                .finding(Status::Note, format!("{name} is installed, and has no databases"));
        }
        let mut found = BTreeSet::new();
        let mut unserved = Vec::new();
        for namespace in namespaces {
            let operator = self.users.iter().find(|it| self.is_operator(it, resource, namespace));
            match operator {
                Some(user) => found.extend([user.name.clone()]),
                None => unserved.push(format!("in namespace {namespace}")),
            }
        }
        if unserved.is_empty() {
            let message = format!("the operator of {name} is recognized");
            return Check::Operators.finding(Status::Ok, message).details(found);
        }
        Check::Operators
            .finding(Status::Warning, format!("no running pod is recognized as the operator of {name}, so its rollouts may be denied"))
            .details(unserved)
            .fix("if it runs, add its ServiceAccount to the setting accounts.operators (docs/reference/judged-requests.md#controllers)")
    }

    fn is_operator(&self, user: &User, resource: &DatabaseOperator, namespace: &str) -> bool {
        if self.settings.is_operator(user) {
            return self.is_granted(
                user,
                &Permission::new("watch", resource.group, &resource.plural(), Some(namespace)),
            );
        }
        let checks = operator_checks(resource, namespace, user);
        recognize(&checks, |it| Some(self.is_granted(user, it))) == Some(Recognition::Operator)
    }
}

fn own_namespace(user: &User) -> &str {
    user.as_service_account().map_or("", |(namespace, _)| namespace)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observation::{grant, pod};
    use super::*;
    use crate::cluster::k8s::watch::ServedKind;

    /// Returns a cluster with Chaos Mesh's CRDs, a CloudNativePG database, and a pod with full access to `groups`.
    fn cluster(groups: &[&str]) -> Observation {
        let database = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
            "metadata": {"namespace": "shop", "name": "pg"}, "spec": {"instances": 1}});
        let mut member = pod("shop", "pg-1", "postgres");
        member["metadata"]["labels"] =
            json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance"});
        let objects = [database, member, pod("tools", "manager", "manager")];
        let mut observed =
            Observation::with(objects.into_iter().chain(grant("tools", "manager", groups)));
        observed.served.extend([
            ServedKind::named("chaos-mesh.org", "v1alpha1", "PodChaos", "podchaos"),
            ServedKind::named("postgresql.cnpg.io", "v1", "Cluster", "clusters"),
        ]);
        observed
    }

    #[test]
    fn controllers_are_recognized_by_their_permissions() {
        let tool = cluster(&["", "chaos-mesh.org"]);
        tool.assert_finds(Check::Tools, Status::Ok, "system:serviceaccount:tools:manager");
        tool.assert_finds(Check::Operators, Status::Warning, "in namespace shop");
        let operator = cluster(&["postgresql.cnpg.io", "chaos-mesh.org"]);
        operator.assert_finds(Check::Operators, Status::Ok, "system:serviceaccount:tools:manager");
        operator.assert_finds(Check::Tools, Status::Warning, "accounts.tools");
    }

    #[test]
    fn administrator_is_a_controller_only_by_the_settings() {
        let mut observed = cluster(&["*"]);
        observed.assert_finds(Check::Tools, Status::Warning, "Chaos Mesh");
        observed.assert_finds(Check::Operators, Status::Warning, "accounts.operators");
        observed.accounts.tools.push("system:serviceaccount:tools:*".to_owned());
        observed.accounts.operators.push("manager".to_owned());
        observed.assert_finds(Check::Tools, Status::Ok, "Chaos Mesh");
        observed.assert_finds(Check::Operators, Status::Ok, "manager");
    }

    #[test]
    fn events_of_the_webhook_are_shown() {
        let mut observed = Observation::with([]);
        observed.unrecognized = Ok(vec!["add runner".to_owned()]);
        observed.assert_finds(Check::Tools, Status::Warning, "add runner");
    }
}
