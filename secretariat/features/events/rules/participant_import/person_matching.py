"""Match imported participants with the directory by e-mail, name, organisation and colleagues."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.text_normalization import (
    list_name_rotations,
    list_word_runs,
    name_key,
    parse_search_terms,
    sort_name,
    split_words,
)
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    clean_participant_name,
)
from secretariat.features.members.rules.name_parsing import is_person_name

_MIN_SIMILARITY = 88
_MIN_SUBSTRING_LENGTH = 4


class IndexedPerson(NamedTuple):
    """Hold a person of the directory, once per organisation represented; preferred e-mail first."""

    id: int
    name: str
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False


class IndexedFirm(NamedTuple):
    """An organisation of the directory, member or not."""

    id: int
    name: str
    short_name: str = ""
    email: str = ""
    former_names: tuple[str, ...] = ()


def build_firm_key(name: str) -> str:
    """Build the comparison key of an organisation name: no accents, legal form, « & » or « et »."""
    return "".join(word for word in parse_search_terms(sort_name(name).replace("&", " ")))


def may_be_same_firm(name: str, other_name: str) -> bool:
    """Return whether two names may denote the same organisation; True if either is empty.

    Example: « Cobalt » and « Cobalt Sécurité SAS ».
    """
    short, long = sorted((build_firm_key(name), build_firm_key(other_name)), key=len)
    return short in ("", long) or (len(short) >= _MIN_SUBSTRING_LENGTH and short in long)


def are_names_similar(name: str, other_name: str) -> bool:
    """Return whether two names differ by no more than a typo."""
    from rapidfuzz import fuzz

    return fuzz.token_sort_ratio(" ".join(split_words(name)), " ".join(split_words(other_name))) >= _MIN_SIMILARITY


class DirectoryIndex:
    """Look up people and organisations by name or e-mail in constant time."""

    def __init__(self, people: Iterable[IndexedPerson] = (), firms: Iterable[IndexedFirm] = ()) -> None:
        self._people_by_name: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._people_by_email: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._by_word: defaultdict[str, dict[str, str]] = defaultdict(dict)
        self._firms: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_former_name: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_email: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        for person in people:
            self._people_by_name[name_key(person.name)].append(person)
            for email in {address.lower() for address in person.emails}:
                self._people_by_email[email].append(person)
            parts = split_words(person.name)
            for word in parts:
                self._by_word[word][person.name] = " ".join(sorted(parts))
        for firm in firms:
            for key in {build_firm_key(firm.name), build_firm_key(firm.short_name)} - {""}:
                self._firms[key].append(firm)
            for key in {*map(build_firm_key, firm.former_names)} - {""}:
                self._firms_by_former_name[key].append(firm)
            self._firms_by_email[firm.email.lower()].append(firm)

    def find_by_name(self, name: str) -> list[IndexedPerson]:
        """Return the people with this name, whichever of its parts comes first."""
        return [
            person
            for key in dict.fromkeys((name_key(name), *list_name_rotations(name)))
            for person in self._people_by_name.get(key, ())
        ]

    def find_by_similar_name(self, name: str) -> list[IndexedPerson]:
        """Return the people whose name differs by a typo and shares at least one exact word."""
        from rapidfuzz import fuzz, process

        parts = split_words(name)
        typed = " ".join(sorted(parts))
        matches_per_word = (
            process.extract(typed, self._by_word[word], scorer=fuzz.ratio, score_cutoff=_MIN_SIMILARITY, limit=3)
            for word in parts
            if word in self._by_word
        )
        names = dict.fromkeys(
            name_key(matched_name) for matches in matches_per_word for _key, _score, matched_name in matches
        )
        return [person for key in names for person in self._people_by_name[key]]

    def find_by_email(self, email: str) -> Sequence[IndexedPerson]:
        """Return the people who have this e-mail address."""
        return self._people_by_email.get(email.lower(), ())

    def find_firm(self, name: str) -> IndexedFirm | None:
        """Return the organisation with this name, or else this former name; None if absent or ambiguous."""
        key = build_firm_key(name) if name else ""
        return _single_or_none(self._firms.get(key) or self._firms_by_former_name.get(key, []))

    def find_firm_by_email(self, email: str) -> IndexedFirm | None:
        """Return the only organisation that has this address or is named like its domain, or None."""
        domain = email.lower().partition("@")[2].rpartition(".")[0]
        return (
            (_single_or_none(self._firms_by_email.get(email.lower(), ())) or self.find_firm(domain)) if email else None
        )


def _single_or_none(firms: Sequence[IndexedFirm]) -> IndexedFirm | None:
    return firms[0] if len(firms) == 1 else None


MAX_CANDIDATES = 9
"""Limited so that each candidate has a keyboard key."""


class ParticipantMatchReason(TextChoices):
    """List the ways a participant was identified, and the reasons why the user must choose."""

    TICKET = "ticket", N_("Ticket")
    EMAIL = "email", N_("E-mail")
    NAME_AND_FIRM = "name_and_firm", N_("Name, firm")
    NAME = "name", N_("Name")
    COLLEAGUES = "colleagues", N_("Their colleagues")
    NEW_CONTACT = "new_contact", N_("New contact")
    GUEST = "guest", N_("Guest")
    CHOSEN = "chosen", N_("Your choice")
    NAMESAKES = "namesakes", N_("Namesakes")
    NEAR = "near", N_("Nearby name")
    OTHER_FIRM = "other_firm", N_("Another firm")
    PAYER = "payer", N_("Who ordered")


class ParticipantCandidateKind(enum.Enum):
    """Classify a candidate: in the directory, to be added as a contact, or a guest.

    ``SAME`` and ``OTHER`` are the two choices for a name that occurs twice.
    """

    KNOWN = enum.auto()
    NEW_CONTACT = enum.auto()
    GUEST = enum.auto()
    SAME = enum.auto()
    OTHER = enum.auto()


class ParticipantCandidate(NamedTuple):
    """Hold a person that a line may refer to; ``emails`` come from the directory."""

    sort: ParticipantCandidateKind
    name: str
    person_id: int | None = None
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False

    @property
    def key(self) -> str:
        """Return the string that identifies this candidate in the user's answers."""
        return f"{self.sort.name}:{self.person_id}:{self.organisation_id}"


class ParticipantMatch(NamedTuple):
    """Hold a line and its candidates; the first candidate is the match if ``is_sure``."""

    line: ParticipantLine
    reason: ParticipantMatchReason
    choices: tuple[ParticipantCandidate, ...]
    is_sure: bool = True


def match_participants(lines: Sequence[ParticipantLine], directory: DirectoryIndex) -> list[ParticipantMatch]:
    """Find the directory candidates for each line of a participant list.

    Namesakes are resolved by the organisations of the other people in the same order or pasted text.
    """
    matches = [_match_line(line, directory) for line in lines]
    firms: defaultdict[str | None, set[int | None]] = defaultdict(set)
    for match in matches:
        if match.is_sure and match.choices[0].organisation_id is not None:
            firms[_get_group_key(match.line)].add(match.choices[0].organisation_id)
    for index, match in enumerate(matches):
        group_firm_ids = (
            firms[_get_group_key(match.line)]
            if match.reason is ParticipantMatchReason.NAMESAKES and _get_group_key(match.line) is not None
            else ()
        )
        if (
            len(
                colleagues := [
                    candidate
                    for candidate in match.choices
                    if candidate.person_id and candidate.organisation_id in group_firm_ids
                ]
            )
            == 1
        ):
            matches[index] = ParticipantMatch(
                match.line, ParticipantMatchReason.COLLEAGUES, tuple(dict.fromkeys((*colleagues, *match.choices)))
            )
    return matches


def _get_group_key(line: ParticipantLine) -> str | None:
    """Return the key shared by the lines of one order or pasted text; None for a lone line of a file."""
    return line.reference or (None if line.number else "")


def _match_line(line: ParticipantLine, directory: DirectoryIndex) -> ParticipantMatch:
    at_address = directory.find_by_email(line.email)
    firm = directory.find_firm(line.organisation)
    if not line.name:
        return _match_by_email_only(line, directory)
    if line.is_companion:
        return ParticipantMatch(line, ParticipantMatchReason.GUEST, _build_new_candidates(line, firm)[-1:])
    namesakes = directory.find_by_name(line.name)
    strangers = _build_new_candidates(
        line, firm or (None if line.organisation else directory.find_firm_by_email(line.own_email))
    )

    def build_match(
        reason: ParticipantMatchReason, people: Sequence[IndexedPerson], *, is_sure: bool = True
    ) -> ParticipantMatch:
        candidates = list(dict.fromkeys(map(_build_known_candidate, (*people, *namesakes))))[
            : MAX_CANDIDATES - len(strangers)
        ]
        is_sure = is_sure and len({person.id for person in people}) == 1
        return ParticipantMatch(
            line,
            reason if is_sure or reason in _UNCERTAIN_REASONS else ParticipantMatchReason.NAMESAKES,
            (*candidates, *strangers),
            is_sure,
        )

    def filter_by_firm(people: Sequence[IndexedPerson]) -> list[IndexedPerson]:
        if firm is not None:
            return [person for person in people if person.organisation_id == firm.id]
        employed = (person for person in people if line.organisation and person.organisation_name)
        return [person for person in employed if may_be_same_firm(line.organisation, person.organisation_name)]

    if email_owners := [person for person in at_address if person in namesakes]:
        return build_match(
            ParticipantMatchReason.EMAIL,
            filter_by_firm([person for person in namesakes if person.id == email_owners[0].id]) or email_owners,
        )
    if email_owners := [
        person for person in at_address if line.own_email and _may_be_same_person(line.name, person.name)
    ]:
        return (
            build_match(ParticipantMatchReason.EMAIL, email_owners)
            if split_words(line.name)[0] in split_words(email_owners[0].name)
            else build_match(ParticipantMatchReason.NEAR, email_owners, is_sure=False)
        )
    if same := filter_by_firm(namesakes):
        return build_match(ParticipantMatchReason.NAME_AND_FIRM, same)
    buyer_firm_ids = {person.organisation_id for person in at_address} - {None}
    if compatible := [person for person in namesakes if not line.organisation or person.organisation_id is None]:
        colleagues = [person for person in compatible if person.organisation_id in buyer_firm_ids]
        return (
            build_match(ParticipantMatchReason.COLLEAGUES, colleagues)
            if colleagues and len(compatible) > 1
            else build_match(ParticipantMatchReason.NAME, compatible)
        )
    if namesakes:
        return build_match(ParticipantMatchReason.OTHER_FIRM, namesakes, is_sure=False)
    if not line.organisation and (
        named_firm := directory.find_firm(line.name)
    ):  # a stand is taken under the firm's own name
        return ParticipantMatch(
            line,
            ParticipantMatchReason.NAME,
            (
                ParticipantCandidate(
                    ParticipantCandidateKind.KNOWN, named_firm.name, None, named_firm.id, emails=(named_firm.email,)
                ),
            ),
        )
    near = directory.find_by_similar_name(line.name)
    if near := filter_by_firm(near) if line.organisation else near:
        return build_match(ParticipantMatchReason.NEAR, near, is_sure=False)
    if len(strangers) == 1 and len(buyer_firm_ids) == 1 and not line.organisation:
        payer = next(person for person in at_address if person.organisation_id is not None)
        payer_firm_candidates = _build_new_candidates(
            line, IndexedFirm(payer.organisation_id or 0, payer.organisation_name)
        )
        return ParticipantMatch(
            line, ParticipantMatchReason.PAYER, (payer_firm_candidates[0], *strangers), is_sure=False
        )
    return ParticipantMatch(
        line, ParticipantMatchReason.NEW_CONTACT if len(strangers) > 1 else ParticipantMatchReason.GUEST, strangers
    )


_UNCERTAIN_REASONS = frozenset({ParticipantMatchReason.NEAR, ParticipantMatchReason.OTHER_FIRM})


def _match_by_email_only(line: ParticipantLine, directory: DirectoryIndex) -> ParticipantMatch:
    local_part = " ".join(split_words(line.email.partition("@")[0]))
    name = clean_participant_name(local_part) if is_person_name(local_part) else line.email
    guest = ParticipantCandidate(ParticipantCandidateKind.GUEST, name, organisation_name=line.organisation)
    if people := directory.find_by_email(line.email):
        is_sure = len({person.id for person in people}) == 1
        choices = (*map(_build_known_candidate, people[: MAX_CANDIDATES - 1]), guest)
        return ParticipantMatch(
            line, ParticipantMatchReason.EMAIL if is_sure else ParticipantMatchReason.NAMESAKES, choices, is_sure
        )
    firm = directory.find_firm_by_email(line.email)
    if firm is not None and firm.email.lower() == line.email.lower():
        return ParticipantMatch(
            line,
            ParticipantMatchReason.EMAIL,
            (
                ParticipantCandidate(ParticipantCandidateKind.KNOWN, firm.name, None, firm.id, emails=(firm.email,)),
                guest,
            ),
        )
    if people := directory.find_by_name(name):
        return ParticipantMatch(
            line,
            ParticipantMatchReason.NEAR,
            (*map(_build_known_candidate, people[: MAX_CANDIDATES - 1]), guest),
            is_sure=False,
        )
    guest = guest._replace(organisation_id=firm.id, organisation_name=firm.name) if firm else guest
    return ParticipantMatch(line, ParticipantMatchReason.GUEST, (guest,))


def _build_new_candidates(line: ParticipantLine, firm: IndexedFirm | None) -> tuple[ParticipantCandidate, ...]:
    """Return the choices for a person not in the directory: new contact of a known firm, or guest."""
    if firm is None:
        return (ParticipantCandidate(ParticipantCandidateKind.GUEST, line.name, organisation_name=line.organisation),)
    guest = ParticipantCandidate(ParticipantCandidateKind.GUEST, line.name, None, firm.id, firm.name)
    return (guest._replace(sort=ParticipantCandidateKind.NEW_CONTACT), guest) if " " in line.name else (guest,)


def _build_known_candidate(person: IndexedPerson) -> ParticipantCandidate:
    return ParticipantCandidate(ParticipantCandidateKind.KNOWN, person.name, person.id, *person[2:])


def _may_be_same_person(typed: str, name: str) -> bool:
    """Return whether two names that share an address are similar or have a part in common."""
    return are_names_similar(typed, name) or not set(list_word_runs(split_words(typed))).isdisjoint(
        list_word_runs(split_words(name))
    )
