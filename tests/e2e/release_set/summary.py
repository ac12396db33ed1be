"""The result of each claim, with the time of its tests."""

from collections.abc import Mapping

from conformance.selection import Result
from release_set.claims import BUDGET_MINUTES, Claim


def state(results: list[Result | None]) -> str:
    if any(result and not result.passed for result in results):
        return "FAILED"
    return "passed" if all(results) else "NOT RUN"


def summary(claims: list[Claim], results: Mapping[str, Result]) -> str:
    lines = []
    for claim in claims:
        lines.append(f"{state([results.get(check.id) for check in claim.checks]):7} {claim.quote}")
        for check in claim.checks:
            result = results.get(check.id)
            took = f"{result.seconds / 60:.1f} min" if result else ""
            lines.append(f"        {state([result]):7} {took:>8} (estimate {check.minutes})  {check.id}")

    ids = {check.id for claim in claims for check in claim.checks}
    ran = [results[test] for test in ids if test in results]
    passed, minutes = sum(result.passed for result in ran), sum(result.seconds for result in ran) / 60
    verdict = "The release set has passed" if passed == len(ids) else "The release set has NOT passed"
    overrun = ", which is too long" if minutes > BUDGET_MINUTES else ""
    lines += [
        "",
        f"Total: {minutes:.1f} of {BUDGET_MINUTES} min{overrun}. The first test on each node includes its start.",
        f"{verdict}: {passed} passed, {len(ran) - passed} failed, {len(ids) - len(ran)} not run.",
    ]
    return "\n".join(lines)
