"""Reads the examples of a page of the manual. docs/contribute/manual.md
describes the comments that control them."""

import re
from dataclasses import dataclass, field

from .manual import Manual

TUTORIAL = "docs/start/tutorial.md"
TESTED_SECTIONS = ("Gate something", "Decide who approves")

_FENCE = re.compile(
    r"^(?: *<!-- example: (?P<comment>[^\n]*?) -->\n+"
    r"(?: *<!-- generated[^\n]*\n+)?)?"
    r"(?P<indent> *)(?P<fence>```+)(?P<language>\w*)\n"
    r"(?P<code>.*?)^(?P=indent)(?P=fence)$",
    re.MULTILINE | re.DOTALL,
)
_ACTION = re.compile(
    r"(?P<first>first )?(?P<person>[a-z]+) "
    r"(?P<verb>approve|reject|delegate|override|revoke|cancel)s"
    r"(?: (?P<body>\{.*\}))?"
)
_CLAUSE = re.compile(
    r"(?P<name>as|exit|save|paste|needs|tested by|excerpt of|starts"
    r"|olivia saves) (?P<value>.+)"
)


class ExampleError(Exception):
    """An example that does not work as the page says."""


@dataclass(frozen=True)
class Action:
    """A step that a person takes in the browser."""

    person: str
    verb: str
    body: str
    is_first: bool


@dataclass
class Example:
    """A code block, and the output that the page shows for it."""

    line: int
    language: str
    code: str
    text_before: str
    clauses: dict[str, str] = field(default_factory=dict)
    actions: list[Action] = field(default_factory=list)
    output: "Example | None" = None

    @property
    def is_output(self) -> bool:
        return (
            self.language in ("text", "json")
            and not self.clauses
            and not self.actions
        )

    @property
    def is_checked_elsewhere(self) -> bool:
        return any(
            name in self.clauses
            for name in ("needs", "tested by", "excerpt of")
        )


def tested_pages(manual: Manual) -> list[str]:
    """The tutorial, and the pages that the table of contents in README.md
    lists in the tested sections."""
    pages = [TUTORIAL]
    readme = manual.read("README.md")
    for section in TESTED_SECTIONS:
        row = re.search(rf"^\| {section} \|.*", readme, re.MULTILINE)
        if row is None:
            raise ExampleError(f"README.md has no section '{section}'.")
        pages += re.findall(r"\]\(([^)#]+\.md)\)", row[0])
    return pages


def read_blocks(text: str) -> list[Example]:
    """Every code block, including those that show output."""
    blocks: list[Example] = []
    previous_end = 0
    for match in _FENCE.finditer(text):
        code = re.sub(rf"(?m)^{match['indent']}", "", match["code"])
        example = Example(
            text.count("\n", 0, match.start("fence")) + 1,
            match["language"],
            code,
            text[previous_end:match.start()],
        )
        previous_end = match.end()
        if match["comment"]:
            read_comment(match["comment"], example)
        blocks.append(example)
    return blocks


def read_examples(text: str) -> list[Example]:
    examples: list[Example] = []
    for example in read_blocks(text):
        if not example.is_output:
            examples.append(example)
        elif (
            examples
            and examples[-1].output is None
            and "save" not in examples[-1].clauses
        ):
            examples[-1].output = example
        else:
            raise ExampleError(
                f"Line {example.line}: This block is not the output of a"
                " command, and has no 'example' comment."
            )

    comments = len(re.findall(r"(?m)^ *<!-- example:", text))
    if comments != sum(
        1 for example in examples if example.clauses or example.actions
    ):
        raise ExampleError(
            "An 'example' comment is not directly above a code block."
        )
    return examples


def read_comment(comment: str, example: Example) -> None:
    for part in comment.split("; "):
        if action := _ACTION.fullmatch(part):
            example.actions.append(
                Action(
                    action["person"],
                    action["verb"],
                    action["body"] or "{}",
                    bool(action["first"]),
                )
            )
        elif clause := _CLAUSE.fullmatch(part):
            example.clauses[clause["name"]] = clause["value"]
        else:
            raise ExampleError(
                f"Line {example.line}: '{part}' is not a known instruction."
            )
