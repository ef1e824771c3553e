"""Names the users who started a CI run, so that they cannot vote."""

import os
from typing import Any, Callable, Dict, List, Optional, Tuple

from . import _log
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._starter_variables import author_of, distinct, read_run

Body = Dict[str, Any]
Create = Callable[[Body, str], Approval]


def are_facts_off() -> bool:
    return os.environ.get("APPROVAL_FACTS", "").strip() in ("false", "off")


class RunStarters:
    """Adds the starters to requests, and remembers what the server refuses."""

    def __init__(self) -> None:
        self._accepts_initiator = True
        self._accepts_others = True

    def create(
        self,
        request: Body,
        key: str,
        create: Create,
        read_author: Callable[[], str],
    ) -> Approval:
        """Creates or resumes a request. Warns about names that it lacks."""
        run = read_run()
        initiator = run.names[0] if run.names else None
        names = run.names
        is_unclaimed = run.lacks_starter and request.get("initiator") is None
        if run.is_automatic or is_unclaimed:
            # Anyone can write the author's name, so it is never the initiator.
            names = distinct([*names, *author_of(read_author())])
        if not names:
            return create(request, key)
        while True:
            body = self._add(request, initiator, names)
            try:
                approval = create(body, key)
            except ApprovalsException as refusal:
                earlier = holder_of_key(refusal)
                if earlier is None:
                    self._learn(request, refusal)
                    if self._add(request, initiator, names) == body:
                        raise
                    continue
                if earlier.effective_status == "expired":
                    # The new request must name this run's starters.
                    key += "+"
                    continue
                resumed = _resume(request, body, earlier, key, create)
                if resumed is None:
                    raise
                approval, body = resumed
                _warn("An earlier run created the request", names, body)
                return approval
            _warn("The server refused alsoStartedBy", names, body)
            return approval

    def _add(
        self, request: Body, initiator: Optional[str], names: List[str]
    ) -> Body:
        return _with(
            request,
            initiator if self._accepts_initiator else None,
            names if self._accepts_others else [],
        )

    def _learn(self, request: Body, refusal: ApprovalsException) -> None:
        """An error in a field that the caller has set is the caller's."""
        if refusal.code != ErrorCodes.INVALID_REQUEST:
            return
        errors = refusal.problem.get("errors") or {}
        fields = {name.split("[")[0] for name in errors}
        # A user with their own token is always the initiator.
        if "initiator" in fields and request.get("initiator") is None:
            self._accepts_initiator = False
        if "alsoStartedBy" in fields and not request.get("alsoStartedBy"):
            self._accepts_others = False


def holder_of_key(refusal: ApprovalsException) -> Optional[Approval]:
    is_reused = refusal.code == ErrorCodes.IDEMPOTENCY_KEY_REUSED
    return refusal.approval if is_reused else None


def _resume(
    request: Body, refused: Body, earlier: Approval, key: str, create: Create
) -> Optional[Tuple[Approval, Body]]:
    """Repeats the body of the first run. None if more than its starters
    differ. The server may show another name than the initiator that it got."""
    tried = [refused]
    for initiator in (refused.get("initiator"), earlier.initiator):
        body = _with(request, initiator, earlier.also_started_by or [])
        if body in tried:
            continue
        tried.append(body)
        try:
            return create(body, key), body
        except ApprovalsException as refusal:
            if refusal.status not in (400, 403, 422):
                raise
    return None


def _with(request: Body, initiator: Optional[str], others: List[str]) -> Body:
    """The request's own names take precedence."""
    body = dict(request)
    if initiator is not None and body.get("initiator") is None:
        body["initiator"] = initiator
    added = _missing(others, body)
    if added:
        body["alsoStartedBy"] = [*(body.get("alsoStartedBy") or []), *added]
    return body


def _missing(names: List[str], body: Body) -> List[str]:
    sent = [body.get("initiator") or "", *(body.get("alsoStartedBy") or [])]
    folded = {name.lower() for name in sent}
    return [name for name in names if name.lower() not in folded]


def _warn(reason: str, names: List[str], body: Body) -> None:
    missing = _missing(names, body)
    if missing:
        _log.warn(
            f"{reason}, so these names are not excluded from voting: "
            f"{', '.join(missing)}."
        )
