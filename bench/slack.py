#!/usr/bin/env python3
"""Measures Slack updates under rate limits. See bench/README.md."""
import argparse
import collections
import contextlib
import hmac
import http.server
import json
import math
import os
import pathlib
import tempfile
import threading
import time
import urllib.parse
import urllib.request
from typing import Any

from upgrade import Server, Sqlite, until

SECRET = "0123456789abcdef0123456789abcdef"
PER_MINUTE = {
    "chat.update": 50, "users.lookupByEmail": 50, "conversations.open": 50,
    "users.info": 100, "chat.postEphemeral": 100, "views.open": 100}


class Workspace(http.server.ThreadingHTTPServer):
    """Enforces Slack's documented limits over a sliding minute."""
    request_queue_size = 256

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.lock = threading.Lock()
        self.calls: dict[str, list[float]] = collections.defaultdict(list)
        self.cards: dict[str, dict[str, Any]] = {}
        self.dialogs: dict[str, dict[str, Any]] = {}
        self.refused = 0

    def wait_before(self, method: str) -> int:
        now = time.monotonic()
        recent = [at for at in self.calls[method] if now - at < 60]
        if len(recent) >= PER_MINUTE.get(method, math.inf):
            self.refused += 1
            return math.ceil(60 - (now - recent[0]))
        self.calls[method].append(now)
        return 0

    def answer(self, method: str, body: dict[str, Any]) -> dict[str, Any]:
        if method == "users.lookupByEmail":
            return {"user": {"id": "U" + body["email"].split("@")[0]}}
        if method == "users.info":
            profile = {"email": body["user"][1:] + "@example.com"}
            return {"user": {"team_id": "T1", "profile": profile}}
        if method == "conversations.open":
            return {"channel": {"id": "D" + body["users"][1:]}}
        if method == "views.open":
            self.dialogs[body["trigger_id"]] = body["view"]
        if method == "chat.postMessage":
            body["ts"] = f"1.{len(self.cards)}"
        if method.startswith("replace-"):
            body["ts"] = method.removeprefix("replace-")
        if "ts" in body:
            self.cards[body["ts"]] = self.cards.get(body["ts"], {}) | body
        return {"team_id": "T1"} | body

    def with_buttons(self) -> dict[str, dict[str, Any]]:
        with self.lock:
            return {ts: card for ts, card in self.cards.items()
                    if '"action_id": "approve"' in json.dumps(card)}


class Handler(http.server.BaseHTTPRequestHandler):
    server: Workspace

    def do_GET(self) -> None:
        url = urllib.parse.urlsplit(self.path)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.loads(sent or "{}")
        body.update(urllib.parse.parse_qsl(url.query))
        time.sleep(0.1)
        with self.server.lock:
            wait = self.server.wait_before(url.path[1:])
            answer = {} if wait else self.server.answer(url.path[1:], body)
        self.send_response(429 if wait else 200)
        self.send_header("Retry-After", str(wait))
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(answer | {"ok": not wait}).encode())

    do_POST = do_GET

    def log_message(self, format: str, *args: Any) -> None:
        pass


def interact(server: Server, payload: dict[str, Any]) -> None:
    body = urllib.parse.urlencode({"payload": json.dumps(payload)})
    now = str(int(time.time()))
    signed = f"v0:{now}:{body}".encode()
    signature = hmac.digest(SECRET.encode(), signed, "sha256").hex()
    urllib.request.urlopen(urllib.request.Request(
        f"http://127.0.0.1:{server.port}/api/slack/interactions",
        body.encode(),
        {"X-Slack-Request-Timestamp": now,
         "X-Slack-Signature": "v0=" + signature})).close()


def click(server: Server, slack: Workspace, request: str) -> float:
    """Returns the time from the vote until the card shows the decision."""
    ts, card = next(
        found for found in slack.with_buttons().items()
        if request in json.dumps(found[1]))
    payload = {
        "type": "block_actions", "trigger_id": ts, "team": {"id": "T1"},
        "user": {"id": "U" + card["channel"][1:]},
        "response_url": f"{slack.url}/replace-{ts}",
        "container": {"message_ts": ts, "channel_id": card["channel"]},
        "channel": {"id": card["channel"]},
        "actions": [{"action_id": "approve", "value": request + ".1"}]}
    started = time.monotonic()
    interact(server, payload)
    # Up to version 0.4.0, the click votes without a dialog.
    until(lambda: ts in slack.dialogs or ts not in slack.with_buttons(),
          pause=0.02)
    if ts in slack.dialogs:
        print(f"Dialog open after {time.monotonic() - started:.2f} s")
        started = time.monotonic()
        interact(server, {
            "type": "view_submission", "user": payload["user"],
            "view": slack.dialogs[ts] | {"id": "V" + ts}})
    until(lambda: ts not in slack.with_buttons(), pause=0.02)
    return time.monotonic() - started


def measure(server: Server, slack: Workspace, members: int) -> None:
    for number in range(members):
        server.send("GET", "/api/me", user=f"m{number}@example.com",
                    groups=["ops"])
    time.sleep(4)
    requests = []
    for number in range(1, 4):
        body = {"title": f"Deploy {number}", "approvers": ["group:ops"],
                "notifyChannels": ["slack"]}
        requests.append(server.send("POST", "/api/approvals", body)[1]["id"])
        until(lambda: len(slack.with_buttons()) == len(requests) * members)

    started = time.monotonic()
    for request in requests:
        print(f"Clicked card right after {click(server, slack, request):.2f}"
              " s")
        time.sleep(3)
    until(lambda: not slack.with_buttons())
    print(f"Last card right after {time.monotonic() - started:.0f} s")
    print(f"Refused calls: {slack.refused}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--members", type=int, default=50)
    options = parser.parse_args()
    slack = Workspace()
    threading.Thread(target=slack.serve_forever, daemon=True).start()
    os.environ.update(
        Channels__Slack__BaseUrl=slack.url, Channels__Slack__BotToken="xoxb-1",
        Channels__Slack__SigningSecret=SECRET,
        PublicUrl="https://approvals.example.com")
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        server = Server(options.assembly, Sqlite(folder), folder, cleanup)
        measure(server, slack, options.members)


if __name__ == "__main__":
    main()
