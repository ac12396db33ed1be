//! Database engines, and the names, images and ports that identify them. The data is in
//! `profiles/engines.yaml`, which explains each field.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value;

use super::Version;
use crate::base::yaml;
use crate::operators::DatabaseOperator;

/// Replication model of a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::model::inventory) enum ReplicationModel {
    /// One member takes writes and the others replicate from it. The engine has no built-in
    /// failover.
    PrimaryReplica,
    /// A majority elects the primary, or lets every member take writes.
    Consensus,
    /// Each piece of data is replicated to an unknown subset of the members, and a majority of that
    /// subset must remain.
    Sharded,
}

/// Engine name of Sentinels, which elect the primary of Redis or Valkey.
pub(in crate::model::inventory) const SENTINEL: &str = "redis-sentinel";

static ENGINES: LazyLock<Value> = LazyLock::new(|| {
    let documents = yaml::read(include_str!("../../../../profiles/engines.yaml"), usize::MAX);
    let mut documents = documents.into_iter().flatten();
    documents.next().map(|it| it.value).unwrap_or_default()
});

/// Engines by chart, label or image name.
static BY_NAME: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
    let names =
        entries().flat_map(|(engine, it)| strings(&it["names"]).map(move |it| (it, engine)));
    names.collect()
});

fn entries() -> impl DoubleEndedIterator<Item = (&'static str, &'static Value)> {
    let entries = ENGINES.as_object().into_iter().flatten();
    entries.map(|(name, entry)| (name.as_str(), entry))
}

fn strings(list: &Value) -> impl Iterator<Item = &str> {
    let items = list.as_array().into_iter().flatten();
    items.filter_map(Value::as_str)
}

fn number(value: &Value) -> Option<u32> {
    u32::try_from(value.as_u64()?).ok()
}

/// Returns a field of an engine, or of the engine with the longest name that its own starts with.
fn inherited(engine: &str, field: &str) -> Option<&'static Value> {
    let ancestors = entries().filter(|(name, it)| engine.starts_with(name) && !it[field].is_null());
    let (_, entry) = ancestors.max_by_key(|(name, _)| name.len())?;
    entry.get(field)
}

/// Returns all engines that are recognised without an operator.
#[must_use]
pub(crate) fn engines() -> Vec<&'static str> {
    let named = entries().filter(|(_, it)| it["names"].is_array());
    let mut engines: Vec<&str> = named.map(|(name, _)| name).collect();
    engines.sort_unstable();
    engines
}

/// Returns the engine that a label value names.
pub(in crate::model::inventory) fn by_name(name: &str) -> Option<&'static str> {
    if let Some(engine) = BY_NAME.get(name) {
        return Some(engine);
    }
    let is_mysql =
        name.starts_with("percona-") && !name.contains("postgres") && !name.contains("mongo");
    is_mysql.then_some("percona")
}

/// Returns the engine of a chart, whose name may end in a version.
pub(super) fn by_chart(chart: &str) -> Option<&'static str> {
    let version = |(_, rest): &(&str, &str)| rest.starts_with(|it: char| it.is_ascii_digit());
    let name = chart.rsplit_once('-').filter(version).map(|it| it.0);
    by_name(name.unwrap_or(chart))
}

/// Returns the engine of the database that a chart installs, by its name or by the subchart that its
/// values enable.
pub(crate) fn chart_engine(chart: &str, values: &serde_json::Value) -> Option<&'static str> {
    let of_resource = DatabaseOperator::all()
        .filter_map(|operator| operator.resource_chart.as_ref())
        .find(|(name, _)| *name == chart);
    let subcharts = values.as_object().into_iter().flatten();
    let mut enabled = subcharts.filter(|(_, own)| own["enabled"] == true);
    (of_resource.map(|(_, engine)| *engine))
        .or_else(|| by_name(chart))
        .or_else(|| enabled.find_map(|(name, _)| by_name(name)))
}

/// Returns the engine that listens on `port` by default.
pub(super) fn by_port(port: u32) -> Option<&'static str> {
    let listens = |it: &Value| it["ports"].as_array().is_some_and(|it| it.contains(&port.into()));
    entries().find(|(_, it)| listens(it)).map(|(name, _)| name)
}

/// Returns the engine of a container image.
pub(crate) fn by_image(image: &str) -> Option<&'static str> {
    let name = basename(image);
    by_chart(name).or_else(|| {
        let path = image.split('@').next()?;
        let path = path.get(..path.rfind('/')? + 1 + name.len())?;
        let starts = path.match_indices('/').map(|(at, _)| at + 1).chain([0]);
        let mut ends = starts.filter_map(|at| path.get(at..));
        ends.find_map(|it| BY_NAME.get(it).copied())
    })
}

/// Returns the name of an image without its registry and tag.
pub(crate) fn basename(image: &str) -> &str {
    let image = image.split('@').next().unwrap_or_default();
    let name = image.rsplit('/').next().unwrap_or_default();
    name.split(':').next().unwrap_or_default()
}

/// Returns the replication model of an engine. An unrecognised one uses consensus.
pub(in crate::model::inventory) fn replication_model(engine: &str) -> ReplicationModel {
    match ENGINES[engine]["replication"].as_str() {
        Some("PrimaryReplica") => ReplicationModel::PrimaryReplica,
        Some("Sharded") => ReplicationModel::Sharded,
        _ => ReplicationModel::Consensus,
    }
}

/// Returns the assumptions behind the quorum of an engine that has neither an operator nor a profile.
pub(in crate::model::inventory) fn engine_assumptions(engine: &str) -> &'static [String] {
    static SHARDED: LazyLock<[String; 1]> = LazyLock::new(|| {
        ["all of its data has enough replicas to take writes without one member".to_owned()]
    });
    match replication_model(engine) {
        ReplicationModel::Sharded => SHARDED.as_slice(),
        ReplicationModel::PrimaryReplica | ReplicationModel::Consensus => &[],
    }
}

/// Whether a sharded engine has a primary in each shard.
pub(crate) fn has_primary(engine: &str) -> bool {
    ENGINES[engine]["hasPrimary"] == true
}

/// Whether writes go to one member, or to one in each shard, even if the members elect it.
pub(super) fn has_sole_writer(engine: &str) -> bool {
    ENGINES[engine]["electsPrimary"] == true
        || replication_model(engine) == ReplicationModel::PrimaryReplica
}

/// Whether one of `components` is in an engine's list of components, such as `voters`.
pub(super) fn lists_component(engine: &str, list: &str, components: &[&str]) -> bool {
    inherited(engine, list).is_some_and(|it| strings(it).any(|it| components.contains(&it)))
}

/// Returns the engine of a component, which may differ from that of its release.
pub(super) fn component_engine(engine: &'static str, components: &[&str]) -> &'static str {
    let nested = |component: &&str| ENGINES[engine]["nested"][*component].as_str();
    components.iter().find_map(nested).unwrap_or(engine)
}

/// Returns an engine's default client port, and its ports for replication, elections and gossip.
pub(crate) fn default_ports(engine: &str) -> Option<(u32, Vec<u32>)> {
    let peers = inherited(engine, "peerPorts")?.as_array()?.iter();
    let client = number(inherited(engine, "clientPort")?)?;
    Some((client, peers.filter_map(number).collect()))
}

/// Returns the engine whose server alone has an environment variable of this name.
pub(super) fn by_variable(name: &str) -> Option<&'static str> {
    static ALL: LazyLock<BTreeMap<&str, &str>> = LazyLock::new(|| {
        let variables = entries().filter_map(|(engine, facts)| {
            Some((facts["dataVariable"].as_str().or(facts["passwordVariable"].as_str())?, engine))
        });
        variables.collect()
    });
    ALL.get(name).copied()
}

/// Returns the directory at which a container needs a volume, if clients have the engine's variable too.
pub(super) fn required_mount(engine: &str) -> Option<&'static str> {
    ENGINES[engine]["dataDirectory"].as_str()
}

/// The later versions of an engine that start on its files.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SafeUpgrades {
    Patch,
    Minor,
    Any,
}

/// What an engine survives when its members or its version change.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EngineFacts<'e>(pub(crate) &'e str);

impl EngineFacts<'_> {
    fn has(self, fact: &str) -> bool {
        inherited(self.0, fact).is_some_and(|value| value == true)
    }

    /// Says how to take `{pod}` out of the membership, if it stays a member without its pod.
    pub(crate) fn member_removal(self) -> Option<&'static str> {
        inherited(self.0, "removeMember")?.as_str()
    }

    pub(crate) fn starts_together(self) -> bool {
        self.has("startsTogether")
    }

    /// Whether the manifests decide which member is the primary, unless another program does.
    pub(crate) fn has_fixed_primary(self) -> bool {
        replication_model(self.0) == ReplicationModel::PrimaryReplica
    }

    pub(crate) fn is_sharded(self) -> bool {
        replication_model(self.0) == ReplicationModel::Sharded
    }

    pub(crate) fn start_step(self) -> Option<&'static str> {
        inherited(self.0, "startStep")?.as_str()
    }

    pub(crate) fn password_reset(self) -> Option<&'static str> {
        inherited(self.0, "resetPassword")?.as_str()
    }

    pub(crate) fn lists_members(self) -> bool {
        self.has("listsMembers")
    }

    pub(crate) fn leaves_quorum(self) -> bool {
        self.has("leavesQuorum")
    }

    /// Whether a leader that is told to stop first hands over to another member.
    pub(crate) fn hands_over(self) -> bool {
        self.has("handsOver")
    }

    pub(crate) fn has_major_versions(self) -> bool {
        self.has("majorVersions")
    }

    pub(crate) fn has_two_part_majors(self) -> bool {
        self.has("twoPartMajors")
    }

    pub(crate) fn refuses_downgrades(self) -> bool {
        self.has("noDowngrade")
    }

    pub(crate) fn oldest_patch_downgrade(self) -> Option<&'static str> {
        inherited(self.0, "oldestPatchDowngrade")?.as_str()
    }

    pub(crate) fn refuses_patch_downgrades(self) -> bool {
        self.has("noPatchDowngrade")
    }

    pub(crate) fn safe_upgrades(self) -> SafeUpgrades {
        match inherited(self.0, "safeUpgrades").and_then(Value::as_str) {
            Some("Any") => SafeUpgrades::Any,
            Some("Minor") => SafeUpgrades::Minor,
            _ if self.has_major_versions() && !self.has_two_part_majors() => SafeUpgrades::Minor,
            _ => SafeUpgrades::Patch,
        }
    }

    /// Returns the series that no upgrade may skip, in ascending order.
    pub(crate) fn stops(self) -> impl Iterator<Item = Version> {
        inherited(self.0, "stops").into_iter().flat_map(strings).filter_map(Version::parse)
    }

    pub(crate) fn before_step(self) -> Option<&'static str> {
        inherited(self.0, "beforeStep")?.as_str()
    }

    pub(crate) fn sorts_by_library(self) -> bool {
        self.has("sortsByLibrary")
    }

    /// Returns the name of the engine that it is a variant of, such as `mariadb` for `mariadb-galera`.
    pub(crate) fn base_name(self) -> &'static str {
        let ancestors = entries().map(|(name, _)| name).filter(|name| self.0.starts_with(name));
        match ancestors.min_by_key(|name| name.len()).unwrap_or_default() {
            // Percona's images for other engines are listed with those.
            "percona" => "mysql",
            name => name,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn engine_lookup_ignores_image_and_chart_versions() {
        assert_eq!(by_image("registry.example:5000/a/mysql:8.4@sha256:1"), Some("mysql"));
        assert_eq!(by_image("percona/percona-xtradb-cluster"), Some("percona-xtradb-cluster"));
        assert_eq!(by_image("nginx:1.27"), None);
        assert_eq!(by_image("a.example/mssql/server:2022"), Some("mssql"));
        assert_eq!(by_image("a.example/web/server:2022"), None);
        assert_eq!(by_chart("postgresql-ha-16.0.1"), Some("postgresql-ha"));
        assert_eq!(by_chart("mysql"), Some("mysql"));
        assert_eq!(by_name("percona-something"), Some("percona"));
        assert_eq!(by_image("zalando/spilo-17:4.0-p2"), Some("postgresql"));
        assert_eq!(by_port(1433), Some("mssql"));
    }

    #[test]
    fn engine_data_has_only_documented_fields_and_values() {
        let header = include_str!("../../../../profiles/engines.yaml").lines();
        let header: Vec<&str> = header.take_while(|it| it.starts_with('#')).collect();
        let documented: Vec<&str> =
            header.iter().flat_map(|it| it.split([' ', ',', ':'])).collect();
        for (engine, entry) in entries() {
            let fields = entry.as_object().unwrap().keys().map(String::as_str);
            for name in fields.chain(entry["replication"].as_str()) {
                assert!(documented.contains(&name), "{engine}: {name}");
            }
            for nested in entry["nested"].as_object().into_iter().flatten() {
                assert!(engines().contains(&nested.1.as_str().unwrap()), "{engine}");
            }
        }
        let names = entries().flat_map(|(_, it)| strings(&it["names"]));
        assert_eq!(names.count(), BY_NAME.len(), "a name is listed twice");
        assert_eq!(replication_model("something"), ReplicationModel::Consensus);
    }
}
