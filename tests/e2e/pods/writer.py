"""An independent client: commits a numbered row about every 100 ms, and logs `TIME ID ok` or `TIME ID failed ERROR`.

Usage: writer.py postgres|mariadb HOST [FIRST_ID [new]]

It holds its connection for as long as that works. With `new`, it connects for each row, about every 200 ms.
With either engine, it takes its login from PGUSER, PGPASSWORD and PGDATABASE, each of which defaults to `app`.
"""

import itertools
import os
import sys
import time
from contextlib import suppress
from typing import Any

INTERVAL = 0.1
USER = os.environ.get("PGUSER", "app")
PASSWORD = os.environ.get("PGPASSWORD", "app")
DATABASE = os.environ.get("PGDATABASE", "app")


def connect(engine: str, host: str) -> Any:
    # Each image has only its own driver.
    if engine == "postgres":
        import psycopg2

        # The timeout applies to unacknowledged packets, so a dead server is noticed and a slow one is not.
        connection = psycopg2.connect(
            host=host, user=USER, password=PASSWORD, dbname=DATABASE, connect_timeout=5, tcp_user_timeout=300
        )
        connection.autocommit = True
        return connection
    import pymysql

    return pymysql.connect(
        host=host, user=USER, password=PASSWORD, database=DATABASE, autocommit=True, connect_timeout=1, read_timeout=2
    )


def main(engine: str, host: str, first: str = "1", mode: str = "held") -> None:
    connection = None
    for row in itertools.count(int(first)):
        keeps_connection = mode == "held"
        try:
            connection = connection or connect(engine, host)
            connection.cursor().execute("INSERT INTO client_writes VALUES (%s)", (row,))
            print(time.time(), row, "ok", flush=True)
        except Exception as error:
            print(time.time(), row, "failed", *str(error).split(), flush=True)
            keeps_connection = False
        if connection and not keeps_connection:
            with suppress(Exception):
                connection.close()
            connection = None
        time.sleep(INTERVAL if mode == "held" else 2 * INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
