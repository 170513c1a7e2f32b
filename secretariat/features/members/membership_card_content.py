"""Convert member rows to the data of printed membership cards."""

from __future__ import annotations

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.signed_qr_codes import build_card_code
from secretariat.features.members.membership_card_pdf import CardIssuer, MembershipCard
from secretariat.features.members.rows import CardRow, CardsDraft


def build_card_issuer(draft: CardsDraft) -> CardIssuer:
    """Build the association details printed on membership cards."""
    association = draft.association
    return copy_fields(CardIssuer, association, logo=draft.logo)


def build_membership_card(draft: CardsDraft, row: CardRow) -> MembershipCard:
    """Build one membership card, with the code that is scanned at check-in (CARD-2)."""
    return copy_fields(
        MembershipCard,
        row,
        group_label=_("College") if row.college else _("Category"),
        group=row.college or row.category,
        valid_until_text=_("Valid until {date}", date=format_short_date(row.valid_until)),
        token=build_card_code(draft.association.card_key, row.number, row.valid_until),
    )
