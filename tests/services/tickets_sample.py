"""A workshop at 45 € and 90 €, the people of a few firms, and files of ticket sites in their own column names."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

from secretariat.application import Application
from secretariat.dues.commands import RecordPayment
from secretariat.events.commands.tickets import ListFile, TakeList
from secretariat.events.rows import RegistrationRow
from secretariat.events.rules.lists import words
from secretariat.events.rules.lists.columns import held_in
from secretariat.events.rules.lists.planning import plan
from secretariat.events.rules.lists.steps import Plan
from secretariat.interchange.tables import read_table
from secretariat.members.records import Contact, Party
from secretariat.members.rules import PartyKind
from tests.helpers.remembered import remembered
from tests.services.dues_sample import add_member, called
from tests.services.test_events import draft

HELLOASSO = (
    "Référence commande;Date de la commande;Statut de la commande;Nom participant;Prénom participant;Nom payeur;"
    "Prénom payeur;Email payeur;Raison sociale;Moyen de paiement;Billet;Numéro de billet;Tarif;Montant tarif;"
    "Code Promo;Montant code promo;Repas  ;Déjeuner;Montant Déjeuner"
)
EVENTBRITE = (
    "Order #,Order Date,First Name,Last Name,Email,Quantity,Price Tier,Ticket Type,Attendee #,Group,Order Type,"
    "Currency,Total Paid,Fees Paid,Eventbrite Fees,Eventbrite Payment Processing,Attendee Status,Home City,Company"
)
NEW_EVENTBRITE = (
    "Order ID,Order date,Attendee first name,Attendee last name,Attendee email,Purchaser city,Event name,Event ID,"
    "Event start date,Ticket quantity,Ticket tier,Ticket type,Currency,Ticket price,Buyer first name,Buyer last name,"
    "Buyer email,Seating location 1,Barcode number"
)
_PEOPLE = (
    ("Cobalt Sécurité", "M.", "Julien", "Marchand", "jm@cobalt.example"),
    ("Cobalt Sécurité", "Mme", "Nadia", "Nasri", "nadia@cobalt.example"),
    ("Cobalt Sécurité", "Mme", "Céline", "Weber", "celine@cobalt.example"),
    ("Corail Interactive", "M.", "Julien", "Marchand", "julien@corail.example"),
    ("Caillou", "M.", "Karim", "Khelifi", ""),
    ("Caillou", "Mme", "Sophie", "Évrard", "sophie@caillou.example"),
    ("Brume", "Mme", "Pauline", "Quéré", "pauline@brume.example"),
)


def ticket(order: int, name: str, email: str, amount: str = "45,00", **more: Any) -> str:
    """A line of HelloAsso; its ticket has the number of its order unless told."""
    said = {
        "status": "Validé",
        "payer": name,
        "firm": "",
        "number": order,
        "tariff": "Adhérent",
        "promo": "",
        "meal": "",
        "lunch": "",
        "day": "27/05/2027",
    } | more
    (first, last), (payer_first, payer_last) = name.split(" ", 1), said["payer"].split(" ", 1)
    return ";".join(
        map(
            str,
            (
                order,
                f"{said['day']} 14:25",
                said["status"],
                last.upper(),
                first,
                payer_last.upper(),
                payer_first,
                email,
                said["firm"],
                "Carte bancaire",
                "https://billets.example/1",
                said["number"],
                said["tariff"],
                amount,
                "AMI" if said["promo"] else "",
                said["promo"],
                said["meal"],
                "Oui" if said["lunch"] else "",
                said["lunch"],
            ),
        )
    )


TWELVE = (
    ticket(1, "Julien Marchand", "j.marchand@courriel.example", meal="végétarien"),
    ticket(2, "Sophie Évrard", "sophie@caillou.example", "90,00", tariff="Invité"),
    ticket(3, "Pauline Quéré", "pauline@brume.example"),
    ticket(4, "Lucas Perrin", "lucas@ailleurs.example", firm="NACELLE SAS", day="20/01/2027"),
    ticket(5, "Olivier Perrot", "o.perrot@mairie.example", "90,00", firm="Mairie de Clairvent", tariff="Invité"),
    ticket(6, "Nadia Nasri", "nadia@cobalt.example", number=61, lunch="18,00"),
    ticket(6, "Céline Weber", "nadia@cobalt.example", number=62, payer="Nadia Nasri"),
    ticket(7, "Karim Khelifi", "karim@courriel.example", firm="Caillou et Fils SARL", promo="15,00"),
    ticket(8, "Zoé Lenoir", "zoe@courriel.example", "10,00", tariff="Étudiant"),
    ticket(9, "Yves Lebrun", "yves@courriel.example", "90,00", status="Remboursé"),
    ticket(10, "Anne Petit", "anne@courriel.example", "90,00", status="Annulé"),
    ticket(5, "Olivier Perrot", "o.perrot@mairie.example", "90,00", firm="Mairie de Clairvent", tariff="Invité"),
)


@remembered
def workshop(app: Application, *, capacity: int | None = 24) -> int:
    """The event, on 15 June. Caillou has paid its dues; Brume and Nacelle are late since the end of February."""
    firms = called(app) | {name: add_member(app, name) for name in ("Cobalt Sécurité", "Corail Interactive")}
    app.dues.record_payment(RecordPayment(party_id=firms["Caillou"], paid_on=date(2027, 2, 1), amount=Decimal(300)))
    with app.store.write("People") as unit:
        for firm, civility, first, last, email in _PEOPLE:
            name = f"{first} {last}"
            person = unit.add(
                Party(
                    kind=PartyKind.PERSON,
                    name=name,
                    sort_key=last,
                    folded_name=name,
                    civility=civility,
                    first_name=first,
                    last_name=last,
                )
            )
            unit.add(Contact(organisation_id=firms[firm], person_id=person.id, email=email, function="Direction"))
    prices = {"member_price": Decimal(45), "guest_price": Decimal(90), "capacity": capacity}
    return app.events.create_event(draft("Atelier Facture électronique", date(2027, 6, 15), **prices))


def content(*lines: str) -> bytes:
    return "\r\n".join((*lines, "")).encode("utf-8-sig")


def written(folder: Path, *lines: str, name: str = "helloasso-atelier.csv") -> Path:
    (folder / name).write_bytes(content(*lines))
    return folder / name


def of_file(event_id: int, *lines: str, **more: Any) -> TakeList:
    """The request for a file of these lines, read here: a process apart for each would only cost time."""
    table = read_table(content(*lines))
    held, is_told = held_in(table)
    return TakeList(event_id=event_id, file=ListFile(name="a.csv", table=table, held=held, is_told=is_told), **more)


def planned(app: Application, command: TakeList) -> Plan:
    return plan(app.tickets.examine(command).ground, command.answers)


def told(found: Plan) -> list[tuple[str, str, str]]:
    """Who, by what, and what is done, as the window says it."""
    return [(step.name, words.by_text(step), " ".join(words.deed_text(step, "EUR").split())) for step in found.steps]


def people(app: Application, event_id: int) -> dict[str, RegistrationRow]:
    return {row.name: row for row in app.events.registrations(event_id)}
