"""Runs the examples of the manual as printed, against one server from the
release files, and compares the output that they show."""

import argparse
import contextlib
import os
import sys
import tempfile
from collections import Counter
from pathlib import Path

from .page import (
    ROOT,
    TUTORIAL,
    Example,
    ExampleError,
    read_examples,
    tested_pages,
)
from .reader import follow
from .server import Server
from .terminal import Terminal


def main() -> int:
    parser = argparse.ArgumentParser(
        prog="python3 -m scripts.examples", description=__doc__
    )
    parser.add_argument(
        "pages",
        nargs="*",
        type=Path,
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
        type=Path,
        help="a page to leave out, because it needs a third-party program",
    )
    parser.add_argument(
        "--show", action="store_true", help="print the output of every command"
    )
    arguments = parser.parse_args()
    release = arguments.release.resolve()
    pages = [page.resolve() for page in arguments.pages] or tested_pages()
    if arguments.without:
        pages.remove(arguments.without.resolve())

    server = Server()
    totals: Counter[str] = Counter()
    with tempfile.TemporaryDirectory(prefix="approvals-examples-") as name:
        folder = Path(name)
        with contextlib.closing(
            Terminal(folder / "server", release, server.settings)
        ) as terminal:
            _start_demo(terminal, server)
            variables = _install_clients(folder / "bin", release, server)
            for number, page in enumerate(pages):
                with contextlib.closing(
                    Terminal(
                        folder / str(number),
                        release,
                        {} if page == TUTORIAL else variables,
                    )
                ) as reader:
                    _follow_page(page, reader, server, totals, arguments.show)
    print(", ".join(f"{count} {kind}" for kind, count in totals.items()))
    return 1 if totals["pages failed"] else 0


def _start_demo(terminal: Terminal, server: Server) -> None:
    terminal.start(
        next(
            example.code
            for example in read_examples(TUTORIAL)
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
    page: Path,
    terminal: Terminal,
    server: Server,
    totals: Counter[str],
    shows_output: bool,
) -> None:
    place = page.relative_to(ROOT).as_posix()
    try:
        examples = read_examples(page)
        if page != TUTORIAL:
            server.reset()
            terminal.create_repository()
        for example in examples:
            place = f"{page.relative_to(ROOT)}:{example.line}"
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
