"""Reports what a job ships, as the CLI does, and logs the server's view."""

import contextlib
import os
from typing import List, Optional

from . import _log
from ._calls import Call, Exchange, fits_in_request, read
from ._checkout import Checkout
from ._comparisons import LONGEST_LIST, Comparer, shortened
from ._contracts import Approval
from ._errors import ApprovalsException
from ._secrets import Secrets
from ._starters import Body

_SECONDS = 10.0


def read_source(
    exchange: Exchange, request: Body, checkout: Checkout
) -> Optional[Body]:
    secrets = Secrets(exchange.fixed_token, os.environ)
    source = checkout.describe(secrets)
    if source is None:
        return None
    commit = source["commits"][0]["id"]
    paths = checkout.paths_in(commit)
    if paths:
        source["paths"] = paths
    baseline = _read_baseline(exchange, request)
    if baseline is None:
        return source
    comparer = Comparer(checkout.git, commit, paths, secrets)
    comparisons = comparer.compare(baseline)
    if comparisons is not None:
        source["comparisons"] = comparisons
    return source


def with_source(request: Body, source: Body) -> Body:
    """Shortens the lists of commits until the request fits."""
    body = {**request, "source": source}
    length = LONGEST_LIST
    while length and not fits_in_request(body):
        length //= 2
        short = {**source, "commits": source["commits"][:max(length, 1)]}
        if comparisons := source.get("comparisons"):
            short["comparisons"] = [shortened(c, length) for c in comparisons]
        body["source"] = short
    return body


def log_changes(exchange: Exchange, approval: Approval) -> None:
    """Copies the server's summary, warning and notes, if they can be read."""
    is_open = approval.status in ("pending", "approved")
    is_unused = is_open and approval.collected_at is None
    if not is_unused or not (approval.source or approval.rollback):
        return
    call = Call.get(f"/api/approvals/{approval.id}/content")
    with contextlib.suppress(ApprovalsException):
        changes = read(exchange.once(call, _SECONDS).body).get("changes") or {}
        # The refusal that follows explains an old build.
        if changes.get("oldBuild"):
            return
        if changes.get("summary"):
            _log.inform(changes["summary"], prints=True)
        if changes.get("warning"):
            _log.warn(f"Warning: {changes['warning']}")
        for note in changes.get("notes") or []:
            _log.inform(note, prints=True)


def _read_baseline(exchange: Exchange, request: Body) -> Optional[List[str]]:
    """None after a refusal. If it matters, the create call reports it."""
    names = ("policy", "service", "concurrency", "workflowId")
    group = {name: request.get(name) for name in names}
    try:
        body = exchange.send(Call.get("/api/baseline", **group))
    except ApprovalsException as failure:
        if failure.may_pass:
            raise
        return None
    commits: Optional[List[str]] = read(body).get("commits")
    return commits
