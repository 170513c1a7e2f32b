"""Read and record the answers of the interview about the statutes, one undoable action per answer."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.db.attachments import check_attachment_size, store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.models import StatuteParameter, StatuteText
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS, select_rules_in_force
from secretariat.features.association.save_statute_rules import save_statute_rules
from secretariat.features.committees.mutations import get_or_create_committee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.queries.applicable_statutes import build_statutes_snapshot
from secretariat.features.meetings.statutes import queries
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.effects_preview import preview_answer_effects
from secretariat.features.meetings.statutes.rows import StatuteEffectsPreview, StatutesInterview
from secretariat.features.meetings.statutes.rule_changes import sync_resolution_rules
from secretariat.features.meetings.statutes.rules.questions import INTERVIEW_RULE_KEYS, QUESTIONS_BY_KEY
from secretariat.pdf.enclosures import sanitize_pdf
from secretariat.pdf.page_texts import extract_page_texts


class EffectiveDateConflictError(UserError):
    """Raised when answers would be moved onto or past the effective date of other answers."""


class StatutesService(BaseService):
    """Read and record the answers about the statutes, their effective date and the statutes' PDF."""

    text = query_method(queries.load_statutes_passages)
    is_interview_begun = query_method(queries.is_interview_begun)
    is_interview_due = query_method(queries.is_interview_due)
    later_statutes_date = query_method(queries.find_later_statutes_date)

    def load_sanitized_pdf(self) -> bytes:
        """Return the latest PDF of the statutes, rewritten to be safe to display; empty if there is none."""
        with self._store.read() as unit:
            file = association_queries.load_statutes_file(unit.session, date.max)
        if not file:
            return b""
        _name, content = file
        return sanitize_pdf(content)

    def interview(self) -> StatutesInterview:
        """Load every question about the statutes with its recorded answers."""
        with self._store.read() as unit:
            return queries.load_interview(unit.session, self._today(unit))

    def preview_outcome(self, since: date, answer: AnswerQuestion | None = None) -> StatuteEffectsPreview:
        """Compute the effects of the statutes on the first assembly from ``since`` on, without saving.

        With ``answer``, also compute the effects after that answer.
        """
        with self._store.read() as unit:
            return preview_answer_effects(unit.session, self._today(unit), since, answer)

    def record_answer(self, command: AnswerQuestion) -> None:
        """Record an answer about the statutes, replacing any answer with the same effective date.

        Meetings already convened keep their rules. Raises ``ValidationError`` if a rule does not accept its value.
        """
        question = QUESTIONS_BY_KEY[command.question]
        with (
            self._store.write(N_("Statutes changed: {rule}"), rule=_(question.title)) as unit,
            sync_resolution_rules(unit),
        ):
            recorded = association_queries.load_statute_rows(unit.session)

            def must_record(rule: SetStatute) -> bool:
                # An optional sentence that was never added need not be recorded as unspecified.
                is_main = rule.meeting_kind is question.main.kind and rule.name in question.main.names
                if is_main or not rule.is_silent:
                    return True
                return rule.name in select_rules_in_force(recorded, rule.meeting_kind, command.effective_on)

            save_statute_rules(unit, filter(must_record, command.iter_rule_commands()))

            if board_values := command.board_values():
                board = get_or_create_committee(unit, CommitteeKind.BOARD)
                for name, value in board_values.items():
                    setattr(board, name, value)

    def delete_answer(self, question: str, effective_on: date) -> None:
        """Delete a question's answer of one date, so that the previous answer or the law applies again."""
        rule_keys = QUESTIONS_BY_KEY[question].rule_keys
        with self._store.write(N_("Rule of the statutes removed")) as unit, sync_resolution_rules(unit):
            for row in _load_parameters(unit, effective_on):
                if (row.meeting_kind, row.name) in rule_keys:
                    unit.delete(row)

    def change_effective_date(self, from_on: date, to_on: date) -> None:
        """Move the answers and the PDF of the statutes from one effective date to another.

        Raises ``EffectiveDateConflictError`` if they would reach or pass other answers to the same rules.
        """
        with (
            self._store.write(N_("Statutes in force since {day}"), day=format_date(to_on)) as unit,
            sync_resolution_rules(unit),
        ):
            moved = [
                row for row in _load_parameters(unit, from_on) if (row.meeting_kind, row.name) in INTERVIEW_RULE_KEYS
            ]

            rule_keys = {(row.meeting_kind, row.name) for row in moved}
            first, last = sorted((from_on, to_on))
            for other in association_queries.load_statute_rows(unit.session):
                is_same_rule = (other.meeting_kind, other.name) in rule_keys
                is_in_the_way = first <= other.effective_on <= last and other.effective_on != from_on
                if is_same_rule and is_in_the_way:
                    raise EffectiveDateConflictError(
                        N_("Other statutes have been in force since {day}. Choose another date."),
                        day=format_date(other.effective_on),
                    )

            for row in moved:
                row.effective_on = to_on
            text = _find_statute_text(unit, from_on)
            if text is not None and _find_statute_text(unit, to_on) is None:
                text.effective_on = to_on

    def apply_since_always(self) -> None:
        """Make the first statutes and their PDF hold since always, for the earlier meetings not yet opened too."""
        with self._store.write(N_("Statutes applied to earlier meetings")) as unit:
            first_on = queries.find_first_statutes_date(unit.session)
            if first_on is None:
                return

            earlier = queries.load_meetings_before_statutes(unit.session, first_on)
            frozen = [meeting for meeting in earlier if meeting.statutes is not None]

            with sync_resolution_rules(unit, frozen):
                query = select(StatuteParameter).where(StatuteParameter.effective_on <= first_on)
                latest_first = unit.session.scalars(query.order_by(StatuteParameter.effective_on.desc()))
                # Later rows of the query replace earlier ones, which leaves the oldest row of each rule.
                oldest = {(row.meeting_kind, row.name): row for row in latest_first}
                for row in oldest.values():
                    row.effective_on = SINCE_ALWAYS

                text = unit.session.scalar(select(StatuteText).order_by(StatuteText.effective_on).limit(1))
                if text is not None and text.effective_on <= first_on:
                    text.effective_on = SINCE_ALWAYS

                unit.session.flush()
                for meeting in frozen:
                    meeting.statutes = None  # Otherwise the snapshot would be built from the former one.
                    meeting.statutes = build_statutes_snapshot(unit.session, meeting)

    def attach_pdf(self, content: bytes, file_name: str, effective_on: date = SINCE_ALWAYS) -> None:
        """Store the PDF of the statutes in force from a date or since always, with its extracted text.

        Raises ``UserError`` if the file is empty or unreadable.
        """
        check_attachment_size(content, file_name)
        pages = extract_page_texts(content, file_name)
        with self._store.write(N_("Statutes attached: {name}"), name=file_name) as unit:
            digest = store_attachment(unit.session, content, file_name=file_name, media_type="application/pdf")
            text = _find_statute_text(unit, effective_on)
            if text is None and effective_on == SINCE_ALWAYS:  # It replaces a first PDF that had a date.
                text = unit.session.scalar(select(StatuteText).order_by(StatuteText.effective_on).limit(1))
            if text is None:
                unit.add(StatuteText(effective_on=effective_on, file_name=file_name, digest=digest, pages=pages))
            else:
                text.file_name = file_name
                text.digest = digest
                text.pages = pages
                text.effective_on = effective_on


def _load_parameters(unit: WriteUnit, effective_on: date) -> list[StatuteParameter]:
    return list(unit.session.scalars(select(StatuteParameter).where(StatuteParameter.effective_on == effective_on)))


def _find_statute_text(unit: WriteUnit, effective_on: date) -> StatuteText | None:
    return unit.session.scalar(select(StatuteText).where(StatuteText.effective_on == effective_on))
