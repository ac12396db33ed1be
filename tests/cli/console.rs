//! The console's access checks and verdicts, over plain HTTP. `tests/e2e/test_console.py` uses a browser.

use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::process::{Child, Stdio};

use super::reports::WORLD;
use crate::support::command::firebreak_command;
use crate::support::source::{root, source};

pub(super) struct Console {
    process: Child,
    host: String,
    token: String,
}

impl Console {
    pub(super) fn start(arguments: &[&str]) -> Self {
        let mut command = firebreak_command(arguments);
        let mut process = command
            .current_dir(root())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut lines = BufReader::new(process.stdout.as_mut().unwrap()).lines();
        let line = lines.next().unwrap().unwrap();
        let parts: Vec<&str> = line.split('/').collect();
        Self {
            host: parts[2].to_owned(),
            token: parts[3].to_owned(),
            process,
        }
    }

    fn of_world() -> Self {
        Self::start(&[&["ui"][..], &WORLD].concat())
    }

    /// Sends a request with these headers only, and returns the status and the whole response.
    fn send(&self, line: &str, headers: &[(&str, &str)], body: &str) -> (u16, String) {
        let mut stream = TcpStream::connect(&self.host).unwrap();
        let headers: Vec<String> = headers
            .iter()
            .map(|(name, value)| format!("{name}: {value}\r\n"))
            .collect();
        let (headers, length) = (headers.concat(), body.len());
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

    fn get(&self, path: &str) -> (u16, String) {
        self.send(
            &format!("GET /{}/{path}", self.token),
            &[("Host", &self.host)],
            "",
        )
    }

    pub(super) fn csrf(&self) -> String {
        let page = self.get("what-if").1;
        let (_, rest) = page.split_once("name=\"csrf\" value=\"").unwrap();
        rest.split('"').next().unwrap().to_owned()
    }

    pub(super) fn post(&self, path: &str, body: &str) -> (u16, String) {
        let headers = [
            ("Host", &*self.host),
            ("Origin", &format!("http://{}", self.host)),
        ];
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
    form_urlencoded::Serializer::new(String::new())
        .extend_pairs(fields)
        .finish()
}

#[test]
fn request_needs_the_token_the_host_the_origin_and_the_form_token() {
    let (console, other) = (Console::of_world(), Console::of_world());
    let (host, token) = (console.host.as_str(), console.token.as_str());
    assert!(host.starts_with("127.0.0.1:") && token.len() >= 32 && token != other.token);
    let (origin, csrf) = (format!("http://{host}"), format!("csrf={}", console.csrf()));
    let (get, post) = (
        format!("GET /{token}/now"),
        format!("POST /{token}/what-if"),
    );
    let (own, rebound) = (
        ("Host", host),
        host.replace("127.0.0.1", "attacker.example"),
    );
    let (own_origin, other_origin) = (("Origin", &*origin), format!("http://{}", other.host));
    let too_long = format!("{csrf}&object={}", "x".repeat(256 * 1024));
    for (line, headers, body, expected) in [
        (&*get, &[own][..], "", 200),
        (
            &get,
            &[("Host", &host.replace("127.0.0.1", "localhost"))],
            "",
            200,
        ),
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
        (
            &post,
            &[own, own_origin],
            &format!("csrf={}", other.csrf()),
            403,
        ),
        (&post, &[own, own_origin], &too_long, 413),
        (&format!("PUT /{token}/now"), &[own, own_origin], "", 405),
        (
            &format!("GET /{token}/result?action=stop-all&{csrf}"),
            &[own],
            "",
            404,
        ),
        (
            &format!("GET /{token}/../demo/history.yaml"),
            &[own],
            "",
            404,
        ),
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
    let keys = [
        "q", "user", "since", "page", "show", "audit", "database", "object", "policy",
    ];
    let query = form(&keys.map(|key| (key, hostile)));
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
    let pages = pages
        .into_iter()
        .flat_map(|it| [it.to_owned(), format!("{it}?{query}")]);
    let release = format!(
        "confirm?{}",
        form(&[("action", "release"), ("name", hostile)])
    );
    let others = [
        "run?name=databases/hostile",
        "report?since=1w",
        "runs?page=99999999999",
        &release,
    ];
    for path in pages.chain(others.map(str::to_owned)) {
        let (status, page) = console.get(&path);
        assert_eq!(status, 200, "{path}: {page}");
        assert!(
            path.starts_with("report") || page.contains("&lt;img src=x"),
            "{path}"
        );
        for markup in [
            "<b id=injected",
            "<img src=x",
            "<script>",
            "<a hx-post",
            "\u{202e}",
        ] {
            assert!(!page.contains(markup), "{path}: {markup}");
        }
    }
    assert_eq!(
        console.get("confirm?action=stop&name=databases/../../x").0,
        404
    );
    assert_eq!(
        console
            .post(
                "result",
                &format!("csrf={}&action=stop-all", console.csrf())
            )
            .0,
        404
    );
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
    let report = check
        .args(world)
        .current_dir(root())
        .output()
        .unwrap()
        .stdout;
    let report: serde_json::Value = serde_json::from_slice(&report).unwrap();
    let (results, csrf) = (report["results"].as_array().unwrap(), console.csrf());
    assert!(results.len() > 20, "{report}");
    for result in results {
        let text = source(result["source"]["file"].as_str().unwrap()).text;
        let page = console
            .post("what-if", &form(&[("csrf", &csrf), ("object", &text)]))
            .1;
        let (kind, name) = (&result["object"]["kind"], &result["object"]["name"]);
        let denied = format!(
            "Denied: {} {}<",
            kind.as_str().unwrap(),
            name.as_str().unwrap()
        );
        assert_eq!(
            page.contains(&denied),
            result["decision"] == "Deny",
            "{result}"
        );
        for violation in result["violations"].as_array().unwrap() {
            assert!(
                page.contains(&format!(
                    "</span> {}</span>",
                    violation["reason"].as_str().unwrap()
                )),
                "{result}"
            );
        }
    }
}
