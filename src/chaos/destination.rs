//! Network faults that a list of IP addresses limits to part of a pod's traffic.

use std::net::Ipv4Addr;

use super::{FaultTarget, PodQuery, Target};

impl FaultTarget {
    /// Narrows a network fault on pods to their traffic with `addresses`, which are read from
    /// `field`. Unless all are IPv4 addresses or CIDRs, any traffic may be affected.
    pub(super) fn towards(self, addresses: Vec<String>, field: &str) -> Self {
        let is_limited = !addresses.is_empty() && addresses.iter().all(|it| is_ipv4_or_cidr(it));
        let (Self::Pods(from), true) = (&self, is_limited) else {
            return self;
        };
        let query = PodQuery { addresses: Some(addresses), ..PodQuery::default() };
        Self::Cut { from: from.clone(), to: Target::all_of(query, field) }
    }
}

fn is_ipv4_or_cidr(address: &str) -> bool {
    let (ip, prefix) = address.split_once('/').unwrap_or((address, "32"));
    let is_prefix = (0..=32_u8).any(|bits| bits.to_string() == prefix);
    is_prefix && ip.parse::<Ipv4Addr>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_addresses_limit_the_traffic() {
        let is_limited = |addresses: &[&str]| {
            let all = FaultTarget::Pods(Target::all_of(PodQuery::default(), "spec"));
            let addresses = addresses.iter().map(|it| (*it).to_owned()).collect();
            matches!(all.towards(addresses, "ips"), FaultTarget::Cut { .. })
        };
        assert!(is_limited(&["10.0.0.1", "10.1.0.0/16"]));
        assert!(!is_limited(&[]));
        for other in ["all", "10.0/8", "10.0.0.0/255.0.0.0", "10.0.0.0/010", "::1"] {
            assert!(!is_limited(&["10.0.0.1", other]), "{other}");
        }
    }
}
