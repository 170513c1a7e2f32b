"""Read, preview and save the activities and the lasting discounts of an imported list."""

import re
from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.money import Currency
from secretariat.core.text_normalization import normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency
from secretariat.features.member_import.amount_cells import is_blank
from secretariat.features.member_import.hookspecs import OrderedChoice
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.member_import.member_refs import resolve_ref
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.mutations.dues_options import set_activities, set_discount
from secretariat.features.members.queries.dues_options import load_activity_names, load_discounts, load_taken_activities
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.text import format_discount

_DISCOUNT = re.compile(
    r"(?P<before>\D*?)[-−–]?\s*(?P<number>\d[\d\s]*(?:[.,]\d+)?)\s*"
    r"(?P<unit>%|€|euros?\b|eur\b|f ?cfp\b)?(?P<after>.*)",
    re.IGNORECASE,
)
_ONLY_SEASON = re.compile(r"(?:, )?(?P<year>20\d\d)\S* (?:seulement|only)$")  # as the export of members writes it


def parse_discount(cell: str, header: str, currency: Currency) -> Discount | None:
    """Parse « 10 % », « −15 € » or « 50 % (arbitre) »; None for no discount. Raises ``UserError``.

    A bare number is a sum, unless the header has « % » or it is a fraction, as spreadsheets store percentages.
    """
    if is_blank(cell):
        return None

    match = _DISCOUNT.fullmatch(cell)
    reason = f"{match['before']} {match['after']}".strip(" ()-–:,·") if match else ""
    if match is None or (reason and not match["unit"]):  # « 2e enfant » is not 2 €
        raise UserError(N_("Write a percentage or a sum, for example 10 % or 15 €."))

    number = Decimal("".join(match["number"].split()).replace(",", "."))
    if not number:
        return None

    unit = match["unit"]
    is_fraction = not unit and number <= 1
    if is_fraction:
        number *= 100
    if is_fraction or "%" in (unit or header):
        discount = Discount(percent=None if number % 1 else int(number), reason=reason)
    else:
        discount = Discount(amount=number, reason=reason)
    discount.check(currency)

    if season := _ONLY_SEASON.search(reason):
        return replace(discount, reason=reason[: season.start()], year=int(season["year"]))
    return discount


class ListedOptions:
    """Hold by reference the ``activities`` and the ``discounts`` that a list changes; an empty cell changes nothing.

    A value that was imported before and differs from the record was changed by hand since, and is not imported again.
    """

    def __init__(self, session: Session, imported_hashes: Mapping[int, str]) -> None:
        self._imported_hashes = imported_hashes
        self._currency = load_currency(session)
        self._stored_activities = load_taken_activities(session)
        self._stored_discounts = load_discounts(session)
        self.activities: dict[int, tuple[str, ...]] = {}
        self.discounts: dict[int, Discount] = {}
        self.discounted_refs: set[int] = set()
        self.hashes: dict[int, list[str]] = defaultdict(list)

    def remember(self, ref: int, *fact: object) -> bool:
        """Note a value of a member's line for the next import, and return whether the last one did not have it."""
        value_hash = hash_imported_value(*fact)
        self.hashes[ref].append(value_hash)
        return value_hash not in self._imported_hashes.get(ref, "")

    def read_activities(self, ref: int, listed: Collection[str], offered: Collection[str] | None) -> None:
        """Read a member's activities. She keeps her others if the list only has columns for those ``offered``."""
        stored = self._stored_activities.get(ref, {}).values()
        not_offered = set() if offered is None else set(stored).difference(offered)
        names = sorted({*listed, *not_offered})

        is_new_value = self.remember(ref, "activities", *sorted(listed))
        if is_new_value and names != sorted(stored):
            self.activities[ref] = tuple(names)

    def read_ordered_choices(self, ref: int, choices: Sequence[OrderedChoice]) -> None:
        """Give a member the activities that she ordered. She keeps those that the form did not offer."""
        taken = {name for choice in choices for name in choice.activities}
        declined = {name for choice in choices for name in choice.declined}
        if not (taken or declined):
            return

        stored = set(self.activities.get(ref, self._stored_activities.get(ref, {}).values()))
        names = taken | (stored - declined)
        is_new_value = self.remember(ref, "options", *sorted(taken))
        if is_new_value and names != stored:
            self.activities[ref] = tuple(sorted(names))

    def read_discount(self, ref: int, cell: str, header: str) -> None:
        """Read a member's discount. Raises ``UserError`` if it is not understood."""
        discount = parse_discount(cell, header, self._currency)
        if discount is None:
            return

        self.discounted_refs.add(ref)
        stored = self._stored_discounts.get(ref)
        is_stored = stored is not None and replace(stored, reason=discount.reason) == discount
        is_new_value = self.remember(ref, "discount", cell)
        if is_new_value and not is_stored:
            self.discounts[ref] = discount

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
        for ref, names in self.activities.items():
            set_activities(unit, resolve_ref(ref, new_ids), {ids[normalize(name)] for name in names})
        for ref, discount in self.discounts.items():
            set_discount(unit, resolve_ref(ref, new_ids), discount)
