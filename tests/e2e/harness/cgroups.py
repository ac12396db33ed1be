"""The cgroups that contain the node, so that all of its containers' cgroups can be removed afterwards."""

import os
from pathlib import Path

from harness.system import until

MOUNT = Path("/sys/fs/cgroup")
# By default a cgroup competes for the CPU like a single process. The node counts as eight.
CPU_WEIGHTS = {"cpu.shares": 8 * 1024, "cpu.weight": 8 * 100}
# With cgroup v1, all pods together would count as one thread of the API server.
POD_SHARES = 4 * 1024


class Cgroups:
    """One new cgroup in each hierarchy."""

    def __init__(self, name: str) -> None:
        self.unified = (MOUNT / "cgroup.controllers").exists()
        # With cgroup v2, a cgroup that has processes cannot pass controllers on, so the node's is at the top.
        parents = {MOUNT: MOUNT} if self.unified else _current_v1()
        self.directories = {mount: parent / name for mount, parent in parents.items()}

    def create(self) -> None:
        for directory in self.directories.values():
            directory.mkdir()
            for name in ("cpuset.cpus", "cpuset.mems"):
                if not self.unified and (directory / name).exists():
                    (directory / name).write_text((directory.parent / name).read_text())
            for name, weight in CPU_WEIGHTS.items():
                if (directory / name).exists():
                    (directory / name).write_text(str(weight))
            if (directory / "cpu.shares").exists():
                (directory / "k8s.io").mkdir()
                (directory / "k8s.io/cpu.shares").write_text(str(POD_SHARES))

    def add(self, pid: int) -> None:
        for directory in self.directories.values():
            (directory / "cgroup.procs").write_text(str(pid))

    def delegate(self) -> None:
        """Moves the processes to a leaf, which cgroup v2 requires before containers can use its controllers."""
        if self.unified:
            top = self.directories[MOUNT]
            (top / "daemons").mkdir()
            for pid in (top / "cgroup.procs").read_text().split():
                (top / "daemons/cgroup.procs").write_text(pid)
            for controller in (top / "cgroup.controllers").read_text().split():
                (top / "cgroup.subtree_control").write_text(f"+{controller}")

    def remove(self) -> None:
        until("the node's cgroups to be empty", self._try_remove, timeout=60)

    def _try_remove(self) -> bool:
        try:
            for top in self.directories.values():
                for directory, _, _ in os.walk(top, topdown=False):
                    os.rmdir(directory)
        except OSError:
            return False
        return True


def _current_v1() -> dict[Path, Path]:
    """Returns this process's cgroup directory for each mount point. Limits on it then apply to the node too."""
    current = {}
    for line in Path("/proc/self/cgroup").read_text().splitlines():
        _, controllers, path = line.split(":", 2)
        mount = MOUNT / (controllers.removeprefix("name=") or "unified")
        if mount.is_dir():
            nested = mount / path.lstrip("/")
            current[mount] = nested if nested.is_dir() else mount
    return current
