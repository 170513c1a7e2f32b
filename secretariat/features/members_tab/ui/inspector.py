"""Show one member beside the list: identity, contact details, contacts, dues and history."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property, partial

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QBoxLayout, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, pgettext
from secretariat.core.roles import Permission
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.text.enrolment_phrases import format_family_reduction
from secretariat.features.members.routes import CustomFieldsRoute
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.text import format_discount, format_image_answer
from secretariat.features.members_tab.member_display_status import UNPAID_STATUSES
from secretariat.features.members_tab.rows import AttendedRow, FullMemberRecord, MemberOverview, MemberTimelineEntry
from secretariat.features.members_tab.ui.contact_details_section import ContactDetailsSection
from secretariat.features.members_tab.ui.custom_field_values_panel import CustomFieldValuesPanel
from secretariat.features.members_tab.ui.draft_list import MemberDraftList
from secretariat.features.members_tab.ui.feature_section import FeatureSection
from secretariat.features.members_tab.ui.inspector_entries import (
    add_delivery_status,
    build_attendance_entry,
    build_contact_entry,
    build_due_entry,
    build_history_entry,
    build_message_entry,
    build_relative_entries,
    connect_click_once,
    select_recent_history,
)
from secretariat.features.members_tab.ui.member_header import MemberHeader
from secretariat.features.members_tab.ui.page_data import MemberPageSettings, build_default_page_settings
from secretariat.features.members_tab.ui.phone_suggestion_panel import PhoneSuggestionPanel
from secretariat.features.members_tab.ui.pinned_note_box import PinnedNoteBox
from secretariat.features.members_tab.ui.timeline import MemberTimelinePane
from secretariat.features.tasks.ui.shared.note_composer import NoteComposer
from secretariat.features.tasks.ui.shared.task_list import TaskList, open_task_editor
from secretariat.hookspecs.members_tab import MEMBER_RECORD_SECTIONS
from secretariat.ui import theme
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    divider_line,
    fill_layout,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.inspector_items import EntryList
from secretariat.ui.widgets.inspector_panel import Inspector, SidePanelSection
from secretariat.ui.widgets.pill_flow import PillFlow

WIDTH = 376
WIDE_WIDTH = 440
_UNLIMITED_SIZE = 16_777_215
_LEFT_COLUMN_WIDTH = 332
_LOW_HEIGHT = 520  # below this height the journal's strip is hidden
_DUES_SHOWN = 3
_ATTENDED_SHOWN = 4
_DOMAINS_SHOWN = 3
_MESSAGES_SHOWN = 4
_TASKS_SHOWN = 6

# Positions in the layout of the columns, which has a separator line between them.
_SECTIONS_COLUMN = 0
_COMPOSER_COLUMN = 2


class MemberInspector(Inspector):
    """Show a member and emit signals for the page to act on. ``set_record`` updates the widgets in place.

    When enlarged, the sections move to the left, and the note composer and full history fill the right.
    """

    edit_requested = Signal()
    email_requested = Signal()
    address_clicked = Signal()
    payment_requested = Signal()
    due_payment_requested = Signal(int)  # the starting year of the due's season
    enrolment_requested = Signal()
    statement_requested = Signal(object)  # a party id
    relative_requested = Signal(object)  # a party id
    menu_requested = Signal(QPoint)
    contact_requested = Signal(object)
    add_contact_requested = Signal()
    occasion_requested = Signal(object)
    message_requested = Signal(object)
    all_messages_requested = Signal()
    line_requested = Signal(object)
    save_phone_requested = Signal()
    back_requested = Signal()
    journal_created = Signal(object)
    copied = Signal(str)

    def __init__(self, page: Page) -> None:
        super().__init__(WIDTH)
        self._page = page
        self.is_large = False
        self.panel.head.setContentsMargins(12, 2, 12, 2)
        self.record: FullMemberRecord | None = None
        self.setting: MemberPageSettings = build_default_page_settings(page.context.member_kind)
        self._contacts: tuple[ContactRow, ...] = ()
        self._relative_ids: list[int] = []
        self._shown_dues: Sequence[DueRow] = ()
        self._attended: tuple[AttendedRow, ...] = ()
        self._recent_lines: Sequence[MemberTimelineEntry] = ()
        self._narrow_only_sections: list[QWidget] = []  # replaced by the journal when enlarged

        self._build_identity()
        self._build_contact_details()
        self._build_people()
        self._build_activity_sections()
        self.panel.body.add(None)
        self._build_columns()

    # Building

    def _add_section(self, section: SidePanelSection) -> QWidget:
        """Add a section with its separator line, and return the widget that holds both."""
        part = wrap_layout(column(divider_line(), section, spacing=0))
        self.panel.add_section(part, rule=False)
        return part

    def _build_identity(self) -> None:
        self.edit = button(
            _("Edit"), icon="edit", on=self.edit_requested.emit, compact=True, tip="F2", needs=Permission.COMMON
        )
        self.email = button(
            pgettext("mail", "Write"), icon="mail", on=self.email_requested.emit, compact=True, needs=Permission.COMMON
        )
        self.payment = button(
            _("Payment"), icon="euro", on=self.payment_requested.emit, compact=True, needs=Permission.MONEY
        )
        self.paid = button(
            _("Has paid"), icon="euro", on=self.payment_requested.emit, compact=True, needs=Permission.MONEY
        )
        self.paid.hide()
        self.more = icon_button("more", _("More actions"), on=self._open_menu, kind="secondary", compact=True)
        self.identity = MemberHeader(self.edit, self.email, self.payment, self.paid, self.more)
        self.enrolment = button(
            _("Change the enrolment"), "link", on=self.enrolment_requested.emit, compact=True, needs=Permission.COMMON
        )

        self.name = self.identity.name
        self.unfinished = MemberDraftList()
        self.pinned_box = PinnedNoteBox(self._page)
        self.phone = PhoneSuggestionPanel(self.save_phone_requested.emit)
        self.missing_papers = label("", tone="warn", wrap=True)
        self._notices = wrap_layout(
            column(self.unfinished, self.missing_papers, self.pinned_box, self.phone, margins=(16, 0, 16, 10))
        )

        self.tasks = TaskList(self._page, most=_TASKS_SHOWN)
        self._to_do = SidePanelSection(_("To do"), link=_("Add"), icon="plus", on_link=self._add_task)
        self._to_do.add(self.tasks)
        self._to_do.content.setContentsMargins(16, 0, 16, 10)

        enrolment_row = wrap_layout(row(self.enrolment, None, margins=(16, 0, 16, 0)))
        self.panel.body.add(self.identity, enrolment_row, self._notices, self._to_do)
        self._to_do.hide()
        self.pinned_box.hide()
        self.missing_papers.hide()

    def _build_columns(self) -> None:
        self.composer = NoteComposer(self._page.context)
        self._band = column(spacing=0)
        self._composer_row = row(self.composer)
        self._rule = divider_line()
        self._right = column(self._composer_row, spacing=8)

        self._columns_layout = QBoxLayout(QBoxLayout.Direction.TopToBottom)
        panel_layout = self.panel.layout()
        assert isinstance(panel_layout, QBoxLayout)
        panel_layout.removeWidget(self.panel.scroller)
        panel_layout.insertLayout(1, self._band)
        panel_layout.insertLayout(2, self._columns_layout, 1)
        fill_layout(self._columns_layout, (self.panel.scroller, 1), self._rule, self._right)

        self._under_band = divider_line()
        self._band.addWidget(self._under_band)
        self._under_band.hide()

        with_accessible_name(self.panel, _("Member’s record")).setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.panel.installEventFilter(self)

    @cached_property
    def journal(self) -> MemberTimelinePane:
        """Return the history pane, which is built when the inspector is first enlarged."""
        pane = MemberTimelinePane()
        self._right.addWidget(pane, 1)
        self.journal_created.emit(pane)
        return pane

    def _build_contact_details(self) -> None:
        self.contact_details = ContactDetailsSection(self.identity.phone)
        self.contact_details.address_clicked.connect(self.address_clicked)
        self.contact_details.copied.connect(self.copied)
        self._add_section(self.contact_details)

    def _build_people(self) -> None:
        self._people = EntryList()
        self._no_contact = label(_("Nobody yet."), "small")
        contacts = SidePanelSection(
            _("Contacts"), link=_("Add"), icon="plus", on_link=self.add_contact_requested.emit, needs=Permission.COMMON
        )
        contacts.add(self._people, self._no_contact)
        self.contacts_section = self._add_section(contacts)

        self.relatives = EntryList()
        family = SidePanelSection(_("Family"))
        self.no_guardian = button(
            _("Name the legal guardian…"), "link", compact=True, on=self.edit_requested.emit, needs=Permission.COMMON
        )
        family.add(self.relatives, row(self.no_guardian, None))
        self._family_section = self._add_section(family)

        self.fields = CustomFieldValuesPanel()
        fields = SidePanelSection(
            _("Custom fields"), link=_("Choose"), on_link=lambda: self._page.context.go_to(CustomFieldsRoute())
        )
        fields.add(self.fields)

        self.history = EntryList()
        self._no_history = label(_("Nothing yet."), "small")
        history = SidePanelSection(_("History"), link=_("See all"), on_link=self.enlarge_requested.emit)
        history.add(self.history, self._no_history)

        if self.setting.member_kind.has_organisations:
            self._narrow_only_sections.append(self._add_section(history))
            self._fields_part = self._add_section(fields)
        else:
            self._fields_part = self._add_section(fields)
            self._narrow_only_sections.append(self._add_section(history))

        self._domains = PillFlow()
        domains = SidePanelSection(_("Areas of expertise"))
        domains.add(self._domains)
        self._domains_section = self._add_section(domains)

    def _build_activity_sections(self) -> None:
        self._dues = EntryList(4)
        self._no_due = label(_("No dues requested yet."), "small")
        dues = SidePanelSection(
            _("Dues"), link=_("Payment"), on_link=self.payment_requested.emit, needs=Permission.MONEY
        )
        self.discount = label("", "small", wrap=True)
        self.statement = button(_("Statement of account"), "link", on=self._request_statement, compact=True)
        dues.add(self.discount, self._dues, self._no_due, row(self.statement, None))
        self._add_section(dues)

        self.feature_sections = [
            FeatureSection(self, self._page.context, section)
            for section in MEMBER_RECORD_SECTIONS.enabled(self._page.context.features)
        ]
        for section in self.feature_sections:
            self.panel.add_section(section, rule=False)

        self._occasions = EntryList()
        self._no_occasion = label(_("No event or meeting yet."), "small")
        self._messages = EntryList()
        self._no_message = label(_("No mail sent yet."), "small")
        self.all_messages_button = button(_("See all"), "link", on=self.all_messages_requested.emit, compact=True)
        mail = SidePanelSection(_("Mail"), link=_("Write…"), icon="edit", on_link=self.email_requested.emit)
        mail.add(self._messages, self._no_message, row(self.all_messages_button, None))
        self._narrow_only_sections.append(self._add_section(mail))

        occasions = SidePanelSection(_("Meetings and events"))
        occasions.add(self._occasions, self._no_occasion)
        self._narrow_only_sections.append(self._add_section(occasions))

    # Showing

    def set_large(self, is_large: bool) -> None:
        """Switch between the narrow side panel and the two-column layout with the full history."""
        self.is_large = is_large
        identity_layout = self._band if is_large else self.panel.body.content
        identity_layout.insertWidget(0, self.identity)
        self.identity.lower()  # make it the first sibling: screen readers follow that order
        self.identity.set_large(is_large)
        self._arrange_columns(is_large)

        self.composer.set_large(is_large)
        self.journal.set_compact(self.height() < theme.current().px(_LOW_HEIGHT))
        for part in (self._under_band, self._to_do, self.journal):
            part.setVisible(is_large)
        for section in self._narrow_only_sections:
            section.setVisible(not is_large)

        if self.record is not None:
            self.set_record(self.record, self.setting)

    def _arrange_columns(self, is_large: bool) -> None:
        """Put the sections and the composer side by side in the large layout, and one above the other otherwise."""
        left_width = theme.current().px(_LEFT_COLUMN_WIDTH)
        if is_large:
            self._columns_layout.setDirection(QBoxLayout.Direction.LeftToRight)
            self._columns_layout.setStretch(_SECTIONS_COLUMN, 0)
            self._columns_layout.setStretch(_COMPOSER_COLUMN, 1)
            set_prop(self._rule, line="v")
            self._rule.setMaximumSize(1, _UNLIMITED_SIZE)
        else:
            self._columns_layout.setDirection(QBoxLayout.Direction.TopToBottom)
            self._columns_layout.setStretch(_SECTIONS_COLUMN, 1)
            self._columns_layout.setStretch(_COMPOSER_COLUMN, 0)
            set_prop(self._rule, line="h")
            self._rule.setMaximumSize(_UNLIMITED_SIZE, 1)
        self.panel.scroller.setMinimumWidth(left_width if is_large else 0)
        self.panel.scroller.setMaximumWidth(left_width if is_large else _UNLIMITED_SIZE)

        margin = 12 if is_large else 0
        self.panel.body.content.setContentsMargins(0, margin, 0, 0)
        self._right.setContentsMargins(margin, margin, margin, margin)
        self._composer_row.setContentsMargins(margin // 2, 0, margin // 2, 0)

        self.contact_details.set_large(is_large)

    def set_record(self, record: FullMemberRecord, setting: MemberPageSettings) -> None:
        """Show a member, from the top unless she is the one who was shown."""
        member = record.overview
        detail = record.overview.detail
        today = setting.today
        if self.record is None or self.record.overview.detail.id != detail.id:
            self.tasks.reset()
            self.pinned_box.tasks.reset()
            self.panel.scroller.verticalScrollBar().setValue(0)
        self.record = record
        self.setting = setting
        self._contacts = tuple(contact for contact in detail.contacts if contact.is_present(today))

        self.composer.set_party(detail.id, detail.name, is_archived=detail.is_archived)
        self.composer.set_contacts(self._contacts)
        self._show_identity(record)
        self._show_missing_papers(member)
        self.pinned_box.set_record(record, today, is_large=self.is_large)
        self.phone.set_suggestion(record.new_phone if self.composer.is_writable else None)

        self.contact_details.set_member(
            member, today, with_headcount=not self.is_large, is_phone_in_header=self._is_phone_in_header()
        )
        self._show_contacts(detail)
        self._show_relatives(detail)
        self._show_custom_fields(detail)
        self._show_domains(detail)
        self._show_dues(member)
        for section in self.feature_sections:
            section.show_party(detail.id)

        if self.is_large:
            self.tasks.set_tasks(record.tasks)
            self.journal.view.lines.year_start_month = self._page.context.year_start_month
            self.journal.set_journal(
                detail.id, add_delivery_status(record.journal, setting), today, is_open=self.composer.is_writable
            )
        else:
            self._show_recent_activity(record)

    def _show_identity(self, record: FullMemberRecord) -> None:
        member = record.overview
        self.identity.photo.set_photo(record.photo)
        self.identity.set_member(member, self.setting, is_large=self.is_large)

        has_to_pay = member.dues_status.standing in UNPAID_STATUSES or bool(member.dues_status.renewal)
        can_settle = has_to_pay and not self.setting.member_kind.has_organisations
        self.paid.setVisible(can_settle)
        self.payment.setVisible(not can_settle)

    def _show_contacts(self, detail: MemberDetail) -> None:
        self.contacts_section.setVisible(detail.kind is PartyKind.ORGANISATION)
        self._people.set_entries([build_contact_entry(contact, self.setting.today) for contact in self._contacts])
        for index, entry_widget in enumerate(self._people.lines()):
            connect_click_once(entry_widget, partial(self._on_contact_clicked, index))
        self._no_contact.setVisible(not self._contacts)

    def _show_custom_fields(self, detail: MemberDetail) -> None:
        field_texts = detail.format_extra_fields(self.setting.extra_fields)
        if detail.accepts_image is not None:
            field_texts[_("Image rights")] = format_image_answer(detail.accepts_image)
        self.fields.set_values(field_texts)
        self._fields_part.setVisible(self.is_large or bool(field_texts))

    def _show_dues(self, member: MemberOverview) -> None:
        setting = self.setting
        self._shown_dues = member.dues[:_DUES_SHOWN]
        self._dues.set_entries([build_due_entry(due, setting) for due in self._shown_dues])
        for index, entry_widget in enumerate(self._dues.lines()):
            connect_click_once(entry_widget, partial(self._on_due_clicked, index))
        self._no_due.setVisible(not member.dues)

        discount = format_discount(member.discount, setting.currency, setting.season)
        own = _("{name}: {value}", name=_("Discount"), value=discount) if discount else ""
        self.discount.setText(format_family_reduction(member.family_reduction, setting.currency) or own)
        self.discount.setVisible(bool(self.discount.text()))

    def _on_due_clicked(self, index: int) -> None:
        due = self._shown_dues[index]
        if (due.unpaid > 0 or due.settled) and not due.is_cancelled:
            self.due_payment_requested.emit(due.year)
        else:
            self.payment_requested.emit()

    def _show_missing_papers(self, member: MemberOverview) -> None:
        lines = [_("{name}: {value}", name=paper.name, value=paper.format_state()) for paper in member.missing_papers]
        self.missing_papers.setText("\n".join(lines))
        self.missing_papers.setVisible(bool(lines))

    def _show_relatives(self, detail: MemberDetail) -> None:
        entries = build_relative_entries(detail)
        self._relative_ids = list(entries)
        self.relatives.set_entries(list(entries.values()))
        for index, entry_widget in enumerate(self.relatives.lines()):
            connect_click_once(entry_widget, partial(self._on_relative_clicked, index))

        lacks_guardian = detail.guardian is None and is_minor(detail.born_on, self.setting.today)
        self.no_guardian.setVisible(lacks_guardian)
        self._family_section.setVisible(self.setting.member_kind.has_persons and (bool(entries) or lacks_guardian))

    def _show_recent_activity(self, record: FullMemberRecord) -> None:
        member = record.overview
        today = self.setting.today

        self._recent_lines = add_delivery_status(select_recent_history(record), self.setting)
        self.history.set_entries([build_history_entry(journal_line, today) for journal_line in self._recent_lines])
        for index, entry_widget in enumerate(self.history.lines()):
            connect_click_once(entry_widget, partial(self._on_history_line_clicked, index))
        self._no_history.setVisible(not self._recent_lines)

        self._messages.set_entries(
            [build_message_entry(message, self.setting) for message in member.messages[:_MESSAGES_SHOWN]]
        )
        for index, entry_widget in enumerate(self._messages.lines()):
            connect_click_once(entry_widget, partial(self._on_message_clicked, index))
        self._no_message.setVisible(not member.messages)
        self.all_messages_button.setVisible(len(member.messages) > _MESSAGES_SHOWN)

        self._attended = member.attended[:_ATTENDED_SHOWN]
        self._occasions.set_entries(
            [build_attendance_entry(attendance, member.detail.name, today) for attendance in self._attended]
        )
        for index, entry_widget in enumerate(self._occasions.lines()):
            connect_click_once(entry_widget, partial(self._on_occasion_clicked, index))
        self._no_occasion.setVisible(not self._attended)

    def _is_phone_in_header(self) -> bool:
        """Return whether the side panel is too short to show the contact details without scrolling."""
        return self.panel.height() < theme.current().px(_LOW_HEIGHT) and not self.is_large

    def _show_domains(self, detail: MemberDetail) -> None:
        pills = [PillSpec(text=name) for name in detail.domains[:_DOMAINS_SHOWN]]
        rest = detail.domains[_DOMAINS_SHOWN:]
        if rest:
            pills.append(PillSpec(text=f"+{locale_formatting.NO_BREAK}{len(rest)}"))
        self._domains.set_pills(pills)
        self._domains.setToolTip(", ".join(detail.domains))
        self._domains_section.setVisible(bool(pills) and self.setting.member_kind.has_organisations)

    # Event handlers

    def _on_contact_clicked(self, index: int) -> None:
        if index < len(self._contacts):
            self.contact_requested.emit(self._contacts[index])

    def _on_occasion_clicked(self, index: int) -> None:
        if index < len(self._attended):
            self.occasion_requested.emit(self._attended[index])

    def _request_statement(self) -> None:
        if self.record is not None:
            self.statement_requested.emit(self.record.overview.detail.id)

    def _on_relative_clicked(self, index: int) -> None:
        self.relative_requested.emit(self._relative_ids[index])

    def _on_message_clicked(self, index: int) -> None:
        if self.record is not None:
            self.message_requested.emit(self.record.overview.messages[index])

    def _on_history_line_clicked(self, index: int) -> None:
        self.line_requested.emit(self._recent_lines[index])

    @needs(Permission.COMMON)
    def _add_task(self) -> None:
        if self.record is not None:
            open_task_editor(self._page, party=(self.record.overview.detail.id, self.record.overview.detail.name))

    def eventFilter(self, _panel: QObject, event: QEvent) -> bool:
        """Handle the panel's resizing and unhandled keys: Escape goes back, arrows select another member."""
        if event.type() == QEvent.Type.Resize and self.is_large:
            self.journal.set_compact(self.panel.height() < theme.current().px(_LOW_HEIGHT))
        elif event.type() == QEvent.Type.Resize:
            self.contact_details.move_phone(is_in_header=self._is_phone_in_header())

        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        is_typing = self.composer.isAncestorOf(self.window().focusWidget() or self)
        if event.key() == Qt.Key.Key_Escape and (self.is_large or is_typing):
            self.back_requested.emit()
        elif event.key() == Qt.Key.Key_Up and self.panel.hasFocus():
            self.previous_requested.emit()
        elif event.key() == Qt.Key.Key_Down and self.panel.hasFocus():
            self.next_requested.emit()
        else:
            return False
        return True

    def _open_menu(self) -> None:
        self.menu_requested.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))
