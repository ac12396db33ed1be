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

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::backup::{self, Defaults, InjectionContext, MAX_WARNING_LEN, Schema};
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use serde_json::json;

use crate::support::injection::{
    Lookup, inject_checked, operator_accounts, render_injection, schema_from_lines,
};
use crate::support::objects::object;
use crate::support::source;
use crate::support::spec::{Block, Section, assert_spec_files, block_option, sections};
use crate::support::world::World;

#[derive(Debug, Clone, Default)]
struct Fixture {
    level: usize,
    lookup: Lookup,
    defaults: Vec<Object>,
    schema: Option<Schema>,
}

fn request(section: &Section, text: &str) -> Option<Request> {
    let block = |name: &str| section.blocks.iter().find(|block| block.info.starts_with(name));
    let first = |block: &Block| World::from_yaml(&text[block.range.clone()]).to_objects().remove(0);
    let database = block("yaml database")?;
    let user = block_option(Some(database), "user=").unwrap_or("engineer");
    let mut request = Request::create(first(database), User::named(user));
    let namespace = block_option(Some(database), "namespace=").unwrap_or("shop");
    namespace.clone_into(&mut request.target.namespace);
    if let Some(before) = block("yaml before") {
        request.operation = Operation::Update;
        request.old_object = Some(first(before));
    }
    Some(request)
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
    let operators = operator_accounts();
    let context = InjectionContext {
        schema: fixture.schema.as_ref(),
        around: &fixture.lookup,
        operators: &operators,
    };
    let injection = inject_checked(request, &defaults, &context);
    let mut text = render_injection(&injection);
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
    if let Some(reason) = backup::unprotected_reason(&after, &fixture.lookup) {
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
                "yaml world" => {
                    fixture.lookup.world.objects.extend(World::from_yaml(inner).objects);
                }
                "yaml defaults" => fixture.defaults = World::from_yaml(inner).to_objects(),
                "yaml defaults unreached" => {
                    fixture.defaults = World::from_yaml(inner).to_objects();
                    fixture.lookup.unreached = true;
                }
                "text schema" => fixture.schema = schema_from_lines(inner).map(Schema::new),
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
        check(doc, &World::from_yaml(&shipped).to_objects())
    });
}
