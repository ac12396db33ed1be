"""The client and the witness of Percona's MongoDB operator.

Usage: mongodb_client.py write HOST FIRST_ID | role | rows | freeze SECONDS | step_down

`write` logs as writer.py does, and takes its login from variables. The others run in a member, and ask only that one.
"""

import itertools
import os
import sys
import time
from pathlib import Path
from typing import Any

from pymongo import MongoClient  # type: ignore[import-not-found]

INTERVAL = 0.1
USERS = Path("/etc/users-secret")


def local(user: str = "") -> Any:
    keys = {"username": "USER", "password": "PASSWORD"} if user else {}
    login = {option: (USERS / f"MONGODB_{user}_{key}").read_text() for option, key in keys.items()}
    return MongoClient("localhost", directConnection=True, serverSelectionTimeoutMS=5000, **login)


def write(host: str, first: str) -> None:
    login = {"username": os.environ["MONGODB_USER"], "password": os.environ["MONGODB_PASSWORD"]}
    client = MongoClient(host, replicaSet="rs0", w="majority", retryWrites=False, timeoutMS=3000, **login)
    for row in itertools.count(int(first)):
        try:
            client.app.client_writes.insert_one({"_id": row})
            print(time.time(), row, "ok", flush=True)
        except Exception as error:
            print(time.time(), row, "failed", type(error).__name__, flush=True)
        time.sleep(INTERVAL)


def role() -> None:
    """A member that is cut off remains a secondary, but it knows no primary."""
    hello = local().admin.command("hello")
    if hello["isWritablePrimary"]:
        print("primary")
    elif hello.get("secondary") and "primary" in hello:
        print("secondary")


def rows() -> None:
    print(*(row["_id"] for row in local("DATABASE_ADMIN").app.client_writes.find()))


def freeze(seconds: str) -> None:
    local("CLUSTER_ADMIN").admin.command("replSetFreeze", int(seconds))


def step_down() -> None:
    local("CLUSTER_ADMIN").admin.command("replSetStepDown", 60)


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
