"""Provide a sample workshop at 45 € and 90 €, company contacts, and exports of ticketing sites."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.tickets import (
    EditRegistration,
    ImportParticipants,
    ParticipantFile,
    SetTicketTypes,
)
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.participant_import import planned_action_labels
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportPlan
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.table_reader import read_table
from tests.helpers.services.dues_sample import add_member, prepare_with_dues
from tests.helpers.services.events import draft
from tests.helpers.services.online_orders import SampleOrder
from tests.helpers.setup_cache import cached_setup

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


def ticket(order: int, name: str, email: str, amount: str = "45,00", **overrides: Any) -> str:
    """Build a HelloAsso CSV line; the ticket number defaults to the order number."""
    values = {
        "status": "Validé",
        "payer": name,
        "firm": "",
        "number": order,
        "ticket_type": "Adhérent",
        "promo": "",
        "meal": "",
        "lunch": "",
        "day": "27/05/2027",
    }
    assert overrides.keys() <= values.keys(), "a misspelt cell would keep its default"
    values |= overrides

    first, last = name.split(" ", 1)
    payer_first, payer_last = values["payer"].split(" ", 1)

    cells = (
        order,
        f"{values['day']} 14:25",
        values["status"],
        last.upper(),
        first,
        payer_last.upper(),
        payer_first,
        email,
        values["firm"],
        "Carte bancaire",
        "https://billets.example/1",
        values["number"],
        values["ticket_type"],
        amount,
        "AMI" if values["promo"] else "",
        values["promo"],
        values["meal"],
        "Oui" if values["lunch"] else "",
        values["lunch"],
    )
    return ";".join(str(cell) for cell in cells)


def build_tickets(order: SampleOrder) -> list[str]:
    common = {"payer": order.payer, "status": order.status or "Validé", "day": f"{order.day:%d/%m/%Y}"}
    return [
        ticket(order.reference, guest.name, f"payeur{order.reference}@example.org", "25,00", number=number, **common)
        for number, guest in enumerate(order.members, order.reference)
    ]


TWELVE_TICKETS = (
    ticket(1, "Julien Marchand", "j.marchand@courriel.example", meal="végétarien"),
    ticket(2, "Sophie Évrard", "sophie@caillou.example", "90,00", ticket_type="Invité"),
    ticket(3, "Pauline Quéré", "pauline@brume.example"),
    ticket(4, "Lucas Perrin", "lucas@ailleurs.example", firm="NACELLE SAS", day="20/01/2027"),
    ticket(5, "Olivier Perrot", "o.perrot@mairie.example", "90,00", firm="Mairie de Clairvent", ticket_type="Invité"),
    ticket(6, "Nadia Nasri", "nadia@cobalt.example", number=61, lunch="18,00"),
    ticket(6, "Céline Weber", "nadia@cobalt.example", number=62, payer="Nadia Nasri"),
    ticket(7, "Karim Khelifi", "karim@courriel.example", firm="Caillou et Fils SARL", promo="15,00"),
    ticket(8, "Zoé Lenoir", "zoe@courriel.example", "10,00", ticket_type="Étudiant"),
    ticket(9, "Yves Lebrun", "yves@courriel.example", "90,00", status="Remboursé"),
    ticket(10, "Anne Petit", "anne@courriel.example", "90,00", status="Annulé"),
    ticket(5, "Olivier Perrot", "o.perrot@mairie.example", "90,00", firm="Mairie de Clairvent", ticket_type="Invité"),
)


@cached_setup
def prepare_workshop(app: Application, *, capacity: int | None = 24, has_late_rule: bool = True) -> int:
    """Create the workshop of 15 June with the sample members, and return the event id.

    Caillou has paid its dues; Brume and Nacelle have been overdue since the end of February.
    With ``has_late_rule``, the association has chosen that they pay as guests.
    """
    firms = prepare_with_dues(app) | {name: add_member(app, name) for name in ("Cobalt Sécurité", "Corail Interactive")}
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
    event_id = app.events.create_event(draft("Atelier Facture électronique", date(2027, 6, 15), **prices))
    if has_late_rule:
        app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=True))
    return event_id


def encode_lines(*lines: str) -> bytes:
    return "\r\n".join((*lines, "")).encode("utf-8-sig")


def write_ticket_file(folder: Path, *lines: str, name: str = "helloasso-atelier.csv") -> Path:
    (folder / name).write_bytes(encode_lines(*lines))
    return folder / name


def build_list_import(event_id: int, *lines: str, **more: Any) -> ImportParticipants:
    """Build the command that imports these CSV lines, parsed without the sandbox to save time."""
    file = ParticipantFile(name="a.csv", table=read_table(encode_lines(*lines)))
    return ImportParticipants(event_id=event_id, file=file, **more)


def plan_list_import(app: Application, command: ImportParticipants) -> ParticipantImportPlan:
    return app.tickets.understand_participants(command).plan


def describe_steps(import_plan: ParticipantImportPlan) -> list[tuple[str, str, str]]:
    """Return ``(name, matched by, action)`` for each import step, as the window shows it."""
    return [
        (
            step.name,
            planned_action_labels.format_match_reason(step),
            " ".join(planned_action_labels.format_step_action(step, "EUR").split()),
        )
        for step in import_plan.steps
    ]


def registrations_by_name(app: Application, event_id: int) -> dict[str, RegistrationRow]:
    return {row.name: row for row in app.events.registrations(event_id)}


def ask_guest_price(app: Application, event_id: int, name: str) -> None:
    """Raise by hand to 90 € a place that was bought at the members' price."""
    row = registrations_by_name(app, event_id)[name]
    shown: dict[str, Any] = {"name": name, "organisation_name": row.organisation_name, "email": row.email}
    command = EditRegistration(registration_id=row.id, version=row.version, price=Decimal(90), **shown)
    app.tickets.edit_registration(command)
