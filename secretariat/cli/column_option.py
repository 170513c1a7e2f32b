"""Provide ``--map`` and ``--figure``, with which the user of an import command says what the columns are."""

from __future__ import annotations

from argparse import ArgumentParser
from collections.abc import Iterable

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _


def add_map_option(parser: ArgumentParser, fields: str) -> None:
    """Add ``--map`` to a command; ``fields`` lists the keys for its help."""
    help_text = _("say what a column holds, by its title or number: {fields}", fields=fields)
    parser.add_argument("--map", action="append", default=[], metavar="HEADER=field", dest="mapping", help=help_text)


def add_encoding_option(parser: ArgumentParser) -> None:
    help_text = _("the encoding of a text file, if its accents come out wrong: utf-8, cp1252, mac-roman, cp850")
    parser.add_argument("--encoding", metavar=_("NAME"), help=help_text)


def parse_map_option(pairs: Iterable[str]) -> dict[str, str]:
    """Return the field of each column named by ``--map``; an empty field skips the column.

    Raises ``UserError`` for a value that is not of the form ``HEADER=field``.
    """
    fields = {}
    for pair in pairs:
        header, separator, field = pair.rpartition("=")
        if not separator or not header:
            raise UserError(N_("“{pair}” is not of the form HEADER=field, for example “Ville=city”."), pair=pair)
        fields[header] = field
    return fields


def add_map_hint(error: UserError) -> UserError:
    """Return an error about unclear columns, followed by the way to name them."""
    return UserError(N_("{refusal} Add --map HEADER=field; --help lists the fields."), refusal=error)


def add_figure_option(parser: ArgumentParser) -> None:
    """Add ``--figure``, whose values ``parse_figure_answers`` reads from ``arguments.figures``."""
    help_text = _("say what a column of sums or counts is, by its title or number; --dry-run lists the choices")
    parser.add_argument("--figure", action="append", default=[], metavar="HEADER=…", dest="figures", help=help_text)
