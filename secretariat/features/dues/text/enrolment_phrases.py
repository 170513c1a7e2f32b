"""Name, in letters, the activities and the discounts that a due counts."""

from collections.abc import Collection, Mapping, Sequence
from decimal import Decimal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.core.money import Currency
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.members.text import format_discount_size


def format_activities_phrase(
    enrollees: Sequence[Enrollee], activity_names: Mapping[int, str], supplement_ids: Collection[int]
) -> str:
    """Format a phrase such as « les activités Piano et Solfège et le supplément Costume »; empty without any."""
    taken_ids = {activity_id for member in enrollees for activity_id in member.activities}
    return format_activity_names(
        [(id_, name) for id_, name in activity_names.items() if id_ in taken_ids], supplement_ids
    )


def format_activity_names(activities: Sequence[tuple[int, str]], supplement_ids: Collection[int]) -> str:
    """Format the phrase of :func:`format_activities_phrase` from ``(id, name)`` pairs."""
    phrases = []
    if names := [name for id_, name in activities if id_ not in supplement_ids]:
        phrases.append(ngettext("the activity {names}", "the activities {names}", len(names), names=format_list(names)))
    if names := [name for id_, name in activities if id_ in supplement_ids]:
        phrases.append(
            ngettext("the supplement {names}", "the supplements {names}", len(names), names=format_list(names))
        )
    return format_list(phrases)


def format_applied_discount(enrollees: Sequence[Enrollee], reduction: str, currency: str) -> str:
    """Format the discount of a due's holder, unless the scale's ``reduction`` or the family discount was better.

    Its reason is left out, since it is a note for the association.
    """
    if reduction or not enrollees or enrollees[0].discount is None or enrollees[0].family_reduction:
        return ""
    return format_discount_size(enrollees[0].discount, currency)


def format_family_rule(rule: FamilyDiscount, currency: Currency | str) -> str:
    """Format a family discount as « 20,00 € de moins à partir de la deuxième inscription »."""
    second = format_discount_size(rule.second, currency) if rule.second else ""
    third = format_discount_size(rule.third, currency) if rule.third else ""
    if not second:
        return _("{third} off from the third enrolment", third=third)
    if not third:
        return _("{second} off from the second enrolment", second=second)
    return _("{second} off the second enrolment and {third} off each further one", second=second, third=third)


def format_family_reduction(amount: Decimal, currency: Currency | str) -> str:
    """Format a phrase such as « Réduction famille : 20,00 € »; empty for zero."""
    if not amount:
        return ""
    return _("{name}: {value}", name=_("Family discount"), value=format_money(amount, currency))
