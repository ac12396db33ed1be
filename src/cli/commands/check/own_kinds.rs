//! What `check` reports about firebreak's own resources: likely mistakes in policies and Exemptions,
//! and the positions of errors.

use crate::admit::configuration::unmatched_profile;
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::Destination;
use crate::base::object::{Object, escape_to_one_line};
use crate::base::source::PolicySource;
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::{InputRequest, LoadedInputs};
use crate::guard::judge::Verdict;
use crate::guard::policy::{PolicySet, Reason, lint};
use crate::model::inventory::Inventory;

/// The additions to each verdict that concern firebreak's own resources.
#[derive(Clone, Copy)]
pub(super) struct OwnKindChecks {
    /// Whether a policy selects nothing, so that workloads may be unprotected by mistake.
    selects_nothing: bool,
}

/// Returns warnings about likely mistakes in all policies and Exemptions that were read.
pub(super) fn lint_all(
    files: &PolicyFiles,
    selection: &PolicySelection,
    in_force: &PolicySet,
    inventory: &Inventory,
) -> (OwnKindChecks, Vec<String>) {
    let of_cluster =
        selection.applied().filter(|candidate| candidate.source == PolicySource::Cluster);
    let of_cluster = of_cluster.map(|candidate| &candidate.object);
    // The files have each of them, unless the cluster is live.
    let in_files =
        |object: &&Object| files.objects().any(|other| other.reference() == object.reference());
    let of_cluster: Vec<Object> = of_cluster.filter(|object| !in_files(object)).cloned().collect();
    let (selects_nothing, warnings) = warn(files, &of_cluster, in_force, inventory);
    (OwnKindChecks { selects_nothing }, warnings)
}

/// Returns a warning for each named profile that matches no pod. One among the checked files gets that in its verdict.
pub(super) fn lint_profiles(named: &[Object], loaded: &LoadedInputs) -> Vec<String> {
    let is_checked = |profile: &Object| {
        loaded.subjects.iter().any(|subject| subject.request.object.as_ref() == Some(profile))
    };
    let others = named.iter().filter(|profile| !is_checked(profile));
    let problems = others.filter_map(|profile| unmatched_profile(profile, &loaded.inventory));
    problems.map(|problem| escape_to_one_line(&format!("warning: {problem}"))).collect()
}

impl OwnKindChecks {
    pub(in crate::cli) fn complete(
        self,
        mut verdict: Verdict,
        subject: &InputRequest,
        loaded: &LoadedInputs,
        policies: &PolicySet,
    ) -> Verdict {
        if self.selects_nothing {
            warn_if_unprotected(&mut verdict, policies, &loaded.inventory);
        }
        locate_errors(&mut verdict, subject, loaded);
        verdict
    }
}

/// Returns whether a policy selects nothing, and the warnings about the objects in `files` and `of_cluster`.
fn warn(
    files: &PolicyFiles,
    of_cluster: &[Object],
    in_force: &PolicySet,
    inventory: &Inventory,
) -> (bool, Vec<String>) {
    let mut warnings = Vec::new();
    // An Exemption may name a policy that is applied along with it.
    let pending = files.objects().map(|it| PolicySet::compile([it]));
    let pending: Vec<PolicySet> = pending.filter_map(Result::ok).collect();
    let known: Vec<&PolicySet> = pending.iter().chain([in_force]).collect();
    let mut selects_nothing = false;
    for object in files.objects().chain(of_cluster) {
        for found in lint(object, &known, inventory) {
            selects_nothing |= object.is(GROUP, POLICY);
            let prefix = files.prefix(object, &found.field);
            let message = escape_to_one_line(&found.message.sentence(Destination::CURRENT));
            warnings.push(format!("warning: {prefix}{message}"));
        }
    }
    (selects_nothing, warnings)
}

/// Adds a warning for each workload or database that the experiment can hit and no policy protects.
fn warn_if_unprotected(verdict: &mut Verdict, policies: &PolicySet, inventory: &Inventory) {
    let impacts = verdict.assessment.iter().flat_map(|it| &it.blast.impacts);
    for impact in impacts {
        let group = inventory.group(impact.group);
        let mut policies = policies.policies().iter();
        if !policies.any(|it| it.protects.covers(group, &impact.witness, inventory)) {
            verdict.warnings.push(format!("no policy protects {group}").into());
        }
    }
}

/// Puts the position before each error in one of firebreak's resources.
fn locate_errors(verdict: &mut Verdict, subject: &InputRequest, loaded: &LoadedInputs) {
    let InputRequest { source, request } = subject;
    let object = request.object.as_ref();
    let Some(object) = object.filter(|it| it.reference().group == GROUP) else {
        return;
    };
    let Some(positions) = loaded.places.get(&(source.file.clone(), source.line)) else {
        return;
    };
    let errors = verdict.violations.iter_mut();
    let name = &object.reference().name;
    // Only an error in a policy names its object.
    let is_own = |policy: &str| policy == name || policy.is_empty();
    for error in errors.filter(|it| it.reason == Reason::PolicyInvalid && is_own(&it.policy)) {
        let file = escape_to_one_line(&source.file);
        let position = positions.locate(&error.field);
        error.message = format!("{file}:{position}: {}", error.message);
    }
}
