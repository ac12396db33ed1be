//! One experiment of a ChaosEngine: the effect, targets and duration of its fault.

use std::time::Duration;

use super::chaos_experiment::{ExperimentCommand, ExperimentDefinition, ExperimentLookup};
use super::engine::EngineFindings;
use super::env::{Env, NumericVar};
use super::hub::{HubFault, Sequence, TargetSelection, suggestion};
use super::intensity::FaultImpact;
use super::release::Release;
use super::rounds::{NO_WAIT_NOTE, Rounds, StatusCheck, WAIT_FIELD, recreates_at_once};
use super::target::{CountedTarget, TargetResolver};
use super::variables::ReleasedFault;
use crate::base::object::Field;
use crate::chaos::{
    Action, Effect, Fault, FaultTarget, Lifetime, Mode, Overlap, ReferencedObjects, Target,
    Unreadable,
};

const RAMP_TIME: NumericVar = NumericVar::new("RAMP_TIME", 0);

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
    release: Release,
    status_check: StatusCheck,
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
        let definition = match &lookup {
            ExperimentLookup::Found(definition) => Some(definition),
            ExperimentLookup::Unavailable | ExperimentLookup::Missing => None,
        };
        let components = item.get("spec").get("components");
        let image = match (components.get("experimentImage").string()?, definition) {
            (None | Some(""), Some(definition)) => definition.litmus_image()?,
            (own, _) => own.filter(|own| !own.is_empty()),
        };
        let release = image.map_or(Release::LATEST, Release::of);
        let inherited = definition.map(ExperimentDefinition::env);
        let fault = ReleasedFault { hub, release };
        let env = Env::for_fault(item, inherited.as_ref(), Some(fault))?;
        Ok(Some(Self {
            sequence: read_sequence(&env, hub)?,
            env,
            hub,
            field: item.path().to_owned(),
            release,
            status_check: StatusCheck::read(&components)?,
        }))
    }

    /// Adds the faults of the experiment and returns its duration, or `None` if it never ends.
    pub(super) fn add_faults(
        &self,
        context: &EngineContext<'_>,
        findings: &mut EngineFindings,
    ) -> Result<Option<Duration>, Unreadable> {
        let resolver =
            TargetResolver::new(&self.env, &context.target, context.namespace, self.release)?;
        self.note_label_union(&resolver, findings)?;
        let impact = self.impact()?;
        self.check_helper_namespace(impact.action, context)?;
        let duration = self.duration()?;
        let (targets, count) = self.targets(&resolver, impact.effect, context)?;
        let rounds = if self.hub.redraws {
            Rounds::read(&self.env, duration, self.status_check)?
        } else {
            Rounds::ONE
        };
        let factor = self.hub.duration_factor.filter(|_| !impact.permanent);
        let lifetime = factor.map_or(Lifetime::Forever, |factor| {
            self.lifetime(duration.saturating_mul(factor), count, findings)
        });
        for (mut aim, effect) in targets {
            let overlap = self.overlap(rounds, &mut aim, findings);
            let fault = Fault {
                action: impact.action,
                effect,
                aim,
                lifetime,
                overlap,
                intensity: impact.intensity,
                field: self.field.clone(),
                duration_field: self.env.path(self.hub.duration.name),
                later: findings.stopped || rounds.count > 1,
            };
            let secondary = impact.secondary_action.map(|action| Fault { action, ..fault.clone() });
            findings.faults.extend([Some(fault), secondary].into_iter().flatten());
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
            u64::try_from(self.status_check.timeout).unwrap_or(0)
        } else {
            0
        };
        Ok(Duration::from_secs(ramp.saturating_add(check).saturating_mul(2)))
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
        Ok(context.spec.get("defaultHealthCheck").boolean()?.unwrap_or(false))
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
    /// it depends on a cluster state that is unknown.
    fn targets(
        &self,
        resolver: &TargetResolver<'_>,
        effect: Effect,
        context: &EngineContext<'_>,
    ) -> Result<TargetEffects, Unreadable> {
        let listed = context.referenced.listed_targets;
        let one = |aim: FaultTarget| (vec![(aim, effect)], Some(1));
        Ok(match self.hub.select {
            TargetSelection::Pods | TargetSelection::PodsPlain => {
                self.pods(resolver, effect, listed)?
            }
            TargetSelection::ManyNodes => {
                let choice = resolver.many_nodes()?;
                let count = choice.count.or_else(|| drawn(choice.target.mode, listed));
                (vec![(FaultTarget::Nodes(choice.target), effect)], count)
            }
            TargetSelection::Machines(list) => {
                let targets = resolver.machines(list)?;
                let count = u32::try_from(targets.len()).ok();
                (targets.into_iter().map(|aim| (aim, effect)).collect(), count)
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

    fn pods(
        &self,
        resolver: &TargetResolver<'_>,
        effect: Effect,
        listed: Option<usize>,
    ) -> Result<TargetEffects, Unreadable> {
        let plain = self.hub.select == TargetSelection::PodsPlain;
        let CountedTarget { target, mut count } = resolver.pods(plain)?;
        let mut targets = vec![target];
        if let Some(mut fallback) = resolver.fallback_pods(plain)? {
            // One draw from both selections covers either case.
            if (count, fallback.count) == (Some(1), Some(1)) {
                let named = targets.drain(..).flat_map(|it| it.selection.queries);
                fallback.target.selection.queries.extend(named);
            }
            count = count.zip(fallback.count).map(|(one, other)| one.max(other));
            targets.push(fallback.target);
        }
        let counts = targets.iter().map(|target| drawn(target.mode, listed));
        let count = count.or(counts.max().flatten());
        // In serial order, each target recovers before the next is hit, unless targets stay down.
        let recovers = effect < Effect::Down && !self.hub.redraws;
        let with_effect = |mut target: Target| {
            if self.sequence == Sequence::Serial && recovers {
                target.mode = Mode::One;
            }
            (self.limit_traffic(FaultTarget::Pods(target)), effect)
        };
        Ok((targets.into_iter().map(with_effect).collect(), count))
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
                "an unknown number of targets is hit serially, each for the full duration; list them in TARGET_PODS or TARGET_NODES",
            );
            return Lifetime::Forever;
        };
        Lifetime::For(per_target.saturating_mul(repeats.max(1)))
    }

    /// Returns how many rounds may overlap. None do if the fault waits until its victims have been
    /// replaced. In serial order it then also waits after each victim, so `aim` draws only one.
    fn overlap(
        &self,
        rounds: Rounds,
        aim: &mut FaultTarget,
        findings: &mut EngineFindings,
    ) -> Overlap {
        let FaultTarget::Pods(target) = aim else {
            return Overlap::AtMost(rounds.count);
        };
        let mut owners = target.selection.queries.iter().map(|it| it.owner.as_ref());
        if !rounds.waits || !owners.all(|it| it.is_some_and(|it| recreates_at_once(&it.kind))) {
            if !rounds.waits && rounds.count > 1 {
                findings.note(format!("{}{WAIT_FIELD}", self.field), NO_WAIT_NOTE);
            }
            return Overlap::AtMost(rounds.count);
        }
        if self.sequence == Sequence::Serial {
            target.mode = Mode::One;
        }
        findings.recovering.push(findings.faults.len());
        Overlap::AtMost(1)
    }
}

/// The targets with their effects, and the number of targets to hit in sequence.
type TargetEffects = (Vec<(FaultTarget, Effect)>, Option<u32>);

/// Returns the number of targets that are drawn from `listed`.
fn drawn(mode: Mode, listed: Option<usize>) -> Option<u32> {
    u32::try_from(mode.max_draws(listed?)).ok()
}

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
        findings
            .add_arbitrary_code(&definition.image(), "an image that is not a Litmus fault image");
    }
    match definition.command()? {
        ExperimentCommand::Fault(argument) => {
            let fault = HubFault::by_argument(argument);
            if fault.is_none() {
                let accepted = "-name followed by a Litmus hub fault, such as pod-delete";
                findings.errors.push(definition.args().unreadable_unquoted(accepted));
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
    use crate::base::object::Object;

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
            entry.unwrap().unwrap().release < Release::TARGETS
        };
        let old = "go-runner:2.14.0";
        let new = "go-runner:3.1.0";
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
            assert_eq!(sequence_of("pod-delete", &with_sequence(text)), Ok(expected), "{text}");
        }
        assert!(sequence_of("pod-delete", &with_sequence("twice")).is_err());
        let serial_fault = "spring-boot-faults";
        assert_eq!(sequence_of(serial_fault, &with_sequence("")), Ok(Sequence::Serial));
        assert_eq!(sequence_of(serial_fault, &json!([])), Ok(Sequence::Unknown));
    }
}
