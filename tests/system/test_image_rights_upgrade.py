"""Test that a custom field about image rights becomes the members' consent."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.features.members.models import Consent, CustomField, Party, SavedList
from tests.helpers.old_rows import insert_row, open_upgraded

TITLE = "Droit à l'image"


def _fill(connection: sa.Connection) -> None:
    for name in (TITLE, "Photo fournie"):
        insert_row(connection, "own_field", name=name, kind="text", choices="[]")
    for value in (True, "Non", "2025-09-12", "site seulement"):
        insert_row(connection, "party", name="Anne", kind="person", channel="email", extra=json.dumps({TITLE: value}))
    insert_row(connection, "saved_list", name="Sans photo", criteria=json.dumps([[f"extra.{TITLE}", "is", "Non"]]))


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Application]:
    yield from open_upgraded("0060", _fill, tmp_path, request)


def test_answers_become_consents_and_a_remark_goes_to_the_notes(upgraded_app: Application) -> None:
    with upgraded_app.store.read() as unit:
        session = unit.session
        consents = session.scalars(sa.select(Consent).order_by(Consent.party_id)).all()
        assert [(row.party_id, row.withdrawn_on is None) for row in consents] == [(1, True), (2, False), (3, True)]
        assert consents[2].given_on.isoformat() == "2025-09-12"
        assert session.get(Party, 4).notes == f"{TITLE}\u00a0: site seulement"
        assert not any(session.scalars(sa.select(Party.extra)))
        assert list(session.scalars(sa.select(CustomField.name))) == ["Photo fournie"]
        assert session.scalar(sa.select(SavedList.criteria)) == [["image_rights", "is", "no"]]


def test_only_an_answer_that_is_a_date_counts_as_dated(upgraded_app: Application) -> None:
    with upgraded_app.store.read() as unit:
        assert list(unit.session.scalars(sa.select(Consent.is_undated).order_by(Consent.id))) == [True, True, False]


@pytest.fixture(params=["sqlite"])
def upgraded_with_titles(tmp_path: Path, request: pytest.FixtureRequest, titles: list[str]) -> Iterator[Application]:
    def fill(connection: sa.Connection) -> None:
        for name in titles:
            insert_row(connection, "own_field", name=name, kind="text", choices="[]")
        extra = json.dumps(dict.fromkeys(titles, "2020-09-12"))
        insert_row(connection, "party", name="Anne", kind="person", channel="email", extra=extra)

    yield from open_upgraded("0060", fill, tmp_path, request)


@pytest.mark.parametrize("titles", [["Autorisation sortie photo"], [TITLE, "Droit à l'image retiré le"]])
def test_field_on_another_subject_or_split_in_two_is_not_converted(
    upgraded_with_titles: Application, titles: list[str]
) -> None:
    with upgraded_with_titles.store.read() as unit:
        assert unit.session.scalars(sa.select(Consent)).all() == []
        assert sorted(unit.session.scalars(sa.select(CustomField.name))) == titles
        assert sorted(unit.session.get(Party, 1).extra) == titles
