"""Edit the event settings: first month of the season, office closures and event kinds."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.features.events.commands.event_kinds import SaveEventKind
from secretariat.features.events.rows.kinds_and_venues import EventKindRow
from secretariat.features.events.rules import EventGroup
from secretariat.features.events.ui import event_text
from secretariat.features.recurrence.commands import SaveOfficeClosure
from secretariat.features.recurrence.rules import AssociationCalendar, OfficeClosureRow
from secretariat.features.recurrence.text import format_month_name
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_card import CardList, RecordEditCard
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.widgets.basic_controls import button, label, row, with_accessible_name
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField

if TYPE_CHECKING:
    from secretariat.application import Application


class EventsSection(SettingsSection):
    """Edit the event settings. The month is saved at once; each card has its own Save button."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("Events"))
        months = [(number, format_month_name(date(2000, number, 1))) for number in range(1, 13)]
        self.month = with_accessible_name(ComboField(months), _("A season begins in"), width=160)
        self.month.activated.connect(self._set_month)
        self.closings, self.kinds = (
            CardList(context.drafts, kind, partial(card_class, self), empty=_("None yet."), spacing=8)
            for kind, card_class in (("closing", OfficeClosureCard), ("event_kind", EventKindCard))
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
        self.run_query(lambda app: (app.recurrence.calendar(), app.events.kinds()), self._show)

    def _show(self, result: tuple[AssociationCalendar, Sequence[EventKindRow]]) -> None:
        calendar, kinds = result
        self.month.set_value(calendar.first_month)
        self.closings.show_rows(calendar.closings)
        self.kinds.show_rows(sorted(kinds, key=lambda kind: kind.kind_id or 0))  # a new one stays where it was typed

    def _set_month(self) -> None:
        month = self.month.value()
        self.run_change(lambda app: app.recurrence.set_first_month(month))


class OfficeClosureCard(RecordEditCard):
    """Edit the first and last date of a yearly office closure."""

    record: OfficeClosureRow | None

    def __init__(self, section: EventsSection, record: OfficeClosureRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position, margins=(8, 8, 8, 10), spacing=6)
        for key, title in (("starts_on", _("First day")), ("ends_on", _("Last day"))):
            day = DateEdit(DateTense.COMING, getattr(record, key, None), today=section.context.today)
            self.form.add(key, title, day, 6, required=True)
        self.add_footer(draft, _("each year"), {})

    def build_command(self, row_id: int | None, version: int | None) -> SaveOfficeClosure:
        return SaveOfficeClosure(id=row_id, version=version, **self.form.values())

    def execute_command(self, app: Application, command: SaveOfficeClosure) -> None:
        app.recurrence.save_closing(command)

    def delete_record(self, app: Application, row_id: int) -> None:
        app.recurrence.remove_closing(row_id)


class EventKindCard(RecordEditCard):
    """Edit an event kind. A built-in kind keeps its family, and can be hidden but not removed."""

    record: EventKindRow | None

    def __init__(self, section: EventsSection, record: EventKindRow | None, position: int, draft: str) -> None:
        super().__init__(section, record, position, margins=(8, 8, 8, 10), spacing=6)
        is_custom = record is None or record.kind_id is not None
        self.form.add("name", _("Name"), QLineEdit(record.name if record else ""), 8, required=True)
        family = ComboField([(key, text) for key, text in event_text.list_legend_items() if key != event_text.ASSEMBLY])
        family.set_value(record.family if record else EventGroup.GATHERING)
        family.setEnabled(is_custom)
        self.form.add("family", _("Family"), family, 4)
        self.is_offered = QCheckBox(_("offered"))
        self.is_offered.setChecked(record is None or record.is_offered)
        used = record.used_count if record else 0
        remove = self.add_footer(
            draft, ngettext("{count} event", "{count} events", used), {"is_offered": self.is_offered}
        )
        remove.setEnabled(is_custom and not used)

    def build_command(self, row_id: str | None, version: int | None) -> SaveEventKind:
        return SaveEventKind(key=row_id, version=version, is_offered=self.is_offered.isChecked(), **self.form.values())

    def execute_command(self, app: Application, command: SaveEventKind) -> None:
        app.events.save_kind(command)

    def delete_record(self, app: Application, row_id: str) -> None:
        app.events.remove_kind(row_id)
