"""Test that the upgrade links the line of an online refund with the line of its payment."""

from contextlib import closing
from pathlib import Path

from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.ledger.bank_models import BankLine
from tests.helpers.version_1_2_0 import unpack_file


def test_a_negative_fingerprint_becomes_a_link(tmp_path: Path) -> None:
    file = unpack_file("club", tmp_path, "UPDATE bank_line SET fingerprint = -1 WHERE id = 2")

    with closing(Application(Store.open(file))) as app, app.store.read() as unit:
        links = select(BankLine.id, BankLine.refunded_line_id).where(BankLine.refunded_line_id.is_not(None))
        assert list(map(tuple, unit.session.execute(links))) == [(2, 1)]
