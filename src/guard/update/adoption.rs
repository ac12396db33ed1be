//! Judges a workload that is created over existing pods or claims as the update of them that it is.
//!
//! That follows a deletion that orphans the pods, `kubectl replace --force`, and a change of the workload's kind.

use super::change::Change;
use super::declared::declared_engine;
use super::harm::Harm;
use super::image;
use super::successor::has_name_of_claim;
use super::version::Upgrade;
use crate::base::object::{Field, Object};
use crate::base::selector::LabelSelector;
use crate::guard::deletion;
use crate::guard::policy::Reason;
use crate::model::assessment::is_cache;
use crate::model::inventory::{
    DataLayout, EngineFacts, Image, Inventory, Pod, Quorum, SharedStr, by_image, to_u32,
};

/// What is known of the database that has the data now.
struct Predecessor<'i> {
    engine: &'i str,
    image: Option<&'i str>,
    claims: Vec<&'i str>,
    /// The number of its pods that the new workload takes over.
    running: u32,
}

pub(super) fn harms(change: &Change<'_>) -> Vec<Harm> {
    let (None, Some(new)) = (change.old, change.new) else { return Vec::new() };
    let is_workload = new.is("apps", "StatefulSet") || new.is("apps", "Deployment");
    if !is_workload || change.inventory.is_from_manifests() {
        return Vec::new();
    }

    let predecessor = of_pods(change, new).or_else(|| of_claims(change, new));
    let Some((predecessor, layout)) = predecessor.zip(DataLayout::of(new)) else {
        return Vec::new();
    };

    let engine = predecessor.engine;
    if !predecessor.claims.iter().any(|claim| would_mount(new, claim)) {
        // Without running pods, a new start under the old name may be what was meant.
        return vec![
            Harm::lost_volume("gives other claims to", engine)
                .doubtful_if(predecessor.running == 0),
        ];
    }

    if is_cache(engine) {
        return Vec::new();
    }

    let mut harms = Vec::from_iter(lost_quorum(&predecessor, new));
    if let Some(running) = predecessor.image.filter(|running| *running != layout.image()) {
        let upgrade = Upgrade { engine, from: None, to: None, old: new, new, charts: [None, None] };
        harms.extend(image::of_workload(upgrade, Image(running), Image(layout.image())));
    }

    // firebreak keeps neither the mounts nor the settings of a pod.
    harms.push(Harm::settings(vec![
        "spec.template, apart from the image and the claims".to_owned(),
    ]));
    harms
}

/// If a workload of another kind or name mounts all claims of a database's workload, returns the old one with its pods.
/// That can be judged as an update.
pub(crate) fn as_update(old: &Object, new: &Object) -> Option<Object> {
    let (before, after) = DataLayout::of(old).zip(DataLayout::of(new))?;
    let claims = before.shared_claims();
    let keeps_claims = before.claim_templates().next().is_none()
        && !claims.is_empty()
        && claims.is_subset(&after.shared_claims());
    if !keeps_claims || declared_engine(old, None).is_none() {
        return None;
    }

    let mut value = old.value().clone();
    value["spec"]["template"]["spec"] = new.value()["spec"]["template"]["spec"].clone();
    value["metadata"]["annotations"] = new.value()["metadata"]["annotations"].clone();
    Some(Object::new(value).ok()?.in_namespace(&old.reference().namespace))
}

/// Returns the warning about a workload that takes the claims of another.
pub(crate) fn handover(new: &Object) -> Harm {
    Harm::intent(format!("replaces it with {}, on the same claims", new.reference())).with_safe_way(
        "stop the old server first, because two servers on one volume corrupt the data",
    )
}

/// Whether a workload has a claim of this name, at whatever size it is scaled to later.
fn would_mount(workload: &Object, claim: &str) -> bool {
    let name = &workload.reference().name;
    let mut templates = DataLayout::of(workload).into_iter().flat_map(DataLayout::claim_templates);
    has_name_of_claim(workload, claim)
        || templates.any(|template| claim.starts_with(&format!("{template}-{name}-")))
}

fn engine_of<'i>(pod: &'i Pod, inventory: &'i Inventory) -> Option<&'i str> {
    let database = inventory.group(pod.group).database.as_ref();
    database.map(|database| database.engine.as_str()).or_else(|| by_image(pod.server()?.1))
}

/// Finds the members that have no owner, or whose owner of the same name the cache has not yet seen go.
fn of_pods<'i>(change: &Change<'i>, new: &Object) -> Option<Predecessor<'i>> {
    let inventory = change.inventory;
    let selector = LabelSelector::read(&Field::at("", new.at(&["spec", "selector"])?)).ok()?;
    if selector.is_empty() {
        return None;
    }

    let matching = inventory.pods_matching(&change.subject.namespace, &selector);
    let mut pods: Vec<&Pod> = matching.into_iter().map(|id| inventory.pod(id)).collect();
    pods.retain(|pod| {
        !pod.claims.is_empty()
            && pod.owner.as_ref().is_none_or(|owner| owner.name == change.subject.name)
    });

    // Only a member that works shows which image reads the data.
    let working = pods.iter().copied().find(|pod| pod.healthy)?;
    Some(Predecessor {
        engine: engine_of(working, inventory)?,
        image: working.server().map(|(_, image)| image),
        claims: pods.iter().flat_map(|pod| pod.claims.iter().map(SharedStr::as_str)).collect(),
        running: to_u32(pods.len()),
    })
}

/// Finds a database whose workload is gone, and whose claims or name the new one has.
fn of_claims<'i>(change: &Change<'i>, new: &Object) -> Option<Predecessor<'i>> {
    let departed =
        change.inventory.departed_in(&change.subject.namespace).iter().find(|departed| {
            departed.resource.name == change.subject.name
                || departed.all_claims().any(|claim| would_mount(new, claim))
        })?;

    Some(Predecessor {
        engine: departed.annotations["firebreak.dev/database"].as_str()?,
        image: departed.image.as_deref(),
        claims: departed.all_claims().collect(),
        running: 0,
    })
}

fn lost_quorum(predecessor: &Predecessor<'_>, new: &Object) -> Option<Harm> {
    let engine = EngineFacts(predecessor.engine);
    let needs = Quorum::Majority(predecessor.running).needs();
    let stay = to_u32(deletion::ordinals(new, 0).len());
    if engine.member_removal().is_none() || engine.leaves_quorum() || stay == 0 || stay >= needs {
        return None;
    }

    Some(Harm::surprise(
        Reason::QuorumLost,
        format!(
            "leaves its {} database with {stay} of the {needs} members that its quorum needs, so writes stop",
            predecessor.engine
        ),
        format!("create it with {} replicas, and then scale it down", predecessor.running),
    ))
}
