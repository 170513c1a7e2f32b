"""Test that frequent actions send as many SQL statements in a large club as in a small one."""

from collections.abc import Callable, Sequence
from functools import partial
from itertools import product
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.progress import Progress
from secretariat.db.pipeline import Pipeline
from secretariat.features.association.export_service import FullExportService
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import EditMember
from secretariat.features.tasks.commands import SaveTask
from tests.helpers.club import create_club
from tests.helpers.dashboard import load_todos
from tests.helpers.families import add_person
from tests.helpers.services.accounting_sample import add_invoicing_details, pay
from tests.helpers.services.events import draft
from tests.helpers.services.online_orders import import_members_list
from tests.helpers.sql_statements import count_statements

NAMES = ["".join(parts) for parts in product(("Bar", "Cour", "Mal", "Pich", "Vign"), "aeiou", "dtlmsvgr")]


@pytest.fixture(autouse=True)
def _create_club(app: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(Pipeline, "is_strict", False)
    create_club(app)


def enrol_members(app: Application, names: Sequence[str]) -> list[int]:
    """Import and enrol members, and return their party ids."""
    lines = ("Nom;Prénom;Tarif", *(f"{name};Anne;Normal" for name in names))
    import_members_list(app, "\n".join(lines).encode(), year=2026)
    return [row.id for row in app.overview.rows() if row.last_name.title() in names]


def count_frequent_actions(app: Application, event_id: int, names: Sequence[str], newcomer: str) -> dict[str, int]:
    """Let the club grow by some members, a few of whom pay; then count each action."""
    party_id, *others = enrol_members(app, names)
    app.dues.mark_paid(others[:: max(len(others) // 4, 1)], PaymentMethod.CASH, app.today)
    member = app.members.member(party_id)

    actions: dict[str, Callable[[], object]] = {
        "read Home": partial(load_todos, app),
        "list the members": app.overview.rows,
        "list the dues": app.dues.season_list,
        "open a record": partial(app.overview.load_record, party_id),
        "edit a record": partial(
            app.members.edit_member, EditMember(party_id=party_id, version=member.version, phone="0473000000")
        ),
        "add a member": partial(add_person, app, newcomer),
        "record a cheque": partial(pay, app, party_id, 40, method=PaymentMethod.CHEQUE, cheque_number=f"0{party_id}"),
        "register for an event": partial(
            app.events.register, RegisterParticipant(event_id=event_id, person_id=party_id)
        ),
        "add a task": partial(app.tasks.save_task, SaveTask(text=f"Appeler {newcomer}")),
        "undo": app.undo,
    }
    return {title: count_statements(app, action).total() for title, action in actions.items()}


def test_ten_frequent_actions_cost_the_same_among_20_and_200_members(app: Application) -> None:
    event_id = app.events.create_event(draft(on=app.today.replace(year=app.today.year + 1)))
    count_frequent_actions(app, event_id, NAMES[:5], "Odile Roux")  # a first time creates accounts and counters

    small = count_frequent_actions(app, event_id, NAMES[5:20], "Karim Amar")
    large = count_frequent_actions(app, event_id, NAMES[20:], "Lucie Fontaine")

    assert len(app.overview.rows()) == len(NAMES) + 3
    assert large == small
    assert all(0 < count < 250 for count in large.values()), large


def test_transactions_are_ticked_without_reading_for_each(app: Application) -> None:
    app.dues.mark_paid(enrol_members(app, NAMES[:8]), PaymentMethod.CASH, app.today)
    ids = [row.id for row in app.ledger.transactions(TransactionFilter())]

    def count_readings(ticked_ids: Sequence[int]) -> int:
        statements = count_statements(app, partial(app.ledger.set_cleared, ticked_ids, True))
        return sum(count for text, count in statements.items() if text.startswith("SELECT"))

    assert count_readings(ids[:2]) == count_readings(ids[2:])
    assert [row.is_cleared for row in app.ledger.transactions(TransactionFilter())] == [True] * 8


def test_invoices_are_issued_and_exported_without_reading_for_each(app: Application, tmp_path: Path) -> None:
    party_ids = enrol_members(app, NAMES[:13])
    add_invoicing_details(app)
    due_ids = tuple(app.dues.member_dues(party_id)[0].id for party_id in party_ids)

    def count_readings(action: Callable[[], object]) -> int:
        return sum(count for text, count in count_statements(app, action).items() if text.startswith("SELECT"))

    def count_issue_and_export(ids: tuple[int, ...]) -> tuple[int, int]:
        command = IssueInvoices(due_ids=ids, taxation=Taxation.OUTSIDE)
        issue = partial(app.service(InvoicesService).issue_invoices, command)
        export = partial(app.service(FullExportService).write_archive, tmp_path / "all.zip", Progress())
        return count_readings(issue), count_readings(export)

    assert count_issue_and_export(due_ids[:2]) == count_issue_and_export(due_ids[2:])
    assert len(app.service(InvoicesService).invoices().rows) == 13


def test_a_departure_takes_under_twelve_statements_in_a_list(app: Application) -> None:
    enrol_members(app, NAMES[:40])

    def count_departures(names: Sequence[str]) -> int:
        lines = (
            "Nom;Prénom;Statut;Date de départ",
            *(f"{name};Anne;Démissionnaire;{app.today:%d/%m/%Y}" for name in names),
        )
        return count_statements(app, partial(import_members_list, app, "\n".join(lines).encode(), year=2026)).total()

    few = count_departures(NAMES[:5])
    many = count_departures(NAMES[5:35])

    assert sum(row.has_left for row in app.overview.rows()) == 35
    assert many - few < 12 * 25
