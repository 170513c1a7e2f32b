"""Print the rules of the statutes."""

from __future__ import annotations

from typing import NamedTuple

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, document_language
from secretariat.features.meetings.statutes.rows import StatutesInterview
from secretariat.features.meetings.statutes.rules.questions import list_questions
from secretariat.features.meetings.statutes.text import format_answer
from secretariat.ui.context import UiContext
from secretariat.ui.list_export import ExportableList, preview_list_print
from secretariat.ui.widgets.table_column import TableColumn


def print_rules(context: UiContext, owner: QWidget, interview: StatutesInterview) -> None:
    """Print each question with the rule in force and its source, the statutes or the default."""
    preview_list_print(context, owner, _build_rule_list(context, interview))


class _PrintedRule(NamedTuple):
    question: str
    rule: str
    source: str


@document_language()
def _build_rule_list(context: UiContext, interview: StatutesInterview) -> ExportableList:
    rows = []
    for question in list_questions(context.member_kind).values():
        answer = interview.answers[question.key]
        articles = ", ".join(dict.fromkeys(filter(None, answer.articles.values())))
        source = (articles or _("the statutes")) if answer.lines else _("by default")
        rule_text = format_answer(question, answer) if answer.since else _("No answer yet.") + " " + _(question.silence)
        if answer.since is not None or question.key not in interview.inapplicable:
            rows.append(_PrintedRule(_(question.title), rule_text, source))

    columns = (
        TableColumn(key="question", title=lambda: _("Question"), text=lambda row: row.question, width=150),
        TableColumn(key="rule", title=lambda: _("Rule"), text=lambda row: row.rule, width=420),
        TableColumn(key="source", title=lambda: _("Source"), text=lambda row: row.source, width=80),
    )
    return ExportableList(title=_("Rules of the statutes"), columns=columns, rows=rows)
