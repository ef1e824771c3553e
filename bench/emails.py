#!/usr/bin/env python3
"""Counts a month of emails for a team of eight. See bench/README.md."""
import argparse
import collections
import contextlib
import datetime
import os
import pathlib
import socketserver
import tempfile
import threading
from typing import Any

from upgrade import Server, Sqlite, until

ENGINEERS = ["ann", "ben", "cy", "dee", "eli"]
GROUPS = dict.fromkeys(ENGINEERS, "engineering") | {
    "farah": "finance", "gus": "finance", "hana": "leads"}


class Mailbox(socketserver.ThreadingTCPServer):
    daemon_threads = True
    request_queue_size = 64

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), SmtpSession)
        self.recipients: list[bytes] = []


class SmtpSession(socketserver.StreamRequestHandler):
    server: Mailbox

    def handle(self) -> None:
        self.wfile.write(b"220 localhost\r\n")
        recipients = []
        for command in self.rfile:
            if command.startswith(b"QUIT"):
                self.wfile.write(b"221 Bye\r\n")
                return
            if command.startswith(b"RCPT"):
                recipients.append(command)
            if command.startswith(b"DATA"):
                self.wfile.write(b"354 Continue\r\n")
                if any(line == b".\r\n" for line in self.rfile):
                    self.server.recipients.extend(recipients)
                recipients.clear()
            self.wfile.write(b"250 OK\r\n")


class Team:
    def __init__(
            self, server: Server, database: Sqlite, mailbox: Mailbox) -> None:
        self.server = server
        self.database = database
        self.mailbox = mailbox
        self.emails: collections.Counter[str] = collections.Counter()
        self.most_per_vote = 0

    def call(
            self, name: str, method: str, path: str,
            body: object = None) -> Any:
        status, answer = self.server.send(
            method, "/api" + path, body, f"{name}@example.com",
            groups=[GROUPS[name]])
        if status >= 300:
            raise RuntimeError(f"{path} returned {status}: {answer}")
        return answer

    def act(self, kind: str, name: str, path: str, body: object) -> Any:
        """Waits for the emails, because the next action could drop them."""
        answer = self.call(name, "POST", path, body)
        until(self.is_idle, pause=0.02)
        received = collections.Counter(self.mailbox.recipients)
        self.mailbox.recipients.clear()
        self.emails[kind] += received.total()
        if kind == "votes":
            self.most_per_vote = max([self.most_per_vote, *received.values()])
        return answer

    def is_idle(self) -> bool:
        return not self.database.column(
            "SELECT 1 FROM approval_intents UNION ALL "
            "SELECT 1 FROM approval_notifications WHERE status = 'pending'")

    def ask(self, name: str, title: str, **quorums: int) -> str:
        """Creates a request with one stage for each group."""
        stages = [{"rules": [{"from": [f"group:{group}"], "min": quorum}]}
                  for group, quorum in quorums.items()]
        body = {"title": title, "stages": stages,
                "notifyChannels": ["in-app", "email"]}
        created = self.act("requests", name, "/approvals", body)
        return f"/approvals/{created['id']}"

    def approve(self, request: str, *names: str) -> None:
        for name in names:
            self.act("votes", name, request + "/approve", {})


def work(team: Team, day: int, days: int) -> None:
    author, first, second, third = (
        ENGINEERS[(day + offset) % len(ENGINEERS)] for offset in range(4))
    team.approve(team.ask(author, "Deploy", engineering=1), first)
    release = team.ask(author, "Release", engineering=2, leads=1)
    team.approve(release, first)
    if day % 5 == 0:
        team.act("comments", third, release + "/comments", {"text": "Why?"})
    team.approve(release, second, "hana")

    is_gus_away = day >= days - 5
    if is_gus_away:
        now = datetime.datetime.now(datetime.timezone.utc)
        week = datetime.timedelta(weeks=1)
        team.call("gus", "PUT", "/preferences", {"outOfOffice": {
            "from": (now - week).isoformat(), "to": (now + week).isoformat(),
            "delegate": "user:hana@example.com"}})
    payment = team.ask("farah", "Pay an invoice", finance=1)
    team.approve(payment, "hana" if is_gus_away else "gus")


def measure(team: Team, days: int) -> None:
    for name in GROUPS:
        team.call(name, "GET", "/me")
    until(lambda: len(GROUPS) == len(team.database.column(
        "SELECT 1 FROM known_people WHERE person <> 'user:ci@example.com'")))
    for day in range(days):
        work(team, day, days)

    print(f"Emails: {team.emails.total()}")
    for kind, count in team.emails.items():
        print(f"  caused by {kind}: {count}")
    print(f"Most emails to one person for one vote: {team.most_per_vote}")
    for name in GROUPS:
        unread = team.call(name, "GET", "/notifications/count")["unread"]
        print(f"Unread notifications of {name}: {unread}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("--days", type=int, default=20)
    options = parser.parse_args()
    mailbox = Mailbox()
    threading.Thread(target=mailbox.serve_forever, daemon=True).start()
    # The month passes in seconds, so digests would distort it.
    os.environ.update(
        Channels__Digest__After="0",
        Channels__Email__Host="127.0.0.1", Channels__Email__Security="none",
        Channels__Email__Port=str(mailbox.server_address[1]),
        Channels__Email__FromEmail="approvals@example.com",
        PublicUrl="https://approvals.example.com")
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory()))
        database = Sqlite(folder)
        server = Server(options.assembly, database, folder, cleanup)
        measure(Team(server, database, mailbox), options.days)


if __name__ == "__main__":
    main()
