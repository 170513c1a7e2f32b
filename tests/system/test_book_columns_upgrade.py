"""Test the upgrade of a book of 1.2.0 that holds money as only earlier versions wrote it."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from decimal import Decimal
from pathlib import Path

import pytest
from sqlalchemy import select, text

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.db.store import Store
from secretariat.features.events.commands.tickets import RefundTicket
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.events.queries.tickets import (
    load_event_money,
    load_event_prices,
    load_place_price_categories,
)
from secretariat.features.events.rules.tickets import PriceSource
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.queries import load_grant
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.entries import TargetKind
from secretariat.features.ledger.rules.kinds import AccountingBasis, PaymentMethod
from tests.helpers.cli.runner import Run
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

# Places of 25 € at the cluster's event 124, each paid by one transaction, and one that is unpaid.
EVENT = 124
PAID_BY_MEMO = 5729
PAID_BY_CORRECTED_MEMO = 5730
REFUNDED = 5731
PRICED_BY_HAND = 5728
GRANT = 4  # of 120 000 €, with an advance of 72 000 €

EARLIER_MONEY = (
    "UPDATE bank_account SET shows_opening_early = TRUE WHERE opening_balance != 0",
    "UPDATE due SET is_accrued = FALSE WHERE id IN (1297, 1305)",
    "UPDATE due SET earned_on = starts_on, former_rules_until = ends_on, allows_advance = FALSE WHERE id = 1",
    "DELETE FROM bank_match WHERE transaction_id IN (1275, 1277, 1308)",
    "UPDATE payment SET kind = 'memo', account_id = NULL, number = NULL WHERE id IN (1275, 1277, 1308)",
    "UPDATE payment SET reference = 'Commande 77' WHERE id = 1275",
    "UPDATE payment SET kind = 'memo', number = NULL WHERE id = 1276",
    """INSERT INTO payment (id, version, kind, account_id, payment_id, paid_on, booked_on, amount, description, method,
        cheque_number, bank, reference, note, cancel_reason) VALUES
        (9001, 1, 'refund', 1, 1277, '2026-12-20', '2026-12-20', -1000, '', 'cash', '', '', '', '', ''),
        (9002, 1, 'memo', NULL, NULL, '2026-01-01', '2026-01-01', -54000, 'Traiteur', 'unknown', '', '', '', '', '')""",
    """INSERT INTO split (version, transaction_id, amount, receivable_id, category_id, is_cleared)
        VALUES (1, 9001, -1000, 1299, NULL, FALSE), (1, 9002, -54000, NULL, 10, FALSE)""",
    "UPDATE registration SET price_source = NULL",
    f"UPDATE registration SET price = 6000 WHERE id = {PRICED_BY_HAND}",  # a member, at the price of guests
    """INSERT INTO conversion_note (version, code, subject, dated_on, amount, is_read) VALUES
        (1, 'grant_expense_linked', 'Location de la salle', '2026-03-02', 12000, TRUE),
        (1, 'upgrade_copy', 'cluster-avant-0048', NULL, 0, TRUE)""",
)

# The hash is the one that 1.2.0 stores when it exports the cluster's year 2025.
EXPORT_OF_2025 = """
    INSERT INTO books_file
        (version, first_on, last_on, made_on, made_by, contents, digest, words, is_withdrawn, figures)
    VALUES (1, '2025-01-01', '2025-12-31', '2026-01-15', 'Anne', '', '', '', FALSE,
        '2-3478a69c0948db999c06aeb23487590b9aaf822b6ef1d69ee136ffa5dc837761')
"""


@pytest.fixture(scope="module")
def upgraded_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("earlier_money")
    file = unpack_file("cluster", folder, *EARLIER_MONEY)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SECRETARIAT_HOME", str(folder / "home"))
        Store.open(file).close()
    return file


@pytest.fixture
def cluster(upgraded_file: Path, tmp_path: Path) -> Iterator[Application]:
    store = Store.open(shutil.copy(upgraded_file, tmp_path))
    yield Application(store)
    store.close()


def read_place(app: Application, place_id: int) -> tuple[Decimal, Decimal]:
    """Return what a place has paid, and what it has left to pay."""
    with app.store.read() as unit:
        (row,) = (row for row in load_registration_rows(unit.session, EVENT) if row.id == place_id)
    return row.paid, row.left


def read_notes(app: Application) -> dict[str, str]:
    with app.store.read() as unit:
        notes = unit.session.execute(text("SELECT title, text FROM kept_item WHERE area = 'Comptes'")).all()
    return {" ".join(title.split()): " ".join(note.split()) for title, note in notes}


def read_bank_total(app: Application) -> Decimal:
    with app.store.read() as unit:
        return sum(load_account_balances(unit.session).values())


def test_places_paid_by_a_memo_owe_the_same(cluster: Application) -> None:
    assert read_place(cluster, PAID_BY_MEMO) == (25, 0)
    assert read_place(cluster, PAID_BY_CORRECTED_MEMO) == (25, 0)
    assert read_place(cluster, REFUNDED) == (15, 10)
    with cluster.store.read() as unit:
        assert load_event_money(unit.session, EVENT)[EVENT].received == 65


def test_only_the_memos_that_had_an_account_are_in_the_balances(cluster: Application, tmp_path: Path) -> None:
    (tmp_path / "untouched").mkdir()
    store = Store.open(unpack_file("cluster", tmp_path / "untouched"))
    try:
        untouched = read_bank_total(Application(store))
    finally:
        store.close()

    assert read_bank_total(cluster) == untouched - 25 - 25 - 72_000 - 10


def test_cancelled_place_that_a_memo_paid_is_refunded_without_tax(cluster: Application) -> None:
    cluster.events.cancel_registration(PAID_BY_MEMO)
    assert read_place(cluster, PAID_BY_MEMO) == (25, -25)

    refund = RefundTicket(
        registration_id=PAID_BY_MEMO, amount=Decimal(25), paid_on=cluster.today, method=PaymentMethod.TRANSFER
    )
    cluster.tickets.refund(refund)

    assert read_place(cluster, PAID_BY_MEMO) == (0, 0)
    with cluster.store.read() as unit:
        for basis in AccountingBasis:
            postings = [posting for entry in load_entries(unit.session, basis) for posting in entry.postings]
            of_place = [posting for posting in postings if posting.receivable_id == 1297]
            assert sum(posting.amount for posting in of_place if posting.target.kind is TargetKind.CATEGORY) == 25
            assert not [posting for posting in of_place if posting.target.kind is TargetKind.VAT]


def test_grant_that_a_memo_paid_keeps_its_amounts_when_it_is_raised(cluster: Application) -> None:
    with cluster.store.read() as unit:
        grant = load_grant(unit.session, GRANT)
    assert (grant.granted, grant.received, grant.awaited) == (120_000, 72_000, 48_000)

    cluster.service(GrantsService).save_grant(copy_fields(SaveGrant, grant, granted=Decimal(130_000)))

    with cluster.store.read() as unit:
        grant = load_grant(unit.session, GRANT)
    assert (grant.granted, grant.received, grant.awaited) == (130_000, 72_000, 58_000)
    with pytest.raises(UserError):
        cluster.service(GrantsService).remove_grant(GRANT)


def test_memos_former_rules_and_conversion_notes_are_kept_as_notes(cluster: Application) -> None:
    notes = read_notes(cluster)

    assert "Montant : 540,00 €" in notes["Somme payée hors des comptes : Traiteur"]
    assert any("Référence : Commande 77" in note for note in notes.values())
    assert "peut différer" in notes["Anciennes règles comptables"]
    assert "seulement une fois reçues 2026 : 120 000,00 €" in notes["Anciennes règles comptables"]
    assert notes["Notes sur la reprise des anciens comptes"] == (
        "La dépense « Location de la salle » (120,00 €) a été rapprochée de la ligne de relevé du 02/03/2026."
    )


def test_place_follows_the_prices_only_if_its_price_was_its_rate(cluster: Application) -> None:
    with cluster.store.read() as unit:
        session = unit.session
        assert session.get_one(Registration, PRICED_BY_HAND).price_source is PriceSource.HAND

        for event in session.scalars(select(Event).where(Event.guest_price > 0).order_by(Event.id.desc()).limit(6)):
            places = session.scalars(select(Registration).filter_by(event_id=event.id)).all()
            prices = load_event_prices(session, event)
            categories = load_place_price_categories(session, places, event, prices)
            for place, category in zip(places, categories, strict=True):
                rate = prices.compute_price(category, place.ticket_type, place.options or {})
                assert (place.price_source is PriceSource.RATE) == (place.price == rate), place.id


@pytest.mark.parametrize("kind", ["file", pytest.param("server", marks=pytest.mark.postgresql)])
def test_accountants_file_of_1_2_0_is_still_up_to_date(
    run: Run, tmp_path: Path, request: pytest.FixtureRequest, kind: str
) -> None:
    if kind == "file":
        target = str(unpack_file("cluster", tmp_path, EXPORT_OF_2025))
    else:
        target = restore_dump(request.getfixturevalue("server"), EXPORT_OF_2025)

    result = run("--db", target, "accounts", "show", "--year", "2025", "--json")

    assert json.loads(result.out)["file"]["is_outdated"] is False


@pytest.mark.postgresql
def test_earlier_money_is_converted_on_a_server_too(cluster: Application, server: str) -> None:
    store = Store.open(restore_dump(server, *EARLIER_MONEY))
    try:
        on_server = Application(store)
        assert read_notes(on_server) == read_notes(cluster)
        assert read_place(on_server, REFUNDED) == read_place(cluster, REFUNDED)
        assert read_bank_total(on_server) == read_bank_total(cluster)
    finally:
        store.close()
