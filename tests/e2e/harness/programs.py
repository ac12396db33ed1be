"""The binaries under test and the Kubernetes binaries, built on first use."""

import os
import platform
import tomllib
from functools import cache
from pathlib import Path

from harness.system import REPOSITORY, cached, run

TARGET = REPOSITORY / os.environ.get("CARGO_TARGET_DIR", "target")
BUILD_TIMEOUT = 3600


@cache
def go_binaries(*group: str) -> Path:
    """Returns the directory of a group of binaries, by default the control plane."""
    return Path(run(REPOSITORY / "tests/cluster/controlplane/build", *group, timeout=BUILD_TIMEOUT).strip())


@cache
def current() -> Path:
    """Returns the firebreak binary of this tree."""
    if given := os.environ.get("FIREBREAK_PROGRAM"):
        return REPOSITORY / given
    run("make", "binary", f"OUT={TARGET}/image", timeout=BUILD_TIMEOUT)
    return TARGET / "image/firebreak"


def released_source() -> Path:
    """Returns the source tree of the previous release, from the history of Git."""
    commit = (REPOSITORY / "tests/data/released/commit").read_text().strip()

    def extract(directory: Path) -> None:
        run("bash", "-o", "pipefail", "-c", 'git archive "$1" | tar --extract --directory "$2"', "-", commit, directory)

    return cached(f"source-{commit[:12]}", extract)


def released_version() -> str:
    """Returns the version of the previous release."""
    return str(tomllib.loads((released_source() / "Cargo.toml").read_text())["package"]["version"])


def released() -> Path:
    """Returns the firebreak binary of the previous release. It is not optimized, which would take far longer."""
    if given := os.environ.get("FIREBREAK_RELEASED_PROGRAM"):
        return REPOSITORY / given
    source = released_source()

    def build(directory: Path) -> None:
        # The releases share their compiled dependencies. cargo cannot tell their own builds apart.
        target = directory.parent / "released-target"
        options = ["--locked", f"--manifest-path={source}/Cargo.toml", f"--target-dir={target}"]
        run("cargo", "clean", "--package=firebreak", *options)
        run("env", "CARGO_INCREMENTAL=0", "cargo", "build", *options, timeout=BUILD_TIMEOUT)
        run("strip", "-o", directory / "firebreak", target / "debug/firebreak")

    return cached(source.name.replace("source", "binary"), build) / "firebreak"


def oci_archive(binary: Path, archive: Path) -> str:
    """Writes the image of a binary as `make image` does, without its debug information. Returns its digest."""
    if ".debug_info" in run("readelf", "--section-headers", "--wide", binary):
        run("strip", "-o", archive.with_suffix(""), binary)
        binary = archive.with_suffix("")
    return run(REPOSITORY / ".ci/release/image", binary, platform.machine(), archive, timeout=BUILD_TIMEOUT).strip()
