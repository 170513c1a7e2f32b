"""Provide sample readers of the newsletter."""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.application import Application
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.members.commands import AddMember, NewConsent, NewContact
from secretariat.features.members.models import Category
from secretariat.features.members.rules.members import Channel, ContactRoleKind, Purpose, State
from tests.helpers.setup_cache import cached_setup

WOMAN = "Abeille Data"
MAN = "Écume & Fils"
PAPER = "Orme Conseil"
CANDIDATE = "Sorbier Web"
SAFETY = "Cybersécurité"
WEB = "Développement web"


@cached_setup
def add_newsletter_readers(app: Application, recently: date | None = None) -> dict[str, int]:
    """Create the association and four companies; return their party ids by name.

    One has a female contact, one a male contact, one gets paper mail and one is a candidate.
    """
    app.association.create_association(
        CreateAssociation(
            name="Arvenne Numérique",
            street="8, place des Ateliers",
            postcode="63000",
            city="Clairvent",
            email="bonjour@arvenne.example",
            phone="04 73 00 00 00",
        )
    )
    with app.store.write("Categories") as unit:
        unit.add(Category(id=1, name="Entreprises"))

    common_fields = {"category_id": 1, "street": "5 rue Haute", "postcode": "63000", "city": "Clairvent"}
    claire = NewContact(
        civility="Madame",
        first_name="Claire",
        last_name="Aubert",
        email="claire@abeille.example",
        roles=(ContactRoleKind.COMMUNICATION,),
    )
    hugo = NewContact(
        civility="Monsieur",
        first_name="Hugo",
        last_name="Odin",
        email="hugo@ecume.example",
        roles=(ContactRoleKind.CONVOCATIONS,),
    )

    since = date(2020, 3, 1)
    recently = recently or app.today - timedelta(days=12)
    consent = NewConsent(purpose=Purpose.PUBLICATION, given_on=recently)
    return {
        WOMAN: app.members.add_member(
            AddMember(name=WOMAN, domains=(SAFETY, WEB), contacts=(claire,), joined_on=since, **common_fields)
        ),
        MAN: app.members.add_member(
            AddMember(name=MAN, domains=(WEB,), contacts=(hugo,), joined_on=since, **common_fields)
        ),
        PAPER: app.members.add_member(
            AddMember(name=PAPER, channel=Channel.PAPER, joined_on=recently, consents=(consent,), **common_fields)
        ),
        CANDIDATE: app.members.add_member(
            AddMember(name=CANDIDATE, state=State.CANDIDATE, domains=(WEB,), **common_fields)
        ),
    }
