"""Adds the facts of a CI run to a request: its starters, source and link.

No fact is part of an idempotency key. A request that another run or another
version has created with other facts is resumed.
"""

import functools
import os
import re
from typing import Callable, Optional

from ._calls import Exchange
from ._checkout import Checkout, SourceOptions, invalid, read_author
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._groups import names_group
from ._source import log_changes, read_source, with_source
from ._starter_variables import is_set
from ._starters import Body, Create, RunStarters, are_facts_off, holder_of_key

_PLATFORMS = ("CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL")

_WEB_ADDRESS = re.compile(r"https?://[^\s@]+")


class RunFacts:
    """The facts for one request. Its own fields take precedence."""

    def __init__(
        self,
        exchange: Exchange,
        request: Body,
        starters: RunStarters,
        options: SourceOptions,
    ) -> None:
        self._exchange = exchange
        self._request = request
        self._starters = starters
        self._checkout = _find_checkout(request, options)
        self._source: Optional[Body] = None

    def create(self, key: str, create: Create) -> Approval:
        if self._checkout is not None and self._source is None:
            checkout = self._checkout
            self._source = read_source(self._exchange, self._request, checkout)
        create = functools.partial(self._create_with_source, create)
        create = functools.partial(_create_with_link, create)
        return self._starters.create(self._request, key, create, read_author)

    def forget_source(self) -> None:
        """The next request gets a current baseline."""
        self._source = None

    def log_changes(self, asked: Approval) -> None:
        if self._checkout is not None or _is_reporting_job():
            log_changes(self._exchange, asked)

    def checkout_check(self, asked: Approval) -> Optional[Callable[[], None]]:
        """None unless approvers see a commit that comes from the checkout."""
        if self._checkout is None or asked.source is None:
            return None
        return functools.partial(self._checkout.verify, asked.source)

    def _create_with_source(
        self, create: Create, request: Body, key: str
    ) -> Approval:
        """A refused source never fails a request."""
        source = self._source
        while source is not None:
            try:
                return create(with_source(request, source), key)
            except ApprovalsException as refusal:
                if refusal.status != 413 and not _names(refusal, "source"):
                    raise
            # The commits alone still keep an old build from starting.
            plain = {n: source[n] for n in ("repository", "ref", "commits")}
            source = None if plain == source else plain
        return create(request, key)


def _find_checkout(
    request: Body, options: SourceOptions
) -> Optional[Checkout]:
    lacks_source = names_group(request) and not request.get("source")
    if options.are_given and not lacks_source:
        raise invalid(
            "paths and revision need service or concurrency, and no source."
        )
    is_wanted = options.are_given or _is_reporting_job()
    if not lacks_source or not is_wanted or are_facts_off():
        return None
    return Checkout(options)


def _is_reporting_job() -> bool:
    """Outside CI, a program's own checkout is not what it ships."""
    return any(map(is_set, _PLATFORMS)) and not are_facts_off()


def link_of_run() -> Optional[str]:
    """The page of the run at its CI platform."""
    if not _is_reporting_job():
        return None
    link = _link_template().format_map(_Variables())
    return link if _WEB_ADDRESS.fullmatch(link) else None


class _Variables:
    def __getitem__(self, name: str) -> str:
        return os.environ.get(name, "")


def _link_template() -> str:
    if is_set("GITHUB_ACTIONS"):
        repository = "{GITHUB_SERVER_URL}/{GITHUB_REPOSITORY}"
        return repository + "/actions/runs/{GITHUB_RUN_ID}"
    if is_set("GITLAB_CI"):
        return "{CI_PIPELINE_URL}"
    if is_set("TF_BUILD"):
        project = "{SYSTEM_COLLECTIONURI}{SYSTEM_TEAMPROJECTID}"
        return project + "/_build/results?buildId={BUILD_BUILDID}"
    return "{BUILD_URL}" if is_set("JENKINS_URL") else ""


def _create_with_link(create: Create, request: Body, key: str) -> Approval:
    if request.get("link"):
        return create(request, key)
    own = link = link_of_run()
    while True:
        try:
            return create({**request, "link": link} if link else request, key)
        except ApprovalsException as refusal:
            if link is not None and _names(refusal, "link"):
                own = link = None
                continue
            earlier = holder_of_key(refusal)
            if earlier is None or earlier.link == link:
                raise
            if earlier.effective_status == "expired":
                # The new request must link to this run.
                key, link = key + "+", own
            elif link == own:
                link = earlier.link
            else:
                raise


def _names(refusal: ApprovalsException, field: str) -> bool:
    errors = refusal.problem.get("errors") or {}
    names_field = any(name.split(".")[0] == field for name in errors)
    return refusal.code == ErrorCodes.INVALID_REQUEST and names_field
