"""What an import changes of one member, and when it gives way to what somebody did by hand."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from secretariat.base.i18n import _
from secretariat.base.text import bare, fold, group_key, words
from secretariat.members.commands import NewContact
from secretariat.members.rows import ContactRow
from secretariat.members.rules.facts import (
    MEMBERSHIP_FACTS,
)
from secretariat.members.transfer.current import Corrections, Current, Hand, shown
from secretariat.members.transfer.fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.members.transfer.repeats import is_same, is_shortened
from secretariat.members.transfer.rows import Difference
from secretariat.members.transfer.said import mark
from secretariat.store.journal import plain

GROUPS = frozenset(name.removesuffix("_id") for name in MEMBERSHIP_FACTS if name.endswith("_id"))
ADDED = frozenset((KEPT_AS_EXTRA, *(key for key, each in BY_KEY.items() if each.is_added)))


@dataclass(slots=True)
class Change:
    """What changes of one member: new values by field, contacts to add or to edit, and what to show of it."""

    current: Current
    only_fills: bool = False
    hands: Corrections = field(default_factory=dict)
    said: str = ""
    """The marks of what lists said of this member before."""
    is_right: bool = False
    is_held: bool = False
    """Whether something new that the line says gives way to what somebody typed."""
    values: dict[str, Any] = field(default_factory=dict)
    new_contacts: list[NewContact] = field(default_factory=list)
    contacts: list[tuple[ContactRow, dict[str, Any]]] = field(default_factory=list)
    differences: list[Difference] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def put(self, key: str, before: Any, after: Any, *, added: str = "") -> None:
        """Give a field a new value, unless it gives way; of one that only grows, what is ``added`` is shown."""
        hand = None if key in ADDED else self.hand(self.current.party_id, key)
        if (self.only_fills and before) or self.gives_way(hand, key, BY_KEY[key].label, before, after):
            return
        self.values[key] = after
        old, new = ("", added) if added else (shown(key, before), shown(key, after))
        self.differences.append(Difference(label=BY_KEY[key].label, before=old, after=new))

    def was_said(self, *fact: object) -> bool:
        """Whether a list only repeats itself: where the record differs by now, somebody knew better."""
        return not self.is_right and bool(self.said) and mark(*fact) in self.said

    def hand(self, party_id: int, key: str) -> Hand | None:
        return self.hands.get(party_id, {}).get(key)

    def gives_way(self, hand: Hand | None, key: str, label: str, before: Any, after: Any) -> bool:
        """Whether the file says what somebody replaced or erased by hand, or would replace what was typed: the hand
        wins, and it is told."""
        if hand is None:
            return False
        olds = (old for old in hand.replaced if old not in (None, ""))
        is_older = any(old == plain(after) or says_same(key, old, after) for old in olds)
        if not is_older and (self.is_right or not before or plain(before) != hand.typed[-1]):
            return False
        told = {"field": label, "before": shown(key, before), "after": shown(key, after)}
        self.is_held |= not is_older
        self.warnings.append(
            _("{field}: “{before}” stays, somebody typed it in the place of “{after}”.", **told)
            if before and is_older
            else _("{field}: “{before}” stays, somebody typed it; the list says “{after}”.", **told)
            if before
            else _("{field}: “{after}” is not put back, somebody erased it.", **told)
        )
        return True


def says_same(key: str, before: Any, after: Any) -> bool:
    """Whether a list writes in its own way what the record has."""
    if key in ("email", "number"):
        return is_same(key, before or "", after)
    if key == "name" and len(after) < len(before or "") and is_shortened(fold(after), fold(before)):
        return True  # « Écume Carto » takes nothing from « Écume Cartographie »
    if key == "city" and before and f"{' '.join(words(before))} ".startswith(f"{_town(after)} "):
        return True  # nor « Le Puy (43) » from « Le Puy-en-Velay »
    compared = bare if key.endswith("name") else group_key if key in GROUPS else fold
    return isinstance(after, str) and compared(str(before or "")) == compared(after)


def _town(text: str) -> str:
    return " ".join(words(text.partition("(")[0]))
