//! What is judged again, and what is said of it: by the judge of the webhook, as if each object were created now.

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

/// What is said of the backups of a database, whatever hits it.
const OF_BACKUPS: [Reason; 2] = [Reason::BackupStale, Reason::BackupUnknown];

/// By what is judged.
#[derive(Debug, Clone, Copy)]
pub struct Court<'a> {
    /// The cluster.
    pub inventory: &'a Inventory,
    /// What is permitted.
    pub policies: &'a PolicySet,
    /// The account that makes the runs of sanctioned experiments.
    pub account: &'a str,
    /// The instant of the judgement.
    pub now: Timestamp,
}

/// What is said of an object that stands there.
#[derive(Debug, Clone)]
pub struct Judged {
    /// The verdict.
    pub verdict: Verdict,
    /// The policies that had a say in it, by name.
    pub asked: BTreeSet<String>,
}

/// Those of these objects that are chaos and may still inject, or are suspected of it. What another of them makes, or a run of ours, is
/// left out: it was judged as that.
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

/// Whether a run of a sanctioned experiment is open: the database is not as it usually is then.
#[must_use]
pub fn has_open_run(experiment: &Object) -> bool {
    let active = experiment.at(&["status", "active"]);
    active
        .and_then(serde_json::Value::as_array)
        .is_some_and(|it| !it.is_empty())
}

/// Whether it is a database that can be given backups.
#[must_use]
pub fn is_database(object: &Object) -> bool {
    backup::kinds().any(|it| object.is(it.group, it.kind))
}

impl Court<'_> {
    /// What is said of an object, as if `user` created it. Who has created it is not known of most: without a name
    /// nobody is refused for who they are.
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
                // It is long, and nobody asks for it any more.
                assessment: None,
                ..verdict
            },
            asked,
        }
    }

    /// What would be said to its runs, whoever is hit.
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

    /// What policies want of its backups before anything may hit it. That it has none keeps nothing but chaos from
    /// it, so that nobody is denied for it.
    fn database(self, object: &Object) -> Judged {
        let it = object.reference();
        let request = Request::create(as_written(object.clone()), User::default());
        let names = [&it.group, &it.kind, &it.namespace, &it.name].map(String::as_str);
        let units = self.inventory.groups_in(&it.namespace);
        let units = units.filter(|(_, group)| group.resource() == names);
        let violations = units.flat_map(|(_, unit)| self.of_backups(unit, &request));
        let violations: Vec<Violation> = violations.collect();
        let verdict = if violations.is_empty() {
            Verdict::passed(&request, "no chaos object")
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
