"""Who is on one side only: members whom a list no longer names, and lines whose member is gone, or a contact."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session, aliased

from secretariat.base.formats import enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.members.reads import present_memberships
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import PartyKind, State
from secretariat.members.transfer.drafts import Draft
from secretariat.members.transfer.recognising import Known, mark_of, merged_before
from secretariat.members.transfer.repeats import Doubt, Matches, line_twin
from secretariat.store.journal import journal_change, journal_entry, unpack

_NAMED = 5
_WHOLE_FROM = 0.8  # of the active members: a list that names fewer is of some of them


def doubt_deleted(session: Session, drafts: Sequence[Draft], found: Matches, *, was_imported: bool) -> None:
    """Nobody whom somebody deleted or left out comes back unasked, nor who stood in this very file and is no member."""
    deleted = _deleted_names(session)
    left_out = {mark for mark, party_id in merged_before(session).items() if not party_id}
    for index in found.open(drafts) if was_imported or deleted or left_out else ():
        draft = drafts[index]
        if was_imported:
            reason = _("This line was in the file when it was imported before: it was left out then, or deleted since.")
        elif draft.match_key in deleted:
            reason = _("A member called “{name}” was deleted here.", name=draft.name)
        elif left_out and mark_of(draft) in left_out:
            reason = _("This line was left out of an earlier list.")
        else:
            continue
        found.doubts[index] = Doubt(twin=line_twin(draft, 100), reason=reason, is_repeat=True)


def _deleted_names(session: Session) -> set[str]:
    """The bare names of the members who were deleted, as far as the journal keeps them."""
    entry, change = journal_entry.c, journal_change.c
    query = (
        select(change.table_name, change.first_id, change.before)
        .join(journal_entry, entry.id == change.entry_id)
        .where(change.table_name.in_((Party.__tablename__, Membership.__tablename__)), change.operation == "delete")
        .where(entry.kind == "do", entry.undone_by.is_(None))
    )
    gone = [(table, id_, unpack(before) or {}) for table, id_, before in session.execute(query)]
    members = {row.get("party_id") for table, _id, row in gone if table == Membership.__tablename__}
    return {row.get("folded_name", "") for table, id_, row in gone if table == Party.__tablename__ and id_ in members}


def tell_contacts(session: Session, drafts: Sequence[Draft], found: Matches) -> None:
    """Say of somebody new that a member has a contact of this name: the list may only name the people of firms."""
    firm = aliased(Party)
    query = select(Party.folded_name, firm.name).join(Contact, Contact.person_id == Party.id)
    firms = dict(session.execute(query.join(firm, firm.id == Contact.organisation_id)).all())
    for draft in map(drafts.__getitem__, found.open(drafts) if firms else ()):
        if draft.kind is PartyKind.PERSON and draft.match_key in firms:
            draft.tell(_("“{firm}” has a contact of this name: this line makes a member.", firm=firms[draft.match_key]))


def absent_members(session: Session, known: Sequence[Known], found: Matches) -> str:
    """The sentence on the few active members whom a list of nearly all does not name; empty for any other list."""
    if not found.known:
        return ""
    active = set(session.scalars(present_memberships(Membership.party_id).where(Membership.state == State.ACTIVE)))
    absent = active - {*found.known.values(), *(doubt.twin.party_id for doubt in found.doubts.values())}
    if not absent or len(active) - len(absent) < len(active) * _WHOLE_FROM:
        return ""
    return ngettext(
        "{count} member is not in this list, and stays as it is: {names}.",
        "{count} members are not in this list, and stay as they are: {names}.",
        len(absent),
        names=some_names([row.name for row in known if row.id in absent]),
    )


def some_names(names: Sequence[str]) -> str:
    """The first few, in a sentence."""
    return enumeration(names) if len(names) <= _NAMED else f"{', '.join(names[:_NAMED])}…"
