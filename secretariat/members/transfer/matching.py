"""Tells which lines of a file may be a member or an earlier line: by what they share, or by names that resemble."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, combinations, compress, product
from operator import itemgetter
from typing import Any, TypeVar

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.base.text import bare, fold, town_key
from secretariat.members.rules import PartyKind
from secretariat.members.rules.names import LEGAL_FORMS, is_first_name
from secretariat.members.transfer.current import Corrections
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.recognising import Known, member_twin, recognise
from secretariat.members.transfer.repeats import Doubt, Matches, conflict, find_repeats, is_shortened, line_twin

_NEIGHBOURS = 5
_PUNCTUATION = {ord(sign): None for sign in "."} | {ord(sign): " " for sign in "'-,;:()/&\""}
_NO_FIGURES = bytes(code for code in range(256) if code not in b"0123456789\n")  # folded names are of one line
_COMMON = 60  # members: a word that more of them bear tells nothing
_SIMILAR_FROM = 88
_SAME_PHONE_FROM = 70
_BEGINNING = 4
_Value = TypeVar("_Value")


def match(
    drafts: Sequence[Draft], known: Sequence[Known], hands: Corrections, merged: Mapping[str, int], progress: Progress
) -> Matches:
    """Compare the readable lines with each other and with what is known; nothing is written.

    ``hands`` is what people corrected on the records, ``merged`` the members that lines were said to be before.
    """
    found = Matches()
    find_repeats(drafts, found)
    if known:
        recognise(drafts, known, found, hands, merged)
    for index in found.namesakes.keys() - found.known.keys():
        first = drafts[found.namesakes[index]]
        reason = _("Same name as “{name}”, but not the same particulars.", name=first.name)
        found.doubts.setdefault(index, Doubt(twin=line_twin(first, 95), reason=reason))
    progress.update(0, 0, _("Looking for duplicates"))
    open_ = found.open(drafts)
    _find_shared(drafts, open_, known, found)
    _find_similar(drafts, open_, known, found, progress)
    if known:
        _find_from_memory(drafts, known, found)
        _find_renamed(drafts, known, found)
    return found


def _find_shared(drafts: Sequence[Draft], open_: Sequence[int], known: Sequence[Known], found: Matches) -> None:
    """A SIRET, a RIDET, an e-mail or a telephone that somebody else has already: no second member on one SIRET."""
    reasons = {
        "siret": _("Same SIRET as “{name}”."),
        "ridet": _("Same RIDET as “{name}”."),
        "email": _("Same e-mail as “{name}”."),
        "phone": _("Same telephone as “{name}”."),
    }
    # Each line is fetched from memory once, not once for each of them.
    told = [*chain.from_iterable([map(drafts[index].values.get, reasons) for index in open_])]
    for place, (key, reason) in enumerate(reasons.items()):
        theirs = {getattr(row, key): row for row in known if getattr(row, key)}
        values = told[place :: len(reasons)]
        shared = _twice(chain(theirs, filter(None, values)))
        ours: dict[Any, int] = {}
        is_shared = map(shared.__contains__, values if shared else ())
        for index, value in compress(zip(open_, values, strict=True), is_shared):
            if index in found.doubts:
                continue
            draft = drafts[index]
            row = theirs.get(value)
            if row is not None and _may_be(key, draft, row.kind, fold(row.name)):
                text = reason.format(name=row.name)
                found.doubts[index] = Doubt(twin=member_twin(row, 95), reason=text, is_repeat=key == "siret")
                continue
            other = ours.setdefault(value, index)
            if other != index:
                first = drafts[other]
                if _may_be(key, draft, first.kind, first.folded_name):
                    text = reason.format(name=first.name)
                    found.doubts[index] = Doubt(twin=line_twin(first, 95), reason=text, is_repeat=key == "siret")


def _twice(values: Iterable[_Value]) -> set[_Value]:
    """What stands more than once."""
    times = Counter(values)
    return {value for value, count in times.items() if count > 1} if len(times) < times.total() else set()


def _may_be(key: str, draft: Draft, kind: PartyKind, name: str) -> bool:
    """Households share e-mails and telephones, and one person writes for several organisations."""
    if key in ("siret", "ridet"):
        return True
    if key == "email" and not (draft.kind is PartyKind.PERSON and kind is PartyKind.PERSON):
        return True
    from rapidfuzz import fuzz

    if draft.kind is PartyKind.PERSON and _are_relatives(draft.folded_name, name):
        return False
    return fuzz.token_sort_ratio(draft.folded_name, name) >= _SAME_PHONE_FROM


def _are_relatives(name: str, other: str) -> bool:
    """« Claire Aubert » and « Marc Aubert », « Léo » and « Léa »: first names that no slip of a finger parts."""
    ours, theirs = set(name.split()), set(other.split())
    one, two = " ".join(sorted(ours - theirs)), " ".join(sorted(theirs - ours))
    if not ours & theirs or not one or not two:
        return False
    from rapidfuzz import fuzz

    return (is_first_name(one) and is_first_name(two)) or fuzz.partial_ratio(one, two) < _SAME_PHONE_FROM


def _find_similar(
    drafts: Sequence[Draft], open_: Sequence[int], known: Sequence[Known], found: Matches, progress: Progress
) -> None:
    """Names that resemble each other at one place, with the same figures in them.

    Neighbours in the order of the alphabet are compared, of either name order.
    """
    blocks: dict[tuple[str, bytes], list[tuple[str, int]]] = defaultdict(list)
    lines = [index for index in open_ if index not in found.doubts]
    places = _places([drafts[index] for index in lines])
    members = [
        ((town, _figures(row.folded_name)), place)
        for place, row in enumerate(known)
        for town in {row.postcode, bare(row.city) or row.postcode}  # many lists have no postcodes
    ]
    shared = _twice(chain(places, (key for key, _rank in members)))
    for index, key in zip(lines, places, strict=True) if shared else ():
        if key in shared:
            blocks[key].append((drafts[index].folded_name, index))
    for key, place in members:
        if key in blocks:
            blocks[key].append((fold(known[place].name), -1 - place))
    several = [block for block in blocks.values() if len(block) > 1]
    progress.update(0, len(several), _("Looking for duplicates"))
    if not several:
        return
    from rapidfuzz import fuzz

    ratio = fuzz.ratio
    for done, block in enumerate(several, start=1):
        if done % 50 == 0:
            progress.update(done, len(several), _("Looking for duplicates"))
        for (name, _key, one), (other_name, _other_key, other) in _neighbours([_entry(*each) for each in block]):
            if one >= 0 or other >= 0:
                score = ratio(name, other_name, score_cutoff=_SIMILAR_FROM)
                if score or (name[:_BEGINNING] == other_name[:_BEGINNING] and is_shortened(name, other_name)):
                    _doubt(drafts, known, found, min(one, other), max(one, other), int(score) or _SIMILAR_FROM)


def _places(drafts: Sequence[Draft]) -> list[tuple[str, bytes]]:
    """Where each line is, and the figures in its name."""
    towns = [draft.values.get("postcode") or bare(draft.values.get("city", "")) for draft in drafts]
    figures = _figures("".join([f"{draft.folded_name}\n" for draft in drafts])).splitlines()
    return list(zip(towns, figures, strict=True))


def _figures(name: str) -> bytes:
    return name.encode().translate(None, _NO_FIGURES)


# The words of a name in the order of the alphabet, in their own order, and whose it is.
_Entry = tuple[str, str, int]


def _entry(name: str, owner: int) -> _Entry:
    words = name.replace(" et ", " & ").translate(_PUNCTUATION).split()
    parts = [word for word in words if word not in LEGAL_FORMS]
    return " ".join(sorted(parts)), " ".join(parts), owner


def _neighbours(block: list[_Entry]) -> Iterator[tuple[_Entry, _Entry]]:
    if len(block) <= _NEIGHBOURS:
        yield from combinations(block, 2)
        return
    for order in (sorted(block), sorted(block, key=itemgetter(1))):
        for distance in range(1, _NEIGHBOURS):
            yield from zip(order, order[distance:], strict=False)


def _doubt(drafts: Sequence[Draft], known: Sequence[Known], found: Matches, low: int, high: int, score: int) -> None:
    """``high`` is always a line; ``low`` another line, or a member counted from -1 downwards."""
    if high in found.doubts:
        return
    if low < 0:
        row = known[-1 - low]
        twin, name = member_twin(row, score), row.name
    else:
        twin, name = line_twin(drafts[low], score), drafts[low].name
    if drafts[high].kind is PartyKind.PERSON and _are_relatives(drafts[high].folded_name, fold(name)):
        return
    found.doubts[high] = Doubt(twin=twin, reason=_("The name resembles “{name}”, at the same place.", name=name))


def _find_from_memory(drafts: Sequence[Draft], known: Sequence[Known], found: Matches) -> None:
    """A name typed from memory may be that of any member whom its place does not rule out: « MARTIN P. », « Zenith
    Service », « Labo Hubert Curien »."""
    lines = found.open(drafts)
    postcodes = {drafts[index].values.get("postcode") or "" for index in lines}
    taken = set(found.known.values())
    by_word: dict[tuple[str, str], list[tuple[str, Known]]] = defaultdict(list)
    for row in known:
        places = postcodes & {"", row.postcode} if row.id not in taken else ()
        for called in (row.name, *row.former_names) if places else ():
            name = _entry(fold(called), 0)[0]
            for key in product(name.split(), places):
                by_word[key].append((name, row))
    for index in lines if by_word else ():
        draft = drafts[index]
        name, postcode = _entry(draft.folded_name, 0)[0], draft.values.get("postcode") or ""
        bearers = (by_word.get((word, postcode), []) for word in name.split())
        near = (each for some in bearers if len(some) <= _COMMON for each in some)
        if twin := next((row for other, row in near if _is_recalled(draft, name, row, other)), None):
            reason = _("The name resembles “{name}”.", name=twin.name)
            found.doubts[index] = Doubt(twin=member_twin(twin, _SIMILAR_FROM), reason=reason)


def _find_renamed(drafts: Sequence[Draft], known: Sequence[Known], found: Matches) -> None:
    """Somebody with the first name and the birthday of a member whom the list does not name may have married."""
    taken = set(found.known.values())
    free = (row for row in known if row.born_on and row.id not in taken)
    born: dict[object, Known] = {(row.born_on, fold(row.name).partition(" ")[0]): row for row in free}
    for index in found.open(drafts) if born else ():
        draft = drafts[index]
        if row := born.get((draft.values.get("born_on"), draft.folded_name.partition(" ")[0])):
            reason = _("Same first name and date of birth as “{name}”.", name=row.name)
            found.doubts[index] = Doubt(twin=member_twin(row, _SIMILAR_FROM), reason=reason)


def _is_recalled(draft: Draft, name: str, row: Known, other: str) -> bool:
    """``name`` and ``other`` are the words of the line's name and of the member's, in the order of the alphabet."""
    from rapidfuzz import fuzz

    postcode, town = draft.values.get("postcode"), draft.values.get("city")
    if _figures(name) != _figures(other) or conflict(draft.values, row._asdict(), ()):
        return False
    if town and row.city and not postcode and not _town(row.city).startswith(_town(town)):
        return False
    short, whole = sorted((name.split(), other.split()), key=lambda words: len("".join(words)))
    is_like = fuzz.ratio(name, other) >= _SIMILAR_FROM
    if row.kind is PartyKind.PERSON:  # where the place is told, relatives live there
        return not (postcode or town) and (is_like or _begins(short, whole))
    return is_like or (len(short) > 1 and _begins(short, whole))


def _town(name: str) -> str:
    return min(map(bare, town_key(fold(name)).split("\n")), key=len)  # « stetienne »


def _begins(short: Sequence[str], whole: list[str]) -> bool:
    """Whether each word begins another one of a whole name, in any order."""
    for word in sorted(short, key=len, reverse=True):
        if (at := next((at for at, each in enumerate(whole) if each.startswith(word)), None)) is None:
            return False
        del whole[at]
    return True
