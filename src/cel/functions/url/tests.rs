//! Tests against recorded results of Go's `net/url`, and of cases where other parsers differ from
//! it.

use serde_json::{Value as Json, json};

use super::*;
use crate::cel::functions::FunctionImpl;

const RECORDED: &str = include_str!("../../../../tests/data/urls/cases.jsonl");

fn call<'a>(run: FunctionImpl, args: &[Value<'a>]) -> EvalResult<'a> {
    run(args, &mut CostBudget::new(100_000))
}

/// Parses `text` as a URL, calls the named accessor and returns the result as JSON.
fn call_accessor(name: &str, text: &str) -> Option<Json> {
    let url = call(url, &[Value::text(text)]).ok()?;
    let named = |function: &&Function| function.signatures[0].contains(&format!(".{name}("));
    let function = FUNCTIONS.iter().find(named).unwrap();
    Some(to_json(&call(function.run, &[url]).ok()?))
}

fn to_json(value: &Value<'_>) -> Json {
    match value {
        Value::String(text) => json!(**text),
        Value::List(items) => items.iter().map(|item| to_json(&item)).collect(),
        Value::Map(map) => {
            let name = |key: &Value<'_>| to_json(key).as_str().unwrap().to_owned();
            map.entries().map(|(key, value)| (name(&key), to_json(&value))).collect()
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn parsing_agrees_with_recorded_go_results() {
    let parts = [
        ("scheme", "getScheme"),
        ("host", "getHost"),
        ("hostname", "getHostname"),
        ("port", "getPort"),
        ("path", "getEscapedPath"),
        ("query", "getQuery"),
    ];
    let mut compared = 0;
    for line in RECORDED.lines() {
        let row: Json = serde_json::from_str(line).unwrap();
        let text = row["text"].as_str().unwrap();
        assert_eq!(parse::is_url(text), row["is"] == true, "{text:?}");
        let parsed = call(url, &[Value::text(text)]).is_ok();
        assert_eq!(parsed, row.get("scheme").is_some(), "{text:?}");
        for (part, name) in parts {
            // Invalid UTF-8 was recorded as the replacement character.
            let Some(expected) =
                row.get(part).filter(|expected| !expected.to_string().contains('\u{fffd}'))
            else {
                continue;
            };
            assert_eq!(call_accessor(name, text).as_ref(), Some(expected), "{name} of {text:?}");
            compared += 1;
        }
    }
    assert!(compared > 3000, "{compared}");
}

#[test]
fn urls_are_equal_after_normalization() {
    for (one, other, equal) in [
        ("http://a/b", "HTTP://a/b", true),
        ("http://a/ b", "http://a/%20b", true),
        ("http://a/b", "http://A/b", false),
        ("http://u%2Dv@a/", "http://u-v@a/", true),
        ("http://a/#", "http://a/", true),
        ("http://a/?", "http://a/", false),
        ("x:/a", "x:///a", false),
        ("http://a/#b", "http://a/#c", false),
    ] {
        let equals = Url::parse(one).unwrap() == Url::parse(other).unwrap();
        assert_eq!(equals, equal, "{one} {other}");
    }
}

#[test]
fn parse_errors_give_a_reason() {
    for (text, reason) in [
        ("", "empty"),
        ("../a", "expected a scheme or an absolute path"),
        ("://a", "missing scheme before `:`"),
        ("http://a:b/", "port is not a number"),
        ("http://a b/", "invalid character in host"),
        ("http://[::1/", "missing closing `]`"),
        ("http://[1.2.3.4]/", "invalid IPv6 address"),
        ("http://a[::1]/", "entire IPv6 address"),
        ("http://a/%zz", "two hexadecimal digits"),
        ("http://a/\n", "control characters"),
        ("http://a<b@c/", "userinfo"),
    ] {
        assert!(Url::parse(text).unwrap_err().contains(reason), "{text:?}");
    }
}

#[test]
fn malformed_fragment_passes_is_url_but_fails_parsing() {
    assert!(parse::is_url("http://a/?b#%zz"));
    assert!(Url::parse("http://a/?b#%zz").is_err());
}

#[test]
fn invalid_utf8_is_an_error_and_never_replaced() {
    for name in ["getHost", "getHostname"] {
        assert_eq!(call_accessor(name, "http://%ff/"), None);
        assert_eq!(call_accessor(name, "http://%C3%A9/"), Some(json!("é")));
    }
    assert_eq!(call_accessor("getQuery", "http://a/?b=%ff"), None);
    assert_eq!(call_accessor("getEscapedPath", "http://a/%ff b"), Some(json!("/%FF%20b")));
}

#[test]
fn query_with_too_many_parameters_is_rejected() {
    let many = |count| format!("/?{}", "a&".repeat(count));
    assert!(call_accessor("getQuery", &many(9_999)).is_some());
    assert_eq!(call_accessor("getQuery", &many(10_000)), None);
}

#[test]
fn url_functions_reject_other_types() {
    assert_eq!(call(query, &[Value::text("/")]).err(), Some(EvalError::Unfit));
    assert_eq!(call(url, &[Value::Int(1)]).err(), Some(EvalError::Unfit));
}
