"""Format the names of people and organisations in minutes, with civility and gender."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, format_offices_title, neutralise_title
from secretariat.features.committees.terms import select_in_office
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.rules.electoral_roll import RollEntry, find_guardian_note
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.text.name_formatting import FormattedName, build_formatted_name
from secretariat.features.members.models import Party
from secretariat.features.members.queries.role_holders import load_role_holders
from secretariat.features.members.rules.members import PartyKind, infer_gender
from secretariat.features.members.rules.name_parsing import build_name_sort_key

_CIVILITIES = ("mme ", "mme. ", "madame ", "m. ", "mr ", "monsieur ")
# A roll stores titles in the language that was in use when it was frozen.
_PLAIN_MEMBER_TITLES = {"Administrateur", "Administratrice", "Membre", "Board member", "Member"}
_OFFICER_COMMITTEE_KINDS = (CommitteeKind.BOARD, CommitteeKind.BUREAU)


class _PartyDetails(NamedTuple):
    name: str
    civility: str
    kind: PartyKind


_UNKNOWN_PARTY = _PartyDetails("", "", PartyKind.PERSON)


def strip_civility(name: str) -> str:
    """Return a name without « Mme » or « M. »."""
    text = " ".join(name.split())
    return text.split(" ", 1)[-1] if _starts_with_civility(text) else text


def _starts_with_civility(name: str) -> bool:
    return name.casefold().startswith(_CIVILITIES)


class ParticipantNames:
    """Load and format the names of everyone that a meeting's minutes may mention."""

    def __init__(
        self, session: Session, meeting: Meeting, roll: Iterable[RollEntry], attendance: Iterable[Attendance]
    ) -> None:
        self._session = session
        self._held_on = meeting.held_on
        self._meeting_id = meeting.id
        self._is_assembly = meeting.kind in ASSEMBLIES
        self._electors = {entry.party_id: entry for entry in roll}
        # The list names whoever came for an organisation or a child in place of its representative.
        self._persons = {
            row.party_id: row.organisation
            for row in attendance
            if row.presence in ATTENDING_STATUSES and row.organisation != row.name
        }
        self._parties: dict[int, _PartyDetails] = {}
        self._load(self._electors)

        self._civilities: dict[str, str] = {}
        if self._is_assembly:
            for people in load_role_holders(session, meeting.held_on).values():
                for person in people:
                    self._civilities.setdefault(name_key(person.name), person.civility)
        for name, civility, kind in self._parties.values():
            if kind is PartyKind.PERSON:
                self._civilities.setdefault(name_key(name), civility)

    @cached_property
    def mandates(self) -> Sequence[MandateRow]:
        """Return the committee mandates as of the meeting's date."""
        return load_mandate_rows(self._session, self._held_on)

    @cached_property
    def _offices(self) -> dict[str, str]:
        """Return the offices held at the end of the meeting, such as « trésorière », by name key.

        A committee's members keep the title on its roll, which later changes of mandates do not affect.
        """
        mandates = [row for row in self.mandates if row.committee_kind in _OFFICER_COMMITTEE_KINDS]
        titles = {}
        for function in MandateFunction:
            if function is MandateFunction.MEMBER:
                continue
            # An office that ends on the day stands unless somebody takes it over on that day.
            for row in select_in_office([row for row in mandates if row.function is function], self._held_on):
                title = neutralise_title(row.title, self._get_party(row.person_id).civility)
                titles[name_key(row.person)] = title
                if elector := self._electors.get(row.person_id):  # The roll keeps the name of the day.
                    titles[name_key(elector.name)] = title

        if not self._is_assembly and not find_record_by(self._session, Election.meeting_id, self._meeting_id):
            for elector in self._electors.values():
                if elector.college in _PLAIN_MEMBER_TITLES:
                    title = ""
                else:
                    title = neutralise_title(elector.college, self._get_party(elector.party_id).civility)
                titles[name_key(elector.name)] = title

        return {key: title[:1].lower() + title[1:] for key, title in titles.items()}

    def add_office(self, name: FormattedName | None) -> FormattedName | None:
        """Return the name with the office that this person holds in the association, if any."""
        if name is None:
            return None
        return replace(name, office=self._offices.get(name_key(strip_civility(name.text)), ""))

    def format_party(self, party_id: int) -> FormattedName:
        """Format a party's name: « Mme Claire Aubert », or « Abeille Data (Mme Claire Aubert) »."""
        name, civility, kind = self._get_party(party_id)
        elector = self._electors.get(party_id)
        if elector:
            name = elector.name

        if elector and (note := find_guardian_note(elector.reasons)):
            child = build_formatted_name(name, civility)
            is_guardian = self.get_person(party_id) in (name, elector.representative)
            adult = format_reasons((note,)) if is_guardian else self.format_holder(party_id).text
            return FormattedName(text=f"{child.text} ({adult})", gender=child.gender)

        if kind is PartyKind.PERSON or not self._is_assembly:
            office = "" if self._is_assembly else self._offices.get(name_key(name), "")
            return replace(build_formatted_name(name, civility), office=office)

        person = self._persons.get(party_id) or (elector.representative if elector else "")
        comer = self.format_typed_name(person)
        return FormattedName(text=f"{name} ({comer.text})" if comer else name)

    def format_holder(self, party_id: int) -> FormattedName:
        """Name who carries the proxies given to a party: for a child, the adult who attends."""
        elector = self._electors.get(party_id)
        if elector and find_guardian_note(elector.reasons) and self.get_person(party_id) != elector.name:
            return self.format_typed_name(self.get_person(party_id)) or self.format_party(party_id)
        return self.format_party(party_id)

    def get_person(self, party_id: int) -> str:
        """Return the name of the person who attends for a party on the roll: herself, a guardian or a delegate."""
        elector = self._electors[party_id]
        person = self._persons.get(party_id) or elector.representative
        if self._get_party(party_id).kind is not PartyKind.PERSON and self._is_assembly:
            return person
        return person if person and find_guardian_note(elector.reasons) else elector.name

    def format_parties(self, party_ids: Iterable[int]) -> tuple[FormattedName, ...]:
        """Format the names of several parties, in alphabetical order."""
        return tuple(self.format_party(party_id) for party_id in self.sort_ids(party_ids))

    def sort_ids(self, party_ids: Iterable[int]) -> list[int]:
        """Sort party ids by surname or organisation name."""
        order = {party_id: elector.sort_key for party_id, elector in self._electors.items()}

        def get_sort_key(party_id: int) -> tuple[str, int]:
            return order.get(party_id) or build_name_sort_key(self._get_party(party_id).name), party_id

        return sorted(party_ids, key=get_sort_key)

    def format_typed_name(self, text: str) -> FormattedName | None:
        """Format a hand-typed name, looking up its civility unless it has one; None if it is blank."""
        text = text.strip()
        if not text:
            return None
        if _starts_with_civility(text):
            return FormattedName(text=text, gender=infer_gender(text.split(" ")[0]))

        civility = self._civilities.get(name_key(text))
        if civility is None:
            civility = self._session.scalar(
                select(Party.civility)
                .where(Party.folded_name == name_key(text), Party.kind == PartyKind.PERSON)
                .limit(1)
            )
        return build_formatted_name(text, civility or "")

    def format_candidate(self, candidate: Candidate) -> FormattedName:
        """Format a candidate's name with the person first, « Mme Claire Aubert (Abeille Data) », and her office."""
        if candidate.person_id is None:
            civility = self._civilities.get(name_key(candidate.name), "")
        else:
            civility = self._get_party(candidate.person_id).civility

        person = build_formatted_name(candidate.name, civility)
        office = candidate.title or (format_offices_title(candidate.offices, civility) if candidate.offices else "")
        office = neutralise_title(office, civility)
        text = f"{person.text} ({candidate.organisation})" if candidate.organisation else person.text
        return replace(person, text=text, office=office[:1].lower() + office[1:])

    def _get_party(self, party_id: int) -> _PartyDetails:
        if party_id not in self._parties:
            self._load((party_id,))
        return self._parties.get(party_id, _UNKNOWN_PARTY)

    def _load(self, party_ids: Iterable[int]) -> None:
        for chunk in chunk_ids(list(party_ids)):
            query = select(Party.id, Party.name, Party.civility, Party.kind).where(Party.id.in_(chunk))
            for party_id, name, civility, kind in self._session.execute(query):
                self._parties[party_id] = _PartyDetails(name, civility, kind)
