"""Test reading the answers in a list of participants: the latest wins, and unknown ones are asked about."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.tickets import ImportParticipants
from secretariat.features.events.rules.participant_import.columns import detect_participant_columns
from secretariat.features.events.rules.participant_import.deciding_values import (
    ANSWER_CHOICES,
    Participation,
    read_participation,
)
from secretariat.features.events.rules.participant_import.directory_index import (
    DirectoryIndex,
    IndexedFirm,
    IndexedPerson,
)
from secretariat.features.events.rules.participant_import.fields import ParticipantColumn
from secretariat.features.events.rules.participant_import.participant_line import ParticipantLine
from secretariat.features.events.rules.participant_import.person_matching import match_participants
from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
from secretariat.features.events.rules.participant_import.table_parser import InvalidParticipantListError
from secretariat.features.events.rules.participant_import.text_parser import parse_participant_text
from secretariat.features.members.models import Contact, Party
from secretariat.formats.table_reader import read_table
from secretariat.importing.values import list_value_questions
from tests.helpers.services.events import draft
from tests.helpers.services.tickets_sample import (
    HELLOASSO,
    build_list_import,
    encode_lines,
    plan_list_import,
    prepare_workshop,
    registrations_by_name,
    ticket,
    write_ticket_file,
)

FORM = "Horodateur;Nom;Prénom;Adresse e-mail;Serez-vous présent(e) ?;Nombre d'accompagnants"


def build_form_row(day: str, text: str, companions: str = "", email: str = "ines@example.org") -> str:
    return f"{day};Quillon;Inès;{email};{text};{companions}"


def import_lines(app: Application, event_id: int, *lines: str) -> dict[str, str]:
    """Import a list, and return the state of everyone who is not cancelled."""
    app.tickets.import_participants(build_list_import(event_id, *lines))
    return {row.name: row.state.value for row in app.events.registrations(event_id) if row.state != "cancelled"}


@pytest.mark.parametrize(
    ("role", "cells", "titles"),
    [
        (
            ParticipantColumn.ATTENDS,
            ("Oui", "Non", "Non"),
            "Participerez-vous au dîner ?|Serez-vous présent à l'assemblée générale ?|Je participe|Présence à la soirée"
            "|Confirmez-vous votre présence ?|Participation|Serez-vous des nôtres ?|Viendrez-vous ?|Je m'inscris"
            "|Will you attend?|Pouvons-nous compter sur vous pour la sortie du samedi 12 décembre ?|Inscrit ?"
            "|Assisterez-vous à la conférence ?|Votre réponse|Participant ?|Tu viens ?",
        ),
        (
            ParticipantColumn.QUESTION,
            ("Oui", "Non", "Non"),
            "Repas végétarien|Inscription à la newsletter|Viendrez-vous en voiture ?|Êtes-vous adhérent ?|Déjeuner"
            "|Est-ce votre première participation ?|Avez-vous un compte ?|Recevoir notre programme",
        ),
        (ParticipantColumn.COMPANIONS, ("Oui", "Non", "Non"), "Viendrez-vous accompagné(e) ?"),
        (
            ParticipantColumn.COMPANIONS,
            ("2", "0", "1"),
            "Nombre d'accompagnants|Accompagnants|Nb d'invités|Combien de personnes vous accompagnent ?",
        ),
        (
            ParticipantColumn.QUANTITY,
            ("2", "1", "3"),
            "Nombre de participants|Nb de personnes|Combien serez-vous ?|Nombre de personnes (vous compris)|Nb places",
        ),
        (ParticipantColumn.QUESTION, ("2", "1", "3"), "Nombre de places dans votre voiture|Nombre de repas"),
        (ParticipantColumn.QUESTION, ("Atelier A", "Atelier A", "Atelier B"), "À quel atelier participerez-vous ?"),
    ],
)
def test_column_is_understood_in_any_ordinary_wording(role: ParticipantColumn, cells: tuple[str], titles: str) -> None:
    rows = [f"{name};{cell}" for name, cell in zip(("Roy;Luc", "Vignol;Zoé", "Ravaud;Marc"), cells, strict=True)]
    tables = {title: read_table(encode_lines(f"Nom;Prénom;{title}", *rows)) for title in titles.split("|")}
    columns = {title: detect_participant_columns(table) for title, table in tables.items()}

    misread = {title: found for title, found in columns.items() if found.roles[2] is not role or found.doubtful}
    assert misread == {}


@pytest.mark.parametrize(
    ("meal", "doubtful"), [("Non", ()), ("Oui", (1,))], ids=["same answer to both", "different answers"]
)
def test_two_attendance_columns_are_doubtful_only_if_the_choice_matters(meal: str, doubtful: tuple[int, ...]) -> None:
    lines = ("Nom;Serez-vous à l'AG ?;Participerez-vous au repas ?", "Luc Roy;Oui;Non", f"Zoé Vignol;Non;{meal}")
    assert detect_participant_columns(read_table(encode_lines(*lines))).doubtful == doubtful


@pytest.mark.parametrize(
    ("meaning", "cells"),
    [
        (Participation.COMING, "Oui|Accepté|Confirmée|Présent(e)|Oui, avec plaisir|Je serai présent|X|Attending|Payé"),
        (
            Participation.DECLINED,
            "Non|Refusé|Décliné|Désisté|Declined|Rejected|Excusée|Je ne pourrai pas venir|Non, je donne pouvoir"
            "|Je ne serai pas présent(e)|Ne participe pas|Non merci|Non présent|Je ne viendrai pas"
            "|Malheureusement non|Finalement, non",
        ),
        (Participation.WAITING, "Liste d'attente|On waitlist|Inscrit sur liste d’attente|En liste d'attente"),
        (Participation.UNANSWERED, "Aucune|Invited|Sans réponse|Peut-être|Je ne sais pas encore|Non confirmé"),
        (Participation.UNPAID, "Non payé|En attente de paiement|À régler"),
        (
            None,
            "En attente|Oui, si je trouve une garde|Ancien inscrit|Pré-inscrit"
            "|Non, mais je viens au dîner|Bof|Non validé",
        ),
    ],
)
def test_answer_is_understood_or_left_unknown(meaning: Participation | None, cells: str) -> None:
    assert {cell: read_participation(cell) for cell in cells.split("|")} == dict.fromkeys(cells.split("|"), meaning)


@pytest.mark.parametrize("header", ["Réponse", "Statut"])
def test_unknown_value_is_asked_once_and_blocks_the_import(app: Application, header: str) -> None:
    event_id = prepare_workshop(app)
    rows = ("Roy;Luc;Accepté", "Vignol;Zoé;À voir", "Ravaud;Marc;à voir", "Urvoy;Paul;", "Texier;Léo;Refusé")
    command = build_list_import(event_id, f"Nom;Prénom;{header}", *rows)

    questions = app.tickets.understand_participants(command).questions
    assert [(question.value, question.count) for question in questions] == [("À voir", 2), ("", 1)]

    with pytest.raises(InvalidParticipantListError, match="À voir"):
        app.tickets.import_participants(command)
    assert app.events.registrations(event_id) == ()

    values = {questions[0].key: "declined", questions[1].key: "coming"}
    app.tickets.import_participants(replace(command, values=values))
    assert set(registrations_by_name(app, event_id)) == {"Luc Roy", "Paul Urvoy"}


@pytest.mark.parametrize(
    ("header", "coming", "absent", "waiting"),
    [
        ("approval_status", "approved", "pending_approval", "waitlist"),
        ("Suivi", "Confirmé", "Désisté", "Liste d'attente"),
        ("Réponse", "Finalement oui", "Malheureusement non", "Liste d'attente"),
        ("Tarif;Remboursé", ";Non", ";Oui", "Liste d'attente;Non"),
        ("Annulé;Liste d'attente", "Non;Non", "Oui;Non", "Non;Oui"),
    ],
)
def test_any_column_that_says_who_comes_is_read(
    app: Application, header: str, coming: str, absent: str, waiting: str
) -> None:
    rows = (f"Nom;Prénom;{header}", f"Roy;Luc;{coming}", f"Vignol;Zoé;{absent}", f"Texier;Léo;{waiting}")
    assert import_lines(app, prepare_workshop(app), *rows) == {"Luc Roy": "registered", "Léo Texier": "waiting"}


def test_unknown_payment_or_number_of_places_is_asked(app: Application) -> None:
    rows = ("Nom;Payé;Nombre de places", "Luc Roy;promis;2", "Zoé Vignol;chèque n° 12;2 ou 3", "Léo Texier;non;deux")
    questions = app.tickets.understand_participants(build_list_import(prepare_workshop(app), *rows)).questions
    assert [question.value for question in questions] == ["promis", "2 ou 3"]


def test_a_waiting_participant_stays_waiting_until_a_list_confirms_her(app: Application) -> None:
    event_id = prepare_workshop(app, capacity=2)
    header = "Nom;Statut;Date d'inscription"
    alice = "Alice Sabourin;{};01/05/2027"
    ines = "Inès Quillon;Confirmé;02/05/2027"
    leo = "Léo Texier;{};03/05/2027"

    waiting = {"Alice Sabourin": "waiting", "Inès Quillon": "registered"}
    first = (alice.format("Liste d'attente"), ines, leo.format("Confirmé"))
    assert import_lines(app, event_id, header, *first) == waiting | {"Léo Texier": "registered"}
    assert import_lines(app, event_id, header, *first[:2], leo.format("Désisté")) == waiting

    last = (alice.format("Confirmé"), ines, leo.format("Confirmé"))
    assert import_lines(app, event_id, header, *last) == {
        "Alice Sabourin": "registered",
        "Inès Quillon": "registered",
        "Léo Texier": "registered",
    }


@pytest.mark.parametrize(("first", "second", "count"), [("Oui", "Non", 0), ("Non", "Oui", 2)])
@pytest.mark.parametrize("days", [("01/05/2027", "05/05/2027"), ("1/5/2027 9:30", "1/5/2027 10:00"), ("30.04", "2.05")])
def test_later_answer_wins_in_any_order_of_rows(
    app: Application, first: str, second: str, count: int, days: tuple[str, str]
) -> None:
    lines = (build_form_row(days[1], second, "1"), build_form_row(days[0], first, "2"))
    event_id = prepare_workshop(app)
    for ordered in (lines, lines[::-1]):
        assert len(plan_list_import(app, build_list_import(event_id, FORM, *ordered)).ticked) == count


@pytest.mark.both_databases
def test_later_answer_wins_over_an_earlier_import_and_an_older_list_changes_nothing(app: Application) -> None:
    event_id = prepare_workshop(app)
    yes = build_form_row("01/05/2027", "Oui", "2")
    fewer = build_form_row("03/05/2027", "Oui", "1")
    no = build_form_row("05/05/2027", "Non")
    again = build_form_row("09/05/2027", "Oui", "0")

    imports = [
        ((yes,), 3),  # Inès and two companions
        ((fewer,), 2),
        ((yes,), 2),  # an older list
        ((yes, no), 0),
        ((yes,), 0),  # an older list
        ((again,), 1),
        ((no,), 1),  # an older list
        ((yes, fewer, no, again), 1),
    ]
    for lines, participant_count in imports:
        assert len(import_lines(app, event_id, FORM, *lines)) == participant_count


def test_contrary_answers_from_two_addresses_are_asked_about(app: Application) -> None:
    lines = (build_form_row("01/05/2027", "Oui"), build_form_row("05/05/2027", "Non", email="iq@travail.example"))
    command = build_list_import(prepare_workshop(app), FORM, *lines)
    (asked,) = (step for step in plan_list_import(app, command).steps if step.action == "choose")
    answers = (ParticipantImportAnswers(twice={asked.id: choice.key}) for choice in asked.choices)
    assert [len(plan_list_import(app, replace(command, answers=given)).ticked) for given in answers] == [0, 1]


DIRECTORY = DirectoryIndex(
    (
        IndexedPerson(1, "Inès Rivoire", 10, "Ondaine Systèmes", emails=("ines@ondaine-sys.example",)),
        IndexedPerson(2, "Julien Dumas", 11, "Datavenir", emails=("jd@gmail.com",), former_names=("Julien Roux",)),
        IndexedPerson(3, "Paul Roy", 10, "Ondaine Systèmes", emails=("paul@os42.example",)),
    ),
    (IndexedFirm(10, "Ondaine Systèmes"), IndexedFirm(11, "Datavenir"), IndexedFirm(12, "Orange")),
)


@pytest.mark.parametrize(
    ("text", "firm", "is_sure"),
    [
        ("- Julien Dumas et sa collègue Manon Tessier (Datavenir)", 11, True),
        ("Julien Dumas viendra avec sa collègue Manon Tessier.", 11, True),
        ("Merci d'inscrire Manon Tessier de chez Datavenir pour mardi.", 11, True),
        ("Manon Tessier <m@ondaine-sys.example>, Ondaine", 10, True),
        ("Manon Tessier, Ondaine", 10, False),
        ("Manon Tessier, Datavnir", 11, False),
        ("Manon Tessier <m@ondaine-sys.example>", 10, True),
        ("Manon Tessier <m@os42.example>", 10, False),
        ("Manon Tessier <m@gmail.com>", None, True),
        ("Manon Tessier <m@orange.fr>", None, True),
        ("Inès Rivoire\nManon Tessier", None, True),
        ("Manon Tessier, Loire Systèmes", None, True),
    ],
)
def test_firm_of_a_new_person_is_found_or_asked(text: str, firm: int | None, is_sure: bool) -> None:
    match = match_participants(parse_participant_text(text, DIRECTORY), DIRECTORY)[-1]
    assert (match.line.name, match.choices[0].organisation_id, match.is_sure) == ("Manon Tessier", firm, is_sure)


def test_colleague_in_the_order_of_a_member_pays_the_members_price(app: Application) -> None:
    order = {"payer": "Nadia Nasri", "email": "nadia@cobalt.example"}
    lines = (
        ticket(1, "Théo Bonnet", number=1, firm="Cobalt", **order),
        ticket(1, "Luc Roy", number=2, **order),
        ticket(1, "Zoé Vignol", number=3, firm="Ailleurs SAS", **order),
    )
    theo, luc, zoe = plan_list_import(app, build_list_import(prepare_workshop(app), HELLOASSO, *lines)).steps
    assert (theo.participant.organisation_name, theo.registration.price, theo.left) == ("Cobalt Sécurité", 45, 0)
    assert luc.action == "choose"
    assert luc.choices[0].organisation_name == "Cobalt Sécurité"
    assert zoe.left == 0


def test_person_is_recognised_by_a_former_name_or_address(app: Application) -> None:
    event_id = prepare_workshop(app)

    with app.store.write("Married") as unit:
        contact = unit.session.query(Contact).filter_by(email="nadia@cobalt.example").one()
        person_id = contact.person_id
        contact.email = "n.morel@cobalt.example"
        person = unit.get(Party, person_id)
        person.name = "Nadia Morel"
        person.extra = {"second_email": "nm@maison.example"}

    for text in ("Nadia Nasri", "nadia@cobalt.example", "nm@maison.example"):
        (step,) = plan_list_import(app, ImportParticipants(event_id=event_id, text=text)).steps
        assert (step.participant.person_id, step.name) == (person_id, "Nadia Morel")


def test_member_number_decides_between_namesakes() -> None:
    directory = DirectoryIndex(
        (IndexedPerson(1, "Luc Roy", numbers=("7",)), IndexedPerson(2, "Luc Roy", numbers=("9", "012")))
    )
    (match,) = match_participants([ParticipantLine(id="", name="Luc Roy", member_number="12")], directory)
    assert match.is_sure
    assert match.choices[0].person_id == 2


def test_discounted_ticket_leaves_nothing_owed(app: Application) -> None:
    rows = (
        "1,Nadia Nasri,Member,36.00",
        "2,Sam Ortiz,Guest,45.00",
        "3,Zoé Lenoir,Guest,0.00",
        "4,Luc Roy,Member,45.00",
    )
    command = build_list_import(prepare_workshop(app), "Order #,Name,Ticket Type,Total Paid", *rows)
    steps = plan_list_import(app, command).steps
    assert [(step.registration.price, step.left) for step in steps] == [(36, 0), (45, 0), (0, 0), (45, 0)]
    assert [step.name for step in steps if step.is_guest_at_member_price] == ["Luc Roy"]


@pytest.mark.parametrize("number", [1, ""], ids=["ticket number", "no ticket number"])
@pytest.mark.parametrize("is_one_file", [True, False], ids=["one file", "two files"])
def test_two_equal_refunds_both_count_once(app: Application, number: object, is_one_file: bool) -> None:
    event_id = prepare_workshop(app)
    sale, *refunds = (
        ticket(1, "Zoé Lenoir", "", amount, number=number, day=f"{day}/05/2027")
        for amount, day in (("90,00", 10), ("-15,00", 12), ("-15,00", 20))
    )

    files = [refunds] if is_one_file else [refunds[:1], refunds[1:]]

    # Each file of refunds is imported twice, then everything once more.
    for lines in ([sale], *files, *files, [sale, *refunds]):
        import_lines(app, event_id, HELLOASSO, *lines)
    assert [payment.amount for payment in registrations_by_name(app, event_id)["Zoé Lenoir"].payments] == [90, -15, -15]


def test_file_named_after_a_day_without_a_year_finds_its_event(app: Application, tmp_path: Path) -> None:
    prepare_workshop(app)
    event_id = app.events.create_event(draft("Visite", date(2027, 12, 16)))
    file = write_ticket_file(tmp_path, "Nom", "Luc Roy", name="inscrits 16.12.csv")
    assert app.tickets.guess_events_for_file(file)[0].id == event_id


def test_an_unclear_answer_is_offered_only_the_meanings_of_an_answer() -> None:
    (question,) = list_value_questions(0, "Présent ?", ["Ça dépend de mon train", "Annulé"], ANSWER_CHOICES)
    assert [choice.key for choice in question.choices] == ["coming", "declined", "unanswered", "waiting"]
