"""Compares a line with the member that it is, field by field: what an import would change, and how it is shown."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any

from secretariat.base import formats
from secretariat.base.geography import communes, is_among
from secretariat.base.i18n import _
from secretariat.base.text import bare, fold, group_key, is_same_name, words
from secretariat.members.commands import NewContact
from secretariat.members.records import Headcount
from secretariat.members.rows import ContactRow
from secretariat.members.rules import (
    ROLE_LABELS,
    STATE_LABELS,
    TRANSITIONS,
    Role,
)
from secretariat.members.rules.extra import extra_text, extra_title, former_names
from secretariat.members.rules.facts import (
    ADDRESS_FACTS,
    ANSWERS,
    MEMBERSHIP_FACTS,
    OWN,
    PARTY_FACTS,
    PLACE,
    REGISTER,
    telling,
)
from secretariat.members.rules.names import FullName, bears_name
from secretariat.members.transfer.assembly import MOBILES, REACHED
from secretariat.members.transfer.current import MEMBERSHIP_FIELDS, Corrections, Current, Hand, shown
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.fields import BY_KEY, KEPT_AS_EXTRA
from secretariat.members.transfer.places import FRENCH
from secretariat.members.transfer.repeats import is_same, is_shortened
from secretariat.members.transfer.rows import Difference
from secretariat.store.journal import plain

_GROUPS = frozenset(name.removesuffix("_id") for name in MEMBERSHIP_FACTS if name.endswith("_id"))
_ADDED = frozenset((KEPT_AS_EXTRA, *(key for key, each in BY_KEY.items() if each.is_added)))
_WITH_STREET = ("building", "locality")
_PLAIN = tuple(
    key for key in BY_KEY if key in (*PARTY_FACTS, *MEMBERSHIP_FACTS, *_GROUPS, "parent") and key not in _ADDED
)
_LIFE = frozenset(MEMBERSHIP_FIELDS) - {*MEMBERSHIP_FACTS}
# What happened once: a file may fill the day in, and never moves it.
_HAPPENED = frozenset(("joined_on", "admitted_on"))
_CALLED = frozenset(("name", *FullName._fields))
_OF_CONTACT = tuple(
    key.rpartition(".")[2] for key in BY_KEY if key.startswith("contact.1.") and not key.endswith("name")
)


@dataclass(slots=True)
class Change:
    """What changes of one member: new values by field, contacts to add or to edit, and what to show of it."""

    current: Current
    only_fills: bool = False
    hands: Corrections = field(default_factory=dict)
    is_right: bool = False
    is_held: bool = False
    """Whether something new that the line says gives way to what somebody typed."""
    values: dict[str, Any] = field(default_factory=dict)
    new_contacts: list[NewContact] = field(default_factory=list)
    contacts: list[tuple[ContactRow, dict[str, Any]]] = field(default_factory=list)
    differences: list[Difference] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def put(self, key: str, before: Any, after: Any) -> None:
        hand = None if key in _ADDED else self.hand(self.current.party_id, key)
        if (self.only_fills and before) or self.gives_way(hand, key, BY_KEY[key].label, before, after):
            return
        self.values[key] = after
        self.differences.append(Difference(label=BY_KEY[key].label, before=shown(key, before), after=shown(key, after)))

    def hand(self, party_id: int, key: str) -> Hand | None:
        return self.hands.get(party_id, {}).get(key)

    def gives_way(self, hand: Hand | None, key: str, label: str, before: Any, after: Any) -> bool:
        """Whether the file says what somebody replaced or erased by hand, or would replace what was typed: the hand
        wins, and it is told."""
        if hand is None:
            return False
        is_older = any(old == plain(after) or _same(key, old, after) for old in hand.replaced if old)
        if not is_older and (self.is_right or not before or plain(before) != hand.typed[-1]):
            return False
        told = {"field": label, "before": shown(key, before), "after": shown(key, after)}
        self.is_held |= not is_older
        self.warnings.append(
            _("{field}: “{before}” stays, somebody typed it in the place of “{after}”.", **told) if before and is_older
            else _("{field}: “{before}” stays, somebody typed it; the list says “{after}”.", **told) if before
            else _("{field}: “{after}” is not put back, somebody erased it.", **told)
        )  # fmt: skip
        return True


def compare(
    draft: Draft,
    current: Current,
    today: date,
    *,
    with_roles: bool,
    only_fills: bool = False,
    keeps_name: bool = False,
    reaches_contacts: bool = True,
    hands: Corrections | None = None,
    is_right: bool = False,
) -> Change:
    """What a line says that the member does not: an empty cell never takes anything away.

    ``with_roles`` says that the file tells the roles of contacts; without, those of a line only serve new members.
    ``only_fills`` leaves what there is: a file that comes a second time knows nothing of what was put right since.
    ``keeps_name`` serves a line whose name only resembles. Unless a list ``reaches_contacts`` in columns of their own,
    its e-mails and telephones may be theirs. ``hands`` is what people changed on the records: it stays, unless the
    user said that the list ``is_right``.
    """
    change = Change(current, only_fills, hands or {}, is_right)
    values, known = draft.values, current.values
    if not reaches_contacts and values.get("contacts"):
        values = _of_contact(values, current)
    is_old_name = keeps_name or draft.match_key in map(bare, former_names(known.get("extra") or {}))
    is_other_kind = draft.kind is not known["kind"]
    for key in _PLAIN:
        after = values.get(key)
        if after is None or after == "" or (is_other_kind and key in _CALLED):
            continue
        before = known.get(key)
        if after == before or _same(key, before, after) or (is_old_name and key.endswith("name")):
            continue
        if not (before and key in _HAPPENED):
            change.put(key, before, after)
        elif not draft.is_ordered or after < before:
            change.warnings.append(
                _(
                    "{field}: {before} stays, the file says {after}. To correct it, open the member’s record.",
                    field=BY_KEY[key].label,
                    before=shown(key, before),
                    after=shown(key, after),
                )
            )
    if not any(values.get(key) and key not in change.values for key in (*_WITH_STREET, "postcode")):
        _move(change)
    if is_other_kind and draft.match_key != bare(known["name"]):
        change.warnings.append(_("Organisation and person are not exchanged: this stays as it is."))
    _notes(change, values)
    _headcount(change, values, today)
    if not draft.has_left:
        _state(change, values, today)
    _days(change, values)
    _addresses(change, values)
    contacts = values.get("contacts", ())
    if with_roles and sum(Role.REPRESENTATIVE in contact.roles for contact in contacts) > 1:
        with_roles = False
        change.warnings.append(
            _(
                "“{name}” has one representative at a time: keep one and make the other the alternate.",
                name=known["name"],
            )
        )
    for contact in contacts:
        _contact(change, contact, with_roles)
    _representative(change)
    return change


def new_member(draft: Draft, today: date) -> list[Difference]:
    """What a line makes of somebody new, told as a change is."""
    life = {key: value for key, value in draft.values.items() if key in _LIFE}
    nobody = Current(party_id=0, version=0, membership_version=0, values={"kind": draft.kind, "state": None, **life})
    change = compare(draft, nobody, today, with_roles=True)
    for key, value in life.items():
        change.put(key, None, value)
    return change.differences


def signs_of(values: Mapping[str, Any], known: Mapping[str, Any]) -> Iterator[tuple[bool, str]]:
    """What speaks for and against a line being a member: each fact that both tell, and whether it is the same."""
    for key in telling(REGISTER, OWN, ANSWERS, PLACE):
        if values.get(key) and known.get(key):
            is_one = _same(key, known[key], values[key]) or is_same(key, values[key], known[key])
            told = {"field": BY_KEY[key].label, "value": shown(key, known[key])}
            yield is_one, _("{field}: {value}", **told) if is_one else _("{field} on the record: {value}", **told)


def _same(key: str, before: Any, after: Any) -> bool:
    if key in ("email", "number"):
        return is_same(key, before or "", after)
    if key == "name" and len(after) < len(before or "") and is_shortened(fold(after), fold(before)):
        return True  # « Écume Carto » takes nothing from « Écume Cartographie »
    compared = bare if key.endswith("name") else group_key if key in _GROUPS else fold
    return isinstance(after, str) and compared(str(before or "")) == compared(after)


def _of_contact(values: dict[str, Any], current: Current) -> dict[str, Any]:
    """The same line where its e-mail and telephones are those of the person whom it names, not the organisation's:
    those of somebody new, an address that bears the name, a mobile."""
    contact, known = values["contacts"][0], current.values
    row = _contact_row(contact, current.contacts)
    values, theirs = dict(values), {}
    for key in REACHED:
        value, before = values.get(key), known.get(key)
        if not value or not before or is_same(key, value, before):
            continue
        if row is None or value.startswith(MOBILES) or (key == "email" and bears_name(value, contact.last_name)):
            theirs[key] = value
            if row is None or getattr(row, key) != before:  # else the organisation is reached through that person
                del values[key]
    return values | {"contacts": (replace(contact, **theirs), *values["contacts"][1:])}


def _move(change: Change) -> None:
    """What belonged to the address that is left goes with it."""
    known, new = change.current.values, change.values
    has_moved = any(key in new and known.get(key) for key in ("postcode", "city"))
    for key in _WITH_STREET if has_moved and "street" in new else ():
        if known.get(key) and key not in new:
            change.put(key, known[key], "")
    towns = communes(known.get("postcode") or "") if known.get("country") in FRENCH else ()
    if towns and "city" in new and "postcode" not in new and not is_among(new["city"], towns):
        change.put("postcode", known["postcode"], "")


def _extra(change: Change, told: Mapping[str, Any]) -> None:
    known = dict(change.current.values.get("extra") or {})
    whole = change.hand(change.current.party_id, "extra")
    for title, after in told.items():
        before, label = known.get(title), extra_title(title)
        if before is not None and (change.only_fills or extra_text(before) == extra_text(after)):
            continue
        pairs = zip(*whole, strict=True) if whole else ()
        edits = [(old.get(title), new.get(title)) for old, new in pairs if old.get(title) != new.get(title)]
        hand = Hand([old for old, _new in edits], [new for _old, new in edits]) if edits else None
        if not change.gives_way(hand, "extra", label, before, after):
            change.values["extra"] = change.values.get("extra", known) | {title: after}
            said = "" if before is None else extra_text(before)
            change.differences.append(Difference(label=label, before=said, after=extra_text(after)))


def _notes(change: Change, values: dict[str, Any]) -> None:
    known = change.current.values
    before = known.get("notes") or ""
    hand = change.hand(change.current.party_id, "notes")
    ever = (before, *filter(None, hand.replaced if hand else ()))
    there = {fold(line) for text in ever for line in text.splitlines()}
    more = [line for line in values.get("notes", "").splitlines() if fold(line) and fold(line) not in there]
    if more:
        change.put("notes", before, "\n".join([before, *more]) if before else "\n".join(more))
    _extra(change, values.get("extra", {}))
    tags = tuple(known.get("domains", ()))
    folded = {fold(tag) for tag in tags}
    added = tuple(tag for tag in values.get("domains", ()) if fold(tag) not in folded)
    if added:
        change.put("domains", tags, tags + added)


def _headcount(change: Change, values: dict[str, Any], today: date) -> None:
    count = values.get("headcount")
    if count is None:
        return
    on = values.get("headcount_on")
    before = change.current.headcounts.get(on) if on else change.current.values.get("headcount")
    hand = change.hand(change.current.party_id, Headcount.count.key)
    if hand is not None:
        counted = change.current.headcounts
        older = [] if on else [counted[day] for day in sorted(counted)[:-1]]
        hand = Hand(replaced, hand.typed) if (replaced := [*older, *hand.replaced]) else None
    if before != count and not change.gives_way(hand, "headcount", BY_KEY["headcount"].label, before, count):
        change.put("headcount", before, count)
        change.values["headcount_on"] = on or today


def _state(change: Change, values: dict[str, Any], today: date) -> None:
    after = values.get("state")
    before = change.current.values["state"]
    if after is None or after is before:
        return
    if after not in TRANSITIONS[before]:
        change.warnings.append(
            _("A member cannot go from “{now}” to “{then}”.", now=_(STATE_LABELS[before]), then=_(STATE_LABELS[after]))
        )
        return
    since = values.get("state_since") or values.get("left_on") or today
    latest = change.current.values.get("state_since")
    change.put("state", before, after)
    change.values["state_since"] = max(since, latest) if latest else since


def _days(change: Change, values: dict[str, Any]) -> None:
    """The days of a state go with its change: alone, they are not rewritten."""
    for key in ("left_on", "state_since"):
        day = values.get(key)
        if day and "state" not in change.values and day != change.current.values.get(key):
            change.warnings.append(
                _(
                    "{field}: {value} is not taken, this column only serves new members.",
                    field=BY_KEY[key].label,
                    value=shown(key, day),
                )
            )


def _addresses(change: Change, values: dict[str, Any]) -> None:
    for address in values.get("addresses", ()):
        for name in ADDRESS_FACTS:
            key = f"{address.kind.value}.{name}"
            after, before = getattr(address, name), change.current.values.get(key, "")
            if after and fold(after) != fold(before) and (after, before, name) != ("FR", "", "country"):
                change.put(key, before, after)


def _contact(change: Change, contact: NewContact, with_roles: bool) -> None:
    people = change.current.contacts
    row = _contact_row(contact, people)
    if row is None and change.only_fills and people:
        return
    if row is None:
        if not with_roles and _speaker(people):
            contact = replace(contact, roles=())
        change.new_contacts.append(contact)
        names = f"{contact.first_name or '—'} / {contact.last_name}"
        told = (names, contact.function, contact.email, formats.phone(contact.phone), formats.phone(contact.mobile))
        label = _("Contact (first name / family name)")
        change.differences.append(Difference(label=label, before="", after=" – ".join(filter(None, told))))
        return
    edits: dict[str, Any] = {}
    for key in _OF_CONTACT:
        if key == "roles" and not with_roles:
            continue
        after, before = getattr(contact, key), getattr(row, key)
        is_same = set(after) == set(before) if key == "roles" else fold(str(after)) == fold(str(before or ""))
        if not after or is_same or (change.only_fills and before):
            continue
        field = {"roles": _("Roles"), "since": _("Since")}.get(key) or BY_KEY[key].label
        label = _("{field} of {name}", field=field, name=row.name)
        if not change.gives_way(change.hand(row.person_id, key), key, label, before, after):
            edits[key] = after
            change.differences.append(Difference(label=label, before=shown(key, before), after=shown(key, after)))
    if edits:
        change.contacts.append((row, edits))


def _contact_row(contact: NewContact, people: Sequence[ContactRow]) -> ContactRow | None:
    row = next((row for row in people if is_same_name(contact.name, row.name)), None)
    return row or _called_shortly(contact.name, people)


def _called_shortly(name: str, people: Sequence[ContactRow]) -> ContactRow | None:
    """The only one who may be meant by « Guérin P. » or « M. Guérin », whose whole name somebody filled in since."""
    short = set(words(name))
    found = [row for row in people if short <= {*(whole := words(row.name)), *(word[0] for word in whole)}]
    return found[0] if len(found) == 1 else None


def _speaker(people: Sequence[ContactRow]) -> ContactRow | None:
    return next((row for row in people if Role.REPRESENTATIVE in row.roles), None)


def _representative(change: Change) -> None:
    """Say who ceases to be the representative because the line names another one."""
    before = _speaker(change.current.contacts)
    edited = {row.id: (row.name, edits["roles"]) for row, edits in change.contacts if "roles" in edits}
    named = [*edited.values(), *((contact.name, contact.roles) for contact in change.new_contacts)]
    after = next((name for name, roles in named if Role.REPRESENTATIVE in roles), None)
    if before and after and before.id not in edited:
        label = _(ROLE_LABELS[Role.REPRESENTATIVE])
        change.differences.append(Difference(label=label, before=before.name, after=after))
