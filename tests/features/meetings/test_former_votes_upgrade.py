"""Test that the upgrade of a 1.0.0 file turns votes between versions and by majority judgment into text."""

from __future__ import annotations

import lzma
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.meetings.models.voting import Resolution
from tests.helpers.meetings import generate_minutes

pytestmark = pytest.mark.gate

MEETING = 1


def open_old_file(folder: Path, name: str) -> closing[Store]:
    file = folder / "old.secretariat"
    file.write_bytes(lzma.decompress((Path(__file__).parent / "data" / f"votes-between-texts-{name}.xz").read_bytes()))
    return closing(Store.open(file, clock=FixedClock(datetime(2027, 6, 17, 14, tzinfo=UTC))))


def test_results_stay_as_text_and_an_unfinished_vote_does_not_block_the_meeting(tmp_path: Path) -> None:
    with open_old_file(tmp_path, "open") as store:
        app = Application(store)
        rows = app.voting.resolutions(MEETING)
        assert [row.state.value for row in rows] == ["adopted", "adopted", "not_put", "pending"]
        assert "Un seul collège." in rows[3].text
        app.live_meeting.close_meeting(MEETING)
        text = " ".join(generate_minutes(app, MEETING).split())
    assert "Tour 2 : - A : 9 - B : 8 La version A est retenue. Dernier tour : - Pour : 15 - Contre : 2" in text
    assert "- B, À rejeter : 8 - C, Insuffisant : 17 La proposition B est retenue" in text
    assert "- A : 4 Ce vote n’a pas été mené à son terme." in text


def test_a_seal_still_covers_the_former_columns(tmp_path: Path) -> None:
    with open_old_file(tmp_path, "sealed") as store:
        app = Application(store)
        assert app.minute_book.verify() is None
        with store.write("Tampering") as unit:
            unit.get(Resolution, 1).former_columns = None
        assert app.minute_book.verify() is not None
