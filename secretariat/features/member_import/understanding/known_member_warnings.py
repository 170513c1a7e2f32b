"""Report members absent from an imported list, and new lines that match a deleted member or a contact."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session, aliased

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_first_few_names, format_short_date
from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.features.member_import.understanding.earlier_choices import (
    SKIPPED_LINE,
    hash_draft,
    load_previous_matches,
)
from secretariat.features.member_import.understanding.exact_matching import MemberIdentity
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.matches import (
    CERTAIN_SCORE,
    MemberImportMatches,
    SuspectedDuplicate,
    build_line_candidate,
)
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import PartyKind, State

_FULL_LIST_RATIO = 0.8  # a list with a smaller share of the active members is a partial list


def flag_deleted_members(
    session: Session, drafts: Sequence[MemberImportDraft], matches: MemberImportMatches, *, was_imported: bool
) -> None:
    """Flag unmatched lines that were deleted or skipped before, so that they are not re-created unasked.

    If the same file ``was_imported`` before, all its unmatched lines are flagged.
    """
    deleted_names = _load_deleted_name_keys(session)
    skipped_hashes = {
        line_hash for line_hash, party_id in load_previous_matches(session).items() if party_id == SKIPPED_LINE
    }
    if not (was_imported or deleted_names or skipped_hashes):
        return

    for index in matches.list_unmatched(drafts):
        draft = drafts[index]
        if was_imported:
            reason = _("This line was skipped in an earlier import, or its record has been deleted since.")
        elif draft.match_key in deleted_names:
            reason = _("A member named “{name}” was deleted earlier.", name=draft.name)
        elif skipped_hashes and hash_draft(draft) in skipped_hashes:
            reason = _("This line was skipped in an earlier import.")
        else:
            continue
        matches.doubts[index] = SuspectedDuplicate(
            candidate=build_line_candidate(draft, CERTAIN_SCORE), reason=reason, is_repeat=True
        )


def _load_deleted_name_keys(session: Session) -> set[str]:
    """Load the name keys of the deleted members that the journal still holds."""
    entry = journal_entry.c
    change = journal_change.c
    query = (
        select(change.table_name, change.first_id, change.before)
        .join(journal_entry, entry.id == change.entry_id)
        .where(change.table_name.in_((Party.__tablename__, Membership.__tablename__)), change.operation == "delete")
        .where(entry.kind == "do", entry.undone_by.is_(None))
    )

    deleted = [(table, id_, unpack_row_values(before) or {}) for table, id_, before in session.execute(query)]
    member_ids = {row.get("party_id") for table, _id, row in deleted if table == Membership.__tablename__}
    return {
        row.get("folded_name", "") for table, id_, row in deleted if table == Party.__tablename__ and id_ in member_ids
    }


def warn_about_existing_contacts(
    session: Session, drafts: Sequence[MemberImportDraft], matches: MemberImportMatches
) -> None:
    """Warn on new persons named like an existing contact, since the list may only hold organisations' staff."""
    firm = aliased(Party)
    query = select(Party.folded_name, firm.name).join(Contact, Contact.person_id == Party.id)
    firms = dict(session.execute(query.join(firm, firm.id == Contact.organisation_id)).all())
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


def format_absent_members_note(
    session: Session, existing: Sequence[MemberIdentity], matches: MemberImportMatches
) -> str:
    """Format a note on the active members missing from a nearly complete list; empty for any other list."""
    if not matches.party_ids:
        return ""

    active = set(
        session.scalars(select_current_memberships(Membership.party_id).where(Membership.state == State.ACTIVE))
    )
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
