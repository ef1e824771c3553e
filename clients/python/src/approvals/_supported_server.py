"""Refuses the responses of a server that is too old for this client."""

from typing import Any

from ._errors import ApprovalsException, ErrorCodes

_MESSAGE = (
    "The server is older than version 0.8.0, which this client requires. "
    "Upgrade the server, or use a client of the server's version."
)


class _ServerTooOld(ApprovalsException):
    @property
    def outcome_unknown(self) -> bool:
        return False


def require_supported_server(response: Any) -> None:
    """Each approval of a supported server has the member `deployment`."""
    if not isinstance(response, dict):
        return
    is_approval = {"id", "title", "status"} <= response.keys()
    if not is_approval:
        items = response.get("items") or response.get("results") or []
        for part in (response.get("approval"), *items):
            require_supported_server(part)
    elif "deployment" not in response:
        problem = {"code": ErrorCodes.SERVER_TOO_OLD}
        raise _ServerTooOld(_MESSAGE, problem=problem)
