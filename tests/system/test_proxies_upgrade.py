"""Test that the upgrade turns the holders typed in an attendance list into proxies, unless the minutes are finished."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.features.meetings.models.proxies import Proxy
from tests.helpers.old_rows import insert_row, open_upgraded

pytestmark = pytest.mark.gate


def _fill(connection: sa.Connection) -> None:
    insert_row(
        connection,
        "association",
        time_zone="Europe/Paris",
        currency="EUR",
        year_kind="civil",
        year_start_month=1,
        territory="metropole",
        departements="[]",
        enabled_features="[]",
    )
    insert_row(connection, "body", kind="board")

    holders = {"Léa Guérin": "", "Paul Roy": "lea guerin", "Zoé Petit": "Bruno Bar"}
    for name in holders:
        insert_row(connection, "party", kind="person", name=name)
    for meeting_id, state in enumerate(("draft", "signed"), start=1):
        insert_row(
            connection, "meeting", reference=state, kind="board", state="closed", minutes_state=state, time_zone="UTC"
        )
        for party_id, (name, holder) in enumerate(holders.items(), start=1):
            presence = "represented" if holder else "present"
            insert_row(
                connection,
                "attendance",
                meeting_id=meeting_id,
                party_id=party_id,
                name=name,
                presence=presence,
                represented_by=holder,
                votes=1,
            )


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)])
def upgraded_app(tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Application]:
    yield from open_upgraded("0043", _fill, tmp_path, request)


def test_typed_holders_become_proxies_in_the_meeting_with_draft_minutes(upgraded_app: Application) -> None:
    with upgraded_app.store.read() as unit:
        proxies = unit.session.scalars(sa.select(Proxy).order_by(Proxy.id))
        assert [(row.meeting_id, row.giver_id, row.holder_id, row.holder_name) for row in proxies] == [
            (1, 2, 1, ""),
            (1, 3, None, "Bruno Bar"),
        ]


def test_meeting_with_finished_minutes_keeps_its_count_of_represented_members(upgraded_app: Application) -> None:
    assert upgraded_app.meetings.quorum(2).represented == 2


def test_upgrade_notice_warns_of_colleagues_and_of_each_draft_with_another_quorum(upgraded_app: Application) -> None:
    notice = upgraded_app.take_upgrade_notice()
    assert "doivent installer" in notice[-1]
    (quorum,) = (sentence for sentence in notice if "quorum" in sentence)
    assert f"de 3 à {upgraded_app.meetings.quorum(1).counted}" in quorum
    assert upgraded_app.take_upgrade_notice() == []
