"""Find imported lines that may duplicate a member or an earlier line, by shared details or similar names."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, combinations, product
from operator import attrgetter
from typing import Any, NamedTuple, TypeVar

from secretariat.core.i18n import _
from secretariat.core.name_recognition import LEGAL_FORMS, is_first_name
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import name_key, normalize, town_key
from secretariat.features.member_import.understanding.exact_matching import (
    LIKELY_DUPLICATE_SCORE,
    build_member_candidate,
    match_existing_members,
)
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import ManualEditsByParty, MemberIdentity
from secretariat.features.member_import.understanding.matches import (
    MemberImportMatches,
    SuspectedDuplicate,
    build_line_candidate,
)
from secretariat.features.member_import.understanding.repeated_lines import flag_repeated_lines
from secretariat.features.member_import.understanding.value_comparison import has_conflicting_values, is_shortened_name
from secretariat.features.members.rules.members import PartyKind

_NEIGHBOURS = 5
_PUNCTUATION = {ord("."): None} | {ord(sign): " " for sign in "'-,;:()/&\""}
_NON_DIGITS = bytes(code for code in range(256) if code not in b"0123456789\n")  # newlines separate the names
_MAX_MEMBERS_PER_WORD = 60  # a word in more members' names is too common to match on
_MIN_SIMILARITY = 88
_MIN_SIMILARITY_SAME_CONTACT = 90  # sister companies often share a word
_MIN_SIMILARITY_SAME_PHONE = 70
_PREFIX_LENGTH = 4
_BLOCKS_PER_STEP = 50  # compared between two updates of the progress
_Value = TypeVar("_Value")


class _NameEntry(NamedTuple):
    """Hold a name to compare. ``position`` is among the existing members if ``is_member``, else among the drafts."""

    sorted_words: str
    words: str
    is_member: bool
    position: int


def match_drafts(
    drafts: Sequence[MemberImportDraft],
    existing: Sequence[MemberIdentity],
    manual_edits: ManualEditsByParty,
    merged: Mapping[str, int],
    progress: Progress,
) -> MemberImportMatches:
    """Match the valid lines with each other and with the existing members, without writing anything.

    ``merged`` maps line hashes to the members that the user chose for those lines in earlier imports.
    """
    matches = MemberImportMatches()
    flag_repeated_lines(drafts, matches)
    if existing:
        match_existing_members(drafts, existing, matches, manual_edits, merged)

    for index in matches.namesakes.keys() - matches.party_ids.keys():
        first = drafts[matches.namesakes[index]]
        reason = _("Same name as “{name}”, but different contact details.", name=first.name)
        candidate = build_line_candidate(first, LIKELY_DUPLICATE_SCORE)
        matches.doubts.setdefault(index, SuspectedDuplicate(candidate=candidate, reason=reason))

    progress.update(0, 0, _("Looking for duplicates"))
    unmatched = matches.list_unmatched(drafts)
    _flag_shared_details(drafts, unmatched, existing, matches)
    _flag_similar_names(drafts, unmatched, existing, matches, progress)
    if existing:
        _flag_approximate_names(drafts, existing, matches)
        _flag_changed_family_names(drafts, existing, matches)
    return matches


def _flag_shared_details(
    drafts: Sequence[MemberImportDraft],
    unmatched: Sequence[int],
    existing: Sequence[MemberIdentity],
    matches: MemberImportMatches,
) -> None:
    """Flag lines that share a SIRET, RIDET, e-mail or phone. A shared SIRET is skipped by default."""
    reasons = {
        "siret": _("Same SIRET as “{name}”."),
        "ridet": _("Same RIDET as “{name}”."),
        "email": _("Same e-mail as “{name}”."),
        "phone": _("Same telephone as “{name}”."),
    }

    listed_ids = set(matches.party_ids.values())

    # For speed, visit each line once rather than once per key.
    flat_values = [*chain.from_iterable([map(drafts[index].values.get, reasons) for index in unmatched])]
    for offset, (key, reason) in enumerate(reasons.items()):
        members_by_value = {getattr(row, key): row for row in existing if getattr(row, key)}
        if key == "email":
            members_by_value |= {email: row for row in existing for email in row.former_emails}
            members_by_value |= {email: row for row in existing if not row.email for email in row.contact_emails}

        values = flat_values[offset :: len(reasons)]
        shared = _find_repeated(chain(members_by_value, filter(None, values)))
        if not shared:
            continue

        first_line_by_value: dict[str | None, int] = {}
        for index, value in zip(unmatched, values, strict=True):
            if value not in shared or index in matches.doubts:
                continue

            draft = drafts[index]
            row = members_by_value.get(value)
            if row is not None and row.id in listed_ids and _is_sister(key, draft, row.kind, normalize(row.name)):
                continue
            if row is not None and _may_be_duplicate(key, draft, row.kind, normalize(row.name), row._asdict()):
                candidate = build_member_candidate(row, LIKELY_DUPLICATE_SCORE)
                name = row.name
            else:
                if value not in first_line_by_value:
                    first_line_by_value[value] = index
                    continue
                first = drafts[first_line_by_value[value]]
                if _is_sister(key, draft, first.kind, first.folded_name):
                    continue
                if not _may_be_duplicate(key, draft, first.kind, first.folded_name, first.values):
                    continue
                candidate = build_line_candidate(first, LIKELY_DUPLICATE_SCORE)
                name = first.name

            matches.doubts[index] = SuspectedDuplicate(
                candidate=candidate, reason=reason.format(name=name), is_repeat=key == "siret"
            )


def _find_repeated(values: Iterable[_Value]) -> set[_Value]:
    """Return the values that occur more than once."""
    times = Counter(values)
    return {value for value, count in times.items() if count > 1} if len(times) < times.total() else set()


def _is_sister(key: str, draft: MemberImportDraft, kind: PartyKind, name: str) -> bool:
    """Return whether a line only shares its contact's e-mail with an organisation of another name on the same list."""
    if key != "email" or PartyKind.PERSON in (draft.kind, kind) or not draft.values.get("contacts"):
        return False

    from rapidfuzz import fuzz

    return fuzz.token_set_ratio(draft.folded_name, name) < _MIN_SIMILARITY_SAME_CONTACT


def _may_be_duplicate(
    key: str, draft: MemberImportDraft, kind: PartyKind, name: str, values: Mapping[str, Any]
) -> bool:
    """Return whether a shared value suggests a duplicate.

    Households share e-mails and phones, and one person may answer for several organisations.
    """
    if key in ("siret", "ridet"):
        return True
    if key == "email" and not (draft.kind is PartyKind.PERSON and kind is PartyKind.PERSON):
        return True

    from rapidfuzz import fuzz

    if _is_other_person(draft, name, values):
        return False
    return fuzz.token_sort_ratio(draft.folded_name, name) >= _MIN_SIMILARITY_SAME_PHONE


def _is_other_person(draft: MemberImportDraft, name: str, values: Mapping[str, Any]) -> bool:
    """Return whether a line is surely not the person who has this normalized name and these field values."""
    if draft.kind is not PartyKind.PERSON:
        return False
    return _are_relatives(draft.folded_name, name) or _has_other_details(draft, name, values)


def _has_other_details(draft: MemberImportDraft, name: str, values: Mapping[str, Any]) -> bool:
    """Return whether a line has another first name, and another birth date or else another e-mail and address."""
    if _get_first_name(draft.folded_name) in name.split():
        return False
    if draft.values.get("born_on") and values.get("born_on"):
        return has_conflicting_values(draft.values, values, ("born_on",))
    if draft.values.get("mobile") and draft.values["mobile"] == values.get("mobile"):
        return False

    streets = {name_key(record.get("street") or "") for record in (draft.values, values)} - {""}
    return len(streets) == 2 and has_conflicting_values(draft.values, values, ("email",))


def _get_first_name(folded_name: str) -> str:
    return folded_name.partition(" ")[0]


def _are_relatives(name: str, other: str) -> bool:
    """Return whether two names share a word but have clearly different first names, e.g. « Léo » and « Léa »."""
    name_words = set(name.split())
    other_words = set(other.split())
    name_rest = " ".join(sorted(name_words - other_words))
    other_rest = " ".join(sorted(other_words - name_words))
    if not name_words & other_words or not name_rest or not other_rest:
        return False

    from rapidfuzz import fuzz

    if is_first_name(name_rest) and is_first_name(other_rest):
        return True
    return fuzz.partial_ratio(name_rest, other_rest) < _MIN_SIMILARITY_SAME_PHONE


def _flag_similar_names(
    drafts: Sequence[MemberImportDraft],
    unmatched: Sequence[int],
    existing: Sequence[MemberIdentity],
    matches: MemberImportMatches,
    progress: Progress,
) -> None:
    """Flag similar names that have the same location and contain the same digits.

    Only alphabetical neighbours are compared, in either word order.
    """
    lines = [index for index in unmatched if index not in matches.doubts]
    blocks = _group_comparable_names(drafts, lines, existing)
    progress.update(0, len(blocks), _("Looking for duplicates"))
    if not blocks:
        return

    from rapidfuzz import fuzz

    for done, block in enumerate(blocks, start=1):
        if done % _BLOCKS_PER_STEP == 0:
            progress.update(done, len(blocks), _("Looking for duplicates"))

        for first, second in _iter_neighbour_pairs(block):
            if first.is_member and second.is_member:
                continue
            name = first.sorted_words
            other = second.sorted_words
            score = fuzz.ratio(name, other, score_cutoff=_MIN_SIMILARITY)
            if score or (name[:_PREFIX_LENGTH] == other[:_PREFIX_LENGTH] and is_shortened_name(name, other)):
                _flag_similar_pair(drafts, existing, matches, first, second, int(score) or _MIN_SIMILARITY)


def _group_comparable_names(
    drafts: Sequence[MemberImportDraft], lines: Sequence[int], existing: Sequence[MemberIdentity]
) -> list[list[_NameEntry]]:
    """Return the blocks of several names with one location and the same digits: lines first, then members."""
    line_keys = _build_block_keys([drafts[index] for index in lines])
    member_keys = []
    for position, row in enumerate(existing):
        for town in {row.postcode, name_key(row.city) or row.postcode}:  # many lists have no postcodes
            member_keys.append(((town, _extract_digits(row.folded_name)), position))

    shared = _find_repeated(chain(line_keys, (key for key, _position in member_keys)))
    if not shared:
        return []

    blocks: dict[tuple[str, bytes], list[_NameEntry]] = defaultdict(list)
    for index, key in zip(lines, line_keys, strict=True):
        if key in shared:
            blocks[key].append(_build_entry(drafts[index].folded_name, index, is_member=False))
    for key, position in member_keys:
        if key in blocks:
            blocks[key].append(_build_entry(normalize(existing[position].name), position, is_member=True))
    return [block for block in blocks.values() if len(block) > 1]


def _build_block_keys(drafts: Sequence[MemberImportDraft]) -> list[tuple[str, bytes]]:
    """Return ``(postcode or town, digits of the name)`` for each line."""
    towns = [draft.values.get("postcode") or name_key(draft.values.get("city", "")) for draft in drafts]
    figures = _extract_digits("".join([f"{draft.folded_name}\n" for draft in drafts])).splitlines()
    return list(zip(towns, figures, strict=True))


def _extract_digits(name: str) -> bytes:
    return name.encode().translate(None, _NON_DIGITS)


def _split_name(name: str) -> list[str]:
    """Return the words of a normalized name, without punctuation, « et » or legal form."""
    words = name.replace(" et ", " & ").translate(_PUNCTUATION).split()
    return [word for word in words if word not in LEGAL_FORMS]


def _sort_words(name: str) -> str:
    return " ".join(sorted(_split_name(name)))


def _build_entry(name: str, position: int, *, is_member: bool) -> _NameEntry:
    words = _split_name(name)
    return _NameEntry(" ".join(sorted(words)), " ".join(words), is_member, position)


def _iter_neighbour_pairs(block: list[_NameEntry]) -> Iterator[tuple[_NameEntry, _NameEntry]]:
    """Yield every pair of a small block; else the names that are close in alphabetical order."""
    if len(block) <= _NEIGHBOURS:
        yield from combinations(block, 2)
        return

    # Sorting is stable: among equal names, the first member ends up next to the first line.
    members = [entry for entry in reversed(block) if entry.is_member]
    lines = [entry for entry in block if not entry.is_member]
    by_sorted_words = sorted(members + lines, key=attrgetter("sorted_words", "words"))
    by_words = sorted(block, key=attrgetter("words"))

    for order in (by_sorted_words, by_words):
        for distance in range(1, _NEIGHBOURS):
            yield from zip(order, order[distance:], strict=False)


def _flag_similar_pair(
    drafts: Sequence[MemberImportDraft],
    existing: Sequence[MemberIdentity],
    matches: MemberImportMatches,
    first: _NameEntry,
    second: _NameEntry,
    score: int,
) -> None:
    """Flag a line as a possible duplicate of a member, or the later of two lines as one of the earlier."""
    if first.is_member or (not second.is_member and first.position < second.position):
        original = first
        index = second.position
    else:
        original = second
        index = first.position
    if index in matches.doubts:
        return

    if original.is_member:
        row = existing[original.position]
        candidate = build_member_candidate(row, score)
        name = row.name
        values = row._asdict()
    else:
        draft = drafts[original.position]
        candidate = build_line_candidate(draft, score)
        name = draft.name
        values = draft.values

    if not _is_other_person(drafts[index], normalize(name), values):
        reason = _("The name resembles “{name}”, in the same town.", name=name)
        matches.doubts[index] = SuspectedDuplicate(candidate=candidate, reason=reason)


def _flag_approximate_names(
    drafts: Sequence[MemberImportDraft], existing: Sequence[MemberIdentity], matches: MemberImportMatches
) -> None:
    """Flag shortened or misremembered names, e.g. « MARTIN P. », of members whose location is compatible."""
    lines = matches.list_unmatched(drafts)
    postcodes = {drafts[index].values.get("postcode") or "" for index in lines}
    taken = set(matches.party_ids.values())

    by_word: dict[tuple[str, str], list[tuple[str, MemberIdentity]]] = defaultdict(list)
    for row in existing:
        match_postcodes = postcodes & {"", row.postcode}
        if row.id in taken or not match_postcodes:
            continue
        for member_name in (row.name, *row.former_names):
            name = _sort_words(normalize(member_name))
            for key in product(name.split(), match_postcodes):
                by_word[key].append((name, row))
    if not by_word:
        return

    for index in lines:
        if member := _find_approximate_match(drafts[index], by_word):
            reason = _("The name resembles “{name}”.", name=member.name)
            matches.doubts[index] = SuspectedDuplicate(
                candidate=build_member_candidate(member, _MIN_SIMILARITY), reason=reason
            )


def _find_approximate_match(
    draft: MemberImportDraft, by_word: Mapping[tuple[str, str], Sequence[tuple[str, MemberIdentity]]]
) -> MemberIdentity | None:
    """Return the first member that a line may be. ``by_word`` holds ``(name, member)`` by ``(word, postcode)``."""
    name = _sort_words(draft.folded_name)
    postcode = draft.values.get("postcode") or ""
    for word in name.split():
        candidates = by_word.get((word, postcode), ())
        if len(candidates) > _MAX_MEMBERS_PER_WORD:
            continue
        for member_name, member in candidates:
            if _is_approximate_match(draft, name, member, member_name):
                return member
    return None


def _flag_changed_family_names(
    drafts: Sequence[MemberImportDraft], existing: Sequence[MemberIdentity], matches: MemberImportMatches
) -> None:
    """Flag lines with the first name and birth date of an unmatched member, who may have married."""
    taken = set(matches.party_ids.values())
    by_birth: dict[object, MemberIdentity] = {}
    for member in existing:
        if member.born_on and member.id not in taken:
            first_name = _get_first_name(normalize(member.name))
            by_birth[member.born_on, first_name] = member
    if not by_birth:
        return

    for index in matches.list_unmatched(drafts):
        draft = drafts[index]
        if row := by_birth.get((draft.values.get("born_on"), _get_first_name(draft.folded_name))):
            reason = _("Same first name and date of birth as “{name}”.", name=row.name)
            matches.doubts[index] = SuspectedDuplicate(
                candidate=build_member_candidate(row, _MIN_SIMILARITY), reason=reason
            )


def _is_approximate_match(draft: MemberImportDraft, name: str, row: MemberIdentity, other: str) -> bool:
    """Return whether a line may be a member. ``name`` and ``other`` are their names with sorted words."""
    from rapidfuzz import fuzz

    postcode = draft.values.get("postcode")
    town = draft.values.get("city")
    if _extract_digits(name) != _extract_digits(other) or has_conflicting_values(draft.values, row._asdict(), ()):
        return False
    if town and row.city and not postcode and not _normalize_town(row.city).startswith(_normalize_town(town)):
        return False

    short, whole = sorted((name.split(), other.split()), key=lambda words: len("".join(words)))
    is_like = fuzz.ratio(name, other) >= _MIN_SIMILARITY
    if row.kind is PartyKind.PERSON:  # similar names at the same location are relatives
        if _has_other_details(draft, normalize(row.name), row._asdict()):
            return False
        return not (postcode or town) and (is_like or _are_word_prefixes(short, whole))
    return is_like or (len(short) > 1 and _are_word_prefixes(short, whole))


def _normalize_town(name: str) -> str:
    return min(map(name_key, town_key(normalize(name)).split("\n")), key=len)  # « stetienne »


def _are_word_prefixes(short: Sequence[str], whole: Sequence[str]) -> bool:
    """Return whether each word of ``short`` begins a different word of ``whole``."""
    unused = list(whole)
    for word in sorted(short, key=len, reverse=True):
        started = next((full_word for full_word in unused if full_word.startswith(word)), None)
        if started is None:
            return False
        unused.remove(started)
    return True
