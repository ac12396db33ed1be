"""Makes a directory an exact copy of a Git checkout, and changes only the files whose content differs.

    sync.py CHECKOUT COPY TARGET

cargo decides what to compile by modification times. In the copy, a file is newer than the last build exactly if it
has changed since, so the builds in TARGET stay valid for every checkout. The copy has the tracked files, and the
untracked ones that Git does not ignore.
"""

import os
import shutil
import stat
import subprocess
import sys
import time
from pathlib import Path

# The content of a file or the target of a link, and the mode that Git would record for it.
Entry = tuple[bytes, int]
LINK, EXECUTABLE, REGULAR = 0, 0o755, 0o644


def git(checkout: Path, *arguments: str) -> bytes:
    return subprocess.run(["git", "-C", checkout, *arguments], check=True, stdout=subprocess.PIPE).stdout


def read(path: Path) -> Entry | None:
    """Returns None unless the path is a file or a link."""
    if path.is_symlink():
        return os.fsencode(path.readlink()), LINK
    if path.is_file():
        return path.read_bytes(), EXECUTABLE if path.stat().st_mode & stat.S_IXUSR else REGULAR
    return None


def wanted_files(checkout: Path) -> dict[Path, Entry]:
    listed = git(checkout, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split(b"\0")
    names = [Path(os.fsdecode(name)) for name in listed if name]
    files = {name: entry for name in names if (entry := read(checkout / name))}
    # The checks read the history, so the copy shares the checkout's repository.
    files[Path(".git")] = b"gitdir: " + git(checkout, "rev-parse", "--absolute-git-dir"), REGULAR
    return files


def remove_differences(copy: Path, wanted: dict[Path, Entry]) -> int:
    """Removes everything that is not as wanted. Returns the number of files that it removed."""
    directories = {parent for name in wanted for parent in name.parents}
    removed = 0
    for parent, subdirectories, files in os.walk(copy, topdown=False):
        for path in (Path(parent, name) for name in subdirectories + files):
            name = path.relative_to(copy)
            if path.is_dir() and not path.is_symlink():
                if name not in directories:
                    path.rmdir()
            elif name not in wanted or read(path) != wanted[name]:
                path.unlink()
                removed += 1
    return removed


def write_missing(copy: Path, wanted: dict[Path, Entry]) -> int:
    """Returns the number of files that it wrote."""
    missing = [name for name in wanted if not os.path.lexists(copy / name)]
    for name in missing:
        content, mode = wanted[name]
        path = copy / name
        path.parent.mkdir(parents=True, exist_ok=True)
        if mode == LINK:
            path.symlink_to(os.fsdecode(content))
        else:
            path.write_bytes(content)
            path.chmod(mode)
    return len(missing)


def has_builds_from_the_future(target: Path) -> bool:
    """Whether the clock was set back, so that a changed file could look older than its last build."""
    records = (file for profile in ("*", "*/*") for file in target.glob(f"{profile}/.fingerprint/*/*"))
    # The clock is read after each file, so that one which was just written does not look like the future.
    return any(record.stat().st_mtime > time.time() for record in records)


def main(checkout: Path, copy: Path, target: Path) -> None:
    if has_builds_from_the_future(target):
        print(f"the builds in {target} are dated in the future, so they are discarded")
        shutil.rmtree(target)
    wanted = wanted_files(checkout)
    removed = remove_differences(copy, wanted)
    written = write_missing(copy, wanted)
    print(f"{copy} has the {len(wanted)} files of {checkout}: {removed} removed, {written} written")


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*(Path(argument).resolve() for argument in sys.argv[1:]))
