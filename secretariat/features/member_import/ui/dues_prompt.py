"""Ask whether the payments of an imported list are recorded."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.member_import.rows import (
    ListedPaymentsSummary,
    get_default_payment_date,
)
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    label,
    row,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import Panel


class ImportDuesPrompt(Panel):
    """Ask whether dues marked as paid in the file become payments, and their date. Enter accepts, Delete declines."""

    answered = Signal(bool)

    def __init__(self, context: UiContext) -> None:
        super().__init__("soft", margins=(14, 10, 14, 10))
        self.is_open = True
        self._asks_date = False
        self._seasons_to_date: tuple[str, ...] = ()
        self._context = context

        self.text = label("", "strong", wrap=True)
        self.paid_on = DateEdit(DateTense.PAST, get_default_payment_date(context.today()), today=context.today)
        self.paid_on.setFixedWidth(theme.current().px(140))
        self._date_label = label(_("Date of the payments"), "small")
        self._date_label.setBuddy(self.paid_on)
        self.paid_on.setAccessibleName(self._date_label.text())
        self.paid_on.setToolTip(_("Used for the payments that have no date in the list."))

        self.buttons = {
            True: button(_("Record the payments"), icon="check", on=lambda: self.answered.emit(True)),
            False: button(_("Do not record them"), "quiet", on=lambda: self.answered.emit(False)),
        }
        self._caps = {True: KeyCap("Return"), False: KeyCap("Delete")}
        parts: list[QWidget] = []
        for answer, answer_button in self.buttons.items():
            parts += [answer_button, self._caps[answer]]

        self.source = label("", "small", wrap=True)
        self.add(row((column(self.text, self.source, spacing=2), 1), self._date_label, self.paid_on, *parts))
        self.date_hint = label("", "small", tone="warn", wrap=True)
        self.add(self.date_hint)

    def set_compact(self, is_compact: bool) -> None:
        """Hide the explanation and reduce the margins, for a short window. The tooltip keeps the explanation."""
        self.source.setVisible(not is_compact)
        if (layout := self.layout()) is not None:
            vertical = 4 if is_compact else 10
            layout.setContentsMargins(*(theme.current().px(margin) for margin in (14, vertical, 14, vertical)))

    def show_question(self, payments: ListedPaymentsSummary, answer: bool | None) -> None:
        """Show the question, or the given answer with a button to reverse it. Without payments, hide the panel."""
        may_record = self._context.opened.imports.may_record_payments
        answer = answer if may_record else False
        self.is_open = answer is None

        text_by_answer = {
            None: payments.question,
            True: ngettext("The payment will be imported.", "The {count} payments will be imported.", payments.count),
            False: _("The payments will not be imported."),
        }
        self.text.setText(text_by_answer[answer])
        self.source.setText(payments.detail)
        self.setToolTip(payments.detail)

        self._asks_date = payments.has_undated and answer is True
        for widget in (self._date_label, self.paid_on):
            widget.setVisible(self._asks_date)
        self._follow_seasons(payments.seasons_to_date)

        for value, answer_button in self.buttons.items():
            answer_button.setVisible(may_record and value is not answer)
            self._caps[value].setVisible(self.is_open)
        self.setVisible(bool(payments.count))

    def _follow_seasons(self, seasons_to_date: tuple[str, ...]) -> None:
        """Empty the date and say why when it decides the financial year; propose it again when it does not."""
        if seasons_to_date != self._seasons_to_date:  # a typed date stays through the other answers
            self._seasons_to_date = seasons_to_date
            self.paid_on.requires_year = bool(seasons_to_date)
            self.paid_on.set_value(None if seasons_to_date else get_default_payment_date(self._context.today()))

        self.date_hint.setVisible(bool(seasons_to_date))
        if seasons_to_date:
            hint = _(
                "The date of the payments for {seasons} decides their financial year.",
                seasons=format_list(seasons_to_date),
            )
            self.date_hint.setText(hint)

    def focus_problem(self) -> str:
        """Focus the open question or an invalid date, and return what to do; empty otherwise."""
        if self.is_open and not self.isHidden():  # never record or drop payments without an explicit answer
            self.buttons[True].setFocus()
            return _("First choose whether to import the payments.")
        if not self._asks_date or self.paid_on.value() is not None:
            return ""
        self.paid_on.setFocus()
        if self._seasons_to_date:
            return _("Enter the date on which the payments were received, with its year.")
        return _("Enter the date of the payments: today or an earlier day.")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Answer no on Delete while the question is open."""
        if event.key() == Qt.Key.Key_Delete and self.is_open:
            self.answered.emit(False)
        else:
            super().keyPressEvent(event)
