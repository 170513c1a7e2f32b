"""Record, validate, assign and withdraw the proxies of a meeting."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from datetime import datetime

from secretariat.core.errors import UserError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.live_meeting.service.service_base import LiveMeetingServiceBase, lock_meeting
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.proxies import queries as proxy_queries
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.proxies.models import Proxy, ProxyAssignment
from secretariat.features.meetings.proxies.rows import ProxiesDetail, ProxyRow
from secretariat.features.meetings.proxies.rules import ASSIGNABLE_STATUSES, VALID_PROXY_STATUSES, ProxyStatus
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable
from secretariat.features.meetings.voting.vote_times import load_voting_progress
from secretariat.features.members.models import Party

_ACCEPTED_STATUSES = frozenset({ProxyStatus.COUNTS, ProxyStatus.EXPECTED, ProxyStatus.IN_POT, ProxyStatus.TO_REASSIGN})


class InvalidProxyError(UserError):
    """The proxy would not count, or its status does not allow the action."""


class NoProxyToDistributeError(UserError):
    """No proxy needs a holder, or nobody present may hold another one."""


class ProxiesService(LiveMeetingServiceBase):
    """Manage the proxies of a meeting."""

    def detail(self, meeting_id: int, at: datetime | None = None) -> ProxiesDetail:
        """Return all proxies of a meeting with their status at a given time (default now)."""
        with self._store.read() as unit:
            return self._load_proxies_detail(unit, unit.get(Meeting, meeting_id), at)

    def record(self, command: RecordProxy, *, even_if_void: bool = False) -> ProxyRow:
        """Record a received proxy. Raises ``InvalidProxyError`` if it would not count.

        With ``even_if_void`` it is recorded anyway: it is listed with the reason and carries no vote.
        """
        assert command.giver_id is not None
        with self._store.write("") as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_meeting_editable(meeting)
            giver = unit.get(Party, command.giver_id).name
            unit.label(N_("Proxy of {name} recorded"), name=giver)
            received_at = command.received_at or unit.now
            self._check_after_last_vote(unit, meeting, received_at)
            proxy = unit.add(
                copy_fields(
                    Proxy,
                    command,
                    meeting_id=meeting.id,
                    received_at=received_at,
                    instructions=dict(command.instructions),
                )
            )
            row = next(
                row for row in self._load_proxies_detail(unit, meeting, proxy.received_at).rows if row.id == proxy.id
            )
            if row.standing not in _ACCEPTED_STATUSES and not even_if_void:
                raise InvalidProxyError(
                    N_("The proxy of {name} is not valid: {reason}."),
                    name=giver,
                    reason=_(row.standing.label),
                )
            return row

    def assign(self, proxy_id: int, holder_id: int, version: int | None = None) -> None:
        """Assign a blank proxy, or one that its holder cannot use, to another holder."""
        with self._store.write("") as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = lock_meeting(unit, proxy.meeting_id)
            check_meeting_editable(meeting)
            giver, holder = unit.get(Party, proxy.giver_id).name, unit.get(Party, holder_id).name
            unit.label(N_("Proxy of {name} given to {holder}"), name=giver, holder=holder)
            before = next(row for row in self._load_proxies_detail(unit, meeting).rows if row.id == proxy_id)
            if before.standing not in ASSIGNABLE_STATUSES:
                raise InvalidProxyError(
                    N_("The proxy of {name} cannot be assigned: {reason}."),
                    name=giver,
                    reason=_(before.standing.label),
                )
            _add_assignment(unit, proxy, holder_id)
            after = next(row for row in self._load_proxies_detail(unit, meeting).rows if row.id == proxy_id)
            if after.standing not in VALID_PROXY_STATUSES:
                raise InvalidProxyError(
                    N_("{holder} cannot hold the proxy of {name}: {reason}."),
                    name=giver,
                    holder=holder,
                    reason=_(after.standing.label),
                )

    def distribute(self, meeting_id: int) -> int:
        """Distribute the unassigned proxies evenly among the voters present; return how many were assigned."""
        with self._store.write(N_("Proxies shared among those present")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            check_meeting_editable(meeting)
            detail = self._load_live_detail(unit, meeting)
            snapshot = detail.snapshot(unit.now)
            proxy_counts = Counter(snapshot.all_represented.values())
            held = {party_id: proxy_counts[party_id] for party_id in snapshot.present}
            waiting = [proxy for proxy in snapshot.evaluated_proxies if proxy.standing in ASSIGNABLE_STATUSES]
            limit = detail.statutes.max_proxies
            shared = 0
            for proxy in waiting:
                eligible_ids = [
                    party_id
                    for party_id, count in held.items()
                    if party_id != proxy.giver_id and (limit is None or count < limit)
                ]
                if not eligible_ids:
                    break
                holder_id = min(
                    eligible_ids, key=lambda party_id: (held[party_id], snapshot.electors[party_id].sort_key, party_id)
                )
                _add_assignment(unit, unit.load(Proxy, proxy.proxy_id), holder_id)
                held[holder_id] += 1
                shared += 1
            if not shared:
                raise NoProxyToDistributeError(
                    N_("No proxy was shared. Either none is left to assign, or those present already hold the maximum.")
                )
            return shared

    def withdraw(self, proxy_id: int, reason: str = "", version: int | None = None) -> None:
        """Withdraw a proxy at its giver's request. The proxy stays in the list."""
        with self._store.write("") as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            check_meeting_editable(unit.get(Meeting, proxy.meeting_id))
            unit.label(N_("Proxy of {name} withdrawn"), name=unit.get(Party, proxy.giver_id).name)
            if proxy.withdrawn_at is not None:
                raise InvalidProxyError(N_("This proxy was already withdrawn."))
            proxy.withdrawn_at, proxy.withdrawal_reason = unit.now, reason.strip()

    def remove(self, proxy_id: int, version: int | None = None) -> None:
        """Delete a proxy entered by mistake."""
        with self._store.write("") as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = unit.get(Meeting, proxy.meeting_id)
            check_meeting_editable(meeting)
            name = unit.get(Party, proxy.giver_id).name
            unit.label(N_("Proxy of {name} removed"), name=name)
            decided_at = load_voting_progress(unit.session, meeting.id).decided_at
            if decided_at is not None and proxy.received_at < decided_at:
                raise InvalidProxyError(
                    N_("The proxy of {name} cannot be deleted because a vote was held since. Withdraw it instead."),
                    name=name,
                )
            for assignment in proxy_queries.load_assignment_records(unit.session, proxy_id):
                unit.delete(assignment)
            unit.delete(proxy)

    def _load_proxies_detail(self, unit: ReadUnit, meeting: Meeting, at: datetime | None = None) -> ProxiesDetail:
        detail = self._load_live_detail(unit, meeting)
        snapshot = detail.snapshot(at)
        electors = {elector.party_id: elector for elector in detail.electors}
        records = {row.id: row for row in proxy_queries.load_proxy_records(unit.session, meeting.id)}

        def get_name(party_id: int | None, fallback: str = "") -> str:
            if party_id is None:
                return fallback
            return electors[party_id].name if party_id in electors else unit.get(Party, party_id).name

        rows = []
        for evaluated in snapshot.evaluated_proxies:
            record = records[evaluated.proxy_id]
            giver = electors.get(record.giver_id)
            holder = get_name(evaluated.holder_id, record.holder_name)
            original_holder = get_name(record.holder_id, record.holder_name)
            rows.append(
                copy_fields(
                    ProxyRow,
                    record,
                    giver=get_name(record.giver_id),
                    giver_number=giver.number if giver else "",
                    giver_votes=giver.votes if giver else 0,
                    sort_key=giver.sort_key if giver else "",
                    holder_id=evaluated.holder_id,
                    holder=holder,
                    original_holder="" if original_holder == holder else original_holder,
                    standing=evaluated.standing,
                )
            )
        statuses = [row.standing for row in rows]
        counting = sum(status in VALID_PROXY_STATUSES for status in statuses)
        open_count = sum(status in ASSIGNABLE_STATUSES for status in statuses)
        return ProxiesDetail(
            meeting_id=meeting.id,
            limit=detail.statutes.max_proxies,
            article=_get_proxy_article(detail.statutes.articles),
            due_at=detail.proxies_due_at,
            rows=tuple(rows),
            counting=counting,
            open_count=open_count,
            refused=len(rows) - counting - open_count,
        )


def _add_assignment(unit: WriteUnit, proxy: Proxy, holder_id: int) -> None:
    unit.add(ProxyAssignment(proxy_id=proxy.id, holder_id=holder_id, at=unit.now))
    unit.touch(proxy)


def _get_proxy_article(articles: Mapping[str, str]) -> str:
    return articles.get("max_proxies") or articles.get("proxies_allowed", "")
