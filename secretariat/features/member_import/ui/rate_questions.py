"""Ask about the rates and activities of a list that the association does not have."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.money import get_currency
from secretariat.features.member_import.amount_cells import split_priced_name
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.rows import (
    DefaultRateQuestion,
    ImportReport,
    RateAnswer,
    RateQuestion,
)
from secretariat.features.member_import.ui.question_rows import ImportChoiceRow, QuestionRowsPanel
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.value_edits import MoneyEdit

_NEW_RATE = ""  # the choice « Nouveau tarif », among the names of the existing ones
_NEW_SUPPLEMENT = " "  # no name is blank


class ImportRateRow(QWidget):
    """Ask whether one unknown rate or activity is new, or is one of ``names``: the existing ones and the list's."""

    changed = Signal()

    def __init__(self, question: RateQuestion, names: Sequence[str], currency: str, *, is_activity: bool) -> None:
        super().__init__()
        self.name = question.name
        self.is_activity = is_activity
        self.is_edited = False

        if is_activity:
            new_choices = [(_NEW_RATE, _("New activity")), (_NEW_SUPPLEMENT, _("New supplement"))]
        else:
            new_choices = [(_NEW_RATE, _("New rate"))]
        self.rate = ComboField([*new_choices, *((name, name) for name in names if name != self.name)])
        self.rate.setAccessibleName(_("Rate for “{name}”", name=self.name))
        self.amount = MoneyEdit(currency=get_currency(currency))
        self.amount.setAccessibleName(_("Amount"))
        self.amount.setPlaceholderText(_("Amount"))
        self.payer = ComboField([(False, _("per person"))])
        if is_activity:
            self.rate.setAccessibleName(_("Activity for “{name}”", name=self.name))
        else:
            self.payer.addItem(_("per household"), True)
        self.payer.setPlaceholderText(_("Choose…"))
        self.payer.setAccessibleName(_("Per person or per household"))

        for widget, width in ((self.rate, 180), (self.amount, 90), (self.payer, 140)):
            widget.setFixedWidth(theme.current().px(width))
        title = ngettext("“{name}” ({count} person)", "“{name}” ({count} people)", question.count, name=self.name)
        self.setLayout(row((ElidedLabel(title), 1), self.rate, self.amount, self.payer))

        self.rate.currentIndexChanged.connect(self._on_changed)
        self.payer.currentIndexChanged.connect(self._on_changed)
        self.amount.textChanged.connect(self._on_changed)
        self.show_proposal(question)

    def show_proposal(self, question: RateQuestion) -> None:
        """Fill in what the list suggests, unless the user has answered. This emits nothing."""
        if self.is_edited:
            return
        with QSignalBlocker(self):
            self.rate.set_value(_NEW_SUPPLEMENT if question.is_supplement else _NEW_RATE)
            self.amount.set_value(question.proposed_amount)
            self.payer.setCurrentIndex(self.payer.findData(question.is_per_household))
        self.is_edited = False  # filling the fields has set it

    def copy_answer(self, other: ImportRateRow) -> None:
        self.rate.set_value(other.rate.value())
        self.amount.set_value(other.amount.value())
        self.payer.setCurrentIndex(other.payer.currentIndex())

    @property
    def _is_new(self) -> bool:
        return self.rate.value() in (_NEW_RATE, _NEW_SUPPLEMENT)

    def _on_changed(self) -> None:
        self.is_edited = True
        for widget in (self.amount, self.payer):
            widget.setEnabled(self._is_new)
        self.changed.emit()

    def answer(self) -> RateAnswer | None:
        """Return the answer, or None while a new rate has no valid amount or no payer."""
        if not self._is_new:
            return RateAnswer(name=self.rate.value())
        if (amount := self.amount.value()) is None or amount < 0 or self.payer.currentIndex() < 0:
            return None
        name, _price = split_priced_name(self.name[:1].upper() + self.name[1:])
        return RateAnswer(
            name=name,
            amount=amount,
            is_per_household=bool(self.payer.value()),
            is_supplement=self.rate.value() == _NEW_SUPPLEMENT,
        )


class ImportRateQuestions(QuestionRowsPanel):
    """Ask once about each rate or activity of the list that the association does not have."""

    def __init__(self) -> None:
        self._heading = label("", "strong", wrap=True)
        super().__init__([self._heading], row_height=40)
        self.rows: list[ImportRateRow] = []

    def show_questions(self, report: ImportReport, source: MemberImportSource) -> None:
        """Show a row for each question. What was typed stays."""
        questions = (*report.rate_questions, *report.activity_questions)
        if [question.name for question in questions] == [rate_row.name for rate_row in self.rows]:
            self._update_proposals(report)
            return

        answered_before = self.answers() or self.answers(of_activities=True)
        edited = {(rate_row.name, rate_row.is_activity): rate_row for rate_row in self.rows if rate_row.is_edited}
        self.rows = []
        for names, asked, is_activity in (
            (source.rate_names, report.rate_questions, False),
            (report.activity_names, report.activity_questions, True),
        ):
            choices = (*names, *(question.name for question in asked))
            self.rows += [
                ImportRateRow(question, choices, source.currency, is_activity=is_activity) for question in asked
            ]

        for rate_row in self.rows:
            if former := edited.get((rate_row.name, rate_row.is_activity)):
                rate_row.copy_answer(former)
            rate_row.changed.connect(self.changed)

        self._heading.setText(self._format_heading(report))
        self._show_rows(self.rows)
        # The preview was made with other amounts than those now shown.
        if answered_before or any(rate_row.answer() for rate_row in self.rows):
            self.changed.emit()

    def _update_proposals(self, report: ImportReport) -> None:
        """Follow the prices of a new report, since an answer about a column may change them."""
        before = [rate_row.answer() for rate_row in self.rows]
        for rate_row, question in zip(self.rows, (*report.rate_questions, *report.activity_questions), strict=True):
            rate_row.show_proposal(question)
        if before != [rate_row.answer() for rate_row in self.rows]:
            self._heading.setText(self._format_heading(report))
            self.changed.emit()

    def _format_heading(self, report: ImportReport) -> str:
        if any(question.has_varying_price for question in (*report.rate_questions, *report.activity_questions)):
            return _("Some prices vary in your list. Enter the full price, or 0. Each member keeps the listed amount.")
        if report.activity_questions and all(rate_row.answer() for rate_row in self.rows):
            return _("These prices were worked out from your list. Check them.")
        if report.activity_questions:
            return _("These rates or activities do not exist yet. Enter their price, or choose one of yours.")
        if all(question.proposed_amount for question in report.rate_questions):
            return ngettext(
                "{count} rate will be created from your list. Check its amount.",
                "{count} rates will be created from your list. Check their amounts.",
                len(self.rows),
            )
        return _("These rates do not exist yet. Enter their amount, or choose one of yours.")

    def forget(self) -> None:
        self.rows = []
        self._show_rows(())

    def answers(self, *, of_activities: bool = False) -> dict[str, RateAnswer]:
        rows = (rate_row for rate_row in self.rows if rate_row.is_activity is of_activities)
        return {rate_row.name: answer for rate_row in rows if (answer := rate_row.answer())}

    def focus_problem(self) -> str:
        """Focus the first unanswered question and return what to do; empty if all are answered."""
        rows = {(rate_row.name, rate_row.is_activity): rate_row for rate_row in self.rows}
        for rate_row in self.rows:
            other = rows.get((rate_row.rate.value(), rate_row.is_activity))
            is_circular = other is not None and other.rate.value() == rate_row.name
            if rate_row.answer() is None and rate_row.amount.value() is not None and rate_row.payer.currentIndex() < 0:
                rate_row.payer.setFocus()
                return _("Say whether the rate “{name}” is paid per person or per household.", name=rate_row.name)
            if rate_row.answer() is None or is_circular:
                rate_row.amount.setFocus()
                if rate_row.is_activity:
                    return _(
                        "Enter the price of “{name}” (0 if it is free), or choose one of your activities.",
                        name=rate_row.name,
                    )
                return _("Enter the amount of the rate “{name}”, or choose one of your rates.", name=rate_row.name)
        return ""


class ImportDefaultRate(Panel):
    """The question of the rate of the new members for whom the list gives none. It proposes no answer."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=0)
        self.choice = ImportChoiceRow(_("Rate"))
        hint = label(_("If their rates differ, add a column “Rate” to your file."), "small", wrap=True)
        self.add(self.choice, hint)
        self.choice.answer.currentIndexChanged.connect(self.changed)
        self.hide()

    def show_question(self, question: DefaultRateQuestion | None) -> None:
        """Show the question, or hide the panel. The answer stays while it is one of the choices."""
        names = question.choices if question else ()
        chosen = self.choice.answer.value()
        with QSignalBlocker(self.choice.answer):
            self.choice.answer.set_options([(None, _("Choose…")), *((name, name) for name in names)])
            self.choice.answer.set_value(chosen if chosen in names else None)
        self.choice.ask(question.text if question else "")
        self.setVisible(question is not None)

    def focus_problem(self) -> str:
        """Focus the question if it waits for an answer, and return what to do; empty otherwise."""
        if self.isHidden() or self.choice.answer.value() is not None:
            return ""
        self.choice.answer.setFocus()
        return _("Choose the rate of the new members.")
