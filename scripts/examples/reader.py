"""Follows a page as a reader does: saves its files, runs its commands, and
votes where it says that a person votes."""

import re
from functools import partial

from .manual import Manual
from .output import json_matches, text_matches
from .page import Example, ExampleError
from .server import Server
from .terminal import Terminal


def follow(
    page: str, example: Example, terminal: Terminal, server: Server
) -> None:
    if example.is_checked_elsewhere:
        _check_reference(page, example)
    elif name := example.clauses.get("save"):
        if f"`{name}`" not in example.text_before:
            raise ExampleError(
                "The text before the block does not tell the reader to save"
                f" it as `{name}`."
            )
        terminal.save(name, _for_server(example.code, server))
    elif example.language not in ("bash", "sh"):
        raise ExampleError(
            "This block is not a shell command, and has no 'example' comment."
        )
    elif "starts" not in example.clauses:
        _run(example, terminal, server)


def _run(example: Example, terminal: Terminal, server: Server) -> None:
    if "olivia saves" in example.clauses:
        server.save_policy()
    for action in example.actions:
        if action.is_first and not server.try_action(action):
            raise ExampleError(
                f"There is no request that {action.person} can {action.verb}."
            )

    token = (
        server.token_of(example.clauses["as"])
        if "as" in example.clauses
        else None
    )
    typed = (
        server.token_of(example.clauses["paste"]) + "\n"
        if "paste" in example.clauses
        else ""
    )
    terminal.start(_for_server(example.code, server), token, typed)
    for action in example.actions:
        if not action.is_first:
            # A person needs the link, so the command has printed it before
            # anyone votes.
            if (
                example.output is not None
                and "/approvals/" in example.output.code
                and example.output.language == "text"
            ):
                terminal.wait_until(
                    lambda: "/approvals/" in terminal.output,
                    "a link to the request",
                )
            terminal.wait_until(
                partial(server.try_action, action),
                f"a request that {action.person} can {action.verb}",
            )
    terminal.wait_until(
        lambda: terminal.exit_code is not None, "the command to end"
    )

    if terminal.exit_code != int(example.clauses.get("exit", "0")):
        raise ExampleError(
            f"The command exited with {terminal.exit_code}, and"
            f" printed:\n{terminal.output}"
        )
    if shown := example.output:
        matches = json_matches if shown.language == "json" else text_matches
        if not matches(shown.code, terminal.output):
            raise ExampleError(
                f"The page shows:\n{shown.code}The command"
                f" printed:\n{terminal.output}"
            )


def _check_reference(page: str, example: Example) -> None:
    """The other tests run the working tree's files, even if the page is from
    an earlier commit."""
    if file := example.clauses.get("excerpt of"):
        _require_block(file, example)
    if test := example.clauses.get("tested by"):
        _require_block(page, example)
        # The test can have moved since that commit. Today's page has its path.
        name = re.escape(test.rpartition("/")[2])
        path = re.search(rf"tested by (\S*/{name})", Manual().read(page))
        if path is None or page not in Manual().read(path[1]):
            raise ExampleError(f"{test} does not read this page.")


def _require_block(file: str, example: Example) -> None:
    text = without_spaces(Manual().read(file))
    if without_spaces(example.code) not in text:
        raise ExampleError(f"{file} does not contain this block.")


def _for_server(code: str, server: Server) -> str:
    return code.replace("https://approvals.example.com", server.url).replace(
        "http://localhost:8080", server.url
    )


def without_spaces(text: str) -> str:
    return re.sub(r"\s+", " ", text).strip()
