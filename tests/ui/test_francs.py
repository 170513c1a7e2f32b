"""An association of New Caledonia, through every screen and every paper of its treasurer: whole francs, no euro."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel, QLineEdit, QTableView, QWidget

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.association.printing import letterhead
from secretariat.base.fields import made_from
from secretariat.base.money import XPF
from secretariat.base.settings import Settings
from secretariat.documents.letter_mail import plain_text
from secretariat.documents.letter_parts import Settling
from secretariat.documents.tabled import write_tabled
from secretariat.dues.commands import (
    CorrectCalls,
    CreditInvoice,
    IssueInvoices,
    NoteHeadcounts,
    RecordPayment,
    SaveScale,
    TryScale,
)
from secretariat.dues.printing import settling
from secretariat.dues.printing.scales import scale_paper
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.rules.invoices import Taxation
from secretariat.ui.main_window import MainWindow
from secretariat.ui.widgets.elided import ElidedLabel
from tests.helpers.reading import pages_of
from tests.helpers.remembered import made_once
from tests.services.books_sample import files_in, sheet_rows
from tests.ui.screens import an_app, show
from tests.ui.windows import settle

pytestmark = pytest.mark.leaves_home
NO_FRANC = re.compile(r".{0,30}(?:€|\b(?:euros?|EUR|FEC)\b|\d,\d\d(?!\d|\s%)|\d,\d+\sF).{0,30}")


def _build(file: Path) -> None:
    """A year with a slip, a corrected call, an invoice with TGC, a credit note, and the list of a local bank."""
    app = bootstrap.new_association(file, Settings(actor="Camille Morel"))
    app.build_demonstration(profile="caledonie", members=40)
    small = min(app.dues.headcount_sheet().rows, key=lambda row: row.known or 0)
    app.dues.note_headcounts(NoteHeadcounts(counts={small.id: 300}))
    app.dues.correct_calls(CorrectCalls(changes={e.due_id: e.change for e in app.dues.headcount_sheet().to_correct}))
    due = next(each for each in app.dues.debts() if each.party_id == small.id)
    cheque = RecordPayment(
        party_id=due.party_id,
        paid_on=app.today,
        amount=due.balance // 7,
        method=PaymentMethod.CHEQUE,
        cheque_number="1234567",
        bank="BCI",
    )
    app.dues.record_payment(cheque)
    app.dues.make_slip(app.dues.waiting_cheques().ids)
    invoicing = IssueInvoices(due_ids=(due.id,), taxation=Taxation.TGC)
    app.dues.credit_invoice(CreditInvoice(id=app.dues.issue_invoices(invoicing)[0], reason="Erreur"))
    app.dues.issue_invoices(invoicing)
    day = f"{app.today:%d/%m/%Y}"
    local = f"Journée;Opération;Somme\n{day};VIR {due.name} {due.reference};15 001\n{day};TOF;-1 237\n"
    app.bank.import_file(local.encode("cp1252"), file_name="bci.csv", answers={"days": "dmy"})
    app.store.close()


@pytest.fixture(scope="module")
def demonstration(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return made_once(tmp_path_factory, "francs", _build)


def _shown(page: QWidget) -> Iterator[str]:
    for each in (each for each in page.findChildren(QWidget) if each.isVisible()):
        yield from (each.toolTip(), each.accessibleName(), each.accessibleDescription())
        if isinstance(each, ElidedLabel):
            yield each.whole_text()
        elif isinstance(each, QLineEdit):
            yield f"{each.text()} {each.placeholderText()}"
        elif isinstance(each, (QLabel, QAbstractButton)):
            yield each.text()
        elif isinstance(each, QTableView):
            model = each.model()
            cells = ((line, at) for line in range(model.rowCount()) for at in range(model.columnCount()))
            yield from (str(model.index(*cell).data() or "") for cell in cells)


def assert_francs(name: str, text: str) -> None:
    assert ("FCFP" in text, NO_FRANC.findall(text)) == (True, []), name


def test_no_screen_shows_a_decimal_or_a_euro(opened: MainWindow) -> None:
    assert sorted(line.amount for line in an_app(opened).bank.lines()) == [-1237, 15001]
    for name in ("home", "debts", "dues", "payments", "pile", "bank", "scales", "headcounts", "accountant"):
        page = show(opened, name)
        said = [*_shown(page)]
        for table in (each for each in page.findChildren(QTableView) if each.isVisible()):
            table.selectRow(0)
            settle(opened)
            said += _shown(page)
        assert_francs(name, "\n".join(said))


def _papers(app: Application) -> Iterator[tuple[str, bytes]]:
    year, write = app.dues.campaign_sheet().campaigns[0].year, app.dues_letters
    note, invoice = (row.id for row in app.dues.invoices().rows[1:])
    for letters in (
        write.calls(year),
        write.reminders(),
        write.notices(),
        write.corrections(),
        write.certificates(year),
        write.receipts([app.dues.payments()[0].id]),
        write.invoices([invoice]),
        write.invoices([note]),
    ):
        for reader in letters.addressees[:1]:
            letters.write_pages(file := io.BytesIO(), [reader], ())
            assert not NO_FRANC.findall(plain_text(letters.letter(reader, by_email=True)))
            yield letters.wording.name, file.getvalue()
    app.dues.write_slip(app.dues.slips()[0].id, file := io.BytesIO())
    yield "slip", file.getvalue()
    scale = replace(made_from(SaveScale, app.dues.scale_sheet().scales[0]), id=None, effective_on=date(year + 1, 1, 1))
    found, head = app.dues.try_scale(made_from(TryScale, scale)).forecast, letterhead(app.association.sheet(), None)
    write_tabled(file := io.BytesIO(), scale_paper(head, scale, found, XPF, app.today, ""))
    yield "scale", file.getvalue()


def test_no_paper_does_and_there_is_neither_a_code_for_transfers_nor_a_fec(opened: MainWindow, tmp_path: Path) -> None:
    app = an_app(opened)
    app.books.make_file(tmp_path / "a.zip", app.books.accounts().years[0])
    held = files_in(tmp_path / "a.zip")
    del held["Relevés originaux/01 bci.csv"]
    assert {Path(name).suffix for name in held} == {".pdf", ".xlsx"}
    for name, content in (*_papers(app), *held.items()):
        if name.endswith(".xlsx"):
            figures = [cell for row in sheet_rows(content)[0] for cell in row.values() if isinstance(cell, float)]
            assert all(each.is_integer() for each in figures), name
        else:
            assert_francs(name, pages_of(content))
    how: Settling = settling(app.association.sheet(), app.dues.debts()[0].balance, "COT")
    assert not how.code
