"""Root file systems from Debian's packages: for the node, the registry and each database image."""

import hashlib
from pathlib import Path

from harness.system import cached, run

SUITE = "bookworm"
PACKAGES = {
    "node": "busybox-static conntrack containerd containernetworking-plugins dnsmasq-base iproute2 iptables mount runc",
    "postgres": "patroni pgbackrest postgresql-15 python3-psycopg2",
    "mariadb": "galera-4 iproute2 lsof mariadb-server procps python3-pymysql rsync",
    "redis": "curl redis-sentinel redis-server",
    "proxy": "haproxy",
    "registry": "docker-registry",
    "kills": "curl etcd-client etcd-server nats-server patroni postgresql-15 python3-kazoo python3-psycopg2 "
    "python3-pymongo python3-pymysql zookeeper",
}
# Each run imports the images, so they leave out what is never used. LLVM and Z3 serve only PostgreSQL's JIT compiler.
EXCLUDED = ["/usr/share/doc/*", "/usr/share/locale/*", "/usr/lib/*/libLLVM*", "/usr/lib/*/libz3*", "*/bitcode/*"]
APT_SETTINGS = ["Acquire::http::Proxy", "Acquire::https::Proxy", "Acquire::Check-Date", "Acquire::Check-Valid-Until"]


def root(name: str) -> Path:
    """Returns the root file system with the packages of `name`."""
    options = [
        "--mode=root",
        "--variant=essential",
        f"--include={PACKAGES[name]}",
        "--dpkgopt=force-unsafe-io",
        *(f"--dpkgopt=path-exclude={pattern}" for pattern in EXCLUDED),
        '--customize-hook=cd "$1" && rm -rf etc/apt/apt.conf.d/99mmdebstrap var/lib/mysql/* var/lib/postgresql/*',
    ]

    def build(directory: Path) -> None:
        inherited = [f"--aptopt={line}" for line in run("apt-config", "dump", "--no-empty", *APT_SETTINGS).splitlines()]
        # The namespaces contain mmdebstrap's mounts, and any process that a package's scripts start.
        unshare = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
        run(*unshare, "mmdebstrap", *options, *inherited, SUITE, directory / "files", timeout=1800)

    key = hashlib.sha256(repr([SUITE, options]).encode()).hexdigest()[:12]
    return cached(f"{name}-{key}", build) / "files"
