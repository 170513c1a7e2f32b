"""Test that the treasurer's actions are saved completely or not at all when the program is killed.

Run with ``-s`` to see during which action each kill happened.
"""

from __future__ import annotations

import zipfile
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.db.attachments import load_attachment_content
from secretariat.db.store import Store
from secretariat.features.bank.service import BankService
from secretariat.features.closing.commands import UnlockAccounts
from secretariat.features.closing.models import AccountantExport
from secretariat.features.closing.rows import AccountingDocumentKind
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod, PaymentReversal
from tests.helpers.encrypted_files import encrypt_file
from tests.helpers.random_kills import kill_during, open_with_fixed_clock
from tests.helpers.services.accounting_sample import YEAR
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines, statement
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, save_scale
from tests.helpers.setup_cache import build_file_once
from tests.helpers.stress_rounds import long_timeout, rounds

KILL_COUNT = rounds(2, 200)
PAYERS = 20
pytestmark = [pytest.mark.release, long_timeout]


def _record_cheque(app: Application, amount: int) -> None:
    command = RecordPayment(
        payer=f"Payeur {amount}",
        paid_on=app.today,
        amount=Decimal(amount),
        method=PaymentMethod.CHEQUE,
        operation=f"cheque {amount}",
    )
    app.dues.record_payment(command)


def _create_file(file: Path) -> None:
    """Create a file with the 2027 dues called, unmatched transfers and three undeposited cheques."""
    Store.create(file).close()
    app = open_with_fixed_clock(file)
    prepare(app)
    for number in range(PAYERS):
        add_member(app, f"Société {number}", headcount=12)
    app.dues.call_dues(build_dues_call(save_scale(app)))
    dues = [due for due in app.dues.debts() if due.name.startswith("Société")]
    import_bank_lines(app, *(f"03/05/2027;VIR {due.name.upper()} {due.reference};;600,00" for due in dues))
    for amount in (10, 20, 30):
        _record_cheque(app, amount)
    app.close_without_backup()


@pytest.fixture
def treasury_file(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> Path:
    file = tmp_path / "a.secretariat"
    file.write_bytes(build_file_once(tmp_path_factory, "treasury", _create_file).read_bytes())
    return file


def _import_statement(app: Application) -> None:
    lines = (f"{number % 28 + 1:02}/03/2028;VIR MEMBRE {number};;60,00" for number in range(1_000))
    assert app.service(BankService).import_file(statement(*lines), file_name="mars.csv").added_count == 1_000


def _accept_proposals(app: Application) -> None:
    assert accept_first_proposals(app, *app.service(BankService).unmatched_lines()) == 600 * PAYERS


def _record_another_cheque(app: Application) -> None:
    _record_cheque(app, 40)


def _create_deposit_slip(app: Application) -> None:
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)


def _undo_deposit_slip(app: Application) -> None:
    app.dues.undo_deposit_slip(app.dues.deposit_slips()[0].id)


def _spend_and_transfer(app: Application) -> None:
    """Record one transaction with a split to a category and a split to another account."""
    cash_id = next(row.id for row in app.ledger.accounts() if row.kind is AccountKind.CASH)
    splits = (
        SplitDraft(Decimal(-600), category_id=app.ledger.categories()[-1].id),
        SplitDraft(Decimal(-50), account_id=cash_id),
    )
    app.ledger.save_transaction(SaveTransaction(paid_on=app.today, splits=splits))


def _bounce(app: Application) -> None:
    cheque = next(row for row in app.dues.payments() if row.slip_id)
    app.dues.cancel_payment(
        CancelPayment(id=cheque.id, version=cheque.version, reason="Impayé", ending=PaymentReversal.BOUNCED)
    )


def _lock(app: Application) -> None:
    app.closing.lock(YEAR.last_on)


def _unlock(app: Application) -> None:
    app.closing.unlock(UnlockAccounts(first_on=date(2027, 7, 1), reason="Un oubli"))


def _get_archive_path(app: Application) -> Path:
    return Path(app.store.target).with_name("dossier.zip")


def _export_archive(app: Application) -> None:
    app.closing.export_archive(_get_archive_path(app), YEAR, [AccountingDocumentKind.JOURNAL])


def _read_exports(app: Application) -> object:
    """Check that the archive is absent or intact, and return whether each recorded export has its content.

    The archives themselves cannot be compared, because their bytes differ from one export to the next.
    """
    if _get_archive_path(app).exists():
        with zipfile.ZipFile(_get_archive_path(app)) as archive:
            assert archive.testzip() is None
    with app.store.read() as unit:
        return [
            bool(load_attachment_content(unit.session, digest))
            for digest in unit.session.scalars(select(AccountantExport.digest))
        ]


def test_killed_statement_import_saves_all_its_lines_or_none(treasury_file: Path) -> None:
    print("import:", kill_during([_import_statement], treasury_file, KILL_COUNT))


def test_killed_batch_of_matches_saves_all_its_payments_or_none(treasury_file: Path) -> None:
    print("batch:", kill_during([_accept_proposals], treasury_file, KILL_COUNT))


def test_killed_deposit_slips_are_complete_and_numbered_without_gap(treasury_file: Path) -> None:
    print(
        "slips:",
        kill_during(
            [_record_another_cheque, _create_deposit_slip, _undo_deposit_slip, _create_deposit_slip],
            treasury_file,
            KILL_COUNT,
        ),
    )


def test_killed_payments_and_slips_are_complete_in_an_encrypted_file(treasury_file: Path) -> None:
    encrypt_file(treasury_file)
    print(
        "encrypted:",
        kill_during([_accept_proposals, _record_another_cheque, _create_deposit_slip], treasury_file, KILL_COUNT),
    )


def test_killed_expense_and_bounce_save_all_their_splits_or_none(treasury_file: Path) -> None:
    print("book:", kill_during([_spend_and_transfer, _create_deposit_slip, _bounce], treasury_file, KILL_COUNT))


def test_killed_lock_or_unlock_is_saved_completely_or_not_at_all(treasury_file: Path) -> None:
    print("locking:", kill_during([_lock, _unlock, _lock], treasury_file, KILL_COUNT))


def test_killed_accountant_export_is_complete_or_absent(treasury_file: Path) -> None:
    print("file:", kill_during([_export_archive], treasury_file, rounds(1, 40), _read_exports))
