"""Where the headings and lines of the answers stand, and the pieces that those in sight are made of."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.base.formats import number
from secretariat.base.i18n import _
from secretariat.ui import theme
from secretariat.ui.search.hits import Hit, Part
from secretariat.ui.search.pieces import Layer, Piece, marks, words

ROW, HEADING, AROUND = 42, 26, 6
_HALF, _EDGE, _INSET, _ICON, _TEXT = 18, 8, 12, 20, 48


class Sight(NamedTuple):
    """How a listing is looked at: the ranks of two lines or -1, then logical pixels."""

    chosen: int
    pointed: int
    scrolled: int
    width: int
    height: int
    today: date


class Listing:
    """Parts one below the other; where it ``offers_all``, a heading leads to the rest of its group."""

    def __init__(self, parts: Sequence[Part], *, offers_all: bool = True) -> None:
        self.parts, self.offers_all = parts, offers_all
        self.hits: list[Hit] = []
        self.rows: list[tuple[int, int, Part | int]] = []  # top, height, a heading or the rank of a hit
        look, top = theme.current(), AROUND
        for part in parts:
            for each in (*([part] if part.heading else ()), *range(len(self.hits), len(self.hits) + len(part.hits))):
                self.rows.append((top, look.px(HEADING if each is part else ROW), each))
                top += self.rows[-1][1]
            self.hits += part.hits
        self.height = top + AROUND if self.rows else 0

    def top_of(self, at: int) -> int:
        """Where the line of this rank begins."""
        return next((top for top, _height, each in self.rows if each == at), 0)

    def has_more(self, part: Part) -> bool:
        """Whether its heading says « Tout voir »."""
        return self.offers_all and part.count > len(part.hits)

    def picture(self, sight: Sight) -> set[Piece]:
        """What is in sight, piece by piece."""
        return set(self._pieces(sight))

    def _pieces(self, sight: Sight) -> Iterator[Piece]:
        half = theme.current().px(_HALF)
        for top, high, each in self.rows:
            if -high < (top := top - sight.scrolled) < sight.height:
                if isinstance(each, Part):
                    yield from self._heading(each, top + 2, high - 2, sight.width)
                else:
                    yield from self._line(each, top, high, sight, half)

    def _heading(self, part: Part, top: int, high: int, width: int) -> Iterator[Piece]:
        text, font, right = part.heading, ("small", 600), width - _EDGE - _INSET
        if part.count > len(part.hits):
            text = _("{group} · {shown} of {total}", group=text, shown=len(part.hits), total=number(part.count))
        yield words(text, font, "text2", _ICON, top, right - _ICON, high)
        if self.has_more(part):
            yield words(_("See all"), font, "accent_text", _ICON, top, right - _ICON, high, is_right=True)

    def _line(self, at: int, top: int, high: int, sight: Sight, half: int) -> Iterator[Piece]:
        width, today = sight.width, sight.today
        hit, room, middle = self.hits[at], width - _EDGE - _INSET - _TEXT, top + (high - 1) // 2
        if at in (sight.chosen, sight.pointed):
            ground = "selected" if at == sight.chosen else "hover"
            yield Piece(Layer.GROUND, _EDGE, top, width - 2 * _EDGE, high, ground)
        yield Piece(Layer.ICON, _ICON, middle - 7, 16, 16, "text2", hit.icon)
        if aside := hit.aside(today):
            yield (right := words(aside, ("small", 0), "text2", _TEXT, top, room, high, is_right=True))
            room -= right.width + 16
        top = middle + 1 - (half if hit.detail.text else half // 2)
        for said, step, token in ((hit.title, "bodym", "text"), (hit.detail, "small", "text2")):
            if said.text:
                piece = words(said.text, (step, 0), "text3" if hit.is_greyed else token, _TEXT, top, room, half)
                yield from (piece, *marks(piece, said.marks))
            top += half
