"""Read and show « exclu des réductions » in the commands that set prices."""

from argparse import ArgumentParser, Namespace
from collections.abc import Collection, Iterable

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import normalize


def add_never_reduced_options(parser: ArgumentParser) -> None:
    """Add ``--never-reduced`` and its opposite, ``--reducible``."""
    options = {"--never-reduced": _("never reduce this price"), "--reducible": _("let discounts apply to it again")}
    for option, text in options.items():
        parser.add_argument(option, action="append", default=[], metavar=_("NAME"), help=text)


def read_never_reduced(arguments: Namespace, known_names: Collection[str]) -> dict[str, bool]:
    """Return by normalized name whether each price named is never reduced. Raises ``NotFoundError``."""
    return read_price_marks(arguments.never_reduced, arguments.reducible, known_names)


def read_price_marks(marked: Iterable[str], unmarked: Iterable[str], known_names: Collection[str]) -> dict[str, bool]:
    """Return by normalized name whether each price named is marked. Raises ``NotFoundError``."""
    marks = dict.fromkeys(unmarked, False) | dict.fromkeys(marked, True)
    for name in marks:
        if normalize(name) not in known_names:
            raise NotFoundError(N_("There is no price named “{name}”. Check its spelling."), name=name)
    return {normalize(name): is_marked for name, is_marked in marks.items()}


def format_price_name(name: str, is_never_reduced: bool) -> str:
    """Format the name of a rate or an activity, such as « Licence (exclu des réductions) »."""
    mark = _("no discount applies")
    return f"{name} ({mark})" if is_never_reduced else name
