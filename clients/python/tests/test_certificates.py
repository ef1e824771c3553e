"""The advice for an invalid certificate, with real TLS on loopback."""

import contextlib
import os
import pathlib
import socketserver
import ssl
import subprocess
import tempfile
import threading
import unittest
from unittest import mock

from approvals import ApprovalsClient

SCRIPT = pathlib.Path(__file__).parents[3] / "tests" / "self-signed.sh"


class Certificates(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.certificate = self.folder / "certificate.pem"

    def serve(self, address: str, first_year: int, last_year: int) -> str:
        arguments = [self.folder, address, first_year, last_year]
        command = ["sh", str(SCRIPT), *map(str, arguments)]
        subprocess.run(command, check=True, capture_output=True)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(self.certificate, self.folder / "key.pem")

        class Handshake(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                with contextlib.suppress(OSError):
                    context.wrap_socket(self.request, server_side=True).close()

        server = socketserver.TCPServer(("127.0.0.1", 0), Handshake)
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"https://127.0.0.1:{server.server_address[1]}"

    def failure_of(self, url: str, trusted: bool) -> str:
        settings = {"no_proxy": "127.0.0.1"}
        if trusted:
            settings["SSL_CERT_FILE"] = str(self.certificate)
        with mock.patch.dict(os.environ, settings):
            with self.assertRaises(ssl.SSLCertVerificationError) as error:
                ApprovalsClient(url, max_attempts=1).get("4711")
        return str(error.exception)

    def assert_cause(self, url: str, cause: str) -> None:
        message = self.failure_of(url, trusted=True)
        self.assertIn(cause, message)
        self.assertNotIn("certificate authority", message)

    def test_expired(self) -> None:
        url = self.serve("127.0.0.1", 2000, 2001)
        self.assert_cause(url, "It has expired.")

    def test_not_yet_valid(self) -> None:
        url = self.serve("127.0.0.1", 2998, 2999)
        self.assert_cause(url, "It is not valid yet.")

    def test_other_host(self) -> None:
        url = self.serve("127.0.0.2", 2000, 2999)
        self.assert_cause(url, "It is for another host.")

    def test_unknown_issuer(self) -> None:
        url = self.serve("127.0.0.1", 2000, 2999)
        self.assertIn("SSL_CERT_FILE", self.failure_of(url, trusted=False))
