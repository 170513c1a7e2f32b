"""Compare statements of account with the other screens, and refund dues and places."""

from datetime import time
from decimal import Decimal

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.rows.account_statements import AccountStatement
from secretariat.features.dues.service.account_statements import AccountStatementService
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import PaymentMethod, ReceivableKind
from secretariat.features.members.queries.family_directory import FamilyDirectory
from tests.helpers.services.event_tickets import again


def load_statement(app: Application, party_id: int, *, with_family: bool = True) -> AccountStatement:
    return app.service(AccountStatementService).statement(party_id, with_family=with_family)


def check_statements_agree(app: Application) -> int:
    """Check each member's statement, alone and with her family, and return how many had a balance."""
    party_ids = [row.party_id for row in app.members.current_memberships()]
    with app.store.read() as unit:
        credits = load_credits(unit.session)
        families = {
            id_: FamilyDirectory(unit.session, app.today, id_).find_account_sharer_ids(id_) for id_ in party_ids
        }

    to_collect = [due for row in app.dues.debts_detail().rows for due in row.dues]
    # The record also lists early renewals, which « À encaisser » asks for only once their season has begun.
    early = {due.id: due for id_ in party_ids for due in app.dues.member_dues(id_) if due.called_on > app.today}
    others = app.ledger.receivables(ReceivableFilter(kinds=(ReceivableKind.TICKET, ReceivableKind.OTHER)))

    def add_up_screens(ids: set[int]) -> Decimal:
        dues = sum(due.unpaid for due in (*to_collect, *early.values()) if ids.intersection(due.party_ids))
        places = sum(debt.balance - debt.held for debt in others if debt.party_id in ids and debt.amount >= 0)
        return Decimal(dues + places - sum(credit.amount for id_ in ids for credit in credits.get(id_, ())))

    for row in app.overview.rows():
        assert row.balance == sum(due.unpaid for due in to_collect if row.id in due.party_ids), row

    count = 0
    for party_id in party_ids:
        for ids in {frozenset({party_id}), frozenset(families[party_id])}:
            statement = load_statement(app, party_id, with_family=len(ids) > 1)
            assert statement.balance == add_up_screens(set(ids)), statement
            for section in statement.sections:
                assert section.asked - section.paid + section.refunded == section.balance, section
            count += bool(statement.balance)
    return count


def lower_due(app: Application, party_id: int, amount: int, *, is_refunded: bool = True, year: int = 2026) -> None:
    """Lower a member's due to an amount from today, and by default pay the excess back by transfer."""
    method = PaymentMethod.TRANSFER if is_refunded else None
    app.dues.save_enrolment(
        SaveEnrolment(
            party_ids=(party_id,),
            year=year,
            amount=Decimal(amount),
            reason="Maladie",
            changed_on=app.today,
            refund_method=method,
        )
    )


def add_places(app: Application, prices: dict[int, int]) -> list[RegistrationRow]:
    """Register persons for an outing that takes place today; ``prices`` are by party id."""
    event = CreateEvent(title="Sortie", starts_on=app.today, starts=time(9), ends_on=app.today, ends=time(23))
    event_id = app.events.create_event(event)

    places = []
    for party_id, price in prices.items():
        app.events.register(RegisterParticipant(event_id=event_id, person_id=party_id))
        place = next(row for row in app.events.registrations(event_id) if row.person_id == party_id)
        app.tickets.edit_registration(
            EditRegistration(registration_id=place.id, version=place.version, name=place.name, price=Decimal(price))
        )
        places.append(again(app, place))
    return places
