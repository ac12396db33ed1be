//! What policies would say to the runs of an experiment: victims are named as a run names them, whoever is chosen,
//! and the same judge is asked.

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

/// When it runs is said by its schedules, and not by when somebody looks.
const TIMED: [Reason; 3] = [
    Reason::Blackout,
    Reason::IntervalTooShort,
    Reason::OutsideWindow,
];

/// What policies would say.
#[derive(Debug, Default)]
pub struct Foreseen {
    /// Everything that some run would not keep, but for what time alone changes.
    pub violations: Vec<Violation>,
    /// The policies that would have a say, by name.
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

/// Who judges the runs of an experiment, and by what.
#[derive(Clone, Copy)]
struct Court<'a> {
    sanctioned: &'a Sanctioned,
    inventory: &'a Inventory,
    policies: &'a PolicySet,
    account: &'a str,
    now: Timestamp,
}

/// What policies would say to the runs of an experiment, which this account makes.
///
/// # Errors
/// When there is nobody whom it could hit, or it cannot be told; a phrase.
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
        return Err(format!("it fits no member of {group} that may be hit"));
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
    /// Who may be hit, and how many of them are.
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
        template.ok_or_else(|| "it has no chaos object".to_owned())
    }

    /// What is said to a run with these victims, and by which policies.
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

    /// The same of what is done without a tool.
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
