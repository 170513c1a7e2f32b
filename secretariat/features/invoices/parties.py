"""Describe the seller and the buyer of an invoice, in print and for Factur-X."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _
from secretariat.core.postal_addresses import PostalAddress, get_address_country
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.facturx_xml_writer import FacturXParty


def build_party_lines(
    association: AssociationDetail, taxation: Taxation, party: Party, address: PostalAddress
) -> list[list[str]]:
    """Build the [label, text] lines for seller and buyer, with their known registration numbers."""
    from stdnum.fr.siret import to_tva

    has_vat = bool(association.siret) and bool(taxation.rate) and not association.ridet
    seller = _format_registration_numbers(
        association.siret, association.ridet, f"FR{to_tva(association.siret)}" if has_vat else ""
    )

    town = f"{address.postcode} {address.city}".strip()
    lines = filter(None, (party.name, address.street, address.locality, town))
    buyer = _format_registration_numbers(party.siret, party.ridet, party.vat_number)
    return [
        [_("Issued by"), " · ".join((f"{association.name}, {format_registered_address(association)}", *seller))],
        [_("Issued to"), " · ".join((", ".join(lines), *buyer))],
    ]


def build_traders(
    association: AssociationDetail, party: Party, address: PostalAddress, email: str
) -> list[dict[str, Any]]:
    """Build the Factur-X seller and buyer fields; empty unless the association has a SIRET and uses euros.

    ``email`` is where the invoice is sent. It is the electronic address (BT-49) of a buyer without a SIREN.
    """
    from stdnum.fr.siret import to_tva

    if not association.siret or association.currency != "EUR":
        return []

    vat_number = f"FR{to_tva(association.siret)}"
    home = get_address_country(association.address)
    seller = copy_fields(FacturXParty, association, country=home, vat_number=vat_number, is_person=False)

    trader = copy_fields(FacturXParty, party, is_person=party.kind is PartyKind.PERSON)
    buyer = asdict(trader)
    if email and not trader.siren:
        buyer["email"] = email
    buyer |= {key: value for key, value in asdict(address).items() if key in buyer and key != "name"}
    return [asdict(seller), buyer | {"country": get_address_country(address)}]


def _format_registration_numbers(siret: str, ridet: str, vat: str) -> list[str]:
    numbers = (
        (_("SIRET"), siret, locale_formatting.format_siret),
        (_("RIDET"), ridet, locale_formatting.format_ridet),
        (_("VAT number"), vat, str),
    )
    return [f"{label}{locale_formatting.NO_BREAK}{formatter(value)}" for label, value, formatter in numbers if value]
