//! Validation of BackupDefaults beyond what deserialization checks.

use super::dialect::Dialect;
use crate::api::backup_defaults::{BackupDefaultsSpec, ScheduleSpec};
use crate::base::object::{Field, Unreadable};

/// Returns all validation errors of `spec`. `root` is its field in the object, and `dialects` are
/// the kinds that it names explicitly.
pub(super) fn validate_spec(
    root: &Field<'_>,
    spec: &BackupDefaultsSpec,
    dialects: &[&Dialect],
) -> Vec<Unreadable> {
    let mut errors = validate_storage(&root.get("storage"), spec);
    errors.extend(validate_settings(root, spec));
    errors.extend(validate_schedules(&root.get("schedules"), spec, dialects));
    let unsupported = dialects.iter().filter_map(|dialect| (dialect.unsupported_setting)(spec));
    errors.extend(unsupported.map(|(field, accepted)| {
        let at = field.split('.').fold(root.clone(), |at, key| at.get(key));
        at.unreadable(accepted)
    }));
    errors
}

/// Returns an error for `field` if `is_invalid` is true.
fn error_if(is_invalid: bool, field: &Field<'_>, accepted: &str) -> Option<Unreadable> {
    is_invalid.then(|| field.unreadable(accepted))
}

fn validate_storage(storage: &Field<'_>, spec: &BackupDefaultsSpec) -> Vec<Unreadable> {
    let s3 = storage.get("s3");
    let prefix = spec.storage.s3.prefix.as_deref();
    let epoch = spec.storage.epoch.as_deref();
    let url = spec.storage.s3.endpoint_url.as_deref();
    let errors = [
        error_if(
            prefix.is_some_and(|prefix| !is_prefix_template(prefix)),
            &s3.get("prefix"),
            "a path that contains both {namespace} and {name}, in separate segments, so that no two databases share it",
        ),
        error_if(
            epoch.is_some_and(|epoch| !is_path_segment(epoch)),
            &storage.get("epoch"),
            "letters, digits, '-', '_' and '.'",
        ),
        error_if(
            url.is_some_and(|url| !is_url(url)),
            &s3.get("endpointUrl"),
            "a URL such as \"https://s3.example.com\"",
        ),
    ];
    errors.into_iter().flatten().collect()
}

fn validate_settings(root: &Field<'_>, spec: &BackupDefaultsSpec) -> Vec<Unreadable> {
    let window = spec.recovery_window.as_deref();
    let mut errors = Vec::new();
    errors.extend(error_if(spec.jitter_minutes > 59, &root.get("jitterMinutes"), "0 to 59"));
    errors.extend(error_if(
        window.is_some_and(|window| !is_window(window)),
        &root.get("recoveryWindow"),
        "a number of days, weeks or months such as \"30d\"",
    ));
    let by_kind = [
        ("images", spec.images.keys().collect::<Vec<_>>()),
        ("overrides", spec.overrides.keys().collect()),
    ];
    for (at, kinds) in by_kind {
        errors.extend(kinds.into_iter().filter_map(|kind| {
            let is_supported = Dialect::all().any(|dialect| dialect.is_named(kind));
            error_if(!is_supported, &root.get(at).get(kind), "a supported database kind")
        }));
    }
    errors
}

fn validate_schedules(
    field: &Field<'_>,
    spec: &BackupDefaultsSpec,
    dialects: &[&Dialect],
) -> Vec<Unreadable> {
    let items = field.items().unwrap_or_default();
    let mut errors = Vec::new();
    errors.extend(error_if(items.is_empty(), field, "at least one schedule"));
    let mut names = Vec::new();
    for (item, schedule) in items.iter().zip(&spec.schedules) {
        let is_duplicate = names.contains(&schedule.name.as_str());
        let is_valid_name = is_name(&schedule.name);
        errors.extend(error_if(is_duplicate, &item.get("name"), "a unique name"));
        errors.extend(error_if(
            !is_valid_name,
            &item.get("name"),
            "lower-case letters, digits and '-'",
        ));
        let keep_in_range = (1..=1000).contains(&schedule.keep);
        errors.extend(error_if(!keep_in_range, &item.get("keep"), "1 to 1000"));
        if let Err(accepted) = check_expressible(schedule, dialects) {
            errors.push(item.get("schedule").unreadable(accepted));
        }
        names.push(&schedule.name);
    }
    errors
}

/// Checks that every explicitly named kind can express the schedule. With `*`, one supported kind
/// is enough.
fn check_expressible(schedule: &ScheduleSpec, dialects: &[&Dialect]) -> Result<(), String> {
    let render = |dialect: &Dialect| dialect.cron_syntax.render(&schedule.schedule, 0);
    if Dialect::all().all(|dialect| render(dialect).is_err()) {
        let first = Dialect::all().next().map_or(Ok(String::new()), render);
        return first.map(|_| ());
    }
    for dialect in dialects {
        render(dialect).map_err(|accepted| format!("{accepted} ({})", dialect.kind))?;
    }
    Ok(())
}

fn is_name(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    !text.is_empty() && text.len() <= 32 && text.chars().all(is_allowed)
}

fn is_prefix_template(prefix: &str) -> bool {
    let rest = prefix.replace("{namespace}", "a").replace("{name}", "b");
    // Namespaces and names may contain '-', so in one segment a-b and c would collide with a and
    // b-c.
    let has_own_segment = |one: &str, other: &str| {
        let mut parts = prefix.split('/');
        parts.any(|part| part.contains(one) && !part.contains(other))
    };
    has_own_segment("{namespace}", "{name}")
        && has_own_segment("{name}", "{namespace}")
        && rest.split('/').all(is_path_segment)
}

/// Whether `text` is a valid path segment with no special meaning.
pub(super) fn is_path_segment(text: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    !text.is_empty() && text.chars().all(is_allowed) && text.starts_with(|c: char| c != '.')
}

fn is_url(url: &str) -> bool {
    let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let host = host.map(|host| host.strip_suffix('/').unwrap_or(host));
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || "-.:[]".contains(c);
    host.is_some_and(|host| !host.is_empty() && host.chars().all(is_allowed))
}

fn is_window(window: &str) -> bool {
    let digits = window.strip_suffix(['d', 'w', 'm']);
    digits.is_some_and(|digits| {
        !digits.starts_with('0')
            && !digits.is_empty()
            && digits.len() < 7
            && digits.bytes().all(|byte| byte.is_ascii_digit())
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::backup::{Defaults, KIND};
    use crate::base::object::Object;

    #[test]
    fn schedule_name_is_up_to_32_lowercase_characters() {
        for name in ["a", "db-1", &"a".repeat(32)] {
            assert!(is_name(name), "{name}");
        }
        for name in ["", "Daily", "a_b", &"a".repeat(33)] {
            assert!(!is_name(name), "{name}");
        }
    }

    #[test]
    fn url_has_only_scheme_and_host() {
        for url in ["https://s3.example.com", "http://minio:9000/"] {
            assert!(is_url(url), "{url}");
        }
        for url in ["s3.example.com", "https://", "https://a/b", "ftp://a"] {
            assert!(!is_url(url), "{url}");
        }
    }

    #[test]
    fn window_is_in_days_weeks_or_months() {
        for window in ["30d", "4w", "6m"] {
            assert!(is_window(window), "{window}");
        }
        for window in ["30", "d", "030d", "30h", "1234567d"] {
            assert!(!is_window(window), "{window}");
        }
    }

    #[test]
    fn jitter_over_59_and_epoch_with_slash_are_rejected() {
        let invalid_fields = |jitter: u32, epoch: &str| -> Vec<String> {
            let s3 = json!({"bucket": "b", "credentialsSecret": "keys"});
            let defaults = Object::new(json!({
                "apiVersion": "firebreak.dev/v1alpha1", "kind": KIND,
                "metadata": {"name": "default"},
                "spec": {
                    "appliesTo": {"databases": ["*"]}, "jitterMinutes": jitter,
                    "storage": {"name": "store", "epoch": epoch, "s3": s3},
                    "schedules": [{"name": "daily", "schedule": "0 2 * * *", "keep": 7}]
                }
            }))
            .unwrap();
            let problems = Defaults::compile([&defaults]).err().unwrap_or_default();
            problems.into_iter().map(|it| it.problem.field).collect()
        };
        assert!(invalid_fields(59, "2026.1").is_empty());
        let both = ["spec.storage.epoch", "spec.jitterMinutes"];
        assert_eq!(invalid_fields(60, "2026/1"), both);
    }
}
