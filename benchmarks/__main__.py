"""``python -m benchmarks``: runs the measures asked for and prints their ratios."""

from __future__ import annotations

import argparse
import importlib
import json
import os
import sys
import tempfile
import traceback
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from benchmarks.measure import Bench, NotMeasured, Result

NAMES = (
    "convene",
    "cards",
    "import",
    "one_record",
    "check_in",
    "closing",
    "growth",
    "usable",
    "first_visit",
    "payment",
    "search",
    "sort",
    "memory",
    "preview",
    "mailing",
    "mailing_memory",
    "matching",
    "minutes",
    "search_all",
    "member_years",
)


def main(argv: Sequence[str] | None = None) -> int:
    """Run; 0 unless a benchmark crashed."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description="Ratios of speed to a baseline.")
    parser.add_argument("names", nargs="*", metavar="name", help=", ".join(NAMES))
    parser.add_argument("--json", action="store_true", help="a list of objects instead of a table")
    parser.add_argument("--short", action="store_true", help="reduced sizes, for continuous integration")
    arguments = parser.parse_args(argv)
    if unknown := set(arguments.names) - set(NAMES):
        parser.error(f"unknown: {', '.join(sorted(unknown))} (choose from {', '.join(NAMES)})")
    if sys.platform.startswith("linux") and not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    results: list[Result] = []
    has_crashed = False
    with tempfile.TemporaryDirectory(prefix="benchmarks-", ignore_cleanup_errors=True) as folder:
        bench = Bench(folder=Path(folder), is_short=arguments.short)
        for name in arguments.names or NAMES:
            try:
                found = run(name, bench)
            except NotMeasured as reason:
                print(f"– {name:<15} not measured: {reason}", file=sys.stderr, flush=True)
                continue
            except Exception:
                traceback.print_exc()
                has_crashed = True
                continue
            results += found
            if not arguments.json:
                print(*map(line, found), sep="\n", flush=True)
    if arguments.json:
        print(json.dumps([_rounded(result) for result in results], ensure_ascii=False, indent=1))
    return int(has_crashed)


def run(name: str, bench: Bench) -> tuple[Result, ...]:
    """Measure one promise, which may be one for each of several sizes or works."""
    module = importlib.import_module(f"benchmarks.{name}" if name != "import" else "benchmarks.import_rows")
    found: Result | tuple[Result, ...] = module.measure(bench)
    return found if isinstance(found, tuple) else (found,)


def line(result: Result) -> str:
    """One result for reading."""
    mark = "✓" if result.is_kept else "✗"
    figures = f"{result.value:,.4g} {result.unit} against {result.baseline:,.4g}".replace(",", " ")
    load = "" if result.load is None else f"  (load {result.load:.1f})"
    return (
        f"{mark} {result.name:<15}{result.ratio:>9.2f} × (promised {result.target:g})  {figures}{load}\n"
        f"    {result.note}"
    )


def _rounded(result: Result) -> dict[str, object]:
    return {key: float(f"{value:.5g}") if isinstance(value, float) else value for key, value in asdict(result).items()}


if __name__ == "__main__":
    sys.stdout.reconfigure(encoding="utf-8")  # type: ignore[union-attr]  # a pipe of Windows has no « ✓ »
    sys.exit(main())
