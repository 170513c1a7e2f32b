"""Analyse a meeting's vote files, without saving, to preview their import."""

from __future__ import annotations

import enum
from collections import Counter
from collections.abc import Sequence

from secretariat.core.i18n import N_
from secretariat.features.evoting.rules.anonymous_ballots import count_anonymous_ballots, has_anonymous_ballots
from secretariat.features.evoting.rules.column_detection import detect_vote_columns
from secretariat.features.evoting.rules.column_meanings import IDENTITY_ROLES, VoteColumnRole
from secretariat.features.evoting.rules.import_checks import check_counted_votes, check_importable
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_counting import fill_boxes, set_turnout
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.rules.line_parsing import parse_ballot_lines
from secretariat.features.evoting.rules.poll_titles import TOPIC_KEY_PREFIX, PollTitleResolver
from secretariat.features.evoting.rules.totals import (
    AnswerTotal,
    map_totals_to_polls,
    parse_result_totals,
    parse_table_totals,
)
from secretariat.features.evoting.rules.value_matching import (
    TICK_KEY_PREFIX,
    WORD_KEY_PREFIX,
    VoteAnswerParser,
)
from secretariat.formats.table_reader import compute_header_signature
from secretariat.formats.table_types import VoteFile


class VoteFileKind(enum.Enum):
    """List the kinds of vote files; an import uses at most one file of each."""

    VOTERS = enum.auto()
    TOTALS = enum.auto()
    QUESTIONS = enum.auto()


def classify_vote_file(file: VoteFile, context: VoteImportContext) -> VoteFileKind:
    if file.questions:
        return VoteFileKind.QUESTIONS
    if file.results or parse_table_totals(file) or has_anonymous_ballots(file, context):
        return VoteFileKind.TOTALS
    return VoteFileKind.VOTERS


def preview_vote_import(
    context: VoteImportContext, files: Sequence[VoteFile], answers: VoteImportOptions
) -> VoteImportPreview:
    """Analyse e-voting files and return the votes to record and any blocking problem, without saving.

    Of two files of the same kind, the last is used. Only the first problem found is kept, so the order of the checks
    decides which one the user sees.
    """
    files_by_kind = {classify_vote_file(file, context): file for file in files}
    questions_file = files_by_kind.get(VoteFileKind.QUESTIONS)
    preview = VoteImportPreview(
        table=files_by_kind.get(VoteFileKind.VOTERS),
        result=files_by_kind.get(VoteFileKind.TOTALS),
        replaces=answers.replaces,
    )
    _set_meanings(preview, context, answers, has_questions=questions_file is not None)
    check_importable(preview, context, answers.counted_as)

    file_counts = _parse_files(preview, context, answers, questions_file)
    fill_boxes(preview, context, answers, file_counts)
    set_turnout(preview, context)
    check_counted_votes(preview, context, answers)
    return preview


def _set_meanings(
    preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions, *, has_questions: bool
) -> None:
    """Set the files' layout, and the mappings to apply: those remembered for it, overridden by the user's answers."""
    file = preview.table or preview.result
    if file is not None and any(file.headers):
        preview.layout = compute_header_signature(file.headers)
    remembered = {} if answers.forgets else context.remembered.get(preview.layout, {})

    # Mappings made for a result without question names do not apply to the next one.
    if preview.result is not None and preview.result.results and not has_questions:
        remembered = {key: meaning for key, meaning in remembered.items() if not is_result_mapping_key(key)}
    preview.meanings = {**remembered, **answers.meanings}


def _parse_files(
    preview: VoteImportPreview, context: VoteImportContext, answers: VoteImportOptions, questions_file: VoteFile | None
) -> dict[str, Counter[str]]:
    """Set the preview's columns, lines and prompts, and return the result file's totals by poll and answer key."""
    parser = VoteAnswerParser(preview.meanings)
    topics = PollTitleResolver(context, preview.meanings)

    if preview.table is not None:
        preview.columns = detect_vote_columns(preview.table, context, preview.meanings, answers.current_poll_key)
        preview.lines = parse_ballot_lines(preview.table, preview.columns, context, answers.people, parser, topics)
        if not preview.columns.get_indexes(*IDENTITY_ROLES):
            preview.block_import(
                VoteImportBlocker.COLUMNS,
                N_("The voters’ column was not found. Select it with the list above each column."),
            )

    if preview.result is not None and preview.needs_totals and has_anonymous_ballots(preview.result, context):
        file_counts = count_anonymous_ballots(preview.result, context, parser, topics)
    else:
        totals = _read_totals(preview, questions_file)
        if not answers.forgets and all(total.shown for total in totals):
            topics.assume_poll_order(list(dict.fromkeys(total.topic for total in totals)))
        file_counts = map_totals_to_polls(totals, context, parser, topics)

    preview.prompts = (
        *preview.columns.prompts,
        *topics.prompts.values(),
        *sorted(parser.prompts.values(), key=lambda prompt: prompt.key),
    )
    preview.translated = topics.used | parser.used
    if preview.prompts:
        preview.block_import(
            VoteImportBlocker.ASKS, N_("Choose what the answer “{text}” means."), text=preview.prompts[0].text
        )
    return file_counts


def may_store_original_file(preview: VoteImportPreview, context: VoteImportContext) -> bool:
    """Return whether the vote file can be stored as is: no cell may reveal a secret choice (AG-31)."""
    if not context.has_secret_vote:
        return True
    if not preview.has_voter_list:  # The time or order of a ballot may reveal its voter.
        return preview.result is None or not has_anonymous_ballots(preview.result, context)
    has_ignored_column = VoteColumnRole.UNREAD.value in preview.columns.meanings
    return preview.needs_totals and not has_ignored_column


def is_result_mapping_key(key: str) -> bool:
    """Return whether a mapping key concerns questions and answers rather than the voter list."""
    return key.startswith((TOPIC_KEY_PREFIX, WORD_KEY_PREFIX)) and not key.startswith(TICK_KEY_PREFIX)


def _read_totals(preview: VoteImportPreview, questions_file: VoteFile | None) -> list[AnswerTotal]:
    if preview.result is None or not preview.needs_totals:
        return []

    questions = questions_file.questions if questions_file else ()
    totals = parse_table_totals(preview.result) or parse_result_totals(preview.result.results, questions)
    if totals is None:
        preview.block_import(
            VoteImportBlocker.FILE,
            N_("The result file does not match these questions. Choose two files from the same vote."),
        )
    return totals or []
