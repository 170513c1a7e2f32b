"""What a person had through the organisation that is left, each line with what becomes of it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _, pgettext
from secretariat.lives.rows import Belonging, Departure
from secretariat.ui.members.merging_follows import wrapped
from secretariat.ui.widgets.basics import Picture, boxed, clear, column, label, line, named, row, show_added
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Card

_STAYS, _FOLLOWS = "stays", "follows"
_LONGEST = 18


class Belongings(Card):
    """``value()`` holds the fields of a ``ChangeFirm`` that are chosen here; a choice outlasts another reading."""

    def __init__(self, *, is_death: bool = False) -> None:
        super().__init__(margins=(16, 2, 12, 2), spacing=0)
        self._is_death, self.line_count = is_death, 0
        self.had: Departure | None = None
        self.successor: ComboField | None = None
        self.registrations: dict[int, Segment] = {}
        self.clubs: dict[int, Segment] = {}
        self._chosen: dict[tuple[str, int], Any] = {}

    def value(self) -> dict[str, Any]:
        def following(choices: dict[int, Segment]) -> frozenset[int]:
            return frozenset(id_ for id_, each in choices.items() if each.current() == _FOLLOWS)

        successor_id = (self.successor.value() or None) if self.successor else None
        registrations, clubs = following(self.registrations), following(self.clubs)
        return {"successor_id": successor_id, "registrations": registrations, "clubs": clubs}

    def set_departure(self, had: Departure) -> None:
        """Show what there is to settle."""
        if had == self.had:
            return
        self.had, self.successor, self.registrations, self.clubs = had, None, {}, {}
        self.setFocusProxy(None)  # type: ignore[arg-type]
        clear(self.content)
        for at, each in enumerate([*self._lines(had)] or [_line("check", _("Nothing else to settle"), None)]):
            self.add(*([line()] if at else []), each)
            self.line_count = at + 1
        show_added(self.content)
        choices = (each.findChildren(QWidget)[0] for each in (*self.registrations.values(), *self.clubs.values()))
        self.setFocusProxy(self.successor or next(choices, None))  # type: ignore[arg-type]

    def _lines(self, had: Departure) -> Iterator[QWidget]:
        if had.is_representative:
            yield self._seat(had)
        name = had.leaves.name
        stays = _("Stays with {name}", name=name) if len(name) <= _LONGEST else _("Stays there")
        for each in had.registrations:
            yield self._choice("calendar", each, stays, self.registrations)
        for each in had.clubs:
            yield self._choice("people", each, pgettext("firm", "Ends"), self.clubs)
        for each in had.seats:
            undecided = () if self._is_death else (label(_("to be decided"), "small"),)
            yield _line("alert", each.title, wrapped(each.detail, "small"), *undecided)
        for each in had.others:
            yield _line("building", each.title, wrapped(each.detail, "small"))

    def _seat(self, had: Departure) -> QWidget:
        title = _("Representative of {name}", name=had.leaves.name)
        options = [*((each.id, each.name) for each in had.colleagues), (0, _("Seat to fill"))]
        field, said = named(ComboField(options), title, width=220), wrapped("", "small")
        proposed = next((each.id for each in had.colleagues if each.is_alternate), 0)
        chosen = self._chosen.get((title, 0), proposed)
        field.set_value(chosen if chosen in dict(options) else proposed)

        def say() -> None:
            name = field.currentText()
            if not field.value():
                said.setText(_("Nobody follows for now: a task reminds you of it"))
            elif had.is_convened:
                said.setText(_("{name} votes in this place; a task reminds you of the convocation", name=name))
            else:
                said.setText(_("{name} receives the convocations and votes", name=name))

        field.currentIndexChanged.connect(lambda _at: say())
        field.activated.connect(lambda _at: self._chosen.update({(title, 0): field.value()}))
        say()
        self.successor = field
        return _line("usercheck", " · ".join(filter(None, (title, had.assembly))), said, field)

    def _choice(self, icon: str, each: Belonging, stays: str, among: dict[int, Segment]) -> QWidget:
        if not each.is_open:
            return _line(icon, each.title, wrapped(each.detail, "small"))
        choice = among[each.id] = Segment(((_STAYS, stays), (_FOLLOWS, pgettext("firm", "Follows"))), name=each.title)
        choice.choose(self._chosen.get((icon, each.id), _FOLLOWS if each.follows else _STAYS))
        choice.chosen.connect(lambda key: self._chosen.update({(icon, each.id): key}))
        return _line(icon, each.title, wrapped(each.detail, "small"), choice)


def _line(icon: str, title: str, detail: QWidget | None, *ends: QWidget) -> QWidget:
    words = column(wrapped(title, "medium"), *filter(None, [detail]), spacing=0)
    sign = Picture(icon, "warn" if icon == "alert" else "text2")
    return boxed(row(sign, (words, 1), *ends, spacing=12, margins=(0, 7, 0, 7)))
