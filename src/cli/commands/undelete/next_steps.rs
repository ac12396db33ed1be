//! The last lines of `undelete`: what is left to do until clients work again.

use super::plan::{Plan, Starter, gets_new_archive, went_with_it};
use super::{Source, Undeleter};
use crate::base::advice::{Advice, advice, command};
use crate::base::gitops::Deployer;
use crate::base::object::Object;
use crate::cli::inputs::session::numbered;
use crate::cluster::k8s::dynamic::{Consistency, kind_ref};
use crate::guard::deletion::helm_rollback;
use crate::model::assessment::{Start, split_ordinal};
use crate::model::inventory::{EngineFacts, Need};
use crate::operators::{DatabaseOperator, Undelete};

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
            " shows a new backup."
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

impl Undeleter<'_, '_> {
    pub(super) async fn next_steps(&self, plan: &Plan<'_>) -> String {
        let record = plan.record;
        let name = format!("{}/{}", record.namespace, record.database);
        let mut steps = Vec::new();
        let heading = if matches!(plan.starter, Starter::Firebreak | Starter::AlreadyCreated) {
            steps.extend(self.client_steps(plan).await);
            if let Some(resource) = plan.resource().filter(|_| plan.source == Source::Backup) {
                steps.extend(
                    Undelete::of_resource(resource).map(|own| (own.after_restore)(resource)),
                );
            }
            format!("{} is back.", record.reference())
        } else {
            steps.extend(rollback_step(plan).map(|step| self.session.text(&step)));
            if !plan.missing.is_empty() {
                let names: Vec<String> = plan.missing.iter().map(Need::to_string).collect();
                let unless = if matches!(plan.starter, Starter::Sync(_)) {
                    ", unless Git has them"
                } else {
                    ""
                };
                steps.push(format!(
                    "Create {} with the old contents{unless}.\n{}",
                    names.join(", "),
                    self.how_to_supply(plan).join("\n")
                ));
            }
            steps.extend(self.start_steps(plan));
            format!("The volumes of {name} are ready for it, and it does not run yet.")
        };
        steps.extend(self.deployment_step(plan));
        for removed in record.removed.iter().filter(|own| !went_with_it(own, record)) {
            if let Some(object) = removed.object() {
                steps.push(format!(
                    "If you need {}, apply it again. It was deleted earlier, at {:.0}.",
                    object.reference(),
                    removed.time.0
                ));
            }
        }
        let checks = closing_steps(plan, &name);
        steps.extend(checks.iter().map(|step| self.session.text(step)));
        format!("\n{heading} Left to do:\n{}", numbered(&steps))
    }

    /// A pod reads the variables from a Secret only when it starts.
    async fn client_steps(&self, plan: &Plan<'_>) -> Option<String> {
        if plan.new_logins.is_empty() {
            return None;
        }
        let names: Vec<String> = plan.new_logins.iter().map(Need::to_string).collect();
        let mut lines = vec![format!(
            "Restart the clients that read {}, and give the new password to those that have a copy of the old one.",
            names.join(" or ")
        )];
        let reads_login = |workload: &Object| {
            let mut needs = Need::all_of(workload).into_iter();
            needs.any(|need| {
                need.kind == "Secret" && plan.new_logins.iter().any(|login| login.name == need.name)
            })
        };
        for kind in ["DaemonSet", "Deployment", "StatefulSet"] {
            // The first line is enough for a user who may not list them.
            let listed = self
                .client
                .list(
                    &kind_ref("apps", "v1", kind, &plan.record.namespace),
                    "",
                    Consistency::Latest,
                )
                .await;
            for workload in
                listed.iter().flatten().filter(|own| own.controller().is_none() && reads_login(own))
            {
                lines.push(
                    self.session
                        .line(&command!("kubectl rollout restart").object(workload.reference())),
                );
            }
        }
        Some(lines.join("\n"))
    }

    /// Says how to keep a member that is behind, or empty, from leading.
    fn start_steps(&self, plan: &Plan<'_>) -> Vec<String> {
        let record = plan.record;
        let resource = record.resource();
        let spec = resource.as_ref().map(|own| own.value()["spec"].clone()).unwrap_or_default();
        let step = match DatabaseOperator::of_kind(&record.kind) {
            Some(operator) => (operator.data.restart.step)(&spec),
            None if plan.has_rule => None,
            None => EngineFacts(&record.engine).start_step(),
        };
        let mut steps = Vec::new();
        match (&plan.start, step) {
            (Start::AllAfter(primary), Some(step)) => {
                let ordinal = split_ordinal(primary).map_or(0, |(_, ordinal)| ordinal);
                steps.push(step.replace("{ordinal}", &ordinal.to_string()));
            }
            (_, Some(step)) => steps.push(step.to_owned()),
            (Start::Alone(_), None) => steps.push(
                "Set its replicas to 1 before it is created, and add the other members once the first is the primary.".to_owned(),
            ),
            (_, None) => {}
        }
        if plan.has_rule && step.is_none() && matches!(plan.start, Start::Alone(_)) {
            steps.push("If the old members stored their state in ConfigMaps or Endpoints, as Patroni does, delete those that are left. They name the old primary.".to_owned());
        }
        if plan.start == Start::ByHand {
            let cause = if plan.has_rule {
                "Some members will start empty".to_owned()
            } else {
                let system =
                    DatabaseOperator::of_kind(&record.kind).map_or(&*record.engine, |own| own.name);
                format!("firebreak has no rule for which member starts first with {system}")
            };
            let primary = record
                .primary
                .as_ref()
                .map(|name| format!(", which was {name}"))
                .unwrap_or_default();
            let mut step = format!(
                "{cause}. Make sure that the one with the newest data leads{primary}, because the others take its data."
            );
            if !plan.has_rule {
                let member = record.primary.as_deref().unwrap_or("MEMBER");
                step.push_str(" To start from that one alone:\n");
                step.push_str(&self.command(&record.uid, command!("--primary {}", member)));
            }
            steps.push(step);
        }
        steps
    }

    /// Says how to give it back to whatever deploys it.
    fn deployment_step(&self, plan: &Plan<'_>) -> Option<String> {
        let record = plan.record;
        let resource = record.resource();
        if let Some(deployer) = resource.as_ref().and_then(Deployer::of) {
            let [_, resume] = deployer.pause_and_resume();
            return Some(format!(
                "Make sure that it is in Git again. If you have paused {deployer}, then resume it:\n{}",
                self.session.line(&resume)
            ));
        }
        match &plan.starter {
            Starter::Helm(release) => {
                let chart = resource.as_ref().and_then(|own| own.label("helm.sh/chart")).unwrap_or("that it had");
                let install = command!("helm upgrade --install {} CHART --namespace {} --values VALUES", release, record.namespace);
                Some(format!("Install the release again, with the chart {chart} and its old values:\n{}", self.session.line(&install)))
            }
            Starter::User | Starter::UserWithValues => {
                let owner = record.operated_by.clone().unwrap_or_else(|| format!("{} {}", record.kind, record.name));
                Some(format!("Apply the manifest of {owner}, with the same names, and the same sizes of volumes."))
            }
            Starter::Firebreak if resource.is_some_and(|own| own.annotation(super::plan::HELM_RELEASE).is_some()) => Some(
                "Install its Helm release again with `helm upgrade --install`, which adopts it. Helm 4 needs `--force-conflicts` for that.".to_owned(),
            ),
            Starter::Firebreak | Starter::Sync(_) | Starter::AlreadyCreated => None,
        }
    }
}
