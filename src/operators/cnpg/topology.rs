//! Reads the facts by which a Cluster and its replica clusters find each other.

use serde_json::Value;

use super::archive::Archive;
use super::resources::ClusterSpec;
use super::restores::external_archive;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::database::topology::{ArchiveKey, ExternalCluster, Topology};
use crate::model::inventory::objects::lenient::text;

pub(super) fn of<'e>(evidence: &Evidence<'e>) -> Option<Topology> {
    let resource = evidence.resource?;
    let key = |archive: Archive<'e>| {
        let [endpoint, path] = archive.location(evidence.world)?.map(str::to_owned);
        Some(ArchiveKey { endpoint, path, server: archive.server.to_owned() })
    };
    let settings = &resource.value()["spec"]["replica"];
    let name = match text(settings, "/self") {
        "" => evidence.name,
        name => name,
    };
    let primary = text(settings, "/primary");
    let source = text(settings, "/source");
    let is_replica =
        settings["enabled"].as_bool().unwrap_or(!primary.is_empty() && primary != name);
    let spec = ClusterSpec::of_cluster(resource.value());
    let external = spec.external_cluster(source).map_or(&Value::Null, |external| external.settings);
    Some(Topology {
        name: name.to_owned(),
        primary: primary.to_owned(),
        system_id: text(resource.value(), "/status/systemID").to_owned(),
        service_suffixes: &["-rw", "-ro", "-r"],
        archives: Archive::all_of(resource).into_iter().filter_map(key).collect(),
        source: is_replica.then(|| ExternalCluster {
            name: source.to_owned(),
            host: text(external, "/connectionParameters/host").to_owned(),
            archive: external_archive(resource, source).and_then(key),
        }),
    })
}
