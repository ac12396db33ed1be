//! Compares the databases that two versions of an object declare. This finds what no single request shows: a chart whose
//! values turn a database or its volume off, or a new major version on old data.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::removals::finding;
use super::removed_objects::Removal;
use crate::base::object::Object;
use crate::cli::commands::check::verdicts::ClusterVerdicts;
use crate::cli::inputs::repository::pruning::Pruning;
use crate::guard::deletion::confirmation::{CONFIRM, names};
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, ReasonCode, Violation};
use crate::model::assessment::is_cache;
use crate::model::inventory::{Inventory, Origin, RELEASE_KINDS, by_image};
use crate::operators::DatabaseOperator;

/// Annotation with the major version to which a database's data is being moved on purpose.
const CONFIRM_VERSION: &str = "firebreak.dev/confirm-version";

/// Its value for a version that is left open on purpose.
const UNPINNED: &str = "any";

/// The engines whose files change with the major version.
const VERSIONED: [&str; 6] =
    ["elasticsearch", "mariadb", "mongodb", "mysql", "opensearch", "postgresql"];

/// Returns where operators take a version, or an image that has one.
fn version_fields() -> impl Iterator<Item = &'static str> {
    let own = DatabaseOperator::all().flat_map(|operator| operator.settings.versions);
    own.copied().chain(["/image", "/version"])
}

/// A database that an object declares.
#[derive(Debug, Clone, PartialEq)]
struct Holding {
    engine: String,
    /// `None` if some of its values are unknown.
    has_volume: Option<bool>,
    claims: BTreeSet<String>,
    major: Option<u32>,
}

/// The databases of an object, by their unit.
type Holdings = BTreeMap<String, Holding>;

pub(super) struct Databases<'d> {
    /// The inventories of each cluster of the repository, before and after the change.
    pairs: Vec<[&'d Inventory; 2]>,
    has_cluster: bool,
    enforcement: Enforcement,
}

/// Returns the major version in a version, a tag or an image.
fn major(text: &str) -> Option<u32> {
    let tag = text.split('@').next()?.rsplit(':').next()?;
    let version =
        tag.split_once("pg").map_or(tag.trim_start_matches(['v', '^', '~']), |(start, rest)| {
            if rest.starts_with(char::is_numeric) { rest } else { start }
        });
    version.split(|letter: char| !letter.is_ascii_digit()).next()?.parse().ok()
}

/// Counts the places in a spec that have any of these texts.
fn count_in_spec(object: &Object, texts: &[&str]) -> usize {
    let spec = object.value()["spec"].to_string();
    texts.iter().map(|text| spec.matches(text).count()).sum()
}

fn written_major(spec: &Value) -> Option<u32> {
    let containers = spec["template"]["spec"]["containers"].as_array().into_iter().flatten();
    let images = containers
        .map(|container| &container["image"])
        .filter(|image| image.as_str().and_then(by_image).is_some());
    let written = images.chain(version_fields().filter_map(|field| spec.pointer(field))).next()?;
    major(written.to_string().trim_matches('"'))
}

/// Returns the directory within its volume in which the server of a workload looks for its data.
fn data_location(workload: &Object) -> Option<PathBuf> {
    let containers = workload.value()["spec"]["template"]["spec"]["containers"].as_array()?;
    containers.iter().find_map(|container| {
        let mut variables = container["env"].as_array().into_iter().flatten();
        let directory = match by_image(container["image"].as_str()?)? {
            "postgresql" => variables
                .find(|variable| variable["name"] == "PGDATA")
                .map_or(Some("/var/lib/postgresql/data"), |variable| variable["value"].as_str())?,
            "mariadb" | "mysql" => "/var/lib/mysql",
            "mongodb" => "/data/db",
            _ => return None,
        };
        container["volumeMounts"].as_array()?.iter().find_map(|mount| {
            let below = Path::new(directory).strip_prefix(mount["mountPath"].as_str()?).ok()?;
            Some(Path::new(mount["subPath"].as_str().unwrap_or_default()).join(below))
        })
    })
}

fn holdings(object: &Object, inventory: &Inventory) -> Holdings {
    let declared =
        inventory.declared().iter().filter(|declared| declared.object == *object.reference());
    let declared = declared.map(|declared| {
        let holding = Holding {
            engine: declared.engine.clone(),
            has_volume: declared.has_volume.value,
            claims: declared.claims.clone(),
            major: declared.version.as_deref().and_then(major),
        };
        (declared.group.unit.to_string(), holding)
    });
    let groups = inventory
        .groups_in(&object.reference().namespace)
        .filter(|(id, group)| !inventory.is_implied(*id) && group.kind == object.reference().kind);
    let written = groups.filter_map(|(id, group)| {
        let volumes = inventory.data(id).into_iter().flat_map(|data| &data.volumes);
        let engine = group.database.as_ref().map(|database| database.engine.as_str());
        let holding = Holding {
            engine: engine.or(inventory.engine_without_volume(id))?.to_owned(),
            has_volume: Some(engine.is_some()),
            claims: volumes.map(|volume| volume.claim.to_string()).collect(),
            major: written_major(&object.value()["spec"]),
        };
        Some((group.unit.to_string(), holding))
    });
    declared.chain(written).collect()
}

fn holdings_alone(object: &Object) -> Holdings {
    holdings(object, &Inventory::from_objects(std::slice::from_ref(object), Origin::Manifests))
}

fn is_release(object: &Object) -> bool {
    RELEASE_KINDS.iter().any(|(group, kind)| object.is(group, kind))
}

impl Holding {
    fn has_data(&self) -> bool {
        self.has_volume != Some(false) && !is_cache(&self.engine)
    }
}

impl<'d> Databases<'d> {
    pub(super) fn new(
        before: &'d [ClusterVerdicts],
        after: &'d [ClusterVerdicts],
        has_cluster: bool,
        enforcement: Enforcement,
    ) -> Self {
        let [old, new] = [before, after]
            .map(|all| all.iter().map(|cluster| &cluster.identity).collect::<Vec<_>>());
        let pair = |(position, cluster): (usize, &'d ClusterVerdicts)| {
            // Variants of one cluster have one name, and keep their order.
            let variant =
                old[..position].iter().filter(|other| other.name == cluster.identity.name).count();
            let successor = *cluster.identity.counterparts(&old, &new).get(variant)?;
            Some([&cluster.loaded.inventory, &after[successor].loaded.inventory])
        };
        let deployed = before
            .iter()
            .enumerate()
            .filter(|(_, cluster)| !has_cluster && !cluster.identity.is_manual);
        Self { pairs: deployed.filter_map(pair).collect(), has_cluster, enforcement }
    }

    /// Reports the removal of an object that declares a database. A cluster shows what that does, and so decides instead.
    pub(super) fn removed(&self, old: &Object, removal: &Removal) -> Option<Verdict> {
        (!self.has_cluster && removal.pruning != Pruning::Never).then_some(())?;
        let in_clusters = self
            .pairs
            .iter()
            .filter(|_| is_release(old))
            .flat_map(|[before, _]| holdings(old, before));
        let (_, lost) =
            in_clusters.chain(holdings_alone(old)).find(|(_, holding)| holding.has_data())?;
        let mut violation = self.loss(
            old,
            format!("{}; it holds a {} database", removal.cause(), lost.engine),
            "first merge a commit that gives",
        )?;
        if removal.pruning == Pruning::Manual && !is_release(old) {
            violation.enforcement = Enforcement::Warn;
        }
        Some(finding(old, violation))
    }

    pub(super) fn changed(&self, old: &Object, new: &Object) -> Vec<Verdict> {
        let versions: Vec<[Holdings; 2]> = if is_release(old) && !self.pairs.is_empty() {
            // The values of a release can be in other objects of its cluster.
            let pairs = self.pairs.iter().filter(|[_, after]| after.has_release(new.reference()));
            pairs.map(|[before, after]| [holdings(old, before), holdings(new, after)]).collect()
        } else {
            Vec::from_iter((old != new).then(|| [old, new].map(holdings_alone)))
        };
        let mut violations = Vec::new();
        for [before, after] in &versions {
            let with_data = before.iter().filter(|(_, holding)| holding.has_data());
            violations
                .extend(with_data.filter_map(|(unit, holding)| {
                    self.compare(holding, after.get(unit), old, new)
                }));
        }
        violations.into_iter().map(|violation| finding(new, violation)).collect()
    }

    fn compare(
        &self,
        before: &Holding,
        after: Option<&Holding>,
        old: &Object,
        new: &Object,
    ) -> Option<Violation> {
        let engine = &before.engine;
        let spec = &new.value()["spec"];
        let has_claims = spec["volumeClaimTemplates"][0].is_object()
            || spec["template"].to_string().contains("claimName");
        let what = match after {
            None if is_release(new) => "turns off",
            None if new.reference().group != "apps" || has_claims => return None,
            None | Some(Holding { has_volume: Some(false), .. }) => "takes the volume from",
            Some(after)
                if !before.claims.is_empty()
                    && !after.claims.is_empty()
                    && before.claims.is_disjoint(&after.claims) =>
            {
                "gives other claims to"
            }
            Some(after)
                if before.major == after.major
                    && data_location(old).is_some_and(|path| Some(path) != data_location(new)) =>
            {
                "moves the data directory of"
            }
            Some(after) => return self.upgrade(before, after, old, new),
        };
        self.loss(new, format!("the commit {what} its {engine} database"), "give")
    }

    fn loss(&self, object: &Object, message: String, verb: &str) -> Option<Violation> {
        let name = &object.reference().name;
        let is_confirmed =
            names(object.annotation(CONFIRM)).any(|listed| listed.rsplit('/').next() == Some(name));
        (!is_confirmed).then(|| Violation {
            message,
            remedy: format!("if its data may be lost or has been moved, {verb} it the annotation `{CONFIRM}: {name}`"),
            enforcement: self.enforcement,
            ..Violation::new(ReasonCode::DatabaseRemoved)
        })
    }

    fn upgrade(
        &self,
        before: &Holding,
        after: &Holding,
        old: &Object,
        new: &Object,
    ) -> Option<Violation> {
        let engine = VERSIONED.iter().find(|engine| before.engine.starts_with(*engine))?;
        // The chart of an engine brings its new major versions with its own.
        let of_chart = |release: &Object| {
            let spec = &release.value()["spec"];
            let mut charts =
                [&spec["chart"]["spec"], &spec["source"], &spec["sources"][0], spec].into_iter();
            let chart = charts.find(|chart| {
                chart["chart"].as_str().is_some_and(|name| name.starts_with(engine))
            })?;
            major(chart["version"].as_str().or(chart["targetRevision"].as_str())?)
        };
        let (what, from, to) = match (before.major, after.major) {
            (None, None) => (
                format!("the chart of its {engine} database, whose image is not pinned,"),
                of_chart(old),
                of_chart(new),
            ),
            (from, to) => (format!("its {engine} database"), from, to),
        };
        let adds = |texts: &[&str]| count_in_spec(new, texts) > count_in_spec(old, texts);
        let to = to.filter(|_| {
            after.major.is_some()
                || new.value()["spec"]["values"]["image"]["tag"] != "latest"
                || !adds(&["latest"])
        });
        let Some((from, to)) = from.zip(to) else {
            let known = from.or(to)?;
            // A variable, a digest or a bounded range may still hold the same version.
            let is_unpinned = to.is_none() && !adds(&["${", "@sha256", "<"]);
            let is_confirmed = new.annotation(CONFIRM_VERSION) == Some(UNPINNED);
            return Some(Violation {
                message: format!(
                    "the commit may move {what} to another major version: only one side of it names one, which is {known}"
                ),
                remedy: if is_unpinned {
                    format!(
                        "pin the major version that is running, or give it the annotation `{CONFIRM_VERSION}: {UNPINNED}`"
                    )
                } else {
                    "make sure that this is the major version that is running".to_owned()
                },
                enforcement: if is_unpinned && !is_confirmed {
                    self.enforcement
                } else {
                    Enforcement::Warn
                },
                ..Violation::new(ReasonCode::MajorVersionChanged)
            });
        };
        (from != to && new.annotation(CONFIRM_VERSION) != Some(&to.to_string())).then(|| Violation {
            message: format!("the commit moves {what} from version {from} to {to}, on the existing data; it may not start, or not be able to go back"),
            remedy: format!("take a backup and follow the engine's upgrade procedure; then give it the annotation `{CONFIRM_VERSION}: \"{to}\"`"),
            enforcement: self.enforcement,
            ..Violation::new(ReasonCode::MajorVersionChanged)
        })
    }
}
