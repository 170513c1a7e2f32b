"""Ask, in the form of an enrolment, by how much the due is lowered for each class that is stopped or started."""

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QRadioButton, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import Currency
from secretariat.features.dues.rows.enrolment_form import LoweringQuestion
from secretariat.features.dues.rules.class_changes import LoweringAnswer, LoweringChoice
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.ui.widgets.basic_controls import button, column, label, row, with_accessible_name
from secretariat.ui.widgets.value_edits import MoneyEdit

_AMOUNT_WIDTH = 110


class LoweringBox(QWidget):
    """The three answers for one class, of which none is chosen at first unless the question is optional."""

    changed = Signal()

    def __init__(self, currency: Currency, *, is_optional: bool) -> None:
        super().__init__()
        self._currency = currency
        self.is_optional = is_optional
        self.heading = label("", "strong", wrap=True)
        self.nothing = QRadioButton()
        self.weeks = QRadioButton()
        self.other = QRadioButton()
        self.amount = with_accessible_name(MoneyEdit(currency=currency), _("Sum deducted"), width=_AMOUNT_WIDTH)
        self.limit = label("", "small")

        typed = row(self.other, self.amount, self.limit, None)
        self.setLayout(column(self.heading, self.nothing, self.weeks, typed, spacing=2))
        self.nothing.setChecked(is_optional)
        for radio in (self.nothing, self.weeks, self.other):
            radio.clicked.connect(self.changed)
        self.other.clicked.connect(self.amount.setFocus)
        self.amount.textEdited.connect(self._choose_typed)

    def show_question(self, question: LoweringQuestion) -> None:
        """Show the amounts of a question, and keep the answer."""
        cost = format_money(question.cost, self._currency)
        if question.is_stop:
            heading = ngettext(
                "“{name}” is stopped. It cost {cost}.",
                "“{name}” is stopped for {count} members. It cost them {cost}.",
                question.pupil_count,
                name=question.name,
                cost=cost,
            )
        else:
            heading = ngettext(
                "“{name}” is added. Its full cost is {cost}.",
                "“{name}” is added for {count} members. Its full cost for them is {cost}.",
                question.pupil_count,
                name=question.name,
                cost=cost,
            )
        self.heading.setText(heading)

        self.nothing.setText(_("Deduct nothing: {amount}", amount=format_money(ZERO, self._currency)))
        self.weeks.setText(self._format_weeks(question))
        self.other.setText(_("Deduct another sum") if question.pupil_count == 1 else _("Deduct another sum, for each"))
        limit = _("at most {amount}", amount=format_money(question.highest_cost, self._currency))
        if question.pupil_count > 1 and question.chosen_amount is not None and self.other.isChecked():
            limit = _("{amount} in all", amount=format_money(question.chosen_amount, self._currency))
        self.limit.setText(limit)

    def _format_weeks(self, question: LoweringQuestion) -> str:
        subject = _("Deduct the weeks left") if question.is_stop else _("Deduct the weeks missed")
        amount = format_money(question.weeks_amount, self._currency)
        if question.weeks is None:
            return _("{weeks}, for each: {amount} in all", weeks=subject, amount=amount)
        return _(
            "{weeks}: {amount} ({count} out of {total}; the {total} weeks run from {first} to {last})",
            weeks=subject,
            amount=amount,
            count=question.weeks.weeks_off,
            total=question.weeks.week_count,
            first=format_short_date(question.first_on),
            last=format_short_date(question.last_on),
        )

    def read_answer(self) -> LoweringAnswer | None:
        """Return the answer; None until one is chosen, or while the typed sum is not an amount."""
        if self.nothing.isChecked():
            return None if self.is_optional else LoweringChoice.NOTHING
        if self.weeks.isChecked():
            return LoweringChoice.WEEKS
        return self.amount.value() if self.other.isChecked() else None

    def set_sum(self, amount: Decimal) -> None:
        """Choose to deduct a sum for each pupil."""
        self.amount.set_value(amount or None)
        (self.other if amount else self.nothing).setChecked(True)

    def _choose_typed(self) -> None:
        self.other.setChecked(True)
        self.changed.emit()


class LoweringsField(QWidget):
    """One ``LoweringBox`` for each question, in ``boxes`` by activity id. It is a field of a form."""

    value_changed = Signal()

    def __init__(self, currency: Currency) -> None:
        super().__init__()
        self._currency = currency
        self.boxes: dict[int, LoweringBox] = {}
        self._even_sums: dict[int, Decimal] = {}
        self._column = column(spacing=10)
        self.keep_total = button(_("Change class and keep the same total"), "link", compact=True, on=self._keep_total)
        self.setLayout(column(row(self.keep_total, None), self._column, spacing=4))
        self.keep_total.hide()

    def show_questions(self, questions: Sequence[LoweringQuestion]) -> None:
        """Show these questions only. The answer to one that is no longer asked is forgotten."""
        asked = {(question.activity_id, question.is_optional) for question in questions}
        for activity_id in [id_ for id_, box in self.boxes.items() if (id_, box.is_optional) not in asked]:
            box = self.boxes.pop(activity_id)
            self._column.removeWidget(box)
            box.hide()
            box.deleteLater()

        for rank, question in enumerate(questions):
            if question.activity_id not in self.boxes:
                box = self.boxes[question.activity_id] = LoweringBox(self._currency, is_optional=question.is_optional)
                self._column.insertWidget(rank, box)
                box.changed.connect(self.value_changed)
            self.boxes[question.activity_id].show_question(question)

        self._even_sums = _compute_even_sums(questions)
        self.keep_total.setVisible(bool(self._even_sums))

    def _keep_total(self) -> None:
        for activity_id, amount in self._even_sums.items():
            self.boxes[activity_id].set_sum(amount)
        self.value_changed.emit()

    @property
    def sets_amount(self) -> bool:
        """Return whether an answer is needed or was given, so that no total may be typed beside it."""
        return any(not box.is_optional or not box.nothing.isChecked() for box in self.boxes.values())

    def value(self) -> dict[int, LoweringAnswer]:
        """Return the answers given so far, by activity id."""
        answers = {activity_id: box.read_answer() for activity_id, box in self.boxes.items()}
        return {activity_id: answer for activity_id, answer in answers.items() if answer is not None}


def _compute_even_sums(questions: Sequence[LoweringQuestion]) -> dict[int, Decimal]:
    """Return by activity id the deductions that keep the total of a pupil who changes class; else nothing.

    The cost of the weeks left follows her to the new class, so that stopping that one gives back its share.
    """
    if [(question.is_stop, question.pupil_count) for question in questions] != [(True, 1), (False, 1)]:
        return {}
    stop, start = questions
    rise = start.cost - start.kept_cost
    moved = min(stop.weeks_amount, rise)
    return {stop.activity_id: moved, start.activity_id: rise - moved}
