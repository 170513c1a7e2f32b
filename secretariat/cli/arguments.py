"""Parse and check the arguments that several commands take: years, numbers, names and output files."""

from __future__ import annotations

import argparse
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Protocol, TypeVar

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.lock_preserving_file_reads import check_not_database
from secretariat.core.text_normalization import normalize


class _Named(Protocol):
    @property
    def name(self) -> str: ...


N = TypeVar("N", bound=_Named)


def find_by_name(rows: Iterable[N], name: str) -> N | None:
    """Return the row, such as an activity, that has a name whatever its case and accents. Not for people's names."""
    return next((row for row in rows if normalize(row.name) == normalize(name)), None)


def parse_year_argument(text: str) -> int:
    """Parse a calendar year from 1900 to 2999, or a season such as « 2026-2027 », which gives its starting year.

    Raises ``ArgumentTypeError`` for anything else.
    """
    season = re.fullmatch(r"(?P<start>\d{4})[-/](?P<end>\d{4})", text)
    if season and int(season["end"]) == int(season["start"]) + 1:
        text = season["start"]

    if not (text.isascii() and text.isdigit() and 1900 <= int(text) <= 2999):
        raise argparse.ArgumentTypeError(_("a year of four digits is expected"))
    return int(text)


def parse_financial_year_argument(text: str) -> int:
    """Parse the key of a financial year: its starting year, with its month if needed (« 2027-09 » gives 202709).

    Raises ``ArgumentTypeError`` for anything else.
    """
    if match := re.fullmatch(r"(?P<year>\d{4})-(?P<month>0[1-9]|1[0-2])", text):
        return parse_year_argument(match["year"]) * 100 + int(match["month"])
    return parse_year_argument(text)


def parse_positive_int(text: str) -> int:
    """Parse a positive integer of at most nine digits, or raise ``ArgumentTypeError``."""
    if text.isdigit() and len(text) > 9:  # nine digits always fit a database integer
        raise argparse.ArgumentTypeError(_("a number of nine digits at most is expected"))
    if not (text.isascii() and text.isdigit() and int(text) > 0):
        raise argparse.ArgumentTypeError(_("a whole number above zero is expected"))
    return int(text)


def check_output_path(target: str, *, ending: str = "") -> Path:
    """Validate the name of an output file and return its path.

    Raises ``InfrastructureError`` for a URL, a folder or a missing parent folder, and ``UserError`` for an extension
    other than ``ending``, if that is given.
    """
    if "://" in target:
        raise InfrastructureError(
            N_("“{name}” is an address. Give the name of a file."), name=target.rpartition("@")[2]
        )

    path = Path(target)
    if path.is_dir():
        raise InfrastructureError(N_("“{name}” is a folder. Give the name of a file."), name=path.name)
    if not path.absolute().parent.is_dir():
        raise InfrastructureError(N_("The folder “{folder}” does not exist. Create it first."), folder=path.parent)
    if ending and path.suffix.lower() != ending:
        raise UserError(N_("“{name}”: end the name with {ending}."), name=path.name, ending=ending)
    return path


def check_document_path(target: str, *, ending: str = "") -> Path:
    """Validate a document's output file as :func:`check_output_path` does, and refuse to overwrite a database."""
    path = check_output_path(target, ending=ending)
    check_not_database(path)
    return path
