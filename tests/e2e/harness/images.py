"""Image archives of the databases and of BusyBox, in the format of `docker save`."""

import hashlib
import json
import platform
import shutil
from pathlib import Path

from harness import debian, programs
from harness.system import cached, run

ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}


def database(name: str) -> Path:
    """Returns the archive of the image `NAME:e2e`."""
    files = debian.root(name)
    return cached(f"image-{files.parent.name}", lambda out: _write(out, files, [f"{name}:e2e"])) / "image.tar"


def busybox(directory: Path) -> Path:
    """Returns the archive of an image that only sleeps. It also stands in for the sample shop's web server."""
    files = directory / "files"
    files.mkdir(parents=True)
    shutil.copy(debian.root("node") / "bin/busybox", files)
    _write(directory, files, ["pause:e2e", "busybox:e2e", "nginx:alpine"], "/busybox", "sleep", "infinity")
    return directory / "image.tar"


def kubectl(directory: Path) -> Path:
    """Returns the archive of BusyBox with kubectl, under the name that the library's Jobs use."""
    files = directory / "files"
    commands = files / "usr/bin"
    commands.mkdir(parents=True)
    (files / "tmp").mkdir()
    (files / "bin").symlink_to("usr/bin")
    shutil.copy(programs.go_binaries() / "kubectl", commands)
    # kubectl needs no library, but it may be position-independent.
    for loader in Path("/").glob("lib*/ld-linux-*"):
        (files / loader.parent.name).mkdir(exist_ok=True)
        shutil.copy(loader, files / loader.parent.name)
    run(shutil.copy(debian.root("node") / "bin/busybox", commands), "--install", commands)
    _write(directory, files, ["docker.io/alpine/kubectl:1.34.1"])
    return directory / "image.tar"


def _write(directory: Path, files: Path, names: list[str], *entrypoint: str) -> None:
    layer = directory / "layer.tar"
    run("tar", "--create", "--numeric-owner", "--file", layer, "--directory", files, ".")
    with layer.open("rb") as stream:
        digest = hashlib.file_digest(stream, "sha256").hexdigest()
    config = {
        "architecture": ARCHITECTURE[platform.machine()],
        "os": "linux",
        "config": {"Entrypoint": entrypoint, "Env": ["PATH=/usr/sbin:/usr/bin"]},
        "rootfs": {"type": "layers", "diff_ids": [f"sha256:{digest}"]},
    }
    manifest = [{"Config": "config.json", "RepoTags": names, "Layers": [layer.name]}]
    (directory / "config.json").write_text(json.dumps(config))
    (directory / "manifest.json").write_text(json.dumps(manifest))
    members = ["config.json", "manifest.json", layer.name]
    run("tar", "--create", "--remove-files", "--file", directory / "image.tar", "--directory", directory, *members)
