"""Define the rows of ``docs/performance.md``: their sizes, baselines and targets."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import cache, partial
from pathlib import Path

from benchmarks.data import DEFAULT_MEMBERS, make_club, make_demo, make_members_csv, make_old_file
from benchmarks.runner import Figure, Runner

_FRAME_SECONDS = 0.017
_STARTUP_BASELINE = "baselines.table:start_with_sqlalchemy"


def build_demos(runner: Runner) -> None:
    """Build the files of a complete run two at a time, before anything is timed, to shorten the run."""
    sizes = [] if runner.is_short else [20_000, 5_000, 2_000, 1_000]
    with ThreadPoolExecutor(max_workers=2) as pool:
        builds = [pool.submit(make_demo, runner, members) for members in sizes]
        # The old file starts from the usual demonstration, and so builds that one too.
        builds += [pool.submit(make_old_file, runner), pool.submit(make_club, runner)]
    for build in builds:
        build.result()


def measure_start_list(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_startup(runner, "start_to_list", make_demo(runner)), target=3)


def measure_start_home(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_startup(runner, "start_to_home", make_demo(runner)), target=4.2, case="cluster")
    yield Figure(_compare_startup(runner, "start_to_home", make_club(runner)), target=4.2, case="club")


def _compare_startup(runner: Runner, scenario: str, file: Path) -> list[tuple[float, float]]:
    return runner.compare(
        lambda: runner.time_startup(f"scenarios.startup:{scenario}", file),
        lambda: runner.time_startup(_STARTUP_BASELINE, file),
    )


def measure_first_start(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_new_file(runner, "start_demo"), target=1.2)


def measure_demonstration(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_new_file(runner, "start_club_demo_to_home"), target=11)


def measure_new_association(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_new_file(runner, "start_new_association_to_home"), target=4.5)


def _compare_new_file(runner: Runner, scenario: str) -> list[tuple[float, float]]:
    baseline_file = make_demo(runner)
    return runner.compare(
        lambda: runner.time_startup(f"scenarios.startup:{scenario}", runner.new_path()),
        lambda: runner.time_startup(_STARTUP_BASELINE, baseline_file),
    )


def measure_home_old_file(runner: Runner) -> Iterator[Figure]:
    payments = runner.choose(3, short=1)
    pairs = runner.compare(
        lambda: runner.call("scenarios.window:time_return_home", make_old_file(runner), payments),
        lambda: runner.call("scenarios.window:time_return_home", make_demo(runner), payments),
    )
    yield Figure(pairs, target=1.5)


def measure_longest_freeze(runner: Runner) -> Iterator[Figure]:
    file = make_demo(runner)
    pairs = runner.compare(
        lambda: max(runner.call("scenarios.window:time_first_visits", file).values()),
        lambda: runner.time_startup("baselines.table:start_bare", DEFAULT_MEMBERS),
    )
    yield Figure(pairs, target=1.2)


def measure_keystroke(runner: Runner) -> Iterator[Figure]:
    file = make_demo(runner, runner.choose(5_000, short=DEFAULT_MEMBERS))
    for field, times in runner.call("scenarios.window:time_keystrokes", file, runner.choose(5, short=1)).items():
        yield Figure([(seconds, _FRAME_SECONDS) for seconds in times], target=3, case=field)


def measure_payment(runner: Runner) -> Iterator[Figure]:
    members = runner.choose(5_000, short=DEFAULT_MEMBERS)
    pairs = runner.call(
        "scenarios.window:time_payments", make_demo(runner, members), members, runner.choose(9, short=1)
    )
    yield Figure(pairs, target=10)


def measure_closing(runner: Runner) -> Iterator[Figure]:
    pairs = runner.call("scenarios.services:time_closing", make_old_file(runner), runner.rounds)
    yield Figure(pairs, target=1.5)


def measure_convocations(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_printing(runner, "convocations", DEFAULT_MEMBERS), target=1, case="184 members")
    yield Figure(_compare_convocations_in_window(runner), target=0.25, case="184, open window")
    if not runner.is_short:
        yield Figure(_compare_printing(runner, "convocations", 1_000), target=0.5, case="1000 members")


def _compare_convocations_in_window(runner: Runner) -> list[tuple[float, float]]:
    file = make_demo(runner)
    content = runner.new_path("convocations.json")
    runner.call("scenarios.documents:export_convocations", file, content)
    return runner.compare(
        lambda: runner.call("scenarios.window:time_convocations", make_demo(runner), runner.new_path("ours.pdf")),
        lambda: runner.time_module("benchmarks.baselines.documents", content),
    )


def measure_cards(runner: Runner) -> Iterator[Figure]:
    yield Figure(_compare_printing(runner, "cards", runner.choose(1_000, short=DEFAULT_MEMBERS)), target=0.6)


def _compare_printing(runner: Runner, document: str, members: int) -> list[tuple[float, float]]:
    file = make_demo(runner, members)
    content = runner.new_path(f"{document}.json")
    command = runner.call(f"scenarios.documents:export_{document}", file, content)
    return runner.compare(
        # Printing convocations records them, so each round gets a new copy.
        lambda: runner.time_module("secretariat", "--db", runner.copy(file), *command, runner.new_path("ours.pdf")),
        lambda: runner.time_module("benchmarks.baselines.documents", content),
    )


def measure_import(runner: Runner) -> Iterator[Figure]:
    source = make_members_csv(runner, runner.choose(10_000, short=200))
    member_counts = set()

    def time_import(module: str) -> float:
        seconds, members = runner.call(f"{module}:time_import", source, runner.new_path())
        member_counts.add(members)
        return seconds

    pairs = runner.compare(lambda: time_import("scenarios.services"), lambda: time_import("baselines.imports"))
    assert len(member_counts) == 1, f"both sides must import the same members, not {member_counts}"
    yield Figure(pairs, target=0.55)


def measure_growth(runner: Runner) -> Iterator[Figure]:
    make_source = cache(partial(make_members_csv, runner))

    def time_per_member(members: int) -> dict[str, float]:
        times = runner.call("scenarios.services:time_bulk_jobs", make_demo(runner, members), make_source(members))
        return {job: seconds / members for job, seconds in times.items()}

    rounds = runner.compare(
        lambda: time_per_member(runner.choose(20_000, short=DEFAULT_MEMBERS)),
        lambda: time_per_member(runner.choose(2_000, short=DEFAULT_MEMBERS)),
    )
    jobs = rounds[0][0].keys()
    for job in jobs:
        yield Figure([(large[job], small[job]) for large, small in rounds], target=1.5, case=job)


ROWS: dict[str, Callable[[Runner], Iterator[Figure]]] = {
    "start_list": measure_start_list,
    "start_home": measure_start_home,
    "first_start": measure_first_start,
    "demonstration": measure_demonstration,
    "new_association": measure_new_association,
    "home_old_file": measure_home_old_file,
    "longest_freeze": measure_longest_freeze,
    "keystroke": measure_keystroke,
    "payment": measure_payment,
    "closing": measure_closing,
    "convocations": measure_convocations,
    "cards": measure_cards,
    "import": measure_import,
    "growth": measure_growth,
}
