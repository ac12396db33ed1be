//! Drafts Exemptions from the webhook's denials, for a user who may submit an object but not read the
//! cluster.

use std::collections::BTreeSet;
use std::io::Write;

use anyhow::bail;
use jiff::Timestamp;
use kube::Client;
use kube::api::PostParams;

use super::{Denial, ExemptArgs, Lifted};
use crate::api::policy::{GROUP, permit};
use crate::base::object::Object;
use crate::chaos::{self, ReferencedObjects};
use crate::cli::inputs::lookup::with_timeout;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cli::terminal::yaml_text::{UniqueNames, comment};
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::guard::policy::Reason;

const FROM_WEBHOOK: &str = "note: you may not read the cluster, so this is drafted from the webhook's denial, and was not tried. Give it to a user who may create Exemptions";
const NO_TARGETS: &str = "The denial names no target, so this admits the object whatever pods it selects, in any namespace.";

impl ExemptArgs {
    /// Sends each chaos object as a dry run. `unreadable` is the error for what no dry run can tell.
    pub(super) fn ask_webhook(
        &self,
        unreadable: anyhow::Error,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        let namespace = self.inputs.default_namespace()?;
        let reader = ManifestReader::with_namespace(&namespace);
        let manifests =
            self.repository.read(&reader, &self.paths, &[])?.into_set().into_result()?.manifests;
        // A SanctionedExperiment is denied only when it runs.
        let objects = manifests.into_iter().map(|manifest| manifest.object);
        let (own, others): (Vec<Object>, Vec<Object>) =
            objects.partition(|object| object.reference().group == GROUP);
        let chaos: Vec<_> =
            others.iter().filter_map(|object| Some((object, scope(object)?))).collect();
        if chaos.is_empty() || !own.is_empty() {
            return Err(unreadable);
        }
        let now = self.inputs.now.unwrap_or_else(Timestamp::now);
        let now = Timestamp::from_second(now.as_second())?;
        let mut names = UniqueNames::default();
        let mut denied = 0;
        for (object, denial) in chaos {
            let ask = async |client| Box::pin(violations(client, object)).await;
            let Some((lifted, targets)) = self.inputs.meant.live.try_with_client(ask)? else {
                continue;
            };
            denied += 1;
            let warning = if targets.is_empty() { comment(NO_TARGETS) } else { String::new() };
            let denial = Denial { targets, ..denial };
            write!(
                out,
                "---\n{warning}{}",
                self.terms().exemption(&lifted, &denial, &mut names, now)?
            )?;
        }
        print_diagnostic(if denied == 0 {
            "the webhook denies no object, so no Exemption is needed"
        } else {
            FROM_WEBHOOK
        });
        Ok(Outcome::Fine)
    }
}

/// Returns how an Exemption selects an object, if it is chaos with a name.
fn scope(object: &Object) -> Option<Denial> {
    let experiment = chaos::read(object, ReferencedObjects::NONE).ok()??;
    let name = Some(&object.reference().name).filter(|name| !name.is_empty())?;
    (!experiment.faults.is_empty()).then(|| Denial {
        violations: Vec::new(),
        object: experiment.object.clone(),
        names: vec![name.clone()],
        sanctioned: None,
        targets: BTreeSet::new(),
        actions: experiment.faults.iter().map(|fault| fault.action.name()).collect(),
        experiment: Some(experiment),
        lacks_pods: false,
        user: String::new(),
    })
}

/// Returns the violations for which the webhook denies the creation of an object, and the targets that
/// it names. Returns `None` if the object is admitted.
async fn violations(
    client: Client,
    object: &Object,
) -> anyhow::Result<Option<(Vec<Lifted>, BTreeSet<String>)>> {
    let api = DynamicClient::new(client).api(object.reference()).map_err(anyhow::Error::msg)?;
    let params = PostParams { dry_run: true, ..PostParams::default() };
    let body = serde_json::from_value(object.value().clone())?;
    let status = match with_timeout(async { Ok(api.create(&params, &body).await) }).await? {
        // A name that is taken is noticed only after admission.
        Err(kube::Error::Api(status)) if status.code != 409 => status,
        Ok(_) | Err(kube::Error::Api(_)) => return Ok(None),
        Err(error) => return Err(error.into()),
    };
    let causes = status.details.iter().flat_map(|details| &details.causes);
    let lifted = causes.map(|cause| {
        let (label, message) = cause.message.strip_prefix("policy ")?.split_once(": ")?;
        Some(Lifted {
            policy: label.split_once(", ")?.0.to_owned(),
            permits: vec![permit_for(&cause.reason, message)],
            message: format!("{}: {message}", cause.reason),
        })
    });
    match lifted.collect::<Option<Vec<Lifted>>>() {
        Some(lifted) if !lifted.is_empty() => Ok(Some((lifted, named_targets(&status.message)))),
        Some(_) | None => {
            bail!("no Exemption can admit {}: {}", object.reference(), status.message)
        }
    }
}

/// Returns the permit that lifts a violation. One for a blackout has its name, so that it lifts no other.
fn permit_for(reason: &str, message: &str) -> String {
    match message.split_once(" blackout ") {
        Some((_, rest)) if reason == Reason::Blackout.name() => {
            let ends = [" (scheduled backup of ", ", which ends at "];
            let name = ends.iter().fold(rest, |name, end| name.split(end).next().unwrap_or(name));
            permit::of_blackout(name.strip_suffix(" starts").unwrap_or(name))
        }
        Some(_) | None => reason.to_owned(),
    }
}

/// Returns the databases and workloads that a denial says can be hit, as entries of `only.targets`.
fn named_targets(denial: &str) -> BTreeSet<String> {
    let targets = denial.split(" of ").skip(1).filter_map(|rest| {
        let mut words = rest.split_whitespace();
        let kind = words.next().filter(|word| word.starts_with(char::is_uppercase))?;
        let name = words.next().filter(|word| word.contains('/'))?;
        Some(format!("{kind}/{}", name.trim_end_matches([',', ':', ';'])))
    });
    targets.collect()
}

#[cfg(test)]
mod tests {
    use super::{named_targets, permit_for};

    #[test]
    fn permit_for_a_blackout_has_its_name() {
        for message in [
            "Sat 2026-11-21 12:00 UTC is in blackout year end, which ends at Sun 2026-11-22 00:00 UTC",
            "Sat 2026-11-21 12:00 UTC is in blackout year end",
            "the experiment may still be running at Sat 2026-11-21 12:00 UTC, when blackout year end starts (scheduled backup of Cluster shop/orders)",
        ] {
            assert_eq!(permit_for("Blackout", message), "blackout year end", "{message}");
        }
        assert_eq!(permit_for("QuorumLost", "2 of 3 can be down"), "QuorumLost");
    }

    #[test]
    fn targets_are_what_can_be_hit_and_not_the_object_or_a_budget() {
        let denial = "denied the request: PodChaos shop/kill is denied
  it can hit 2 of 3 pods of Deployment shop/web for 5m (mode all)
  BudgetExceeded: disrupting 2 pods exceeds the limit of 1 set by PodDisruptionBudget shop/web
  PrimaryAtRisk: it can hit orders-1, the primary of Cluster shop/orders, which is protected";
        let targets = Vec::from_iter(named_targets(denial));
        assert_eq!(targets, ["Cluster/shop/orders", "Deployment/shop/web"]);
    }
}
