"""Test that a ticket marked as paid in a file is paid."""

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.tickets import ImportParticipants
from tests.helpers.services.tickets_sample import prepare_workshop, write_ticket_file

pytestmark = pytest.mark.parametrize("target", ["sqlite"], indirect=True)


def build_file_import(app: Application, folder: Path, *lines: str) -> ImportParticipants:
    file = app.tickets.read_participant_file(write_ticket_file(folder, *lines))
    return ImportParticipants(event_id=prepare_workshop(app), file=file)


def test_paid_tickets_of_another_site_are_paid_once(app: Application, tmp_path: Path) -> None:
    command = build_file_import(
        app,
        tmp_path,
        "Nom du participant;Entreprise du participant;Code de commande;Statut;Produit;Prix;Secret du billet",
        "Inès Quillon;Zwingli;Q7XYP;Payé;Soirée;35.00;k3j4",
        "Ugo Wolff;Zwingli;R8ZZA;Non payé;Soirée;35.00;m5n6",
    )
    app.tickets.import_participants(command)
    app.tickets.import_participants(command)  # a second import must not pay again

    rows = app.events.registrations(command.event_id)
    assert [(row.paid, row.left, row.organisation_name, dict(row.options)) for row in rows] == [
        (35, 0, "Zwingli", {}),
        (0, 35, "Zwingli", {}),
    ]


def test_a_status_alone_says_that_a_place_is_paid(app: Application, tmp_path: Path) -> None:
    command = build_file_import(
        app, tmp_path, "Nom;Statut", "Inès Quillon;Payé", "Ugo Wolff;Non payé", "Xiu Zwingli;Confirmé"
    )
    app.tickets.import_participants(command)
    assert [row.paid for row in app.events.registrations(command.event_id)] == [90, 0, 0]
