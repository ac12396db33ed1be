//! Executable Markdown specification of default backups: `tests/spec/backup/*.md`.
//!
//! Each heading is a test. Subheadings inherit the `yaml defaults` (BackupDefaults), `text schema`
//! and `yaml world` blocks; `yaml database`, `yaml before` and `text expected` apply only to their
//! own heading. `yaml defaults unreached` marks defaults whose storage was not verified.
//! `yaml world` may contain Secrets, of which only the keys matter.
//!
//! A schema has one field per line, such as `spec.backup.schedule[].keep: integer`. `{}` matches
//! any key, a trailing `!` marks a required field, and the values after `=` form an enum. `none` is
//! a schema that cannot be read.
//!
//! `text expected` lists the additions and messages. The patch is then applied and the result
//! submitted again, which must add nothing.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::backup::{
    self, ClusterLookup, Defaults, Injection, InjectionContext, MAX_WARNING_LEN, Schema,
    SecretState,
};
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request};
use serde_json::{Map, Value, json};

use crate::quick::guard::judge::spec::{
    Block, Section, account, assert_spec_files, objects, option, sections,
};
use crate::support::source;

/// Cluster objects that injection can look up in a test.
#[derive(Debug, Clone, Default)]
pub(crate) struct World {
    pub(crate) objects: Vec<Object>,
    pub(crate) unreached: bool,
}

impl ClusterLookup for World {
    fn namespace(&self, name: &str) -> Option<Object> {
        let found =
            self.objects.iter().find(|it| it.is("", "Namespace") && it.reference().name == name);
        let plain =
            || object(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}));
        Some(found.cloned().unwrap_or_else(plain))
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let here = |it: &&Object| namespace.is_empty() || it.reference().namespace == namespace;
        let found = self.objects.iter().filter(|it| it.is(group, kind)).filter(here);
        Some(found.cloned().collect())
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        let mut secrets = self.objects.iter().filter(|it| it.is("", "Secret"));
        let found = secrets.find(|it| {
            let it = it.reference();
            it.name == name && (it.namespace.is_empty() || it.namespace == namespace)
        });
        let Some(found) = found else {
            return SecretState::Absent;
        };
        let keys = found.value()["data"].as_object();
        SecretState::Present(keys.into_iter().flat_map(Map::keys).cloned().collect::<BTreeSet<_>>())
    }

    fn is_reachable(&self, _: &str) -> bool {
        !self.unreached
    }
}

pub(crate) fn object(value: Value) -> Object {
    Object::new(value).unwrap()
}

/// Returns the patterns that match operator ServiceAccounts.
pub(crate) fn operators() -> Vec<String> {
    vec!["system:serviceaccount:*:*-operator".to_owned()]
}

#[derive(Debug, Clone, Default)]
struct Fixture {
    level: usize,
    world: World,
    defaults: Vec<Object>,
    schema: Option<Schema>,
}

/// Builds a JSON schema from lines of the form `path: type`.
pub(crate) fn schema(text: &str) -> Option<Value> {
    if text.trim() == "none" {
        return None;
    }
    let mut root = json!({"type": "object"});
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let (path, kind) = line.split_once(": ").unwrap_or_else(|| panic!("{line}"));
        let mut at = &mut root;
        for part in path.trim().split('.') {
            let name = part.trim_end_matches(['!', '[', ']', '{', '}']);
            if part.ends_with('!') {
                let required = at.as_object_mut().unwrap().entry("required");
                required.or_insert(json!([])).as_array_mut().unwrap().push(json!(name));
            }
            at = &mut at["properties"][name];
            if part.ends_with("[]") {
                at["type"] = json!("array");
                at = &mut at["items"];
            } else if part.ends_with("{}") {
                at["type"] = json!("object");
                at = &mut at["additionalProperties"];
            }
            if at["type"].is_null() {
                *at = json!({"type": "object"});
            }
        }
        let (kind, variants) = kind.split_once('=').unwrap_or((kind, ""));
        at["type"] = json!(kind.trim());
        if !variants.is_empty() {
            at["enum"] = variants.split_whitespace().collect();
        }
    }
    Some(root)
}

fn request(section: &Section, text: &str) -> Option<Request> {
    let block = |name: &str| section.blocks.iter().find(|block| block.info.starts_with(name));
    let first = |block: &Block| objects(&text[block.range.clone()], &section.name).remove(0);
    let database = block("yaml database")?;
    let user = option(Some(database), "user=").unwrap_or("engineer");
    let mut request = Request::create(first(database), account(user));
    let namespace = option(Some(database), "namespace=").unwrap_or("shop");
    namespace.clone_into(&mut request.target.namespace);
    if let Some(before) = block("yaml before") {
        request.operation = Operation::Update;
        request.old_object = Some(first(before));
    }
    Some(request)
}

/// Shortens firebreak's annotation, which repeats the injected values. Other values are unchanged.
fn without_recorded_values(value: &Value) -> Value {
    let record = value.as_str().map(serde_json::from_str::<Map<_, _>>);
    let Some(Ok(mut record)) = record else {
        return value.clone();
    };
    record.remove("spec");
    json!(json!(record).to_string())
}

/// Renders the patch and messages in the format of `text expected`.
pub(crate) fn render(injection: &Injection) -> String {
    let mut text = String::new();
    for operation in json!(injection.patch).as_array().unwrap() {
        let [op, path] = ["op", "path"].map(|key| operation[key].as_str().unwrap());
        writeln!(text, "{op} {path}").unwrap();
        let yaml = operation.get("value").map(without_recorded_values);
        let yaml = yaml.map(|it| serde_saphyr::to_string(&it).unwrap());
        let yaml = yaml.unwrap_or_default();
        for line in yaml.trim_end().lines() {
            writeln!(text, "  {line}").unwrap();
        }
    }
    for warning in &injection.warnings {
        assert!(warning.len() <= MAX_WARNING_LEN && !warning.contains('\n'), "{warning}");
        writeln!(text, "warning: {warning}").unwrap();
    }
    if let Some(left) = &injection.left {
        writeln!(text, "left: {}", left.why.name()).unwrap();
    }
    text
}

/// Runs injection, and asserts that it is deterministic, idempotent, and changes only missing
/// fields and those that were injected earlier.
pub(crate) fn inject_checked(
    request: &Request,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Injection {
    let injection = backup::inject(request, defaults, context);
    assert_eq!(
        injection,
        backup::inject(request, defaults, context),
        "injection is not deterministic"
    );
    let object = request.object.as_ref().unwrap();
    let after = injection.applied(object).expect("patch should apply");
    let earlier = injected_pointers(request.old_object.as_ref().unwrap_or(object));
    assert_only_adds(object.value(), &after, "", &earlier);
    let mut again = request.clone();
    again.object = Some(self::object(after));
    let again = backup::inject(&again, defaults, context);
    assert!(again.patch.is_empty(), "injection is not idempotent: {}", render(&again));
    injection
}

fn injected_pointers(database: &Object) -> Vec<String> {
    let record = database.annotation(backup::ANNOTATION).unwrap_or_default();
    let record: Value = serde_json::from_str(record).unwrap_or_default();
    serde_json::from_value(record["added"].clone()).unwrap_or_default()
}

/// Asserts that every value in `before` is unchanged in `after`, except empty ones, firebreak's
/// annotation, and the fields at the pointers `injected`.
fn assert_only_adds(before: &Value, after: &Value, path: &str, injected: &[String]) {
    match before {
        _ if injected.iter().any(|it| it == path) => {}
        Value::Null => {}
        _ if [json!([]), json!({})].contains(before) && (after.is_array() || after.is_object()) => {
        }
        Value::Object(map) if !map.is_empty() => {
            for (key, value) in map.iter().filter(|(key, _)| *key != backup::ANNOTATION) {
                assert_only_adds(value, &after[key], &format!("{path}/{key}"), injected);
            }
        }
        Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => {
            assert_eq!(before, after, "{path}");
        }
    }
}

fn lines(each: impl Iterator<Item = String>) -> String {
    each.flat_map(|line| [line, "\n".to_owned()]).collect()
}

fn run_case(fixture: &Fixture, request: Option<&Request>) -> String {
    let defaults = match Defaults::compile(&fixture.defaults) {
        Ok(defaults) => defaults,
        Err(problems) => {
            let errors = problems.iter().map(|problem| format!("refused: {problem}"));
            return lines(errors);
        }
    };
    let Some(request) = request else {
        let notes = defaults.all().iter().flat_map(backup::CompiledDefaults::caveats);
        return lines(notes.map(|note| format!("note: {note}")));
    };
    let operators = operators();
    let context = InjectionContext {
        schema: fixture.schema.as_ref(),
        around: &fixture.world,
        operators: &operators,
    };
    let injection = inject_checked(request, &defaults, &context);
    let mut text = render(&injection);
    let mut after = injection.applied(request.object.as_ref().unwrap()).unwrap();
    after["metadata"]["namespace"] = json!(request.target.namespace);
    let after = object(after);
    match backup::companions(&after, &defaults, &context) {
        Ok(companions) => {
            for warning in &companions.warnings {
                assert!(warning.len() <= MAX_WARNING_LEN, "{warning}");
                writeln!(text, "companion warning: {warning}").unwrap();
            }
            for companion in companions.objects {
                let yaml = serde_saphyr::to_string(&companion).unwrap();
                writeln!(text, "companion\n  {}", yaml.trim_end().replace('\n', "\n  ")).unwrap();
            }
        }
        Err(left) if injection.left.as_ref().is_none_or(|it| it.why != left.why) => {
            writeln!(text, "no companion: {}: {}", left.why.name(), left.message).unwrap();
        }
        Err(_) => {}
    }
    if let Some(reason) = backup::unprotected_reason(&after, &fixture.world) {
        writeln!(text, "unprotected: {reason}").unwrap();
    }
    text
}

/// Runs a spec file. Returns the number of tests, the failures, and the file with updated
/// expectations.
fn check(path: &Path, shipped: &[Object]) -> (usize, Vec<String>, String) {
    let text = fs::read_to_string(path).unwrap();
    let mut tests = 0;
    let mut failures = Vec::new();
    let mut updated = text.clone();
    let mut stack = vec![Fixture { defaults: shipped.to_vec(), ..Fixture::default() }];
    let mut replacements = Vec::new();
    for section in sections(&text) {
        stack.retain(|fixture| fixture.level < section.level.max(1));
        let mut fixture = stack.last().cloned().unwrap_or_default();
        fixture.level = section.level;
        for block in &section.blocks {
            let inner = &text[block.range.clone()];
            match block.info.as_str() {
                "yaml world" => fixture.world.objects.extend(objects(inner, &section.name)),
                "yaml defaults" => fixture.defaults = objects(inner, &section.name),
                "yaml defaults unreached" => {
                    fixture.defaults = objects(inner, &section.name);
                    fixture.world.unreached = true;
                }
                "text schema" => fixture.schema = schema(inner).map(Schema::new),
                _ => {}
            }
        }
        let expected = section.blocks.last().filter(|block| block.info == "text expected");
        if let Some(expected) = expected {
            tests += 1;
            let actual = run_case(&fixture, request(&section, &text).as_ref());
            let expected_text = &text[expected.range.clone()];
            if expected_text != actual {
                failures
                    .push(format!("# {}\nexpected:\n{expected_text}got:\n{actual}", section.name));
                replacements.push((expected.range.clone(), actual));
            }
        }
        stack.push(fixture);
    }
    for (range, actual) in replacements.into_iter().rev() {
        updated.replace_range(range, &actual);
    }
    (tests, failures, updated)
}

#[test]
fn backup_spec_passes() {
    let dir = source::root().join("tests/spec/backup");
    let entries = fs::read_dir(dir).unwrap();
    let mut paths: Vec<PathBuf> = entries.map(|it| it.unwrap().path()).collect();
    paths.sort();
    assert_spec_files(&paths, |path| check(path, &[]));
}

#[test]
fn shipped_defaults_match_their_documentation() {
    let dir = source::root().join("policies");
    let docs = ["backup-defaults", "backup-defaults-all"].map(|name| dir.join(name));
    let docs = docs.map(|doc| doc.with_extension("md"));
    assert_spec_files(&docs, |doc| {
        let shipped = fs::read_to_string(doc.with_extension("yaml")).unwrap();
        check(doc, &objects(&shipped, "the defaults"))
    });
}
