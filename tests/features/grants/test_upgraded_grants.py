"""Test what becomes of the grants of version 1.2.0."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.annual_report.models import ReportFigure
from secretariat.features.grants.rules import AidType, GrantState
from secretariat.features.grants.service import GrantsService
from tests.helpers.kept_items import read_lines
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

ADD_GRANT = """
    INSERT INTO subsidy (id, version, funder_id, action_id, aid, year_from, year_to, asked, granted_in_kind, refusal,
    reference, gap_percent, answers) VALUES ({})
"""
ADD_STEP = """
    INSERT INTO subsidy_step (version, subsidy_id, kind, due_on, done_on, amount, last_transaction_id) VALUES (1, {})
"""
CASES = (
    ADD_GRANT.format("21, 1, 3, 2, 'private', 2026, 2026, 500000, NULL, 'Hors critères', '', 10, '{}'"),
    ADD_STEP.format("21, 'decision', NULL, '2026-02-03', NULL, 0"),
    ADD_GRANT.format("22, 1, 3, 2, 'in_kind', 2026, 2027, 90000, 80000, '', '', 10, '{}'"),
    ADD_STEP.format("22, 'decision', NULL, '2026-02-04', NULL, 0"),
    ADD_STEP.format("22, 'advance', NULL, '2026-05-04', 40050, 0"),
    ADD_STEP.format("22, 'report', '2028-03-31', NULL, NULL, 0"),
    # Grant 4 has received an advance of 72 000.
    ADD_STEP.format("4, 'advance', '2026-04-01', NULL, 7200000, 0"),
    ADD_STEP.format("4, 'balance', '2027-09-15', NULL, 2800000, 0"),
    ADD_STEP.format("4, 'advance', '2027-01-15', NULL, 2000000, 0"),
    "UPDATE subsidy SET aid = 'de_minimis' WHERE id = 3",
)


@pytest.fixture
def service(tmp_path: Path) -> Iterator[GrantsService]:
    app = Application(Store.open(unpack_file("cluster", tmp_path, *CASES)))
    yield app.service(GrantsService)
    app.close_without_backup()


def list_lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines()]


def test_grants_keep_their_sums_dates_texts_and_files(service: GrantsService) -> None:
    paid = service.grant(1)
    assert (paid.funder, paid.title) == ("Région Nouvelle-Aquitaine", "Animation de la filière 2025")
    assert (paid.asked, paid.granted, paid.received) == (120_000, 120_000, 120_000)
    assert (paid.decided_on, paid.reported_on, paid.deadlines) == (date(2025, 1, 12), date(2026, 6, 30), [])
    assert [file.name for file in paid.files] == ["Convention 2025-118.pdf", "Factures et paies 2025.pdf"]
    assert service.file_content(paid.files[0].id).startswith(b"%PDF")
    assert list_lines(paid.note) == [
        "Numéro de la convention : 2025-118",
        "Plafond : 75 % du coût",
        "Demande envoyée le 14/10/2024",
        "Convention signée le 12/03/2025",
        "Bénéficiaires : Dirigeants et salariés des entreprises adhérentes, étudiants, élus.",
        "Dates et lieux : Toute l’année, sur tout le territoire et en ligne.",
        "Objectifs atteints : Les rencontres prévues ont été tenues ; un nouveau club d’entraide.",
        "Écart sur le compte 613000 : Des adhérents ont prêté leurs salles.",
    ]

    application = service.grant(7)
    assert (application.task, application.task_due_on) == ("Déposer la demande", date(2027, 3, 15))

    running = service.grant(4)
    assert [deadline.due_on for deadline in running.deadlines] == [date(2027, 1, 15), date(2027, 6, 30)]
    assert list_lines(running.task) == ["Acompte attendu : 20 000"]
    assert [line for line in list_lines(running.note) if "attendu" in line] == ["Solde attendu : 28 000 le 15/09/2027"]

    refused = service.grant(21)
    assert (refused.state, refused.aid) == (GrantState.REFUSED, AidType.OTHER)
    assert list_lines(refused.note) == ["Type d’aide : mécénat ou fonds privé", "Motif du refus : Hors critères"]
    assert service.grant(3).aid is AidType.MONEY

    in_kind = service.grant(22)
    assert (in_kind.granted, in_kind.awaited, in_kind.report_deadline) == (800, 0, date(2028, 3, 31))
    assert list_lines(in_kind.note) == ["Aide reçue : 400,50 le 04/05/2026"]


def test_figures_that_reports_no_longer_have_become_kept_items(tmp_path: Path) -> None:
    add_figure = """
        INSERT INTO report_figure (version, report_id, key, name, value, whole, before, before_whole)
        SELECT 1, min(report_id), {} FROM report_figure
    """
    file = unpack_file(
        "cluster",
        tmp_path,
        add_figure.format("'funding', '', 200000, 300000, 100000, 400000"),
        add_figure.format("'budget', '', 123450, NULL, NULL, NULL"),
    )
    with closing(Store.open(file)) as store:
        app = Application(store)
        assert read_lines(app, "Ancien chiffre : Part des subventions")[1:] == [
            "Part des subventions : 67 %, soit 2 000,00 € sur 3 000,00 € de subventions et de cotisations",
            "Période précédente : 25 %, soit 1 000,00 € sur 4 000,00 € de subventions et de cotisations",
        ]
        assert read_lines(app, "Ancien chiffre : Dépenses")[1:] == ["Dépenses des actions subventionnées : 1 234,50 €"]
        with store.read() as unit:
            assert not {"funding", "budget"} & set(unit.session.scalars(select(ReportFigure.key)))
