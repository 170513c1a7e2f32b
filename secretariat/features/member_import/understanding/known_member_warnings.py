"""Report members absent from an imported list, and new lines that match a deleted member or a contact."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_first_few_names, format_short_date
from secretariat.features.member_import.understanding.earlier_choices import (
    SKIPPED_LINE,
    hash_draft,
)
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import KnownContact, KnownMembers, MemberIdentity
from secretariat.features.member_import.understanding.matches import (
    CERTAIN_SCORE,
    MemberImportMatches,
    SuspectedDuplicate,
    build_line_candidate,
)
from secretariat.features.members.rules.members import PartyKind, State

_FULL_LIST_RATIO = 0.8  # a list with a smaller share of the active members is a partial list


def flag_deleted_members(
    known: KnownMembers, drafts: Sequence[MemberImportDraft], matches: MemberImportMatches, *, was_imported: bool
) -> None:
    """Flag unmatched lines that were deleted or skipped before, so that they are not re-created unasked.

    If the same file ``was_imported`` before, all its unmatched lines are flagged.
    """
    has_skipped_lines = SKIPPED_LINE in known.previous_matches.values()
    if not (was_imported or known.deleted_names or has_skipped_lines):
        return

    for index in matches.list_unmatched(drafts):
        draft = drafts[index]
        if was_imported:
            reason = _("This line was skipped in an earlier import, or its record has been deleted since.")
        elif draft.match_key in known.deleted_names:
            reason = _("A member named “{name}” was deleted earlier.", name=draft.name)
        elif has_skipped_lines and known.previous_matches.get(hash_draft(draft)) == SKIPPED_LINE:
            reason = _("This line was skipped in an earlier import.")
        else:
            continue
        matches.doubts[index] = SuspectedDuplicate(
            candidate=build_line_candidate(draft, CERTAIN_SCORE), reason=reason, is_repeat=True
        )


def warn_about_existing_contacts(
    contacts: Sequence[KnownContact], drafts: Sequence[MemberImportDraft], matches: MemberImportMatches
) -> None:
    """Warn on new persons named like an existing contact, since the list may only hold organisations' staff."""
    firms = {contact.folded_name: contact.organisation_name for contact in contacts}
    if not firms:
        return

    for index in matches.list_unmatched(drafts):
        draft = drafts[index]
        if draft.kind is PartyKind.PERSON and draft.match_key in firms:
            draft.add_warning(
                _(
                    "“{firm}” already has a contact with this name. This line adds a member.",
                    firm=firms[draft.match_key],
                )
            )


def format_absent_members_note(existing: Sequence[MemberIdentity], matches: MemberImportMatches) -> str:
    """Format a note on the active members missing from a nearly complete list; empty for any other list."""
    if not matches.party_ids:
        return ""

    active = {row.id for row in existing if row.state is State.ACTIVE}
    absent = active - {*matches.party_ids.values(), *(doubt.candidate.party_id for doubt in matches.doubts.values())}
    if not absent or len(active) - len(absent) < len(active) * _FULL_LIST_RATIO:
        return ""

    return ngettext(
        "{count} member is not in this list: {names}. The record does not change.",
        "{count} members are not in this list: {names}. Their records do not change.",
        len(absent),
        names=format_first_few_names([row.name for row in existing if row.id in absent]),
    )


def format_former_member_warning(state: State, since: date) -> str:
    """Format the warning for the line of somebody who has left, whom an import does not bring back."""
    return _(
        "The record has “{state}” since {date}, and an import readmits nobody. If this member has come back, "
        "choose “Readmit…” on the record, then import the list again.",
        state=_(state.label),
        date=format_short_date(since),
    )
