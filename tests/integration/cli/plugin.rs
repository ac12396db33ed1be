//! Invocation as a kubectl plugin, shell completions and man pages.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::{Command, Stdio};

use super::help::subcommands;
use crate::support::command::{CommandOutput, TempDir};
use crate::support::shop::{assert_output, shop};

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
