"""Image archives of the databases and of BusyBox, in the format of `docker save`."""

import hashlib
import json
import platform
import shutil
from pathlib import Path

from harness import conda, debian, programs
from harness.system import E2E, cached, run

ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}
MYSQL = "docker.io/bitnamilegacy/mysql:8.4.5"
AWS_CLI = "docker.io/amazon/aws-cli:2.27.0"


def database(name: str) -> Path:
    """Returns the archive of the image `NAME:e2e`."""
    files = debian.root(name)
    return cached(f"image-{files.parent.name}", lambda out: _write(out, files, [f"{name}:e2e"])) / "image.tar"


def busybox(directory: Path) -> Path:
    """Returns the archive of an image that only sleeps. It also stands in for the sample shop's web server."""
    return _sleeper(directory, ["busybox:e2e", "nginx:alpine"], "sleep", "infinity")


def pause(directory: Path) -> Path:
    """Returns the archive of the pause image. It is its own image, because a pod's status may show any name of one."""
    # The shell reaps the orphans of a pod that shares its processes. Patroni waits for a server that is a zombie.
    return _sleeper(directory, ["pause:e2e"], "sh", "-c", "/busybox sleep infinity; exit")


def _sleeper(directory: Path, names: list[str], *command: str) -> Path:
    files = directory / "files"
    files.mkdir(parents=True)
    shutil.copy(debian.root("node") / "bin/busybox", files)
    # Images with the same content would be one image.
    (files / "name").write_text(names[0])
    _write(directory, files, names, "/busybox", *command)
    return directory / "image.tar"


def kubectl(directory: Path) -> Path:
    """Returns the archive of BusyBox with kubectl, under the names that the library's Jobs use."""
    if (directory / "image.tar").exists():
        return directory / "image.tar"
    files = directory / "files"
    commands = files / "usr/bin"
    commands.mkdir(parents=True)
    (files / "tmp").mkdir()
    (files / "tmp").chmod(0o1777)
    (files / "bin").symlink_to("usr/bin")
    shutil.copy(programs.go_binaries() / "kubectl", commands)
    # kubectl needs no library, but it may be position-independent.
    for loader in Path("/").glob("lib*/ld-linux-*"):
        (files / loader.parent.name).mkdir(exist_ok=True)
        shutil.copy(loader, files / loader.parent.name)
    run(shutil.copy(debian.root("node") / "bin/busybox", commands), "--install", commands)
    _write(directory, files, ["docker.io/alpine/kubectl:1.34.1", "docker.io/library/busybox:1.37"])
    return directory / "image.tar"


def official_postgres() -> Path:
    """Returns Debian's PostgreSQL under the name, and with the variables, of the official image."""
    script = (E2E / "pods/postgres-entrypoint").read_text()
    files = debian.root("postgres")
    names = ["docker.io/library/postgres:16.4"]
    key = f"image-official-{files.parent.name}-{_digest(script)}"
    return cached(key, lambda out: _write(out, files, names, "bash", "-c", script)) / "image.tar"


def mysql() -> Path:
    """Returns MySQL and the AWS CLI from conda-forge, under the names that the library uses."""
    script = (E2E / "pods/mysql-entrypoint").read_text()

    def build(directory: Path) -> None:
        files = directory / "files"
        run("cp", "--archive", "--link", debian.root("proxy"), files)
        for package in ("mysql-server=8.4.2", "mysql-client=8.4.2"):
            run("cp", "--archive", "--link", conda.environment(package), files / "opt" / package.split("=")[0])
        (files / "usr/bin/mysqld").symlink_to("/opt/mysql-server/bin/mysqld")
        for program in ("mysql", "mysqladmin", "mysqldump"):
            (files / "usr/bin" / program).symlink_to(f"/opt/mysql-client/bin/{program}")
        _add_aws(files)
        names = [MYSQL, AWS_CLI, "haproxy:e2e"]
        _write(directory, files, names, "bash", "-c", script)
        shutil.rmtree(files)

    return cached(f"image-mysql-{_digest(script)}", build) / "image.tar"


def with_scripts(files: Path, names: list[str], scripts: dict[str, str], *entrypoint: str) -> Path:
    """Returns the archive of a root file system with scripts of pods/ added to it, by their paths in the image."""
    texts = {path: (E2E / "pods" / script).read_text() for path, script in scripts.items()}

    def build(directory: Path) -> None:
        copy = directory / "files"
        run("cp", "--archive", "--link", files, copy)
        for path, text in texts.items():
            (copy / path).write_text(text)
            (copy / path).chmod(0o755)
        _write(directory, copy, names, *entrypoint)
        shutil.rmtree(copy)

    return cached(f"image-scripts-{_digest(repr([files, names, texts, entrypoint]))}", build) / "image.tar"


def postgres_with_aws() -> Path:
    """Returns the root file system of Debian's PostgreSQL, with the AWS CLI, and the user of the official image."""

    def build(directory: Path) -> None:
        files = directory / "files"
        run("cp", "--archive", debian.root("postgres"), files)
        run("sed", "--in-place", "-E", "s/^postgres:x:[0-9]+:[0-9]+/postgres:x:999:999/", files / "etc/passwd")
        run("install", "--directory", "--mode=1777", files / "var/lib/postgresql", files / "run/postgresql")
        for program in (files / "usr/lib/postgresql/15/bin").iterdir():
            (files / "usr/bin" / program.name).unlink(missing_ok=True)
            (files / "usr/bin" / program.name).symlink_to(Path("/") / program.relative_to(files))
        _add_aws(files)

    return cached(f"postgres-aws-{debian.root('postgres').parent.name}", build) / "files"


def _add_aws(files: Path) -> None:
    run("cp", "--archive", "--link", conda.environment("awscli=2"), files / "opt/awscli")
    aws = files / "usr/bin/aws"
    aws.write_text('#!/bin/sh\nAWS_EC2_METADATA_DISABLED=true exec /opt/awscli/bin/python -m awscli "$@"\n')
    aws.chmod(0o755)


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:12]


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
