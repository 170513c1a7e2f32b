"""Open the forms in which the user answers the funder's questions and writes the narrative."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.features.grants.commands import SaveGrantAnswers
from secretariat.features.grants.rows import GrantDossier
from secretariat.features.grants.rules import (
    FORM_NUMBER_KEYS,
    QUESTIONS,
    STORY_KEY,
    GrantStepKind,
    build_variance_key,
    get_cerfa_number,
    parse_full_time_equivalent,
)
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.text import format_budget_variance
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.validated_form_grid import FormWidget


def format_complete_button_label(dossier: GrantDossier) -> str:
    """Return the label of the button that opens a dossier's form answers."""
    return _("Complete the application") if dossier.step is GrantStepKind.REQUEST else _("Complete the report")


def _build_full_time_hint(posts: str) -> tuple[str, str] | None:
    if (count := parse_full_time_equivalent(posts)) is None:
        return None
    return ("ok", _("{count} FTE", count=format_number(count)))


def _open_answers_dialog(
    page: Page,
    dossier: GrantDossier,
    form: FormWidget,
    title: str,
    initial_values: Mapping[str, str],
    over: ModalDialog | None,
) -> FormDialog:
    row = dossier.detail.row
    dialog = FormDialog(
        page,
        form,
        title=title,
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        over=over,
        make=lambda values: SaveGrantAnswers(subsidy_id=row.id, version=row.version, answers=values),
        send=page.context.opened.service(GrantsService).save_answers,
        size=QSize(720, min(640, 290 + 72 * len(form.fields))),
        draft_name=f"subsidy-answers:{row.id}:{STORY_KEY if STORY_KEY in form.fields else dossier.step}",
    )

    dialog.begin(dict(initial_values))
    return dialog


def _add_variance_fields(form: FormWidget, dossier: GrantDossier) -> None:
    for line in dossier.detail.lines_to_explain:
        gap = format_budget_variance(line.planned, line.charged, dossier.detail.row.currency)
        form.add(
            build_variance_key(line.id),
            _("{label}: reason for the variance ({gap})", label=line.label, gap=gap),
            QLineEdit(),
        )


def open_grant_answers_form(page: Page, dossier: GrantDossier, over: ModalDialog | None = None) -> FormDialog:
    """Open a dialog with the questions of a grant form, unanswered required ones first."""
    answers = dossier.detail.answers
    today = dossier.detail.row.today
    helps = {
        "full_time": _("A number, or a list of jobs such as “100 % + 80 % 6 months”"),
        "notice": _("Date and method, such as a notice at the office"),
        FORM_NUMBER_KEYS[dossier.step]: _(
            "Only if it is no longer {number}", number=get_cerfa_number(dossier.step, today)
        ),
    }

    form = FormWidget()
    for question in sorted(
        QUESTIONS[dossier.step], key=lambda candidate: not candidate.is_needed or bool(answers.get(candidate.key))
    ):
        form.add(
            question.key,
            _(question.label),
            QPlainTextEdit() if question.is_long else QLineEdit(),
            12 if question.is_long else 6,
            check=_build_full_time_hint if question.key == "full_time" else None,
            help=helps.get(question.key, ""),
        )

    if dossier.step is GrantStepKind.REPORT:
        _add_variance_fields(form, dossier)
    return _open_answers_dialog(page, dossier, form, format_complete_button_label(dossier), answers, over)


def open_grant_narrative_form(page: Page, dossier: GrantDossier, over: ModalDialog | None = None) -> FormDialog:
    """Open a dialog to edit a grant's narrative report and explain each large budget variance."""
    detail = dossier.detail
    text = QPlainTextEdit()
    form = FormWidget()
    form.add(
        STORY_KEY,
        _("Work carried out"),
        text,
        required=True,
        missing=_("Describe the work carried out in a few lines."),
    )
    _add_variance_fields(form, dossier)
    dialog = _open_answers_dialog(
        page, dossier, form, _("Narrative report"), {**detail.answers, STORY_KEY: dossier.story}, over
    )
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    return dialog
