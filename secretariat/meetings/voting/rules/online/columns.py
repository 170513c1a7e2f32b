"""Which column of a file says what: told by its cells and its header together, and asked when in doubt.

A column is a vote only if its cells are answers, and a list of who voted never is one.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from secretariat.base.i18n import N_, Labelled, _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.voting.rules.online.hours import is_day
from secretariat.meetings.voting.rules.online.polls import Ground, Poll
from secretariat.meetings.voting.rules.online.words import (
    Ask,
    Translator,
    choice_of,
    folded,
    is_code,
    is_ticked,
    names_number,
    target_of,
    targets,
)


class Role(Labelled):
    """What a column says, unless it holds the votes on one resolution or election."""

    NUMBER = "number", N_("Who: number")
    EMAIL = "email", N_("Who: e-mail")
    NAME = "name", N_("Who: name")
    VOTED = "voted", N_("Took part")
    TIME = "time", N_("Time")
    WEIGHT = "weight", N_("Votes")
    TOPIC = "topic", N_("Which question")
    ANSWER = "answer", N_("Its answer")
    GIVER = "giver", N_("On behalf of")
    DRAFT = "draft", N_("Draft")
    UNREAD = "", N_("Not read")


WHO = (Role.NUMBER, Role.EMAIL, Role.NAME)
ROLES = frozenset(role.value for role in Role)
_SAMPLE = 300


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_OF_CHOICE = _words("choix choice vote reponse answer votre mon your")
_OF_VOTES = _words("voix poids weight votes")
_OF_NUMBERS = _words("numero matricule adherent electeur votant voter token acces login identifiant membre member")
_OF_RANKS = _words("n no number id code")
_OF_NAMES = _words("nom name prenom firstname lastname participant organisation entreprise structure societe")
_OF_OTHERS = _words("reponse response submission respondent soumission serie candidat candidats choix telephone")
_OF_PART = _words("voted participe participation emargement emarge signature votant present presence statut status")
_OF_PROXIES = _words("procuration procurations pouvoir pouvoirs proxy delegate")
_OF_TOPICS = _words("resolution question motion scrutin sujet")
_OF_ENDS = _words("soumission submitdate submitted completion fin updated")
_YES_NO = _words("oui non yes no true false vrai faux x 0 1")


@dataclass(frozen=True, slots=True, kw_only=True)
class Columns:
    """What each column means: a :class:`Role`, or the vote it holds; ``asks`` are about those left unread meanwhile."""

    meanings: tuple[str, ...]
    asks: tuple[Ask, ...] = ()

    def of(self, *roles: Role) -> list[int]:
        """The places of the columns of these roles, in their order."""
        return [at for role in roles for at, meaning in enumerate(self.meanings) if meaning == role]

    @property
    def votes(self) -> dict[int, str]:
        """The columns that hold votes."""
        return {at: meaning for at, meaning in enumerate(self.meanings) if meaning not in ROLES}

    @property
    def has_choices(self) -> bool:
        """Whether the file says how each one voted."""
        return bool(self.votes or self.of(Role.ANSWER))


def column_key(at: int) -> str:
    """Under which the user says what a column means."""
    return f"column|{at}"


def column_options(polls: Sequence[Poll], *, is_short: bool = False) -> tuple[tuple[str, str], ...]:
    """All that a column may mean, in words; the subjects of votes come last."""
    roles = [(role.value, _(role.label)) for role in Role]
    about = targets(polls, is_short=is_short)
    return (*roles[: len(WHO)], *about[: len(polls)], *roles[len(WHO) :], *about[len(polls) :])


def header_of(file: VoteFile, at: int) -> str:
    """A column without a header is told by its place."""
    return file.headers[at] or _("Column {number}", number=at + 1)


def tells_the_end(header: str) -> bool:
    """Whether the hour under a header is that at which an answer was handed in."""
    return not _OF_ENDS.isdisjoint(folded_words(header))


def find_columns(file: VoteFile, ground: Ground, meanings: Mapping[str, str], in_hand: str = "") -> Columns:
    """How a table is understood; ``meanings`` are those of the user, ``in_hand`` the key of the vote that is held."""
    options = column_options(ground.polls)
    known = dict(options)
    places = range(len(file.headers))
    cells = [[cell for row in file.rows[:_SAMPLE] if (cell := row.cells[at])] for at in places]
    found = {at: said for at in places if (said := meanings.get(column_key(at))) in known and said is not None}
    told = set(found)
    for at in places:
        if at not in found and (role := _role(file.headers[at], cells[at], ground)) is not None:
            found[at] = role.value
    doubts: dict[int, str | None] = {}
    sign_offs: dict[int, None] = {}
    for at in places:
        if at not in found and not _OF_PROXIES.issuperset(set(folded_words(file.headers[at])) - {"par"} or "?"):
            target = target_of(file.headers[at], ground.polls)
            if _are_votes(cells[at], target.value if target else "", file.headers[at], ground, found):
                doubts[at] = target.value if target and not target.is_rank else None
                if target and _may_be_sign_off(file.headers[at], cells[at], ground.by_key[target.value.split(":")[0]]):
                    sign_offs[at] = None
                elif target and target.is_sure and not file.is_shifted:
                    found[at] = target.value
    _find_topics(file, cells, ground, found, doubts)
    _find_people(file, cells, ground, found, doubts)
    _keep_one_hour(file, found, told)
    twice = Counter(found.values())
    for at in doubts:
        if at in found and found[at] not in ROLES and twice[found[at]] > 1:
            del found[at]
    asked = _place(file, cells, ground, found, {at: each for at, each in doubts.items() if at not in found}, in_hand)
    return Columns(
        meanings=tuple(found.get(at, Role.UNREAD.value) for at in places),
        asks=tuple(
            Ask(key=column_key(at), text=header_of(file, at), options=options, proposal=proposal)
            for at, proposal in (asked | sign_offs).items()
        ),
    )


def _role(header: str, cells: Sequence[str], ground: Ground) -> Role | None:
    """What a column is for sure, if it is no vote."""
    words = frozenset(folded_words(header))
    if folded(header) == "au nom de":
        return Role.GIVER if cells else Role.UNREAD
    if _is_sign_off(header, words, cells, ground):
        return Role.VOTED
    if not cells:
        return None
    are_numbers = all(map(str.isdecimal, cells))
    if _most(map(is_day, cells)):
        return Role.TIME
    if sum("@" in cell for cell in cells) * 2 >= len(cells):
        return Role.EMAIL
    if words and words <= {"brouillon", "draft"}:
        return Role.DRAFT
    if are_numbers and (words & _OF_VOTES or words == {"attribute", "1"}) and len(words) < 4:
        return Role.WEIGHT
    if words & (_OF_TOPICS | _OF_OTHERS | _OF_PROXIES) or (are_numbers and "id" in words and len(words) > 1):
        return None
    is_known = any(ground.people.find(cell) is not None for cell in cells)
    if words & _OF_NUMBERS and is_known:
        return Role.NUMBER if _most(any(map(str.isdigit, cell)) for cell in cells) else Role.NAME
    is_name = words & _OF_NAMES and not are_numbers and not _most(map(choice_of, cells))
    return Role.NAME if is_name and (is_known or len(words) < 3) else None


def _is_sign_off(header: str, words: frozenset[str], cells: Sequence[str], ground: Ground) -> bool:
    # « Voté » is no « Vote »: the accent tells who took part from what was chosen.
    if "voté" in header.casefold() or "voted" in words or folded(header).startswith("a vote"):
        return len(words) < 6 and not any(folded(cell) in ("pour", "contre") for cell in cells)
    is_short = words <= _OF_PART or (len(words) < 4 and target_of(header, ground.polls) is None)
    return bool(words & _OF_PART and is_short and cells) and _most(is_ticked(cell) is not None for cell in cells)


def _may_be_sign_off(header: str, cells: Sequence[str], poll: Poll) -> bool:
    """Whether a column that names a vote may say who took part in it: yes and no are then no choices."""
    named = " ".join((poll.title, *poll.subjects.values()))
    words = set(folded_words(header)).difference(folded_words(named))
    is_of_part = bool(words & {*_OF_PART, "recu"}) or ("voté" in header.casefold() and "voté" not in named.casefold())
    are_ticks = _most(is_ticked(cell) is not None for cell in cells)
    return is_of_part and are_ticks and not any(folded(cell) in ("pour", "contre") for cell in cells)


def _are_votes(cells: Sequence[str], target: str, header: str, ground: Ground, found: Mapping[int, str]) -> bool:
    key, _colon, subject = target.partition(":")
    if not cells:
        return bool(subject)
    if _most(map(choice_of, cells), share=2):
        return True
    words = frozenset(folded_words(header))
    has_people = any(role in WHO for role in found.values())
    for poll in [ground.by_key[key]] if key else ground.open_polls if has_people else ():
        one = subject or (next(iter(poll.subjects)) if poll.is_by_mentions else "")
        if _most((Translator({}).keys(poll, one, cell) is not None for cell in set(cells)), share=2):
            return True
    is_few = len(set(cells)) <= 6 and all(len(cell) < 40 for cell in cells)
    if words and words <= _OF_CHOICE:
        return True
    is_named = bool(key) or names_number(header)
    return is_named and is_few and (all(map(is_code, cells)) or not words & {"commentaire", "remarque", "comment"})


def _find_topics(
    file: VoteFile, cells: Sequence[Sequence[str]], ground: Ground, found: dict[int, str], doubts: dict[int, str | None]
) -> None:
    """One line for each vote: a column tells the question, and the one column of votes is its answer."""
    answers = [at for at, target in doubts.items() if target is None]
    if len(answers) != 1 and Role.ANSWER not in found.values():
        return
    for at, header in enumerate(file.headers):
        if at in found or at in doubts or not cells[at] or Role.TOPIC in found.values():
            continue
        is_titled = bool(_OF_TOPICS.intersection(folded_words(header)))
        is_text = not all(map(str.isdecimal, cells[at]))
        is_before = file.tool == "Zoom" and at + 1 in answers
        if is_titled or is_before or (is_text and _most(target_of(cell, ground.polls) for cell in set(cells[at]))):
            found[at] = Role.TOPIC.value
    if Role.TOPIC in found.values() and Role.ANSWER not in found.values():
        found[answers[0]] = Role.ANSWER.value


def _find_people(
    file: VoteFile, cells: Sequence[Sequence[str]], ground: Ground, found: dict[int, str], doubts: Mapping[int, object]
) -> None:
    """Columns that name voters by their cells alone; what counts the answers looks like member numbers too."""
    for at, header in enumerate(file.headers):
        if at in found or at in doubts or not cells[at] or _OF_PROXIES.intersection(folded_words(header)):
            continue
        if not _most((ground.people.find(cell) is not None for cell in cells[at]), share=2):
            continue
        is_alone = not any(role in WHO for role in found.values())
        if not all(map(str.isdecimal, cells[at])):
            if is_alone:
                found[at] = Role.NAME.value
        elif _OF_RANKS.issuperset(folded_words(header)):
            is_counter = cells[at] == [str(rank) for rank in range(1, len(cells[at]) + 1)]
            has_zeros = all(cell.startswith("0") for cell in cells[at])
            if has_zeros or (is_alone and not (is_counter or file.tool or Role.TOPIC in found.values())):
                found[at] = Role.NUMBER.value


def _keep_one_hour(file: VoteFile, found: dict[int, str], told: set[int]) -> None:
    hours = [at for at, meaning in sorted(found.items()) if meaning == Role.TIME]
    hours.sort(key=lambda at: (at not in told, not tells_the_end(file.headers[at])))
    for at in hours[1:]:
        found[at] = Role.UNREAD.value


def _place(
    file: VoteFile,
    cells: Sequence[Sequence[str]],
    ground: Ground,
    found: dict[int, str],
    doubts: Mapping[int, str | None],
    in_hand: str,
) -> dict[int, str | None]:
    """What to propose for columns of votes that name no vote for sure; « Choix » is on the only one there can be."""
    used = {each.partition(":")[0] for each in (*found.values(), *filter(None, doubts.values()))}
    free = [poll.key for poll in ground.open_polls if poll.key not in used]
    unnamed = [at for at, target in doubts.items() if target is None and not names_number(file.headers[at])]
    proposals = dict(doubts)
    if len(unnamed) == 1 and not used - ROLES:
        (at,) = unnamed
        words, is_yes_no = frozenset(folded_words(file.headers[at])), _YES_NO.issuperset(map(folded, cells[at]))
        only = in_hand if in_hand in free else free[0] if len(free) == 1 else None
        may_be_sign_off = is_yes_no and len(words) < 3 and not words & (_OF_CHOICE - {"vote"})
        if only and words and words <= _OF_CHOICE and not may_be_sign_off:
            found[at] = only
            del proposals[at]
        else:
            proposals[at] = None if may_be_sign_off else only
    elif len(unnamed) == len(free):
        proposals.update(zip(unnamed, free, strict=True))
    return proposals


def _most(tests: Iterable[object], share: int = 5) -> bool:
    """Whether all but one in ``share`` of the tests hold."""
    results = list(map(bool, tests))
    return bool(results) and sum(results) * share >= len(results) * (share - 1)
