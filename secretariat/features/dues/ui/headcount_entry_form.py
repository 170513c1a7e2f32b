"""Enter the headcount that one member declared, and show its effect on the due."""

from __future__ import annotations

from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.name_matching import NameChoice
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import RecordHeadcounts
from secretariat.features.dues.rows.headcounts import DueHeadcountRow, HeadcountDetail
from secretariat.features.dues.rules.headcount_corrections import (
    HeadcountOutcome,
    is_suspicious_headcount,
)
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.members.ui.shared.field_widgets import build_headcount_edit
from secretariat.features.members.ui.shared.member_choices import build_payer_picker, describe_payer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    label,
    row,
    wrap_layout,
)
from secretariat.ui.widgets.form_to_command import build_command_from_form
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    pass

_SIDE_WIDTH = 210


def format_headcount_effect(row: DueHeadcountRow | None, currency: str) -> str:
    """Format the effect of a headcount on a due, such as « 300,00 € de plus : 600,00 € ».

    Without a row, the text states that the headcount will be used for the next call.
    """
    if row is None or row.outcome is HeadcountOutcome.NEXT_CALL:
        return _("Will be used for the next dues")
    if not row.change:
        return _(HeadcountOutcome.SAME.label)
    values = {"amount": format_money(abs(row.change), currency), "price": format_money(row.price, currency)}
    return _("{amount} more: {price}", **values) if row.change > 0 else _("{amount} less: {price}", **values)


class HeadcountEntryForm(CardPanel):
    """Enter a member's headcount; ``recognised`` carries the imported line that was resolved, if any."""

    recognised = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__(margins=(16, 10, 16, 8))
        self._context = context
        self._detail: HeadcountDetail | None = None
        self._rows: dict[int, DueHeadcountRow] = {}
        self._imported_line: DueHeadcountRow | None = None
        self._to_confirm: RecordHeadcounts | None = None
        self.member = build_payer_picker()
        self.count_edit = build_headcount_edit()
        self.form = FormWidget()

        self.form.add(
            "party_id",
            _("Member"),
            self.member,
            8,
            missing=_("Choose the member who answered."),
            check=self._get_member_hint,
            help=_("Type a name, then Enter"),
        )
        self.form.add(
            "count",
            _("Employees declared"),
            self.count_edit,
            4,
            check=self._get_count_hint,
            missing=_("Enter a whole number of employees, for example 38."),
        )

        self.save_button = button(_("Save the headcount"), "primary", icon="check", on=self.submit)
        self.effect_label = label("", "small", wrap=True)
        side = wrap_layout(
            column(
                label(" ", "field"), row(self.save_button, KeyCap("Return"), None), self.effect_label, None, spacing=4
            )
        )
        side.setFixedWidth(_SIDE_WIDTH)
        self.add(row((self.form, 1), side, spacing=12))

        self.member.installEventFilter(self)
        self.member.value_changed.connect(self._on_member_changed)
        self.count_edit.value_changed.connect(self._update_hints)
        self.form.submitted.connect(self.submit)
        self._members = LiveQuery(
            self, context, lambda app: tuple(map(describe_payer, app.dues.payers())), self.member.set_choices
        )

    def show_detail(self, detail: HeadcountDetail) -> None:
        """Use newly loaded headcounts for the feedback under the fields."""
        self._detail = detail
        self._rows = {entry.id: entry for entry in detail.rows}
        self._update_hints()

    @needs(Permission.COMMON)
    def begin_entry(self, chosen: DueHeadcountRow) -> None:
        """Start entering a member's headcount, or choosing the member for an unmatched imported line."""
        self.count_edit.set_value(chosen.declared)
        if chosen.is_unmatched:
            self._imported_line = chosen
            self.member.set_value(None)
            self.form.focus("party_id")
            self.member.insert(chosen.name.partition(" · ")[0])  # an invalid headcount may follow the name
            self.member.selectAll()
        else:
            self._imported_line = None
            self.member.add_choice(NameChoice(chosen.id, chosen.name, number=chosen.number))
            self.member.set_value(chosen.id)
            self.form.focus("count")
        self._update_hints()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Swallow Enter in an empty form, so that the next name is not typed into the number field."""
        is_enter = isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        return is_enter and self._is_blank

    @property
    def _is_blank(self) -> bool:
        return not self.member.text() and not self.count_edit.text()

    def _get_member_row(self) -> DueHeadcountRow | None:
        party_id = self.member.known_value()
        return None if party_id is None else self._rows.get(party_id)

    def _get_previous_count(self) -> int | None:
        entry = self._get_member_row()
        if entry is None:
            return None
        if entry.declared is None:
            return entry.known
        return entry.declared

    def _get_member_hint(self, _party_id: int) -> tuple[str, str]:
        if (count := self._get_previous_count()) is None:
            if self._get_member_row():
                return "help", _("No headcount is known yet")
            return "help", _("This year’s dues do not depend on its headcount")
        return "ok", ngettext("{count} employee so far", "{count} employees so far", count)

    def _get_count_hint(self, count: int) -> tuple[str, str] | None:
        entry = self._get_member_row()
        previous = self._get_previous_count()
        if entry is None or self._detail is None:
            return None

        if previous is not None and self._to_confirm is not None and self._to_confirm.counts == {entry.id: count}:
            return "warning", ngettext(
                "The headcount would go from {count} to {typed}. Check this number.",
                "The headcount would go from {count} to {typed}. Check this number.",
                previous,
                typed=count,
            )
        return "ok", _("Bracket {bracket}", bracket=format_bracket(self._detail.apply_headcount(entry, count).bracket))

    def _on_member_changed(self, party_id: int | None) -> None:
        """Move to the number field once a member is chosen, including from the suggestions."""
        if party_id is not None and self.member.hasFocus():
            self.form.focus("count")
        self._update_hints()

    def _update_hints(self, _value: object = None) -> None:
        """Update the hints; errors appear only when a field loses focus."""
        entry = self._get_member_row()
        count = self.count_edit.value()

        for key, field in self.form.fields.items():
            if self.form.value(key) is None:
                field.set_state("")
            else:
                self.form.validate(key)

        effect = ""
        if self._detail is not None and count is not None and self.member.known_value() is not None:
            effect = format_headcount_effect(
                self._detail.apply_headcount(entry, count) if entry else None, self._detail.currency
            )
        self.effect_label.setText(effect)

    def submit(self) -> None:
        """Record the headcount in the background and clear the form for the next one.

        A suspicious value must be submitted twice.
        """
        if self._is_blank:
            self.form.focus("party_id")
            return

        command = build_command_from_form(
            self.form,
            lambda values: RecordHeadcounts(counts={values["party_id"]: values["count"]}),
            on_refused=lambda error: self.form.set_error("count", str(error)),
        )
        if command is None:
            return

        entered = self.form.values()
        previous = self._get_previous_count()
        line = self._imported_line
        if previous is not None and is_suspicious_headcount(previous, entered["count"]) and command != self._to_confirm:
            self._to_confirm = command
            self.form.validate("count")
            self.form.focus("count")
            return

        self._to_confirm = self._imported_line = None
        self.form.set_values(dict.fromkeys(entered))
        self.form.focus("party_id")
        self._update_hints()

        def on_error(error: UserError) -> None:
            if not self.member.text():
                self.form.set_values(entered)
                self._imported_line = line
            self._context.notify(str(error), kind="refused")

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.dues.record_headcounts(command),
            on_refused=on_error,
            owner=self,
            on_done=lambda _done: self.recognised.emit(line),
        )
