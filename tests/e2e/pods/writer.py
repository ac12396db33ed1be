"""An independent client: commits a numbered row about every 100 ms, and logs `TIME ID ok` or `TIME ID failed ERROR`.

Usage: writer.py postgres|mariadb HOST
"""

import itertools
import sys
import time
from contextlib import suppress
from typing import Any

INTERVAL = 0.1


def connect(engine: str, host: str) -> Any:
    # Each image has only its own driver.
    if engine == "postgres":
        import psycopg2

        # The timeout applies to unacknowledged packets, so a dead server is noticed and a slow one is not.
        connection = psycopg2.connect(
            host=host, user="app", password="app", dbname="app", connect_timeout=5, tcp_user_timeout=300
        )
        connection.autocommit = True
        return connection
    import pymysql

    return pymysql.connect(
        host=host, user="app", password="app", database="app", autocommit=True, connect_timeout=1, read_timeout=2
    )


def main(engine: str, host: str) -> None:
    connection = None
    for row in itertools.count(1):
        try:
            connection = connection or connect(engine, host)
            connection.cursor().execute("INSERT INTO client_writes VALUES (%s)", (row,))
            print(time.time(), row, "ok", flush=True)
        except Exception as error:
            print(time.time(), row, "failed", *str(error).split(), flush=True)
            if connection:
                with suppress(Exception):
                    connection.close()
            connection = None
        time.sleep(INTERVAL)


if __name__ == "__main__":
    main(*sys.argv[1:])
