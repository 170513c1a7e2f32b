"""Test the upgrade of a due that version 1.2.0 corrected for a new headcount."""

from contextlib import closing
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from tests.helpers.services.headcounts import correct_headcount
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

PARTY_ID = 12
# This member joined in April with 2 employees and was asked 225 €, which 12 employees doubled.
CORRECTED = (
    "UPDATE due SET headcount = 12, bracket = '10-25', full_amount = 60000 WHERE id = 478",
    "INSERT INTO due_line VALUES (1, 1, 478, 'complement', 22500, 'Effectif de 12', '2026-12-30', 2, 0, 0, NULL)",
)


def test_the_correction_stays_part_of_the_price_and_can_be_corrected_again(tmp_path: Path) -> None:
    with closing(Application(Store.open(unpack_file("cluster", tmp_path, *CORRECTED)))) as app:
        due = app.dues.member_dues(PARTY_ID)[0]
        assert due.called == 450

        correct_headcount(app, PARTY_ID, 2, due.year)
        assert app.dues.member_dues(PARTY_ID)[0].called == 225
