"""Provide the service that reports the links between an assembly's voters, and saves its thresholds.

The report is computed each time and never stored (decision 060).
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, document_language
from secretariat.core.mail_domains import get_private_domain
from secretariat.core.text_normalization import name_key, split_words
from secretariat.db.statement_cache import alias
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_association
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.dues.models import Due
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Account, Payment, Split
from secretariat.features.ledger.queries.allocations import original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.live_meeting import load_live_meeting_detail
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.presence import PresenceSnapshot, count_quorum
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.members.models import Contact, ContactRole, Membership, Party
from secretariat.features.members.queries.company_groups import load_company_groups
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.members import ContactRoleKind, PartyKind
from secretariat.features.related_members import text as related_members_text
from secretariat.features.related_members.commands import SetRelatedMembersLimits
from secretariat.features.related_members.documents import write_findings
from secretariat.features.related_members.models import RelatedMembersSettings
from secretariat.features.related_members.rows import RelatedVotersReport, ReportedProxyHolder, VoterGroupWeight
from secretariat.features.related_members.rules import (
    MemberFact,
    MemberRelationKind,
    RelatedMemberGroup,
    RelatedMembersLimits,
    find_controlled_voters,
    find_shared_facts,
    group_related_members,
    reaches_percent,
)
from secretariat.pdf.atomic_file_output import Target

_VALID_PROXY_STATES = (ProxyStatus.COUNTS, ProxyStatus.EXPECTED, ProxyStatus.SUSPENDED)
_EXCESS_PROXY_STATES = (ProxyStatus.TO_REASSIGN, ProxyStatus.UNUSED)
_PAYMENT_HISTORY = timedelta(days=730)
_SIREN_LENGTH = 9
_RID_LENGTH = 7


class AssemblyRequiredError(UserError):
    """Raised when the report is requested for a meeting that is not a general assembly."""


def find_report_settings(session: Session) -> RelatedMembersSettings | None:
    """Return the record of the thresholds, or None while the association has the defaults."""
    return session.scalars(select(RelatedMembersSettings).order_by(RelatedMembersSettings.id)).first()


def load_report_limits(session: Session) -> RelatedMembersLimits:
    """Load the association's thresholds for the related members report, or the defaults."""
    row = find_report_settings(session)
    if row is None:
        return RelatedMembersLimits()
    return RelatedMembersLimits(
        group_percent=row.group_percent,
        newcomers_percent=row.newcomers_percent,
        days=row.days,
        sponsored=row.sponsored,
        proxies=row.proxies,
    )


def load_related_voters(session: Session, meeting: Meeting, now: datetime, today: date) -> RelatedVotersReport:
    """Analyse an assembly's voters for related groups, recent admissions and concentrated proxies.

    For a closed assembly, the attendance at its closing is used.
    """
    detail = load_live_meeting_detail(session, meeting, now=now, today=today)
    thresholds = load_report_limits(session)
    presence = detail.snapshot()
    is_in_room = detail.opened_at is not None
    voters = presence.electors
    holder_by_voter = _map_voters_to_holders(presence, is_in_room=is_in_room)
    votes = sum(voters[voter_id].votes for voter_id in holder_by_voter)

    parties = {party.id: party for party in session.scalars(select(Party))}
    facts = load_voter_facts(session, parties, voters, min(today, meeting.held_on))
    groups, weak = group_related_members(find_shared_facts(facts))

    weights = [
        _weigh_group(
            group, detail, presence, holder_by_voter, total_votes=votes, limit_percent=thresholds.group_percent
        )
        for group in groups
    ]
    # Once the meeting is open, the groups that reach no threshold are only counted.
    reported = [weight for weight in weights if not is_in_room or weight.is_over_limit or weight.makes_quorum]

    since = meeting.held_on - timedelta(days=thresholds.days)
    newcomers = _load_recent_admissions(session, voters, since, meeting.held_on)
    sponsors = find_shared_facts(
        fact for fact in facts if fact.kind is MemberRelationKind.SPONSOR and fact.party_id in newcomers
    )

    return RelatedVotersReport(
        title=meeting.title,
        held_on=meeting.held_on,
        today=today,
        statutes=detail.statutes,
        limits=thresholds,
        names={id_: party.name for id_, party in parties.items()},
        is_in_room=is_in_room,
        voters=len(voters),
        votes=votes,
        groups=tuple(sorted(reported, key=lambda weight: -weight.votes)),
        smaller_groups=len(weights) - len(reported),
        weak_links=tuple(link for link in weak if link.kind is not MemberRelationKind.SPONSOR),
        newcomers=newcomers,
        is_surge=reaches_percent(len(newcomers), len(voters), thresholds.newcomers_percent),
        sponsors=tuple(link for link in sponsors if len(link.party_ids) >= thresholds.sponsored),
        holders=_find_proxy_holders(presence, thresholds.proxies),
    )


def _weigh_group(
    group: RelatedMemberGroup,
    detail: LiveMeetingDetail,
    presence: PresenceSnapshot,
    holder_by_voter: Mapping[int, int],
    *,
    total_votes: int,
    limit_percent: int,
) -> VoterGroupWeight:
    """Count the votes and proxies that a group's members cast, and compare them with the limit and the quorum."""
    controlled_ids = find_controlled_voters(group.party_ids, holder_by_voter)
    group_votes = sum(presence.electors[voter_id].votes for voter_id in controlled_ids)
    is_in_room = detail.opened_at is not None
    return VoterGroupWeight(
        group=group,
        proxies=sum(holder_by_voter[voter_id] != voter_id for voter_id in controlled_ids),
        votes=group_votes,
        is_over_limit=reaches_percent(group_votes, total_votes, limit_percent),
        makes_quorum=is_in_room and _is_needed_for_quorum(detail, presence, controlled_ids),
    )


def _map_voters_to_holders(presence: PresenceSnapshot, *, is_in_room: bool) -> dict[int, int]:
    """Map each voter who takes part to who casts the votes. Before the meeting opens, everybody is expected."""
    if is_in_room:
        return {voter_id: voter_id for voter_id in presence.present} | dict(presence.represented)

    holder_by_voter = {voter_id: voter_id for voter_id in presence.electors}
    for proxy in presence.evaluated_proxies:
        if proxy.standing in _VALID_PROXY_STATES and proxy.holder_id and proxy.giver_id in presence.electors:
            holder_by_voter[proxy.giver_id] = proxy.holder_id
    return holder_by_voter


def load_voter_facts(
    session: Session, parties: dict[int, Party], voters: Collection[int], on: date
) -> list[MemberFact]:
    """Load the facts that could link the voters on a date: from their records, groups, representatives and payments."""
    facts = list(_iter_record_facts(parties, voters))
    for party_id, group in load_company_groups(session).items():
        facts.append(MemberFact(party_id, MemberRelationKind.PARENT, group.id, group.name))
    facts += _iter_representative_facts(session, parties, on)
    facts += _iter_payment_facts(session, parties, on)

    # Members who use the association's own e-mail domain are not linked by it.
    own_domain = (MemberRelationKind.DOMAIN, get_private_domain(load_association(session).email))
    facts = [fact for fact in facts if fact.party_id in voters and (fact.kind, fact.key) != own_domain]
    return facts + _list_namesake_facts(facts, parties)


def _is_needed_for_quorum(detail: LiveMeetingDetail, presence: PresenceSnapshot, voter_ids: Collection[int]) -> bool:
    """Return whether the quorum is reached, but would not be without some voters."""
    roll = detail.with_roll_at(presence.at)
    votes = {elector.party_id: elector.votes for elector in roll.electors if elector.party_id in voter_ids}
    weight = count_quorum(roll.figures, votes, {**presence.present, **presence.guests}, presence.represented).counted
    quorum = presence.quorum
    return quorum.threshold is not None and quorum.counted - weight < quorum.threshold <= quorum.counted


def _find_proxy_holders(presence: PresenceSnapshot, threshold: int) -> tuple[ReportedProxyHolder, ...]:
    """Return who holds at least ``threshold`` proxies or more than the statutes allow, the most proxies first."""
    proxies_by_holder = defaultdict(list)
    for proxy in presence.evaluated_proxies:
        if proxy.holder_id is not None and proxy.standing in (*_VALID_PROXY_STATES, *_EXCESS_PROXY_STATES):
            proxies_by_holder[proxy.holder_id].append(proxy)

    holders = []
    for holder_id, proxies in proxies_by_holder.items():
        excess_count = sum(proxy.standing in _EXCESS_PROXY_STATES for proxy in proxies)
        if len(proxies) >= threshold or excess_count:
            givers = tuple(proxy.giver_id for proxy in proxies)
            holders.append(ReportedProxyHolder(party_id=holder_id, givers=givers, beyond=excess_count))
    return tuple(sorted(holders, key=lambda holder: -len(holder.givers)))


def _load_recent_admissions(session: Session, voters: Collection[int], since: date, held_on: date) -> dict[int, date]:
    """Load the date of admission of each voter admitted on or after ``since``, by party id, earliest first.

    Only the membership held on ``held_on`` counts. Without a date of admission, its date of joining is used.
    """
    membership_ids = {member.membership_id for member in load_members_on(session, held_on, list(voters)).values()}
    query = select(Membership.id, Membership.party_id, Membership.admitted_on, Membership.joined_on)

    admissions = {}
    for membership in session.execute(query):
        admitted_on = membership.admitted_on or membership.joined_on
        if membership.id in membership_ids and admitted_on is not None and admitted_on >= since:
            admissions[membership.party_id] = admitted_on

    return {party_id: admissions[party_id] for party_id in sorted(admissions, key=admissions.__getitem__)}


def _mask_iban(iban: str) -> str:
    """Keep only the last four characters: the report must not show a full account number."""
    return f"IBAN … {iban[-4:]}"


def _iter_record_facts(parties: dict[int, Party], voters: Collection[int]) -> Iterator[MemberFact]:
    """Yield the facts in each voter's own record. A person is her own representative."""
    for party_id in voters:
        party = parties[party_id]
        siren = party.siret[:_SIREN_LENGTH]
        rid = party.ridet[:_RID_LENGTH]
        yield MemberFact(party_id, MemberRelationKind.COMPANY, siren, f"SIREN {locale_formatting.format_siren(siren)}")
        yield MemberFact(party_id, MemberRelationKind.COMPANY, rid, f"RID {rid}")

        domain = get_private_domain(party.email)
        yield MemberFact(party_id, MemberRelationKind.DOMAIN, domain, domain)
        yield MemberFact(party_id, MemberRelationKind.PAYER, party.iban, _mask_iban(party.iban))
        if party.street:
            address = " ".join(filter(None, (party.street, party.postcode, party.city)))
            yield MemberFact(party_id, MemberRelationKind.ADDRESS, (split_words(party.street), party.postcode), address)

        sponsor = str(party.extra.get("sponsor") or "")
        yield MemberFact(party_id, MemberRelationKind.SPONSOR, name_key(sponsor), sponsor)
        if party.kind is PartyKind.PERSON:
            yield MemberFact(party_id, MemberRelationKind.REPRESENTATIVE, party_id, party.name)


def _iter_representative_facts(session: Session, parties: dict[int, Party], on: date) -> Iterator[MemberFact]:
    """Yield each organisation's representatives on a date, and their e-mail domains.

    Other contacts are ignored, because an outside accountant may be a contact of unrelated members.
    """
    query = (
        select(Contact.organisation_id, Contact.person_id, Contact.email)
        .join(ContactRole)
        .where(
            ContactRole.role == ContactRoleKind.REPRESENTATIVE,
            *(or_(kind.since.is_(None), kind.since <= on) for kind in (Contact, ContactRole)),
            *(or_(kind.until.is_(None), kind.until >= on) for kind in (Contact, ContactRole)),
        )
    )
    for firm_id, person_id, email in session.execute(query):
        domain = get_private_domain(email or parties[person_id].email)
        yield MemberFact(firm_id, MemberRelationKind.REPRESENTATIVE, person_id, parties[person_id].name)
        yield MemberFact(firm_id, MemberRelationKind.DOMAIN, domain, domain)


def _list_namesake_facts(facts: Sequence[MemberFact], parties: dict[int, Party]) -> list[MemberFact]:
    """List the representatives who share their name with another record, which may be the same person's."""
    by_name = defaultdict(list)
    for fact in facts:
        if fact.kind is MemberRelationKind.REPRESENTATIVE:
            by_name[name_key(fact.display_text)].append(fact)

    namesakes: list[MemberFact] = []
    for key, same_name in by_name.items():
        person_ids = {fact.key for fact in same_name}
        has_company = any(parties[fact.party_id].kind is PartyKind.ORGANISATION for fact in same_name)
        if has_company and len(person_ids) > 1:
            name = same_name[0].display_text
            namesakes += [MemberFact(fact.party_id, MemberRelationKind.NAMESAKE, key, name) for fact in same_name]
    return namesakes


def _iter_payment_facts(session: Session, parties: dict[int, Party], on: date) -> Iterator[MemberFact]:
    """Yield the payer and bank account of the dues paid in the last two years.

    A ticket site's account is ignored because it pays for everybody.
    """
    payment = alias(Payment, "original")
    columns = (Due.party_id, payment.party_id, payment.payer, BankLine.iban, Account.kind)
    query = (
        select_splits(*columns)
        .join(Due, Due.id == Split.receivable_id)
        .join(payment, payment.id == original_payment_id())
        .outerjoin(BankMatch, BankMatch.transaction_id == payment.id)
        .outerjoin(BankLine, BankLine.id == BankMatch.line_id)
        .outerjoin(Account, Account.id == BankLine.account_id)
        .where(payment.cancelled_on.is_(None), payment.paid_on > on - _PAYMENT_HISTORY)
        .group_by(payment.id, *columns)
        .having(func.sum(Split.amount) > 0)
    )

    for debtor_id, payer_id, payer, iban, account_kind in session.execute(query):
        if payer_id is None:
            yield MemberFact(debtor_id, MemberRelationKind.PAYER, name_key(payer), payer)
        elif payer_id != debtor_id:
            for party_id in (debtor_id, payer_id):
                yield MemberFact(party_id, MemberRelationKind.PAYER, payer_id, parties[payer_id].name)
        if iban and account_kind is not AccountKind.ONLINE:
            yield MemberFact(debtor_id, MemberRelationKind.PAYER, iban, _mask_iban(iban))


class RelatedMembersService(BaseService):
    """Compute and print the related members report, and set its thresholds."""

    def findings(self, meeting_id: int) -> RelatedVotersReport:
        """Return the relations between the voters of an assembly.

        Raises ``AssemblyRequiredError`` or ``NotFoundError``.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.kind not in ASSEMBLIES:
                raise AssemblyRequiredError(N_("Links between voters apply to a general assembly. Choose one first."))
            return load_related_voters(unit.session, meeting, self._store.clock.now(), self._today(unit))

    @document_language()
    def print_findings(self, target: Target, meeting_id: int) -> int:
        """Write the report for the executive committee as PDF and return its page count; no copy is kept.

        Raises ``AssemblyRequiredError`` for a meeting that is not a general assembly.
        """
        findings = self.findings(meeting_id)
        with self._store.read() as unit:
            head = build_letterhead(
                association.load_association_detail(unit.session), association.load_logo(unit.session)
            )
        return write_findings(
            target,
            head,
            related_members_text.get_report_title(),
            caution=related_members_text.get_report_disclaimer(),
            basis=related_members_text.format_report_basis(findings),
            chapters=related_members_text.build_report_chapters(findings),
        )

    def set_limits(self, command: SetRelatedMembersLimits) -> None:
        """Set the thresholds from which the report highlights a finding."""
        with self._store.write(N_("Thresholds for links between voters changed")) as unit:
            check_value_unchanged(command.over, load_report_limits(unit.session))
            row = find_report_settings(unit.session) or RelatedMembersSettings()
            _fill_limits(row, command)
            unit.add(row)


def _fill_limits(row: RelatedMembersSettings, command: SetRelatedMembersLimits) -> None:
    # The command has refused an empty field.
    assert command.group_percent is not None
    assert command.newcomers_percent is not None
    assert command.days is not None
    assert command.sponsored is not None
    assert command.proxies is not None

    row.group_percent = command.group_percent
    row.newcomers_percent = command.newcomers_percent
    row.days = command.days
    row.sponsored = command.sponsored
    row.proxies = command.proxies
