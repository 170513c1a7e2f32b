"""Read a table of online votes into one line per voter, and list what must be asked first."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.structs import Struct
from secretariat.features.evoting.rules.answer_times import AnswerTimes
from secretariat.features.evoting.rules.answers import (
    PARTICIPATION_CHOICES,
    YES,
    build_ballot,
    list_choices,
    split_answers,
)
from secretariat.features.evoting.rules.columns import (
    FIRST_NAME,
    HAS_VOTED,
    IDENTITY_KEYS,
    NAME,
    NUMBER,
    TIME,
    iter_answer_fields,
)
from secretariat.features.evoting.rules.polls import OnlineVoting, Poll
from secretariat.formats.table_types import ParsedTable, Row, format_column_title
from secretariat.importing.values import (
    ValueAnswers,
    ValueChoice,
    ValueQuestion,
    list_value_questions,
    normalize_value,
    read_choice,
)

NOBODY = "nobody"

_MAX_UNKNOWN_VOTERS = 50  # Beyond that, the column or the file is the wrong one.


class BallotLine(Struct, frozen=True, kw_only=True):
    """Hold a line of the file. ``party_id`` is None for a stranger; ``answers`` are keys of counts.

    ``replaced_by`` is the number of the same voter's line that counts instead.
    """

    number: int
    voter: str
    party_id: int | None
    has_voted: bool
    answers: dict[Poll, list[str]]
    replaced_by: int | None = None


class VoteTable:
    """Read a table whose columns have the field ``keys``.

    Raises ``UserError`` if no column says who voted, or if two hold the same answer.
    """

    def __init__(self, voting: OnlineVoting, table: ParsedTable, keys: Sequence[str]) -> None:
        self._voting = voting
        self._table = table
        self._keys = keys
        self._identity_columns = [column for column, key in enumerate(keys) if key in IDENTITY_KEYS]
        if not self._identity_columns:
            raise UserError(N_("Choose the column that says who voted: name, e-mail or member number."))

        fields = {field.key: field for field in iter_answer_fields(voting.polls)}
        self._fields = {column: fields[key] for column, key in enumerate(keys) if key in fields}
        # Some sites show that somebody has voted by giving the time.
        time_column = next((keys.index(key) for key in (TIME, HAS_VOTED) if key in keys), None)
        self._time_cells = {} if time_column is None else {row.line: row.cells[time_column] for row in table.rows}
        self._choices = {column: list_choices(field) for column, field in self._fields.items()}
        for field, count in Counter(self._fields.values()).items():
            if count > 1 and not field.holds_names:
                raise UserError(N_("Several columns are imported as “{field}”. Keep only one."), field=field.label)

    @property
    def polls(self) -> list[Poll]:
        """Return the polls whose answers the table holds; none if it only says who voted."""
        return list(dict.fromkeys(field.poll for field in self._fields.values()))

    def list_questions(self, values: ValueAnswers | None = None) -> list[ValueQuestion]:
        """List what is not recognised and, once ``values`` answers that, the voters whose line must be chosen.

        Raises ``UserError`` for too many unknown voters.
        """
        values = values or {}
        questions = self._list_value_questions()
        if all(question.key in values for question in questions):
            repeats = self._group_repeats(self._read_lines(values))
            questions += [self._build_line_question(lines) for lines in repeats if self._find_last_line(lines) is None]
        return questions

    def _list_value_questions(self) -> list[ValueQuestion]:
        questions = self._list_voter_questions()
        for column, key in enumerate(self._keys):
            header = self._get_header(column)
            cells = [row.cells[column] for row in self._table.rows]
            if key == HAS_VOTED:
                questions += list_value_questions(column, header, cells, PARTICIPATION_CHOICES)
            elif column in self._fields:
                answers = [answer for cell in cells for answer in split_answers(self._fields[column], cell)]
                questions += list_value_questions(column, header, answers, self._choices[column])
        return questions

    def _list_voter_questions(self) -> list[ValueQuestion]:
        unknown = Counter(self._format_voter(row) for row in self._table.rows if self._find_voter(row) is None)
        del unknown[""]  # Nobody could tell who that is.
        if len(unknown) > _MAX_UNKNOWN_VOTERS:
            message = N_("{count} voters of this file are not on the electoral roll. Check the file and its columns.")
            raise UserError(message, count=len(unknown))

        column = self._identity_columns[0]
        members = [ValueChoice(str(party_id), name) for party_id, name in self._voting.names.items()]
        choices = (ValueChoice(NOBODY, N_("Do not count this line")), *members)
        return [
            ValueQuestion(column=column, header=self._get_header(column), value=voter, count=count, choices=choices)
            for voter, count in unknown.items()
        ]

    def iter_lines(self, values: ValueAnswers) -> Iterator[BallotLine]:
        """Read the lines, with the user's answers to ``list_questions``. Raises ``UserError`` if one is missing."""
        for question in self.list_questions(values):
            if question.key not in values:
                raise UserError(N_("Choose what this value means: {value}."), value=question.text)

        lines = list(self._read_lines(values))
        replacements: dict[int, int] = {}
        for repeats in self._group_repeats(lines):
            last = self._find_last_line(repeats) or int(values[self._build_line_question(repeats).key])
            replacements |= {line.number: last for line in repeats if line.number != last}
        return (replace(line, replaced_by=replacements.get(line.number)) for line in lines)

    def _group_repeats(self, lines: Iterable[BallotLine]) -> list[list[BallotLine]]:
        """Return the lines of each voter who voted several times."""
        by_voter = defaultdict(list)
        for line in lines:
            if line.has_voted and (line.answers or not self._fields) and line.party_id in self._voting.electors:
                by_voter[line.party_id].append(line)
        return [repeats for repeats in by_voter.values() if len(repeats) > 1]

    @cached_property
    def _times(self) -> AnswerTimes:
        return AnswerTimes(self._time_cells, self._voting.held_on)

    def _find_last_line(self, lines: Sequence[BallotLine]) -> int | None:
        """Return the number of the line that counts among a voter's; None if they differ and no time tells."""
        ballots = [{poll: build_ballot(poll, answers) for poll, answers in line.answers.items()} for line in lines]
        are_same = all(ballot == ballots[0] for ballot in ballots)
        return self._times.find_latest(line.number for line in lines) or (lines[-1].number if are_same else None)

    def _build_line_question(self, lines: Sequence[BallotLine]) -> ValueQuestion:
        """Ask which of a voter's lines counts, without showing her choices."""
        column = self._identity_columns[0]
        numbers = [str(line.number) for line in lines]
        return ValueQuestion(
            column=column,
            header=self._get_header(column),
            value=f"{lines[0].voter} {' '.join(numbers)}",
            count=len(lines),
            choices=tuple(ValueChoice(number, _("Count line {line}", line=number)) for number in numbers),
            wording=_("{voter} voted differently on lines {lines}", voter=lines[0].voter, lines=format_list(numbers)),
        )

    def _read_lines(self, values: ValueAnswers) -> Iterator[BallotLine]:
        for row in self._table.rows:
            voter = self._format_voter(row)
            party_id = self._find_voter(row)
            answer = values.get((self._identity_columns[0], normalize_value(voter)), NOBODY)
            if party_id is None and answer != NOBODY:
                party_id = int(answer)

            yield BallotLine(
                number=row.line,
                voter=voter or _("No name"),
                party_id=party_id,
                has_voted=self._has_voted(row, values),
                answers=self._read_answers(row, values),
            )

    def _has_voted(self, row: Row, values: ValueAnswers) -> bool:
        if HAS_VOTED not in self._keys:
            return True
        column = self._keys.index(HAS_VOTED)
        return read_choice(column, row.cells[column], PARTICIPATION_CHOICES, values) == YES

    def _read_answers(self, row: Row, values: ValueAnswers) -> dict[Poll, list[str]]:
        answers: dict[Poll, list[str]] = defaultdict(list)
        for column, field in self._fields.items():
            for text in split_answers(field, row.cells[column]):
                answer = read_choice(column, text, self._choices[column], values)
                assert answer is not None
                answers[field.poll].append(answer)
        return dict(answers)

    def _find_voter(self, row: Row) -> int | None:
        texts = self._get_identity_texts(row)
        lookup = self._voting.lookup

        # A number is easily mistyped, so it is not believed against a name or an address that nobody has.
        others = [text for column, text in texts.items() if self._keys[column] != NUMBER]
        if others and not any(map(lookup.knows, others)):
            return None
        return lookup.find(*texts.values())

    def _get_identity_texts(self, row: Row) -> dict[int, str]:
        """Return the filled cells that identify a line's voter, by column, the first name joined to the name."""
        first_name = row.cells[self._keys.index(FIRST_NAME)] if FIRST_NAME in self._keys else ""
        texts = {}
        for column in self._identity_columns:
            cell = row.cells[column]
            if cell and self._keys[column] == NAME and not self._voting.lookup.knows(cell):
                texts[column] = f"{first_name} {cell}".strip()
            elif cell:
                texts[column] = cell
        return texts

    def _format_voter(self, row: Row) -> str:
        return ", ".join(self._get_identity_texts(row).values())

    def _get_header(self, column: int) -> str:
        return format_column_title(self._table.headers[column], column)
