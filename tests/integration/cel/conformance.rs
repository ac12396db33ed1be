//! The CEL conformance suite. Each case must either pass or be listed, with a reason, as a known
//! difference.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::path::PathBuf;

use firebreak::cel::{
    CostBudget, Declaration, Environment, EvalResult, Instant, Map, MapKey, Scope, Value,
};
use serde_json::Value as Json;

use crate::support::{source, upstream};

const STEPS: u64 = 1_000_000;

/// Converts a value from the suite's format. Returns `None` for protobuf messages and enums.
fn value(json: &Json) -> Option<Value<'static>> {
    let v = &json["v"];
    let text = || v.as_str().unwrap_or_default().to_owned();
    Some(match json["t"].as_str()? {
        "null" => Value::Null,
        "bool" => Value::Bool(v.as_bool()?),
        "int" => Value::Int(text().parse().ok()?),
        "uint" => Value::Uint(text().parse().ok()?),
        "double" => Value::Double(text().parse().ok()?),
        "string" => Value::text(text()),
        "bytes" => Value::Bytes(unhex(&text())?.into()),
        "type" => Value::Type(Box::leak(text().into_boxed_str())),
        "list" => Value::list(v.as_array()?.iter().map(value).collect::<Option<_>>()?),
        "map" => {
            let entries = v.as_array()?.iter();
            let entries =
                entries.map(|entry| Some((MapKey::new(value(&entry[0])?)?, value(&entry[1])?)));
            Value::Map(Map::build(entries.collect::<Option<_>>()?).ok()?)
        }
        "duration" => {
            let seconds = v[0].as_i64()?;
            let nanos = v[1].as_i64()?;
            Value::Duration(seconds.checked_mul(1_000_000_000)?.checked_add(nanos)?)
        }
        "timestamp" => {
            let nanos = i32::try_from(v[1].as_i64()?).ok()?;
            Value::Timestamp(Instant::from_unix(v[0].as_i64()?, nanos)?)
        }
        _ => return None,
    })
}

fn unhex(text: &str) -> Option<Vec<u8>> {
    let pairs = text.as_bytes().chunks(2);
    pairs.map(|pair| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok()).collect()
}

/// Variables of a case, by slot.
struct Bindings(Vec<Value<'static>>);

impl<'a> Scope<'a> for &'a Bindings {
    fn variable(&self, slot: usize, _: &mut CostBudget) -> EvalResult<'a> {
        Ok(self.0[slot].clone())
    }
}

/// Runs a case. The error describes how the result differs from the expected one.
fn run_case(case: &Json) -> Result<(), String> {
    let mut names = Vec::new();
    let mut values = Vec::new();
    for (name, binding) in case["bindings"].as_object().unwrap() {
        names.push(Declaration {
            name: Box::leak(name.clone().into_boxed_str()),
            kind: "dyn",
            says: "",
            example: "",
        });
        values.push(value(binding).ok_or("protobuf bindings are not supported")?);
    }
    let bindings = Bindings(values);
    let environment = Environment::new(&[], &names);
    let program = environment.compile(case["expr"].as_str().unwrap());
    let expects_error = case["matcher"] == "eval_error";
    let program = match program {
        Err(_) if expects_error => return Ok(()),
        Err(error) => return Err(format!("compile error: {}", error.message)),
        Ok(program) => program,
    };
    if case["check_only"] == true {
        return Ok(());
    }
    match program.evaluate(&&bindings, &mut CostBudget::new(STEPS)) {
        Err(_) if expects_error => Ok(()),
        Err(failure) => Err(format!("error: {failure}")),
        Ok(found) if expects_error => Err(format!("got {found:?}, expected an error")),
        Ok(found) => {
            let expected = match case["matcher"].as_str() {
                Some("true") => Some(Value::Bool(true)),
                _ => value(&case["value"]),
            };
            let expected = expected.ok_or("protobuf results are not supported")?;
            values_equal(&expected, &found)
                .then_some(())
                .ok_or_else(|| format!("got {found:?}, expected {expected:?}"))
        }
    }
}

/// Whether two values are equal and have the same type.
fn values_equal(a: &Value<'_>, b: &Value<'_>) -> bool {
    match (a, b) {
        (Value::Double(a), Value::Double(b)) => {
            a.partial_cmp(b).is_some_and(Ordering::is_eq) || (a.is_nan() && b.is_nan())
        }
        (Value::List(a), Value::List(b)) => {
            a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| values_equal(&a, &b))
        }
        (Value::Map(a), Value::Map(b)) => {
            let other = |key: &Value<'_>, value: &Value<'_>| {
                b.get(key).is_some_and(|it| values_equal(value, &it))
            };
            a.len() == b.len() && a.entries().all(|(key, value)| other(&key, &value))
        }
        _ => format!("{a:?}") == format!("{b:?}"),
    }
}

/// Loads the cases by name.
fn cases() -> BTreeMap<String, Json> {
    let dir = upstream::require().join("cel-spec");
    let mut cases = BTreeMap::new();
    let files = std::fs::read_dir(dir).unwrap();
    let mut files: Vec<PathBuf> = files.map(|file| file.unwrap().path()).collect();
    files.retain(|path| path.extension().is_some_and(|it| it == "json"));
    files.sort();
    for path in files {
        let file: Json = serde_json::from_str(&std::fs::read_to_string(&path).unwrap()).unwrap();
        for case in file["tests"].as_array().unwrap() {
            let field = |key: &str| case[key].as_str().unwrap_or_default().to_owned();
            let stem = path.file_stem().unwrap().to_string_lossy();
            let name = format!("{stem}/{}/{}", field("section"), field("name"));
            let mut unique = name.clone();
            let mut count = 1;
            while cases.contains_key(&unique) {
                count += 1;
                unique = format!("{name}#{count}");
            }
            cases.insert(unique, case.clone());
        }
    }
    assert!(!cases.is_empty(), "no conformance cases found");
    cases
}

/// Returns the cases that are known to differ, each with its reason.
fn known_differences() -> Vec<(String, String)> {
    let path = source::root().join("tests/data/cel-spec/known.md");
    let text = std::fs::read_to_string(path).unwrap();
    let rows = text.lines().filter_map(|row| {
        let (name, reason) = row.strip_prefix("| `")?.strip_suffix(" |")?.split_once("` | ")?;
        Some((name.to_owned(), reason.to_owned()))
    });
    rows.collect()
}

#[test]
#[ignore = "needs upstream"]
fn cel_conformance_suite_passes() {
    let cases = cases();
    let differences = known_differences();
    let is_listed = |name: &str| differences.iter().any(|(own, _)| own == name);
    let mut failed = Vec::new();
    let mut fixed = Vec::new();
    let mut passed = 0;
    for (name, case) in &cases {
        match (run_case(case), is_listed(name)) {
            (Ok(()), false) => passed += 1,
            (Ok(()), true) => fixed.push(name),
            (Err(_), true) => {}
            (Err(reason), false) => failed.push(format!("{name}\t{}\t{reason}", case["expr"])),
        }
    }
    let missing = differences.iter().filter(|(name, _)| !cases.contains_key(name));
    let missing: Vec<_> = missing.collect();
    println!(
        "{passed} of {} conformance cases pass; {} are known to differ",
        cases.len(),
        differences.len()
    );
    assert!(missing.is_empty(), "known.md lists cases that do not exist: {missing:#?}");
    assert!(fixed.is_empty(), "these cases pass, remove them from known.md: {fixed:#?}");
    assert!(failed.is_empty(), "{} cases fail:\n{}", failed.len(), failed.join("\n"));
}
