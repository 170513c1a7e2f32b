"""What the program cannot know by itself: the answers of the two forms, and the story with its gaps."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSize
from PySide6.QtGui import QTextCursor
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit

from secretariat.base.formats import number
from secretariat.base.i18n import _
from secretariat.subsidies.commands import SaveAnswers
from secretariat.subsidies.phrases import gap_text
from secretariat.subsidies.rows.papers import Dossier
from secretariat.subsidies.rules import StepKind
from secretariat.subsidies.rules.figures import full_time
from secretariat.subsidies.rules.papers import GAP, QUESTIONS, STORY, form_number
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.form import Form


def completing(dossier: Dossier) -> str:
    """The words of the button that opens the answers."""
    return _("Complete the request") if dossier.step is StepKind.REQUEST else _("Complete the account")


def _counted(posts: str) -> tuple[str, str] | None:
    return None if (count := full_time(posts)) is None else ("ok", _("{count} in full time", count=number(count)))


def _open(
    page: Page, dossier: Dossier, form: Form, title: str, shown: Mapping[str, str], over: SheetDialog | None
) -> FormDialog:
    row = dossier.sheet.row
    dialog = FormDialog(
        page,
        form,
        title=title,
        subtitle=f"{row.title} · {row.funder}",
        verb=_("Save"),
        over=over,
        make=lambda values: SaveAnswers(subsidy_id=row.id, version=row.version, answers=values),
        send=page.context.opened.subsidies.save_answers,
        size=QSize(720, min(640, 290 + 72 * len(form.fields))),
        draft_name=f"subsidy-answers:{row.id}:{STORY if STORY in form.fields else dossier.step}",
    )
    dialog.begin(dict(shown))
    return dialog


def _ask_gaps(form: Form, dossier: Dossier) -> None:
    for cost in dossier.sheet.gaps:
        gap = gap_text(cost.own.planned, cost.own.kept, dossier.sheet.row.currency)
        form.add(f"{GAP}{cost.id}", _("{label}: why {gap}?", label=cost.label, gap=gap), QLineEdit())


def open_answers(page: Page, dossier: Dossier, over: SheetDialog | None = None) -> FormDialog:
    """The questions of a form; those that still lack an answer come first."""
    answers, today = dossier.sheet.answers, dossier.sheet.row.today
    helps = {
        "full_time": _("A number, or the posts: “100 % + 80 % 6 months”"),
        "notice": _("When and how: a notice on the premises, the web site…"),
        f"{dossier.step}_form": _("If it is not {number}", number=form_number(dossier.step, today)),
    }
    form = Form()
    for each in sorted(QUESTIONS[dossier.step], key=lambda one: not one.is_needed or bool(answers.get(one.key))):
        form.add(
            each.key,
            _(each.label),
            QPlainTextEdit() if each.is_long else QLineEdit(),
            12 if each.is_long else 6,
            check=_counted if each.key == "full_time" else None,
            help=helps.get(each.key, ""),
        )
    if dossier.step is StepKind.REPORT:
        _ask_gaps(form, dossier)
    return _open(page, dossier, form, completing(dossier), answers, over)


def open_story(page: Page, dossier: Dossier, over: SheetDialog | None = None) -> FormDialog:
    """The story, and a sentence for each line that is too far from its forecast."""
    sheet, text = dossier.sheet, QPlainTextEdit()
    form = Form()
    form.add(STORY, _("What was done"), text, required=True, missing=_("Say in a few lines what was done."))
    _ask_gaps(form, dossier)
    dialog = _open(page, dossier, form, _("Story of the action"), {**sheet.answers, STORY: dossier.story}, over)
    text.setFocus()
    text.moveCursor(QTextCursor.MoveOperation.End)
    return dialog
