//! Reads the commands of a run's Job that change a Service, and so cut the pods behind it off from their clients.

use std::collections::BTreeSet;

use serde_json::Value;

use super::call::{KubectlCall, is_name};
use super::container::{CLIENTS, ParsedContainer, argv, mentions};
use crate::base::object::{Field, Object};
use crate::chaos::shell::{Command, Script, basename};
use crate::chaos::{Namespaces, PodQuery};

/// Names of the resources that decide where the traffic of a Service goes. Its Endpoints have its name.
const ROUTING_RESOURCES: &[&str] = &["service", "services", "svc", "endpoints", "ep"];

/// A Service whose pods may lose their traffic. A part that is `None` is known only at run time, and may be any.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::chaos) struct ChangedService {
    pub(in crate::chaos) namespace: Option<String>,
    pub(in crate::chaos) name: Option<String>,
}

impl ChangedService {
    /// Returns the pods behind it. The Job's own pod does not count, because the Service may lead there during the fault.
    pub(in crate::chaos) fn pods(&self) -> PodQuery {
        PodQuery {
            namespaces: Namespaces::of(self.namespace.as_deref().unwrap_or_default()),
            addresses: self.name.clone().map(|name| vec![name]),
            not_owned_by: vec!["Job".to_owned()],
            ..PodQuery::default()
        }
    }
}

/// Returns the Services that the containers of a Job change.
pub(in crate::chaos) fn changed_services(job: &Object) -> BTreeSet<ChangedService> {
    let pod = job.spec().get("template").get("spec");
    let mut changed = BTreeSet::new();
    for list in ["initContainers", "containers"] {
        for container in pod.get(list).items().unwrap_or_default() {
            let container = with_variables(&container);
            let commands = ParsedContainer::parse(&Field::at("", &container)).script.commands;
            let traps = commands.iter().filter(|command| command.program() == "trap");
            let trapped: Vec<Command> = traps
                .filter_map(|trap| trap.words.get(1))
                .flat_map(|handler| Script::parse(handler).commands)
                .collect();
            for command in commands.iter().chain(&trapped) {
                changed.extend(changed_by(command, &job.reference().namespace));
            }
        }
    }
    changed
}

/// Returns a copy of a container whose command line has the values of its constant environment variables. Only a value
/// that could be a name is filled in, because another one may have a meaning to the shell.
fn with_variables(container: &Field<'_>) -> Value {
    let script = argv(container).join(" ");
    let mut copy = container.value().cloned().unwrap_or_default();
    for variable in container.get("env").items().unwrap_or_default() {
        if let Ok(Some(name)) = variable.get("name").string()
            && let Ok(Some(value)) = variable.get("value").string()
            && is_name(value)
            && !script.contains(&format!("{name}="))
        {
            for list in ["command", "args"] {
                let words = copy.get_mut(list).and_then(Value::as_array_mut);
                for word in words.into_iter().flatten() {
                    *word = expand(word.as_str().unwrap_or_default(), name, value).into();
                }
            }
        }
    }
    copy
}

/// Replaces `$NAME`, `${NAME}`, and the `$(NAME)` of Kubernetes.
fn expand(text: &str, name: &str, value: &str) -> String {
    let text = text.replace(&format!("${{{name}}}"), value).replace(&format!("$({name})"), value);
    let reference = format!("${name}");
    let mut parts = text.split(&reference);
    let mut expanded = parts.next().unwrap_or_default().to_owned();
    for rest in parts {
        let is_longer_name = rest.starts_with(|next: char| next.is_alphanumeric() || next == '_');
        expanded += if is_longer_name { &reference } else { value };
        expanded += rest;
    }
    expanded
}

fn has_unknown_namespace(arguments: &[String]) -> bool {
    let words: Vec<&str> = arguments.iter().flat_map(|word| word.splitn(2, '=')).collect();
    words.windows(2).any(|pair| ["-n", "--namespace"].contains(&pair[0]) && !is_name(pair[1]))
}

fn changed_by(command: &Command, default: &str) -> Vec<ChangedService> {
    // A function of the script, such as one that retries, may run kubectl from its arguments.
    let is_client = |word: &String| CLIENTS.contains(&basename(word));
    let Some(client) = command.words.iter().position(is_client) else {
        return Vec::new();
    };
    let arguments = &command.words[client + 1..];
    let Some(call) = KubectlCall::parse(default, arguments, "").filter(|call| !call.dry_run) else {
        return Vec::new();
    };
    let namespace = match &call.namespaces {
        Namespaces::Named(names) if !has_unknown_namespace(arguments) => names.first().cloned(),
        Namespaces::Named(_)
        | Namespaces::All
        | Namespaces::Labelled(_)
        | Namespaces::Annotated { .. } => None,
    };
    let service = |name: Option<&str>| ChangedService {
        namespace: namespace.clone(),
        name: name.filter(|name| is_name(name)).map(str::to_owned),
    };

    let positional: Vec<&str> = call.positional.iter().map(String::as_str).collect();
    let objects = match positional.as_slice() {
        // The last argument is the new selector.
        ["set", "selector", objects @ .., _] | ["patch" | "delete" | "edit", objects @ ..] => {
            objects
        }
        // A manifest names its own namespace.
        ["apply" | "replace"] if mentions(command.input.as_slice(), &["Service", "Endpoints"]) => {
            return vec![ChangedService { namespace: None, name: None }];
        }
        _ => return Vec::new(),
    };
    let is_routing = |resources: &str| {
        let names = resources.split(',').filter_map(|resource| resource.split('.').next());
        names.map(str::to_ascii_lowercase).any(|name| ROUTING_RESOURCES.contains(&name.as_str()))
    };
    match objects {
        [resource] if is_routing(resource) => vec![service(None)],
        [resource, names @ ..] if is_routing(resource) => {
            names.iter().map(|name| service(Some(name))).collect()
        }
        _ => objects
            .iter()
            .filter_map(|object| object.split_once('/'))
            .filter(|(resource, _)| is_routing(resource))
            .map(|(_, name)| service(Some(name)))
            .collect(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn changed(script: &str) -> String {
        let container =
            json!({"command": ["sh", "-ec", script], "env": [{"name": "SERVICE", "value": "s3"}]});
        let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "fault", "namespace": "shop"},
            "spec": {"template": {"spec": {"containers": [container]}}}});
        let services = changed_services(&Object::new(job).unwrap());
        let describe = |service: &ChangedService| {
            let [namespace, name] =
                [&service.namespace, &service.name].map(|part| part.as_deref().unwrap_or("*"));
            format!("{namespace}/{name}")
        };
        services.iter().map(describe).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn commands_that_change_a_service_name_it() {
        for (script, expected) in [
            ("kubectl set selector service pg-rw app=none", "shop/pg-rw"),
            ("kubectl set selector svc/kube-dns app=none -n kube-system", "kube-system/kube-dns"),
            (r#"kubectl set selector service "$SERVICE" "app=$SERVICE-failure""#, "shop/s3"),
            (r#"await kubectl patch service "${SERVICE}" --patch "$PATCH""#, "shop/s3"),
            ("trap 'kubectl delete service a' EXIT", "shop/a"),
            ("kubectl delete services a b", "shop/a shop/b"),
            ("kubectl delete endpoints/a pod/b", "shop/a"),
        ] {
            assert_eq!(changed(script), expected, "{script}");
        }
    }

    #[test]
    fn value_that_is_known_only_at_run_time_may_be_any() {
        for (script, expected) in [
            ("kubectl patch service $SERVICE_TWO --patch {}", "shop/*"),
            ("SERVICE=pg-rw; kubectl patch service $SERVICE --patch {}", "shop/*"),
            ("kubectl delete service --selector app=pg", "shop/*"),
            ("kubectl delete service pg-rw --namespace $OTHER", "*/pg-rw"),
            ("kubectl apply -f - <<EOF\nkind: Service\nEOF", "*/*"),
        ] {
            assert_eq!(changed(script), expected, "{script}");
        }
    }

    #[test]
    fn other_commands_change_no_service() {
        for script in [
            "kubectl get service pg-rw",
            "kubectl delete service pg-rw --dry-run=server",
            "kubectl patch secret service --patch {}",
            "kubectl delete pod pg-1",
        ] {
            assert_eq!(changed(script), "", "{script}");
        }
    }
}
