"""Match the lines of a mailing tool's file of the unsubscribed with members, by e-mail address."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import replace

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.features.member_import.exact_matching import MemberIdentity
from secretariat.features.member_import.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.newsletter_answers import NEWSLETTER_KEY, NewsletterAnswer
from secretariat.features.member_import.repeated_lines import MemberImportMatches
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.former_identities import FormerIdentities
from secretariat.formats.table_reader import ParsedTable


def match_opt_out_lines(
    session: Session,
    table: ParsedTable,
    drafts: Sequence[MemberImportDraft],
    existing: Sequence[MemberIdentity],
    former: FormerIdentities,
    wanted_lines: Collection[int],
) -> MemberImportMatches:
    """Reduce each line to the refusal of the member who has, or had, its address or else its name.

    Other readers of the newsletter are not members, so their lines are rejected unless they are in ``wanted_lines``.
    """
    members = {member.id: member for member in existing}
    matches = MemberImportMatches()
    ids_by_text: defaultdict[str, dict[int, None]] = defaultdict(dict)
    for member in existing:
        for email in (member.email, *member.former_emails):
            ids_by_text[email.lower()][member.id] = None
    contacts = select(Contact.organisation_id, Contact.person_id, Contact.email, Party.email)
    contacts = contacts.join(Party, Party.id == Contact.person_id).where(Contact.until.is_(None))
    for organisation_id, person_id, *emails in session.execute(contacts):
        if organisation_id not in members:
            continue
        for email in (*emails, *former.emails.get(person_id, ())):
            ids_by_text[email.lower()] |= dict.fromkeys((organisation_id, person_id))
    ids_by_name: defaultdict[str, list[int]] = defaultdict(list)
    for member in existing:
        ids_by_name[member.folded_name].append(member.id)
    first_lines: dict[int, MemberImportDraft] = {}
    for index, draft in enumerate(drafts):
        address = next((cell.strip().lower() for cell in table.rows[draft.row].cells if "@" in cell), None)
        namesakes = ids_by_name.get(draft.match_key, [])
        ids = list(ids_by_text.get(address or "@") or (namesakes if len(namesakes) == 1 else ()))
        if not ids:
            if draft.line not in wanted_lines:
                draft.may_be_member = bool(draft.name)
                draft.name = draft.name or address or ""
                draft.reasons = (_("No member has this address."),)
            continue
        member = members[ids[0]]
        answer = draft.values.get(NEWSLETTER_KEY) or NewsletterAnswer(refuses=False)
        draft.values.clear()
        draft.values[NEWSLETTER_KEY] = replace(answer, other_party_ids=tuple(ids[1:]))
        draft.kind = member.kind
        draft.reasons = ()
        draft.warnings = ()
        draft.has_left = False
        draft.done = ""
        draft.set_name(member.name)
        if (first := first_lines.setdefault(member.id, draft)) is draft:
            matches.party_ids[index] = member.id
        else:
            earlier = first.values[NEWSLETTER_KEY]
            if answer.refuses and earlier.refuses:
                earlier = replace(earlier, other_party_ids=(*{*earlier.other_party_ids, *ids[1:]},))
            first.values[NEWSLETTER_KEY] = earlier if earlier.refuses else draft.values[NEWSLETTER_KEY]
            draft.done = _("Combined with line {line}", line=first.line)
            matches.folded.add(index)
    return matches
