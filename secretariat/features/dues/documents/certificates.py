"""Render the certificates of membership and payment."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING, format_date, format_list, format_money, format_short_date
from secretariat.core.money import get_currency
from secretariat.features.dues.documents.letter_blocks import build_shares_table, separate_discounts
from secretariat.features.dues.rows.shares import CertifiedPayment, DuesCertificate, NamedShare
from secretariat.features.dues.rules.shares import ShareKey, ShareKind, round_to_total, sum_shares
from secretariat.features.dues.text.dues_phrases import format_due_period
from secretariat.features.dues.text.enrolment_phrases import format_activity_names
from secretariat.features.dues.text.letter_template_types import PAYMENTS, SHARES_TABLE
from secretariat.features.dues.text.payment_phrases import format_payment_method, format_refund_label
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_types import Placeholder
from secretariat.pdf.letter_content import LetterPart, LetterTable


class _PaymentLine(NamedTuple):
    """A row of the table of payments. The amount of a refund is negative."""

    payer: str
    method: str
    on: date | None
    amount: Decimal


@dataclass(frozen=True, kw_only=True)
class DuesCertificateLetters(LetterCorrespondence):
    """State to third parties what one person's season costs and what was paid; ``certificates`` are by party id."""

    certificates: Mapping[int, DuesCertificate]

    def build_placeholder_part(self, placeholder: Placeholder, addressee: Addressee) -> LetterPart | None:
        """Build the table of the person's lines or that of the payments; return None where a sentence is enough."""
        certificate = self.certificates[addressee.party_id]
        own_shares, _household_shares = self._split_shares(addressee.party_id)
        if placeholder == SHARES_TABLE and own_shares and (len(own_shares) > 1 or len(certificate.shares) > 1):
            return build_shares_table(own_shares, self.stationery.association.currency)
        if placeholder == PAYMENTS and certificate.payments and not _is_paid_at_once(certificate):
            return self._build_payments_table(certificate)
        return None

    def build_extra_values(self, addressee: Addressee) -> Mapping[str, Any]:
        """Build the template values for the membership, the amounts and the payments."""
        certificate = self.certificates[addressee.party_id]
        due = certificate.due
        left_on = certificate.left_on
        today = self.stationery.on
        has_left = certificate.is_archived or (left_on is not None and left_on <= today)

        own_shares, household_shares = self._split_shares(addressee.party_id)
        activities = [(share.activity_id, share.label) for share in own_shares if share.activity_id]
        amount = self._format_money(sum_shares(certificate.shares))
        if certificate.is_shared:
            amount = _("{amount} for the household", amount=amount)
        if certificate.has_family_reduction:
            amount += " " + _("after family discount")

        return {
            "year": due.label,
            "period": format_due_period(due),
            "is_past_member": has_left or due.ends_on < today,
            "member_until": format_date(left_on) if left_on else "",
            "called": amount,
            "household_lines": self._describe_household_lines(household_shares),
            "activities": format_activity_names(activities, certificate.supplement_ids),
            "is_paid_at_once": _is_paid_at_once(certificate),
            "paid": format_list([self._describe_payment(part) for part in certificate.payments if part.amount]),
            "owed": self._format_money(certificate.unpaid) if certificate.unpaid else "",
        }

    def _describe_household_lines(self, shares: Sequence[NamedShare]) -> str:
        """Format a phrase such as « 20,00 € pour « Adhésion », moins une réduction de 2,00 € »."""
        discounts = [share for share in shares if share.kind is ShareKind.ADJUSTMENT and share.amount < 0]
        lines = [
            _("{amount} for “{line}”", amount=self._format_money(share.amount), line=share.label)
            for share in shares
            if share not in discounts
        ]
        if not discounts:
            return format_list(lines)
        amount = self._format_money(-sum_shares(discounts))
        return _("{lines}, less a discount of {amount}", lines=format_list(lines), amount=amount)

    def _split_shares(self, party_id: int) -> tuple[list[NamedShare], list[NamedShare]]:
        """Return a person's own lines and those of her household, each at the season's prices with its discount."""
        shares = self.certificates[party_id].shares
        personal = [share for share in shares if share.person]
        own_shares = [share for share in personal if share.party_id == party_id]
        household_shares = [share for share in shares if share.amount and not share.person]
        if sum_shares(household_shares) >= 0:
            return separate_discounts(own_shares), separate_discounts(household_shares)

        # More than the household's rate was taken off. Each person bears a part of the rest, or else the family's
        # certificates would add up to more than it paid.
        if sum_shares(own_shares):
            part = self._spread(sum_shares(household_shares), personal)[ShareKey(party_id)]
            # What was settled before the import is no discount.
            is_settled = any(share.kind is ShareKind.SETTLED for share in household_shares)
            kind = ShareKind.SETTLED if is_settled else ShareKind.ADJUSTMENT
            own_shares.append(replace(own_shares[0], kind=kind, activity_id=None, label=_("Adjustment"), amount=part))
        return separate_discounts(own_shares), []

    def _spread(self, amount: Decimal, shares: Sequence[NamedShare]) -> dict[ShareKey, Decimal]:
        """Spread an amount among persons, in proportion to their lines."""
        exact: dict[ShareKey, Decimal] = {}
        for share in shares:
            key = ShareKey(share.party_id)
            exact[key] = exact.get(key, ZERO) + amount * share.amount / sum_shares(shares)
        return round_to_total(exact, amount, get_currency(self.stationery.association.currency))

    def _build_payments_table(self, certificate: DuesCertificate) -> LetterTable:
        """Build one row per payment and per refund, without the columns that would be empty."""
        lines = [line for part in certificate.payments for line in self._list_payment_lines(part)]
        columns = {}
        if any(line.payer for line in lines):
            columns[_("Paid by")] = [line.payer or NOTHING for line in lines]
        columns[_("Method")] = [line.method for line in lines]
        if any(line.on for line in lines):
            columns[_("Date")] = [format_short_date(line.on) if line.on else NOTHING for line in lines]
        columns[_("Amount")] = [self._format_money(line.amount) for line in lines]

        blanks = [""] * (len(columns) - 2)
        total_title = _("Amount kept") if certificate.has_refunds else _("Total")
        total = (total_title, *blanks, self._format_money(sum((line.amount for line in lines), ZERO)))
        return LetterTable(
            title=_("Payments of the household") if certificate.is_shared else _("Payments"),
            titles=tuple(columns),
            rows=tuple(zip(*columns.values(), strict=True)),
            total=total if len(lines) > 1 else (),
            figures=frozenset({len(columns) - 1}),
        )

    def _list_payment_lines(self, part: CertifiedPayment) -> list[_PaymentLine]:
        lines = [_PaymentLine(part.payer, self._format_payment_cell(part), part.paid_on, part.amount_before_refunds)]
        for refund in part.refunds:
            how = "" if part.is_from_other_home else format_payment_method(refund.method, "")
            lines.append(_PaymentLine("", format_refund_label(how), refund.refunded_on, -refund.amount))
        return lines

    def _format_payment_cell(self, part: CertifiedPayment) -> str:
        """Name the method, with the whole amount if some of it paid for something else."""
        method_text = _format_method(part) or _("Unknown method")
        if part.amount_before_refunds == part.payment.amount or part.is_from_other_home:
            return method_text
        return _("{how} (out of {amount})", how=method_text, amount=self._format_money(part.payment.amount))

    def _describe_payment(self, part: CertifiedPayment) -> str:
        """Format a phrase such as « le 3 mars 2027 par chèque n° 0042 »."""
        if part.paid_on is None:
            return _format_method(part) or _("by a payment of {amount}", amount=self._format_money(part.amount))
        return _("on {date} {how}", date=format_date(part.paid_on), how=_format_method(part)).strip()

    def _format_money(self, amount: Decimal) -> str:
        return format_money(amount, self.stationery.association.currency)


def _is_paid_at_once(certificate: DuesCertificate) -> bool:
    """Return whether one ordinary payment settled a due that no household shares."""
    if certificate.is_shared or certificate.unpaid or certificate.has_refunds or len(certificate.payments) != 1:
        return False
    (part,) = certificate.payments
    return not part.payer and part.payment.kept_until is None


def _format_method(part: CertifiedPayment) -> str:
    payment = part.payment
    method_text = format_payment_method(payment.method, payment.cheque_number, payment.means_name)
    if part.is_from_other_home:
        method_text = _("by somebody else")
    if payment.kept_until is None:
        return method_text
    return _("{how}, to be banked from {day}", how=method_text, day=format_short_date(payment.kept_until))
