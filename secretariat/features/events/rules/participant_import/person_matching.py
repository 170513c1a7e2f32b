"""Match imported participants with the directory by e-mail, name, organisation and colleagues."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.name_comparison import list_word_runs
from secretariat.core.name_recognition import is_person_name
from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.directory_index import (
    DirectoryIndex,
    IndexedFirm,
    IndexedPerson,
    are_names_similar,
    may_be_same_firm,
)
from secretariat.features.events.rules.participant_import.match_types import (
    ParticipantCandidate,
    ParticipantCandidateKind,
    ParticipantMatch,
    ParticipantMatchReason,
)
from secretariat.features.events.rules.participant_import.participant_line import (
    ParticipantLine,
    clean_participant_name,
)

_MAX_FIRMS = 3  # offered for one person
_PASTED_TEXT_GROUP = ""  # the group of all the lines of a free text; that of an order is its reference
MAX_CANDIDATES = 9  # so that each candidate has a keyboard key


_UNCERTAIN_REASONS = frozenset({ParticipantMatchReason.NEAR, ParticipantMatchReason.OTHER_FIRM})


def match_participants(lines: Sequence[ParticipantLine], directory: DirectoryIndex) -> list[ParticipantMatch]:
    """Find the directory candidates for each line of a participant list.

    Namesakes, and the firms of new people, are resolved by the other people in the same order or pasted text.
    """
    matches = [_match_line(line, directory) for line in lines]

    firm_ids_by_group: defaultdict[str | None, set[int | None]] = defaultdict(set)
    for match in matches:
        group_key = _get_group_key(match.line)
        if group_key is not None and match.is_sure and match.best_choice.organisation_id is not None:
            firm_ids_by_group[group_key].add(match.best_choice.organisation_id)

    resolved = []
    host = None  # the last person who is not a companion, if identified
    for match in matches:
        group_firm_ids = firm_ids_by_group[_get_group_key(match.line)]
        if match.line.is_companion:
            resolved.append(_give_host_firm(match, host))
            continue

        if match.reason is ParticipantMatchReason.NAMESAKES:
            match = _prefer_colleague(match, group_firm_ids)
        elif match.reason is ParticipantMatchReason.GUEST and match.best_choice.organisation_id is None:
            match = _match_firm(match, directory, group_firm_ids)
        host = match.best_choice if match.is_sure else None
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
    companion = match.best_choice._replace(
        organisation_id=host.organisation_id, organisation_name=host.organisation_name
    )
    return match._replace(choices=(companion,))


def _match_firm(match: ParticipantMatch, directory: DirectoryIndex, group_ids: set[int | None]) -> ParticipantMatch:
    """Find the firm of a new person whose line does not name one exactly. Two clues decide, and one is asked about.

    ``group_ids`` are the firms of the other people in the same order or pasted text.
    """
    line = match.line
    clues = _collect_firm_clues(line, directory, group_ids)
    # In a pasted text, people are not colleagues merely because they are listed together.
    of_order = clues.of_group if line.reference else []
    hinted = [*clues.of_colleagues, *clues.of_payer, *clues.of_domain, *of_order]

    if line.organisation:
        confirmed = [firm for firm in clues.by_name if firm in hinted]
        likely = confirmed or sorted(clues.by_name, key=lambda firm: firm not in clues.of_group) or clues.of_colleagues
        if not likely and (firm := directory.find_firm_by_email(line.own_email)):
            likely = [firm]
    else:
        confirmed = clues.of_colleagues
        likely = hinted + clues.of_group if line.colleagues else hinted
    if not likely:
        return match

    guest = match.best_choice
    offered = list(dict.fromkeys(likely))[:_MAX_FIRMS]
    choices = [_build_new_candidates(line, firm)[0]._replace(name=guest.name) for firm in offered]
    if len(confirmed) == 1:
        return ParticipantMatch(line, ParticipantMatchReason.COLLEAGUES, (choices[0], guest))
    reason = ParticipantMatchReason.PAYER if offered[0] in clues.of_payer else ParticipantMatchReason.FIRM
    return ParticipantMatch(line, reason, (*choices, guest), is_sure=False)


class _FirmClues(NamedTuple):
    """Hold the firms that a line may be about, by what points to them."""

    by_name: list[IndexedFirm]  # named like the line's organisation
    of_colleagues: list[IndexedFirm]
    of_group: list[IndexedFirm]
    of_payer: list[IndexedFirm]
    of_domain: list[IndexedFirm]


def _collect_firm_clues(line: ParticipantLine, directory: DirectoryIndex, group_ids: set[int | None]) -> _FirmClues:
    colleagues = [person for name in line.colleagues for person in directory.find_by_name(name)]
    at_address = directory.find_by_email(line.email) or directory.find_by_email(line.payer_email)
    payers = at_address or directory.find_by_name(line.payer_name)

    of_domain = []
    for email in (line.email, line.payer_email):
        if firm := directory.find_firm_by_email(email):
            of_domain.append(firm)
        of_domain += directory.find_firms_by_domain(email)

    return _FirmClues(
        by_name=directory.find_similar_firms(line.organisation) if line.organisation else [],
        of_colleagues=_get_firms(directory, {person.organisation_id for person in colleagues}),
        of_group=_get_firms(directory, group_ids),
        of_payer=_get_firms(directory, {person.organisation_id for person in payers}),
        of_domain=of_domain,
    )


def _get_firms(directory: DirectoryIndex, ids: Iterable[int | None]) -> list[IndexedFirm]:
    return [directory.firms_by_id[id_] for id_ in sorted(filter(None, ids)) if id_ in directory.firms_by_id]


def _get_group_key(line: ParticipantLine) -> str | None:
    """Return the key shared by the lines of one order or pasted text; None for a lone line of a file."""
    if line.reference:
        return line.reference
    return None if line.is_from_table else _PASTED_TEXT_GROUP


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
        *_new_contact, guest = _build_new_candidates(line, firm)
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
    """Return the choices for a person not in the directory: new contact of a known firm if possible, then guest."""
    if firm is None:
        return (ParticipantCandidate(ParticipantCandidateKind.GUEST, line.name, organisation_name=line.organisation),)
    guest = ParticipantCandidate(
        ParticipantCandidateKind.GUEST, line.name, organisation_id=firm.id, organisation_name=firm.name
    )
    if " " not in line.name:  # a single word is not offered as a new contact
        return (guest,)
    return (guest._replace(kind=ParticipantCandidateKind.NEW_CONTACT), guest)


def _build_firm_candidate(firm: IndexedFirm) -> ParticipantCandidate:
    return ParticipantCandidate(
        ParticipantCandidateKind.KNOWN, firm.name, organisation_id=firm.id, emails=(firm.email,)
    )


def _build_known_candidate(person: IndexedPerson) -> ParticipantCandidate:
    return ParticipantCandidate(
        ParticipantCandidateKind.KNOWN,
        person.name,
        person_id=person.id,
        organisation_id=person.organisation_id,
        organisation_name=person.organisation_name,
        function=person.function,
        emails=person.emails,
        is_feminine=person.is_feminine,
    )


def _may_be_same_person(typed: str, name: str) -> bool:
    """Return whether two names that share an address are similar or have a part in common."""
    if are_names_similar(typed, name):
        return True
    typed_parts = set(list_word_runs(split_words(typed)))
    return not typed_parts.isdisjoint(list_word_runs(split_words(name)))
