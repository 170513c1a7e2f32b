"""Detect the meaning of each column of a vote file from its header and cells, or ask the user.

A column holds votes only if its cells are answers; a participation column never does.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from secretariat.features.evoting.rules.choice_words import normalize_phrase, parse_tick, parse_vote_choice
from secretariat.features.evoting.rules.column_meanings import (
    COLUMN_ROLE_VALUES,
    IDENTITY_ROLES,
    VoteColumnMapping,
    VoteColumnRole,
    build_column_key,
    build_column_options,
)
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.poll_matching import (
    has_resolution_number,
    match_poll_title,
    parse_poll_target,
)
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.evoting.rules.timestamps import starts_with_date
from secretariat.features.evoting.rules.value_matching import MappingPrompt, VoteAnswerParser, is_answer_code
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import VoteFile, get_column_title
from secretariat.importing.cells import compute_share, is_email, is_yes_no
from secretariat.importing.fields import CellTest, ImportField
from secretariat.importing.headers import Evidence, get_vocabulary

_SAMPLE_ROWS = 300
# A column about a poll whose cells are not known answers may still hold votes, if they are few and short.
_MAX_DISTINCT_ANSWERS = 6
_ANSWER_LENGTH_LIMIT = 40
# The most words that a header may have to be read in each way.
_MAX_WORDS_NAME = 2
_MAX_WORDS_SIGN_OFF = 2
_MAX_WORDS_WEIGHT = 3
_MAX_WORDS_PARTICIPATION = 3
_MAX_WORDS_VOTED = 5


def _split_keywords(text: str) -> frozenset[str]:
    return frozenset(text.split())


_CHOICE_KEYWORDS = _split_keywords("choix choice vote reponse answer votre mon your")
_ID_KEYWORDS = _split_keywords("n no number id code")
_PARTICIPATION_KEYWORDS = _split_keywords(
    "voted participe participation emargement emarge signature votant present presence statut status"
)
_PROXY_KEYWORDS = _split_keywords("procuration procurations pouvoir pouvoirs proxy delegate")
_TOPIC_KEYWORDS = _split_keywords("resolution question motion scrutin sujet")
_SUBMISSION_KEYWORDS = _split_keywords("soumission submitdate submitted completion fin updated")
_NOT_IDENTITY = (
    *_TOPIC_KEYWORDS,
    *_PROXY_KEYWORDS,
    *_split_keywords("reponse response submission respondent soumission serie candidat choix telephone"),
)


_HEADERS_BY_ROLE = {
    VoteColumnRole.DRAFT: "brouillon draft",
    VoteColumnRole.WEIGHT: "voix poids weight votes attribute_1",
    VoteColumnRole.NUMBER: "numero matricule adherent electeur votant voter token acces login identifiant "
    "membre member",
    VoteColumnRole.NAME: "nom name prenom firstname lastname participant organisation entreprise structure societe",
}
_VOTE_FIELDS = tuple(
    ImportField(
        key=role.value,
        title=role.label,
        headers=tuple(headers.split()),
        excluded_words=_NOT_IDENTITY if role in IDENTITY_ROLES else (),
    )
    for role, headers in _HEADERS_BY_ROLE.items()
)


def is_submission_time_header(header: str) -> bool:
    """Return whether a header denotes the time at which a response was submitted."""
    return not _SUBMISSION_KEYWORDS.isdisjoint(split_header_words(header))


@dataclass(slots=True, kw_only=True, eq=False)
class _Column:
    """Hold a column, its filled cells and what is known about it.

    ``meaning`` is None until it is certain. ``proposal`` is the poll that its header names, if it ``has_votes``.
    """

    index: int
    header: str
    cells: Sequence[str]
    meaning: str | None = None
    proposal: str | None = None
    has_votes: bool = False
    may_be_participation: bool = False

    @property
    def words(self) -> frozenset[str]:
        return frozenset(split_header_words(self.header))

    @property
    def is_numeric(self) -> bool:
        return all(map(str.isdecimal, self.cells))

    @property
    def has_for_or_against(self) -> bool:
        return any(normalize_phrase(cell) in ("pour", "contre") for cell in self.cells)

    @property
    def has_choice_header(self) -> bool:
        """Return whether the header only says that the column holds a choice, as « Votre vote » does."""
        words = self.words
        return bool(words) and words <= _CHOICE_KEYWORDS

    @property
    def is_free(self) -> bool:
        """Return whether the column is filled, and neither has a meaning nor holds votes."""
        return bool(self.cells) and self.meaning is None and not self.has_votes


def detect_vote_columns(
    file: VoteFile, context: VoteImportContext, meanings: Mapping[str, str], current_poll_key: str = ""
) -> VoteColumnMapping:
    """Detect the meaning of each column of a vote file; the user's ``meanings`` take precedence."""
    options = build_column_options(context.polls)
    chosen = {key: meaning for key, meaning in meanings.items() if meaning in dict(options)}
    rows = [row.cells for row in file.rows[:_SAMPLE_ROWS]]

    columns = []
    for index, header in enumerate(file.headers):
        column = _Column(index=index, header=header, cells=[row[index] for row in rows if row[index]])
        column.meaning = chosen.get(build_column_key(index))
        if column.meaning is None:
            _assign_role(column, context)
        columns.append(column)

    _detect_votes(columns, context, is_shifted=file.is_shifted)
    _detect_topic_column(columns, context, file.tool)
    _detect_voter_columns(columns, context, file.tool)
    _keep_one_time_column(columns, chosen)
    _propose_polls(columns, context, current_poll_key)

    unclear = [column for column in columns if column.has_votes and column.meaning is None]
    unclear += [column for column in columns if column.may_be_participation and column not in unclear]
    return VoteColumnMapping(
        meanings=tuple(str(column.meaning or VoteColumnRole.UNREAD) for column in columns),
        prompts=tuple(
            MappingPrompt(
                key=build_column_key(column.index),
                text=get_column_title(file, column.index),
                options=options,
                proposal=None if column.may_be_participation else column.proposal,
            )
            for column in unclear
        ),
    )


def _list_columns(columns: Sequence[_Column], *roles: VoteColumnRole) -> list[_Column]:
    return [column for column in columns if column.meaning in roles]


def _keep_one_time_column(columns: Sequence[_Column], chosen: Mapping[str, str]) -> None:
    """Ignore all time columns but one: the user's choice, otherwise the time of submission, otherwise the first."""
    times = _list_columns(columns, VoteColumnRole.TIME)
    times.sort(
        key=lambda time: (build_column_key(time.index) not in chosen, not is_submission_time_header(time.header))
    )
    for column in times[1:]:
        column.meaning = VoteColumnRole.UNREAD.value


def _assign_role(column: _Column, context: VoteImportContext) -> None:
    column.meaning = _detect_role(column, context)

    # « Votant » or « Présent » may say who can vote or who came, not who voted.
    is_attendance = column.words & {"votant", "present", "presence"} and not column.words & {"vote", "voted"}
    if column.meaning == VoteColumnRole.VOTED and is_attendance:
        column.meaning = VoteColumnRole.UNREAD.value
        column.may_be_participation = True


def _detect_role(column: _Column, context: VoteImportContext) -> VoteColumnRole | None:
    """Return the role of a non-vote column if it is certain, else None."""
    cells = column.cells
    if normalize_phrase(column.header) == "au nom de":
        return VoteColumnRole.GIVER if cells else VoteColumnRole.UNREAD
    if _is_participation(column, context):
        return VoteColumnRole.VOTED

    if not cells:
        return None
    if _are_nearly_all(starts_with_date, cells):
        return VoteColumnRole.TIME
    if _are_at_least_half(is_email, cells):
        return VoteColumnRole.EMAIL
    return _detect_role_from_header(column, context)


def _detect_role_from_header(column: _Column, context: VoteImportContext) -> VoteColumnRole | None:
    """Return the role that a column's header names, if its cells agree with it."""
    words = column.words
    cells = column.cells

    # ``match_columns`` would set aside as technical the « ID » or « Identifiant de vote » that names a voter.
    readings = get_vocabulary(_VOTE_FIELDS).read(column.header)
    roles = {reading.field.key for reading in readings}
    if VoteColumnRole.DRAFT in roles and readings[0].evidence is Evidence.EXACT:
        return VoteColumnRole.DRAFT

    is_answer = "vote" in words and not words & {"voix", "poids", "weight"}  # unlike « Votes »
    if VoteColumnRole.WEIGHT in roles and column.is_numeric and len(words) <= _MAX_WORDS_WEIGHT and not is_answer:
        return VoteColumnRole.WEIGHT
    if column.is_numeric and "id" in words and len(words) > 1:
        return None

    is_known = any(context.people.find(cell) is not None for cell in cells)
    if VoteColumnRole.NUMBER in roles and is_known:
        return VoteColumnRole.NUMBER if _are_nearly_all(_has_digit, cells) else VoteColumnRole.NAME
    is_name = VoteColumnRole.NAME in roles and not column.is_numeric and not _are_nearly_all(parse_vote_choice, cells)
    return VoteColumnRole.NAME if is_name and (is_known or len(words) <= _MAX_WORDS_NAME) else None


def _is_participation(column: _Column, context: VoteImportContext) -> bool:
    header = column.header
    words = column.words
    # The accent matters: « Voté » marks participation, « Vote » holds a choice.
    if "voté" in header.casefold() or "voted" in words or normalize_phrase(header).startswith("a vote"):
        return len(words) <= _MAX_WORDS_VOTED and not column.has_for_or_against

    is_short = words <= _PARTICIPATION_KEYWORDS or (
        len(words) <= _MAX_WORDS_PARTICIPATION and match_poll_title(header, context.polls) is None
    )
    return bool(words & _PARTICIPATION_KEYWORDS) and is_short and _are_nearly_all(_is_tick, column.cells)


def _may_be_participation(column: _Column, poll: Poll) -> bool:
    """Return whether the yes/no cells of a column named after a poll may mark participation, not choices."""
    named = " ".join((poll.title, *poll.subjects.values()))
    words = column.words.difference(split_header_words(named))
    says_voted = "voté" in column.header.casefold() and "voté" not in named.casefold()
    mentions_participation = says_voted or bool(words & {*_PARTICIPATION_KEYWORDS, "recu"})
    return mentions_participation and _are_nearly_all(_is_tick, column.cells) and not column.has_for_or_against


def _detect_votes(columns: Sequence[_Column], context: VoteImportContext, *, is_shifted: bool) -> None:
    """Mark the columns that hold votes, and give a poll to those that surely name it."""
    has_people = bool(_list_columns(columns, *IDENTITY_ROLES))
    for column in columns:
        words = column.words - {"par"}
        if column.meaning is not None or (words and words <= _PROXY_KEYWORDS):
            continue

        target = match_poll_title(column.header, context.polls)
        column.has_votes = _are_votes(column, target.value if target else "", context, has_people=has_people)
        if column.has_votes and target:
            column.proposal = None if target.is_rank else target.value
            poll = context.polls_by_key[parse_poll_target(target.value).poll_key]
            column.may_be_participation = _may_be_participation(column, poll)
            if target.is_sure and not is_shifted and not column.may_be_participation:
                column.meaning = target.value

    # The user is asked about columns that claim the same poll.
    use_counts = Counter(column.meaning for column in columns)
    for column in columns:
        if column.has_votes and use_counts[column.meaning] > 1:
            column.meaning = None


def _are_votes(column: _Column, target: str, context: VoteImportContext, *, has_people: bool) -> bool:
    """Return whether a column holds votes. ``target`` is the poll or option that its header names, if any."""
    words = column.words
    cells = column.cells
    key, subject = parse_poll_target(target)
    if not cells:
        return bool(subject)
    if _are_at_least_half(parse_vote_choice, cells) or column.has_choice_header:
        return True

    polls = []
    if key:
        polls = [context.polls_by_key[key]]
    elif has_people:
        polls = list(context.open_polls)
    for poll in polls:
        answers = [VoteAnswerParser({}).parse_cell(poll, subject, cell) for cell in set(cells)]
        if answers.count(None) * 2 <= len(answers):
            return True

    is_few = len(set(cells)) <= _MAX_DISTINCT_ANSWERS and all(len(cell) < _ANSWER_LENGTH_LIMIT for cell in cells)
    is_comment = words & {"commentaire", "remarque", "comment"} and not all(map(is_answer_code, cells))
    return (bool(key) or has_resolution_number(column.header)) and is_few and not is_comment


def _detect_topic_column(columns: Sequence[_Column], context: VoteImportContext, tool: str) -> None:
    """Detect the question and answer columns of a file with one line per voter and poll."""
    answers = [column for column in columns if column.has_votes and column.proposal is None]
    has_answer = bool(_list_columns(columns, VoteColumnRole.ANSWER))
    if len(answers) != 1 and not has_answer:
        return

    for column in columns:
        if column.is_free and not _list_columns(columns, VoteColumnRole.TOPIC):
            precedes_answer = tool == "Zoom" and any(answer.index == column.index + 1 for answer in answers)
            names_polls = _are_nearly_all(lambda cell: match_poll_title(cell, context.polls), [*set(column.cells)])
            if column.words & _TOPIC_KEYWORDS or precedes_answer or (names_polls and not column.is_numeric):
                column.meaning = VoteColumnRole.TOPIC

    if _list_columns(columns, VoteColumnRole.TOPIC) and not has_answer:
        answers[0].meaning = VoteColumnRole.ANSWER


def _detect_voter_columns(columns: Sequence[_Column], context: VoteImportContext, tool: str) -> None:
    """Detect voter columns from their cells alone, without taking a row counter for member numbers."""
    may_have_ids = bool(tool or _list_columns(columns, VoteColumnRole.TOPIC))
    for column in columns:
        if not column.is_free or column.words & _PROXY_KEYWORDS:
            continue
        if not _are_at_least_half(lambda cell: context.people.find(cell) is not None, column.cells):
            continue

        is_alone = not _list_columns(columns, *IDENTITY_ROLES)
        if is_alone and not column.is_numeric:
            column.meaning = VoteColumnRole.NAME
        elif column.is_numeric and column.words <= _ID_KEYWORDS:
            is_counter = all(cell == str(rank) for rank, cell in enumerate(column.cells, start=1))
            has_zeros = all(cell.startswith("0") for cell in column.cells)
            if has_zeros or (is_alone and not is_counter and not may_have_ids):
                column.meaning = VoteColumnRole.NUMBER


def _propose_polls(columns: Sequence[_Column], context: VoteImportContext, current_poll_key: str) -> None:
    """Propose a poll for each vote column that names none; a lone « Choix » gets the only possible poll."""
    targets = [column.meaning or column.proposal or "" for column in columns]
    used = {parse_poll_target(target).poll_key for target in targets} - COLUMN_ROLE_VALUES
    free = [poll.key for poll in context.open_polls if poll.key not in used]
    unclear = [column for column in columns if column.has_votes and column.meaning is None]
    unnamed = [column for column in unclear if column.proposal is None and not has_resolution_number(column.header)]

    if len(unnamed) == 1 and not used:
        _propose_poll_for_lone_column(unnamed[0], free, current_poll_key)
    elif len(unnamed) == len(free):
        for column, key in zip(unnamed, free, strict=True):
            column.proposal = key


def _propose_poll_for_lone_column(column: _Column, free_keys: Sequence[str], current_poll_key: str) -> None:
    """Propose the current or only poll for a file's only vote column, unless that may be a sign-off sheet's."""
    words = column.words
    are_ticks = all(is_yes_no(normalize_phrase(cell)) for cell in column.cells)
    if are_ticks and len(words) <= _MAX_WORDS_SIGN_OFF and not words & (_CHOICE_KEYWORDS - {"vote"}):
        return

    if current_poll_key in free_keys:
        column.proposal = current_poll_key
    elif len(free_keys) == 1:
        column.proposal = free_keys[0]

    if column.has_choice_header:
        column.meaning = column.proposal


def _are_at_least_half(test: CellTest, cells: Sequence[str]) -> bool:
    return compute_share(test, cells) >= 1 / 2


def _are_nearly_all(test: CellTest, cells: Sequence[str]) -> bool:
    return compute_share(test, cells) >= 4 / 5


def _is_tick(cell: str) -> bool:
    return parse_tick(cell) is not None


def _has_digit(cell: str) -> bool:
    return any(map(str.isdigit, cell))
