"""Members of every kind who owe dues: companies with and without a contact, persons, one year and several."""

from __future__ import annotations

import io
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.association.commands import SaveSignatory, UpdateAssociation
from secretariat.association.rules import Territory
from secretariat.dues.commands import RecordPayment, SaveScale
from secretariat.dues.rules.reminders import REMINDER
from secretariat.dues.rules.scales import ScaleLineRow
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rows import Addressee
from secretariat.mailing.rules import MessageState
from secretariat.members.commands import AddMember, NewContact
from secretariat.members.rules import Channel, PartyKind, Role
from tests.documents.papers import flat
from tests.helpers.reading import pages_of, said
from tests.helpers.remembered import remembered
from tests.services.dues_sample import COMPANIES, SCHOOLS, brackets, prepare, terms

IBAN = "FR7699999000010001234567809"
_WHERE = {"street": "79 rue de l’Abreuvoir", "postcode": "16100", "city": "Cognac"}


@remembered
def owing(app: Application, *, currency: str = "EUR") -> dict[str, int]:
    """Dues of 2026 and 2027 called: 600 from companies, 60 from persons; ids by name. « Écume » joined in 2027."""
    prepare(app, currency=currency)
    settings = {
        "street": "8 place des Ateliers",
        "postcode": "79000",
        "city": "Niort",
        "phone": "05 36 49 00 00",
        "email": "secretariat@arvenne.example",
        "iban": IBAN,
        "account_holder": "ARVENNE NUM ASSOC",
    }
    app.association.update_association(UpdateAssociation(version=1, territory=Territory.METROPOLE, **settings))
    app.association.save_signatory(SaveSignatory(name="Olivier Lucas", title="Le trésorier"))
    found = {
        "Horizon": _company(app, "Horizon & Fils", _contact("Monsieur", "Olivier", "Kervella")),
        "Écume": _company(app, "Écume", _contact("Madame", "Léa", "Carlier"), joined_on=date(2027, 1, 2)),
        "Nuage": _company(app, "Nuage IA"),
        "Awa": _person(app, "Madame", "Awa"),
        "Yann": _person(app, "Monsieur", "Yann"),
    }
    flat_line = ScaleLineRow(
        category_id=SCHOOLS, category="Écoles", from_headcount=0, to_headcount=None, amount=Decimal(60)
    )
    scale = app.dues.save_scale(SaveScale(name="Barème", effective_on=date(2026, 1, 1), lines=(*brackets(), flat_line)))
    app.dues.call_dues(terms(scale, year=2026, called_on=date(2026, 1, 5)))
    app.dues.call_dues(terms(scale))
    return found


def _contact(civility: str, first_name: str, last_name: str) -> NewContact:
    email = f"{last_name.lower()}@exemple.fr"
    return NewContact(
        civility=civility, first_name=first_name, last_name=last_name, email=email, roles=(Role.INVOICING,)
    )


def _company(app: Application, name: str, *contacts: NewContact, joined_on: date = date(2020, 3, 1)) -> int:
    return app.members.add_member(
        AddMember(name=name, category_id=COMPANIES, joined_on=joined_on, contacts=contacts, headcount=12, **_WHERE)
    )


def _person(app: Application, civility: str, first_name: str) -> int:
    return app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            civility=civility,
            first_name=first_name,
            last_name="Diallo",
            category_id=SCHOOLS,
            joined_on=date(2020, 3, 1),
            email=f"{first_name.lower()}@exemple.fr",
            **_WHERE,
        )
    )


def pay(app: Application, party_id: int, amount: str, **more: Any) -> None:
    """Money received on 3 March 2027."""
    values = {"paid_on": date(2027, 3, 3), "is_another": True, **more}
    app.dues.record_payment(RecordPayment(party_id=party_id, amount=Decimal(amount), **values))


def written(
    app: Application,
    party_id: int,
    on: date = date(2027, 4, 2),
    *,
    kind: str = REMINDER,
    about_table: str = "",
    about_id: int | None = None,
    **more: Any,
) -> None:
    """A letter of an earlier day that reached the member; made shortly after midnight in Paris."""
    at = datetime(on.year, on.month, on.day - 1, 23, 30, tzinfo=UTC)
    values = {"state": MessageState.ACCEPTED, "sent_on": on, "channel": Channel.EMAIL, "state_at": at, **more}
    with app.store.write("Sample") as unit:
        mailing = unit.add(
            Mailing(kind=kind, title="Relance", created_at=at, about_table=about_table, about_id=about_id)
        )
        unit.add(Message(mailing_id=mailing.id, party_id=party_id, name="", **values))


def addressee(letters: Correspondence, party_id: int) -> Addressee:
    return next(each for each in letters.addressees if each.party_id == party_id)


def read(letters: Correspondence, party_id: int) -> tuple[str, str]:
    """What a member reads on paper and in the e-mail, each on one line; neither would make the association blush."""
    reader, file = addressee(letters, party_id), io.BytesIO()
    subject, text = said(letters, reader)
    letters.write_pages(file, [reader], ())
    return flat(pages_of(file.getvalue())), flat(f"{subject} | {text}")
