//! Renders the templates of reports and of the console. Every value is escaped according to the
//! extension of the template.

use std::sync::LazyLock;
use std::time::Duration;

use include_dir::{Dir, include_dir};
use jiff::Timestamp;
use minijinja::value::Rest;
use minijinja::{AutoEscape, Environment, Error, HtmlEscape, Output, State, Value};

use super::formats::{junit, markdown};
use crate::base::advice::{Command, Destination};
use crate::base::calendar::{format_age, format_measured};
use crate::base::object::escape_invisible;
use crate::risk::Severity;

static FILES: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/src/cli/report/assets");

static ENVIRONMENT: LazyLock<Environment<'static>> = LazyLock::new(|| {
    let mut environment = Environment::new();
    environment.set_trim_blocks(true);
    environment.set_lstrip_blocks(true);
    environment.set_keep_trailing_newline(true);
    environment.set_loader(|name| Ok(asset(name).map(str::to_owned)));
    environment.set_auto_escape_callback(|name| match name.rsplit('.').next() {
        Some("jinja") => AutoEscape::Custom("markdown"),
        Some("xml") => AutoEscape::Custom("xml"),
        _ => AutoEscape::Html,
    });
    environment.set_formatter(escape);
    environment.add_function("command", command_line);
    environment.add_filter("time", time);
    environment.add_filter("relative", relative);
    environment.add_filter("duration", duration);
    environment.add_filter("severity_tone", severity_tone);
    environment
});

/// Returns the embedded file at this path below `assets`.
pub(crate) fn asset(name: &str) -> Option<&'static str> {
    FILES.get_file(name)?.contents_utf8()
}

pub(crate) fn render(template: &str, context: &serde_json::Value) -> anyhow::Result<String> {
    Ok(ENVIRONMENT.get_template(template)?.render(context)?)
}

fn escape(out: &mut Output<'_>, state: &State<'_, '_>, value: &Value) -> Result<(), Error> {
    if value.is_none() {
        return Ok(());
    }
    let text = value.to_string();
    Ok(match state.auto_escape() {
        _ if value.is_safe() => out.write_str(&text),
        AutoEscape::Custom("markdown") => out.write_str(&markdown::escape_all(&text)),
        AutoEscape::Custom(_) => out.write_str(&junit::escape_attribute(&text)),
        // `##` would start a command of a CI runner in a job log.
        AutoEscape::None | AutoEscape::Html | _ => {
            out.write_str(&HtmlEscape(&escape_invisible(&text)).to_string().replace("##", "#&#35;"))
        }
    }?)
}

/// Returns a command for the cluster of the page. Each of `values` is one more argument.
fn command_line(state: &State<'_, '_>, words: &str, values: Rest<String>) -> String {
    let destination = state.lookup("destination").and_then(|value| {
        serde_json::from_value::<Destination>(serde_json::to_value(value).ok()?).ok()
    });
    let command = Command::default().args(words.split(' ')).args(values.0);
    command.line(&destination.unwrap_or_default())
}

/// Returns the CSS class of the badge for a severity.
fn severity_tone(name: &str) -> &'static str {
    match Severity::named(name).unwrap_or(Severity::Unknown) {
        Severity::Critical | Severity::High => "bad",
        Severity::Medium | Severity::Unknown => "warn",
        Severity::Low => "info",
    }
}

/// Formats a time in UTC.
fn time(text: &str, format: Option<&str>) -> String {
    let format = format.unwrap_or("%Y-%m-%d %H:%M UTC");
    text.parse::<Timestamp>().map(|it| it.strftime(format).to_string()).unwrap_or_default()
}

/// Formats a time relative to `now`, such as `3h ago`.
fn relative(text: &str, now: &str) -> String {
    let (Ok(time), Ok(now)) = (text.parse::<Timestamp>(), now.parse::<Timestamp>()) else {
        return String::new();
    };
    let distance = format_age(now.duration_since(time).unsigned_abs());
    if time <= now { format!("{distance} ago") } else { format!("in {distance}") }
}

/// Formats a number of seconds.
pub(in crate::cli) fn duration(seconds: f64) -> String {
    format_measured(Duration::try_from_secs_f64(seconds.max(0.0)).unwrap_or(Duration::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_and_relative_times_are_short() {
        let all = [-1.0, 0.004_2, 19.1, 900.0].map(duration);
        assert_eq!(all, ["0s", "4.2ms", "19.1s", "15m"]);
        let now = "2026-11-21T10:00:00Z";
        assert_eq!(relative("2026-11-21T07:30:00Z", now), "2h ago");
        assert_eq!(relative("2026-11-21T10:01:30Z", now), "in 90s");
    }

    /// Escaping is lost only where a template turns it off.
    #[test]
    fn no_template_turns_escaping_off() {
        for file in FILES.dirs().filter(|it| !it.path().ends_with("vendor")).flat_map(Dir::files) {
            let text = file.contents_utf8().unwrap().replace(' ', "");
            assert!(
                !text.contains("|safe") && !text.contains("autoescape"),
                "{}",
                file.path().display()
            );
        }
    }
}
