"""Input for mypy --strict, which ./lint runs. This file is never executed.

Each `type: ignore` marks a mistake that mypy must find. If mypy accepts the
line, it reports the comment as unused.
"""

from approvals import AsyncApprovalsClient, CreateApproval, NotApproved, gate


@gate.approved("Refund {amount}", policy="refunds", cancel_on_exit=True)
def refund(amount: int) -> str:
    return f"refunded {amount}"


async def correct_use() -> str:
    try:
        approval = gate.ask("Deploy", policy="ops", valid_for_ms=1, step=[1])
        await gate.ask_async("Deploy", approvers=["group:ops"])
        if gate.check(approval.id).effective_status == "revoked":
            return gate.preview("Deploy", priority="high").status
        return refund(5)
    except NotApproved as refusal:
        return refusal.reason


async def misspelled_arguments() -> None:
    gate.ask("Deploy", polcy="ops")  # type: ignore[call-arg]
    await gate.ask_async("Deploy", polcy="ops")  # type: ignore[call-arg]
    gate.approved("Deploy", polcy="ops")  # type: ignore[call-arg]
    gate.preview("Deploy", polcy="ops")  # type: ignore[call-arg]
    CreateApproval("Deploy", polcy="ops")  # type: ignore[call-arg]
    AsyncApprovalsClient().history(statuss=None)  # type: ignore[call-arg]
    AsyncApprovalsClient().pending(mien=True)  # type: ignore[call-arg]
    refund(amont=5)  # type: ignore[call-arg]


def misspelled_fields() -> None:
    a = gate.ask("Deploy")
    print(a.statuss)  # type: ignore[attr-defined]
    print(a.votes[0].verdikt)  # type: ignore[attr-defined]


def misspelled_statuses() -> None:
    a = gate.ask("Deploy")
    print(a.status == "aproved")  # type: ignore[comparison-overlap]
    print(a.status == "revoked")  # type: ignore[comparison-overlap]
    print(a.effective_status == "aproved")  # type: ignore[comparison-overlap]
    gate.client.history(effective_status="revokd")  # type: ignore[arg-type]
    gate.ask("Deploy", priority="hihg")  # type: ignore[arg-type]
