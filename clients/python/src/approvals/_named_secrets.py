"""Finds the values that an option, a key or a URL names as a credential."""

import re
from typing import Iterator, Match, NamedTuple

_SHORTEST_PASSWORD = 6

# These characters separate no commands, end no string, and expand nothing.
_INERT = "[A-Za-z0-9+/=._@%^~!#:-]"

_CREDENTIAL = re.compile(
    r"(pass(word|phrase|wd)?|pwd|secret|token|credentials?|authorization"
    r"|(api|private|access|secret|signing|encryption|deploy|ssh|license"
    r"|master|account)[_-]?key|[_.]ps?w)\Z",
    re.IGNORECASE,
)
_LOOKALIKE = re.compile(
    r"\A-*(no|ask|with|use|skip)-|(by|com|ask)pass\Z"
    r"|(\A-*(delete|remove)|existing)[_-]?secret\Z"
    r"|\A-(?-i:p)(?!ass|wd|rivate)[a-z0-9]*\Z",
    re.IGNORECASE,
)
# A key such as TOKEN_PROD holds a secret if its value looks generated.
_HINT = re.compile(
    r"(\A|_)(pass(word)?|secret|token|key|pat|webhook)(\Z|_(?!(.*_)?id\Z))",
    re.IGNORECASE,
)
# The longer words can also end a compound, as in PGPASSWORD.
_ANY_WORD = re.compile(
    "((?<![a-z])(pass|pwd?|psw|key|cred|auth|pat|hook|dsn|sig|signature|jwt)"
    "|passw(or)?d|passphrase|secret|token|credential|authorization|apikey"
    "|webhook|oauth)s?(?![a-z])",
    re.IGNORECASE,
)
_WORD_BREAK = re.compile("[.-]|(?<=[a-z])(?=[A-Z])")

# A name, and what separates it from its value.
_LABEL = re.compile(
    "(?<![A-Za-z0-9_.${-])(?P<parameter>(?<=[?&]))?"
    "(?:(?P<option>-[A-Za-z0-9_.-]{1,100}) {1,3}"
    "|(?P<name>[A-Za-z0-9_.-]{1,100})"
    """(?:=|["']: {0,3}|(?P<colon>:) {1,3}| = (?=["'])"""
    """|(?i:(?<=password)|(?<=passphrase)) {1,3}(?=["'])))"""
)
_SCHEME = "(?i:bearer|basic|token) "
# It is not consumed, because it can be a script that has further secrets.
_QUOTED = re.compile(
    f"""(?P<literal>["'])(?:{_SCHEME})?(?!{_SCHEME})"""
    r"""(?=(?P<value>(?![\s"'`$\\{<(\[;&|),])"""
    r"(?:\1(?:\\\1)?\1|(?!\1)[^\n]){1,300})\1)"
)
_NEXT_KEY = r"[\w.\[\]-]{1,80}[=:]"
_VALUE_START = (
    f"""(?P<literal>["']?(?:{_SCHEME})?)(?!{_SCHEME})"""
    r"(?![$\\{*,;&|<>()\[\]}]|\.[*+])"
)
# A value ends where a shell would end it, or at the next key of a list.
_CHARACTER = (
    r"""[^\s;&|<>()\[\]}'"`\\,]|\\(?![nrt"'\s]|\Z)"""
    rf"""|,(?![\s"']|{_NEXT_KEY}|\Z)"""
)
# Inside quotes or a header, these characters do not end a value.
_OPERATOR = r"[;&|<>()\[\]}]"
_OPERATORS = rf"""{_OPERATOR}+(?!{_OPERATOR}|[\s"'\\]|{_NEXT_KEY}|\Z)"""
_UNQUOTED = re.compile(f"{_VALUE_START}(?P<value>(?:{_CHARACTER})+)")
_ENCLOSED = re.compile(
    f"{_VALUE_START}(?P<value>(?:{_CHARACTER}|{_OPERATORS})+)"
)
# In a settings file, operators do not end a value. A line that ends in a
# bracket or a separator is code.
_LINE_START = re.compile(r"^[ \t]{0,90}(export |- )?\Z", re.MULTILINE)
_LONGEST_LINE_START = 100
_SETTING = re.compile(
    rf"(?P<literal>)(?=\w\S{{0,300}}{_OPERATOR})"
    rf"""(?P<value>(?:(?![,;&]{_NEXT_KEY})[^\s"'`\\])+)"""
    r"(?<![,;>()\[\]{}])(?=[ \t]+#|[ \t]*(?:[\r\n]|\Z))"
)
# A value that is long enough to be generated, and is not an assignment.
_LONG_VALUE = re.compile(
    """(?P<literal>["']?)(?P<value>[A-Za-z0-9+/._@%^~!#-]{20,}={0,2})"""
    rf"(?!{_INERT}|[(\[])"
)

_TEMPLATE = re.compile(r"\$[({]|=\$|\{\w+\}|\{\{|`[^`]*`")
_FILE_OR_URL = re.compile(r":|\.[a-z0-9]{1,7}\Z")
_GENERATED_RUN = re.compile("(?=[A-Za-z]{0,19}[0-9])[A-Za-z0-9]{20}")
_ABSOLUTE_PATH = re.compile(r"/|\\\\|[A-Za-z]:")
_SYMBOL = re.compile("[A-Z]{1,5}")

# Approvers must see a path, an option, a variable and a constant.
_REFERENCE = re.compile(
    r"|(~|\.\.?)/\S*|/[a-z0-9_.-]+(/\S*)?|--?[a-z][a-z-]*(=\S*)?|[=.+*]+"
    r"|\$\{?[A-Z_][A-Z0-9_]*\}?|(?i:true|false|null|none|enabled|disabled)"
)

# A word such as "postgres" also occurs where it is no secret.
_PLAIN_WORD = re.compile("[a-z]{1,12}|[A-Z]{1,12}")


class Span(NamedTuple):
    """The place of a secret in a text."""

    start: int
    end: int
    name: str
    # Nothing runs this part, so a marker can replace any character.
    is_data: bool = False


def named_secrets_in(text: str) -> Iterator[Span]:
    done = 0
    for label in _LABEL.finditer(text):
        name = label["option"] or label["name"]
        if label.start() < done:
            continue
        is_parameter = label["parameter"] is not None and has_word(name)
        at = label.end()
        setting = _SETTING.match(text, at) if _starts_line(label) else None
        if is_parameter or _names_credential(name):
            unquoted = _ENCLOSED if _is_enclosed(label) else _UNQUOTED
            found = (
                setting or _QUOTED.match(text, at) or unquoted.match(text, at)
            )
        else:
            found = _LONG_VALUE.match(text, at)
        if not found:
            continue
        done = found.end()
        value, end = found["value"], found.end("value")
        if text.startswith(("(", "["), end) or is_template(value):
            continue
        may_be_prose = label["colon"] and not found["literal"] and not setting
        if may_be_prose and not is_inert(value) and not _is_mixed(value):
            continue
        is_query_secret = is_parameter and is_secret_variable(name, value)
        if is_query_secret or is_secret(name, value):
            yield Span(found.start("value"), end, name)


def is_inert(text: str) -> bool:
    return bool(re.fullmatch(_INERT + "+", text))


def is_template(value: str) -> bool:
    """True if a shell or a program computes the value."""
    return bool(_TEMPLATE.search(value))


def has_word(name: str) -> bool:
    """True if any whole word of the name is a credential's."""
    words = _WORD_BREAK.sub("_", name)
    return _names_credential(name) or bool(_ANY_WORD.search(words))


def is_secret(name: str, value: str) -> bool:
    """True if an option, key or argument holds a secret."""
    if _REFERENCE.fullmatch(value):
        return False
    is_named = _names_credential(name) and not _is_homonym(name, value)
    return is_named or _is_generated_secret(name, value)


def is_secret_variable(name: str, value: str) -> bool:
    if _REFERENCE.fullmatch(value) or _PLAIN_WORD.fullmatch(value):
        return False
    return has_word(name) and not _is_homonym(name, value)


def _starts_line(label: Match[str]) -> bool:
    earliest = max(0, label.start() - _LONGEST_LINE_START)
    return bool(_LINE_START.search(label.string, earliest, label.start()))


def _is_enclosed(label: Match[str]) -> bool:
    """True for a header, and for an assignment at the start of a string."""
    if (label["name"] or "").lower() == "authorization":
        return True
    follows_quote = label.string.endswith(("'", '"'), 0, label.start())
    return follows_quote and label[0].endswith("=")


def _names_credential(name: str) -> bool:
    return bool(_CREDENTIAL.search(name)) and not _LOOKALIKE.search(name)


def _is_homonym(name: str, value: str) -> bool:
    """PWD is also a directory, and a token is also a currency such as USDC."""
    if name in ("PWD", "OLDPWD"):
        return bool(_ABSOLUTE_PATH.match(value))
    return name.lower().endswith("token") and bool(_SYMBOL.fullmatch(value))


def _is_generated_secret(name: str, value: str) -> bool:
    """A sentence, a URL or a file's name stays visible."""
    if not is_inert(value) or _FILE_OR_URL.search(value):
        return False
    words = _WORD_BREAK.sub("_", name)
    return bool(_HINT.search(words) and _GENERATED_RUN.search(value))


def _is_mixed(word: str) -> bool:
    """Letters with digits are rare in a sentence, and usual in a password."""
    has_both = re.search("[A-Za-z]", word) and re.search("[0-9]", word)
    return bool(has_both) and len(word) >= _SHORTEST_PASSWORD
