"""List the roles and registrations of a departing contact, and ask what becomes of each."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.features.member_directory.ui.merge_consequences import build_wrapped_label
from secretariat.features.merge.rows import ContactAffiliation, DepartureImpact
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    show_added_widgets,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel

_STAYS, _FOLLOWS = "stays", "follows"
_MAX_NAME_LENGTH = 18


class ContactHandoverCard(CardPanel):
    """Let the user choose a successor, and the registrations and clubs that follow a departing contact.

    ``value()`` returns these choices as command fields. They survive a reload.
    """

    def __init__(self, *, is_death: bool = False) -> None:
        super().__init__(margins=(16, 2, 12, 2), spacing=0)
        self._is_death, self.line_count = is_death, 0
        self.departure: DepartureImpact | None = None
        self.successor: ComboField | None = None
        self.registrations: dict[int, SegmentedControl] = {}
        self.clubs: dict[int, SegmentedControl] = {}
        self._chosen: dict[tuple[str, int], Any] = {}

    def value(self) -> dict[str, Any]:
        """Return the chosen successor, and the registrations and clubs that follow the contact."""

        def following_ids(choices: dict[int, SegmentedControl]) -> frozenset[int]:
            return frozenset(id_ for id_, segment in choices.items() if segment.current() == _FOLLOWS)

        successor_id = (self.successor.value() or None) if self.successor else None
        registrations, clubs = following_ids(self.registrations), following_ids(self.clubs)
        return {"successor_id": successor_id, "registrations": registrations, "clubs": clubs}

    def set_departure(self, departure: DepartureImpact) -> None:
        """Show one line per role or registration of the departing contact."""
        if departure == self.departure:
            return
        self.departure, self.successor, self.registrations, self.clubs = departure, None, {}, {}
        self.setFocusProxy(None)  # type: ignore[arg-type]
        clear_layout(self.content)
        for index, widget in enumerate(
            [*self._iter_line_widgets(departure)] or [_build_line("check", _("Nothing else to settle"), None)]
        ):
            self.add(*([divider_line()] if index else []), widget)
            self.line_count = index + 1
        show_added_widgets(self.content)
        choices = (segment.findChildren(QWidget)[0] for segment in (*self.registrations.values(), *self.clubs.values()))
        self.setFocusProxy(self.successor or next(choices, None))  # type: ignore[arg-type]

    def _iter_line_widgets(self, departure: DepartureImpact) -> Iterator[QWidget]:
        if departure.is_representative:
            yield self._build_successor_line(departure)
        name = departure.former_firm.name
        stays = _("Stays with {name}", name=name) if len(name) <= _MAX_NAME_LENGTH else _("Stays there")
        for item in departure.registrations:
            yield self._build_choice_line("calendar", item, stays, self.registrations)
        for item in departure.clubs:
            yield self._build_choice_line("people", item, pgettext("firm", "Ends"), self.clubs)
        for item in departure.seats:
            undecided = () if self._is_death else (label(_("to be decided"), "small"),)
            yield _build_line("alert", item.title, build_wrapped_label(item.detail, "small"), *undecided)
        for item in departure.others:
            yield _build_line("building", item.title, build_wrapped_label(item.detail, "small"))

    def _build_successor_line(self, departure: DepartureImpact) -> QWidget:
        title = _("Representative of {name}", name=departure.former_firm.name)
        options = [*((colleague.id, colleague.name) for colleague in departure.colleagues), (0, _("Seat to fill"))]
        field, hint = with_accessible_name(ComboField(options), title, width=220), build_wrapped_label("", "small")
        proposed = next((colleague.id for colleague in departure.colleagues if colleague.is_alternate), 0)
        chosen = self._chosen.get((title, 0), proposed)
        field.set_value(chosen if chosen in dict(options) else proposed)

        def update_hint() -> None:
            name = field.currentText()
            if not field.value():
                hint.setText(_("Nobody follows for now: a task reminds you of it"))
            elif departure.is_convened:
                hint.setText(_("{name} votes in this place; a task reminds you of the convocation", name=name))
            else:
                hint.setText(_("{name} receives the convocations and votes", name=name))

        field.currentIndexChanged.connect(lambda _index: update_hint())
        field.activated.connect(lambda _index: self._chosen.update({(title, 0): field.value()}))
        update_hint()
        self.successor = field
        return _build_line("usercheck", " · ".join(filter(None, (title, departure.assembly))), hint, field)

    def _build_choice_line(
        self, icon: str, item: ContactAffiliation, stays: str, segments: dict[int, SegmentedControl]
    ) -> QWidget:
        if not item.is_open:
            return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"))
        choice = segments[item.id] = SegmentedControl(
            ((_STAYS, stays), (_FOLLOWS, pgettext("firm", "Follows"))), name=item.title
        )
        choice.choose(self._chosen.get((icon, item.id), _FOLLOWS if item.follows else _STAYS))
        choice.chosen.connect(lambda key: self._chosen.update({(icon, item.id): key}))
        return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"), choice)


def _build_line(icon: str, title: str, detail: QWidget | None, *trailing: QWidget) -> QWidget:
    labels = column(build_wrapped_label(title, "medium"), *filter(None, [detail]), spacing=0)
    sign = ThemedIcon(icon, "warn" if icon == "alert" else "text2")
    return wrap_layout(row(sign, (labels, 1), *trailing, spacing=12, margins=(0, 7, 0, 7)))
