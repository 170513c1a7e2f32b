"""Match imported lines to existing members by current details, former details or earlier user choices."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, product
from typing import Any

from secretariat.core.i18n import _
from secretariat.core.text_normalization import name_key
from secretariat.features.member_import.rows import ImportDuplicateCandidate
from secretariat.features.member_import.understanding.earlier_choices import SKIPPED_LINE, hash_draft
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import ManualEditsByParty, MemberIdentity
from secretariat.features.member_import.understanding.matches import MemberImportMatches, SuspectedDuplicate
from secretariat.features.member_import.understanding.phone_cells import MOBILE_PREFIXES
from secretariat.features.member_import.understanding.value_comparison import (
    ALL_DISTINGUISHING_KEYS,
    DISTINGUISHING_KEYS,
    has_conflicting_values,
    strip_leading_zeros,
)
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS, REGISTRY_ID, list_fields_tagged
from secretariat.features.members.rules.members import PartyKind

_SIREN_LENGTH = 9

LIKELY_DUPLICATE_SCORE = 95
"""Score of a possible duplicate that has the same name or contact detail."""
_NUMBER_CONFLICT_SCORE = 90

_MatchKey = tuple[Any, ...]
"""``(type, value, name)`` for a detail together with the name, or ``(type, value)`` for a value alone."""


_DETAIL_COLUMNS = MemberIdentity._fields[
    MemberIdentity._fields.index("folded_name") : MemberIdentity._fields.index("number")
]


def match_existing_members(
    drafts: Sequence[MemberImportDraft],
    existing: Sequence[MemberIdentity],
    matches: MemberImportMatches,
    manual_edits: ManualEditsByParty,
    merged: Mapping[str, int],
) -> None:
    """Record in ``matches`` the existing member of each line, strongest key first, one line per member."""
    lookup: dict[_MatchKey, list[MemberIdentity]] = defaultdict(list)
    for member in existing:
        for row in _iter_identity_versions(member, manual_edits):
            for key in filter(None, _build_match_keys(row.folded_name, row._asdict())):
                lookup[key].append(row)

    pending = matches.list_unmatched(drafts)
    for index in pending:
        _fix_swapped_names(drafts[index], lookup)

    # A line leaves ``match_keys`` as soon as it is settled.
    match_keys = {index: _build_match_keys(drafts[index].match_key, drafts[index].values) for index in pending}
    taken = _match_by_keys(drafts, match_keys, lookup, matches)

    if merged:
        free = {row.id for row in existing} - taken
        for index in list(match_keys):
            party_id = merged.get(hash_draft(drafts[index]), SKIPPED_LINE)
            if party_id in free:
                matches.party_ids[index] = party_id
                matches.matched_by_user.add(index)
                free.remove(party_id)
                del match_keys[index]

    numbers = {strip_leading_zeros(row.number): row for row in existing if row.number}
    for index in match_keys:
        if (suspicion := _find_possible_duplicate(drafts[index], numbers, lookup)) is not None:
            matches.doubts[index] = suspicion


def _fix_swapped_names(draft: MemberImportDraft, lookup: Mapping[_MatchKey, list[MemberIdentity]]) -> None:
    """Swap a person's first and last names if only the other order is a member's."""
    if draft.kind is not PartyKind.PERSON:
        return
    swapped_key = name_key(draft.values["last_name"] + draft.values["first_name"])
    if ("name", draft.match_key) not in lookup and ("name", swapped_key) in lookup:
        draft.swap_first_and_last_name()


def _match_by_keys(
    drafts: Sequence[MemberImportDraft],
    match_keys: dict[int, tuple[_MatchKey | None, ...]],
    lookup: Mapping[_MatchKey, list[MemberIdentity]],
    matches: MemberImportMatches,
) -> set[int]:
    """Try each key on all lines before a weaker one, and return the ids of the matched members.

    The lines that are matched or flagged are removed from ``match_keys``.
    """
    taken: set[int] = set()
    key_count = len(_build_match_keys("", {}))
    for rank in range(key_count):
        for index in list(match_keys):
            key = match_keys[index][rank]
            if key is None or key not in lookup:
                continue

            draft = drafts[index]
            candidates = [candidate for candidate in lookup[key] if candidate.id not in taken]
            matched = _pick_unique_match(candidates, key, draft.values)
            if matched is None:
                continue
            del match_keys[index]

            key_type, *_values = key
            namesakes = lookup.get(("name", draft.match_key), []) if key_type == "register" else []
            if namesakes and all(namesake.id != matched.id for namesake in namesakes):
                matches.doubts[index] = _build_register_conflict(namesakes[0], matched)
                for fact in list_fields_tagged(REGISTRY_ID):  # never import another member's SIRET or RIDET
                    draft.values.pop(fact, None)
            else:
                matches.party_ids[index] = matched.id
                taken.add(matched.id)
    return taken


def _build_register_conflict(namesake: MemberIdentity, owner: MemberIdentity) -> SuspectedDuplicate:
    """Describe a line that has the name of one member and the SIRET or RIDET of another, its ``owner``."""
    reason = _("The name matches one member, but the SIRET or RIDET belongs to “{name}”.", name=owner.name)
    candidate = build_member_candidate(namesake, _NUMBER_CONFLICT_SCORE)
    return SuspectedDuplicate(candidate=candidate, reason=reason, is_repeat=True)


def _iter_identity_versions(member: MemberIdentity, manual_edits: ManualEditsByParty) -> Iterator[MemberIdentity]:
    """Yield a member as it is, under former identities and before manual edits, since lists repeat old values."""
    yield member

    names = (member.folded_name, *map(name_key, member.former_names))
    emails = (member.email, *member.former_emails, *member.family_emails, *member.contact_emails)
    versions = product(names, emails, (member.number, *member.former_numbers))
    for name, email, number in islice(versions, 1, None):  # the first is the member as it is
        yield member._replace(folded_name=name, email=email, number=number)

    member_edits = manual_edits.get(member.id, {})
    replaced = {key: edits.replaced for key, edits in member_edits.items() if key in _DETAIL_COLUMNS}
    if not replaced:
        return
    for index in (0, -1):  # the first and the last value that each field has lost
        yield member._replace(**{key: values[index] for key, values in replaced.items() if values[index]})


def _build_match_keys(name: str, values: Mapping[str, Any]) -> tuple[_MatchKey | None, ...]:
    """Return the lookup keys, strongest first: the name with one detail, SIRET or RIDET alone, the name alone."""
    get = values.get
    register = get("siret") or get("ridet")
    details = (
        ("number", strip_leading_zeros(get("number") or "")),
        ("register", register),
        ("email", (get("email") or "").lower()),
        ("born_on", get("born_on")),
        ("phone", get("mobile")),
        ("phone", get("phone")),
        ("street", name_key(get("street") or "")),
        ("postcode", get("postcode")),
    )
    return (
        *((key_type, value, name) if value else None for key_type, value in details),
        ("register", register) if register else None,
        ("name", name),
    )


def _pick_unique_match(
    rows: Sequence[MemberIdentity], key: _MatchKey, values: Mapping[str, Any]
) -> MemberIdentity | None:
    """Return the member that a key points to, or None if the line conflicts or two distinct members fit."""
    key_type, value, *name = key
    is_alone = not name
    is_personal = key_type in ("email", "born_on") or (key_type == "phone" and value.startswith(MOBILE_PREFIXES))

    def conflicts_with_line(row: MemberIdentity) -> bool:
        fields: Sequence[str]
        if is_alone and values.get("contacts"):  # a contact's e-mail or phone does not identify the organisation
            fields = [field for field in ALL_DISTINGUISHING_KEYS if field not in CONTACT_FACTS]
        elif is_alone:
            fields = ALL_DISTINGUISHING_KEYS
        elif is_personal:
            fields = ("born_on",)
        else:
            fields = DISTINGUISHING_KEYS[row.kind]
        return has_conflicting_values(values, row._asdict(), fields, by_register=not is_personal)

    if key_type not in ("number", "register"):
        rows = [row for row in rows if not conflicts_with_line(row)]
    rows = [row for row in rows if row.siret and row.siret[:_SIREN_LENGTH] == values.get("siren")] or rows
    if not rows:
        return None

    first = rows[0]
    for row in rows:
        if row.id == first.id:
            continue
        if is_alone or has_conflicting_values(first._asdict(), row._asdict(), ALL_DISTINGUISHING_KEYS):
            return None
    return first


def _find_possible_duplicate(
    draft: MemberImportDraft,
    numbers: Mapping[str, MemberIdentity],
    lookup: Mapping[_MatchKey, list[MemberIdentity]],
) -> SuspectedDuplicate | None:
    """Return a possible duplicate of an unmatched line: a member with the same number or name."""
    values = draft.values
    is_registered = ("register", values.get("siret")) in lookup
    namesakes = lookup.get(("name", draft.match_key))

    number = values.get("number")
    row = numbers.get(strip_leading_zeros(number)) if number else None
    if row is not None and (not namesakes or row in namesakes):
        reason = _("The number {number} belongs to “{name}”.", number=number, name=row.name)
        candidate = build_member_candidate(row, _NUMBER_CONFLICT_SCORE)
        return SuspectedDuplicate(candidate=candidate, reason=reason, is_repeat=is_registered)

    if namesakes:
        row = next((row for row in namesakes if row.postcode == values.get("postcode", "")), namesakes[0])
        reason = _("Same name as “{name}”, but different contact details.", name=row.name)
        candidate = build_member_candidate(row, LIKELY_DUPLICATE_SCORE)
        return SuspectedDuplicate(candidate=candidate, reason=reason, is_repeat=is_registered)
    return None


def build_member_candidate(row: MemberIdentity, score: int) -> ImportDuplicateCandidate:
    """Describe an existing member as a possible duplicate of a line."""
    location = f"{row.postcode} {row.city}".strip()
    return ImportDuplicateCandidate(name=row.name, place=location, number=row.number, party_id=row.id, score=score)
