"""Test that all that a record owes, is owed or has paid follows a merge, and returns on separation."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.association.models import PeriodLock
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.models import Receivable, Transaction
from secretariat.features.ledger.reversals import refund_credit
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import PaymentMethod, ReceivableKind
from secretariat.features.members.rules.errors import InUseError
from tests.helpers.services import event_tickets
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.duplicates_sample import merge, prepare_duplicates
from tests.helpers.services.other_money import add_claim, add_gift
from tests.helpers.services.privacy_sample import add_person_member
from tests.helpers.services.tickets_sample import prepare_workshop, registrations_by_name
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.both_databases


def check_claim_and_gift_follow_and_return(
    app: Application, *, kept_id: int, absorbed_id: int, claim: int, gift: int, booked_to: int | None
) -> None:
    """Merge two records, check who holds the claim and the gift, then check that separating restores every table."""
    before = dump_tables(app.store)
    effects = app.merge.compare(kept_id, absorbed_id).effects
    assert "1 somme due, 1 opération comptable" in [effect.title for effect in effects]

    merge_id = merge(app, kept_id, absorbed_id)
    others = ReceivableFilter(party_id=kept_id, kinds=(ReceivableKind.OTHER,))
    assert [row.id for row in app.ledger.receivables(others)] == [claim]
    assert gift in [row.id for row in app.ledger.transactions(TransactionFilter(party_id=kept_id))]
    with app.store.read() as unit:
        assert unit.get(Receivable, claim).booked_to == booked_to
        assert unit.get(Transaction, gift).booked_to == booked_to

    returns = app.merge.preview_unmerge(merge_id).returns
    assert {"1 somme due", "1 opération comptable"} <= {effect.title for effect in returns}
    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


def test_a_claim_and_a_gift_follow_the_merge_and_return(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    claim = add_claim(app, duplicates.new, date(2027, 3, 2))
    gift = add_gift(app, 50, date(2027, 3, 3), party_id=duplicates.new)

    check_claim_and_gift_follow_and_return(
        app, kept_id=duplicates.old, absorbed_id=duplicates.new, claim=claim, gift=gift, booked_to=None
    )


def test_a_claim_and_a_gift_of_a_locked_period_follow_but_stay_booked_to_the_absorbed_record(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    claim = add_claim(app, duplicates.new, date(2027, 3, 2))
    gift = add_gift(app, 50, date(2027, 3, 3), party_id=duplicates.new)
    with app.store.write("Locked") as unit:
        unit.add(PeriodLock(until=date(2027, 3, 31), locked_on=app.today, locked_by=""))

    check_claim_and_gift_follow_and_return(
        app, kept_id=duplicates.old, absorbed_id=duplicates.new, claim=claim, gift=gift, booked_to=duplicates.new
    )


def test_a_held_cheque_returns_to_its_own_due(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    pay(app, duplicates.new, 100, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 9, 1))
    before = dump_tables(app.store)
    app.merge.unmerge(merge(app, duplicates.old, duplicates.new))
    assert dump_tables(app.store) == before


def test_a_duplicate_due_stays_cancelled_once_its_money_was_refunded(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    payment_id = pay(app, duplicates.new, 100)
    merge_id = merge(app, duplicates.old, duplicates.new)
    with app.store.write("Refunded") as unit:
        refund_credit(unit, payment_id, Decimal(100), app.today, PaymentMethod.TRANSFER)

    assert "reste annulé" in app.merge.preview_unmerge(merge_id).stays[-1].title
    app.merge.unmerge(merge_id)
    assert [(due.is_cancelled, due.paid) for due in app.dues.member_dues(duplicates.new)] == [(True, 0)]
    assert app.ledger.count_unbalanced() == 0


def test_of_two_registrations_for_one_event_the_paid_one_is_kept(app: Application) -> None:
    event_id = prepare_workshop(app)
    kept = add_person_member(app, "Anne", "Roy")
    absorbed = add_person_member(app, "Anna", "Roy")
    for person_id in (kept, absorbed):
        app.events.register(RegisterParticipant(event_id=event_id, person_id=person_id))
    paid = event_tickets.pay(app, registrations_by_name(app, event_id)["Anna Roy"], 10)
    before = dump_tables(app.store)

    merge_id = merge(app, kept, absorbed)
    rows = [row for row in app.events.registrations(event_id) if row.person_id == kept and row.state != "cancelled"]
    assert [(row.id, row.paid) for row in rows] == [(paid.id, 10)]

    app.merge.unmerge(merge_id)
    assert dump_tables(app.store)["split"] == before["split"]
    assert all(row.state != "cancelled" for row in app.events.registrations(event_id))


def test_a_member_who_gave_or_is_owed_money_is_not_deleted(app: Application) -> None:
    prepare_duplicates(app)
    giver = add_person_member(app, "Anne", "Roy")
    volunteer = add_person_member(app, "Luc", "Bel")
    add_gift(app, 20, party_id=giver)
    add_claim(app, volunteer)
    for party_id in (giver, volunteer):
        with pytest.raises(InUseError, match="des paiements"):
            app.members.delete_members([party_id])


def test_the_journal_of_a_member_shows_gifts_and_claims(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    add_gift(app, 20, party_id=duplicates.new)
    add_claim(app, duplicates.new)
    details = {line.key.partition(":")[0]: line.detail for line in app.overview.load_record(duplicates.new).journal}
    assert details["transaction"] == "Dons"
    assert "à payer par l’association" in details["receivable"]
