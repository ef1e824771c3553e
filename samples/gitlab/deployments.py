"""Lets deployments at GitLab wait for people, without a runner that waits.

Every half minute it looks for deployments that a protected environment blocks, and for a manual job of the newest pipeline. It
asks about each once. When people have approved, it approves at GitLab and starts the job. It keeps no state, because the same job
finds its request again.
"""

import base64
import contextlib
import functools
import os
import sys
import time
import urllib.parse
import uuid
from typing import Any, Dict, Iterator, Optional

# In a checkout the package need not be installed.
sys.path.append(os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../clients/python/src"))
from approvals import Approval, ApprovalsException, CreateApproval, ErrorCodes, NotApproved, Rejected, ci, gate
from approvals.webhooks import call

GITLAB = os.environ.get("GITLAB_URL", "https://gitlab.com").rstrip("/") + "/api/v4/projects/"
TOKEN = os.environ["GITLAB_TOKEN"]
PROJECTS = os.environ["PROJECTS"].split(",")
ENVIRONMENT = os.environ.get("ENVIRONMENT", "production")
# The name of a manual job, where the environment is not protected, and the branch whose newest pipeline has it.
JOB = os.environ.get("JOB")
BRANCH = os.environ.get("BRANCH", "main")
APPROVERS = [name for name in os.environ.get("APPROVERS", "").split(",") if name]
# The name with which people sign in to the service, made of their name at GitLab, such as user:%s@company.com.
INITIATOR = os.environ.get("INITIATOR", "user:%s")
# Paths in the repository, one per line.
FILES = [name.strip() for name in os.environ.get("APPROVAL_FILES", "").splitlines() if name.strip()]
try:
    CONTEXT = ci.parse_context(os.environ.get("APPROVAL_CONTEXT", ""))
    SENDS_FACTS = ci.parse_facts_switch(os.environ.get("APPROVAL_FACTS", ""))
except ValueError as error:
    sys.exit(str(error))
LONGEST_COMMENT = 255
# If GitLab fails to start a job, a later poll of this process can use the approval again.
RUN_KEY = uuid.uuid4().hex
approvals = gate.client


def gitlab(project, path, body=None):
    return call("%s%s/%s" % (GITLAB, urllib.parse.quote(project, safe=""), path), TOKEN, body)


def blocked_deployments(project: str) -> Any:
    query = urllib.parse.urlencode({"environment": ENVIRONMENT, "status": "blocked", "sort": "desc", "per_page": 100})
    return gitlab(project, "deployments?" + query)


def manual_jobs(project: str) -> Any:
    if not JOB:
        return []
    newest = gitlab(project, "pipelines/latest?" + urllib.parse.urlencode({"ref": BRANCH}))
    jobs = gitlab(project, "pipelines/%d/jobs?scope[]=manual&per_page=100" % newest["id"])
    return [job for job in jobs if job["name"] == JOB]


@functools.lru_cache(maxsize=64)
def read_file(project: str, commit: str, name: str) -> ci.File:
    """A file at a commit never changes, so later polls need not download it again."""
    path = "repository/files/%s?%s" % (urllib.parse.quote(name, safe=""), urllib.parse.urlencode({"ref": commit}))
    try:
        return ci.File.of(name, base64.b64decode(gitlab(project, path)["content"]))
    except OSError as error:
        raise ValueError("Could not read %s at commit %s: %s" % (name, commit, error)) from error


def ask(project, job, key):
    pipeline = job["pipeline"]["web_url"]
    commit = job["commit"]["id"]
    context = {"environment": ENVIRONMENT, "change": job["commit"]["message"], "commit": commit, "branch": job["ref"], "pipeline": pipeline}
    request = CreateApproval(
        title="Deploy %s to %s" % (project, ENVIRONMENT),
        context=ci.with_files({**context, **CONTEXT}, [read_file(project, commit, name) for name in FILES]),
        workflow_id=project,
        job_id=ENVIRONMENT,
        link=pipeline,
        initiator=INITIATOR % job["user"]["username"],
        approvers=APPROVERS or None,
    )
    return ci.create(approvals, request, key, {"ref": job["ref"], "repository": project} if SENDS_FACTS else {})


def answer(project: str, job: Dict[str, Any], deployment: Optional[int]) -> None:
    try:
        approval = ask(project, job, "gitlab-%s-%d" % (project, job["id"]))
        if approval.decision is None:
            return
        if deployment is not None:
            review(project, deployment, "approved", gate.check(approval.id).reason, approval)
        # GitLab does not start a job because its deployment was approved. Waiting here would delay the other jobs.
        approvals.start(approval.id, RUN_KEY, timeout=0)
        gitlab(project, "jobs/%d/play" % job["id"], {})
        print("started: %s of %s" % (job["name"], project), flush=True)
    except NotApproved as refusal:
        # After an outage or a freeze, the next poll tries again. After an expiry, it creates a new request.
        if not is_final(refusal):
            raise
        if deployment is not None:
            review(project, deployment, "rejected", refusal.reason, refusal.approval)


def is_final(refusal: NotApproved) -> bool:
    if isinstance(refusal, ApprovalsException):
        return refusal.code in (ErrorCodes.REVOKED, ErrorCodes.ERASED, ErrorCodes.SUPERSEDED)
    return isinstance(refusal, Rejected)


def review(project: str, deployment: int, status: str, reason: str, approval: Optional[Approval]) -> None:
    link = ": %s/approvals/%s" % (approvals.url, approval.id) if approval else ""
    comment = reason[: LONGEST_COMMENT - len(link)] + link
    gitlab(project, "deployments/%d/approval" % deployment, {"status": status, "comment": comment})


@contextlib.contextmanager
def isolated(subject: str) -> Iterator[None]:
    """Prints any error, so that the other deployments and projects still get their turn."""
    try:
        yield
    except Exception as error:
        print("%s: %s: %s" % (subject, type(error).__name__, error), flush=True)


def poll(project: str) -> None:
    with isolated(project):
        for deployment in blocked_deployments(project):
            with isolated("%s, deployment %d" % (project, deployment["id"])):
                answer(project, deployment["deployable"], deployment["id"])
    with isolated(project):
        for job in manual_jobs(project):
            with isolated("%s, job %d" % (project, job["id"])):
                answer(project, job, None)


while True:
    for project in PROJECTS:
        poll(project)
    time.sleep(float(os.environ.get("INTERVAL", "30")))
