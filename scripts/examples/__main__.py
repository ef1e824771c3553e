"""Runs the examples of the manual as printed, against one server from the
release files, and compares the output that they show."""

import argparse
import contextlib
import os
import sys
import tempfile
from collections import Counter
from pathlib import Path

from . import previous_manual, previous_release
from .manual import ROOT, Manual
from .page import TUTORIAL, Example, ExampleError, read_examples, tested_pages
from .reader import follow
from .server import POLICY_DOCUMENT, Server
from .terminal import Terminal


def _parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(
        prog="python3 -m scripts.examples", description=__doc__
    )
    parser.add_argument(
        "pages",
        nargs="*",
        type=_page_at,
        help="the pages to follow; by default, all tested pages",
    )
    parser.add_argument(
        "--release",
        type=Path,
        default=os.environ.get("APPROVALS_RELEASE", "dist"),
        help="the output folder of ./package",
    )
    parser.add_argument(
        "--without",
        type=_page_at,
        help="a page to leave out, because it needs a third-party program",
    )
    parser.add_argument(
        "--previous",
        action="store_true",
        help="take the pages from the commit of the previous release",
    )
    parser.add_argument(
        "--show", action="store_true", help="print the output of every command"
    )
    return parser.parse_args()


def _page_at(path: str) -> str:
    return Path(path).resolve().relative_to(ROOT).as_posix()


def main() -> int:
    arguments = _parse_arguments()
    release = arguments.release.resolve()
    manual = previous_manual.MANUAL if arguments.previous else Manual()
    totals: Counter[str] = Counter()
    pages = arguments.pages or tested_pages(manual)
    if arguments.previous and not arguments.pages:
        pages.extend(previous_release.COMMANDS)
        _check_previous_manual(totals)
    if arguments.without:
        pages.remove(arguments.without)

    server = Server(
        previous_release.POLICY_DOCUMENT
        if arguments.previous
        else POLICY_DOCUMENT
    )
    with tempfile.TemporaryDirectory(prefix="approvals-examples-") as name:
        folder = Path(name)
        with contextlib.closing(
            Terminal(folder / "server", release, server.settings)
        ) as terminal:
            _start_demo(manual, terminal, server)
            variables = _install_clients(folder / "bin", release, server)
            for number, page in enumerate(pages):
                own = {} if page == TUTORIAL else variables
                if _has_commands(manual, page):
                    own = own | _assumed_variables(folder, server, number)
                with contextlib.closing(
                    Terminal(folder / str(number), release, own)
                ) as reader:
                    _follow_page(
                        manual, page, reader, server, totals, arguments.show
                    )
    print(", ".join(f"{count} {kind}" for kind, count in totals.items()))
    return 1 if totals["pages failed"] else 0


def _check_previous_manual(totals: Counter[str]) -> None:
    exemptions = previous_release.EXEMPTIONS
    try:
        changelog = Manual().read("CHANGELOG.md")
        previous_manual.check_exemptions(exemptions, changelog)
        totals["settings known"] = previous_manual.check_settings()
        previous_manual.check_still_documented()
    except ExampleError as error:
        sys.exit(f"FAILED {error}")
    totals["examples exempt"] = len(exemptions)
    for page, lines in previous_manual.lines_not_run().items():
        print(f"{page}: not run: {', '.join(map(str, lines))}")
        totals["examples not run"] += len(lines)


def _has_commands(manual: Manual, page: str) -> bool:
    return manual.commit is not None and page in previous_release.COMMANDS


def _assumed_variables(
    folder: Path, server: Server, job: int
) -> dict[str, str]:
    """Pages outside the tested sections assume a CI job, the server's machine
    or the variables that their text describes."""
    programs = (folder / "bin", next(folder.glob("server/*/approvals-server")))
    database = next(folder.glob("server/approvals-demo-*/approvals.db"))
    return {
        "PATH": os.pathsep.join([*map(str, programs), os.environ["PATH"]]),
        "Database__ConnectionString": str(database),
        "GITLAB_CI": "true",
        "GITLAB_USER_EMAIL": "bob@example.com",
        "CI_JOB_ID": str(job),
        "URL": server.url,
        "CI": f"Authorization: Bearer {server.token_of('deployer')}",
        "ANN": f"Authorization: Bearer {server.token_of('ann')}",
        "BOOTSTRAP": server.token_of("olivia"),
    }


def _start_demo(manual: Manual, terminal: Terminal, server: Server) -> None:
    terminal.start(
        next(
            example.code
            for example in read_examples(manual.read(TUTORIAL))
            if "starts" in example.clauses
        )
    )
    terminal.wait_until(
        lambda: "The demo is ready" in terminal.output, "the demo to start"
    )
    server.remember_demo_data()


def _install_clients(
    folder: Path, release: Path, server: Server
) -> dict[str, str]:
    """Returns the variables of a reader who has finished the tutorial."""
    folder.mkdir()
    (folder / "approvals").write_bytes(
        next(release.glob("approvals-[0-9]*-linux-x64")).read_bytes()
    )
    (folder / "approvals").chmod(0o755)
    return {
        "APPROVALS_URL": server.url,
        "APPROVALS_TOKEN": server.token_of("ci"),
        "PATH": f"{folder}{os.pathsep}{os.environ['PATH']}",
    }


def _follow_page(
    manual: Manual,
    page: str,
    terminal: Terminal,
    server: Server,
    totals: Counter[str],
    shows_output: bool,
) -> None:
    place = page
    try:
        if manual.commit is None:
            examples = read_examples(manual.read(page))
        else:
            examples = previous_manual.examples_of(page)
        if page != TUTORIAL:
            server.reset()
            terminal.create_repository()
        if _has_commands(manual, page):
            follow(page, previous_manual.setup(), terminal, server)
        for example in examples:
            place = f"{page}:{example.line}"
            follow(page, example, terminal, server)
            totals[_kind_of(example)] += 1
            if "needs" in example.clauses:
                print(f"{place}: needs {example.clauses['needs']}")
            elif shows_output and _kind_of(example).startswith("commands"):
                print(f"{place}:\n{terminal.output}")
        totals["pages passed"] += 1
    except ExampleError as error:
        print(f"FAILED {place}: {error}", flush=True)
        totals["pages failed"] += 1


def _kind_of(example: Example) -> str:
    if "needs" in example.clauses:
        return "examples that need a vendor's service"
    if example.is_checked_elsewhere:
        return "examples that other tests run"
    if "save" in example.clauses:
        return "files saved"
    return (
        "commands run"
        if example.output is None
        else "commands run with their output compared"
    )


sys.exit(main())
