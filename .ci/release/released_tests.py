"""Type-checks the tests and benchmarks of every release, unchanged, against this tree.

They use the Rust API as a caller does, so they catch the breaks that `.ci/release/semver` cannot see, such as a changed
type. rustc gets the crates that Clippy has checked, so that the library is not compiled once more.
"""

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

REPOSITORY = Path(__file__).resolve().parents[2]
# The arguments of `make lint`, so that neither repeats the other's work.
CLIPPY = ["cargo", "clippy", "--locked", "--workspace", "--all-targets"]


def output(*command: str | Path) -> str:
    return subprocess.run(command, cwd=REPOSITORY, check=True, stdout=subprocess.PIPE, text=True).stdout


def crates(metadata: dict[str, Any]) -> dict[str, Path]:
    """Returns the metadata file of firebreak and of each crate that its tests may name."""
    root = metadata["resolve"]["root"]
    [node] = (node for node in metadata["resolve"]["nodes"] if node["id"] == root)
    names = {root: "firebreak"} | {dependency["pkg"]: dependency["name"] for dependency in node["deps"]}
    found = {}
    for line in output(*CLIPPY, "--message-format=json-render-diagnostics", "--", "-D", "warnings").splitlines():
        message = json.loads(line)
        if message["reason"] != "compiler-artifact" or message["package_id"] not in names:
            continue
        # The copy of a crate that macros use is compiled, and has an .rlib too.
        is_checked = [Path(file).suffix for file in message["filenames"]] == [".rmeta"]
        if is_checked and "lib" in message["target"]["kind"] and not message["profile"]["test"]:
            found[names[message["package_id"]]] = Path(message["filenames"][0])
    return found


def targets(release: str, source: Path) -> list[tuple[Path, str]]:
    """Returns the root file of each test and benchmark of a release, with the option that rustc needs for it."""
    if not source.exists():
        partial = source.with_suffix(".partial")
        partial.mkdir(parents=True, exist_ok=True)
        output("bash", "-o", "pipefail", "-c", 'git archive "$1" | tar -x -C "$2"', "-", release, partial)
        partial.rename(source)
    # The first releases have their benchmarks at the top level.
    programs = [source / "tests/cluster/main.rs", *source.glob("benches/*.rs"), *source.glob("tests/benches/*.rs")]
    # Up to 0.5.0, the root of the integration tests is at the top of `tests`.
    [root] = [*source.glob("tests/main.rs"), *source.glob("tests/integration/main.rs")]
    # The second release added fields to six structs that the first one's integration tests construct. Both are
    # released, so no tree can compile the tests of both.
    integration = [] if release == "6695b20" else [(root, "--test")]
    return integration + [(file, "--cfg=test") for file in programs]


def main() -> None:
    host = output("rustc", "--print=host-tuple").strip()
    metadata = json.loads(output("cargo", "metadata", "--locked", "--format-version=1", f"--filter-platform={host}"))
    work = Path(metadata["target_directory"], "released-tests")
    checked = crates(metadata)
    # They use deprecated names, so their warnings are of no interest.
    rustc = ["rustc", "--edition=2024", "--emit=metadata", "--cap-lints=allow"]
    rustc.append(f"-Ldependency={checked['firebreak'].parent}")
    rustc.extend(f"--extern={name}={file}" for name, file in checked.items())
    releases = sorted(path.name for path in (REPOSITORY / "tests/data/released").iterdir() if path.is_dir())
    results = {}
    for release in releases:
        source = work / "releases" / release
        # Nothing is run, so these need only exist.
        variables = dict.fromkeys(["CARGO_BIN_EXE_firebreak", "CARGO_PKG_VERSION", "CARGO_TARGET_TMPDIR"], "")
        environment = os.environ | variables | {"CARGO_MANIFEST_DIR": str(source)}
        for file, option in targets(release, source):
            out = work / "checked" / release / file.relative_to(source)
            command = [*rustc, option, f"--out-dir={out}", f"-Cincremental={out}/incremental", str(file)]
            results[file] = subprocess.run(command, cwd=REPOSITORY, env=environment, check=False).returncode
    if failed := [str(file) for file, code in results.items() if code != 0]:
        sys.exit(f"These no longer compile: {', '.join(failed)}")
    print(f"The {len(results)} tests and benchmarks of {' '.join(releases)} compile.")


if __name__ == "__main__":
    main()
