"""The clients with which wide.py calls a server, and its stopwatch."""
import ctypes
import html
import http.client
import pathlib
import re
import subprocess
import time
import urllib.parse
import uuid
from collections.abc import Callable
from typing import NamedTuple

from upgrade import Server

HIDDEN_FIELD = re.compile(
    r'<input type="hidden" name="(__RequestVerificationToken)" value="(.*?)"')
LIBC = ctypes.CDLL(None)
QUIET_SECONDS = 0.003
QUIET_CPU_MS = 0.15
MOST_QUIET_CHECKS = 10


class Cost(NamedTuple):
    wall_ms: float
    cpu_ms: float


class NotFound(RuntimeError):
    pass


def cpu_ms(server: Server) -> float:
    """Reads the process's clock, because /proc counts in steps of 10 ms."""
    clock = ctypes.c_int()
    LIBC.clock_getcpuclockid(server.process.pid, ctypes.byref(clock))
    return time.clock_gettime(clock.value) * 1000


def settled_cpu_ms(server: Server) -> float:
    """Waits for the work that follows a response, such as notifications."""
    used = cpu_ms(server)
    for _ in range(MOST_QUIET_CHECKS):
        time.sleep(QUIET_SECONDS)
        earlier, used = used, cpu_ms(server)
        if used - earlier < QUIET_CPU_MS:
            break
    return used


def cost_of(server: Server, call: Callable[[], object]) -> Cost:
    cpu = settled_cpu_ms(server)
    started = time.perf_counter()
    call()
    wall_ms = (time.perf_counter() - started) * 1000
    return Cost(wall_ms, settled_cpu_ms(server) - cpu)


def resident_mib(server: Server) -> float:
    status = pathlib.Path(f"/proc/{server.process.pid}/status").read_text()
    return int(status.partition("VmRSS:")[2].split()[0]) / 1024


class Client:
    """Keeps its connection and cookies, as a browser does."""

    def __init__(self, server: Server) -> None:
        self.cookies: dict[str, str] = {}
        self.connect(server)

    def connect(self, server: Server) -> None:
        self.http = http.client.HTTPConnection("127.0.0.1", server.port)

    def send(self, method: str, path: str, body: str | None,
             headers: dict[str, str]) -> bytes:
        self.http.request(method, path, body, headers)
        response = self.http.getresponse()
        content = response.read()
        for cookie in response.headers.get_all("Set-Cookie", []):
            name, value = cookie.partition(";")[0].split("=", 1)
            self.cookies[name] = value
        if response.status < 300 or response.status == http.client.SEE_OTHER:
            return content
        message = f"{method} {path} returned {response.status}: {content!r}"
        if response.status == http.client.NOT_FOUND:
            raise NotFound(message)
        raise RuntimeError(message)

    def call_api(self, method: str, path: str, body: str | None,
                 credential: str) -> None:
        self.send(method, path, body, {
            "Authorization": f"Bearer {credential}",
            "Content-Type": "application/json",
            "Idempotency-Key": uuid.uuid4().hex})

    def browse(self, path: str, form: dict[str, str] | None = None,
               encoding: str = "gzip, br") -> bytes:
        headers = {
            "Accept": "text/html", "Accept-Encoding": encoding,
            "Cookie": "; ".join(map("=".join, self.cookies.items()))}
        if form is None:
            return self.send("GET", path, None, headers)
        headers["Content-Type"] = "application/x-www-form-urlencoded"
        return self.send("POST", path, urllib.parse.urlencode(form), headers)

    def read(self, path: str) -> str:
        return self.browse(path, encoding="identity").decode()

    def form_of(self, path: str) -> dict[str, str]:
        """The antiforgery token of a page."""
        fields = HIDDEN_FIELD.findall(self.read(path))
        return {name: html.unescape(value) for name, value in fields}

    def assets_of(self, path: str) -> set[str]:
        return set(re.findall(r'"(/assets/[^"#]+)', self.read(path)))


def run_cli(cli: str, words: list[str], folder: pathlib.Path,
            variables: dict[str, str]) -> str:
    result = subprocess.run(
        [cli, *words], cwd=folder, env=variables | {"HOME": str(folder)},
        input="", capture_output=True, text=True)
    if result.returncode:
        raise RuntimeError(f"{result.args}: {result.stderr}")
    return result.stdout
