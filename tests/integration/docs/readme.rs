//! Runs the commands in the README and in similar pages, and compares their output with what the
//! page shows.
//!
//! A `sh` block contains commands, and a `text` block directly after it contains the output of the
//! last one. In a `console` block, commands start with `$ ` and are followed by their output. A
//! line `...` in the output matches any number of lines. Commands that need a cluster are not run,
//! but the files that they name must exist.

use std::process::{Command, Stdio};

use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};

use crate::support::source::{root, source};

/// A documented command and the output shown for it.
#[derive(Debug, PartialEq)]
struct Example {
    command: String,
    output: Option<String>,
}

#[test]
fn readme_commands_match_their_output() {
    check_page("README.md");
}

#[test]
fn policy_page_commands_match_their_output() {
    check_page("docs/concepts.md");
    check_page("docs/guides/policies.md");
    check_page("docs/guides/ci.md");
    check_page("docs/guides/gitops.md");
    check_page("docs/reference/policies.md");
    check_page("docs/guides/migration.md");
}

#[test]
fn backup_rule_and_experiment_page_commands_match_their_output() {
    check_page("docs/guides/backups.md");
    check_page("docs/guides/restore-drills.md");
    check_page("docs/guides/drains.md");
    check_page("docs/reference/databases.md");
    check_page("docs/guides/risks.md");
    check_page("docs/guides/profiles.md");
    check_page("docs/reference/cel-rules.md");
    check_page("docs/guides/experiments.md");
}

#[test]
fn quick_start_commands_match_their_output() {
    check_page("docs/quick-start.md");
}

#[test]
fn testing_page_counts_of_recorded_cases_are_correct() {
    let page = source("docs/development/testing.md").text;
    for recorded in ["chaos-mesh-selection", "cron", "litmus-selection"] {
        let cases = source(&format!("tests/data/{recorded}/cases.jsonl")).text;
        let count = cases.lines().count();
        let formatted = if count < 1000 {
            count.to_string()
        } else {
            format!("{},{:03}", count / 1000, count % 1000)
        };
        let is_mentioned = page.contains(&format!("with {formatted} "));
        assert!(is_mentioned, "{recorded}: {formatted}");
    }
}

/// Runs every command of a page.
fn check_page(page: &str) {
    let examples = examples(&source(page).text);
    assert!(!examples.is_empty(), "page has no commands");
    let errors: Vec<String> = examples.iter().filter_map(|e| check(e).err()).collect();
    assert!(errors.is_empty(), "\n{}", errors.join("\n\n"));
}

#[test]
fn commands_and_outputs_are_found_in_blocks() {
    let text = "```sh\n# why\na \\\n  b\nc  # why\n```\n\n```text\nout\n```\n\n\
                ```console\n$ d\nx\n\ny\n$ e\n```\n\nprose\n\n```text\nnot output\n```\n";
    let found = examples(text);
    let example = |command: &str, output: Option<&str>| Example {
        command: command.to_owned(),
        output: output.map(str::to_owned),
    };
    let expected = [
        example("a b", None),
        example("c", Some("out\n")),
        example("d", Some("x\n\ny\n")),
        example("e", None),
    ];
    assert_eq!(found, expected);
}

#[test]
fn output_matches_only_if_every_shown_line_is_printed() {
    assert!(matches("a\n...\nd\n", "a\nb\nc\nd\n"));
    assert!(matches("...\nd\n", "d"));
    assert!(matches("a\nb\n...", "a\nb\n"));
    assert!(!matches("a\n...\nd\n", "a\nd\ne\n"));
    assert!(!matches("a\n", "a\nb\n"));
    assert!(!matches("a\n...\na\n", "a\n"));
}

#[test]
fn uncheckable_command_is_an_error() {
    let check = |command: &str| check(&Example { command: command.to_owned(), output: None });
    assert!(check("curl https://example.org").is_err());
    assert!(check("make no-such-target").is_err());
    assert!(check("export A=b && make no-such-target").is_err());
    assert!(check("kubectl apply -f no/such/file.yaml").is_err());
    assert_eq!(check("make test"), Ok(()));
    assert_eq!(check("kubectl apply -f Cargo.toml"), Ok(()));
}

/// Returns the commands of a page, in order.
fn examples(markdown: &str) -> Vec<Example> {
    let mut found: Vec<Example> = Vec::new();
    let mut after_commands = false;
    for block in blocks(markdown) {
        match block.language.as_str() {
            "sh" => found.extend(commands(&block.text)),
            "console" => found.extend(console(&block.text)),
            "text" if after_commands && block.is_adjacent => {
                found.last_mut().expect("output block follows a command").output = Some(block.text);
            }
            _ => {}
        }
        after_commands = ["sh", "console"].contains(&block.language.as_str());
    }
    found
}

/// A fenced code block.
struct Block {
    language: String,
    text: String,
    /// Whether this block directly follows another fenced block.
    is_adjacent: bool,
}

fn blocks(markdown: &str) -> Vec<Block> {
    let mut found = Vec::new();
    let mut open = None;
    let mut follows = false;
    for event in Parser::new(markdown) {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) = event {
            open = Some(Block {
                language: language.to_string(),
                text: String::new(),
                is_adjacent: follows,
            });
        } else if event == Event::End(TagEnd::CodeBlock) {
            found.extend(open.take());
            follows = true;
        } else if let (Some(block), Event::Text(part)) = (&mut open, event) {
            block.text.push_str(&part);
        } else {
            follows = false;
        }
    }
    found
}

/// Returns the commands of a `sh` block, one per line. Joins lines that end with a backslash, and
/// strips comments.
fn commands(text: &str) -> Vec<Example> {
    let joined = text.replace("\\\n", " ");
    let lines = joined.lines().filter_map(|line| line.split(" #").next());
    let lines = lines.map(str::trim);
    lines
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
        .map(|line| Example {
            command: line.split_whitespace().collect::<Vec<_>>().join(" "),
            output: None,
        })
        .collect()
}

/// Returns the commands of a `console` block with their output.
fn console(text: &str) -> Vec<Example> {
    let mut found: Vec<Example> = Vec::new();
    for line in text.lines() {
        if let Some(command) = line.strip_prefix("$ ") {
            found.extend(commands(command));
        } else if let Some(example) = found.last_mut() {
            let output = example.output.get_or_insert_default();
            output.push_str(line);
            output.push('\n');
        }
    }
    found
}

/// Runs a firebreak command. For other commands, checks that the targets and files they name exist.
fn check(example: &Example) -> Result<(), String> {
    let command = example.command.as_str();
    if let Some((first, rest)) = command.split_once(" && ") {
        check(&Example { command: first.to_owned(), output: None })?;
        return check(&Example { command: rest.to_owned(), output: example.output.clone() });
    }
    let first = command.split(" | ").next().unwrap_or(command);
    let arguments = ["cargo run --release -- ", "cargo run -- ", "firebreak"]
        .iter()
        .find_map(|program| first.strip_prefix(program));
    if let Some(arguments) = arguments {
        let shown = example.output.as_deref().filter(|_| first == command);
        return run(command, arguments, shown);
    }
    let words: Vec<&str> = command.split_whitespace().collect();
    match words.as_slice() {
        ["make", targets @ ..] => targets.iter().try_for_each(|target| check_make_target(target)),
        ["kubectl" | "helm", arguments @ ..] => arguments
            .iter()
            .filter(|word| !word.starts_with("service/"))
            .try_for_each(|word| check_file_exists(word)),
        ["export" | "install" | "sed" | "skopeo", ..]
        | ["git", "clone", ..]
        | ["cd", _]
        | ["cargo", "install", "--path", "."] => Ok(()),
        _ => Err(format!("`{command}`: this test cannot check this command")),
    }
}

/// Subcommands that need a cluster. Their arguments are only parsed.
const CLUSTER_COMMANDS: [&str; 6] = ["doctor", "rehearse", "restore", "run", "status", "undelete"];

fn run(command: &str, arguments: &str, shown: Option<&str>) -> Result<(), String> {
    let arguments = arguments.split(" > ").next().unwrap_or_default().trim();
    let mut words = words(arguments);
    // The console serves until it is interrupted, and the other commands read a cluster or the user's repository.
    let live = words
        .iter()
        .any(|word| ["--ui", "--context", "--volumes", "origin/main"].contains(&word.as_str()))
        || ["init", "risks", "risks ."].contains(&arguments)
        || arguments.starts_with("risks . ")
        || words.first().is_some_and(|it| CLUSTER_COMMANDS.contains(&it.as_str()));
    let shown = shown.filter(|_| !live);
    words.extend(live.then(|| "--help".to_owned()));
    let output = Command::new(env!("CARGO_BIN_EXE_firebreak"))
        .args(words)
        .current_dir(root())
        .env("NO_COLOR", "1")
        .stdin(Stdio::null())
        .output()
        .map_err(|e| format!("`{command}`: {e}"))?;
    let printed = [output.stdout, output.stderr].concat();
    let printed = String::from_utf8_lossy(&printed);
    match (output.status.code(), shown) {
        (Some(0..=2), Some(shown)) if matches(shown, &printed) => Ok(()),
        (Some(0), None) => Ok(()),
        (code, _) => Err(format!("`{command}` exited with {code:?} and printed\n{printed}")),
    }
}

/// Splits a command line into arguments at spaces outside quotes.
pub(crate) fn words(line: &str) -> Vec<String> {
    let mut words = vec![String::new()];
    let mut quote = None;
    for c in line.chars() {
        match c {
            '\'' | '"' if quote.is_none() => quote = Some(c),
            _ if quote == Some(c) => quote = None,
            ' ' if quote.is_none() => words.push(String::new()),
            _ => words.last_mut().expect("list is never empty").push(c),
        }
    }
    words.retain(|word| !word.is_empty());
    words
}

fn check_make_target(target: &str) -> Result<(), String> {
    let rule = format!("{target}:");
    let makefile = source("Makefile").text + &source("tests/benches/targets.mk").text;
    let found = target.contains('=') || makefile.lines().any(|line| line.starts_with(&rule));
    found.then_some(()).ok_or_else(|| format!("`make {target}`: the Makefile has no such target"))
}

/// Checks that an argument that looks like a path in the repository exists.
fn check_file_exists(word: &str) -> Result<(), String> {
    let not_a_repo_path = word.contains("://") || word.contains('=');
    // A file without a directory is one that an earlier command has written.
    let not_a_repo_path = not_a_repo_path || !word.contains('/');
    if not_a_repo_path || root().join(word).exists() {
        return Ok(());
    }
    Err(format!("`{word}` does not exist"))
}

/// Whether `printed` matches `shown`, in which a line `...` matches zero or more lines.
fn matches(shown: &str, printed: &str) -> bool {
    let mut rest: Vec<&str> = printed.trim_end().lines().map(str::trim_end).collect();
    let shown: Vec<&str> = shown.trim_end().lines().map(str::trim_end).collect();
    let mut parts: Vec<&[&str]> = shown.split(|line| *line == "...").collect();
    let last = parts.pop().unwrap_or_default();
    if parts.is_empty() {
        return rest == last;
    }
    for (at, part) in parts.iter().enumerate() {
        let starts = 0..=rest.len().saturating_sub(part.len());
        let mut starts = starts.take(if at == 0 { 1 } else { usize::MAX });
        let Some(start) = starts.find(|start| rest[*start..].starts_with(part)) else {
            return false;
        };
        rest.drain(..start + part.len());
    }
    rest.ends_with(last)
}
