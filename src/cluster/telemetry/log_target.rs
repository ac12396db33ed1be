//! Keeps the `target` of log lines as it was released.
//!
//! The target is the path of the module that logs, and users filter on it. It must not change when a
//! module moves to another directory.

use std::fmt;

use tracing::{Event, Subscriber};
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::registry::LookupSpan;

use crate::cluster::config::LogFormat;

/// The start of a module's path, and what stands for it in a target. The first row that matches applies.
const PREFIXES: [(&str, &str); 5] = [
    ("firebreak::cluster::", "firebreak::"),
    ("firebreak::server::connections", "firebreak::listener"),
    ("firebreak::server::probes", "firebreak::probe"),
    ("firebreak::server::process::", "firebreak::server::"),
    ("firebreak::server::", "firebreak::"),
];

/// Formats events as `inner` does, with the released target.
pub(super) struct ReleasedTargets<F> {
    pub(super) inner: F,
    pub(super) format: LogFormat,
}

impl<S, N, F> FormatEvent<S, N> for ReleasedTargets<F>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
    F: FormatEvent<S, N>,
{
    fn format_event(
        &self,
        context: &FmtContext<'_, S, N>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        // The formatters take the target from static metadata, so it can be replaced only in their output.
        let mut line = String::new();
        self.inner.format_event(context, Writer::new(&mut line), event)?;
        replace_target(&mut line, event.metadata().target(), self.format);
        writer.write_str(&line)
    }
}

fn replace_target(line: &mut String, target: &str, format: LogFormat) {
    let Some((prefix, released)) = PREFIXES.iter().find(|(prefix, _)| target.starts_with(prefix))
    else {
        return;
    };
    // A field may quote the target too. In JSON the fields come before it, and in text after it.
    let position = match format {
        LogFormat::Json => line.rfind(target),
        LogFormat::Text => line.find(target),
    };
    if let Some(start) = position {
        line.replace_range(start..start + prefix.len(), released);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moved_modules_keep_their_released_targets() {
        let cases = [
            ("firebreak::cluster::k8s::watch::cache", "firebreak::k8s::watch::cache"),
            ("firebreak::server::connections", "firebreak::listener"),
            ("firebreak::server::probes::runner", "firebreak::probe::runner"),
            ("firebreak::server::process::serve", "firebreak::server::serve"),
            ("firebreak::server::controller::leader", "firebreak::controller::leader"),
            ("kube_client::client", "kube_client::client"),
        ];
        for (module, released) in cases {
            let mut line = format!("INFO {module}: started");
            replace_target(&mut line, module, LogFormat::Text);
            assert_eq!(line, format!("INFO {released}: started"));
        }
    }

    #[test]
    fn field_that_quotes_the_target_is_unchanged() {
        let module = "firebreak::server::webhook";
        let mut json = format!(r#"{{"user":"{module}","target":"{module}"}}"#);
        replace_target(&mut json, module, LogFormat::Json);
        assert_eq!(json, format!(r#"{{"user":"{module}","target":"firebreak::webhook"}}"#));

        let mut text = format!("INFO {module}: denied user={module}");
        replace_target(&mut text, module, LogFormat::Text);
        assert_eq!(text, format!("INFO firebreak::webhook: denied user={module}"));
    }
}
