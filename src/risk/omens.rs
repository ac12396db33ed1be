//! Reports the signs of the commonest outages: memory, restarts, the WAL's volume and certificates.

use jiff::Timestamp;

use super::finding::Findings;
use super::outage::{describe_trouble, last_log, raise_memory};
use super::{Reason, Subject};
use crate::base::advice::{Advice, advice};
use crate::guard::deletion::format_size;
use crate::model::assessment::{Assessment, Omen};
use crate::operators::Certificate;

pub(super) fn check(subject: &Subject<'_>, now: Timestamp, findings: &mut Findings) {
    let Some(database) = Assessment::of(subject.inventory, subject.group, now) else { return };

    for omen in database.omens() {
        match omen {
            Omen::KilledForMemory(pod, trouble) => findings
                .add(Reason::MemberOutOfMemory, format!("{}: {}", pod.name, describe_trouble(trouble)))
                .about(format!("pod/{}", pod.name))
                .fix(raise_memory(database)),
            Omen::KeepsRestarting(pod, trouble) => findings
                .add(Reason::MemberKeepsRestarting, format!("{}: {}", pod.name, describe_trouble(trouble)))
                .about(format!("pod/{}", pod.name))
                .fix(advice!["repair what ", last_log(pod, trouble), " shows"]),
            Omen::LogExceedsVolume { parameter, allowed, volume } => {
                let evidence = format!(
                    "{parameter} lets the WAL grow to {}, and its volume has {}",
                    format_size(allowed),
                    format_size(volume)
                );
                let edit = Advice::edit(parameter, share_of(volume));
                findings.add(Reason::WalExceedsVolume, evidence).fix(advice!["set ", edit, ", or grow the volume"]);
            }
            Omen::SlotWithoutLimit { parameter, volume } => findings
                .add(Reason::SlotFillsVolume, "the slot of a standby that is down keeps all WAL, so the primary's volume will fill")
                .fix(advice![
                    "bring the standby back soon, or set ",
                    Advice::edit(parameter, volume.map_or("SIZE".to_owned(), share_of)),
                    "; a standby that falls further behind then needs the archive, or a new copy"
                ]),
            Omen::CertificateEnds(certificate) => report_certificate(&certificate, now, findings),
        }
    }
}

/// Returns a size of the log that leaves room on a volume: for the data, and because its limits are soft.
fn share_of(volume: u64) -> String {
    format!("{}MB", (volume >> 20) / 4)
}

fn report_certificate(certificate: &Certificate, now: Timestamp, findings: &mut Findings) {
    let Certificate { secret, expires, is_renewed } = certificate;
    let verb = if *expires > now { "expires" } else { "expired" };
    let fix = if *is_renewed {
        "its operator should have renewed it by now, so check that the operator runs, and read its log"
    } else {
        "put a new certificate into that Secret, because the operator renews only those that it has issued"
    };

    findings
        .add(
            Reason::CertificateExpiring,
            format!("the certificate in Secret {secret} {verb} at {expires:.0}"),
        )
        .about(format!("secret/{secret}"))
        .fix(fix);
}
