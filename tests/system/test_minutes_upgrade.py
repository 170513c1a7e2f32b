"""Test that the minutes of 1.2.0 keep their verdict and their papers, and can still be corrected.

See docs/design/meetings.md#seals.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.meetings.rules.minutes_text import split_paragraphs
from secretariat.features.meetings.rules.states import MinutesState
from tests.helpers.minute_book import finish_again
from tests.helpers.minutes_of_1_2_0 import (
    ASSEMBLY,
    NOTES,
    READ_AT,
    RECOUNTED_ASSEMBLY,
    RENAMED_HOLDER_NOTES,
    RESTORED_NOTES,
    REWORDED_ASSEMBLY,
    REWORDED_NOTES,
    read_papers,
)
from tests.helpers.services.holding import name_chair, read_minutes
from tests.helpers.services.minute_book import change
from tests.helpers.services.paper_assembly import read_extract, read_pack, read_word_copy
from tests.helpers.version_1_2_0 import load_minute_book_papers, restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

Open = Callable[[Path | str], Application]

TEXT_CHANGED = "le texte du procès-verbal a été modifié"
RECORDS_CHANGED = "informations de la réunion"
ANNEX_CHANGED = "une annexe"
ABSENT_ATTENDEE = f"UPDATE attendance SET presence = 'absent' WHERE party_id = 1 AND meeting_id = {ASSEMBLY}"
REVERSED_VOTE = f"UPDATE resolution SET state = 'rejected' WHERE meeting_id = {ASSEMBLY}"


@pytest.fixture
def upgrade() -> Iterator[Open]:
    """Yield a function that opens, and so upgrades, a database of 1.2.0."""
    with ExitStack() as stack:

        def open_target(target: Path | str) -> Application:
            app = Application(Store.open(target, clock=FixedClock(READ_AT), workstation="seat-1"))
            stack.callback(app.close_without_backup)
            return app

        yield open_target


@pytest.fixture
def upgraded(upgrade: Open, tmp_path: Path) -> Application:
    return upgrade(unpack_file("minutes", tmp_path))


def read_fault(app: Application) -> tuple[int | None, str]:
    broken = app.minute_book.verify()
    assert broken is not None
    return broken.number, str(broken)


@pytest.mark.parametrize("name", ["minutes", "club", "cluster"])
def test_upgraded_minutes_verify_and_their_papers_read_as_in_1_2_0(upgrade: Open, tmp_path: Path, name: str) -> None:
    app = upgrade(unpack_file(name, tmp_path))

    assert app.minute_book.verify() is None
    assert read_papers(app) == load_minute_book_papers(name)


@pytest.mark.parametrize(
    ("statement", "number", "message"),
    [
        (f"UPDATE minutes SET body = body || '.' WHERE meeting_id = {ASSEMBLY}", 2, TEXT_CHANGED),
        (f"UPDATE minutes SET signed_on = '2027-01-01' WHERE meeting_id = {ASSEMBLY}", 2, TEXT_CHANGED),
        (REVERSED_VOTE, 2, RECORDS_CHANGED),
        (ABSENT_ATTENDEE, 2, RECORDS_CHANGED),
        ("DELETE FROM annex", 2, RECORDS_CHANGED),
        (f"UPDATE minutes SET body = 'Autre' WHERE meeting_id = {NOTES}", 6, TEXT_CHANGED),
        (f"UPDATE attendance SET title = 'Autre' WHERE meeting_id = {NOTES}", 6, RECORDS_CHANGED),
        (f"UPDATE signed_paper SET content = content || '!' WHERE meeting_id = {NOTES}", 5, "ne correspond plus"),
    ],
)
def test_a_change_made_before_the_upgrade_is_reported_as_in_1_2_0(
    upgrade: Open, tmp_path: Path, statement: str, number: int, message: str
) -> None:
    found_number, fault = read_fault(upgrade(unpack_file("minutes", tmp_path, statement)))

    assert found_number == number
    assert message in fault


@pytest.mark.postgresql
def test_a_change_made_on_a_server_before_the_upgrade_is_reported_in_any_time_zone(upgrade: Open, server: str) -> None:
    url = restore_dump(
        server,
        "DO $$ BEGIN EXECUTE 'ALTER DATABASE ' || current_database() || ' SET timezone = ''Asia/Tokyo'''; END $$",
        "UPDATE movement SET at = at + interval '1 minute' WHERE meeting_id = 17",
    )

    number, fault = read_fault(upgrade(url))

    assert number == 13, "the twelve earlier entries are unchanged"
    assert RECORDS_CHANGED in fault


def test_a_fault_found_by_the_upgrade_lasts_until_a_new_version(upgrade: Open, tmp_path: Path) -> None:
    app = upgrade(unpack_file("minutes", tmp_path, ABSENT_ATTENDEE))

    app.minute_book.correct(ASSEMBLY)
    app.minute_book.discard_correction(ASSEMBLY)
    assert RECORDS_CHANGED in str(app.minute_book.verify())

    change(app, ABSENT_ATTENDEE.replace("absent", "present"))
    assert finish_again(app, ASSEMBLY).version_number == 3
    assert app.minute_book.verify() is None


def test_altered_short_minutes_get_a_new_version_from_their_sealed_content(upgrade: Open, tmp_path: Path) -> None:
    notes = RENAMED_HOLDER_NOTES
    app = upgrade(unpack_file("minutes", tmp_path, f"UPDATE minutes SET body = 'Faux' WHERE meeting_id = {notes}"))
    assert "Deux pouvoirs." in app.minutes.page(notes).text

    app.minute_book.correct(notes)
    assert app.minutes.page(notes).text == "Deux pouvoirs.\n"
    name_chair(app, notes, "Anne Aubert")
    app.minute_book.finish(notes)

    assert len(app.minute_book.entries(notes)) == 2
    assert app.minute_book.verify() is None


@pytest.mark.parametrize(
    ("statement", "message"),
    [
        (
            f"UPDATE meeting_minutes SET body = replace(body, 'adoptée', 'rejetée') WHERE meeting_id = {ASSEMBLY}",
            TEXT_CHANGED,
        ),
        (f"UPDATE meeting_minutes SET chaired_by = 'Zoé' WHERE meeting_id = {ASSEMBLY}", TEXT_CHANGED),
        (f"UPDATE meeting_minutes SET body = 'Autre' WHERE meeting_id = {NOTES}", TEXT_CHANGED),
        (f"UPDATE meeting SET held_on = '2026-03-13' WHERE id = {ASSEMBLY}", RECORDS_CHANGED),
        (
            "UPDATE signed_document SET content = replace(content, 'adoptée', 'rejetée') WHERE id = 2",
            "ne correspond plus",
        ),
        ("UPDATE attachment SET content = x'00' WHERE digest IN (SELECT pdf_digest FROM seal WHERE id = 1)", "le PDF"),
        ("UPDATE attachment SET content = x'00' WHERE digest = (SELECT digest FROM annex)", ANNEX_CHANGED),
        ("UPDATE annex SET digest = (SELECT pdf_digest FROM seal WHERE id = 1)", ANNEX_CHANGED),
    ],
)
def test_a_text_pdf_or_annex_changed_after_the_upgrade_is_detected(
    upgraded: Application, statement: str, message: str
) -> None:
    change(upgraded, statement)

    assert message in str(upgraded.minute_book.verify())


def test_tables_changed_after_the_upgrade_change_no_paper_and_no_finished_page(upgraded: Application) -> None:
    page = upgraded.minutes.page(NOTES)
    assert "Le quorum est atteint" in page.text

    change(upgraded, REVERSED_VOTE)
    change(upgraded, ABSENT_ATTENDEE)
    change(upgraded, f"UPDATE attendance SET presence = 'absent' WHERE party_id = 1 AND meeting_id = {NOTES}")
    change(upgraded, "UPDATE candidate SET functions = '[\"secretary\"]' WHERE person_id = 3")

    assert upgraded.minutes.page(NOTES) == page
    assert read_papers(upgraded) == load_minute_book_papers("minutes")


def test_upgraded_minutes_are_corrected_into_a_version_that_seals_their_results(upgraded: Application) -> None:
    assert finish_again(upgraded, ASSEMBLY).version_number == 3
    assert "900 euros" in read_extract(upgraded, ASSEMBLY, 1)
    assert read_word_copy(upgraded, ASSEMBLY).count("Une précision.") == 2
    assert upgraded.minute_book.verify() is None

    change(upgraded, REVERSED_VOTE)
    assert RECORDS_CHANGED in str(upgraded.minute_book.verify())


def test_a_correction_that_changes_nothing_returns_to_the_upgraded_version(upgraded: Application) -> None:
    entries = upgraded.minute_book.entries()

    upgraded.minute_book.correct(ASSEMBLY)
    upgraded.minute_book.discard_correction(ASSEMBLY)
    upgraded.minute_book.correct(RENAMED_HOLDER_NOTES)
    upgraded.minute_book.discard_correction(RENAMED_HOLDER_NOTES)

    assert upgraded.minute_book.entries() == entries
    assert upgraded.minute_book.verify() is None


def test_corrections_begun_in_1_2_0_can_be_finished(upgraded: Application) -> None:
    upgraded.minute_book.finish(REWORDED_ASSEMBLY)
    upgraded.minute_book.finish(RECOUNTED_ASSEMBLY)
    name_chair(upgraded, REWORDED_NOTES, "Anne Aubert")
    upgraded.minute_book.finish(REWORDED_NOTES)

    assert "Un oubli réparé." in read_word_copy(upgraded, REWORDED_ASSEMBLY)
    assert "4 voix pour" in read_extract(upgraded, RECOUNTED_ASSEMBLY, 1)
    assert "Deux débats." in read_word_copy(upgraded, REWORDED_NOTES)
    verification = upgraded.minute_book.verify_against()
    assert (verification.count, verification.faults, verification.in_correction) == (12, (), ())


def test_a_correction_begun_in_1_2_0_can_be_discarded_unless_it_changed_the_records(upgraded: Application) -> None:
    assert read_pack(upgraded, REWORDED_ASSEMBLY)
    upgraded.minute_book.discard_correction(REWORDED_ASSEMBLY)
    upgraded.minute_book.discard_correction(REWORDED_NOTES)

    with pytest.raises(UserError, match="terminez la correction"):
        upgraded.minute_book.discard_correction(RECOUNTED_ASSEMBLY)
    with pytest.raises(UserError, match="correction"):
        read_pack(upgraded, RECOUNTED_ASSEMBLY)

    verification = upgraded.minute_book.verify_against()
    assert (verification.faults, verification.in_correction) == ((), ("2026-AGO-03",))


@pytest.mark.parametrize("meeting_id", [RESTORED_NOTES, RENAMED_HOLDER_NOTES])
def test_short_minutes_keep_the_proxies_that_a_discarded_correction_restored(
    upgraded: Application, meeting_id: int
) -> None:
    assert upgraded.meetings.quorum(meeting_id).counted == 3

    upgraded.minute_book.correct(meeting_id)

    assert read_minutes(upgraded, meeting_id).count("pouvoir à") == 2


@pytest.mark.parametrize("name", ["minutes", "club", "cluster"])
def test_finished_minutes_show_on_the_page_and_open_on_it_when_corrected(
    upgrade: Open, tmp_path: Path, name: str
) -> None:
    app = upgrade(unpack_file(name, tmp_path))

    for meeting in app.meetings.meetings():
        if meeting.minutes_state is not MinutesState.SEALED:
            continue
        finished = app.minutes.page(meeting.id)
        quoted = app.minute_book.extract_choices(meeting.id)
        assert quoted.document.body.strip() in finished.printed_text

        app.minute_book.correct(meeting.id)
        page = app.minutes.page(meeting.id)
        assert [text for text in ("se sont réunis", " requis.", "Fait à", "Résolution **") if text in page.text] == []
        assert page.printed_text.count("{{") == 0
        headings = [line for line in quoted.document.body.splitlines() if re.match(r"## \d", line)]
        assert [heading for heading in headings if heading not in page.text] == []

        app.minute_book.discard_correction(meeting.id)
        assert app.minutes.page(meeting.id) == finished
    assert app.minute_book.verify() is None


def test_corrected_minutes_of_1_2_0_keep_their_blocks_in_place(upgraded: Application) -> None:
    upgraded.minute_book.correct(ASSEMBLY)

    assert split_paragraphs(upgraded.minutes.page(ASSEMBLY).text) == [
        "Une précision.",
        "## 1. Budget",
        "{{vote 1}}",
        "## 2. Élection du bureau",
        "{{election 1}}",
        "{{annex 1}}",
    ]
