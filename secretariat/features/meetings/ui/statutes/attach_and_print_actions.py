"""Attach and display the PDF of the statutes, and print the recorded rules."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.questions import QUESTIONS
from secretariat.features.meetings.statutes.text import format_answer
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.list_export import ExportableList, preview_list_print
from secretariat.ui.widgets.table_column import TableColumn


def attach_statutes(context: UiContext, owner: QWidget, since: date, on_refused: Callable[[UserError], Any]) -> None:
    """Ask the user for the PDF of the statutes and store it as in force from ``since``."""
    from secretariat.formats.table_reader import read_import_file

    app = context.opened
    path = context.ask_open(owner, _("The PDF of your statutes"), [(_("PDF document"), "*.pdf")])
    if path is not None:
        act(
            context,
            lambda progress: app.statutes.attach_pdf(read_import_file(path, progress), path.name, since),
            on_refused=on_refused,
            title=_("Reading the statutes"),
            owner=owner,
        )


def open_statutes_page(context: UiContext, owner: QWidget, file_name: str, page: int) -> None:
    """Show the attached PDF of the statutes at a given page."""
    from secretariat.ui.pdf_preview_and_printing import show_pdf

    app = context.opened

    def show(content: bytes) -> None:
        if content:
            show_pdf(context, owner, _("Your statutes"), file_name, content, page)

    act(context, lambda _progress: app.statutes.load_sanitized_pdf(), on_done=show, owner=owner)


def print_rules(context: UiContext, owner: QWidget, interview: StatutesInterview) -> None:
    """Print each question with the rule in force and its source, the statutes or the law."""
    rows = []
    for question in QUESTIONS:
        answer = interview.answers[question.key]
        articles = ", ".join(dict.fromkeys(filter(None, answer.articles.values())))
        source = (articles or _("the statutes")) if answer.lines else _("the law")
        rule_text = format_answer(question, answer) if answer.since else _("No answer yet.") + " " + _(question.silence)
        if answer.since is not None or question.key not in interview.useless:
            rows.append((_(question.title), rule_text, source))
    columns = (
        TableColumn(key="question", title=lambda: _("Question"), text=lambda row: row[0], width=150),
        TableColumn(key="rule", title=lambda: _("Rule"), text=lambda row: row[1], width=420),
        TableColumn(key="source", title=lambda: _("Source"), text=lambda row: row[2], width=80),
    )
    preview_list_print(context, owner, ExportableList(title=_("Rules of the statutes"), columns=columns, rows=rows))
