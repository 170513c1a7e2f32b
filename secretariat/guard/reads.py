"""The facts that tie the voters of an assembly, from what the file holds already."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator
from datetime import date, datetime, timedelta

from sqlalchemy import or_, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row
from secretariat.bank.records import BankAccount, BankLine, BankMatch
from secretariat.base import formats
from secretariat.base.fields import made_from
from secretariat.base.text import bare, words
from secretariat.dues.records import Allocation, Due, Payment
from secretariat.guard.records import GuardLimits
from secretariat.guard.rows import Findings, Holder, WeighedGroup
from secretariat.guard.rules import Limits, Tie, groups_of, in_hands, links_of, own_domain, reaches
from secretariat.meetings.proxies.rules import ProxyStanding
from secretariat.meetings.records import Meeting
from secretariat.meetings.sitting.reads import sitting_sheet
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Mode, Moment
from secretariat.members.reads import present_memberships
from secretariat.members.records import Contact, ContactRole, Membership, Party
from secretariat.members.rules import PartyKind, Role

Fact = tuple[int, Tie, object, str]
_GOOD = (ProxyStanding.COUNTS, ProxyStanding.EXPECTED, ProxyStanding.SUSPENDED)
_BEYOND = (ProxyStanding.TO_REASSIGN, ProxyStanding.UNUSED)


def limits(session: Session) -> Limits:
    """The association's own, else the usual ones."""
    row = session.scalars(select(GuardLimits).order_by(GuardLimits.id)).first()
    return made_from(Limits, row) if row else Limits()


def findings(session: Session, meeting: Meeting, now: datetime, today: date) -> Findings:
    """What can be told of the voters of an assembly now; after its closing, of the room as it was then."""
    sheet, chosen = sitting_sheet(session, meeting, now=now, today=today), limits(session)
    moment, is_in_room = sheet.moment(), sheet.opened_at is not None
    voters, parties = moment.electors, {each.id: each for each in session.scalars(select(Party))}
    if is_in_room:
        hands = {each: each for each in moment.present} | dict(moment.represented)
    else:
        hands = {each: each for each in voters} | {
            each.giver_id: each.holder_id
            for each in moment.judged
            if each.standing in _GOOD and each.holder_id and each.giver_id in voters
        }
    votes = sum(voters[each].votes for each in hands)
    on = min(today, meeting.held_on)
    facts = [*_of_records(parties, voters), *_of_people(session, parties, on), *_of_payments(session, parties, on)]
    own = own_domain(association_row(session).email)
    facts = [each for each in facts if each[0] in voters and each[1:3] != (Tie.DOMAIN, own)]
    groups, weak = groups_of(links_of(facts))
    weighed = []
    for group in groups:
        held = in_hands(group.party_ids, hands)
        count = sum(voters[each].votes for each in held)
        weighed.append(
            WeighedGroup(
                group=group,
                proxies=sum(hands[each] != each for each in held),
                votes=count,
                is_over_limit=reaches(count, votes, chosen.group_percent),
                makes_quorum=is_in_room and _makes_quorum(sheet, moment, held),
            )
        )
    told = [each for each in weighed if not is_in_room or each.is_over_limit or each.makes_quorum]
    newcomers = _admitted(session, voters, meeting.held_on - timedelta(days=chosen.days))
    sponsors = links_of(each for each in facts if each[1] is Tie.SPONSOR and each[0] in newcomers)
    return Findings(
        title=meeting.title,
        held_on=meeting.held_on,
        today=today,
        statutes=sheet.statutes,
        limits=chosen,
        names={id_: each.name for id_, each in parties.items()},
        is_in_room=is_in_room,
        voters=len(voters),
        votes=votes,
        groups=tuple(sorted(told, key=lambda each: -each.votes)),
        smaller_groups=len(weighed) - len(told),
        weak_links=tuple(each for each in weak if each.tie is Tie.ADDRESS),
        newcomers=newcomers,
        is_surge=reaches(len(newcomers), len(voters), chosen.newcomers_percent),
        sponsors=tuple(each for each in sponsors if len(each.party_ids) >= chosen.sponsored),
        holders=_holders(moment, chosen.proxies),
    )


def _makes_quorum(sheet: SittingSheet, moment: Moment, held: Collection[int]) -> bool:
    quorum, statutes = moment.quorum, sheet.statutes
    counts = {Mode.ROOM: True, Mode.REMOTE: statutes.quorum_counts_remote, None: statutes.quorum_counts_represented}
    weight = sum(
        moment.electors[each].votes if quorum.counts_votes else 1 for each in held if counts[moment.present.get(each)]
    )
    return quorum.threshold is not None and quorum.counted - weight < quorum.threshold <= quorum.counted


def _holders(moment: Moment, least: int) -> tuple[Holder, ...]:
    named = defaultdict(list)
    for each in moment.judged:
        if each.holder_id is not None and each.standing in (*_GOOD, *_BEYOND):
            named[each.holder_id].append(each)
    found = (
        Holder(
            party_id=id_,
            givers=tuple(each.giver_id for each in held),
            beyond=sum(each.standing in _BEYOND for each in held),
        )
        for id_, held in named.items()
    )
    return tuple(
        sorted((each for each in found if len(each.givers) >= least or each.beyond), key=lambda each: -len(each.givers))
    )


def _admitted(session: Session, voters: Collection[int], since: date) -> dict[int, date]:
    found = session.execute(present_memberships(Membership.party_id, Membership.admitted_on, Membership.joined_on))
    days = {id_: admitted or joined or date.min for id_, admitted, joined in found if id_ in voters}
    return {id_: day for id_, day in sorted(days.items(), key=lambda each: each[1]) if day >= since}


def _account(iban: str) -> str:
    """Enough to find it again; the page is no place for a whole account number."""
    return f"IBAN … {iban[-4:]}"


def _of_records(parties: dict[int, Party], voters: Collection[int]) -> Iterator[Fact]:
    for id_ in voters:
        party = head = parties[id_]
        above = {id_}
        while head.parent_id is not None and head.parent_id not in above:
            head = parties[head.parent_id]
            above.add(head.id)
        sponsor, domain = str(party.extra.get("sponsor") or ""), own_domain(party.email)
        street = " ".join(filter(None, (party.street, party.postcode, party.city)))
        yield from (
            (id_, Tie.COMPANY, party.siret[:9], f"SIREN {formats.siren(party.siret[:9])}"),
            (id_, Tie.COMPANY, party.ridet[:7], f"RID {party.ridet[:7]}"),
            (id_, Tie.PARENT, head.id, head.name),
            (id_, Tie.DOMAIN, domain, domain),
            (id_, Tie.PAYER, party.iban, _account(party.iban)),
            (id_, Tie.ADDRESS, party.street and (words(party.street), party.postcode), street),
            (id_, Tie.SPONSOR, bare(sponsor), sponsor),
        )
        if party.kind is PartyKind.PERSON:
            yield id_, Tie.REPRESENTATIVE, id_, party.name


def _of_people(session: Session, parties: dict[int, Party], on: date) -> Iterator[Fact]:
    """Representatives only: an outside accountant is the contact of many who have nothing else in common."""
    query = (
        select(Contact.organisation_id, Contact.person_id, Contact.email)
        .join(ContactRole)
        .where(
            ContactRole.role == Role.REPRESENTATIVE,
            *(or_(kind.since.is_(None), kind.since <= on) for kind in (Contact, ContactRole)),
            *(or_(kind.until.is_(None), kind.until >= on) for kind in (Contact, ContactRole)),
        )
    )
    for firm_id, person_id, email in session.execute(query):
        domain = own_domain(email or parties[person_id].email)
        yield firm_id, Tie.REPRESENTATIVE, person_id, parties[person_id].name
        yield firm_id, Tie.DOMAIN, domain, domain


def _of_payments(session: Session, parties: dict[int, Party], on: date) -> Iterator[Fact]:
    """Who paid whose dues in two years, and from which account; a ticket site pays for all, and is nobody."""
    query = (
        select(Due.party_id, Payment.party_id, Payment.payer, BankLine.iban, BankAccount.is_online)
        .select_from(Allocation)
        .join(Due, Due.id == Allocation.due_id)
        .join(Payment, Payment.id == Allocation.payment_id)
        .outerjoin(BankMatch, BankMatch.payment_id == Payment.id)
        .outerjoin(BankLine, BankLine.id == BankMatch.line_id)
        .outerjoin(BankAccount, BankAccount.id == BankLine.account_id)
        .where(Allocation.ends_on.is_(None), Payment.paid_on > on - timedelta(days=730))
    )
    for debtor_id, payer_id, payer, iban, is_online in session.execute(query):
        if payer_id is None:
            yield debtor_id, Tie.PAYER, bare(payer), payer
        elif payer_id != debtor_id:
            yield from ((each, Tie.PAYER, payer_id, parties[payer_id].name) for each in (debtor_id, payer_id))
        if iban and not is_online:
            yield debtor_id, Tie.PAYER, iban, _account(iban)
