"""A reader's terminal: a Git checkout, and a Bash session that keeps its
variables from one command to the next."""

import contextlib
import os
import shlex
import signal
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from .page import ExampleError

# Only prevents a broken example from waiting forever.
_TIME_LIMIT_SECONDS = 180

# Each command has its own process, so that it can call exit or exec.
_SCRIPT = """\
_initial=" $(compgen -v | tr '\\n' ' ') "
[ ! -f {state} ] || source {state}
_token=${{APPROVALS_TOKEN-}}
_save() {{
  {restore_token}
  export -p
  declare -f
  printf 'cd %q\\n' "$PWD"
  for _name in $(compgen -v); do
    case $_name in
      _* | BASH* | FUNCNAME | PIPESTATUS) ;;
      *) [[ $_initial == *" $_name "* ]] || declare -p "$_name" ;;
    esac
  done
}}
trap '_save >{state}' EXIT
{set_token}
set -eo pipefail
{code}
"""


class Terminal:
    def __init__(
        self, folder: Path, release: Path, variables: dict[str, str]
    ) -> None:
        self.checkout = folder / "shop"
        self._folder = folder
        self._processes: list[subprocess.Popen[bytes]] = []
        self.checkout.mkdir(parents=True)
        # Other variables are left out, because a CI platform's variables
        # change what the clients send.
        inherited = {
            name: os.environ[name]
            for name in ("PATH", "DOTNET_ROOT", "LD_LIBRARY_PATH")
            if name in os.environ
        }
        self._environment = (
            inherited
            | {
                "HOME": str(folder),
                "TMPDIR": str(folder),
                "LANG": "C.UTF-8",
                "TZ": "UTC",
            }
            | variables
        )
        self._environment["CHECKPOINT_DISABLE"] = (
            "1"  # Otherwise, Terraform asks its vendor for the latest version.
        )
        (folder / ".gitconfig").write_text(
            "[user]\nname = Bob\nemail ="
            " bob@example.com\n[init]\ndefaultBranch = main\n"
        )
        for file in release.iterdir():
            (self.checkout / file.name).symlink_to(file)

    def create_repository(self) -> None:
        self.save("deploy.sh", '#!/bin/sh\necho "Deploying"\n')
        for arguments in (
            "init",
            "remote add origin https://github.com/example/shop.git",
            "add deploy.sh",
            "commit -m 'Add a deploy script'",
        ):
            subprocess.run(
                ["git", *shlex.split(arguments)],
                cwd=self.checkout,
                env=self._environment,
                check=True,
                capture_output=True,
            )

    def save(self, name: str, content: str) -> None:
        file = self.checkout / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(content, encoding="utf-8")
        if content.startswith("#!"):
            file.chmod(0o755)

    def start(
        self, code: str, token: str | None = None, typed: str = ""
    ) -> None:
        """Starts a command. A token replaces APPROVALS_TOKEN for this command
        only."""
        script = self._folder / "command.sh"
        script.write_text(
            _SCRIPT.format(
                state=shlex.quote(str(self._folder / "state.sh")),
                set_token=f"export APPROVALS_TOKEN={token}" if token else "",
                restore_token="APPROVALS_TOKEN=$_token" if token else "",
                code=code,
            ),
            encoding="utf-8",
        )
        (self._folder / "input").write_text(typed)
        with (self._folder / "input").open("rb") as keyboard, (
            self._folder / "output"
        ).open("wb") as screen:
            self._processes.append(
                subprocess.Popen(
                    ["bash", script],
                    cwd=self.checkout,
                    env=self._environment,
                    stdin=keyboard,
                    stdout=screen,
                    stderr=screen,
                    start_new_session=True,
                )
            )

    @property
    def output(self) -> str:
        file = self._folder / "output"
        return (
            file.read_text(encoding="utf-8", errors="replace")
            if file.exists()
            else ""
        )

    @property
    def exit_code(self) -> int | None:
        return self._processes[-1].poll()

    def wait_until(self, condition: Callable[[], bool], goal: str) -> None:
        """Fails if the command has ended and the condition is still false."""
        deadline = time.monotonic() + _TIME_LIMIT_SECONDS
        while True:
            has_ended = self.exit_code is not None
            if condition():
                return
            if has_ended or time.monotonic() > deadline:
                raise ExampleError(
                    f"Expected {goal}. The command printed:\n{self.output}"
                )
            time.sleep(0.05)

    def close(self) -> None:
        for process in self._processes:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
