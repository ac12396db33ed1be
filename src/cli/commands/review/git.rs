//! Reads the files of a revision by running `git`. Nothing is checked out or written.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

use anyhow::{Context as _, bail, ensure};

use crate::cli::inputs::files::decode;

/// Prefix of the file mode of a symlink.
const SYMLINK_MODE_PREFIX: &str = "120";

/// A file of a revision: its path relative to the working directory, and its content.
pub(crate) type SourceFile = (String, String);

/// Resolves a revision of the current repository to a commit.
///
/// # Errors
/// Fails if the revision, the repository or `git` does not exist.
pub(crate) fn resolve_commit(revision: &str) -> anyhow::Result<String> {
    // git would parse it as an option.
    ensure!(!revision.starts_with('-'), "{revision:?} is not a valid revision");
    let spec = format!("{revision}^{{commit}}");
    let output = run_git(&["rev-parse", "--verify", &spec]);
    let output = output.with_context(|| {
        format!(
            "{revision:?} is not a file, a directory or a known git revision, expected a \
             revision such as origin/main; in a shallow clone, fetch it first"
        )
    })?;
    Ok(output.trim().to_owned())
}

/// Reads the files of a commit that are under `roots` and whose path `filter` accepts. `roots` are
/// relative to the working directory, and default to all of it. Symlinks to files and directories
/// are followed.
///
/// # Errors
/// Fails if `git` cannot read one of the files.
pub(crate) fn read_files(
    commit: &str,
    roots: &[String],
    filter: impl Fn(&str) -> bool,
) -> anyhow::Result<Vec<SourceFile>> {
    let mut arguments = vec![commit, "--"];
    arguments.extend(roots.iter().map(|path| trim_slash(path)));
    let mut pending = ls_tree("", &arguments)?;
    let mut reader = CatFile::start()?;
    let mut contents = Vec::new();
    let mut visited = BTreeSet::new();
    while let Some(TreeEntry { path, is_link }) = pending.pop() {
        if !is_link && !filter(&path) {
            continue;
        }
        match reader.lookup(commit, &path)? {
            // Visit each directory once, because symlinks may form a cycle.
            GitObject::Directory(id) => {
                if visited.insert(id.clone()) {
                    pending.extend(ls_tree(&format!("{path}/"), &["--full-tree", &id])?);
                }
            }
            object if filter(&path) => {
                let text = object.into_text();
                let text =
                    text.with_context(|| format!("failed to read {path} at commit {commit}"))?;
                contents.push((path, text));
            }
            GitObject::File(_) | GitObject::Missing(_) => {}
        }
    }
    reader.finish()?;
    contents.sort();
    Ok(contents)
}

/// A file or symlink in a commit.
struct TreeEntry {
    path: String,
    is_link: bool,
}

/// Runs `git ls-tree` recursively, and prepends `prefix` to each path.
fn ls_tree(prefix: &str, arguments: &[&str]) -> anyhow::Result<Vec<TreeEntry>> {
    let output = run_git(&[&["ls-tree", "-r", "-z"][..], arguments].concat())?;
    let entries = output.split('\0').filter_map(|it| it.split_once('\t'));
    let entries = entries.map(|(mode, path)| TreeEntry {
        path: format!("{prefix}{path}"),
        is_link: mode.starts_with(SYMLINK_MODE_PREFIX),
    });
    Ok(entries.collect())
}

/// Whether a commit has a file or directory at `path`, which is relative to the working directory.
///
/// # Errors
/// Fails if `git` fails.
pub(crate) fn path_exists(commit: &str, path: &str) -> anyhow::Result<bool> {
    let arguments = ["ls-tree", "-z", "--name-only", commit, "--", trim_slash(path)];
    Ok(!run_git(&arguments)?.is_empty())
}

/// Removes a trailing slash, with which git would not match a symlink.
fn trim_slash(path: &str) -> &str {
    path.strip_suffix('/').unwrap_or(path)
}

/// Runs a git command and returns its standard output.
fn run_git(arguments: &[&str]) -> anyhow::Result<String> {
    let mut git = Command::new("git");
    let output = git.args(arguments).stdin(Stdio::null()).output();
    let output = output.context("failed to run git")?;
    if !output.status.success() {
        let stderr = String::from_utf8_lossy(&output.stderr);
        bail!("git failed: {:?}", stderr.trim());
    }
    String::from_utf8(output.stdout).context("git returned a path that is not valid UTF-8")
}

/// The object at a path of a commit, after following symlinks.
enum GitObject {
    File(Vec<u8>),
    /// A directory, with its tree ID.
    Directory(String),
    /// Not in the commit, such as the target of a symlink out of the repository. Holds the reason.
    Missing(String),
}

impl GitObject {
    fn into_text(self) -> anyhow::Result<String> {
        match self {
            Self::File(bytes) => Ok(decode(&bytes)),
            Self::Directory(_) => bail!("path is a directory, expected a file"),
            Self::Missing(reason) => bail!(reason),
        }
    }
}

/// A single `git cat-file --batch` process that serves all reads.
struct CatFile {
    git: Child,
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
}

impl CatFile {
    fn start() -> anyhow::Result<Self> {
        let mut git = Command::new("git")
            .args(["cat-file", "--batch", "--follow-symlinks"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .context("failed to run git")?;
        let stdin = git.stdin.take();
        let stdout = git.stdout.take();
        Ok(Self {
            git,
            stdin: stdin.context("failed to open stdin of git")?,
            stdout: BufReader::new(stdout.context("failed to open stdout of git")?),
        })
    }

    /// Looks up a path. The response starts with a header line that has the object ID, its type and
    /// the number of bytes that follow. For a missing path, there is only the header.
    fn lookup(&mut self, commit: &str, path: &str) -> anyhow::Result<GitObject> {
        if path.contains('\n') {
            return Ok(GitObject::Missing("file name contains a newline".to_owned()));
        }
        writeln!(self.stdin, "{commit}:./{path}")?;
        self.stdin.flush()?;
        let mut header = String::new();
        self.stdout.read_line(&mut header)?;
        ensure!(!header.is_empty(), "git exited unexpectedly");
        let fields: Vec<&str> = header.split_whitespace().collect();
        let size: Option<usize> = fields.last().and_then(|it| it.parse().ok());
        let mut bytes = Vec::new();
        if let Some(size) = size {
            // A newline follows the content.
            bytes.resize(size.saturating_add(1), 0);
            self.stdout.read_exact(&mut bytes)?;
            bytes.pop();
        }
        Ok(match fields.as_slice() {
            [_, "blob", _] => GitObject::File(bytes),
            [id, "tree", _] => GitObject::Directory((*id).to_owned()),
            _ => GitObject::Missing(format!("git returned {:?}, expected a file", header.trim())),
        })
    }

    fn finish(mut self) -> anyhow::Result<()> {
        drop(self.stdin);
        self.git.wait()?;
        Ok(())
    }
}
