//! One experiment of a ChaosEngine: the effect, targets and duration of its fault.

use std::time::Duration;

use super::definition::{Defined, Program, may_be_old};
use super::engine::Found;
use super::env::{Env, Knob};
use super::hub::{HubFault, Order, Select, suggestion};
use super::strength::Blow;
use super::target::Aimer;
use crate::fault::{Action, Aim, Effect, Fault, Lifetime, Mode, Overlap, Surroundings, Unreadable};
use crate::object::Field;

const RAMP: Knob = Knob::new("RAMP_TIME", 0);

/// Note for a random interval without a lower bound.
const AT_RANDOM: &str = "with RANDOMNESS, a single number is the maximum wait and the minimum is 0; use a range such as 60-90 to set both";

/// Default number of seconds that an engine waits for targets and helper pods before and after a
/// fault, if health checks are enabled.
const STATUS_CHECK: i64 = 180;

/// Context shared by all experiments of an engine.
pub(super) struct Scene<'a> {
    /// Spec of the engine.
    pub(super) spec: Field<'a>,
    pub(super) namespace: &'a str,
    /// The target string and the path of the field it comes from.
    pub(super) target: (String, String),
    pub(super) surroundings: &'a Surroundings,
}

/// One experiment of an engine: its fault and its environment variables.
pub(super) struct Shot {
    pub(super) env: Env,
    hub: &'static HubFault,
    field: String,
    order: Order,
    /// Whether the fault may be from before 3.0, which does not check the kind of a target.
    old: bool,
}

impl Shot {
    /// Reads an experiment of an engine. Returns `None` if its fault cannot be identified.
    pub(super) fn of(
        item: &Field<'_>,
        scene: &Scene<'_>,
        found: &mut Found,
    ) -> Result<Option<Self>, Unreadable> {
        let name = item.get("name");
        let text = name.required_text()?;
        let defined = Defined::find(scene.surroundings, scene.namespace, text);
        let Some(hub) = fault_of(&name, &defined, found)? else {
            return Ok(None);
        };
        let (env, old) = match &defined {
            Defined::By(definition) => {
                let own = item.get("spec").get("components").get("experimentImage");
                let image = own.text()?.filter(|own| !own.is_empty());
                let image = image.or(definition.faults()?);
                let env = Env::of(item, Some(&definition.env()))?;
                (env, image.is_some_and(may_be_old))
            }
            Defined::Unseen | Defined::Missing => (Env::of(item, None)?, false),
        };
        Ok(Some(Self {
            order: order(&env, hub)?,
            env,
            hub,
            field: item.path().to_owned(),
            old,
        }))
    }

    /// Adds the faults of the experiment and returns its duration, or `None` if it never ends.
    pub(super) fn fire(
        &self,
        scene: &Scene<'_>,
        found: &mut Found,
    ) -> Result<Option<Duration>, Unreadable> {
        let aimer = Aimer::new(&self.env, &scene.target, scene.namespace, self.old)?;
        self.joined(&aimer, found)?;
        let blow = self.blow()?;
        self.kept_near(blow.action, scene)?;
        let duration = self.duration()?;
        let (aims, count) = self.aims(&aimer, blow.effect)?;
        let overlap = self.overlap(duration)?;
        let stretch = self.hub.stretch.filter(|_| !blow.stays);
        let lifetime = stretch.map_or(Lifetime::Forever, |stretch| {
            self.lifetime(duration.saturating_mul(stretch), count, found)
        });
        for (aim, effect) in aims {
            let fault = Fault {
                action: blow.action,
                effect,
                aim,
                lifetime,
                overlap,
                intensity: blow.intensity,
                field: self.field.clone(),
                duration_field: self.env.path(self.hub.duration.name),
                later: found.stopped || overlap != Overlap::AtMost(1),
            };
            let also = blow.also.map(|action| Fault {
                action,
                ..fault.clone()
            });
            found
                .faults
                .extend([Some(fault), also].into_iter().flatten());
        }
        let window = match lifetime {
            Lifetime::For(window) => Some(window),
            Lifetime::Instant | Lifetime::Never => Some(Duration::ZERO),
            Lifetime::Forever => None,
        };
        let around = self.around(scene)?;
        Ok(window.map(|window| window.saturating_add(around)))
    }

    /// Adds a note that multiple labels widen the selection, although most users expect them to
    /// narrow it.
    fn joined(&self, aimer: &Aimer<'_>, found: &mut Found) -> Result<(), Unreadable> {
        let by_label = [Select::Pods, Select::PodsPlain].contains(&self.hub.select);
        if by_label && self.env.list("TARGET_PODS")?.is_empty() && aimer.joins_labels() {
            let message = "pods that match any one of these labels are selected, not only pods that match all of them";
            found.note(aimer.field.clone(), message);
        }
        Ok(())
    }

    /// Rejects a `CHAOS_NAMESPACE` that would run helper pods in another namespace. Stopping the
    /// engine only looks for them in the engine's namespace.
    fn kept_near(&self, action: Action, scene: &Scene<'_>) -> Result<(), Unreadable> {
        const NAME: &str = "CHAOS_NAMESPACE";
        let home = self.env.text(NAME)?;
        let is_near = [home, scene.namespace].contains(&"") || home == scene.namespace;
        if !is_near && !is_done_at_once(action) {
            let accepted = "no such variable: helper pods would run in that namespace and continue after the engine is stopped; set the target namespace in selectors or appinfo";
            self.env.refuse(NAME, accepted);
        }
        Ok(())
    }

    /// Returns the total time that the engine waits before and after the fault.
    fn around(&self, scene: &Scene<'_>) -> Result<Duration, Unreadable> {
        let ramp = u64::from(self.env.number(RAMP)?.most);
        let check = if self.checks(scene)? {
            let timeouts = scene.spec.get("components").get("statusCheckTimeouts");
            let timeout = timeouts.get("timeout").integer()?.unwrap_or(STATUS_CHECK);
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
    fn checks(&self, scene: &Scene<'_>) -> Result<bool, Unreadable> {
        const NAME: &str = "DEFAULT_HEALTH_CHECK";
        if self.env.may_be_published(NAME) {
            return Ok(false);
        }
        if self.env.sets(NAME) {
            return Ok(self.env.text(NAME)? != "false");
        }
        Ok(scene
            .spec
            .get("defaultHealthCheck")
            .boolean()?
            .unwrap_or(false))
    }

    fn blow(&self) -> Result<Blow, Unreadable> {
        let mut blow = Blow {
            action: self.hub.action,
            effect: self.hub.effect,
            intensity: self.hub.intensity,
            also: None,
            stays: self.hub.stretch.is_none(),
        };
        if let Some(read) = self.hub.strength {
            read(&self.env, &mut blow)?;
        }
        Ok(blow)
    }

    fn duration(&self) -> Result<Duration, Unreadable> {
        let seconds = self.env.number(self.hub.duration)?.most;
        if seconds == 0 {
            let accepted = "an integer number of seconds, at least 1 and without a unit: this value is read as 0, which makes some faults run forever";
            return Err(self.env.unreadable(self.hub.duration.name, accepted));
        }
        Ok(Duration::from_secs(u64::from(seconds)))
    }

    /// Returns the targets with their effects, and the number of targets. The number is `None` if
    /// it depends on the cluster state.
    fn aims(&self, aimer: &Aimer<'_>, effect: Effect) -> Result<Aims, Unreadable> {
        let one = |aim: Aim| (vec![(aim, effect)], Some(1));
        Ok(match self.hub.select {
            Select::Pods | Select::PodsPlain => {
                let mut choice = aimer.pods(self.hub.select == Select::PodsPlain)?;
                // In serial order, each target recovers before the next is hit, unless targets stay
                // down.
                let recovers = effect < Effect::Down && !self.hub.redraws;
                if self.order == Order::InTurn && recovers {
                    choice.target.mode = Mode::One;
                }
                (vec![(Aim::Pods(choice.target), effect)], choice.count)
            }
            Select::ManyNodes => {
                let choice = aimer.many_nodes()?;
                (vec![(Aim::Nodes(choice.target), effect)], choice.count)
            }
            Select::Machines(list) => {
                let aims = aimer.machines(list)?;
                let count = u32::try_from(aims.len()).ok();
                (aims.into_iter().map(|aim| (aim, effect)).collect(), count)
            }
            Select::Partition => one(Aim::Pods(aimer.partition()?)),
            Select::Workloads => (aimer.workloads()?, Some(1)),
            Select::Broker => one(Aim::Pods(aimer.broker()?)),
            Select::OneNode => one(Aim::Nodes(aimer.one_node()?)),
            Select::Elsewhere(why) => one(Aim::Unknown(why.to_owned())),
        })
    }

    /// Returns the total lifetime. In serial order, each target is hit for the full duration.
    fn lifetime(&self, each: Duration, count: Option<u32>, found: &mut Found) -> Lifetime {
        let together = self.order == Order::Together || self.hub.redraws;
        let turns = if together { Some(1) } else { count };
        let Some(turns) = turns else {
            found.note(
                self.env.path("SEQUENCE"),
                "an unknown number of targets is hit serially, each for the full duration; list them in TARGET_PODS, or use parallel",
            );
            return Lifetime::Forever;
        };
        Lifetime::For(each.saturating_mul(turns.max(1)))
    }

    /// Returns how many rounds may overlap. A fault that selects new targets in each round may hit
    /// one before the previous one has recovered.
    fn overlap(&self, duration: Duration) -> Result<Overlap, Unreadable> {
        let interval = Knob::new("CHAOS_INTERVAL", 5).program(10);
        if !self.hub.redraws {
            return Ok(Overlap::AtMost(1));
        }
        let random = self.env.is_on("RANDOMNESS", false)?;
        let interval = if random { interval.ranged() } else { interval };
        let mut least = self.env.number(interval)?.least;
        if random && !self.env.text(interval.name)?.contains('-') {
            self.env.note(interval.name, AT_RANDOM);
            least = 0;
        }
        let rounds = duration.as_secs().div_ceil(u64::from(least).max(1));
        Ok(Overlap::AtMost(
            u32::try_from(rounds).unwrap_or(u32::MAX).max(1),
        ))
    }
}

/// The targets with their effects, and the number of targets to hit in sequence.
type Aims = (Vec<(Aim, Effect)>, Option<u32>);

/// Returns the fault that an experiment runs, or `None` if its ChaosExperiment is missing or does
/// not identify one.
fn fault_of(
    name: &Field<'_>,
    defined: &Defined<'_>,
    found: &mut Found,
) -> Result<Option<&'static HubFault>, Unreadable> {
    let text = name.required_text()?;
    let published = HubFault::named(text);
    let definition = match defined {
        Defined::By(definition) => definition,
        Defined::Unseen => {
            let fault = published.ok_or_else(|| name.unreadable(suggestion(text)))?;
            found.unseen(name);
            return Ok(Some(fault));
        }
        Defined::Missing => {
            let refusal = name.unreadable(
                "the name of an existing ChaosExperiment in this namespace: install it first, because one that is created before the engine runs would not be evaluated",
            );
            found.refusals.push(refusal);
            return Ok(published);
        }
    };
    if definition.faults()?.is_none() {
        found.arbitrary(
            &definition.image(),
            "an image that is not a Litmus fault image",
        );
    }
    match definition.program()? {
        Program::Fault(program) => {
            let fault = HubFault::run_as(program);
            if fault.is_none() {
                let accepted = "-name followed by a Litmus hub fault, such as pod-delete";
                found.refusals.push(definition.args().unreadable(accepted));
            }
            Ok(fault)
        }
        Program::Commands => {
            found.arbitrary(&definition.args(), "a custom command");
            Ok(published)
        }
    }
}

fn order(env: &Env, hub: &HubFault) -> Result<Order, Unreadable> {
    const NAME: &str = "SEQUENCE";
    let accepted = "parallel, serial or random";
    match env.text(NAME)?.to_ascii_lowercase().as_str() {
        "parallel" => Ok(Order::Together),
        "serial" => Ok(Order::InTurn),
        "random" => Ok(Order::Either),
        "" if hub.order == Order::Refused => Err(env.unreadable(NAME, accepted)),
        // The published ChaosExperiments specify parallel, regardless of the binary's default.
        "" if hub.order != Order::Together && env.may_be_published(NAME) => Ok(Order::Either),
        "" => Ok(hub.order),
        _ => Err(env.unreadable(NAME, accepted)),
    }
}

/// Whether an action leaves nothing for a helper pod to revert.
pub(super) fn is_done_at_once(action: Action) -> bool {
    [Action::PodKill, Action::Scale].contains(&action)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::object::Object;

    #[test]
    fn a_deleted_pod_leaves_nothing_to_take_back() {
        assert!(is_done_at_once(Action::PodKill));
        assert!(!is_done_at_once(Action::NetworkLoss));
    }

    #[test]
    fn the_image_that_an_engine_names_counts_over_that_of_the_definition() {
        let is_old = |own: &str, defined: &str| {
            let definition = Object::new(json!({
                "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
                "metadata": {"name": "pod-delete", "namespace": "db"},
                "spec": {"definition": {"image": defined}}
            }))
            .unwrap();
            let surroundings = Surroundings::of(&[definition]);
            let spec = json!({"components": {"experimentImage": own}});
            let experiment = json!({"name": "pod-delete", "spec": spec});
            let item = Field::at("", &experiment);
            let scene = Scene {
                spec: item.get("spec"),
                namespace: "db",
                target: (String::new(), String::new()),
                surroundings: &surroundings,
            };
            let shot = Shot::of(&item, &scene, &mut Found::default());
            shot.unwrap().unwrap().old
        };
        let (old, new) = ("go-runner:2.14.0", "go-runner:3.1.0");
        assert!(is_old("", old));
        assert!(is_old(old, new));
        assert!(!is_old(new, old));
    }

    #[test]
    fn victims_are_taken_in_the_order_that_is_said_or_else_may_be_published() {
        let taken = |fault: &str, variables: &Value| {
            let experiment = json!({"spec": {"components": {"env": variables}}});
            let env = Env::of(&Field::at("", &experiment), None).unwrap();
            order(&env, HubFault::named(fault).unwrap())
        };
        let said = |text: &str| json!([{"name": "SEQUENCE", "value": text}]);
        for (text, expected) in [
            ("parallel", Order::Together),
            ("Serial", Order::InTurn),
            ("random", Order::Either),
        ] {
            assert_eq!(taken("pod-delete", &said(text)), Ok(expected), "{text}");
        }
        assert!(taken("pod-delete", &said("twice")).is_err());
        let by_itself = "spring-boot-faults";
        assert_eq!(taken(by_itself, &said("")), Ok(Order::InTurn));
        assert_eq!(taken(by_itself, &json!([])), Ok(Order::Either));
    }
}
