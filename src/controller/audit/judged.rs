//! Selects the objects to audit and judges each with the webhook's judge, as if it were being
//! created now.

use std::collections::BTreeSet;

use jiff::Timestamp;

use crate::inventory::{Group, Inventory, is_audited, may_inject};
use crate::judge::{self, Verdict, as_written, judge_again, made_and_others, weigh};
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::policy::{Enforcement, PolicySet, Reason, Violation};
use crate::request::{Request, User};
use crate::run::native;
use crate::run::pin::{RUN_UID, Victim};
use crate::run::sanctioned::{KIND, Sanctioned};
use crate::run::spec::native::{NativeSpec, PodDeleteSpec};
use crate::webhook::run::foreseen;
use crate::{backup, fault};

/// Violations that concern the backups of a database, regardless of the fault.
const OF_BACKUPS: [Reason; 2] = [Reason::BackupStale, Reason::BackupUnknown];

/// Inputs for judging existing objects.
#[derive(Debug, Clone, Copy)]
pub struct Court<'a> {
    /// Inventory of the cluster.
    pub inventory: &'a Inventory,
    /// Policies and exemptions to evaluate.
    pub policies: &'a PolicySet,
    /// ServiceAccount that creates the runs of sanctioned experiments.
    pub account: &'a str,
    /// Time of the evaluation.
    pub now: Timestamp,
}

/// Outcome of judging one existing object.
#[derive(Debug, Clone)]
pub struct Judged {
    /// The verdict.
    pub verdict: Verdict,
    /// Names of the policies that applied to the object.
    pub asked: BTreeSet<String>,
}

/// Selects the chaos objects that may still inject, and the objects suspected of injecting. Leaves
/// out those created by another selected object or by an ExperimentRun, because their parent is
/// judged instead.
pub fn chaos<T>(
    objects: impl Iterator<Item = T>,
    of: impl Fn(&T) -> &Object,
    inventory: &Inventory,
) -> Vec<T> {
    let of_others = |it: &Object| it.label(RUN_UID).is_some() || fault::is_internal(it);
    let stays = |it: &Object| {
        !it.is_leaving()
            && !of_others(it)
            && (may_inject(it, inventory) || is_audited(it, inventory))
    };
    let staying = objects.filter(|it| stays(of(it)));
    let (_, others) = made_and_others(staying.collect(), of);
    others
}

/// Whether a sanctioned experiment has an open run, during which its database is not in its usual
/// state.
#[must_use]
pub fn has_open_run(experiment: &Object) -> bool {
    let active = experiment.at(&["status", "active"]);
    active
        .and_then(serde_json::Value::as_array)
        .is_some_and(|it| !it.is_empty())
}

/// Whether the object is a kind of database to which backup defaults can be added.
#[must_use]
pub fn is_database(object: &Object) -> bool {
    backup::kinds().any(|it| object.is(it.group, it.kind))
}

impl Court<'_> {
    /// Judges an object as if `user` created it. The creator of most objects is unknown, so
    /// `AccountDenied` violations are dropped if `user` has neither a name nor groups.
    #[must_use]
    pub fn judge(self, object: &Object, user: &User) -> Judged {
        if object.is(GROUP, KIND) {
            self.sanctioned(object)
        } else if is_database(object) {
            self.database(object)
        } else {
            self.chaos(object, user)
        }
    }

    fn chaos(self, object: &Object, user: &User) -> Judged {
        let (inventory, policies) = (self.inventory, self.policies);
        let request = Request::create(as_written(object.clone()), user.clone());
        let verdict = judge_again(inventory, policies, &request, self.now);
        let asked = judge::asked((&verdict, &request), (inventory, policies), self.now);
        let named = !user.name.is_empty() || !user.groups.is_empty();
        let counts = |it: &Violation| named || it.reason != Reason::AccountDenied;
        let violations: Vec<Violation> = verdict
            .violations
            .iter()
            .filter(|it| counts(it))
            .cloned()
            .collect();
        Judged {
            verdict: Verdict {
                decision: Verdict::of(&request, violations.clone()).decision,
                violations,
                // The assessment is large and no longer needed.
                assessment: None,
                ..verdict
            },
            asked,
        }
    }

    /// Judges the future runs of a sanctioned experiment, whichever members they target.
    fn sanctioned(self, object: &Object) -> Judged {
        let request = Request::create(as_written(object.clone()), User::named(self.account));
        let refused = |field: &str, why: &str| Judged {
            verdict: judge::forbid(&request, Reason::Unreadable, field, why),
            asked: BTreeSet::new(),
        };
        let around = self.inventory.surroundings();
        let sanctioned = match Sanctioned::compile(object, around) {
            Ok(sanctioned) => sanctioned,
            Err(wrong) => {
                let wrong: Vec<String> = wrong.iter().map(ToString::to_string).collect();
                return refused("spec", &wrong.join("; "));
            }
        };
        let cluster = (self.inventory, self.policies);
        match foreseen((&sanctioned, self.account), cluster, self.now) {
            Err(why) => refused("spec", &why),
            Ok(found) => Judged {
                verdict: Verdict::of(&request, found.violations),
                asked: found.asked,
            },
        }
    }

    /// Checks the backups of a database against what the policies require before chaos may target
    /// it. Missing backups block only chaos and never the database itself, so violations are at
    /// most warnings.
    fn database(self, object: &Object) -> Judged {
        let it = object.reference();
        let request = Request::create(as_written(object.clone()), User::default());
        let names = [&it.group, &it.kind, &it.namespace, &it.name].map(String::as_str);
        let units = self.inventory.groups_in(&it.namespace);
        let units = units.filter(|(_, group)| group.resource() == names);
        let violations = units.flat_map(|(_, unit)| self.of_backups(unit, &request));
        let violations: Vec<Violation> = violations.collect();
        let verdict = if violations.is_empty() {
            Verdict::passed(&request, "not a chaos object")
        } else {
            Verdict::of(&request, violations)
        };
        Judged {
            verdict,
            asked: BTreeSet::new(),
        }
    }

    fn of_backups(self, unit: &Group, request: &Request) -> Vec<Violation> {
        let Some(member) = unit.members.first() else {
            return Vec::new();
        };
        let pod = self.inventory.pod(*member);
        let victim = Victim {
            namespace: &pod.namespace,
            name: &pod.name,
            node: &pod.node_name,
        };
        let kill = NativeSpec {
            pod_delete: Some(PodDeleteSpec::default()),
            ..NativeSpec::default()
        };
        let experiment = native::experiment(&kill, &request.target, &[victim]);
        let cluster = (self.inventory, self.policies);
        let (violations, _) = weigh((&experiment, request), cluster, self.now);
        let of_backups = violations.into_iter();
        let of_backups = of_backups.filter(|it| OF_BACKUPS.contains(&it.reason));
        of_backups
            .map(|it| Violation {
                enforcement: it.enforcement.min(Enforcement::Warn),
                remedy: String::new(),
                field: String::new(),
                ..it
            })
            .collect()
    }
}
