//! The Kubernetes IP and CIDR libraries. Zones and IPv4-mapped IPv6 addresses are rejected.

pub(in crate::cel) mod cidr;
pub(in crate::cel) mod ip;

use super::{Function, LiteralHandling, function};

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["ip(string) -> IP", "<CIDR>.ip() -> IP"],
        "Parses an IP address, or returns the address part of a CIDR.",
        cidr::ip,
    )
    .with_examples(&[
        ("ip('127.0.0.1') == ip('127.0.0.1')", "true"),
        ("ip('::1') == ip('0:0:0:0:0:0:0:1')", "true"),
        ("cidr('192.168.0.1/24').ip() == ip('192.168.0.1')", "true"),
        ("cidr('192.168.0.1/24').ip().family()", "4"),
        ("cidr('::1/128').ip() == ip('::1')", "true"),
        ("cidr('::1/128').ip().family()", "6"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["isIP(string) -> bool"],
        "Whether the string is a valid IP address.",
        ip::is_ip,
    )
    .with_examples(&[
        ("isIP('127.0.0.1')", "true"),
        ("isIP('::1')", "true"),
        ("isIP('127.0.0.256')", "false"),
        ("isIP('127.0.0.01')", "false"),
        ("isIP('::ffff:1.2.3.4')", "false"),
        ("isIP('fe80::1%eth0')", "false"),
        ("isIP(':::1')", "false"),
    ]),
    function(
        &["ip.isCanonical(string) -> bool"],
        "Whether the string is an IP address in canonical form.",
        ip::is_canonical,
    )
    .with_examples(&[
        ("ip.isCanonical('127.0.0.1')", "true"),
        ("ip.isCanonical('2001:db8::abcd')", "true"),
        ("ip.isCanonical('2001:DB8::ABCD')", "false"),
        ("ip.isCanonical('2001:db8::0:0:0:abcd')", "false"),
    ]),
    function(
        &["<IP>.family() -> int"],
        "The address family, 4 or 6.",
        ip::family,
    )
    .with_examples(&[("ip('127.0.0.1').family()", "4"), ("ip('::1').family()", "6")]),
    function(
        &["<IP>.isUnspecified() -> bool"],
        "Whether the address is unspecified: `0.0.0.0` or `::`.",
        ip::is_unspecified,
    )
    .with_examples(&[
        ("ip('0.0.0.0').isUnspecified()", "true"),
        ("ip('127.0.0.1').isUnspecified()", "false"),
        ("ip('::').isUnspecified()", "true"),
        ("ip('::1').isUnspecified()", "false"),
    ]),
    function(
        &["<IP>.isLoopback() -> bool"],
        "Whether the address is a loopback address: in `127.0.0.0/8`, or `::1`.",
        ip::is_loopback,
    )
    .with_examples(&[
        ("ip('127.0.0.1').isLoopback()", "true"),
        ("ip('192.168.0.1').isLoopback()", "false"),
        ("ip('::1').isLoopback()", "true"),
        ("ip('2001:db8::abcd').isLoopback()", "false"),
    ]),
    function(
        &["<IP>.isLinkLocalMulticast() -> bool"],
        "Whether the address is link-local multicast: in `224.0.0.0/24` or `ff02::/16`.",
        ip::is_link_local_multicast,
    )
    .with_examples(&[
        ("ip('224.0.0.1').isLinkLocalMulticast()", "true"),
        ("ip('224.0.1.1').isLinkLocalMulticast()", "false"),
        ("ip('ff02::1').isLinkLocalMulticast()", "true"),
        ("ip('fd00::1').isLinkLocalMulticast()", "false"),
    ]),
    function(
        &["<IP>.isLinkLocalUnicast() -> bool"],
        "Whether the address is link-local unicast: in `169.254.0.0/16` or `fe80::/10`.",
        ip::is_link_local_unicast,
    )
    .with_examples(&[
        ("ip('169.254.169.254').isLinkLocalUnicast()", "true"),
        ("ip('192.168.0.1').isLinkLocalUnicast()", "false"),
        ("ip('fe80::1').isLinkLocalUnicast()", "true"),
        ("ip('fd80::1').isLinkLocalUnicast()", "false"),
    ]),
    function(
        &["<IP>.isGlobalUnicast() -> bool"],
        "Whether the address is global unicast: not unspecified, loopback, link-local, multicast or broadcast. Private addresses are included.",
        ip::is_global_unicast,
    )
    .with_examples(&[
        ("ip('192.168.0.1').isGlobalUnicast()", "true"),
        ("ip('255.255.255.255').isGlobalUnicast()", "false"),
        ("ip('2001:db8::abcd').isGlobalUnicast()", "true"),
        ("ip('ff00::1').isGlobalUnicast()", "false"),
    ]),
    function(
        &["cidr(string) -> CIDR"],
        "Parses a CIDR, such as `10.0.0.0/8`.",
        cidr::cidr,
    )
    .with_examples(&[
        ("cidr('192.168.0.0/16').prefixLength()", "16"),
        ("cidr('192.168.0.0/24') == cidr('192.168.0.0/24').masked()", "true"),
        ("cidr('192.168.0.1/24') == cidr('192.168.0.1/24').masked()", "false"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["isCIDR(string) -> bool"],
        "Whether the string is a valid CIDR.",
        cidr::is_cidr,
    )
    .with_examples(&[
        ("isCIDR('192.168.0.0/16')", "true"),
        ("isCIDR('::1/128')", "true"),
        ("isCIDR('192.168.0.0/33')", "false"),
        ("isCIDR('::1/129')", "false"),
    ]),
    function(
        &[
            "<CIDR>.containsIP(IP) -> bool",
            "<CIDR>.containsIP(string) -> bool",
        ],
        "Whether the CIDR contains the IP address.",
        cidr::contains_ip,
    )
    .with_examples(&[
        ("cidr('192.168.0.0/24').containsIP(ip('192.168.0.1'))", "true"),
        ("cidr('192.168.0.0/24').containsIP(ip('192.168.1.1'))", "false"),
        ("cidr('192.168.0.0/24').containsIP('192.168.0.1')", "true"),
        ("cidr('192.168.0.0/24').containsIP('192.168.1.1')", "false"),
    ]),
    function(
        &[
            "<CIDR>.containsCIDR(CIDR) -> bool",
            "<CIDR>.containsCIDR(string) -> bool",
        ],
        "Whether the CIDR fully contains another CIDR.",
        cidr::contains_cidr,
    )
    .with_examples(&[
        ("cidr('192.168.0.0/16').containsCIDR(cidr('192.168.10.0/24'))", "true"),
        ("cidr('192.168.1.0/24').containsCIDR(cidr('192.168.2.0/24'))", "false"),
        ("cidr('192.168.0.0/16').containsCIDR('192.168.10.0/24')", "true"),
        ("cidr('192.168.1.0/24').containsCIDR('192.168.2.0/24')", "false"),
    ]),
    function(
        &["<CIDR>.masked() -> CIDR"],
        "The CIDR with its host bits cleared.",
        cidr::masked,
    )
    .with_examples(&[
        ("cidr('192.168.0.0/24').masked() == cidr('192.168.0.0/24')", "true"),
        ("cidr('192.168.0.1/24').masked() == cidr('192.168.0.0/24')", "true"),
    ]),
    function(
        &["<CIDR>.prefixLength() -> int"],
        "The prefix length in bits.",
        cidr::prefix_length,
    )
    .with_examples(&[
        ("cidr('192.168.0.0/16').prefixLength()", "16"),
        ("cidr('::1/128').prefixLength()", "128"),
    ]),
];

#[cfg(test)]
mod tests;
