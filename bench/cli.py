#!/usr/bin/env python3
"""Measures CLI calls beside gh and curl. See bench/README.md."""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import socket
import statistics
import subprocess
import tempfile
import time
import uuid
from typing import NamedTuple

from checkout import children_seconds
from upgrade import Server, Sqlite, free_port

POLICY = {
    "requesters": ["service:agent"],
    "approvers": ["user:ann@example.com"],
    "autoApprove": {"not": {"path": "/ask", "op": "exists"}},
}
SYSTEM_FOLDER = pathlib.Path("/etc/ssl/certs")
SYSTEM_BUNDLE = "ca-certificates.crt"
WARMUP_TURNS = 2


class Command(NamedTuple):
    name: str
    arguments: list[str]
    expected_output: str


class Cost(NamedTuple):
    cpu_ms: float
    wall_ms: float


class Runner:
    def __init__(self, folder: pathlib.Path, url: str, key: str) -> None:
        self.folder = folder
        self.environment = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "APPROVALS_URL": url,
            "APPROVALS_TOKEN": key,
            "SSL_CERT_FILE": str(folder / "certs" / SYSTEM_BUNDLE),
            "SSL_CERT_DIR": str(folder / "certs"),
            "GH_TOKEN": "unused",
            "GH_NO_UPDATE_NOTIFIER": "1",
        }

    def cost(self, command: Command) -> Cost:
        """Includes child processes. Every hook call is a new request."""
        call = json.dumps({
            "session_id": "bench", "tool_use_id": uuid.uuid4().hex,
            "hook_event_name": "PreToolUse", "cwd": str(self.folder),
            "tool_name": "Bash", "tool_input": {"command": "git status"}})
        cpu, wall = children_seconds(), time.perf_counter()
        result = subprocess.run(
            command.arguments, cwd=self.folder, env=self.environment,
            input=call if "hook" in command.arguments else "",
            capture_output=True, text=True)
        cpu, wall = children_seconds() - cpu, time.perf_counter() - wall
        if result.returncode or command.expected_output not in result.stdout:
            raise RuntimeError(f"{command.name} failed: {result}")
        return Cost(cpu * 1000, wall * 1000)

    def peak_mib(self, command: Command) -> float:
        """Uses GNU time, because a direct child inherits Python's peak."""
        report = self.folder / "memory"
        timed = ["time", "-f", "%M", "-o", str(report), *command.arguments]
        self.cost(command._replace(arguments=timed))
        return int(report.read_text()) / 1024


def commands(clis: list[str], url: str, key: str) -> list[Command]:
    curl = [
        "curl", "-sSf", f"{url}/api/approvals", "--oauth2-bearer", key,
        "--json", json.dumps({"title": "git status"})]
    gh = [
        "gh", "api", f"{url}/api/approvals", "--raw-field", "title=git status",
        "--header", f"Authorization: Bearer {key}"]
    found = [
        Command("curl create", curl, '"status":"approved"'),
        Command("gh api create", gh, '"status":"approved"'),
        Command("gh --version", ["gh", "--version"], "gh version")]
    for cli in clis:
        name, path = cli.split("=", 1)
        for words, expected in [
                ("--version", "."), ("list", "Deploy"), ("run -- true", ""),
                ("hook claude-code", '"allow"')]:
            arguments = [os.path.abspath(path), *words.split()]
            found.append(Command(f"{name} {words}", arguments, expected))
    return found


def measure(runner: Runner, measured: list[Command], turns: int) -> None:
    """Takes turns, so that changes in machine speed affect all commands."""
    samples = [
        [runner.cost(command) for command in measured]
        for _ in range(WARMUP_TURNS + turns)][WARMUP_TURNS:]
    curl = statistics.median(turn[0].cpu_ms for turn in samples)
    gh = statistics.median(turn[1].cpu_ms for turn in samples)
    for command, costs in zip(measured, zip(*samples)):
        cpu: float = statistics.median(cost.cpu_ms for cost in costs)
        wall: float = statistics.median(cost.wall_ms for cost in costs)
        print(f"{command.name:32} CPU {cpu:6.1f} ms"
              f" ({cpu / curl:5.2f} x curl, {cpu / gh:5.2f} x gh api)"
              f"  wall {wall:6.1f} ms  {runner.peak_mib(command):4.0f} MiB")


def require_loopback_only() -> None:
    """Keeps gh from contacting GitHub."""
    if [name for _, name in socket.if_nameindex()] != ["lo"]:
        raise SystemExit("Run this benchmark with 'unshare --net'.")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def new_certificate(path: pathlib.Path, *options: str | pathlib.Path) -> None:
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes",
         "-subj", f"/CN=bench {path.stem}", "-out", path,
         "-keyout", path.with_suffix(".key"), *options],
        check=True, capture_output=True)


def install_authority(authority: pathlib.Path, store: pathlib.Path) -> None:
    """Adds a CA to a copy of the system's store, as Debian would.

    The bundle stays inside the folder. Anywhere else, clients would read
    both it and the folder's bundle.
    """
    shutil.copytree(SYSTEM_FOLDER, store, symlinks=True)
    shutil.copy(authority, store)
    name_hash = subprocess.check_output(
        ["openssl", "x509", "-hash", "-noout", "-in", authority], text=True)
    (store / f"{name_hash.strip()}.0").symlink_to(authority.name)
    bundle = store / SYSTEM_BUNDLE
    text = (SYSTEM_FOLDER / SYSTEM_BUNDLE).read_text() + authority.read_text()
    # The copy can be a link to the system's file.
    bundle.unlink()
    bundle.write_text(text)


def configure_listeners(folder: pathlib.Path) -> list[str]:
    authority, certificate = folder / "authority.pem", folder / "server.pem"
    new_certificate(authority)
    new_certificate(
        certificate, "-CA", authority, "-CAkey", folder / "authority.key",
        "-addext", "basicConstraints=CA:FALSE",
        "-addext", "subjectAltName=IP:127.0.0.1")
    install_authority(authority, folder / "certs")
    key = folder / "server.key"
    os.environ["Kestrel__Certificates__Default__Path"] = str(certificate)
    os.environ["Kestrel__Certificates__Default__KeyPath"] = str(key)
    return [
        f"{scheme}://127.0.0.1:{free_port()}" for scheme in ("http", "https")]


def prepare(server: Server) -> str:
    """Creates the policy and ten pending requests. Returns the agent's key."""
    status, answer = server.send("PUT", "/api/policies/agent", POLICY)
    if status >= 300:
        raise RuntimeError(answer)
    agent = {"name": "agent", "roles": ["requester", "auditor"]}
    for number in range(10):
        server.create(number * 10, [])
    return str(server.write("/api/keys", agent, "ci@example.com", [])["key"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("assembly", help="the path of Approvals.Host.dll")
    parser.add_argument("clis", nargs="+", metavar="NAME=CLI")
    parser.add_argument("--turns", type=int, default=11)
    options = parser.parse_args()
    require_loopback_only()
    with contextlib.ExitStack() as cleanup:
        folder = pathlib.Path(
            cleanup.enter_context(tempfile.TemporaryDirectory())).resolve()
        urls = configure_listeners(folder)
        server = Server(
            options.assembly, Sqlite(folder), folder, cleanup, urls)
        key = prepare(server)
        for url in urls:
            print(url, flush=True)
            measured = commands(options.clis, url, key)
            measure(Runner(folder, url, key), measured, options.turns)


if __name__ == "__main__":
    main()
