"""The remedy for a certificate that OpenSSL has refused."""

# The X509_V_ERR codes of OpenSSL.
_NOT_YET_VALID = 9
_EXPIRED = 10
_OTHER_HOST = (62, 64)
_UNKNOWN_ISSUER = (2, 18, 19, 20, 21)


def advice_for(verify_code: int) -> str:
    """Returns an empty string for an uncommon error."""
    if verify_code == _EXPIRED:
        return "It has expired. Renew it, or check this machine's clock."
    if verify_code == _NOT_YET_VALID:
        return "It is not valid yet. Check this machine's clock."
    if verify_code in _OTHER_HOST:
        return (
            "It is for another host. "
            "Check the URL, or install a certificate for this host."
        )
    if verify_code in _UNKNOWN_ISSUER:
        return "To trust a private certificate authority, set SSL_CERT_FILE."
    return ""
