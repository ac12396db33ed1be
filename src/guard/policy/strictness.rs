//! Says for each setting of a policy which of its values are stricter. A change of a setting that
//! has no row here is never known to be safe.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::Value;

use crate::base::calendar::parse_own_duration;

/// How the values of a setting are ordered. Unless a default was filled in, an unset one allows the most.
#[derive(Clone, Copy)]
enum Order {
    /// A lower number or duration is stricter.
    Ceiling,
    /// A higher number or percentage is stricter.
    Floor,
    /// `true` is stricter.
    Switch,
    /// These values, from the most permissive to the strictest.
    Ranked(&'static [&'static str]),
    /// A list with fewer entries is stricter.
    Permits,
    /// A list with more entries is stricter.
    Forbids,
    /// More or longer blackouts are stricter.
    Blackouts,
    /// Each value allows something that the others deny.
    Unordered,
    /// Both of the other values are stricter than `Either`.
    Scope,
    /// Fewer or shorter times of day are stricter.
    Hours,
    /// It is compared with the other policies in view.
    Elsewhere,
}

const WARN_OR_DENY: Order = Order::Ranked(&["Warn", "Deny"]);
const PRIMARY: Order = Order::Ranked(&["WithHealthyStandby", "Never"]);

/// A path that ends in a dot stands for all settings below it.
const ORDERS: &[(&str, Order)] = &[
    ("deletions.enforcement", Order::Elsewhere),
    ("deletions.evenIfDataStays", Order::Switch),
    ("deletions.keepVolumes", Order::Elsewhere),
    ("deletions.maxBackupAge", Order::Ceiling),
    ("deletions.maxConfirmationAge", Order::Ceiling),
    ("deletions.require", Order::Ranked(&["Backup", "Confirmation"])),
    ("deletions.secondPerson", Order::Switch),
    // `Chaos` binds evictions by every limit, and `Maintenance` guards quorum without any.
    ("drains.judgeAs", Order::Unordered),
    ("drains.judgeAutoscalers", Order::Switch),
    ("drains.whenStuck", WARN_OR_DENY),
    ("limits.accounts.allow", Order::Permits),
    ("limits.actions.allow", Order::Permits),
    ("limits.actions.deny", Order::Forbids),
    ("limits.database.backup.maxAge", Order::Ceiling),
    ("limits.database.backup.maxArchiveLag", Order::Ceiling),
    ("limits.database.backup.maxRestoreTestAge", Order::Ceiling),
    ("limits.database.backup.onUnknown", Order::Ranked(&["Allow", "Warn", "Deny"])),
    ("limits.database.backup.requirePointInTime", Order::Switch),
    ("limits.database.dependencies", WARN_OR_DENY),
    ("limits.database.maxReplicationLag", Order::Ceiling),
    ("limits.database.maxUnits", Order::Ceiling),
    ("limits.database.minStandbys", Order::Floor),
    ("limits.database.primary", PRIMARY),
    ("limits.database.primaryInRuns", PRIMARY),
    // Where every member takes writes, `Keep` lets the quorum decide, and `Ignore` protects each member.
    ("limits.database.quorum", Order::Unordered),
    ("limits.database.state", Order::Ranked(&["Any", "Healthy"])),
    ("limits.database.writeStalls", WARN_OR_DENY),
    ("limits.effects", Order::Permits),
    ("limits.intensity.", Order::Ceiling),
    ("limits.maxConcurrent", Order::Ceiling),
    ("limits.maxDuration", Order::Ceiling),
    ("limits.maxDurations.", Order::Ceiling),
    ("limits.maxNamespaces", Order::Ceiling),
    ("limits.maxNodes", Order::Ceiling),
    ("limits.maxPods", Order::Ceiling),
    ("limits.maxSharePercent", Order::Ceiling),
    ("limits.minHealthy", Order::Floor),
    ("limits.minInterval", Order::Floor),
    ("limits.optIn.label", Order::Unordered),
    ("limits.optIn.scope", Order::Scope),
    ("limits.optIn.value", Order::Unordered),
    ("limits.protected", Order::Switch),
    ("limits.requireRecognition", Order::Switch),
    ("limits.respectBudgets", Order::Switch),
    ("onBreach", Order::Ranked(&["Report", "Abort"])),
    ("suspectedChaos", Order::Ranked(&["Audit", "Warn", "Deny"])),
    ("teams.enforcement", Order::Elsewhere),
    ("teams.isolate", Order::Switch),
    ("teams.requireConsent", Order::Switch),
    ("teams.secondPerson", Order::Forbids),
    ("teams.trustedNamespaces", Order::Elsewhere),
    ("updates.whenHarmful", WARN_OR_DENY),
    ("windows.allow", Order::Hours),
    ("windows.blackouts", Order::Blackouts),
    ("windows.timeZone", Order::Unordered),
];

/// Maximum number of characters of a value that a message quotes.
const MAX_QUOTED_CHARS: usize = 80;

fn order_of(path: &str) -> Option<Order> {
    let is_for = |row: &str| row == path || row.ends_with('.') && path.starts_with(row);
    ORDERS.iter().find(|(row, _)| is_for(row)).map(|(_, order)| *order)
}

/// Describes each setting at or below `path` whose new value is not known to be as strict as the old one.
pub(super) fn relaxations(path: &str, old: &Value, new: &Value) -> Vec<String> {
    let order = order_of(path);
    if old == new || order.is_some_and(|order| order.allows_no_more(old, new)) {
        return Vec::new();
    }
    let is_section = order.is_none() && (old.is_object() || new.is_object());
    if !is_section {
        return vec![describe(path, old, new)];
    }
    let mut names: Vec<&String> =
        [old, new].into_iter().filter_map(Value::as_object).flat_map(|all| all.keys()).collect();
    names.sort();
    names.dedup();
    let below = |name: &String| relaxations(&format!("{path}.{name}"), &old[name], &new[name]);
    let found: Vec<String> = names.into_iter().flat_map(below).collect();
    if new.is_null() && !found.is_empty() {
        return vec![format!("it removes {path}")];
    }
    found
}

pub(super) fn describe(path: &str, old: &Value, new: &Value) -> String {
    match (old, new) {
        (_, Value::Null) => format!("it removes {path}, which was {}", quote(old)),
        (Value::Null, _) => format!("it sets {path} to {}", quote(new)),
        (Value::Object(_), Value::Object(_)) | (Value::Array(_), Value::Array(_)) => {
            differences(path, old, new).join(", and ")
        }
        (Value::String(old), Value::String(new)) => {
            let [old, new] = from_first_difference(old, new);
            format!("it changes {path} from {old} to {new}")
        }
        _ => format!("it changes {path} from {} to {}", quote(old), quote(new)),
    }
}

/// Describes the innermost parts in which two sections or two lists differ.
fn differences(path: &str, old: &Value, new: &Value) -> Vec<String> {
    if let (Some(before), Some(after)) = (old.as_object(), new.as_object()) {
        let names: BTreeSet<&String> = before.keys().chain(after.keys()).collect();
        let changed = names.into_iter().filter(|name| old[name] != new[name]);
        let below = |name: &String| describe(&format!("{path}.{name}"), &old[name], &new[name]);
        return changed.map(below).collect();
    }

    let [before, after] = [old, new].map(entries);
    let removed: Vec<&Value> = before.iter().filter(|entry| !after.contains(entry)).collect();
    let added: Vec<&Value> = after.iter().filter(|entry| !before.contains(entry)).collect();
    if let ([removed @ Value::Object(_)], [added @ Value::Object(_)]) = (&removed[..], &added[..]) {
        return vec![describe(&format!("{path}[]"), removed, added)];
    }

    let removals = removed.iter().map(|entry| format!("it removes {} from {path}", quote(entry)));
    let additions = added.iter().map(|entry| format!("it adds {} to {path}", quote(entry)));
    let changes: Vec<String> = removals.chain(additions).collect();
    if changes.is_empty() { vec![format!("it reorders {path}")] } else { changes }
}

/// Quotes two texts. If they are too long for that, both start shortly before the first word in which they differ.
fn from_first_difference(old: &str, new: &str) -> [String; 2] {
    const WORDS_BEFORE: usize = 2;

    let words = [old, new].map(|text| text.split_whitespace().collect::<Vec<_>>());
    let same = words[0].iter().zip(&words[1]).take_while(|(old, new)| old == new).count();
    let is_cut = [old, new].iter().any(|text| text.chars().count() > MAX_QUOTED_CHARS);
    let start = if is_cut { same.saturating_sub(WORDS_BEFORE) } else { 0 };
    words.map(|words| {
        let rest = quote(&words[start..].join(" ").into());
        if start > 0 { format!("…{rest}") } else { rest }
    })
}

pub(super) fn quote(value: &Value) -> String {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    match text.char_indices().nth(MAX_QUOTED_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text,
    }
}

/// Returns the entries of a list. There are none if it is unset.
pub(super) fn entries(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

impl Order {
    fn allows_no_more(self, old: &Value, new: &Value) -> bool {
        if old.is_null() {
            return true;
        }
        match self {
            Self::Ceiling => is_at_least(old, new),
            Self::Floor => is_at_least(new, old),
            Self::Switch => old == false,
            Self::Ranked(values) => {
                let rank = |value: &Value| values.iter().position(|name| value == name);
                rank(new) >= rank(old)
            }
            Self::Permits => {
                new.is_array() && entries(new).iter().all(|entry| entries(old).contains(entry))
            }
            Self::Forbids => entries(old).iter().all(|entry| entries(new).contains(entry)),
            Self::Blackouts => entries(old)
                .iter()
                .all(|blackout| entries(new).iter().any(|kept| is_extension_of(kept, blackout))),
            Self::Unordered => false,
            Self::Scope => old == "Either",
            Self::Hours => {
                let was_open = |hours: &Value| entries(old).iter().any(|all| contains(all, hours));
                new.is_array() && entries(new).iter().all(was_open)
            }
            Self::Elsewhere => true,
        }
    }
}

/// Whether a blackout is the old one, or differs from that only by an earlier start or a later end.
fn is_extension_of(new: &Value, old: &Value) -> bool {
    let time = |blackout: &Value, end: &str| blackout[end].as_str()?.parse::<Timestamp>().ok();
    let other_fields = |blackout: &Value| {
        let mut fields = blackout.as_object().cloned().unwrap_or_default();
        // The API server adds the switches that are off.
        fields.retain(|name, value| name != "from" && name != "to" && *value != false);
        fields
    };

    other_fields(new) == other_fields(old)
        && time(new, "from") <= time(old, "from")
        && time(new, "to") >= time(old, "to")
}

/// Reads a number, a percentage or a duration.
pub(crate) fn amount(text: &str) -> Option<f64> {
    let number = text.trim_end_matches('%').parse().ok();
    number.or_else(|| parse_own_duration(text).ok().map(|duration| duration.as_secs_f64()))
}

/// Whether both are set, and `high` is never below `low`.
fn is_at_least(high: &Value, low: &Value) -> bool {
    let number = |value: &Value| value.as_f64().or_else(|| amount(value.as_str()?));
    let is_percentage = |value: &Value| value.as_str().is_some_and(|text| text.ends_with('%'));
    let Some((high_number, low_number)) = number(high).zip(number(low)) else {
        return false;
    };
    match (is_percentage(high), is_percentage(low)) {
        // A percentage is rounded up, so it stands for at least one pod.
        (true, false) => low_number <= high_number.min(1.0),
        (false, true) => low_number <= 0.0,
        (true, true) | (false, false) => high_number >= low_number,
    }
}

/// Whether the allowed hours `outer` contain `inner`.
fn contains(outer: &Value, inner: &Value) -> bool {
    let has_days = outer["days"].is_null()
        || inner["days"].is_array()
            && entries(&inner["days"]).iter().all(|day| entries(&outer["days"]).contains(day));
    let [from, to] = ["from", "to"].map(|end| outer[end].as_str());
    let [own_from, own_to] = ["from", "to"].map(|end| inner[end].as_str());
    // Hours that pass midnight end on another day, so they are compared only with their like.
    let ends_on_same_day = (from < to) == (own_from < own_to);
    has_days && ends_on_same_day && from <= own_from && own_to <= to
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::crds::spec_schema;
    use crate::api::policy::POLICY;

    fn unordered_settings(path: &str, schema: &Value, found: &mut Vec<String>) {
        match schema["properties"].as_object() {
            Some(fields) => {
                for (name, field) in fields {
                    unordered_settings(
                        format!("{path}.{name}").trim_start_matches('.'),
                        field,
                        found,
                    );
                }
            }
            None if order_of(path).or(order_of(&format!("{path}."))).is_none() => {
                found.push(path.to_owned());
            }
            None => {}
        }
    }

    #[test]
    fn every_setting_has_an_order_unless_it_selects_or_is_an_expression() {
        let mut found = Vec::new();
        unordered_settings("", spec_schema(POLICY).unwrap(), &mut found);
        found.retain(|path| !path.starts_with("protects."));
        assert_eq!(found, ["edition", "enforcement", "matchConditions", "rules", "variables"]);
    }

    #[test]
    fn freeze_may_grow_at_either_end_but_not_shrink() {
        let freeze = |from: u8, to: u8| {
            let day = |day: u8| format!("2027-12-{day}T00:00:00Z");
            serde_json::json!([{"name": "freeze", "from": day(from), "to": day(to)}])
        };

        for (from, to, is_relaxed) in
            [(11, 20, false), (12, 21, false), (13, 20, true), (11, 19, true)]
        {
            let found = relaxations("windows.blackouts", &freeze(12, 20), &freeze(from, to));
            assert_eq!(!found.is_empty(), is_relaxed, "{from} to {to}");
        }
    }

    #[test]
    fn setting_without_an_order_is_never_known_to_be_stricter() {
        let added = relaxations("limits.future", &Value::Null, &true.into());
        assert_eq!(added, ["it sets limits.future to true"]);
    }
}
