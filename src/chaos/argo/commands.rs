//! Finds the kubectl commands that a template runs.

use serde_json::Value;

use crate::chaos::TOOL_GROUPS;
use crate::chaos::shell::{RUNTIME_VALUE, Script, basename};

const KUBECTL: &str = "kubectl";

/// Maximum depth of quoted scripts that are searched for calls.
const MAX_QUOTE_DEPTH: usize = 3;

/// Subcommands that apply a manifest.
const APPLY_VERBS: &[&str] = &["apply", "create", "replace"];

/// Subcommands that disrupt pods or nodes without creating an object that could be judged.
const DISRUPTIVE_VERBS: &[&str] = &[
    "annotate", "cordon", "cp", "debug", "drain", "edit", "exec", "patch", "replace", "rollout",
    "run", "scale", "set", "taint",
];

/// Subcommands that may activate an existing chaos object.
const MODIFY_VERBS: &[&str] = &["annotate", "edit", "patch", "replace", "set"];

/// `engineState` of a stopped ChaosEngine.
const STOP: &str = "stop";

/// kubectl flags that take the next argument as their value.
const VALUE_FLAGS: &[&str] = &[
    "-n",
    "--namespace",
    "--context",
    "--kubeconfig",
    "-s",
    "--server",
    "--as",
    "--user",
    "--cluster",
    "--token",
    "--request-timeout",
    "-v",
    "-l",
    "--selector",
    "--field-selector",
    "--grace-period",
    "--timeout",
    "--type",
    "-p",
    "--patch",
    "-o",
    "--output",
];

/// Returns the positional arguments of a command, starting with the subcommand.
pub(super) fn positional_args<'w>(args: impl Iterator<Item = &'w str>) -> Vec<&'w str> {
    let mut positional = Vec::new();
    let mut is_value = false;
    for arg in args {
        if !is_value && !arg.starts_with('-') {
            positional.push(arg);
        }
        is_value = !is_value && VALUE_FLAGS.contains(&arg);
    }
    positional
}

/// Returns the arguments of each kubectl command in a container, script or resource template.
fn commands(template: &Value) -> Vec<Vec<String>> {
    let mut found = Vec::new();
    if let Some(resource) = template.get("resource") {
        let action = resource.get("action").and_then(Value::as_str);
        let verb = [action.unwrap_or("create").to_owned()].into_iter();
        found.push(verb.chain(strings(resource.get("flags"))).collect());
    }
    let containers = containers(template).into_iter();
    found.extend(containers.flat_map(|(_, container)| calls(container)));
    found
}

fn strings(list: Option<&Value>) -> impl Iterator<Item = String> {
    let items = list.and_then(Value::as_array).into_iter().flatten();
    items.filter_map(Value::as_str).map(str::to_owned)
}

/// Returns the arguments of each kubectl call in a container or script template.
fn calls(container: &Value) -> Vec<Vec<String>> {
    let keys = ["command", "args"].into_iter();
    let mut words: Vec<String> = keys.flat_map(|key| strings(container.get(key))).collect();
    words.extend(container.get("source").and_then(Value::as_str).map(str::to_owned));
    let mut found = Vec::new();
    find_calls(&words, MAX_QUOTE_DEPTH, &mut found);
    found
}

/// Finds kubectl calls in these arguments and in the scripts that they quote. Other languages write
/// a call as a list, which the shell parser returns as words with brackets and commas.
fn find_calls(words: &[String], depth: usize, found: &mut Vec<Vec<String>>) {
    let unquote = |word: &str| word.trim_matches(['"', '\'', ',', '[', ']']).to_owned();
    let mut arguments = words.iter().flat_map(|word| {
        let is_list = word.starts_with('[');
        word.split(move |c| is_list && c == ',').map(unquote)
    });
    if arguments.any(|word| basename(&word) == KUBECTL) {
        found.push(arguments.filter(|word| !word.is_empty()).collect());
    }
    let is_script = |word: &&String| word.contains(KUBECTL) && word.contains(char::is_whitespace);
    for text in words.iter().filter(is_script).filter(|_| depth > 0) {
        let script = Script::parse(text);
        for mut command in script.commands {
            command.words.extend(command.input);
            find_calls(&command.words, depth - 1, found);
        }
        for line in &script.unparsed {
            let words = line.split(|c: char| c.is_whitespace() || ";&|(`".contains(c));
            find_calls(&words.map(str::to_owned).collect::<Vec<_>>(), 0, found);
        }
    }
}

/// Returns the containers of a template with their relative paths.
pub(super) fn containers(template: &Value) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    for key in ["container", "script"] {
        found.extend(template.get(key).map(|it| (key.to_owned(), it)));
    }
    for key in ["containerSet.containers", "initContainers", "sidecars"] {
        let list = template.pointer(&format!("/{}", key.replace('.', "/")));
        let list = list.and_then(Value::as_array).into_iter().flatten();
        let indexed = list.enumerate().map(|(index, it)| (format!("{key}[{index}]"), it));
        found.extend(indexed);
    }
    found
}

/// Returns the namespace in which a template applies objects that specify none; `None` if it is
/// only known at run time.
pub(super) fn namespace(template: &Value, workflow_namespace: &str) -> Option<String> {
    let mut namespaces: Vec<Option<String>> =
        apply_commands(template).map(|words| namespace_flag(&words)).collect();
    namespaces.sort();
    namespaces.dedup();
    let chosen = match namespaces.as_slice() {
        [] | [None] => workflow_namespace.to_owned(),
        [Some(one)] => one.clone(),
        _ => return None,
    };
    let is_resolved =
        !chosen.is_empty() && !chosen.contains(RUNTIME_VALUE) && !chosen.contains(['$', '{']);
    is_resolved.then_some(chosen)
}

/// Returns the value of `-n` or `--namespace`.
fn namespace_flag(args: &[String]) -> Option<String> {
    args.iter().enumerate().find_map(|(index, arg)| {
        if ["-n", "--namespace"].contains(&arg.as_str()) {
            return args.get(index.saturating_add(1)).cloned();
        }
        let prefixes = ["--namespace=", "-n=", "-n"];
        let value = prefixes.iter().find_map(|prefix| arg.strip_prefix(prefix))?;
        Some(value.to_owned())
    })
}

/// Returns true if a template applies manifests.
pub(super) fn applies(template: &Value) -> bool {
    let image = template.pointer("/container/image").and_then(Value::as_str);
    let checker = image.is_some_and(|image| image.contains("litmus-checker"));
    checker || apply_commands(template).next().is_some()
}

/// Returns the URL from which a template applies manifests.
pub(super) fn url(template: &Value) -> Option<String> {
    let is_url = |word: &String| ["http://", "https://"].iter().any(|it| word.contains(it));
    apply_commands(template).flatten().find(is_url)
}

/// Returns the commands that apply manifests.
fn apply_commands(template: &Value) -> impl Iterator<Item = Vec<String>> {
    commands(template).into_iter().filter(|words| {
        let verb = positional_args(words.iter().map(String::as_str)).first().copied();
        verb.is_some_and(|verb| APPLY_VERBS.contains(&verb))
    })
}

/// Returns true if a container runs a disruptive kubectl command, as opposed to writing objects
/// that are judged themselves.
pub(super) fn is_disruptive(container: &Value) -> bool {
    calls(container).iter().any(|words| {
        match positional_args(words.iter().map(String::as_str)).as_slice() {
            ["delete", kind, ..] => !is_chaos_kind(kind),
            ["delete"] => true,
            [verb, ..] => DISRUPTIVE_VERBS.contains(verb),
            [] => false,
        }
    })
}

/// Returns true if a template modifies existing chaos objects other than to stop them.
pub(super) fn modifies_chaos(template: &Value) -> bool {
    let manifest = template.pointer("/resource/manifest").and_then(Value::as_str);
    let manifest = manifest.unwrap_or_default();
    // A manifest that identifies its object is read as an embedded object.
    let identifies_object = manifest.contains("apiVersion");
    let stops =
        |words: &[String]| manifest.contains(STOP) || words.iter().any(|word| word.contains(STOP));
    let modifies = commands(template).into_iter().any(|words| {
        match positional_args(words.iter().map(String::as_str)).as_slice() {
            [verb, kind, ..] => {
                MODIFY_VERBS.contains(verb) && is_chaos_kind(kind) && !stops(&words)
            }
            [_] | [] => false,
        }
    });
    modifies && !identifies_object
}

/// Returns true if a resource name refers to kinds of a chaos tool. Deleting those only ends chaos.
pub(super) fn is_chaos_kind(kind: &str) -> bool {
    let kind = kind.split('/').next().unwrap_or_default();
    kind.split(',').all(|kind| {
        let in_tool_group = TOOL_GROUPS.iter().any(|it| kind.ends_with(it));
        kind.starts_with("chaos") || kind.trim_end_matches('s').ends_with("chao") || in_tool_group
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn namespace_of(container: &Value) -> Option<String> {
        namespace(&json!({"container": container}), "own")
    }

    #[test]
    fn namespace_is_known_only_if_all_commands_agree() {
        let sh = |text: &str| namespace_of(&json!({"command": ["sh", "-c"], "args": [text]}));
        assert_eq!(sh("kubectl apply -f /tmp/ -n db && sleep 30").as_deref(), Some("db"));
        assert_eq!(sh("kubectl --namespace=db create -f x").as_deref(), Some("db"));
        assert_eq!(sh("kubectl get pods -n web; kubectl apply -f x").as_deref(), Some("own"));
        assert_eq!(sh("kubectl apply -f x -n $NS"), None);
        assert_eq!(sh("kubectl apply -f x -n db; kubectl apply -f y"), None);
        let args = json!({"command": ["kubectl", "apply"], "args": ["-n", "db", "-f", "x"]});
        assert_eq!(namespace_of(&args).as_deref(), Some("db"));
        assert_eq!(namespace_of(&json!({"args": ["-file=/tmp/x"]})).as_deref(), Some("own"));
    }

    #[test]
    fn patching_chaos_counts_unless_it_stops_it() {
        let runs = |text: &str| {
            modifies_chaos(&json!({"container": {"command": ["sh", "-c"], "args": [text]}}))
        };
        assert!(runs("kubectl patch chaosengine/x -p '{\"spec\":{\"engineState\":\"active\"}}'"));
        assert!(runs("kubectl annotate podchaos x experiment.chaos-mesh.org/pause-"));
        assert!(!runs("kubectl patch chaosengine x -p '{\"spec\":{\"engineState\":\"stop\"}}'"));
        assert!(!runs("kubectl patch deployment x -p '{}'"));
        let patch = json!({"resource": {
            "action": "patch", "mergeStrategy": "json", "flags": ["chaosengine/x"],
            "manifest": "[{\"op\": \"replace\", \"path\": \"/spec/engineState\", \"value\": \"active\"}]"
        }});
        assert!(modifies_chaos(&patch));
    }

    #[test]
    fn deleting_chaos_is_not_disruptive() {
        let disrupts = |text: &str| is_disruptive(&json!({"args": [text]}));
        assert!(!disrupts("kubectl delete chaosengine -l run=1 -n db"));
        assert!(!disrupts("kubectl delete podchaos,networkchaos.chaos-mesh.org x"));
        assert!(!disrupts("kubectl get pods && kubectl -n db apply -f x"));
        assert!(disrupts("kubectl -n db delete pods --all"));
        assert!(disrupts("cat victims | xargs kubectl delete"));
        assert!(!disrupts("kubectl --help"));
        assert!(disrupts("kubectl delete chaosengine x; kubectl drain n1"));
        assert!(disrupts("kubectl --context a drain n1"));
        assert!(disrupts("run([\"kubectl\", \"delete\", \"pod\", name])"));
    }

    #[test]
    fn manifests_are_applied_by_kubectl_or_litmus_checker() {
        let applies = |container: Value| applies(&json!({"container": container}));
        assert!(applies(json!({"image": "litmuschaos/litmus-checker:2.11.0"})));
        assert!(applies(json!({"args": ["kubectl apply -f /tmp/x"]})));
        assert!(!applies(json!({"args": ["kubectl get -f /tmp/x"]})));
    }
}
