"""Determine which proxies are valid at a given vote, and why the others are not (AG-15 to AG-18)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime

import msgspec

from secretariat.core.i18n import N_, TextChoices, get_choice_labels
from secretariat.core.structs import Struct
from secretariat.features.association.rules import BlankProxyPolicy, HolderDeparturePolicy, Statutes
from secretariat.features.meetings.rules.stays import Stay

PersonKey = int | str
"""What tells one person from another: a party id, or the name key of somebody without a record."""


class ProxyStatus(TextChoices):
    """Enumerate the states of a proxy at a given vote. Only ``COUNTS`` carries a vote in the room."""

    COUNTS = "counts", N_("counts")
    EXPECTED = "expected", N_("valid once the holder arrives")
    USED_ONLINE = "used_online", N_("used online or by post")  # by a holder who does not attend
    IN_POT = "in_pot", N_("blank, to be given to somebody present")
    TO_REASSIGN = "to_reassign", N_("to be given to somebody else: the holder left")
    UNUSED = "unused", N_("not used: the holder already has the maximum number of proxies")
    SUSPENDED = "suspended", N_("waiting for the holder to return")  # its holder is out for a while
    LAPSED = "lapsed", N_("lapsed: the holder left")
    FALLEN = "fallen", N_("cancelled: the member came in person")
    FORBIDDEN = "forbidden", N_("the statutes allow no proxies")
    GIVER_REFUSED = "giver_refused", N_("given by a member who is not entitled to vote")
    REPLACED = "replaced", N_("replaced by a later one")
    CONTRADICTED = "contradicted", N_("void: two proxies have the same date")
    BLANK_VOID = "blank_void", N_("blank proxies are not counted")
    HOLDER_REFUSED = "holder_refused", N_("the holder is not on the electoral roll")
    HOLDER_ABSENT = "holder_absent", N_("the holder is absent")
    LATE = "late", N_("received after the deadline")
    WITHDRAWN = "withdrawn", N_("withdrawn")


PROXY_STATUS_LABELS = get_choice_labels(ProxyStatus)
ASSIGNABLE_STATUSES = frozenset({ProxyStatus.IN_POT, ProxyStatus.TO_REASSIGN, ProxyStatus.UNUSED})
"""Statuses of the proxies that may still be assigned to a holder."""
VALID_PROXY_STATUSES = frozenset(
    {ProxyStatus.COUNTS, ProxyStatus.USED_ONLINE, ProxyStatus.EXPECTED, ProxyStatus.SUSPENDED}
)
"""Statuses of the proxies that carry a vote, or will once their holder is present."""
WAIVABLE_DEFECTS = {
    ProxyStatus.UNUSED: N_("the holder already has the maximum number of proxies"),
    ProxyStatus.HOLDER_REFUSED: ProxyStatus.HOLDER_REFUSED.label,
    ProxyStatus.HOLDER_ABSENT: ProxyStatus.HOLDER_ABSENT.label,
    ProxyStatus.LATE: ProxyStatus.LATE.label,
}
"""Statuses that the secretary may overrule, with the defect that the minutes then state."""
MOOT_STATUSES = frozenset({ProxyStatus.FALLEN, ProxyStatus.REPLACED, ProxyStatus.WITHDRAWN})
"""Statuses of the proxies that their giver no longer relies on."""
VOID_STATUSES = frozenset(ProxyStatus) - VALID_PROXY_STATUSES - MOOT_STATUSES
_USABLE_STATUSES = VALID_PROXY_STATUSES | {ProxyStatus.HOLDER_ABSENT}


class Handover(Struct, frozen=True, kw_only=True):
    """Say that a holder has a proxy from a position in the order of votes. ``entered_at`` ranks her proxies."""

    holder_id: int | None
    position: int
    entered_at: datetime


class ReceivedProxy(Struct, frozen=True, kw_only=True):
    """Hold a proxy as received (blank without ``holder_id``) and its later handovers, oldest first.

    ``position`` is 0, unless the giver gave it on leaving the meeting.
    """

    id: int
    giver_id: int
    holder_id: int | None
    received_at: datetime
    dated_on: date | None = None
    position: int = 0
    is_given_on_leaving: bool = False
    is_withdrawn: bool = False
    is_overruled: bool = False
    handovers: tuple[Handover, ...] = ()

    def find_handover(self, position: int) -> Handover:
        """Return the last handover that applies at a position, or else the naming of the holder on the form."""
        for handover in reversed(self.handovers):
            if handover.position <= position:
                return handover
        return Handover(holder_id=self.holder_id, position=self.position, entered_at=self.received_at)


class EvaluatedProxy(Struct, frozen=True, kw_only=True):
    """Hold the status of a proxy and its effective holder; ``waived`` is the status that was overruled."""

    proxy_id: int
    giver_id: int
    holder_id: int | None
    standing: ProxyStatus
    waived: ProxyStatus | None = None

    @property
    def counts(self) -> bool:
        return self.standing is ProxyStatus.COUNTS


class ProxyContext(Struct, frozen=True, kw_only=True):
    """Hold the data against which proxies are evaluated.

    ``president_id`` receives the blank proxies if the statutes say so. ``due_at`` is the deadline. ``stays`` is keyed
    by party id. ``non_voting_giver_ids`` have no vote but may be represented for the quorum. With ``is_over``, nobody
    else will arrive. ``cast_online`` pairs each member whose votes were cast online with whoever cast them.
    ``persons`` says who attends for each member.
    """

    statutes: Statutes
    voter_ids: Collection[int]
    stays: Mapping[int, Stay]
    president_id: int | None = None
    due_at: datetime | None = None
    non_voting_giver_ids: Collection[int] = ()
    is_over: bool = False
    cast_online: Collection[tuple[int, int]] = ()
    persons: Mapping[int, PersonKey] = msgspec.field(default_factory=dict)

    def get_person(self, party_id: int) -> PersonKey:
        return self.persons.get(party_id, party_id)

    def is_present(self, party_id: int, position: int) -> bool:
        return party_id in self.stays and self.stays[party_id].covers(position)


def evaluate_proxies(
    proxies: Iterable[ReceivedProxy], context: ProxyContext, position: int = 0
) -> tuple[EvaluatedProxy, ...]:
    """Apply the checks of AG-18 at a position in the order of votes; return the proxies in order of receipt."""
    received = sorted(
        (proxy for proxy in proxies if proxy.position <= position), key=lambda proxy: (proxy.received_at, proxy.id)
    )
    return _ProxyEvaluation(received, context, position).evaluate()


class _ProxyEvaluation:
    """The holder and the status of each proxy at one position, by proxy id, which each check amends in turn."""

    def __init__(self, received: Sequence[ReceivedProxy], context: ProxyContext, position: int) -> None:
        self._received = received
        self._context = context
        self._position = position
        self._holders = {proxy.id: _find_holder(proxy, context, position) for proxy in received}
        self._statuses = {proxy.id: _compute_giver_status(proxy, context, position) for proxy in received}

    def evaluate(self) -> tuple[EvaluatedProxy, ...]:
        statuses = self._statuses
        statuses.update(_resolve_duplicates(self._list_counting()))
        self._check_forms()
        self._apply_subdelegation()
        self._apply_limit()

        waived = self._waive_defects()
        self._apply_presence()
        stays = self._context.stays
        for proxy in self._received:
            # With no other defect, it was overruled because its holder did not come: nobody waits for her any more.
            is_awaited = proxy.is_overruled and proxy.id not in waived and statuses[proxy.id] is ProxyStatus.EXPECTED
            if is_awaited and stays and self._holders[proxy.id] not in stays:
                statuses[proxy.id] = ProxyStatus.HOLDER_ABSENT
        waived = self._waive_defects() | waived  # an absent holder is known only now

        return tuple(
            EvaluatedProxy(
                proxy_id=proxy.id,
                giver_id=proxy.giver_id,
                holder_id=self._holders[proxy.id],
                standing=statuses[proxy.id],
                waived=waived.get(proxy.id),
            )
            for proxy in self._received
        )

    def _list_counting(self) -> list[ReceivedProxy]:
        return [proxy for proxy in self._received if self._statuses[proxy.id] is ProxyStatus.COUNTS]

    def _list_held(self) -> list[tuple[ReceivedProxy, int]]:
        """List the proxies that count so far, each with its holder."""
        return [(proxy, holder) for proxy in self._list_counting() if (holder := self._holders[proxy.id]) is not None]

    def _waive_defects(self) -> dict[int, ProxyStatus]:
        """Make overruled proxies count, and return their former statuses by id."""
        overruled = {proxy.id: self._statuses[proxy.id] for proxy in self._received if proxy.is_overruled}
        waived = {proxy_id: status for proxy_id, status in overruled.items() if status in WAIVABLE_DEFECTS}
        self._statuses.update(dict.fromkeys(waived, ProxyStatus.COUNTS))
        return waived

    def _check_forms(self) -> None:
        """Check that there is a holder, her right and the deadline."""
        context = self._context
        for proxy in self._list_counting():
            holder = self._holders[proxy.id]
            if holder is None:
                # One meant for the president also waits for a holder, as long as no president is known.
                is_void = context.statutes.blank_proxies is BlankProxyPolicy.VOID
                self._statuses[proxy.id] = ProxyStatus.BLANK_VOID if is_void else ProxyStatus.IN_POT
            elif holder == proxy.giver_id or (
                context.statutes.proxies_members_only and holder not in context.voter_ids
            ):
                self._statuses[proxy.id] = ProxyStatus.HOLDER_REFUSED
            elif context.due_at is not None and proxy.received_at > context.due_at and proxy.position == 0:
                self._statuses[proxy.id] = ProxyStatus.LATE

    def _apply_subdelegation(self) -> None:
        """Pass the proxies of a represented holder on to their representative, if allowed (AG-18).

        A proxy moves one step only and never back to its giver.
        """
        next_holders: dict[int | None, int] = {proxy.giver_id: holder for proxy, holder in self._list_held()}
        for proxy in self._received if self._context.statutes.proxies_pass_on else ():
            next_holder = next_holders.get(self._holders[proxy.id])
            if next_holder not in (None, proxy.giver_id):
                self._holders[proxy.id] = next_holder

    def _apply_limit(self) -> None:
        """Apply the limit per person, across the members that she attends for. She keeps the proxies received first."""
        context = self._context
        if context.statutes.max_proxies is None:
            return

        # A proxy that was unusable at the opening stays so when a place is freed; one handed over later may count.
        at_opening = evaluate_proxies(self._received, context) if self._position else ()
        unusable_ids = {proxy.proxy_id for proxy in at_opening if proxy.standing not in _USABLE_STATUSES}

        def rank(proxy: ReceivedProxy, holder: int) -> tuple[bool, int, int, datetime, int]:
            # The proxies of a member for whom nobody came must not use up the limit of somebody who is there.
            stay = context.stays.get(holder)
            handover = proxy.find_handover(self._position)
            return stay is None, stay.arrives if stay else 0, handover.position, handover.entered_at, proxy.id

        president_id = None if context.statutes.president_is_capped else context.president_id
        held_counts: Counter[PersonKey] = Counter()
        for proxy, holder in sorted(self._list_held(), key=lambda held: rank(*held)):
            person = context.get_person(holder)
            if president_id and person == context.get_person(president_id):
                continue

            was_unusable = proxy.id in unusable_ids and proxy.find_handover(self._position).position == 0
            if was_unusable or held_counts[person] >= context.statutes.max_proxies:
                self._statuses[proxy.id] = ProxyStatus.UNUSED
            else:
                held_counts[person] += 1

    def _apply_presence(self) -> None:
        """Require the presence of each holder, and apply the statutes' rule for holders who leave."""
        for proxy, holder in self._list_held():
            self._statuses[proxy.id] = _compute_holder_status(proxy, holder, self._context, self._position)


def _find_holder(proxy: ReceivedProxy, context: ProxyContext, position: int) -> int | None:
    named = proxy.find_handover(position).holder_id
    if named is None and context.statutes.blank_proxies is BlankProxyPolicy.TO_PRESIDENT:
        return context.president_id
    return named


def _compute_holder_status(proxy: ReceivedProxy, holder: int, context: ProxyContext, position: int) -> ProxyStatus:
    stay = context.stays.get(holder)
    # An overruled proxy already counts in the room, and an import must not change the attendance.
    if stay is None and (proxy.giver_id, holder) in context.cast_online and not proxy.is_overruled:
        return ProxyStatus.USED_ONLINE
    if stay is None:
        return ProxyStatus.HOLDER_ABSENT if context.is_over else ProxyStatus.EXPECTED

    has_left = stay.leaves is not None and proxy.find_handover(position).position < stay.leaves <= position
    if has_left and context.statutes.holder_leaves is HolderDeparturePolicy.LAPSE:
        return ProxyStatus.LAPSED
    if has_left and context.statutes.holder_leaves is HolderDeparturePolicy.PASS_ON:
        return ProxyStatus.TO_REASSIGN
    if not stay.covers(position):
        return ProxyStatus.SUSPENDED if has_left else ProxyStatus.EXPECTED
    return ProxyStatus.COUNTS


def _compute_giver_status(proxy: ReceivedProxy, context: ProxyContext, position: int) -> ProxyStatus:
    if proxy.is_withdrawn:
        return ProxyStatus.WITHDRAWN
    if not context.statutes.proxies_allowed:
        return ProxyStatus.FORBIDDEN
    if proxy.giver_id not in context.voter_ids and proxy.giver_id not in context.non_voting_giver_ids:
        return ProxyStatus.GIVER_REFUSED
    # Coming cancels a proxy for good, but a member may give another on leaving.
    if any(context.is_present(proxy.giver_id, earlier) for earlier in range(proxy.position, position + 1)):
        return ProxyStatus.FALLEN
    return ProxyStatus.COUNTS


def _resolve_duplicates(valid: Sequence[ReceivedProxy]) -> dict[int, ProxyStatus]:
    """Return the statuses of the proxies cancelled by another from the same giver, by proxy id.

    The latest date wins. Two of the same date are void (AG-18) unless they name the same holder, as when one form
    arrives by both e-mail and post.
    """
    by_giver: dict[int, list[ReceivedProxy]] = defaultdict(list)
    for proxy in valid:
        by_giver[proxy.giver_id].append(proxy)

    statuses: dict[int, ProxyStatus] = {}
    for giver_proxies in by_giver.values():
        if len(giver_proxies) == 1:
            continue

        latest = max(map(_get_date, giver_proxies))
        last = [proxy for proxy in giver_proxies if _get_date(proxy) == latest]
        is_repeated = len({proxy.holder_id for proxy in last}) == 1
        for proxy in giver_proxies:
            if _get_date(proxy) < latest or (is_repeated and proxy is not last[-1]):
                statuses[proxy.id] = ProxyStatus.REPLACED
            elif not is_repeated:
                statuses[proxy.id] = ProxyStatus.CONTRADICTED
    return statuses


def _get_date(proxy: ReceivedProxy) -> date:
    return proxy.dated_on or proxy.received_at.date()
