"""Test importing participants from ticket sites, spreadsheets and pasted text."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import event as sql_event

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.events.queries.tickets import load_registrations_to_refund
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.participant_import.fields import ParticipantColumn
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAction,
    ParticipantImportAnswers,
)
from secretariat.features.events.rules.participant_import.table_parser import InvalidParticipantListError
from secretariat.features.events.service.registrations import RegistrationsClosedError
from secretariat.features.member_import.errors import TicketListError
from secretariat.features.members.models import Contact, Membership
from secretariat.formats.table_writer import write_table
from tests.helpers import member_imports
from tests.helpers.services.events import PARIS, draft
from tests.helpers.services.tickets_sample import (
    EVENTBRITE,
    HELLOASSO,
    NEW_EVENTBRITE,
    TWELVE_TICKETS,
    build_list_import,
    describe_steps,
    plan_list_import,
    prepare_workshop,
    registrations_by_name,
    ticket,
    write_ticket_file,
)
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]

CANCELLED = RegistrationState.CANCELLED
PRESENT = RegistrationState.PRESENT
PAID_EUR = "Eventbrite Completed,EUR"
UNNAMED = ",".join(["Info Requested"] * 3)
MAIL = """Bonjour Camille,
nous viendrons à trois le 22 : Nadia Nasri,
Julien Marchand et moi.
Bonne journée, Céline Weber

Karim Khelifi, Caillou et Fils
Paul Martin, Atelier du Marais
SOPHIE@caillou.example
"""


def load_all_rows(app: Application, kind: type) -> list:
    with app.store.read() as unit:
        rows = unit.session.query(kind).order_by(kind.id).all()
        unit.session.expunge_all()
        return rows


def import_twice(app: Application, command: ImportParticipants) -> None:
    """Import a list and check that it can be undone, then that importing it again without answers changes nothing."""
    members = len(load_all_rows(app, Membership))
    assert_undoable(app, lambda: app.tickets.import_participants(command))

    before = dump_tables(app.store)
    last_entry_id = app.history(limit=1)[0].id
    assert app.tickets.import_participants(replace(command, answers=ParticipantImportAnswers())).plan.ticked == ()
    assert dump_tables(app.store) == before
    assert app.history(limit=1)[0].id == last_entry_id
    assert len(load_all_rows(app, Membership)) == members


def choose_for_ambiguous_lines(app: Application, command: ImportParticipants, choice_number: int) -> ImportParticipants:
    """Return the command with choice ``choice_number`` (from 1) selected for every ambiguous line."""
    steps = [step for step in plan_list_import(app, command).steps if step.action is ParticipantImportAction.CHOOSE]
    keys = {step.id: step.choices[choice_number - 1].key for step in steps}
    if steps[0].is_twice:
        return replace(command, answers=ParticipantImportAnswers(twice=keys))
    return replace(command, answers=ParticipantImportAnswers(chosen=keys))


def summarise_places(app: Application, event_id: int) -> dict[str, tuple[Decimal, Decimal, dict[str, str]]]:
    """Return the price, the amount paid and the options of each participant, by name."""
    return {
        name: (row.price, row.paid, dict(row.options)) for name, row in registrations_by_name(app, event_id).items()
    }


def test_the_plan_of_a_helloasso_file_shows_the_match_and_action_of_each_ticket(app: Application) -> None:
    import_plan = plan_list_import(app, build_list_import(prepare_workshop(app), HELLOASSO, *TWELVE_TICKETS))
    assert describe_steps(import_plan) == [
        ("Lucas Perrin", "Nouveau contact", "Inscrire"),  # his firm was not late yet on the day of the order
        ("Julien Marchand", "2 homonymes", "À choisir"),
        ("Sophie Évrard", "E-mail", "Inscrire, prix invité à vérifier"),
        ("Pauline Quéré", "E-mail", "Inscrire, prix adhérent à vérifier"),
        ("Olivier Perrot", "Invité", "Inscrire"),
        ("Nadia Nasri", "E-mail", "Inscrire"),
        ("Céline Weber", "Nom", "Inscrire"),
        ("Karim Khelifi", "Nom et entreprise", "Inscrire"),
        ("Zoé Lenoir", "Invité", "Inscrire"),
        ("Olivier Perrot", "Billet", "En double"),
        ("Yves Lebrun", "Invité", "Commande annulée"),
        ("Anne Petit", "Invité", "Commande annulée"),
    ]
    assert len(import_plan.ticked) == 8


def test_importing_helloasso_tickets_registers_each_person_once_at_the_price_paid(
    app: Application, tmp_path: Path
) -> None:
    event_id = prepare_workshop(app)
    debts = app.dues.debts()
    file = app.tickets.read_participant_file(write_ticket_file(tmp_path, HELLOASSO, *TWELVE_TICKETS))

    # Of the two Julien Marchand, the second choice is the one of Corail Interactive.
    import_twice(app, choose_for_ambiguous_lines(app, ImportParticipants(event_id=event_id, file=file), 2))

    rows = registrations_by_name(app, event_id)
    assert {name: (row.organisation_name, row.price, row.paid) for name, row in rows.items()} == {
        "Julien Marchand": ("Corail Interactive", 45, 45),
        "Sophie Évrard": ("Caillou & Fils", 90, 90),
        "Pauline Quéré": ("Atelier Brume", 45, 45),
        "Lucas Perrin": ("Nacelle", 45, 45),
        "Olivier Perrot": ("Mairie de Clairvent", 90, 90),
        "Nadia Nasri": ("Cobalt Sécurité", 63, 63),
        "Céline Weber": ("Cobalt Sécurité", 45, 45),
        "Karim Khelifi": ("Caillou & Fils", 30, 30),
        "Zoé Lenoir": ("", 10, 10),
    }
    assert rows["Julien Marchand"].options == (("Repas", "végétarien"),)
    assert rows["Zoé Lenoir"].ticket_type == "Étudiant"
    assert rows["Céline Weber"].email == "celine@cobalt.example", "not the buyer's address"

    new = load_all_rows(app, Contact)[-1]
    assert (new.person_id, new.email) == (rows["Lucas Perrin"].person_id, "lucas@ailleurs.example")

    assert not app.store.query(load_registrations_to_refund, app.clock.now())
    assert app.dues.debts() == debts
    assert plan_list_import(app, ImportParticipants(event_id=event_id, file=file)).unchanged_since == date(2027, 6, 1)


def test_the_old_and_the_new_export_of_eventbrite_are_imported(app: Application) -> None:
    event_id = prepare_workshop(app)
    old = build_list_import(
        event_id,
        EVENTBRITE,
        f"11,5/27/27 22:28,Nadia,Nasri,nadia@cobalt.example,3,,Member,501,,{PAID_EUR},47.50,2.50,2.5,0,Attending,Lyon,",
        f"11,5/27/27 22:28,Julien,Marchand,nadia@cobalt.example,1,,Member,502,,{PAID_EUR},45.00,0,0,0,Attending,,",
        f"11,5/27/27 22:28,{UNNAMED},1,,Guest,503,,{PAID_EUR},90.00,0,0,0,Attending,,",
        f"12,5/28/27 09:00,Sam,Ortiz,sam@courriel.example,1,,Guest,504,,{PAID_EUR},90.00,0,0,0,Not Attending,,",
    )
    new = build_list_import(
        event_id,
        NEW_EVENTBRITE,
        "21,2027-05-29 12:00:00,Zoé,Lenoir,z@a.example,Lyon,Facture électronique,1,2027-06-15,"
        "1,,Guest,EUR,90.00,Zoé,Lenoir,z@a.example,,9001",
        "22,2027-05-29 12:00:00,Yves,Lebrun,y@a.example,Lyon,Dîner de gala,2,2027-06-20,"
        "1,,Guest,EUR,90.00,Yves,Lebrun,y@a.example,,9002",
    )

    for command in (old, new):
        import_twice(app, command)

    rows = registrations_by_name(app, event_id)
    assert {name: (row.organisation_name, row.price, row.left, row.options) for name, row in rows.items()} == {
        "Nadia Nasri": ("Cobalt Sécurité", 45, 0, ()),
        "Julien Marchand": ("Cobalt Sécurité", 45, 0, ()),
        "Accompagnant de Nadia Nasri": ("", 90, 0, ()),
        "Zoé Lenoir": ("", 90, 0, ()),
    }
    assert rows["Nadia Nasri"].payments[0].on == date(2027, 5, 27)


def test_a_workbook_is_imported_with_its_payments_and_extra_columns(app: Application, tmp_path: Path) -> None:
    event_id = prepare_workshop(app)
    cells = [["NASRI", "Nadia", "", "oui", "sans gluten"], ["Martin", "Paul\nÉmile", "Atelier du Marais", "", ""]]
    write_table(tmp_path / "a.xlsx", ["Nom", "Prénom", "Société", "Payé", "Régime"], cells, title="Inscrits")
    import_twice(
        app, ImportParticipants(event_id=event_id, file=app.tickets.read_participant_file(tmp_path / "a.xlsx"))
    )

    assert summarise_places(app, event_id) == {
        "Nadia Nasri": (45, 45, {"Régime": "sans gluten"}),
        "Paul Émile Martin": (90, 0, {}),
    }


def test_the_answers_of_a_form_register_those_who_come_with_their_companions(app: Application) -> None:
    event_id = prepare_workshop(app)
    import_twice(
        app,
        build_list_import(
            event_id,
            "Horodateur,Adresse e-mail,Votre nom et prénom,Serez-vous présent ?,Nombre de personnes",
            "27/05/2027 10:00:00,zoe@a.example,LENOIR Zoé,Oui,2",
            "27/05/2027 11:00:00,yves@a.example,Yves Lebrun,Non,1",
        ),
    )

    assert summarise_places(app, event_id) == {
        "Zoé Lenoir": (90, 0, {}),
        "Accompagnant de Zoé Lenoir": (90, 0, {}),
    }


def test_importing_a_pasted_email_extracts_the_people_and_ignores_the_other_text(app: Application) -> None:
    command = ImportParticipants(event_id=prepare_workshop(app), text=MAIL)
    import_plan = plan_list_import(app, command)
    assert [
        (*description[:2], MAIL[slice(*step.line.span)])
        for description, step in zip(describe_steps(import_plan), import_plan.steps, strict=True)
    ] == [
        ("Nadia Nasri", "Nom", "Nadia Nasri"),
        ("Julien Marchand", "Ses collègues", "Julien Marchand"),
        ("Céline Weber", "Nom", "Céline Weber"),
        ("Karim Khelifi", "Nom et entreprise", "Karim Khelifi, Caillou et Fils"),
        ("Paul Martin", "Invité", "Paul Martin, Atelier du Marais"),
        ("Sophie Évrard", "E-mail", "SOPHIE@caillou.example"),
    ]

    import_twice(app, command)
    assert [row.price for row in app.events.registrations(command.event_id)] == [45, 45, 45, 45, 90, 45]


def test_a_later_file_brings_only_what_changed_and_a_refund_frees_its_place(app: Application) -> None:
    event_id = prepare_workshop(app, capacity=2)
    nadia = TWELVE_TICKETS[5]
    zoe = TWELVE_TICKETS[8]
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, nadia, zoe))
    app.events.register(RegisterParticipant(event_id=event_id, name="Yves Lebrun"))

    # In the later file Nadia is refunded, and Zoé has filled in the meal column.
    changed = nadia.replace("Validé", "Remboursé"), zoe.replace(";;;;;", ";;;sans porc;;")
    later = build_list_import(event_id, HELLOASSO, *changed)
    assert [description[2] for description in describe_steps(plan_list_import(app, later))] == [
        "Mettre à jour",
        "Désinscrire",
    ]

    assert [registration.name for registration in app.tickets.import_participants(later).promoted] == ["Yves Lebrun"]
    rows = registrations_by_name(app, event_id)
    assert rows["Nadia Nasri"].state == CANCELLED
    assert rows["Nadia Nasri"].paid == 0
    assert app.tickets.import_participants(later).plan.ticked == ()


@pytest.mark.parametrize(
    ("choice_number", "paid"),
    [(1, {"Nadia Nasri": 45, "Accompagnant de Nadia Nasri": 45}), (2, {"Nadia Nasri": 90})],
    ids=["companion", "double payment"],
)
def test_a_name_on_two_paid_tickets_is_a_companion_or_a_double_payment_as_the_user_chooses(
    app: Application, choice_number: int, paid: dict[str, int]
) -> None:
    event_id = prepare_workshop(app)
    both = (ticket(1, "Nadia Nasri", "nadia@cobalt.example", number=number) for number in (1, 2))
    command = build_list_import(event_id, HELLOASSO, *both)
    assert [step.action for step in plan_list_import(app, command).steps] == [
        ParticipantImportAction.REGISTER,
        ParticipantImportAction.CHOOSE,
    ]

    import_twice(app, choose_for_ambiguous_lines(app, command, choice_number))
    assert {name: row.paid for name, row in registrations_by_name(app, event_id).items()} == paid
    assert plan_list_import(app, command).count(ParticipantImportAction.ALREADY) == 2, (
        "the answer is not asked for again"
    )


def test_an_import_keeps_manual_registrations_and_restores_a_cancelled_one_only_if_ticked(app: Application) -> None:
    event_id = prepare_workshop(app)
    for name in ("Anne Petit", "Zoé Lenoir"):
        app.events.register(RegisterParticipant(event_id=event_id, name=name))

    # The file has Olivier's ticket, Zoé's at a lower price, and a cancelled one of Anne's.
    command = build_list_import(event_id, HELLOASSO, TWELVE_TICKETS[4], TWELVE_TICKETS[8], TWELVE_TICKETS[10])
    app.tickets.import_participants(replace(command, answers=ParticipantImportAnswers(ticked={"3": True})))
    rows = registrations_by_name(app, event_id)
    assert rows["Anne Petit"].state == RegistrationState.REGISTERED
    assert rows["Zoé Lenoir"].paid == 10
    assert len(rows) == 3

    app.events.cancel_registration(rows["Olivier Perrot"].id)
    import_plan = plan_list_import(app, command)
    assert import_plan.steps[0].action == ParticipantImportAction.WITHDRAWN
    assert import_plan.ticked == ()

    app.tickets.import_participants(
        replace(command, answers=ParticipantImportAnswers(ticked={import_plan.steps[0].id: True}))
    )
    back = registrations_by_name(app, event_id)["Olivier Perrot"]
    assert (back.id, back.paid, back.left) == (rows["Olivier Perrot"].id, 90, 0)


def test_an_order_that_was_refunded_and_made_again_keeps_one_place(app: Application) -> None:
    event_id = prepare_workshop(app)
    first, second = (ticket(order, "Nadia Nasri", "nadia@cobalt.example") for order in (1, 2))
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, first))

    import_twice(app, build_list_import(event_id, HELLOASSO, first.replace("Validé", "Remboursé"), second))
    (row,) = app.events.registrations(event_id)
    assert row.state == RegistrationState.REGISTERED
    assert row.ticket == "2"
    assert row.paid == 45
    assert app.store.query(load_registrations_to_refund, app.clock.now()) == ()


def test_after_the_event_a_pasted_list_marks_people_present_but_a_ticket_file_does_not(
    app: Application, clock: FixedClock
) -> None:
    event_id = prepare_workshop(app, capacity=1)
    tickets = build_list_import(event_id, HELLOASSO, TWELVE_TICKETS[5])
    app.tickets.import_participants(tickets)

    clock.instant = datetime(2027, 6, 15, 9, tzinfo=PARIS)
    assert (
        plan_list_import(app, ImportParticipants(event_id=event_id, text="Paul Martin")).steps[0].action
        is ParticipantImportAction.REGISTER
    ), "it is running"

    clock.instant = datetime(2027, 6, 16, 9, tzinfo=PARIS)
    assert plan_list_import(app, tickets).ticked == ()
    import_twice(app, ImportParticipants(event_id=event_id, text="nasri nadia\nPaul Martin"))
    assert [(row.state, row.arrived_at) for row in app.events.registrations(event_id)] == [(PRESENT, None)] * 2


def test_a_file_without_known_headers_is_read_with_the_column_roles_that_the_user_gives(app: Application) -> None:
    command = build_list_import(
        prepare_workshop(app), "Nadia Nasri;Cobalt;nadia@cobalt.example", "Paul Martin;Marais;paul@a.example"
    )
    layout = app.tickets.understand_participants(command).layout
    assert layout.needs_review
    assert layout.roles == (ParticipantColumn.NAME, ParticipantColumn.NOTHING, ParticipantColumn.EMAIL)

    mapped_command = replace(command, columns=layout.list_answers(("name", "organisation", "email")))
    assert not app.tickets.understand_participants(mapped_command).layout.needs_review
    assert [step.participant.organisation_name for step in plan_list_import(app, mapped_command).steps] == [
        "Cobalt Sécurité",
        "Marais",
    ]


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_negative_amounts_and_negated_statuses_reduce_what_counts_as_paid(app: Application) -> None:
    event_id = prepare_workshop(app)
    lines = (
        ticket(1, "Zoé Lenoir", "", "-45,00"),
        *(ticket(2, "Yves Lebrun", "", amount) for amount in ("45,00", "-45,00")),
        *(ticket(3, "Anne Petit", "", amount) for amount in ("45,00", "-15,00")),
        ticket(4, "Luc Roy", "", status="Non payé"),
        ticket(5, "Paul Martin", "", status="Contesté"),
        ticket(6, "Marc Fontanel", "", status="Non remboursé"),
    )

    import_twice(app, build_list_import(event_id, HELLOASSO, *lines))
    import_twice(
        app, build_list_import(event_id, "Nom;Prénom;Montant;Payé", "Joubert;Samuel;90;non", "Toumi;Yasmine;90;oui")
    )

    assert {name: row.paid for name, row in registrations_by_name(app, event_id).items()} == {
        "Anne Petit": 45 - 15,
        "Luc Roy": 0,
        "Paul Martin": 0,
        "Marc Fontanel": 45,
        "Samuel Joubert": 0,
        "Yasmine Toumi": 90,
    }


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_after_the_event_only_a_scanned_ticket_marks_its_holder_present(app: Application, clock: FixedClock) -> None:
    event_id = prepare_workshop(app)
    clock.instant = datetime(2027, 6, 16, 9, tzinfo=PARIS)
    lines = (ticket(1, "Luc Roy", "", status="Scanné"), ticket(2, "Zoé Lenoir", "", status="Non scanné"))
    assert [step.action for step in plan_list_import(app, build_list_import(event_id, HELLOASSO, *lines)).steps] == [
        ParticipantImportAction.PRESENT,
        ParticipantImportAction.REGISTER,
    ]


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_a_ticket_for_guests_that_was_sold_below_their_price_leaves_nothing_to_pay(app: Application) -> None:
    command = build_list_import(
        prepare_workshop(app), HELLOASSO, ticket(1, "Luc Roy", "", "40,00", ticket_type="Tarif non-adhérent")
    )
    assert describe_steps(plan_list_import(app, command)) == [("Luc Roy", "Invité", "Inscrire")]


def test_an_unreadable_amount_refuses_the_whole_list(app: Application) -> None:
    event_id = prepare_workshop(app)
    with pytest.raises(InvalidParticipantListError, match="la ligne 3"):
        app.tickets.import_participants(
            build_list_import(event_id, HELLOASSO, TWELVE_TICKETS[1], ticket(3, "Paul Martin", "", "quarante"))
        )
    assert app.events.registrations(event_id) == ()


def test_importing_into_a_cancelled_event_is_refused(app: Application) -> None:
    event_id = prepare_workshop(app)
    app.events.cancel_event(event_id)
    with pytest.raises(RegistrationsClosedError):
        app.tickets.import_participants(ImportParticipants(event_id=event_id, text="Paul Martin"))


def test_the_event_of_a_ticket_file_is_guessed_from_the_file_name_or_else_is_the_soonest(
    app: Application, tmp_path: Path
) -> None:
    event_id = prepare_workshop(app)
    sooner = app.events.create_event(draft("Visite", date(2027, 6, 3)))
    for name, first in (("export-facture.csv", event_id), ("billets 2027-06-15.csv", event_id), ("a.csv", sooner)):
        file = write_ticket_file(tmp_path, HELLOASSO, *TWELVE_TICKETS, name=name)
        assert app.tickets.guess_events_for_file(file)[0].id == first


def test_the_member_import_refuses_a_ticket_file(app: Application, tmp_path: Path) -> None:
    prepare_workshop(app)
    file = write_ticket_file(tmp_path, HELLOASSO, *TWELVE_TICKETS, name="a.csv")
    with pytest.raises(TicketListError):
        member_imports.import_file(app, file)


def test_a_long_list_takes_no_more_sql_statements_than_a_short_one(app: Application) -> None:
    prepare_workshop(app)
    statements: list[object] = []
    sql_event.listen(app.store.engine, "before_cursor_execute", lambda *arguments: statements.append(arguments[2]))

    statement_counts = []
    for count in (3, 3, 300):  # the first import only warms up
        event_id = app.events.create_event(draft(on=date(2027, 6, 15)))
        # Each digit of a number becomes a syllable, which gives distinct names.
        names = ("".join("bcdfghjklm"[int(digit)] + "a" for digit in f"{count + index}") for index in range(count))
        command = build_list_import(
            event_id, HELLOASSO, *(ticket(index + 1, f"Zoé {name}", "") for index, name in enumerate(names))
        )

        statements.clear()
        assert len(app.tickets.import_participants(command).added_ids) == count
        statement_counts.append(len(statements))

    _warm_up, short_list, long_list = statement_counts
    assert short_list == long_list


def test_the_total_rows_of_a_sheet_are_not_read_as_participants(app: Application) -> None:
    event_id = prepare_workshop(app)
    rows = (
        "Nom;Prénom;Société;Payé",
        "Somme;Paul;Total;90",
        "Total;;;85",
        "Sous-total adhérents;;;45",
        ";;TOTAL :;85",
        "Total Général;;;85",
        "12 inscrits;;;",
        "Nombre de participants;12;;",
        "Reste à payer;;;5",
    )

    pasted = (
        ImportParticipants(event_id=event_id, text="\n".join(lines).replace(";", "\t")) for lines in (rows, rows[1:])
    )
    for command in (build_list_import(event_id, *rows), *pasted):
        assert [step.name for step in plan_list_import(app, command).steps] == ["Paul Somme"]


def test_firms_whose_names_begin_like_a_total_are_read_as_participants(app: Application) -> None:
    event_id = prepare_workshop(app)
    firms = build_list_import(event_id, "Nom;Prénom;Société;Payé", "Total Énergies;;;90", "NB Conseil;;;90")
    assert len(plan_list_import(app, firms).steps) == 2


def test_fees_that_may_be_in_the_payment_are_asked_about_and_not_counted_as_received(app: Application) -> None:
    command = build_list_import(
        prepare_workshop(app),
        "Order #,Name,Quantity,Ticket Type,Total Paid,Eventbrite Fees,Eventbrite Payment Processing",
        "1,Nadia Nasri,1,Member,47.37,1.87,0.50",
        "3,Zoé Lenoir,2,Guest,188.00,6.00,2.00",
        "4,Yves Lebrun,1,Student,11.20,0.90,0.30",
    )
    assert [column.position for column in app.tickets.understand_participants(command).figures if column.is_open] == [
        5,
        6,
    ]

    import_plan = plan_list_import(app, replace(command, columns={5: "fees", 6: "fees"}))
    assert [(step.money, step.left) for step in import_plan.steps] == [(45, 0), (90, 0), (90, 0), (10, 0)]


def test_a_promo_code_is_taken_off_once(app: Application) -> None:
    event_id = prepare_workshop(app)
    for promo in ("10,00", "-10,00"):
        sold = ticket(1, "Ulysse Perrot", "u@a.example", "90,00", ticket_type="Non adhérent", promo=promo)
        (step,) = plan_list_import(app, build_list_import(event_id, HELLOASSO, sold)).steps
        assert (step.money, step.left) == (90 - 10, 0)


def test_a_negative_line_takes_back_its_options_too(app: Application) -> None:
    lines = (ticket(1, "Luc Roy", "", f"{sign}45,00", lunch=f"{sign}18,00") for sign in ("", "-"))
    assert not plan_list_import(app, build_list_import(prepare_workshop(app), HELLOASSO, *lines)).ticked


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
@pytest.mark.parametrize(
    ("earlier_files", "last_file"),
    [
        pytest.param((), "whole", id="with its sale"),
        pytest.param(("sale",), "whole", id="in a later whole file"),
        pytest.param(("sale",), "refund", id="alone"),
    ],
)
@pytest.mark.parametrize(
    ("sold", "refunded", "left"), [("45,00", "-15,00", 30), ("45,00", "-30,00", 15), ("90,00", "-45,00", 45)]
)
def test_a_partial_refund_is_recorded_once_and_keeps_the_registration(
    app: Application, earlier_files: tuple[str, ...], last_file: str, sold: str, refunded: str, left: int
) -> None:
    event_id = prepare_workshop(app)
    sale, refund = (ticket(1, "Sophie Évrard", "sophie@caillou.example", amount) for amount in (sold, refunded))
    files = {
        "sale": build_list_import(event_id, HELLOASSO, sale),
        "refund": build_list_import(event_id, HELLOASSO, refund),
        "whole": build_list_import(event_id, HELLOASSO, sale, refund),
    }
    for name in earlier_files:
        app.tickets.import_participants(files[name])

    import_twice(app, files[last_file])
    row = registrations_by_name(app, event_id)["Sophie Évrard"]
    assert (row.state, row.price, row.paid) == (RegistrationState.REGISTERED, left, left)
    assert plan_list_import(app, files["whole"]).ticked == ()
    assert plan_list_import(app, files["refund"]).ticked == ()


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
@pytest.mark.parametrize("way", ["register", "add_walk_in"])
def test_a_participant_who_cancelled_and_registers_again_keeps_her_payment_and_options(
    app: Application, way: str
) -> None:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(
        build_list_import(event_id, HELLOASSO, ticket(1, "Zoé Lenoir", "", "90,00", lunch="18,00"))
    )
    before = registrations_by_name(app, event_id)["Zoé Lenoir"]

    app.events.cancel_registration(before.id)
    assert_undoable(app, lambda: getattr(app.events, way)(RegisterParticipant(event_id=event_id, name="Zoé Lenoir")))
    (row,) = app.events.detail(event_id).registrations
    assert (row.paid, row.left, row.options) == (90 + 18, 0, before.options)


def test_a_ticket_with_an_invalid_order_date_is_still_read(app: Application) -> None:
    command = build_list_import(prepare_workshop(app), "Nom;Date de la commande", "Luc Roy;0/05/2027 14:25")
    assert len(plan_list_import(app, command).steps) == 1


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
@pytest.mark.parametrize(
    ("has_withdrawn", "price"), [(False, 90 - 15 - 20 - 15), (True, 90)], ids=["registered", "withdrawn"]
)
def test_refunds_are_recorded_once_each_whatever_the_order_of_rows(
    app: Application, has_withdrawn: bool, price: int
) -> None:
    event_id = prepare_workshop(app)
    sale, first, second = (ticket(1, "Zoé Lenoir", "", amount) for amount in ("90,00", "-15,00", "-20,00"))
    app.tickets.import_participants(build_list_import(event_id, HELLOASSO, sale))
    if has_withdrawn:
        app.events.cancel_registration(registrations_by_name(app, event_id)["Zoé Lenoir"].id)

    # The last file has a second refund of 15 €, which is new.
    for lines in ((first, sale), (second, first, sale), (second,), (first, second, first, sale)):
        app.tickets.import_participants(build_list_import(event_id, HELLOASSO, *lines))

    (row,) = app.events.detail(event_id).registrations
    assert [payment.amount for payment in row.payments] == [90, -15, -20, -15]
    assert row.price == price
