//! API discovery: finds which of the kinds that verdicts depend on are served, and in which
//! version.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use kube::Client;
use serde::Deserialize;

use super::decode::Malformed;
use super::served::Served;
use super::wire::{self, Trouble};
use crate::inventory::watched;
use crate::policy::spec::{GROUP, VERSION};

/// API group and kind; the kind is `*` for every kind of the group.
type Kind = (&'static str, &'static str);

/// Wildcard for every kind of a group.
const ANY_KIND: &str = "*";

/// Kinds that verdicts depend on in addition to the inventory.
const POLICIES: &[Kind] = &[
    (GROUP, "BackupDefaults"),
    (GROUP, "BlastRadiusPolicy"),
    (GROUP, "Exemption"),
];

/// Secrets are never listed or watched, even if a reader asks for them.
const NEVER: Kind = ("", "Secret");

/// CRDs, of which only the names are needed.
const DEFINITIONS: (&str, &str) = ("apiextensions.k8s.io", "CustomResourceDefinition");

/// All kinds to discover.
static KINDS: LazyLock<BTreeSet<Kind>> = LazyLock::new(|| {
    let kinds = watched().chain(POLICIES.iter().copied());
    kinds.filter(|kind| *kind != NEVER).collect()
});

/// Whether any kind of this group is watched.
pub(super) fn is_watched(group: &str) -> bool {
    KINDS.iter().any(|(wanted, _)| *wanted == group)
}

/// Returns the wanted kinds of a group whose discovery failed, marked as not watchable.
pub(super) fn unseen(group: &str) -> impl Iterator<Item = Served> {
    let kinds = KINDS.iter().filter(move |(wanted, _)| *wanted == group);
    kinds.map(move |(_, kind)| Served {
        watchable: false,
        ..Served::named(group, "", kind, kind)
    })
}

/// Groups and versions that were served before.
pub(super) type Known = BTreeSet<(String, String)>;

/// Result of API discovery.
#[derive(Debug, Default)]
pub(super) struct Found {
    /// The wanted kinds that are served.
    pub(super) kinds: BTreeSet<Served>,
    /// Groups that are served, but whose resources could not all be discovered.
    pub(super) silent: Vec<String>,
}

#[derive(Deserialize)]
struct Groups {
    groups: Vec<Group>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Group {
    name: String,
    versions: Vec<Version>,
    preferred_version: Option<Version>,
}

#[derive(Deserialize, PartialEq)]
struct Version {
    version: String,
}

#[derive(Deserialize)]
struct Resources {
    resources: Vec<Resource>,
}

#[derive(Deserialize)]
struct Resource {
    name: String,
    kind: String,
    #[serde(default)]
    verbs: Vec<String>,
}

/// Runs API discovery. A `known` group that is missing from `/apis` is requested directly: an API
/// server that has just started omits the groups that it has not loaded yet, but returns an error
/// for a direct request.
pub(super) async fn discover(client: &Client, known: &Known) -> Result<Found, Trouble> {
    let body = wire::get(client, "/apis").await?;
    let groups: Groups = serde_json::from_slice(&body).map_err(Malformed::from)?;
    let mut found = Found::default();
    let core = resources(client, "", "v1").await?;
    found.add("", "v1", core);
    for group in groups.groups.iter().filter(|group| is_watched(&group.name)) {
        if let Err(why) = look(client, group, &mut found).await {
            tracing::debug!(group = group.name, %why, "API discovery failed for a group");
            found.silent.push(group.name.clone());
        }
    }
    let listed = groups.groups.iter().map(|group| group.name.as_str());
    let listed: BTreeSet<&str> = listed.collect();
    let missing = known.iter();
    let missing = missing.filter(|(group, _)| !listed.contains(group.as_str()));
    for (group, version) in missing.collect::<Vec<_>>() {
        match resources(client, group, version).await {
            Ok(resources) => found.add(group, version, resources),
            Err(Trouble::Refused(status)) if status.code == 404 => {}
            Err(trouble) => return Err(trouble),
        }
    }
    let (group, kind) = DEFINITIONS;
    found.kinds.insert(Served {
        names_only: true,
        ..Served::named(group, "v1", kind, "customresourcedefinitions")
    });
    Ok(found)
}

impl Group {
    /// Returns the versions in the order in which they are tried. The API server's preferred
    /// version comes first, except in firebreak's own group, where the version that this binary
    /// reads does. A later release may have added a version while replicas of this one are still
    /// running.
    fn ordered(&self) -> Vec<&str> {
        let preferred = self.preferred_version.iter();
        let others = self.versions.iter();
        let others = others.filter(|version| self.preferred_version.as_ref() != Some(*version));
        let all = preferred.chain(others).map(|it| it.version.as_str());
        let mut all: Vec<&str> = all.collect();
        all.sort_by_key(|version| self.name != GROUP || *version != VERSION);
        all
    }
}

/// Discovers the kinds of a group, each in the first version that serves it.
async fn look(client: &Client, group: &Group, found: &mut Found) -> Result<(), Trouble> {
    for version in group.ordered() {
        match resources(client, &group.name, version).await {
            Ok(resources) => found.add(&group.name, version, resources),
            // The version was removed in the meantime.
            Err(Trouble::Refused(status)) if status.code == 404 => {}
            Err(trouble) => return Err(trouble),
        }
    }
    Ok(())
}

async fn resources(client: &Client, group: &str, version: &str) -> Result<Vec<Resource>, Trouble> {
    let path = match group {
        "" => format!("/api/{version}"),
        _ => format!("/apis/{group}/{version}"),
    };
    let body = wire::get(client, &path).await?;
    let all: Resources = serde_json::from_slice(&body).map_err(Malformed::from)?;
    Ok(all.resources)
}

impl Found {
    /// Whether this kind was discovered, in any version.
    pub(super) fn has(&self, kind: &Served) -> bool {
        self.kinds.iter().any(|it| it.is_kind_of(kind))
    }

    fn add(&mut self, group: &str, version: &str, resources: Vec<Resource>) {
        for Resource { name, kind, verbs } in resources {
            let wanted = |(of, one): &Kind| *of == group && (*one == kind || *one == ANY_KIND);
            let known = |it: &Served| it.group == group && it.kind == kind;
            let is_part = name.contains('/');
            if is_part || !KINDS.iter().any(wanted) || self.kinds.iter().any(known) {
                continue;
            }
            let able = |verb: &str| verbs.iter().any(|it| it == verb);
            self.kinds.insert(Served {
                watchable: able("list") && able("watch"),
                ..Served::named(group, version, &kind, &name)
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn our_own_kinds_are_read_in_our_version_whichever_is_preferred() {
        let rows = [
            (GROUP, [VERSION, "v1beta1"]),
            ("example.com", ["v1beta1", VERSION]),
        ];
        for (name, expected) in rows {
            let preferred = json!({"version": "v1beta1"});
            let group = json!({"name": name, "preferredVersion": preferred,
                "versions": [preferred, {"version": VERSION}]});
            let group: Group = serde_json::from_value(group).unwrap();
            assert_eq!(group.ordered(), expected, "{name}");
        }
    }
}
