//! State and rotation logic of the self-signed CA and serving certificate.
//!
//! The CA key is stored with the certificate, so renewal needs no write to the webhook
//! configurations, which may be forbidden or reverted. This adds no risk: the CA is trusted only in
//! those configurations, where the serving key is just as powerful.

use std::time::Duration;

use jiff::Timestamp;

use super::ca::{Issued, Span, authority, sign};
use super::facts::Facts;
use super::pair::Pair;
use super::{Unusable, certificates};

/// Lifetimes of certificates and timing of their rotation.
#[derive(Debug, Clone, Copy)]
pub struct Terms {
    /// Lifetime of a CA.
    pub authority: Duration,
    /// Lifetime of a serving certificate.
    pub certificate: Duration,
    /// Time before expiry at which the serving certificate is renewed.
    pub renewal: Duration,
    /// Time for which a new CA must be in every webhook configuration before it signs, so that
    /// every API server has picked it up.
    pub settling: Duration,
    /// Time for which an old CA stays trusted after its last certificate was replaced.
    pub overlap: Duration,
}

const DAY: Duration = Duration::from_hours(24);

impl Default for Terms {
    fn default() -> Self {
        Self {
            authority: 3650 * DAY,
            certificate: 365 * DAY,
            renewal: 60 * DAY,
            settling: Duration::from_mins(5),
            overlap: DAY,
        }
    }
}

/// Stored CAs and serving certificate. It contains private keys, so it does not implement `Debug`.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Kept {
    /// The signing CA.
    pub authority: Issued,
    /// Previous CAs that are still trusted.
    pub former: Vec<String>,
    /// The next CA, which signs once it is trusted everywhere.
    pub next: Option<Issued>,
    /// Time since which `next` has been trusted everywhere.
    pub trusted: Option<Timestamp>,
    /// The serving certificate.
    pub leaf: Issued,
}

impl Kept {
    /// Whether the serving certificate and key parse and match, ignoring expiry.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        let Issued { certificate, key } = &self.leaf;
        Pair::read(certificate.as_bytes(), key.as_bytes(), Timestamp::MIN).is_ok()
    }

    /// Returns all CAs that must be trusted, starting with the signing CA.
    pub fn wanted(&self) -> impl Iterator<Item = &str> {
        let next = self.next.as_ref().map(|next| next.certificate.as_str());
        let former = self.former.iter().map(String::as_str);
        let signing = std::iter::once(self.authority.certificate.as_str());
        signing
            .chain(next)
            .chain(former)
            .filter(|pem| !pem.is_empty())
    }
}

/// Inputs of a rotation step.
#[derive(Clone, Copy)]
pub struct Situation<'s> {
    /// Names that the serving certificate must have.
    pub names: &'s [String],
    /// Whether every webhook configuration trusts the given CA.
    pub trusts: &'s dyn Fn(&str) -> bool,
    /// Lifetimes and rotation timing.
    pub terms: &'s Terms,
    /// Current time.
    pub now: Timestamp,
}

/// Returns the next state and the reason for the change, or `None` if no change is needed.
///
/// # Errors
///
/// Fails if a certificate cannot be issued.
pub fn step(
    kept: Option<&Kept>,
    at: Situation<'_>,
) -> Result<Option<(Kept, &'static str)>, Unusable> {
    let Some(kept) = kept else {
        return Ok(Some((at.fresh()?, "no certificate existed")));
    };
    let Ok(leaf) = facts(&kept.leaf.certificate) else {
        return Ok(Some((
            at.fresh()?,
            "the stored certificate could not be parsed",
        )));
    };
    let over = leaf.until <= at.now;
    if !kept.is_readable() {
        return Ok(Some((
            at.fresh()?,
            "the stored certificate and key were not a valid pair",
        )));
    }
    if let Some(step) = at.introduce(kept, over)? {
        return Ok(Some(step));
    }
    if at.is_due(kept, &leaf) {
        let leaf = at.leaf(&kept.authority, leaf.until)?;
        let kept = Kept {
            leaf,
            ..kept.clone()
        };
        return Ok(Some((kept, "renewed the serving certificate")));
    }
    Ok(at.forget(kept, &leaf))
}

impl Situation<'_> {
    fn fresh(&self) -> Result<Kept, Unusable> {
        let authority = self.authority()?;
        Ok(Kept {
            leaf: self.leaf(&authority, self.now)?,
            authority,
            ..Kept::default()
        })
    }

    fn authority(&self) -> Result<Issued, Unusable> {
        authority(Span {
            now: self.now,
            until: self.now + self.terms.authority,
        })
    }

    /// Issues a serving certificate that does not outlive its CA. Within that limit it is valid at
    /// least until `previous_expiry`, so that a clock that is behind cannot shorten the validity.
    fn leaf(&self, authority: &Issued, before: Timestamp) -> Result<Issued, Unusable> {
        let end = facts(&authority.certificate)?.until;
        let until = end.min(before.max(self.now + self.terms.certificate));
        let now = self.now;
        sign(authority, self.names, Span { now, until })
    }

    /// Advances CA rotation. A new CA signs only after it is trusted everywhere, so that an API
    /// server never sees a certificate that it does not trust.
    fn introduce(&self, kept: &Kept, over: bool) -> Result<Option<(Kept, &'static str)>, Unusable> {
        let Some(next) = &kept.next else {
            let good = facts(&kept.authority.certificate).is_ok_and(|authority| {
                let end = self.now + self.terms.certificate + self.terms.renewal;
                authority.from <= self.now && authority.until >= end
            });
            if good && !kept.authority.key.is_empty() {
                return Ok(None);
            }
            let kept = Kept {
                next: Some(self.authority()?),
                trusted: None,
                ..kept.clone()
            };
            return Ok(Some((kept, "generated a new CA")));
        };
        let trusted = (self.trusts)(&next.certificate);
        let settled = |since| trusted && since <= self.now - self.terms.settling;
        if over || kept.trusted.is_some_and(settled) {
            return Ok(Some((self.promote(kept, next)?, "switched to the new CA")));
        }
        let since = trusted.then(|| kept.trusted.unwrap_or(self.now));
        if since == kept.trusted {
            return Ok(None);
        }
        let why = if trusted {
            "all webhook configurations trust the new CA"
        } else {
            "a webhook configuration no longer trusts the new CA"
        };
        let trusted = since;
        let kept = Kept {
            trusted,
            ..kept.clone()
        };
        Ok(Some((kept, why)))
    }

    fn promote(&self, kept: &Kept, next: &Issued) -> Result<Kept, Unusable> {
        let mut former = vec![kept.authority.certificate.clone()];
        former.extend(kept.former.iter().cloned());
        former.retain(|pem| !pem.is_empty());
        Ok(Kept {
            leaf: self.leaf(next, self.now)?,
            authority: next.clone(),
            former,
            next: None,
            trusted: None,
        })
    }

    fn is_due(&self, kept: &Kept, leaf: &Facts) -> bool {
        let Ok(authority) = facts(&kept.authority.certificate) else {
            return false;
        };
        if kept.authority.key.is_empty() || authority.until <= self.now {
            return false;
        }
        let named = |name: &String| leaf.names.contains(name);
        // A certificate that expires with its CA must not be renewed repeatedly.
        let ends = leaf.until <= self.now + self.terms.renewal && leaf.until < authority.until;
        // Issued by a clock that was ahead, so clients do not accept it yet.
        let early = leaf.from > self.now;
        ends || early || !self.names.iter().all(named)
    }

    /// Drops the previous CAs once the overlap period has passed.
    fn forget(&self, kept: &Kept, leaf: &Facts) -> Option<(Kept, &'static str)> {
        let over = leaf.from < self.now - self.terms.overlap;
        if kept.former.is_empty() || !over {
            return None;
        }
        let former = Vec::new();
        let kept = Kept {
            former,
            ..kept.clone()
        };
        Some((kept, "removed the previous CA"))
    }
}

/// Parses the first certificate in PEM data.
fn facts(pem: &str) -> Result<Facts, Unusable> {
    let chain = certificates(pem.as_bytes())?;
    Facts::read(chain.first().ok_or(Unusable::NoCertificate)?)
}
