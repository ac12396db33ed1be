//! Judges an admission request against the inventory and the policies, as one pure function.

mod basis;
pub(crate) mod controller;
mod existing;
mod explain;
mod liveness;
mod request_class;
mod network_policy;
mod ordinary;
mod parse;
mod records;
mod denial;
mod removal;
mod reevaluate;
mod render;
mod stops;
mod suggest;
mod undeclared;
mod verdict;

pub(crate) use basis::{CANNOT_RUN, COULD_NOT_BE_JUDGED, Gap};
pub use basis::{Guard, Pass, PassKind};
pub(crate) use denial::compilation_verdict;
pub(crate) use denial::policy_independent;
pub(crate) use denial::{deny_always, deny_under_policies};
pub(crate) use explain::{
    NO_MATCHING_PODS, PODS_NOT_IN_FILES, violation_warnings, warned_violations,
};
pub(crate) use parse::end_with_workflow;
pub(crate) use reevaluate::judge_without_object;
pub(crate) use reevaluate::{evaluate_experiment, judge_again, partition_owned, without_status};
pub(crate) use render::{exempt_in_cluster, merge_violations};
pub use request_class::{RequestClass, classify_request};
pub(crate) use stops::{Reading, is_chaos, is_in_scope};
pub use suggest::{Change, Suggestion, apply};
pub(crate) use verdict::Assessment;
pub use verdict::{Decision, ImpactSummary, Verdict};

use std::borrow::Cow;

use jiff::Timestamp;

use crate::base::advice::Advice;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::Request;
use crate::chaos::{self, Experiment, Fault, Recognition, Unreadable};
use crate::guard::blast::{self, BlastRadius};
use crate::guard::policy::{
    self, Enforcement, Evaluation, PolicyCase, PolicySet, Reason, Violation,
};
use crate::model::inventory::Inventory;
use denial::{invalid_policy_violations, inventory_unavailable, validate_policy};

/// Judges a request. Every request gets a verdict, regardless of its content.
#[must_use]
pub fn judge(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Verdict {
    let inventory = &*policies.isolate(inventory);
    let is_unchecked = policies.trust().recognition == Recognition::Unchecked
        && (!chaos::is_system_account(&request.user)
            || policies.judges_autoscaler(request, inventory));
    let recognition = is_unchecked.then(|| controller::recognize_by_rbac(request, inventory));
    let recognized = recognition.flatten().map(|it| policies.with_recognition(it));
    let context =
        JudgeContext { inventory, policies: recognized.as_ref().unwrap_or(policies), request, now };
    let mut verdict = context.verdict();
    if verdict.decision == Decision::Deny
        && let Some(hint) = context.controller_hint()
        && let Some(last) = verdict.violations.last_mut()
    {
        // Controllers log the denial message but not always the warnings, so the hint goes into the
        // message.
        last.remedy = std::mem::take(&mut last.remedy).and(hint);
    }
    context.apply_stops(&mut verdict);

    match verdict.passed {
        Some(pass)
            if pass == Pass::NO_CHAOS && request.object.iter().any(stops::is_labelled_program) =>
        {
            verdict.passed = Some(Pass::UNKNOWN_FAULT);
        }
        Some(pass) if pass == Pass::NO_CHAOS => {
            verdict.passed = Some(ordinary::pass_without_chaos(&request.target, inventory));
        }
        None if verdict.guards.is_empty() => verdict = verdict.by(Guard::Chaos),
        Some(_) | None => {}
    }
    verdict
}

/// Returns true if the object is a pod of an existing Job. The Job was judged as a whole, with its
/// deadline and under its own name, whether or not it is declared as chaos, and its reservation
/// covers its pods.
fn is_pod_of_existing_job(inventory: &Inventory, request: &Request, object: &Object) -> bool {
    // Any user can set an owner reference, but only the control plane creates the pods of a Job.
    let created_by_cluster = object.is("", "Pod") && chaos::is_system_account(&request.user);
    let Some(("Job", name)) = object.controller().filter(|_| created_by_cluster) else {
        return false;
    };
    let namespace = &object.reference().namespace;
    let is_owner =
        |it: &ObjectRef| it.kind == "Job" && it.namespace == *namespace && it.name == name;
    // A Job's reservation is known before the watch reports the Job, and its pods are created
    // immediately.
    let mut live = inventory.active().iter();
    inventory.has_job(namespace, name) || live.any(|it| is_owner(&it.experiment.object))
}

/// Returns the inventory without the live experiments that duplicate `object`: the same object with
/// an unchanged spec (as when it resumes after a pause), or the parent of a new object. An object
/// with a changed spec counts as a separate experiment, and the pods of the old version remain
/// affected.
fn inventory_without_duplicates<'i>(
    context: JudgeContext<'i>,
    object: &Object,
) -> Cow<'i, Inventory> {
    let spec = |object: &Object| object.value().get("spec").cloned();
    match &context.request.old_object {
        Some(old) if spec(old) == spec(object) => context.inventory.without(object),
        Some(_) => Cow::Borrowed(context.inventory),
        None => {
            let by_tool = context.is_by_tool();
            context.inventory.without_matching(|active| {
                let other = &active.experiment.object;
                let is_parent = || {
                    chaos::is_step_of(object, other)
                        || chaos::may_be_run_in(object, &active.experiment)
                };
                by_tool && is_parent() || chaos::is_engine_of(object, other)
            })
        }
    }
}

/// Label that Kubernetes sets on the pods of a Job.
const JOB_NAME_LABEL: &str = "batch.kubernetes.io/job-name";

/// For a request that is not declared as chaos, such as a pod deletion, returns the inventory
/// without the Job or Pod that sent it, unless that is chaos of no run. The sender was already
/// judged with all of its actions, including this one.
fn inventory_without_sender<'i>(
    context: JudgeContext<'i>,
    experiment: &Experiment,
) -> Cow<'i, Inventory> {
    let inventory = context.inventory;
    let sender = controller::sender_pod(context.request, inventory);
    let (Some(pod), false) = (sender, experiment.declared) else {
        return Cow::Borrowed(inventory);
    };
    inventory.without_matching(|active| {
        let workload = &active.experiment.object;
        let sender_name = match workload.kind.as_str() {
            "Job" => pod.label(JOB_NAME_LABEL),
            "Pod" => pod.name.as_str(),
            _ => return false,
        };
        let same_namespace = pod.namespace == workload.namespace;
        let is_of_run = pod.labels.get(chaos::run_job::RUN_UID_LABEL).is_some();
        same_namespace && workload.name == sender_name && (!active.experiment.declared || is_of_run)
    })
}

const RESUMED_RUN_REMEDY: &str = "a paused run of this Schedule would resume on the pods that it has \
     recorded; delete that run first";

/// Inputs of a verdict.
#[derive(Clone, Copy)]
struct JudgeContext<'a> {
    inventory: &'a Inventory,
    policies: &'a PolicySet,
    request: &'a Request,
    now: Timestamp,
}

impl JudgeContext<'_> {
    fn is_by_tool(self) -> bool {
        self.policies.is_by_tool(self.request)
    }

    /// Returns true if the request comes from a controller, or has no user, as when files are
    /// judged.
    fn is_by_controller(self) -> bool {
        let user = &self.request.user;
        let trust = self.policies.trust();
        let is_recognized = chaos::is_system_account(user) || trust.is_operator(user);
        is_recognized || user.name.is_empty() || trust.is_tool(user)
    }

    fn verdict(self) -> Verdict {
        let request = self.request;
        let inventory = self.inventory;
        let is_looping = self.policies.trust().recognition == Recognition::Looping;
        match (self.classify(), inventory.unavailable()) {
            (RequestClass::Pass(removal::ALREADY_DOWN), _) => self.pass_repair(),
            (RequestClass::Pass(cause), _) => Verdict::passed(request, cause),
            // A policy is validated without the inventory, so it can be fixed at any time.
            (RequestClass::Rule(object), _) => {
                validate_policy(request, object).by(Guard::Configuration)
            }
            (RequestClass::Forged(_), _) if is_looping && self.only_saves_records() => {
                Verdict::passed(
                    request,
                    Pass::not_checked(
                        "it only saves records, and another denial would inject again",
                    ),
                )
            }
            (class, Some(_)) if parse::lacks_evidence(self, &class) => Verdict::passed(
                request,
                Pass::not_checked(
                    "it is not declared as chaos, and there is no evidence without an inventory",
                ),
            ),
            (RequestClass::Change { .. } | RequestClass::Removal(_), None)
                if controller::is_by_live_engine(request, inventory) =>
            {
                Verdict::passed(
                    request,
                    Pass::harmless("it is the fault of a ChaosEngine, which was judged"),
                )
            }
            (RequestClass::Removal(_), None) if self.is_fault_of_job() => Verdict::passed(
                request,
                Pass::harmless("it is the fault of a run's Job, which was judged"),
            ),
            (RequestClass::Removal(object), _) => self.judge_removal(object),
            (_, Some(cause)) => {
                self.refuse(Reason::InventoryUnavailable, &inventory_unavailable(cause))
            }
            (RequestClass::Forged(problem), None) => self.refuse(Reason::ForgedStatus, &problem),
            (RequestClass::Change { old, new }, None) => {
                self.judge_parsed(chaos::read_change(old, new), new)
            }
            (RequestClass::Injection(object), None)
                if is_pod_of_existing_job(inventory, request, object) =>
            {
                Verdict::passed(request, Pass::harmless("it is made of a Job, which was judged"))
            }
            (RequestClass::Injection(object), None) => self.judge_injection(object),
        }
    }

    fn judge_injection(self, object: &Object) -> Verdict {
        let object = &*parse::with_inherited_label(object, self.inventory);
        let parsed = parse::read(self, object);
        let resumed = parsed.iter().flatten().find_map(|it| self.resumed_runs(it, object));
        let is_undeclared =
            parsed.as_ref().is_ok_and(|it| it.as_ref().is_none_or(|it| !it.declared));
        let others = inventory_without_duplicates(self, object);
        let context = JudgeContext { inventory: &others, ..self };
        let mut verdict = context.judge_parsed(parsed, object);
        if let Some(resumed) = resumed {
            let of_runs = context.judge_experiment(resumed, object);
            if of_runs.decision > verdict.decision {
                // No change to the Schedule moves a run off its recorded pods.
                verdict = Verdict { suggestion: None, ..of_runs };
                for violation in &mut verdict.violations {
                    violation.field.clear();
                    violation.remedy = RESUMED_RUN_REMEDY.into();
                }
            }
        }
        if is_undeclared {
            context.add_suspicion(&mut verdict, object);
        }
        verdict
    }

    /// Returns the faults of the paused runs of a Schedule that is being resumed. Chaos Mesh resumes
    /// them under its own account, on the pods that they have recorded.
    fn resumed_runs(self, experiment: &Experiment, schedule: &Object) -> Option<Experiment> {
        let was_paused = self.request.old_object.iter().any(chaos::is_paused);
        if !was_paused || chaos::is_paused(schedule) || schedule.reference().kind != "Schedule" {
            return None;
        }
        let runs = self.inventory.paused_runs(&schedule.reference().name);
        let runs = runs.filter(|it| it.ends.is_none_or(|ends| self.now < ends));
        let faults: Vec<Fault> = runs.flat_map(|it| it.faults.iter().cloned()).collect();
        (!faults.is_empty()).then(|| Experiment { faults, schedule: None, ..experiment.clone() })
    }

    /// Names the setting to use if a denied request looks like a controller's own.
    fn controller_hint(self) -> Option<String> {
        let user = &self.request.user;
        let new = self.request.object.as_ref()?;
        user.as_service_account().filter(|_| chaos::is_tool_object(new) && !self.is_by_tool())?;
        let old = self.request.old_object.as_ref();
        let writes_status = old.is_some_and(|old| old.at(&["status"]) != new.at(&["status"]));
        (writes_status || chaos::is_internal(new)).then(|| {
            format!(
                "if {} is a chaos tool's controller, add it to the setting accounts.tools",
                user.name
            )
        })
    }

    fn judge_parsed(
        self,
        parsed: Result<Option<Experiment>, Unreadable>,
        object: &Object,
    ) -> Verdict {
        match parsed {
            Ok(None) => Verdict::passed(self.request, Pass::NO_CHAOS),
            Ok(Some(experiment)) => {
                let others = inventory_without_sender(self, &experiment);
                let context = JudgeContext { inventory: &others, ..self };
                context.judge_experiment(experiment, object)
            }
            Err(problem) => self.refuse(Reason::Unreadable, &problem),
        }
    }

    fn judge_experiment(self, mut experiment: Experiment, object: &Object) -> Verdict {
        if experiment.faults.is_empty() && !experiment.declared {
            return self.pass_with_notes(&experiment);
        }
        let read = |old: &Object| parse::read(self, old).ok().flatten();
        let mut blocked = Vec::new();
        if !experiment.declared {
            blocked.extend(
                experiment
                    .faults
                    .iter()
                    .flat_map(|fault| network_policy::blocked_by(fault, self.inventory)),
            );
            let Some(evidence) = undeclared::evidence(&experiment, self.inventory) else {
                let is_existing = || self.continues_existing(&experiment, object, read).is_some();
                return self.without_evidence(&experiment, &blocked, is_existing);
            };
            experiment = evidence;
        }
        let (blast, Evaluation { mut violations, policies }) = self.evaluate(&experiment);
        if !blocked.is_empty() && experiment.faults.iter().all(network_policy::is_isolation) {
            network_policy::keep_certain(&mut violations, &blocked);
        }
        let existing = self.continues_existing(&experiment, object, read);
        let mut is_downgraded = false;
        let is_waived =
            |found: &Violation| existing.is_some_and(|cause| existing::is_waived(found, cause));
        for violation in violations.iter_mut().filter(|found| is_waived(found)) {
            is_downgraded |= violation.enforcement == Enforcement::Deny;
            violation.enforcement = violation.enforcement.min(Enforcement::Warn);
        }
        let is_maintenance =
            policy::Maintenance::of(self.policies, &self.case(&experiment, &blast)).is_some();
        let guard = if is_maintenance { Guard::Maintenance } else { Guard::Chaos };
        let mut verdict = Verdict { policies, ..Verdict::of(self.request, violations).by(guard) };
        if verdict.decision == Decision::Deny {
            verdict.suggestion = suggest::suggest(self, &experiment, object, &verdict.violations);
        }
        verdict.headline = explain::headline(&experiment, &blast, self.inventory);
        if policy::is_taint(&self.case(&experiment, &blast)) {
            verdict.headline = explain::taint_headline(&blast, &verdict.subject.name);
        }
        let assessment = Assessment { experiment, blast };
        verdict.warnings = explain::warnings(&assessment, &verdict, self);
        verdict.warnings.extend(network_policy::warnings(&blocked));
        let is_admitted = verdict.decision != Decision::Deny;
        verdict
            .warnings
            .extend(existing.filter(|_| is_downgraded && is_admitted).map(Advice::from));
        // Without an assessment nothing is reserved, so the request does not depend on the ledger either.
        verdict.assessment = existing.is_none().then(|| Box::new(assessment));
        verdict
    }

    /// Passes an object that injects nothing by itself, and returns its notes as warnings.
    fn pass_with_notes(self, experiment: &Experiment) -> Verdict {
        let notes = experiment.notes.iter().map(explain::note);
        Verdict {
            warnings: notes.map(Advice::from).collect(),
            ..Verdict::passed(self.request, request_class::INJECTS_NOTHING)
        }
    }

    /// Computes the blast radius of an experiment, and returns it with what the policies say of it.
    fn evaluate(self, experiment: &Experiment) -> (BlastRadius, Evaluation) {
        let blast = blast::measure(experiment, self.inventory);
        let case = self.case(experiment, &blast);
        let evaluation = if experiment.declared {
            Evaluation::of(self.policies, &case)
        } else {
            policy::evaluate_evidence(self.policies, &case)
        };

        let mut violations = invalid_policy_violations(self.policies);
        violations.extend(self.unreadable_violations(experiment));
        violations.extend(evaluation.violations);
        self.waive_unreadable(&mut violations);
        if let Some(maintenance) = policy::Maintenance::of(self.policies, &case) {
            maintenance.apply_overrides(self.policies, &mut violations);
        }
        (blast, Evaluation { violations, ..evaluation })
    }
}

impl<'a> JudgeContext<'a> {
    fn classify(self) -> RequestClass<'a> {
        let Self { request, inventory, policies, .. } = self;
        let class = match &request.object {
            Some(eviction) if policies.judges_autoscaler(request, inventory) => {
                request_class::classify_judged_removal(&request.user, eviction, policies.trust())
            }
            _ => request_class::classify(request, policies.trust()),
        };
        let is_removal = matches!(class, RequestClass::Removal(_));
        is_removal.then(|| self.unjudged_removal()).flatten().map_or(class, RequestClass::Pass)
    }

    fn case(self, experiment: &'a Experiment, blast: &'a BlastRadius) -> PolicyCase<'a> {
        PolicyCase {
            request: self.request,
            experiment,
            blast,
            inventory: self.inventory,
            now: self.now,
        }
    }
}
