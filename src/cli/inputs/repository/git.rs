//! Runs Git, to find a commit and to write its files into a temporary directory.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context as _, ensure};

use super::dependencies;
use crate::cli::inputs::files::read_file;

fn run(command: &mut Command) -> anyhow::Result<String> {
    let output = command.stdin(Stdio::null()).output().context("failed to run git")?;
    ensure!(
        output.status.success(),
        "git failed: {:?}",
        String::from_utf8_lossy(&output.stderr).trim()
    );
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs Git in the working directory, and returns what it prints.
pub(crate) fn output_of(arguments: &[&str]) -> anyhow::Result<String> {
    Ok(run(Command::new("git").args(arguments))?.trim_end_matches('\n').to_owned())
}

/// Resolves a revision of the current repository to a commit.
pub(crate) fn resolve_commit(revision: &str) -> anyhow::Result<String> {
    output_of(&["rev-parse", "--verify", "--end-of-options", &format!("{revision}^{{commit}}")])
}

/// Returns the commit at which the working tree left `commit`, so that a branch is not blamed for what its base
/// has gained since. A shallow clone may not have that commit, and is then compared with `commit` itself.
pub(crate) fn merge_base(commit: &str) -> String {
    // During a merge, the working tree already has the changes of MERGE_HEAD.
    output_of(&["merge-base", commit, "HEAD", "MERGE_HEAD"])
        .or_else(|_| output_of(&["merge-base", commit, "HEAD"]))
        .unwrap_or_else(|_| commit.to_owned())
}

/// Returns the files of the working tree at `root` that were added, edited or removed since a commit.
pub(super) fn changed_since(commit: &str, root: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let list = |arguments: &[&str]| {
        run(Command::new("git")
            .current_dir(root)
            .args(["-c", "core.fsmonitor=false"])
            .args(arguments))
    };
    let tracked =
        list(&["diff", "--no-ext-diff", "--no-renames", "--name-only", "-z", commit, "--"])?;
    let untracked = list(&["ls-files", "--others", "--exclude-standard", "-z"])?;

    let names = tracked.split_terminator('\0').chain(untracked.split_terminator('\0'));
    Ok(names.map(|name| root.join(name)).collect())
}

/// Writes the files of a commit to `copy`, without touching the repository's index.
pub(super) fn check_out(commit: &str, root: &Path, copy: &Path) -> anyhow::Result<()> {
    let git_dir = copy.join(".git");
    std::fs::create_dir_all(&git_dir)?;
    let with_temporary_index = |arguments: &[&str]| {
        let mut command = Command::new("git");
        command.current_dir(root).env("GIT_INDEX_FILE", git_dir.join("index"));
        run(command.args(["-c", "core.sparseCheckout=false"]).args(arguments))
    };
    with_temporary_index(&["read-tree", commit])?;
    with_temporary_index(&["checkout-index", "--all", &format!("--prefix={}/", copy.display())])?;

    let charts = with_temporary_index(&["ls-files", "-z", "--", ":(glob)**/Chart.yaml"])?;
    for dir in charts.split_terminator('\0').filter_map(|file| Path::new(file).parent()) {
        dependencies::share(&root.join(dir), &copy.join(dir))
            .with_context(|| format!("failed to link the dependencies of {}", dir.display()))?;
    }

    // A deployer refers to this repository by the URL of a remote.
    let config = config_of(root);
    let remotes: Vec<&str> =
        config.lines().filter(|line| line.trim().starts_with("url = ")).collect();
    Ok(std::fs::write(git_dir.join("config"), remotes.join("\n"))?)
}

/// Returns the settings of the repository at `root`, which a linked working tree shares with the main one.
pub(super) fn config_of(root: &Path) -> String {
    let git = root.join(".git");
    let linked = read_file(&git).ok();
    let file = match linked.as_deref().and_then(|text| text.trim().strip_prefix("gitdir: ")) {
        Some(dir) if dir.contains("/worktrees/") => root.join(dir).join("../../config"),
        Some(dir) => root.join(dir).join("config"),
        None => git.join("config"),
    };
    read_file(&file).unwrap_or_default()
}
