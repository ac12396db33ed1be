//! What to restore to, as the user writes it and as it is shown.

use jiff::tz::TimeZone;
use jiff::{Timestamp, Zoned};

use crate::base::calendar::parse_own_duration;
use crate::recover::target::Target;

pub(super) fn parse_target(text: &str) -> Result<Target, String> {
    target_at(text.trim(), Timestamp::now())
}

fn target_at(text: &str, now: Timestamp) -> Result<Target, String> {
    if text == "latest" {
        return Ok(Target::Latest);
    }
    let time = if let Some(age) = text.strip_suffix("ago") {
        let age = parse_own_duration(age.trim()).map_err(|error| error.to_string())?;
        now.checked_sub(age).and_then(|time| Timestamp::from_second(time.as_second())).ok()
    } else {
        let with_offset =
            text.strip_suffix(" UTC").map_or(text.to_owned(), |time| format!("{time}Z"));
        with_offset.parse().ok().or_else(|| Some(text.parse::<Zoned>().ok()?.timestamp()))
    };

    // PostgreSQL stamps its commits to the microsecond.
    match time.and_then(|time| Timestamp::from_microsecond(time.as_microsecond()).ok()) {
        Some(time) => Ok(Target::Time(time)),
        None if text.parse::<jiff::civil::DateTime>().is_ok() => Err(
            "the time has no zone, expected one at its end, such as Z, +01:00 or [Europe/Berlin]"
                .to_owned(),
        ),
        None => {
            Err(r#"expected a time such as "20m ago" or "2027-03-08 14:05:00+01:00", or latest"#
                .to_owned())
        }
    }
}

/// The name becomes an argument in the scripts of operators, so it may have nothing that a shell reads.
pub(super) fn parse_backup(text: &str) -> Result<Target, &'static str> {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "._:-".contains(letter);
    if !text.starts_with(char::is_alphanumeric) || !text.chars().all(is_plain) {
        return Err("expected a name of letters, digits, dots, colons, dashes and underscores");
    }
    Ok(Target::Backup(text.to_owned()))
}

/// Returns a time in UTC, and in the user's zone if that differs.
pub(super) fn show_time(time: Timestamp) -> String {
    let utc = time.strftime("%F %T%.f UTC");
    let local = time.to_zoned(TimeZone::system());
    if local.offset().is_zero() {
        return utc.to_string();
    }
    format!("{utc} ({})", local.strftime("%F %T %Z"))
}

pub(super) fn describe(target: &Target) -> String {
    match target {
        Target::Time(time) => format!("as it was at {}", show_time(*time)),
        Target::Backup(name) => format!("from the backup {name}"),
        Target::Latest => "with all that is in its backups".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp::constant(1_800_000_000, 900);

    #[test]
    fn time_is_read_in_its_zone_and_to_the_microsecond() {
        let expected = Target::Time("2027-01-15T07:40:00Z".parse().unwrap());
        for text in [
            "20m ago",
            "2027-01-15T07:40:00.0000009Z",
            "2027-01-15 07:40:00 UTC",
            "2027-01-15 08:40+01:00",
            "2027-01-15 07:40:00+00",
            "2027-01-15 08:40[Europe/Berlin]",
        ] {
            assert_eq!(target_at(text, NOW).as_ref(), Ok(&expected), "{text}");
        }
        let exact = target_at("2027-01-15T07:40:00.123456Z", NOW).unwrap();
        assert_eq!(exact.options().plain(), "--to 2027-01-15T07:40:00.123456Z");
        assert!(target_at("2027-01-15 07:40:00", NOW).unwrap_err().contains("no zone"));
    }

    #[test]
    fn any_string_is_rejected_or_survives_being_printed() {
        let parts = [
            "",
            "20",
            "m",
            "h",
            " ",
            "ago",
            "2027-01-15",
            "T",
            "07:40",
            "Z",
            "+",
            "-",
            "[",
            "é",
            "9999999999999",
            " UTC",
        ];
        // Each number stands for four parts.
        for number in 0..parts.len().pow(4) {
            let part = |position| parts[number / parts.len().pow(position) % parts.len()];
            let text: String = (0..4).map(part).collect();
            if let Ok(target) = target_at(&text, NOW) {
                assert_eq!(
                    target_at(&target.options().plain().replace("--to ", ""), NOW),
                    Ok(target),
                    "{text}"
                );
            }
        }
    }
}
