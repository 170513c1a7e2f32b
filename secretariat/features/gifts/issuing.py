"""Add tax receipts within an action of the service."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict

from sqlalchemy import select

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import join_details
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unchecked_numbers import take_legal_number
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.queries import (
    load_association,
    load_association_detail,
    load_today,
)
from secretariat.features.association.signers import select_signers
from secretariat.features.gifts.declaration_queries import load_entitlement
from secretariat.features.gifts.models import TaxEntitlement, TaxReceipt, TaxReceiptLine
from secretariat.features.gifts.receipt_checks import UNDO_RECEIPTS
from secretariat.features.gifts.rows import (
    DonorDetails,
    Gift,
    ReceiptIssuer,
    ReceiptSignatory,
)
from secretariat.features.gifts.rules import (
    GENERAL_INTEREST_WORDING,
    NOT_IN_NEW_CALEDONIA,
    BeneficiaryQuality,
    TaxReceiptError,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.ledger.rules.numbering import format_serial_number


def prepare_issuer(unit: WriteUnit, signer: str | None) -> ReceiptIssuer:
    """Return what receipts say about the association, and keep other workstations from issuing until the commit.

    ``signer`` is a choice of ``select_signers``; None takes that of the settings. Raises ``TaxReceiptError`` if the
    association may not issue receipts, if one of its required mentions is missing, or if nobody signs.
    """
    unit.session.execute(select(TaxEntitlement.id).with_for_update())

    association = load_association_detail(unit.session)
    entitlement = load_entitlement(unit.session, load_today(unit))
    if entitlement is None:
        raise TaxReceiptError(NOT_IN_NEW_CALEDONIA)
    if not entitlement.is_confirmed or entitlement.quality is None:
        raise TaxReceiptError(N_("First confirm, in “Gifts”, that the association may issue tax receipts."))
    if "city" in entitlement.missing:
        raise TaxReceiptError(N_("A tax receipt gives the address of the association. Complete it in the settings."))
    if "rna" in entitlement.missing:
        raise TaxReceiptError(N_("A tax receipt gives the RNA number of the association. Add it in the settings."))
    if not association.purpose:
        raise TaxReceiptError(N_("A tax receipt gives the purpose of the association. Add it in the settings."))

    choice = entitlement.signed_by if signer is None else signer
    signers = select_signers(entitlement.signers, choice)
    if not signers:
        raise TaxReceiptError(N_("Nobody holds the office that signs tax receipts. Enter the officers first."))

    is_general = entitlement.quality is BeneficiaryQuality.GENERAL_INTEREST
    quality = _(GENERAL_INTEREST_WORDING if is_general else entitlement.quality.label)
    has_decree = entitlement.quality is BeneficiaryQuality.PUBLIC_UTILITY
    siren = f"SIREN\N{NO-BREAK SPACE}{association.siret[:9]}" if association.siret else ""
    rna = f"RNA\N{NO-BREAK SPACE}{association.rna}" if association.rna else ""
    return copy_fields(
        ReceiptIssuer,
        entitlement,
        name=association.name,
        address=format_registered_address(association),
        city=association.city,
        purpose=collapse_spaces(association.purpose),
        identifier=join_details(siren, rna),
        quality=join_details(quality, entitlement.decree if has_decree else ""),
        signatories=tuple(copy_fields(ReceiptSignatory, row) for row in signers),
    )


def add_tax_receipt(unit: WriteUnit, issuer: ReceiptIssuer, donor: DonorDetails, gifts: Sequence[Gift]) -> TaxReceipt:
    """Add a receipt with the next number of this calendar year, and one line for each gift."""
    today = load_today(unit)
    party_id = gifts[0].party_id
    series = f"RF-{today.year}"
    receipt = TaxReceipt(
        name=collapse_spaces(donor.name),
        is_company=donor.is_company,
        legal_form=collapse_spaces(donor.legal_form),
        siren=collapse_spaces(donor.siren),
        street=collapse_spaces(donor.street),
        postcode=collapse_spaces(donor.postcode),
        city=collapse_spaces(donor.city),
        country=collapse_spaces(donor.country),
        email=collapse_spaces(donor.email),
        number=format_serial_number(series, take_legal_number(unit, series)),
        issued_on=today,
        amount=sum((gift.amount for gift in gifts), ZERO),
        party_id=party_id,
        issuer=asdict(issuer),
    )
    receipt.copy_look(load_association(unit.session))
    unit.add(receipt)

    for gift in gifts:
        unit.add(
            TaxReceiptLine(
                receipt_id=receipt.id,
                transaction_id=gift.transaction_id,
                given_on=gift.given_on,
                amount=gift.amount,
                method=gift.method,
                means_name=collapse_spaces(gift.means_name),
                is_waived=gift.is_waived,
                is_for_child=gift.is_for_child,
            )
        )
    return receipt


def finish_issue(unit: WriteUnit, receipts: Sequence[TaxReceipt]) -> tuple[int, ...]:
    """Label the action, make undo cancel the receipts, and return their ids."""
    if len(receipts) == 1:
        unit.label(N_("Tax receipt {number} issued"), number=receipts[0].number)
    else:
        unit.label(N_("Tax receipts {first} to {last} issued"), first=receipts[0].number, last=receipts[-1].number)
    ids = tuple(receipt.id for receipt in receipts)
    unit.set_undo_handler(UNDO_RECEIPTS, ids=ids)
    return ids
