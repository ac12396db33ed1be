//! Opaque values of the Kubernetes libraries.

use std::cmp::Ordering;
use std::net::IpAddr;

use super::format::NamedFormat;
use super::network::cidr::Cidr;
use super::patterns::Pattern;
use super::quantity::Quantity;
use super::url::parse::Url;
use super::versions::Version;
use crate::cel::budget::eval_error;
use crate::cel::{CostBudget, EvalError, Value};

/// A library value that is not a number, string, list or map.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub enum Opaque {
    /// A regular expression literal, precompiled by the type checker.
    Pattern(Pattern),
    /// A resource quantity.
    Quantity(Quantity),
    /// A semantic version.
    Version(Version),
    /// A named string format.
    Format(&'static NamedFormat),
    /// An IP address.
    Ip(IpAddr),
    /// A CIDR range.
    Cidr(Cidr),
    /// A URL.
    Url(Url),
}

impl Opaque {
    /// Returns the CEL type name.
    #[must_use]
    pub(crate) fn type_name(&self) -> &'static str {
        match self {
            Self::Pattern(_) => "string",
            Self::Quantity(_) => "kubernetes.Quantity",
            Self::Version(_) => "kubernetes.Semver",
            Self::Format(_) => "kubernetes.NamedFormat",
            Self::Ip(_) => "net.IP",
            Self::Cidr(_) => "net.CIDR",
            Self::Url(_) => "kubernetes.URL",
        }
    }

    /// Returns the result of `string(value)`, or `None` if the type has no such conversion.
    pub(super) fn as_text(&self) -> Option<String> {
        match self {
            Self::Ip(address) => Some(address.to_string()),
            Self::Cidr(range) => Some(range.text()),
            _ => None,
        }
    }

    /// Whether this equals `other`. As in Kubernetes, comparing with another type, except null, is
    /// an error.
    pub(in crate::cel) fn equal(
        &self,
        other: &Value<'_>,
        budget: &mut CostBudget,
    ) -> Result<bool, EvalError> {
        match (self, other) {
            (Self::Quantity(a), Value::Opaque(b)) if let Self::Quantity(b) = &**b => {
                a.equal(b, budget)
            }
            (Self::Version(a), Value::Opaque(b)) if let Self::Version(b) = &**b => {
                Ok(a.order(b, budget)?.is_eq())
            }
            (Self::Url(a), Value::Opaque(b)) if let Self::Url(b) = &**b => a.equal(b, budget),
            (a, Value::Opaque(b)) if a.type_name() == b.type_name() => Ok(*a == **b),
            (_, Value::Null) => Ok(false),
            (a, b) => {
                Err(eval_error(format!("cannot compare {} with {}", a.type_name(), b.type_name())))
            }
        }
    }

    /// Compares two quantities or two versions.
    pub(super) fn order(
        &self,
        other: &Self,
        budget: &mut CostBudget,
    ) -> Result<Ordering, EvalError> {
        match (self, other) {
            (Self::Quantity(a), Self::Quantity(b)) => a.order(b, budget),
            (Self::Version(a), Self::Version(b)) => a.order(b, budget),
            _ => Err(EvalError::Unfit),
        }
    }
}
