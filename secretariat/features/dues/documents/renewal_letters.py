"""Render the invitations to renew a membership."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Any

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_money
from secretariat.features.dues.documents.letter_blocks import (
    MAX_REFERENCE_LENGTH,
    build_enrolment_link,
    build_payment_instructions,
    build_shares_table,
    drop_free_lines,
    separate_discounts,
)
from secretariat.features.dues.documents.renewal_base import RenewalCorrespondence
from secretariat.features.dues.rows.enrolment_plans import PlannedDue
from secretariat.features.dues.rows.shares import NamedShare
from secretariat.features.dues.rules.shares import ShareKind, sum_shares
from secretariat.features.dues.text.enrolment_phrases import format_activities_phrase, format_applied_discount
from secretariat.features.dues.text.letter_template_types import (
    PAYMENT_INSTRUCTIONS,
    SHARES_TABLE,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_conditions import describe_condition_results, evaluate_condition
from secretariat.features.mail.text.template_types import Placeholder, may_use_field
from secretariat.pdf.letter_content import LetterPart


@dataclass(frozen=True, kw_only=True)
class RenewalLetters(RenewalCorrespondence):
    """Render the invitations to renew; ``renewals`` and their members' ``credits`` are by the reader's party id.

    So are the ``shares``, which come before the family discount and end with her own.
    """

    shares: Mapping[int, tuple[NamedShare, ...]]
    earlier_debts: Mapping[int, Mapping[int, Decimal]]  # then by due id, since relatives may share one
    credits: Mapping[int, Decimal]
    activity_names: Mapping[int, str]
    supplement_ids: frozenset[int]

    def format_variant_name(self, addressee: Addressee) -> str:
        """Name a version by what it adds to the usual letter, not by all that it leaves out."""
        if not self._varying_conditions:
            return ""
        values = self.build_merge_values(addressee)
        met = [(condition, True) for condition in self._varying_conditions if evaluate_condition(condition, values)]
        return describe_condition_results(met) or _("Usual letter")

    def find_caution(self, addressees: Sequence[Addressee]) -> tuple[str, Sequence[str]]:
        """Name those whose letter asks them to choose a class."""
        names = self._list_classless_names([due for addressee in addressees for due in self._list_dues(addressee)])
        return ngettext(
            "{count} member has a class to choose", "{count} members have a class to choose", len(names)
        ), names

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the lines if there are several or a deduction, or the payment instructions."""
        association = self.stationery.association
        dues = self._list_dues(addressee)
        credit = self._sum_credit(dues)
        classless_names = self._list_classless_names(dues)

        # A text that does not give the total may ask the reader to add the arrears herself.
        arrears = self._sum_arrears(dues) if may_use_field(self.body, "total_to_pay") else ZERO

        shares = []
        for due in dues:
            shares += separate_discounts(drop_free_lines(self.shares[due.party_id]))
        if family_discount := self._sum_family_discount(dues):
            shares.append(_build_family_discount_line(dues, family_discount))
        if placeholder == SHARES_TABLE and (len(shares) > 1 or arrears or credit):
            deductions = [(_("Amount paid in advance"), credit), (_("Previous dues"), -arrears)]
            table = build_shares_table(shares, association.currency, deductions)
            if not classless_names or not table.total:
                return table
            rows = (*table.rows, *((name, _("Class to choose"), "") for name in classless_names))
            return replace(table, rows=rows, total=(_("Total"), _("Without the class to choose"), table.total[-1]))

        if placeholder != PAYMENT_INSTRUCTIONS:
            return None

        to_pay = sum((due.owed for due in dues), ZERO) - credit + arrears
        if to_pay <= 0 and not classless_names:
            return build_enrolment_link(association.get_enrolment_url(dues[0].year))

        # No due exists yet, so the reference is the season and the members' names.
        subject = pgettext("column", "Dues {year}", year=dues[0].label)
        names = ", ".join(due.enrollees[0].name for due in dues)
        return build_payment_instructions(
            association,
            None if classless_names else to_pay,
            f"{subject} {names}"[:MAX_REFERENCE_LENGTH],
            years={due.year for due in dues},
        )

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the season, those who would renew and the amount expected."""
        dues = self._list_dues(addressee)
        first = dues[0]
        currency = self.stationery.association.currency
        credit = self._sum_credit(dues)
        debt = self._sum_arrears(dues)
        expected = sum((due.owed for due in dues), ZERO)

        members = [member for due in dues for member in due.enrollees]
        membership = _("your membership")
        if len(members) > 1 or members[0].is_minor or self.readers[addressee.party_id].is_organisation:
            membership = _("the membership of {member}", member=format_list([member.name for member in members]))

        classless_names = self._list_classless_names(dues)

        def format_total(total: Decimal) -> str:
            # The amount itself says so, since an association's own text may not mention the class.
            amount = format_money(total, currency)
            return _("{amount}, plus the price of the class to choose", amount=amount) if classless_names else amount

        family_discount = self._sum_family_discount(dues)
        discounts = {format_applied_discount(due.enrollees, due.reduction, currency) for due in dues}
        return {
            "year": first.label,
            "period": _("from {start} to {end}", start=format_date(first.starts_on), end=format_date(first.ends_on)),
            "membership": membership,
            "enrolment_link": self.stationery.association.get_enrolment_url(first.year),
            "has_sheet": self.has_sheet,
            "expected": format_total(expected),
            "total_to_pay": format_total(expected - credit + debt),
            "without_class": format_list(classless_names) if classless_names else "",
            "earlier_debt": format_money(debt, currency) if debt else "",
            "credit": format_money(credit, currency) if credit else "",
            "activities": format_activities_phrase(members, self.activity_names, self.supplement_ids),
            "discount": discounts.pop() if len(discounts) == 1 else "",
            "family_discount": format_money(family_discount, currency) if family_discount else "",
        }

    def _list_dues(self, addressee: Addressee) -> list[PlannedDue]:
        return [self.renewals[party_id] for party_id in addressee.joint_ids or (addressee.party_id,)]

    def _list_classless_names(self, dues: Sequence[PlannedDue]) -> list[str]:
        return [member.name for due in dues for member in due.enrollees if member.party_id in self.classless_ids]

    def _sum_arrears(self, dues: Sequence[PlannedDue]) -> Decimal:
        debts = {due_id: amount for due in dues for due_id, amount in self.earlier_debts[due.party_id].items()}
        return sum(debts.values(), ZERO)

    def _sum_family_discount(self, dues: Sequence[PlannedDue]) -> Decimal:
        return sum((sum_shares(self.shares[due.party_id]) - due.owed for due in dues), ZERO)

    def _sum_credit(self, dues: Sequence[PlannedDue]) -> Decimal:
        """Return the credit that enrolling would use. A member's credit pays only her own due.

        All of it counts for a due that lacks a class, since the reader adds that price herself.
        """
        total = ZERO
        for due in dues:
            credit = self.credits[due.party_id]
            total += credit if self._list_classless_names([due]) else min(credit, due.owed)
        return total


def _build_family_discount_line(dues: Sequence[PlannedDue], amount: Decimal) -> NamedShare:
    ranks = [member.family_rank for due in dues for member in due.enrollees if member.family_reduction]
    label = _("Discount for the second enrolment") if ranks == [2] else _("Discount from the second enrolment on")
    return NamedShare(party_id=dues[0].party_id, kind=ShareKind.ADJUSTMENT, amount=-amount, person="", label=label)
