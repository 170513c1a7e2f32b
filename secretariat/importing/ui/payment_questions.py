"""Ask in one card what a list does not say about its money."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from functools import partial

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtWidgets import QCheckBox, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency
from secretariat.importing.payment_questions import (
    NONE_DEPOSITED,
    PaymentAnswers,
    PaymentQuestions,
    RefundDateError,
    RefundQuestion,
)
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import clear_layout, column, label, row, show_added_widgets, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.layout_containers import Panel

_NONE, _SOME, _ALL = range(3)  # which cheques are deposited


class PaymentQuestionsCard(Panel):
    """Ask which cheques are deposited, when each refund was made, and whether a campaign has instalments.

    The card is hidden without questions. An answer is kept until ``forget``, even while its question is not shown.
    """

    changed = Signal()

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__("soft", margins=(14, 8, 14, 8), spacing=6)
        self._today = today
        self._questions = PaymentQuestions()
        self._is_deposit_answered = False
        self._typed_refund_dates: dict[str, date | None] = {}
        self._refund_texts: list[str] = []
        self.refund_dates: dict[str, DateEdit] = {}

        self.cheques_text = label("", "strong", wrap=True)
        self.in_hand_text = label("", "small", wrap=True)
        self.deposited = ComboField([(_NONE, _("No, not yet")), (_SOME, _("Those received up to")), (_ALL, _("Yes"))])
        self.deposited.setAccessibleName(_("Deposited cheques"))
        self.deposited.setFixedWidth(theme.current().px(270))
        self.deposited_until = self._build_date_edit(None, _("Those received up to"))
        texts = column(self.cheques_text, self.in_hand_text, spacing=0)
        self._cheques = wrap_layout(row((texts, 1), self.deposited, self.deposited_until))

        self._refund_rows = column(spacing=4)
        heading = label(_("On which day was each refund made?"), "strong", wrap=True)
        self.old_export = QCheckBox(_("The list that I imported before was exported earlier than this refund"))
        self._refunds = wrap_layout(column(heading, self._refund_rows, self.old_export, spacing=4))

        question = _("Can this campaign be paid in instalments?")
        self.instalments = ComboField([(None, _("Choose…")), (False, _("No")), (True, _("Yes"))])
        self.instalments.setAccessibleName(question)
        self.instalments.setFixedWidth(theme.current().px(270))
        self._instalments = wrap_layout(row((label(question, "strong", wrap=True), 1), self.instalments))
        self.awaited_text = label(
            _("You will then be asked for HelloAsso’s list of payments, which gives the amounts received."), wrap=True
        )

        self.add(self._cheques, self._refunds, self._instalments, self.awaited_text)
        self.deposited.currentIndexChanged.connect(self._on_deposit_answered)
        self.deposited_until.value_changed.connect(self._on_deposit_answered)
        self.instalments.currentIndexChanged.connect(self.changed)
        self.old_export.clicked.connect(self.changed)
        self.hide()

    def show_questions(self, questions: PaymentQuestions, currency: str) -> None:
        self._questions = questions
        self._show_cheques(currency)
        self._show_refunds(currency)
        self._offer_old_export()
        self._instalments.setVisible(questions.asks_instalments)
        self.awaited_text.setVisible(questions.awaited_count > 0)
        self.setVisible(
            any((questions.cheques, questions.refunds, questions.asks_instalments, questions.awaited_count))
        )

    def answers(self) -> PaymentAnswers:
        """Return the answers, with the date that is shown for each refund."""
        refund_dates = self._typed_refund_dates | {key: field.value() for key, field in self.refund_dates.items()}
        return PaymentAnswers(
            deposited_until=self._read_deposit_date() if self._is_deposit_answered else None,
            refund_dates={key: day for key, day in refund_dates.items() if day},
            has_instalments=self.instalments.value(),
            was_export_old=self.old_export.isChecked(),
        )

    def forget(self) -> None:
        """Forget the answers about the previous file."""
        self._is_deposit_answered = False
        self._typed_refund_dates = {}
        self.old_export.setChecked(False)
        with QSignalBlocker(self.instalments):
            self.instalments.set_value(None)
        self.show_questions(PaymentQuestions(), "EUR")

    def focus_problem(self) -> str:
        """Focus the first missing or impossible answer, and return what to do; empty if there is none."""
        if self._questions.cheques and self._read_deposit_date() is None:
            self.deposited_until.setFocus()
            return _("Enter the date up to which the cheques are deposited.")

        for refund in self._questions.refunds:
            if problem := self._find_refund_problem(refund):
                self.refund_dates[refund.key].setFocus()
                return problem

        if self._questions.asks_instalments and self.instalments.value() is None:
            self.instalments.setFocus()
            return _("First say whether this campaign can be paid in instalments.")
        return ""

    def _find_refund_problem(self, refund: RefundQuestion) -> str:
        day = self.refund_dates[refund.key].value()
        if day is None:
            return _("Enter the date of each refund.")
        try:
            refund.check(day, self._today(), was_export_old=self.old_export.isChecked())
        except RefundDateError as error:
            return str(error)
        return ""

    def _show_cheques(self, currency: str) -> None:
        cheques = self._questions.cheques
        in_hand = self._questions.cheques_in_hand
        self._cheques.setVisible(bool(cheques))
        if not cheques:
            return

        question = ngettext(
            "Is the cheque of {amount} already deposited at the bank?",
            "Are the {count} cheques ({amount}) already deposited at the bank?",
            len(cheques),
            amount=format_money(sum((cheque.amount for cheque in cheques), Decimal(0)), get_currency(currency)),
        )
        self.cheques_text.setText(question)
        self.in_hand_text.setText(
            ngettext("{count} cheque will await a slip.", "{count} cheques will await a slip.", len(in_hand))
        )
        self.in_hand_text.setVisible(bool(in_hand))
        if self._is_deposit_answered:
            return

        choice = _SOME if in_hand else _ALL
        if len(in_hand) == len(cheques):
            choice = _NONE
        with QSignalBlocker(self.deposited), QSignalBlocker(self.deposited_until):
            self.deposited.set_value(choice)
            self.deposited_until.set_value(self._questions.deposited_until)
        self.deposited_until.setVisible(choice == _SOME)

    def _read_deposit_date(self) -> date | None:
        days = {_NONE: NONE_DEPOSITED, _SOME: self.deposited_until.value(), _ALL: self._today()}
        return days[self.deposited.value()]

    def _on_deposit_answered(self) -> None:
        self._is_deposit_answered = True
        self.deposited_until.setVisible(self.deposited.value() == _SOME)
        if self._read_deposit_date() is not None:
            self.changed.emit()

    def _show_refunds(self, currency: str) -> None:
        refunds = self._questions.refunds
        self._refunds.setVisible(bool(refunds))
        texts = [refund.describe(currency) for refund in refunds]
        if texts == self._refund_texts:  # she may be typing in one of the rows
            return

        self._refund_texts = texts
        self.refund_dates = {}
        clear_layout(self._refund_rows)
        for refund, text in zip(refunds, texts, strict=True):
            self._refund_rows.addWidget(self._build_refund_row(refund, text))
        show_added_widgets(self._refund_rows)

    def _build_refund_row(self, refund: RefundQuestion, text: str) -> QWidget:
        proposed = None if refund.needs_date else refund.day
        field = self._build_date_edit(self._typed_refund_dates.get(refund.key) or proposed, text)
        field.requires_year = refund.needs_date
        field.value_changed.connect(partial(self._on_refund_dated, refund))
        self.refund_dates[refund.key] = field
        return wrap_layout(row((label(text, wrap=True), 1), field))

    def _on_refund_dated(self, refund: RefundQuestion, day: date | None) -> None:
        self._typed_refund_dates[refund.key] = day
        self._offer_old_export()
        if not self._find_refund_problem(refund):
            self.changed.emit()

    def _offer_old_export(self) -> None:
        """Ask about the day of an earlier export only while it rules out the date of a refund."""
        days = ((refund, self.refund_dates[refund.key].value()) for refund in self._questions.refunds)
        self.old_export.setVisible(any(day and refund.is_contradicted(day, self._today()) for refund, day in days))

    def _build_date_edit(self, day: date | None, name: str) -> DateEdit:
        field = DateEdit(DateTense.PAST, day, today=self._today)
        field.setFixedWidth(theme.current().px(140))
        field.setAccessibleName(name)
        return field
