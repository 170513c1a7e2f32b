"""Load « Relevé du compte »: what a member or her family was asked, paid and got back, season by season."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.features.association.queries import load_currency, load_member_kind
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.queries.statement_debts import load_statement_debts
from secretariat.features.dues.queries.statement_payments import StatementPayments
from secretariat.features.dues.rows.account_statements import (
    AccountStatement,
    AccountStatementLine,
    AccountStatementSection,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.family_directory import FamilyDirectory


def load_account_statement(session: Session, party_id: int, on: date, *, with_family: bool = True) -> AccountStatement:
    """Load the account of a party, by default with the relatives who share it. Raises ``NotFoundError``."""
    family_ids = FamilyDirectory(session, on, party_id).find_account_sharer_ids(party_id)
    query = select(Party.id, Party.name).where(Party.id.in_(family_ids)).order_by(Party.sort_key, Party.id)
    names = dict(session.execute(query).all())
    if party_id not in names:
        raise NotFoundError(N_("This member no longer exists."))

    party_ids = family_ids if with_family else {party_id}
    debts = load_statement_debts(session, party_ids, names, on)
    payments = StatementPayments(session, debts, party_ids, family_ids, on)

    has_seasons = not load_member_kind(session).has_organisations and load_period(session, on).starts_on.month != 1
    season_title = N_("Season {year}") if has_seasons else N_("Year {year}")

    sections = []
    for year in sorted({debt.year for debt in debts}, reverse=True):
        of_season = [debt for debt in debts if debt.year == year]
        lines = [line for debt in of_season for line in debt.lines]
        section = AccountStatementSection(
            year=year,
            title=_(season_title, year=of_season[0].season),
            lines=_sort_lines([*lines, *payments.list_lines(year)]),
            balance=sum((debt.unpaid for debt in of_season), ZERO),
        )
        sections.append(section)

    credit_lines = _sort_lines(payments.list_lines(None))
    balance = sum((line.refunded - line.paid for line in credit_lines), ZERO)
    title = pgettext("payment", "Credit")
    sections.append(AccountStatementSection(year=None, title=title, lines=credit_lines, balance=balance))

    shown_ids = {party_id, *payments.payer_ids}.union(*(debt.party_ids for debt in debts))
    return AccountStatement(
        names={id_: name for id_, name in names.items() if id_ in shown_ids},
        has_family=len(family_ids) > 1,
        on=on,
        currency=load_currency(session).code,
        sections=tuple(section for section in sections if section.lines),
        held=sum((debt.held for debt in debts), ZERO),
        coming=sum((debt.unpaid for debt in debts if debt.is_coming), ZERO),
    )


def _sort_lines(lines: Iterable[AccountStatementLine]) -> tuple[AccountStatementLine, ...]:
    """Sort lines by date. Those of one day keep their order, so a debt comes before its payment."""
    return tuple(sorted(lines, key=lambda line: line.on))
