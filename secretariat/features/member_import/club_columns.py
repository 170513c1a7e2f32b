"""Define the roles of the columns of a list of persons, and the fields that are hidden from such a list."""

from __future__ import annotations

import enum
from collections.abc import Iterable

from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.features.members.fields.importable_fields import BILLING, BY_KEY
from secretariat.features.members.rules.field_definitions import OrganisationField
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.cells import is_yes_no


class ColumnRole(enum.StrEnum):
    """Enumerate the uses of a column that fills no field of the member's own record."""

    PAYMENT = "payment"
    AMOUNT_DUE = "amount_due"
    INSTALMENT = "instalment"
    DEDUCTED_PAYMENT = "deducted_payment"
    BALANCE = "balance"
    PRICE = "price"
    FEE = "fee"
    DEDUCTION = "deduction"
    SUBTOTAL = "subtotal"
    GIFT = "gift"
    INCLUDED_GIFT = "included_gift"
    PAID_MARK = "paid_mark"
    PAYMENT_DATE = "payment_date"
    PAYMENT_METHOD = "payment_method"
    CHEQUE_NUMBER = "cheque_number"
    PAYER = "payer_name"
    REFERENCE = "payment_reference"
    SEASON = "payment_season"
    SUBJECT = "payment_subject"
    INFORMATION = "information"
    ACTIVITY = "one_activity"
    ACTIVITIES = "activities"
    DISCOUNT = "discount"
    HOUSEHOLD = "household"
    ATTACHED_TO = "attached_to"
    GUARDIAN = "guardian"
    GUARDIAN_FIRST_NAME = "guardian_first_name"
    GUARDIAN_EMAIL = "guardian_email"
    GUARDIAN_PHONE = "guardian_phone"


COLUMN_ROLE_LABELS = {
    ColumnRole.PAYMENT: N_("Amount paid"),
    ColumnRole.AMOUNT_DUE: N_("Amount due"),
    ColumnRole.INSTALMENT: N_("One payment among others"),
    ColumnRole.DEDUCTED_PAYMENT: N_("Payment taken off the total"),
    ColumnRole.BALANCE: N_("Left to pay"),
    ColumnRole.PRICE: N_("Part of the amount due"),
    ColumnRole.FEE: N_("Price of the membership"),
    ColumnRole.DEDUCTION: N_("Discount for this season"),
    ColumnRole.SUBTOTAL: N_("Subtotal"),
    ColumnRole.GIFT: N_("Gift, on top of the other amounts"),
    ColumnRole.INCLUDED_GIFT: N_("Gift, included in the total"),
    ColumnRole.PAID_MARK: N_("Shows who has paid"),
    ColumnRole.PAYMENT_DATE: N_("Payment date"),
    ColumnRole.PAYMENT_METHOD: N_("Payment method"),
    ColumnRole.CHEQUE_NUMBER: N_("Cheque number"),
    ColumnRole.PAYER: N_("Payer"),
    ColumnRole.REFERENCE: N_("Reference of the payment"),
    ColumnRole.SEASON: N_("Season of the payment"),
    ColumnRole.SUBJECT: N_("Purpose of the payment"),
    ColumnRole.INFORMATION: N_("Other information"),
    ColumnRole.ACTIVITY: N_("One activity (price or tick)"),
    ColumnRole.ACTIVITIES: N_("Activities"),
    ColumnRole.DISCOUNT: N_("Discount"),
    ColumnRole.HOUSEHOLD: N_("Household"),
    ColumnRole.ATTACHED_TO: N_("Household – name of its adult"),
    ColumnRole.GUARDIAN: N_("Legal guardian – name"),
    ColumnRole.GUARDIAN_FIRST_NAME: N_("Legal guardian – first name"),
    ColumnRole.GUARDIAN_EMAIL: N_("Legal guardian – e-mail"),
    ColumnRole.GUARDIAN_PHONE: N_("Legal guardian – telephone"),
}

PRICE_ROLES = (ColumnRole.PRICE, ColumnRole.FEE, ColumnRole.ACTIVITY)
"""Roles of the columns that add up to the amount due."""

PART_PAYMENT_ROLES = (ColumnRole.INSTALMENT, ColumnRole.DEDUCTED_PAYMENT)

GIFT_ROLES = (ColumnRole.GIFT, ColumnRole.INCLUDED_GIFT)

DUE_ROLES = (ColumnRole.AMOUNT_DUE, *PRICE_ROLES)

PAID_ROLES = (ColumnRole.PAYMENT, ColumnRole.PAID_MARK, ColumnRole.BALANCE, *PART_PAYMENT_ROLES)
"""Roles of the columns that tell who has paid."""

DETAIL_ROLES = (ColumnRole.PAYMENT_DATE, ColumnRole.PAYMENT_METHOD, ColumnRole.CHEQUE_NUMBER)
"""Roles of the columns that describe a payment, and do not prove that it was made."""

GUARDIAN_ROLES = frozenset(role for role in ColumnRole if role.startswith(ColumnRole.GUARDIAN))

COMPANY_KEYS = frozenset(
    (
        *OrganisationField,
        *(key for key, field in BY_KEY.items() if field.form is PartyKind.ORGANISATION),
        *(key for key, field in BY_KEY.items() if field.number or field.group is BILLING),
    )
) | {"name", "function"}
"""Fields that an association of persons is never offered."""

_ROLES_BY_HEADER = {
    "activites": ColumnRole.ACTIVITIES,
    "activite s": ColumnRole.ACTIVITIES,
    "activities": ColumnRole.ACTIVITIES,
    "reduction": ColumnRole.DISCOUNT,
    "reductions": ColumnRole.DISCOUNT,
    "discount": ColumnRole.DISCOUNT,
    "foyer": ColumnRole.HOUSEHOLD,
    "household": ColumnRole.HOUSEHOLD,
}


def detect_option_role(header: str, cells: Iterable[str], member_kind: MemberKind) -> ColumnRole | None:
    """Return the role of a column « Activités », « Réduction » or « Foyer », or None for any other."""
    title = " ".join(split_header_words(header))
    role = _ROLES_BY_HEADER.get(title)
    if title in ("remise", "remises"):  # otherwise it may be the deposit of the cheques
        cells = list(cells)
        role = ColumnRole.DISCOUNT if any("%" in cell for cell in cells) else None
    if role is None or all(is_yes_no(cell) for cell in cells if cell):
        return None
    # A company's activities are its trade.
    if role is ColumnRole.ACTIVITIES and member_kind.has_organisations:
        return None
    return role if member_kind.has_persons else None
