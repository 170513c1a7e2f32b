"""Ask the questions that concern a whole imported list: its season, prices, households and payments."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QSizePolicy, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import _, ngettext
from secretariat.core.money import get_currency
from secretariat.features.member_import.amount_cells import split_priced_name
from secretariat.features.member_import.commands import MemberImportSource
from secretariat.features.member_import.rows import (
    DepositQuestion,
    ImportProposal,
    ImportReport,
    ListedPaymentsSummary,
    ListedSeasonSummary,
    RateAnswer,
    RateQuestion,
    get_default_payment_date,
)
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.value_edits import MoneyEdit

_MARGINS = (14, 8, 14, 8)
_NEW_RATE = ""
_NO_SEASON = 0


class _RowsPanel(Panel):
    """Show a heading above rows of equal height, or nothing without rows."""

    changed = Signal()

    def __init__(self, heading: Sequence[QWidget], row_height: int) -> None:
        super().__init__("soft", margins=_MARGINS, spacing=4)
        self._row_height = row_height
        self._rows = column(spacing=0)
        self.add(row((heading[0], 1), *heading[1:]), self._rows)
        self.hide()

    def _show_rows(self, rows: Sequence[QWidget]) -> None:
        clear_layout(self._rows)
        for widget in rows:
            widget.setFixedHeight(theme.current().px(self._row_height))
            self._rows.addWidget(widget)
        show_added_widgets(self._rows)
        self.setVisible(bool(rows))


class ImportRateRow(QWidget):
    """Ask whether one unknown rate or activity is an existing one or a new one."""

    changed = Signal()

    def __init__(self, question: RateQuestion, names: Sequence[str], currency: str, *, is_activity: bool) -> None:
        super().__init__()
        self.name = question.name
        self.is_activity = is_activity
        self.is_edited = False

        new_text = _("New activity") if is_activity else _("New rate")
        self.rate = ComboField([(_NEW_RATE, new_text), *((name, name) for name in names)])
        self.rate.setAccessibleName(_("Rate for “{name}”", name=self.name))
        self.amount = MoneyEdit(currency=get_currency(currency))
        self.amount.setAccessibleName(_("Amount"))
        self.amount.setPlaceholderText(_("Amount"))
        self.payer = ComboField([(False, _("per person"))])
        if is_activity:
            self.rate.setAccessibleName(_("Activity for “{name}”", name=self.name))
        else:
            self.payer.addItem(_("per household"), True)
        self.payer.setAccessibleName(_("Per person or per household"))

        for widget, width in ((self.rate, 160), (self.amount, 90), (self.payer, 140)):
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
            self.amount.set_value(question.proposed_amount)
            self.payer.set_value(question.is_per_household)
        self.is_edited = False

    def copy_answer(self, other: ImportRateRow) -> None:
        self.rate.set_value(other.rate.value())
        self.amount.set_value(other.amount.value())
        self.payer.set_value(other.payer.value())

    def _on_changed(self) -> None:
        self.is_edited = True
        for widget in (self.amount, self.payer):
            widget.setEnabled(self.rate.value() == _NEW_RATE)
        self.changed.emit()

    def answer(self) -> RateAnswer | None:
        """Return the answer, or None while a new rate has no valid amount."""
        if self.rate.value() != _NEW_RATE:
            return RateAnswer(name=self.rate.value())
        if (amount := self.amount.value()) is None or amount < 0:
            return None
        name, _price = split_priced_name(self.name[:1].upper() + self.name[1:])
        return RateAnswer(name=name, amount=amount, is_per_household=bool(self.payer.value()))


class ImportRateQuestions(_RowsPanel):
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
        for question in report.rate_questions:
            self.rows.append(ImportRateRow(question, source.rate_names, source.currency, is_activity=False))
        for question in report.activity_questions:
            self.rows.append(ImportRateRow(question, report.activity_names, source.currency, is_activity=True))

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
        for rate_row in self.rows:
            if rate_row.answer() is None:
                rate_row.amount.setFocus()
                if rate_row.is_activity:
                    return _("Enter the price of “{name}”, or choose one of your activities.", name=rate_row.name)
                return _("Enter the amount of the rate “{name}”, or choose one of your rates.", name=rate_row.name)
        return ""


class ImportProposalList(_RowsPanel):
    """List the proposed households and guardians as tick boxes, ticked at first only if the fees prove them."""

    def __init__(self) -> None:
        self.accept_all = button(_("Accept all"), icon="check", compact=True)
        self._instruction = label("", "strong", wrap=True)
        self._instruction.setToolTip(_("A household gets one letter, and pays a household rate only once."))
        super().__init__([self._instruction, self.accept_all], row_height=28)
        self.boxes: dict[str, QCheckBox] = {}
        self._ticks: dict[str, bool] = {}
        self._accepts_all = False
        self.accept_all.clicked.connect(self._tick_all)

    def show_proposals(self, proposals: Sequence[ImportProposal]) -> None:
        if any(proposal.is_guardian for proposal in proposals):
            self._instruction.setText(_("Tick the family ties that are right."))
        else:
            self._instruction.setText(_("Tick the people who live together."))

        if [proposal.key for proposal in proposals] != list(self.boxes):
            self.boxes = {proposal.key: self._build_box(proposal.key) for proposal in proposals}
            self._show_rows(list(self.boxes.values()))
        for proposal in proposals:
            box = self.boxes[proposal.key]
            box.setText(proposal.text.replace("&", "&&"))
            box.setToolTip(proposal.text)
            box.setChecked(proposal.is_accepted)

    def _build_box(self, key: str) -> QCheckBox:
        box = QCheckBox()
        box.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        box.clicked.connect(lambda is_ticked: self._tick(key, is_ticked))
        return box

    def _tick(self, key: str, is_ticked: bool) -> None:
        self._ticks[key] = is_ticked
        self.changed.emit()

    def _tick_all(self) -> None:
        self._ticks = {}
        self._accepts_all = True
        for box in self.boxes.values():
            box.setChecked(True)
        self.changed.emit()

    @property
    def accepts_all(self) -> bool:
        """Return whether proposals are accepted unless unticked, including those that a split brings up."""
        return self._accepts_all

    def answers(self) -> dict[str, bool]:
        return dict(self._ticks)

    def forget(self) -> None:
        self._ticks = {}
        self._accepts_all = False


class ImportChoiceRow(QWidget):
    """Show a question beside the list of its answers; it is hidden while it has no text."""

    def __init__(self, name: str, options: Sequence[tuple[object, str]] = ()) -> None:
        super().__init__()
        self.text = label("", "strong", wrap=True)
        self.answer = ComboField(options)
        self.answer.setAccessibleName(name)
        self.answer.setFixedWidth(theme.current().px(270))
        self.setLayout(row((self.text, 1), self.answer))

    def ask(self, text: str) -> None:
        self.text.setText(text)
        self.setVisible(bool(text))


class ImportDepositQuestions(_RowsPanel):
    """Ask once per rate whether orders below the association's price pay it in full."""

    def __init__(self) -> None:
        heading = label(_("Some orders are below your price. Is the rest still owed?"), "strong", wrap=True)
        super().__init__([heading], row_height=40)
        self.fields: dict[str, ComboField] = {}
        self._texts: list[str] = []

    def show_questions(self, questions: Sequence[DepositQuestion]) -> None:
        texts = [question.text for question in questions]
        if texts != self._texts:
            self._texts = texts
            self.fields = {}
            self._show_rows([self._build_row(question) for question in questions])

    def _build_row(self, question: DepositQuestion) -> QWidget:
        field = ComboField([(False, _("Yes, it is a deposit")), (True, _("No, it is the price"))])
        field.set_value(question.is_full_price)
        field.setAccessibleName(question.text)
        field.setFixedWidth(theme.current().px(270))
        field.currentIndexChanged.connect(self.changed)
        self.fields[question.rate] = field
        return wrap_layout(row((ElidedLabel(question.text), 1), field))

    def answers(self) -> dict[str, bool]:
        return {rate: bool(field.value()) for rate, field in self.fields.items()}


class ImportSeasonQuestions(Panel):
    """Ask which season a list is for, how long its discounts last, and whether paid dues follow it."""

    changed = Signal()

    def __init__(self) -> None:
        super().__init__("soft", margins=(14, 6, 14, 6), spacing=4)
        self.season = ImportChoiceRow(_("Season"))
        self.discounts = ImportChoiceRow(_("Discount"), [(False, _("This season only")), (True, _("Every season"))])
        self.protected = ImportChoiceRow(
            _("This season or from the next?"),
            [(False, _("Keep this season’s amounts")), (True, _("Change them this season"))],
        )
        self._rows = (self.season, self.discounts, self.protected)
        self.add(*self._rows)
        for choice_row in self._rows:
            choice_row.answer.currentIndexChanged.connect(self.changed)
        self.season.answer.currentIndexChanged.connect(self._withdraw_approval)
        self.hide()

    @property
    def year(self) -> int | None:
        """Return the starting year of the chosen season, or None if none is."""
        return self.season.answer.value() or None

    def _withdraw_approval(self) -> None:
        self.protected.answer.setCurrentIndex(0)  # it was given for the dues of another season

    def show_questions(self, summary: ListedSeasonSummary) -> None:
        """Show the questions that a list raises, or hide the panel if there are none."""
        seasons = [(year, _("Enrol for {season}", season=text)) for year, text in summary.choices.items()]
        with QSignalBlocker(self):
            self.season.answer.set_options(
                [(None, _("Choose…")), *seasons, (_NO_SEASON, _("Not a list of enrolments"))]
            )
        self.season.ask(_("Which season is this list for?") if seasons else "")

        lowered = ngettext(
            "{count} amount is below the price. Is this discount for this season only or for every season?",
            "{count} amounts are below the price. Are these discounts for this season only or for every season?",
            summary.lowered_count,
        )
        self.discounts.ask(lowered if summary.lowered_count else "")

        changes = summary.protected_changes
        protected = ngettext(
            "{count} due that was requested or paid would change ({first}). This season or from the next?",
            "{count} dues that were requested or paid would change ({first}, etc.). This season or from the next?",
            len(changes),
            first=changes[0] if changes else "",
        )
        self.protected.ask(protected if changes else "")
        self.protected.setToolTip("\n".join(changes))

        self.setVisible(bool(seasons or summary.lowered_count or changes))

    def forget(self) -> None:
        with QSignalBlocker(self):
            for choice_row in self._rows:
                choice_row.answer.set_value(None)

    def focus_problem(self) -> str:
        """Focus the season if it is asked and not chosen, and return what to do; empty otherwise."""
        if self.season.isHidden() or self.season.answer.value() is not None:
            return ""
        self.season.answer.setFocus()
        return _("Choose the season that this list is for.")


class ImportDuesPrompt(Panel):
    """Ask whether dues marked as paid in the file become payments, and their date. Enter accepts, Delete declines."""

    answered = Signal(bool)

    def __init__(self, context: UiContext) -> None:
        super().__init__("soft", margins=(14, 10, 14, 10))
        self.is_open = True
        self._asks_date = False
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

        for value, answer_button in self.buttons.items():
            answer_button.setVisible(may_record and value is not answer)
            self._caps[value].setVisible(self.is_open)
        self.setVisible(bool(payments.count))

    def focus_problem(self) -> str:
        """Focus the open question or an invalid date, and return what to do; empty otherwise."""
        if self.is_open and not self.isHidden():  # never record or drop payments without an explicit answer
            self.buttons[True].setFocus()
            return _("First choose whether to import the payments.")
        if not self._asks_date or self.paid_on.value() is not None:
            return ""
        self.paid_on.setFocus()
        return _("Enter the date of the payments: today or an earlier day.")

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Answer no on Delete while the question is open."""
        if event.key() == Qt.Key.Key_Delete and self.is_open:
            self.answered.emit(False)
        else:
            super().keyPressEvent(event)
