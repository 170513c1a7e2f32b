"""Test that the tickets imported by version 1.1.0 count once when their files are imported again.

That version wrote ``tickets_0048``. Each family ordered two tickets at 25 €.
"""

import lzma
from contextlib import ExitStack
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.store import Store
from secretariat.features.bank.service import BankService
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_payments_list
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, build_tickets

EVENT_ID = 1


def build_order(reference: int, family: str, status: str = "") -> SampleOrder:
    guests = [OrderedMember(f"{name} {family}", "Repas", 25) for name in ("Anne", "Luc")]
    return SampleOrder(reference, date(2026, 10, reference // 10), guests[0].name, guests, status=status)


ORDERS = (
    build_order(10, "Aubry"),  # tickets only
    build_order(20, "Blanc"),  # tickets, then payment
    build_order(30, "Caron"),  # payment, then tickets: counted twice
    build_order(40, "Denis", "Remboursé"),  # refunded in the list of tickets
    build_order(50, "Fabre", "Remboursé"),  # refunded in both lists: taken off twice
    build_order(60, "Gallet"),  # payment only
    build_order(70, "Huet"),  # tickets, then a payment left waiting
    build_order(80, "Imbert"),  # a payment left waiting, then tickets
)


def import_both_files(app: Application, order: SampleOrder, files: str) -> list[str]:
    """Import an order's tickets (t) and payments (p), and return what the latter changed."""
    notes: list[str] = []
    for file in files:
        if file == "t":
            app.tickets.import_participants(build_list_import(EVENT_ID, HELLOASSO, *build_tickets(order)))
        else:
            content = build_payments_list(order).replace("Adhésion".encode(), b"Billetterie")
            notes += app.service(BankService).import_file(content).order_notes
    return notes


@pytest.mark.parametrize(
    ("files", "is_locked"),
    [
        pytest.param("tpt", False, id="tickets, payments, tickets"),
        pytest.param("ptp", False, id="payments, tickets, payments"),
        pytest.param("pt", True, id="payments, tickets, in a locked period"),
    ],
)
def test_upgraded_tickets_count_once(tmp_path: Path, files: str, is_locked: bool) -> None:
    file = tmp_path / "club.secretariat"
    file.write_bytes(lzma.decompress((Path(__file__).parent / "tickets_0048/club.secretariat.xz").read_bytes()))
    app = Application(Store.open(file, clock=FixedClock(datetime(2026, 11, 26, 10, tzinfo=UTC))))

    with ExitStack() as stack:
        stack.callback(app.close_without_backup)
        assert [account.closing for account in app.ledger.report(2026).accounts] == [300]
        if is_locked:
            app.closing.lock(date(2026, 10, 31))

        notes = [note for order in ORDERS for note in import_both_files(app, order, files)]

        # The two former errors cancel out in the totals.
        assert [note.split()[2] for note in notes if "comptée deux fois" in note] == ["30", "50"]

        report = app.ledger.report(2026)
        assert [account.closing for account in report.accounts] == [300]
        assert (report.income, report.expenses) == (300, 0)
        assert [row.paid for row in app.events.registrations(EVENT_ID) if row.paid] == [25] * 12
        assert app.service(BankService).unmatched_lines() == ()
