"""Finds the routes, pages and commands that wide.py does not call."""
import pathlib
import re
from collections.abc import Callable, Iterable, Iterator
from typing import Any

ALL_ROUTES = (pathlib.Path(__file__).resolve().parents[1]
              / "tests/Approvals.Host.Tests/Golden/authorization.txt")


def route_of(words: str) -> str:
    """Removes the query and the names of parameters."""
    return re.sub(r"\{.*?\}", "{}", words.partition("?")[0])


def routes_in(document: Any) -> set[str]:
    """Reads an OpenAPI document."""
    return {
        route_of(f"{method.upper()} {path}")
        for path, methods in document["paths"].items() for method in methods}


def pages() -> set[str]:
    """OpenAPI omits pages, but the authorization tests list every route."""
    found = re.findall(r"^\s*(GET) +(/\S*)", ALL_ROUTES.read_text(), re.M)
    return {route_of(" ".join(words)) for words in found}


def commands_in(
        help_of: Callable[[list[str]], str],
        parent: tuple[str, ...] = ()) -> Iterator[str]:
    """Omits the commands that only group others."""
    text = help_of([*parent, "--help"])
    names = subcommands_in(text)
    if not names or "(REQUIRED)" in text:
        yield " ".join(("approvals", *parent))
    for name in names:
        yield from commands_in(help_of, (*parent, name))


def subcommands_in(text: str) -> list[str]:
    names = []
    for section in text.split("\n\n"):
        title, *rows = section.strip().splitlines() or [""]
        cells = [re.split(r"\s{2,}", row.strip()) for row in rows]
        if title == "More commands:":
            names += [name for row in cells for name in row[1].split(", ")]
        elif title.lower().endswith("commands:"):
            names += [row[0].split()[0] for row in cells]
    return names


def matches(words: str, known: str) -> bool:
    return f"{route_of(words)} ".startswith(f"{known} ")


def uncalled(known: Iterable[str], called: list[str]) -> list[str]:
    return sorted(
        name for name in known
        if not any(matches(words, name) for words in called))
