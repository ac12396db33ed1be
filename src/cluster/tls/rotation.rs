//! State and rotation logic of the self-signed CA and serving certificate.
//!
//! The CA key is stored with the certificate, so renewal needs no write to the webhook
//! configurations, which may be forbidden or reverted. This adds no risk: the CA is trusted only in
//! those configurations, where the serving key is just as powerful.

use std::time::Duration;

use jiff::Timestamp;

use super::ca::{IssuedCert, Validity, generate_ca, issue_serving_cert};
use super::cert_info::CertInfo;
use super::cert_pair::CertPair;
use super::{CertError, parse_certificates};

/// Lifetimes of certificates and timing of their rotation.
#[derive(Debug, Clone, Copy)]
pub struct RotationConfig {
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

impl Default for RotationConfig {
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
pub(crate) struct CertState {
    /// The signing CA.
    pub(crate) authority: IssuedCert,
    /// Previous CAs that are still trusted.
    pub(crate) former: Vec<String>,
    /// The next CA, which signs once it is trusted everywhere.
    pub(crate) next: Option<IssuedCert>,
    /// Time since which `next` has been trusted everywhere.
    pub(crate) trusted: Option<Timestamp>,
    /// The serving certificate.
    pub(crate) leaf: IssuedCert,
}

impl CertState {
    /// Whether the serving certificate and key parse and match, ignoring expiry.
    #[must_use]
    pub(crate) fn has_valid_pair(&self) -> bool {
        let IssuedCert { certificate, key } = &self.leaf;
        CertPair::from_pem(certificate.as_bytes(), key.as_bytes(), Timestamp::MIN).is_ok()
    }

    /// Returns all CAs that must be trusted, starting with the signing CA.
    pub(crate) fn trusted_cas(&self) -> impl Iterator<Item = &str> {
        let next = self.next.as_ref().map(|next| next.certificate.as_str());
        let former = self.former.iter().map(String::as_str);
        let signing = std::iter::once(self.authority.certificate.as_str());
        signing.chain(next).chain(former).filter(|pem| !pem.is_empty())
    }
}

/// Inputs of a rotation step.
#[derive(Clone, Copy)]
pub(crate) struct RotationContext<'s> {
    /// Names that the serving certificate must have.
    pub(crate) names: &'s [String],
    /// Whether every webhook configuration trusts the given CA.
    pub(crate) trusts: &'s dyn Fn(&str) -> bool,
    /// Lifetimes and rotation timing.
    pub(crate) terms: &'s RotationConfig,
    /// Current time.
    pub(crate) now: Timestamp,
}

/// Returns the next state and the reason for the change, or `None` if no change is needed.
///
/// # Errors
///
/// Fails if a certificate cannot be issued.
pub(crate) fn next_state(
    state: Option<&CertState>,
    context: RotationContext<'_>,
) -> Result<Option<(CertState, &'static str)>, CertError> {
    let Some(state) = state else {
        return Ok(Some((context.bootstrap()?, "no certificate existed")));
    };
    let Ok(leaf) = first_cert_info(&state.leaf.certificate) else {
        return Ok(Some((context.bootstrap()?, "the stored certificate could not be parsed")));
    };
    let expired = leaf.until <= context.now;
    if !state.has_valid_pair() {
        return Ok(Some((
            context.bootstrap()?,
            "the stored certificate and key were not a valid pair",
        )));
    }
    if let Some(change) = context.rotate_ca(state, expired)? {
        return Ok(Some(change));
    }
    if context.needs_renewal(state, &leaf) {
        let leaf = context.issue_leaf(&state.authority, leaf.until)?;
        let state = CertState { leaf, ..state.clone() };
        return Ok(Some((state, "renewed the serving certificate")));
    }
    Ok(context.drop_previous_cas(state, &leaf))
}

impl RotationContext<'_> {
    fn bootstrap(&self) -> Result<CertState, CertError> {
        let ca = self.new_ca()?;
        Ok(CertState {
            leaf: self.issue_leaf(&ca, self.now)?,
            authority: ca,
            ..CertState::default()
        })
    }

    fn new_ca(&self) -> Result<IssuedCert, CertError> {
        generate_ca(Validity { now: self.now, until: self.now + self.terms.authority })
    }

    /// Issues a serving certificate that does not outlive its CA. Within that limit it is valid at
    /// least until `previous_expiry`, so that a clock that is behind cannot shorten the validity.
    fn issue_leaf(
        &self,
        ca: &IssuedCert,
        previous_expiry: Timestamp,
    ) -> Result<IssuedCert, CertError> {
        let end = first_cert_info(&ca.certificate)?.until;
        let until = end.min(previous_expiry.max(self.now + self.terms.certificate));
        let now = self.now;
        issue_serving_cert(ca, self.names, Validity { now, until })
    }

    /// Advances CA rotation. A new CA signs only after it is trusted everywhere, so that an API
    /// server never sees a certificate that it does not trust.
    fn rotate_ca(
        &self,
        state: &CertState,
        expired: bool,
    ) -> Result<Option<(CertState, &'static str)>, CertError> {
        let Some(next) = &state.next else {
            let ca_is_valid = first_cert_info(&state.authority.certificate).is_ok_and(|ca| {
                let end = self.now + self.terms.certificate + self.terms.renewal;
                ca.from <= self.now && ca.until >= end
            });
            if ca_is_valid && !state.authority.key.is_empty() {
                return Ok(None);
            }
            let state = CertState { next: Some(self.new_ca()?), trusted: None, ..state.clone() };
            return Ok(Some((state, "generated a new CA")));
        };
        let trusted = (self.trusts)(&next.certificate);
        let settled = |since| trusted && since <= self.now - self.terms.settling;
        if expired || state.trusted.is_some_and(settled) {
            return Ok(Some((self.promote(state, next)?, "switched to the new CA")));
        }
        let since = trusted.then(|| state.trusted.unwrap_or(self.now));
        if since == state.trusted {
            return Ok(None);
        }
        let reason = if trusted {
            "all webhook configurations trust the new CA"
        } else {
            "a webhook configuration no longer trusts the new CA"
        };
        let trusted = since;
        let state = CertState { trusted, ..state.clone() };
        Ok(Some((state, reason)))
    }

    fn promote(&self, state: &CertState, next: &IssuedCert) -> Result<CertState, CertError> {
        let mut former = vec![state.authority.certificate.clone()];
        former.extend(state.former.iter().cloned());
        former.retain(|pem| !pem.is_empty());
        Ok(CertState {
            leaf: self.issue_leaf(next, self.now)?,
            authority: next.clone(),
            former,
            next: None,
            trusted: None,
        })
    }

    fn needs_renewal(&self, state: &CertState, leaf: &CertInfo) -> bool {
        let Ok(ca) = first_cert_info(&state.authority.certificate) else {
            return false;
        };
        if state.authority.key.is_empty() || ca.until <= self.now {
            return false;
        }
        let has_name = |name: &String| leaf.names.contains(name);
        // A certificate that expires with its CA must not be renewed repeatedly.
        let expires_soon = leaf.until <= self.now + self.terms.renewal && leaf.until < ca.until;
        // Issued by a clock that was ahead, so clients do not accept it yet.
        let not_yet_valid = leaf.from > self.now;
        expires_soon || not_yet_valid || !self.names.iter().all(has_name)
    }

    /// Drops the previous CAs once the overlap period has passed.
    fn drop_previous_cas(
        &self,
        state: &CertState,
        leaf: &CertInfo,
    ) -> Option<(CertState, &'static str)> {
        let overlap_passed = leaf.from < self.now - self.terms.overlap;
        if state.former.is_empty() || !overlap_passed {
            return None;
        }
        let former = Vec::new();
        let state = CertState { former, ..state.clone() };
        Some((state, "removed the previous CA"))
    }
}

/// Parses the first certificate in PEM data.
fn first_cert_info(pem: &str) -> Result<CertInfo, CertError> {
    let chain = parse_certificates(pem.as_bytes())?;
    CertInfo::from_der(chain.first().ok_or(CertError::NoCertificate)?)
}
