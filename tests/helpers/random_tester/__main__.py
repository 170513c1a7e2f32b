"""Run, replay or sum up sessions of the random tester. The exit code is 1 if anything was found."""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections import Counter, defaultdict
from pathlib import Path

from secretariat.core.catalogues import compile_beside
from secretariat.core.resources import resource_path
from tests.helpers.random_tester.everyday_work import SAVED_KINDS
from tests.helpers.random_tester.session import Session, run_python

_START_COMMANDS = {
    "empty": ("new", "--name", "Essai", "--members", "both"),
    "club": ("demo", "--no-window", "--club"),
    "cluster": ("demo", "--no-window"),
}


def ensure_start_file(folder: Path, start: str) -> Path:
    """Return the association that sessions start from, building it if ``folder`` lacks it."""
    file = folder / f"{start}.secretariat"
    if not file.exists():
        folder.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory() as home:
            run_python(Path(home), "-m", "secretariat", *_START_COMMANDS[start], str(file)).check_returncode()
    return file


def run(options: argparse.Namespace) -> bool:
    compile_beside(resource_path("locale", "fr.po"))  # or else each session would, in its new home
    for seed in range(options.seed, options.seed + options.sessions):
        for start in options.start:
            session = Session(options.folder / f"{start}-{seed}")
            session.play(ensure_start_file(options.folder, start), seed, options.actions)
            print_figures(session.folder.name, [session])
    return summarize(options)


def replay(options: argparse.Namespace) -> bool:
    original = Session(options.folder)
    with tempfile.TemporaryDirectory() as folder:
        session = Session(Path(folder) / "replay")
        session.replay(original)
        print(f"{len(session.list_actions())} of {len(original.list_actions())} actions replayed")
        findings = session.list_findings()
    for finding in findings:
        print(f"Action {finding.action_number}: {finding.name}\n{finding.trace}")
    return bool(findings)


def summarize(options: argparse.Namespace) -> bool:
    sessions = [Session(plan.parent) for plan in sorted(options.folder.glob("*/plan.jsonl"))]
    for start in _START_COMMANDS:
        print_figures(start, [session for session in sessions if session.folder.name.startswith(f"{start}-")])
    print_figures("total", sessions)

    places = defaultdict(list)
    for session in sessions:
        for finding in session.list_findings():
            places[finding.name].append(f"{session.folder.name} at {finding.action_number}")

    for name, found_at in places.items():
        print(f"{len(found_at):4} × {name} ({', '.join(found_at[-4:])})")
    return bool(places)


def print_figures(title: str, sessions: list[Session]) -> None:
    actions = sum(len(session.list_actions()) for session in sessions)
    share = sum(session.count_saving_actions() for session in sessions) / max(1, actions)
    findings = {finding.name for session in sessions for finding in session.list_findings()}
    print(f"{title}: {actions} actions, {share:.1%} saved something, {len(findings)} distinct findings")

    kinds = sum((session.count_saved_kinds() for session in sessions), Counter())
    counts = ", ".join(f"{kind} {kinds[kind]}" for kind in (*SAVED_KINDS, "other"))
    comparisons = sum(len(session.read("totals")) for session in sessions)
    print(f"    saved: {counts}; totals compared {comparisons} times", flush=True)


def main() -> int:
    commands = {"run": run, "replay": replay, "summary": summarize}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=commands)
    parser.add_argument("folder", type=lambda text: Path(text).absolute(), help="of all results, or of one to replay")
    parser.add_argument("--start", nargs="+", choices=_START_COMMANDS, default=list(_START_COMMANDS))
    parser.add_argument("--sessions", type=int, default=20, help="for each start")
    parser.add_argument("--actions", type=int, default=500, help="in each session")
    parser.add_argument("--seed", type=int, default=1, help="of the first session; the next ones count up")

    options = parser.parse_args()
    return int(commands[options.command](options))


if __name__ == "__main__":
    sys.exit(main())
