"""What events are planned with: the first month of a season, the closings of the office, the kinds of event."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.base.dates import Tense
from secretariat.base.i18n import _, ngettext
from secretariat.events.commands.kinds import SaveKind
from secretariat.events.rows.kinds import KindRow
from secretariat.events.rules import EventGroup
from secretariat.seasons.commands import SaveClosing
from secretariat.seasons.phrases import month_name
from secretariat.seasons.rules import Calendar, ClosingRow
from secretariat.ui.context import UiContext
from secretariat.ui.events import words
from secretariat.ui.settings.cards import CardList, RowCard
from secretariat.ui.settings.section import Section
from secretariat.ui.widgets.basics import button, label, named, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField

if TYPE_CHECKING:
    from secretariat.application import Application


class EventsSection(Section):
    """The month is recorded at once; a closing and a kind by the button of their card."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(context, window, _("Events"))
        months = [(number, month_name(date(2000, number, 1))) for number in range(1, 13)]
        self.month = named(ComboField(months), _("A season begins in"), width=160)
        self.month.activated.connect(self._set_month)
        self.closings, self.kinds = (
            CardList(context.drafts, kind, partial(made, self), empty=_("None yet."), spacing=8)
            for kind, made in (("closing", ClosingCard), ("event_kind", KindCard))
        )
        self.add_closing = button(_("Add a closing"), icon="plus", on=self.closings.add)
        self.add_kind = button(_("Add a kind"), icon="plus", on=self.kinds.add)
        self.body.add(
            row(label(_("A season begins in")), self.month, None),
            8,
            row(label(_("Closings of the office"), "sub"), None, self.add_closing),
            label(_("The same days each year: “Do again…” ticks no date there."), "muted", wrap=True),
            self.closings,
            8,
            row(label(_("Kinds of event"), "sub"), None, self.add_kind),
            label(_("Name them as you do. The family gives the colour and the filter."), "muted", wrap=True),
            self.kinds,
            None,
        )

    def load(self) -> None:
        self.read(lambda app: (app.seasons.calendar(), app.events.kinds()), self._show)

    def _show(self, found: tuple[Calendar, Sequence[KindRow]]) -> None:
        calendar, kinds = found
        self.month.set_value(calendar.first_month)
        self.closings.show_rows(calendar.closings)
        self.kinds.show_rows(sorted(kinds, key=lambda each: each.kind_id or 0))  # a new one stays where it was typed

    def _set_month(self) -> None:
        month = self.month.value()
        self.change(lambda app: app.seasons.set_first_month(month))


class ClosingCard(RowCard):
    """From one day to another."""

    shown: ClosingRow | None

    def __init__(self, section: EventsSection, shown: ClosingRow | None, position: int, draft: str) -> None:
        super().__init__(section, shown, position, margins=(8, 8, 8, 10), spacing=6)
        for key, title in (("starts_on", _("First day")), ("ends_on", _("Last day"))):
            day = DateEdit(Tense.COMING, getattr(shown, key, None), today=section.context.today)
            self.form.add(key, title, day, 6, required=True)
        self.foot(draft, _("each year"), {})

    def command(self, row_id: int | None, version: int | None) -> SaveClosing:
        return SaveClosing(id=row_id, version=version, **self.form.values())

    def perform(self, app: Application, command: SaveClosing) -> None:
        app.seasons.save_closing(command)

    def withdraw(self, app: Application, row_id: int) -> None:
        app.seasons.remove_closing(row_id)


class KindCard(RowCard):
    """A kind with its family; one that came with the program keeps its family, and is put away, not removed."""

    shown: KindRow | None

    def __init__(self, section: EventsSection, shown: KindRow | None, position: int, draft: str) -> None:
        super().__init__(section, shown, position, margins=(8, 8, 8, 10), spacing=6)
        is_own = shown is None or shown.kind_id is not None
        self.form.add("name", _("Name"), QLineEdit(shown.name if shown else ""), 8, required=True)
        family = ComboField([(key, text) for key, text in words.legend() if key != words.ASSEMBLY])
        family.set_value(shown.family if shown else EventGroup.GATHERING)
        family.setEnabled(is_own)
        self.form.add("family", _("Family"), family, 4)
        self.is_offered = QCheckBox(_("offered"))
        self.is_offered.setChecked(shown is None or shown.is_offered)
        used = shown.used_count if shown else 0
        remove = self.foot(draft, ngettext("{count} event", "{count} events", used), {"is_offered": self.is_offered})
        remove.setEnabled(is_own and not used)

    def command(self, row_id: str | None, version: int | None) -> SaveKind:
        return SaveKind(key=row_id, version=version, is_offered=self.is_offered.isChecked(), **self.form.values())

    def perform(self, app: Application, command: SaveKind) -> None:
        app.events.save_kind(command)

    def withdraw(self, app: Application, row_id: str) -> None:
        app.events.remove_kind(row_id)
