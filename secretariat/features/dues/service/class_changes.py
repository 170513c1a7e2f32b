"""Stop classes and start others in their place, and lower the dues by what the user chose.

See docs/design/money.md#stopping-a-class.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import cached_property

from sqlalchemy import select

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import round_half_up
from secretariat.core.structs import Struct
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.queries.classes import load_schedules
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rows.enrolment_form import LoweringQuestion
from secretariat.features.dues.rules.class_changes import (
    ClassChange,
    Lowering,
    LoweringAnswer,
    LoweringChoice,
    compute_lowered_cost,
    count_weeks_off,
    find_stops,
    find_substitute_ids,
)
from secretariat.features.dues.rules.classes import Schedule
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.rules.shares import DueShare, ShareKey, ShareKind, list_priced_amounts, sum_shares
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.periods import DAY
from secretariat.features.members.models import Activity, FormerChoice
from secretariat.features.members.queries.season_members import narrow_to_parties


class _PupilChange(Struct, frozen=True, kw_only=True):
    """One pupil's change of one class, before the user's answer. ``cost`` is after discounts."""

    party_id: int
    change: ClassChange
    cost: Decimal
    kept_cost: Decimal
    weeks: Lowering
    first_on: date
    last_on: date
    is_optional: bool


class ClassChanges:
    """The classes that pupils stop, change or resume on one day, as edits of a ``Repricing``.

    Call :meth:`set_aside` for each pupil, then :meth:`list_questions` and :meth:`apply`.
    """

    def __init__(self, unit: WriteUnit, repricing: Repricing, on: date) -> None:
        self._unit = unit
        self._repricing = repricing
        self._on = on
        self._currency = repricing.prices.currency
        self._activities = {activity.id: activity for activity in unit.session.scalars(select(Activity))}
        self._changes: dict[int, list[ClassChange]] = {}  # by party id
        self._late_keys: set[ShareKey] = set()
        self._by_activity: dict[int, list[_PupilChange]] | None = None

    def set_aside(self, edited: Enrollee) -> Enrollee:
        """Note the classes that an edited enrollee stops, takes instead or resumes, and return her without that.

        Raises ``ValidationError`` if one of them changed on a later day.
        """
        member = self._repricing.members[edited.party_id]
        stops = find_stops(member.changes)
        stopped_ids = member.activities.keys() - edited.activities.keys()
        added_ids = edited.activities.keys() - member.activities.keys()

        started_ids = added_ids & stops.keys()
        if any(not self._activities[id_].is_supplement for id_ in stopped_ids):
            started_ids |= {id_ for id_ in added_ids if not self._activities[id_].is_supplement}
        if not stopped_ids and not started_ids:
            return edited

        self._check_order(member, stopped_ids | started_ids)
        prices = {**edited.activities, **member.charged_activities}
        self._changes[member.party_id] = [
            ClassChange(activity_id=id_, changed_on=self._on, is_stop=id_ in stopped_ids, price=prices[id_])
            for id_ in (*sorted(stopped_ids), *sorted(started_ids))
        ]
        taken_ids = (edited.activities.keys() | stopped_ids) - started_ids
        return replace(edited, activities={id_: prices[id_] for id_ in sorted(taken_ids)})

    def offer_missed_weeks(self, party_id: int, activity_ids: Collection[int]) -> None:
        """Ask also about some classes that an enrollee has just been given, if they began a month ago or more.

        These questions need no answer. A season with its own rule for late joining has none.
        """
        repricing = self._repricing
        if repricing.prices.late_joining.prorata is not Prorata.NONE:
            return

        member = repricing.members[party_id]
        for activity_id in sorted(member.activities.keys() & activity_ids):
            starts_on = self._schedules.get(activity_id, Schedule()).starts_on or repricing.terms.starts_on
            if self._activities[activity_id].is_supplement or self._on < add_months(starts_on, 1):
                continue
            price = member.activities[activity_id]
            start = ClassChange(activity_id=activity_id, changed_on=self._on, is_stop=False, price=price)
            self._changes.setdefault(party_id, []).append(start)
            self._late_keys.add(ShareKey(party_id, activity_id))

    @cached_property
    def _schedules(self) -> Mapping[int, Schedule]:
        return load_schedules(self._unit.session, self._repricing.terms.year)

    def _check_order(self, member: Enrollee, activity_ids: Collection[int]) -> None:
        for change in reversed(member.changes):
            if change.activity_id in activity_ids and change.changed_on > self._on:
                error = UserError(
                    N_("{name} already stopped or started “{activity}” at a later date. Enter {date} at the earliest."),
                    name=member.name,
                    activity=self._activities[change.activity_id].name,
                    date=format_short_date(change.changed_on),
                )
                raise ValidationError({"changed_on": error})

    def list_questions(self, answers: Mapping[int, LoweringAnswer]) -> tuple[LoweringQuestion, ...]:
        """List one question for each class that costs something, stops first. ``answers`` are by activity id."""
        questions = []
        for activity_id, pupils in self._get_pupil_changes().items():
            if not any(pupil.cost for pupil in pupils):
                continue
            is_optional = all(pupil.is_optional for pupil in pupils)
            answer = answers.get(activity_id, LoweringChoice.NOTHING if is_optional else None)
            first = pupils[0]
            has_same_weeks = len({(pupil.weeks, pupil.first_on, pupil.last_on) for pupil in pupils}) == 1
            question = LoweringQuestion(
                activity_id=activity_id,
                name=self._activities[activity_id].name,
                is_stop=first.change.is_stop,
                pupil_count=len(pupils),
                cost=sum((pupil.cost for pupil in pupils), ZERO),
                highest_cost=max(pupil.cost for pupil in pupils),
                kept_cost=sum((pupil.kept_cost for pupil in pupils), ZERO),
                weeks_amount=self._sum_lowerings(pupils, LoweringChoice.WEEKS),
                weeks=first.weeks if has_same_weeks else None,
                first_on=first.first_on,
                last_on=first.last_on,
                chosen_amount=None if answer is None else self._sum_lowerings(pupils, answer),
                is_optional=is_optional,
            )
            questions.append(question)
        return tuple(sorted(questions, key=lambda question: not question.is_stop))

    def _sum_lowerings(self, pupils: Sequence[_PupilChange], answer: LoweringAnswer) -> Decimal:
        return sum((_build_lowering(pupil, answer).compute(pupil.cost, self._currency) for pupil in pupils), ZERO)

    def apply(self, answers: Mapping[int, LoweringAnswer]) -> None:
        """Edit the enrollees. A class without an answer is not lowered. Raises ``ValidationError`` for a wrong sum."""
        by_party: dict[int, list[ClassChange]] = defaultdict(list)
        for activity_id, pupils in self._get_pupil_changes().items():
            answer = answers.get(activity_id, LoweringChoice.NOTHING)
            if isinstance(answer, Decimal):
                self._check_sum(answer, max(pupil.cost for pupil in pupils), activity_id)
            for pupil in pupils:
                if not pupil.is_optional or answer is not LoweringChoice.NOTHING:
                    by_party[pupil.party_id].append(replace(pupil.change, lowering=_build_lowering(pupil, answer)))

        members = self._repricing.members
        self._repricing.change_classes([members[party_id].add_changes(added) for party_id, added in by_party.items()])

    def _check_sum(self, amount: Decimal, cost: Decimal, activity_id: int) -> None:
        check_field_amount(self._unit, "lowerings", amount)
        if not ZERO <= amount <= cost:
            error = UserError(
                N_("“{activity}” costs {cost} after discounts. Enter a sum between 0 and this amount."),
                activity=self._activities[activity_id].name,
                cost=format_money(cost, self._currency),
            )
            raise ValidationError({"lowerings": error})

    def _get_pupil_changes(self) -> dict[int, list[_PupilChange]]:
        """Return the changes with their costs and weeks by activity id, worked out at the first call."""
        if self._by_activity is None:
            self._by_activity = defaultdict(list)
            for pupil in self._list_pupil_changes() if self._changes else ():
                self._by_activity[pupil.change.activity_id].append(pupil)
        return self._by_activity

    def _list_pupil_changes(self) -> list[_PupilChange]:
        repricing = self._repricing
        repricing.update_family_reductions()
        added_on = self._load_addition_dates()
        agreed_costs = self._load_agreed_costs()

        pupils = []
        for party_id, changes in self._changes.items():
            member = repricing.members[party_id]
            # Before any answer, each line costs what it did, or its whole price if it starts.
            due = repricing.plan_with(member.add_changes(changes))
            costs = dict(list_priced_amounts(due.shares))
            for change in changes:
                key = ShareKey(party_id, change.activity_id)
                earlier = [other for other in member.changes if other.activity_id == change.activity_id]
                schedule = self._schedules.get(change.activity_id, Schedule())
                last_on = schedule.ends_on or due.ends_on
                first_on = schedule.starts_on or due.starts_on
                # The weeks that she missed before a late start are part of what the whole price pays for.
                if key not in self._late_keys and not _has_started_late(member, earlier):
                    first_on = max(first_on, repricing.prices.find_first_day(member), added_on.get(key, date.min))
                weeks = count_weeks_off(earlier, self._on, first_on, last_on + DAY, schedule, is_stop=change.is_stop)
                if change.is_stop and earlier and not earlier[0].is_stop:
                    first_on = max(first_on, earlier[0].changed_on)

                cost = costs.get(key, ZERO)
                if change.is_stop and agreed_costs.get(key, cost) < cost:
                    # An agreed total does not follow the prices, so neither does its share.
                    cost = agreed_costs[key]
                    weeks = replace(weeks, amount_off=weeks.compute(cost, self._currency))
                is_resumed = bool(earlier) and not change.is_stop
                pupils.append(
                    _PupilChange(
                        party_id=party_id,
                        change=change,
                        cost=cost,
                        kept_cost=compute_lowered_cost(cost, earlier, self._currency) if is_resumed else ZERO,
                        weeks=weeks,
                        first_on=first_on,
                        last_on=last_on,
                        is_optional=key in self._late_keys,
                    )
                )
        return pupils

    def _load_addition_dates(self) -> dict[ShareKey, date]:
        """Load the days on which the pupils simply added to their enrolments the classes that now change."""
        query = select(FormerChoice).where(
            FormerChoice.year == self._repricing.terms.year, narrow_to_parties(FormerChoice.party_id, self._changes)
        )
        days = {}
        for former in self._unit.session.scalars(query.order_by(FormerChoice.changed_on)):
            for change in self._changes.get(former.party_id, ()):
                known = (*self._repricing.members[former.party_id].changes, change)
                first = next(other for other in known if other.activity_id == change.activity_id)
                was_missing = change.activity_id not in former.activity_ids and former.changed_on < first.changed_on
                if first.is_stop and was_missing:
                    days[ShareKey(former.party_id, change.activity_id)] = former.changed_on
        return days

    def _load_agreed_costs(self) -> dict[ShareKey, Decimal]:
        """Load what the lines cost on the dues whose total was typed or listed."""
        due_ids = [
            state.due.id
            for state in self._repricing.list_states(self._changes)
            if state.is_set_by_hand or any(member.surcharge < 0 for member in state.enrollees)
        ]
        costs: dict[ShareKey, Decimal] = {}
        for shares in load_due_shares(self._unit.session, due_ids).values():
            costs |= self._spread_adjustment(shares)
        return costs

    def _spread_adjustment(self, shares: Sequence[DueShare]) -> dict[ShareKey, Decimal]:
        """Return the lines of a due, each less its part of what was taken off the total."""
        lines = dict(list_priced_amounts(shares))
        total = sum(lines.values(), ZERO)
        kept = total + sum_shares(share for share in shares if share.kind is ShareKind.ADJUSTMENT)
        if not total or kept >= total:
            return lines
        return {key: round_half_up(amount * max(kept, ZERO) / total, self._currency) for key, amount in lines.items()}


def _has_started_late(member: Enrollee, changes: Sequence[ClassChange]) -> bool:
    """Return whether her changes of one class begin with a start that replaced no other class."""
    return (
        bool(changes) and not changes[0].is_stop and changes[0].activity_id not in find_substitute_ids(member.changes)
    )


def _build_lowering(pupil: _PupilChange, answer: LoweringAnswer) -> Lowering:
    if isinstance(answer, Decimal):
        return Lowering(amount_off=min(answer, pupil.cost))
    if answer is LoweringChoice.NOTHING or not pupil.cost:
        return Lowering()
    return Lowering(amount_off=pupil.weeks.amount_off) if pupil.weeks.amount_off else pupil.weeks
