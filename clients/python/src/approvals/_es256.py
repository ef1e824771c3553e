"""Verifies ES256 signatures (RFC 7518, section 3.4)."""


def verify(x: bytes, y: bytes, message: bytes, signature: bytes) -> bool:
    """Whether the owner of the key (x, y) signed this message."""
    # Imported here, because the rest of the package works without the extra.
    try:
        from cryptography.exceptions import InvalidSignature
        from cryptography.hazmat.primitives import hashes
        from cryptography.hazmat.primitives.asymmetric import ec, utils
    except ImportError as missing:
        raise ImportError(
            "Receipt.verify requires the extra approvals-client[receipts]. "
            "To add it, run: pip install cryptography"
        ) from missing

    if (len(x), len(y), len(signature)) != (32, 32, 64):
        return False
    r = int.from_bytes(signature[:32], "big")
    s = int.from_bytes(signature[32:], "big")
    encoded = utils.encode_dss_signature(r, s)
    try:
        key = ec.EllipticCurvePublicKey.from_encoded_point(
            ec.SECP256R1(), b"\x04" + x + y
        )
        key.verify(encoded, message, ec.ECDSA(hashes.SHA256()))
    except (InvalidSignature, ValueError):
        return False
    return True
