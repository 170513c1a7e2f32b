"""Who gets a text and which way, as it stands on the desk: what was read, what was changed by hand, who is left out."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from secretariat.base.i18n import N_, Labelled, Reason
from secretariat.base.text import search_key
from secretariat.mailing.rows import Addressee
from secretariat.members.rules import Channel

Ways = tuple[Channel, ...]
BOTH: Ways = (Channel.EMAIL, Channel.PAPER)
WAYS: tuple[Ways, ...] = ((Channel.EMAIL,), (Channel.PAPER,), BOTH, (Channel.REGISTERED,), (Channel.HAND,))
_OPEN = {
    (has_email, has_address): [
        ways
        for ways in WAYS
        if (has_email or Channel.EMAIL not in ways) and (has_address or not any(way.is_posted for way in ways))
    ]
    for has_email in (False, True)
    for has_address in (False, True)
}
_BY_HAND: Reason = (N_("Taken out by you"), {})
_NOT_MEANT: Reason = (N_("Not among those that you chose"), {})
_NO_WAY: Reason = (N_("Neither e-mail nor postal address"), {})


class Remedy(Labelled):
    """What can be done about somebody who is left out."""

    PUT_BACK = "put back", N_("Put back")
    INCLUDE = "include", N_("Include")
    COMPLETE = "complete", N_("Complete")
    CORRECT = "correct", N_("Correct")


HERE = frozenset({Remedy.PUT_BACK, Remedy.INCLUDE})
"""What a click does at once; the others lead to the record."""


@dataclass(frozen=True, slots=True)
class Reader:
    """One line of the list."""

    id: int
    addressee: Addressee
    search_key: str


@dataclass(frozen=True, slots=True)
class LeftOut:
    """Somebody who gets nothing, why, and what can be done about it."""

    reader: Reader
    reason: Reason
    remedy: Remedy


def readers_of(addressees: Iterable[Addressee]) -> dict[int, Reader]:
    """The lines of the list, by party."""
    return {
        each.party_id: Reader(each.party_id, each, search_key(each.number, each.name, each.person, each.email))
        for each in addressees
    }


class Readers:
    """What was read stays as it is: beside it stands what a hand changed, which alone is kept as a draft."""

    def __init__(self) -> None:
        self.forget()

    def forget(self) -> None:
        """Begin anew, for another text."""
        self.all: Mapping[int, Reader] = {}
        self._meant: frozenset[int] = frozenset()
        self._removed: set[int] = set()
        self._included: set[int] = set()
        self._ways: dict[int, Ways] = {}
        self._gaps: Mapping[int, Reason] = {}
        self._known: dict[int, tuple[Ways, LeftOut | None]] = {}  # worked out once for thousands

    def show(self, readers: Mapping[int, Reader], meant: Iterable[int] = ()) -> None:
        """Take over what was read again; what was changed by hand stays. Where some are ``meant``, the others wait."""
        self.all, self._meant = readers, frozenset(meant)
        self._known.clear()

    def set_gaps(self, gaps: Mapping[int, Reason]) -> None:
        """What the text must say of somebody and cannot."""
        self._gaps = gaps
        self._known.clear()

    def kept(self) -> dict[str, Any]:
        """What was changed by hand, in plain values."""
        return {
            "removed": sorted(self._removed),
            "included": sorted(self._included),
            "ways": {str(party_id): [str(each) for each in ways] for party_id, ways in self._ways.items()},
        }

    def restore(self, kept: Mapping[str, Any]) -> None:
        """Bring back what :meth:`kept` gave."""
        self._removed, self._included = set(kept.get("removed", ())), set(kept.get("included", ()))
        ways = kept.get("ways", {})
        self._ways = {int(party_id): tuple(map(Channel, each)) for party_id, each in ways.items()}
        self._known.clear()

    # Who

    def left_out(self, reader: Reader) -> LeftOut | None:
        """Why somebody gets nothing; nothing of who gets the text."""
        return self._standing(reader)[1]

    def _standing(self, reader: Reader) -> tuple[Ways, LeftOut | None]:
        found = self._known.get(reader.id)
        if found is None:
            ways = self._open_way(reader)
            found = self._known[reader.id] = (ways, self._reason(reader, ways))
        return found

    def _reason(self, reader: Reader, ways: Ways) -> LeftOut | None:
        found, party_id = reader.addressee, reader.id
        if found.aside is not None and party_id not in self._included:
            return LeftOut(reader, found.aside, Remedy.INCLUDE if found.may_be_included else Remedy.CORRECT)
        if self._is_other(party_id) and party_id not in self._included:
            return LeftOut(reader, _NOT_MEANT, Remedy.INCLUDE)
        if party_id in self._removed:
            return LeftOut(reader, _BY_HAND, Remedy.PUT_BACK)
        if not ways:
            return LeftOut(reader, _NO_WAY, Remedy.CORRECT)
        if party_id in self._gaps:
            return LeftOut(reader, self._gaps[party_id], Remedy.COMPLETE)
        return None

    def _is_other(self, party_id: int) -> bool:
        return bool(self._meant) and party_id not in self._meant

    def is_chosen(self, reader: Reader) -> bool:
        return self._standing(reader)[1] is None

    def is_listed(self, reader: Reader) -> bool:
        """Whether he stands in the list: who was taken out by hand stays there, to be ticked again."""
        found = self.left_out(reader)
        return found is None or found.remedy is Remedy.PUT_BACK

    def reachable(self) -> list[Addressee]:
        """All who get the text, or would if somebody included them."""
        found = [each.addressee for each in self.all.values()]
        return [each for each in found if each.aside is None or each.may_be_included]

    def chosen(self) -> list[Reader]:
        """All who get the text."""
        return [each for each in self.all.values() if self.is_chosen(each)]

    def aside(self) -> list[LeftOut]:
        """All who do not."""
        return [found for each in self.all.values() if (found := self.left_out(each)) is not None]

    def choose(self, readers: Iterable[Reader], is_chosen: bool) -> None:
        """Tick or untick some; who was set aside is included by it, where he may be."""
        for each in readers:
            self._known.pop(each.id, None)
            if not is_chosen:
                self._removed.add(each.id)
                continue
            self._removed.discard(each.id)
            if self._is_other(each.id) if each.addressee.aside is None else each.addressee.may_be_included:
                self._included.add(each.id)

    # Which way

    def ways(self, reader: Reader) -> Ways:
        """How somebody is written to; empty when every way is closed."""
        return self._standing(reader)[0]

    def _open_way(self, reader: Reader) -> Ways:
        wanted = self._ways.get(reader.id, (reader.addressee.channel,))
        open_ways = self.open_ways(reader)
        return wanted if wanted in open_ways else open_ways[0] if len(open_ways) > 1 else ()

    def open_ways(self, reader: Reader) -> list[Ways]:
        """The ways that lead to somebody; a letter can always be handed over."""
        return _OPEN[bool(reader.addressee.email), bool(reader.addressee.address_lines)]

    def set_ways(self, reader: Reader, ways: Ways) -> None:
        """Write to somebody another way, this time."""
        self._ways[reader.id] = ways
        self._known.pop(reader.id, None)

    def next_ways(self, reader: Reader) -> Ways:
        """The way after the one that is chosen."""
        found, now = self.open_ways(reader), self.ways(reader)
        return found[(found.index(now) + 1) % len(found)] if now in found else found[0]

    def by_email(self, reader: Reader) -> bool:
        return Channel.EMAIL in self.ways(reader)

    def shared_addresses(self) -> list[str]:
        """The e-mail addresses that get the text for several of those who are chosen."""
        counts = Counter(each.addressee.email.lower() for each in self.chosen() if self.by_email(each))
        return [address for address, count in counts.items() if count > 1]

    def on_paper(self, reader: Reader) -> bool:
        return any(way is not Channel.EMAIL for way in self.ways(reader))

    def as_sent(self, reader: Reader) -> Addressee:
        """Somebody with the way that is chosen for him; what is handed over is shown as any letter."""
        way = next((each for each in self.ways(reader) if each is not Channel.HAND), Channel.PAPER)
        return replace(reader.addressee, channel=way)
