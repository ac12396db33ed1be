//! Reads the API requests of a script: the kubectl commands that can be parsed, and otherwise
//! whatever RBAC permits its ServiceAccount.

use std::time::Duration;

use super::call::{Certainty, blocking_time, changes_identity, selects_cluster};
use super::container::{CLIENTS, ParsedContainer, argv, is_privileged, mentions, program_names};
use super::findings::Findings;
use super::load::{is_stressor, parse_seconds};
use super::node_tools::is_tool;
use super::workload_spec::WorkloadSpec;
use super::{kubectl, rbac, volume};
use crate::base::calendar::parse_duration;
use crate::base::object::Field;
use crate::chaos::shell::{Command, basename};
use crate::chaos::workload::{command_line, image};
use crate::chaos::{Action, Fault, Lifetime, Note, Unreadable};

/// Programs that harm nothing, whatever their arguments.
const HARMLESS_COMMANDS: &[&str] = &[
    "", ":", "[", "cd", "date", "echo", "exit", "false", "printf", "set", "sleep", "test", "true",
];

/// The environment variable that gives a client another identity than the pod's.
const KUBECONFIG: &str = "KUBECONFIG";
/// Subcommands of clients and cloud CLIs that change the current cluster or namespace.
const CONTEXT_SWITCHES: &[&str] =
    &["get-credentials", "set-context", "update-kubeconfig", "use-context"];
/// Images that run chaos experiments from a file.
pub(super) const RUNNER_IMAGES: &[&str] = &["chaostoolkit", "chaos-toolkit"];
/// Signs that a script calls the API server without a client.
const DIRECT_ACCESS: &[&str] =
    &["KUBERNETES_SERVICE_HOST", "kubernetes.default", "kubernetes.io/serviceaccount"];
/// Client arguments that indicate a destructive request.
const DESTRUCTIVE: &[&str] = &["delete", "drain", "evict", "restart", "scale", "taint"];
/// Equivalents of those arguments in an HTTP request.
const DESTRUCTIVE_HTTP: &[&str] = &["-XDELETE", "DELETE", "eviction"];

/// Reads the API requests of a container. `has_other_fault` is true if it is already known to disturb its node.
pub(super) fn read(
    workload: &WorkloadSpec<'_>,
    container: &ParsedContainer<'_>,
    has_other_fault: bool,
) -> Result<Findings, Unreadable> {
    let runs_chaos = RUNNER_IMAGES.contains(&image(&container.field));
    let calls_api = runs_chaos || calls_api(&container.field);
    // On a long-running workload the label marks a victim, unless the workload calls the API server itself.
    let marked = workload.marked && (calls_api || !(workload.long_running || has_other_fault));
    if !(marked || calls_api) {
        return Ok(Findings::default());
    }
    let (mut findings, unresolved) = read_commands(workload, container)?;
    let is_complete = unresolved.is_empty() && container.script.is_complete();
    if runs_chaos || !is_complete && (marked || may_destroy(container, &unresolved)) {
        findings.add(bounded_by_rbac(workload, container, calls_api)?);
    }
    findings.declared |= runs_chaos;
    Ok(findings)
}

/// Returns true if the image or the command line refers to the API server.
pub(super) fn calls_api(container: &Field<'_>) -> bool {
    let mut names = command_line(container).flat_map(program_names);
    CLIENTS.contains(&image(container))
        || names.any(|name| CLIENTS.contains(&name))
        || has_direct_access(container)
}

fn has_direct_access(container: &Field<'_>) -> bool {
    command_line(container).any(|word| DIRECT_ACCESS.iter().any(|it| word.contains(it)))
}

/// Returns true if an unresolved command or an unparsed line looks like a destructive API request.
fn may_destroy(container: &ParsedContainer<'_>, unresolved: &[&Command]) -> bool {
    let is_direct = has_direct_access(&container.field);
    let commands = unresolved.iter().map(|it| request_args(it));
    let lines = container.script.unparsed.iter().map(|it| vec![it.clone()]);
    commands.chain(lines).any(|words| {
        mentions(&words, CLIENTS) && mentions(&words, DESTRUCTIVE)
            || is_direct && mentions(&words, DESTRUCTIVE_HTTP)
    })
}

/// Reads each command by itself. Also returns the commands whose worst case is unknown.
fn read_commands<'c>(
    workload: &WorkloadSpec<'_>,
    container: &'c ParsedContainer<'_>,
) -> Result<(Findings, Vec<&'c Command>), Unreadable> {
    let field = &container.field;
    // The faults of a restarting container last until the pod ends, however long it waits in
    // between.
    let once = !workload.long_running && !workload.restarts(field)?;
    let end = workload.lifetime(None)?;
    // Another kubeconfig may have any namespace as its default.
    let default = if has_other_identity(container) { "" } else { workload.namespace };
    let is_this_cluster = !uses_kubeconfig(field) && !mentions(&argv(field), CONTEXT_SWITCHES);
    let before = preceding_init_containers(workload, field).into_iter().filter(|_| once);
    let mut waited = total(before.map(|it| container_wait(&ParsedContainer::parse(&it))));
    let mut findings = Findings::default();
    let mut unresolved = Vec::new();
    for command in &container.script.commands {
        let name = command.program();
        if once {
            waited = total([waited, command_wait(command)]);
        }
        let is_known = HARMLESS_COMMANDS.contains(&name) || is_stressor(name) || is_tool(name);
        let delay = waited.filter(|_| !(once && command.repeats));
        let read = |namespace: &str, certainty: Certainty| {
            CLIENTS.contains(&name).then_some(())?;
            let faults = kubectl::read(namespace, command, field.path(), certainty)?.into_iter();
            Some(faults.map(|it| extend_by_delay(it, delay, workload, end)))
        };
        let evidence = read(workload.namespace, Certainty::Certain)
            .filter(|_| is_this_cluster && !command.words.iter().any(|it| selects_cluster(it)));
        let evidence: Vec<Fault> = evidence.into_iter().flatten().collect();
        let worst_case = read(default, Certainty::Possible);
        if worst_case.is_none() && !is_known || command.writes_file {
            unresolved.push(command);
        }
        let worst_case = worst_case.map_or_else(|| evidence.clone(), Iterator::collect);
        findings.faults.extend(worst_case);
        findings.evidence.extend(evidence);
    }
    Ok((findings, unresolved))
}

/// Returns the init containers that must finish before this container starts. Sidecars do not.
fn preceding_init_containers<'a>(
    workload: &WorkloadSpec<'a>,
    container: &Field<'_>,
) -> Vec<Field<'a>> {
    let first = workload.pod.get("initContainers").items();
    let before = first.unwrap_or_default().into_iter();
    let before = before.take_while(|it| it.path() != container.path());
    let ends = |it: &Field<'_>| it.get("restartPolicy").string().ok().flatten() != Some("Always");
    before.filter(ends).collect()
}

/// Returns how long a container waits in total; `None` if that has no bound.
fn container_wait(container: &ParsedContainer<'_>) -> Option<Duration> {
    total(container.script.commands.iter().map(command_wait))
}

/// Returns how long a command waits; `None` if that has no bound, as in a loop.
fn command_wait(command: &Command) -> Option<Duration> {
    let own = match command.program() {
        "sleep" => total(command.words.iter().skip(1).map(|it| sleep_duration(it))),
        name if CLIENTS.contains(&name) => blocking_time(&command.words),
        _ => Some(Duration::ZERO),
    };
    let limit = command.limit.as_deref().and_then(parse_seconds);
    let once = own.into_iter().chain(limit.map(Duration::from_secs)).min();
    once.filter(|it| it.is_zero() || !command.repeats)
}

fn sleep_duration(argument: &str) -> Option<Duration> {
    let counts_seconds = argument.ends_with(|it: char| it.is_ascii_digit());
    let unit = if counts_seconds { "s" } else { "" };
    parse_duration(&format!("{argument}{unit}")).ok()
}

fn total(times: impl IntoIterator<Item = Option<Duration>>) -> Option<Duration> {
    let mut times = times.into_iter();
    times.try_fold(Duration::ZERO, |sum, time| Some(sum.saturating_add(time?)))
}

/// Extends an instant fault that follows a delay until that delay or the pod ends: it is not judged again by then.
fn extend_by_delay(
    fault: Fault,
    delay: Option<Duration>,
    workload: &WorkloadSpec<'_>,
    end: Lifetime,
) -> Fault {
    if fault.lifetime != Lifetime::Instant || delay == Some(Duration::ZERO) {
        return fault;
    }
    Fault {
        lifetime: delay.map_or(Lifetime::Forever, Lifetime::For).min(end),
        duration_field: workload.deadline().path().to_owned(),
        ..fault
    }
}

/// Returns the words and the input of a command, without what `kubectl exec` runs in another pod, unless that is a
/// client too.
fn request_args(command: &Command) -> Vec<String> {
    let inner = exec_arguments(command);
    let skipped = if mentions(inner, CLIENTS) { 0 } else { inner.len() };
    let own = command.words.iter().take(command.words.len() - skipped);
    own.chain(&command.input).cloned().collect()
}

/// Returns the command line that `kubectl exec` runs in another pod.
fn exec_arguments(command: &Command) -> &[String] {
    let dashes = command.words.iter().position(|word| word == "--");
    let (own, inner) = command.words.split_at(dashes.unwrap_or(command.words.len()));
    let is_exec = CLIENTS.contains(&command.program()) && own.iter().any(|word| word == "exec");
    if is_exec { inner } else { &[] }
}

fn uses_kubeconfig(container: &Field<'_>) -> bool {
    let env = container.get("env").items().unwrap_or_default();
    let is_set = |it: &Field<'_>| it.get("name").string().ok().flatten() == Some(KUBECONFIG);
    env.iter().any(is_set) || mentions(&argv(container), &[KUBECONFIG])
}

/// Returns true if a client may use another identity than the pod's ServiceAccount, or another cluster.
fn has_other_identity(container: &ParsedContainer<'_>) -> bool {
    let has_flag = |words: &mut dyn Iterator<Item = &str>| {
        let is_client = |word: &str| CLIENTS.contains(&basename(word.trim_matches(['"', '\''])));
        words.skip_while(|it| !is_client(it)).any(changes_identity)
    };
    let in_command = |command: &Command| {
        let words = request_args(command);
        mentions(exec_arguments(command), CLIENTS)
            || has_flag(&mut words.iter().flat_map(|it| it.split_whitespace()))
    };
    let mut unparsed = container.script.unparsed.iter();
    uses_kubeconfig(&container.field)
        || container.script.commands.iter().any(in_command)
        || unparsed.any(|line| has_flag(&mut line.split_whitespace()))
}

/// Returns the worst case of an unknown script: what its ServiceAccount may do. With access to the node, or with another
/// identity, that is anything.
fn bounded_by_rbac(
    workload: &WorkloadSpec<'_>,
    container: &ParsedContainer<'_>,
    calls_api: bool,
) -> Result<Findings, Unreadable> {
    const UNKNOWN_EFFECT: &str = "the effect of this container cannot be determined from the object, so it may do anything \
     that its ServiceAccount may";
    const UNKNOWN_IDENTITY: &str = "neither the effect of this container nor its identity can be determined from the object, \
     so it may do anything";
    let field = &container.field;
    let unknown = |reason: &str| Findings::possible(vec![Fault::unresolved(field.path(), reason)]);
    if is_privileged(field) || workload.has_host_pid() || volume::controls_node(workload) {
        return Ok(unknown(UNKNOWN_EFFECT));
    }
    if has_other_identity(container) || calls_api && rbac::has_unknown_identity(workload, field) {
        return Ok(unknown(UNKNOWN_IDENTITY));
    }
    let Some(grants) = rbac::grants_of(workload, field) else {
        return Ok(unknown(UNKNOWN_EFFECT));
    };
    let mut faults = grants.faults(field.path(), workload.lifetime(None)?);
    if force_deletes(container) {
        for kill in faults.iter_mut().filter(|it| it.action == Action::PodKill) {
            kill.intensity.grace = Some(Duration::ZERO);
        }
    }
    Ok(Findings {
        notes: vec![Note { field: field.path().to_owned(), message: grants.describe() }],
        ..Findings::possible(faults)
    })
}

/// Returns true if the script deletes with `--force`, which skips the grace period. For a drain the flag means
/// something else.
fn force_deletes(container: &ParsedContainer<'_>) -> bool {
    let mut requests = container.script.commands.iter().map(request_args);
    requests.any(|words| mentions(&words, &["delete"]) && mentions(&words, &["--force"]))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn with_script<T>(script: &str, read: impl Fn(&ParsedContainer<'_>) -> T) -> T {
        let container = json!({"command": ["sh", "-c", script]});
        read(&ParsedContainer::parse(&Field::at("", &container)))
    }

    #[test]
    fn only_exec_runs_arguments_in_another_pod() {
        let inner = |script| with_script(script, |it| exec_arguments(&it.script.commands[0]).len());
        assert_eq!(inner("kubectl exec pg-0 -- reboot"), 2);
        assert_eq!(inner("kubectl delete pod -- pg-0"), 0);
        assert_eq!(inner("exec kubectl delete pod -- pg-0"), 0);
    }

    #[test]
    fn force_skips_the_grace_period_only_for_deletions() {
        assert!(with_script("kubectl delete $POD --force", force_deletes));
        assert!(!with_script("kubectl delete $POD", force_deletes));
        let drain = "kubectl drain $NODE --force --delete-emptydir-data";
        assert!(!with_script(drain, force_deletes));
    }

    #[test]
    fn api_access_is_detected_from_the_image_or_the_command_line() {
        for (container, expected) in [
            (json!({"image": "bitnami/kubectl:1.30"}), true),
            (json!({"command": ["kubectl", "get", "pods"]}), true),
            (json!({"args": ["https://kubernetes.default.svc"]}), true),
            (json!({"command": ["psql", "-c", "DELETE FROM t"]}), false),
        ] {
            let found = calls_api(&Field::at("", &container));
            assert_eq!(found, expected, "{container}");
        }
    }

    #[test]
    fn wait_in_a_loop_is_unbounded() {
        for (script, seconds) in [
            ("kubectl wait pod/pg-0; sleep 1m", Some(90)),
            ("redis-cli wait 1 0", Some(0)),
            ("for i in 1 2; do echo again; done", Some(0)),
            ("until nc -z web 80; do sleep 1; done", None),
            ("sleep $DELAY", None),
        ] {
            let expected = seconds.map(Duration::from_secs);
            assert_eq!(with_script(script, container_wait), expected, "{script}");
        }
    }

    #[test]
    fn only_flags_of_a_client_change_its_identity() {
        let changes = |script| with_script(script, has_other_identity);
        assert!(changes("kubectl --context other delete pod pg-0"));
        assert!(changes("kubectl --context other delete pod 'pg-0"));
        assert!(!changes("redis-cli --user a ping; kubectl delete pod pg-0"));
    }
}
