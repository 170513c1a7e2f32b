"""Subsidies: one method per action."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.association.actions import reading
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _
from secretariat.objectives.records import Action
from secretariat.store.units import WriteUnit
from secretariat.subsidies import reads
from secretariat.subsidies.changes import carry_key, check_amounts, named, refuse_same
from secretariat.subsidies.commands import DateStep, RecordConvention, RecordDecision, SaveInstalment, SaveSubsidy
from secretariat.subsidies.reads import sheets
from secretariat.subsidies.records import Funder, Subsidy, SubsidyFile, SubsidyStep
from secretariat.subsidies.rows import Deadline, Overview, StepRow, SubsidyRow, SubsidySheet
from secretariat.subsidies.rules import AHEAD_DAYS, StepKind
from secretariat.subsidies.rules.papers import QUESTIONS
from secretariat.subsidies.service.dossiers import DossierActions
from secretariat.subsidies.service.expenses import ExpenseActions


class SubsidiesService(DossierActions, ExpenseActions):
    """Follows subsidies from the request to the last euro. Every action may raise ``NotFound``, ``StaleRecord``."""

    received_in = reading(reads.received_in)

    def overview(self) -> Overview:
        """The list and what stands around it."""
        with self._store.read() as unit:
            return reads.overview(unit.session, self._today(unit))

    def sheet(self, subsidy_id: int) -> SubsidySheet:
        """One subsidy with its costs."""
        with self._store.read() as unit:
            return sheets.sheet(unit.session, subsidy_id, self._today(unit))

    def deadlines(self, days: int = AHEAD_DAYS) -> tuple[Deadline, ...]:
        """What is late or due within so many days."""
        with self._store.read() as unit:
            return reads.deadlines(unit.session, self._today(unit), days)

    def save_subsidy(self, command: SaveSubsidy) -> int:
        """Begin a request or change one; its id. Raises ``Invalid``, ``Settled``."""
        with self._store.write("") as unit:
            check_amounts(unit, command, "asked")
            if command.id is not None:
                self._open_row(unit, command.id)
            saved = unit.save(
                Subsidy,
                command.id,
                command,
                funder_id=named(unit, Funder, command.funder).id,
                action_id=named(unit, Action, command.action).id,
                year_to=command.year_to or command.year_from,
            )
            unit.label(N_("Subsidy “{title}” recorded"), title=self._row(unit, saved.id).title)
            return saved.id

    def repeat(self, subsidy_id: int) -> int:
        """Ask the same for the years that follow, with the answers and the key of the expenses; the new one's id."""
        with self._store.write("") as unit:
            old = unit.get(Subsidy, subsidy_id)
            same = {"funder_id": old.funder_id, "action_id": old.action_id, "year_from": old.year_to + 1}
            if unit.session.scalar(select(Subsidy.id).filter_by(**same).limit(1)):
                raise Refusal(
                    N_("This request is there already for {year}: open it in the list."), year=str(old.year_to + 1)
                )
            asked = {each.key for each in QUESTIONS[StepKind.REQUEST] if not each.is_lasting}
            new = unit.add(
                Subsidy(
                    **same,
                    year_to=2 * old.year_to + 1 - old.year_from,
                    aid=old.aid,
                    asked=old.asked,
                    answers={key: text for key, text in old.answers.items() if key in asked},
                )
            )
            carry_key(unit, new, old.year_to)
            unit.label(N_("Subsidy “{title}” recorded"), title=self._row(unit, new.id).title)
            return new.id

    def remove_subsidy(self, subsidy_id: int) -> None:
        """Remove one for which no money came, with its steps and files; the expenses stay. Raises ``Refusal``."""
        with self._store.write("") as unit:
            row = self._row(unit, subsidy_id)
            if row.received:
                raise Refusal(N_("Money came for this subsidy: remove its payments first."))
            unit.label(N_("Subsidy “{title}” deleted"), title=row.title)
            for kind in (SubsidyStep, SubsidyFile):
                for each in unit.session.scalars(select(kind).filter_by(subsidy_id=row.id)).all():
                    unit.delete(each)
            unit.delete(unit.get(Subsidy, row.id))

    def date_step(self, command: DateStep) -> None:
        """Date the request or the final account; without its day of sending, it is open again. Raises ``Invalid``."""
        with self._store.write("") as unit:
            row = self._row(unit, command.subsidy_id)
            if command.kind is StepKind.REPORT:
                _need_granted(row)
            self._date(unit, row, command.kind, command)

    def record_decision(self, command: RecordDecision) -> None:
        """Raises ``Invalid``, ``Settled``."""
        with self._store.write("") as unit:
            row = self._row(unit, command.subsidy_id)
            if row.granted:
                self._open_row(unit, row.id)
            if not command.granted and (row.instalments or row.step(StepKind.REPORT).done_on):
                raise _wrong("granted", N_("Payments or an account were noted for this subsidy: remove them first."))
            check_amounts(unit, command, "granted")
            if command.granted and command.granted != row.granted and command.granted < row.received:
                raise _wrong(
                    "granted",
                    N_("{amount} came already: correct this amount, or the payments first."),
                    amount=money(row.received, row.currency),
                )
            subsidy = self._date(unit, row, StepKind.DECISION, command)
            subsidy.granted, subsidy.refusal = command.granted, command.refusal

    def record_convention(self, command: RecordConvention) -> None:
        """Raises ``Invalid``, ``Settled``."""
        with self._store.write("") as unit:
            row = self._open_row(unit, command.subsidy_id)
            if command.done_on:
                _need_granted(row)
            check_amounts(unit, command, "volunteering")
            subsidy = self._date(unit, row, StepKind.CONVENTION, command)
            subsidy.reference, subsidy.volunteering = command.reference, command.volunteering
            subsidy.cap_percent, subsidy.gap_percent = command.cap_percent, command.gap_percent

    def _date(
        self, unit: WriteUnit, row: SubsidyRow, kind: StepKind, command: DateStep | RecordDecision | RecordConvention
    ) -> Subsidy:
        subsidy = unit.load(Subsidy, row.id, command.version)
        before = StepKind.REQUEST if kind is StepKind.DECISION else StepKind.DECISION
        _check_day(row, command.done_on, None if kind is StepKind.REQUEST else before)
        step_id = row.step(kind).id
        step = unit.get(SubsidyStep, step_id) if step_id else SubsidyStep(subsidy_id=row.id, kind=kind)
        step.due_on, step.done_on = command.due_on, command.done_on
        unit.add(step)
        unit.touch(subsidy)
        unit.label(N_("“{title}”: step “{step}” recorded"), title=row.title, step=_(kind.label))
        return subsidy

    def save_instalment(self, command: SaveInstalment) -> int:
        """Expect or note a payment; the id of its step.

        Raises ``Invalid``, ``SamePayment``, and ``Refusal`` before anything is granted.
        """
        with self._store.write("") as unit:
            subsidy = unit.get(Subsidy, command.subsidy_id)
            unit.touch(subsidy)  # who notes a payment at the same moment waits here
            row = self._row(unit, subsidy.id)
            _need_granted(row)
            check_amounts(unit, command, "amount")
            own = next((each for each in row.instalments if each.id == command.id), None)
            others = [each for each in row.instalments if each is not own]
            if command.id is not None and own is None:
                raise Refusal(N_("This payment is no longer there: look at the subsidy again."))
            if command.kind is StepKind.BALANCE and any(each.kind is command.kind for each in others):
                raise _wrong("kind", N_("There is a last payment already: change that one, or note an advance."))
            amount, done_on = command.amount, command.done_on
            if command.line_id is None:
                _check_day(row, done_on, StepKind.DECISION)
            else:
                free = {each.id for each in reads.loose_lines(unit.session)} | {own.line_id if own else None}
                if command.line_id not in free:
                    raise _wrong("line_id", N_("This line is no grant, or pays something else: choose another."))
                line = reads.grant_lines(unit.session)[command.line_id]
                amount, done_on = line.amount, line.on
            assert amount is not None
            left = row.amount - sum(each.amount or 0 for each in others if each.done_on)
            if amount > left:
                raise _wrong(
                    "amount" if command.line_id is None else "line_id",
                    N_("Only {left} are left to receive: correct this, or the amount granted."),
                    left=money(left, row.currency),
                )
            if not command.is_another:
                refuse_same(
                    row,
                    StepRow(id=command.id, kind=command.kind, amount=amount, done_on=done_on, line_id=command.line_id),
                )
            unit.label(
                N_("“{title}”: payment of {amount} recorded"), title=row.title, amount=money(amount, row.currency)
            )
            typed_on = None if command.line_id else done_on
            step = unit.save(SubsidyStep, command.id, command, amount=amount, done_on=typed_on)
            if command.kind is StepKind.BALANCE:
                unit.session.info["given_up"] = row.amount - self._row(unit, subsidy.id).funding, row.currency
            return step.id

    def remove_instalment(self, step_id: int) -> None:
        """Forget a payment; its line of the bank stays a grant."""
        with self._store.write("") as unit:
            step = unit.get(SubsidyStep, step_id)
            unit.label(N_("“{title}”: payment removed"), title=self._row(unit, step.subsidy_id).title)
            unit.delete(step)


def _wrong(field: str, message: str, **values: object) -> Invalid:
    return Invalid({field: Refusal(message, **values)})


def _need_granted(row: SubsidyRow) -> None:
    if not row.granted:
        raise Refusal(N_("Nothing is granted yet: first note the decision of the funder."))


def _check_day(row: SubsidyRow, done_on: date | None, after: StepKind | None) -> None:
    if done_on is not None and done_on > row.today:
        raise _wrong("done_on", N_("This day is still to come: type it as the day that is expected."))
    if done_on and after and (first := row.step(after).done_on) and done_on < first:
        raise _wrong(
            "done_on",
            N_("This is before the step “{step}”, of {day}: correct one of the two days."),
            step=_(after.label),
            day=short_date(first),
        )
