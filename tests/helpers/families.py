"""Add persons and families to an association, and write to them."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.application import Application
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rows import OutgoingMessage
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.commands import AddMember, NewGuardian
from secretariat.features.members.rules.members import PartyKind

SENDER = "chorale@example.org"


def add_person(app: Application, name: str, **fields: Any) -> int:
    """Add a member named like « Monique Barbier », with a postal address unless ``fields`` say otherwise."""
    first_name, last_name = name.split(" ", 1)
    fields.setdefault("category_id", app.members.categories()[0].id)
    address = {"street": f"{len(last_name)} rue des Lilas", "postcode": "63000", "city": "Clermont-Ferrand"}
    return app.members.add_member(
        AddMember(kind=PartyKind.PERSON, first_name=first_name, last_name=last_name, **address | fields)
    )


@dataclass(frozen=True)
class Families:
    """Hold the party ids of a couple, and of two children whose mother is no member."""

    jean_pierre: int
    monique: int
    hugo: int
    lea: int
    mother: int


def add_families(app: Application) -> Families:
    """Add the Barbiers, who have one e-mail address, and the Chevalier children. Léa turns 18 on 1 July 2027."""
    jean_pierre = add_person(app, "Jean-Pierre Barbier", civility="Monsieur", email="barbier@example.org")
    monique = add_person(app, "Monique Barbier", civility="Madame")
    app.members.group_into_household([jean_pierre, monique])

    hugo = add_person(app, "Hugo Chevalier", born_on=date(2013, 3, 2))
    lea = add_person(app, "Léa Chevalier", born_on=date(2009, 7, 1), email="lea@example.org")
    guardian = NewGuardian(first_name="Sophie", last_name="Martin", email="sophie@example.org")
    mother = app.members.set_guardian(hugo, guardian)
    assert mother is not None
    app.members.set_guardian(lea, guardian)
    return Families(jean_pierre, monique, hugo, lea, mother)


def write_to(app: Application, party_ids: Collection[int], kind: str = "letter") -> int:
    """Queue a letter, also attached as a PDF, by each member's usual channel, and return the mailing id."""
    letters = app.member_letters.build_letters(party_ids, kind)
    channels = {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}
    return queue_mailing(app, letters, channels, enclosures=("letter",), sender=SENDER, held_s=0)


def send_emails(app: Application) -> list[OutgoingMessage]:
    """Empty the outbox as a server that accepts everything would, and return the e-mails sent."""
    emails = []
    while (due := app.outbox.claim_next_email(SENDER)) is not None:
        app.outbox.record_outcome(due.number, MessageState.ACCEPTED)
        emails.append(due.content)
    return emails
