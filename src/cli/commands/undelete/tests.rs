//! A verdict promises a way back exactly when `undelete` has a plan without obstacles afterwards. The verdict sees the
//! inventory before the deletion, and `undelete` only the record and what is left.

use std::collections::BTreeSet;

use fastrand::Rng;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::admit::database_record::Recordable;
use crate::admit::view::View;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::base::selector::{LabelSelector, Operator};
use crate::base::yaml;
use crate::cluster::k8s::review;
use crate::guard::deletion::{
    self,
    confirmation::{CONFIRM, CONFIRMED_AT},
};
use crate::guard::policy::PolicySet;
use crate::model::assessment::WayBack;
use crate::model::inventory::{
    FIRST_POLICY, Inventory, Need, Origin, Revision, engines, shipped_profiles,
};
use crate::operators::DatabaseOperator;
use crate::recover::fields::merged;
use crate::recover::undelete::found::Found;
use crate::recover::undelete::{self, Planner};

const SEEDS: u64 = 16;
const NOW: Timestamp = Timestamp::constant(1_800_000_000, 0);

/// A database with its resource first, and its pods without volumes.
struct Sample {
    name: String,
    resource: Value,
    pods: Vec<Value>,
}

fn pod(name: &str, labels: &Value, owner: &Value) -> Value {
    let reference = json!({"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"], "controller": true});
    json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": name, "namespace": "shop", "labels": labels, "ownerReferences": [reference]},
        "spec": {"containers": [{"name": "main", "image": "main"}], "volumes": [{"persistentVolumeClaim": {"claimName": format!("data-{name}")}}]},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
    })
}

fn labels_for(selector: &LabelSelector) -> Value {
    let required = selector
        .requirements
        .iter()
        .filter(|requirement| [Operator::In, Operator::Exists].contains(&requirement.operator));
    required
        .map(|requirement| {
            (requirement.key.clone(), requirement.values.first().map_or("db", String::as_str))
        })
        .collect()
}

fn stateful_set(name: &str, labels: &Value, of_leader: &Value, rng: &mut Rng) -> Sample {
    let size = rng.choice([1, 3, 3]).unwrap();
    let mut server = json!({"name": "main", "image": "main"});
    if rng.u8(..3) == 0 {
        server["env"] = json!([{"name": "LOGIN", "valueFrom": {"secretKeyRef": {"name": "login", "key": "password"}}}]);
    }
    let when_deleted = rng.choice(["Delete", "Delete", "Retain"]);
    let resource = json!({
        "apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db", "labels": labels},
        "spec": {
            "replicas": size, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "persistentVolumeClaimRetentionPolicy": {"whenDeleted": when_deleted},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [server]}},
        },
    });
    let leader = rng.usize(..size);
    let member = |ordinal: usize| {
        let pod_labels =
            if ordinal == leader { merged(labels.clone(), of_leader) } else { labels.clone() };
        pod(&format!("db-{ordinal}"), &pod_labels, &resource)
    };
    Sample { name: name.to_owned(), pods: (0..size).map(member).collect(), resource }
}

/// Gives the example of an operator the members that its manifest asks for.
fn operated(resource: &Value) -> Sample {
    let resource = merged(resource.clone(), &json!({"metadata": {"namespace": "shop"}}));
    let declared =
        Inventory::from_objects(&[Object::new(resource.clone()).unwrap()], Origin::Manifests);
    let databases = declared.groups().filter(|(_, group)| group.database.is_some());
    let members = databases.flat_map(|(_, group)| &group.members).map(|id| declared.pod(*id));
    let pods = members.map(|member| pod(&member.name, &member.labels.iter().collect(), &resource));
    Sample { name: resource["kind"].as_str().unwrap().to_owned(), pods: pods.collect(), resource }
}

fn samples(rng: &mut Rng) -> Vec<Sample> {
    let mut all = Vec::new();
    for file in
        std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/examples/databases")).unwrap()
    {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap_or_default();
        for document in yaml::read(&text, usize::MAX).into_iter().flatten() {
            if Object::new(document.value.clone())
                .is_ok_and(|object| DatabaseOperator::of_resource(&object).is_some())
            {
                all.push(operated(&document.value));
            }
        }
    }
    all.sort_by(|one, other| one.name.cmp(&other.name));
    for profile in shipped_profiles() {
        let mut labels = labels_for(&profile.members);
        for key in &profile.group_by {
            labels[key] = labels.get(key).cloned().unwrap_or(json!("db"));
        }
        let of_leader =
            profile.leader.as_ref().map_or(json!({}), |leader| labels_for(&leader.labels));
        let mut sample = stateful_set(&profile.name, &labels, &of_leader, rng);
        // Some profiles know their members only by the resource of an operator.
        let owning = profile.resource.as_ref().filter(|resource| resource.owns_members);
        let required = profile.require_one_of.iter().find_map(|choice| choice.owner.as_deref());
        let required = required
            .filter(|owner| *owner != "StatefulSet")
            .map(|owner| owner.split_once('.').unwrap_or((owner, "example.com")));
        if let Some((kind, group)) =
            owning.map(|resource| (resource.kind.as_str(), resource.group.as_str())).or(required)
        {
            let reference = json!({"apiVersion": format!("{group}/v1"), "kind": kind, "name": "db", "controller": true});
            sample.resource["metadata"]["ownerReferences"] = json!([reference]);
        }
        all.push(sample);
    }
    for engine in engines() {
        let labels = json!({"app.kubernetes.io/name": engine, "app.kubernetes.io/instance": "db"});
        all.push(stateful_set(engine, &labels, &json!({}), rng));
    }
    all
}

/// Returns the Namespace, the resource, and then the pods with their claims and volumes, of which most are kept.
fn world(sample: &Sample, rng: &mut Rng) -> Vec<Object> {
    let name = &sample.resource["metadata"]["name"];
    let confirmed = json!({CONFIRM: name, CONFIRMED_AT: NOW});
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}});
    let mut resource = merged(
        sample.resource.clone(),
        &json!({"metadata": {"namespace": "shop", "uid": "1", "annotations": confirmed}}),
    );
    let operator = DatabaseOperator::of_kind(resource["kind"].as_str().unwrap());
    if let Some(crate::operators::ClaimDeletion::Finalizers(names)) =
        operator.map(|operator| operator.data.claims)
    {
        resource["metadata"]["finalizers"] = json!(names);
    }
    let mut objects = vec![namespace, resource];
    for pod in &sample.pods {
        let claim = &pod["spec"]["volumes"][0]["persistentVolumeClaim"]["claimName"];
        let mut metadata = json!({"name": claim, "namespace": "shop"});
        if sample.resource["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"]
            != "Retain"
        {
            metadata["ownerReferences"] = pod["metadata"]["ownerReferences"].clone();
        }
        let mut volume = json!({
            "apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim, "annotations": {FIRST_POLICY: "Delete"}},
            "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": "shop", "name": claim}},
        });
        match rng.u8(..12) {
            0 => volume["spec"]["persistentVolumeReclaimPolicy"] = json!("Delete"),
            1 => volume["metadata"]["deletionTimestamp"] = json!(NOW),
            _ => {}
        }
        objects.extend([
            pod.clone(),
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata}),
            volume,
        ]);
    }
    objects.push(json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "keep"},
        "spec": {"deletions": {"require": "Confirmation", "keepVolumes": true}}}));
    objects.into_iter().map(|value| Object::new(value).unwrap()).collect()
}

fn deletion_of(object: &Object) -> Request {
    let reference = object.reference();
    let request = json!({"uid": "1", "operation": "DELETE", "namespace": "shop", "userInfo": {"username": "ann"}, "oldObject": object.value(),
        "kind": {"group": reference.group, "version": reference.version, "kind": reference.kind}});
    let body =
        json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": request});
    review::read(body.to_string().as_bytes()).unwrap().1
}

fn find<'o>(objects: &'o [Object], kind: &str, name: &str) -> &'o Object {
    objects.iter().find(|object| object.is("", kind) && object.reference().name == name).unwrap()
}

/// Returns the record as the controller closes it, if the world has one database.
fn record(objects: &[Object], view: &View) -> Option<DatabaseRecord> {
    let (_, database) = Recordable::changed(view, &Revision::default()).pop_first()?;
    let volume = |claim: &str| {
        database.volume(
            find(objects, "PersistentVolumeClaim", claim),
            Some(find(objects, "PersistentVolume", claim)),
            &mut Vec::new(),
        )
    };
    let volumes = database.claims().into_iter().map(|claim| volume(claim)).collect();
    Some(DatabaseRecord {
        primary_is_final: true,
        ..database.record(&objects[..2], volumes, None, NOW)
    })
}

/// Returns the plan of `undelete` once the resource is gone.
fn plan(record: &DatabaseRecord, objects: &[Object], takes_namespace: bool) -> WayBack {
    let mut found = Found::default();
    let retained = record.volumes.iter().filter(|volume| volume.retained);
    found.add(retained.map(|volume| find(objects, "PersistentVolume", &volume.volume).clone()));

    let request = undelete::Request::default();
    if !takes_namespace {
        // A record has no finalizers, so only the resource itself shows what goes with it.
        let with_resource = Need::all_of(&objects[1]);
        let mut staying = Planner { request: &request, found: &found }.needs_to_read(record);
        staying.retain(|need| {
            !with_resource.iter().any(|other| other.name == need.name && other.goes_with_resource)
        });

        found.add([objects[0].clone()]);
        for need in staying {
            found.add(Object::new(
                json!({"apiVersion": "v1", "kind": need.kind, "metadata": {"name": need.name}}),
            ));
        }
    }
    Planner { request: &request, found: &found }.remains(record).way_back(None)
}

/// The kinds of case, each of which has to occur.
#[derive(Clone, Copy)]
enum Case {
    Promised,
    NotPromised,
    ClaimsStay,
    ResourceStays,
}

/// Compares the verdict on a deletion with what `undelete` finds afterwards.
fn compare(
    deleted: &Object,
    view: &View,
    record: &DatabaseRecord,
    objects: &[Object],
) -> Option<Case> {
    let request = deletion_of(deleted);
    let losses = deletion::losses(&request, &view.inventory);
    let [loss] = losses.as_slice() else { return None };
    let verdict = deletion::judge(&view.inventory, &view.policies, &request, NOW).unwrap();
    let warns = |text: &str| verdict.warnings.iter().any(|warning| warning.plain().contains(text));
    let is_promised = warns("brings it back");
    let context = format!("{} of a {}:\n{}", deleted.reference(), record.engine, verdict.explain());
    if loss.event.is_none() {
        // A resource that exists is an obstacle for `undelete`.
        assert!(!is_promised, "{context}");
        return Some(Case::ResourceStays);
    }
    let plan = plan(record, objects, deleted.is("", "Namespace"));
    if !loss.is_destructive() {
        // Its own manifest starts it again on the claims, so the verdict only names what else it needs.
        assert_eq!(warns("you also need"), !plan.missing.is_empty(), "{context}");
        return Some(Case::ClaimsStay);
    }
    assert_eq!(is_promised, plan.is_promised(), "{context}");
    Some(if is_promised { Case::Promised } else { Case::NotPromised })
}

#[test]
fn verdict_promises_a_way_back_exactly_when_undelete_has_a_plan() {
    let mut judged = BTreeSet::new();
    let mut outcomes = [0; 4];
    for seed in 0..SEEDS {
        let mut rng = Rng::with_seed(seed);
        for sample in samples(&mut rng) {
            let objects = world(&sample, &mut rng);
            let inventory = Inventory::from_objects(&objects, Origin::Recorded);
            let view = View {
                inventory: inventory.into(),
                policies: PolicySet::compile(&objects).unwrap().into(),
            };
            let Some(record) = record(&objects, &view).filter(|record| !record.volumes.is_empty())
            else {
                continue;
            };
            let reference = objects[1].reference();
            let crd = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "databases"},
                "spec": {"group": reference.group, "names": {"kind": reference.kind}}});
            let crd = (reference.group != "apps").then(|| Object::new(crd).unwrap());
            let claim = objects.iter().find(|object| object.is("", "PersistentVolumeClaim"));
            for deleted in objects[..2].iter().chain(&crd).chain(claim) {
                if let Some(outcome) = compare(deleted, &view, &record, &objects) {
                    outcomes[outcome as usize] += 1;
                    judged.insert(sample.name.clone());
                }
            }
        }
    }
    // Sentinels have no data.
    let profiles = shipped_profiles().iter().filter(|profile| profile.engine != "redis-sentinel");
    let wanted = DatabaseOperator::all()
        .map(|system| system.kind)
        .chain(profiles.map(|system| system.name.as_str()));
    assert_eq!(
        wanted.filter(|name| !judged.contains(*name)).collect::<Vec<_>>(),
        [""; 0],
        "never judged"
    );
    assert!(outcomes.iter().all(|count| *count > 100), "{outcomes:?}");
}
