"""Enter headcounts quickly by keyboard (name, Enter, number, Enter), with feedback under each field."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.features.dues.commands import RecordHeadcounts
from secretariat.features.dues.rows.declared_headcounts import DueHeadcountRow, HeadcountDetail
from secretariat.features.dues.rules.headcount_corrections import is_suspicious_headcount
from secretariat.features.dues.rules.scale_brackets import format_bracket
from secretariat.features.dues.ui.headcount_columns import format_headcount_effect
from secretariat.features.members.ui.shared.code_and_picker_fields import build_headcount_edit
from secretariat.features.members.ui.shared.member_search_field import PayerEdit
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, label, row, wrap_layout
from secretariat.ui.widgets.form_to_command import build_command_from_form
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIDE_WIDTH = 210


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
        self.member, self.count = PayerEdit(marks_first=True), build_headcount_edit()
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
            self.count,
            4,
            check=self._get_count_hint,
            missing=_("Type a whole number of jobs, for example 38."),
        )
        self.note = button(_("Note it"), "primary", icon="check", on=self.submit)
        self.effect_label = label("", "small")
        side = wrap_layout(
            column(label(" ", "field"), row(self.note, KeyCap("Return"), None), self.effect_label, None, spacing=4)
        )
        side.setFixedWidth(_SIDE_WIDTH)
        self.add(row((self.form, 1), side, spacing=12))
        self.member.installEventFilter(self)
        self.member.value_changed.connect(self._on_member_changed)
        self.count.value_changed.connect(self._update_hints)
        self.form.submitted.connect(self.submit)
        self._members = LiveQuery(self, context, lambda app: app.dues.payers(), self.member.set_payers)

    def show_detail(self, detail: HeadcountDetail) -> None:
        """Use newly loaded headcounts for the feedback under the fields."""
        self._detail, self._rows = detail, {entry.id: entry for entry in detail.rows}
        self._update_hints()

    def begin_entry(self, chosen: DueHeadcountRow) -> None:
        """Start entering a member's headcount, or choosing the member for an unmatched imported line."""
        self.count.set_value(chosen.declared)
        if chosen.basis is None:
            self._imported_line = chosen
            self.member.set_value(None)
            self.form.focus("party_id")
            self.member.insert(chosen.name.partition(" · ")[0])
            self.member.selectAll()
        else:
            self._imported_line = None
            self.member.show_payer(chosen.id, chosen.name, chosen.number)
            self.form.focus("count")
        self._update_hints()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Swallow Enter in an empty form, so that the next name is not typed into the number field."""
        is_enter = isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        return is_enter and not self.member.text() and not self.count.text()

    def _get_member_row(self) -> DueHeadcountRow | None:
        return self._rows.get(self.member.value() or 0)

    def _get_previous_count(self) -> int | None:
        entry = self._get_member_row()
        return None if entry is None else entry.known if entry.declared is None else entry.declared

    def _get_member_hint(self, _party_id: int) -> tuple[str, str]:
        if (count := self._get_previous_count()) is None:
            return "help", _("No headcount is known yet") if self._get_member_row() else _(
                "It has no call by bracket this year"
            )
        return "ok", ngettext("{count} employee so far", "{count} employees so far", count)

    def _get_count_hint(self, count: int) -> tuple[str, str] | None:
        entry, previous = self._get_member_row(), self._get_previous_count()
        if entry is None or self._detail is None:
            return None
        if previous is not None and self._to_confirm is not None and self._to_confirm.counts == {entry.id: count}:
            return "warning", ngettext(
                "{count} employee so far: {typed}, is that right?",
                "{count} employees so far: {typed}, is that right?",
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
        entry, count = self._get_member_row(), self.count.value()
        for key, field in self.form.fields.items():
            if self.form.value(key) is None:
                field.set_state("")
            else:
                self.form.validate(key)
        effect = ""
        if self._detail is not None and count is not None and self.member.value() is not None:
            effect = format_headcount_effect(
                self._detail.apply_headcount(entry, count) if entry else None, self._detail.currency
            )
        self.effect_label.setText(effect)

    def submit(self) -> None:
        """Record the headcount in the background and clear the form for the next one.

        A suspicious value must be submitted twice.
        """
        if not self.member.text() and not self.count.text():
            self.form.focus("party_id")
            return
        command = build_command_from_form(
            self.form,
            lambda values: RecordHeadcounts(counts={values["party_id"]: values["count"]}),
            on_refused=lambda error: self.form.set_error("count", str(error)),
        )
        if command is None:
            return
        entered, previous, line = self.form.values(), self._get_previous_count(), self._imported_line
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
