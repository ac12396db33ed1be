//! Judges the chaos objects and policies that a user types. Nothing is sent to the cluster.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::databases::{self, Marks, drawing};
use super::params::Params;
use super::source::Snapshot;
use super::starting_points::{self, KILL_ANY};
use crate::admit::{Context, admit};
use crate::api::experiment::sanctioned::TargetRole;
use crate::api::policy::{EXEMPTION, POLICY};
use crate::base::object::Object;
use crate::base::request::{Request, User};
use crate::base::source::SourceLocation;
use crate::cli::commands::databases::select;
use crate::cli::commands::review::compare::{VerdictChange, VerdictPair, judge_both};
use crate::cli::commands::review::objects::{ReviewInputs, is_chaos};
use crate::cli::inputs::InputRequest;
use crate::cli::inputs::manifest::{ManifestReader, ManifestSet};
use crate::cli::inputs::policies::is_policy_kind;
use crate::cli::inputs::policy_files::PolicyFiles;
use crate::cli::report::{CheckResult, Passes, build_check_result};
use crate::cli::terminal::yaml_text::to_yaml;
use crate::guard::judge::{self, PassKind, Verdict, partition_owned, without_status};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Group, Inventory, PodId};

const MAX_OBJECTS: usize = 10;
const MAX_DRAWINGS: usize = 6;
/// Limits on what an edited policy is compared on.
const MAX_COMPARED: usize = 200;
const MAX_PROBED_DATABASES: usize = 50;

fn read(text: &str) -> anyhow::Result<ManifestSet> {
    Ok(ManifestReader::default().read_text("editor", text).into_result()?)
}

fn judge(snapshot: &Snapshot, object: &Object, user: &str) -> Verdict {
    let view = &snapshot.view;
    let request = Request::create(object.clone(), User::named(user));
    let own = snapshot.objects.iter().map(AsRef::as_ref);
    let context = Context {
        alongside: &own.filter(|object: &&Object| is_policy_kind(object)).collect::<Vec<_>>(),
        ..Context::preview(&view.inventory, &view.policies)
    };
    admit(context, &request, snapshot.now)
}

/// Returns the page for a chaos object. Without one, it shows a starting point for a database.
pub(super) fn chaos(snapshot: &Snapshot, params: &Params) -> Value {
    let inventory = &*snapshot.view.inventory;
    let user = params.get("user").trim();
    let name = params.get("database");
    let group = databases::find(inventory, name)
        .map(|(_, group)| group)
        .or_else(|| select(inventory, None, Some(name)).ok()?.first().copied())
        .or_else(|| databases::all(inventory).next().map(|(_, group)| group));
    let all = starting_points::ALL;
    let mut starts = Vec::new();
    let mut text = params.get("object").replace("\r\n", "\n");
    let mut chosen = None;
    if let Some(group) = group {
        starts.extend(all.iter().filter(|start| !start.members(group, inventory).is_empty()));
        let named = starts.iter().find(|start| start.name == params.get("start"));
        if let (false, Some(start)) = (params.has("object"), named.or(starts.first())) {
            text = start.manifest(group, inventory, &start.members(group, inventory));
            chosen = Some(start.name);
        }
    }
    let mut page = match read(&text) {
        Err(error) => json!({"error": format!("{error:#}")}),
        Ok(set) => {
            let shown = set.manifests.iter().take(MAX_OBJECTS);
            let results = shown.map(|it| describe(&judge(snapshot, &it.object, user), snapshot));
            json!({"results": results.collect::<Vec<_>>(), "objects": set.manifests.len()})
        }
    };
    let names = databases::all(inventory).map(|(_, group)| databases::full_name(group));
    page["picker"] = json!({"databases": names.collect::<Vec<_>>(), "database": group.map(databases::full_name),
        "starts": starts, "start": chosen});
    page["text"] = json!(text);
    page
}

/// Returns a form with the suggestion applied to its object, if the user has asked for that.
pub(super) fn with_fix_applied(snapshot: &Snapshot, params: &Params) -> Params {
    let mut form = params.clone();
    if params.has("fix")
        && let Some(text) = fixed(snapshot, params.get("object"), params.get("user").trim())
    {
        form.set("object", text);
    }
    form
}

/// Applies the suggestion for the only object in `text`.
fn fixed(snapshot: &Snapshot, text: &str, user: &str) -> Option<String> {
    let [only] = <[_; 1]>::try_from(read(text).ok()?.manifests).ok()?;
    let suggestion = judge(snapshot, &only.object, user).suggestion?;
    to_yaml(&judge::apply(&only.object, &suggestion.changes)?).ok()
}

fn describe(verdict: &Verdict, snapshot: &Snapshot) -> Value {
    let (inventory, now) = (&*snapshot.view.inventory, snapshot.now);
    let blast = verdict.assessment.as_ref().map(|it| &it.blast);
    let mut impacts: Vec<_> =
        blast.iter().flat_map(|it| it.impacts.iter().map(move |impact| (it, impact))).collect();
    impacts.sort_by_key(|(_, it)| (!it.primary, inventory.group(it.group).database.is_none()));
    let drawings = impacts.iter().take(MAX_DRAWINGS).map(|(blast, impact)| {
        let marks = Marks {
            candidates: &blast.candidates,
            worst: if impact.witness.is_empty() { &blast.witness } else { &impact.witness },
        };
        json!({"drawing": drawing(inventory.group(impact.group), inventory, marks, now), "hits": impact.hits,
            "remaining": impact.remaining, "primary": impact.primary, "quorumKept": impact.quorum_kept})
    });
    let mut check = build_check_result(
        SourceLocation::without_line(""),
        verdict,
        inventory.assumed(),
        &snapshot.destination,
    );
    let violations = take_violations(&mut check);
    let is_open = verdict.gap.is_some()
        || verdict.passed.is_some_and(|pass| pass.kind == PassKind::NotChecked);
    json!({
        "check": check, "violations": violations,
        "pass": verdict.passed.map(|pass| pass.to_string()),
        "isOpen": is_open, "wouldBeDenied": verdict.would_be_denied(),
        "impacts": drawings.collect::<Vec<_>>(), "moreImpacts": impacts.len().saturating_sub(MAX_DRAWINGS),
    })
}

/// Groups the violations that differ only in their policy, and drops the warnings that repeat one.
fn take_violations(check: &mut CheckResult) -> Vec<Vec<Value>> {
    let violations = std::mem::take(&mut check.violations);
    check.warnings.retain(|warning| {
        let first_word = warning.split([' ', ':']).next();
        violations.iter().all(|violation| first_word != Some(violation.reason.as_str()))
    });
    let mut positions = BTreeMap::new();
    let mut groups = Vec::<Vec<Value>>::new();
    for violation in &violations {
        let position =
            *positions.entry((&violation.reason, &violation.message)).or_insert(groups.len());
        groups.resize_with(positions.len(), Vec::new);
        groups[position].push(json!(violation));
    }
    groups
}

/// Returns the page on which the policy `name` is edited.
pub(super) fn policy(snapshot: &Snapshot, params: &Params, examples: &[Object]) -> Value {
    let all = || snapshot.policy_objects(POLICY);
    let named = all().find(|it| it.reference().name == params.get("name"));
    let edited = named.or_else(|| all().min_by_key(|it| &it.reference().name));
    let current = edited.and_then(|it| {
        let value = it.value();
        let name = &it.reference().name;
        let value = json!({"apiVersion": value["apiVersion"], "kind": POLICY, "metadata": {"name": name}, "spec": value["spec"]});
        to_yaml(&Object::new(value).ok()?).ok()
    });
    let typed = params.has("policy").then(|| params.get("policy").replace("\r\n", "\n"));
    let text = typed.or(current).unwrap_or_default();
    let mut page = match with_edit(snapshot, edited, &text) {
        Ok(after) => compare(snapshot, &after, examples),
        Err(error) => json!({"error": format!("{error:#}")}),
    };
    page["text"] = json!(text);
    page["name"] = json!(edited.map(|it| &it.reference().name));
    page["names"] = snapshot.view.policies.policies().iter().map(|it| it.name.clone()).collect();
    page
}

/// Compiles the policies and Exemptions, with those in `text` instead of `edited` and their namesakes.
fn with_edit(
    snapshot: &Snapshot,
    edited: Option<&Object>,
    text: &str,
) -> anyhow::Result<PolicySet> {
    let set = read(text)?;
    let typed = || set.manifests.iter().map(|it| &it.object);
    if let Some(other) = typed().find(|it| !is_policy_kind(it)) {
        anyhow::bail!("{} is not a BlastRadiusPolicy or an Exemption", other.reference());
    }
    PolicyFiles::of(&set).validate()?;
    let is_same = |a: &Object, b: &Object| {
        (&a.reference().kind, &a.reference().name) == (&b.reference().kind, &b.reference().name)
    };
    let existing = snapshot.policy_objects(POLICY).chain(snapshot.policy_objects(EXEMPTION));
    let kept = existing.filter(|it| !typed().chain(edited).any(|other| is_same(it, other)));
    Ok(PolicySet::of_cluster(kept.chain(typed())))
}

fn compare(snapshot: &Snapshot, after: &PolicySet, examples: &[Object]) -> Value {
    let inventory = &*snapshot.view.inventory;
    let before = &*snapshot.view.policies;
    let chaos = snapshot
        .objects
        .iter()
        .filter(|it| it.reference().group != crate::api::policy::GROUP && is_chaos(it));
    let (_, chaos) = partition_owned(chaos.collect(), |it| it.as_ref());
    let experiments = snapshot.records.experiments.iter().map(|it| &*it.object);
    let existing = chaos.into_iter().map(AsRef::as_ref).chain(experiments).chain(examples);
    let existing: Vec<&Object> = existing.collect();
    let objects = existing
        .iter()
        .take(MAX_COMPARED)
        .map(|it| (it.reference().to_string(), without_status((*it).clone())));
    let subjects = probes(inventory).chain(objects).filter_map(|(name, object)| {
        InputRequest::from_object(SourceLocation::without_line(name), object, &User::default()).ok()
    });
    let mut inputs = ReviewInputs {
        subjects: subjects.collect(),
        inventory: inventory.clone(),
        now: snapshot.now,
        passes: Passes::default(),
        skipped: Vec::new(),
        failures: Vec::new(),
    };
    let mut pairs = judge_both(&mut inputs, before, after);
    let compared = pairs.len();
    pairs.retain(|it| it.change() != VerdictChange::Same);
    pairs.sort_by_key(VerdictPair::change);
    let changes = pairs.iter().map(|it| {
        let [before, after] = [&it.before, &it.after].map(|verdict| build_check_result(it.source.clone(), verdict, false, &snapshot.destination));
        json!({"name": it.source.file, "change": format!("{:?}", it.change()), "before": before, "after": after})
    });
    let is_protected = |set: &PolicySet, group: &Group| {
        set.policies().iter().any(|it| it.protects.covers(group, &[], inventory))
    };
    let exposed = databases::all(inventory)
        .filter(|(_, it)| is_protected(before, it) && !is_protected(after, it));
    json!({"changes": changes.collect::<Vec<_>>(), "compared": compared,
        "partial": existing.len() > MAX_COMPARED || databases::all(inventory).count() > MAX_PROBED_DATABASES,
        "exposed": exposed.map(|it| it.1.to_string()).collect::<Vec<_>>()})
}

/// Returns a kill of the primary and of another member of each database, with descriptions.
fn probes(inventory: &Inventory) -> impl Iterator<Item = (String, Object)> {
    databases::all(inventory).take(MAX_PROBED_DATABASES).flat_map(move |(_, group)| {
        let is_primary = |id: &&PodId| databases::leaders(group).contains(id);
        let primary = group.members.iter().find(is_primary);
        let other = group.members.iter().find(|it| !is_primary(it));
        let other_role = if primary.is_some() { TargetRole::Replicas } else { TargetRole::Any };
        let kills = [(TargetRole::Primary, primary), (other_role, other)];
        kills.into_iter().filter_map(move |(role, id)| {
            let victim = match role {
                TargetRole::Primary => "the primary",
                TargetRole::Replicas => "a replica",
                TargetRole::Any => "a member",
            };
            let object =
                read(&KILL_ANY.manifest(group, inventory, &[*id?])).ok()?.manifests.pop()?.object;
            Some((format!("Killing {victim} of {}/{}", group.namespace, group.name), object))
        })
    })
}
