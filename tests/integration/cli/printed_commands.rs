//! Runs every command that firebreak prints about one cluster, while another is the current context.

use std::collections::BTreeSet;
use std::process::Stdio;
use std::time::Duration;

use firebreak::cli::inputs::examples;
use regex::Regex;
use serde_json::json;
use tokio::time::Instant;

use super::console::Console;
use super::repository::real_tool;
use crate::support::command::{CommandOutput, TempDir, binary, firebreak_command};
use crate::support::fake_api::FakeApi;
use crate::support::objects::{FIREBREAK, resource, yaml_stream};
use crate::support::read_only::read_only_api;
use crate::support::source::root;
use crate::support::world::World;

/// The context that every command is about. A shell that took it for code would create a file.
const MEANT: &str = "it's \"prod\" $(touch executed)";

const COMMANDS: [&str; 27] = [
    "audit",
    "backups",
    "backups databases/pg-eu",
    "backups --deleted",
    "backups --volumes",
    "check requests.yaml",
    "databases",
    "databases db/pg",
    "denials",
    "doctor --verbose",
    "exempt requests.yaml --for 2h --reason drill",
    "init backup-defaults db/pg --bucket backups --secret s3",
    "init drill databases/pg-eu",
    "init experiment databases/pg-eu",
    "init experiment databases/pg-eu --library C02",
    "plan --backup",
    "report --since 24h --format markdown",
    "restore databases/pg-eu",
    "restore databases/missing",
    "resume",
    "risks",
    "risks --explain",
    "risks --drain-order",
    "risks --may-drain n0",
    "status",
    "stop --all --timeout 1s",
    "undelete databases/missing",
];

struct Clusters {
    current: FakeApi,
    meant: FakeApi,
    dir: TempDir,
}

/// The examples, with chaos that is live, an emergency stop, and a database that is down.
fn world_in_trouble() -> World {
    let mut world = World::example();
    world.objects.extend(World::load("tests/data/console-incident.yaml").objects);

    let mut down = World::with_postgres(&[0, 0, 1]);
    down.patch("pg-0", &json!({"status": {"conditions": []}}));
    world.objects.extend(down.objects);

    world.and(resource(
        FIREBREAK,
        "EmergencyStop",
        "incident",
        &json!({"spec": {"reason": "a test"}}),
    ))
}

impl Clusters {
    async fn start() -> Self {
        let current = read_only_api(&World::example());
        let meant = read_only_api(&world_in_trouble());
        for kind in ["ExperimentRun", "SanctionedExperiment", "HistoryPage", "Exemption"] {
            meant.install_crd(FIREBREAK, kind);
        }

        let config = json!({"apiVersion": "v1", "kind": "Config", "current-context": "current",
            "clusters": [
                {"name": "current", "cluster": {"server": current.listen().await}},
                {"name": "meant", "cluster": {"server": meant.listen().await}}],
            "contexts": [
                {"name": "current", "context": {"cluster": "current"}},
                {"name": MEANT, "context": {"cluster": "meant"}}]});
        let examples = examples::examples().unwrap().into_iter();
        let requests = yaml_stream(&examples.map(|example| example.review).collect::<Vec<_>>());
        let dir =
            TempDir::with(&[("kubeconfig", &config.to_string()), ("requests.yaml", &requests)]);
        Self { current, meant, dir }
    }

    fn firebreak(&self, line: &str) -> std::process::Command {
        let mut command = firebreak_command(&line.split(' ').collect::<Vec<_>>());
        command.arg(format!("--context={MEANT}"));
        command.current_dir(self.dir.path()).env("KUBECONFIG", self.dir.path().join("kubeconfig"));
        command
    }

    /// Pastes each line into a shell. Some wait for what the cluster never does, so each gets a time limit.
    fn assert_none_reaches_the_current_cluster(&self, lines: &BTreeSet<String>) {
        let own = binary().parent().unwrap().to_owned();
        let path =
            std::env::join_paths([own, real_tool("kubectl"), "/usr/bin".into(), "/bin".into()]);
        let path = path.unwrap();

        let mut strays = Vec::new();
        let mut arrived = 0;
        for line in lines {
            self.meant.take_requests();
            let mut shell = self.dir.command("timeout");
            shell.args(["3", "bash", "-c", line]).stdin(Stdio::null());
            shell.env("PATH", &path).env("HOME", self.dir.path()).env("KUBECONFIG", "kubeconfig");
            shell.output().unwrap();

            arrived += usize::from(!self.meant.take_requests().is_empty());
            if !self.current.take_requests().is_empty() || self.dir.path().join("executed").exists()
            {
                strays.push(line);
            }
        }

        assert!(strays.is_empty(), "{strays:#?}");
        assert!(arrived >= 10, "only {arrived} reached the cluster, of {lines:#?}");
    }
}

/// Returns whatever a reader could take for a command: between backticks, or up to the end of a line.
fn commands_in(text: &str) -> Vec<String> {
    let quoted = Regex::new(r"`((?:kubectl|firebreak) [^`]*)`").unwrap();
    let to_line_end = Regex::new(r"(?m)(?:^[# ]*|: |  )((?:kubectl|firebreak) [^`\n]*)$").unwrap();

    let found = quoted.captures_iter(text).chain(to_line_end.captures_iter(text));
    found.map(|command| command[1].to_owned()).collect()
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs kubectl"]
async fn commands_print_no_command_for_another_cluster() {
    let clusters = Clusters::start().await;

    let mut printed = BTreeSet::new();
    for line in COMMANDS {
        let output = CommandOutput::from(clusters.firebreak(line).output().unwrap()).describe();
        assert!(!output.contains("Usage:"), "{line}: {output}");
        printed.extend(commands_in(&output));
    }
    clusters.assert_none_reaches_the_current_cluster(&printed);
}

fn unescape(html: &str) -> String {
    let entities = [
        ("&#x2f;", "/"),
        ("&#x27;", "'"),
        ("&quot;", "\""),
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&amp;", "&"),
    ];
    entities
        .iter()
        .fold(html.to_owned(), |text, (entity, character)| text.replace(entity, character))
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs kubectl"]
async fn pages_show_no_command_for_another_cluster() {
    let clusters = Clusters::start().await;
    let console = Console::spawn(clusters.firebreak("ui").current_dir(root()));
    let link = Regex::new(r#"<a [^>]*href="([a-z][^":]*)""#).unwrap();
    let code = Regex::new(r"<(?:code|pre)[^>]*>((?:kubectl|firebreak) [^<]*)<").unwrap();

    // The other parameters only sort and filter what a page has.
    let is_page = |path: &str| {
        let query = path.split_once('?').unwrap_or_default().1;
        let keys = ["namespace", "name", "kind", "unit", "action"];
        query.split('&').filter_map(|pair| pair.split_once('=')).all(|(key, _)| keys.contains(&key))
    };

    // A page that is still loading lacks the links to the databases.
    let deadline = Instant::now() + Duration::from_mins(2);
    while console.text("databases").contains("Loading.") {
        assert!(Instant::now() < deadline, "{}", console.text("databases"));
        tokio::time::sleep(Duration::from_millis(200)).await;
    }

    let mut waiting = vec!["now".to_owned()];
    let mut visited = BTreeSet::new();
    let mut shown = BTreeSet::new();
    while let Some(path) = waiting.pop() {
        if is_page(&path) && visited.insert(path.clone()) {
            let page = console.get(&path).1;
            for found in link.captures_iter(&page) {
                waiting.extend(unescape(&found[1]).split('#').next().map(str::to_owned));
            }
            shown.extend(code.captures_iter(&page).map(|found| unescape(&found[1])));
        }
    }
    drop(console);

    assert!(visited.len() > 20, "{visited:?}");
    clusters.assert_none_reaches_the_current_cluster(&shown);
}
