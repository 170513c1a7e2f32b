"""Run one session of the random tester in a child process, and read what it recorded."""

from __future__ import annotations

import json
import os
import shutil
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import asdict, dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Any

from secretariat.core.clock import OFFSET_VARIABLE, read_system_time
from tests.helpers.ram_disk import find_ram_disk
from tests.helpers.random_tester.everyday_work import list_saved_kinds
from tests.helpers.shifted_clock import compute_offset

ASSOCIATION_FILE = "association.secretariat"
PLAYER = ("-m", "tests.helpers.random_tester.player")
_PROJECT = Path(__file__).resolve().parents[3]


@dataclass(frozen=True)
class Action:
    """Describe one action. It names its control by class and label, so that it can be read, edited and replayed."""

    verb: str
    target: str = ""
    value: Any = None
    key: str = ""  # pressed afterwards
    file_choice: int = 0  # the answer to a file dialog, if one opens
    window: str = field(default="", compare=False)  # for the reader only


@dataclass(frozen=True)
class Finding:
    name: str
    action_number: int
    trace: str


@dataclass(frozen=True)
class Session:
    """Keep a session's records in a folder. Each line is written at once, so that it survives a crash."""

    folder: Path

    def append(self, log: str, value: object) -> None:
        with (self.folder / f"{log}.jsonl").open("a", encoding="utf-8") as stream:
            stream.write(json.dumps(value, ensure_ascii=False, default=asdict) + "\n")

    def read(self, log: str) -> list[Any]:
        file = self.folder / f"{log}.jsonl"
        if not file.exists():
            return []
        return [json.loads(line) for line in file.read_bytes().splitlines()]

    def list_actions(self, log: str = "actions") -> list[Action]:
        return [Action(**line) for line in self.read(log)]

    def list_findings(self) -> list[Finding]:
        return [Finding(**line) for line in self.read("findings")]

    def count_saving_actions(self) -> int:
        return len({line["action_number"] for line in self.read("saved")})

    def count_saved_kinds(self) -> Counter[str]:
        """Count the saved changes by kind of everyday work, with "other" for the rest."""
        kinds: Counter[str] = Counter()
        for line in self.read("saved"):
            kinds.update(list_saved_kinds(line["message"]) or ["other"])
        return kinds

    def _find_clock_time(self) -> datetime:
        """Return the time that the clock was last set to: by an action, or else at the start."""
        (plan,) = self.read("plan")
        moves = [action.value for action in self.list_actions() if action.verb == "clock"]
        return datetime.fromisoformat(moves[-1] if moves else plan["time"])

    def play(self, start: Path, seed: int, count: int, player: tuple[str, ...] = PLAYER) -> None:
        """Play ``count`` random actions on a copy of the association ``start``."""
        self.folder.mkdir(parents=True)
        self.append("plan", {"start": str(start), "seed": seed, "count": count, "time": read_system_time().isoformat()})
        self._run(start, player)

    def replay(self, original: Session, player: tuple[str, ...] = PLAYER) -> None:
        """Play the recorded actions of another session, from the same association and the same time."""
        (plan,) = original.read("plan")
        self.folder.mkdir(parents=True)
        self.append("plan", plan | {"count": len(original.list_actions())})
        shutil.copyfile(original.folder / "actions.jsonl", self.folder / "script.jsonl")
        self._run(Path(plan["start"]), player)

    def _run(self, start: Path, player: tuple[str, ...]) -> None:
        with tempfile.TemporaryDirectory(dir=find_ram_disk(), ignore_cleanup_errors=True) as name:
            home = Path(name)
            shutil.copyfile(start, home / ASSOCIATION_FILE)
            self._run_step("crash or hang", home, *player, str(self.folder))
            if self.count_saving_actions():
                self._run_step("damaged file", home, "-m", "secretariat", "--db", ASSOCIATION_FILE, "check")

    def _run_step(self, failure: str, home: Path, *arguments: str) -> None:
        process = run_python(home, *arguments, now=self._find_clock_time())
        if process.returncode:
            trace = f"{process.stdout}{process.stderr}exit code {process.returncode}"
            self.append("findings", Finding(failure, len(self.list_actions()), trace))


def run_python(home: Path, *arguments: str, now: datetime | None = None) -> subprocess.CompletedProcess[str]:
    """Run Python in ``home``, away from the developer's settings, documents, keyring and screen."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("XDG_", "SECRETARIAT_"))}
    folders = {"SECRETARIAT_HOME": home / "workstation", "TMPDIR": home / "tmp", "HOME": home, "USERPROFILE": home}
    for name, folder in folders.items():
        folder.mkdir(exist_ok=True)
        environment[name] = str(folder)

    environment |= {
        OFFSET_VARIABLE: compute_offset(now or read_system_time()),
        "PYTHONPATH": str(_PROJECT),
        "PYTHONHASHSEED": "0",
        "PYTHONUTF8": "1",
        "PYTHON_KEYRING_BACKEND": "keyring.backends.fail.Keyring",
        "QT_QPA_PLATFORM": "offscreen",
    }

    return subprocess.run(
        [sys.executable, *arguments],
        cwd=home,
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        encoding="utf-8",
        errors="replace",
    )
