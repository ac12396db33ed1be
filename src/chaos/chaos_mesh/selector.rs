//! Pod selection in Chaos Mesh: `selector`, `mode` and `value`, interpreted exactly as its
//! controller does.

use crate::base::object::Field;
use crate::base::selector::{LabelSelector, Operator, Requirement, expressions};
use crate::base::selector_text;
use crate::chaos::{
    Mode, Namespaces, NodeQuery, Phases, PodField, PodQuery, Selection, Target, Unreadable,
};

/// Settings of a Chaos Mesh installation that affect selection. The default is the least
/// restrictive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Installation {
    /// Whether namespaces must opt in with an annotation (`enableFilterNamespace`).
    pub filter_namespaces: bool,
}

/// Annotation with which a namespace opts in.
const OPT_IN: (&str, &str) = ("chaos-mesh.org/inject", "enabled");

/// Valid fields of a selector.
const FIELDS: &[&str] = &[
    "annotationSelectors",
    "expressionSelectors",
    "fieldSelectors",
    "labelSelectors",
    "namespaces",
    "nodeSelectors",
    "nodes",
    "podPhaseSelectors",
    "pods",
];

/// Pod fields supported in `fieldSelectors`.
const POD_FIELDS: &[(&str, PodField)] = &[
    ("metadata.name", PodField::Name),
    ("metadata.namespace", PodField::Namespace),
    ("spec.nodeName", PodField::NodeName),
    ("spec.restartPolicy", PodField::RestartPolicy),
    ("spec.schedulerName", PodField::SchedulerName),
    ("spec.serviceAccountName", PodField::ServiceAccountName),
    ("status.phase", PodField::Phase),
    ("status.podIP", PodField::PodIp),
    ("status.nominatedNodeName", PodField::NominatedNodeName),
];

/// Reads `selector`, `mode` and `value` from `parent`. A selector without namespaces selects in
/// `namespace`, or in all namespaces if that is `None`.
///
/// # Errors
///
/// Fails if Chaos Mesh would reject the selection.
pub(crate) fn target(parent: &Field<'_>, namespace: Option<&str>) -> Result<Target, Unreadable> {
    let selector = parent.get("selector");
    if !selector.is_set() {
        return Err(selector.unreadable("a selector"));
    }
    Ok(Target {
        selection: selection(&selector, namespace, Installation::default())?,
        mode: mode(parent)?,
        mode_field: parent.get("mode").path().to_owned(),
        value_field: parent.get("value").path().to_owned(),
        selector_field: selector.path().to_owned(),
    })
}

/// Reads a selector.
///
/// # Errors
///
/// Fails if Chaos Mesh would reject the selector.
pub fn selection(
    selector: &Field<'_>,
    namespace: Option<&str>,
    installation: Installation,
) -> Result<Selection, Unreadable> {
    let by_name = selector.get("pods").entries()?;
    let queries = if by_name.is_empty() {
        vec![pods_by_conditions(selector, namespace, installation)?]
    } else {
        let query = |(namespace, names)| pods_by_name(namespace, &names, installation);
        by_name.into_iter().map(query).collect::<Result<_, _>>()?
    };
    Ok(Selection { queries, ..Selection::default() })
}

/// Reads `mode` and `value` from `parent`.
///
/// # Errors
///
/// Fails if the mode is unknown, or the value is invalid for the mode.
pub fn mode(parent: &Field<'_>) -> Result<Mode, Unreadable> {
    let mode = parent.get("mode");
    let value = parent.get("value");
    match mode.required_string()? {
        "one" => value.string().map(|_| Mode::One),
        "all" => value.string().map(|_| Mode::All),
        "fixed" => parse_value(&value, u64::MAX).map(Mode::Fixed),
        "fixed-percent" => percent(&value).map(Mode::Percent),
        "random-max-percent" => percent(&value).map(Mode::UpToPercent),
        _ => Err(mode.unreadable("one of one, all, fixed, fixed-percent, random-max-percent")),
    }
}

fn percent(value: &Field<'_>) -> Result<u32, Unreadable> {
    let percent = parse_value(value, 100)?;
    Ok(u32::try_from(percent).unwrap_or(100))
}

/// Parses a 64-bit integer from a string. Rust's parser accepts the same input as Go's `Atoi`.
fn parse_value(value: &Field<'_>, max: u64) -> Result<u64, Unreadable> {
    let accepted = if max == u64::MAX {
        "a quoted integer greater than 0"
    } else {
        "a quoted integer from 1 to 100, without a percent sign"
    };
    let Ok(Some(text)) = value.string() else {
        return Err(value.unreadable(accepted));
    };
    let number = text.parse::<i64>().ok().and_then(|n| u64::try_from(n).ok());
    number.filter(|number| (1..=max).contains(number)).ok_or_else(|| value.unreadable(accepted))
}

/// Returns an error for each unknown selector field. The API server drops these silently, which
/// widens the selection.
pub(super) fn unknown_fields(selector: &Field<'_>) -> Vec<Unreadable> {
    let keys = selector.keys().into_iter().flatten();
    let unknown = keys.filter(|key| !FIELDS.contains(key));
    let dropped = "an unknown field (the API server drops it, so more pods match)";
    let accepted = || format!("one of {}", FIELDS.join(", "));
    unknown.map(|key| Unreadable::new(selector.get(key).path(), dropped, accepted())).collect()
}

/// Selects pods by name. All other fields of the selector are then ignored.
fn pods_by_name(
    namespace: &str,
    names: &Field<'_>,
    installation: Installation,
) -> Result<PodQuery, Unreadable> {
    Ok(PodQuery {
        namespaces: named_namespaces(vec![namespace.to_owned()], installation),
        names: Some(names.strings()?.unwrap_or_default()),
        ..PodQuery::default()
    })
}

fn pods_by_conditions(
    selector: &Field<'_>,
    namespace: Option<&str>,
    installation: Installation,
) -> Result<PodQuery, Unreadable> {
    Ok(PodQuery {
        namespaces: namespaces(selector, namespace, installation)?,
        labels: labels(selector)?,
        annotations: annotations(&selector.get("annotationSelectors"))?,
        fields: fields(&selector.get("fieldSelectors"))?,
        nodes: nodes(selector)?,
        phases: phases(&selector.get("podPhaseSelectors"))?,
        ..PodQuery::default()
    })
}

fn namespaces(
    selector: &Field<'_>,
    namespace: Option<&str>,
    installation: Installation,
) -> Result<Namespaces, Unreadable> {
    let listed = selector.get("namespaces").strings()?.unwrap_or_default();
    Ok(match (listed.is_empty(), namespace) {
        (false, _) => named_namespaces(expand_empty_namespace(listed), installation),
        (true, Some(namespace)) => named_namespaces(vec![namespace.to_owned()], installation),
        (true, None) => Namespaces::All,
    })
}

/// Expands each `""` entry. It lists the pods of all namespaces, but only those in the other listed
/// namespaces remain.
fn expand_empty_namespace(listed: Vec<String>) -> Vec<String> {
    let mut others: Vec<String> = listed.iter().filter(|n| !n.is_empty()).cloned().collect();
    others.sort();
    others.dedup();
    let entries = |entry: String| {
        if entry.is_empty() { others.clone() } else { vec![entry] }
    };
    listed.into_iter().flat_map(entries).collect()
}

fn named_namespaces(namespaces: Vec<String>, installation: Installation) -> Namespaces {
    if installation.filter_namespaces {
        Namespaces::Annotated {
            annotation: (OPT_IN.0.to_owned(), OPT_IN.1.to_owned()),
            of: Some(namespaces),
        }
    } else {
        Namespaces::Named(namespaces)
    }
}

fn labels(selector: &Field<'_>) -> Result<LabelSelector, Unreadable> {
    let mut requirements = Vec::new();
    for (key, value) in selector.get("labelSelectors").entries()? {
        requirements.push(validate_requirement(
            &value,
            Requirement::equals(key, value.required_string()?),
        )?);
    }
    let field = selector.get("expressionSelectors");
    for requirement in expressions(&field)? {
        requirements.push(validate_requirement(&field, requirement)?);
    }
    Ok(LabelSelector { requirements })
}

fn validate_requirement(
    field: &Field<'_>,
    requirement: Requirement,
) -> Result<Requirement, Unreadable> {
    match selector_text::validate(&requirement) {
        Ok(()) => Ok(requirement),
        Err(error) => Err(Unreadable::new(field.path(), error.to_string(), LABEL_RULES)),
    }
}

const LABEL_RULES: &str = "valid Kubernetes label keys and values";

/// Reads `annotationSelectors`, which are matched like labels. Each entry is formatted as
/// `key=value` and parsed as a label selector, so a comma or a space in the value changes the
/// meaning.
fn annotations(field: &Field<'_>) -> Result<LabelSelector, Unreadable> {
    let mut requirements = Vec::new();
    for (key, value) in field.entries()? {
        let text = format!("{key}={}", value.required_string()?);
        if key.is_empty() {
            continue;
        }
        let parsed = selector_text::parse(&text)
            .map_err(|error| Unreadable::new(value.path(), error.to_string(), LABEL_RULES))?;
        requirements.extend(parsed.requirements);
    }
    Ok(LabelSelector { requirements })
}

fn fields(field: &Field<'_>) -> Result<Vec<(PodField, String)>, Unreadable> {
    let mut fields = Vec::new();
    for (key, value) in field.entries()? {
        let Some((_, pod_field)) = POD_FIELDS.iter().find(|(name, _)| *name == key) else {
            let names: Vec<&str> = POD_FIELDS.iter().map(|(name, _)| *name).collect();
            let accepted = format!("one of {}", names.join(", "));
            return Err(Unreadable::new(value.path(), "an unsupported field", accepted));
        };
        fields.push((*pod_field, value.required_string()?.to_owned()));
    }
    Ok(fields)
}

/// Reads `nodes` and `nodeSelectors`. A node that matches either one is selected.
fn nodes(selector: &Field<'_>) -> Result<Option<NodeQuery>, Unreadable> {
    let names = selector.get("nodes").strings()?.unwrap_or_default();
    let labels = selector.get("nodeSelectors").string_map()?.unwrap_or_default();
    if names.is_empty() && labels.is_empty() {
        return Ok(None);
    }
    let labels = (!labels.is_empty()).then(|| LabelSelector::equalities(&labels));
    Ok(Some(NodeQuery { names, labels, ..NodeQuery::default() }))
}

/// Phases are joined with commas and parsed as a label selector: `Running`, `!Succeeded`.
fn phases(field: &Field<'_>) -> Result<Phases, Unreadable> {
    const ACCEPTED: &str = "pod phases such as Running or !Running";
    let joined = field.strings()?.unwrap_or_default().join(",");
    let invalid = |actual: String| Unreadable::new(field.path(), actual, ACCEPTED);
    let parsed = selector_text::parse(&joined).map_err(|error| invalid(error.to_string()))?;
    let mut phases = Phases::default();
    for requirement in parsed.requirements {
        match requirement.operator {
            Operator::Exists => phases.include.push(requirement.key),
            Operator::DoesNotExist => phases.exclude.push(requirement.key),
            Operator::In | Operator::NotIn => return Err(invalid(format!("\"{requirement}\""))),
        }
    }
    Ok(phases)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn read(selector: &Value) -> Result<Selection, Unreadable> {
        let field = Field::at("spec.selector", selector);
        selection(&field, Some("db"), Installation::default())
    }

    fn first_query(selector: &Value) -> PodQuery {
        read(selector).unwrap().queries.remove(0)
    }

    #[test]
    fn selector_defaults_to_the_object_namespace() {
        for selector in [json!({}), json!({"namespaces": []}), json!({"namespaces": null})] {
            let expected = Namespaces::Named(vec!["db".to_owned()]);
            assert_eq!(first_query(&selector).namespaces, expected);
        }
    }

    #[test]
    fn pod_names_override_all_other_conditions() {
        let query = first_query(&json!({"pods": {"x": ["a", "a"]}, "labelSelectors": {"!": "?"}}));
        assert_eq!(query.names, Some(vec!["a".to_owned(), "a".to_owned()]));
        assert!(query.labels.is_empty());
        let query = first_query(&json!({"pods": {}, "labelSelectors": {"app": "a"}}));
        assert_eq!((query.names, query.labels.to_string()), (None, "app=a".to_owned()));
    }

    #[test]
    fn unknown_selector_field_is_reported_and_ignored() {
        for typo in ["namespace", "labelSelector", "matchLabels", "phases"] {
            let selector = json!({typo: "x"});
            let errors = unknown_fields(&Field::at("spec.selector", &selector));
            assert_eq!(errors[0].field, format!("spec.selector.{typo}"));
            assert_eq!(first_query(&selector), first_query(&json!({})));
        }
    }

    #[test]
    fn empty_namespace_repeats_the_other_namespaces() {
        let query = first_query(&json!({"namespaces": ["", "b", "a", "b"]}));
        let expected = ["a", "b", "b", "a", "b"].map(str::to_owned).to_vec();
        assert_eq!(query.namespaces, Namespaces::Named(expected));
        let query = first_query(&json!({"namespaces": [""]}));
        assert_eq!(query.namespaces, Namespaces::Named(Vec::new()));
    }

    #[test]
    fn annotation_with_a_comma_is_two_requirements() {
        let query = first_query(&json!({"annotationSelectors": {"team": "a,b", "": "x"}}));
        assert_eq!(query.annotations.to_string(), "team=a,b");
        assert_eq!(query.annotations.requirements.len(), 2);
        assert!(read(&json!({"annotationSelectors": {"note": "x y z"}})).is_err());
    }

    #[test]
    fn phases_are_included_and_excluded() {
        let query = first_query(&json!({"podPhaseSelectors": ["Running", "!Failed"]}));
        assert_eq!(query.phases.include, ["Running"]);
        assert_eq!(query.phases.exclude, ["Failed"]);
        for phases in [json!(["Running=x"]), json!(["!"]), json!(["Running", ""])] {
            assert!(read(&json!({"podPhaseSelectors": phases})).is_err());
        }
    }

    #[test]
    fn unsupported_field_selector_is_an_error() {
        let error = read(&json!({"fieldSelectors": {"spec.foo": "x"}})).unwrap_err();
        assert_eq!(error.field, "spec.selector.fieldSelectors[\"spec.foo\"]");
    }

    #[test]
    fn out_of_range_value_error_names_the_range() {
        let parent = json!({"mode": "fixed-percent", "value": "101"});
        let error = mode(&Field::at("spec", &parent)).unwrap_err();
        assert_eq!(
            error.to_string(),
            "spec.value: \"101\", expected a quoted integer from 1 to 100, without a percent sign"
        );
    }
}
