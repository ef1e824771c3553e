"""Receipts: signed statements about decisions, checked without a network."""

import base64
import datetime
import json
from typing import Any, Dict, List, Mapping, Optional

from . import _es256
from ._contracts import (
    Deployment,
    JsonObject,
    Outcome,
    PolicyReference,
    Revocation,
    Vote,
    Workload,
)
from ._json import hash_of


class ReceiptException(Exception):
    """The text is not a receipt, or no key of the set signed it."""


class Receipt(JsonObject):
    """The content of a receipt. `verify` returns one only if it is genuine."""

    approval_id: str
    requester: Optional[str]
    initiator: Optional[str]
    workload: Optional[Workload]
    workflow_id: Optional[str]
    job_id: Optional[str]
    policy: Optional[PolicyReference]
    deployment: Optional[Deployment]
    outcome: Outcome
    cause: str
    decided_at: datetime.datetime
    valid_until: Optional[datetime.datetime]
    inputs: Optional[Dict[str, Any]]
    """The approved numbers, booleans and choices."""
    revoked: Optional[Revocation]
    """Set if the receipt was signed after a revocation. It has no reason."""
    votes: List[Vote]
    allowance: Optional[Dict[str, Any]]
    """`approvalId` and `by` of the allowance that approved the request."""
    context_hash: str
    policy_hash: str
    audit: Dict[str, Any]

    @staticmethod
    def verify(receipt: str, key_set: str) -> "Receipt":
        """Checks the signature of `client.receipt(id)`.

        Take the keys, `client.key_set()`, from the service itself, because
        anyone who supplies them can forge receipts. Raises `ImportError`
        unless the extra `approvals-client[receipts]` is installed.
        """
        parts = receipt.strip().split(".")
        if len(parts) != 3:
            raise ReceiptException("The receipt must be a three-part JWS.")
        try:
            key = _key(json.loads(_decode(parts[0])), json.loads(key_set))
            is_genuine = _es256.verify(
                _decode(key["x"]),
                _decode(key["y"]),
                f"{parts[0]}.{parts[1]}".encode(),
                _decode(parts[2]),
            )
            if is_genuine:
                return Receipt(json.loads(_decode(parts[1])))
        except (ValueError, TypeError, KeyError, AttributeError) as unreadable:
            raise ReceiptException(
                f"The receipt or key set could not be parsed: {unreadable}"
            ) from unreadable
        raise ReceiptException("The signature does not match the receipt.")

    def approves(
        self, id: str, context: Mapping[str, Any], policy: str = "*"
    ) -> bool:
        """Whether this request was approved, for exactly this context.

        A worker asks this before it does what was approved. One that does not
        trust the requester names the policy. Then only people's votes under
        that policy count, and no time-out, condition or override.
        """
        # Without a policy a receipt has no name of one either, so a setting
        # that is missing must not fit.
        if not policy:
            raise ValueError("The policy name must not be empty.")
        now = datetime.datetime.now(datetime.timezone.utc)
        return (
            self.outcome == "approved"
            and self.revoked is None
            and self.approval_id == id
            and (self.valid_until is None or now < self.valid_until)
            and self.is_about(context)
            and (policy == "*" or self._is_voted_under(policy))
        )

    def is_about(self, context: Mapping[str, Any]) -> bool:
        """Whether the decision, which may be a rejection, is about this."""
        return self.context_hash == hash_of(context)

    def _is_voted_under(self, policy: str) -> bool:
        return (
            self.cause == "votes"
            and self.policy is not None
            and self.policy.name == policy
            and any(
                vote.verdict == "approve" and vote.by.startswith("user:")
                for vote in self.votes
            )
        )


def _key(header: Dict[str, Any], key_set: Dict[str, Any]) -> Dict[str, str]:
    # A forged receipt could name a weak algorithm. One that needs an extension
    # (RFC 7515, section 4.1.11) is refused, because we know none.
    if header.get("alg") != "ES256" or "crit" in header:
        raise ReceiptException("The receipt is not signed with ES256.")
    kid = header.get("kid")
    for key in key_set["keys"]:
        if key.get("kid") == kid and key.get("crv") == "P-256":
            found: Dict[str, str] = key
            return found
    raise ReceiptException(f"The key set does not contain the key {kid}.")


def _decode(part: str) -> bytes:
    """Only the one text of the bytes: else one receipt had several."""
    data = base64.urlsafe_b64decode(part + "=" * (-len(part) % 4))
    if base64.urlsafe_b64encode(data).decode().rstrip("=") != part:
        raise ValueError("invalid base64url")
    return data
