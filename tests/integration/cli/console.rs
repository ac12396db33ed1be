//! The console's access checks and verdicts, over plain HTTP. `tests/e2e/test_console.py` uses a browser.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{Child, Stdio};

use firebreak::api::policy::BlastRadiusPolicy;
use kube::CustomResourceExt as _;

use super::reports::WORLD;
use crate::support::command::{CommandOutput, firebreak_command};
use crate::support::source::{root, source};

pub(crate) struct Console {
    process: Child,
    host: String,
    token: String,
}

impl Console {
    pub(crate) fn start(arguments: &[&str]) -> Self {
        Self::spawn(firebreak_command(arguments).current_dir(root()))
    }

    pub(super) fn spawn(command: &mut std::process::Command) -> Self {
        let mut process = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(process.stdout.as_mut().unwrap()).lines();
        let line = lines.next().unwrap().unwrap();
        let parts: Vec<&str> = line.split('/').collect();
        Self { host: parts[2].to_owned(), token: parts[3].to_owned(), process }
    }

    fn of_world() -> Self {
        Self::start(&[&["ui"][..], &WORLD].concat())
    }

    /// Serves the example cluster with the objects of `tests/data/console-incident.yaml`.
    fn of_incident() -> Self {
        Self::start(&[&["ui", "--world=tests/data/console-incident.yaml"][..], &WORLD].concat())
    }

    /// Returns the text of a page, without markup and with single spaces.
    pub(crate) fn text(&self, path: &str) -> String {
        let (status, page) = self.get(path);
        assert_eq!(status, 200, "{path}: {page}");
        assert!(!page.contains("<img src=x"), "{path}");
        let parts = page.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
        let text = parts.collect::<String>().replace("&#x2f;", "/");
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Sends a request with these headers only, and returns the status and the whole response.
    fn send(&self, line: &str, headers: &[(&str, &str)], body: &str) -> (u16, String) {
        let mut stream = TcpStream::connect(&self.host).unwrap();
        let headers: Vec<String> =
            headers.iter().map(|(name, value)| format!("{name}: {value}\r\n")).collect();
        let headers = headers.concat();
        let length = body.len();
        let request = format!(
            "{line} HTTP/1.1\r\n{headers}Connection: close\r\nContent-Length: {length}\r\n\r\n{body}"
        );
        // The server may respond and close before it has read a long body.
        drop(stream.write_all(request.as_bytes()));
        let mut response = Vec::new();
        drop(stream.read_to_end(&mut response));
        let response = String::from_utf8(response).unwrap();
        (response[9..12].parse().unwrap(), response)
    }

    pub(super) fn get(&self, path: &str) -> (u16, String) {
        self.send(&format!("GET /{}/{path}", self.token), &[("Host", &self.host)], "")
    }

    pub(super) fn csrf(&self) -> String {
        let page = self.get("what-if").1;
        let (_, rest) = page.split_once("name=\"csrf\" value=\"").unwrap();
        rest.split('"').next().unwrap().to_owned()
    }

    pub(super) fn post(&self, path: &str, body: &str) -> (u16, String) {
        let headers = [("Host", &*self.host), ("Origin", &format!("http://{}", self.host))];
        self.send(&format!("POST /{}/{path}", self.token), &headers, body)
    }
}

impl Drop for Console {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

pub(super) fn form(fields: &[(&str, &str)]) -> String {
    form_urlencoded::Serializer::new(String::new()).extend_pairs(fields).finish()
}

#[test]
fn request_needs_the_token_the_host_the_origin_and_the_form_token() {
    let console = Console::of_world();
    let other = Console::of_world();
    let host = console.host.as_str();
    let token = console.token.as_str();
    assert!(host.starts_with("127.0.0.1:") && token.len() >= 32 && token != other.token);
    let origin = format!("http://{host}");
    let csrf = format!("csrf={}", console.csrf());
    let get = format!("GET /{token}/now");
    let post = format!("POST /{token}/what-if");
    let own = ("Host", host);
    let rebound = host.replace("127.0.0.1", "attacker.example");
    let own_origin = ("Origin", &*origin);
    let other_origin = format!("http://{}", other.host);
    let too_long = format!("{csrf}&object={}", "x".repeat(256 * 1024));
    for (line, headers, body, expected) in [
        (&*get, &[own][..], "", 200),
        (&get, &[("Host", &host.replace("127.0.0.1", "localhost"))], "", 200),
        (&post, &[own, own_origin], &csrf, 200),
        ("GET /", &[own], "", 403),
        ("GET //style.css", &[own], "", 403),
        (&format!("GET /{}/now", other.token), &[own], "", 403),
        (&get, &[("Host", &rebound)], "", 403),
        (&get, &[own, ("Origin", &other_origin)], "", 403),
        (&post, &[own], &csrf, 403),
        (&post, &[own, ("Origin", "null")], &csrf, 403),
        (&post, &[own, ("Origin", &other_origin)], &csrf, 403),
        (&post, &[own, own_origin], "", 403),
        (&post, &[own, own_origin], &format!("csrf={}", other.csrf()), 403),
        (&post, &[own, own_origin], &too_long, 413),
        (&format!("PUT /{token}/now"), &[own, own_origin], "", 405),
        (&format!("GET /{token}/result?action=stop-all&{csrf}"), &[own], "", 404),
        (&format!("GET /{token}/../demo/history.yaml"), &[own], "", 404),
    ] {
        let (status, response) = console.send(line, headers, body);
        assert_eq!(status, expected, "{line} {headers:?}");
        assert!(
            response.contains("content-security-policy: default-src 'none'; script-src 'self';")
        );
        assert!(status != 403 || !response.contains(token), "{response}");
    }
}

#[test]
fn every_page_renders_hostile_text_and_parameters_as_text() {
    let console = Console::of_world();
    let hostile = "\"><b id=injected>";
    let keys = "q sort start user since page show audit database object policy".split(' ');
    let query = form(&keys.map(|key| (key, hostile)).collect::<Vec<_>>());
    let pages = [
        "",
        "databases",
        "runs",
        "experiments",
        "denials",
        "policies",
        "what-if",
        "what-if-policy",
    ];
    let pages = pages.into_iter().flat_map(|it| [it.to_owned(), format!("{it}?{query}")]);
    let release = format!("confirm?{}", form(&[("action", "release"), ("name", hostile)]));
    let others = [
        "run?name=databases/hostile",
        "database?name=databases/%22%3E%3Cimg+src%3Dx+onerror%3Dalert(1)%3E",
        "report?since=1w",
        "runs?page=99999999999",
        &release,
    ];
    for path in pages.chain(others.map(str::to_owned)) {
        let (status, page) = console.get(&path);
        assert_eq!(status, 200, "{path}: {page}");
        assert!(path.starts_with("report") || page.contains("&lt;img src=x"), "{path}");
        for markup in ["<b id=injected", "<img src=x", "<script>", "<a hx-post", "\u{202e}"] {
            assert!(!page.contains(markup), "{path}: {markup}");
        }
    }
    assert_eq!(console.get("confirm?action=stop&name=databases/../../x").0, 404);
    assert_eq!(console.post("result", &format!("csrf={}&action=stop-all", console.csrf())).0, 404);
}

#[test]
fn what_if_gives_the_verdict_of_check_for_every_example() {
    let world = [WORLD[0], WORLD[3]];
    let console = Console::start(&["ui", world[0], world[1]]);
    let mut check = firebreak_command(&[
        "check",
        "examples/pake",
        "examples/allowed",
        "examples/cnpg-proposal",
        "--format=json",
    ]);
    let report = check.args(world).current_dir(root()).output().unwrap().stdout;
    let report: serde_json::Value = serde_json::from_slice(&report).unwrap();
    let results = report["results"].as_array().unwrap();
    let csrf = console.csrf();
    assert!(results.len() > 20, "{report}");
    for result in results {
        let text = source(result["source"]["file"].as_str().unwrap()).text;
        let page = console.post("what-if", &form(&[("csrf", &csrf), ("object", &text)])).1;
        let kind = &result["object"]["kind"];
        let name = &result["object"]["name"];
        let denied = format!("Denied: {} {}<", kind.as_str().unwrap(), name.as_str().unwrap());
        assert_eq!(page.contains(&denied), result["decision"] == "Deny", "{result}");
        for violation in result["violations"].as_array().unwrap() {
            assert!(
                page.contains(&format!("</span> {}</span>", violation["reason"].as_str().unwrap())),
                "{result}"
            );
        }
    }
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    parts.iter().fold(text, |rest, part| {
        let found = rest.split_once(part);
        found.unwrap_or_else(|| panic!("no {part:?} in {rest}")).1
    });
}

#[test]
fn files_are_named_and_never_shown_as_enforcing() {
    let console = Console::of_world();
    for path in ["now", "databases", "risks", "what-if", "confirm?action=stop-all"] {
        let expected =
            ["Files examples/world", "Enforcement unknown", "Files do not show", "1 in Audit"];
        assert_in_order(&console.text(path), &expected);
    }
}

#[test]
fn live_chaos_shows_its_creator_and_how_to_stop_it() {
    let console = Console::of_incident();
    let now = console.text("now");
    assert_in_order(&now, &["carts-kill-1", "alice&lt;img", "Stop"]);
    assert_in_order(&now, &["nightly-1", "from Schedule/nightly", "flux&lt;img", "Stop"]);
    assert!(
        now.contains("Use kubectl scale deployment.apps/chaoskube -n shop --replicas=0"),
        "{now}"
    );
    assert!(!console.get("now").1.contains("Stop chaoskube"));

    let confirm = |target: &str| format!("confirm?action=stop-object&name={target}");
    let target = "PodChaos.chaos-mesh.org/shop/nightly-1";
    assert!(
        console
            .get("now")
            .1
            .replace("&#x2f;", "/")
            .contains(&confirm(target).replace('&', "&amp;"))
    );
    let command = format!("firebreak stop {target}");
    assert_in_order(
        &console.text(&confirm(target)),
        &["Schedule shop/nightly", &command, "Not available here"],
    );
    assert_eq!(console.get(&confirm("PodChaos.chaos-mesh.org/shop/other")).0, 404);
}

#[test]
fn databases_are_sorted_worst_first_and_by_each_column() {
    let console = Console::of_incident();
    let degraded = "shop/carts";
    let chaos = "percona/cluster1";
    let failed = "cnpg-test/test-cluster";
    let worst_first = [
        degraded,
        "1 of 3 ready",
        "Under chaos",
        chaos,
        "Under chaos",
        failed,
        "Network failed",
        "databases/pg-eu",
    ];
    assert_in_order(&console.text("databases"), &worst_first);
    for (sort, expected) in [
        ("-state", [failed, chaos, degraded]),
        ("name", [failed, chaos, degraded]),
        ("-name", [degraded, chaos, failed]),
        ("tests", [failed, degraded, chaos]),
        ("margin", [chaos, degraded, failed]),
        ("backup", [degraded, failed, "databases/pg-eu"]),
    ] {
        assert_in_order(&console.text(&format!("databases?sort={sort}")), &expected);
    }
    for (show, expected) in [
        ("degraded", [true, true, false]),
        ("chaos", [true, true, false]),
        ("failed", [false, false, true]),
    ] {
        let text = console.text(&format!("databases?show={show}"));
        assert_eq!([degraded, chaos, failed].map(|name| text.contains(name)), expected, "{show}");
    }
}

#[test]
fn database_page_shows_missing_members_chaos_and_failures() {
    let console = Console::of_incident();
    let carts = console.text("database?name=StatefulSet/shop/carts");
    assert_eq!(carts.matches("Missing").count(), 2, "{carts}");
    assert_in_order(&carts, &["Live chaos", "carts-kill-1"]);
    assert!(!carts.contains("nightly"), "{carts}");
    let ledger = console.text("database?name=percona/cluster1");
    assert_in_order(
        &ledger,
        &["cluster1-pxc-2not ready", "✕ Hit by live chaos", "Replication lag", "nightly-1", "Stop"],
    );
    assert_eq!(ledger.matches("Hit by live chaos").count(), 1);
    let failed = console.text("database?name=cnpg-test/test-cluster");
    assert_in_order(&failed, &["Network ✕ Failed", "Not tested: Failover, Member loss"]);
    assert_eq!(failed.matches("Not tested").count(), 1);
    assert_eq!(console.get("database?name=shop/none").0, 404);
}

#[test]
fn every_field_of_a_policy_and_an_exemption_reads_as_a_sentence() {
    let file = "tests/data/console-policy.yaml";
    let console = Console::start(&["ui", &format!("--world={file}"), WORLD[3]]);
    let text = console.text("policies");
    let source = source(file).text;
    for sentence in source.lines().filter_map(|line| Some(line.split_once("# > ")?.1)) {
        assert!(text.contains(sentence), "no {sentence:?} in {text}");
    }
    assert!(!text.contains('{') && !console.get("policies").1.contains("class=\"raw\""), "{text}");

    // A field that is added to the CRD needs a sentence, and so a line in the file.
    let crd = serde_json::json!(BlastRadiusPolicy::crd());
    let mut schemas =
        vec![&crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]["properties"]["spec"]];
    while let Some(schema) = schemas.pop() {
        for (field, schema) in schema["properties"].as_object().into_iter().flatten() {
            assert!(source.contains(&format!("{field}:")), "{file} lacks {field}");
            schemas.push(schema);
        }
    }
}

#[test]
fn what_if_offers_the_starting_points_that_fit_a_database() {
    let console = Console::start(&["ui", WORLD[0], WORLD[3]]);
    for (start, verdict) in [
        ("kill-one", "Denied: PodChaos"),
        ("kill-replica", "Allowed: PodChaos"),
        ("kill-primary", "Denied: PodChaos"),
        // The worst zone is that of the primary.
        ("zone-outage", "Denied: PodChaos"),
        ("isolate-replica", "Allowed: NetworkChaos"),
        ("slow-replica", "Allowed: NetworkChaos"),
        ("stress-replica", "Allowed: StressChaos"),
    ] {
        let text = console.text(&format!("what-if?database=databases/pg-eu&start={start}"));
        assert_in_order(
            &text,
            &[&format!("{verdict} {start}"), "can hit 1 of 3 pods of Cluster databases/pg-eu"],
        );
    }
    let leaderless = console.text("what-if?database=PerconaXtraDBCluster/percona/cluster1");
    assert!(leaderless.contains("Kill any member") && !leaderless.contains("Kill the primary"));
}

#[test]
fn what_if_prints_a_violation_of_several_policies_once() {
    let console = Console::of_incident();
    let text = console.text("what-if?database=databases/pg-eu&start=kill-primary");
    assert_eq!(text.matches("PrimaryAtRisk").count(), 1, "{text}");
    assert_in_order(&text, &["PrimaryAtRisk", "Policy strict", "Policy trial", "(Warn)"]);
}

#[test]
fn first_page_names_what_is_wrong_with_live_chaos_first() {
    let console = Console::start(&["demo", "--ui"]);
    let text = console.text("now");
    assert_in_order(
        &text,
        &["Live chaos and open runs", "Databases that need attention", "NoBackup"],
    );
    assert!(!text.contains("Enforcement unknown"), "{text}");
    let page = console.get("now").1;
    assert_in_order(&page, &["class=\"tile good\" href=\"databases\"", "class=\"tile bad\""]);
    assert_in_order(&console.text("denials"), &["DeletionUnconfirmed", "Fix: "]);
}

#[test]
fn drains_page_agrees_with_the_command() {
    let world = ["--world=docs/examples/shop", "--now=2026-11-21T10:00:00Z"];
    let console = Console::start(&[&["ui"][..], &world].concat());
    let mut answers = Vec::new();
    for node in ["worker-1", "worker-2", "worker-3", "worker-4"] {
        let arguments = ["risks", "--may-drain", node, "--no-downtime", "-o=json"];
        let mut command = firebreak_command(&[&arguments[..], &world].concat());
        let report = CommandOutput::from(command.current_dir(root()).output().unwrap()).json();
        let answer = match report["result"].as_str().unwrap() {
            "Safe" => "✓ Yes",
            "Disrupted" => "! With downtime",
            "Outage" => "✕ Not now",
            other => panic!("{other}"),
        };
        assert_in_order(&console.text(&format!("drains?q={node}")), &[node, answer]);
        answers.push(answer);
    }
    assert!(answers.contains(&"✓ Yes") && answers.contains(&"✕ Not now"), "{answers:?}");
}

#[test]
fn demo_shows_the_three_guards_and_the_denials_of_the_story() {
    let console = Console::start(&["demo", "--ui"]);
    assert_in_order(
        &console.text("now"),
        &["2 live", "Maintenance", "0 degraded", "Data", "1 at risk"],
    );
    let denials = console.text("denials");
    for text in ["kill-one", "writes stop", "DeletionUnconfirmed", "slow-checkout"] {
        assert!(denials.contains(text), "no {text} in {denials}");
    }
}

#[test]
fn demo_shows_no_name_of_the_example_files() {
    let console = Console::start(&["demo", "--ui"]);
    let run = "run?name=orders/orders-failover-47";
    for path in [
        "now",
        "databases",
        "risks",
        "coverage",
        "runs",
        run,
        "experiments",
        "denials",
        "policies",
        "what-if",
    ] {
        let text = console.text(path);
        for leftover in [
            "example-",
            "pake",
            "eql",
            "test-cluster",
            "cluster1",
            "pg-eu",
            "cnpg-test",
            "percona/",
            "PerconaXtraDBCluster",
            "left out",
        ] {
            assert!(!text.contains(leftover), "{path}: {leftover} in {text}");
        }
    }
}
