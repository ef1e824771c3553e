"""Finds the processes that an action has started. This needs Linux."""

import os
import sys
import time
from typing import Dict, List, NamedTuple, Optional


class Process(NamedTuple):
    id: int
    parent: int
    started_at: int
    """In clock ticks since the boot."""


def ticks_now() -> int:
    if sys.platform != "linux":
        return 0
    seconds = time.clock_gettime(time.CLOCK_BOOTTIME)
    return int(seconds * os.sysconf("SC_CLK_TCK"))


def descendants_since(ticks: int) -> List[Process]:
    """The children that were started since then, and their descendants."""
    children: Dict[int, List[Process]] = {}
    names = os.listdir("/proc") if os.path.isdir("/proc") else []
    for name in filter(str.isdigit, names):
        if (process := _read(int(name))) is not None:
            children.setdefault(process.parent, []).append(process)
    own = children.get(os.getpid(), [])
    found = [child for child in own if child.started_at >= ticks]
    for process in found:
        found.extend(children.get(process.id, []))
    return found


def wait_for_exit(processes: List[Process]) -> None:
    for process in processes:
        while _is_running(process):
            time.sleep(0.05)


def _is_running(process: Process) -> bool:
    current = _read(process.id)
    return current is not None and current.started_at == process.started_at


def _read(id: int) -> Optional[Process]:
    """None if the process has exited."""
    try:
        with open(f"/proc/{id}/stat", "rb") as file:
            # The program's name comes first, and can contain any character.
            fields = file.read().rpartition(b")")[2].split()
    except OSError:
        return None
    if not fields or fields[0] == b"Z":
        return None
    return Process(id, int(fields[1]), int(fields[19]))
