//! Parses and validates a DatabaseProfile.

use std::sync::Arc;

use super::expression::Signature;
use super::variables::{Definition, Variables};
use super::{
    Assumption, Expression, MemberRequirement, MemberSelector, Profile, QuorumCount, QuorumRule,
    ResourceKind, UpdateTable,
};
use crate::api::profile::ProfileStartRule;
use crate::base::object::{Field, Object, Unreadable};
use crate::base::selector::{LabelSelector, Operator};
use crate::base::selector_text::read_valid;
use crate::cel::Type;

/// The fields of a quorum rule, of which exactly one is set.
const COUNT_FIELDS: [&str; 4] = ["majority", "allBut", "atLeast", "expression"];

const COUNT: &[Type] = &[Type::Int, Type::Null];

/// The subject of an expression, which determines its variables.
#[derive(Clone, Copy)]
enum Subject {
    /// A member, before the leaders are known.
    Candidate,
    Member,
    Database,
    Quorum,
}

/// Collects the errors of a spec while it is parsed.
struct Reader {
    has_resource: bool,
    has_related: bool,
    /// Whether to compile the expressions now, and report their errors.
    compiles: bool,
    values: Arc<Variables>,
    errors: Vec<Unreadable>,
}

impl Profile {
    /// Parses a profile. Its expressions are not compiled: an invalid one fails when it is used.
    pub(crate) fn read(object: &Object) -> Result<Self, Vec<Unreadable>> {
        Self::parse(object, false)
    }

    /// Parses a profile and compiles its expressions.
    pub(crate) fn compile(object: &Object) -> Result<Self, Vec<Unreadable>> {
        Self::parse(object, true)
    }

    fn parse(object: &Object, compiles: bool) -> Result<Self, Vec<Unreadable>> {
        let spec = object.spec();
        let mut reader = Reader {
            has_resource: spec.get("resource").is_set(),
            has_related: spec.get("related").is_set(),
            compiles,
            values: Arc::default(),
            errors: Vec::new(),
        };
        reader.read_variables(&spec.get("variables"));
        let profile = reader.profile(&object.reference().name, &spec);
        // Every expression repeats the error of a variable.
        reader.errors.dedup();
        if reader.errors.is_empty() { Ok(profile) } else { Err(reader.errors) }
    }
}

impl Reader {
    /// Returns the value, or records the error and returns a default.
    fn take<T: Default>(&mut self, result: Result<T, Unreadable>) -> T {
        result.unwrap_or_else(|error| {
            self.errors.push(error);
            T::default()
        })
    }

    fn flag(&mut self, field: &Field<'_>) -> bool {
        self.take(field.boolean()).unwrap_or_default()
    }

    fn text(&mut self, field: &Field<'_>) -> Option<String> {
        self.take(field.string()).map(str::to_owned)
    }

    fn list<T>(
        &mut self,
        field: &Field<'_>,
        read: impl Fn(&mut Self, &Field<'_>) -> Option<T>,
    ) -> Vec<T> {
        let items = self.take(field.items());
        items.iter().filter_map(|item| read(self, item)).collect()
    }

    fn read_variables(&mut self, list: &Field<'_>) {
        let mut definitions: Vec<Definition> = Vec::new();
        for item in self.take(list.items()) {
            let name = self.take(item.get("name").required_string());
            let is_identifier = name.starts_with(|first: char| first.is_ascii_alphabetic())
                && name.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_');
            if !is_identifier || definitions.iter().any(|earlier| earlier.name == name) {
                self.errors
                    .push(item.get("name").unreadable("an identifier that no other variable has"));
            }
            let expression = item.get("expression");
            definitions.push(Definition {
                field: expression.path().to_owned(),
                name: name.to_owned(),
                source: self.take(expression.required_string()).to_owned(),
            });
        }
        self.values = Arc::new(Variables::new(definitions));
        if self.compiles && self.errors.is_empty() {
            self.errors.extend(self.values.compiled().err().cloned());
        }
    }

    fn profile(&mut self, name: &str, spec: &Field<'_>) -> Profile {
        use Type::{Bool, Double, Duration, Int, Null, String, Timestamp};
        let disabled = self.flag(&spec.get("disabled"));
        let mut fact = |key, results| self.expression(&spec.get(key), Subject::Database, results);
        let profile = Profile {
            size: fact("size", COUNT),
            part_of: fact("partOf", &[String]),
            multi_primary: fact("multiPrimary", &[Bool]),
            healthy: fact("healthy", &[Bool]),
            busy: fact("busy", &[Bool, String]),
            lag: fact("lag", &[Duration, Int, Double, Null]),
            last_backup: fact("lastBackup", &[Timestamp, String, Null]),
            ..Profile::default()
        };
        let rules = self.take(spec.get("quorum").items());
        let mut data_volumes = self.list(&spec.get("dataVolumes"), Self::text);
        data_volumes.extend(self.text(&spec.get("dataVolume")));
        let engine = self.take(spec.get("engine").string());
        Profile {
            name: name.to_owned(),
            disabled,
            engine: engine.unwrap_or(name).to_owned(),
            members: self.members(&spec.get("members"), disabled),
            require_one_of: self.list(&spec.get("requireOneOf"), Self::requirement),
            chart: self.text(&spec.get("chart")),
            group_by: self.label_keys(&spec.get("groupBy")),
            shard_by: self.label_keys(&spec.get("shardBy")),
            leader: self.selector(&spec.get("leader"), Subject::Candidate),
            leader_is_optional: self.flag(&spec.get("leader").get("optional")),
            standbys: self.selector(&spec.get("standbys"), Subject::Member),
            down: self.selector(&spec.get("down"), Subject::Member),
            synchronous: self.expression(&spec.get("synchronous"), Subject::Quorum, COUNT),
            assumptions: self.list(&spec.get("assumptions"), Self::assumption),
            quorum: rules.iter().map(|it| self.quorum_rule(it)).collect(),
            resource: self.main_resource(spec),
            related: self.list(&spec.get("related"), Self::resource),
            peer_ports: self.list(&spec.get("peerPorts"), Self::count),
            needs_api_server: self.flag(&spec.get("needsApiServer")),
            failover_by: Some(spec.get("failoverBy"))
                .filter(Field::is_set)
                .map(|field| self.members(&field, false)),
            data_volumes,
            start_rule: self.start_rule(&spec.get("startRule")),
            updates: self.updates(spec),
            ..profile
        }
    }

    fn main_resource(&mut self, spec: &Field<'_>) -> Option<ResourceKind> {
        let resource = self.resource(&spec.get("resource"))?;

        let labels = spec.peek("groupBy").and_then(|labels| labels.as_array());
        if resource.names_database && labels.is_none_or(|labels| labels.len() != 1) {
            let expected = "the one label that has the resource's name, for `namesDatabase`";
            self.errors.push(spec.get("groupBy").unreadable(expected));
        }
        Some(resource)
    }

    fn updates(&mut self, spec: &Field<'_>) -> Vec<UpdateTable> {
        let resource = spec.peek("resource");
        let default_kind =
            resource.and_then(|resource| resource["group"].as_str().zip(resource["kind"].as_str()));

        let mut tables = Vec::new();
        for item in self.take(spec.get("updates").items()) {
            if default_kind.is_none() && !item.get("kind").is_set() {
                self.errors.push(
                    item.get("kind").unreadable("a kind, because the profile has no `resource`"),
                );
            }

            let table = self.take(UpdateTable::read(&item, default_kind));
            if self.compiles {
                self.errors
                    .extend(table.rules.iter().filter_map(|rule| rule.program().err().cloned()));
            }
            tables.push(table);
        }
        tables
    }

    fn start_rule(&mut self, field: &Field<'_>) -> Option<ProfileStartRule> {
        match self.text(field)?.as_str() {
            "Together" => Some(ProfileStartRule::Together),
            "PrimaryFirst" => Some(ProfileStartRule::PrimaryFirst),
            _ => {
                self.errors.push(field.unreadable("Together or PrimaryFirst"));
                None
            }
        }
    }

    /// Reads the selector of the members. It must require a label, or it would claim most pods.
    fn members(&mut self, field: &Field<'_>, disabled: bool) -> LabelSelector {
        let requires_label = |selector: &LabelSelector| {
            let mut requirements = selector.requirements.iter();
            requirements.any(|it| [Operator::In, Operator::Exists].contains(&it.operator))
        };
        self.take(read_valid(field).and_then(|selector| {
            if disabled || requires_label(&selector) {
                return Ok(selector);
            }
            Err(field.unreadable("a label selector that requires at least one label"))
        }))
    }

    fn requirement(&mut self, field: &Field<'_>) -> Option<MemberRequirement> {
        let owner = self.text(&field.get("owner"));
        let volume = self.flag(&field.get("volume"));
        let labels = self.take(read_valid(field).map(Some))?;
        let is_kind = |text: &str| {
            let (kind, _) = text.split_once('.').unwrap_or((text, ""));
            kind.starts_with(|first: char| first.is_ascii_uppercase())
                && !text.contains(['/', ' ', ','])
        };
        if !owner.as_deref().is_none_or(is_kind) {
            let expected = "a kind, such as StatefulSet or Tenant.minio.min.io";
            self.errors.push(field.get("owner").unreadable(expected));
        } else if owner.is_none() && !volume && labels.is_empty() {
            let expected = "an owner, `volume: true`, matchLabels or matchExpressions";
            self.errors.push(field.unreadable(expected));
        }
        Some(MemberRequirement { owner, volume, labels })
    }

    fn assumption(&mut self, field: &Field<'_>) -> Option<Assumption> {
        let text = self.take(field.get("text").required_string().map(Some))?;
        Some(Assumption {
            text: text.trim().to_owned(),
            when: self.expression(&field.get("when"), Subject::Database, &[Type::Bool]),
        })
    }

    fn label_keys(&mut self, field: &Field<'_>) -> Vec<String> {
        let items = self.take(field.items());
        let key = |item: &Field<'_>| {
            let key = item.required_string()?;
            let is_valid = |it: char| it.is_ascii_alphanumeric() || "-_./".contains(it);
            if key.is_empty() || !key.chars().all(is_valid) {
                return Err(item.unreadable("a label key"));
            }
            Ok(key.to_owned())
        };
        items.iter().map(|it| self.take(key(it))).collect()
    }

    fn selector(&mut self, field: &Field<'_>, subject: Subject) -> Option<MemberSelector> {
        field.value()?;
        let errors = self.errors.len();
        let labels = self.take(read_valid(field));
        let expression = self.expression(&field.get("expression"), subject, &[Type::Bool]);
        if labels.is_empty() && expression.is_none() && self.errors.len() == errors {
            let expected = "matchLabels, matchExpressions or an expression";
            self.errors.push(field.unreadable(expected));
        }
        Some(MemberSelector { labels, expression })
    }

    fn quorum_rule(&mut self, field: &Field<'_>) -> QuorumRule {
        let is_off = field.peek("majority").is_some_and(|it| it == false);
        let set = COUNT_FIELDS.iter().filter(|it| field.peek(it).is_some());
        if set.count() != 1 || is_off {
            let expected = "exactly one of `majority: true`, allBut, atLeast and expression";
            self.errors.push(field.unreadable(expected));
        }
        let expression = self.expression(&field.get("expression"), Subject::Quorum, &[Type::Int]);
        let all_but = self.count(&field.get("allBut")).map(QuorumCount::AllBut);
        let at_least = self.count(&field.get("atLeast")).map(QuorumCount::AtLeast);
        let count = expression.map(|it| QuorumCount::Expression(Box::new(it))).or(all_but);
        let name = self.take(field.get("name").string());
        QuorumRule {
            name: name.unwrap_or("voters").to_owned(),
            voters: self.selector(&field.get("voters"), Subject::Member),
            when: self.expression(&field.get("when"), Subject::Database, &[Type::Bool]),
            count_by: self.expression(&field.get("countBy"), Subject::Member, &[Type::String]),
            count: count.or(at_least).unwrap_or(QuorumCount::Majority),
        }
    }

    fn count(&mut self, field: &Field<'_>) -> Option<u32> {
        let count = u32::try_from(self.take(field.integer())?);
        let count = count.map_err(|_| field.unreadable("a whole number, 0 or more"));
        self.take(count.map(Some))
    }

    fn resource(&mut self, field: &Field<'_>) -> Option<ResourceKind> {
        field.value()?;
        let group = field.get("group");
        let name = group.required_string().and_then(|name| {
            if super::set::is_custom_group(name) {
                return Ok(name);
            }
            Err(group.unreadable("the API group of an operator's CRD, without a version"))
        });
        let signature = Signature { variables: vec!["pod"], results: &[Type::String] };
        Some(ResourceKind {
            group: self.take(name).to_owned(),
            kind: self.take(field.get("kind").required_string()).to_owned(),
            plural: self.take(field.get("plural").string()).map(str::to_owned),
            name: self.expression_with(&field.get("name"), signature),
            names_database: self.flag(&field.get("namesDatabase")),
            owns_members: self.flag(&field.get("ownsMembers")),
        })
    }

    fn expression(
        &mut self,
        field: &Field<'_>,
        subject: Subject,
        results: &'static [Type],
    ) -> Option<Expression> {
        field.value()?;
        let mut variables = vec!["members", "database"];
        variables.extend(self.has_resource.then_some("resource"));
        variables.extend(self.has_related.then_some("related"));
        match subject {
            Subject::Candidate => variables.push("pod"),
            Subject::Member => variables.extend(["pod", "leaders"]),
            Subject::Database => {}
            Subject::Quorum => variables.push("voters"),
        }
        self.expression_with(field, Signature { variables, results })
    }

    fn expression_with(&mut self, field: &Field<'_>, signature: Signature) -> Option<Expression> {
        let source = self.take(field.string())?;
        let expression = Expression::new(field.path(), source, signature, Arc::clone(&self.values));
        if self.compiles {
            self.errors.extend(expression.program().err().cloned());
        }
        Some(expression)
    }
}
