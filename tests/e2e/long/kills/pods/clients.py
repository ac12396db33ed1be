"""An independent client of each system. It reads the same environment variables as `member`.

clients.py write     sets the database up, then writes forever, and logs as pods/writer.py does
clients.py describe  prints as JSON the members whose loss hurts most, and the status that an operator would record
clients.py rows      prints as JSON the rows that the database has
"""

import base64
import itertools
import json
import logging
import os
import socket
import subprocess
import sys
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from contextlib import closing
from functools import partial
from typing import Any
from urllib.request import Request, urlopen

import psycopg2
import pymongo  # type: ignore[import-not-found]
import pymysql
from kazoo.client import KazooClient  # type: ignore[import-not-found]

HOSTS = [f"{member}.{os.environ['DOMAIN']}" for member in os.environ["MEMBERS"].split()]
TIMEOUT = 3
INTERVAL = 0.25


def until(check: Callable[[], Any]) -> Any:
    """Returns the first truthy result of `check`. Errors are logged as failed writes."""
    while True:
        try:
            if result := check():
                return result
        except Exception as error:
            print(time.time(), 0, "failed", *repr(error).split(), flush=True)
        time.sleep(1)


def http(address: str, body: object = None, token: str = "", timeout: float = TIMEOUT) -> Any:
    data = None if body is None else json.dumps(body).encode()
    headers = {"Authorization": f"Bearer {token}"} if token else {}
    with urlopen(Request(f"http://{address}", data, headers), timeout=timeout) as response:
        return json.loads(response.read() or "true")


class System(ABC):
    @abstractmethod
    def set_up(self) -> None:
        """Returns once every member has joined."""

    @abstractmethod
    def write(self, host: str, row: int) -> None:
        """Raises an error unless the write is acknowledged."""

    def critical(self) -> list[str]:
        """Returns the pods or hosts to kill first."""
        return []

    def status(self) -> dict[str, int]:
        return {}

    def rows(self) -> list[int]:
        raise NotImplementedError


class Etcd(System):
    def set_up(self) -> None:
        until(lambda: all(http(f"{host}:2379/health")["health"] == "true" for host in HOSTS))

    def write(self, host: str, row: int) -> None:
        http(f"{host}:2379/v3/kv/put", {"key": base64.b64encode(b"%d" % row).decode()})

    def rows(self) -> list[int]:
        everything = base64.b64encode(b"\0").decode()
        found = http(f"{HOSTS[0]}:2379/v3/kv/range", {"key": everything, "range_end": everything, "keys_only": True})
        return [int(base64.b64decode(entry["key"])) for entry in found["kvs"]]

    def critical(self) -> list[str]:
        statuses = {host: http(f"{host}:2379/v3/maintenance/status", {}) for host in HOSTS}
        return [host for host, status in statuses.items() if status["leader"] == status["header"]["member_id"]]


class Zookeeper(System):
    def set_up(self) -> None:
        until(lambda: all(self.create(host, 0) for host in HOSTS))

    def write(self, host: str, row: int) -> None:
        self.create(host, row)

    def create(self, host: str, row: int) -> Any:
        with closing(KazooClient(f"{host}:2181")) as client:
            client.start(TIMEOUT)
            try:
                return client.create_async(f"/row-{row}-", sequence=True).get(timeout=TIMEOUT)
            finally:
                client.stop()


class Vault(System):
    def set_up(self) -> None:
        api = f"{HOSTS[0]}:8200/v1/sys"
        secrets = until(lambda: http(f"{api}/init", {"secret_shares": 1, "secret_threshold": 1}, timeout=120))
        self.token, key = secrets["root_token"], {"key": secrets["keys"][0]}
        until(lambda: not sum(http(f"{host}:8200/v1/sys/unseal", key, timeout=60)["sealed"] for host in HOSTS))
        autopilot = partial(http, f"{api}/storage/raft/autopilot/state", token=self.token)
        until(lambda: len(autopilot()["data"]["voters"]) == len(HOSTS))
        http(f"{api}/mounts/kv", {"type": "kv"}, self.token, timeout=60)

    def write(self, host: str, row: int) -> None:
        http(f"{host}:8200/v1/kv/{row}", {"row": row}, self.token)


class Nats(System):
    def set_up(self) -> None:
        until(lambda: all(self.request(host, "$JS.API.INFO", {}) for host in HOSTS))
        until(lambda: self.request(HOSTS[0], "$JS.API.STREAM.CREATE.rows", {"name": "rows", "num_replicas": 3}))

    def write(self, host: str, row: int) -> None:
        self.request(host, "rows", row)

    def critical(self) -> list[str]:
        stream = self.request(HOSTS[0], "$JS.API.STREAM.INFO.rows", {})["cluster"]
        return [stream["leader"], *(replica["name"] for replica in stream["replicas"])]

    def request(self, host: str, subject: str, body: object) -> Any:
        payload, inbox = json.dumps(body), f"_INBOX.{time.time_ns()}"
        commands = ["CONNECT {}", f"SUB {inbox} 1", f"PUB {subject} {inbox} {len(payload)}", payload, ""]
        with socket.create_connection((host, 4222), TIMEOUT) as connection, connection.makefile() as lines:
            connection.sendall("\r\n".join(commands).encode())
            response = json.loads(next(line for line in lines if line.startswith("{")))
        if "error" in response:
            raise RuntimeError(response["error"])
        return response


class Minio(System):
    def set_up(self) -> None:
        until(lambda: all(http(f"{host}:9000/minio/health/cluster") for host in HOSTS))
        self.put(f"{HOSTS[0]}:9000/rows", "", timeout=60)

    def write(self, host: str, row: int) -> None:
        self.put(f"{host}:9000/rows/{row}", str(row))

    def status(self) -> dict[str, int]:
        with urlopen(f"http://{HOSTS[0]}:9000/minio/health/cluster", timeout=TIMEOUT) as response:
            return {"writeQuorum": int(response.headers["X-Minio-Write-Quorum"])}

    def put(self, address: str, body: str, timeout: int = TIMEOUT) -> None:
        curl = ["curl", "--silent", "--show-error", "--fail-with-body", "--max-time", str(timeout), "--request", "PUT"]
        curl += ["--aws-sigv4", "aws:amz:us-east-1:s3", "--user", "minioadmin:minioadmin", "--data", body]
        curl += ["--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "--header", "Content-Type: text/plain"]
        result = subprocess.run([*curl, address], capture_output=True, text=True)
        if result.returncode != 0:
            raise RuntimeError(result.stderr + result.stdout)


class Mongodb(System):
    def __init__(self) -> None:
        timeouts = {"serverSelectionTimeoutMS": 500, "socketTimeoutMS": TIMEOUT * 1000}
        self.clients = {host: pymongo.MongoClient(host, retryWrites=False, **timeouts) for host in HOSTS}

    def set_up(self) -> None:
        until(lambda: all(client.admin.command("ping") for client in self.clients.values()))
        command = pymongo.MongoClient(HOSTS[0]).admin.command
        members = [{"_id": index, "host": host, "arbiterOnly": "-arb-" in host} for index, host in enumerate(HOSTS)]
        command("replSetInitiate", {"_id": "db", "members": members})
        joined = {"PRIMARY", "SECONDARY", "ARBITER"}
        until(lambda: all(member["stateStr"] in joined for member in command("replSetGetStatus")["members"]))

    def write(self, host: str, row: int) -> None:
        self.clients[host].app.rows.insert_one({"_id": row})

    def rows(self) -> list[int]:
        return [row["_id"] for row in pymongo.MongoClient(HOSTS, replicaSet="db").app.rows.find()]

    def critical(self) -> list[str]:
        # Without the arbiter, the new primary has to step down although it runs.
        return [self.clients[HOSTS[0]].admin.command("hello")["primary"], *(host for host in HOSTS if "-arb-" in host)]


class Mysql(System):
    def set_up(self) -> None:
        until(lambda: all(self.query(host, "SELECT 1") for host in HOSTS))
        primary, *secondaries = HOSTS
        self.query(primary, "CREATE DATABASE app", "CREATE TABLE app.writes (id bigint PRIMARY KEY)")
        source = f"CHANGE REPLICATION SOURCE TO SOURCE_HOST = '{primary}', SOURCE_USER = 'app'"
        for host in secondaries:
            self.query(host, f"{source}, SOURCE_AUTO_POSITION = 1", "START REPLICA", "SET GLOBAL super_read_only = ON")
        until(lambda: all(self.query(host, "SELECT count(*) FROM app.writes") for host in secondaries))

    def write(self, host: str, row: int) -> None:
        self.query(host, f"INSERT INTO app.writes VALUES ({row})")

    def query(self, host: str, *statements: str) -> Any:
        with pymysql.connect(host=host, user="app", autocommit=True, connect_timeout=TIMEOUT) as connection:
            cursor = connection.cursor()
            for statement in statements:
                cursor.execute(statement)
            return cursor.fetchall()


class Galera(Mysql):
    def set_up(self) -> None:
        until(lambda: all(self.query(host, "SELECT 1") for host in HOSTS))
        self.query(HOSTS[0], "CREATE DATABASE app", "CREATE TABLE app.writes (id bigint PRIMARY KEY)")

    def rows(self) -> list[int]:
        return [row for (row,) in self.query(HOSTS[0], "SET wsrep_sync_wait = 1", "SELECT id FROM app.writes")]


class Patroni(System):
    def set_up(self) -> None:
        until(lambda: len(self.standbys("state = 'streaming'")) == len(HOSTS) - 1 and self.critical())
        self.query(",".join(HOSTS), "CREATE TABLE writes (id bigint PRIMARY KEY)")

    def write(self, host: str, row: int) -> None:
        self.query(host, f"INSERT INTO writes VALUES ({row})")

    def critical(self) -> list[str]:
        return self.standbys("sync_state = 'sync'")

    def rows(self) -> list[int]:
        return [int(row) for row in self.query(",".join(HOSTS), "SELECT id FROM writes")]

    def standbys(self, condition: str) -> list[str]:
        return self.query(",".join(HOSTS), f"SELECT application_name FROM pg_stat_replication WHERE {condition}")

    def query(self, hosts: str, statement: str) -> list[str]:
        settings = f"host={hosts} user=postgres target_session_attrs=read-write connect_timeout={TIMEOUT}"
        with closing(psycopg2.connect(settings)) as connection, connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return [row[0] for row in cursor] if cursor.description else []


class Postgres(Patroni):
    def set_up(self) -> None:
        until(lambda: self.query(HOSTS[0], "SELECT 1"))
        self.query(HOSTS[0], "CREATE TABLE writes (id bigint PRIMARY KEY)")


def write_forever(system: System) -> None:
    """Writes to one member until that fails, and then to the next."""
    hosts = itertools.cycle(HOSTS)
    host = next(hosts)
    for row in itertools.count(1):
        try:
            system.write(host, row)
            print(time.time(), row, "ok", flush=True)
        except Exception as error:
            print(time.time(), row, "failed", *repr(error).split(), flush=True)
            host = next(hosts)
        time.sleep(INTERVAL)


def main(command: str) -> None:
    # The log of the pod is the record of the writes.
    logging.disable()
    system: System = globals()[os.environ["SYSTEM"].capitalize()]()
    if command == "describe":
        print(json.dumps({"critical": [host.split(".")[0] for host in system.critical()], "status": system.status()}))
    elif command == "rows":
        print(json.dumps(system.rows()))
    else:
        system.set_up()
        write_forever(system)


if __name__ == "__main__":
    main(*sys.argv[1:])
