//! IP addresses.

use std::net::{IpAddr, Ipv4Addr};

use super::super::opaque::Opaque;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::value::Value;

/// Parses an address and charges for it.
pub(super) fn parse_charged(text: &str, budget: &mut CostBudget) -> Result<IpAddr, EvalError> {
    budget.charge_bytes(text.len())?;
    parse(text)
}

/// Parses an address. Leading zeros in octets, and zones, are rejected.
fn parse(text: &str) -> Result<IpAddr, EvalError> {
    match text.parse() {
        Ok(IpAddr::V6(address)) if address.to_ipv4_mapped().is_some() => Err(eval_error(format!(
            "{text:?} is an IPv4-mapped IPv6 address; use the IPv4 address"
        ))),
        Ok(address) => Ok(address),
        Err(_) => Err(eval_error(format!(
            "{text:?} is not an IP address such as 10.0.0.1 or 2001:db8::1"
        ))),
    }
}

/// Returns the address that the function is called on.
fn receiver(args: &[Value<'_>]) -> Result<IpAddr, EvalError> {
    let [Value::Opaque(opaque)] = args else {
        return Err(EvalError::Unfit);
    };
    as_ip(opaque)
}

/// Extracts the address from an opaque value.
pub(super) fn as_ip(opaque: &Opaque) -> Result<IpAddr, EvalError> {
    match opaque {
        Opaque::Ip(address) => Ok(*address),
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn is_ip<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text)] => {
            budget.charge_bytes(text.len())?;
            Ok(Value::Bool(parse(text).is_ok()))
        }
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn is_canonical<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text)] => {
            let canonical = parse_charged(text, budget)?.to_string();
            Ok(Value::Bool(canonical == **text))
        }
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn family<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    budget.charge(1)?;
    let version = if receiver(args)?.is_ipv4() { 4 } else { 6 };
    Ok(Value::Int(version))
}

/// Applies a predicate to the receiver.
fn test_address<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
    predicate: fn(&IpAddr) -> bool,
) -> EvalResult<'a> {
    budget.charge(1)?;
    Ok(Value::Bool(predicate(&receiver(args)?)))
}

pub(super) fn is_unspecified<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    test_address(args, budget, IpAddr::is_unspecified)
}

pub(super) fn is_loopback<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    test_address(args, budget, IpAddr::is_loopback)
}

pub(super) fn is_link_local_multicast<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    test_address(args, budget, |address| match address {
        IpAddr::V4(address) => matches!(address.octets(), [224, 0, 0, _]),
        IpAddr::V6(address) => address.segments()[0] & 0xff0f == 0xff02,
    })
}

pub(super) fn is_link_local_unicast<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
) -> EvalResult<'a> {
    test_address(args, budget, is_link_local)
}

pub(super) fn is_global_unicast<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    test_address(args, budget, |address| {
        let broadcast = *address == IpAddr::V4(Ipv4Addr::BROADCAST);
        let not_unicast = address.is_multicast() || broadcast;
        !(not_unicast
            || address.is_unspecified()
            || address.is_loopback()
            || is_link_local(address))
    })
}

fn is_link_local(address: &IpAddr) -> bool {
    match address {
        IpAddr::V4(address) => address.is_link_local(),
        IpAddr::V6(address) => address.is_unicast_link_local(),
    }
}
