"""Build the forms for a press release, a press contact and a press mention."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit

from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _, get_choice_labels
from secretariat.core.locale_formatting import NOTHING, format_phone
from secretariat.core.text_normalization import name_key
from secretariat.features.press.commands import SavePressContact, SavePressCoverage, SavePressRelease
from secretariat.features.press.rows import CoverageRow, PressContactRow, ReleaseDefaults, ReleaseRow
from secretariat.features.press.rules import ContactKind
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.kit.side_panel_form import SideForm
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, EnumField
from secretariat.ui.widgets.validated_form_grid import FormWidget


def _build_text_area(height: int) -> QPlainTextEdit:
    edit = QPlainTextEdit()
    edit.setFixedHeight(height)
    return edit


def _build_completing_edit(suggestions: Iterable[str], name: str) -> QLineEdit:
    """Build a line edit that completes from values entered before."""
    edit = QLineEdit()
    edit.setCompleter(make_completer(sorted(set(filter(None, suggestions))), edit, name))
    return edit


def _build_command_factory(command: Callable[..., Any], row: Any) -> Callable[[Mapping[str, Any]], Any]:
    """Return a function that turns form values into a command for this row, or for a new one."""
    return lambda typed: command(id=row and row.id, version=row and row.version, **typed)


def open_release_dialog(
    page: Page, row: ReleaseRow | None, defaults: ReleaseDefaults, on_saved: Callable[[int], object]
) -> FormDialog:
    """Open the dialog of a press release; a new one is prefilled with the key figures."""
    context, form, text, saved_ids = page.context, FormWidget(), _build_text_area(132), list[int]()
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
        _build_text_area(76),
        required=True,
        help=_("Who, what, where, when, why: it may be printed alone."),
    )
    figures = button(_("Insert today’s figures"), "link", compact=True, tip=defaults.figures, on=text.setFocus)
    figures.clicked.connect(lambda: text.insertPlainText(defaults.figures))
    form.add("text", _("Text"), text).add_link(figures)
    form.add("quote", _("Words quoted"), _build_text_area(58))
    form.add("quoted", _("Said by"), QLineEdit(), 7)
    form.add("is_quote_approved", _("Agreement of its author"), QCheckBox(_("The quotation is approved")), 5)
    form.add(
        "about",
        _("About the association"),
        _build_text_area(76),
        help=_("With the figures of the last approved report, if any."),
    )
    form.add("contact", _("Press contact"), QLineEdit(), help=_("A name, a mobile number, an e-mail address."))
    form.add("released_on", _("Date"), DateEdit(DateTense.EITHER, today=context.today), 4, required=True)
    form.add("embargo_on", _("Embargo until"), DateEdit(DateTense.COMING, today=context.today), 4)
    form.add("embargo_time", _("Hour"), TimeEdit(), 4)
    dialog = FormDialog(
        page,
        form,
        title=_("Change the release") if row else _("New press release"),
        verb=_("Save"),
        size=QSize(820, 700),
        make=lambda typed: _build_command_factory(SavePressRelease, row)(
            {"dated_on": typed.pop("released_on"), **typed}
        ),
        then=lambda: saved_ids and on_saved(saved_ids[-1]),
        send=lambda command: saved_ids.append(context.opened.press.save_release(command)),
        draft_name=f"release:{row.id if row else 'new'}",
    )
    values = {
        "released_on": context.today(),
        "text": defaults.figures,
        "about": defaults.about,
        "contact": defaults.contact,
    }
    if row is not None:
        embargo_at = row.embargo_at
        values = {key: getattr(row, key, None) for key in form.fields}
        values |= {
            "released_on": row.dated_on,
            "embargo_on": embargo_at and embargo_at.date(),
            "embargo_time": embargo_at and embargo_at.time(),
        }
    dialog.begin(values)
    form.focus("title")
    return dialog


def build_press_contact_form(
    context: UiContext, row: PressContactRow | None, contacts: Sequence[PressContactRow]
) -> SideForm:
    """Build the form of a press contact; a new one at a known medium inherits its area and rhythm."""
    form, medium = FormWidget(), _build_completing_edit((contact.medium for contact in contacts), _("Medium"))
    area, rhythm = _build_completing_edit((contact.area for contact in contacts), _("Area covered")), QLineEdit()
    form.add("medium", _("Medium or partner"), medium, required=True)
    form.add("name", _("Name"), QLineEdit(), 6)
    form.add("kind", _("Kind"), EnumField(ContactKind, get_choice_labels(ContactKind)), 6)
    form.add("email", _("E-mail"), QLineEdit())
    form.add("phone", _("Phone"), QLineEdit(), 6)
    form.add("area", _("Area covered"), area, 6)
    form.add("subjects", _("Subjects followed"), QLineEdit(), 6)
    form.add("rhythm", _("Rhythm and closing"), rhythm, 6)
    form.add("accepts_embargo", _("Embargoes"), QCheckBox(_("Accepts them")), 6)
    form.add("refuses", _("Press releases"), QCheckBox(_("Wants no more")), 6)
    form.add("heard_on", _("Last exchange"), DateEdit(DateTense.PAST, today=context.today), 8, required=True)
    values: dict[str, Any] = {"heard_on": context.today(), "kind": ContactKind.JOURNALIST}
    if row is not None:
        values = {key: getattr(row, key, None) for key in form.fields}
        values |= {"refuses": row.refused_on is not None, "phone": row.phone and format_phone(row.phone)}
    form.set_values(values)

    def fill_from_medium() -> None:
        if colleague := next(
            (contact for contact in contacts if name_key(contact.medium) == name_key(medium.text())), None
        ):
            area.setText(area.text() or colleague.area)
            rhythm.setText(rhythm.text() or colleague.rhythm)

    if row is None:
        medium.editingFinished.connect(fill_from_medium)
    return SideForm(
        _("Change the contact") if row else _("New contact"),
        _("At work only; without any exchange, kept for three years."),
        form,
        _build_command_factory(SavePressContact, row),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"press-contact:{row.id if row else 'new'}",
    )


def build_coverage_form(
    context: UiContext,
    row: CoverageRow | None,
    releases: Sequence[ReleaseRow],
    suggestions: Mapping[str, Iterable[str]],
    release_id: int | None = None,
) -> SideForm:
    """Build the form of a press mention; ``suggestions`` maps field names to completions."""
    form = FormWidget()
    form.add("title", _("Title"), QLineEdit(), required=True)
    form.add("medium", _("Medium"), _build_completing_edit(suggestions["medium"], _("Medium")), 6, required=True)
    form.add("published_on", _("Published on"), DateEdit(DateTense.PAST, today=context.today), 6, required=True)
    form.add("link", _("Link"), QLineEdit())
    form.add("author", _("Written by"), _build_completing_edit(suggestions["author"], _("Written by")), 6)
    form.add(
        "dispatch", _("Dispatch taken up"), _build_completing_edit(suggestions["dispatch"], _("Dispatch taken up")), 6
    )
    form.add("note", _("In one sentence"), QLineEdit())
    choice = ComboField([(None, NOTHING), *((release.id, release.title) for release in releases)])
    choice.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
    form.add("release_id", _("Press release"), choice)
    new = {"published_on": context.today(), "release_id": release_id}
    form.set_values({key: getattr(row, key) for key in form.fields} if row else new)
    return SideForm(
        _("Change the press mention") if row else _("New press mention"),
        _("The link and a sentence of your own: passing on a copy of the article needs a licence."),
        form,
        _build_command_factory(SavePressCoverage, row),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"coverage:{row.id if row else 'new'}",
    )
