//! The pages of the runbook, followed as whoever was woken follows them.

use std::path::Path;
use std::process::Command;

use crate::harness::{Bed, firebreak};

/// What a page asks for that is not to be had here, and what is said of it: pods that are played have no logs.
const ELSEWHERE: [(&str, &str); 2] = [
    ("get certificates", "doesn't have a resource type"),
    ("logs --selector", "no preferred addresses"),
];

/// Follows every page after a run, given as its namespace, its experiment and itself: each command under `Look` has to
/// succeed.
pub(crate) fn is_followed(bed: &Bed, (place, experiment, run): (&str, &str, &str)) {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let pages = root.join("docs/runbook").read_dir().expect("the runbook");
    let (mut count, mut wrong) = (0, Vec::new());
    for page in pages {
        let page = std::fs::read_to_string(page.expect("a page").path()).expect("a text");
        for command in commands(&page, "Look") {
            let command = command
                .replace("NAMESPACE", place)
                .replace("EXPERIMENT", experiment)
                .replace("RUN", run);
            count += 1;
            wrong.extend(tried(bed, &command));
        }
    }
    assert!(count > 30, "{count} commands");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The commands that stand below a heading of a page, a line each.
pub(crate) fn commands<'p>(page: &'p str, heading: &str) -> Vec<&'p str> {
    let below = |it: &'p str| it.strip_prefix(heading)?.strip_prefix('\n');
    let section = page.split("\n## ").find_map(below).unwrap_or_default();
    let blocks = section.split("```sh\n").skip(1);
    let blocks = blocks.filter_map(|it| it.split("```").next());
    let lines = blocks.flat_map(str::lines);
    let bare = lines.filter_map(|it| it.split(" #").next());
    bare.map(str::trim_end).collect()
}

/// What a command writes that is called as somebody at a terminal calls it; an error where it fails.
pub(crate) fn called(bed: &Bed, command: &str) -> Result<String, String> {
    let programs = [bed.control_plane().program("kubectl"), &firebreak()];
    let folders = programs.map(|it| it.parent().expect("a folder").display().to_string());
    let path = std::env::var("PATH").unwrap_or_default();
    let ended = Command::new("bash")
        .args(["-euc", command])
        .current_dir(env!("CARGO_MANIFEST_DIR"))
        .env("KUBECONFIG", bed.kubeconfig())
        .env("PATH", format!("{}:{path}", folders.join(":")))
        .output()
        .expect("bash");
    let told = [ended.stdout, ended.stderr].concat();
    let told = String::from_utf8_lossy(&told).into_owned();
    if ended.status.success() {
        Ok(told)
    } else {
        Err(format!("{command}: {}\n{told}", ended.status))
    }
}

/// What is wrong with a command.
fn tried(bed: &Bed, command: &str) -> Option<String> {
    let told = called(bed, command).err()?;
    let mut elsewhere = ELSEWHERE.iter();
    let elsewhere = elsewhere.any(|(asks, says)| command.contains(asks) && told.contains(says));
    (!elsewhere).then_some(told)
}
