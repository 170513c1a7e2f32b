"""Measure the processor time and the SQL statements of commands, each in a fork of the loaded program."""

from __future__ import annotations

import gc
import importlib
import json
import os
import re
import sys
import time
import traceback
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime
from pathlib import Path
from typing import NoReturn

from sqlalchemy import Engine, event
from sqlalchemy.orm import configure_mappers

from benchmarks.runner import ROOT
from secretariat.__main__ import main
from secretariat.core.clock import OFFSET_VARIABLE

FILE_NAME = "association.secretariat"
_CRASHED = 70


@dataclass(frozen=True, kw_only=True)
class Cost:
    """What an action took. ``repeats`` is the number of runs of its most frequent statement.

    Only an action of the window has a longest ``freeze``, and only a gesture on one record the time of its ``answer``.
    """

    seconds: float
    statements: int
    repeats: int
    answer: float | None = None
    freeze: float | None = None
    has_failed: bool = False


def load_program() -> None:
    """Import every module that needs no window, so that the forks do not."""
    for file in sorted((ROOT / "secretariat").rglob("*.py")):
        name = ".".join(file.relative_to(ROOT).with_suffix("").parts)
        if not re.search(r"\.(ui|migrations|__main__|selftest)\b", name):
            importlib.import_module(name.removesuffix(".__init__"))
    configure_mappers()
    gc.freeze()


class MeasuredAssociation:
    """A folder with one association, and by title the costs of the actions run on it at the date ``today``."""

    def __init__(self, folder: Path, size: int) -> None:
        self.folder = folder
        self.size = size
        self.today = date(2027, 1, 5)
        self.has_window = False
        self.costs: dict[str, Cost] = {}
        self._started_at = time.time()
        folder.mkdir()

    def run(self, title: str, *arguments: object, may_refuse: bool = False) -> str:
        """Run a command and return its output. One without a title only prepares the next."""
        options = [] if FILE_NAME in arguments else ["--db", FILE_NAME, "--yes"]
        return self.call(title, lambda: main([*options, *map(str, arguments)]), may_refuse=may_refuse)

    def call(self, title: str, action: Callable[[], int], *, may_refuse: bool = False) -> str:
        """Call a function that returns an exit code, in the association's folder, and return its output."""
        sys.stdout.flush()
        if not (child := os.fork()):
            self._call_and_exit(action)

        _pid, status, usage = os.wait4(child, 0)
        output, errors, counts = ((self.folder / name).read_text("utf-8") for name in ("output", "errors", "counts"))
        has_failed = os.waitstatus_to_exitcode(status) not in ((0, 1) if may_refuse else (0,))
        if has_failed:
            print(f"{title or 'A preparation'} failed at {self.size} members: {errors[-400:]}", file=sys.stderr)

        if title or has_failed:
            statements, repeats = json.loads(counts or "[0, 0]")
            self.costs[title or "preparation"] = Cost(
                seconds=usage.ru_utime + usage.ru_stime, statements=statements, repeats=repeats, has_failed=has_failed
            )
        return output

    def _call_and_exit(self, action: Callable[[], int]) -> NoReturn:
        code = _CRASHED
        try:
            os.chdir(self.folder)
            morning = datetime.fromisoformat(f"{self.today} 10:00")
            os.environ[OFFSET_VARIABLE] = str(int(morning.timestamp() - self._started_at))
            os.environ["SECRETARIAT_HOME"] = str(self.folder / "home")
            Path("counts").write_text("")
            for descriptor, name in enumerate((os.devnull, "output", "errors")):
                os.dup2(os.open(name, os.O_RDWR | os.O_CREAT | os.O_TRUNC), descriptor)

            counts = Counter[str]()
            event.listen(Engine, "before_cursor_execute", lambda _link, _cursor, text, *_more: counts.update([text]))
            code = action()
            Path("counts").write_text(json.dumps([counts.total(), max(counts.values(), default=0)]))
        except Exception:
            traceback.print_exc()
        finally:
            sys.stdout.flush()
            os._exit(code)
