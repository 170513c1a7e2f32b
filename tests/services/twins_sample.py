"""Tramontane, entered a second time in March by a list, in the association of the meetings' sample."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.dues.records import Due
from secretariat.lives.commands import Merge
from secretariat.members.commands import AddMember, EditMember, NewContact
from secretariat.members.records import Headcount
from secretariat.members.rules import Role
from tests.helpers.remembered import remembered
from tests.services import meetings_sample

SIRET = "75143787200029"


@dataclass(frozen=True)
class Twins:
    """The party ids of the older and of the newer record, of the other members by name, and the coming assembly."""

    old: int
    new: int
    members: dict[str, int]
    meeting_id: int


@remembered
def twins(app: Application) -> Twins:
    """The older record paid its 300 €; the newer one was called for as much, and owes it."""
    sample = meetings_sample.prepare(app)
    old = sample.members["Tramontane"]
    edit(app, old, name="Tramontane I.A.", siret=SIRET, phone="04 71 00 00 51")
    karim = NewContact(
        first_name="Karim",
        last_name="Khelifi",
        email="karim@tramontane.example.org",
        mobile="0612345678",
        roles=(Role.INVOICING,),
    )
    elodie = NewContact(
        first_name="Élodie", last_name="Lambert", email="e.lambert@tramontane.example.org", roles=(Role.REPRESENTATIVE,)
    )
    new = app.members.add_member(
        AddMember(
            name="Tramontane IA",
            siret=SIRET,
            category_id=meetings_sample.COMPANIES,
            joined_on=date(2027, 3, 2),
            street="3 bis, quai des Lavandières",
            postcode="63000",
            city="Clermont-Ferrand",
            email=elodie.email,
            headcount=38,
            headcount_on=date(2027, 1, 1),
            contacts=(karim, elodie),
            notes="Vu au salon",
        )
    )
    call_too(app, new, like=old)
    with app.store.write("Counted last year") as unit:
        unit.session.query(Headcount).filter_by(party_id=old).one().counted_on = date(2026, 1, 1)
    return Twins(old, new, sample.members, sample.meeting_id)


def call_too(app: Application, party_id: int, *, like: int) -> None:
    """Call a member for what another one was."""
    membership = app.members.member(party_id).memberships[0]
    with app.store.write("Called") as unit:
        due = Due.told_by(unit.session.query(Due).filter_by(party_id=like).one())
        own = {"party_id": party_id, "membership_id": membership.id, "reference": f"COT-2027-{membership.number}"}
        unit.add(Due(**due | own))


def edit(app: Application, party_id: int, **values: Any) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **values))


def merge(app: Application, kept_id: int, absorbed_id: int, **more: Any) -> int:
    return app.lives.merge(Merge(kept_id=kept_id, absorbed_id=absorbed_id, **more))
