"""A few readers of the weekly letter, each of his own kind."""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.members.commands import AddMember, NewConsent, NewContact
from secretariat.members.records import Category
from secretariat.members.rules import Channel, Purpose, Role, State
from tests.helpers.remembered import remembered

WOMAN, MAN, PAPER, CANDIDATE = "Abeille Data", "Écume & Fils", "Orme Conseil", "Sorbier Web"
SAFETY, WEB = "Cybersécurité", "Développement web"


@remembered
def members(app: Application, recently: date | None = None) -> dict[str, int]:
    """A company of a woman and one of a man, one that is written to on paper, and a candidate."""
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
    place = {"category_id": 1, "street": "5 rue Haute", "postcode": "63000", "city": "Clairvent"}
    claire = NewContact(
        civility="Madame",
        first_name="Claire",
        last_name="Aubert",
        email="claire@abeille.example",
        roles=(Role.COMMUNICATION,),
    )
    hugo = NewContact(
        civility="Monsieur", first_name="Hugo", last_name="Odin", email="hugo@ecume.example", roles=(Role.CONVOCATIONS,)
    )
    since, recently = date(2020, 3, 1), recently or app.today - timedelta(days=12)
    published = NewConsent(purpose=Purpose.PUBLICATION, given_on=recently)
    return {
        WOMAN: app.members.add_member(
            AddMember(name=WOMAN, domains=(SAFETY, WEB), contacts=(claire,), joined_on=since, **place)
        ),
        MAN: app.members.add_member(AddMember(name=MAN, domains=(WEB,), contacts=(hugo,), joined_on=since, **place)),
        PAPER: app.members.add_member(
            AddMember(name=PAPER, channel=Channel.PAPER, joined_on=recently, consents=(published,), **place)
        ),
        CANDIDATE: app.members.add_member(AddMember(name=CANDIDATE, state=State.CANDIDATE, domains=(WEB,), **place)),
    }
