"""Names the user who started a CI run, so that this user cannot vote."""

import os
from typing import Any, Callable, Dict, Optional

from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes

# For each platform, a variable that identifies it and one that has the user.
_SOURCES = (
    ("GITHUB_ACTIONS", "GITHUB_TRIGGERING_ACTOR"),
    ("GITHUB_ACTIONS", "GITHUB_ACTOR"),
    ("GITLAB_CI", "GITLAB_USER_LOGIN"),
    ("TF_BUILD", "BUILD_REQUESTEDFOREMAIL"),
    ("JENKINS_URL", "BUILD_USER_ID"),
)


def initiator_of_environment() -> Optional[str]:
    """None outside CI, and if APPROVAL_FACTS turns the run's facts off."""
    if os.environ.get("APPROVAL_FACTS", "").strip() in ("false", "off"):
        return None
    for platform, user in _SOURCES:
        if os.environ.get(platform) and os.environ.get(user):
            return f"user:{os.environ[user]}"
    return None


def create_with_initiator(
    body: Dict[str, Any], create: Callable[[Dict[str, Any]], Approval]
) -> Approval:
    """Creates the request for the run's user, unless it names an initiator."""
    initiator = initiator_of_environment()
    if initiator is None or body.get("initiator") is not None:
        return create(body)
    try:
        return create({**body, "initiator": initiator})
    except ApprovalsException as refusal:
        is_resumed = refusal.code == ErrorCodes.IDEMPOTENCY_KEY_REUSED
        errors = refusal.problem.get("errors") or {}
        if not is_resumed and "initiator" not in errors:
            raise
        # A resumed request keeps the initiator of its first run, and a user
        # with their own token is always the initiator.
        earlier = (refusal.problem.get("approval") or {}).get("initiator")
    return create({**body, "initiator": earlier} if earlier else body)
