//! The target string that the Litmus operator builds from an engine and that faults parse:
//! `kind:namespace:[names or labels]`, joined by semicolons.

use crate::base::object::Field;
use crate::chaos::Unreadable;

/// Placeholder kind that matches any pod in the namespace.
pub(super) const ANY_KIND: &str = "KIND";
/// Kind of a target that names pods directly.
pub(super) const POD_KIND: &str = "pod";

/// One entry of the target string, `kind:namespace:[names or labels]`.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct TargetEntry {
    pub(super) kind: String,
    pub(super) namespace: String,
    pub(super) selector: NamesOrLabels,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) enum NamesOrLabels {
    Names(Vec<String>),
    Labels(Vec<String>),
}

/// Returns the target string that the operator builds from an engine, and the path of the field it
/// comes from.
pub(super) fn build_target_string(
    spec: &Field<'_>,
    namespace: &str,
) -> Result<(String, String), Unreadable> {
    let selectors = spec.get("selectors");
    let workloads = selectors.get("workloads");
    let pods = selectors.get("pods");
    if workloads.is_set() {
        return Ok((join(&workloads, format_workload)?, workloads.path().to_owned()));
    }
    if pods.is_set() {
        return Ok((join(&pods, format_pods)?, pods.path().to_owned()));
    }
    if selectors.is_set() {
        return Err(selectors.unreadable("workloads or pods"));
    }
    let info = spec.get("appinfo");
    let text = |name: &'static str| Ok(info.get(name).string()?.unwrap_or_default());
    let kind = text("appkind")?;
    let app_namespace = text("appns")?;
    let labels = text("applabel")?;
    let path = info.path().to_owned();
    if [kind, app_namespace, labels].iter().all(|part| part.is_empty()) {
        return Ok((String::new(), path));
    }
    let kind = if kind.is_empty() { ANY_KIND } else { kind };
    let app_namespace = if app_namespace.is_empty() { namespace } else { app_namespace };
    Ok((format!("{kind}:{app_namespace}:[{labels}]"), path))
}

fn join(
    list: &Field<'_>,
    entry: fn(&Field<'_>) -> Result<String, Unreadable>,
) -> Result<String, Unreadable> {
    let entries: Result<Vec<String>, Unreadable> = list.items()?.iter().map(entry).collect();
    Ok(entries?.join(";"))
}

fn format_workload(entry: &Field<'_>) -> Result<String, Unreadable> {
    let text = |name: &'static str| Ok(entry.get(name).string()?.unwrap_or_default());
    let names = text("names")?;
    let labels = text("labels")?;
    let members = if names.is_empty() { labels } else { names };
    Ok(format!("{}:{}:[{members}]", text("kind")?, text("namespace")?))
}

fn format_pods(entry: &Field<'_>) -> Result<String, Unreadable> {
    let text = |name: &'static str| Ok(entry.get(name).string()?.unwrap_or_default());
    Ok(format!("{POD_KIND}:{}:[{}]", text("namespace")?, text("names")?))
}

/// Parses a target string as the faults do. An entry with too many or too few parts crashes them.
pub(super) fn parse_entries(text: &str, field: &str) -> Result<Vec<TargetEntry>, Unreadable> {
    if text.trim().is_empty() {
        return Ok(Vec::new());
    }
    let entry = |part: &str| {
        let parts = part.trim().split(':').collect::<Vec<_>>();
        // A fourth part specifies how labels are combined. Most versions ignore it and use the
        // union.
        let ([kind, namespace, members] | [kind, namespace, members, "union" | "intersection"]) =
            parts[..]
        else {
            let actual = format!("\"{}\"", part.trim());
            let accepted = "kind:namespace:[names or labels], joined by semicolons";
            return Err(Unreadable::new(field, actual, accepted));
        };
        let bare = members.trim();
        let bare = bare.strip_prefix('[').unwrap_or(bare);
        let bare = bare.strip_suffix(']').unwrap_or(bare);
        let list = || bare.split(',').map(str::to_owned).collect();
        Ok(TargetEntry {
            kind: kind.to_owned(),
            namespace: namespace.to_owned(),
            selector: match bare {
                "" => NamesOrLabels::Names(Vec::new()),
                _ if bare.contains('=') => NamesOrLabels::Labels(list()),
                _ => NamesOrLabels::Names(list()),
            },
        })
    };
    text.split(';').map(entry).collect()
}
