//! Suggests the name that a misspelled one was meant to be.

/// Longest name that is compared. The cost of a comparison grows with the lengths.
const MAX_NAME_BYTES: usize = 320;

/// Returns the candidate that is closest to `name`, ignoring case: one that is a few letters away,
/// or else one that starts or ends with `name`.
pub(crate) fn nearest<'n>(
    name: &str,
    candidates: impl IntoIterator<Item = &'n str>,
) -> Option<&'n str> {
    if name.len() > MAX_NAME_BYTES {
        return None;
    }
    let wanted = name.to_lowercase();
    let length = wanted.chars().count();
    let rank = |candidate: &'n str| {
        let other = candidate.to_lowercase();
        let distance = strsim::osa_distance(&wanted, &other);
        let is_close = distance <= (length + 1) / 4 + usize::from(length > 7);
        let is_part = length > 2 && (other.starts_with(&wanted) || other.ends_with(&wanted));
        let is_longer = other.len() > 2 && wanted.starts_with(&other);
        (is_close || is_part || is_longer).then_some((!is_close, distance, candidate))
    };
    let others = candidates.into_iter().filter(|it| *it != name);
    let (.., closest) = others.filter_map(rank).min()?;
    Some(closest)
}

/// Whether two names differ by one letter. Those that differ in a number are siblings, such as team-1 and team-2.
pub(super) fn is_typo_of(name: &str, other: &str) -> bool {
    let digits = |text: &str| text.chars().filter(char::is_ascii_digit).collect::<String>();
    strsim::osa_distance(name, other) == 1 && digits(name) == digits(other)
}

/// Returns ``; did you mean `NAME`?``, or an empty string without a name.
pub(crate) fn did_you_mean(name: Option<&str>) -> String {
    name.map_or_else(String::new, |name| format!("; did you mean `{name}`?"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nearest_name_is_a_few_letters_away_or_a_completion() {
        let names = ["minHealthy", "maxSharePercent", "maxPods", "maxNodes", "Mon", "to"];
        let cases = [
            ("minHealty", Some("minHealthy")),
            ("min_healthy", Some("minHealthy")),
            ("MAXPODS", Some("maxPods")),
            ("maxShare", Some("maxSharePercent")),
            ("Monday", Some("Mon")),
            ("timeout", None),
            ("severity", None),
            ("", None),
        ];
        for (name, expected) in cases {
            assert_eq!(nearest(name, names), expected, "{name}");
        }
    }
}
