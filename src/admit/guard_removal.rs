//! Finds what a request takes away from firebreak itself: its namespace, a policy or one of its CRDs.
//!
//! That is admitted, so that an uninstallation works, but never in silence. Only the records of kept volumes need a
//! confirmation, because nothing can write them again.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::Context;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::intervention::{Area, EndedGuard, Intervention};
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::{Advice, advice, command};
use crate::base::request::{Operation, Request, User};
use crate::guard::case;
use crate::guard::deletion::confirmation::CONFIRM;
use crate::guard::deletion::{CRD, HOUSEKEEPERS, annotate, name_list};
use crate::guard::judge::{Guard, Verdict};
use crate::guard::policy::{Policy, PolicySet, Reason, UPDATES_LIMIT, Violation, built_in_policy};
use crate::model::inventory::Group;

/// Number of databases that a record names for each guard.
const MAX_RECORDED: usize = 32;

/// What a request takes away.
enum Removed<'r> {
    AllGuards,
    Policy(&'r str),
    Records,
    /// The objects of another of firebreak's kinds, with the plural of that.
    Objects(&'r str),
}

pub(crate) struct GuardRemoval {
    ended: Vec<EndedGuard>,
    /// What follows from it, each as the rest of a sentence.
    effects: Vec<String>,
    /// The claims of deleted databases whose kept volumes lose their records, each as `NAMESPACE/NAME`.
    unrecorded: Vec<String>,
}

/// Whether a request may take a guard away, judging by its kind.
pub(crate) fn may_remove_guard(request: &Request) -> bool {
    let target = &request.target;
    let is_policy = target.kind == POLICY && target.group == GROUP;
    match request.operation {
        Operation::Create | Operation::Update => is_policy && request.subresource.is_empty(),
        Operation::Delete => is_policy || target.kind == "Namespace" || target.kind == CRD.1,
        Operation::Connect => false,
    }
}

fn removed<'r>(context: Context<'_>, request: &'r Request) -> Option<Removed<'r>> {
    // A new policy takes the place of the built-in one of its name.
    if request.operation == Operation::Create {
        let name = request.object.as_ref()?.reference().name.as_str();
        return built_in_policy(name).map(|_| Removed::Policy(name));
    }

    let old = request.old_object.as_ref().filter(|old| !old.is_terminating())?;
    let name = old.reference().name.as_str();
    if old.is(GROUP, POLICY) {
        return Some(Removed::Policy(name));
    }
    if old.is("", "Namespace") {
        let account = User::named(context.run_account());
        return (account.as_service_account()?.0 == name).then_some(Removed::AllGuards);
    }
    let (plural, group) = name.split_once('.').filter(|_| old.is(CRD.0, CRD.1))?;
    (group == GROUP).then_some(match plural {
        "blastradiuspolicies" => Removed::AllGuards,
        "historypages" => Removed::Records,
        other => Removed::Objects(other),
    })
}

/// Returns the databases that one set of policies guards in an area, and another does not.
fn unguarded(context: Context<'_>, area: Area, remaining: &[&Policy]) -> Vec<String> {
    let inventory = context.inventory;
    let loses_guard = |group: &&Group| {
        group.database.is_some()
            && !group.is_scratch
            && context
                .policies
                .policies()
                .iter()
                .any(|policy| policy.enforces(area, group, inventory))
            && !remaining.iter().any(|policy| policy.enforces(area, group, inventory))
    };
    let groups = inventory.groups().map(|(_, group)| group).filter(loses_guard);
    let names: BTreeSet<String> =
        groups.map(|group| format!("{}/{}", group.namespace, group.name)).collect();
    names.into_iter().collect()
}

fn list(names: &[String]) -> String {
    name_list(names.iter().map(String::as_str))
}

impl GuardRemoval {
    /// Returns `None` for a request that takes nothing away.
    pub(crate) fn of(context: Context<'_>, request: &Request) -> Option<Self> {
        if !may_remove_guard(request) || HOUSEKEEPERS.contains(&request.user.name.as_str()) {
            return None;
        }
        let mut removal = Self { ended: Vec::new(), effects: Vec::new(), unrecorded: Vec::new() };
        match removed(context, request)? {
            Removed::AllGuards => removal.end_guards(context, &[]),
            Removed::Policy(name) => {
                // The deletion of a policy brings the built-in one of its name back.
                let successor = request.object.as_ref().or(built_in_policy(name));
                let updated = PolicySet::compile(successor).ok()?;
                let others =
                    context.policies.policies().iter().filter(|policy| policy.name != name);
                removal.end_guards(context, &others.chain(updated.policies()).collect::<Vec<_>>());
            }
            Removed::Records => removal.end_records(context),
            Removed::Objects(plural) if !context.policies.is_empty() => {
                removal.effects.push(format!(
                    "deletes all {plural}, and firebreak works without them until the CRD is back"
                ));
            }
            Removed::Objects(_) => {}
        }
        (!removal.effects.is_empty()).then_some(removal)
    }

    fn end_guards(&mut self, context: Context<'_>, remaining: &[&Policy]) {
        for area in Area::ALL {
            let databases = unguarded(context, area, remaining);
            if !databases.is_empty() {
                self.ended.push(EndedGuard { area, databases });
            }
        }
        for same in self.ended.chunk_by(|one, other| one.databases == other.databases) {
            let areas: Vec<&str> = same.iter().map(|guard| guard.area.name()).collect();
            self.effects.push(format!(
                "ends the guard on {} for {}",
                areas.join(" and "),
                list(&same[0].databases)
            ));
        }
    }

    fn end_records(&mut self, context: Context<'_>) {
        let kept = context.inventory.released_volumes().iter().filter(|volume| volume.is_kept);
        self.unrecorded =
            kept.map(|volume| format!("{}/{}", volume.namespace, volume.claim)).collect();
        if !self.unrecorded.is_empty() {
            self.effects.push(format!(
                "deletes the records that are needed to bring back the kept volumes of {}",
                list(&self.unrecorded)
            ));
        }
        let guarded = unguarded(context, Area::Data, &[]);
        if !guarded.is_empty() {
            self.effects
                .push(format!("deletes the history, and the records of {}", list(&guarded)));
        }
    }

    pub(super) fn verdict(&self, context: Context<'_>, request: &Request) -> Verdict {
        let sentences = self.effects.iter().map(|effect| format!("this {effect}"));
        let mut sentences: Vec<String> = sentences.collect();
        let is_confirmed =
            request.old_object.as_ref().is_some_and(|old| old.annotation(CONFIRM).is_some());
        let mut violations = Vec::new();
        if let Some(policy) = context.policies.denying_harmful_updates()
            && !self.unrecorded.is_empty()
            && !is_confirmed
        {
            violations.push(Violation {
                policy: policy.name.clone(),
                limit: UPDATES_LIMIT.to_owned(),
                message: sentences.remove(0),
                remedy: Advice::run(
                    advice![
                        "first bring them back or free them, as ",
                        command!("firebreak backups --volumes"),
                        " shows; or if you mean it, confirm that and retry"
                    ],
                    annotate(request, &format!("{CONFIRM}=records")),
                ),
                ..Violation::new(Reason::DeletionUnconfirmed)
            });
        }
        Verdict {
            subject: case::subject(request),
            warnings: sentences.into_iter().map(Advice::from).collect(),
            ..Verdict::of(request, violations).by(Guard::Installation)
        }
    }

    /// Returns its entry in the history.
    pub(crate) fn record(&self, request: &Request, now: Timestamp) -> Intervention {
        let first = |guard: &EndedGuard| EndedGuard {
            area: guard.area,
            databases: guard.databases.iter().take(MAX_RECORDED).cloned().collect(),
        };
        let verb = match request.operation {
            Operation::Create => "its creation",
            Operation::Delete => "its deletion",
            Operation::Update | Operation::Connect => "its update",
        };
        Intervention {
            time: Rfc3339Time(now),
            user: request.user.name.clone(),
            object: case::subject(request).to_string(),
            namespaces: Vec::new(),
            effect: format!("{verb} {}", self.effects.join(", and ")),
            reason: String::new(),
            ended_guards: self.ended.iter().map(first).collect(),
        }
    }
}
