"""Find the rates, activities and discounts of an imported list that a record has and its enrolment lacks."""

from dataclasses import replace
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.features.dues.importing.understanding.list_context import ListImportContext
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.member_import.hookspecs import ListedMember
from secretariat.features.member_import.imported_value_hashes import hash_imported_value
from secretariat.features.member_import.rows import Difference
from secretariat.features.members.text import format_discount


def hash_kept_enrolment(year: int, member: Enrollee) -> str:
    """Return the hash that marks an enrolment which did not follow a list. It stops matching once that is edited."""
    discount = (member.discount.percent, member.discount.amount) if member.discount else ()
    return hash_imported_value("kept", year, member.category_id, sorted(member.activities), *discount)


class MissingChoices:
    """Complete the lines whose values are no change to the record, but are one to the enrolment of the list's season.

    A record is ahead of its enrolment after a protected due was kept, or a choice was made for a later season.
    ``differences`` holds by reference what was added, for the preview.
    """

    def __init__(self, context: ListImportContext) -> None:
        self._context = context
        self.differences: dict[int, list[Difference]] = {}

    def _find_enrolment(self, ref: int) -> Enrollee | None:
        member = self._context.known.get_season(self._context.year).enrolled.get(ref)
        return None if member is None or member.has_left else member

    def complete(self, line: ListedMember, amount: Decimal | None) -> ListedMember:
        """Return a line with the values that its enrolment lacks as changes. ``amount`` is its due for the season."""
        rate, activities, discount = line.unchanged
        member = self._find_enrolment(line.ref) if any(line.unchanged) else None
        if member is None or not self._is_for_enrolment(line, member, amount):
            return line

        differences = []
        enrolled_rate = self._context.known.rate_names.get(member.category_id, "")
        if rate and rate != enrolled_rate:
            line = line._replace(values={**line.values, "category": rate})
            differences.append(Difference(label=_("Rate"), before=enrolled_rate, after=rate))

        enrolled_names = sorted(self._context.known.activity_names[id_] for id_ in member.activities)
        if activities and sorted(activities) != enrolled_names:
            line = line._replace(activities=activities)
            before = ", ".join(enrolled_names)
            differences.append(Difference(label=_("Activities"), before=before, after=", ".join(activities)))

        if discount and discount.applies_to(self._context.year) and replace(discount, year=None) != member.discount:
            line = line._replace(discount=discount)
            before = format_discount(member.discount, self._context.currency)
            after = format_discount(discount, self._context.currency)
            differences.append(Difference(label=_("Discount"), before=before, after=after))

        if differences:
            self.differences[line.ref] = differences
        return line

    def _is_for_enrolment(self, line: ListedMember, member: Enrollee, amount: Decimal | None) -> bool:
        """Return whether an earlier import was kept from changing an enrolment, or the line gives it a new amount.

        Otherwise the enrolment differs because it was edited by hand, or because the list is for another season.
        """
        year = self._context.year
        if hash_kept_enrolment(year, member) in line.imported_hashes:
            return True
        return amount is not None and hash_imported_value("due", year, amount) not in line.imported_hashes
