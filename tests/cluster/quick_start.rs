//! The pages by which somebody begins, followed as they stand: the quick start, whether the guard is well, and whether
//! an installation denies.

use std::fs;

use crate::harness::replicas::Settings;
use crate::harness::{Bed, patiently, until};
use crate::support::guarded::Guarded;
use crate::support::installation::path;
use crate::support::runbook::{called, commands};

/// What is followed, in this order: pages, and the headings above the commands.
const FOLLOWED: [(&str, &str); 5] = [
    ("quick-start", "Something is denied"),
    ("quick-start", "Something is tried"),
    ("migration", "Chaos Mesh: namespaces that agree to chaos"),
    ("operations", "Is it well?"),
    ("install", "Verify"),
];

/// What waits for pods of the program, which is no pod here.
const OWN_PODS: &str = "rollout status deployment/firebreak";

/// The file that is denied wherever a page has it applied.
const DENIED: &str = "cut-off.yaml";

/// What asks for one more run, and how many may be asked for.
const ONCE_MORE: &str = "kubectl create --filename docs/quick-start/run.yaml";
const RUNS: usize = 3;

/// Removes what the pages have somebody make.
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
        let page = fs::read_to_string(path(&format!("docs/{name}.md"))).expect("a page");
        let commands = commands(&page, heading);
        assert!(!commands.is_empty(), "{name}: nothing below {heading}");
        for command in commands.into_iter().filter(|it| !it.contains(OWN_PODS)) {
            follow(bed, &page, command);
            followed += 1;
        }
    }
    assert!(followed > 15, "{followed} commands");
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

/// The guard learns of a policy a moment after that is stored, so a dry run says when it has.
fn is_denied(bed: &Bed, command: &str) {
    let denied = |command: &str| match called(bed, command) {
        Err(told) if told.contains("MinHealthyBreached") => Ok(()),
        Err(told) | Ok(told) => Err(told),
    };
    let dry = format!("{command} --dry-run=server");
    until("it would be denied", || denied(&dry));
    denied(command).unwrap_or_else(|told| panic!("it is not denied: {told}"));
}

/// Waits until a run has passed, which is shown as the page shows it. On a machine that stands still meanwhile a run
/// has no evidence, and another is made.
fn passes(bed: &Bed, page: &str, look: &str) {
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    let head = |table: &str| words(table.lines().next().unwrap_or_default());
    let (_, shown) = page.split_once("```text\n").expect("a table of runs");
    for _ in 0..RUNS {
        let table = until("each run is over", || {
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
    panic!("of {RUNS} runs none has passed");
}
