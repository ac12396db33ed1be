//! How long a request to the API server may take. The server gives up early, because it tries again with its next
//! pass, and must not act after it has lost its Lease. A command is all that on-call has, so it waits.

use std::sync::OnceLock;
use std::time::Duration;

use crate::base::calendar::format_duration;

/// The default of a command. It is longer than the minute after which the API server gives up and says why.
pub(crate) const DEFAULT: Duration = Duration::from_secs(70);

static OF_COMMAND: OnceLock<Duration> = OnceLock::new();

/// Sets the limit for all requests of this process. As for kubectl, zero means no limit.
pub(crate) fn set_for_command(limit: Duration) {
    OF_COMMAND.get_or_init(|| if limit.is_zero() { Duration::from_hours(24 * 365) } else { limit });
}

/// Returns the limit of the command, or else the caller's own.
pub(crate) fn or(own: Duration) -> Duration {
    OF_COMMAND.get().copied().unwrap_or(own)
}

pub(crate) fn describe_timeout(limit: Duration) -> String {
    let hint =
        if OF_COMMAND.get().is_some() { "; to wait longer, raise --request-timeout" } else { "" };
    format!("timed out after {}{hint}", format_duration(limit))
}
