//! The story that `firebreak demo` tells.

use crate::support::command::TempDir;

/// Lines of a terminal that is 120 columns wide.
const SCREEN: usize = 40;

#[test]
fn story_fits_on_two_screens_and_ends_with_the_next_command() {
    let output = TempDir::with(&[]).run(&["demo"]);
    assert_eq!((output.code, output.err.as_str()), (Some(0), ""), "{}", output.describe());
    let mut rest = output.out.as_str();
    for text in [
        "1. Chaos.",
        "PrimaryAtRisk",
        "kill-one is allowed",
        "2. Maintenance.",
        "Pod orders/orders-db-1 is denied",
        "3. Data.",
        "DeletionUnconfirmed",
        "Cluster orders/orders-db is allowed",
        "firebreak undelete orders/orders-db",
        " risks\n",
    ] {
        (_, rest) =
            rest.split_once(text).unwrap_or_else(|| panic!("no {text:?} in\n{}", output.out));
    }
    let height: usize = output.out.lines().map(|line| line.len().div_ceil(120).max(1)).sum();
    assert!(height <= 2 * SCREEN, "{height} lines:\n{}", output.out);
}

#[test]
fn help_and_story_name_the_same_four_guards() {
    for argument in ["-h", "--help", "demo"] {
        let text = TempDir::with(&[]).run(&[argument]).out;
        for phrase in ["taking down your databases", "four things", "maintenance", "updates"] {
            assert!(text.contains(phrase), "no {phrase:?} in\n{text}");
        }
    }
}

#[test]
fn last_commands_work_without_firebreak_in_the_path() {
    let dir = TempDir::with(&[]);
    let story = dir.run(&["demo"]).out;
    let (_, ending) = story.split_once("\nNext, ").unwrap();
    let commands: Vec<&str> = ending.lines().filter_map(|line| line.strip_prefix("    ")).collect();
    assert_eq!(commands.len(), 2, "{ending}");
    for command in commands {
        // One needs a cluster, and the other serves until it is interrupted.
        let script = format!("{command} --help");
        let output = dir.command("/bin/sh").args(["-c", &script]).env("PATH", "").output().unwrap();
        assert!(output.status.success(), "{script}: {output:?}");
    }
}
