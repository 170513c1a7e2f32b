"""What making people anonymous would do, and what would stay: said before, since nothing undoes it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator

from sqlalchemy import select

from secretariat.bank.records import BankAccount, BankLine, BankStatement
from secretariat.base.formats import enumeration, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.books.records import Handover
from secretariat.dues.records import Due, Payment
from secretariat.mailing.records import Message
from secretariat.mailing.rules import ON_THE_WAY
from secretariat.meetings.records import Meeting
from secretariat.privacy.reads.declared import HOLDINGS, holding_of
from secretariat.privacy.reads.finding import Finding, rows_of
from secretariat.privacy.reads.gone import Values
from secretariat.privacy.reads.holdings import Fate, Holding, Law
from secretariat.privacy.reads.papers import Papers
from secretariat.privacy.records import DataRequest
from secretariat.privacy.rows import ErasurePlan
from secretariat.privacy.rules import VOUCHER_YEARS, Right, years_after
from secretariat.privacy.rules.traces import Form
from secretariat.store.base import Record

_NAMED = 4


def plan_of(found: Finding, papers: Papers) -> ErasurePlan:
    """The plan of what was found."""
    erased: Counter[str] = Counter()
    mentions = len(papers.messages) + len(papers.letters)
    for holding in HOLDINGS:
        loses = holding.goes or any(each.fate is not Fate.STAYS for each in holding.fates.values())
        own = [row for row in found.rows[holding.name].values() if loses and not found.is_kept(holding, row)]
        erased.update({_(holding.title): len(own)} if own and holding.title else {})
        mentions += sum(not found.is_kept(holding, row) for row in found.mentions[holding.name].values())
    return ErasurePlan(
        people=tuple(found.people),
        obstacles=tuple(obstacles(found)),
        erased=erased,
        mention_count=mentions,
        by_law=tuple(_by_law(found, papers)),
        shared=tuple(_shared(found)),
        documents=papers.titles(found.session),
    )


def obstacles(found: Finding) -> Iterator[str]:
    """What is to be done first."""
    names = {each.id: each.name for each in found.people}
    reasons = (reason for each in found.people for reason in filter(None, (each.obstacle, *each.other_obstacles)))
    yield from dict.fromkeys(_(said, **values) for said, values in reasons)
    for key in _owners_of(found, Message, lambda row: row["state"] in ON_THE_WAY):
        yield _("An e-mail to {name} has not left yet: let it leave, or hold it back, first.", name=names[key])
    for key in _owners_of(found, DataRequest, lambda row: row["kind"] is Right.ACCESS and not row["answered_on"]):
        yield _("{name} asked for a copy of the data: send it first.", name=names[key])


def _owners_of(found: Finding, kind: type[Record], is_meant: Callable[[Values], bool]) -> list[int]:
    name = holding_of(kind).name
    return sorted({found.owners[name][id_] for id_, row in found.rows[name].items() if is_meant(row)})


def files_of_sites(found: Finding) -> dict[int, Values]:
    """The statements of a site whose file an earlier version kept, with the answers to its form: no law keeps those."""
    kept = select(BankStatement.id).join(BankAccount).where(BankAccount.is_online, BankStatement.digest.is_not(None))
    return rows_of(found.session, holding_of(BankStatement).table, set(found.session.scalars(kept)))


def vouchers(found: Finding) -> Iterator[tuple[Holding, Values]]:
    """The files of the bank and of the accountant that tell of their money."""
    session = found.session
    lines = found.touched(holding_of(BankLine)).values()
    of_banks = {row["statement_id"] for row in lines} - files_of_sites(found).keys()
    statements = rows_of(session, holding_of(BankStatement).table, of_banks)
    yield from ((holding_of(BankStatement), row) for row in statements.values() if row["digest"])
    days = [row["booked_on"] for row in lines]
    for kind, day in ((Due, Due.called_on), (Payment, Payment.paid_on)):
        days += (row[day.key] for row in found.rows[kind.__tablename__].values())
    for row in map(dict, session.execute(select(Handover.__table__)).mappings().all()):
        if any(row["first_on"] <= day <= row["last_on"] for day in days):
            yield holding_of(Handover), row


def _by_law(found: Finding, papers: Papers) -> Iterator[str]:
    if officers := [each.name for each in found.people if each.is_officer]:
        yield _("The name of who sat on the board, with the dates of the mandate: {names}.", names=_some(officers))
    kept = [(each, row) for each in HOLDINGS for row in found.touched(each).values() if found.is_kept(each, row)]
    kept += (*papers.kept, *(each for each in vouchers(found) if found.is_kept(*each)))
    meeting_ids = {found.meeting_of[each.name][row["id"]] for each, row in kept if each.law is Law.MEETING}
    if meeting_ids:
        held = select(Meeting.title).where(Meeting.id.in_(meeting_ids)).order_by(Meeting.held_on.desc(), Meeting.id)
        yield ngettext(
            "The minutes, the attendance sheet and the pouvoirs of {count} meeting that was held: {titles}.",
            "The minutes, the attendance sheets and the pouvoirs of {count} meetings that were held: {titles}.",
            len(meeting_ids),
            titles=_some(list(found.session.scalars(held))),
        )
    for holding in (each for each in HOLDINGS if each.law is Law.VOUCHER):
        days = {row["id"]: row[holding.dated.key] for each, row in kept if each is holding and holding.dated}
        if days:
            until = short_date(years_after(max(days.values()), VOUCHER_YEARS))
            yield _("{title} ({count}): ten years, until {date}.", title=_(holding.title), count=len(days), date=until)
    if any(each.law is Law.STATUTES for each, _row in kept):
        yield _("The statutes and the identity of the association, where this name stands.")


def _shared(found: Finding) -> Iterator[str]:
    if names := found.traces.shared(Form.NAME):
        yield _(
            "Somebody else is called {names} too: where a free text does not tell which of them is meant, the name "
            "stays.",
            names=_some(names),
        )
    if kin := [each for each in found.traces.shared(Form.POLITE) if each not in names]:
        yield _(
            "Others bear the family name of {names}: after a mere “Mr” or “Ms” it stays in free texts. Read the notes "
            "and tasks of their organisation again.",
            names=_some(kin),
        )
    if values := found.traces.shared(Form.VALUE):
        yield _("What others use too stays on their own records: {values}.", values=_some(values))


def _some(names: list[str] | tuple[str, ...]) -> str:
    more = len(names) - _NAMED
    return enumeration([*names[:_NAMED], ngettext("{count} other", "{count} others", more)] if more > 1 else names)
