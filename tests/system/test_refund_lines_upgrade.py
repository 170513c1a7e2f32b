"""Test that the upgrade links the line of an online refund with the line of its payment."""

from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.ledger.bank_models import BankLine
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

REFUNDED_PAYMENT = (
    "INSERT INTO bank_statement (id, version, account_id, file_name, layout, first_on, last_on, line_count, total)"
    " VALUES (1, 1, 1, 'export.csv', '', '2026-09-14', '2026-09-14', 2, 0)",
    "INSERT INTO bank_line"
    " (id, version, account_id, statement_id, booked_on, amount, text, payer, iban, email, reference, fingerprint)"
    " VALUES (1, 1, 1, 1, '2026-09-14', 12000, '', '', '', '', '9001', 77),"
    " (2, 1, 1, 1, '2026-09-14', -12000, '', '', '', '', '9001', -1)",
)


def test_a_negative_fingerprint_becomes_a_link(tmp_path: Path) -> None:
    file = unpack_file("club", tmp_path, *REFUNDED_PAYMENT)

    with closing(Application(Store.open(file))) as app, app.store.read() as unit:
        links = select(BankLine.id, BankLine.refunded_line_id).where(BankLine.refunded_line_id.is_not(None))
        assert list(map(tuple, unit.session.execute(links))) == [(2, 1)]
