//! Compares the databases that two versions of a custom resource or a Helm release declare.

use std::collections::{BTreeMap, BTreeSet};

use super::harm::Harm;
use super::version::Upgrade;
use crate::base::object::{Object, ObjectRef, namespace_or_default};
use crate::guard::policy::Reason;
use crate::model::assessment::is_cache;
use crate::model::inventory::{
    DataLayout, EngineFacts, Image, Inventory, Origin, Quorum, RELEASE_KINDS, Version, by_image,
};

/// A database that an object declares. What is `None` is unknown.
#[derive(Debug, Clone, Default, PartialEq)]
struct Holding {
    engine: String,
    has_volume: Option<bool>,
    claims: BTreeSet<String>,
    version: Option<Version>,
    /// The name and the version of its chart.
    chart: Option<(String, String)>,
    has_backups: Option<bool>,
    size: Option<u32>,
    needs_majority: bool,
}

impl Holding {
    /// Returns the version of its chart, if that is named after its engine.
    fn engine_chart_version(&self) -> Option<Version> {
        let (name, version) = self.chart.as_ref()?;
        if name.starts_with(EngineFacts(&self.engine).base_name()) {
            Version::parse(version)
        } else {
            None
        }
    }

    fn has_data(&self) -> bool {
        self.has_volume != Some(false) && !is_cache(&self.engine)
    }
}

pub(crate) fn is_release(object: &Object) -> bool {
    RELEASE_KINDS.iter().any(|(group, kind)| object.is(group, kind))
}

/// Returns the version of a workload's server. That of a custom resource is judged with its other fields.
fn server_version(workload: &Object) -> Option<Version> {
    let image = DataLayout::of(workload)?.image();
    by_image(image).and_then(|_| Image(image).version())
}

/// Returns the databases of an object, by their unit.
fn holdings(object: &Object, inventory: &Inventory) -> BTreeMap<String, Holding> {
    let reference = object.reference();
    let mut holdings = BTreeMap::new();
    for declared in inventory.declared().iter().filter(|declared| declared.object == *reference) {
        let holding = Holding {
            engine: declared.engine.clone(),
            has_volume: declared.has_volume.value,
            claims: declared.claims.clone(),
            version: if is_release(object) {
                declared.version.as_deref().and_then(|tag| Version::of_value(&tag.into()))
            } else {
                None
            },
            chart: declared.chart.clone(),
            has_backups: declared.has_backups.value,
            size: declared.size.value,
            needs_majority: declared.needs_majority,
        };
        holdings.insert(declared.group.unit.to_string(), holding);
    }
    for (id, group) in inventory.groups_in(namespace_or_default(&reference.namespace)) {
        if group.kind != reference.kind || group.name != reference.name || inventory.is_implied(id)
        {
            continue;
        }
        let engine = group.database.as_ref().map(|database| database.engine.as_str());
        let Some(known_engine) = engine.or(inventory.engine_without_volume(id)) else {
            continue;
        };
        let volumes = inventory.data(id).into_iter().flat_map(|data| &data.volumes);
        let holding = Holding {
            engine: known_engine.to_owned(),
            has_volume: Some(engine.is_some()),
            claims: volumes.map(|volume| volume.claim.to_string()).collect(),
            version: server_version(object),
            ..Holding::default()
        };
        holdings.insert(group.unit.to_string(), holding);
    }
    holdings
}

/// Returns the inventory of one object, as if it ran as it is written.
pub(crate) fn alone(object: &Object) -> Inventory {
    Inventory::from_objects(std::slice::from_ref(object), Origin::Manifests)
}

/// Returns the engine of a database with data that an object declares, in an inventory or else by itself.
pub(crate) fn declared_engine(object: &Object, inventory: Option<&Inventory>) -> Option<String> {
    let all = match inventory {
        Some(inventory) => holdings(object, inventory),
        None => holdings(object, &alone(object)),
    };
    all.into_values().find(Holding::has_data).map(|holding| holding.engine)
}

/// Returns what becomes of the databases of `old`. Each object comes with the inventory that has it.
pub(crate) fn declared_harms(
    (old, before): (&Object, &Inventory),
    (new, after): (&Object, &Inventory),
) -> Vec<Harm> {
    let after = holdings(new, after);
    let mut harms = Vec::new();
    for (unit, before) in &holdings(old, before) {
        if !before.has_data() {
            // A cache that has been given a claim may hold queues or streams.
            if before.has_volume == Some(true)
                && let Some(after) = after.get(unit)
            {
                harms.extend(of_volume(before, after));
            }
            continue;
        }

        match after.get(unit) {
            Some(after) => {
                harms.extend(of_data(before, after, old, new));
                harms.extend(of_size(before, after, is_release(new)));
                harms.extend(of_backups(before, after));
            }
            None if is_release(new) => harms.push(Harm::lost_volume("turns off", &before.engine)),
            // A resource without members declares no database.
            None if before.size.is_some() => {
                harms.push(Harm::intent(format!("stops its {} database", before.engine)));
            }
            None => {}
        }
    }
    harms
}

fn of_volume(before: &Holding, after: &Holding) -> Option<Harm> {
    let engine = &before.engine;
    if after.has_volume == Some(false) {
        return Some(Harm::lost_volume("takes the volume from", engine));
    }
    if !before.claims.is_empty()
        && !after.claims.is_empty()
        && before.claims.is_disjoint(&after.claims)
    {
        return Some(Harm::lost_volume("gives other claims to", engine));
    }
    None
}

fn of_data(before: &Holding, after: &Holding, old: &Object, new: &Object) -> Option<Harm> {
    if let Some(harm) = of_volume(before, after) {
        return Some(harm);
    }

    let engine = &before.engine;
    let charts = [before, after].map(Holding::engine_chart_version);
    let upgrade = Upgrade { engine, from: before.version, to: after.version, old, new, charts };
    upgrade.harm().or_else(|| of_chart(before, after))
}

/// A chart's templates decide on the image, the claims and the paths, and firebreak has seen those of neither version.
fn of_chart(before: &Holding, after: &Holding) -> Option<Harm> {
    let (name, from) = before.chart.as_ref()?;
    let (_, to) = after.chart.as_ref()?;
    if from == to {
        return None;
    }

    let [from, to] = [from, to].map(|version| if version.is_empty() { "any" } else { version });
    let effect = format!(
        "moves the chart {name} from version {from} to {to}, and firebreak has not checked what that does to its {} database",
        before.engine
    );
    let harm = Harm::unchecked(vec!["the templates of its chart".to_owned()], effect);
    Some(harm.with_safe_way(
        "to have it checked, render both versions, and give the old output to `firebreak check --base`",
    ))
}

fn of_size(before: &Holding, after: &Holding, is_chart: bool) -> Option<Harm> {
    let (from, to) = before.size.zip(after.size).filter(|(from, to)| to < from)?;
    let engine = &before.engine;
    let needs = Quorum::Majority(from).needs();
    // An operator takes each member out of the quorum before it stops it. Whether a chart does is in its templates.
    if is_chart && before.needs_majority && to < needs {
        let harm = Harm::surprise(
            Reason::QuorumLost,
            format!(
                "may leave its {engine} database with {to} of {from} members, below its quorum of {needs}"
            ),
            "remove one member at a time, as the chart's documentation says",
        );
        return Some(harm.doubtful_if(true));
    }
    (to == 1).then(|| {
        Harm::intent(format!(
            "leaves its {engine} database with one member, so nothing can take over from that"
        ))
    })
}

fn of_backups(before: &Holding, after: &Holding) -> Option<Harm> {
    (before.has_backups == Some(true) && after.has_backups == Some(false))
        .then(|| backups_stopped(&before.engine, None))
}

pub(super) fn backups_stopped(engine: &str, cause: Option<&str>) -> Harm {
    let cause = cause.map(|cause| format!(": {cause}")).unwrap_or_default();
    Harm::surprise(
        Reason::BackupsStopped,
        format!("stops the backups of its {engine} database{cause}"),
        "keep its backup settings until something else has taken a backup of it",
    )
}

/// Returns the harm of removing the object that declares a Secret which backups need.
pub(crate) fn backups_without_secret(engine: &str, secret: &str, removed: &ObjectRef) -> Harm {
    let cause =
        format!("it removes the Secret {secret}, which {removed} declares and they still need");
    let harm = backups_stopped(engine, Some(&cause))
        .with_safe_way("keep that Secret, or give the backups another one in the same commit");
    Harm { always_fails_gate: true, ..harm }
}
