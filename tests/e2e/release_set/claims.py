"""Each claim of the README, and the tests that check it on the real systems."""

from dataclasses import dataclass

BUDGET_MINUTES = 120
# Estimate for starting a node, and installing firebreak and the tools on it.
NODE_START_MINUTES = 2


@dataclass(frozen=True)
class Check:
    # pytest's ID, from the directory `tests`.
    id: str
    # An estimate for two cores, not a measurement. A run prints the real time beside it.
    minutes: int


@dataclass(frozen=True)
class Claim:
    # Words of the page, with each link replaced by its text.
    quote: str
    checks: list[Check]
    page: str = "README.md"


CONSOLE = Check("e2e/test_console.py::test_every_page_of_the_demo_fits_and_is_marked_as_an_example[1366-light]", 1)
FAILOVER = Check("e2e/test_failover.py::test_primary_failover_reports_the_downtime_that_the_client_saw[unenforced]", 3)
INSTALL = Check("e2e/long/test_quick_start.py::test_readme_installs_firebreak", 3)
KILLS = Check(
    "e2e/long/test_kills.py::test_database_takes_writes_after_the_losses_that_firebreak_allows[patroni-3-synchronous]",
    2,
)
PROFILE = Check("e2e/long/test_profiles.py::test_profile_protects_the_redis_master_through_a_failover", 2)
UPDATES = Check("e2e/long/test_updates.py::test_postgres_is_harmed_by_each_update_that_is_denied", 2)
SCALE_DOWN = Check("e2e/long/test_updates.py::test_etcd_survives_a_scale_down_only_by_the_printed_steps", 1)
UPGRADE_DURING_A_RUN = Check("e2e/long/test_installation.py::test_runs_survive_an_upgrade_and_a_rollback", 7)
UPGRADE_WITH_HISTORY = Check(
    "e2e/long/test_installation.py::test_policies_history_and_deletion_records_survive_an_upgrade_and_a_rollback", 4
)
# Each takes seconds, and needs no node.
PREVIOUS_MANUAL = [
    Check(f"e2e/long/test_previous_manual.py::{name}", 0)
    for name in (
        "test_commands_give_their_exit_code_and_output",
        "test_commands_in_the_text_are_accepted",
        "test_flags_in_the_text_are_accepted_by_the_same_commands",
        "test_policy_examples_get_their_verdicts",
        "test_objects_settings_and_project_files_are_accepted",
        "test_files_chart_values_and_other_names_exist",
        "test_helm_commands_render_the_chart",
    )
]

QUICK_START = Check("conformance/test_quick_start_page.py::test_quick_start_protects_a_real_database", 6)
LITMUS = Check("conformance/test_conformance.py::test_scenario[engine-is-stopped-and-resumed]", 3)
ARGO_WORKFLOWS = Check("conformance/test_conformance.py::test_scenario[argo-is-stopped-between-steps]", 3)
# The drain needs the members and the budget that these two fixes add.
FIX = "conformance/test_advice.py::test_fix_ends_its_finding_and_a_failover_still_works"
FIX_NODE_LOSS = Check(f"{FIX}[NodeLossTakesAllMembers]", 4)
FIX_BUDGET = Check(f"{FIX}[NoBudget]", 2)
DRAIN = Check("conformance/test_advice.py::test_printed_steps_drain_every_worker_while_writes_go_on", 8)

FIRST_BACKUP = Check("conformance/drills/test_backups.py::test_first_backup_restores[cnpg-plugin]", 4)
RESTORE = Check(
    "conformance/drills/test_restore.py::test_dropped_table_comes_back_by_the_printed_steps[cnpg-plugin]", 3
)
VELERO = Check("conformance/drills/test_velero.py::test_no_request_of_velero_is_denied", 5)
UNDELETE = "conformance/drills/undelete/test_undelete.py"
UNDELETE_CRD = Check(f"{UNDELETE}::test_crd_deleted", 4)
UNDELETE_AFTER_OUTAGE = Check(f"{UNDELETE}::test_failover_and_deletion_while_firebreak_is_down", 4)

ARGO_CD = Check("conformance/gitops/test_deletions.py::test_syncs[argocd]", 9)
FLUX = Check("conformance/gitops/test_sync.py::test_life_in_git[flux-system]", 8)

CLAIMS = [
    Claim("by accident, with a prune or a deleted namespace", [ARGO_CD, VELERO]),
    Claim("It works out the **worst case** of a request against the live cluster", [LITMUS, ARGO_WORKFLOWS]),
    Claim("The command line gives the same answer in CI", [ARGO_CD]),
    Claim("says which database has no backup", [QUICK_START]),
    Claim("which would not survive the loss of a node", [FIX_NODE_LOSS]),
    Claim("**Denies dangerous chaos**, whichever tool it comes from", [FLUX, PROFILE]),
    Claim("One command stops all live chaos", [LITMUS, ARGO_WORKFLOWS]),
    Claim(
        "A node drain or a pod's deletion waits until the database can spare that member",
        [FIX_BUDGET, DRAIN, QUICK_START],
    ),
    Claim(
        "It denies the deletion of a database, its namespace or its CRD, until you confirm it",
        [QUICK_START, UNDELETE_CRD],
    ),
    Claim("It denies the update that takes a quorum, a volume or the backups", [SCALE_DOWN, UPDATES]),
    Claim("`firebreak undelete` brings a deleted database back", [QUICK_START, UNDELETE_CRD]),
    Claim("After a dropped table, `firebreak restore` makes a copy as of an earlier time", [RESTORE]),
    Claim("A database without backups gets your defaults, and a drill restores them", [FIRST_BACKUP]),
    Claim("confirms that the fault happened, and measures what clients saw", [FAILOVER]),
    Claim("A console shows all of it in your browser", [CONSOLE]),
    Claim("Once firebreak is installed, it guards every database", [INSTALL]),
    Claim("The quick start protects a real PostgreSQL database, fails it over, deletes it", [QUICK_START]),
    Claim("It knows the primary and the quorum of the common operators and charts", [QUICK_START, KILLS]),
    Claim("For another system, write a profile of ten lines", [PROFILE]),
    Claim("It understands Chaos Mesh, Litmus, Argo Workflows", [FLUX, LITMUS, ARGO_WORKFLOWS]),
    Claim("deletions are allowed. A database that is deleted meanwhile keeps its volumes", [UNDELETE_AFTER_OUTAGE]),
    Claim(
        "open runs continue under the new leader. If something goes wrong, roll back",
        [UPGRADE_DURING_A_RUN, UPGRADE_WITH_HISTORY],
        "docs/upgrading.md",
    ),
    Claim(
        "The commands and examples of the previous manual keep working, apart from the steps in the changelog",
        PREVIOUS_MANUAL,
        "docs/upgrading.md",
    ),
]
CHECKS = {check.id: check for claim in CLAIMS for check in claim.checks}
