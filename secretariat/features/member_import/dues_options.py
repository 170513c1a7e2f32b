"""Read, preview and save the activities and the lasting discounts of an imported list."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.member_import.discount_cells import parse_discount
from secretariat.features.member_import.hookspecs import OrderedChoice, UnchangedChoices
from secretariat.features.member_import.imported_value_hashes import ImportedValues
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.mutations.dues_options import add_activities, set_activities, set_discount
from secretariat.features.members.queries.dues_options import load_activity_names, load_discounts, load_taken_activities
from secretariat.features.members.queries.season_members import load_season_members
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.text import format_discount


class ListedOptions:
    """Hold by reference the ``activities`` and the ``discounts`` that a list changes; an empty cell changes nothing.

    A value that was imported before for the season that starts in ``year``, and differs from the record, was changed
    by hand since. It is not imported again.
    """

    def __init__(self, session: Session, imported: ImportedValues, year: int) -> None:
        self._session = session
        self._imported = imported
        self._year = year
        self._currency = load_currency(session)
        self._stored_activities = load_taken_activities(session)
        self._stored_discounts = load_discounts(session)
        self.activities: dict[int, tuple[str, ...]] = {}
        self.discounts: dict[int, Discount] = {}
        self.discounted_refs: set[int] = set()
        self._unchanged_activities: dict[int, tuple[str, ...]] = {}
        self._unchanged_discounts: dict[int, Discount] = {}

    def _record_value(self, ref: int, *fact: object) -> bool:
        """Keep a line's value for the next import, and return whether it is new for the season."""
        is_new = self._imported.record(ref, self._year, *fact)
        # Version 2.0 stored no season with a value, so it counts for a season in which the member is enrolled.
        return is_new and not (self._imported.has(ref, *fact) and ref in self._enrolled_ids)

    @cached_property
    def _enrolled_ids(self) -> set[int]:
        return {id_ for id_, member in load_season_members(self._session, self._year).items() if member.is_enrolled}

    def read_activities(self, ref: int, listed: Collection[str], offered: Collection[str] | None) -> None:
        """Read a member's activities. She keeps her others if the list only has columns for those ``offered``."""
        stored = self._stored_activities.get(ref, {}).values()
        not_offered = set() if offered is None else set(stored).difference(offered)
        names = sorted({*listed, *not_offered})

        is_new_value = self._record_value(ref, "activities", *sorted(listed))
        if names == sorted(stored):
            self._unchanged_activities[ref] = tuple(names)
        elif is_new_value:
            self.activities[ref] = tuple(names)

    def read_ordered_choices(self, ref: int, choices: Sequence[OrderedChoice]) -> None:
        """Give a member the activities that she ordered. She keeps those that the form did not offer."""
        taken = {name for choice in choices for name in choice.activities}
        declined = {name for choice in choices for name in choice.declined}
        if not (taken or declined):
            return

        stored = set(self.activities.get(ref, self._stored_activities.get(ref, {}).values()))
        names = taken | (stored - declined)
        is_new_value = self._record_value(ref, "options", *sorted(taken))
        if is_new_value and names != stored:
            self.activities[ref] = tuple(sorted(names))

    def read_discount(self, ref: int, cell: str, header: str) -> None:
        """Read a member's discount. Raises ``UserError`` if it is not understood."""
        discount = parse_discount(cell, header, self._currency)
        if discount is None:
            return

        self.discounted_refs.add(ref)
        stored = self._stored_discounts.get(ref)
        is_new_value = self._record_value(ref, "discount", cell)
        if stored is not None and replace(stored, reason=discount.reason) == discount:
            self._unchanged_discounts[ref] = stored
        elif is_new_value:
            self.discounts[ref] = discount

    def get_unchanged(self, ref: int, rate: str) -> UnchangedChoices:
        """Return the listed activities and discount that a member's record already has, with such a ``rate``."""
        return UnchangedChoices(rate, self._unchanged_activities.get(ref, ()), self._unchanged_discounts.get(ref))

    def describe(self, ref: int) -> list[Difference]:
        """Return the changes to a member's activities and discount, for the preview."""
        differences = []
        if ref in self.activities:
            before = ", ".join(self._stored_activities.get(ref, {}).values())
            differences.append(Difference(label=_("Activities"), before=before, after=", ".join(self.activities[ref])))
        if ref in self.discounts:
            before = format_discount(self._stored_discounts.get(ref), self._currency)
            after = format_discount(self.discounts[ref], self._currency)
            differences.append(Difference(label=_("Discount"), before=before, after=after))
        return differences

    def write(self, unit: WriteUnit, new_ids: Mapping[int, int]) -> None:
        """Save the changes on the records. ``new_ids`` gives the party ids of the new members."""
        ids = {normalize(name): id_ for id_, name in load_activity_names(unit.session).items()}
        taken = {ref: {ids[normalize(name)] for name in names} for ref, names in self.activities.items()}
        add_activities(unit, {new_ids[ref]: taken[ref] for ref in taken if ref in new_ids})
        with unit.batch():
            for party_id in sorted(taken.keys() - new_ids.keys()):
                set_activities(unit, party_id, taken[party_id])
        for ref, discount in self.discounts.items():
            set_discount(unit, resolve_ref(ref, new_ids), discount)
