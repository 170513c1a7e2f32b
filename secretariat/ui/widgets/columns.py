"""What a column of a table declares: its title, what it shows of a row, how it sorts and looks."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from operator import attrgetter
from typing import Any, Literal

from secretariat.base.i18n import _
from secretariat.base.text import fold

Kind = Literal["text", "strong", "muted", "amount", "number", "pill", "tick", "icon_text", "two_lines"]
Align = Literal["left", "right", "center"]


@dataclass(frozen=True, slots=True, kw_only=True)
class Column:
    """One column; the callables receive a frozen row and return what the kind needs.

    ``text`` gives the words, also for copies, papers and the screen reader: those that the row holds under the ``key``
    unless told; ``value`` what it is where it is more than
    words: a number, a day, also for exports. ``written`` are the columns that stand for this one in a file, where one
    cell says several things. ``sort`` gives a comparable key or ``None`` (sorted last), the value unless told;
    ``sort_text`` gives it from the text, once for rows of the same text; without either the
    folded text is the key. ``tone`` names a colour token for the text, or the
    tone of a pill. ``sign`` is the sign of a pill (done, part, act, wait, none, "") or the name of the pictogram of
    an ``icon_text``. ``second`` is the second line of ``two_lines``. ``stretch`` is the share of the room left over,
    up to ``max_width``. Widths are pixels at 100 %. The ``is_brief`` ones tell a row where there is no room for all.
    """

    key: str
    title: Callable[[], str]
    text: Callable[[Any], str] = str
    value: Callable[[Any], Any] | None = None
    written: tuple[Column, ...] = ()
    sort: Callable[[Any], Any] | None = None
    sort_text: Callable[[str], Any] | None = None
    align: Align | None = None
    width: int = 120
    min_width: int = 48
    max_width: int = 10_000
    stretch: int = 0
    kind: Kind = "text"
    tone: Callable[[Any], str] | None = None
    sign: Callable[[Any], str] | None = None
    second: Callable[[Any], str] | None = None
    tip: Callable[[Any], str] | None = None
    paint: Callable[[Any, Any, Any], None] | None = None  # given painter, row and box, in the place of the text
    is_hidden: bool = False
    is_brief: bool = False
    is_sortable: bool = True

    def __post_init__(self) -> None:
        if self.text is str:
            object.__setattr__(self, "text", attrgetter(self.key))

    @property
    def alignment(self) -> Align:
        """Amounts and numbers stand at the right unless said otherwise."""
        return self.align or ("right" if self.kind in ("amount", "number") else "left")

    def details(self) -> tuple[Column, ...]:
        """Its second line as a column at the end of a file, unless it is ``written`` otherwise."""
        if self.written or self.second is None:
            return ()
        return (
            Column(key=f"{self.key}_second", title=lambda: _("{title}, detail", title=self.title()), text=self.second),
        )


def tick_column(is_ticked: Callable[[Any], bool] | None = None) -> Column:
    """The narrow first column whose boxes are the selection itself, unless told what is ticked."""
    return Column(
        key="tick", title=lambda: "", text=lambda row: "", kind="tick", width=40, is_sortable=False, value=is_ticked
    )


class KeysOfTexts(dict[str, Any]):
    """The sorting key of each text of a column, made when it first comes."""

    def __init__(self, column: Column) -> None:
        super().__init__()
        self._key_of = column.sort_text or _folded

    def __missing__(self, text: str) -> Any:
        key = self[text] = self._key_of(text)
        return key


def _folded(text: str) -> str | None:
    return fold(text) or None
