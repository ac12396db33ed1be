//! Log setup, and one log line per verdict or backup injection. Object contents and keys are never
//! logged.

use std::panic;
use std::time::Duration;

use tracing::level_filters::LevelFilter;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::fmt;
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::util::SubscriberInitExt as _;

use crate::backup::Injection;
use crate::base::request::Request;
use crate::cluster::config::{LogConfig, LogFormat, LogLevel};
use crate::guard::judge::Verdict;
use crate::guard::policy::Violation;

/// Installs the global logger, which writes to standard error.
///
/// # Errors
///
/// Fails if a logger is already installed.
pub(crate) fn init(log: LogConfig) -> anyhow::Result<()> {
    let level = level_filter(log.level);
    let targets =
        Targets::new().with_target("firebreak", level).with_default(level.min(LevelFilter::WARN));
    let layer = fmt::layer().with_writer(std::io::stderr).with_ansi(false);
    let registry = tracing_subscriber::registry().with(targets);
    match log.format {
        LogFormat::Json => {
            let layer = layer.json().flatten_event(true).with_current_span(false);
            registry.with(layer).try_init()?;
        }
        LogFormat::Text => registry.with(layer).try_init()?,
    }

    panic::set_hook(Box::new(|info| {
        // The panic message is omitted because it could quote an object.
        let location = info.location().map(ToString::to_string);
        tracing::error!(place = location, "thread panicked");
    }));
    Ok(())
}

fn level_filter(level: LogLevel) -> LevelFilter {
    match level {
        LogLevel::Error => LevelFilter::ERROR,
        LogLevel::Warn => LevelFilter::WARN,
        LogLevel::Info => LevelFilter::INFO,
        LogLevel::Debug => LevelFilter::DEBUG,
        LogLevel::Trace => LevelFilter::TRACE,
    }
}

/// Logs a verdict. Requests that pass without being judged are logged at debug level. So are dry
/// runs that violate nothing, which GitOps controllers send for every object at every sync.
pub(crate) fn log_verdict(uid: &str, request: &Request, verdict: &Verdict, took: Duration) {
    macro_rules! line {
        ($level:expr) => {
            tracing::event!(
                $level,
                uid,
                kind = verdict.subject.kind,
                namespace = verdict.subject.namespace,
                name = verdict.subject.name,
                subresource = request.subresource,
                operation = ?request.operation,
                user = request.user.name,
                decision = verdict.decision.name(),
                reasons = reasons(verdict),
                would_deny = verdict.would_be_denied().then_some(true),
                passed = verdict.passed.map(|pass| pass.reason),
                microseconds = u64::try_from(took.as_micros()).unwrap_or(u64::MAX),
                dry_run = request.dry_run,
                "returned verdict for admission request"
            )
        };
    }
    if verdict.passed.is_some() || request.dry_run && verdict.violations.is_empty() {
        line!(tracing::Level::DEBUG);
    } else {
        line!(tracing::Level::INFO);
    }
}

fn reasons(verdict: &Verdict) -> String {
    let names = verdict.violations.iter().map(Violation::reason_name);
    names.collect::<Vec<_>>().join(",")
}

/// Logs the outcome of applying backup defaults to a database. An outcome without a patch or
/// warnings is logged at debug level.
pub(crate) fn log_backup_injection(
    uid: &str,
    request: &Request,
    injection: &Injection,
    took: Duration,
) {
    let left = injection.left.as_ref();
    macro_rules! line {
        ($level:expr) => {
            tracing::event!(
                $level,
                uid,
                kind = request.target.kind,
                namespace = request.target.namespace,
                name = request.target.name,
                operation = ?request.operation,
                user = request.user.name,
                defaults = injection.defaults,
                added = injection.patch.len(),
                left = left.map(|left| left.why.name()),
                why = left.map(|left| left.message.as_str()),
                warnings = injection.warnings.len(),
                microseconds = u64::try_from(took.as_micros()).unwrap_or(u64::MAX),
                dry_run = request.dry_run,
                "evaluated backup defaults for database"
            )
        };
    }
    if injection.patch.is_empty() && injection.warnings.is_empty() {
        line!(tracing::Level::DEBUG);
    } else {
        line!(tracing::Level::INFO);
    }
}
