"""Test the projects of the demonstration."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.projects.rules import truncate_score
from secretariat.features.projects.service import ProjectsService
from tests.helpers.proofreading import extract_pdf_text


@pytest.fixture
def service(demo: Path) -> Iterator[ProjectsService]:
    app = Application(Store.open(demo))
    yield app.service(ProjectsService)
    app.close_without_backup()


def test_demonstration_projects_have_their_opinions_and_attestation(service: ProjectsService, tmp_path: Path) -> None:
    rows = {row.title: row for row in service.projects()}
    port = rows["Jumeau numérique du port"]
    opinions = [row.current_opinion for row in rows.values() if row.call_title == port.call_title]
    given = [str(opinion.opinion) for opinion in opinions if opinion is not None and opinion.is_given]
    assert given == ["labelled", "reserves", "reserves", "adjourned", "refused"]
    assert port.note is not None
    assert (str(truncate_score(port.note)), str(port.stage)) == ("3.60", "followed")
    assert len(rows["Traçabilité des circuits courts"].opinions[0].recused) == 1

    target = tmp_path / "a.pdf"
    service.print_attestation(port.id, target)
    assert port.label is not None
    assert port.label.number in " ".join(extract_pdf_text(target.read_bytes()).split())
