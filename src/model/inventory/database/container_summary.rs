//! Container properties that identify a database.

use serde_json::{Map, Value, json};

use super::search_cluster::{SETTINGS, SearchNode};
use super::{engine, sentinel};
use crate::model::inventory::ContainerPort;
use crate::model::inventory::cache::intern::{Interner, SharedStr};
use crate::model::inventory::manifests::engine_names::other_store_of_image;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::objects::liveness::LivenessProbe;

/// Summary of a container. Arguments and environment variables may be long or secret, so only the
/// conclusions drawn from them are stored.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a container")]
pub(in crate::model::inventory) struct ContainerSummary {
    /// Container name.
    pub(crate) name: SharedStr,
    /// Container image.
    pub(in crate::model::inventory) image: SharedStr,
    /// Declared container ports.
    pub(super) ports: Vec<ContainerPort>,
    /// Whether its environment marks it as a dedicated coordinator that holds no data.
    pub(crate) dedicated: bool,
    /// Whether it is a Sentinel.
    pub(super) sentinel: bool,
    /// Whether it starts the server of its image, although it declares no port.
    starts_server: bool,
    pub(super) search_node: Option<SearchNode>,
    /// The name of a variable that only the server of one engine has.
    pub(super) data_variable: Option<SharedStr>,
    /// Whether its preStop hook takes the member out of its cluster.
    pub(in crate::model::inventory) leaves_when_stopped: bool,
}

/// A trimmed container has no command either, so that alone shows nothing.
fn starts_server(container: &Value) -> bool {
    let image = text(container, "/image");
    if container.get("ports").is_some()
        || engine::by_image(image).or_else(|| other_store_of_image(image)).is_none()
    {
        return false;
    }
    let program = container["command"][0].as_str().or(container["args"][0].as_str());
    let is_server = |name: &str| {
        name.starts_with('-')
            || name.ends_with("-server")
            || ["mongod", "mysqld", "postgres"].contains(&name)
    };
    let is_set_up = ["/env", "/envFrom", "/volumeMounts"]
        .iter()
        .any(|field| !list(container, field).is_empty());
    program.map_or(is_set_up, is_server)
}

fn leaves_when_stopped(container: &Value) -> bool {
    // Bitnami's etcd has the last one.
    const WORDS: [&str; 4] = ["decommission", "leave", "member remove", "etcd/prestop.sh"];
    let mut command =
        list(container, "/lifecycle/preStop/exec/command").iter().filter_map(Value::as_str);
    command.any(|part| WORDS.iter().any(|word| part.contains(word)))
}

fn data_variable(container: &Value) -> Option<&str> {
    let shows_server = |variable: &&Value| {
        let Some(engine) = engine::by_variable(text(variable, "/name")) else { return false };
        let Some(directory) = engine::required_mount(engine) else { return true };

        // A trimmed container has no mounts, and keeps the bare name only if it counted.
        let is_trimmed = variable.as_object().is_some_and(|fields| fields.len() == 1);
        is_trimmed
            || list(container, "/volumeMounts").iter().any(|mount| mount["mountPath"] == directory)
    };
    Some(text(list(container, "/env").iter().find(shows_server)?, "/name"))
}

impl ContainerSummary {
    pub(crate) fn read(container: &Value, interner: &mut Interner) -> Self {
        let ports = list(container, "/ports").iter();
        let ports = ports.filter_map(|port| ContainerPort::read(port, interner));
        let mut summary = Self {
            ports: ports.collect(),
            name: interner.string(text(container, "/name")),
            image: interner.string(text(container, "/image")),
            dedicated: is_dedicated(container),
            sentinel: false,
            starts_server: starts_server(container),
            search_node: SearchNode::read(container),
            leaves_when_stopped: leaves_when_stopped(container),
            data_variable: data_variable(container).map(|name| interner.string(name)),
        };
        summary.sentinel = sentinel::is_sentinel_container(&summary, container);
        summary
    }

    /// Returns the container trimmed to the fields that `read` uses, and its memory limit.
    pub(crate) fn trim(container: &Value) -> Value {
        let mut trimmed = Map::new();
        for key in ["name", "image", "ports"] {
            trimmed.extend(container.get(key).map(|it| (key.to_owned(), it.clone())));
        }
        for resource in ["memory", "ephemeral-storage"] {
            if let Some(limit) = container["resources"]["limits"].get(resource) {
                trimmed.entry("resources").or_insert(Value::Null)["limits"][resource] =
                    limit.clone();
            }
        }
        if container["securityContext"]["readOnlyRootFilesystem"] == true {
            trimmed.insert("securityContext".to_owned(), json!({"readOnlyRootFilesystem": true}));
        }
        if let Some(requests) = container.pointer("/resources/requests") {
            trimmed.entry("resources").or_insert(Value::Null)["requests"] = requests.clone();
        }
        let env_vars = list(container, "/env").iter();
        let is_read = |variable: &&Value| {
            is_dedicated_env_var(variable) || SETTINGS.contains(&text(variable, "/name"))
        };
        let only_named = data_variable(container).map(|name| json!({"name": name}));
        let env_vars: Value = env_vars.filter(is_read).cloned().chain(only_named).collect();
        let sentinel_args: Value = sentinel::start_arguments(container).collect();
        for (key, values) in [("env", env_vars), ("command", sentinel_args)] {
            if values.get(0).is_some() {
                trimmed.insert(key.to_owned(), values);
            }
        }
        if let Some(probe) = LivenessProbe::of(container) {
            trimmed.insert("livenessProbe".to_owned(), probe.trimmed());
        }
        if leaves_when_stopped(container) {
            trimmed.insert(
                "lifecycle".to_owned(),
                json!({"preStop": {"exec": {"command": ["leave"]}}}),
            );
        }
        if starts_server(container) {
            trimmed.insert("args".to_owned(), json!(["--"]));
        }
        Value::Object(trimmed)
    }

    /// Returns the engine of its image, unless it seems to be a client in the same image.
    pub(in crate::model::inventory) fn served_engine(&self) -> Option<&'static str> {
        let is_server = (self.starts_server || !self.ports.is_empty()) && !self.sentinel;
        let engine = is_server.then(|| engine::by_image(&self.image))??;
        engine::engines().contains(&engine).then_some(engine)
    }

    /// Whether it serves a store of which firebreak knows only the name.
    pub(in crate::model::inventory) fn serves_other_store(&self) -> bool {
        (self.starts_server || !self.ports.is_empty())
            && other_store_of_image(&self.image).is_some()
    }

    pub(super) fn listens_on(&self, port: u32) -> bool {
        self.ports.iter().any(|it| it.number == port)
    }
}

fn is_dedicated(container: &Value) -> bool {
    list(container, "/env").iter().any(is_dedicated_env_var)
}

fn is_dedicated_env_var(env_var: &Value) -> bool {
    text(env_var, "/name").ends_with("_IS_DEDICATED_NODE") && text(env_var, "/value") == "yes"
}
