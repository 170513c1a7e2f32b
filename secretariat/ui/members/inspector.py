"""One member beside the list: who it is, how to reach it, who speaks for it, what it owes, what happened."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cached_property, partial
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QBoxLayout, QSizePolicy, QWidget

from secretariat.base import formats
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import OwnFields
from secretariat.directory.rows import AttendedRow, JournalLine, MemberSheet, WholeRecord
from secretariat.members.rows import ContactRow, MemberDetail
from secretariat.members.rules import PartyKind
from secretariat.ui import theme
from secretariat.ui.draw import PillSpec
from secretariat.ui.members import words
from secretariat.ui.members.entries import (
    attended_entry,
    contact_entry,
    due_entry,
    journal_entry,
    latest,
    told,
    written_entry,
)
from secretariat.ui.members.identity import Identity
from secretariat.ui.members.record_parts import FieldValues, PhoneOffer, Unfinished
from secretariat.ui.members.setting import Setting, first_setting
from secretariat.ui.notes.composer import Composer
from secretariat.ui.notes.journal_pane import JournalPane
from secretariat.ui.notes.pinned import PinnedBox
from secretariat.ui.notes.tasks import TaskList, ask_task
from secretariat.ui.pledges.signatory import MemberPledges
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import boxed, button, column, fill, icon_button, label, line, named, row
from secretariat.ui.widgets.lines import EntryList, Fact, PillFlow
from secretariat.ui.widgets.panels import Inspector, Section

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

WIDTH, WIDE_WIDTH, _ANY = 376, 440, 16_777_215
_LEFT, _LOW = 332, 520  # of an enlarged record: its first column, and the height below which the strip gives way
_DUES_SHOWN, _ATTENDED_SHOWN, _DOMAINS_SHOWN, _WRITTEN_SHOWN, _TASKS_SHOWN = 3, 4, 3, 4, 6


class MemberInspector(Inspector):
    """Built once; ``set_record`` changes its words. What it asks for is done by the page.

    Enlarged, the same parts stand at the left, and the composer goes above the whole journal.
    """

    edit_asked = Signal()
    email_asked = Signal()
    address_clicked = Signal()
    payment_asked = Signal()
    menu_asked = Signal(QPoint)
    contact_asked = Signal(object)
    add_contact_asked = Signal()
    occasion_asked = Signal(object)
    message_asked = Signal(object)
    written_asked = Signal()
    line_asked = Signal(object)
    phone_asked = Signal()
    back_asked = Signal()
    journal_made = Signal(object)
    copied = Signal(str)

    def __init__(self, page: MembersPage) -> None:
        super().__init__(WIDTH)
        self._page, self._can_write, self.is_large = page, not page.app.store.is_read_only, False
        self.panel.head.setContentsMargins(12, 2, 12, 2)
        self.record: WholeRecord | None = None
        self.setting: Setting = first_setting()
        self._contacts: tuple[ContactRow, ...] = ()
        self._attended: tuple[AttendedRow, ...] = ()
        self._latest: Sequence[JournalLine] = ()
        self._narrow: list[QWidget] = []  # what the journal says once the record is enlarged
        self._build_identity()
        self._build_facts()
        self._build_people()
        self._build_past()
        self.panel.body.add(None)
        self._build_sides()

    # Building

    def _add(self, section: Section) -> QWidget:
        """A part with its hairline, which are hidden together."""
        part = boxed(column(line(), section, spacing=0))
        self.panel.add_section(part, rule=False)
        return part

    def _build_identity(self) -> None:
        self.edit = button(_("Edit"), icon="edit", on=self.edit_asked.emit, compact=True, tip="F2")
        self.email = button(pgettext("mail", "Write"), icon="mail", on=self.email_asked.emit, compact=True)
        self.payment = button(_("Payment"), icon="euro", on=self.payment_asked.emit, compact=True)
        self.payment.setEnabled(self._can_write)
        self.more = icon_button("more", _("More actions"), on=self._open_menu, kind="secondary", compact=True)
        self.identity = Identity(self.edit, self.email, self.payment, self.more)
        self.name, self.unfinished, self.box = self.identity.name, Unfinished(), PinnedBox(self._page)
        self.phone = PhoneOffer(self.phone_asked.emit)
        self._first = boxed(column(self.unfinished, self.box, self.phone, margins=(16, 0, 16, 10)))
        self.tasks = TaskList(self._page, most=_TASKS_SHOWN)
        self._to_do = Section(_("To do"), link=_("Add") if self._can_write else "", icon="plus", on_link=self._add_task)
        self._to_do.add(self.tasks)
        self._to_do.content.setContentsMargins(16, 0, 16, 10)
        self.panel.body.add(self.identity, self._first, self._to_do)
        self._to_do.hide()
        self.box.hide()

    def _build_sides(self) -> None:
        self.composer, self._band = Composer(self._page.context), column(spacing=0)
        self._around = row(self.composer)
        self._rule, self._right = line(), column(self._around, spacing=8)
        self._sides = QBoxLayout(QBoxLayout.Direction.TopToBottom)
        whole = self.panel.layout()
        assert isinstance(whole, QBoxLayout)
        whole.removeWidget(self.panel.scroller)
        whole.insertLayout(1, self._band)
        whole.insertLayout(2, self._sides, 1)
        fill(self._sides, (self.panel.scroller, 1), self._rule, self._right)
        self._under_band = line()
        self._band.addWidget(self._under_band)
        self._under_band.hide()
        named(self.panel, _("Record of the member")).setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self.panel.installEventFilter(self)

    @cached_property
    def journal(self) -> JournalPane:
        """Built when the record is first enlarged."""
        made = JournalPane()
        self._right.addWidget(made, 1)
        self.journal_made.emit(made)
        return made

    def _build_facts(self) -> None:
        self._address, self._phone, self._website = Fact("pin"), Fact("phone"), Fact("globe")
        self._mail, self._identifier, self._represents = Fact("mail"), Fact("building"), Fact("people")
        for fact in (self._address, self._phone, self.identity.phone, self._identifier, self._website):
            fact.clicked.connect(self._copy(fact))
        self._mail.clicked.connect(lambda _checked=False: self.address_clicked.emit())
        section = Section(_("Contact details"))
        self._nothing = label(_("No address, phone or e-mail yet."), "small")
        self._phone.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed)
        self._both = row(self._phone, (self._website, 1), spacing=20)
        section.content.setSpacing(4)
        section.add(self._address, self._both, self._mail, self._identifier, self._represents, self._nothing)
        self._add(section)

    def _build_people(self) -> None:
        self._people = EntryList()
        self._no_contact = label(_("Nobody yet."), "small")
        contacts = Section(_("Contacts"), link=_("Add"), icon="plus", on_link=self.add_contact_asked.emit)
        contacts.add(self._people, self._no_contact)
        self.contacts_section = self._add(contacts)
        self.history, self._no_history = EntryList(), label(_("Nothing yet."), "small")
        history = Section(_("History"), link=_("See all"), on_link=self.enlarge_asked.emit)
        history.add(self.history, self._no_history)
        self._narrow.append(self._add(history))
        self.fields = FieldValues()
        fields = Section(_("Your fields"), link=_("Choose"), on_link=lambda: self._page.context.go_to(OwnFields()))
        fields.add(self.fields)
        self._fields_part = self._add(fields)
        self._domains, domains = PillFlow(), Section(_("Domains of competence"))
        domains.add(self._domains)
        self._domains_section = self._add(domains)

    def _build_past(self) -> None:
        self._dues = EntryList(4)
        self._no_due = label(_("No dues called yet."), "small")
        dues = Section(_("Dues"), link=_("Payment") if self._can_write else "", on_link=self.payment_asked.emit)
        dues.add(self._dues, self._no_due)
        self._add(dues)
        self.pledges = MemberPledges(self, self._page.context)
        self.panel.add_section(self.pledges, rule=False)
        self._occasions = EntryList()
        self._no_occasion = label(_("No event or meeting yet."), "small")
        self._written = EntryList()
        self._nothing_written = label(_("Nothing has been written yet."), "small")
        self.all_written = button(_("See all"), "link", on=self.written_asked.emit, compact=True)
        mail = Section(_("Mail"), link=_("Write…"), icon="edit", on_link=self.email_asked.emit)
        mail.add(self._written, self._nothing_written, row(self.all_written, None))
        self._narrow.append(self._add(mail))
        occasions = Section(_("Meetings and events"))
        occasions.add(self._occasions, self._no_occasion)
        self._narrow.append(self._add(occasions))

    # Showing

    def set_large(self, is_large: bool) -> None:
        """Stand beside the list, or in two columns with the journal."""
        self.is_large = is_large
        (self._band if is_large else self.panel.body.content).insertWidget(0, self.identity)
        self.identity.lower()  # the first of its new siblings: screen readers go by their order
        self.identity.set_large(is_large)
        self._sides.setDirection(QBoxLayout.Direction.LeftToRight if is_large else QBoxLayout.Direction.TopToBottom)
        self._sides.setStretch(0, int(not is_large))
        self._sides.setStretch(2, int(is_large))
        set_prop(self._rule, line="v" if is_large else "h")
        self._rule.setMaximumSize(*((1, _ANY) if is_large else (_ANY, 1)))
        self.panel.scroller.setMinimumWidth(theme.current().px(_LEFT) if is_large else 0)
        self.panel.scroller.setMaximumWidth(theme.current().px(_LEFT) if is_large else _ANY)
        self.panel.body.content.setContentsMargins(0, 12 * is_large, 0, 0)
        self._right.setContentsMargins(*(12 * is_large,) * 4)
        self._around.setContentsMargins(6 * is_large, 0, 6 * is_large, 0)
        self._both.setDirection(QBoxLayout.Direction.TopToBottom if is_large else QBoxLayout.Direction.LeftToRight)
        self._both.setSpacing(4 if is_large else 20)
        self.composer.set_large(is_large)
        self.journal.set_low(self.height() < theme.current().px(_LOW))
        for part in (self._under_band, self._to_do, self.journal):
            part.setVisible(is_large)
        for told_there in self._narrow:
            told_there.setVisible(not is_large)
        if self.record is not None:
            self.set_record(self.record, self.setting)

    def set_record(self, record: WholeRecord, setting: Setting) -> None:
        """Show a member; the place of the scroll stays."""
        sheet, detail, today = record.sheet, record.sheet.detail, setting.today
        if self.record is None or self.record.sheet.detail.id != detail.id:
            self.tasks.begin_again()
            self.box.tasks.begin_again()
        self.record, self.setting = record, setting
        self._contacts = tuple(contact for contact in detail.contacts if contact.is_present(today))
        self.composer.set_party(detail.id, detail.name, is_archived=detail.is_archived)
        self.composer.set_contacts(self._contacts)
        self.identity.set_sheet(sheet, is_large=self.is_large)
        self.box.set_record(record, today, is_large=self.is_large)
        self.phone.offer(record.new_phone if self.composer.is_open else None)
        self._show_facts(sheet)
        self.contacts_section.setVisible(detail.kind is PartyKind.ORGANISATION)
        self._people.set_entries([contact_entry(contact, today) for contact in self._contacts])
        for at, each in enumerate(self._people.lines()):
            _answer(each, self._contact_call(at))
        self._no_contact.setVisible(not self._contacts)
        self.fields.set_values(detail.beside)
        self._fields_part.setVisible(self.is_large or bool(detail.beside))
        self._show_domains(detail)
        self._dues.set_entries([due_entry(due, setting) for due in sheet.dues[:_DUES_SHOWN]])
        for each in self._dues.lines():
            _answer(each, self.payment_asked.emit)
        self._no_due.setVisible(not sheet.dues)
        self.pledges.show_party(detail.id)
        if self.is_large:
            self.tasks.set_tasks(record.tasks)
            self.journal.set_journal(detail.id, told(record.journal, setting), today, is_open=self.composer.is_open)
        else:
            self._show_past(record)

    def _show_past(self, record: WholeRecord) -> None:
        sheet, today = record.sheet, self.setting.today
        self._latest = told(latest(record), self.setting)
        self.history.set_entries([journal_entry(each, today) for each in self._latest])
        for at, each in enumerate(self.history.lines()):
            _answer(each, partial(self._ask_line, at))
        self._no_history.setVisible(not self._latest)
        self._written.set_entries([written_entry(each, self.setting) for each in sheet.written[:_WRITTEN_SHOWN]])
        for at, each in enumerate(self._written.lines()):
            _answer(each, partial(self._ask_message, at))
        self._nothing_written.setVisible(not sheet.written)
        self.all_written.setVisible(len(sheet.written) > _WRITTEN_SHOWN)
        self._attended = sheet.attended[:_ATTENDED_SHOWN]
        self._occasions.set_entries([attended_entry(each, sheet.detail.name, today) for each in self._attended])
        for at, each in enumerate(self._occasions.lines()):
            _answer(each, self._occasion_call(at))
        self._no_occasion.setVisible(not self._attended)

    def _show_facts(self, sheet: MemberSheet) -> None:
        detail = sheet.detail
        copy = _("Click to copy")
        street = ", ".join(part for part in (detail.building, detail.street, detail.locality) if part)
        town = f"{detail.postcode} {detail.city}".strip()
        place = words.departement_words(detail.departement) if detail.departement else ""
        second = " · ".join(part for part in (town, place) if part)
        self._address.set_fact(street or second, second if street else "", hint=copy)
        phone = detail.phone or detail.mobile
        self._show_phone(formats.phone(phone) if phone else "")
        self._website.set_fact(detail.website.removeprefix("https://").removeprefix("http://").rstrip("/"), hint=copy)
        self._mail.set_fact(detail.email, hint=_("Click to write"))
        identifier = ""
        if detail.siret:
            identifier = f"SIRET{formats.NO_BREAK}{formats.siret(detail.siret)}"
        elif detail.ridet:
            identifier = f"RIDET{formats.NO_BREAK}{formats.ridet(detail.ridet)}"
        jobs = words.employees_text(sheet.headcount) if sheet.headcount is not None and not self.is_large else ""
        self._identifier.set_fact("  ·  ".join(part for part in (identifier, jobs) if part), hint=copy)
        represented = ", ".join(contact.name for contact in detail.represents if contact.is_present(self.setting.today))
        self._represents.set_fact(represented, hint=copy)
        self._nothing.setVisible(not (street or second or phone or detail.website or detail.email or identifier))

    def _show_phone(self, number: str) -> None:
        """Under the name where the panel is so low that the contact details are out of sight."""
        is_above = self.panel.height() < theme.current().px(_LOW) and not self.is_large
        for fact, is_shown in ((self.identity.phone, is_above), (self._phone, not is_above)):
            fact.set_fact(number if is_shown else "", hint=_("Click to copy"))

    def _show_domains(self, detail: MemberDetail) -> None:
        pills = [PillSpec(text=name) for name in detail.domains[:_DOMAINS_SHOWN]]
        rest = detail.domains[_DOMAINS_SHOWN:]
        if rest:
            pills.append(PillSpec(text=f"+{formats.NO_BREAK}{len(rest)}"))
        self._domains.set_pills(pills)
        self._domains.setToolTip(", ".join(detail.domains))
        self._domains_section.setVisible(bool(pills))

    # Asking

    def _copy(self, fact: Fact) -> Callable[[], None]:
        def copy() -> None:
            text = fact.accessibleName()
            QGuiApplication.clipboard().setText(text)
            self.copied.emit(text)

        return copy

    def _contact_call(self, at: int) -> Callable[[], None]:
        return lambda: self.contact_asked.emit(self._contacts[at]) if at < len(self._contacts) else None

    def _occasion_call(self, at: int) -> Callable[[], None]:
        return lambda: self.occasion_asked.emit(self._attended[at]) if at < len(self._attended) else None

    def _ask_message(self, at: int) -> None:
        if self.record is not None:
            self.message_asked.emit(self.record.sheet.written[at])

    def _ask_line(self, at: int) -> None:
        self.line_asked.emit(self._latest[at])

    def _add_task(self) -> None:
        if self.record is not None:
            ask_task(self._page, party=(self.record.sheet.detail.id, self.record.sheet.detail.name))

    def eventFilter(self, _panel: QObject, event: QEvent) -> bool:
        """Keys that no part of the record took: Échap comes back one step, the arrows go to another member."""
        if event.type() == QEvent.Type.Resize and self.is_large:
            self.journal.set_low(self.panel.height() < theme.current().px(_LOW))
        elif event.type() == QEvent.Type.Resize:
            self._show_phone(self._phone.text() or self.identity.phone.text())
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        is_typing = self.composer.isAncestorOf(self.window().focusWidget() or self)
        if event.key() == Qt.Key.Key_Escape and (self.is_large or is_typing):
            self.back_asked.emit()
        elif event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and self.panel.hasFocus():
            (self.previous_asked if event.key() == Qt.Key.Key_Up else self.next_asked).emit()
        else:
            return False
        return True

    def _open_menu(self) -> None:
        self.menu_asked.emit(self.more.mapToGlobal(QPoint(0, self.more.height() + 4)))


def _answer(line: QWidget, call: Callable[[], object]) -> None:
    """Make a reused line answer its click; once is enough, since the call looks its record up."""
    if not line.property("answers"):
        line.setProperty("answers", True)
        line.clicked.connect(lambda _checked=False: call())  # type: ignore[attr-defined]
