"""Answers typed in a row: name, Entrée, number, Entrée; what was understood stands below each field."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.dues.commands import NoteHeadcounts
from secretariat.dues.rows.headcounts import HeadcountRow, HeadcountSheet
from secretariat.dues.rules.headcounts import is_surprising
from secretariat.dues.rules.scales import bracket_text
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dues.headcounts_words import consequence
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.live import Live
from secretariat.ui.members.controls import headcount_edit
from secretariat.ui.widgets.basics import KeyCap, boxed, button, column, label, row
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.recording import recorded_command

_SIDE_WIDTH = 210


class AnswerEntry(Card):
    """``recognised`` gives the line of a file whose member was found and noted here."""

    recognised = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__(margins=(16, 10, 16, 8))
        self._context = context
        self._sheet: HeadcountSheet | None = None
        self._rows: dict[int, HeadcountRow] = {}
        self._line: HeadcountRow | None = None  # of a file
        self._doubted: NoteHeadcounts | None = None
        self.member, self.count = PayerEdit(marks_first=True), headcount_edit()
        self.form = Form()
        self.form.add(
            "party_id",
            _("Member"),
            self.member,
            8,
            missing=_("Choose the member who answered."),
            check=self._known,
            help=_("Type a name, then Enter"),
        )
        self.form.add(
            "count",
            _("Employees declared"),
            self.count,
            4,
            check=self._understood,
            missing=_("Type a whole number of jobs, for example 38."),
        )
        self.note = button(_("Note it"), "primary", icon="check", on=self.submit)
        self.said = label("", "small")
        side = boxed(column(label(" ", "field"), row(self.note, KeyCap("Return"), None), self.said, None, spacing=4))
        side.setFixedWidth(_SIDE_WIDTH)
        self.add(row((self.form, 1), side, spacing=12))
        self.member.installEventFilter(self)
        self.member.value_changed.connect(self._go_on)
        self.count.value_changed.connect(self._follow)
        self.form.submitted.connect(self.submit)
        self._members = Live(self, context, lambda app: app.dues.payers(), self.member.set_payers)

    def show_sheet(self, sheet: HeadcountSheet) -> None:
        self._sheet, self._rows = sheet, {each.id: each for each in sheet.rows}
        self._follow()

    def begin(self, chosen: HeadcountRow) -> None:
        """Type the headcount of a member, or say whose a line of a file is."""
        self.count.set_value(chosen.declared)
        if chosen.basis is None:
            self._line = chosen
            self.member.set_value(None)
            self.form.focus("party_id")
            self.member.insert(chosen.name.partition(" · ")[0])
            self.member.selectAll()
        else:
            self._line = None
            self.member.show_payer(chosen.id, chosen.name, chosen.number)
            self.form.focus("count")
        self._follow()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """An Entrée too many does not lead to the number, where the next name would be typed."""
        is_enter = isinstance(event, QKeyEvent) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        return is_enter and not self.member.text() and not self.count.text()

    def _row(self) -> HeadcountRow | None:
        return self._rows.get(self.member.value() or 0)

    def _so_far(self) -> int | None:
        found = self._row()
        return None if found is None else found.known if found.declared is None else found.declared

    def _known(self, _party_id: int) -> tuple[str, str]:
        if (count := self._so_far()) is None:
            return "help", _("No headcount is known yet") if self._row() else _("It has no call by bracket this year")
        return "ok", ngettext("{count} employee so far", "{count} employees so far", count)

    def _understood(self, count: int) -> tuple[str, str] | None:
        found, so_far = self._row(), self._so_far()
        if found is None or self._sheet is None:
            return None
        if so_far is not None and self._doubted is not None and self._doubted.counts == {found.id: count}:
            return "warning", ngettext(
                "{count} employee so far: {typed}, is that right?",
                "{count} employees so far: {typed}, is that right?",
                so_far,
                typed=count,
            )
        return "ok", _("Bracket {bracket}", bracket=bracket_text(self._sheet.at(found, count).bracket))

    def _go_on(self, party_id: int | None) -> None:
        """Entrée on a name that is offered leads to the number, as on one that is typed whole."""
        if party_id is not None and self.member.hasFocus():
            self.form.focus("count")
        self._follow()

    def _follow(self, _value: object = None) -> None:
        """Say what is understood; what is wrong is said when its field is left."""
        found, count = self._row(), self.count.value()
        for key, field in self.form.fields.items():
            if self.form.value(key) is None:
                field.set_state("")
            else:
                self.form.validate(key)
        said = ""
        if self._sheet is not None and count is not None and self.member.value() is not None:
            said = consequence(self._sheet.at(found, count) if found else None, self._sheet.currency)
        self.said.setText(said)

    def submit(self) -> None:
        """Note the answer. The next name is typed at once, without waiting for the file."""
        if not self.member.text() and not self.count.text():
            self.form.focus("party_id")
            return
        command = recorded_command(
            self.form,
            lambda values: NoteHeadcounts(counts={values["party_id"]: values["count"]}),
            on_refused=lambda refusal: self.form.set_error("count", str(refusal)),
        )
        if command is None:
            return
        typed, so_far, line = self.form.values(), self._so_far(), self._line
        if so_far is not None and is_surprising(so_far, typed["count"]) and command != self._doubted:
            self._doubted = command
            self.form.validate("count")
            self.form.focus("count")
            return
        self._doubted = self._line = None
        self.form.set_values(dict.fromkeys(typed))
        self.form.focus("party_id")
        self._follow()

        def refused(refusal: Refusal) -> None:
            if not self.member.text():
                self.form.set_values(typed)
                self._line = line
            self._context.notify(str(refusal), kind="refused")

        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.dues.note_headcounts(command),
            on_refused=refused,
            owner=self,
            on_done=lambda _done: self.recognised.emit(line),
        )
