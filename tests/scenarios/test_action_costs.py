"""Test that frequent actions send as many SQL statements in a large club as in a small one."""

from collections.abc import Callable, Sequence
from datetime import timedelta
from decimal import Decimal
from functools import partial
from itertools import product
from pathlib import Path

import pytest
from PIL import Image

from secretariat.application import Application
from secretariat.core.progress import Progress
from secretariat.core.questions import answering
from secretariat.db.pipeline import Pipeline
from secretariat.features.association.export_service import FullExportService
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import EditMember
from secretariat.features.members.queries.photos import load_photos
from secretariat.features.tasks.commands import SaveTask
from tests.helpers.club import create_club
from tests.helpers.dashboard import load_todos
from tests.helpers.families import add_person
from tests.helpers.services.accounting_sample import add_invoicing_details, pay
from tests.helpers.services.events import draft
from tests.helpers.services.online_orders import import_members_list
from tests.helpers.sql_statements import count_statements

NAMES = ["".join(parts) for parts in product(("Bar", "Cour", "Mal", "Pich", "Vign"), "aeiou", "dtlmsvgr")]
MANY = NAMES[:60]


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


def count_repeats(app: Application, action: Callable[[], object]) -> int:
    """Run an action, and return the number of runs of its most frequent statement."""
    return max(count for text, count in count_statements(app, action).items() if text != "BEGIN")


def import_lines(app: Application, header: str, cells: str, names: Sequence[str] = MANY) -> None:
    lines = (f"Nom;Prénom;{header}", *(f"{name};Anne;{cells}" for name in names))
    import_members_list(app, "\n".join(lines).encode(), year=2026)


def import_families(app: Application, header: str, build_cells: Callable[[int], str]) -> None:
    """Import as many members as ``MANY``, in families of a parent and a child."""
    lines = [f"Nom;Prénom;Né(e) le;Parent;{header}"]
    for rank, name in enumerate(MANY[::2]):
        lines.append(f"{name};Anne;01/02/1980;;{build_cells(2 * rank)}")
        lines.append(f"{name};Léo;01/02/2016;Anne {name};{build_cells(2 * rank + 1)}")
    import_members_list(app, "\n".join(lines).encode(), year=2026)


def test_transactions_are_ticked_without_reading_for_each(app: Application) -> None:
    app.dues.mark_paid(enrol_members(app, NAMES[:8]), PaymentMethod.CASH, app.today)
    ids = [row.id for row in app.ledger.transactions(TransactionFilter())]

    def count_readings(ticked_ids: Sequence[int]) -> int:
        statements = count_statements(app, partial(app.ledger.set_cleared, ticked_ids, True))
        return sum(count for text, count in statements.items() if text.startswith("SELECT"))

    assert count_readings(ids[:2]) == count_readings(ids[2:])
    assert [row.is_cleared for row in app.ledger.transactions(TransactionFilter())] == [True] * 8


def test_invoices_are_issued_and_exported_without_a_statement_for_each(app: Application, tmp_path: Path) -> None:
    party_ids = enrol_members(app, NAMES[:13])
    add_invoicing_details(app)
    due_ids = tuple(app.dues.member_dues(party_id)[0].id for party_id in party_ids)

    def count_issue_and_export(ids: tuple[int, ...]) -> tuple[int, int]:
        command = IssueInvoices(due_ids=ids, taxation=Taxation.OUTSIDE)
        issue = partial(app.service(InvoicesService).issue_invoices, command)
        export = partial(app.service(FullExportService).write_archive, tmp_path / "all.zip", Progress())
        return count_statements(app, issue).total(), count_statements(app, export).total()

    assert count_issue_and_export(due_ids[:2]) == count_issue_and_export(due_ids[2:])
    assert len(app.service(InvoicesService).invoices().rows) == 13

    with answering(lambda _question: False):
        assert count_repeats(app, app.undo) < 11
    notes = app.service(InvoicesService).invoices().rows[13:]
    assert [(note.number[-4:], note.cancels[-4:]) for note in notes] == [
        (f"{rank:04}", f"{rank + 2:04}") for rank in range(1, 12)
    ]


def test_departures_are_imported_undone_and_redone_without_a_statement_for_each(app: Application) -> None:
    enrol_members(app, MANY)
    leave = partial(import_lines, app, "Statut;Date de départ", f"Démissionnaire;{app.today:%d/%m/%Y}")

    for action, leaver_count in ((leave, len(MANY)), (app.undo, 0), (app.redo, len(MANY))):
        assert count_repeats(app, action) < len(MANY) / 2
        assert sum(row.has_left for row in app.overview.rows()) == leaver_count


def test_cheques_are_put_on_a_slip_without_a_statement_for_each(app: Application) -> None:
    import_lines(app, "Tarif;Payé;Mode de paiement;Date de paiement", f"Normal;10;Chèque;{app.today:%d/%m/%Y}")
    payment_ids = [payment.id for payment in app.dues.payments()]

    assert count_repeats(app, partial(app.dues.create_deposit_slip, payment_ids)) < len(MANY) / 2
    assert [slip.cheque_count for slip in app.dues.deposit_slips()] == [len(MANY)]


@pytest.mark.release
def test_a_class_is_given_and_stopped_without_a_statement_for_each_pupil(app: Application) -> None:
    party_ids = enrol_members(app, MANY)
    app.dues.save_activities([PricedActivity(name="Danse", amount=Decimal(90))])
    class_id = app.dues.activities()[0].activity_id
    assert class_id is not None

    assert count_repeats(app, partial(import_lines, app, "Activités", "Danse")) < len(MANY) / 2

    app.dues.mark_paid(party_ids[10:], PaymentMethod.CASH, app.today)
    stop = SaveEnrolment(
        party_ids=tuple(party_ids),
        year=2026,
        edit=EnrolmentEdit(removed_ids=frozenset({class_id})),
        lowerings={class_id: Decimal(30)},
    )
    assert count_repeats(app, partial(app.dues.save_enrolment, stop)) < len(MANY) / 2
    with app.store.read() as unit:
        credits = load_credits(unit.session)
    assert {id_: [credit.amount for credit in credits[id_]] for id_ in credits} == {id_: [30] for id_ in party_ids[10:]}
    assert count_repeats(app, app.undo) < len(MANY) / 2


@pytest.mark.release
@pytest.mark.parametrize("case", ["on a past date", "by mistake", "with refunds"])
@pytest.mark.parametrize("payments", ["imported", "typed"])
def test_a_class_of_families_who_paid_is_stopped_without_a_statement_for_each(
    app: Application, case: str, payments: str
) -> None:
    app.dues.save_activities([PricedActivity(name="Danse", amount=Decimal(90))])
    class_id = app.dues.activities()[0].activity_id
    assert class_id is not None
    if payments == "imported":
        cells = f"Normal;Danse;130;Virement;{app.today - timedelta(days=20):%d/%m/%Y}"
        import_families(app, "Tarif;Activités;Payé;Mode de paiement;Date de paiement", lambda _rank: cells)
    else:
        import_families(app, "Tarif;Activités", lambda _rank: "Normal;Danse")
    party_ids = app.dues.list_takers(class_id, 2026)
    for party_id in party_ids if payments == "typed" else ():
        pay(app, party_id, 130, method=PaymentMethod.CHEQUE, cheque_number=f"0{party_id}")

    stop = SaveEnrolment(
        party_ids=party_ids,
        year=2026,
        edit=EnrolmentEdit(removed_ids=frozenset({class_id})),
        is_mistake=case == "by mistake",
        changed_on=app.today - timedelta(days=10) if case == "on a past date" else None,
        lowerings={} if case == "by mistake" else {class_id: Decimal(90)},
        refund_method=PaymentMethod.TRANSFER if case == "with refunds" else None,
    )
    assert count_repeats(app, partial(app.dues.save_enrolment, stop)) < len(MANY) / 2
    assert app.dues.season_list().totals.credit == (0 if case == "with refunds" else 90 * len(MANY))


@pytest.mark.release
def test_a_list_edits_every_record_without_a_statement_for_each(app: Application) -> None:
    import_families(app, "Tarif;Mail", lambda rank: f"Normal;ancien{rank}@example.org")
    header = "Tarif;Mail;Portable;Licence;Droit à l'image;Domaines"
    edit = partial(
        import_families, app, header, lambda rank: f"Réduit;neuf{rank}@example.org;0611{rank:06};L{rank};non;Chant"
    )

    assert count_repeats(app, edit) < len(MANY) / 2
    assert {row.email[:4] for row in app.overview.rows()} == {"neuf"}
    assert count_repeats(app, app.undo) < len(MANY) / 2
    assert {row.email[:6] for row in app.overview.rows()} == {"ancien"}


@pytest.mark.release
def test_a_folder_of_photos_is_imported_without_a_statement_for_each(app: Application, tmp_path: Path) -> None:
    party_ids = enrol_members(app, MANY)
    stored = []
    for blue in (0, 255):  # the second folder replaces every photo
        for rank, name in enumerate(MANY):
            Image.new("RGB", (30, 40), (4 * rank, 0, blue)).save(tmp_path / f"Anne {name}.png")
        assert count_repeats(app, partial(app.photos.import_folder, tmp_path)) < len(MANY) / 2
        stored.append(app.store.query(load_photos, party_ids))

    assert all(stored[0][party_id] != stored[1][party_id] for party_id in party_ids)


def test_members_are_erased_without_a_statement_for_each(app: Application) -> None:
    import_lines(app, "Statut;Date de départ", "Démissionnaire;31/12/2015")
    party_ids = [row.id for row in app.overview.rows()]

    assert count_repeats(app, partial(app.anonymise, party_ids)) < len(MANY) / 2
    assert not any("Anne" in row.name for row in app.overview.rows())


def test_the_registrations_of_all_events_are_read_without_a_statement_for_each_day(app: Application) -> None:
    stayer_id, leaver_id = enrol_members(app, NAMES[:2])
    days = [app.today + timedelta(days=rank) for rank in range(1, 9)]
    event_ids = [app.events.create_event(draft(on=day)) for day in days]
    for event_id, person_id in product(event_ids, (stayer_id, leaver_id)):
        app.events.register(RegisterParticipant(event_id=event_id, person_id=person_id))
    import_lines(app, "Statut;Date de départ", f"Démissionnaire;{days[4]:%d/%m/%Y}", NAMES[1:2])
    read_all = partial(app.store.query, load_registration_rows, None)

    assert count_repeats(app, read_all) < len(days) / 2
    assert [bool(row.member_number) for row in read_all()] == [True] * 12 + [False] * 4
