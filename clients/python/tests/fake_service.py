"""A server on loopback that answers as a test tells it to."""

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any, Callable, Dict, List, NamedTuple, Optional

_APPROVALS = "/api/approvals"


class Request(NamedTuple):
    method: str
    path: str
    headers: Any
    body: Any

    @property
    def key(self) -> str:
        return str(self.headers["Idempotency-Key"])


class Reply(NamedTuple):
    status: int = 200
    body: Any = None
    headers: Dict[str, str] = {}
    raw: Optional[bytes] = None


def closed_after(raw: bytes) -> Reply:
    """Exactly these bytes, and then the end of the connection."""
    return Reply(raw=raw)


class FakeService:
    """`answer` returns the reply to a request; None ends the connection."""

    def __init__(self, answer: Callable[[Request], Optional[Reply]]) -> None:
        self.requests: List[Request] = []
        service = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def handle_any(self) -> None:
                length = int(self.headers.get("Content-Length", 0))
                data = self.rfile.read(length)
                body = json.loads(data) if data else None
                request = Request(
                    self.command, self.path, self.headers, body
                )
                service.requests.append(request)
                reply = answer(request)
                if reply is None:
                    self.close_connection = True
                    return
                if reply.raw is not None:
                    self.wfile.write(reply.raw)
                    self.close_connection = True
                    return
                content = reply.body
                if not isinstance(content, str):
                    content = "" if content is None else json.dumps(content)
                self.send_response(reply.status)
                for name, value in reply.headers.items():
                    self.send_header(name, value)
                self.send_header("Content-Length", str(len(content.encode())))
                self.end_headers()
                self.wfile.write(content.encode())

            do_GET = do_POST = do_DELETE = do_CONNECT = handle_any

            def log_message(self, *_: Any) -> None:
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self._server.daemon_threads = True
        self.url = f"http://127.0.0.1:{self._server.server_port}"
        threading.Thread(
            target=self._server.serve_forever, args=[0.01]
        ).start()

    @property
    def create_keys(self) -> List[str]:
        creates = [one for one in self.requests if one.path == _APPROVALS]
        return [one.key for one in creates]

    @property
    def keys(self) -> List[str]:
        """The idempotency key of each POST request."""
        return [one.key for one in self.requests if one.method == "POST"]

    def __enter__(self) -> "FakeService":
        return self

    def __exit__(self, *_: Any) -> None:
        self._server.shutdown()
        self._server.server_close()


def approval(status: str = "approved", **fields: Any) -> Dict[str, Any]:
    """The parts of an approval that the client looks at."""
    decision = None
    if status != "pending":
        decision = {"outcome": status, "cause": "votes", "reason": None}
        decision.update(fields.pop("decision", {}))
    return {
        "id": "4711",
        "title": "Deploy",
        "status": status,
        "effectiveStatus": status,
        "decision": decision,
        "attempts": 0,
        "deployment": None,
        **fields,
    }


STARTED = Reply(200, approval(), {"Approval-Status": "approved"})


def problem(status: int, code: str, **headers: str) -> Reply:
    body = {"status": status, "code": code, "detail": f"It is {code}."}
    named = {name.replace("_", "-"): v for name, v in headers.items()}
    return Reply(status, body, named)
