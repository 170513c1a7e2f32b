"""Test that files written by other programs are imported, and that a second import adds nothing."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.bank.service import BankService
from tests.helpers import member_imports
from tests.helpers.real_files import REAL_FILES, needs_real_files

pytestmark = [
    pytest.mark.release,
    needs_real_files("the real member lists and bank statements named in this module"),
]  # imports of whole files
MEMBER_COUNTS = {
    "hitobito_list.csv": 4,
    "etalab_sample_etablissements_OK.csv": 3,
    "ez-vcard_outlook-2003.vcf": 1,
}


@pytest.mark.parametrize("name", MEMBER_COUNTS)
def test_real_member_list_creates_its_members_only_once(name: str, tmp_path: Path) -> None:
    path = REAL_FILES / name
    app = Application(Store.create(tmp_path / "a.secretariat", actor="A", workstation="s"))
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    try:
        assert member_imports.import_file(app, path).to_create == MEMBER_COUNTS[name]
        assert len(app.overview.rows()) == MEMBER_COUNTS[name]
        again = member_imports.import_file(app, path)
        assert (again.to_create, again.to_change) == (0, 0)
    finally:
        app.close()


STATEMENTS = {  # the number of lines, their sum and the number of unreadable lines, as listed in ``index.md``
    "enobase_qonto.csv": (5, "3594.01", 0),  # without the 200.00 that are pending
    "genkgo_camt053.v2.multi.statement.xml": (2, "1.85", 0),
    "gloas_helloasso_export-paiements.example.csv": (3, "99.97", 0),
    "jbleduigou_credit_agricole_parser_test_content.csv": (5, "1489.15", 2),
    "oca_test_cfonb.txt": (7, "-11597.16", 0),
    "oca_test_cfonb_empty_line.txt": (7, "-11597.16", 0),
    "oca_test_ofx_iban.ofx": (4, "-360", 0),
}


@pytest.mark.parametrize("name", STATEMENTS)
def test_real_statement_adds_its_lines_only_once_and_has_the_expected_sum(name: str, tmp_path: Path) -> None:
    count, total, unread = STATEMENTS[name]
    app = Application(Store.create(tmp_path / "a.secretariat", actor="A", workstation="s"))
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    try:
        first = app.service(BankService).import_file(REAL_FILES / name)
        again = app.service(BankService).import_file(REAL_FILES / name)
        assert (first.added_count, again.added_count) == (count, 0)
        assert sum(statement.unread_count for statement in first.statements) == unread
        assert sum(line.amount for line in app.service(BankService).lines()) == Decimal(total)
    finally:
        app.close()
