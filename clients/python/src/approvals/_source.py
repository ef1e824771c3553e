"""Reports the commits that a CI job ships, as the CLI does."""

import contextlib
import logging
import os
import pathlib
import re
import subprocess
from typing import Optional

from ._calls import Call, Exchange, read
from ._contracts import Approval
from ._errors import ApprovalsException, ErrorCodes
from ._log_text import log_line
from ._starters import Body, Create, are_facts_off, is_set

_PLATFORMS = ("CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL")

# The variables with the commit and the ref of a run.
_REFS = (
    ("GITHUB_SHA", "GITHUB_REF"),
    ("CI_COMMIT_SHA", "CI_COMMIT_REF_NAME"),
    ("BUILD_SOURCEVERSION", "BUILD_SOURCEBRANCH"),
    ("GIT_COMMIT", "BRANCH_NAME"),
    ("GIT_COMMIT", "GIT_BRANCH"),
)

# The options override the settings that change the output.
_LOG = (
    "--no-replace-objects log --max-count=30 --first-parent --no-color"
    " --no-show-signature --encoding=UTF-8 -z --format=%H%n%cI%n%s HEAD --"
).split()

# A part of any other URL might be a password.
_REMOTE = re.compile(
    r"([a-z+]+://([^/?#]*@)?[\w.-]+(:\d+)?/|(?!.*://)([^/?#]*@)?[\w.-]+:)"
    r"[\w.~%+/ -]+([?#][^@]*)?",
    re.IGNORECASE,
)
_CREDENTIALS = re.compile(
    r"((?<=http://)|(?<=https://)).*@|(?<=://)[^@]*:.*@|^[^/]*:[^/]*@|[?#].*",
    re.IGNORECASE,
)

_LONGEST_REPOSITORY = 500
_LONGEST_TEXT = 300
_SECONDS = 10.0

_log = logging.getLogger("approvals")


def create_with_source(create: Create, request: Body, key: str) -> Approval:
    """A refused source never fails a request."""
    needs_source = request.get("concurrency") and not request.get("source")
    source = _read() if needs_source and _is_reporting_job() else None
    if source is not None:
        try:
            return create({**request, "source": source}, key)
        except ApprovalsException as refusal:
            if not _may_be_caused_by_source(refusal):
                raise
    return create(request, key)


def warn_if_going_back(exchange: Exchange, approval: Approval) -> None:
    """Copies the server's warning to the job's log, if it can be read."""
    is_open = approval.status in ("pending", "approved")
    is_unused = is_open and approval.collected_at is None
    if approval.source is None or not is_unused or not _is_reporting_job():
        return
    call = Call.get(f"/api/approvals/{approval.id}/content")
    with contextlib.suppress(ApprovalsException):
        changes = read(exchange.once(call, _SECONDS).body).get("changes")
        if changes and changes.get("warning"):
            _log.warning("Warning: %s", log_line(changes["warning"]))


def _is_reporting_job() -> bool:
    """Outside CI, a program's own checkout is not what it ships."""
    return any(map(is_set, _PLATFORMS)) and not are_facts_off()


def _may_be_caused_by_source(refusal: ApprovalsException) -> bool:
    errors = refusal.problem.get("errors") or {}
    names_source = any(name.split(".")[0] == "source" for name in errors)
    is_invalid = refusal.code == ErrorCodes.INVALID_REQUEST
    return refusal.status == 413 or (is_invalid and names_source)


def _read() -> Optional[Body]:
    entries = re.findall(r"(\w+)\n(.*)\n([^\0]*)\0", _git(*_LOG))
    if not entries:
        return None
    commits = [
        {"id": id, "at": at, "subject": _line(subject)}
        for id, at, subject in entries
    ]
    branch = _git("symbolic-ref", "-q", "--short", "HEAD")
    ref = _line(branch or _ref_of_run(entries[0][0]))
    return {"repository": _repository(), "ref": ref, "commits": commits}


def _ref_of_run(commit: str) -> str:
    """Empty if the job has checked out another commit than that of its run."""
    for commit_variable, variable in _REFS:
        ref = os.environ.get(variable)
        if ref and os.environ.get(commit_variable) == commit:
            return re.sub(r"^(refs/heads|refs/tags|origin)/", "", ref)
    return ""


def _repository() -> Optional[str]:
    """The URL of `origin`, or else of the first remote."""
    remotes = _git("config", "--get-regexp", r"^remote\..+\.url$")
    urls = re.findall(r"^remote\.origin\.url (.*)", remotes, re.MULTILINE)
    urls += re.findall(r" (.*)", remotes)
    if not urls or not _REMOTE.fullmatch(urls[0]):
        return None
    url = _CREDENTIALS.sub("", urls[0])
    return url if len(url) <= _LONGEST_REPOSITORY else None


def _line(text: str) -> Optional[str]:
    """One line within the server's limit, which counts UTF-16 code units."""
    line = re.sub(r"[\0-\x1f\x7f-\x9f\u2028\u2029]+", " ", text).strip()
    units = line.encode("utf-16-le", "replace")
    if len(units) <= 2 * _LONGEST_TEXT:
        return line or None
    return units[:2 * (_LONGEST_TEXT - 1)].decode("utf-16-le", "ignore") + "…"


def _git(*arguments: str) -> str:
    """Empty without Git or a checkout, and if Git fails."""
    with contextlib.suppress(OSError, subprocess.SubprocessError):
        for folder in (pathlib.Path.cwd(), *pathlib.Path.cwd().parents):
            if (folder / ".git").exists():
                # A CI job's checkout often belongs to another user. Git reads
                # it only if it is named.
                output = subprocess.check_output(
                    ["git", f"--git-dir={folder / '.git'}", *arguments],
                    stdin=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL,
                    timeout=_SECONDS,
                )
                return output.decode(errors="replace")
    return ""
