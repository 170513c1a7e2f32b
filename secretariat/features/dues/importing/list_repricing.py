"""Give existing enrolments what an imported list changes, through the repricing of the forms."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from typing import NamedTuple

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.dropped_classes import settle_dropped_classes
from secretariat.features.dues.importing.understanding.listed_enrolments import ListedEnrolments
from secretariat.features.dues.importing.understanding.listed_season import ListedDue, compute_price
from secretariat.features.dues.models import Enrolment
from secretariat.features.dues.rules.listed_amounts import fit_to_amount
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.service.change_approval import accept_changes
from secretariat.features.dues.service.repricing import Repricing
from secretariat.features.member_import.import_groups import build_category_finder
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.members.mutations.dues_options import set_discount
from secretariat.features.members.queries.dues_options import load_activity_names, load_discounts


class _SavedIds(NamedTuple):
    """The stored ids of the new rates and of all activities, by the ids of the plan; 0 for a rate left uncreated."""

    rates: Mapping[int, int]
    activities: Mapping[int, int]


class ListRepricer:
    """The part of the loader that saves the changes which ``enrolments`` has accepted."""

    def __init__(self, enrolments: ListedEnrolments) -> None:
        self._enrolments = enrolments
        self._season = enrolments.season

    def save_changes(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Give the enrolments that exist by now what the preview showed. The records must be written already."""
        by_date: dict[date | None, list[ListedDue]] = defaultdict(list)
        refs = self._enrolments.ahead_refs | (self._enrolments.fixed_refs - self._season.enrolled.keys())
        for due in self._enrolments.accepted:
            # The enrolments of a past season do not follow the records.
            is_past_edit = self._season.terms.is_past_club_season and due.is_edited and bool(due.states)
            if due.listed_price is not None or due.needs_approval or is_past_edit or refs.intersection(due.refs):
                by_date[self._enrolments.get_change_date(due)].append(due)
        if not by_date:
            return

        # Most orders change nothing, and one reading of the season shows which.
        year = self._season.terms.year
        stored = Repricing(unit, year)
        saved_ids = self._load_saved_ids(unit.session)
        for on, dues in by_date.items():
            changed = [due for due in dues if self._differs(stored, due, new_ids, saved_ids)]
            if not changed:
                continue

            # The dues that this import has just created had the list's amounts from the start: there is nothing to ask.
            is_from_start = (
                on is None and self._season.terms.is_past_club_season and not any(due.states for due in changed)
            )
            party_ids = [resolve_ref(ref, new_ids) for due in changed for ref in due.refs]
            repricing = Repricing(unit, year, party_ids, on=on, is_mistake=is_from_start)
            for due in changed:
                for member, is_regrouped in self._build_members(repricing, due, new_ids, saved_ids):
                    if is_regrouped:
                        repricing.regroup(member.party_id)
                    repricing.edit(member)
            repricing.apply(accept_changes, is_quiet=True)

    def settle_dropped_classes(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Ask what is owed for the classes that the list takes away, and save it. Call it after the payments."""
        if not self._enrolments.dropping:
            return
        stored = Repricing(unit, self._season.terms.year)
        saved_ids = self._load_saved_ids(unit.session)
        dues = [self._build_members(stored, due, new_ids, saved_ids) for due in self._enrolments.dropping]
        settle_dropped_classes(unit, stored, [[member for member, _is_regrouped in members] for members in dues])

    def _load_saved_ids(self, session: Session) -> _SavedIds:
        """Load the ids that the rates and activities have once the import has created the new ones."""
        find_category = build_category_finder(session)
        ids_by_name = {normalize(name): id_ for id_, name in load_activity_names(session).items()}
        return _SavedIds(
            rates={id_: find_category(name)[0] for name, id_ in self._season.new_rate_ids.items()},
            activities={id_: ids_by_name[normalize(name)] for name, id_ in self._season.activity_ids.items()},
        )

    def _differs(self, stored: Repricing, due: ListedDue, new_ids: Mapping[int, int], saved_ids: _SavedIds) -> bool:
        members = self._build_members(stored, due, new_ids, saved_ids)
        return any(is_regrouped or member != stored.members[member.party_id] for member, is_regrouped in members)

    def _build_members(
        self, repricing: Repricing, due: ListedDue, new_ids: Mapping[int, int], saved_ids: _SavedIds
    ) -> list[tuple[Enrollee, bool]]:
        """Return the enrolled members of a due as the list leaves them, each with whether her household changes."""
        members = []
        are_regrouped = []
        for planned in due.members:
            member = repricing.members.get(resolve_ref(planned.party_id, new_ids))
            if member is None:
                continue
            if rate_id := saved_ids.rates.get(planned.category_id, planned.category_id):
                member = replace(member, category_id=rate_id)
            if planned.is_family_reduction_fixed:
                member = replace(member, family_reduction=planned.family_reduction, is_family_reduction_fixed=True)
            activities = {saved_ids.activities[id_]: price for id_, price in planned.activities.items()}
            members.append(
                replace(member, activities=activities, discount=planned.discount, surcharge=planned.surcharge)
            )
            are_regrouped.append(planned.household_id != member.household_id)

        if due.listed_price is not None and len(members) == len(due.members):
            # The scale's own reductions are known for a new member only once her record exists.
            price = partial(compute_price, repricing.prices, repricing.find_state(members[0].party_id))
            members = fit_to_amount(members, due.listed_price, price, repricing.prices.currency)
        return list(zip(members, are_regrouped, strict=True))

    def save_discounts(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Show on the records the discounts that the amounts gave. One for a season never replaces a lasting one."""
        dues = [due for due in self._enrolments.accepted if due.listed_price is not None]
        if not dues:
            return

        year = self._season.terms.year
        stored = load_discounts(unit.session)
        enrolments = load_records_by(unit.session, Enrolment.year, year)
        given = {enrolment.party_id: enrolment.discount for enrolment in enrolments}

        for due in dues:
            for ref in due.refs:
                party_id = resolve_ref(ref, new_ids)
                discount = given.get(party_id)
                former = stored.get(party_id)
                if (discount or former) and (former is None or (former.year is not None and former.year <= year)):
                    set_discount(unit, party_id, replace(discount, year=year) if discount else None, is_from_list=True)
