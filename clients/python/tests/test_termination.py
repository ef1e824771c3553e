"""Real signals to a program whose approved function is running."""

import signal
import subprocess
import sys
from typing import List, Optional, Tuple

from approvals import gate

from .test_order import Group
from .test_service import SECONDS, setUpModule

__all__ = ["setUpModule"]

# `pause` prints a line, and returns when the test closes standard input.
START = """
import asyncio, os, signal, sys, threading
from approvals import _signals, gate
rule = {"path": "", "op": "exists"}
approved = gate.approved(
    sys.argv[1], concurrency=sys.argv[1], auto_approve=rule
)
def say(text):
    os.write(1, text.encode() + b"\\n")
def pause(text):
    say(text)
    os.read(0, 1)
async def forever():
    say("running")
    await asyncio.Event().wait()
"""

FUNCTION = """
@approved
def deploy():
    try:
        pause("running")
    finally:
        pause("cleaning up")
deploy()
"""

COROUTINE = """
@approved
async def deploy():
    try:
        await forever()
    finally:
        await asyncio.to_thread(pause, "cleaning up")
asyncio.run(deploy())
"""

EXITING_HANDLER = "signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))"

STOPPED = ("failed", "The function was stopped by SIGTERM.")
SUCCEEDED = ("succeeded", None)

Result = Optional[Tuple[str, Optional[str]]]


class Termination(Group):
    def terminate(self, code: str, actions: int = 1) -> None:
        """Starts a program, and sends SIGTERM when its actions run."""
        self.program = subprocess.Popen(
            [sys.executable, "-c", START + code, self.title],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )
        self.addCleanup(self.program.__exit__, None, None, None)
        self.addCleanup(self.program.kill)
        for _ in range(actions):
            self.expect("running")
        self.program.terminate()

    def expect(self, line: str) -> None:
        assert self.program.stdout is not None
        self.assertEqual(self.program.stdout.readline(), line + "\n")

    def results(self) -> List[Result]:
        found = [one.result for one in gate.client.history(q=self.title)]
        return [(one.outcome, one.message) if one else None for one in found]

    def assert_runs_until_released(self, code: int, result: Result) -> None:
        newer = self.create()
        self.assert_refused(newer, "in-progress")
        self.assertEqual(self.results(), [None])
        self.program.communicate(timeout=SECONDS)
        self.assertEqual(self.program.returncode, code)
        self.assertEqual(self.results(), [result])
        gate.start(newer, timeout=0)

    def test_function_is_reported_after_its_cleanup(self) -> None:
        self.terminate(FUNCTION)
        self.expect("cleaning up")
        self.assert_runs_until_released(-signal.SIGTERM, STOPPED)

    def test_coroutine_is_reported_after_its_cleanup(self) -> None:
        self.terminate(COROUTINE)
        self.expect("cleaning up")
        self.assert_runs_until_released(-signal.SIGTERM, STOPPED)

    def test_function_is_reported_after_the_processes_that_it_started(
        self,
    ) -> None:
        self.terminate("""
import subprocess
@approved
def deploy():
    try:
        subprocess.run(["sh", "-c", "sh -c 'echo running; read line'; :"])
    finally:
        say("stopped")
deploy()
""")
        self.expect("stopped")
        self.assert_runs_until_released(-signal.SIGTERM, STOPPED)

    def test_repeated_signal_does_not_interrupt_the_cleanup(self) -> None:
        self.terminate(FUNCTION)
        self.expect("cleaning up")
        self.program.terminate()
        self.assert_runs_until_released(-signal.SIGTERM, STOPPED)

    def test_coroutine_is_reported_after_its_thread(self) -> None:
        self.terminate("""
@approved
async def deploy():
    try:
        await asyncio.to_thread(pause, "running")
    finally:
        say("cancelled")
asyncio.run(deploy())
""")
        self.expect("cancelled")
        self.assert_runs_until_released(-signal.SIGTERM, STOPPED)

    def test_every_concurrent_coroutine_is_reported(self) -> None:
        code = """
deploy = gate.approved(sys.argv[1], auto_approve=rule)(forever)
async def main():
    await asyncio.gather(deploy(), deploy(), deploy())
asyncio.run(main())
"""
        self.terminate(code, actions=3)
        self.assertEqual(self.program.wait(SECONDS), -signal.SIGTERM)
        self.assertEqual(self.results(), [STOPPED] * 3)

    def test_nested_functions_are_reported(self) -> None:
        self.terminate("approved(lambda: asyncio.run(approved(forever)()))()")
        self.assertEqual(self.program.wait(SECONDS), -signal.SIGTERM)
        self.assertEqual(self.results(), [STOPPED] * 2)

    def test_function_that_does_not_stop_is_not_reported(self) -> None:
        self.terminate("_signals._LONGEST_STOP = 0.01" + FUNCTION)
        self.assertEqual(self.program.wait(SECONDS), -signal.SIGTERM)
        self.assertEqual(self.results(), [None])

    def test_handler_that_exits_keeps_its_exit_code(self) -> None:
        self.terminate(EXITING_HANDLER + FUNCTION)
        self.expect("cleaning up")
        self.assert_runs_until_released(0, STOPPED)

    def test_handler_that_returns_lets_the_function_finish(self) -> None:
        self.terminate("""
signal.signal(signal.SIGTERM, lambda *_: say("handled"))
approved(lambda: pause("running"))()
""")
        self.expect("handled")
        self.assert_runs_until_released(0, SUCCEEDED)

    def test_handler_of_the_event_loop_lets_the_coroutine_finish(self) -> None:
        self.terminate("""
@approved
async def deploy():
    await asyncio.to_thread(pause, "running")
async def main():
    loop = asyncio.get_running_loop()
    loop.add_signal_handler(signal.SIGTERM, say, "handled")
    await deploy()
asyncio.run(main())
""")
        self.expect("handled")
        self.assert_runs_until_released(0, SUCCEEDED)

    def test_thread_is_not_reported_when_the_signal_kills_it(self) -> None:
        self.terminate("""
threading.Thread(target=approved(lambda: pause("running"))).start()
""")
        self.assertEqual(self.program.wait(SECONDS), -signal.SIGTERM)
        self.assertEqual(self.results(), [None])

    def test_thread_finishes_if_the_application_waits_for_it(self) -> None:
        self.terminate("""
signal.signal(signal.SIGTERM, lambda *_: say("handled"))
thread = threading.Thread(target=approved(lambda: pause("running")))
thread.start()
thread.join()
""")
        self.expect("handled")
        self.assert_runs_until_released(0, SUCCEEDED)

    def test_handlers_are_restored_after_the_function(self) -> None:
        before = signal.getsignal(signal.SIGTERM)
        gate.approved(self.title, **self.fields)(lambda: None)()
        self.assertIs(signal.getsignal(signal.SIGTERM), before)
