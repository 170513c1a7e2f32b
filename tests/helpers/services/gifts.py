"""Record gifts and issue their tax receipts."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

from secretariat.application import Application
from secretariat.features.association.models import Association
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.gifts.commands import IssueTaxReceipt, SaveEntitlement
from secretariat.features.gifts.models import TaxReceipt
from secretariat.features.gifts.rules import BeneficiaryQuality
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod

DONOR = "Ombeline Dratzkow"
ADDRESS: dict[str, Any] = {"street": "4, rue des Lilas", "postcode": "79000", "city": "Niort"}


def confirm_entitlement(app: Application, signature: Path | None = None) -> None:
    """Give the association all that a tax receipt says about it."""
    with app.store.write("Registered") as unit:
        association = unit.get(Association, 1)
        association.rna = "W632001234"
        association.street = "8, place des Ateliers"
        association.postcode = "63000"
        association.city = "Clermont-Ferrand"

    stored = app.service(GiftsService).book().entitlement
    command = SaveEntitlement(
        version=stored.version if stored else None,
        signature=signature,
        is_confirmed=True,
        quality=BeneficiaryQuality.GENERAL_INTEREST,
        purpose="Enseigner le chant choral",
        signatory_name="Claire Aubert",
        signatory_title="Présidente",
    )
    app.service(GiftsService).save_entitlement(command)


def give(app: Application, amount: str, on: date | None = None, **values: Any) -> int:
    """Record a gift, by default a cheque from ``DONOR``; return its transaction's id."""
    values = {"method": PaymentMethod.CHEQUE, "payer": "" if "party_id" in values else DONOR} | values
    values |= {"allocation": {}, "rest_category": CategoryKey.GIFTS}
    return app.dues.record_payment(RecordPayment(amount=Decimal(amount), paid_on=on or app.today, **values))


def issue(app: Application, transaction_id: int, on: date | None = None, **values: Any) -> int:
    """Issue the receipt of one gift, by default to ``DONOR``; return its id."""
    values = {"name": DONOR, **ADDRESS} | values
    command = IssueTaxReceipt(gift_keys=((transaction_id, on or app.today),), **values)
    return app.service(GiftsService).issue_receipt(command)


def issue_new_receipt(app: Application, amount: int = 100) -> str:
    """Record a gift and issue its receipt, in any association; return the receipt's number."""
    confirm_entitlement(app)
    receipt_id = issue(app, give(app, str(amount)))
    with app.store.read() as unit:
        return unit.session.get_one(TaxReceipt, receipt_id).number
