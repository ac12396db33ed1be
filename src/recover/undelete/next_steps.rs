//! The last lines of `undelete`: what is left to do until clients work again.

use super::found::WORKLOADS;
use super::plan::{HELM_RELEASE, Plan, Starter, gets_new_archive, went_with_it};
use super::{Planner, Source};
use crate::base::advice::{Advice, advice, command};
use crate::base::gitops::Deployer;
use crate::base::object::Object;
use crate::guard::deletion::helm_rollback;
use crate::model::assessment::{Start, split_ordinal};
use crate::model::inventory::{EngineFacts, Need};
use crate::operators::{DatabaseOperator, Undelete};

/// An operator's own CA goes with the database.
const NEW_AUTHORITY: &str = "If clients verify its certificate with a copy of the operator's CA, give them the present one, which may be new.";

/// A release whose `helm uninstall` was denied cannot be installed or upgraded, but its history still has its Secrets.
fn rollback_step(plan: &Plan<'_>) -> Option<Advice> {
    let Starter::Helm(release) = &plan.starter else { return None };
    let namespace = &plan.record.namespace;
    let history = command!("helm history {} --namespace {}", release, namespace);
    Some(Advice::run(
        advice![
            "If ",
            history,
            " still shows the release, roll it back in place of creating its Secrets and installing it:"
        ],
        helm_rollback(release, namespace),
    ))
}

/// Returns what is left to do once the database runs.
fn closing_steps(plan: &Plan<'_>, name: &str) -> Vec<Advice> {
    let has_backup = plan.record.backup.is_some();
    let mut steps = vec![if has_backup {
        advice![
            "Check your data, and that ",
            command!("firebreak backups {}", name),
            " shows a new backup. ",
            command!("firebreak risks {}", name),
            " names what it still lacks, such as a schedule or a pooler that works."
        ]
    } else {
        advice![
            "Check your data. No backup of it is known, and ",
            command!("firebreak risks {}", name),
            " says how to get one."
        ]
    }];

    if has_backup && plan.resource().is_some_and(gets_new_archive) {
        steps.push(advice![
            "Its backups go to a new path, so a restore reaches no time before that new backup. ",
            "The earlier backups stay where ",
            command!("firebreak backups --deleted {}", name),
            " says."
        ]);
    }
    if plan.spare > 0 {
        steps.push(advice![
            "Once you are sure, ",
            command!("firebreak backups --volumes {}", name),
            " says how to free its other volumes. It does not list those that you retain yourself."
        ]);
    }
    steps
}

impl Planner<'_> {
    /// Returns the state of the database once a plan is carried out, and the steps that are left.
    pub(crate) fn next_steps(self, plan: &Plan<'_>) -> (String, Vec<Advice>) {
        let record = plan.record;
        let name = format!("{}/{}", record.namespace, record.database);
        let mut steps = Vec::new();

        let heading = if matches!(plan.starter, Starter::Firebreak | Starter::AlreadyCreated) {
            steps.extend(self.client_step(plan));
            if plan.resource().and_then(Undelete::of_resource).is_some() {
                steps.push(NEW_AUTHORITY.into());
            }
            if let Some(resource) = plan.resource().filter(|_| plan.source == Source::Backup)
                && let Some(undelete) = Undelete::of_resource(resource)
            {
                steps.push((undelete.after_restore)(resource).into());
            }
            steps.extend(deployment_step(plan));
            format!("{} is back.", record.reference())
        } else {
            steps.extend(rollback_step(plan));
            steps.extend(supply_step(plan));
            steps.extend(plan.how_to_replace_regenerated());
            steps.extend(self.start_steps(plan));
            steps.extend(deployment_step(plan));
            steps.extend(self.client_step(plan));
            format!("The volumes of {name} are ready for it, and it does not run yet.")
        };

        for removed in record.removed.iter().filter(|removed| !went_with_it(removed, record)) {
            if let Some(object) = removed.object() {
                steps.push(Advice::from(format!(
                    "If you need {}, apply it again. It was deleted earlier, at {:.0}.",
                    object.reference(),
                    removed.time.0
                )));
            }
        }
        steps.extend(closing_steps(plan, &name));
        (heading, steps)
    }

    /// A pod reads the variables from a Secret only when it starts.
    fn client_step(self, plan: &Plan<'_>) -> Option<Advice> {
        if plan.new_logins.is_empty() {
            return None;
        }

        let names: Vec<String> = plan.new_logins.iter().map(Need::to_string).collect();
        let purpose = format!(
            "Restart the clients that read {}, and give the new password to those that have a copy of the old one.",
            names.join(" or ")
        );
        let reads_login = |workload: &Object| {
            let mut needs = Need::all_of(workload).into_iter();
            needs.any(|need| {
                need.kind == "Secret" && plan.new_logins.iter().any(|login| login.name == need.name)
            })
        };

        let workloads = WORKLOADS.iter().flat_map(|kind| self.found.all("apps", kind));
        let restarts = workloads
            .filter(|workload| {
                workload.controller().is_none()
                    && !workload.is("apps", "ReplicaSet")
                    && reads_login(workload)
            })
            .map(|workload| command!("kubectl rollout restart").object(workload.reference()));
        Some(Advice::from(purpose).with_commands(restarts))
    }

    /// Says how to keep a member that is behind, or empty, from leading.
    fn start_steps(self, plan: &Plan<'_>) -> Vec<Advice> {
        let record = plan.record;
        let resource = record.resource();
        let spec =
            resource.as_ref().map(|resource| resource.value()["spec"].clone()).unwrap_or_default();
        let step = match DatabaseOperator::of_kind(&record.kind) {
            Some(operator) => (operator.data.restart.step)(&spec),
            None if plan.has_rule => None,
            None => EngineFacts(&record.engine).start_step(),
        };
        let mut steps = Vec::new();
        match (&plan.start, step) {
            (Start::AllAfter(primary), Some(step)) => {
                let ordinal = split_ordinal(primary).map_or(0, |(_, ordinal)| ordinal);
                steps.push(step.replace("{ordinal}", &ordinal.to_string()).into());
            }
            (_, Some(step)) => steps.push(step.into()),
            (Start::Alone(_), None) => steps.push(
                "Set its replicas to 1 before it is created, and add the other members once the first is the primary.".into(),
            ),
            (_, None) => {}
        }
        if plan.has_rule && step.is_none() && matches!(plan.start, Start::Alone(_)) {
            steps.push("If the old members stored their state in ConfigMaps or Endpoints, as Patroni does, delete those that are left. They name the old primary.".into());
        }
        if plan.start == Start::ByHand && (plan.has_rule || plan.may_start_from_one_member()) {
            let cause = if plan.has_rule {
                "Some members will start empty".to_owned()
            } else {
                let system = DatabaseOperator::of_kind(&record.kind)
                    .map_or(&*record.engine, |operator| operator.name);
                format!("firebreak has no rule for which member starts first with {system}")
            };
            let primary = record
                .primary
                .as_ref()
                .map(|name| format!(", which was {name}"))
                .unwrap_or_default();
            let mut step = Advice::from(format!(
                "{cause}. Make sure that the one with the newest data leads{primary}, because the others take its data."
            ));
            if !plan.has_rule {
                let member = record.primary.as_deref().unwrap_or("MEMBER");
                let alone = self.request.command(&record.uid, command!("--primary {}", member));
                step = Advice::run(step.with(" To start from that one alone:"), alone);
            }
            steps.push(step);
        }
        steps
    }
}

fn supply_step(plan: &Plan<'_>) -> Option<Advice> {
    if plan.missing.is_empty() {
        return None;
    }

    let names: Vec<String> = plan.missing.iter().map(Need::to_string).collect();
    let unless =
        if matches!(plan.starter, Starter::Sync(_)) { ", unless Git has them" } else { "" };
    let step = format!("Create {} with the old contents{unless}.", names.join(", "));
    Some(Advice::from(step).next(plan.how_to_supply()))
}

/// Says how to give it back to whatever deploys it.
fn deployment_step(plan: &Plan<'_>) -> Option<Advice> {
    let record = plan.record;
    let resource = record.resource();
    if let Some(deployer) = resource.as_ref().and_then(Deployer::of) {
        let [_, resume] = deployer.pause_and_resume();
        let purpose = format!(
            "Make sure that it is in Git again. If you have paused {deployer}, then resume it:"
        );
        return Some(Advice::run(purpose, resume));
    }

    let is_from_helm =
        resource.as_ref().is_some_and(|resource| resource.annotation(HELM_RELEASE).is_some());
    match &plan.starter {
        Starter::Helm(release) => {
            let chart = resource.as_ref().and_then(|resource| resource.label("helm.sh/chart"));
            let chart = chart.unwrap_or("that it had");
            Some(Advice::run(
                format!("Install the release again, with the chart {chart} and its old values:"),
                command!("helm upgrade --install {} CHART --namespace {} --values VALUES", release, record.namespace),
            ))
        }
        Starter::User | Starter::UserWithValues => {
            let described = format!("{} {}", record.kind, record.name);
            let owner = record.operated_by.as_ref().unwrap_or(&described);
            Some(format!("Apply the manifest of {owner}, with the same names, and the same sizes of volumes.").into())
        }
        Starter::Firebreak if is_from_helm => Some(
            "Install its Helm release again with `helm upgrade --install`, which adopts it. Helm 4 needs `--force-conflicts` for that.".into(),
        ),
        Starter::Firebreak | Starter::Sync(_) | Starter::AlreadyCreated => None,
    }
}
