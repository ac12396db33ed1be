//! Previews the policy verdicts on future runs of an experiment. Each candidate is pinned as a run
//! would pin it, and the result goes through the same `judge`.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::json;

use crate::inventory::{Group, Inventory, PodId};
use crate::judge::{asked, judge, weigh};
use crate::k8s::run_target::{find, is_primary};
use crate::object::Object;
use crate::policy::{PolicySet, Reason, Violation};
use crate::request::{Request, User};
use crate::run::pin::{For, Victim};
use crate::run::sanctioned::Sanctioned;
use crate::run::spec::native::NativeSpec;
use crate::run::spec::sanctioned::TargetsWord;
use crate::run::{native, pin};

/// Reasons that depend only on the time. They are ignored, because the schedules of an experiment
/// determine when it runs, not the time of the preview.
const TIMED: [Reason; 3] = [
    Reason::Blackout,
    Reason::IntervalTooShort,
    Reason::OutsideWindow,
];

/// Policy verdicts on the possible runs of an experiment.
#[derive(Debug, Default)]
pub struct Foreseen {
    /// Violations of any possible run, except those that depend only on the time.
    pub violations: Vec<Violation>,
    /// Names of the policies that would apply.
    pub asked: BTreeSet<String>,
}

impl Foreseen {
    fn add(&mut self, violations: Vec<Violation>, asked: BTreeSet<String>) {
        let lasting = violations.into_iter();
        for violation in lasting.filter(|it| !TIMED.contains(&it.reason)) {
            if !self.violations.contains(&violation) {
                self.violations.push(violation);
            }
        }
        self.asked.extend(asked);
    }
}

/// Inputs for judging the runs of an experiment.
#[derive(Clone, Copy)]
struct Court<'a> {
    sanctioned: &'a Sanctioned,
    inventory: &'a Inventory,
    policies: &'a PolicySet,
    account: &'a str,
    now: Timestamp,
}

/// Previews the policy verdicts on the runs of an experiment, as created by `user`.
///
/// # Errors
/// Returns a message if the experiment has no eligible target, or its targets cannot be determined.
pub fn foreseen(
    (sanctioned, account): (&Sanctioned, &str),
    (inventory, policies): (&Inventory, &PolicySet),
    now: Timestamp,
) -> Result<Foreseen, String> {
    let court = Court {
        sanctioned,
        inventory,
        policies,
        account,
        now,
    };
    let group = find(&sanctioned.spec, &sanctioned.namespace, inventory)?;
    let group = inventory.group(group);
    let (mut candidates, count) = court.candidates(group)?;
    if candidates.is_empty() || count == 0 {
        return Err(format!(
            "the experiment matches no eligible member of {group}"
        ));
    }
    let mut foreseen = Foreseen::default();
    for _ in 0..candidates.len() {
        candidates.rotate_left(1);
        let pods = candidates.iter().take(count).map(|id| inventory.pod(*id));
        let victims: Vec<Victim<'_>> = pods
            .map(|pod| Victim {
                namespace: &pod.namespace,
                name: &pod.name,
                node: &pod.node_name,
            })
            .collect();
        let (violations, asked) = court.judged(&victims)?;
        foreseen.add(violations, asked);
    }
    Ok(foreseen)
}

impl Court<'_> {
    /// Returns the eligible pods, and how many of them a run targets.
    fn candidates(self, group: &Group) -> Result<(Vec<PodId>, usize), String> {
        let inventory = self.inventory;
        let database = group.database.as_deref();
        let is_wanted = |pod: &PodId| {
            let primary = database.is_some_and(|it| is_primary(it, *pod));
            match self.sanctioned.spec.targets {
                TargetsWord::Replicas => !primary,
                TargetsWord::Primary => primary,
                TargetsWord::Any => true,
            }
        };
        let members = group.members.iter().copied();
        let members = members.filter(|pod| inventory.pod(*pod).healthy && is_wanted(pod));
        if let Some(spec) = &self.sanctioned.spec.native {
            let members: Vec<PodId> = members.collect();
            let count = native::wanted(spec, members.len());
            return Ok((members, count));
        }
        let experiment = pin::experiment(self.template()?, inventory.surroundings());
        let experiment = experiment.map_err(|error| error.to_string())?;
        let meant = pin::meant(&experiment, inventory);
        let members: Vec<PodId> = members.filter(|pod| meant.contains(pod)).collect();
        let count = pin::wanted(&experiment, members.len());
        Ok((members, count))
    }

    fn template(&self) -> Result<&Object, String> {
        let template = self.sanctioned.template.as_ref();
        template.ok_or_else(|| "the experiment has no chaos object".to_owned())
    }

    /// Judges a run with these targets. Returns the violations and the names of the policies that
    /// apply.
    fn judged(self, victims: &[Victim<'_>]) -> Result<(Vec<Violation>, BTreeSet<String>), String> {
        if let Some(spec) = &self.sanctioned.spec.native {
            return self.judged_native(spec, victims);
        }
        let (inventory, policies) = (self.inventory, self.policies);
        let around = (inventory, inventory.surroundings());
        let of = For {
            namespace: &self.sanctioned.namespace,
            name: &self.sanctioned.name,
            uid: "run",
            fence: "fence",
        };
        let pinned = pin::pinned(self.template()?, victims, of, around);
        let pinned = pinned.map_err(|error| error.to_string())?;
        let request = Request::create(pinned, User::named(self.account));
        let verdict = judge(inventory, policies, &request, self.now);
        let asked = asked((&verdict, &request), (inventory, policies), self.now);
        Ok((verdict.violations, asked))
    }

    /// Like `judge_run`, for a native fault.
    fn judged_native(
        self,
        spec: &NativeSpec,
        victims: &[Victim<'_>],
    ) -> Result<(Vec<Violation>, BTreeSet<String>), String> {
        let run = (self.sanctioned.namespace.as_str(), &*self.sanctioned.name);
        let run = self.sanctioned.makes(run);
        let experiment = native::experiment(spec, &run, victims);
        let value = json!({"apiVersion": run.api_version(), "kind": run.kind,
            "metadata": {"namespace": run.namespace, "name": run.name}});
        let object = Object::new(value).map_err(|error| error.to_string())?;
        let request = Request::create(object, User::named(self.account));
        let cluster = (self.inventory, self.policies);
        Ok(weigh((&experiment, &request), cluster, self.now))
    }
}
