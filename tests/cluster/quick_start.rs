//! Runs the commands of the introductory pages as written: the quick start, the health check, and
//! the check that an installation denies chaos.

use std::fs;

use crate::harness::replicas::Settings;
use crate::harness::{Bed, patiently, until};
use crate::support::guarded::Guarded;
use crate::support::installation::path;
use crate::support::runbook::{called, commands};

/// Sections to run, in order: the page, and the heading above the commands.
const FOLLOWED: [(&str, &str); 5] = [
    ("quick-start", "Something is denied"),
    ("quick-start", "Something is tried"),
    ("migration", "Chaos Mesh: namespaces that agree to chaos"),
    ("operations", "Is it well?"),
    ("install", "Verify"),
];

/// Command that waits for firebreak's pods. It is skipped, because firebreak does not run in a pod
/// here.
const OWN_PODS: &str = "rollout status deployment/firebreak";

/// Manifest that must be denied wherever a page applies it.
const DENIED: &str = "cut-off.yaml";

/// Command that starts another run. At most `MAX_RUNS` runs are checked.
const ONCE_MORE: &str = "kubectl create --filename docs/quick-start/run.yaml";
const RUNS: usize = 3;

/// Deletes the objects that the pages create, on drop.
struct Begun<'a>(&'a Bed);

impl Drop for Begun<'_> {
    fn drop(&mut self) {
        let policies = path("policies/default.yaml");
        let made: [&[&str]; 3] = [
            &["namespace", "shop", "--timeout=5m"],
            &["clusterrolebinding", "firebreak-injections"],
            &["--filename", &policies],
        ];
        for made in made {
            let delete = [&["delete", "--ignore-not-found"], made].concat();
            drop(self.0.kubectl(&delete).run());
        }
    }
}

pub(crate) fn the_pages_for_who_begins_do_what_they_say(bed: &Bed) {
    let guarded = Guarded::start(bed, 1, &Settings::default());
    let _begun = Begun(bed);
    guarded.judges();
    let mut followed = 0;
    for (name, heading) in FOLLOWED {
        let page =
            fs::read_to_string(path(&format!("docs/{name}.md"))).expect("the page is readable");
        let commands = commands(&page, heading);
        assert!(!commands.is_empty(), "{name}: no commands under {heading}");
        for command in commands.into_iter().filter(|it| !it.contains(OWN_PODS)) {
            follow(bed, &page, command);
            followed += 1;
        }
    }
    assert!(followed > 15, "only {followed} commands");
}

fn follow(bed: &Bed, page: &str, command: &str) {
    if let Some(look) = command.strip_suffix(" --watch") {
        passes(bed, page, look);
    } else if command.contains(DENIED) {
        is_denied(bed, command);
    } else {
        let ended = patiently(|| called(bed, command));
        ended.unwrap_or_else(|told| panic!("{told}"));
    }
}

/// Asserts that a command is denied. The webhook sees a new policy after a short delay, so this
/// first waits for a dry run to be denied.
fn is_denied(bed: &Bed, command: &str) {
    let denied = |command: &str| match called(bed, command) {
        Err(told) if told.contains("MinHealthyBreached") => Ok(()),
        Err(told) | Ok(told) => Err(told),
    };
    let dry = format!("{command} --dry-run=server");
    until("the dry run is denied", || denied(&dry));
    denied(command).unwrap_or_else(|told| panic!("expected a denial: {told}"));
}

/// Waits until a run has passed, and checks that the table has the columns that the page shows. If
/// the machine stalls, a run ends without evidence, so another is started.
fn passes(bed: &Bed, page: &str, look: &str) {
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let head = |table: &str| words(table.lines().next().unwrap_or_default());
    let (_, shown) = page
        .split_once("```text\n")
        .expect("the page shows a table of runs");
    for _ in 0..RUNS {
        let table = until("all runs are closed", || {
            let table = called(bed, look)?;
            let over = table.lines().skip(1).all(|row| row.contains(" Closed "));
            if over { Ok(table) } else { Err(table) }
        });
        assert_eq!(head(&table), head(shown));
        if words(&table).contains(" Closed Passed Recovered ") {
            return;
        }
        println!("{table}");
        called(bed, ONCE_MORE).unwrap_or_else(|told| panic!("{told}"));
    }
    panic!("none of {RUNS} runs passed");
}
