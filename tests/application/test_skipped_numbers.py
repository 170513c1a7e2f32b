"""Test that a legal number is never given again after the file went back to an earlier state."""

import shutil
import sqlite3
from contextlib import closing
from datetime import datetime
from pathlib import Path
from uuid import uuid4

import pytest

from secretariat.application import Application
from secretariat.core.clock import read_system_time
from secretariat.core.questions import answering, answering_choices
from secretariat.db.backups.backup_restore import restore_backup
from secretariat.db.backups.repair import repair_file
from secretariat.db.backups.verified_copy import copy_database
from secretariat.db.checksum import ChecksumStatus, invalidate_checksum, verify_checksum, write_checksum
from secretariat.db.store import Store
from secretariat.db.table_copy import copy_tables
from secretariat.db.unchecked_numbers import UNCHECKED_MARKS
from secretariat.features.gifts.models import TaxReceipt
from secretariat.features.invoices.commands import CreditInvoice
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.models import Transaction
from tests.helpers.cli.runner import Run
from tests.helpers.encrypted_files import FILE_KINDS, copy_as
from tests.helpers.families import add_person
from tests.helpers.postgresql import execute_on
from tests.helpers.services import gifts, invoices
from tests.helpers.services.dues_letters_sample import create_debtors
from tests.helpers.shared_association import Volunteer
from tests.helpers.versions import create_small_association, open_as

pytestmark = pytest.mark.release

NOW = datetime(2027, 6, 1, 12)


def issue_papers(app: Application, party_id: int) -> list[str]:
    """Issue an invoice, a credit note and a tax receipt, and return all the numbers of such papers."""
    service = app.service(InvoicesService)
    (invoice_id,) = invoices.issue(app, party_id)
    service.credit_invoice(CreditInvoice(id=invoice_id, reason="Erreur"))
    return [*(row.number for row in service.invoices().rows), gifts.issue_new_receipt(app)]


def issue_and_close(file: Path, *amounts: int) -> list[str]:
    with closing(open_as("Marie", file)) as app:
        assert app.store.check_integrity() == "ok"
        return [gifts.issue_new_receipt(app, amount) for amount in amounts]


def zero_counters(file: Path) -> None:
    with closing(sqlite3.connect(file)) as connection:
        (size,) = connection.execute("PRAGMA page_size").fetchone()
        (page,) = connection.execute("SELECT rootpage FROM sqlite_master WHERE name = 'counter'").fetchone()
    content = bytearray(file.read_bytes())
    content[(page - 1) * size : page * size] = bytes(size)
    file.write_bytes(content)


@pytest.fixture
def file(run: Run, tmp_path: Path) -> Path:
    return create_small_association(run, tmp_path / "drive")


@pytest.mark.parametrize("kind", FILE_KINDS)
def test_a_restore_skips_the_numbers_of_every_paper(app: Application, tmp_path: Path, kind: str) -> None:
    members = create_debtors(app)
    copy_database(app.store.file, tmp_path / "plain.secretariat")
    file = copy_as(tmp_path / "plain.secretariat", tmp_path / "amis.secretariat", kind)
    backup = tmp_path / "backup.secretariat"
    with closing(Application(Store.open(file, clock=app.clock))) as first:
        copy_database(file, backup)
        lost_numbers = issue_papers(first, members["Awa"])

    # The second restore replaces a file that only skipped them.
    for _count in range(2):
        restore_backup(backup, file, now=NOW)

    with closing(Application(Store.open(file, clock=app.clock))) as second:
        assert second.store.check_integrity() == "ok"
        numbers = issue_papers(second, members["Yann"])
        assert second.minute_book.verify() is None
    assert lost_numbers == ["FAC-2027-0001", "AV-2027-0001", "RF-2027-0001"]
    assert numbers == ["FAC-2027-0002", "AV-2027-0002", "RF-2027-0002"]


def test_the_restore_command_names_the_skipped_numbers_and_the_file_passes_its_check(
    file: Path, run: Run, tmp_path: Path
) -> None:
    issue_and_close(file, 1)
    backup = shutil.copy(file, tmp_path / "backup.secretariat")
    issue_and_close(file, 2, 3)

    output = run("restore", backup, file).out
    assert "RF-2026-0002 à RF-2026-0003" in output
    assert verify_checksum(file) is ChecksumStatus.UNCHANGED
    with answering(lambda question: pytest.fail(question.title)):
        assert issue_and_close(file, 4) == ["RF-2026-0004"]


def test_a_restore_that_skips_nothing_says_nothing_about_numbers(file: Path, run: Run, tmp_path: Path) -> None:
    issue_and_close(file, 1)

    result = run("restore", shutil.copy(file, tmp_path / "backup.secretariat"), file)
    assert "numéros" not in result.out + result.err
    assert issue_and_close(file, 2) == ["RF-2026-0002"]


@pytest.mark.parametrize("is_backed_up", [True, False], ids=["in a backup", "only in the log"])
@pytest.mark.parametrize("is_missing", [False, True], ids=["unreadable", "missing"])
def test_without_the_replaced_file_a_restore_skips_what_this_computer_remembers_then_asks(
    file: Path, run: Run, tmp_path: Path, is_missing: bool, is_backed_up: bool
) -> None:
    backup = shutil.copy(file, tmp_path / "backup.secretariat")
    app = open_as("Marie", file)
    gifts.issue_new_receipt(app)
    if is_backed_up:
        app.backup_now()
    app.close_without_backup()
    if is_missing:
        file.unlink()
    else:
        file.write_bytes(bytes(file.stat().st_size))

    output = run("restore", backup, file).out
    assert "RF-2026-0001" in output
    questions = []
    with answering(questions.append):
        assert issue_and_close(file, 2, 3) == ["RF-2026-0002", "RF-2026-0003"]
    assert ["RF-2026-0002" in question.title for question in questions] == [True]


def test_on_another_computer_each_kind_of_paper_goes_on_from_the_number_that_the_user_gives(
    app: Application, tmp_path: Path
) -> None:
    members = create_debtors(app)
    copy_database(app.store.file, tmp_path / "backup.secretariat")
    file = tmp_path / "amis.secretariat"
    restore_backup(tmp_path / "backup.secretariat", file, now=NOW)

    def choose(question):
        ((_label, numbers),) = question.fields
        return (next(index for index, number in enumerate(numbers) if number.endswith("-0007")),)

    with closing(Application(Store.open(file, clock=app.clock))) as restored:
        with answering(lambda question: "-0001" in question.title), answering_choices(choose):
            assert issue_papers(restored, members["Awa"]) == ["FAC-2027-0008", "AV-2027-0008", "RF-2027-0008"]
        with answering(lambda question: pytest.fail(question.title)):
            assert gifts.issue_new_receipt(restored, 20) == "RF-2027-0009"


def test_a_restore_in_a_shared_folder_skips_the_numbers_of_a_colleagues_unseen_work(
    marie: Volunteer, paul: Volunteer
) -> None:
    backup = marie.open().backup_now()
    marie.close()
    assert gifts.issue_new_receipt(paul.open()) == "RF-2026-0001"
    paul.close()

    marie.activate()
    restore_backup(backup.path, marie.file, now=read_system_time().astimezone())
    assert gifts.issue_new_receipt(marie.open()) == "RF-2026-0002"
    assert marie.app.store.check_integrity() == "ok"


def read_counters(file: Path) -> dict[str, int]:
    with closing(sqlite3.connect(file)) as connection:
        return dict(connection.execute("SELECT series, next FROM counter"))


@pytest.mark.parametrize("way", ["repair", "restore"])
def test_every_lost_counter_is_raised_past_the_numbers_in_the_file(demo: Path, tmp_path: Path, way: str) -> None:
    expected = read_counters(demo)
    if way == "repair":
        zero_counters(demo)
        repair_file(demo, now=NOW)
    else:
        with closing(sqlite3.connect(demo)) as connection, connection:
            connection.execute("DELETE FROM counter")
            invalidate_checksum(connection.execute, demo)
        write_checksum(demo)
        restore_backup(Path(shutil.copy(demo, tmp_path / "backup.secretariat")), demo, now=NOW)

    # « signed » is only a lock; the numbers of members and labels are compared with the file when they are given.
    numbering = {name: rank for name, rank in expected.items() if not name.startswith(("signed", "member", "label"))}
    assert {"PAI", "COT", "meeting", "decision", "register"} <= {name.partition("-")[0] for name in numbering}
    marks = dict.fromkeys(UNCHECKED_MARKS.values(), 2) if way == "repair" else {}  # unreadable counters leave a doubt
    assert read_counters(demo) == numbering | marks


def test_a_repair_that_takes_the_counters_from_a_backup_skips_the_numbers_in_the_file(file: Path) -> None:
    with closing(open_as("Marie", file)) as app:
        gifts.confirm_entitlement(app)
        first_gift, second_gift = (gifts.give(app, amount) for amount in ("10", "20"))
    app = open_as("Marie", file)
    gifts.issue(app, first_gift)
    app.close_without_backup()

    zero_counters(file)
    assert repair_file(file, now=read_system_time().astimezone()).skipped.ranks == {}

    with closing(open_as("Marie", file)) as app:
        receipt_id = gifts.issue(app, second_gift)
        with app.store.read() as unit:
            assert unit.session.get_one(TaxReceipt, receipt_id).number == "RF-2026-0002"


@pytest.mark.parametrize("is_missing", [False, True], ids=["replaced", "only in the log"])
def test_a_restore_skips_the_numbers_of_payments_and_members(file: Path, tmp_path: Path, is_missing: bool) -> None:
    def take_numbers() -> set[str]:
        app = open_as("Marie", file)
        gifts.issue_new_receipt(app)
        member_number = app.members.next_number()
        add_person(app, "Zoé Neuve")
        with app.store.read() as unit:
            payment = unit.session.query(Transaction).order_by(Transaction.id.desc()).first()
            assert payment is not None
            numbers = {member_number, str(payment.number)}
        assert app.store.check_integrity() == "ok"
        app.close_without_backup()
        return numbers

    backup = Path(shutil.copy(file, tmp_path / "backup.secretariat"))
    lost_numbers = take_numbers()
    if is_missing:
        file.unlink()

    restore_backup(backup, file, now=NOW)

    assert not take_numbers() & lost_numbers


@pytest.mark.postgresql
def test_a_restore_to_a_server_skips_the_numbers_of_the_former_database(file: Path, server: str, run: Run) -> None:
    names = [f"numbers_{uuid4().hex}" for _index in range(2)]
    former_url, new_url = (server.format(name=name) for name in names)
    copy_tables(str(file), former_url)
    app = Application(Store.open(former_url))
    backup = app.backup_now().path
    gifts.issue_new_receipt(app)
    app.close_without_backup()

    output = run("restore", backup, new_url).out

    app = Application(Store.open(new_url))
    number = gifts.issue_new_receipt(app)
    app.close_without_backup()
    for name in names:
        execute_on(server.format(name="postgres"), f"DROP DATABASE {name} WITH (FORCE)")
    assert number == "RF-2026-0002"
    assert "RF-2026-0001" in output
