"""Test that the groups which earlier imports kept as free text become real groups."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.features.members.models import CustomField, Party
from tests.helpers.old_rows import insert_row, open_upgraded

pytestmark = pytest.mark.gate

TITLE = "Groupe d’appartenance"
COMPANIES = (
    ("Cagou", "Groupe Niaouli", None),
    ("Kaori", "NIAOULI", None),
    ("Sagaie", "Cagou SARL", None),
    ("Troca", "Commission export", None),
    ("Lagon", "Groupe Azur", 1),
)


def _fill(connection: sa.Connection) -> None:
    insert_row(connection, "own_field", name=TITLE, kind="text", choices="[]")
    for name, text, parent_id in COMPANIES:
        extra = json.dumps({TITLE: text})
        insert_row(
            connection, "party", name=name, kind="organisation", channel="email", extra=extra, parent_id=parent_id
        )


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Application]:
    yield from open_upgraded("0059", _fill, tmp_path, request)


def test_groups_kept_as_text_are_linked_and_other_texts_stay(upgraded_app: Application) -> None:
    with upgraded_app.store.read() as unit:
        parties = unit.session.scalars(sa.select(Party).order_by(Party.id))
        assert [(party.name, party.parent_id, party.extra) for party in parties] == [
            ("Cagou", 6, {}),
            ("Kaori", 6, {}),
            ("Sagaie", 1, {}),
            ("Troca", None, {"Autre groupe": "Commission export"}),
            ("Lagon", 1, {"Autre groupe": "Groupe Azur"}),
            ("Groupe Niaouli", None, {}),
        ]
        assert list(unit.session.scalars(sa.select(CustomField.name))) == ["Autre groupe"]
