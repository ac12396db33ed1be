//! Invocation as a kubectl plugin, shell completions and man pages.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::{Command, Stdio};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::{assert_output, shop};

/// Returns the subcommands in the top-level help, which lists them under several headings between
/// the usage line and the options.
fn subcommands() -> Vec<String> {
    let help = CommandOutput::from(firebreak_command(&["--help"]).output().unwrap()).out;
    let (_, rest) = help.split_once("\nUsage: ").expect("help has a usage line");
    let (listed, _) = rest.split_once("\nOptions:\n").expect("help lists options");
    let lines = listed.lines().filter_map(|it| it.strip_prefix("  "));
    let names = lines.filter(|it| !it.starts_with(' '));
    let names = names.filter_map(|it| it.split_whitespace().next());
    names.map(str::to_owned).collect()
}

#[test]
fn kubectl_plugin_shows_its_name_and_behaves_the_same() {
    let shop = shop();
    let plugin = shop.path().join("kubectl-firebreak");
    symlink(env!("CARGO_BIN_EXE_firebreak"), &plugin).unwrap();
    let run = |arguments: &[&str]| {
        let mut command = Command::new(&plugin);
        let command = command.current_dir(shop.path()).args(arguments);
        CommandOutput::from(command.stdin(Stdio::null()).output().unwrap())
    };
    assert_output(&run(&["--help"]), 0, &["Usage: kubectl firebreak <COMMAND>"]);
    let usage = "Usage: kubectl firebreak check [OPTIONS] [PATHS]...";
    assert_output(&run(&["check", "--help"]), 0, &[usage]);
    assert_output(&run(&["plan", "--bogus"]), 2, &["Usage: kubectl firebreak plan"]);
    let arguments = ["check", "half.yaml", "--world", "world"];
    let standalone = shop.run(&arguments);
    let plugin = run(&arguments);
    assert_eq!((standalone.code, standalone.out), (plugin.code, plugin.out));
    assert_output(&shop.run(&["--help"]), 0, &["Usage: firebreak <COMMAND>"]);
}

#[test]
fn help_starts_with_the_everyday_commands() {
    let everyday = "check plan risks databases backups restore undelete status run stop resume report ui doctor";
    assert_eq!(subcommands()[..14].join(" "), everyday);
}

#[test]
fn rarely_needed_commands_are_only_in_the_long_help() {
    let short = TempDir::with(&[]).run(&["-h"]).out;
    let rare = ["dr", "replay", "hash-names", "crds", "manifests", "man", "kinds"];
    let all = subcommands();
    assert!(rare.iter().all(|name| all.iter().any(|listed| listed == name)), "{all:?}");
    for name in all {
        let is_listed = short.contains(&format!("\n  {name} "));
        assert_eq!(is_listed, !rare.contains(&name.as_str()), "{name}: {short}");
    }
}

#[test]
fn completions_cover_every_subcommand_in_every_shell() {
    let dir = TempDir::with(&[]);
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = dir.run(&["completions", shell]);
        assert_eq!((script.code, script.err.as_str()), (Some(0), ""), "{shell}");
        for command in subcommands() {
            assert!(script.out.contains(&command), "{shell}: {command}");
        }
    }
    assert_output(&dir.run(&["completions", "cmd"]), 2, &["possible values: bash"]);
}

#[test]
fn bash_completions_have_valid_syntax() {
    let dir = TempDir::with(&[]);
    let script = dir.run(&["completions", "bash"]);
    assert_output(&script, 0, &["complete "]);
    dir.add("completions", &script.out);
    let parsed = dir.command("bash").args(["-n", "completions"]).output();
    assert_output(&parsed.unwrap().into(), 0, &[]);
}

#[test]
fn every_subcommand_has_a_man_page() {
    let dir = TempDir::with(&[]);
    let ended = dir.run(&["man", "man/man1"]);
    assert_eq!((ended.code, ended.describe().as_str()), (Some(0), "Some(0)\n"));
    let page = |name: &str| {
        let path = dir.path().join("man/man1").join(name);
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let main_page = page("firebreak.1");
    let commands = subcommands();
    assert!(commands.len() > 15, "{commands:?}");
    for command in commands {
        let name = format!("firebreak\\-{}", command.replace('-', "\\-"));
        assert!(main_page.contains(&name), "{command} not found in\n{main_page}");
        assert!(page(&format!("firebreak-{command}.1")).contains(".SH SYNOPSIS"), "{command}");
    }
    let failed = dir.run(&["man", "/dev/null/man"]);
    assert_output(&failed, 2, &["firebreak: /dev/null/man: "]);
}
