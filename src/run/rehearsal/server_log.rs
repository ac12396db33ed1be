//! Finds the error for which a server or an upgrade has stopped, in the log of its container.

use serde_json::Value;

/// Marks of a line with which PostgreSQL or pg_upgrade gives up.
const FATAL: [&str; 3] = ["FATAL", "PANIC", "Your installation "];

/// Parts of the fatal errors that end only a connection, and that any restart or failover causes.
const OF_CONNECTIONS: [&str; 11] = [
    "authentication failed",
    "connection to client lost",
    "could not connect to the primary",
    "could not receive data",
    "could not send",
    "could not start WAL streaming",
    "highest timeline",
    "no pg_hba.conf entry",
    "pg_hba.conf rejects",
    "terminating ",
    "the database system is",
];

/// Returns the text of a line. Some operators wrap each in JSON.
fn text_of(line: &str) -> String {
    let entry = line.parse::<Value>().unwrap_or_default();
    let record = &entry["record"];
    let parts = [&record["error_severity"], &record["message"], &entry["msg"], &entry["error"]];
    let parts: Vec<&str> =
        parts.iter().filter_map(|part| part.as_str()).filter(|part| *part != "record").collect();
    if parts.is_empty() { line.to_owned() } else { parts.join(": ") }
}

/// Returns the last error that keeps a server from running.
pub(crate) fn fatal_error(log: &str) -> Option<String> {
    let lines: Vec<String> = log.lines().map(text_of).collect();
    lines.iter().enumerate().rev().find_map(|(index, line)| {
        let start = FATAL.iter().filter_map(|mark| line.find(mark)).min()?;
        if OF_CONNECTIONS.iter().any(|part| line.contains(part)) {
            return None;
        }

        // pg_upgrade wraps its sentences.
        if line[start..].starts_with("Your") {
            let paragraph =
                lines[index..].iter().take(3).map(String::as_str).collect::<Vec<_>>().join(" ");
            return paragraph[start..].split_inclusive('.').next().map(str::to_owned);
        }
        Some(line[start..].to_owned())
    })
}

/// Returns the best explanation in the log of a container that is known to have failed.
pub(crate) fn last_words(log: &str) -> Option<String> {
    fatal_error(log).or_else(|| log.lines().rfind(|line| !line.trim().is_empty()).map(text_of))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn error_of_a_server_is_found_in_each_format_and_among_those_of_connections() {
        let error = r#"could not access file "missing": No such file or directory"#;
        let plain = format!("2027-01-08 10:00:00 UTC [7] FATAL: {error}");
        let record = serde_json::json!({"msg": "record", "record": {"error_severity": "FATAL", "message": error}});
        let wrapped = serde_json::json!({"level": "info", "msg": plain});
        let noise = "FATAL:  the database system is starting up\nLOG: shut down";

        for line in [plain, record.to_string(), wrapped.to_string()] {
            assert_eq!(
                fatal_error(&format!("{noise}\n{line}\n{noise}")),
                Some(format!("FATAL: {error}"))
            );
        }
        assert_eq!(fatal_error(noise), None);
        assert_eq!(last_words(noise).as_deref(), Some("LOG: shut down"));
    }

    #[test]
    fn sentence_of_pg_upgrade_is_joined() {
        let log = "Your installation references loadable libraries that are missing from the\nnew installation.  You can add them\nFailure, exiting";
        let expected = "Your installation references loadable libraries that are missing from the new installation.";
        assert_eq!(fatal_error(log).as_deref(), Some(expected));
    }

    #[test]
    fn any_log_gives_a_part_of_itself_or_nothing() {
        let parts = ["FATAL", "Your installation ", "é", "\n", "{\"msg\":", "\"", "}", "."];
        // Each number stands for five parts.
        for number in 0..parts.len().pow(5) {
            let log: String =
                (0..5).map(|place| parts[number / parts.len().pow(place) % parts.len()]).collect();
            if let Some(error) = fatal_error(&log) {
                assert!(FATAL.iter().any(|mark| error.starts_with(mark)), "{log:?}");
            }
        }
    }
}
