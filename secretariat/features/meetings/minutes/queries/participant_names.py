"""Format the names of people and organisations in minutes, with civility and gender."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.core.text_normalization import name_key
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rules import format_offices_title, neutralise_title
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.queries.members_to_convene import load_opening_offices
from secretariat.features.meetings.queries.person_names import load_stored_names
from secretariat.features.meetings.rules.electoral_roll import RollEntry, find_guardian_note
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.meetings.text.name_formatting import FormattedName, build_formatted_name
from secretariat.features.members.models import Party
from secretariat.features.members.queries.role_holders import load_role_holders
from secretariat.features.members.rules.members import Gender, PartyKind
from secretariat.features.members.rules.name_parsing import build_name_sort_key

_CIVILITIES = ("mme ", "mme. ", "madame ", "m. ", "mr ", "monsieur ")
# A roll stores titles in the language that was in use when it was frozen.
_PLAIN_MEMBER_TITLES = {"Administrateur", "Administratrice", "Membre", "Board member", "Member"}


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

    @document_language()
    def __init__(
        self, session: Session, meeting: Meeting, roll: Iterable[RollEntry], attendance: Sequence[Attendance]
    ) -> None:
        self._session = session
        self._meeting = meeting
        self._is_assembly = meeting.kind in ASSEMBLIES
        self._electors = {entry.party_id: entry for entry in roll}
        # The list names whoever came for an organisation or a child in place of its representative.
        self._persons = {
            row.party_id: row.organisation
            for row in attendance
            if row.presence in ATTENDING_STATUSES and row.organisation != row.name
        }
        self._parties: dict[int, _PartyDetails] = {}
        candidates = load_stored_names(session, meeting.id)
        self._load({*self._electors, *candidates, *(row.party_id for row in attendance if row.party_id)})

        # A person keeps the name that the meeting stored, under whichever of her names she is typed.
        self._names = {party_id: elector.name for party_id, elector in self._electors.items()} | candidates
        self._people: dict[str, FormattedName] = {}
        for party_id, party in self._parties.items():
            if party.kind is PartyKind.PERSON:
                elector = self._electors.get(party_id)
                for name in (
                    party.name,
                    self._names.get(party_id, party.name),
                    elector.name if elector else party.name,
                ):
                    self._people.setdefault(name_key(name), self.format_member(party_id))
        if self._is_assembly:
            for elector in self._electors.values():
                if elector.person_id in candidates and elector.person_id != elector.party_id:
                    self._people.setdefault(name_key(elector.representative), self.format_member(elector.person_id))
            for people in load_role_holders(session, meeting.held_on).values():
                for person in people:
                    self._people.setdefault(name_key(person.name), build_formatted_name(person.name, person.civility))

    @cached_property
    def _offices(self) -> dict[str, str]:
        """Return the offices held as the meeting opens, such as « trésorière », by the key of the holder's name.

        A committee's members keep the title on its roll, which later changes of mandates do not affect.
        """
        titles = {row.person_id: row.title for row in load_opening_offices(self._session, self._meeting)}
        if not self._is_assembly and not find_record_by(self._session, Election.meeting_id, self._meeting.id):
            for party_id, elector in self._electors.items():
                titles[party_id] = "" if elector.college in _PLAIN_MEMBER_TITLES else elector.college

        self._load(titles.keys() - self._parties.keys())
        offices = {}
        for party_id, given_title in titles.items():
            title = neutralise_title(given_title, self._get_party(party_id).civility)
            offices[name_key(strip_civility(self.format_member(party_id).text))] = title[:1].lower() + title[1:]
        return offices

    def format_signer(self, text: str) -> FormattedName | None:
        """Format a typed name with the office that this person holds in the association, if any; None if blank."""
        name = self.format_typed_name(text)
        return name and self._add_office(name)

    def _add_office(self, name: FormattedName) -> FormattedName:
        return replace(name, office=self._offices.get(name_key(strip_civility(name.text)), ""))

    def format_member(self, party_id: int) -> FormattedName:
        """Format a party's own name, without an office and without the person who attends for her."""
        name, civility, kind = self._get_party(party_id)
        return build_formatted_name(self._names.get(party_id, name), civility if kind is PartyKind.PERSON else "")

    def format_party(self, party_id: int) -> FormattedName:
        """Format a party's name: « Mme Claire Aubert », or « Abeille Data (Mme Claire Aubert) »."""
        member = self.format_member(party_id)
        elector = self._electors.get(party_id)
        if elector and (note := find_guardian_note(elector.reasons)):
            is_guardian = self.get_person(party_id) in (elector.name, elector.representative)
            adult = format_reasons((note,)) if is_guardian else self.format_holder(party_id).text
            return replace(member, text=f"{member.text} ({adult})")

        if not self._is_assembly:
            return self._add_office(member)
        if self._get_party(party_id).kind is PartyKind.PERSON:
            return member
        comer = self.format_typed_name(self._persons.get(party_id) or (elector.representative if elector else ""))
        return FormattedName(text=f"{member.text} ({comer.text})") if comer else member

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
        name = strip_civility(text)
        if not name:
            return None
        person = self._people.get(name_key(name))
        if _starts_with_civility(text.strip()) and (person is None or person.gender is Gender.NONE):
            return build_formatted_name(name, text.split()[0])
        if person is not None:
            return person

        namesakes = select(Party.civility).where(Party.folded_name == name_key(name), Party.kind == PartyKind.PERSON)
        return build_formatted_name(name, self._session.scalar(namesakes.limit(1)) or "")

    def format_candidate(self, candidate: Candidate) -> FormattedName:
        """Format a candidate's name with the person first, « Mme Claire Aubert (Abeille Data) », and her office."""
        if candidate.person_id is None:
            person = self.format_typed_name(candidate.name) or FormattedName(text="")
            civility = person.text.removesuffix(candidate.name).strip()
        else:
            person = self.format_member(candidate.person_id)
            civility = self._get_party(candidate.person_id).civility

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
