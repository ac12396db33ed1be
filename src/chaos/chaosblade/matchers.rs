//! ChaosBlade matchers, which set the targets, count, intensity and duration of an experiment.

use std::collections::BTreeMap;
use std::time::Duration;

use super::BladeAction;
use crate::base::calendar::parse_duration;
use crate::base::object::Field;
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text;
use crate::chaos::{
    Action, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces, NodeQuery, NodeTarget,
    PodQuery, Selection, SetGrouping, Target, Unreadable,
};

/// Namespace searched if the experiment specifies none.
const DEFAULT_NAMESPACE: &str = "default";

const EXPECTED_SELECTOR: &str =
    "at least one of the matchers names, labels, evict-count, evict-percent";

/// The matchers of an experiment by name. Values are joined with commas, as ChaosBlade does.
pub(super) struct Matchers {
    field: String,
    by_name: BTreeMap<String, (String, String)>,
}

impl Matchers {
    /// Reads the matchers and rejects duplicates.
    pub(super) fn read(experiment: &Field<'_>) -> Result<Self, Unreadable> {
        let list = experiment.get("matchers");
        let mut by_name = BTreeMap::new();
        for matcher in list.items()? {
            let name = matcher.get("name");
            let value = matcher.get("value");
            let text = value.strings()?.unwrap_or_default().join(",");
            let previous =
                by_name.insert(name.required_string()?.to_owned(), (text, value.path().to_owned()));
            if previous.is_some() {
                return Err(name.unreadable("a unique matcher name"));
            }
        }
        let field = list.path().to_owned();
        Ok(Self { field, by_name })
    }

    /// Returns the value of a matcher. An empty value counts as unset.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        let value = self.by_name.get(name).map(|(text, _)| text.as_str());
        value.filter(|text| !text.is_empty())
    }

    /// Returns the field path of a matcher, or of the list if the matcher is missing.
    pub(super) fn path(&self, name: &str) -> String {
        let entry = self.by_name.get(name);
        entry.map_or_else(|| self.field.clone(), |(_, path)| path.clone())
    }

    fn unreadable(&self, name: &str, accepted: &str) -> Unreadable {
        let text = self.text(name);
        let actual = text.map_or_else(|| format!("no matcher {name}"), |it| format!("\"{it}\""));
        Unreadable::new(self.path(name), actual, accepted)
    }

    /// Returns the comma-separated parts of a matcher.
    fn parts(&self, name: &str) -> Vec<String> {
        let parts = self.text(name).unwrap_or_default().split(',');
        let parts = parts.filter(|part| !part.is_empty());
        parts.map(str::to_owned).collect()
    }

    /// Parses a positive integer. ChaosBlade treats a literal 0 as an error.
    fn number(&self, name: &str, max: u32) -> Result<Option<u32>, Unreadable> {
        let Some(text) = self.text(name) else {
            return Ok(None);
        };
        let number = text.parse::<u32>().ok();
        let number = number.filter(|number| (1..=max).contains(number));
        match number {
            Some(number) => Ok(Some(number)),
            None if max == u32::MAX => Err(self.unreadable(name, "an integer greater than 0")),
            None => Err(self.unreadable(name, "an integer from 1 to 100")),
        }
    }

    /// Returns the intensity of an action, and whether it isolates its targets.
    pub(super) fn intensity(&self, action: &BladeAction) -> Result<(Intensity, bool), Unreadable> {
        let mut intensity = Intensity::default();
        let Some((name, default, set)) = action.intensity_matcher else {
            return Ok((intensity, false));
        };
        let number = |name: &str| self.text(name).map(|text| text.parse::<u32>().ok());
        let unreadable = || self.unreadable(name, "a non-negative integer");
        let value = match number(name) {
            None => default.ok_or_else(unreadable)?,
            Some(number) => number.ok_or_else(unreadable)?,
        };
        // The jitter is added to the delay.
        let jitter = number("offset").flatten().filter(|_| name == "time");
        let isolates = set(&mut intensity, value.saturating_add(jitter.unwrap_or(0)));
        Ok((intensity, isolates))
    }

    /// Parses `timeout` as seconds or as a duration, rounded down to seconds. Without it, or at 0,
    /// the fault lasts until the object is deleted.
    pub(super) fn lifetime(&self) -> Result<Lifetime, Unreadable> {
        let Some(text) = self.text("timeout") else {
            return Ok(Lifetime::Forever);
        };
        let seconds = text.parse::<u64>().ok().map(Duration::from_secs);
        let as_duration = || parse_duration(text).ok();
        let accepted = "an integer number of seconds, or a duration such as 10m";
        match seconds.or_else(as_duration) {
            Some(duration) if duration.as_secs() == 0 => Ok(Lifetime::Forever),
            Some(duration) => Ok(Lifetime::For(duration)),
            None => Err(self.unreadable("timeout", accepted)),
        }
    }

    /// Returns how many targets are hit, in total or per group if there are groups.
    fn mode(&self) -> Result<(Mode, String), Unreadable> {
        let count = self.number("evict-count", u32::MAX)?;
        let percent = self.number("evict-percent", 100)?;
        let has_selector = ["names", "labels"].iter().any(|it| self.text(it).is_some());
        let max = count.map_or(u64::MAX, u64::from);
        match (count, percent) {
            (None, None) if !has_selector => {
                Err(Unreadable::new(&*self.field, "no such matcher", EXPECTED_SELECTOR))
            }
            (None, None) => Ok((Mode::All, self.field.clone())),
            (Some(_), None) => Ok((Mode::Fixed(max), self.path("evict-count"))),
            (_, Some(percent)) => {
                Ok((Mode::Nearest { percent, most: max }, self.path("evict-percent")))
            }
        }
    }

    /// Returns the requirements that ChaosBlade applies. It drops invalid ones, and fails only if
    /// nothing is left to select by.
    fn labels(&self) -> Result<Vec<Requirement>, Unreadable> {
        let mut valid = self.written_labels()?;
        valid.retain(|it| selector_text::validate(it).is_ok());
        match self.dropped_label()? {
            Some(error) if valid.is_empty() && self.text("names").is_none() => Err(error),
            Some(_) | None => Ok(valid),
        }
    }

    /// Returns an error for the first label that ChaosBlade would drop.
    pub(super) fn dropped_label(&self) -> Result<Option<Unreadable>, Unreadable> {
        let mut labels = self.written_labels()?.into_iter();
        let invalid = labels.find(|it| selector_text::validate(it).is_err());
        Ok(invalid.map(|Requirement { key, values, .. }| {
            let accepted = format!(
                "key=value pairs without spaces, != or ==: ChaosBlade drops \"{key}={}\" and selects pods without it",
                values.join(",")
            );
            self.unreadable("labels", &accepted)
        }))
    }

    /// Returns one requirement per label key, with all of that key's values.
    fn written_labels(&self) -> Result<Vec<Requirement>, Unreadable> {
        let mut values = BTreeMap::<String, Vec<String>>::new();
        for part in self.parts("labels") {
            let Some((key, value)) = part.split_once('=') else {
                return Err(self.unreadable("labels", "comma-separated key=value pairs"));
            };
            values.entry(key.to_owned()).or_default().push(value.to_owned());
        }
        let requirement = |(key, values)| Requirement { key, operator: Operator::In, values };
        Ok(values.into_iter().map(requirement).collect())
    }

    fn selector_path(&self) -> String {
        let named = if self.text("names").is_some() { "names" } else { "labels" };
        self.path(named)
    }

    /// Returns the targeted pods.
    pub(super) fn pods(&self) -> Result<FaultTarget, Unreadable> {
        let (mode, amount_field) = self.mode()?;
        let target = Target {
            selection: Selection { queries: self.queries()?, list: Listing::WithRepeats },
            mode,
            mode_field: amount_field.clone(),
            value_field: amount_field,
            selector_field: self.selector_path(),
        };
        let keys = self.parts("evict-group");
        if keys.is_empty() {
            return Ok(FaultTarget::Pods(target));
        }
        Ok(FaultTarget::Each { target, sets: SetGrouping::Labels(keys), most: u32::MAX })
    }

    /// Narrows a network fault to the traffic with some addresses. Other matchers only narrow it
    /// further.
    pub(super) fn limit_traffic(&self, aim: FaultTarget, action: Action) -> FaultTarget {
        let by_source = action == Action::NetworkPartition && self.text("destination-ip").is_none();
        let name = if by_source { "source-ip" } else { "destination-ip" };
        if action.affects_traffic() { aim.towards(self.parts(name), &self.path(name)) } else { aim }
    }

    /// Builds the pod queries. All labels must match, unless pods are named, in which case any one
    /// label is enough.
    fn queries(&self) -> Result<Vec<PodQuery>, Unreadable> {
        let namespaces = self.parts("namespace");
        let namespace = match namespaces.as_slice() {
            [] => DEFAULT_NAMESPACE.to_owned(),
            [only] => only.clone(),
            _ => return Err(self.unreadable("namespace", "exactly one namespace")),
        };
        let query =
            PodQuery { namespaces: Namespaces::Named(vec![namespace]), ..PodQuery::default() };
        let labels = self.labels()?;
        if self.text("names").is_none() {
            let labels = LabelSelector { requirements: labels };
            return Ok(vec![PodQuery { labels, ..query }]);
        }
        let names = Some(self.parts("names"));
        if labels.is_empty() {
            return Ok(vec![PodQuery { names, ..query }]);
        }
        let one =
            |requirement: &Requirement| LabelSelector { requirements: vec![requirement.clone()] };
        // A pod that matches an earlier query is not listed again.
        let any = |(at, requirement)| PodQuery {
            names: names.clone(),
            labels: one(requirement),
            except: labels.iter().take(at).map(one).collect(),
            ..query.clone()
        };
        Ok(labels.iter().enumerate().map(any).collect())
    }

    /// Returns the targeted nodes. Named nodes are hit regardless of their labels, and node groups
    /// are not counted separately.
    pub(super) fn nodes(&self) -> Result<FaultTarget, Unreadable> {
        let (mode, _) = self.mode()?;
        let names = self.parts("names");
        let requirements = self.labels()?;
        let labels = (names.is_empty() && !requirements.is_empty())
            .then_some(LabelSelector { requirements });
        let any = names.is_empty() && labels.is_none();
        let query = NodeQuery { names, labels, ..NodeQuery::default() };
        let grouped = self.text("evict-group").is_some();
        Ok(FaultTarget::Nodes(NodeTarget {
            nodes: (!any).then_some(query),
            hosting: None,
            mode: if grouped { Mode::All } else { mode },
            field: self.selector_path(),
        }))
    }
}
