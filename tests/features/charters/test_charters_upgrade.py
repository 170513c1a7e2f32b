"""Test that the editions and signatures of version 1.2.0 become charters, with the same signatories."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.charters.service import ChartersService
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

CHARTER = 1
MANIFESTO = 2

# What the demonstration lacks. The member who signed the second edition first withdraws.
CASES = (
    "UPDATE pledge_signature SET withdrawn_on = '2026-12-01', has_consented = TRUE,"
    " digest = (SELECT min(digest) FROM attachment)"
    " WHERE id = (SELECT min(id) FROM pledge_signature WHERE edition_id = 2)",
    "UPDATE pledge_edition SET digest = (SELECT max(digest) FROM attachment) WHERE id = 1",
    "INSERT INTO pledge_signature (version, edition_id, name, is_person, email, signer, capacity, signed_on, means,"
    " is_public, is_signer_public, has_consented)"
    " VALUES (1, 2, 'Zinc et Fils', FALSE, '', '', '', '2026-11-02', 'unknown', TRUE, FALSE, FALSE)",
    "INSERT INTO wording (version, name, body, subject) VALUES (1, 'pledge_request', 'Signez {{ pledge }}', '')",
    "UPDATE mailing SET kind = 'pledge_request', about_table = 'pledge_edition', about_id = 2"
    " WHERE kind = 'newsletter'",
)


@pytest.fixture(params=["file", pytest.param("server", marks=pytest.mark.postgresql)])
def app(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Application]:
    monkeypatch.setenv("SECRETARIAT_HOME", str(tmp_path / "home"))
    if request.param == "file":
        target: Path | str = unpack_file("cluster", tmp_path, *CASES)
    else:
        target = restore_dump(request.getfixturevalue("server"), *CASES)
    application = Application(Store.open(target))
    yield application
    application.close_without_backup()


def test_each_edition_becomes_a_charter_with_its_signatures_and_nobody_becomes_public(app: Application) -> None:
    service = app.service(ChartersService)
    current, manifesto, former = service.details()

    # Saved lists and finalised reports hold these ids.
    assert (current.charter.id, manifesto.charter.id) == (CHARTER, MANIFESTO)
    assert [
        (detail.charter.title, detail.charter.dated_on, detail.charter.ended_on, len(detail.signatures))
        for detail in (former, current, manifesto)
    ] == [
        ("Charte des adhérents (version 1)", date(2025, 1, 29), date(2026, 10, 20), 138),
        ("Charte des adhérents (version 2)", date(2026, 10, 20), None, 122),
        ("Manifeste pour le numérique de proximité", date(2026, 9, 1), None, 50),
    ]
    assert [len(detail.charter.text.splitlines()) for detail in (former, current)] == [4, 6]
    assert service.load_file(former.charter.digest or "")[1]
    assert "Conseil d’administration" in former.charter.note

    # Version 1.2.0 publishes neither an outdated signature, nor an outsider's of a charter for members.
    assert [len(detail.published) for detail in (former, current, manifesto)] == [0, 113, 50]
    assert all(row.is_public for row in former.signatures)
    assert len(service.detail(former.charter.id, date(2026, 10, 19)).published) == 138
    (outsider,) = (row for row in current.signatures if row.party_id is None)
    assert "Publication autorisée" in outsider.note

    (withdrawn,) = (row for row in current.signatures if row.withdrawn_on)
    assert (withdrawn.withdrawn_on, withdrawn.has_consented) == (date(2026, 12, 1), True)
    assert service.load_file(withdrawn.digest or "")[1]
    assert "en réunion" in withdrawn.note


def test_requests_to_sign_stay_readable_without_their_template(app: Application) -> None:
    (mailing,) = (row for row in app.outbox.mailings() if row.kind == "pledge_request")
    assert app.outbox.message_content(app.outbox.messages(mailing.id)[0].id).text

    with app.store.read() as unit:
        assert unit.session.scalar(text("SELECT count(*) FROM customised_template WHERE name LIKE 'pledge%'")) == 0
