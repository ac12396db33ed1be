//! Judges an admission request against the inventory and the policies, as one pure function.

pub(crate) mod controller;
mod existing;
mod explain;
mod occasion;
mod reading;
mod records;
mod refusal;
mod standing;
mod suggest;
mod undeclared;
mod verdict;

pub(crate) use explain::NOBODY;
pub use occasion::{Occasion, occasion};
pub use refusal::{compiled, forbid, refuse};
pub use standing::{as_written, asked, judge_again, made_and_others, weigh};
pub use suggest::{Change, Suggestion, apply};
pub use verdict::{Assessment, Decision, Prospect, Verdict};

use std::borrow::Cow;

use jiff::Timestamp;

use crate::blast::{self, BlastRadius};
use crate::fault::{self, Experiment, Recognition, Unreadable};
use crate::inventory::Inventory;
use crate::object::{Object, ObjectRef};
use crate::policy::{self, Case, Enforcement, PolicySet, Reason, Violation};
use crate::request::Request;
use refusal::{broken, rule, unlisted};

/// Judges a request. Every request gets a verdict, regardless of its content.
#[must_use]
pub fn judge(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Verdict {
    let is_unchecked = policies.trust().recognition == Recognition::Unchecked
        && !fault::is_system_account(&request.user);
    let recognition = is_unchecked.then(|| controller::recognize_by_rbac(request, inventory));
    let recognized = recognition
        .flatten()
        .map(|it| policies.with_recognition(it));
    let court = Court {
        inventory,
        policies: recognized.as_ref().unwrap_or(policies),
        request,
        now,
    };
    let mut verdict = court.verdict();
    if verdict.decision == Decision::Deny
        && let Some(hint) = court.controller_hint()
        && let Some(last) = verdict.violations.last_mut()
    {
        // Controllers log the denial message but not always the warnings, so the hint goes into the
        // message.
        let separator = if last.remedy.is_empty() { "" } else { "; " };
        last.remedy = format!("{}{separator}{hint}", last.remedy);
    }
    verdict
}

/// Returns true if the object is a pod of an existing Job. The Job was judged as a whole, with its
/// deadline and under its own name, whether or not it is declared as chaos, and its reservation
/// covers its pods.
fn is_part_of_a_job(inventory: &Inventory, request: &Request, object: &Object) -> bool {
    // Any user can set an owner reference, but only the control plane creates the pods of a Job.
    let made = object.is("", "Pod") && fault::is_system_account(&request.user);
    let Some(("Job", name)) = object.controller().filter(|_| made) else {
        return false;
    };
    let place = &object.reference().namespace;
    let is_it = |it: &ObjectRef| it.kind == "Job" && it.namespace == *place && it.name == name;
    // A Job's reservation is known before the watch reports the Job, and its pods are created
    // immediately.
    let mut live = inventory.active().iter();
    inventory.has_job(place, name) || live.any(|it| is_it(&it.experiment.object))
}

/// Returns the inventory without the live experiments that duplicate `object`: the same object with
/// an unchanged spec (as when it resumes after a pause), or the parent of a new object. An object
/// with a changed spec counts as a separate experiment, and the pods of the old version remain
/// affected.
fn beside<'i>(court: Court<'i>, object: &Object) -> Cow<'i, Inventory> {
    let spec = |object: &Object| object.value().get("spec").cloned();
    match &court.request.old_object {
        Some(old) if spec(old) == spec(object) => court.inventory.without(object),
        Some(_) => Cow::Borrowed(court.inventory),
        None => {
            let by_tool = court.is_by_tool();
            court.inventory.without_those(|active| {
                let other = &active.experiment.object;
                let above = || {
                    fault::is_step_of(object, other)
                        || fault::may_be_run_in(object, &active.experiment)
                };
                by_tool && above() || fault::is_engine_of(object, other)
            })
        }
    }
}

/// Key in `userInfo.extra` under which the API server reports the name of the pod that a token is
/// bound to.
const ASKING_POD: &str = "authentication.kubernetes.io/pod-name";
/// Label that Kubernetes sets on the pods of a Job.
const JOB: &str = "batch.kubernetes.io/job-name";

/// For a request that is not declared as chaos, such as a pod deletion, returns the inventory
/// without the Job or Pod that sent it, unless that is declared as chaos. The sender was already
/// judged with all of its actions, including this one.
fn beside_its_program<'i>(court: Court<'i>, experiment: &Experiment) -> Cow<'i, Inventory> {
    let (user, inventory) = (&court.request.user, court.inventory);
    let place = user.as_service_account();
    let name = user.extra.get(ASKING_POD).and_then(|names| names.first());
    let asks = place.zip(name).filter(|_| !experiment.declared);
    let Some(id) = asks.and_then(|((place, _), name)| inventory.find_pod(place, name)) else {
        return Cow::Borrowed(inventory);
    };
    let pod = inventory.pod(id);
    inventory.without_those(|active| {
        let program = &active.experiment.object;
        let own = match program.kind.as_str() {
            "Job" => pod.label(JOB),
            "Pod" => pod.name.as_str(),
            _ => return false,
        };
        let near = pod.namespace == program.namespace;
        near && program.name == own && !active.experiment.declared
    })
}

/// Inputs of a verdict.
#[derive(Clone, Copy)]
struct Court<'a> {
    inventory: &'a Inventory,
    policies: &'a PolicySet,
    request: &'a Request,
    now: Timestamp,
}

impl Court<'_> {
    fn is_by_tool(self) -> bool {
        self.policies.is_by_tool(self.request)
    }

    /// Returns true if the request comes from a controller, or has no user, as when files are
    /// judged.
    fn is_by_controller(self) -> bool {
        let (user, trust) = (&self.request.user, self.policies.trust());
        let known = fault::is_system_account(user) || trust.is_operator(user);
        known || user.name.is_empty() || trust.is_tool(user)
    }

    fn verdict(self) -> Verdict {
        let (request, inventory, trust) = (self.request, self.inventory, self.policies.trust());
        let occasion = occasion::classify(request, trust);
        let is_looping = trust.recognition == Recognition::Looping;
        match (occasion, inventory.unavailable()) {
            (Occasion::Pass(why), _) => Verdict::passed(request, why),
            // A policy is validated without the inventory, so it can be fixed at any time.
            (Occasion::Rule(object), _) => rule(request, object),
            (Occasion::Forged(_), _) if is_looping && self.only_saves_records() => Verdict::passed(
                request,
                "it only saves records, and another denial would inject again",
            ),
            (occasion, Some(_)) if reading::lacks_evidence(self, &occasion) => Verdict::passed(
                request,
                "it is not declared as chaos, and there is no evidence without an inventory",
            ),
            (_, Some(why)) => self.refuse(Reason::InventoryUnavailable, &unlisted(why)),
            (Occasion::Forged(problem), None) => self.refuse(Reason::ForgedStatus, &problem),
            (Occasion::Change { .. } | Occasion::Removal(_), None)
                if controller::is_by_live_engine(request, inventory) =>
            {
                Verdict::passed(
                    request,
                    "it is the fault of a ChaosEngine, which was judged",
                )
            }
            (Occasion::Change { old, new }, None) => self.hear(fault::read_change(old, new), new),
            (Occasion::Removal(object), None) => {
                self.hear(fault::read_removal(object, request.grace), object)
            }
            (Occasion::Injection(object), None) if is_part_of_a_job(inventory, request, object) => {
                Verdict::passed(request, "it is made of a Job, which was judged")
            }
            (Occasion::Injection(object), None) => self.injection(object),
        }
    }

    fn injection(self, object: &Object) -> Verdict {
        let object = &*reading::with_inherited_label(object, self.inventory);
        let reading = reading::read(self, object);
        let is_undeclared = reading
            .as_ref()
            .is_ok_and(|it| it.as_ref().is_none_or(|it| !it.declared));
        let beside = beside(self, object);
        let court = Court {
            inventory: &beside,
            ..self
        };
        let mut verdict = court.hear(reading, object);
        if is_undeclared {
            court.add_suspicion(&mut verdict, object);
        }
        verdict
    }

    /// Names the setting to use if a denied request looks like a controller's own.
    fn controller_hint(self) -> Option<String> {
        let (user, new) = (&self.request.user, self.request.object.as_ref()?);
        user.as_service_account()
            .filter(|_| fault::is_of_a_tool(new) && !self.is_by_tool())?;
        let old = self.request.old_object.as_ref();
        let writes_status = old.is_some_and(|old| old.at(&["status"]) != new.at(&["status"]));
        (writes_status || fault::is_internal(new)).then(|| {
            format!(
                "if {} is a chaos tool's controller, add it to the setting accounts.tools",
                user.name
            )
        })
    }

    fn hear(self, reading: Result<Option<Experiment>, Unreadable>, object: &Object) -> Verdict {
        match reading {
            Ok(None) => Verdict::passed(self.request, "no chaos object"),
            Ok(Some(experiment)) => {
                let beside = beside_its_program(self, &experiment);
                let court = Court {
                    inventory: &beside,
                    ..self
                };
                court.weigh(experiment, object)
            }
            Err(problem) => self.refuse(Reason::Unreadable, &problem),
        }
    }

    fn weigh(self, experiment: Experiment, object: &Object) -> Verdict {
        if experiment.faults.is_empty() && !experiment.declared {
            return self.noted(&experiment);
        }
        let experiment = if experiment.declared {
            Some(experiment)
        } else {
            undeclared::evidence(experiment, self.inventory)
        };
        let Some(experiment) = experiment else {
            return Verdict::passed(self.request, "it reaches no database");
        };
        let (blast, mut violations) = self.violations(&experiment);
        let read = |old: &Object| reading::read(self, old).ok().flatten();
        let existing = self.continues_existing(&experiment, object, read);
        let mut is_spared = false;
        for violation in violations.iter_mut().filter(|_| existing.is_some()) {
            is_spared |= violation.enforcement == Enforcement::Deny;
            violation.enforcement = violation.enforcement.min(Enforcement::Warn);
        }
        let mut verdict = Verdict::of(self.request, violations);
        if verdict.decision == Decision::Deny {
            verdict.suggestion = suggest::suggest(self, &experiment, object, &verdict.violations);
        }
        verdict.headline = explain::headline(&experiment, &blast, self.inventory);
        let assessment = Assessment { experiment, blast };
        verdict.warnings = explain::warnings(&assessment, &verdict, self);
        verdict
            .warnings
            .extend(existing.filter(|_| is_spared).map(str::to_owned));
        // Without an assessment nothing is reserved, so the request does not depend on the ledger either.
        verdict.assessment = existing.is_none().then(|| Box::new(assessment));
        verdict
    }

    /// Passes an object that injects nothing by itself, and returns its notes as warnings.
    fn noted(self, experiment: &Experiment) -> Verdict {
        let notes = experiment.notes.iter().map(explain::note);
        Verdict {
            warnings: notes.collect(),
            ..Verdict::passed(self.request, "nothing in it injects")
        }
    }

    /// Computes the blast radius of an experiment and returns it with all violations.
    fn violations(self, experiment: &Experiment) -> (BlastRadius, Vec<Violation>) {
        let blast = blast::measure(experiment, self.inventory);
        let case = self.case(experiment, &blast);
        let mut violations = broken(self.policies);
        violations.extend(self.refusals(experiment));
        violations.extend(if experiment.declared {
            policy::evaluate(self.policies, &case)
        } else {
            policy::evaluate_evidence(self.policies, &case)
        });
        (blast, violations)
    }
}

impl<'a> Court<'a> {
    fn case(self, experiment: &'a Experiment, blast: &'a BlastRadius) -> Case<'a> {
        Case {
            request: self.request,
            experiment,
            blast,
            inventory: self.inventory,
            now: self.now,
        }
    }
}
