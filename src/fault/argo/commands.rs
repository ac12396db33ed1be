//! Finds the kubectl commands that a template runs.

use serde_json::Value;

use super::scope::UNTOLD;
use crate::fault::GROUPS_OF_TOOLS;
use crate::fault::shell::{Script, basename};

const KUBECTL: &str = "kubectl";

/// Maximum depth of quoted scripts that are searched for calls.
const MAX_QUOTING: usize = 3;

/// Subcommands that apply a manifest.
const APPLYING: &[&str] = &["apply", "create", "replace"];

/// Subcommands that disrupt pods or nodes without creating an object that could be judged.
const MEDDLING: &[&str] = &[
    "annotate", "cordon", "cp", "debug", "drain", "edit", "exec", "patch", "replace", "rollout",
    "run", "scale", "set", "taint",
];

/// Subcommands that may activate an existing chaos object.
const STIRRING: &[&str] = &["annotate", "edit", "patch", "replace", "set"];

/// `engineState` of a stopped ChaosEngine.
const STOP: &str = "stop";

/// kubectl flags that take the next argument as their value.
const VALUED: &[&str] = &[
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
pub(super) fn plain<'w>(words: impl Iterator<Item = &'w str>) -> Vec<&'w str> {
    let mut found = Vec::new();
    let mut is_value = false;
    for word in words {
        if !is_value && !word.starts_with('-') {
            found.push(word);
        }
        is_value = !is_value && VALUED.contains(&word);
    }
    found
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
    words.extend(
        container
            .get("source")
            .and_then(Value::as_str)
            .map(str::to_owned),
    );
    let mut found = Vec::new();
    find_calls(&words, MAX_QUOTING, &mut found);
    found
}

/// Finds kubectl calls in these arguments and in the scripts that they quote. Other languages write
/// a call as a list, which the shell parser returns as words with brackets and commas.
fn find_calls(words: &[String], depth: usize, found: &mut Vec<Vec<String>>) {
    let bare = |word: &str| word.trim_matches(['"', '\'', ',', '[', ']']).to_owned();
    let mut arguments = words.iter().flat_map(|word| {
        let is_list = word.starts_with('[');
        word.split(move |c| is_list && c == ',').map(bare)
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
        let each = list
            .enumerate()
            .map(|(index, it)| (format!("{key}[{index}]"), it));
        found.extend(each);
    }
    found
}

/// Returns the namespace in which a template applies objects that specify none; `None` if it is
/// only known at run time.
pub(super) fn namespace(template: &Value, own: &str) -> Option<String> {
    let mut named: Vec<Option<String>> = applying(template).map(|words| flag(&words)).collect();
    named.sort();
    named.dedup();
    let chosen = match named.as_slice() {
        [] | [None] => own.to_owned(),
        [Some(one)] => one.clone(),
        _ => return None,
    };
    let told = !chosen.is_empty() && !chosen.contains(UNTOLD) && !chosen.contains(['$', '{']);
    told.then_some(chosen)
}

/// Returns the value of `-n` or `--namespace`.
fn flag(words: &[String]) -> Option<String> {
    words.iter().enumerate().find_map(|(at, word)| {
        if ["-n", "--namespace"].contains(&word.as_str()) {
            return words.get(at.saturating_add(1)).cloned();
        }
        let joined = ["--namespace=", "-n=", "-n"];
        let value = joined.iter().find_map(|prefix| word.strip_prefix(prefix))?;
        Some(value.to_owned())
    })
}

/// Returns true if a template applies manifests.
pub(super) fn applies(template: &Value) -> bool {
    let image = template.pointer("/container/image").and_then(Value::as_str);
    let checker = image.is_some_and(|image| image.contains("litmus-checker"));
    checker || applying(template).next().is_some()
}

/// Returns the URL from which a template applies manifests.
pub(super) fn url(template: &Value) -> Option<String> {
    let is_url = |word: &String| ["http://", "https://"].iter().any(|it| word.contains(it));
    applying(template).flatten().find(is_url)
}

/// Returns the commands that apply manifests.
fn applying(template: &Value) -> impl Iterator<Item = Vec<String>> {
    commands(template).into_iter().filter(|words| {
        let verb = plain(words.iter().map(String::as_str)).first().copied();
        verb.is_some_and(|verb| APPLYING.contains(&verb))
    })
}

/// Returns true if a container runs a disruptive kubectl command, as opposed to writing objects
/// that are judged themselves.
pub(super) fn meddles(container: &Value) -> bool {
    calls(container).iter().any(
        |words| match plain(words.iter().map(String::as_str)).as_slice() {
            ["delete", kind, ..] => !is_chaos(kind),
            ["delete"] => true,
            [verb, ..] => MEDDLING.contains(verb),
            [] => false,
        },
    )
}

/// Returns true if a template modifies existing chaos objects other than to stop them.
pub(super) fn stirs(template: &Value) -> bool {
    let manifest = template
        .pointer("/resource/manifest")
        .and_then(Value::as_str);
    let manifest = manifest.unwrap_or_default();
    // A manifest that identifies its object is read as an embedded object.
    let told = manifest.contains("apiVersion");
    let stops =
        |words: &[String]| manifest.contains(STOP) || words.iter().any(|word| word.contains(STOP));
    let stirred = commands(template).into_iter().any(|words| {
        match plain(words.iter().map(String::as_str)).as_slice() {
            [verb, kind, ..] => STIRRING.contains(verb) && is_chaos(kind) && !stops(&words),
            [_] | [] => false,
        }
    });
    stirred && !told
}

/// Returns true if a resource name refers to kinds of a chaos tool. Deleting those only ends chaos.
pub(super) fn is_chaos(kind: &str) -> bool {
    let kind = kind.split('/').next().unwrap_or_default();
    kind.split(',').all(|kind| {
        let of_tool = GROUPS_OF_TOOLS.iter().any(|it| kind.ends_with(it));
        kind.starts_with("chaos") || kind.trim_end_matches('s').ends_with("chao") || of_tool
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn named(container: &Value) -> Option<String> {
        namespace(&json!({"container": container}), "own")
    }

    #[test]
    fn the_namespace_is_the_one_that_every_command_names() {
        let sh = |text: &str| named(&json!({"command": ["sh", "-c"], "args": [text]}));
        assert_eq!(
            sh("kubectl apply -f /tmp/ -n db && sleep 30").as_deref(),
            Some("db")
        );
        assert_eq!(
            sh("kubectl --namespace=db create -f x").as_deref(),
            Some("db")
        );
        assert_eq!(
            sh("kubectl get pods -n web; kubectl apply -f x").as_deref(),
            Some("own")
        );
        assert_eq!(sh("kubectl apply -f x -n $NS"), None);
        assert_eq!(sh("kubectl apply -f x -n db; kubectl apply -f y"), None);
        let args = json!({"command": ["kubectl", "apply"], "args": ["-n", "db", "-f", "x"]});
        assert_eq!(named(&args).as_deref(), Some("db"));
        assert_eq!(
            named(&json!({"args": ["-file=/tmp/x"]})).as_deref(),
            Some("own")
        );
    }

    #[test]
    fn chaos_is_set_off_from_afar_and_stopped() {
        let runs =
            |text: &str| stirs(&json!({"container": {"command": ["sh", "-c"], "args": [text]}}));
        assert!(runs(
            "kubectl patch chaosengine/x -p '{\"spec\":{\"engineState\":\"active\"}}'"
        ));
        assert!(runs(
            "kubectl annotate podchaos x experiment.chaos-mesh.org/pause-"
        ));
        assert!(!runs(
            "kubectl patch chaosengine x -p '{\"spec\":{\"engineState\":\"stop\"}}'"
        ));
        assert!(!runs("kubectl patch deployment x -p '{}'"));
        let patch = json!({"resource": {
            "action": "patch", "mergeStrategy": "json", "flags": ["chaosengine/x"],
            "manifest": "[{\"op\": \"replace\", \"path\": \"/spec/engineState\", \"value\": \"active\"}]"
        }});
        assert!(stirs(&patch));
    }

    #[test]
    fn deleting_chaos_is_no_meddling() {
        let meddles = |text: &str| meddles(&json!({"args": [text]}));
        assert!(!meddles("kubectl delete chaosengine -l run=1 -n db"));
        assert!(!meddles(
            "kubectl delete podchaos,networkchaos.chaos-mesh.org x"
        ));
        assert!(!meddles("kubectl get pods && kubectl -n db apply -f x"));
        assert!(meddles("kubectl -n db delete pods --all"));
        assert!(meddles("cat victims | xargs kubectl delete"));
        assert!(!meddles("kubectl --help"));
        assert!(meddles("kubectl delete chaosengine x; kubectl drain n1"));
        assert!(meddles("kubectl --context a drain n1"));
        assert!(meddles("run([\"kubectl\", \"delete\", \"pod\", name])"));
    }

    #[test]
    fn manifests_are_applied_by_kubectl_or_by_the_program_of_litmus() {
        let applies = |container: Value| applies(&json!({"container": container}));
        assert!(applies(
            json!({"image": "litmuschaos/litmus-checker:2.11.0"})
        ));
        assert!(applies(json!({"args": ["kubectl apply -f /tmp/x"]})));
        assert!(!applies(json!({"args": ["kubectl get -f /tmp/x"]})));
    }
}
