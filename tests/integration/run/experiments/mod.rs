//! Checks the experiment library. Every scenario has a file, none starts by itself, each is either
//! a valid SanctionedExperiment or a Job, and the webhook returns the verdict that the file
//! expects. `docs/reference/experiment-library.md` is generated from the files (`UPDATE=1` rewrites it).

mod aimed;
mod examples_of_stacks;
mod library;
mod markdown;

use std::collections::BTreeSet;
use std::sync::{Arc, LazyLock};

use firebreak::api::experiment::sanctioned::{PreRunBackup, SubjectSpec, TargetRole};
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::cluster;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::blast;
use firebreak::guard::judge::judge;
use firebreak::guard::policy::{Enforcement, PolicyCase, PolicySet, evaluate};
use firebreak::model::inventory::{Database, Inventory, PodId, Writer};
use firebreak::run::pin::{RunRef, Victim};
use firebreak::run::sanctioned::CompiledExperiment;
use firebreak::run::{native, pin};

use crate::manifests::webhook_config::assert_up_to_date;
use crate::support::source::root;
use crate::support::world::World;
use library::{COMPONENTS, Entry, entries, faults};

/// Number of scenarios for each ID prefix.
const SCENARIOS: [(char, usize); 5] = [('P', 22), ('C', 33), ('M', 12), ('X', 5), ('R', 6)];

/// Directory of the cluster fixtures.
const FIXTURES: &str = "tests/data/experiments";

/// Reasons for a denial. Empty if the request is allowed.
type Reasons = BTreeSet<String>;

/// Returns the inventory for a scenario: the shared world, plus the scenario's extra objects if it
/// has any.
fn world(id: &str) -> Arc<Inventory> {
    static WORLD: LazyLock<Arc<Inventory>> = LazyLock::new(|| load_inventory(&["world"]));
    let extra = format!("extra/{}.yaml", id.to_lowercase());
    if root().join(FIXTURES).join(&extra).exists() {
        load_inventory(&["world", &extra])
    } else {
        Arc::clone(&WORLD)
    }
}

fn load_inventory(parts: &[&str]) -> Arc<Inventory> {
    let path = |part: &&str| root().join(FIXTURES).join(part).display().to_string();
    let accounts = root().join("manifests/experiments/accounts.yaml").display().to_string();
    let paths: Vec<String> = parts.iter().map(path).chain([accounts]).collect();
    Arc::new(cluster::read_world_inventory(&ManifestReader::default(), &paths).unwrap())
}

/// Compiles the policies, with the exemptions whose names satisfy `wanted`.
fn policies(wanted: impl Fn(&str) -> bool) -> PolicySet {
    let mut all = World::load("manifests/experiments/policy.yaml").to_objects();
    let exemptions = World::load("tests/data/experiments/exemptions.yaml").to_objects().into_iter();
    all.extend(exemptions.filter(|it| wanted(&it.reference().name)));
    PolicySet::compile(&all).unwrap()
}

/// Returns the reasons for which creating the object is denied.
fn denial_reasons(object: Object, policies: &PolicySet, inventory: &Inventory) -> Reasons {
    let request = Request::create(object, User::named("engineer"));
    let verdict = judge(inventory, policies, &request, examples::now());
    let counting = verdict.enforced(Enforcement::Deny);
    counting.map(|it| it.reason_name().to_owned()).collect()
}

/// Returns the reasons for which a native fault against these victims is denied.
fn native_denial_reasons(
    sanctioned: &CompiledExperiment,
    victims: &[Victim<'_>],
    policies: &PolicySet,
    inventory: &Inventory,
    object: &Object,
) -> Reasons {
    let native = sanctioned.spec.native.as_ref().unwrap();
    let experiment = native::experiment(native, object.reference(), victims);
    let request = Request::create(object.clone(), User::named("engineer"));
    let blast = blast::measure(&experiment, inventory);
    let case = PolicyCase {
        request: &request,
        experiment: &experiment,
        blast: &blast,
        inventory,
        now: examples::now(),
    };
    let violations = evaluate(policies, &case).into_iter();
    let counting =
        violations.filter(|it| it.enforcement == Enforcement::Deny && it.exempted_by.is_none());
    counting.map(|it| it.reason_name().to_owned()).collect()
}

/// Returns the members that may be targeted, in reverse order.
fn candidates(sanctioned: &CompiledExperiment, inventory: &Inventory) -> Vec<PodId> {
    let spec = &sanctioned.spec;
    let subject = spec.database.as_ref().or(spec.workload.as_ref()).unwrap();
    let group = inventory.groups().map(|(_, group)| group).find(|group| {
        let [_, kind, namespace, name] = group.resource();
        (kind, namespace, name) == subject_key(subject, &sanctioned.namespace)
    });
    let group =
        group.unwrap_or_else(|| panic!("{}: {subject:?} not found", sanctioned.name.as_str()));
    let database = group.database.as_deref();
    let primary_pods = database.map_or_else(Vec::new, primaries);
    let fits = |pod: &PodId| match spec.targets {
        TargetRole::Replicas => !primary_pods.contains(pod),
        TargetRole::Primary => primary_pods.contains(pod),
        TargetRole::Any => true,
    };
    let mut found: Vec<PodId> = group.members.iter().copied().filter(fits).collect();
    found.reverse();
    found
}

/// Returns the kind, namespace and name of a subject.
fn subject_key<'s>(
    subject: &'s SubjectSpec,
    default_namespace: &'s str,
) -> (&'s str, &'s str, &'s str) {
    let kind = subject.kind.split('.').next().unwrap_or_default();
    (kind, subject.namespace.as_deref().unwrap_or(default_namespace), subject.name.as_str())
}

/// Returns the known primaries, or the probable one if they are not known.
fn primaries(database: &Database) -> Vec<PodId> {
    match &database.writer {
        Writer::Known(members) => members.clone(),
        Writer::Any { probable } | Writer::Unknown { probable } => {
            probable.iter().copied().collect()
        }
    }
}

fn victims<'i>(candidates: &[PodId], count: usize, inventory: &'i Inventory) -> Vec<Victim<'i>> {
    let pods = candidates.iter().take(count).map(|id| inventory.pod(*id));
    pods.map(|pod| Victim { namespace: &pod.namespace, name: &pod.name, node: &pod.node_name })
        .collect()
}

/// Returns the reasons for which the pinned fault of a run would be denied.
fn run_denial_reasons(entry: &Entry, policies: &PolicySet, inventory: &Inventory) -> Reasons {
    let sanctioned = entry.sanctioned.as_ref().unwrap();
    let mut candidates = candidates(sanctioned, inventory);
    let Some(template) = &sanctioned.template else {
        let native = sanctioned.spec.native.as_ref().unwrap();
        let count = native::target_count(native, candidates.len());
        let victims = victims(&candidates, count, inventory);
        assert!(!victims.is_empty(), "{}: no pod to target", entry.file);
        return native_denial_reasons(sanctioned, &victims, policies, inventory, &entry.object);
    };
    let referenced = inventory.referenced_objects();
    let experiment = pin::experiment(template, referenced).unwrap();
    let selected = pin::candidate_pods(&experiment, inventory);
    candidates.retain(|id| selected.contains(id));
    let count = pin::target_count(&experiment, candidates.len());
    let victims = victims(&candidates, count, inventory);
    assert!(!victims.is_empty(), "{}: no pod to target", entry.file);
    let name = format!("{}-29384640", sanctioned.name);
    let run_ref =
        RunRef { namespace: &sanctioned.namespace, name: &name, uid: "0b5f8c62", fence: "1" };
    let pinned = pin::pin_template(template, &victims, run_ref, inventory, referenced);
    let pinned = pinned.unwrap_or_else(|error| panic!("{}: {error}", entry.file));
    denial_reasons(pinned, policies, inventory)
}

/// Returns the reasons for which the file's fault is denied when it is applied without pinning.
fn unpinned_denial_reasons(entry: &Entry, policies: &PolicySet, inventory: &Inventory) -> Reasons {
    match &entry.sanctioned {
        None => denial_reasons(entry.object.clone(), policies, inventory),
        Some(sanctioned) => match &sanctioned.template {
            Some(template) if !template.is("batch", "Job") => {
                denial_reasons(template.clone(), policies, inventory)
            }
            Some(_) | None => run_denial_reasons(entry, policies, inventory),
        },
    }
}

#[test]
fn every_scenario_has_a_file() {
    let expected: Vec<String> = SCENARIOS
        .iter()
        .flat_map(|(letter, count)| (1..=*count).map(move |at| format!("{letter}{at:02}")))
        .collect();
    let entries = entries();
    let found: Vec<&str> = entries.iter().map(Entry::id).collect();
    assert_eq!(found, expected);
    for entry in &entries {
        let name = &entry.object.reference().name;
        let prefix = format!("{}-", entry.id().to_lowercase());
        assert!(name.starts_with(&prefix), "{}: {name}", entry.file);
        assert_eq!(entry.file, format!("{name}.yaml"));
        let unknown = entry.components().find(|it| !COMPONENTS.contains(it));
        assert_eq!(unknown, None, "{}", entry.file);
    }
}

#[test]
fn every_experiment_is_suspended_and_has_hypothesis_and_deadline() {
    for entry in entries() {
        let file = &entry.file;
        assert_eq!(entry.object.value()["spec"]["suspend"], true, "{file}");
        assert!(!entry.hypothesis().is_empty(), "{file}");
        assert!(entry.deadline().ends_with('s'), "{file}");
        let Some(sanctioned) = &entry.sanctioned else {
            assert_eq!(entry.object.reference().kind, "Job", "{file}");
            let limit = &entry.object.value()["spec"]["activeDeadlineSeconds"];
            assert!(limit.is_u64(), "{file}: activeDeadlineSeconds is not set");
            continue;
        };
        assert!(sanctioned.spec.schedules.is_empty(), "{file}");
        let has_minimum = sanctioned.spec.safety.min_healthy.is_some();
        assert_eq!(has_minimum, entry.restore().is_none(), "{file}");
        let takes_backup = sanctioned.spec.backup.before != PreRunBackup::Never;
        match entry.expects.verdict.as_str() {
            // Only databases have backups.
            _ if sanctioned.spec.workload.is_some() => assert!(!takes_backup, "{file}"),
            "Allow" => assert!(!takes_backup, "{file}: takes a backup, but expects Allow"),
            "AllowWithBackup" | "Exempt" => {
                assert!(takes_backup, "{file}: takes no backup before the fault");
            }
            other => assert_eq!(other, "Deny", "{file}"),
        }
    }
}

#[test]
fn every_experiment_gets_its_expected_verdict() {
    let no_exemptions = policies(|_| false);
    let all = policies(|_| true);
    let mut mismatches = Vec::new();
    for entry in faults() {
        let inventory = world(entry.id());
        let found = unpinned_denial_reasons(&entry, &no_exemptions, &inventory);
        if found != entry.expects.reasons {
            mismatches
                .push(format!("{}: {found:?}, expected {:?}", entry.file, entry.expects.reasons));
        }
        let admitted = entry.expects.verdict != "Deny";
        let remaining = unpinned_denial_reasons(&entry, &all, &inventory);
        if remaining.is_empty() != admitted {
            mismatches.push(format!("{}: {remaining:?} with exemptions applied", entry.file));
        }
    }
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

#[test]
fn allowed_experiment_is_also_allowed_when_pinned() {
    let no_exemptions = policies(|_| false);
    let all = policies(|_| true);
    for entry in faults() {
        let policy_set = match entry.expects.verdict.as_str() {
            "Allow" | "AllowWithBackup" => &no_exemptions,
            "Exempt" => &all,
            _ => continue,
        };
        if entry.sanctioned.is_some() {
            let found = run_denial_reasons(&entry, policy_set, &world(entry.id()));
            assert_eq!(found, Reasons::new(), "{}", entry.file);
        }
    }
}

#[test]
fn only_exempt_or_denied_experiment_lists_reasons() {
    for entry in entries() {
        let is_needed = ["Exempt", "Deny"].contains(&entry.expects.verdict.as_str());
        assert_eq!(is_needed, !entry.expects.reasons.is_empty(), "{}", entry.file);
    }
}

#[test]
fn exempt_or_denied_experiment_requires_approval_per_run() {
    for entry in entries() {
        let approval = &entry.object.value()["spec"]["approval"];
        let needed = ["Exempt", "Deny"].contains(&entry.expects.verdict.as_str());
        if entry.sanctioned.is_some() {
            assert_eq!(*approval == "Required", needed, "{}", entry.file);
        }
    }
}

#[test]
fn generated_index_is_up_to_date() {
    assert_up_to_date("docs/reference/experiment-library.md", &markdown::render(&entries()));
}
