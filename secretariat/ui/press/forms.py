"""What is typed about the press: a release, a contact, an article."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import NOTHING, phone
from secretariat.base.i18n import _, labels
from secretariat.base.text import bare
from secretariat.press.commands import SaveCoverage, SavePressContact, SaveRelease
from secretariat.press.rows import CoverageRow, PressContactRow, ReleaseRow, ReleaseStart
from secretariat.press.rules import ContactKind
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.dues.side import SideForm
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form


def _lines(height: int) -> QPlainTextEdit:
    made = QPlainTextEdit()
    made.setFixedHeight(height)
    return made


def _offering(words: Iterable[str], name: str) -> QLineEdit:
    """A line that offers what was typed there before."""
    made = QLineEdit()
    made.setCompleter(completion(sorted(set(filter(None, words))), made, name))
    return made


def _made(command: Callable[..., Any], row: Any) -> Callable[[Mapping[str, Any]], Any]:
    """What turns the values typed into a command on that row, or on a new one."""
    return lambda typed: command(id=row and row.id, version=row and row.version, **typed)


def open_release(page: Page, row: ReleaseRow | None, start: ReleaseStart, then: Callable[[int], object]) -> FormDialog:
    """A release in the order in which it is read; a new one holds the figures already."""
    context, form, text, made = page.context, Form(), _lines(132), list[int]()
    form.add(
        "title",
        _("Title"),
        QLineEdit(),
        required=True,
        help=_("It tells the news: “120 first aiders trained in a year”."),
    )
    form.add(
        "lead",
        _("Opening lines"),
        _lines(76),
        required=True,
        help=_("Who, what, where, when, why: it may be printed alone."),
    )
    figures = button(_("Insert today’s figures"), "link", compact=True, tip=start.figures, on=text.setFocus)
    figures.clicked.connect(lambda: text.insertPlainText(start.figures))
    form.add("text", _("Text"), text).add_link(figures)
    form.add("quote", _("Words quoted"), _lines(58))
    form.add("quoted", _("Said by"), QLineEdit(), 7)
    form.add("is_quote_approved", _("Agreement of its author"), QCheckBox(_("The quotation is approved")), 5)
    form.add(
        "about", _("About the association"), _lines(76), help=_("With the figures of the last approved report, if any.")
    )
    form.add("contact", _("Press contact"), QLineEdit(), help=_("A name, a mobile number, an e-mail address."))
    form.add("released_on", _("Date"), DateEdit(Tense.EITHER, today=context.today), 4, required=True)
    form.add("embargo_on", _("Embargo until"), DateEdit(Tense.COMING, today=context.today), 4)
    form.add("embargo_time", _("Hour"), TimeEdit(), 4)
    dialog = FormDialog(
        page,
        form,
        title=_("Change the release") if row else _("New press release"),
        verb=_("Save"),
        size=QSize(820, 700),
        make=lambda typed: _made(SaveRelease, row)({"dated_on": typed.pop("released_on"), **typed}),
        then=lambda: made and then(made[-1]),
        send=lambda command: made.append(context.opened.press.save_release(command)),
        draft_name=f"release:{row.id if row else 'new'}",
    )
    values = {"released_on": context.today(), "text": start.figures, "about": start.about, "contact": start.contact}
    if row is not None:
        at = row.embargo_at
        values = {key: getattr(row, key, None) for key in form.fields}
        values |= {"released_on": row.dated_on, "embargo_on": at and at.date(), "embargo_time": at and at.time()}
    dialog.begin(values)
    form.focus("title")
    return dialog


def contact_form(context: UiContext, row: PressContactRow | None, known: Sequence[PressContactRow]) -> SideForm:
    """Who joins a medium that is known takes its area and its rhythm."""
    form, medium = Form(), _offering((each.medium for each in known), _("Medium"))
    area, rhythm = _offering((each.area for each in known), _("Area covered")), QLineEdit()
    form.add("medium", _("Medium or partner"), medium, required=True)
    form.add("name", _("Name"), QLineEdit(), 6)
    form.add("kind", _("Kind"), EnumField(ContactKind, labels(ContactKind)), 6)
    form.add("email", _("E-mail"), QLineEdit())
    form.add("phone", _("Phone"), QLineEdit(), 6)
    form.add("area", _("Area covered"), area, 6)
    form.add("subjects", _("Subjects followed"), QLineEdit(), 6)
    form.add("rhythm", _("Rhythm and closing"), rhythm, 6)
    form.add("accepts_embargo", _("Embargoes"), QCheckBox(_("Accepts them")), 6)
    form.add("refuses", _("Press releases"), QCheckBox(_("Wants no more")), 6)
    form.add("heard_on", _("Last exchange"), DateEdit(Tense.PAST, today=context.today), 8, required=True)
    values: dict[str, Any] = {"heard_on": context.today(), "kind": ContactKind.JOURNALIST}
    if row is not None:
        values = {key: getattr(row, key, None) for key in form.fields}
        values |= {"refuses": row.refused_on is not None, "phone": row.phone and phone(row.phone)}
    form.set_values(values)

    def follow() -> None:
        if same := next((each for each in known if bare(each.medium) == bare(medium.text())), None):
            area.setText(area.text() or same.area)
            rhythm.setText(rhythm.text() or same.rhythm)

    if row is None:
        medium.editingFinished.connect(follow)
    return SideForm(
        _("Change the contact") if row else _("New contact"),
        _("At work only; without any exchange, kept for three years."),
        form,
        _made(SavePressContact, row),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"press-contact:{row.id if row else 'new'}",
    )


def coverage_form(
    context: UiContext,
    row: CoverageRow | None,
    releases: Sequence[ReleaseRow],
    known: Mapping[str, Iterable[str]],
    release_id: int | None = None,
) -> SideForm:
    """``known`` are the words to offer, by field."""
    form = Form()
    form.add("title", _("Title"), QLineEdit(), required=True)
    form.add("medium", _("Medium"), _offering(known["medium"], _("Medium")), 6, required=True)
    form.add("published_on", _("Published on"), DateEdit(Tense.PAST, today=context.today), 6, required=True)
    form.add("link", _("Link"), QLineEdit())
    form.add("author", _("Written by"), _offering(known["author"], _("Written by")), 6)
    form.add("dispatch", _("Dispatch taken up"), _offering(known["dispatch"], _("Dispatch taken up")), 6)
    form.add("note", _("In one sentence"), QLineEdit())
    choice = ComboField([(None, NOTHING), *((each.id, each.title) for each in releases)])
    choice.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
    form.add("release_id", _("Press release"), choice)
    new = {"published_on": context.today(), "release_id": release_id}
    form.set_values({key: getattr(row, key) for key in form.fields} if row else new)
    return SideForm(
        _("Change the press mention") if row else _("New press mention"),
        _("The link and a sentence of your own: passing on a copy of the article needs a licence."),
        form,
        _made(SaveCoverage, row),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"coverage:{row.id if row else 'new'}",
    )
