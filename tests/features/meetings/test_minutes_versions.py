"""Test finishing and correcting the minutes of a file written by version 1.0.0.

Its assembly of 2025 is in the minute book. That of 2026 is only signed, and an erratum says that its treasurer is
Étienne, not Bruno.
"""

import lzma
from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.offices.commands import StatedCandidate, TypeUpElection
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.minute_book import change

pytestmark = pytest.mark.gate

SIGNED = 1
SEALED = 2


@pytest.fixture
def old_app(tmp_path: Path) -> Iterator[Application]:
    file = tmp_path / "old.secretariat"
    file.write_bytes(lzma.decompress(Path(__file__).with_name("minutes-1.0.0.secretariat.xz").read_bytes()))
    app = Application(Store.open(file, clock=FixedClock(datetime(2026, 7, 1, 10, tzinfo=UTC)), workstation="old"))
    yield app
    app.close_without_backup()


def elect_treasurer(app: Application, meeting_id: int, name: str) -> None:
    ids = {choice.name: choice.person_id for choice in app.committees.person_choices()}
    candidates = (
        StatedCandidate(person=ids["Alice Zola"], offices=(MandateFunction.PRESIDENT,)),
        StatedCandidate(person=ids[name], offices=(MandateFunction.TREASURER,)),
    )
    (election,) = app.voting.elections(meeting_id)
    app.minutes.type_up_election(
        TypeUpElection(
            meeting_id=meeting_id,
            election_id=election.id,
            agenda_item_id=election.agenda_item_id,
            body_id=election.body_id,
            candidates=candidates,
        )
    )


def list_officers(app: Application, on: date | None = None) -> list[str]:
    return sorted(row.first_name for row in app.committees.officers(on))


def test_upgraded_minute_book_holds_the_signed_minutes_and_their_erratum_and_still_verifies(
    old_app: Application,
) -> None:
    book = old_app.minute_book
    verification = book.verify_against()
    assert verification.count == 3
    assert verification.faults == ()

    # The upgrade cannot be undone.
    with pytest.raises(UserError, match="avant la mise à jour"):
        old_app.undo()

    # Finishing the signed minutes again keeps their documents, the erratum included.
    approval = book.approval(SIGNED)
    assert not approval.asks_approval
    book.finish(SIGNED)
    assert [row.pdf_digest for row in book.entries(SIGNED)] == [row.pdf_digest for row in approval.documents]
    assert "02 Rectificatif 1.pdf" in dict(book.build_filing_pack(SIGNED).files)

    # A correction of the sealed minutes can be started and discarded.
    book.correct(SEALED)
    assert "correction est en cours pour 2025-AGO-01" in book.verify_against().verdict
    book.discard_correction(SEALED)
    assert book.verify() is None

    # Tampering with them is still detected.
    change(old_app, "UPDATE minutes SET approved_on = '2026-01-01' WHERE meeting_id = :id", id=SEALED)
    assert "informations de la réunion" in str(book.verify())


def test_the_mandates_the_extract_and_the_declaration_follow_a_corrected_name(old_app: Application) -> None:
    book = old_app.minute_book
    book.correct(SIGNED)
    elect_treasurer(old_app, SIGNED, "Étienne Abeille")

    # The correction has changed the mandates, so it can no longer be discarded.
    with pytest.raises(UserError, match="terminez la correction"):
        book.discard_correction(SIGNED)

    assert book.finish(SIGNED).version_number == 2
    assert list_officers(old_app) == ["Alice", "Étienne"]

    _guide, minutes, extract, officers = (
        flat(" ".join(texts(pdf))) for _name, pdf in book.build_filing_pack(SIGNED).files
    )
    for text in (minutes.partition("Élection du bureau")[2].partition("Fait le")[0], extract, officers):
        assert "Étienne" in text
        assert "Bruno" not in text
    assert "Pour le vérifier" not in extract
    assert len(book.entries(SIGNED)) == 3
    assert book.verify() is None


def test_correcting_an_older_election_leaves_the_present_officers(old_app: Application) -> None:
    old_app.minute_book.correct(SEALED)
    elect_treasurer(old_app, SEALED, "Camille Morel")
    old_app.minute_book.finish(SEALED)
    assert list_officers(old_app, date(2026, 1, 1)) == ["Alice", "Camille"]
    assert list_officers(old_app) == ["Alice", "Bruno"]
    assert old_app.minute_book.verify() is None
