"""The copy of a checkout in which CI builds: a stale build never passes for a changed tree.

A small crate stands in for firebreak. It has the real build script, and embeds files in the same ways.
"""

import os
import shutil
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from harness.system import REPOSITORY, attempt, run

FILES = {
    "Cargo.toml": """
        [package]
        name = "probe"
        version = "0.0.0"
        edition = "2024"
        [dependencies]
        include_dir = "0.7"
    """,
    "src/main.rs": """
        mod word;
        static PROFILES: include_dir::Dir = include_dir::include_dir!("$CARGO_MANIFEST_DIR/profiles");
        fn main() {
            let profiles: Vec<&str> = PROFILES.files().filter_map(|file| file.contents_utf8()).collect();
            print!("{} {} {}", word::WORD, include_str!("../page.md"), profiles.join("+"));
        }
    """,
    "src/word.rs": 'pub const WORD: &str = "old";',
    "page.md": "page",
    "manifests/experiments/a": "",
    "profiles/a": "a",
    "profiles/b": "b",
    "examples/README.md": "",
    "docs/runbook/README.md": "",
    "src/cli/report/assets/style.css": "",
    ".gitignore": "ignored",
}
UNCHANGED = "old page a+b"


class Cache:
    def __init__(self, directory: Path) -> None:
        self.copy = directory / "tree"
        self.target = directory / "target"
        self.binary = self.target / "debug/probe"

    def sync(self, checkout: Path) -> None:
        run(sys.executable, REPOSITORY / ".ci/sync.py", checkout, self.copy, self.target)

    def output(self, checkout: Path) -> str | None:
        """Returns what the program of a checkout prints, or None if it does not compile."""
        self.sync(checkout)
        options = [f"--manifest-path={self.copy}/Cargo.toml", f"--target-dir={self.target}"]
        result = attempt("cargo", "run", "--quiet", "--offline", *options)
        return result.stdout if result.returncode == 0 else None


def check_out(directory: Path, change: Callable[[Path], object] = lambda _: None) -> Path:
    """Creates a checkout whose files are older than any build, which is what would mislead cargo."""
    for name, content in FILES.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(content)
    shutil.copy(REPOSITORY / "build.rs", directory)
    shutil.copy(REPOSITORY / "Cargo.lock", directory)
    run("cargo", "update", "--offline", "--workspace", f"--manifest-path={directory}/Cargo.toml")
    run("git", "init", directory)
    run("git", "-C", directory, "add", "--all")
    change(directory)
    for path in directory.rglob("*"):
        os.utime(path, (1_000_000_000, 1_000_000_000), follow_symlinks=False)
    return directory


@pytest.fixture(scope="module")
def shared_cache(tmp_path_factory: pytest.TempPathFactory) -> Cache:
    return Cache(tmp_path_factory.mktemp("cache"))


@pytest.fixture
def cache(shared_cache: Cache, tmp_path: Path) -> Cache:
    """A cache whose last build is of the unchanged tree."""
    assert shared_cache.output(check_out(tmp_path / "first")) == UNCHANGED
    return shared_cache


def change_word(tree: Path) -> None:
    (tree / "src/word.rs").write_text(FILES["src/word.rs"].replace("old", "new"))


def test_same_tree_in_another_directory_is_not_compiled_again(cache: Cache, tmp_path: Path) -> None:
    built = cache.binary.stat().st_mtime_ns
    assert cache.output(check_out(tmp_path / "second")) == UNCHANGED
    assert cache.binary.stat().st_mtime_ns == built


CHANGES: dict[str, tuple[Callable[[Path], object], str | None]] = {
    "source of the same size": (change_word, "new page a+b"),
    "deleted source": (lambda tree: (tree / "src/word.rs").unlink(), None),
    "embedded file": (lambda tree: (tree / "page.md").write_text("PAGE"), "old PAGE a+b"),
    "deleted embedded file": (lambda tree: (tree / "page.md").unlink(), None),
    "file added to an embedded directory": (lambda tree: (tree / "profiles/c").write_text("c"), "old page a+b+c"),
    "file deleted from an embedded directory": (lambda tree: (tree / "profiles/a").unlink(), "old page b"),
    "file renamed in an embedded directory": (
        lambda tree: (tree / "profiles/a").rename(tree / "profiles/z"),
        "old page b+a",
    ),
}


@pytest.mark.parametrize("name", CHANGES)
def test_change_is_compiled(name: str, cache: Cache, tmp_path: Path) -> None:
    change, expected = CHANGES[name]
    assert cache.output(check_out(tmp_path / "second", change)) == expected


def test_change_is_compiled_after_the_clock_was_set_back(cache: Cache, tmp_path: Path) -> None:
    tomorrow = time.time() + 86_400
    for path in cache.target.rglob("*"):
        os.utime(path, (tomorrow, tomorrow))
    assert cache.output(check_out(tmp_path / "second", change_word)) == "new page a+b"


def test_copy_has_exactly_the_files_of_the_checkout(tmp_path: Path) -> None:
    def change(tree: Path) -> None:
        shutil.rmtree(tree / "examples")
        (tree / "examples").symlink_to("profiles")
        (tree / "page.md").unlink()
        (tree / "page.md/nested").mkdir(parents=True)
        (tree / "page.md/nested/file").write_text("")
        (tree / "profiles/a").chmod(0o755)
        (tree / "ignored").write_text("")

    cache = Cache(tmp_path)
    cache.sync(check_out(tmp_path / "first"))
    (cache.copy / "profiles/b").write_text("x")
    (cache.copy / "left/by/a").mkdir(parents=True)
    (cache.copy / "left/by/a/test").write_text("")
    second = check_out(tmp_path / "second", change)
    cache.sync(second)
    difference = attempt("diff", "--recursive", "--no-dereference", "--exclude=.git", second, cache.copy)
    assert difference.stdout == f"Only in {second}: ignored\n"
    assert (cache.copy / "profiles/a").stat().st_mode & 0o111
    assert run("git", "-C", cache.copy, "rev-parse", "--absolute-git-dir").strip() == f"{second}/.git"
