set -o pipefail
export LC_ALL=C
refuse() { echo "$1" | tee "${TERMINATION_LOG:-/dev/termination-log}"; exit 1; }
sql() { gzip -cdf "${DUMP:-/dump/dump.sql}"; }

# Each mysqldump saves this setting at its start, and puts it back at its end.
marks=$(sql | grep -aE '^/\*!40101 SET (@OLD_SQL_MODE=|SQL_MODE=@OLD_SQL_MODE)') ||
  refuse 'the file is cut off, or is no dump of mysqldump, or one with --compact, which does not show its end'
[ "$(grep -c 'SET @OLD' <<<"$marks")" = "$(grep -c 'SET SQL_MODE' <<<"$marks")" ] ||
  refuse 'the dump is incomplete: it is cut off before its last line'

until mysqladmin -h "$POD_IP" -u root ping; do sleep 2; done
# The rest of an error may quote a row.
errors=$(sql | mysql -h "$POD_IP" -u root restored 2>&1) ||
  refuse "the dump does not load: $(grep -aoE '^ERROR[^:]*' <<<"$errors")"
