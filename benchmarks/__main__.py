"""Run the benchmarks and print their ratios."""

from __future__ import annotations

import argparse
import json
import os
import sys
import tempfile
import traceback
from collections.abc import Sequence
from pathlib import Path

from benchmarks.data import ensure_compiled_catalogue
from benchmarks.rows import ROWS, build_demos
from benchmarks.runner import ROOT, Figure, Runner

_JSON_FIELDS = ("case", "seconds", "baseline_seconds", "ratio", "ratios", "target", "kept")


def main(argv: Sequence[str] | None = None) -> int:
    """Return 1 if a benchmark could not run, otherwise 0. A missed target is not an error."""
    parser = argparse.ArgumentParser(prog="python -m benchmarks", description="Print ours / baseline: lower is better.")
    parser.add_argument("names", nargs="*", metavar="name", help=", ".join(ROWS))
    parser.add_argument("--json", action="store_true", help="print a list with one object per figure")
    parser.add_argument("--short", action="store_true", help="only check that each row runs; the ratios mean nothing")
    arguments = parser.parse_args(argv)
    if unknown := set(arguments.names) - set(ROWS):
        parser.error(f"unknown: {', '.join(sorted(unknown))} (choose from {', '.join(ROWS)})")
    if sys.platform.startswith("linux") and not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    ensure_compiled_catalogue(ROOT / "resources" / "locale" / "fr.po")
    results = []
    exit_code = 0
    with tempfile.TemporaryDirectory(prefix="benchmarks-", ignore_cleanup_errors=True) as folder:
        runner = Runner(Path(folder), is_short=arguments.short)
        if not arguments.names:
            print("Building the sample files...", file=sys.stderr)
            build_demos(runner)
        for name in arguments.names or ROWS:
            try:
                for figure in ROWS[name](runner):
                    results.append({"name": name} | {field: getattr(figure, field) for field in _JSON_FIELDS})
                    if not arguments.json:
                        print(_format_line(name, figure), flush=True)
            except Exception:
                print(f"{name} failed:\n{traceback.format_exc()}", file=sys.stderr)
                exit_code = 1
    if arguments.json:
        print(json.dumps(results, indent=1))
    return exit_code


def _format_line(name: str, figure: Figure) -> str:
    spread = f"({min(figure.ratios):.2f} to {max(figure.ratios):.2f})"
    return (
        f"{name:<16}{figure.case:<17}{figure.ratio:>7.2f} {spread:<17}{_format_target(figure):<19}"
        f"{figure.seconds * 1000:>10.2f} ms against {figure.baseline_seconds * 1000:.2f} ms"
    )


def _format_target(figure: Figure) -> str:
    if figure.target is None:
        return "no target"
    verdict = "kept" if figure.kept else "MISSED"
    return f"target {figure.target:<5g}{verdict}"


if __name__ == "__main__":
    sys.exit(main())
