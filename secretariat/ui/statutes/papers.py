"""The statutes on paper: their own PDF, given and looked at; and the rules as they were recorded, printed."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _
from secretariat.meetings.statutes.phrases import answer_text
from secretariat.meetings.statutes.rows import Interview
from secretariat.meetings.statutes.rules.questions import QUESTIONS
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.shown_list import ShownList, print_shown
from secretariat.ui.widgets.columns import Column


def attach_statutes(context: UiContext, owner: QWidget, since: date, on_refused: Callable[[Refusal], Any]) -> None:
    """Ask for the PDF and keep it."""
    from secretariat.interchange.tables import read_bytes

    app = context.opened
    chosen = context.ask_open(owner, _("The PDF of your statutes"), [(_("PDF document"), "*.pdf")])
    if chosen is not None:
        act(
            context,
            lambda progress: app.statutes.attach(read_bytes(chosen, progress), chosen.name, since),
            on_refused=on_refused,
            title=_("Reading the statutes"),
            owner=owner,
        )


def open_page(context: UiContext, owner: QWidget, file_name: str, page: int) -> None:
    """Show the PDF that was given, at one of its pages."""
    from secretariat.ui.printing import show_pdf

    app = context.opened

    def show(content: bytes) -> None:
        if content:
            show_pdf(context, owner, _("Your statutes"), file_name, content, page)

    act(context, lambda _progress: app.statutes.pages(), on_done=show, owner=owner)


def print_rules(context: UiContext, owner: QWidget, interview: Interview) -> None:
    """Every question with what holds, and whether the statutes or the law say so."""
    rows = []
    for question in QUESTIONS:
        answer = interview.answers[question.key]
        articles = ", ".join(dict.fromkeys(filter(None, answer.articles.values())))
        source = (articles or _("the statutes")) if answer.lines else _("the law")
        said = answer_text(question, answer) if answer.since else _("No answer yet.") + " " + _(question.silence)
        if answer.since is not None or question.key not in interview.useless:
            rows.append((_(question.title), said, source))
    columns = (
        Column(key="question", title=lambda: _("Question"), text=lambda each: each[0], width=150),
        Column(key="rule", title=lambda: _("Rule"), text=lambda each: each[1], width=420),
        Column(key="source", title=lambda: _("Source"), text=lambda each: each[2], width=80),
    )
    print_shown(context, owner, ShownList(title=_("Rules of the statutes"), columns=columns, rows=rows))
