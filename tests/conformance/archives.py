"""Writes the image archives of the scenarios' workloads, for a cluster other than the real node. Needs root.

Usage: python -m conformance.archives DIRECTORY
"""

import shutil
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from harness import images


def main(directory: Path) -> None:
    for database in ("postgres", "mariadb"):
        shutil.copy(images.database(database), directory / f"{database}.tar")
    with TemporaryDirectory() as scratch:
        shutil.copy(images.busybox(Path(scratch, "busybox")), directory / "busybox.tar")
        shutil.copy(images.pause(Path(scratch, "pause")), directory / "pause.tar")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
