//! Tests of parsing, formatting and containment for IP addresses and CIDRs.

use super::*;
use crate::cel::budget::{CostBudget, EvalError};
use crate::cel::functions::FunctionImpl;
use crate::cel::value::Value;

fn call<'a>(run: FunctionImpl, args: &[Value<'a>]) -> Result<Value<'a>, EvalError> {
    run(args, &mut CostBudget::new(1000))
}

/// Parses `text` with `run` and formats the result. Returns `None` if parsing fails.
fn round_trip(run: FunctionImpl, text: &str) -> Option<String> {
    match call(run, &[Value::text(text)]) {
        Ok(Value::Opaque(opaque)) => opaque.as_text(),
        _ => None,
    }
}

fn call_bool(run: FunctionImpl, args: &[Value<'_>]) -> bool {
    match call(run, args) {
        Ok(Value::Bool(boolean)) => boolean,
        other => panic!("{args:?}: {other:?}"),
    }
}

#[test]
fn addresses_are_formatted_canonically() {
    for (text, canonical) in [
        ("0.0.0.0", "0.0.0.0"),
        ("255.255.255.255", "255.255.255.255"),
        ("2001:DB8:0:0:0:0:0:1", "2001:db8::1"),
        ("1:0:0:2:0:0:0:3", "1:0:0:2::3"),
        ("1:0:2:0:3:0:4:0", "1:0:2:0:3:0:4:0"),
        ("1:0:0:2:3:0:0:4", "1::2:3:0:0:4"),
        ("1:2:3:4:5:6:7::", "1:2:3:4:5:6:7:0"),
        ("::1.2.3.4", "::102:304"),
        ("64:ff9b::1.2.3.4", "64:ff9b::102:304"),
        ("::fffe:1.2.3.4", "::fffe:102:304"),
    ] {
        assert_eq!(round_trip(cidr::ip, text).as_deref(), Some(canonical), "{text}");
        assert_eq!(call_bool(ip::is_canonical, &[Value::text(text)]), text == canonical);
    }
}

#[test]
fn invalid_addresses_are_rejected() {
    for text in [
        "",
        " 1.2.3.4",
        "1.2.3.4 ",
        "1.2.3",
        "1.2.3.4.5",
        "010.1.2.3",
        "1.2.3.00",
        "256.1.1.1",
        "1..2.3",
        "+1.2.3.4",
        "1.2.3.4/8",
        "0x1.2.3.4",
        "::ffff:1.2.3.4",
        "::FFFF:102:304",
        "fe80::1%eth0",
        "fe80::1%",
        ":::1",
        "1::2::3",
        "1:2:3:4:5:6:7:8::",
        "::1:2:3:4:5:6:7:8",
        "12345::",
        "1:2:3",
        "1:",
        "[::1]",
        "::1.2.3.04",
        "1.2.3.4::",
    ] {
        assert!(call(cidr::ip, &[Value::text(text)]).is_err(), "{text}");
        assert!(!call_bool(ip::is_ip, &[Value::text(text)]), "{text}");
        assert!(call(ip::is_canonical, &[Value::text(text)]).is_err(), "{text}");
    }
}

#[test]
fn cidr_preserves_host_bits() {
    for (text, canonical) in [
        ("10.1.2.3/8", "10.1.2.3/8"),
        ("0.0.0.0/0", "0.0.0.0/0"),
        ("2001:DB8::1/128", "2001:db8::1/128"),
    ] {
        assert_eq!(round_trip(cidr::cidr, text).as_deref(), Some(canonical), "{text}");
    }
}

#[test]
fn invalid_cidrs_are_rejected() {
    for text in [
        "",
        "/",
        "10.0.0.0",
        "10.0.0.0/",
        "/8",
        "10.0.0.0/08",
        "10.0.0.0/+8",
        "10.0.0.0/-1",
        "10.0.0.0/33",
        "10.0.0.0/256",
        "10.0.0.0/8/8",
        "10.0.0/8",
        "::/129",
        "::ffff:1.2.3.4/96",
        "fe80::1%a/64",
        "10.0.0.0/8 ",
    ] {
        assert!(call(cidr::cidr, &[Value::text(text)]).is_err(), "{text}");
        assert!(!call_bool(cidr::is_cidr, &[Value::text(text)]), "{text}");
    }
}

#[test]
fn cidr_contains_addresses_with_its_prefix() {
    for (outer, inner, expected) in [
        ("10.0.0.0/8", "10.255.255.255", true),
        ("10.9.9.9/8", "10.0.0.0", true),
        ("10.0.0.0/8", "11.0.0.0", false),
        ("0.0.0.0/0", "::", false),
        ("::/0", "1.2.3.4", false),
        ("fe80::/10", "febf::1", true),
        ("fe80::/10", "fec0::1", false),
    ] {
        let outer = call(cidr::cidr, &[Value::text(outer)]).unwrap();
        let args = [outer, Value::text(inner)];
        assert_eq!(call_bool(cidr::contains_ip, &args), expected, "{inner}");
    }
}

#[test]
fn cidr_contains_equal_or_narrower_cidrs() {
    for (outer, inner, expected) in [
        ("10.0.0.0/8", "10.1.2.3/8", true),
        ("10.1.2.3/8", "10.0.0.0/8", true),
        ("10.0.0.0/8", "10.0.0.0/7", false),
        ("10.0.0.0/8", "10.0.0.0/32", true),
        ("0.0.0.0/0", "::/0", false),
    ] {
        let outer = call(cidr::cidr, &[Value::text(outer)]).unwrap();
        let args = [outer, Value::text(inner)];
        assert_eq!(call_bool(cidr::contains_cidr, &args), expected, "{inner}");
    }
}

#[test]
fn containment_of_invalid_string_is_an_error() {
    let outer = call(cidr::cidr, &[Value::text("10.0.0.0/8")]).unwrap();
    for (run, text) in
        [(cidr::contains_ip as FunctionImpl, "10.0.0"), (cidr::contains_cidr, "10.0.0.0")]
    {
        assert!(matches!(call(run, &[outer.clone(), Value::text(text)]), Err(EvalError::Wrong(_))));
    }
}

#[test]
fn link_local_multicast_excludes_other_scopes() {
    for (text, expected) in
        [("ff02::1", true), ("ff12::1", true), ("ff01::1", false), ("ff05::2", false)]
    {
        let address = call(cidr::ip, &[Value::text(text)]).unwrap();
        assert_eq!(call_bool(ip::is_link_local_multicast, &[address]), expected, "{text}");
    }
}

#[test]
fn ip_and_cidr_are_not_interchangeable() {
    let range = call(cidr::cidr, &[Value::text("10.0.0.0/8")]).unwrap();
    let address = call(cidr::ip, &[Value::text("10.0.0.0")]).unwrap();
    assert_eq!(call(ip::family, std::slice::from_ref(&range)).err(), Some(EvalError::Unfit));
    assert_eq!(call(cidr::ip, std::slice::from_ref(&address)).err(), Some(EvalError::Unfit));
    let swapped = [address, range];
    assert_eq!(call(cidr::contains_ip, &swapped).err(), Some(EvalError::Unfit));
}
