//! Desired replica sets of a Percona Server for MongoDB resource.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::Pod;
use crate::model::inventory::database::assumed::{
    COMPONENT, Component, INSTANCE, MANAGED_BY, NAME, PART_OF,
};
use crate::model::inventory::objects::lenient::{count, is_true, list, text};

/// Default number of members in a replica set.
pub(super) const DEFAULT_SIZE: u32 = 3;

/// Name of the config server replica set, which the operator fixes.
pub(super) const CONFIG: &str = "cfg";

pub(super) const REPLSET: &str = "app.kubernetes.io/replset";

/// A kind of pod in a replica set: its component label, spec field, StatefulSet name suffix and
/// container.
pub(super) struct ReplsetRole {
    pub(super) component: &'static str,
    pub(super) field: &'static str,
    pub(super) suffix: &'static str,
    pub(super) container: &'static str,
    size: u32,
}

pub(super) const MONGOD: ReplsetRole = ReplsetRole {
    component: "mongod",
    field: "",
    suffix: "",
    container: "mongod",
    size: DEFAULT_SIZE,
};

pub(super) const ARBITER: ReplsetRole = ReplsetRole {
    component: "arbiter",
    field: "/arbiter",
    suffix: "-arbiter",
    container: "mongod-arbiter",
    size: 1,
};

pub(super) const HIDDEN: ReplsetRole = ReplsetRole {
    component: "hidden",
    field: "/hidden",
    suffix: "-hidden",
    container: "mongod-hidden",
    size: 1,
};

/// Holds data but has no vote, so it does not affect the quorum.
pub(super) const NON_VOTING: ReplsetRole = ReplsetRole {
    component: "nonVoting",
    field: "/nonvoting",
    suffix: "-nv",
    container: "mongod-nv",
    size: 1,
};

pub(super) const ROLES: &[ReplsetRole] = &[MONGOD, ARBITER, HIDDEN, NON_VOTING];

/// A replica set in the spec of a resource.
pub(super) struct Replset {
    pub(super) name: String,
    /// JSON pointer to its section of the spec.
    spec: String,
}

/// Returns the replica sets of a resource, including that of the config servers.
pub(super) fn replsets(resource: &Value) -> Vec<Replset> {
    let declared = list(resource, "/spec/replsets").iter().enumerate();
    let shard = |(index, replset): (usize, &Value)| Replset {
        name: match text(replset, "/name") {
            "" => format!("rs{index}"),
            name => name.to_owned(),
        },
        spec: format!("/spec/replsets/{index}"),
    };
    let config = is_true(resource, "/spec/sharding/enabled").then(|| Replset {
        name: CONFIG.to_owned(),
        spec: "/spec/sharding/configsvrReplSet".to_owned(),
    });
    declared.map(shard).chain(config).collect()
}

impl Replset {
    /// Returns the desired number of pods with `role`.
    pub(super) fn size(&self, resource: &Value, role: &ReplsetRole) -> u32 {
        let field = format!("{}{}", self.spec, role.field);
        let arbiter = role.component == ARBITER.component;
        let enabled = role.field.is_empty() || is_true(resource, &format!("{field}/enabled"));
        if !enabled || (arbiter && self.name == CONFIG) {
            return 0;
        }
        count(resource, &format!("{field}/size")).unwrap_or(role.size)
    }

    /// Returns the desired number of voting pods: data-bearing members, hidden members and
    /// arbiters.
    pub(super) fn voters(&self, resource: &Value) -> u32 {
        let voters = [MONGOD, ARBITER, HIDDEN];
        let sizes = voters.iter().map(|role| self.size(resource, role));
        sizes.fold(0, u32::saturating_add)
    }

    /// Returns the votes of external members, whose state is unknown.
    pub(super) fn external_votes(&self, resource: &Value) -> u32 {
        let nodes = list(resource, &format!("{}/externalNodes", self.spec)).iter();
        let votes = nodes.map(|node| count(node, "/votes").unwrap_or(1));
        votes.fold(0, u32::saturating_add)
    }
}

/// Returns the name and desired size of each unit of a resource.
pub(super) fn desired_units(resource: &Value) -> Vec<(String, u32)> {
    let units = |replset: Replset| {
        let non_voting = replset.size(resource, &NON_VOTING);
        let non_voting = (non_voting > 0).then(|| (non_voting_unit(&replset.name), non_voting));
        let voters = replset.voters(resource);
        std::iter::once((replset.name, voters)).chain(non_voting)
    };
    replsets(resource).into_iter().flat_map(units).collect()
}

pub(super) fn non_voting_unit(replset: &str) -> String {
    format!("{replset} {}", NON_VOTING.component)
}

/// Returns the pods of all replica sets and the mongos proxies.
pub(super) fn expand(object: &Object) -> Vec<Pod> {
    let resource = object.value();
    if is_true(resource, "/spec/pause") {
        return Vec::new();
    }
    let replsets = replsets(resource);
    let components = replsets.iter().flat_map(|replset| {
        let roles = ROLES.iter().filter(|role| replset.size(resource, role) > 0);
        roles.map(|role| component_for(object, replset, role))
    });
    let mongos = is_true(resource, "/spec/sharding/enabled").then(|| mongos(object));
    components.chain(mongos).flat_map(|it| it.pods(object)).collect()
}

fn component_for<'p>(
    object: &'p Object,
    replset: &'p Replset,
    role: &ReplsetRole,
) -> Component<'p> {
    let config = replset.name == CONFIG && role.component == MONGOD.component;
    let mut labels = labels(object, if config { CONFIG } else { role.component });
    labels.push((REPLSET, &replset.name));
    let mut containers = vec![role.container];
    let holds_data = role.component != ARBITER.component;
    if holds_data && is_true(object.value(), "/spec/backup/enabled") {
        containers.push("backup-agent");
    }
    Component {
        workload: "StatefulSet",
        name: format!("{}-{}{}", object.reference().name, replset.name, role.suffix),
        spec: format!("{}{}", replset.spec, role.field),
        size: role.size,
        labels,
        containers,
    }
}

fn mongos(object: &Object) -> Component<'_> {
    Component {
        workload: "StatefulSet",
        name: format!("{}-mongos", object.reference().name),
        spec: "/spec/sharding/mongos".to_owned(),
        size: DEFAULT_SIZE,
        labels: labels(object, "mongos"),
        containers: vec!["mongos"],
    }
}

fn labels<'p>(object: &'p Object, component: &'static str) -> Vec<(&'p str, &'p str)> {
    vec![
        (NAME, "percona-server-mongodb"),
        (INSTANCE, &object.reference().name),
        (COMPONENT, component),
        (MANAGED_BY, "percona-server-mongodb-operator"),
        (PART_OF, "percona-server-mongodb"),
    ]
}
