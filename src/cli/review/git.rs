//! Reads the files of a revision by running `git`. Nothing is checked out or written.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use anyhow::{Context as _, anyhow, bail, ensure};

/// Prefix of the file mode of a symlink.
const LINK: &str = "120";

/// A file of a revision: its path relative to the working directory, and its content.
pub type Text = (String, String);

/// Resolves a revision of the current repository to a commit.
///
/// # Errors
/// Fails if the revision, the repository or `git` does not exist.
pub fn commit(revision: &str) -> anyhow::Result<String> {
    // git would parse it as an option.
    ensure!(
        !revision.starts_with('-'),
        "{revision:?} is not a valid revision"
    );
    let named = format!("{revision}^{{commit}}");
    let found = told(&["rev-parse", "--verify", &named]);
    let found = found.with_context(|| {
        format!(
            "{revision:?} is not a file, a directory or a known git revision, expected a \
             revision such as origin/main; in a shallow clone, fetch it first"
        )
    })?;
    Ok(found.trim().to_owned())
}

/// Reads the files of a commit that are under `roots` and whose path `filter` accepts. `roots` are
/// relative to the working directory, and default to all of it. Symlinks to files and directories
/// are followed.
///
/// # Errors
/// Fails if `git` cannot read one of the files.
pub fn files(
    commit: &str,
    below: &[String],
    wanted: impl Fn(&str) -> bool,
) -> anyhow::Result<Vec<Text>> {
    let mut arguments = vec![commit, "--"];
    arguments.extend(below.iter().map(|path| itself(path)));
    let mut waiting = listed("", &arguments)?;
    let (mut reader, mut found, mut seen) = (Reader::start()?, Vec::new(), BTreeSet::new());
    while let Some(Entry { path, is_link }) = waiting.pop() {
        if !is_link && !wanted(&path) {
            continue;
        }
        match reader.ask(commit, &path)? {
            // Visit each directory once, because symlinks may form a cycle.
            There::Folder(id) => {
                if seen.insert(id.clone()) {
                    waiting.extend(listed(&format!("{path}/"), &["--full-tree", &id])?);
                }
            }
            there if wanted(&path) => {
                let text = there.text();
                let text =
                    text.with_context(|| format!("failed to read {path} at commit {commit}"))?;
                found.push((path, text));
            }
            There::File(_) | There::Nothing(_) => {}
        }
    }
    reader.end()?;
    found.sort();
    Ok(found)
}

/// A file or symlink in a commit.
struct Entry {
    path: String,
    is_link: bool,
}

/// Runs `git ls-tree` recursively, and prepends `prefix` to each path.
fn listed(before: &str, arguments: &[&str]) -> anyhow::Result<Vec<Entry>> {
    let listed = told(&[&["ls-tree", "-r", "-z"][..], arguments].concat())?;
    let entries = listed.split('\0').filter_map(|it| it.split_once('\t'));
    let entries = entries.map(|(mode, path)| Entry {
        path: format!("{before}{path}"),
        is_link: mode.starts_with(LINK),
    });
    Ok(entries.collect())
}

/// Whether a commit has a file or directory at `path`, which is relative to the working directory.
///
/// # Errors
/// Fails if `git` fails.
pub fn has(commit: &str, path: &str) -> anyhow::Result<bool> {
    let arguments = ["ls-tree", "-z", "--name-only", commit, "--", itself(path)];
    Ok(!told(&arguments)?.is_empty())
}

/// Removes a trailing slash, with which git would not match a symlink.
fn itself(path: &str) -> &str {
    path.strip_suffix('/').unwrap_or(path)
}

/// Runs a git command and returns its standard output.
fn told(arguments: &[&str]) -> anyhow::Result<String> {
    let mut git = Command::new("git");
    let output = git.args(arguments).stdin(Stdio::null()).output();
    let output = output.context("failed to run git")?;
    if !output.status.success() {
        let said = String::from_utf8_lossy(&output.stderr);
        bail!("git failed: {:?}", said.trim());
    }
    String::from_utf8(output.stdout).context("git returned a path that is not valid UTF-8")
}

/// The object at a path of a commit, after following symlinks.
enum There {
    File(Vec<u8>),
    /// A directory, with its tree ID.
    Folder(String),
    /// Not in the commit, such as the target of a symlink out of the repository. Holds the reason.
    Nothing(String),
}

impl There {
    fn text(self) -> anyhow::Result<String> {
        match self {
            Self::File(bytes) => {
                String::from_utf8(bytes).map_err(|_| anyhow!("file is not valid UTF-8"))
            }
            Self::Folder(_) => bail!("path is a directory, expected a file"),
            Self::Nothing(why) => bail!(why),
        }
    }
}

/// A single `git cat-file --batch` process that serves all reads.
struct Reader {
    git: Child,
    asks: ChildStdin,
    answers: BufReader<ChildStdout>,
}

impl Reader {
    fn start() -> anyhow::Result<Self> {
        let mut git = Command::new("git")
            .args(["cat-file", "--batch", "--follow-symlinks"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("failed to run git")?;
        let (asks, answers) = (git.stdin.take(), git.stdout.take());
        Ok(Self {
            git,
            asks: asks.context("failed to open stdin of git")?,
            answers: BufReader::new(answers.context("failed to open stdout of git")?),
        })
    }

    /// Looks up a path. The response starts with a header line that has the object ID, its type and
    /// the number of bytes that follow. For a missing path, there is only the header.
    fn ask(&mut self, commit: &str, path: &str) -> anyhow::Result<There> {
        if path.contains('\n') {
            return Ok(There::Nothing("file name contains a newline".to_owned()));
        }
        writeln!(self.asks, "{commit}:./{path}")?;
        self.asks.flush()?;
        let mut head = String::new();
        self.answers.read_line(&mut head)?;
        ensure!(!head.is_empty(), "git exited unexpectedly");
        let words: Vec<&str> = head.split_whitespace().collect();
        let size: Option<usize> = words.last().and_then(|it| it.parse().ok());
        let mut bytes = Vec::new();
        if let Some(size) = size {
            // A newline follows the content.
            bytes.resize(size.saturating_add(1), 0);
            self.answers.read_exact(&mut bytes)?;
            bytes.pop();
        }
        Ok(match words.as_slice() {
            [_, "blob", _] => There::File(bytes),
            [id, "tree", _] => There::Folder((*id).to_owned()),
            _ => There::Nothing(format!("git returned {:?}, expected a file", head.trim())),
        })
    }

    fn end(mut self) -> anyhow::Result<()> {
        drop(self.asks);
        self.git.wait()?;
        Ok(())
    }
}
