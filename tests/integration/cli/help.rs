//! The help lists a dozen commands, each short help fits on a screen, and every example runs.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::process::Stdio;

use crate::docs::readme::words;
use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::source::{source, sources};

const SCREEN_LINES: usize = 40;
const SCREEN_COLUMNS: usize = 100;

/// A cluster that refuses every connection, so that an example which needs one ends at once.
const CLOSED_SERVER: &str = "127.0.0.1:1";

/// The commands that only serve the build, and that no help lists.
const HIDDEN_COMMANDS: [&str; 6] =
    ["crds", "man", "manifests webhooks", "manifests pods", "manifests data", "manifests backups"];

fn help(arguments: &[&str]) -> String {
    let output = CommandOutput::from(firebreak_command(arguments).output().unwrap());
    assert_eq!(output.code, Some(0), "{}", output.describe());
    output.out
}

/// Returns the commands that a help lists.
fn listed(help: &str) -> Vec<String> {
    let (_, rest) = help.split_once("\nUsage: ").expect("help has a usage line");
    let sections = rest.split("\n\n").skip(1);
    let sections =
        sections.filter(|it| !it.starts_with("Options:") && !it.starts_with("Arguments:"));
    let entries = sections.flat_map(str::lines).filter_map(|line| line.strip_prefix("  "));
    let names = entries.filter_map(|entry| entry.split(' ').next());
    names
        .filter(|name| name.starts_with(char::is_lowercase) && *name != "help")
        .map(str::to_owned)
        .collect()
}

pub(super) fn subcommands() -> Vec<String> {
    listed(&help(&["help", "--all"]))
}

/// Returns the short help of firebreak, and of every command at any depth.
fn short_helps() -> Vec<String> {
    let mut helps = vec![help(&["-h"])];
    for command in subcommands() {
        let own = help(&[&command, "-h"]);
        helps.extend(listed(&own).iter().map(|inner| help(&[&command, inner, "-h"])));
        helps.push(own);
    }
    for command in HIDDEN_COMMANDS {
        let arguments: Vec<&str> = command.split(' ').chain(["-h"]).collect();
        helps.push(help(&arguments));
    }
    assert!(helps.len() > 50, "{}", helps.len());
    helps
}

/// Returns the commands of the section that precedes the usage line.
fn examples(help: &str) -> Vec<&str> {
    let (head, _) = help.split_once("\nUsage: ").expect(help);
    let (_, section) = head.split_once("\nExamples:\n").expect(help);
    section.lines().filter_map(|line| line.split("  #").next()).map(str::trim).collect()
}

#[test]
fn help_shows_a_dozen_commands_and_help_all_the_rest() {
    let main = "risks databases ui explain init check doctor run status stop restore undelete";
    for flag in ["-h", "--help", "help"] {
        assert_eq!(listed(&help(&[flag])).join(" "), main);
    }
    let all = subcommands();
    assert_eq!(all[..12].join(" "), main);
    assert!(all.len() >= 36 && all.contains(&"hash-names".to_owned()), "{all:?}");
    assert!(all.iter().all(|name| !HIDDEN_COMMANDS.contains(&name.as_str())), "{all:?}");
    assert_eq!(listed(&help(&["manifests", "-h"])), ["rbac"]);
}

#[test]
fn short_help_fits_on_a_screen_and_long_help_has_the_other_flags() {
    for text in short_helps() {
        assert!(text.lines().count() <= SCREEN_LINES, "{text}");
        assert!(text.lines().all(|line| line.chars().count() <= SCREEN_COLUMNS), "{text}");
    }
    assert!(!help(&["risks", "-h"]).contains("--wave-size"));
    assert!(help(&["risks", "--help"]).contains("--wave-size"));
}

/// Creates a repository with the files that the examples name, and a snapshot of the shop of the docs.
fn repository() -> TempDir {
    let kubeconfig = format!(
        "{{apiVersion: v1, kind: Config, current-context: shop, users: [{{name: me, user: {{}}}}], \
         clusters: [{{name: shop, cluster: {{server: 'http://{CLOSED_SERVER}'}}}}], \
         contexts: [{{name: shop, context: {{cluster: shop, user: me}}}}]}}"
    );
    let dir = TempDir::with(&[("home/kubeconfig", &kubeconfig), ("home/.gitignore", "*")]);
    for (name, origin) in [
        ("chaos.yaml", "docs/examples/chaos/kill-one.yaml"),
        ("snapshot/cluster.yaml", "docs/examples/shop/cluster.yaml"),
        ("deploy/orders.yaml", "docs/examples/quick-start/orders.yaml"),
        ("old.yaml", "policies/staging.yaml"),
        ("new.yaml", "policies/strict.yaml"),
        ("scenarios.json", "manifests/examples/percona-eks/scenarios.json"),
        ("policies/production.yaml", "docs/examples/guides/policies/production.yaml"),
        ("policies/tests.yaml", "docs/examples/guides/policies/tests.yaml"),
        ("chaos/kill-replica.yaml", "docs/examples/guides/chaos/kill-replica.yaml"),
        ("chaos/kill-catalog-replica.yaml", "docs/examples/guides/chaos/kill-catalog-replica.yaml"),
    ] {
        dir.add(name, &source(origin).text);
    }
    for (number, recording) in sources("docs/examples/recordings").iter().enumerate() {
        dir.add(&format!("recordings/{number}.json"), &recording.text);
    }
    dir.add(".firebreak.yaml", "world: [snapshot]\nexclude: [old.yaml, new.yaml]\n");
    let commit = "git init -q && git add -A && git -c user.name=test -c user.email=test@example.com commit -qm start";
    let script = format!("{commit} && git update-ref refs/remotes/origin/main HEAD");
    assert!(dir.command("sh").args(["-c", &script]).status().unwrap().success());
    dir
}

/// An example passes if it gives an answer, or gets as far as calling the cluster.
fn check(example: &str) -> Result<(), String> {
    let dir = repository();
    let words = words(example);
    let arguments: Vec<&str> = words.iter().skip(1).map(String::as_str).collect();
    let mut command = firebreak_command(&arguments);
    command.current_dir(dir.path()).env("KUBECONFIG", dir.path().join("home/kubeconfig"));
    if arguments.contains(&"ui") || arguments.contains(&"--ui") {
        let mut server = command.stdout(Stdio::piped()).spawn().unwrap();
        let line = BufReader::new(server.stdout.take().unwrap()).lines().next();
        server.kill().unwrap();
        server.wait().unwrap();
        return match line {
            Some(Ok(line)) if line.contains("http://127.0.0.1:") => Ok(()),
            other => Err(format!("{example}: {other:?}")),
        };
    }
    let output = CommandOutput::from(command.output().unwrap());
    let has_answered = matches!(output.code, Some(0 | 1));
    if has_answered || output.describe().contains("Connection refused") {
        return Ok(());
    }
    Err(format!("{example}: {}", output.describe()))
}

#[test]
fn every_example_runs() {
    let helps = short_helps();
    let all: BTreeSet<&str> = helps.iter().flat_map(|text| examples(text)).collect();
    assert!(all.len() > 60 && all.iter().all(|it| it.starts_with("firebreak ")), "{all:?}");
    let errors: Vec<String> = all.into_iter().filter_map(|example| check(example).err()).collect();
    assert!(errors.is_empty(), "{}", errors.join("\n\n"));
}

#[test]
fn example_with_a_mistake_fails_the_check() {
    for example in
        ["firebreak risks --typo", "firebreak check missing.yaml", "firebreak databases none"]
    {
        assert!(check(example).is_err(), "{example}");
    }
}
