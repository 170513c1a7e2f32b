"""Letters to members, loaded when somebody writes."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from datetime import date
from functools import cache
from typing import Any

from sqlalchemy.orm import Session

from secretariat.association.reads import changed_wordings
from secretariat.base.i18n import _
from secretariat.directory import reads
from secretariat.directory.phrases import CERTIFICATE, DATA_ANSWER, LETTER, WORDINGS, own_letters
from secretariat.directory.printing import DATA, PORTABLE, MemberLetters
from secretariat.mailing.phrases.wordings import with_own
from secretariat.mailing.rows import Enclosure, File, addressee
from secretariat.mailing.service.written import WritingActions
from secretariat.members.reads.own_fields import extras, own_fields
from secretariat.members.reads.reaching import LETTERS_TO
from secretariat.members.reads.readers import contacts_named, readers
from secretariat.members.rows import Reader
from secretariat.members.rules import Role
from secretariat.privacy.rows import Dossier
from secretariat.reports.service.member_year import with_letter


class MemberLettersService(WritingActions):
    """What may be written to any member."""

    def to(
        self, party_ids: Collection[int], kind: str = LETTER.name, people: Mapping[int, str] | None = None
    ) -> MemberLetters:
        """A letter of a kind to these members; the answer about data also to any person of ``app.privacy``.

        ``people`` name, by member, the contact who gets it in the place of the usual reader.
        """
        with self._store.read() as unit:
            session, on = unit.session, self._today(unit)
            kinds = (*WORDINGS, *own_letters(changed_wordings(session)))
            chosen = next((each for each in kinds if each.name == kind), LETTER)
            chosen = with_own(chosen, tuple(each.name for each in own_fields(session)))
            contact_ids = contacts_named(session, on, people or {})
            found = readers(session, on, (Role.COMMUNICATION, *LETTERS_TO), party_ids, contact_ids=contact_ids)
            since = reads.joined_since(session, found)
            answer: dict[str, Any] = {}
            if chosen == DATA_ANSWER:
                found, answer = self._answer(session, party_ids, found, on)
            frame = self._frame(unit, chosen, found.values(), is_paper=chosen == CERTIFICATE, with_card=True)
            frame["enclosures"] += (with_letter(self._store, found),)
            made = MemberLetters(
                **frame | answer,
                title=_(chosen.label),
                kinds=kinds,
                since=since,
                extras=extras(session),
                addressees=tuple(addressee(each) for each in sorted(found.values(), key=lambda each: each.sort_key)),
            )
            return made.with_body(made.body)

    def _answer(
        self, session: Session, ids: Collection[int], members: Mapping[int, Reader], on: date
    ) -> tuple[dict[int, Reader], dict[str, Any]]:
        """Who gets a copy of his data, member or not, and what such letters have of their own."""
        from secretariat.privacy.service import answers

        people = answers.by_id(session, ids, on)

        @cache
        def dossier(key: int) -> Dossier:
            with self._store.read() as unit:
                return answers.dossier_of(unit.session, people[key], on)

        def files(key: int) -> tuple[File, ...]:
            with self._store.read() as unit:
                return answers.files_of(unit.session, people[key])

        # The documents of a record may speak of others: somebody looks at them before they are ticked.
        documents = Enclosure(key="documents", label=_("Documents of the record"), is_on=False, make=files)
        enclosures = (
            Enclosure(key=DATA, label=_("Data that is kept")),
            Enclosure(key=PORTABLE, label=_("The same for another program"), is_printed=False),
            *((documents,) if answers.have_files(session, people.values()) else ()),
        )
        found = {key: members.get(key) or answers.reader_for(session, each) for key, each in people.items()}
        strangers = frozenset(key for key, each in people.items() if key not in members or each.tie)
        return found, {"enclosures": enclosures, "dossier": dossier, "strangers": strangers}
