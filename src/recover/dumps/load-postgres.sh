set -o pipefail
export LC_ALL=C PGHOST=$POD_IP PGUSER=postgres
refuse() { echo "$1" | tee "${TERMINATION_LOG:-/dev/termination-log}"; exit 1; }
unpack() { gzip -cdf "${DUMP:-/dump/dump.sql}"; }
sql() { if [ "$format" = PGDMP ]; then unpack | pg_restore -f -; else unpack; fi; }
format=$(unpack | head -c 5 | tr -d '\0' || true)

# Each pg_dump, and pg_dumpall around them, writes a first and a last line.
marks=$(sql | grep -aE '^-- PostgreSQL database (cluster )?dump( complete)?$') ||
  refuse 'the file is cut off, or is no dump of pg_dump or pg_dumpall in the plain or the custom format'
[ "$(grep -c 'dump$' <<<"$marks")" = "$(grep -c 'complete$' <<<"$marks")" ] ||
  refuse 'the dump is incomplete: it is cut off before its last line'

until pg_isready; do sleep 2; done
# A dump of one database lacks its roles, so create each owner and grantee that it names.
sql | grep -aE '^(ALTER .* OWNER TO|ALTER DEFAULT PRIV|CREATE POLICY|GRANT|REVOKE|SET SESSION AUTH)' |
  grep -aoE '( TO| FROM| ROLE|AUTHORIZATION|,) ("([^"]|"")+"|[a-z_][a-z0-9_$]*)' | sort -u |
  sed -E 's/^ ?[^ ]+ (.*)/CREATE ROLE \1;/' | psql -Xq restored 2>/dev/null || true

# The copy keeps its own password. Only what cleans up, or creates a role again, may fail in a new server.
errors=$(sql | sed '/^ALTER ROLE postgres WITH /d' | psql -Xqb -v VERBOSITY=terse -o /dev/null restored 2>&1) ||
  refuse 'psql stopped before the end of the dump'
harmless='(DROP |ALTER TABLE .* DROP |CREATE ROLE |GRANT .* GRANTED BY |SET transaction_timeout)'
cause=$(awk -v harmless="STATEMENT:  $harmless" '
  /ERROR:  / { error = $0 }
  /STATEMENT:  (COPY|INSERT) / && !cause { cause = "the rows of a table are damaged" }
  /STATEMENT:  / && $0 !~ harmless && !cause { cause = error }
  /invalid command/ && !/restrict/ && !cause { cause = "it has an unknown command of psql" }
  END { print cause }' <<<"$errors") || refuse 'the errors of psql could not be read'
[ -z "$cause" ] || refuse "the dump does not load: $cause"
