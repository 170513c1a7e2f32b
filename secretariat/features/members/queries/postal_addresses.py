"""Choose a party's postal address, and load the country from which letters are sent."""

from __future__ import annotations

from sqlalchemy.orm import Session

from secretariat.core.postal_addresses import (
    PostalAddress,
    get_address_country,
)
from secretariat.features.association.queries import NoAssociationError, load_association_detail
from secretariat.features.members.models import (
    Party,
    PartyAddress,
)
from secretariat.features.members.rules.members import PartyKind


def load_home_country(session: Session) -> str:
    """Load the code of the association's country."""
    try:
        return get_address_country(load_association_detail(session).address)
    except NoAssociationError:  # members can be imported and exported before the association is set up
        return "FR"


def build_postal_address(party: Party, postal: PartyAddress | None, person: str) -> PostalAddress:
    """Return the postal address if there is one, else the main address, for the attention of the person."""
    if party.kind is PartyKind.ORGANISATION:
        name = party.name
        attention = person
    else:
        name = person or party.name
        attention = ""
    if postal is not None:
        name = postal.name or name
        attention = postal.attention or attention

    source: Party | PartyAddress = postal or party
    return PostalAddress(
        building=source.building,
        street=source.street,
        locality=source.locality,
        postcode=source.postcode,
        city=source.city,
        country=source.country,
        name=name,
        attention=attention,
    )
