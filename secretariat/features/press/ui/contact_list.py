"""List and edit the press contacts."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial

from PySide6.QtWidgets import QLineEdit

from secretariat.application import Application
from secretariat.core.date_parsing import DateTense
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_phone,
    format_short_date,
)
from secretariat.core.name_comparison import is_same_name
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import name_key
from secretariat.features.press.commands import SavePressContact
from secretariat.features.press.routes import WriteToPressRoute
from secretariat.features.press.rows import CoverageRow, PressContactRow
from secretariat.features.press.rules import ContactKind
from secretariat.features.press.service import PressService
from secretariat.ui.context import UiContext
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.list_page import ListPage
from secretariat.ui.kit.menus import MenuItem
from secretariat.ui.kit.record_inspector import RecordSummary
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget


class PressContactList(ListPage[PressContactRow]):
    """List and edit the journalists and partners who receive press releases."""

    permission = Permission.SECRETARIAT
    title = N_("Contacts")
    new_label = N_("New contact")
    search_hint = N_("Outlet, name, area")
    empty_icon = "people"
    empty_title = N_("No contact yet")
    empty_hint = N_("Add journalists and partners. You can then write to all of them at once.")

    def __init__(self, context: UiContext, get_articles: Callable[[], Sequence[CoverageRow]]) -> None:
        super().__init__(context)
        self._get_articles = get_articles
        self.loaded.connect(lambda: self.list.hide_unused_filters(["stale"]))

    def load(self, app: Application) -> Sequence[PressContactRow]:
        return app.service(PressService).contacts()

    def delete(self, app: Application, row: PressContactRow) -> None:
        app.service(PressService).remove_contact(row.id)

    def add_columns(self, columns: Columns[PressContactRow]) -> None:
        columns.add_name("medium", _("Outlet or partner"), lambda row: row.medium, width=180, min_width=48, stretch=2)
        columns.add_text("name", _("Name"), lambda row: row.name, width=140, stretch=1, is_brief=True)
        columns.add_text("area", _("Area covered"), lambda row: row.area, width=140, stretch=1)
        columns.add_text("subjects", _("Topics covered"), lambda row: row.subjects, kind="muted", width=160, stretch=2)
        columns.add_status("state", _("Press releases"), _build_contact_pill, width=208)
        columns.add_text("email", _("E-mail"), lambda row: row.email, width=220, is_hidden=True)
        columns.add_text("phone", _("Phone"), _format_contact_phone, is_hidden=True)
        columns.add_text("rhythm", _("Frequency and deadline"), lambda row: row.rhythm, width=200, is_hidden=True)
        columns.add_date("last_on", _("Last exchange"), lambda row: row.last_on, width=130, is_hidden=True)

    def list_filters(self) -> list[tuple[str, str, Callable[[PressContactRow], bool]]]:
        return [
            ("press", _("Journalists"), lambda row: row.kind is ContactKind.JOURNALIST),
            ("partners", _("Partners"), lambda row: row.kind is ContactKind.PARTNER),
            ("stale", _("Inactive for 3 years"), lambda row: row.is_stale),
        ]

    def format_footer(self, rows: Sequence[PressContactRow]) -> str:
        return ngettext("{count} contact", "{count} contacts", len(rows))

    def summarize(self, row: PressContactRow) -> RecordSummary:
        warning = _("Delete this contact, or update the date of the last exchange.") if row.is_stale else ""
        sections = {
            _("Contact details"): f"{row.email}\n{_format_contact_phone(row)}".strip(),
            _("Topics covered"): row.subjects,
            _("Frequency and deadline"): row.rhythm,
            _("Last exchange"): f"{format_date(row.last_on)}\n{warning}".strip(),
            _("Press mentions"): self._format_articles(row),
        }
        # A newsroom's medium is already the title.
        subtitles = [_(row.kind.label), row.medium if row.name else "", row.area]
        return RecordSummary(row.display_name, subtitles, sections, _build_contact_pill(row))

    def _format_articles(self, row: PressContactRow) -> str:
        articles = [article for article in self._get_articles() if is_same_name(article.author, row.name)]
        return "\n".join(f"{format_short_date(article.published_on)} · {article.title}" for article in articles)

    def list_actions(self, row: PressContactRow) -> list[MenuItem]:
        write = partial(self.context.go_to, WriteToPressRoute((row.id,)))
        can_write = bool(row.email) and row.refused_on is None
        return [(pgettext("mail", "Write"), write, self.permission if can_write else False), *super().list_actions(row)]

    def edit(self, row: PressContactRow | None) -> None:
        form = FormWidget(self.context, "press-contact", row)
        media = [contact.medium for contact in self.rows]
        areas = [contact.area for contact in self.rows]

        form.add(
            "medium", _("Outlet or partner"), build_text_picker(media), value=row.medium if row else "", required=True
        )
        medium = partial(form.value, "medium")
        name = form.add_text("name", _("Name"), row.name if row else "", span=6)
        kind = form.add_enum("kind", _("Kind"), row.kind if row else ContactKind.JOURNALIST, span=6)

        email = form.add_text("email", _("E-mail"), row.email if row else "")
        phone = form.add_text("phone", _("Phone"), _format_contact_phone(row) if row else "", span=6)
        area = form.add_text("area", _("Area covered"), row.area if row else "", suggestions=areas, span=6)
        subjects = form.add_text("subjects", _("Topics covered"), row.subjects if row else "", span=6)
        rhythm = form.add_text("rhythm", _("Frequency and deadline"), row.rhythm if row else "", span=6)

        refuses = form.add_checkbox(
            "refuses", _("Press releases"), bool(row and row.refused_on), text=_("No longer wanted")
        )
        day = row.heard_on if row else self.context.today()
        heard_on = form.add_date("heard_on", _("Last exchange"), day, required=True, tense=DateTense.PAST, span=8)

        if row is None:
            form.get_control("medium", QLineEdit).editingFinished.connect(lambda: self._fill_from_colleague(form))

        def build_command() -> SavePressContact:
            return SavePressContact(
                id=form.record_id,
                version=form.version,
                medium=medium(),
                name=name(),
                kind=kind(),
                email=email(),
                phone=phone(),
                area=area(),
                subjects=subjects(),
                rhythm=rhythm(),
                refuses=refuses(),
                heard_on=heard_on(),
            )

        heading = _("Edit this press contact") if row else _("New contact")
        hint = _("Enter work contact details only. Delete a contact after three years without any exchange.")
        self.open_form(form, heading, build_command, self.context.opened.service(PressService).save_contact, hint=hint)

    def _fill_from_colleague(self, form: FormWidget) -> None:
        """Copy the area and the frequency from another contact of the same outlet, unless they were typed."""
        medium_key = name_key(form.value("medium"))
        colleague = next((contact for contact in self.rows if name_key(contact.medium) == medium_key), None)
        if colleague is not None:
            set_control_value(form.fields["area"].control, form.value("area") or colleague.area)
            set_control_value(form.fields["rhythm"].control, form.value("rhythm") or colleague.rhythm)


def _build_contact_pill(row: PressContactRow) -> PillSpec:
    if row.refused_on is not None:
        return PillSpec(text=_("Opted out of releases"), sign="none")
    if not row.email:
        return PillSpec(text=_("No e-mail"), tone="bad", sign="act")
    if row.is_stale:
        return PillSpec(text=_("Inactive for 3 years"), tone="warn", sign="part")
    return PillSpec(text=_("Receives releases"), tone="ok", sign="done")


def _format_contact_phone(row: PressContactRow) -> str:
    return format_phone(row.phone) if row.phone else ""
