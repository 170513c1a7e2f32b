"""Change a season's enrolments and bring their dues in line, without altering a protected due unannounced."""

from collections.abc import Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial
from itertools import chain

import msgspec
from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, join_texts
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.db.statement_cache import load_record_groups
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import has_automatic_dues, load_today
from secretariat.features.dues.models import ActivityChange, Due, Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.call_headcounts import load_call_headcounts
from secretariat.features.dues.queries.due_states import DueState, compute_new_total, load_due_states
from secretariat.features.dues.queries.enrolments import load_enrollees
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.season_prices import SeasonPrices, load_season_terms
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rules.class_changes import ClassChange, drop_last_change, find_stops
from secretariat.features.dues.rules.pricing import Enrollee, put_holder_first
from secretariat.features.dues.rules.settlement import DuesOrigin
from secretariat.features.dues.rules.shares import ShareKey
from secretariat.features.dues.service.advances import cover_with_held_surpluses
from secretariat.features.dues.service.change_approval import (
    ChangeApproval,
    DuesChange,
    ask_about_family_discount,
    format_kept_amounts,
    sum_changes,
)
from secretariat.features.dues.service.due_changes import (
    announce_change_date,
    build_enrolment_values,
    can_change_in_place,
    change_price,
    change_price_to_total,
    delete_enrolment,
    insert_dues,
    load_change_dates,
    lock_due_creation,
    offset_price_change,
    set_amount_by_hand,
    set_holder,
    use_credits,
    withdraw_due,
)
from secretariat.features.dues.service.due_merging import merge_dues
from secretariat.features.dues.service.stored_shares import replace_shares
from secretariat.features.ledger.corrections import (
    ask_if_new_fact,
    is_in_same_financial_year,
    load_amount_dates,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import FormerChoice, Party
from secretariat.features.members.mutations.former_choices import find_first_new_id, keep_former_enrolment
from secretariat.features.members.queries.season_members import MAX_FILTERED_PARTIES
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.season_rows import SeasonChoice


class _Group(Struct):
    """Hold the members who will owe one due, with the existing due that they keep and its new price."""

    members: list[Enrollee] = msgspec.field(default_factory=list)
    kept: DueState | None = None
    price: PlannedDue | None = None


class Repricing:
    """Collect changes to the enrolments of one season; :meth:`apply` then saves them with their dues.

    ``year`` is the season's starting year. ``members`` holds the enrollees by party id, as edited so far. Enrolments
    with a cancelled due are left out.
    """

    def __init__(
        self,
        unit: WriteUnit,
        year: int,
        party_ids: Collection[int] | None = None,
        *,
        on: date | None = None,
        is_mistake: bool = False,
    ) -> None:
        """Load the enrolments of all members, or at least of the given ones and of those who may share their dues.

        ``on`` is the date of the changes, by default today. With ``is_mistake``, each due is corrected from the date of
        its amount. With neither, the user is asked if that is in another financial year.
        """
        lock_due_creation(unit)
        session = unit.session
        today = load_today(unit)
        self._unit = unit
        self._first_new_id = find_first_new_id(unit, Enrolment)
        self._on = min(on or today, today)
        self._is_mistake = is_mistake
        self._is_undated = on is None and not is_mistake

        # A due that follows a change is owed from the start of the season, like the one that it replaces.
        self.terms = load_season_terms(session, today, year, date.min if has_automatic_dues(session) else None)
        self.prices = SeasonPrices(session, self.terms)

        conditions = [Enrolment.year == year]
        if party_ids is not None and len(party_ids) <= MAX_FILTERED_PARTIES:
            related_ids = load_related_ids(session, year, party_ids)
            conditions.append(Enrolment.party_id.in_(related_ids))
        due_ids = select(Enrolment.due_id).where(*conditions).correlate(None)
        self._states = load_due_states(session, today, Due.id.in_(due_ids))

        self._enrolments: dict[int, Enrolment] = {}
        self._original: dict[int, Enrollee] = {}
        for enrolment, member in load_enrollees(session, today, *conditions).items():
            if enrolment.due_id is None or enrolment.due_id in self._states:
                self._enrolments[member.party_id] = enrolment
                self._original[member.party_id] = member

        if self.prices.bracket_rate_ids:
            headcounts = load_call_headcounts(session, self.terms, self.prices.measure, self._original.keys())
            for party_id, member in self._original.items():
                self._original[party_id] = member.resize(self.prices.measure, headcounts[party_id].count)

        self.members = dict(self._original)
        self._edited_ids: set[int] = set()
        self._regrouped_ids: set[int] = set()
        self._new_rate_ids: set[int] = set()
        self._holder_ids: set[int] = set()
        self._reset_ids: set[int] = set()  # they are edited only if their family reduction changes
        self._reverted_ids: set[int] = set()
        self._erasing_ids: set[int] = set()  # their only change is to erase activities
        self._class_change_ids: set[int] = set()  # their only change is to stop, change or resume classes
        self._approved_ids: set[int] = set()
        self._asked_ids: set[int] = set()  # their dues change only after a question, even if they are not protected
        self._typed_totals: dict[int, Decimal] = {}
        self._typed_reason = ""
        self._limited_changes: dict[int, Decimal] = {}  # by due id
        self._change_dates: dict[int, date] = {}  # by due id

    def find_state(self, party_id: int) -> DueState | None:
        """Return the due of an enrollee, or None if she has none."""
        due_id = self._enrolments[party_id].due_id
        return None if due_id is None else self._states.get(due_id)

    def get_original(self, party_id: int) -> Enrollee:
        """Return an enrollee as she was before any edit."""
        return self._original[party_id]

    def list_relatives(self, state: DueState) -> list[Enrollee]:
        """List the enrollees who are in the family of a due's members, but not on that due."""
        household_ids = {id_ for member in state.enrollees for id_ in member.household_ids}
        relatives = [member for member in self.members.values() if member.household_ids & household_ids]
        return [member for member in relatives if self.find_state(member.party_id) is not state]

    def list_running_ids(self) -> set[int]:
        """List the party ids of the enrollees for whom the season is not over."""
        return {party_id for party_id, member in self.members.items() if not self.prices.is_over_for(member)}

    def list_ids_ranked_from(self, party_ids: Collection[int]) -> set[int]:
        """List the enrollees whose rank may depend on some members: those enrolled on the same day as one, or later."""
        days = {party_id: member.enrolled_on or date.min for party_id, member in self.members.items()}
        first_on = min((days[party_id] for party_id in party_ids if party_id in days), default=date.max)
        return {party_id for party_id, day in days.items() if day >= first_on}

    def edit(self, member: Enrollee) -> None:
        """Replace an enrollee's rate, headcount, activities, discount or surcharge.

        An activity that she loses is erased from her season. To stop one, use ``ClassChanges``.
        """
        if member.changes:
            member = self._align_changes(member)
        if member.discount is not None:
            member = replace(member, discount=replace(member.discount, year=None))
        before = self.members[member.party_id]
        self.members[member.party_id] = member
        if member != before:
            self.recompute(member.party_id)
        if member.category_id != before.category_id:
            self.regroup(member.party_id)

    def _align_changes(self, member: Enrollee) -> Enrollee:
        """Drop the changes of an erased class. One that is taken again is resumed, unless its stop was the mistake."""
        charged = member.charged_activities
        member = replace(member, changes=tuple(change for change in member.changes if change.activity_id in charged))
        stops = [stop for id_, stop in find_stops(member.changes).items() if id_ in member.activities]
        if self._is_mistake:
            return replace(member, changes=drop_last_change(member.changes, [stop.activity_id for stop in stops]))

        starts = [
            ClassChange(
                activity_id=stop.activity_id,
                changed_on=max(self._on, stop.changed_on),
                is_stop=False,
                price=charged[stop.activity_id],
            )
            for stop in stops
        ]
        return member.add_changes(starts)

    def change_classes(self, members: Collection[Enrollee]) -> None:
        """Edit enrollees who stop, change or resume classes. Nothing else moves, unless they were edited before."""
        self._class_change_ids |= {member.party_id for member in members} - self._edited_ids
        for member in members:
            self.edit(member)

        for state in self.list_states(self._class_change_ids):
            party_ids = [member.party_id for member in state.enrollees]
            if self._class_change_ids.issuperset(self._edited_ids.intersection(party_ids)):
                # The due may have been kept from following a change of prices.
                before = self.compute_price([self._original[party_id] for party_id in party_ids])
                self.limit_change(state, self.compute_price([self.members[id_] for id_ in party_ids]) - before)

    def change(self, member: Enrollee) -> None:
        """Edit an enrollee. If she only loses activities, an amount set by hand stays, if it may allow for that."""
        before = self.members[member.party_id]
        self.edit(member)

        is_otherwise_same = replace(self.members[member.party_id], activities=before.activities) == before
        if is_otherwise_same and member.activities.keys() < before.activities.keys():
            self._erasing_ids.add(member.party_id)

    def set_total(self, party_id: int, total: Decimal, reason: str = "") -> None:
        """Set by hand the total, tax included, of the due that an enrollee will have."""
        self._unit.require_permission(Permission.MONEY)
        self._typed_totals[party_id] = total
        self._typed_reason = reason
        self.recompute(party_id)

    def limit_change(self, state: DueState, change: Decimal) -> None:
        """Let a due change by an amount before tax, whatever its new price. The rest of the difference is offset."""
        self._limited_changes[state.due.id] = change

    def recompute(self, party_id: int, *, with_new_rate: bool = False) -> None:
        """Price an enrollee's due again; ``with_new_rate`` takes the rate's price from the scale, not from the due."""
        self._edited_ids.add(party_id)
        if with_new_rate:
            self._new_rate_ids.add(party_id)

    def reset_family_reduction(self, party_id: int) -> None:
        """Let an enrollee's family reduction follow the season's rule, even if a list or an order had fixed it."""
        self.members[party_id] = replace(self.members[party_id], is_family_reduction_fixed=False)
        self._reset_ids.add(party_id)

    def follow_joining_date(self, party_id: int, former_on: date | None) -> None:
        """Move an enrolment that took its date from a joining date which has been corrected."""
        member = self.members[party_id]
        if member.enrolled_on == self.terms.get_enrolment_date(former_on):
            enrolled_on = self.terms.get_enrolment_date(member.joined_on)
            self.members[party_id] = replace(member, enrolled_on=enrolled_on)
            self._enrolments[party_id].enrolled_on = enrolled_on

    def regroup(self, party_id: int) -> None:
        """Decide again, from her present household, with whom an enrollee shares a due."""
        self._regrouped_ids.add(party_id)

    def make_holder(self, party_id: int) -> None:
        """Ask an enrollee to pay the due that she shares, with her own discount, even if that due is protected."""
        self._holder_ids.add(party_id)
        self.recompute(party_id)

    def remove(self, party_id: int) -> None:
        """End an enrolment."""
        del self.members[party_id]
        self._edited_ids.add(party_id)

    def approve(self, party_ids: Collection[int]) -> None:
        """Let the dues of some enrollees change without a question, since the user has already agreed."""
        self._approved_ids.update(party_ids)

    def revert(self, party_id: int) -> None:
        """Forget the changes to an enrollee."""
        self.members[party_id] = self._original[party_id]
        self._reverted_ids.add(party_id)
        for party_ids in (self._edited_ids, self._regrouped_ids, self._new_rate_ids, self._reset_ids):
            party_ids.discard(party_id)

    def compute_price(self, members: Sequence[Enrollee]) -> Decimal:
        """Return the price that :meth:`apply` would give to the due of some enrollees."""
        group = _Group(list(members))
        self._price([group])
        return group.price.owed if group.price else ZERO

    def plan_with(self, member: Enrollee) -> PlannedDue:
        """Price the due of an enrollee as if she were edited. Raises ``UserError`` if it would have no price."""
        state = self.find_state(member.party_id)
        sharers = [self.members[other.party_id] for other in state.enrollees] if state else [member]
        sharers = [member if other.party_id == member.party_id else other for other in sharers]
        has_same_rate = state is not None and state.due.category_id == sharers[0].category_id
        return self.prices.plan_due(sharers, charged=state.due if state and has_same_rate else None)

    def update_family_reductions(self) -> None:
        """Give the enrollees who are edited so far the family reductions that follow from that."""
        self._edited_ids |= self._update_family_reductions(self._edited_ids - self._class_change_ids | self._reset_ids)

    def list_changes(self) -> list[DuesChange]:
        """List what :meth:`apply` would do to the dues of the edited enrollees, without saving."""
        self.update_family_reductions()
        return [change for change, _groups in self._plan_changes()]

    def apply(
        self, approve: ChangeApproval, *, is_quiet: bool = False, needs_treasurer: bool = False
    ) -> list[DuesChange]:
        """Save the changes, and return those that were not made because they alter protected dues.

        ``approve`` is called once, with all such changes. Unless ``is_quiet``, the action's notices give the amounts.
        With ``needs_treasurer``, making them needs the permission for money. The family reductions of the other members
        follow afterwards, with a question of their own.
        """
        self.update_family_reductions()
        refused = self._apply_edits(approve, is_quiet=is_quiet, needs_treasurer=needs_treasurer)

        reranked_ids = self._edited_ids - self._class_change_ids
        household_ids = {id_ for party_id in reranked_ids for id_ in self._original[party_id].household_ids}
        relative_ids = {id_ for id_, member in self.members.items() if member.household_ids & household_ids}
        relative_ids -= self._reverted_ids.union(*(change.party_ids for change in refused))
        if relative_ids and self.prices.family_discount is not None:
            year = self.terms.year
            relatives = Repricing(self._unit, year, relative_ids, on=self._changed_on, is_mistake=self._is_mistake)
            relatives.follow_family(relative_ids)
        return refused

    def follow_family(self, party_ids: Collection[int]) -> None:
        """Save the family reductions that the rule now gives to some enrollees, after asking about protected dues."""
        # What was given up at a departure is not asked again.
        by_hand = [state for state in self._states.values() if state.is_set_by_hand]
        leaver_ids = {member.party_id for state in by_hand for member in state.enrollees if member.has_left}
        changed_ids = self._update_family_reductions(set(party_ids) - leaver_ids)
        if not changed_ids:
            return

        # A change that comes from a relative does not confirm an enrolment that a payment made.
        linked = [enrolment for enrolment in self._enrolments.values() if enrolment.is_from_payment]
        self._edited_ids |= changed_ids

        # An association may let the relatives of somebody who withdraws keep their discount. It then stays for good.
        left_ids = {id_ for member in self.members.values() if member.has_withdrawn for id_ in member.household_ids}
        self._asked_ids = {
            party_id
            for party_id in changed_ids
            if self.members[party_id].household_ids & left_ids
            and self.members[party_id].family_reduction < self._original[party_id].family_reduction
        }
        approve = partial(ask_about_family_discount, self.terms.label)
        for change in self._apply_edits(approve, is_quiet=False, needs_treasurer=False):
            for party_id in change.party_ids & self._asked_ids:
                self._enrolments[party_id].is_family_reduction_fixed = True

        for enrolment in linked:
            enrolment.is_from_payment = True
        self._unit.session.flush()

    def _update_family_reductions(self, party_ids: Collection[int]) -> set[int]:
        """Compute the family reductions of some enrollees, unless they are fixed; return whose have changed."""
        charged = {}
        for party_id in self.members.keys() - self._new_rate_ids:
            if state := self.find_state(party_id):
                charged[party_id] = state.due
        reductions = self.prices.compute_family_reductions(self.members.values(), charged)

        changed_ids = set()
        for party_id in reductions.keys() & party_ids:
            member = self.members[party_id]
            if not member.is_family_reduction_fixed and member.family_reduction != reductions[party_id].amount:
                self.members[party_id] = replace(member, family_reduction=reductions[party_id].amount)
                changed_ids.add(party_id)
        return changed_ids

    def _plan_changes(self) -> list[tuple[DuesChange, list[_Group]]]:
        planned = []
        for party_ids, groups in self._list_affected():
            try:
                self._price(groups)
            except UserError as problem:
                notice = join_texts(_("The {season} due is unchanged.", season=self.terms.label), str(problem))
                if notice not in self._unit.notices:
                    self._unit.notices.append(notice)
            else:
                planned.append((self._describe(party_ids, groups), groups))
        return planned

    def _apply_edits(self, approve: ChangeApproval, *, is_quiet: bool, needs_treasurer: bool) -> list[DuesChange]:
        planned = self._plan_changes()
        refused = [change for change, _groups in planned if change.needs_approval]
        if refused and approve(refused):
            refused = []
            if needs_treasurer:
                self._unit.require_permission(Permission.MONEY)
        accepted = [(change, groups) for change, groups in planned if not (refused and change.needs_approval)]

        if self._is_undated:
            self._is_mistake = self._ask_if_mistake([change for change, _groups in accepted])
        kept_dues = [group.kept.due for _change, groups in accepted for group in groups if group.kept]
        self._change_dates = load_change_dates(self._unit, kept_dues, self._changed_on)
        raised: dict[int, list[int]] = {}
        with self._unit.batch():
            for change, groups in accepted:
                party_ids_by_due = self._save(change, groups)
                if change.after > change.before or len(groups) > 1:
                    raised |= party_ids_by_due
        if raised:
            cover_with_held_surpluses(self._unit, raised.keys())
            use_credits(self._unit, raised)

        self._unit.session.flush()
        if not is_quiet:
            self._announce([change for change, _groups in accepted if change.before != change.after], refused)
        return refused

    def _ask_if_mistake(self, changes: Sequence[DuesChange]) -> bool:
        """Return whether undated changes correct an earlier financial year."""
        repriced = [change for change in changes if change.before != change.after]
        party_ids = [id_ for change in repriced for id_ in change.party_ids]
        dues = [state.due for state in self.list_states(party_ids)]
        if not dues or is_in_same_financial_year(self._unit, min(due.called_on for due in dues), self._on):
            return False

        first_on = min(load_amount_dates(self._unit, dues).values())
        if is_in_same_financial_year(self._unit, first_on, self._on):
            return False

        subject = _("{season} dues, {change}.", season=self.terms.label, change=sum_changes(repriced).format())
        return not ask_if_new_fact(self._unit, first_on, subject)

    @property
    def _changed_on(self) -> date | None:
        """Return the date on which the dues change, or None for a mistake."""
        return None if self._is_mistake else self._on

    def _build_groups(self) -> list[_Group]:
        """Group the members by future due. Those whose rate and household did not change stay together."""
        by_due: dict[int, _Group] = {}
        by_key: dict[Hashable, _Group] = {}
        moving = []
        for party_id, member in self.members.items():
            state = self.find_state(party_id)
            if state is None or (party_id in self._regrouped_ids and not member.has_left):
                moving.append(member)
            else:
                group = by_due.setdefault(state.due.id, _Group())
                group.members.append(member)
                by_key.setdefault(self.prices.get_sharing_key(member), group)

        groups = list(by_due.values())
        for member in moving:
            key = self.prices.get_sharing_key(member)
            if key not in by_key:
                by_key[key] = _Group()
                groups.append(by_key[key])
            by_key[key].members.append(member)

        # Those who have left are on a due only because it was paid. They must not keep it from those who stay.
        for member in moving:
            due_id = self._enrolments[member.party_id].due_id
            former = None if due_id is None else by_due.get(due_id)
            if former is not None and former in groups and all(other.has_left for other in former.members):
                groups.remove(former)
                leavers = [replace(other, category_id=member.category_id) for other in former.members]
                by_key[self.prices.get_sharing_key(member)].members += leavers
        return groups

    def _list_affected(self) -> Iterator[tuple[set[int], list[_Group]]]:
        """Yield each set of members who shared a due or will share one, with their groups, if anything changed."""
        group_of = {member.party_id: group for group in self._build_groups() for member in group.members}
        seen: set[int] = set()
        for first_id in sorted(self._edited_ids | self._regrouped_ids):
            if first_id in seen:
                continue

            party_ids, groups = self._collect_linked(first_id, group_of)
            seen |= party_ids
            due_ids = {self._enrolments[party_id].due_id for party_id in party_ids}
            if party_ids & self._edited_ids or len(groups) > 1 or len(due_ids) > 1:
                yield party_ids, groups

    def _collect_linked(self, first_id: int, group_of: Mapping[int, _Group]) -> tuple[set[int], list[_Group]]:
        """Return a member with all who are linked to her by a present or a future due, and their groups."""
        party_ids: set[int] = set()
        groups: list[_Group] = []
        pending = {first_id}
        while pending:
            party_id = min(pending)
            party_ids.add(party_id)
            if state := self.find_state(party_id):
                pending.update(member.party_id for member in state.enrollees)
            group = group_of.get(party_id)
            if group is not None and group not in groups:
                groups.append(group)
                pending.update(member.party_id for member in group.members)
            pending -= party_ids
        return party_ids, groups

    def list_states(self, party_ids: Iterable[int]) -> list[DueState]:
        """List the distinct dues of some enrollees, oldest first."""
        due_ids = {self._enrolments[party_id].due_id for party_id in party_ids}
        return [self._states[due_id] for due_id in sorted(due_id for due_id in due_ids if due_id)]

    def _price(self, groups: Sequence[_Group]) -> None:
        """Give the existing dues to the groups and price them. Raises ``UserError`` if a due would lose its price."""
        states = self.list_states(member.party_id for group in groups for member in group.members)
        for state in sorted(states, key=lambda state: (state.is_protected, len(state.enrollees)), reverse=True):
            candidates = [group for group in groups if group.kept is None and _list_common_ids(state, group)]
            if candidates:
                max(candidates, key=partial(_rank_claim_to_due, state)).kept = state

        for group in groups:
            charged = group.kept.due if group.kept else None
            party_ids = [member.party_id for member in group.members]
            keeps_holder = self._regrouped_ids.isdisjoint(party_ids)
            members = put_holder_first(group.members, charged.party_id if charged and keeps_holder else None)
            if not self._holder_ids.isdisjoint(party_ids):
                members = put_holder_first(members, min(self._holder_ids.intersection(party_ids)))
            elif group.kept and group.kept.is_protected:
                # Another holder would bring another discount, and an invoice names its debtor.
                holder_id = group.kept.due.party_id
                members = tuple(sorted(members, key=lambda member: member.party_id != holder_id))

            # The scale's reductions are computed for current members, so a leaver keeps hers.
            holder = members[0]
            has_new_rate = not self._new_rate_ids.isdisjoint(party_ids)
            if charged and (charged.category_id != holder.category_id or (has_new_rate and not holder.has_left)):
                charged = None
            measure = self.prices.measure
            is_recounted = holder.get_size(measure) != self._original[holder.party_id].get_size(measure)
            try:
                line = self.prices.find_line(holder) if is_recounted or has_new_rate else None
                group.price = self.prices.plan_due(members, line, charged)
            except UserError:
                if self.list_states(party_ids):
                    raise

    def _compute_total(self, group: _Group) -> Decimal:
        """Return the total that a group will owe: the one set by hand, or else the one that follows from prices."""
        edited_ids = {member.party_id for member in group.members} & self._edited_ids
        typed_ids = edited_ids & self._typed_totals.keys()
        if group.price is not None and typed_ids:
            return self._typed_totals[min(typed_ids)]

        only_erases_activities = bool(edited_ids) and edited_ids <= self._erasing_ids
        kept = group.kept
        if kept and kept.is_set_by_hand and only_erases_activities and not self._erases_later_class(group, kept):
            return kept.total
        return self._compute_priced_total(group)

    def _erases_later_class(self, group: _Group, state: DueState) -> bool:
        """Return whether a group erases only classes that raised its total after that total was set by hand."""
        typed_id = max((line.id for line in state.list_typed_lines()), default=0)
        rises = [line.amount for line in state.list_followed_lines() if line.id > typed_id]
        if group.price is None or state.price - group.price.owed not in (*rises, sum(rises)):
            return False

        for member in group.members:
            erased_ids = self._original[member.party_id].activities.keys() - member.activities.keys()
            query = select(FormerChoice).filter_by(party_id=member.party_id, year=self.terms.year)
            formers = self._unit.session.scalars(query).all()
            if not all(any(id_ not in former.choice.activity_ids for former in formers) for id_ in erased_ids):
                return False
        return True

    def _find_changed_line(self, group: _Group) -> ShareKey | None:
        """Return the one line that a group's edits concern, if there is one; of a replacement, the new activity."""
        lines = []
        for member in group.members:
            before = self._original[member.party_id]
            added_ids = member.activities.keys() - before.activities.keys()
            removed_ids = before.activities.keys() - member.activities.keys()
            lines += [ShareKey(member.party_id, activity_id) for activity_id in added_ids or removed_ids]
            if member.category_id != before.category_id:
                lines.append(ShareKey(member.party_id))
        return lines[0] if len(lines) == 1 else None

    def _compute_priced_total(self, group: _Group) -> Decimal:
        if group.price is None:
            return ZERO
        if group.kept is None:
            return group.price.owed
        change = self._limited_changes.get(group.kept.due.id, group.price.owed - group.kept.price)
        return compute_new_total(group.kept, change, self.prices.currency)

    def _describe(self, party_ids: set[int], groups: Sequence[_Group]) -> DuesChange:
        states = self.list_states(party_ids)
        totals = {group.kept.due.id: self._compute_total(group) for group in groups if group.kept}
        altered = [state for state in states if state.is_protected and totals.get(state.due.id) != state.total]
        rising = [group for group in groups if self._compute_total(group) > (group.kept.total if group.kept else 0)]
        covering = self.list_states(member.party_id for group in rising for member in group.members)
        is_protected = bool(altered) or any(state.is_protected for state in covering)
        return DuesChange(
            party_ids=frozenset(party_ids),
            names=format_list([self._original[party_id].name for party_id in sorted(party_ids)]),
            before=sum((state.total for state in states), ZERO),
            after=sum((self._compute_total(group) for group in groups), ZERO),
            currency=self.prices.currency.code,
            needs_approval=(is_protected or bool(party_ids & self._asked_ids)) and not party_ids <= self._approved_ids,
            is_invoiced=any(state.is_invoiced for state in altered),
        )

    def _save(self, change: DuesChange, groups: Sequence[_Group]) -> dict[int, list[int]]:
        """Save a change, and return by due id the party ids of those who now owe each due."""
        unit = self._unit
        states = self.list_states(change.party_ids)
        for party_id in sorted(change.party_ids - self.members.keys()):
            delete_enrolment(unit, self._enrolments[party_id])

        # A shared due counts until its dated change, so a due that is split from it must not count earlier.
        is_dated = not all(can_change_in_place(unit, state, self._changed_on) for state in states)
        split_on = self._changed_on if is_dated else None

        party_ids_by_due: dict[int, list[int]] = {}
        for group in groups:
            due_id = self._save_due(group, split_on)
            for member in group.members:
                if group.price is None and self.terms.origin is not DuesOrigin.AUTOMATIC:
                    delete_enrolment(unit, self._enrolments[member.party_id])  # the next call says what is missing
                else:
                    self._save_enrolment(member, due_id)
            if due_id is not None:
                party_ids_by_due[due_id] = [member.party_id for member in group.members]

        for state in states:
            if state.due.id in party_ids_by_due:
                continue
            new_due_id = self._enrolments[state.enrollees[0].party_id].due_id
            if (state.payer_ids or state.settled) and new_due_id is not None and new_due_id in party_ids_by_due:
                merge_dues(unit, unit.get(Due, new_due_id), state.due, self._changed_on)
            else:
                reason = _("Enrolment changed") if groups else _("No longer a member")
                withdraw_due(unit, state.due, reason, self._changed_on)
        return party_ids_by_due

    def _save_due(self, group: _Group, split_on: date | None) -> int | None:
        """Create or correct a group's due and return its id, or None. A new one counts from ``split_on``."""
        price = group.price
        if price is None or (price.is_free and not self._compute_total(group)):
            return None

        total = self._compute_total(group)
        is_by_hand = total != self._compute_priced_total(group)
        if group.kept is None:
            first_on = split_on or date.min
            terms = replace(self.terms, called_on=max(self.terms.called_on, first_on))
            (due_id,) = insert_dues(self._unit, terms, [replace(price, due_on=max(price.due_on, first_on))])
            if is_by_hand:
                due = self._unit.get(Due, due_id)
                on = announce_change_date(self._unit, due, self._changed_on)
                set_amount_by_hand(
                    self._unit, due, total, on, self._find_changed_line(group), reason=self._typed_reason
                )
            return due_id

        due = group.kept.due
        set_holder(self._unit, due, price.holder)
        change = price.owed - group.kept.price
        if is_by_hand:
            line = self._find_changed_line(group)
            change_price_to_total(self._unit, group.kept, change, total, self._changed_on, line, self._typed_reason)
        else:
            followed = self._limited_changes.get(due.id, change)
            if followed != change:
                offset_price_change(self._unit, due, change - followed, self._changed_on)
            reason = self._find_typed_reason(price.holder)
            change_price(
                self._unit, group.kept, followed, self._changed_on, reason, first_on=self._change_dates[due.id]
            )

        due.category_id = price.holder.category_id
        due.full_amount = price.full_amount
        due.bracket = price.bracket
        due.headcount = price.headcount
        due.turnover = price.turnover
        due.reduction_percent = price.reduction_percent
        replace_shares(self._unit, due.id, price.shares)
        self._unit.touch(due)
        return due.id

    def _find_typed_reason(self, holder: Enrollee) -> str:
        """Return the reason that was typed with a total, or with an organisation's new discount; empty without one."""
        original = self._original.get(holder.party_id)
        if self._typed_reason or not holder.discount or (original and original.discount == holder.discount):
            return self._typed_reason

        # The reason for a person's discount is private, and her credit note often goes to an employer.
        is_person = self._unit.get(Party, holder.party_id).kind is PartyKind.PERSON
        return "" if is_person else holder.discount.reason

    def _save_enrolment(self, member: Enrollee, due_id: int | None) -> None:
        enrolment = self._enrolments[member.party_id]
        self._keep_former_choice(enrolment, member)
        for name, value in build_enrolment_values(member, due_id).items():
            setattr(enrolment, name, value)

        # The user has confirmed it by changing it, and a lower price may turn its whole payment into credit.
        enrolment.is_from_payment = False
        if member.activities != self._original[member.party_id].activities:
            self._unit.defer(_replace_activities, enrolment.id, member.activities)
        if member.changes != self._original[member.party_id].changes:
            self._unit.defer(_replace_class_changes, enrolment.id, member.changes)

    def _keep_former_choice(self, enrolment: Enrolment, member: Enrollee) -> None:
        """Let the days before the change keep what the enrolment held."""
        original = self._original[member.party_id]
        before = SeasonChoice(original.category_id, frozenset(original.activities), original.discount)
        after = SeasonChoice(member.category_id, frozenset(member.activities), member.discount)
        if before == after:
            return

        # An undated change to a season that is over corrects all of it.
        is_correction = self._on == self.terms.today and self.prices.is_over_for(member)
        is_new = self._first_new_id is not None and enrolment.id >= self._first_new_id
        if not is_correction and not is_new:
            former = FormerChoice(
                party_id=member.party_id,
                membership_id=member.membership_id,
                year=enrolment.year,
                choice=before,
                changed_on=self._on,
            )
            keep_former_enrolment(self._unit, former, after)

    def _announce(self, made: Sequence[DuesChange], refused: Sequence[DuesChange]) -> None:
        season = self.terms.label
        if made:
            self._unit.notices.append(_("{season} dues, {change}.", season=season, change=sum_changes(made).format()))
        if refused:
            self._unit.notices.append(format_kept_amounts(refused, season))


def _replace_activities(unit: WriteUnit, by_enrolment: Mapping[int, Mapping[int, Decimal]]) -> None:
    unit.delete(*chain(*load_record_groups(unit.session, EnrolmentActivity.enrolment_id, by_enrolment).values()))
    for enrolment_id, prices in by_enrolment.items():
        for activity_id, amount in prices.items():
            unit.add_later(EnrolmentActivity(enrolment_id=enrolment_id, activity_id=activity_id, amount=amount))


def _replace_class_changes(unit: WriteUnit, by_enrolment: Mapping[int, Sequence[ClassChange]]) -> None:
    unit.delete(*chain(*load_record_groups(unit.session, ActivityChange.enrolment_id, by_enrolment).values()))
    for enrolment_id, changes in by_enrolment.items():
        for change in changes:
            unit.add_later(ActivityChange(enrolment_id=enrolment_id, change=change))


def _list_common_ids(state: DueState, group: _Group) -> set[int]:
    return {member.party_id for member in state.enrollees} & {member.party_id for member in group.members}


def _rank_claim_to_due(state: DueState, group: _Group) -> tuple[int, ...]:
    """Rank who keeps a due when its household splits: who is invoiced, most of those with its rate, then who paid."""
    common_ids = _list_common_ids(state, group)
    has_holder = state.due.party_id in common_ids
    same_rate_count = len(common_ids) if group.members[0].category_id == state.due.category_id else 0
    return state.is_invoiced and has_holder, same_rate_count, bool(state.payer_ids & common_ids), has_holder
