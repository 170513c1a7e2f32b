"""Compares a line with the member that it is, field by field: what an import would change, and how it is shown."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from secretariat.base.geography import communes, is_among
from secretariat.base.i18n import _
from secretariat.base.text import bare, fold
from secretariat.members.records import Headcount
from secretariat.members.rules import (
    ENDED,
    STATE_LABELS,
    TRANSITIONS,
    Role,
    State,
)
from secretariat.members.rules.extra import extra_text, extra_title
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
from secretariat.members.rules.names import FullName
from secretariat.members.transfer.change import ADDED, GROUPS, Change, says_same
from secretariat.members.transfer.contacts import compare_contact, of_contact, tell_representative
from secretariat.members.transfer.current import MEMBERSHIP_FIELDS, Corrections, Current, Hand, shown
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.fields import ADDRESS, BY_KEY
from secretariat.members.transfer.places import FRENCH
from secretariat.members.transfer.repeats import is_same
from secretariat.members.transfer.rows import Difference

_ADDRESS = tuple(key for key in BY_KEY if BY_KEY[key].group is ADDRESS)
_WITH_STREET = ("building", "locality")
_PLAIN = tuple(
    key for key in BY_KEY if key in (*PARTY_FACTS, *MEMBERSHIP_FACTS, *GROUPS, "parent") and key not in ADDED
)
_LIFE = frozenset(MEMBERSHIP_FIELDS) - {*MEMBERSHIP_FACTS}
# What happened once: a file may fill the day in, and never moves it.
_HAPPENED = frozenset(("joined_on", "admitted_on"))
_CALLED = frozenset(("name", *FullName._fields))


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
    said: str = "",
    is_right: bool = False,
) -> Change:
    """What a line says that the member does not: an empty cell never takes anything away.

    ``with_roles`` says that the file tells the roles of contacts; without, those of a line only serve new members.
    ``only_fills`` leaves what there is: a file that comes a second time knows nothing of what was put right since.
    ``keeps_name`` serves a line whose name only resembles. Unless a list ``reaches_contacts`` in columns of their own,
    its e-mails and telephones may be theirs. ``hands`` is what people changed on the records, ``said`` marks what
    lists said before: neither is undone, unless the user said that the list ``is_right``.
    """
    change = Change(current, only_fills, hands or {}, said, is_right)
    values, known = draft.values, current.values
    if not reaches_contacts and values.get("contacts"):
        values = of_contact(values, change)
    is_old_name = keeps_name or draft.match_key in map(bare, current.former_names)
    is_other_kind = draft.kind is not known["kind"]
    held = _held_address(change, values)
    for key in _PLAIN:
        after = values.get(key)
        if after is None or after == "" or key in held or (is_other_kind and key in _CALLED):
            continue
        before = known.get(key)
        if after == before or says_same(key, before, after) or (is_old_name and key.endswith("name")):
            continue
        if key == "joined_on" and draft.is_ordered and not before:
            change.warnings.append(_("The day of the order stands for the day of joining, which was not known."))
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
    elif known["state"] not in (None, values["state"], *ENDED) and not values.get("left_on"):
        change.warnings.append(_not_changed(known["state"], values["state"]))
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
        compare_contact(change, contact, with_roles)
    tell_representative(change, contacts)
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
            is_one = says_same(key, known[key], values[key]) or is_same(key, values[key], known[key])
            told = {"field": BY_KEY[key].label, "value": shown(key, known[key])}
            yield is_one, _("{field}: {value}", **told) if is_one else _("{field} on the record: {value}", **told)


def _held_address(change: Change, values: Mapping[str, Any]) -> Sequence[str]:
    """The fields of the address, when one of them gives way to what was typed: half of another one would be false."""
    known = change.current.values
    if not change.hands.get(change.current.party_id):
        return ()
    trial = replace(change, values={}, differences=[], warnings=[])
    for key in _ADDRESS:
        if values.get(key) and not says_same(key, known.get(key), values[key]):
            trial.put(key, known.get(key), values[key])
    if not trial.is_held:
        return ()
    change.is_held = True
    change.warnings += trial.warnings
    return _ADDRESS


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
        change.warnings.append(_("Another town, and nothing else of the address: complete it on the record."))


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
        change.put("notes", before, "\n".join([before, *more]) if before else "\n".join(more), added=" · ".join(more))
    _extra(change, values.get("extra", {}))
    tags = tuple(known.get("domains", ()))
    folded = {fold(tag) for tag in tags}
    told = values.get("domains", ())
    added = tuple(tag for tag in told if fold(tag) not in folded and not change.was_said("domains", tag))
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
    if after is None or after is before or change.was_said("state", after):
        return
    if after not in TRANSITIONS[before]:
        change.warnings.append(_not_changed(before, after))
        return
    since = values.get("state_since") or values.get("left_on") or today
    latest = change.current.values.get("state_since")
    change.put("state", before, after)
    change.values["state_since"] = max(since, latest) if latest else since


def _not_changed(before: State, after: State) -> str:
    return _(
        "“{now}” here, “{then}” in the list: no list makes this change. Open the member’s record for it.",
        now=_(STATE_LABELS[before]),
        then=_(STATE_LABELS[after]),
    )


def _days(change: Change, values: dict[str, Any]) -> None:
    """The days of a state go with its change: alone, they are not rewritten."""
    for key in ("left_on", "state_since"):
        day = values.get(key)
        if day and "state" not in change.values and day != change.current.values.get(key):
            change.warnings.append(
                _(
                    "{field}: {value} is not taken without a change of state. Open the member’s record for it.",
                    field=BY_KEY[key].label,
                    value=shown(key, day),
                )
            )


def _addresses(change: Change, values: dict[str, Any]) -> None:
    for address in values.get("addresses", ()):
        for name in ADDRESS_FACTS:
            key = f"{address.kind.value}.{name}"
            after, before = getattr(address, name), change.current.values.get(key, "")
            is_new = after and fold(after) != fold(before) and not change.was_said(address.kind, name, after)
            if is_new and (after, before, name) != ("FR", "", "country"):
                change.put(key, before, after)
