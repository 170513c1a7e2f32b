"""Define the tables of tax receipts. Gifts have none: they are the book's splits to the gifts category."""

from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ForeignKey, UniqueConstraint, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import Cents, EnumType, Identifier, Json
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    LegalRetention,
    PersonalDataSpec,
    erased_column,
    kept_column,
    ownerless_tables,
    pseudonym_column,
)
from secretariat.features.association.models import LookColumns
from secretariat.features.gifts import FEATURE
from secretariat.features.gifts.rules import BeneficiaryQuality
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.models import FOLLOWS_MERGE
from secretariat.hookspecs.people import PERSONAL_DATA


class TaxEntitlement(Record):
    """Store, in one row, the association's statement that it may issue tax receipts, and what they say about it.

    ``signed_by`` is a choice of ``select_signers``, such as an office.
    ``declared_until`` is the end of the last financial year whose receipts were declared to the tax office.
    """

    __tablename__ = "tax_entitlement"

    is_confirmed: Mapped[bool]
    quality: Mapped[BeneficiaryQuality] = mapped_column(EnumType(BeneficiaryQuality))
    decree: Mapped[str] = mapped_column(default="")
    signed_by: Mapped[str] = mapped_column(default="", server_default="")
    declared_until: Mapped[date | None] = mapped_column(default=None)


class TaxReceipt(LookColumns, Record):
    """Store a tax receipt as it was issued; it is never changed or deleted, only cancelled.

    ``issuer`` holds the fields of ``ReceiptIssuer``, with those of each ``ReceiptSignatory``.
    """

    __tablename__ = "tax_receipt"
    __has_legal_number__ = True
    __label__ = N_("Tax receipts")
    __details__ = "'', t.number, t.name, t.amount, t.issued_on"
    __number_label__ = N_("Tax receipt {number}")
    __extra__ = (UniqueConstraint("number"),)

    number: Mapped[str]
    issued_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    name: Mapped[str]
    is_company: Mapped[bool]
    legal_form: Mapped[str] = mapped_column(default="")
    siren: Mapped[str] = mapped_column(default="")
    street: Mapped[str]
    postcode: Mapped[str]
    city: Mapped[str]
    country: Mapped[str] = mapped_column(default="FR")
    email: Mapped[str] = mapped_column(default="")
    issuer: Mapped[dict[str, Any]] = mapped_column(Json)
    cancelled_on: Mapped[date | None] = mapped_column(default=None)
    cancel_reason: Mapped[str] = mapped_column(default="")


class TaxReceiptLine(Record):
    """Store the amount that a receipt certifies of one gift.

    ``transaction_id`` is no foreign key, so that a gift can be deleted once its receipt is cancelled.
    """

    __tablename__ = "tax_receipt_line"
    __is_derived__ = True

    receipt_id: Mapped[int] = mapped_column(ForeignKey("tax_receipt.id"), index=True)
    transaction_id: Mapped[int] = mapped_column(Identifier, index=True)
    given_on: Mapped[date]
    amount: Mapped[Decimal] = mapped_column(Cents)
    method: Mapped[PaymentMethod] = mapped_column(EnumType(PaymentMethod))
    means_name: Mapped[str] = mapped_column(default="", server_default="")
    is_waived: Mapped[bool] = mapped_column(default=False, server_default=false())
    is_for_child: Mapped[bool] = mapped_column(default=False, server_default=false())


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(
        TaxReceipt,
        N_("Tax receipts"),
        (
            kept_column(TaxReceipt.issued_on, N_("Day")),
            kept_column(TaxReceipt.number, N_("Number")),
            kept_column(TaxReceipt.amount, N_("Sum")),
            pseudonym_column(TaxReceipt.name),
            erased_column(TaxReceipt.legal_form),
            erased_column(TaxReceipt.siren),
            erased_column(TaxReceipt.street, N_("Address")),
            erased_column(TaxReceipt.postcode, N_("Address")),
            erased_column(TaxReceipt.city, N_("Address")),
            kept_column(TaxReceipt.country),
            kept_column(TaxReceipt.colour),
            kept_column(TaxReceipt.logo_digest),
            erased_column(TaxReceipt.email, N_("E-mail")),
            kept_column(TaxReceipt.issuer),
            kept_column(TaxReceipt.cancelled_on, N_("Cancelled on")),
            erased_column(TaxReceipt.cancel_reason, N_("Reason")),
        ),
        whose=(TaxReceipt.party_id,),
        known_by=(TaxReceipt.name,),
        law=LegalRetention.VOUCHER,
        dated=TaxReceipt.issued_on,
    ),
    *ownerless_tables(N_("Tax receipts"), TaxEntitlement, TaxReceiptLine),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS)
