//! Old methods of the types in `fault`.

use crate::base::object::Object;
use crate::base::request::User;
use crate::chaos::{
    Accounts, Experiment, Lifetime, Mode, Recurrence, ReferencedObjects, Rule, Spillover, Target,
};
use crate::model::inventory::ContainerPort;
use std::time::Duration;

impl Accounts {
    deprecated! {
        pub fn keeps_books(&self, user: &User, group: &str) -> bool { self.is_controller_of(user, group) }
    }
}

impl Experiment {
    deprecated! {
        pub fn goes_on(&self) -> bool { self.repeats_unchecked() }
        pub fn spread(&self) -> Spillover { self.spillover() }
    }
}

impl Mode {
    deprecated! {
        pub fn most_draws(self, listed: usize) -> usize { self.max_draws(listed) }
        pub fn at_most(self, draws: u64, listed: usize) -> Option<u64> { self.max_value_for(draws, listed) }
        pub fn fewest_draws(self, listed: usize) -> usize { self.min_draws(listed) }
    }
}

impl Recurrence {
    deprecated! {
        pub fn lacking_gap(&self, lifetime: Lifetime) -> Option<Duration> { self.required_gap(lifetime) }
    }
}

impl Rule {
    deprecated! {
        pub fn fits(&self, port: Option<&ContainerPort>) -> bool { self.matches_port(port) }
    }
}

impl Spillover {
    deprecated! {
        pub fn covers(self, host_network: bool) -> bool { self.affects_node(host_network) }
    }
}

impl ReferencedObjects {
    deprecated! {
        pub fn worst() -> Self { Self::worst_case() }
        pub fn keeps(object: &Object) -> bool { Self::stores_kind_of(object) }
        pub fn without_rights(&self) -> Self { self.without_rbac() }
    }
}

impl Target {
    deprecated! {
        pub fn is_drawn(&self) -> bool { self.is_recorded() }
    }
}
