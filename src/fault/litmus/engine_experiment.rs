//! One experiment of a ChaosEngine: the effect, targets and duration of its fault.

use std::time::Duration;

use super::chaos_experiment::{ExperimentCommand, ExperimentLookup, may_predate_v3};
use super::engine::EngineFindings;
use super::env::{Env, NumericVar};
use super::hub::{HubFault, Sequence, TargetSelection, suggestion};
use super::intensity::FaultImpact;
use super::target::TargetResolver;
use crate::fault::{
    Action, Effect, Fault, FaultTarget, Lifetime, Mode, Overlap, ReferencedObjects, Unreadable,
};
use crate::object::Field;

const RAMP_TIME: NumericVar = NumericVar::new("RAMP_TIME", 0);

/// Note for a random interval without a lower bound.
const RANDOM_INTERVAL_NOTE: &str = "with RANDOMNESS, a single number is the maximum wait and the minimum is 0; use a range such as 60-90 to set both";

/// Default number of seconds that an engine waits for targets and helper pods before and after a
/// fault, if health checks are enabled.
const DEFAULT_STATUS_CHECK_SECONDS: i64 = 180;

/// Context shared by all experiments of an engine.
pub(super) struct EngineContext<'a> {
    /// Spec of the engine.
    pub(super) spec: Field<'a>,
    pub(super) namespace: &'a str,
    /// The target string and the path of the field it comes from.
    pub(super) target: (String, String),
    pub(super) referenced: &'a ReferencedObjects,
}

/// One experiment of an engine: its fault and its environment variables.
pub(super) struct EngineExperiment {
    pub(super) env: Env,
    hub: &'static HubFault,
    field: String,
    sequence: Sequence,
    /// Whether the fault may be from before 3.0, which does not check the kind of a target.
    may_predate_v3: bool,
}

impl EngineExperiment {
    /// Reads an experiment of an engine. Returns `None` if its fault cannot be identified.
    pub(super) fn read(
        item: &Field<'_>,
        context: &EngineContext<'_>,
        findings: &mut EngineFindings,
    ) -> Result<Option<Self>, Unreadable> {
        let name = item.get("name");
        let text = name.required_string()?;
        let lookup = ExperimentLookup::find(context.referenced, context.namespace, text);
        let Some(hub) = resolve_fault(&name, &lookup, findings)? else {
            return Ok(None);
        };
        let (env, predates_v3) = match &lookup {
            ExperimentLookup::Found(definition) => {
                let own = item.get("spec").get("components").get("experimentImage");
                let image = own.string()?.filter(|own| !own.is_empty());
                let image = image.or(definition.litmus_image()?);
                let env = Env::for_experiment(item, Some(&definition.env()))?;
                (env, image.is_some_and(may_predate_v3))
            }
            ExperimentLookup::Unavailable | ExperimentLookup::Missing => {
                (Env::for_experiment(item, None)?, false)
            }
        };
        Ok(Some(Self {
            sequence: read_sequence(&env, hub)?,
            env,
            hub,
            field: item.path().to_owned(),
            may_predate_v3: predates_v3,
        }))
    }

    /// Adds the faults of the experiment and returns its duration, or `None` if it never ends.
    pub(super) fn add_faults(
        &self,
        context: &EngineContext<'_>,
        findings: &mut EngineFindings,
    ) -> Result<Option<Duration>, Unreadable> {
        let resolver = TargetResolver::new(
            &self.env,
            &context.target,
            context.namespace,
            self.may_predate_v3,
        )?;
        self.note_label_union(&resolver, findings)?;
        let impact = self.impact()?;
        self.check_helper_namespace(impact.action, context)?;
        let duration = self.duration()?;
        let (targets, count) = self.targets(&resolver, impact.effect)?;
        let overlap = self.overlap(duration)?;
        let factor = self.hub.duration_factor.filter(|_| !impact.permanent);
        let lifetime = factor.map_or(Lifetime::Forever, |factor| {
            self.lifetime(duration.saturating_mul(factor), count, findings)
        });
        for (aim, effect) in targets {
            let fault = Fault {
                action: impact.action,
                effect,
                aim,
                lifetime,
                overlap,
                intensity: impact.intensity,
                field: self.field.clone(),
                duration_field: self.env.path(self.hub.duration.name),
                later: findings.stopped || overlap != Overlap::AtMost(1),
            };
            let secondary = impact.secondary_action.map(|action| Fault {
                action,
                ..fault.clone()
            });
            findings
                .faults
                .extend([Some(fault), secondary].into_iter().flatten());
        }
        let elapsed = match lifetime {
            Lifetime::For(elapsed) => Some(elapsed),
            Lifetime::Instant | Lifetime::Never => Some(Duration::ZERO),
            Lifetime::Forever => None,
        };
        let waiting = self.wait_time(context)?;
        Ok(elapsed.map(|elapsed| elapsed.saturating_add(waiting)))
    }

    /// Adds a note that multiple labels widen the selection, although most users expect them to
    /// narrow it.
    fn note_label_union(
        &self,
        resolver: &TargetResolver<'_>,
        findings: &mut EngineFindings,
    ) -> Result<(), Unreadable> {
        let by_label =
            [TargetSelection::Pods, TargetSelection::PodsPlain].contains(&self.hub.select);
        if by_label && self.env.list("TARGET_PODS")?.is_empty() && resolver.has_label_union() {
            let message = "pods that match any one of these labels are selected, not only pods that match all of them";
            findings.note(resolver.field.clone(), message);
        }
        Ok(())
    }

    /// Rejects a `CHAOS_NAMESPACE` that would run helper pods in another namespace. Stopping the
    /// engine only looks for them in the engine's namespace.
    fn check_helper_namespace(
        &self,
        action: Action,
        context: &EngineContext<'_>,
    ) -> Result<(), Unreadable> {
        const NAME: &str = "CHAOS_NAMESPACE";
        let helper_namespace = self.env.text(NAME)?;
        let is_same_namespace = [helper_namespace, context.namespace].contains(&"")
            || helper_namespace == context.namespace;
        if !is_same_namespace && !needs_no_revert(action) {
            let accepted = "no such variable: helper pods would run in that namespace and continue after the engine is stopped; set the target namespace in selectors or appinfo";
            self.env.reject(NAME, accepted);
        }
        Ok(())
    }

    /// Returns the total time that the engine waits before and after the fault.
    fn wait_time(&self, context: &EngineContext<'_>) -> Result<Duration, Unreadable> {
        let ramp = u64::from(self.env.number(RAMP_TIME)?.max);
        let check = if self.has_health_check(context)? {
            let timeouts = context.spec.get("components").get("statusCheckTimeouts");
            let timeout = timeouts
                .get("timeout")
                .integer()?
                .unwrap_or(DEFAULT_STATUS_CHECK_SECONDS);
            u64::try_from(timeout).unwrap_or(0)
        } else {
            0
        };
        Ok(Duration::from_secs(
            ramp.saturating_add(check).saturating_mul(2),
        ))
    }

    /// Whether the engine waits for its targets to be healthy. The published ChaosExperiments do
    /// not enable this, and the environment variable overrides the engine's field.
    fn has_health_check(&self, context: &EngineContext<'_>) -> Result<bool, Unreadable> {
        const NAME: &str = "DEFAULT_HEALTH_CHECK";
        if self.env.may_be_published(NAME) {
            return Ok(false);
        }
        if self.env.is_set(NAME) {
            return Ok(self.env.text(NAME)? != "false");
        }
        Ok(context
            .spec
            .get("defaultHealthCheck")
            .boolean()?
            .unwrap_or(false))
    }

    fn impact(&self) -> Result<FaultImpact, Unreadable> {
        let mut impact = FaultImpact {
            action: self.hub.action,
            effect: self.hub.effect,
            intensity: self.hub.intensity,
            secondary_action: None,
            permanent: self.hub.duration_factor.is_none(),
        };
        if let Some(read) = self.hub.read_intensity {
            read(&self.env, &mut impact)?;
        }
        Ok(impact)
    }

    fn duration(&self) -> Result<Duration, Unreadable> {
        let seconds = self.env.number(self.hub.duration)?.max;
        if seconds == 0 {
            let accepted = "an integer number of seconds, at least 1 and without a unit: this value is read as 0, which makes some faults run forever";
            return Err(self.env.unreadable(self.hub.duration.name, accepted));
        }
        Ok(Duration::from_secs(u64::from(seconds)))
    }

    /// Narrows traffic shaping to `DESTINATION_IPS`, unless ports or hosts add other traffic.
    fn limit_traffic(&self, aim: FaultTarget) -> FaultTarget {
        const NAME: &str = "DESTINATION_IPS";
        let mut others = ["DESTINATION_HOSTS", "DESTINATION_PORTS", "SOURCE_PORTS"].iter();
        let is_only_filter = others.all(|it| self.env.text(it).is_ok_and(str::is_empty));
        match self.env.list(NAME) {
            Ok(ips) if is_only_filter && self.hub.action.affects_traffic() => {
                aim.towards(ips, &self.env.path(NAME))
            }
            Ok(_) | Err(_) => aim,
        }
    }

    /// Returns the targets with their effects, and the number of targets. The number is `None` if
    /// it depends on the cluster state.
    fn targets(
        &self,
        resolver: &TargetResolver<'_>,
        effect: Effect,
    ) -> Result<TargetEffects, Unreadable> {
        let one = |aim: FaultTarget| (vec![(aim, effect)], Some(1));
        Ok(match self.hub.select {
            TargetSelection::Pods | TargetSelection::PodsPlain => {
                let mut choice = resolver.pods(self.hub.select == TargetSelection::PodsPlain)?;
                // In serial order, each target recovers before the next is hit, unless targets stay
                // down.
                let recovers = effect < Effect::Down && !self.hub.redraws;
                if self.sequence == Sequence::Serial && recovers {
                    choice.target.mode = Mode::One;
                }
                (
                    vec![(self.limit_traffic(FaultTarget::Pods(choice.target)), effect)],
                    choice.count,
                )
            }
            TargetSelection::ManyNodes => {
                let choice = resolver.many_nodes()?;
                (
                    vec![(FaultTarget::Nodes(choice.target), effect)],
                    choice.count,
                )
            }
            TargetSelection::Machines(list) => {
                let targets = resolver.machines(list)?;
                let count = u32::try_from(targets.len()).ok();
                (
                    targets.into_iter().map(|aim| (aim, effect)).collect(),
                    count,
                )
            }
            TargetSelection::Partition => one(FaultTarget::Pods(resolver.partition()?)),
            TargetSelection::Workloads => (resolver.workloads()?, Some(1)),
            TargetSelection::Broker => one(FaultTarget::Pods(resolver.broker()?)),
            TargetSelection::OneNode => one(FaultTarget::Nodes(resolver.one_node()?)),
            TargetSelection::External(description) => {
                one(FaultTarget::Unknown(description.to_owned()))
            }
        })
    }

    /// Returns the total lifetime. In serial order, each target is hit for the full duration.
    fn lifetime(
        &self,
        per_target: Duration,
        count: Option<u32>,
        findings: &mut EngineFindings,
    ) -> Lifetime {
        let parallel = self.sequence == Sequence::Parallel || self.hub.redraws;
        let repeats = if parallel { Some(1) } else { count };
        let Some(repeats) = repeats else {
            findings.note(
                self.env.path("SEQUENCE"),
                "an unknown number of targets is hit serially, each for the full duration; list them in TARGET_PODS, or use parallel",
            );
            return Lifetime::Forever;
        };
        Lifetime::For(per_target.saturating_mul(repeats.max(1)))
    }

    /// Returns how many rounds may overlap. A fault that selects new targets in each round may hit
    /// one before the previous one has recovered.
    fn overlap(&self, duration: Duration) -> Result<Overlap, Unreadable> {
        let interval = NumericVar::new("CHAOS_INTERVAL", 5).with_binary_default(10);
        if !self.hub.redraws {
            return Ok(Overlap::AtMost(1));
        }
        let random = self.env.is_on("RANDOMNESS", false)?;
        let interval = if random { interval.ranged() } else { interval };
        let mut min_interval = self.env.number(interval)?.min;
        if random && !self.env.text(interval.name)?.contains('-') {
            self.env.note(interval.name, RANDOM_INTERVAL_NOTE);
            min_interval = 0;
        }
        let rounds = duration.as_secs().div_ceil(u64::from(min_interval).max(1));
        Ok(Overlap::AtMost(
            u32::try_from(rounds).unwrap_or(u32::MAX).max(1),
        ))
    }
}

/// The targets with their effects, and the number of targets to hit in sequence.
type TargetEffects = (Vec<(FaultTarget, Effect)>, Option<u32>);

/// Returns the fault that an experiment runs, or `None` if its ChaosExperiment is missing or does
/// not identify one.
fn resolve_fault(
    name: &Field<'_>,
    lookup: &ExperimentLookup<'_>,
    findings: &mut EngineFindings,
) -> Result<Option<&'static HubFault>, Unreadable> {
    let text = name.required_string()?;
    let published = HubFault::named(text);
    let definition = match lookup {
        ExperimentLookup::Found(definition) => definition,
        ExperimentLookup::Unavailable => {
            let fault = published.ok_or_else(|| name.unreadable(suggestion(text)))?;
            findings.note_unavailable_experiment(name);
            return Ok(Some(fault));
        }
        ExperimentLookup::Missing => {
            let error = name.unreadable(
                "the name of an existing ChaosExperiment in this namespace: install it first, because one that is created before the engine runs would not be evaluated",
            );
            findings.errors.push(error);
            return Ok(published);
        }
    };
    if definition.litmus_image()?.is_none() {
        findings.add_arbitrary_code(
            &definition.image(),
            "an image that is not a Litmus fault image",
        );
    }
    match definition.command()? {
        ExperimentCommand::Fault(argument) => {
            let fault = HubFault::by_argument(argument);
            if fault.is_none() {
                let accepted = "-name followed by a Litmus hub fault, such as pod-delete";
                findings.errors.push(definition.args().unreadable(accepted));
            }
            Ok(fault)
        }
        ExperimentCommand::Custom => {
            findings.add_arbitrary_code(&definition.args(), "a custom command");
            Ok(published)
        }
    }
}

fn read_sequence(env: &Env, hub: &HubFault) -> Result<Sequence, Unreadable> {
    const NAME: &str = "SEQUENCE";
    let accepted = "parallel, serial or random";
    match env.text(NAME)?.to_ascii_lowercase().as_str() {
        "parallel" => Ok(Sequence::Parallel),
        "serial" => Ok(Sequence::Serial),
        "random" => Ok(Sequence::Unknown),
        "" if hub.sequence == Sequence::Rejected => Err(env.unreadable(NAME, accepted)),
        // The published ChaosExperiments specify parallel, regardless of the binary's default.
        "" if hub.sequence != Sequence::Parallel && env.may_be_published(NAME) => {
            Ok(Sequence::Unknown)
        }
        "" => Ok(hub.sequence),
        _ => Err(env.unreadable(NAME, accepted)),
    }
}

/// Whether an action leaves nothing for a helper pod to revert.
pub(super) fn needs_no_revert(action: Action) -> bool {
    [Action::PodKill, Action::Scale].contains(&action)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::object::Object;

    #[test]
    fn pod_kill_needs_no_revert() {
        assert!(needs_no_revert(Action::PodKill));
        assert!(!needs_no_revert(Action::NetworkLoss));
    }

    #[test]
    fn engine_image_overrides_chaos_experiment_image() {
        let is_old = |own: &str, defined: &str| {
            let definition = Object::new(json!({
                "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
                "metadata": {"name": "pod-delete", "namespace": "db"},
                "spec": {"definition": {"image": defined}}
            }))
            .unwrap();
            let referenced = ReferencedObjects::of(&[definition]);
            let spec = json!({"components": {"experimentImage": own}});
            let experiment = json!({"name": "pod-delete", "spec": spec});
            let item = Field::at("", &experiment);
            let context = EngineContext {
                spec: item.get("spec"),
                namespace: "db",
                target: (String::new(), String::new()),
                referenced: &referenced,
            };
            let entry = EngineExperiment::read(&item, &context, &mut EngineFindings::default());
            entry.unwrap().unwrap().may_predate_v3
        };
        let (old, new) = ("go-runner:2.14.0", "go-runner:3.1.0");
        assert!(is_old("", old));
        assert!(is_old(old, new));
        assert!(!is_old(new, old));
    }

    #[test]
    fn sequence_comes_from_env_or_either_default() {
        let sequence_of = |fault: &str, variables: &Value| {
            let experiment = json!({"spec": {"components": {"env": variables}}});
            let env = Env::for_experiment(&Field::at("", &experiment), None).unwrap();
            read_sequence(&env, HubFault::named(fault).unwrap())
        };
        let with_sequence = |text: &str| json!([{"name": "SEQUENCE", "value": text}]);
        for (text, expected) in [
            ("parallel", Sequence::Parallel),
            ("Serial", Sequence::Serial),
            ("random", Sequence::Unknown),
        ] {
            assert_eq!(
                sequence_of("pod-delete", &with_sequence(text)),
                Ok(expected),
                "{text}"
            );
        }
        assert!(sequence_of("pod-delete", &with_sequence("twice")).is_err());
        let serial_fault = "spring-boot-faults";
        assert_eq!(
            sequence_of(serial_fault, &with_sequence("")),
            Ok(Sequence::Serial)
        );
        assert_eq!(sequence_of(serial_fault, &json!([])), Ok(Sequence::Unknown));
    }
}
