"""Test that the screens and documents of a New Caledonian association show whole francs and no euro."""

from __future__ import annotations

import io
import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton, QLabel, QLineEdit, QStyle, QStyleOptionComboBox, QTableView, QWidget

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.features.accounts_tab.ui.accountant_page import AccountantPage
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import (
    RecordPayment,
)
from secretariat.features.dues.documents.letter_blocks import build_payment_instructions
from secretariat.features.dues.routes import SendReceivableRemindersRoute
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.ui.participant_actions import ParticipantActions
from secretariat.features.invoices.commands import CreditInvoice, IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.mail.ui.composer.options_panel import ComposerOptionsPanel
from secretariat.features.mail.ui.composer.recipients_panel import RecipientsTable
from secretariat.pdf.letter_content import PaymentInstructions
from secretariat.pdf.letter_to_email import render_letter_text
from secretariat.shell.demo.build import build_demo
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.table_delegate import PADDING
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.accounting_sample import files_in, read_worksheet_rows
from tests.helpers.services.headcounts import correct_headcount
from tests.helpers.setup_cache import build_file_once
from tests.helpers.ui.screens import get_app, show
from tests.helpers.ui.screens_steps import editors, tabs, walk
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home
EURO_OR_DECIMAL = re.compile(r".{0,30}(?:€|\b(?:euros?|EUR|FEC)\b|\d,\d\d(?!\d|\s%)|\d,\d+\sF).{0,30}")


def _create_demonstration(file: Path) -> None:
    """Build a New Caledonian demo with a deposit slip, corrected call, TGC invoice, credit note and statement."""
    app = bootstrap.new_association(file, Settings(actor="Camille Morel"))
    build_demo(app, profile="caledonie", members=40)

    smallest = min((due for due in app.dues.campaign_detail().rows if due.bracket), key=lambda due: due.headcount or 0)
    correct_headcount(app, smallest.party_id, 300, smallest.year)

    due = next(debt for debt in app.dues.debts() if debt.party_id == smallest.party_id)
    cheque = RecordPayment(
        party_id=due.party_id,
        paid_on=app.today,
        amount=due.balance // 7,
        method=PaymentMethod.CHEQUE,
        cheque_number="1234567",
        bank="BCI",
    )
    app.dues.record_payment(cheque)
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)

    invoicing = IssueInvoices(due_ids=(due.id,), taxation=Taxation.TGC)
    app.service(InvoicesService).credit_invoice(
        CreditInvoice(id=app.service(InvoicesService).issue_invoices(invoicing)[0], reason="Erreur")
    )
    app.service(InvoicesService).issue_invoices(invoicing)

    day = f"{app.today:%d/%m/%Y}"
    statement = f"Journée;Opération;Somme\n{day};VIR {due.name} {due.reference};15 001\n{day};TOF;-1 237\n"
    app.service(BankService).import_file(statement.encode("cp1252"), file_name="bci.csv", answers={"days": "dmy"})
    app.store.close()


@pytest.fixture(scope="module")
def demonstration(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return build_file_once(tmp_path_factory, "francs", _create_demonstration)


def _iter_visible_texts(page: QWidget) -> Iterator[str]:
    for widget in (widget for widget in page.findChildren(QWidget) if widget.isVisible()):
        yield from (widget.toolTip(), widget.accessibleName(), widget.accessibleDescription())
        if isinstance(widget, ElidedLabel):
            yield widget.whole_text()
        elif isinstance(widget, QLineEdit):
            yield f"{widget.text()} {widget.placeholderText()}"
        elif isinstance(widget, (QLabel, QAbstractButton)):
            yield widget.text()
        elif isinstance(widget, QTableView):
            model = widget.model()
            cells = ((line, column) for line in range(model.rowCount()) for column in range(model.columnCount()))
            yield from (str(model.index(*cell).data() or "") for cell in cells)


def assert_francs(name: str, text: str) -> None:
    assert "FCFP" in text, name
    assert EURO_OR_DECIMAL.findall(text) == [], name


def test_no_screen_shows_a_decimal_or_a_euro(demo_window: MainWindow) -> None:
    # The imported statement gives the bank screen amounts to show.
    assert sorted(line.amount for line in get_app(demo_window).service(BankService).lines()) == [-1237, 15001]
    for name in ("home", "debts", "dues", "payments", "pile", "bank", "scales", "accountant"):
        page = show(demo_window, name)
        if isinstance(page, AccountantPage):
            # In January it shows last year, whose only amounts are in this list.
            page.documents_card.documents_button.click()
        texts = [*_iter_visible_texts(page)]
        for table in (widget for widget in page.findChildren(QTableView) if widget.isVisible()):
            table.selectRow(0)
            settle(demo_window)
            texts += _iter_visible_texts(page)
        assert_francs(name, "\n".join(texts))


def _iter_documents(app: Application) -> Iterator[tuple[str, bytes]]:
    year = app.dues.campaign_detail().campaigns[0].year
    dues_letters = app.dues_letters
    credit_note, invoice = (row.id for row in app.service(InvoicesService).invoices().rows[1:])
    for letters in (
        dues_letters.prepare_calls(year),
        dues_letters.prepare_reminders(),
        dues_letters.prepare_formal_notices(),
        dues_letters.prepare_certificates(year),
        dues_letters.prepare_receipts([app.dues.payments()[0].id]),
        app.service(InvoicesService).prepare_invoices([invoice]),
        app.service(InvoicesService).prepare_invoices([credit_note]),
    ):
        for reader in letters.addressees[:1]:
            letters.write_pages(file := io.BytesIO(), [reader], ())
            assert not EURO_OR_DECIMAL.findall(render_letter_text(letters.build_letter(reader, by_email=True)))
            yield letters.template.name, file.getvalue()

    app.dues.write_deposit_slip(app.dues.deposit_slips()[0].id, file := io.BytesIO())
    yield "slip", file.getvalue()


def test_documents_show_whole_francs_and_include_no_transfer_code_or_fec(
    demo_window: MainWindow, tmp_path: Path
) -> None:
    app = get_app(demo_window)
    app.closing.export_archive(tmp_path / "a.zip", app.closing.accounts().years[0])
    archived_files = files_in(tmp_path / "a.zip")
    del archived_files["Relevés originaux/01 bci.csv"]
    assert {Path(name).suffix for name in archived_files} == {".pdf", ".xlsx"}

    for name, content in (*_iter_documents(app), *archived_files.items()):
        if name.endswith(".xlsx"):
            figures = [
                cell for row in read_worksheet_rows(content)[0] for cell in row.values() if isinstance(cell, float)
            ]
            assert all(figure.is_integer() for figure in figures), name
        else:
            assert_francs(name, extract_pdf_text(content))

    instructions: PaymentInstructions = build_payment_instructions(
        app.association.detail(), app.dues.debts()[0].balance, "COT"
    )
    assert instructions.transfer is None


@pytest.fixture
def place(demo_window: MainWindow) -> RegistrationRow:
    """Register a member's employee for 131 800 F."""
    app = get_app(demo_window)
    firm = next(debt for debt in app.dues.debts() if debt.party_id)
    event = app.events.rows(app.today, app.today + timedelta(days=90))[-1]
    app.events.register(RegisterParticipant(event_id=event.id, name="Marc Second", organisation_id=firm.party_id))
    row = next(row for row in app.events.registrations(event.id) if row.name == "Marc Second")
    app.tickets.edit_registration(
        EditRegistration(
            registration_id=row.id,
            version=row.version,
            name=row.name,
            organisation_name=row.organisation_name,
            price=Decimal(131_800),
        )
    )
    return next(row for row in app.events.registrations(event.id) if row.name == "Marc Second")


def test_sending_page_fits_francs_and_a_long_attachment_name(
    demo_window: MainWindow, user: SimulatedUser, place: RegistrationRow
) -> None:
    assert place.receivable_id is not None
    demo_window.resize(1366, 688)
    demo_window.go_to(SendReceivableRemindersRoute((place.receivable_id,)))
    user.wait(300)

    walk(demo_window)
    (table,) = demo_window.findChildren(RecipientsTable)
    assert table.columnWidth(2) >= table.fontMetrics().horizontalAdvance("131 800 FCFP") + 2 * PADDING


def test_place_reminder_shows_the_whole_name_of_its_template(
    demo_window: MainWindow, user: SimulatedUser, place: RegistrationRow
) -> None:
    assert place.receivable_id is not None
    demo_window.resize(1366, 688)
    demo_window.go_to(SendReceivableRemindersRoute((place.receivable_id,)))
    user.wait(300)

    (panel,) = demo_window.findChildren(ComposerOptionsPanel)
    field = panel.kinds
    option = QStyleOptionComboBox()
    field.initStyleOption(option)
    text_area = field.style().subControlRect(
        QStyle.ComplexControl.CC_ComboBox, option, QStyle.SubControl.SC_ComboBoxEditField, field
    )
    assert field.fontMetrics().horizontalAdvance(field.currentText()) <= text_area.width()


def test_invoiced_place_offers_its_invoice_and_refunds_the_employer(
    demo_window: MainWindow, user: SimulatedUser, place: RegistrationRow
) -> None:
    app = get_app(demo_window)
    assert place.receivable_id is not None
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(place.receivable_id,), taxation=Taxation.TGC))
    detail = app.events.detail(place.event_id)
    (invoiced,) = (row for row in detail.registrations if row.id == place.id)
    page = show(demo_window, "events")
    actions = ParticipantActions(demo_window.context, page)

    actions.refund(detail, invoiced)
    user.wait()
    (dialog,) = demo_window.findChildren(FormDialog)
    title = dialog.windowTitle()
    dialog.reject()

    assert title == f"Remboursement à {place.organisation_name}"
    assert "Voir la facture" in [text for text, _icon, _run in actions.iter_registration_actions(detail, invoiced)]


@pytest.mark.parametrize("steps", [tabs, editors])
def test_screens_cut_no_text_in_francs(demo_window: MainWindow, steps: Callable[[MainWindow], Iterator[None]]) -> None:
    demo_window.resize(1366, 688)
    for _step in steps(demo_window):
        walk(demo_window)
