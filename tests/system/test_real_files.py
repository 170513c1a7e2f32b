"""Files that real programs wrote are imported once, however often they are given."""

from __future__ import annotations

from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.bank.service import BankService
from tests.helpers.real_files import REAL_FILES, needs_real_files

pytestmark = [
    pytest.mark.release,
    needs_real_files("the real member lists and bank statements named in this module"),
]  # imports of whole files
EXPECTED = {
    "hitobito_list.csv": 4,
    "etalab_sample_etablissements_OK.csv": 3,
    "ez-vcard_outlook-2003.vcf": 1,
}


@pytest.mark.parametrize("name", EXPECTED)
def test_a_real_file_gives_its_members_once(name: str, tmp_path: Path) -> None:
    path = REAL_FILES / name
    app = Application(Store.create(tmp_path / "a.secretariat", actor="A", workstation="s"))
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    try:
        assert app.imports.import_file(path).to_create == EXPECTED[name]
        assert len(app.overview.rows()) == EXPECTED[name]
        again = app.imports.import_file(path)
        assert (again.to_create, again.to_change) == (0, 0)
    finally:
        app.close()


STATEMENTS = {  # lines, their sum, and those that cannot be read, as ``index.md`` tells them
    "enobase_qonto.csv": (5, "3594.01", 0),  # without the 200.00 that are pending
    "genkgo_camt053.v2.multi.statement.xml": (2, "1.85", 0),
    "gloas_helloasso_export-paiements.example.csv": (3, "99.97", 0),
    "jbleduigou_credit_agricole_parser_test_content.csv": (5, "1489.15", 2),
    "oca_test_cfonb.txt": (7, "-11597.16", 0),
    "oca_test_cfonb_empty_line.txt": (7, "-11597.16", 0),
    "oca_test_ofx_iban.ofx": (4, "-360", 0),
}


@pytest.mark.parametrize("name", STATEMENTS)
def test_a_real_statement_gives_its_sum_once(name: str, tmp_path: Path) -> None:
    count, total, unread = STATEMENTS[name]
    app = Application(Store.create(tmp_path / "a.secretariat", actor="A", workstation="s"))
    app.association.create_association(CreateAssociation(name="Les Amis du Marais"))
    try:
        first, again = (app.service(BankService).import_file(REAL_FILES / name) for _twice in range(2))
        assert (first.added_count, again.added_count) == (count, 0)
        assert sum(statement.unread_count for statement in first.statements) == unread
        assert sum(line.amount for line in app.service(BankService).lines()) == Decimal(total)
    finally:
        app.close()
