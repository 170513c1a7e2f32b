"""Letters to members, loaded when somebody writes."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from secretariat.association.reads import changed_wordings
from secretariat.base.i18n import _
from secretariat.directory import reads
from secretariat.directory.phrases import CERTIFICATE, DATA_ANSWER, LETTER, WORDINGS, own_letters
from secretariat.directory.printing import DATA, MemberLetters
from secretariat.directory.reads import sheets
from secretariat.mailing.reads import to_party
from secretariat.mailing.rows import Enclosure, addressee
from secretariat.mailing.service.written import WritingActions
from secretariat.members.reads.reaching import LETTERS_TO
from secretariat.members.reads.readers import contacts_named, readers
from secretariat.members.rules import Role


class MemberLettersService(WritingActions):
    """What may be written to any member."""

    def to(
        self, party_ids: Collection[int], kind: str = LETTER.name, people: Mapping[int, str] | None = None
    ) -> MemberLetters:
        """A letter of a kind to these members; with what is kept of each, where that was asked for.

        ``people`` name, by member, the contact who gets it in the place of the usual reader.
        """
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            kinds = (*WORDINGS, *own_letters(changed_wordings(session)))
            chosen = next((each for each in kinds if each.name == kind), LETTER)
            contact_ids = contacts_named(session, on, people or {})
            found = readers(session, on, (Role.COMMUNICATION, *LETTERS_TO), party_ids, contact_ids=contact_ids)
            kept = {}
            frame = self._frame(unit, chosen, found.values(), is_paper=chosen == CERTIFICATE, with_card=True)
            if chosen == DATA_ANSWER:
                frame["enclosures"] = (Enclosure(key=DATA, label=_("Data that is kept")),)
                kept = {each: (sheets.member_sheet(session, each, on), to_party(session, each, on)) for each in found}
            made = MemberLetters(
                **frame,
                title=_(chosen.label),
                kinds=kinds,
                since=reads.joined_since(session, found),
                sheets=kept,
                addressees=tuple(addressee(each) for each in sorted(found.values(), key=lambda each: each.sort_key)),
            )
            return made.with_body(made.body)
