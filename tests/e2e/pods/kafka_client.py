"""The client and the witness of Strimzi.

Usage: kafka_client.py write SERVERS FIRST_ID | create SERVERS | describe SERVERS

`write` logs as writer.py does. The topic has one partition, and each record is `row=ID;`.
"""

import itertools
import json
import sys
import time
from typing import Any

from confluent_kafka import Producer  # type: ignore[import-not-found]
from confluent_kafka.admin import AdminClient, NewTopic  # type: ignore[import-not-found]

INTERVAL = 0.1
TOPIC = "client-writes"
# The log of a pod also has what librdkafka writes to standard error.
QUIET = {"log_level": 0, "enable.metrics.push": False}


def write(servers: str, first: str) -> None:
    def log(error: Any, record: Any) -> None:
        row = record.value().decode().removeprefix("row=").removesuffix(";")
        print(time.time(), row, f"failed {error.name()}" if error else "ok", flush=True)

    settings = {"acks": "all", "message.timeout.ms": 3000, "reconnect.backoff.max.ms": 1000}
    producer = Producer({"bootstrap.servers": servers, "topic.metadata.refresh.interval.ms": 5000} | settings | QUIET)
    for row in itertools.count(int(first)):
        producer.produce(TOPIC, f"row={row};", on_delivery=log)
        producer.flush()
        time.sleep(INTERVAL)


def create(servers: str) -> None:
    admin = AdminClient({"bootstrap.servers": servers} | QUIET)
    admin.create_topics([NewTopic(TOPIC, num_partitions=1, replication_factor=3)])[TOPIC].result()


def describe(servers: str) -> None:
    """Prints the brokers that are not fenced, the replicas that are out of sync, and the partition's leader."""
    cluster = AdminClient({"bootstrap.servers": servers} | QUIET).list_topics(timeout=8)
    partitions = cluster.topics[TOPIC].partitions.values() if TOPIC in cluster.topics else []
    behind = [replica for partition in partitions for replica in partition.replicas if replica not in partition.isrs]
    leaders = [partition.leader for partition in partitions]
    print(json.dumps({"brokers": list(cluster.brokers), "behind": behind, "leaders": leaders}))


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
