"""Test that the projects of version 1.2.0 keep their state, their label and their texts."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.features.projects.commands import SaveProject
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import ProjectState
from secretariat.features.projects.service import ProjectsService
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

JANUARY = date(2026, 1, 19)
DECEMBER = date(2026, 12, 4)
CLUSTER_LABELS = {
    1: ("labelled", JANUARY, "LAB-2026-001"),
    2: ("labelled", JANUARY, "LAB-2026-002"),
    3: ("labelled", DECEMBER, "LAB-2026-003"),
    4: ("reserves", DECEMBER, "LAB-2026-004"),
    5: ("reserves", DECEMBER, "LAB-2026-005"),
    6: ("adjourned", None, ""),
    7: ("refused", None, ""),
    8: ("examined", None, ""),
    9: ("examined", None, ""),
    10: ("examined", None, ""),
}
RARE_CASES = (
    "UPDATE project_follow_up SET advance = 'finished'",
    "UPDATE project SET stop = 'withdrawn', stopped_on = '2026-12-20', stop_reason = 'Porteur radié' WHERE id = 2",
    "UPDATE project_examination SET text = 'Un autre texte', number = NULL, issued_on = NULL WHERE project_id = 3",
    "UPDATE project_examination SET number = NULL, issued_on = NULL WHERE project_id = 4",
    "UPDATE project_examination SET resolution_id = 999, number = NULL WHERE project_id = 5",
    "UPDATE project SET stop = 'superseded', stopped_on = '2026-12-21' WHERE id = 6",
    "UPDATE project_examination SET reasons = 'Bon dossier' WHERE project_id = 8",
    "UPDATE meeting SET state = 'closed' WHERE reference = '2027-COM-01'",
    "UPDATE project SET stop = 'inadmissible', stopped_on = '2026-12-30' WHERE id = 9",
    "UPDATE project SET granted_on = '2026-12-30' WHERE id = 10",
)


@contextmanager
def upgrade(target: Path | str) -> Iterator[Application]:
    app = bootstrap.open_association(target, Settings())
    try:
        yield app
    finally:
        app.close_without_backup()


def load_projects(app: Application) -> dict[int, ProjectRow]:
    return {row.id: row for row in app.service(ProjectsService).projects()}


def list_labels(app: Application) -> dict[int, tuple[str, date | None, str]]:
    return {id_: (row.state, row.granted_on, row.label_number) for id_, row in load_projects(app).items()}


def read_note(app: Application, project_id: int) -> str:
    return load_projects(app)[project_id].summary.replace("\u00a0", " ")


def test_labels_come_from_their_votes_and_their_numbering_goes_on(tmp_path: Path) -> None:
    with upgrade(unpack_file("cluster", tmp_path)) as app:
        assert list_labels(app) == CLUSTER_LABELS

        carrier_id = load_projects(app)[1].carrier_id
        command = SaveProject(title="Hydra", carrier_id=carrier_id, state=ProjectState.LABELLED, granted_on=DECEMBER)
        project_id = app.service(ProjectsService).save_project(command)
        assert load_projects(app)[project_id].label_number == "LAB-2026-006"


@pytest.mark.postgresql
def test_labels_come_from_their_votes_on_a_server(server: str) -> None:
    with upgrade(restore_dump(server, RARE_CASES[1])) as app:
        assert list_labels(app) == CLUSTER_LABELS | {2: ("withdrawn", JANUARY, "LAB-2026-002")}


def test_texts_without_a_field_go_to_the_note(tmp_path: Path) -> None:
    with upgrade(unpack_file("cluster", tmp_path)) as app:
        assert read_note(app, 1).splitlines() == [
            "Repérer les fuites des réseaux ruraux.",
            "",
            "Appel à projets : Innovation collaborative 2026",
            "Clôture de l’appel : 29/01/2026",
            "Dossier reçu le : 26/12/2025",
            "Déclaré recevable le : 26/12/2025",
            "Aide demandée : 189 000 €",
            "Aide obtenue : 189 000 €, notifiée le 19/05/2026",
            "",
            "Avis du comité du 19/01/2026 : labellisé",
            "Motifs : Un besoin avéré et deux collectivités prêtes à l’essayer.",
            "Attestation LAB-2026-001 établie le 19/01/2026",
            "",
            "Suivi du 22/12/2026 : en cours",
            "Emplois créés : 3",
            "Quarante capteurs posés dans deux communes.",
        ]
        assert "Réserves : Joindre les lettres d’engagement des cantines." in read_note(app, 4)


def test_only_an_adopted_and_unamended_opinion_or_a_typed_date_gives_a_label(tmp_path: Path) -> None:
    with upgrade(unpack_file("cluster", tmp_path, *RARE_CASES)) as app:
        assert list_labels(app) == CLUSTER_LABELS | {
            1: ("finished", JANUARY, "LAB-2026-001"),
            2: ("withdrawn", JANUARY, "LAB-2026-002"),
            3: ("examined", None, ""),
            4: ("reserves", DECEMBER, ""),
            5: ("examined", None, ""),
            9: ("inadmissible", None, ""),
            10: ("labelled", date(2026, 12, 30), ""),
        }
        assert "Label retiré le 20/12/2026 : Porteur radié" in read_note(app, 2)
        assert "Texte adopté par le comité du 04/12/2026 : Le comité labellise" in read_note(app, 3)
        assert "sans vote d’adoption : labellisé\nMotifs : Bon dossier" in read_note(app, 8)


def test_letters_stay_and_only_the_queued_one_about_a_withdrawn_label_is_cancelled(tmp_path: Path) -> None:
    queue = "UPDATE message SET state = 'waiting', channel = 'email' WHERE paper LIKE '2026-COM-01-%'"
    with upgrade(unpack_file("cluster", tmp_path, RARE_CASES[1], queue)) as app, app.store.read() as unit:
        states = dict(unit.session.execute(text("SELECT paper, state FROM message WHERE paper LIKE '%-COM-%'")).all())

    assert len(states) == 7
    assert [paper for paper, state in states.items() if state == "withdrawn"] == ["2026-COM-01-2"]
