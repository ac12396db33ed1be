//! Invocation as a kubectl plugin, shell completions and man pages.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::{Command, Stdio};

use crate::support::command::{Ended, Folder, program};
use crate::support::shop::{assert_ends, shop};

/// Returns the subcommands in the top-level help, which lists them under several headings between
/// the usage line and the options.
fn commands() -> Vec<String> {
    let help = Ended::from(program(&["--help"]).output().unwrap()).out;
    let (_, rest) = help.split_once("\nUsage: ").expect("help has a usage line");
    let (listed, _) = rest.split_once("\nOptions:\n").expect("help lists options");
    let lines = listed.lines().filter_map(|it| it.strip_prefix("  "));
    let names = lines.filter(|it| !it.starts_with(' '));
    let names = names.filter_map(|it| it.split_whitespace().next());
    names.map(str::to_owned).collect()
}

#[test]
fn as_a_plugin_of_kubectl_it_is_called_so_and_does_the_same() {
    let shop = shop();
    let plugin = shop.path().join("kubectl-firebreak");
    symlink(env!("CARGO_BIN_EXE_firebreak"), &plugin).unwrap();
    let run = |arguments: &[&str]| {
        let mut command = Command::new(&plugin);
        let command = command.current_dir(shop.path()).args(arguments);
        Ended::from(command.stdin(Stdio::null()).output().unwrap())
    };
    assert_ends(
        &run(&["--help"]),
        0,
        &["Usage: kubectl firebreak <COMMAND>"],
    );
    let usage = "Usage: kubectl firebreak check [OPTIONS] <PATHS>...";
    assert_ends(&run(&["check", "--help"]), 0, &[usage]);
    assert_ends(&run(&["check"]), 2, &["Usage: kubectl firebreak check"]);
    let arguments = ["check", "half.yaml", "--world", "world"];
    let (own, plugin) = (shop.run(&arguments), run(&arguments));
    assert_eq!((own.code, own.out), (plugin.code, plugin.out));
    assert_ends(&shop.run(&["--help"]), 0, &["Usage: firebreak <COMMAND>"]);
}

#[test]
fn every_shell_gets_a_script_that_knows_each_command() {
    let folder = Folder::with(&[]);
    for shell in ["bash", "elvish", "fish", "powershell", "zsh"] {
        let script = folder.run(&["completions", shell]);
        assert_eq!((script.code, script.err.as_str()), (Some(0), ""), "{shell}");
        for command in commands() {
            assert!(script.out.contains(&command), "{shell}: {command}");
        }
        folder.add(shell, &script.out);
        let parsed = folder.other(shell).args(["-n", shell]).output();
        match parsed {
            Ok(parsed) if ["bash", "fish", "zsh"].contains(&shell) => {
                assert!(parsed.status.success(), "{shell}: {parsed:?}");
            }
            Ok(_) | Err(_) => println!("skipped: {shell} is not here, or cannot parse alone"),
        }
    }
    assert_ends(
        &folder.run(&["completions", "cmd"]),
        2,
        &["possible values: bash"],
    );
}

#[test]
fn there_is_a_manual_page_for_each_command() {
    let folder = Folder::with(&[]);
    let ended = folder.run(&["man", "man/man1"]);
    assert_eq!((ended.code, ended.told().as_str()), (Some(0), "Some(0)\n"));
    let page = |name: &str| {
        let path = folder.path().join("man/man1").join(name);
        fs::read_to_string(&path).unwrap_or_else(|error| panic!("{name}: {error}"))
    };
    let whole = page("firebreak.1");
    let commands = commands();
    assert!(commands.len() > 15, "{commands:?}");
    for command in commands {
        let name = format!("firebreak\\-{}", command.replace('-', "\\-"));
        assert!(whole.contains(&name), "{command} not found in\n{whole}");
        assert!(
            page(&format!("firebreak-{command}.1")).contains(".SH SYNOPSIS"),
            "{command}"
        );
    }
    let refused = folder.run(&["man", "/dev/null/man"]);
    assert_ends(&refused, 2, &["firebreak: /dev/null/man: "]);
}
