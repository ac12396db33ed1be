//! CIDR ranges.

use std::net::IpAddr;
use std::sync::Arc;

use ipnet::IpNet;

use super::super::opaque::Opaque;
use super::ip as address;
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::value::Value;

/// A CIDR range. Host bits are preserved.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Cidr(IpNet);

impl Cidr {
    /// Formats the range in CIDR notation.
    pub(in crate::cel::functions) fn text(self) -> String {
        self.0.to_string()
    }
}

/// Parses a CIDR and charges for it.
fn parse(text: &str, budget: &mut CostBudget) -> Result<Cidr, EvalError> {
    budget.charge_bytes(text.len())?;
    let invalid =
        || eval_error(format!("{text:?} is not a CIDR such as 10.0.0.0/8 or 2001:db8::/32"));
    let (first, bits) = text.rsplit_once('/').ok_or_else(invalid)?;
    let bits = parse_prefix_length(bits).ok_or_else(invalid)?;
    let first = address::parse_charged(first, budget)?;
    IpNet::new(first, bits).map(Cidr).map_err(|_| invalid())
}

/// Parses a prefix length. Leading zeros are rejected.
fn parse_prefix_length(text: &str) -> Option<u8> {
    let digits = text.bytes().all(|c| c.is_ascii_digit());
    let canonical = digits && (text == "0" || !text.starts_with('0'));
    text.parse().ok().filter(|_| canonical)
}

/// Extracts the CIDR from an opaque value.
fn as_cidr(opaque: &Opaque) -> Result<IpNet, EvalError> {
    match opaque {
        Opaque::Cidr(Cidr(range)) => Ok(*range),
        _ => Err(EvalError::Unfit),
    }
}

/// Returns the CIDR that the function is called on.
fn receiver(args: &[Value<'_>]) -> Result<IpNet, EvalError> {
    match args {
        [Value::Opaque(opaque), ..] => as_cidr(opaque),
        _ => Err(EvalError::Unfit),
    }
}

fn address_value<'a>(address: IpAddr) -> Value<'a> {
    Value::Opaque(Arc::new(Opaque::Ip(address)))
}

fn range_value<'a>(range: Cidr) -> Value<'a> {
    Value::Opaque(Arc::new(Opaque::Cidr(range)))
}

pub(super) fn ip<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text)] => address::parse_charged(text, budget).map(address_value),
        [Value::Opaque(opaque)] => {
            budget.charge(1)?;
            Ok(address_value(as_cidr(opaque)?.addr()))
        }
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn cidr<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    match args {
        [Value::String(text)] => parse(text, budget).map(range_value),
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn is_cidr<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    match parse(text, budget) {
        Err(EvalError::Exhausted) => Err(EvalError::Exhausted),
        parsed => Ok(Value::Bool(parsed.is_ok())),
    }
}

pub(super) fn contains_ip<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    budget.charge(1)?;
    let inner = match args {
        [_, Value::String(text)] => address::parse_charged(text, budget)?,
        [_, Value::Opaque(inner)] => address::as_ip(inner)?,
        _ => return Err(EvalError::Unfit),
    };
    Ok(Value::Bool(receiver(args)?.contains(&inner)))
}

pub(super) fn contains_cidr<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    budget.charge(1)?;
    let inner = match args {
        [_, Value::String(text)] => parse(text, budget)?.0,
        [_, Value::Opaque(inner)] => as_cidr(inner)?,
        _ => return Err(EvalError::Unfit),
    };
    Ok(Value::Bool(receiver(args)?.contains(&inner)))
}

pub(super) fn masked<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    budget.charge(1)?;
    match args {
        [_] => Ok(range_value(Cidr(receiver(args)?.trunc()))),
        _ => Err(EvalError::Unfit),
    }
}

pub(super) fn prefix_length<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    budget.charge(1)?;
    match args {
        [_] => Ok(Value::Int(receiver(args)?.prefix_len().into())),
        _ => Err(EvalError::Unfit),
    }
}
