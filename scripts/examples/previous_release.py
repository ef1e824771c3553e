"""What the check of the previous release's documentation needs to know about
that release. Line numbers are those of a block's opening fence in COMMIT."""

from typing import NamedTuple

VERSION = "0.8.0"
COMMIT = "374ee552f307d79482dc9604eb633d8ec6b8bc17"

# The Deploy template of that release. An upgrade leaves saved policies alone.
POLICY_DOCUMENT = {
    "description": "Deploy to production.",
    "environment": "production",
    "requesters": ["service:ci"],
    "approvers": ["group:security"],
    "requireInitiator": True,
    "timeoutMs": 7200000,
    "timeoutAction": "reject",
    "remindBeforeMs": [3600000],
    "validForMs": 3600000,
}


class Exemption(NamedTuple):
    """An example that a later release has broken on purpose."""

    page: str
    line: int
    # Words of the changelog's upgrade step that tells users what to change.
    upgrade_step: str


class Command(NamedTuple):
    """A block to run on a page that has no 'example' comments."""

    line: int
    instructions: str = ""
    # False if the page shows the output of a server with other data.
    compares_output: bool = False


EXEMPTIONS = [
    Exemption(
        "docs/operate/upgrade.md", 197,
        "`db migrate --to` returns only to 0.8.0",
    ),
    Exemption("docs/operate/cluster.md", 233, "give every node a key file"),
    Exemption("docs/start/install.md", 182, "give every node a key file"),
]

# Output whose wording has changed, with a pattern for the current wording.
REWORDED_OUTPUT: dict[str, str] = {}

# Each of these pages begins with an approved request, whose ID replaces this.
SAMPLE_ID = "01a2e19c-67f1-702e-8cd4-eb895d53cf63"

_OPERATOR = "as olivia"

COMMANDS = {
    "samples/shell/README.md": [
        Command(5, "ann approves"),
        Command(17, "ann approves"),
    ],
    "docs/start/install.md": [Command(233), Command(267)],
    "docs/integrate/redeem.md": [Command(161)],
    "docs/govern/audit.md": [
        Command(5, _OPERATOR),
        Command(69),
        Command(79),
        Command(97),
    ],
    "docs/govern/privacy.md": [
        Command(10, _OPERATOR),
        Command(25, f"{_OPERATOR}; exit 2"),
    ],
    "docs/operate/api-keys.md": [
        Command(10, _OPERATOR),
        Command(88, _OPERATOR),
        Command(105, _OPERATOR, compares_output=True),
    ],
    "docs/operate/backup.md": [Command(19), Command(110)],
    "docs/operate/delivery.md": [Command(70, _OPERATOR)],
    "docs/operate/monitoring.md": [
        Command(9),
        Command(52, compares_output=True),
        Command(64, _OPERATOR),
    ],
    "docs/operate/upgrade.md": [Command(90, _OPERATOR)],
    "docs/reference/api.md": [
        Command(17),
        Command(39),
        Command(52, compares_output=True),
        Command(66, compares_output=True),
    ],
    "docs/reference/command-line.md": [Command(233, "ann approves")],
    "docs/troubleshoot/nobody-notified.md": [Command(9, _OPERATOR)],
    # This page is last, because it signs out the approver.
    "docs/operate/sign-in.md": [Command(156, _OPERATOR)],
}
