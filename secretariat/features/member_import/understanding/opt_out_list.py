"""Match the lines of a mailing tool's file of the unsubscribed with members, by e-mail address."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.known_records import KnownMembers, MemberIdentity
from secretariat.features.member_import.understanding.matches import MemberImportMatches
from secretariat.features.member_import.understanding.newsletter_answers import NEWSLETTER_KEY, NewsletterAnswer
from secretariat.formats.table_reader import ParsedTable


def match_opt_out_lines(
    table: ParsedTable, drafts: Sequence[MemberImportDraft], known: KnownMembers, wanted_lines: Collection[int]
) -> MemberImportMatches:
    """Reduce each line to the refusal of the member who has, or had, its address or else its name.

    Other readers of the newsletter are not members, so their lines are rejected unless they are in ``wanted_lines``.
    """
    members = {member.id: member for member in known.identities}
    ids_by_email = _group_ids_by_email(members, known)
    ids_by_name: defaultdict[str, list[int]] = defaultdict(list)
    for member in known.identities:
        ids_by_name[member.folded_name].append(member.id)

    matches = MemberImportMatches()
    first_lines: dict[int, MemberImportDraft] = {}
    for index, draft in enumerate(drafts):
        address = next((cell.strip().lower() for cell in table.rows[draft.row].cells if "@" in cell), "")
        ids = ids_by_email.get(address, []) if address else []
        namesakes = ids_by_name.get(draft.match_key, [])
        if not ids and len(namesakes) == 1:
            ids = namesakes
        if not ids:
            if draft.line not in wanted_lines:
                draft.may_be_member = bool(draft.name)
                draft.name = draft.name or address
                draft.reasons = (_("No member has this address."),)
            continue

        member_id, *other_ids = ids
        _reduce_to_answer(draft, members[member_id], other_ids)
        if member_id not in first_lines:
            first_lines[member_id] = draft
            matches.party_ids[index] = member_id
        else:
            _combine_answers(first_lines[member_id], draft)
            matches.folded.add(index)
    return matches


def _group_ids_by_email(members: Mapping[int, MemberIdentity], known: KnownMembers) -> dict[str, list[int]]:
    """Return by lower-case address the members and contacts who have or had it, each once.

    The first id is always a member's: a contact comes after its organisation.
    """
    ids_by_email: defaultdict[str, list[int]] = defaultdict(list)
    for member in members.values():
        for email in (member.email, *member.former_emails):
            ids_by_email[email.lower()].append(member.id)

    for contact in known.contacts:
        if contact.until is None and contact.organisation_id in members:
            for email in (contact.email, contact.own_email, *known.former.emails.get(contact.person_id, ())):
                ids_by_email[email.lower()] += (contact.organisation_id, contact.person_id)
    return {email: list(dict.fromkeys(ids)) for email, ids in ids_by_email.items()}


def _reduce_to_answer(draft: MemberImportDraft, member: MemberIdentity, other_ids: Sequence[int]) -> None:
    """Make a line that of a member, with no other value than its answer about the newsletter."""
    answer = draft.values.get(NEWSLETTER_KEY) or NewsletterAnswer(refuses=False)
    draft.values.clear()
    draft.values[NEWSLETTER_KEY] = replace(answer, other_party_ids=tuple(other_ids))

    draft.kind = member.kind
    draft.reasons = ()
    draft.warnings = ()
    draft.is_state_inferred = False
    draft.handling = ""
    draft.set_name(member.name)


def _combine_answers(first: MemberImportDraft, draft: MemberImportDraft) -> None:
    """Merge the answer of a member's later line into her first line. A refusal wins."""
    earlier = first.values[NEWSLETTER_KEY]
    later = draft.values[NEWSLETTER_KEY]
    if not earlier.refuses:
        first.values[NEWSLETTER_KEY] = later
    elif later.refuses:
        other_ids = {*earlier.other_party_ids, *later.other_party_ids}
        first.values[NEWSLETTER_KEY] = replace(earlier, other_party_ids=tuple(other_ids))
    draft.handling = _("Combined with line {line}", line=first.line)
