"""Provide the meetings sample with a duplicate of the member Tramontane, entered in March."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.models import Due
from secretariat.features.members.commands import AddMember, EditMember, NewContact
from secretariat.features.members.models import Headcount
from secretariat.features.members.rules.members import ContactRoleKind
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.services import meetings_sample
from tests.helpers.setup_cache import cached_setup

SIRET = "75143787200029"


@dataclass(frozen=True)
class DuplicatesSample:
    """Hold the party ids of both records and of the other members, and the id of the coming assembly."""

    old: int
    new: int
    members: dict[str, int]
    meeting_id: int


@cached_setup
def prepare_duplicates(app: Application) -> DuplicatesSample:
    """Create the sample: the older record has paid its 300 € and the newer one owes the same amount."""
    sample = meetings_sample.prepare(app)

    old = sample.members["Tramontane"]
    edit(app, old, name="Tramontane I.A.", siret=SIRET, phone="04 71 00 00 51")

    karim = NewContact(
        first_name="Karim",
        last_name="Khelifi",
        email="karim@tramontane.example.org",
        mobile="0612345678",
        roles=(ContactRoleKind.INVOICING,),
    )
    elodie = NewContact(
        first_name="Élodie",
        last_name="Lambert",
        email="e.lambert@tramontane.example.org",
        roles=(ContactRoleKind.REPRESENTATIVE,),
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

    copy_due(app, new, like=old)
    with app.store.write("Counted last year") as unit:
        unit.session.query(Headcount).filter_by(party_id=old).one().counted_on = date(2026, 1, 1)
    return DuplicatesSample(old, new, sample.members, sample.meeting_id)


def copy_due(app: Application, party_id: int, *, like: int) -> None:
    """Make the due of a member who was added after the call the same as that of the party ``like``."""
    with app.store.write("Called") as unit:
        due = unit.session.query(Due).filter_by(party_id=party_id).one()
        model = unit.session.query(Due).filter_by(party_id=like).one()
        for name, value in Due.column_values(model).items():
            if name not in ("party_id", "membership_id", "reference"):
                setattr(due, name, value)


def edit(app: Application, party_id: int, **values: Any) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **values))


def merge(app: Application, kept_id: int, absorbed_id: int, **more: Any) -> int:
    return app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id, **more))
