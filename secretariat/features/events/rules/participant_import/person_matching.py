"""Match imported participants with the directory by e-mail, name, organisation and colleagues."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.mail_domains import get_private_domain
from secretariat.core.name_recognition import is_person_name
from secretariat.core.text_normalization import (
    build_firm_key,
    list_name_rotations,
    list_word_runs,
    name_key,
    sort_name,
    split_words,
)
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    clean_participant_name,
)

_MIN_SIMILARITY = 88
_MIN_SUBSTRING_LENGTH = 4
_MAX_FIRMS = 3  # offered for one person
MAX_CANDIDATES = 9
"""Limited so that each candidate has a keyboard key."""


class IndexedPerson(NamedTuple):
    """Hold a person of the directory, once per organisation represented; preferred e-mail first."""

    id: int
    name: str
    organisation_id: int | None = None
    organisation_name: str = ""
    function: str = ""
    emails: tuple[str, ...] = ()
    is_feminine: bool = False
    former_names: tuple[str, ...] = ()
    other_emails: tuple[str, ...] = ()
    numbers: tuple[str, ...] = ()


class IndexedFirm(NamedTuple):
    """Hold an organisation of the directory, member or not."""

    id: int
    name: str
    short_name: str = ""
    email: str = ""
    former_names: tuple[str, ...] = ()
    other_emails: tuple[str, ...] = ()
    numbers: tuple[str, ...] = ()
    website: str = ""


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
        self._people_by_former_name: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._people_by_email: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        self._people_by_number: defaultdict[str, list[IndexedPerson]] = defaultdict(list)
        # For each word, the names of people that contain it, each with its words in alphabetical order.
        self._names_by_word: defaultdict[str, dict[str, str]] = defaultdict(dict)

        self._firms_by_name: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_former_name: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_email: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firms_by_number: defaultdict[str, list[IndexedFirm]] = defaultdict(list)
        self._firm_ids_by_word: defaultdict[str, set[int]] = defaultdict(set)
        self._firm_ids_by_domain: defaultdict[str, set[int]] = defaultdict(set)
        self._similar_firms: dict[str, list[IndexedFirm]] = {}

        self.firms_by_id = {firm.id: firm for firm in firms}
        for person in people:
            self._add_person(person)
        for firm in self.firms_by_id.values():
            self._add_firm(firm)

    def _add_person(self, person: IndexedPerson) -> None:
        self._people_by_name[name_key(person.name)].append(person)
        for key in set(map(name_key, person.former_names)):
            self._people_by_former_name[key].append(person)
        for email in {address.lower() for address in (*person.emails, *person.other_emails)}:
            self._people_by_email[email].append(person)
        for number in set(map(_build_number_key, person.numbers)) - {""}:
            self._people_by_number[number].append(person)

        parts = split_words(person.name)
        for word in parts:
            self._names_by_word[word][person.name] = " ".join(sorted(parts))
        if person.organisation_id in self.firms_by_id and person.emails:
            self._firm_ids_by_domain[get_private_domain(person.emails[0])].add(person.organisation_id)

    def _add_firm(self, firm: IndexedFirm) -> None:
        for key in {build_firm_key(firm.name), build_firm_key(firm.short_name)} - {""}:
            self._firms_by_name[key].append(firm)
        for key in {*map(build_firm_key, firm.former_names)} - {""}:
            self._firms_by_former_name[key].append(firm)
        for email in {address.lower() for address in (firm.email, *firm.other_emails)}:
            self._firms_by_email[email].append(firm)
        for number in set(map(_build_number_key, firm.numbers)) - {""}:
            self._firms_by_number[number].append(firm)
        for word in _split_firm_name(firm.name):
            self._firm_ids_by_word[word].add(firm.id)

        address_without_scheme = firm.website.lower().split("//")[-1]
        host = address_without_scheme.partition("/")[0].removeprefix("www.")
        for address in (firm.email, f"@{host}"):
            self._firm_ids_by_domain[get_private_domain(address)].add(firm.id)

    def find_by_name(self, name: str) -> list[IndexedPerson]:
        """Return the people who have this name, or else had it, whichever of its parts comes first."""
        keys = dict.fromkeys((name_key(name), *list_name_rotations(name)))
        current = [person for key in keys for person in self._people_by_name.get(key, ())]
        return current or [person for key in keys for person in self._people_by_former_name.get(key, ())]

    def find_by_number(self, number: str) -> Sequence[IndexedPerson]:
        """Return the people who have or had this member number."""
        return self._people_by_number.get(_build_number_key(number), ())

    def find_firm_by_number(self, number: str) -> IndexedFirm | None:
        return _single_or_none(self._firms_by_number.get(_build_number_key(number), ()))

    def find_by_similar_name(self, name: str) -> list[IndexedPerson]:
        """Return the people whose name differs by a typo and shares at least one exact word."""
        from rapidfuzz import fuzz, process

        parts = split_words(name)
        typed = " ".join(sorted(parts))
        keys = []
        for word in parts:
            if word in self._names_by_word:
                names = self._names_by_word[word]
                matches = process.extract(typed, names, scorer=fuzz.ratio, score_cutoff=_MIN_SIMILARITY, limit=3)
                keys += [name_key(matched_name) for _sorted_words, _score, matched_name in matches]
        return [person for key in dict.fromkeys(keys) for person in self._people_by_name[key]]

    def find_by_email(self, email: str) -> Sequence[IndexedPerson]:
        """Return the people who have this e-mail address."""
        return self._people_by_email.get(email.lower(), ())

    def find_firm(self, name: str) -> IndexedFirm | None:
        """Return the organisation with this name, or else this former name; None if absent or ambiguous."""
        key = build_firm_key(name) if name else ""
        return _single_or_none(self._firms_by_name.get(key) or self._firms_by_former_name.get(key, []))

    def find_similar_firms(self, name: str) -> list[IndexedFirm]:
        """Return the organisations whose name contains this one, is contained in it, or differs by a typo."""
        from rapidfuzz import fuzz, process

        if name in self._similar_firms:
            return self._similar_firms[name]

        firms = []
        words = _split_firm_name(name)
        for word in words:
            for firm_id in sorted(self._firm_ids_by_word.get(word, ())):
                firm = self.firms_by_id[firm_id]
                firm_words = _split_firm_name(firm.name)
                if words <= firm_words or firm_words <= words:
                    firms.append(firm)

        key = build_firm_key(name)
        close_matches = process.extract(key, list(self._firms_by_name), scorer=fuzz.ratio, score_cutoff=_MIN_SIMILARITY)
        for close_key, _score, _index in close_matches:
            firms += self._firms_by_name[close_key]

        self._similar_firms[name] = list(dict.fromkeys(firms))
        return self._similar_firms[name]

    def find_firm_with_address(self, email: str) -> IndexedFirm | None:
        """Return the only organisation that has or had this very address, or None."""
        return _single_or_none(self._firms_by_email.get(email.lower(), ())) if email else None

    def find_firm_by_email(self, email: str) -> IndexedFirm | None:
        """Return the only organisation that has this address or is named like its domain, or None.

        The domain of a public mail provider never counts, even if a member bears its name.
        """
        label, _dot, _top_level = get_private_domain(email).rpartition(".")
        named = [firm for firm in self.find_firms_by_domain(email) if may_be_same_firm(label, firm.name)]
        return self.find_firm_with_address(email) or self.find_firm(label) or _single_or_none(named)

    def find_firms_by_domain(self, email: str) -> list[IndexedFirm]:
        """Return the organisations whose address, website or contacts use the private domain of an address."""
        if not (domain := get_private_domain(email)):
            return []
        return [self.firms_by_id[id_] for id_ in sorted(self._firm_ids_by_domain.get(domain, ()))]


@dataclass(frozen=True, slots=True, kw_only=True)
class KnownEmployers:
    """Hold the directory, and the party ids of those who are members on the day of an event."""

    index: DirectoryIndex
    member_ids: frozenset[int]


def _split_firm_name(name: str) -> frozenset[str]:
    """Return the words of an organisation's name, without its legal form and without articles."""
    return frozenset(word for word in split_words(sort_name(name)) if len(word) > 2 and word not in ("les", "des"))


def _build_number_key(number: str) -> str:
    return "".join(split_words(number)).lstrip("0")


def _single_or_none(firms: Sequence[IndexedFirm]) -> IndexedFirm | None:
    return firms[0] if len(firms) == 1 else None


class ParticipantMatchReason(TextChoices):
    """List the ways a participant was identified, and the reasons why the user must choose."""

    TICKET = "ticket", N_("Ticket")
    EMAIL = "email", N_("E-mail")
    NAME_AND_FIRM = "name_and_firm", N_("Name, company")
    NAME = "name", N_("Name")
    COLLEAGUES = "colleagues", N_("Their colleagues")
    NEW_CONTACT = "new_contact", N_("New contact")
    GUEST = "guest", N_("Guest")
    CHOSEN = "chosen", N_("Your choice")
    NAMESAKES = "namesakes", N_("Several with this name")
    NEAR = "near", N_("Similar name")
    OTHER_FIRM = "other_firm", N_("Another company")
    PAYER = "payer", N_("Buyer")
    FIRM = "firm", N_("Company to confirm")
    NUMBER = "number", N_("Member number")


FIRM_QUESTIONS = frozenset({ParticipantMatchReason.PAYER, ParticipantMatchReason.FIRM})
"""The reasons for asking whether a new person is from a firm of the directory."""
_UNCERTAIN_REASONS = frozenset({ParticipantMatchReason.NEAR, ParticipantMatchReason.OTHER_FIRM})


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

    kind: ParticipantCandidateKind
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
        return f"{self.kind.name}:{self.person_id}:{self.organisation_id}"


class ParticipantMatch(NamedTuple):
    """Hold a line and its candidates; the first candidate is the match if ``is_sure``."""

    line: ParticipantLine
    reason: ParticipantMatchReason
    choices: tuple[ParticipantCandidate, ...]
    is_sure: bool = True


def match_participants(lines: Sequence[ParticipantLine], directory: DirectoryIndex) -> list[ParticipantMatch]:
    """Find the directory candidates for each line of a participant list.

    Namesakes, and the firms of new people, are resolved by the other people in the same order or pasted text.
    """
    matches = [_match_line(line, directory) for line in lines]

    firm_ids_by_group: defaultdict[str | None, set[int | None]] = defaultdict(set)
    for match in matches:
        group_key = _get_group_key(match.line)
        if group_key is not None and match.is_sure and match.choices[0].organisation_id is not None:
            firm_ids_by_group[group_key].add(match.choices[0].organisation_id)

    resolved = []
    host = None  # the last person who is not a companion, if identified
    for match in matches:
        group_firm_ids = firm_ids_by_group[_get_group_key(match.line)]
        if match.line.is_companion:
            resolved.append(_give_host_firm(match, host))
            continue

        if match.reason is ParticipantMatchReason.NAMESAKES:
            match = _prefer_colleague(match, group_firm_ids)
        elif match.reason is ParticipantMatchReason.GUEST and match.choices[0].organisation_id is None:
            match = _match_firm(match, directory, group_firm_ids)
        host = match.choices[0] if match.is_sure else None
        resolved.append(match)
    return resolved


def _prefer_colleague(match: ParticipantMatch, group_firm_ids: set[int | None]) -> ParticipantMatch:
    """Decide between namesakes if exactly one of them works for one of the group's firms."""
    colleagues = [choice for choice in match.choices if choice.person_id and choice.organisation_id in group_firm_ids]
    if len(colleagues) != 1:
        return match
    choices = tuple(dict.fromkeys((*colleagues, *match.choices)))
    return ParticipantMatch(match.line, ParticipantMatchReason.COLLEAGUES, choices)


def _give_host_firm(match: ParticipantMatch, host: ParticipantCandidate | None) -> ParticipantMatch:
    """Attach a companion to the firm of her host, if her line names that firm."""
    organisation = match.line.organisation
    if not (organisation and host and host.organisation_id and may_be_same_firm(organisation, host.organisation_name)):
        return match
    companion = match.choices[0]._replace(
        organisation_id=host.organisation_id, organisation_name=host.organisation_name
    )
    return match._replace(choices=(companion,))


def _match_firm(match: ParticipantMatch, directory: DirectoryIndex, group_ids: set[int | None]) -> ParticipantMatch:
    """Find the firm of a new person whose line does not name one exactly. Two clues decide, and one is asked about.

    ``group_ids`` are the firms of the other people in the same order or pasted text.
    """
    line = match.line

    def list_employers(people: Iterable[IndexedPerson]) -> list[IndexedFirm]:
        return _get_firms(directory, {person.organisation_id for person in people})

    named = directory.find_similar_firms(line.organisation) if line.organisation else []
    of_colleagues = list_employers(person for name in line.colleagues for person in directory.find_by_name(name))
    of_group = _get_firms(directory, group_ids)
    at_address = directory.find_by_email(line.email) or directory.find_by_email(line.payer_email)
    of_payer = list_employers(at_address or directory.find_by_name(line.payer_name))
    of_domain = []
    for email in (line.email, line.payer_email):
        if firm := directory.find_firm_by_email(email):
            of_domain.append(firm)
        of_domain += directory.find_firms_by_domain(email)
    # In a pasted text, people are not colleagues merely because they are listed together.
    of_order = of_group if line.reference else []
    clues = [*of_colleagues, *of_payer, *of_domain, *of_order]

    if line.organisation:
        confirmed = [firm for firm in named if firm in clues]
        likely = confirmed or sorted(named, key=lambda firm: firm not in of_group) or of_colleagues
        if not likely and (firm := directory.find_firm_by_email(line.own_email)):
            likely = [firm]
    else:
        confirmed = of_colleagues
        likely = clues + of_group if line.colleagues else clues
    if not likely:
        return match

    guest = match.choices[0]
    offered = list(dict.fromkeys(likely))[:_MAX_FIRMS]
    choices = [_build_new_candidates(line, firm)[0]._replace(name=guest.name) for firm in offered]
    if len(confirmed) == 1:
        return ParticipantMatch(line, ParticipantMatchReason.COLLEAGUES, (choices[0], guest))
    reason = ParticipantMatchReason.PAYER if offered[0] in of_payer else ParticipantMatchReason.FIRM
    return ParticipantMatch(line, reason, (*choices, guest), is_sure=False)


def _get_firms(directory: DirectoryIndex, ids: Iterable[int | None]) -> list[IndexedFirm]:
    return [directory.firms_by_id[id_] for id_ in sorted(filter(None, ids)) if id_ in directory.firms_by_id]


def _get_group_key(line: ParticipantLine) -> str | None:
    """Return the key shared by the lines of one order or pasted text; None for a lone line of a file."""
    if line.reference:
        return line.reference
    is_pasted = not line.number
    return "" if is_pasted else None


def _filter_by_firm(
    line: ParticipantLine, firm: IndexedFirm | None, people: Sequence[IndexedPerson]
) -> list[IndexedPerson]:
    if firm is not None:
        return [person for person in people if person.organisation_id == firm.id]
    employed = (person for person in people if line.organisation and person.organisation_name)
    return [person for person in employed if may_be_same_firm(line.organisation, person.organisation_name)]


def _infer_firm_from_email(
    line: ParticipantLine, directory: DirectoryIndex, at_address: Sequence[IndexedPerson]
) -> IndexedFirm | None:
    """Return the firm of a line's e-mail, unless the line names a firm or the address is a known person's."""
    if line.organisation or at_address:
        return None
    return directory.find_firm_by_email(line.own_email)


def _fill_employer(known: ParticipantCandidate, firm: IndexedFirm | None) -> ParticipantCandidate:
    """Give the line's firm to someone whom the directory knows without an employer."""
    if firm is None or known.organisation_id:
        return known
    return known._replace(organisation_id=firm.id, organisation_name=firm.name)


def _match_line(line: ParticipantLine, directory: DirectoryIndex) -> ParticipantMatch:
    if not line.name:
        return _match_by_email_only(line, directory)

    firm = directory.find_firm(line.organisation) or directory.find_firm_by_number(line.member_number)
    if line.is_companion:
        guest = _build_new_candidates(line, firm)[-1]
        return ParticipantMatch(line, ParticipantMatchReason.GUEST, (guest,))
    return _NamedLineMatcher(line, directory, firm).match()


class _NamedLineMatcher:
    """Find the candidates for a line that has a name. ``firm`` is the organisation that the line names, if known."""

    def __init__(self, line: ParticipantLine, directory: DirectoryIndex, firm: IndexedFirm | None) -> None:
        self._line = line
        self._directory = directory
        self._firm = firm
        self._at_address = directory.find_by_email(line.email)
        self._namesakes = directory.find_by_name(line.name)
        likely_firm = firm or _infer_firm_from_email(line, directory, self._at_address)
        self._new_candidates = _build_new_candidates(line, likely_firm)

    def match(self) -> ParticipantMatch:
        """Return the match by the first clue that finds somebody, or else the choices for a new person."""
        match = (
            self._match_by_email_and_name()
            or self._match_by_number()
            or self._match_by_own_email()
            or self._match_by_name()
            or self._match_by_firm_name()
            or self._match_by_similar_name()
        )
        if match is not None:
            return match

        can_be_contact = len(self._new_candidates) > 1
        reason = ParticipantMatchReason.NEW_CONTACT if can_be_contact else ParticipantMatchReason.GUEST
        return ParticipantMatch(self._line, reason, self._new_candidates)

    def _match_by_email_and_name(self) -> ParticipantMatch | None:
        owners = [person for person in self._at_address if person in self._namesakes]
        if not owners:
            return None

        # A person is indexed once per organisation, and the one that the line names is preferred.
        entries = [person for person in self._namesakes if person.id == owners[0].id]
        return self._build_match(
            ParticipantMatchReason.EMAIL, _filter_by_firm(self._line, self._firm, entries) or owners
        )

    def _match_by_number(self) -> ParticipantMatch | None:
        numbered = self._directory.find_by_number(self._line.member_number)
        if confirmed := [person for person in numbered if person in self._namesakes or person in self._at_address]:
            return self._build_match(ParticipantMatchReason.NUMBER, confirmed)
        if numbered and not self._namesakes and _may_be_same_person(self._line.name, numbered[0].name):
            return self._build_inexact_match(ParticipantMatchReason.NUMBER, numbered)
        return None

    def _match_by_own_email(self) -> ParticipantMatch | None:
        if not self._line.own_email:
            return None
        owners = [person for person in self._at_address if _may_be_same_person(self._line.name, person.name)]
        return self._build_inexact_match(ParticipantMatchReason.EMAIL, owners) if owners else None

    def _match_by_name(self) -> ParticipantMatch | None:
        line = self._line
        if not self._namesakes:
            return None
        if of_firm := _filter_by_firm(line, self._firm, self._namesakes):
            return self._build_match(ParticipantMatchReason.NAME_AND_FIRM, of_firm)

        compatible = [person for person in self._namesakes if not line.organisation or person.organisation_id is None]
        if not compatible:
            return self._build_match(ParticipantMatchReason.OTHER_FIRM, self._namesakes, is_sure=False)

        buyer_firm_ids = {person.organisation_id for person in self._at_address} - {None}
        colleagues = [person for person in compatible if person.organisation_id in buyer_firm_ids]
        if colleagues and len(compatible) > 1:
            return self._build_match(ParticipantMatchReason.COLLEAGUES, colleagues)
        return self._build_match(ParticipantMatchReason.NAME, compatible)

    def _match_by_firm_name(self) -> ParticipantMatch | None:
        """Match a place taken under a firm's own name, as a stand is."""
        if self._line.organisation:
            return None
        firm = self._directory.find_firm(self._line.name)
        if firm is None:
            return None
        return ParticipantMatch(self._line, ParticipantMatchReason.NAME, (_build_firm_candidate(firm),))

    def _match_by_similar_name(self) -> ParticipantMatch | None:
        people = self._directory.find_by_similar_name(self._line.name)
        if self._line.organisation:
            people = _filter_by_firm(self._line, self._firm, people)
        return self._build_match(ParticipantMatchReason.NEAR, people, is_sure=False) if people else None

    def _build_inexact_match(self, reason: ParticipantMatchReason, people: Sequence[IndexedPerson]) -> ParticipantMatch:
        """Build the match with people of another name, which is sure only if it has the first word of the line's."""
        first_word = split_words(self._line.name)[0]
        if first_word in split_words(people[0].name):
            return self._build_match(reason, people)
        return self._build_match(ParticipantMatchReason.NEAR, people, is_sure=False)

    def _build_match(
        self, reason: ParticipantMatchReason, people: Sequence[IndexedPerson], *, is_sure: bool = True
    ) -> ParticipantMatch:
        """Build a match that offers ``people``, then the other namesakes, then the choices for a new person."""
        known = list(dict.fromkeys(map(_build_known_candidate, (*people, *self._namesakes))))
        max_known_count = MAX_CANDIDATES - len(self._new_candidates)
        candidates = [_fill_employer(candidate, self._firm) for candidate in known[:max_known_count]]

        is_sure = is_sure and len({person.id for person in people}) == 1
        if not is_sure and reason not in _UNCERTAIN_REASONS:
            reason = ParticipantMatchReason.NAMESAKES
        return ParticipantMatch(self._line, reason, (*candidates, *self._new_candidates), is_sure)


def _match_by_email_only(line: ParticipantLine, directory: DirectoryIndex) -> ParticipantMatch:
    """Find the candidates for a line without a name; the part before the « @ » serves as one if it looks like one."""
    local_part = " ".join(split_words(line.email.partition("@")[0]))
    name = clean_participant_name(local_part) if is_person_name(local_part) else line.email
    guest = ParticipantCandidate(ParticipantCandidateKind.GUEST, name, organisation_name=line.organisation)

    def list_choices(people: Sequence[IndexedPerson]) -> tuple[ParticipantCandidate, ...]:
        return (*map(_build_known_candidate, people[: MAX_CANDIDATES - 1]), guest)

    if people := directory.find_by_email(line.email):
        is_sure = len({person.id for person in people}) == 1
        reason = ParticipantMatchReason.EMAIL if is_sure else ParticipantMatchReason.NAMESAKES
        return ParticipantMatch(line, reason, list_choices(people), is_sure)
    if firm := directory.find_firm_with_address(line.email):
        return ParticipantMatch(line, ParticipantMatchReason.EMAIL, (_build_firm_candidate(firm), guest))
    if people := directory.find_by_name(name):
        return ParticipantMatch(line, ParticipantMatchReason.NEAR, list_choices(people), is_sure=False)

    firm = directory.find_firm(line.organisation) or directory.find_firm_by_email(line.email)
    if firm is not None:
        guest = guest._replace(organisation_id=firm.id, organisation_name=firm.name)
    return ParticipantMatch(line, ParticipantMatchReason.GUEST, (guest,))


def _build_new_candidates(line: ParticipantLine, firm: IndexedFirm | None) -> tuple[ParticipantCandidate, ...]:
    """Return the choices for a person not in the directory: new contact of a known firm, or guest."""
    if firm is None:
        return (ParticipantCandidate(ParticipantCandidateKind.GUEST, line.name, organisation_name=line.organisation),)
    guest = ParticipantCandidate(ParticipantCandidateKind.GUEST, line.name, None, firm.id, firm.name)
    if " " not in line.name:  # a single word is not offered as a new contact
        return (guest,)
    return (guest._replace(kind=ParticipantCandidateKind.NEW_CONTACT), guest)


def _build_firm_candidate(firm: IndexedFirm) -> ParticipantCandidate:
    return ParticipantCandidate(ParticipantCandidateKind.KNOWN, firm.name, None, firm.id, emails=(firm.email,))


def _build_known_candidate(person: IndexedPerson) -> ParticipantCandidate:
    return ParticipantCandidate(
        ParticipantCandidateKind.KNOWN,
        person.name,
        person.id,
        person.organisation_id,
        person.organisation_name,
        person.function,
        person.emails,
        person.is_feminine,
    )


def _may_be_same_person(typed: str, name: str) -> bool:
    """Return whether two names that share an address are similar or have a part in common."""
    if are_names_similar(typed, name):
        return True
    typed_parts = set(list_word_runs(split_words(typed)))
    return not typed_parts.isdisjoint(list_word_runs(split_words(name)))
