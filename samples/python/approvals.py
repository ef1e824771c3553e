"""Client for an approval service. One file, standard library only, Python 3.8 or later: copy it.

    approvals = Approvals()                                   # APPROVALS_URL, APPROVALS_TOKEN
    request = approvals.create(title="Deploy 4711", approvers=["group:ops"])
    approvals.start(request["id"])                            # waits until the action may start; raises if it must not

Without APPROVALS_TOKEN, each call reads APPROVALS_TOKEN_FILE, or fetches a GitHub Actions token for APPROVALS_OIDC_AUDIENCE.

As a command it asks, waits, and exits 0 approved, 10 rejected, 12 cancelled, 14 no longer valid, 1 error. Stopped before
the decision, it withdraws the request. With APPROVAL_KEY, every run gets the same request and does not use it up:

    python3 approvals.py "Deploy 4711" group:ops && ./deploy.sh
"""

import contextlib
import http.client
import json
import os
import random
import re
import signal
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import uuid
from typing import Optional

VERSION = "0.8.0"
WITHDRAWAL_REASON = "The program that asked has ended."
TOO_OLD = "The server is older than version 0.7.0, which this client requires. Upgrade the server, or use a client of the server's version."


class Refused(Exception):
    """The service refused a request. `status` is the HTTP status, `code` one of the service's stable codes."""

    def __init__(self, status, problem):
        fields = problem["errors"].items() if isinstance(problem.get("errors"), dict) else []
        super().__init__(" ".join([problem.get("detail") or problem.get("title") or "HTTP %d" % status] + ["%s: %s" % (name, " ".join(texts)) for name, texts in fields]))
        self.status, self.code, self.problem = status, problem.get("code", "http-%d" % status), problem


class _NoRedirects(urllib.request.HTTPRedirectHandler):
    """Redirects are not followed, because urllib would send the token to wherever they lead."""

    def redirect_request(self, *_):
        return None


open_without_redirects = urllib.request.build_opener(_NoRedirects).open

# About a minute of retries bridges a late rotation of the token file, or an outage of the token endpoint.
MAX_TOKEN_FAULTS = 14


class Approvals:
    def __init__(self, url=None, token=None):
        self.url = (url or os.environ.get("APPROVALS_URL", "http://localhost:8080")).rstrip("/")
        self.token = token or os.environ.get("APPROVALS_TOKEN", "")
        self._token_file = os.environ.get("APPROVALS_TOKEN_FILE")
        self._audience = os.environ.get("APPROVALS_OIDC_AUDIENCE")
        self._last_notice = None

    def create(self, key=None, **request):
        """Asks for an approval and returns it. The fields are those of POST /api/approvals; only title is required.

        With the same key (1 to 255 visible ASCII characters) a repeat, also by another process, returns the same approval, and asks anew when
        that has expired.
        """
        key = key or uuid.uuid4().hex
        headers = _enclosing_headers() if request.get("concurrency") else {}
        while True:
            try:
                return self._call("POST", "/api/approvals", request, key, headers=headers)
            except Refused as error:
                if error.code != "expired":
                    raise
                key += "+"

    def get(self, id):
        return self._call("GET", "/api/approvals/" + id)

    def start(self, id: str, key: Optional[str] = None) -> dict:
        """Waits until the action may start, and uses up the approval. Raises Refused if the action must not run.

        It waits for the decision, for the end of a freeze and for the server. A second call fails unless both calls have the same random key.
        """
        key = key or uuid.uuid4().hex
        return self._start(id, None, key)

    def check(self, id: str) -> dict:
        """Returns the approval if the server says that it holds now. Raises Refused otherwise, and if the server cannot be reached.

        The code is `expired` for an approval that has expired or was revoked, `frozen` during a freeze, and otherwise `not-approved`.
        """
        try:
            approval = self._call("GET", "/api/approvals/%s/gate?pending=200&rejected=200&cancelled=200" % id, attempts=5)
        except (OSError, http.client.HTTPException) as error:
            raise Refused(503, {"code": "unavailable", "detail": "Cannot reach the server: %s" % error}) from error
        if approval["effectiveStatus"] == "approved":
            return approval
        raise _not_approved(approval)

    def pending(self, **query):
        """The first requests that wait, by the query of GET /api/approvals/pending."""
        return self._call("GET", "/api/approvals/pending?" + urllib.parse.urlencode(query))["items"]

    def wait(self, id, seconds=None):
        """Returns the approval as soon as it is decided; None when the seconds are over before. Guard an action with `start`."""
        end = None if seconds is None else time.monotonic() + seconds
        while end is None or time.monotonic() < end:
            left = 50 if end is None else max(1, min(50, int(end - time.monotonic())))
            start = time.monotonic()
            decided = self._call("GET", "/api/approvals/%s/decision?wait=%d" % (id, left), attempts=None, end=end)
            if decided:
                return decided
            if time.monotonic() - start < left / 2:
                time.sleep(1)  # A node that stops answers early; another one takes the next call.
                continue
            # A freeze can hold a pending request. The wait does not depend on this call.
            with contextlib.suppress(Refused, OSError, http.client.HTTPException):
                self._report_hold(self._call("GET", "/api/approvals/" + id, attempts=1))
        return None

    def approve(self, id, **vote):
        return self._call("POST", "/api/approvals/%s/approve" % id, vote)

    def reject(self, id, reason, **vote):
        return self._call("POST", "/api/approvals/%s/reject" % id, dict(vote, reason=reason))

    def cancel(self, id, reason=None, withdrawn=False):
        """A program that cancels its own request because it stops waiting passes `withdrawn`."""
        headers = {"Approval-Reason-Code": "withdrawn"} if withdrawn else {}
        return self._call("POST", "/api/approvals/%s/cancel" % id, {"reason": reason}, headers=headers)

    def report_result(self, id: str, outcome: str, **details: object) -> dict:
        """Reports whether the approved action "succeeded" or "failed". The details are exitCode, message and link."""
        return self._call("POST", "/api/approvals/%s/result" % id, dict(details, outcome=outcome))

    def _start(self, id: str, options: Optional[dict], key: Optional[str] = None) -> dict:
        """The start loop. No single `start` waits at the server."""
        while True:
            # A long poll would report a freeze only when it ends.
            decided = self._call("GET", "/api/approvals/%s/decision?wait=0" % id, attempts=None) or self.wait(id)
            if decided["status"] != "approved":
                raise _not_approved(decided)
            try:
                approval = self._call("POST", "/api/approvals/%s/start" % id, options, key, attempts=None)
                self._last_notice = None
                return approval
            except Refused as refused:
                is_temporary = refused.status in (408, 429) or refused.status >= 500
                if not is_temporary:
                    raise
                self._say_once(refused.code, str(refused))
            time.sleep(random.uniform(1, 2))

    def _report_hold(self, approval: dict) -> None:
        if (approval.get("hold") or {}).get("kind") == "freeze":
            self._say_once("frozen", "On hold for a freeze: %s" % approval["hold"]["reason"])

    def _say_once(self, code: str, text: str) -> None:
        if code != self._last_notice:
            print(text, file=sys.stderr, flush=True)
        self._last_notice = code

    def _renews_token(self) -> bool:
        return not self.token and bool(self._token_file or self._audience)

    def _current_token(self) -> str:
        if not self._renews_token():
            return self.token
        try:
            token = _read_token(self._token_file) if self._token_file else _fetch_github_token(self._audience)
        except (OSError, http.client.HTTPException, ValueError, LookupError, TypeError):
            token = None
        if isinstance(token, str) and re.fullmatch("[!-~]+", token):
            return token
        # The cause is omitted, because it could contain a token.
        source = "APPROVALS_TOKEN_FILE" if self._token_file else "the GitHub Actions token endpoint"
        raise Refused(401, {"code": "token-unavailable", "detail": "Cannot get a token from %s." % source})

    def _call(self, method, path, body=None, key=None, attempts=8, end=None, headers=()):
        """Repeats what did not get an answer. Every call may be repeated: it has a key, or the same effect again."""
        headers = {"Content-Type": "application/json", "Accept": "application/json", "User-Agent": "approvals.py/" + VERSION, **dict(headers)}
        is_start = path.endswith("/start")
        if key:
            headers["Idempotency-Key"] = key
        data = None if body is None else json.dumps(body).encode()
        attempt = 0
        token_faults = 0
        while True:
            attempt += 1
            try:
                headers["Authorization"] = "Bearer " + self._current_token()
                with open_without_redirects(urllib.request.Request(self.url + path, data, headers, method=method), timeout=70) as answer:
                    text = answer.read()
                if is_start and (answer.status, answer.headers.get("Approval-Status")) != (200, "approved"):
                    raise Refused(answer.status, {"detail": "The response lacks the header Approval-Status: approved. A proxy may have sent it."})
                if text and not text.startswith(b"{"):
                    raise OSError("A proxy returned a web page instead of the server's response.")
                return _supported(json.loads(text)) if text else None
            except Refused as error:
                if error.code != "token-unavailable":
                    raise
                refused, after = error, ""
            except urllib.error.HTTPError as error:
                refused, after = Refused(error.code, _problem(error)), error.headers.get("Retry-After", "")
                # A balancer may lead to a page about maintenance for a while (302, 303, 307).
                is_renewable = error.code == 401 and self._renews_token()
                is_transient = error.code >= 500 or error.code in (302, 303, 307, 408, 429) or refused.code == "in-flight"
                # The start loop handles a 408 that has a code, and a redirect stops it.
                if is_start and (error.code < 400 or (error.code == 408 and "code" in refused.problem)):
                    raise refused from None
                # Only a wait has unlimited attempts, and it continues during a freeze.
                if refused.code == "frozen" and attempts is None:
                    self._say_once(refused.code, str(refused))
                    is_transient = True
                if refused.code == "moved" or not (is_transient or is_renewable):
                    raise refused from None
            except (OSError, http.client.HTTPException) as error:
                # The server closes the connection during the upload of a body that is too large, so its 413 response can be lost.
                if data and len(data) > 256 * 1024:
                    raise Refused(413, {"code": "too-large", "detail": "The request body is larger than 256 KiB."}) from error
                refused, after = error, ""
            is_token_fault = isinstance(refused, Refused) and refused.status == 401
            token_faults = token_faults + 1 if is_token_fault else 0
            if attempt == attempts or token_faults == MAX_TOKEN_FAULTS:
                raise refused
            pause = max(int(after) if after.isdigit() else 0, min(10, 0.2 * 2 ** min(attempt, 10)) * random.uniform(0.5, 1))
            if end is not None and time.monotonic() + pause >= end:
                return None
            time.sleep(pause)


def reason_of(decided):
    """What people said, the newer request that replaced this one, or else the cause."""
    decision = decided["decision"]
    if decision.get("supersededBy"):
        return "replaced by %s" % decision["supersededBy"]
    return decision["reason"] or decision["cause"]


def _enclosing_headers() -> dict:
    """Names the approved commands that started this process, so that its request does not wait for them."""
    inherited = "%s,%s" % (os.environ.get("APPROVALS_ENCLOSING_IDS", ""), os.environ.get("APPROVALS_ID", ""))
    ids = re.findall("[0-9A-Za-z-]{36}", inherited)[:32]
    return {"Enclosing-Approvals": ", ".join(ids)} if ids else {}


def _not_approved(approval: dict) -> Refused:
    status = approval["effectiveStatus"]
    detail = "%s: %s" % (status, reason_of(approval)) if approval["decision"] else "The request is still pending."
    return Refused(409, {"code": "not-approved", "detail": detail, "approval": approval})


def _supported(response: dict) -> dict:
    """Each approval of a supported server has the member `attempts`."""
    if "id" in response and "attempts" not in response:
        raise Refused(200, {"code": "server-too-old", "detail": TOO_OLD})
    return response


def _is_withdrawn(approval: dict) -> bool:
    decision = approval.get("decision") or {}
    return decision.get("reasonCode") == "withdrawn"


def _read_token(path: str) -> str:
    with open(path, encoding="utf-8-sig") as file:
        return file.read().strip()


def _fetch_github_token(audience: str) -> str:
    url = os.environ.get("ACTIONS_ID_TOKEN_REQUEST_URL")
    secret = os.environ.get("ACTIONS_ID_TOKEN_REQUEST_TOKEN")
    if not url or not secret:
        detail = "APPROVALS_OIDC_AUDIENCE needs 'id-token: write' in the permissions of a GitHub Actions job."
        raise Refused(401, {"code": "unauthenticated", "detail": detail})
    url += ("&" if "?" in url else "?") + "audience=" + urllib.parse.quote(audience, safe="")
    with open_without_redirects(urllib.request.Request(url, headers={"Authorization": "Bearer " + secret}), timeout=10) as answer:
        return json.load(answer)["value"]


def _problem(error):
    if 300 <= error.code < 400:
        location = error.headers.get("Location", "another address").split("?")[0]
        root, found, _ = location.partition("/api/approvals")
        # Some balancers lead from http to https with a temporary redirect. Then only the scheme and perhaps the port change.
        asked, target = urllib.parse.urlsplit(error.url), urllib.parse.urlsplit(location)
        is_to_https = (asked.scheme, target.scheme, asked.hostname, asked.path) == ("http", "https", target.hostname, target.path)
        if found and (error.code in (301, 308) or is_to_https):
            return {"code": "moved", "detail": "The server redirected to %s. Use that URL instead." % root}
        return {"detail": "A proxy intercepted the call and redirected to %s" % location}
    try:
        return json.loads(error.read())
    except (ValueError, OSError, http.client.HTTPException):
        return {}


def main(title, *approvers):
    approvals = Approvals()
    key, request, signals = os.environ.get("APPROVAL_KEY") or uuid.uuid4().hex, None, []

    def stop(number, _):
        signals.append(number)
        # Only the answer to the request tells what to withdraw. Who does not want to wait for it stops the program again.
        if len(signals) == (1 if request else 2):
            sys.exit(128 + number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, stop)
    asked = approvals.create(key, title=title, approvers=list(approvers) or None)
    # A start before this one had the same key, and withdrew its request when it was stopped. That is no answer for this one.
    while _is_withdrawn(asked):
        key += "+"
        asked = approvals.create(key, title=title, approvers=list(approvers) or None)
    try:
        request = asked
        if signals:
            sys.exit(128 + signals[0])
        print("Waiting for %s/approvals/%s" % (approvals.url, request["id"]), file=sys.stderr)
        approvals._report_hold(request)
        if os.environ.get("APPROVAL_KEY"):
            approval = approvals._start(request["id"], {"claim": False})
        else:
            approval = approvals.start(request["id"])
    except SystemExit:
        try:
            approvals.cancel(request["id"], WITHDRAWAL_REASON, withdrawn=True)
        except Refused as refused:
            # An approval that waits for the end of a freeze is already decided.
            if refused.code != "already-decided":
                raise
        raise
    print("approved: %s" % reason_of(approval), file=sys.stderr)
    return 0


def _exit_code(error: Refused) -> int:
    if error.code in ("expired", "revoked", "erased", "superseded"):
        return 14
    status = error.problem.get("approval", {}).get("status")
    return {"rejected": 10, "cancelled": 12}.get(status, 1)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        sys.exit("usage: approvals.py TITLE [APPROVER ...]")
    try:
        sys.exit(main(*sys.argv[1:]))
    except urllib.error.URLError as error:
        sys.exit("Cannot reach the server: %s" % error.reason)
    except Refused as error:
        print(error, file=sys.stderr)
        sys.exit(_exit_code(error))
    except OSError as error:
        sys.exit(str(error))
