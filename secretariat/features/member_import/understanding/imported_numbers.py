"""Discard the member numbers of a list when they are not this association's."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from secretariat.core.i18n import _
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import MemberIdentity
from secretariat.features.member_import.understanding.matches import MemberImportMatches
from secretariat.features.member_import.understanding.value_comparison import strip_leading_zeros

_MIN_SHIFTED_NUMBERS = 3  # two members may simply have swapped numbers


def redirect_merged_numbers(merged_numbers: Mapping[str, str], drafts: Sequence[MemberImportDraft]) -> None:
    """Replace the member number of a merged record with the surviving record's number in the drafts."""
    numbers = {strip_leading_zeros(old): now for old, now in merged_numbers.items()}
    for draft in drafts if numbers else ():
        if number := draft.values.get("number"):
            draft.values["number"] = numbers.get(strip_leading_zeros(number), number)


def drop_line_numbers(drafts: Sequence[MemberImportDraft], existing: Sequence[MemberIdentity]) -> str:
    """Discard the drafts' numbers if they merely count the lines and clash with existing members' numbers.

    Return a note for the user, or an empty string.
    """
    if not existing:
        return ""

    lines = [draft for draft in drafts if draft.values.get("number") and not draft.reasons]
    numbers = [strip_leading_zeros(draft.values["number"]) for draft in lines]
    if any(number != str(rank) for rank, number in enumerate(dict.fromkeys(numbers), start=1)):
        return ""

    holders = {strip_leading_zeros(row.number): row.folded_name for row in existing}
    named = ((number, draft.match_key) for number, draft in zip(numbers, lines, strict=True))
    if sum(holders.get(number, name) != name for number, name in named) < _MIN_SHIFTED_NUMBERS:
        return ""

    for draft in lines:
        del draft.values["number"]
    return _("The numbers in this list are only line numbers. Members keep their current numbers.")


def drop_foreign_numbers(
    drafts: Sequence[MemberImportDraft], matches: MemberImportMatches, numbers: Mapping[int, str]
) -> str:
    """Discard the drafts' numbers if few lines match members and all of those have different numbers here.

    ``numbers`` maps party ids to stored numbers. Return a note for the user, or an empty string.
    """
    party_ids = matches.party_ids
    pairs = [(drafts[index].values.get("number"), numbers.get(party_id)) for index, party_id in party_ids.items()]
    differ = [
        strip_leading_zeros(imported) != strip_leading_zeros(stored)
        for imported, stored in pairs
        if imported and stored
    ]
    if not differ or not all(differ) or len(party_ids) * 2 > len(drafts):
        return ""

    for index, draft in enumerate(drafts):
        number = strip_leading_zeros(draft.values.pop("number", ""))
        if index in matches.doubts and number and strip_leading_zeros(matches.doubts[index].candidate.number) == number:
            del matches.doubts[index]
    return _(
        "This list seems to come from another association: few names match your members. Its member numbers are not "
        "imported."
    )
