//! A policy or an Exemption that a command has found: where it is from, why it may not apply, and how
//! it relates to another of its name.

use crate::api::policy::edition::effective_spec;
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::Object;
use crate::base::source::PolicySource;
use crate::gate::weakened_policies::{as_enforced, reason_of};
use crate::guard::policy::{PolicySet, weakening};

/// Why a policy or an Exemption does not apply.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SetAside {
    /// Another object of its name is the same, or at least as strict.
    Covered(PolicySource),
    ReplacedByNamesake(PolicySource),
    /// It is only among the files of an audit.
    NotInCluster,
    ExemptionNotSynced,
    Invalid,
}

/// A policy or an Exemption that was found.
#[derive(Debug, Clone)]
pub(crate) struct Candidate {
    pub(crate) object: Object,
    pub(crate) source: PolicySource,
    pub(crate) set_aside: Option<SetAside>,
    /// Whether it applies besides another policy of its name.
    pub(super) is_besides: bool,
}

impl SetAside {
    pub(crate) fn describe(self) -> String {
        match self {
            Self::Covered(other) => {
                format!("the one of its name ({}) is at least as strict", other.label())
            }
            Self::ReplacedByNamesake(other) => {
                format!("the one of its name ({}) replaces it", other.label())
            }
            Self::NotInCluster => "an audit judges by the policies that the cluster has".to_owned(),
            Self::ExemptionNotSynced => "an Exemption applies once the cluster has it".to_owned(),
            Self::Invalid => "it is invalid, so the cluster would refuse it".to_owned(),
        }
    }
}

impl Candidate {
    pub(crate) fn name(&self) -> &str {
        &self.object.reference().name
    }

    pub(crate) fn is_policy(&self) -> bool {
        self.object.is(GROUP, POLICY)
    }
}

/// These kinds have no namespace, although kustomize may give them one.
pub(super) fn is_namesake(one: &Object, other: &Object) -> bool {
    let [one, other] = [one, other].map(Object::reference);
    (&one.group, &one.kind, &one.name) == (&other.group, &other.kind, &other.name)
}

/// Whether two objects differ at most in their metadata, and in the defaults that they spell out.
pub(super) fn is_same(one: &Object, other: &Object) -> bool {
    if !is_namesake(one, other) {
        return false;
    }
    let is_valid_policy =
        |object: &Object| object.is(GROUP, POLICY) && PolicySet::compile([object]).is_ok();
    if is_valid_policy(one) && is_valid_policy(other) {
        return effective_spec(one) == effective_spec(other) && reason_of(one) == reason_of(other);
    }
    one.value()["spec"] == other.value()["spec"]
}

/// Whether one policy finds all that another finds, even in Audit mode, and is enforced at least as strictly.
pub(super) fn covers(strict: &Object, other: &Object) -> bool {
    let holds_up = |old: &Object, new: &Object| weakening::find(&[old], &[new]).is_empty();
    holds_up(other, strict) && holds_up(&as_enforced(other), &as_enforced(strict))
}
