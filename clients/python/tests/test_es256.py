import subprocess
import sys
import unittest

from approvals._es256 import verify

# RFC 6979, A.2.5: the key, and its signature of "sample" with SHA-256.
X = bytes.fromhex(
    "60FED4BA255A9D31C961EB74C6356D68C049B8923B61FA6CE669622E60F29FB6"
)
Y = bytes.fromhex(
    "7903FE1008B8BC99A41AE9E95628BC64F2F1B20C2D7E9F5177A3C294D4462299"
)
R = "EFD48B2AACB6A8FD1140DD9CD45E81D69D2C877B56AAF991C34D0EA84EAF3716"
S = "F7CB1C942D657C41D436C7A1B6E29F65F3E900DBB9AFF4064DC4AB2F843ACDA8"
SIGNATURE = bytes.fromhex(R + S)
ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551

# None in sys.modules makes the import fail, as if the package were missing.
WITHOUT_EXTRA = """
import sys
sys.modules["cryptography"] = None
from approvals import Receipt
keys = '{"keys": [{"crv": "P-256", "x": "", "y": ""}]}'
Receipt.verify("eyJhbGciOiJFUzI1NiJ9.e30.", keys)
"""


class Es256(unittest.TestCase):
    def test_signature_of_the_standard_is_valid(self) -> None:
        self.assertTrue(verify(X, Y, b"sample", SIGNATURE))

    def test_everything_else_is_not(self) -> None:
        zero = bytes(32)
        r, s = SIGNATURE[:32], SIGNATURE[32:]
        larger = (int.from_bytes(r, "big") + ORDER) % 2**256
        forged = [
            (X, Y, b"Sample", SIGNATURE),
            (Y, X, b"sample", SIGNATURE),
            (X, zero, b"sample", SIGNATURE),
            (zero, zero, b"sample", zero + zero),
            (X, Y, b"sample", zero + s),
            (X, Y, b"sample", r + zero),
            (X, Y, b"sample", s + r),
            (X, Y, b"sample", larger.to_bytes(32, "big") + s),
            (X, Y, b"sample", SIGNATURE + b"\0"),
            (X, Y, b"sample", b""),
        ]
        for case in forged:
            self.assertFalse(verify(*case))

    def test_error_names_the_missing_extra(self) -> None:
        run = subprocess.run(
            [sys.executable, "-c", WITHOUT_EXTRA],
            capture_output=True,
            text=True,
        )
        self.assertRegex(
            run.stderr.splitlines()[-1],
            r"^ImportError: Receipt.verify .* approvals-client\[receipts\]",
        )
