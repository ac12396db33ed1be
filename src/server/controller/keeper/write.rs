//! Retains the volumes of one database, and writes its record. The cache has only facts about most of its objects, so
//! they are read again.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::json;

use crate::admit::database_record::Recordable;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::database_record::{
    DatabaseRecord, RecordedVolume, RemovedObject, objects as objects_of,
};
use crate::base::object::Object;
use crate::cluster::k8s::database_records as records;
use crate::cluster::k8s::database_records::{claim_ref, namespace_ref, volume_ref};
use crate::cluster::k8s::dynamic::{
    ApiError, Consistency, DynamicClient, kind_ref, named_ref, plural_of,
};
use crate::model::assessment::age_of;
use crate::model::inventory::FIRST_POLICY;
use crate::operators::Undelete;
use crate::recover::portable::left_out_of;

const REMOVED_PERIOD: Duration = Duration::from_hours(24);

#[derive(Clone, Copy)]
pub(super) struct Written {
    /// Whether every volume that should be retained could be.
    pub(super) is_complete: bool,
}

/// Returns `None` for a database that is being deleted, whose record must stay as it is.
pub(super) async fn update(
    client: &DynamicClient,
    database: &Recordable<'_>,
    version: u64,
    now: Timestamp,
) -> Result<Option<Written>, ApiError> {
    let names = database.names();
    let mut left_out_of_claims = Vec::new();
    let (mut volumes, is_complete) = volumes(client, database, &mut left_out_of_claims).await?;
    let member = database.group.members.first().map(|pod| &database.inventory.pod(*pod).name);
    // `undelete --inspect` needs the image of PostgreSQL, which only the manifest of a workload has.
    let pod = match member
        .filter(|_| names.engine == "postgresql" && names.api_version != "apps/v1")
    {
        Some(name) => client.list_one(&named_ref("", "v1", "Pod", &names.namespace, name)).await?,
        None => None,
    };
    // These come last, so that nothing above was read from a database that had begun to go.
    let Some(objects) = objects(client, database, &names).await?.filter(|_| !volumes.is_empty())
    else {
        return Ok(None);
    };
    let old = records::get(client, &names.uid).await?.unwrap_or_default();
    let is_in = |own: &RecordedVolume, all: &[RecordedVolume]| {
        all.iter().any(|other| other.volume == own.volume)
    };
    if old.volumes.iter().any(|own| own.retained)
        && !old.volumes.iter().any(|own| !own.member.is_empty() && is_in(own, &volumes))
    {
        // All of its claims were deleted, and it has started again on new ones.
        let earlier = DatabaseRecord {
            uid: format!("{}-{}", old.uid, now.as_second()),
            gone_at: Some(Rfc3339Time(now)),
            ..old.clone()
        };
        records::store(client, &earlier, None).await?;
    } else if !database.has_all_members() {
        let missing: Vec<_> = old
            .volumes
            .iter()
            .filter(|own| volumes.iter().all(|other| other.claim != own.claim))
            .cloned()
            .collect();
        volumes.extend(missing);
    }
    let mut record = database.record(&objects, volumes, pod.as_ref(), now);
    if record.pod.is_empty() {
        record.pod.clone_from(&old.pod);
    }
    database.keep_standby_volumes(&mut record, &old);
    record.removed = removed_objects(&old, &record, now);
    // `undelete` creates those again too, so it has to know what their manifests lack.
    let removed = record.removed.iter().filter_map(RemovedObject::object);
    record.left_out.extend(left_out_of(removed, &old.left_out));
    record.left_out.extend(left_out_of_claims);
    if is_complete || record != old {
        records::store(client, &record, Some(if is_complete { version } else { 0 })).await?;
    }
    Ok(Some(Written { is_complete }))
}

/// Returns the objects that an earlier record had, and that have gone in the last day.
fn removed_objects(
    old: &DatabaseRecord,
    new: &DatabaseRecord,
    now: Timestamp,
) -> Vec<RemovedObject> {
    let present: Vec<Object> = objects_of(&new.manifests).collect();
    let just_gone = old
        .manifests
        .iter()
        .map(|manifest| RemovedObject { time: Rfc3339Time(now), manifest: manifest.clone() });
    let mut removed: Vec<RemovedObject> = old.removed.iter().cloned().chain(just_gone).collect();
    removed.retain(|own| {
        // A workload that was removed is a member less, and no companion.
        let is_gone_companion = |object: Object| {
            object.reference().group != "apps"
                && present.iter().all(|other| other.reference() != object.reference())
        };
        age_of(own.time.0, now) < Some(REMOVED_PERIOD)
            && own.object().is_some_and(is_gone_companion)
    });
    removed
}

/// Returns the claims that hold data, and whether each volume is retained as it should be.
async fn volumes(
    client: &DynamicClient,
    database: &Recordable<'_>,
    left_out: &mut Vec<String>,
) -> Result<(Vec<RecordedVolume>, bool), ApiError> {
    let mut all = Vec::new();
    let mut is_complete = true;
    for name in database.claims() {
        let Some(claim) = client.list_one(&claim_ref(&database.group.namespace, name)).await?
        else {
            continue;
        };
        let bound = database
            .inventory
            .volume_of(&database.group.namespace, name)
            .map(|(volume, _)| volume.as_str());
        let volume = match claim.value()["spec"]["volumeName"].as_str().or(bound) {
            Some(volume) => client.list_one(&volume_ref(volume)).await?,
            None if claim.value()["status"]["phase"] == "Pending" => continue,
            None => None,
        };
        // A claim can name any volume, so the volume has to name it too.
        let volume = volume.filter(|own| {
            let holder = &own.value()["spec"]["claimRef"];
            holder["namespace"] == claim.reference().namespace && holder["name"] == name.as_str()
        });
        let mut recorded = database.volume(&claim, volume.as_ref(), left_out);
        // A volume that has the annotation was reset by its operator or its owner, who knows better.
        if let Some(volume) = volume.filter(|own| {
            database.keeps_volumes && !recorded.retained && own.annotation(FIRST_POLICY).is_none()
        }) {
            let first = &volume.value()["spec"]["persistentVolumeReclaimPolicy"];
            let patch = json!({"metadata": {"uid": volume.uid(), "annotations": {FIRST_POLICY: first}}, "spec": {"persistentVolumeReclaimPolicy": "Retain"}});
            let result = client.patch(volume.reference(), &patch).await;
            recorded.retained = result.inspect_err(|error| tracing::warn!(volume = recorded.volume, %error, "failed to retain a volume")).is_ok();
            is_complete &= recorded.retained;
        }
        all.push(recorded);
    }
    Ok((all, is_complete))
}

/// Returns the objects that bring a database back, unless it is being deleted.
async fn objects(
    client: &DynamicClient,
    database: &Recordable<'_>,
    names: &DatabaseRecord,
) -> Result<Option<Vec<Object>>, ApiError> {
    let reference = names.reference();
    let mut others = Vec::new();
    if let Some(companions) = Undelete::of(&reference.group).and_then(|own| own.companions.as_ref())
    {
        for kind in companions.kinds {
            let all = client
                .list(
                    &kind_ref(&reference.group, companions.version, kind, &names.namespace),
                    "",
                    Consistency::Cached,
                )
                .await?;
            others.extend(all.into_iter().filter(|own| {
                own.value().pointer(companions.database).is_some_and(|name| *name == names.name)
                    && own.label("app.kubernetes.io/managed-by") != Some("firebreak")
            }));
        }
    } else if reference.group == "apps" && database.is_recreatable() {
        let workloads = database.data.owners.iter().filter(|owner| {
            owner.api_group == "apps" && owner.kind != "ReplicaSet" && owner.name != names.name
        });
        for owner in workloads {
            others.extend(
                client
                    .list_one(&named_ref("apps", "v1", &owner.kind, &names.namespace, &owner.name))
                    .await?,
            );
        }
        let members = &database.group.members;
        let services = database.inventory.services_of(&names.namespace, members);
        for name in services {
            others.extend(
                client.list_one(&named_ref("", "v1", "Service", &names.namespace, name)).await?,
            );
        }
    }
    let mut all = Vec::new();
    for wanted in [namespace_ref(&names.namespace), reference]
        .iter()
        .filter(|wanted| plural_of(wanted).is_some())
    {
        match client.list_one(wanted).await? {
            Some(own)
                if !own.is_terminating()
                    && (own.is("", "Namespace") || own.uid() == Some(&names.uid)) =>
            {
                all.push(own);
            }
            Some(_) | None => return Ok(None),
        }
    }
    all.extend(others);
    Ok(Some(all))
}
