"""What the check of the previous release's documentation needs to know about
that release. Line numbers are those of a block's opening fence in COMMIT."""

from typing import NamedTuple

VERSION = "0.7.0"
COMMIT = "6ed655a2613f22aa72eb11caa030924908833f53"

# The Deploy template of that release. An upgrade leaves saved policies alone.
POLICY_DOCUMENT = {
    "description": "Deploy to production.",
    "requesters": ["service:ci"],
    "approvers": ["group:security"],
    "requireInitiator": True,
    "timeoutMs": 14400000,
    "timeoutAction": "reject",
    "remindBeforeMs": [3600000],
    "validForMs": 3600000,
    "shareConcurrency": True,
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


_FULL_CLONE = "clone the full history"
_ENVIRONMENT = "give its policy an `environment`"

EXEMPTIONS = [
    Exemption("README.md", 12, "If you run the server from a checkout"),
    Exemption(
        "docs/operate/upgrade.md", 200,
        "`db migrate --to` returns only to 0.7.0",
    ),
    Exemption(
        "samples/typescript/README.md", 17,
        "`approved.sh`, `approvals.py` and `approvals.ts` are removed",
    ),
    Exemption("docs/integrate/authenticate-ci.md", 37, _FULL_CLONE),
    Exemption("docs/integrate/authenticate-ci.md", 93, _FULL_CLONE),
    Exemption("samples/github-actions/README.md", 14, _FULL_CLONE),
    Exemption("samples/github-actions/README.md", 69, _ENVIRONMENT),
    Exemption("docs/integrate/ci.md", 154, _ENVIRONMENT),
    Exemption("docs/reference/command-line.md", 5, _ENVIRONMENT),
]

# Output whose wording has changed, with a pattern for the current wording.
REWORDED_OUTPUT = {
    "group. …\nDeployed": "group. …\nThe approval expires at …\nDeployed",
    "Waiting for https://": "Waiting for …: https://",
    "approval 01a2e196-1bdc-7106-95f0-615378a648f6 is waiting for "
    "group:security: ": "Waiting for group:security until …: ",
    "The request was approved by ann@example.com.\nRunning the command.\n"
    "Deploying build": "This concurrency group has no earlier run.\n"
    "The request was approved by ann@example.com.\nRunning the command.\n"
    "Deploying build",
    "bob@example.com.\napproval: succeeded":
    "bob@example.com.\napproval: running: …\napproval: succeeded",
    "see ./deploy.sh.\nThe request": "see ./deploy.sh.\n…\nThe request",
    # The example's commit is empty, so going back from it changes no file.
    "Warning: This request goes back from commit aba5a5e, which was committed"
    " on … and ran last. It leaves out 1 commit of that run.":
    "The commit has the same files as aba5a5e, which went live on …. "
    "The checkout has … uncommitted files.",
    "API keys that this person created keep working.": "Of their API keys, …",
    "permanently erases the content of 1 requests.":
        "permanently erases the content of 1 request.",
    "Checkout outage\nTo lift":
        "Checkout outage\nWarning: The freeze lasts …\nTo lift",
    "waits for this freeze.": "waits only for this freeze.",
}

# Each of these pages begins with an approved request, whose ID replaces this.
SAMPLE_ID = "01a2e19c-67f1-702e-8cd4-eb895d53cf63"

# Readers of that release copied these files into their own repositories.
COPIED_FILES = ["samples/shell/approved.sh", "samples/python/approvals.py"]

_OPERATOR = "as olivia"

COMMANDS = {
    "README.md": [Command(30, "ann approves")],
    "samples/shell/README.md": [
        Command(5, "ann approves"),
        Command(17, "ann approves"),
        Command(37, "ann approves"),
    ],
    "samples/python/README.md": [Command(15, "as bob; ann approves")],
    "docs/start/install.md": [Command(233), Command(265)],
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
    "docs/operate/backup.md": [Command(19), Command(103)],
    "docs/operate/delivery.md": [Command(70, _OPERATOR)],
    "docs/operate/monitoring.md": [
        Command(9),
        Command(51, compares_output=True),
        Command(63, _OPERATOR),
    ],
    "docs/operate/upgrade.md": [Command(94, _OPERATOR)],
    "docs/reference/api.md": [
        Command(17),
        Command(39),
        Command(52, compares_output=True),
        Command(66, compares_output=True),
    ],
    "docs/reference/command-line.md": [Command(154, "ann approves")],
    "docs/reference/shell-script.md": [Command(6, "ann approves")],
    "docs/troubleshoot/nobody-notified.md": [Command(9, _OPERATOR)],
    # This page is last, because it signs out the approver.
    "docs/operate/sign-in.md": [Command(143, _OPERATOR)],
}
