"""Build the user guide: ``python -m guide pictures``."""

from __future__ import annotations

import argparse
import sys
from pathlib import Path


def main(arguments: list[str] | None = None) -> int:
    parser = argparse.ArgumentParser(prog="python -m guide", description="Build the user guide.")
    commands = parser.add_subparsers(dest="command", required=True)
    pictures = commands.add_parser("pictures", help="make the pictures from the demonstrations")
    pictures.add_argument("names", nargs="*", help="pictures, or modules of guide/pictures (default: all)")
    pictures.add_argument("--cache", type=Path, help="folder that keeps the demonstrations between runs")
    pictures.add_argument("--output", type=Path, help="folder to write to (default: resources/guide/pictures)")
    options = parser.parse_args(arguments)

    from guide.screenshots import make_pictures

    return 1 if make_pictures(options.names, options.output, options.cache) else 0


if __name__ == "__main__":
    sys.exit(main())
