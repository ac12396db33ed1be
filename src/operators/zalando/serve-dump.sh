set -o pipefail
# The image's own entry point would look for its cluster, so this starts a server that knows of none.
bin=/usr/lib/postgresql/$PG_VERSION/bin
data=/tmp/restored
as_owner() { if [ "$(id -u)" = 0 ]; then runuser -u postgres -- "$@"; else "$@"; fi; }

# psql looks for the socket here.
install -d -m 1777 /var/run/postgresql 2>/dev/null || true

printf '%s\n' "$POSTGRES_PASSWORD" |
  as_owner sh -c 'umask 077 && cat >"$0"' "$data.password"
as_owner "$bin/initdb" --pgdata "$data" --username postgres --pwfile "$data.password" --encoding UTF8 --no-locale --auth-local trust --auth-host md5
echo 'host all all all md5' >>"$data/pg_hba.conf"
echo "CREATE DATABASE $POSTGRES_DB" | as_owner "$bin/postgres" --single -D "$data" postgres

# A dump creates these extensions, which must be loaded at startup. Without background workers, none of their jobs runs.
libraries=
for name in pg_stat_statements pg_stat_kcache pg_auth_mon set_user pg_cron timescaledb; do
  if [ -e "$bin/../lib/$name.so" ]; then libraries+=${libraries:+,}$name; fi
done
as_owner "$bin/postgres" -D "$data" -c listen_addresses='*' \
  -c shared_preload_libraries="$libraries" -c max_worker_processes=0 -c max_logical_replication_workers=0
