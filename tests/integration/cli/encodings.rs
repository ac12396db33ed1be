//! Every command reads a user's file in the same encodings, as kubectl does, and damages
//! none that it rewrites.

use std::fs::{self, File};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half};

const COMMENT: &str = "# café\n";

/// A policy test whose expectation is out of date.
const POLICY_TEST: &str = "tests:
- name: half
  policies: [policy.yaml]
  world: [ledger.yaml]
  object: half.yaml
  expect:
    decision: Allow
";

type Encode = fn(&str) -> Vec<u8>;

/// UTF-8 and both byte orders of UTF-16, each with its byte order mark.
const MARKED_ENCODINGS: [Encode; 3] = [
    |text| format!("\u{feff}{text}").into_bytes(),
    |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
    |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
];

fn latin_1(text: &str) -> Vec<u8> {
    text.chars().map(|letter| u8::try_from(letter).unwrap()).collect()
}

/// `init` extends the project file only if it writes a draft, which it does in a repository without policies.
fn remove_policy(dir: &TempDir) {
    fs::remove_file(dir.path().join("policy.yaml")).unwrap();
}

/// Creates a repository with one commit, in which each file starts with [`COMMENT`].
fn repository(encode: Encode) -> TempDir {
    let dir = TempDir::with(&[]);
    for (name, text) in [
        (".firebreak.yaml", "exclude: [settings.yaml, tests.yaml]\n"),
        ("policy.yaml", POLICY),
        ("ledger.yaml", LEDGER),
        ("half.yaml", &kill_half()),
        ("tests.yaml", POLICY_TEST),
        ("settings.yaml", "log: {level: debug}\n"),
    ] {
        fs::write(dir.path().join(name), encode(&format!("{COMMENT}{text}"))).unwrap();
    }

    commit(&dir);
    dir
}

fn commit(dir: &TempDir) {
    let identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
    for arguments in [&["init"][..], &["add", "."], &["commit", "--no-gpg-sign", "-m", "files"]] {
        let output = dir.command("git").args(identity).args(arguments).output().unwrap();
        assert_output(&output.into(), 0, &[]);
    }
}

fn save_as_latin_1(dir: &TempDir, name: &str) {
    let path = dir.path().join(name);
    fs::write(&path, latin_1(&fs::read_to_string(&path).unwrap())).unwrap();
}

/// Runs a command line, with `half.yaml` on standard input.
fn run(dir: &TempDir, line: &str) -> CommandOutput {
    let arguments: Vec<&str> = line.split(' ').collect();
    let input = File::open(dir.path().join("half.yaml")).unwrap();
    firebreak_command(&arguments).current_dir(dir.path()).stdin(input).output().unwrap().into()
}

#[test]
fn commands_print_the_same_for_every_encoding() {
    let plain = repository(|text| text.into());
    let encoded: Vec<TempDir> =
        MARKED_ENCODINGS.into_iter().chain([latin_1 as Encode]).map(repository).collect();

    for (line, code, expected) in [
        ("check", 1, "kill-half is denied"),
        ("check - --policy policy.yaml --world ledger.yaml", 1, "kill-half is denied"),
        ("review half.yaml ledger.yaml --from HEAD", 0, "1 unchanged"),
        ("test tests.yaml", 1, "1 run: 0 passed, 1 failed"),
        ("serve --config settings.yaml --print-config", 0, "debug"),
    ] {
        let reference = run(&plain, line);
        assert_output(&reference, code, &[expected]);

        for dir in &encoded {
            assert_eq!(run(dir, line).describe(), reference.describe(), "{line}");
        }
    }
}

#[test]
fn file_with_invalid_bytes_is_not_rewritten() {
    for (name, line) in [(".firebreak.yaml", "init"), ("tests.yaml", "test tests.yaml --update")] {
        let dir = repository(|text| text.into());
        save_as_latin_1(&dir, name);
        if line == "init" {
            remove_policy(&dir);
        }
        commit(&dir);
        let before = fs::read(dir.path().join(name)).unwrap();

        assert_output(&run(&dir, line), 2, &[name, "line 1 is not valid UTF-8"]);
        assert_eq!(fs::read(dir.path().join(name)).unwrap(), before, "{line}");
    }
}

#[test]
fn policy_with_invalid_bytes_is_still_found() {
    let dir = repository(|text| text.into());
    save_as_latin_1(&dir, "policy.yaml");

    assert_output(&run(&dir, "init"), 0, &["the repository has policies, as in policy.yaml"]);
}

#[test]
fn rewritten_files_keep_their_text_as_utf_8() {
    for encode in MARKED_ENCODINGS {
        let dir = repository(encode);
        let text_of = |name: &str| fs::read_to_string(dir.path().join(name)).unwrap();

        assert_output(&run(&dir, "test tests.yaml --update"), 0, &["rewritten"]);
        assert!(text_of("tests.yaml").starts_with(&format!("{COMMENT}tests:\n")));
        assert_output(&run(&dir, "test tests.yaml"), 0, &["1 run: 1 passed"]);

        remove_policy(&dir);
        assert_output(&run(&dir, "init"), 0, &[]);
        let expected = format!(
            "{COMMENT}exclude: [settings.yaml, tests.yaml]\npolicies: [firebreak/policies.yaml]\n"
        );
        assert_eq!(text_of(".firebreak.yaml"), expected);
    }
}
