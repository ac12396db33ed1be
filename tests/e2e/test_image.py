"""The OCI archive that `make image` writes. These tests need no node."""

import json
import os
import platform
import re
import shutil
import sys
import tarfile
from pathlib import Path
from typing import Any

import pytest

from harness.system import REPOSITORY, attempt, run

pytestmark = pytest.mark.skipif(
    sys.platform != "linux" or not shutil.which("go"), reason="the image needs Linux and Go"
)
SCRIPT = REPOSITORY / ".ci/release/image"
# Any binary will do.
BINARY = Path("/bin/true")


def dockerfile(keyword: str) -> str:
    """Returns the arguments of an instruction of the Dockerfile's last stage."""
    stage = (REPOSITORY / "Dockerfile").read_text().split("\nFROM ")[-1].replace("\\\n", " ")
    [arguments] = re.findall(rf"^{keyword} (.*)", stage, re.MULTILINE)
    return str(arguments)


def blob(archive: Path, digest: str) -> Any:
    with tarfile.open(archive) as tar:
        file = tar.extractfile(f"blobs/{digest.replace(':', '/')}")
        assert file
        return json.load(file)


def test_archive_depends_only_on_the_contents_of_the_binary(tmp_path: Path) -> None:
    copy = tmp_path / "copy"
    shutil.copyfile(BINARY, copy)
    os.utime(copy, (1, 1))
    run(SCRIPT, BINARY, platform.machine(), tmp_path / "first.tar")
    elsewhere = 'sleep 1; umask 077; TZ=JST-9 exec "$@"'
    run("sh", "-c", elsewhere, "-", SCRIPT, copy, platform.machine(), tmp_path / "second.tar")
    assert (tmp_path / "first.tar").read_bytes() == (tmp_path / "second.tar").read_bytes()


def test_image_has_the_configuration_of_the_dockerfile(tmp_path: Path) -> None:
    archive = tmp_path / "image.tar"
    manifest = blob(archive, run(SCRIPT, BINARY, platform.machine(), archive).strip())
    assert blob(archive, manifest["config"]["digest"])["config"] == {
        "User": dockerfile("USER"),
        "ExposedPorts": {f"{port}/tcp": {} for port in dockerfile("EXPOSE").split()},
        "Entrypoint": json.loads(dockerfile("ENTRYPOINT")),
        "Cmd": json.loads(dockerfile("CMD")),
        "Labels": dict(re.findall(r'(\S+)="(.*?)"', dockerfile("LABEL"))),
    }


def test_binary_of_another_architecture_is_rejected(tmp_path: Path) -> None:
    other = "aarch64" if platform.machine() == "x86_64" else "x86_64"
    result = attempt(SCRIPT, BINARY, other, tmp_path / "image.tar")
    assert (result.returncode, result.stderr) == (2, f"{BINARY} is not a Linux binary for {other}\n")
