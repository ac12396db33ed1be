#!/bin/sh
# The client of a rehearsal. It writes numbered rows, each over a new connection, and prints whether each was acknowledged.
trap 'kill 0' TERM

# Applications hold connections open, and an operator may wait for those before it stops a server.
while :; do
  while echo 'SELECT 1;'; do sleep 1; done | psql -X >/dev/null 2>&1
  sleep 1
done &

row=0
while :; do
  row=$((row + 1))
  if error=$(timeout 3 psql -Xq --command "INSERT INTO firebreak_rehearsal.writes VALUES ($row)" 2>&1); then
    echo "ok $row"
  else
    printf 'failed %s %s\n' "$row" "${error:-no answer within 3 seconds}" | head -n 1
  fi
  sleep 0.2
done
