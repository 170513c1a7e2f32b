"""Provide the card on which a departing contact's roles are handed over, and start the dialogs that show it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import join_details
from secretariat.features.members_tab.ui.merge_consequences import build_wrapped_label
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.merge.rows import ContactAffiliation, DepartureImpact
from secretariat.ui import theme
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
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
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.segmented_control import SegmentedControl

HANDOVER_KEY = "settled"
"""Key of the handover card among the fields of its form."""

_STAYS = "stays"
_FOLLOWS = "follows"
_NO_SUCCESSOR = 0  # the value of « Seat to fill » among the ids of the colleagues
_MAX_NAME_LENGTH = 18
_LINE_HEIGHT = 52  # pixels per handover line


class ContactHandoverCard(CardPanel):
    """Let the user choose a successor, and the registrations and clubs that follow a departing contact.

    ``value()`` returns these choices as command fields. They survive a reload.
    """

    def __init__(self, *, is_death: bool = False) -> None:
        super().__init__(margins=(16, 2, 12, 2), spacing=0)
        self._is_death = is_death
        self.line_count = 0
        self.departure: DepartureImpact | None = None
        self.successor: ComboField | None = None
        self.registrations: dict[int, SegmentedControl] = {}
        self.clubs: dict[int, SegmentedControl] = {}

        # What the user chose, kept while the lines are rebuilt.
        self._chosen_successor_id: int | None = None
        self._registration_choices: dict[int, str] = {}
        self._club_choices: dict[int, str] = {}

    def value(self) -> dict[str, Any]:
        """Return the chosen successor, and the registrations and clubs that follow the contact."""

        def following_ids(choices: dict[int, SegmentedControl]) -> frozenset[int]:
            return frozenset(id_ for id_, segment in choices.items() if segment.current() == _FOLLOWS)

        successor_id = None
        if self.successor is not None and self.successor.value() != _NO_SUCCESSOR:
            successor_id = self.successor.value()
        registrations = following_ids(self.registrations)
        clubs = following_ids(self.clubs)
        return {"successor_id": successor_id, "registrations": registrations, "clubs": clubs}

    def set_departure(self, departure: DepartureImpact) -> None:
        """Show one line per role or registration of the departing contact."""
        if departure == self.departure:
            return

        self.departure = departure
        self.successor = None
        self.registrations = {}
        self.clubs = {}
        self.setFocusProxy(None)  # type: ignore[arg-type]
        clear_layout(self.content)

        lines = list(self._iter_line_widgets(departure))
        if not lines:
            lines.append(_build_line("check", _("Nothing else to decide"), None))
        for index, line in enumerate(lines):
            if index:
                self.add(divider_line())
            self.add(line)
        self.line_count = len(lines)
        show_added_widgets(self.content)

        self.setFocusProxy(self._find_first_control())  # type: ignore[arg-type]

    def _find_first_control(self) -> QWidget | None:
        if self.successor is not None:
            return self.successor
        segments = [*self.registrations.values(), *self.clubs.values()]
        return segments[0].findChildren(QWidget)[0] if segments else None

    def _iter_line_widgets(self, departure: DepartureImpact) -> Iterator[QWidget]:
        if departure.is_representative and not departure.has_firm_left:
            yield self._build_successor_line(departure)

        name = departure.former_firm.name
        stays = _("Stays with {name}", name=name) if len(name) <= _MAX_NAME_LENGTH else _("Stays there")
        for item in departure.registrations:
            yield _build_choice_line("calendar", item, stays, self.registrations, self._registration_choices)
        for item in departure.clubs:
            yield _build_choice_line("people", item, pgettext("firm", "Ends"), self.clubs, self._club_choices)

        for item in departure.seats:
            remark = None if self._is_death else label(_("to be decided"), "small")
            yield _build_line("alert", item.title, build_wrapped_label(item.detail, "small"), remark)
        for item in departure.others:
            yield _build_line("building", item.title, build_wrapped_label(item.detail, "small"))

    def _build_successor_line(self, departure: DepartureImpact) -> QWidget:
        title = _("Representative of {name}", name=departure.former_firm.name)
        names = {colleague.id: colleague.name for colleague in departure.colleagues}
        names[_NO_SUCCESSOR] = _("Seat to fill")
        field = with_accessible_name(ComboField(list(names.items())), title, width=220)
        hint = build_wrapped_label("", "small")

        if self._chosen_successor_id in names:
            field.set_value(self._chosen_successor_id)
        else:
            alternate_ids = (colleague.id for colleague in departure.colleagues if colleague.is_alternate)
            field.set_value(next(alternate_ids, _NO_SUCCESSOR))

        def remember_choice() -> None:
            self._chosen_successor_id = field.value()

        def update_hint() -> None:
            name = field.currentText()
            if field.value() == _NO_SUCCESSOR:
                hint.setText(_("No replacement is named. A task will remind you"))
            elif departure.is_convened:
                hint.setText(_("{name} will vote instead. A task will remind you to send the convocation", name=name))
            else:
                hint.setText(_("{name} receives the convocations and votes", name=name))

        field.currentIndexChanged.connect(lambda _index: update_hint())
        field.activated.connect(lambda _index: remember_choice())
        update_hint()
        self.successor = field
        return _build_line("usercheck", join_details(title, departure.assembly), hint, field)


def _build_choice_line(
    icon: str, item: ContactAffiliation, stays: str, segments: dict[int, SegmentedControl], choices: dict[int, str]
) -> QWidget:
    """Build the line of a registration or a club, with the choice whether it follows the contact if that is open.

    Args:
        stays: Label of the option not to follow.
        segments: Receives the line's control, by the item's id.
        choices: Holds and receives the user's choices, by the item's id.
    """
    if not item.is_open:
        return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"))

    segment = SegmentedControl(((_STAYS, stays), (_FOLLOWS, pgettext("firm", "Follows"))), name=item.title)
    segment.choose(choices.get(item.id, _FOLLOWS if item.follows else _STAYS))
    segment.chosen.connect(lambda key: choices.update({item.id: key}))
    segments[item.id] = segment
    return _build_line(icon, item.title, build_wrapped_label(item.detail, "small"), segment)


def _build_line(icon: str, title: str, detail: QWidget | None, trailing: QWidget | None = None) -> QWidget:
    labels: list[QWidget] = [build_wrapped_label(title, "medium")]
    if detail is not None:
        labels.append(detail)

    items: list[LayoutItem] = [
        ThemedIcon(icon, "warn" if icon == "alert" else "text2"),
        (column(*labels, spacing=0), 1),
    ]
    if trailing is not None:
        items.append(trailing)
    return wrap_layout(row(*items, spacing=12, margins=(0, 7, 0, 7)))


def compute_handover_dialog_size(width: int, base_height: int, handover: ContactHandoverCard) -> QSize:
    """Return a dialog size that is tall enough for all handover lines."""
    return QSize(width, theme.current().px(base_height + _LINE_HEIGHT * handover.line_count))


def start_handover_dialog(
    page: BaseMembersPage,
    dialog: FormDialog,
    handover: ContactHandoverCard,
    values: dict[str, Any],
    load_departure: Callable[..., DepartureImpact],
    *keys: str,
) -> None:
    """Open the dialog and reload its handover lines whenever one of the fields in ``keys`` changes.

    ``load_departure`` receives the values of those fields.
    """
    dialog.footer.insertWidget(0, ThemedIcon("undo"))
    dialog.footer.insertWidget(1, label(_("Can be undone"), "small"))
    live = LiveQuery(dialog, page.context)

    def reload_handover() -> None:
        typed = [dialog.form.value(key) for key in keys]
        live.set_query(lambda _app: load_departure(*typed), handover.set_departure, on_refused=_ignore_error)

    def on_field_changed(key: str) -> None:
        if key in keys:
            reload_handover()

    dialog.form.changed.connect(on_field_changed)
    dialog.begin(values)
    reload_handover()


def _ignore_error(_error: UserError) -> None:
    """Ignore the error of a contact that no longer exists: saving will report it."""
