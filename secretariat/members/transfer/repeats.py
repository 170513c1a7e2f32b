"""Tells which lines of a file repeat an earlier one, and which only name another contact of its organisation."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping as Dictionary
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import zip_longest
from typing import Any

from secretariat.base.geography import is_among
from secretariat.base.i18n import _
from secretariat.base.text import bare_folded, fold, is_same_name, words
from secretariat.members.commands import NewContact
from secretariat.members.rules import PartyKind, Role
from secretariat.members.rules.facts import OWN, PLACE, REGISTER, telling
from secretariat.members.rules.names import LEGAL_FORMS, FullName
from secretariat.members.transfer.assembly import REACHED
from secretariat.members.transfer.drafts import BULK, Draft
from secretariat.members.transfer.fields import KEPT_AS_EXTRA
from secretariat.members.transfer.rows import Twin

# What tells two members of one name and place apart, and what does when the place is not told. An organisation changes
# its e-mail more often than it has a namesake next door.
_TELLING = telling(REGISTER, OWN)
TELLING = {PartyKind.ORGANISATION: _TELLING, PartyKind.PERSON: (*_TELLING, "email")}
TELLING_ANYWHERE = (*_TELLING, *REACHED, "postcode", "city")
_OF_CONTACT = frozenset((*REACHED, "contacts", *BULK))


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """Why a line may be something known: a sentence, and whether it is left out unless the user says otherwise."""

    twin: Twin
    reason: str
    is_repeat: bool = False


@dataclass(slots=True)
class Matches:
    """By index of draft: ``known`` the party id, ``doubts`` a doubt; ``folded`` lines live on in an earlier draft."""

    known: dict[int, int] = field(default_factory=dict)
    doubts: dict[int, Doubt] = field(default_factory=dict)
    folded: set[int] = field(default_factory=set)
    repeated: dict[int, int] = field(default_factory=dict)
    """The earlier draft that a line repeats."""
    namesakes: dict[int, int] = field(default_factory=dict)
    """The earlier organisation of the same name, where nothing on a line tells that it is another one."""
    called_otherwise: set[int] = field(default_factory=set)
    """The known ones whose line was said to be them, though it bears another name."""

    def open(self, drafts: Sequence[Draft]) -> list[int]:
        """The readable lines of which nothing is told yet."""
        told = self.known.keys() | self.doubts.keys() | self.folded
        return [index for index, draft in enumerate(drafts) if not draft.reasons and index not in told]


def find_repeats(drafts: Sequence[Draft], found: Matches) -> None:
    """A line with the name and an identifier, e-mail or place of an earlier one, and nothing against it, repeats it."""
    names = _names(drafts)
    times = Counter(names)
    if len(times) == len(drafts):
        return
    by_name: dict[str, list[int]] = defaultdict(list)
    for index, draft in enumerate(drafts):
        if draft.reasons or times[names[index]] == 1:
            continue
        same = by_name[names[index]]
        for other in same:
            first = drafts[other]
            if _names_another_contact(draft, first):
                with first.opened(), draft.opened():
                    _fold_into(first, draft)
                found.folded.add(index)
                break
            if not conflict(draft.values, first.values, TELLING_ANYWHERE) and not _live_apart(draft, first):
                reason = _("This line repeats line {line}.", line=first.line)
                found.doubts[index] = Doubt(twin=line_twin(first, 100), reason=reason, is_repeat=True)
                found.repeated[index] = other
                _join_earliest(first, draft)
                break
        else:
            if same and draft.kind is PartyKind.ORGANISATION and not _is_placed(draft):
                found.namesakes[index] = same[0]
            same.append(index)


def _live_apart(draft: Draft, first: Draft) -> bool:
    """Whether two people of one name have two streets, not two ways of writing one."""
    one, other = (set(words(each.values.get("street", ""))) for each in (draft, first))
    return draft.kind is PartyKind.PERSON and bool(one and other) and len(one & other) * 2 < min(len(one), len(other))


def _is_placed(draft: Draft) -> bool:
    """Whether a line says where somebody is, or which entry of a register: namesakes are told apart by that."""
    return any(map(draft.values.get, telling(REGISTER, PLACE)))


def _names(drafts: Sequence[Draft]) -> list[str]:
    """What lines are compared by: « SARL Boulons » is « Boulons » where another line calls it so."""
    names = [draft.match_key for draft in drafts]
    shorter = {
        index: bare_folded("".join(word for word in name.split(" ") if word not in LEGAL_FORMS))
        for index, name in enumerate([draft.folded_name for draft in drafts])
        if name.partition(" ")[0] in LEGAL_FORMS or name.rpartition(" ")[2] in LEGAL_FORMS
    }
    there = set(shorter.values()).intersection(names) if shorter else ()
    for index, short in shorter.items():
        names[index] = short if short in there else names[index]
    return names


def complete(first: Draft, draft: Draft) -> None:
    """Give a line what a later one of the same member says more; what it says otherwise goes to the notes."""
    kept = first.values
    told, known = draft.values.get(KEPT_AS_EXTRA, {}), kept.get(KEPT_AS_EXTRA, {})
    notes = draft.values.get("notes", "").splitlines()
    notes += [
        _("{field}: {value}", field=title, value=text) for title, text in told.items() if known.get(title, text) != text
    ]
    if told:
        kept[KEPT_AS_EXTRA] = {**told, **known}
    _note(kept, notes)
    for key, value in draft.values.items():
        if value and not kept.get(key) and key not in ("name", *FullName._fields):
            kept[key] = value


def _note(values: dict[str, Any], notes: Sequence[str]) -> None:
    there = values.get("notes", "").splitlines()
    if more := [note for note in notes if note not in there]:
        values["notes"] = "\n".join((*there, *more))


def _join_earliest(first: Draft, draft: Draft) -> None:
    """Of the orders of several years in one file, the earliest tells since when somebody is a member."""
    known, other = first.values.get("joined_on"), draft.values.get("joined_on")
    if other and (known is None or other < known):
        first.values["joined_on"] = other


def conflict(
    one: Dictionary[str, Any], other: Dictionary[str, Any], keys: Sequence[str], *, by_register: bool = True
) -> bool:
    """Two values that both are there and differ tell two members of one name apart."""
    siren, other_siren = _siren(one), _siren(other)
    if by_register and siren and other_siren and siren != other_siren:
        return True
    return any((mine := one.get(key)) and (theirs := other.get(key)) and not is_same(key, mine, theirs) for key in keys)


def is_same(key: str, mine: Any, theirs: Any) -> bool:
    """Whether two values are one, of an e-mail and of a number too: spreadsheets take the leading zeros away."""
    if mine == theirs:
        return True
    if key == "email":
        return bool(mine.lower() == theirs.lower())
    if key == "city":
        return is_among(mine, (theirs,))
    return key == "number" and plain_number(mine) == plain_number(theirs)


def is_shortened(name: str, other: str) -> bool:
    """« Écume Carto » for « Écume Cartographie »: each word begins the other's, word by word."""
    pairs = list(zip_longest(name.split(), other.split(), fillvalue=""))
    return all(min(one, two, key=len) and (one.startswith(two) or two.startswith(one)) for one, two in pairs)


def plain_number(number: str) -> str:
    """A member number without its leading zeros."""
    return number.lstrip("0") or number


def line_twin(draft: Draft, score: int) -> Twin:
    """The earlier line that a line may be."""
    return Twin(name=draft.name, place=place_of(draft.values), line=draft.line, score=score)


def place_of(values: dict[str, Any]) -> str:
    """« 16000 Angoulême »."""
    return f"{values.get('postcode', '')} {values.get('city', '')}".strip()


def _siren(values: Dictionary[str, Any]) -> str:
    """The SIREN, alone or at the beginning of the SIRET."""
    return values.get("siren") or (values.get("siret") or "")[:9]


def _names_another_contact(draft: Draft, first: Draft) -> bool:
    """Whether a line of the same name tells the same organisation, with somebody whom the earlier one does not name."""
    values, others = draft.values, first.values
    if draft.kind is not PartyKind.ORGANISATION or first.kind is not draft.kind or not others.get("contacts"):
        return False
    if not _new_contacts(draft, first) or conflict(values, others, ()):
        return False
    if not any(values.get(key) and values.get(key) == others.get(key) for key in ("siret", "ridet")):
        is_here = values.get("postcode") in (None, "", others.get("postcode"))
        if not is_here and conflict(values, others, TELLING_ANYWHERE):
            return False
    return all(
        is_same(key, value, theirs) or (isinstance(value, str) and fold(value) == fold(theirs))
        for key, value in values.items()
        if key not in _OF_CONTACT and key != "name" and (theirs := others.get(key)) and value
    )


def _new_contacts(draft: Draft, first: Draft) -> list[NewContact]:
    there = [contact.name for contact in first.values["contacts"]]
    new = draft.values.get("contacts", ())
    return [contact for contact in new if not any(is_same_name(contact.name, name) for name in there)]


def _fold_into(first: Draft, draft: Draft) -> None:
    """Give an earlier line the contacts of this one, who is reached as this line says, and what it left empty."""
    values, kept = draft.values, first.values
    contacts = _new_contacts(draft, first)
    reached = {key: values[key] for key in REACHED if values.get(key) and values[key] != kept.get(key)}
    for key, value in reached.items():
        if not getattr(contacts[0], key):
            contacts[0] = replace(contacts[0], **{key: value})
    if any(Role.REPRESENTATIVE in contact.roles for contact in kept["contacts"]):
        contacts = [
            replace(contact, roles=tuple(role for role in contact.roles if role is not Role.REPRESENTATIVE))
            for contact in contacts
        ]
    kept["contacts"] += tuple(contacts)
    told, known = values.get(KEPT_AS_EXTRA, {}), kept.get(KEPT_AS_EXTRA, {})
    kept[KEPT_AS_EXTRA] = {**told, **known}
    notes = values.get("notes", "").splitlines()
    for title, text in told.items():
        if known.get(title, text) != text:
            notes.append(_("{field}: {value}", field=f"{contacts[0].name} – {title}", value=text))
    _note(kept, notes)
    for key, value in values.items():
        if key not in _OF_CONTACT:
            kept.setdefault(key, value)
    draft.tell(_("Another contact of “{name}” (line {line}).", name=first.name, line=first.line))
    draft.done = _("With line {line}", line=first.line)
