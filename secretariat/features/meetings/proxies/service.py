"""Record, validate, assign and withdraw the proxies of a meeting."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy, ProxyAssignment
from secretariat.features.meetings.proxies.blank_proxies import settle_blank_proxies
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.proxies.mutations import (
    add_proxy,
    changing_attendance,
    delete_proxy,
)
from secretariat.features.meetings.proxies.rows import ProxiesDetail, ProxyRow
from secretariat.features.meetings.queries import proxies as proxy_queries
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
)
from secretariat.features.meetings.queries.vote_order import find_last_decided_vote, load_vote_order
from secretariat.features.meetings.rules.proxies import (
    ASSIGNABLE_STATUSES,
    VALID_PROXY_STATUSES,
    EvaluatedProxy,
    ProxyStatus,
)
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_keys import OPENING_KEY
from secretariat.features.meetings.service_base import (
    MeetingsServiceBase,
    check_meeting_editable,
    lock_meeting,
)
from secretariat.features.members.models import Party

_ACCEPTED_STATUSES = frozenset(
    {ProxyStatus.COUNTS, ProxyStatus.USED_ONLINE, ProxyStatus.EXPECTED, ProxyStatus.HOLDER_ABSENT, *ASSIGNABLE_STATUSES}
)


class InvalidProxyError(UserError):
    """The proxy would not count, or its status does not allow the action."""


class NoProxyToDistributeError(UserError):
    """No proxy needs a holder, or nobody present may hold another one."""


class ProxiesService(MeetingsServiceBase):
    """Manage the proxies of a meeting.

    Every change raises ``MinutesLockedError`` once the minutes are finished, and ``MeetingEndedError`` if the meeting
    was cancelled.
    """

    def detail(self, meeting_id: int) -> ProxiesDetail:
        """Return all proxies of a meeting, as they stand after every arrival and departure."""
        with self._store.read() as unit:
            return self._load_proxies_detail(unit, unit.get(Meeting, meeting_id))

    def record(self, command: RecordProxy, *, even_if_void: bool = False) -> ProxyRow:
        """Record a received proxy. Raises ``InvalidProxyError`` if it would not count.

        With ``even_if_void`` it is recorded anyway: it is listed with the reason and carries no vote.
        """
        assert command.giver_id is not None
        with self._store.write() as unit:
            meeting = lock_meeting(unit, command.meeting_id)
            giver = unit.get(Party, command.giver_id).name
            unit.label(N_("Proxy of {name} recorded"), name=giver)

            statutes = load_meeting_statutes(unit.session, meeting).with_blank_proxies(meeting.blank_proxies)
            asks_policy = (
                command.holder_id is None and statutes.proxies_allowed and not statutes.specifies("blank_proxies")
            )
            with self._changing_proxies(unit, meeting):
                if asks_policy:
                    settle_blank_proxies(unit.session, meeting)
                proxy = add_proxy(unit, meeting, command, self._today(unit))
            row = self._load_proxy_row(unit, meeting, proxy.id)

            if asks_policy and row.standing is ProxyStatus.BLANK_VOID:
                return row  # A refusal would roll the answer back.
            if row.standing not in _ACCEPTED_STATUSES and not even_if_void:
                raise InvalidProxyError(
                    N_("The proxy of {name} is not valid: {reason}."),
                    name=giver,
                    reason=_(row.standing.label),
                )
            return row

    def change_blank_policy(self, meeting_id: int) -> None:
        """Ask again what becomes of blank proxies when the statutes do not say."""
        with self._store.write(N_("Rule for blank proxies changed")) as unit:
            meeting = lock_meeting(unit, meeting_id)
            with self._changing_proxies(unit, meeting):
                settle_blank_proxies(unit.session, meeting)

    def assign(self, proxy_id: int, holder_id: int, version: int | None = None) -> None:
        """Assign a blank proxy, or one that its holder cannot use, to another holder.

        Raises ``InvalidProxyError`` if the proxy needs no holder, or would not count with this one.
        """
        with self._store.write() as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = lock_meeting(unit, proxy.meeting_id)
            before = self._load_proxy_row(unit, meeting, proxy_id)
            giver = before.giver
            if before.standing not in ASSIGNABLE_STATUSES:
                raise InvalidProxyError(
                    N_("The proxy of {name} cannot be assigned: {reason}."),
                    name=giver,
                    reason=_(before.standing.label),
                )

            with self._changing_proxies(unit, meeting):
                self._hand_over(unit, meeting, proxy, before, holder_id)

            after = self._load_proxy_row(unit, meeting, proxy_id)
            unit.label(N_("Proxy of {name} given to {holder}"), name=giver, holder=after.holder)
            if after.standing not in VALID_PROXY_STATUSES:
                raise InvalidProxyError(
                    N_("{holder} cannot hold the proxy of {name}: {reason}."),
                    name=giver,
                    holder=after.holder,
                    reason=_(after.standing.label),
                )

    def distribute(self, meeting_id: int) -> int:
        """Distribute the unassigned proxies evenly among the voters present; return how many were assigned.

        Raises ``NoProxyToDistributeError`` if none could be assigned.
        """
        with self._store.write(N_("Proxies shared among those present")) as unit:
            meeting = lock_meeting(unit, meeting_id)

            attendance = load_attendance_list(unit.session, meeting, self._today(unit))
            snapshot = attendance.at_end()
            get_person = attendance.context.get_person
            limit = attendance.context.statutes.max_proxies
            held_counts = Counter(map(get_person, snapshot.all_represented.values()))
            present_ids = [party_id for party_id in snapshot.electors if party_id in snapshot.present]  # by name
            waiting = [proxy for proxy in snapshot.evaluated_proxies if proxy.standing in ASSIGNABLE_STATUSES]

            assigned_count = 0
            with self._changing_proxies(unit, meeting):
                for proxy in waiting:
                    others = (party_id for party_id in present_ids if party_id != proxy.giver_id)
                    holder_id = min(others, key=lambda party_id: held_counts[get_person(party_id)], default=None)
                    if holder_id is None or (limit is not None and held_counts[get_person(holder_id)] >= limit):
                        break
                    self._hand_over(unit, meeting, unit.load(Proxy, proxy.proxy_id), proxy, holder_id)
                    held_counts[get_person(holder_id)] += 1
                    assigned_count += 1

            if not assigned_count:
                raise NoProxyToDistributeError(
                    N_("No proxy was shared. Either none is left to assign, or those present already hold the maximum.")
                )
            return assigned_count

    def withdraw(self, proxy_id: int, version: int | None = None) -> None:
        """Withdraw a proxy at its giver's request. The proxy stays in the list.

        Raises ``InvalidProxyError`` if it is already withdrawn.
        """
        with self._store.write() as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = unit.get(Meeting, proxy.meeting_id)
            unit.label(N_("Proxy of {name} withdrawn"), name=unit.get(Party, proxy.giver_id).name)

            if proxy.withdrawn_at is not None:
                raise InvalidProxyError(N_("This proxy was already withdrawn."))
            with self._changing_proxies(unit, meeting):
                proxy.withdrawn_at = unit.now

    def overrule(self, proxy_id: int, version: int | None = None) -> None:
        """Count a void proxy all the same, which the minutes state.

        Raises ``InvalidProxyError`` if the proxy would still not count.
        """
        with self._store.write() as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = lock_meeting(unit, proxy.meeting_id)
            name = unit.get(Party, proxy.giver_id).name
            unit.label(N_("Proxy of {name} counted anyway"), name=name)

            with self._changing_proxies(unit, meeting):
                proxy.overruled_at = proxy.overruled_at or unit.now

            if self._load_proxy_row(unit, meeting, proxy_id).waived is None:
                raise InvalidProxyError(N_("The proxy of {name} cannot be counted anyway."), name=name)

    def remove(self, proxy_id: int, version: int | None = None) -> None:
        """Delete a proxy entered by mistake."""
        with self._store.write() as unit:
            proxy = unit.load(Proxy, proxy_id, version)
            meeting = unit.get(Meeting, proxy.meeting_id)
            name = unit.get(Party, proxy.giver_id).name
            unit.label(N_("Proxy of {name} removed"), name=name)

            with self._changing_proxies(unit, meeting):
                delete_proxy(unit, proxy)

    @contextmanager
    def _changing_proxies(self, unit: WriteUnit, meeting: Meeting) -> Iterator[None]:
        if meeting.state is MeetingState.CANCELLED:
            check_meeting_editable(meeting)
        with changing_attendance(unit, meeting, self._today(unit)):
            yield

    def _hand_over(
        self, unit: WriteUnit, meeting: Meeting, proxy: Proxy, before: ProxyRow | EvaluatedProxy, holder_id: int
    ) -> None:
        """Give a proxy to a new holder from its former holder's departure or, on the night, from the next vote."""
        keys = [find_last_decided_vote(unit.session, meeting, self._today(unit))]
        if before.standing is ProxyStatus.TO_REASSIGN:
            rows = load_attendance_records(unit.session, meeting.id)
            keys += [row.left_after for row in rows if row.party_id == before.holder_id]

        order = (None, OPENING_KEY, *load_vote_order(unit.session, meeting.id))
        given_after = max(keys, key=order.index)
        unit.add(ProxyAssignment(proxy_id=proxy.id, holder_id=holder_id, at=unit.now, given_after=given_after))
        unit.touch(proxy)

    def _load_proxy_row(self, unit: ReadUnit, meeting: Meeting, proxy_id: int) -> ProxyRow:
        return next(row for row in self._load_proxies_detail(unit, meeting).rows if row.id == proxy_id)

    def _load_proxies_detail(self, unit: ReadUnit, meeting: Meeting) -> ProxiesDetail:
        attendance = load_attendance_list(unit.session, meeting, self._today(unit))
        statutes = attendance.context.statutes
        electors = attendance.electors
        records = {row.id: row for row in proxy_queries.load_proxy_records(unit.session, meeting.id)}

        def get_holder_name(party_id: int | None) -> str:
            if party_id is None:
                return ""
            return electors[party_id].holder_name if party_id in electors else unit.get(Party, party_id).name

        rows = []
        for evaluated in attendance.judge_proxies() if attendance.totals else attendance.at_end().evaluated_proxies:
            record = records[evaluated.proxy_id]
            giver = electors.get(record.giver_id)
            holder = get_holder_name(evaluated.holder_id)
            original_holder = get_holder_name(record.holder_id)
            rows.append(
                ProxyRow(
                    id=record.id,
                    version=record.version,
                    giver_id=record.giver_id,
                    giver=giver.name if giver else unit.get(Party, record.giver_id).name,
                    giver_number=giver.number if giver else "",
                    giver_votes=giver.votes if giver else 0,
                    sort_key=giver.sort_key if giver else "",
                    holder_id=evaluated.holder_id,
                    holder=holder,
                    original_holder="" if original_holder == holder else original_holder,
                    dated_on=record.dated_on,
                    received_at=record.received_at,
                    is_given_in_session=record.is_given_in_session,
                    standing=evaluated.standing,
                    waived=evaluated.waived,
                )
            )

        statuses = [row.standing for row in rows]
        counting = sum(status in VALID_PROXY_STATUSES for status in statuses)
        open_count = sum(status in ASSIGNABLE_STATUSES for status in statuses)
        return ProxiesDetail(
            meeting_id=meeting.id,
            limit=statutes.max_proxies,
            article=statutes.articles.get("max_proxies") or statutes.articles.get("proxies_allowed", ""),
            due_at=attendance.context.due_at,
            rows=tuple(rows),
            counting=counting,
            open_count=open_count,
            refused=len(rows) - counting - open_count,
        )
