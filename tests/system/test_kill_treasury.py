"""``kill -9`` while a statement comes in, lines are accepted, slips are made, accounts are locked: no gap, no double,
no half. ``-s`` shows where the ends fell."""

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

KILLED = rounds(2, 200)
PAYERS = 20
pytestmark = [pytest.mark.release, long_timeout]


def _cheque(app: Application, amount: int) -> None:
    command = RecordPayment(
        payer=f"Payeur {amount}",
        paid_on=app.today,
        amount=Decimal(amount),
        method=PaymentMethod.CHEQUE,
        operation=f"cheque {amount}",
    )
    app.dues.record_payment(command)


def _build(file: Path) -> None:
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
        _cheque(app, amount)
    app.close_without_backup()


@pytest.fixture
def model(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> Path:
    file = tmp_path / "a.secretariat"
    file.write_bytes(build_file_once(tmp_path_factory, "treasury", _build).read_bytes())
    return file


def _import(app: Application) -> None:
    lines = (f"{number % 28 + 1:02}/03/2028;VIR MEMBRE {number};;60,00" for number in range(1_000))
    assert app.service(BankService).import_file(statement(*lines), file_name="mars.csv").added_count == 1_000


def _accept(app: Application) -> None:
    assert accept_first_proposals(app, *app.service(BankService).unmatched_lines()) == 600 * PAYERS


def _type(app: Application) -> None:
    _cheque(app, 40)


def _deposit_slip(app: Application) -> None:
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)


def _unslip(app: Application) -> None:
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


def _archive(app: Application) -> Path:
    return Path(app.store.target).with_name("dossier.zip")


def _hand_over(app: Application) -> None:
    app.closing.export_archive(_archive(app), YEAR, [AccountingDocumentKind.JOURNAL])


def _handed_over(app: Application) -> object:
    """Made twice, an archive has other bytes: it is whole or not there, and what is noted of it was kept."""
    if _archive(app).exists():
        with zipfile.ZipFile(_archive(app)) as archive:
            assert archive.testzip() is None
    with app.store.read() as unit:
        return [
            bool(load_attachment_content(unit.session, digest))
            for digest in unit.session.scalars(select(AccountantExport.digest))
        ]


def test_a_statement_is_there_with_all_its_lines_or_not_at_all(model: Path) -> None:
    print("import:", kill_during([_import], model, KILLED))


def test_a_batch_is_accepted_with_all_its_payments_and_matches_or_not_at_all(model: Path) -> None:
    print("batch:", kill_during([_accept], model, KILLED))


def test_each_deposit_slip_is_whole_and_no_number_is_missing(model: Path) -> None:
    print("slips:", kill_during([_type, _deposit_slip, _unslip, _deposit_slip], model, KILLED))


def test_payments_and_slips_in_an_encrypted_file_are_whole(model: Path) -> None:
    encrypt_file(model)
    print("encrypted:", kill_during([_accept, _type, _deposit_slip], model, KILLED))


def test_an_expense_and_a_bounce_are_there_with_all_their_splits_or_not_at_all(model: Path) -> None:
    print("book:", kill_during([_spend_and_transfer, _deposit_slip, _bounce], model, KILLED))


def test_accounts_are_locked_and_unlocked_wholly_or_not_at_all(model: Path) -> None:
    print("locking:", kill_during([_lock, _unlock, _lock], model, KILLED))


def test_the_file_of_the_accountant_is_whole_or_was_never(model: Path) -> None:
    print("file:", kill_during([_hand_over], model, rounds(1, 40), _handed_over))
