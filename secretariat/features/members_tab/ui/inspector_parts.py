"""Provide the parts of the member inspector: header, pinned note, drafts, custom fields and list entries."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from zoneinfo import ZoneInfo

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QBoxLayout, QGridLayout, QSizePolicy, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules.message_states import NEEDS_REVIEW_STATES
from secretariat.features.mail.ui.shared import delivery_status_text as mailing_text
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.members import ROLE_LABELS, STATE_LABELS, PartyKind, State
from secretariat.features.members.text import format_discount_size
from secretariat.features.members_tab.member_display_status import (
    MemberStatus,
    format_member_payment_status,
    format_renewal,
)
from secretariat.features.members_tab.rows import (
    AttendedRow,
    FullMemberRecord,
    GatheringKind,
    MemberOverview,
    MemberTimelineEntry,
    PhoneSuggestion,
)
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.page_data import MemberPageSettings
from secretariat.features.members_tab.ui.photo_button import PhotoButton
from secretariat.features.members_tab.ui.timeline import format_journal_time
from secretariat.features.tasks.ui.shared.task_list import CaptionedTextButton, TaskList
from secretariat.ui.indicator_painting import PillSpec, get_tone_text_token
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import (
    Avatar,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.inspector_items import FactButton, ListEntry, PillFlow
from secretariat.ui.widgets.layout_containers import Panel

DraftAction = tuple[str, Callable[[], object]]

_NOT_ADMITTED_STATES = (State.PROSPECT, State.CANDIDATE)
_RECENT_LINE_COUNT = 4
_MAX_TITLE_WIDTH = 132
_MAX_NOTE_LINES = 5
_MAX_NOTE_CHARS = 260
_DUE_STYLES = {
    DuesStatus.UP_TO_DATE: ("checkcircle", "ok_fill"),
    DuesStatus.EXEMPT: ("checkcircle", "text2"),
    DuesStatus.LATE: ("alert", "bad"),
    DuesStatus.PARTLY: ("clock", "warn"),
}


class MemberHeader(Panel):
    """Show a member's name, status and actions: stacked in the side panel, in one row when enlarged."""

    def __init__(self, *actions: QWidget) -> None:
        super().__init__("surface", margins=(16, 0, 16, 10), spacing=10)
        self._avatar = Avatar("", 48, square=True)
        self.photo = PhotoButton()
        self.photo.hide()
        self.name = label("", "title", wrap=True)
        self._short_name = ElidedLabel("", "title")
        self.name.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self._short_name.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
        self._facts = ElidedLabel("", "small")
        self.pills = PillFlow()

        self._title = row(self.name, self._short_name, spacing=12)
        self.phone = FactButton("phone")
        names = column(self._title, self._facts, self.phone, spacing=2)
        top = Qt.AlignmentFlag.AlignTop
        head = row((self._avatar, top), (self.photo, top), (names, 1), spacing=12)
        self.add(head, self.pills, row(*actions, None))
        self._short_name.hide()

    def set_large(self, is_large: bool) -> None:
        """Switch between the horizontal full-width layout and the stacked one."""
        self.content.setDirection(QBoxLayout.Direction.LeftToRight if is_large else QBoxLayout.Direction.TopToBottom)
        self.content.setStretch(0, 1 if is_large else 0)
        self.name.setVisible(not is_large)
        self._short_name.setVisible(is_large)
        if is_large:
            self._title.addWidget(self.pills, 1, Qt.AlignmentFlag.AlignVCenter)
        else:
            self.content.insertWidget(1, self.pills)

    def set_member(self, member: MemberOverview, setting: MemberPageSettings, *, is_large: bool) -> None:
        """Show the name, key facts and status pills of a member."""
        detail = member.detail
        self._avatar.set_name(detail.name)
        self._avatar.setVisible(detail.kind is not PartyKind.PERSON)
        self.photo.setVisible(detail.kind is PartyKind.PERSON)
        self.name.setText(detail.name)
        self._short_name.setText(detail.name)

        self._facts.setText(_format_key_facts(member, with_headcount=is_large))
        self.pills.set_pills([*_iter_status_pills(member, setting), *_iter_detail_pills(member, setting)])


def _format_key_facts(member: MemberOverview, *, with_headcount: bool) -> str:
    """Format the line under a member's name: number, legal form, headcount and year of joining."""
    detail = member.detail
    membership = detail.membership

    parts = []
    if membership is not None and membership.number:
        parts.append(_("No. {number}", number=membership.number))
    parts.append(detail.legal_form or detail.short_name)
    if with_headcount and member.headcount is not None:
        parts.append(cell_values.format_employee_count(member.headcount))
    if membership is not None and membership.state not in _NOT_ADMITTED_STATES and membership.joined_on is not None:
        parts.append(_("since {year}", year=membership.joined_on.year))

    text = join_details(*parts)
    return text[:1].upper() + text[1:]


def _iter_status_pills(member: MemberOverview, setting: MemberPageSettings) -> Iterator[PillSpec]:
    """Yield the pills of the season, if it is not the running one, the status, the renewal and a coming state."""
    if not setting.is_season_running:
        yield PillSpec(text=setting.season.label, tone="info")

    if member.status is not None and member.status is not MemberStatus.TO_RENEW:
        if setting.member_kind.has_organisations:
            text = cell_values.format_member_status(member.status)
        else:
            household_balance = sum((due.unpaid for due in member.dues if due.covered), Decimal(0))
            text = format_member_payment_status(
                member.status, member.dues_status.unpaid, setting.currency, household_balance, renewal=None
            )
        tone, sign = cell_values.STATUS_STYLES[member.status]
        yield PillSpec(text=text, tone=tone, sign=sign)

    if member.dues_status.is_to_renew:
        tone, sign = cell_values.STATUS_STYLES[MemberStatus.TO_RENEW]
        yield PillSpec(text=format_renewal(member.dues_status.renewal, setting.currency), tone=tone, sign=sign)

    membership = member.detail.membership
    if membership is not None and membership.scheduled_state is not None:
        coming = membership.scheduled_state
        day = locale_formatting.format_short_date(coming.since)
        text = _("{state} on {date}", state=_(STATE_LABELS[coming.state]), date=day)
        yield PillSpec(text=text, tone="warn", sign="wait")


def _iter_detail_pills(member: MemberOverview, setting: MemberPageSettings) -> Iterator[PillSpec]:
    """Yield the pills of the rate, the college, the activities, the discount and the archiving."""
    membership = member.detail.membership
    if membership is not None:
        if member.rate:
            yield PillSpec(text=member.rate)
        if setting.member_kind.has_organisations and membership.college and membership.college != member.rate:
            yield PillSpec(text=membership.college)

    if member.is_enrolled or member.dues_status.renewal is not None:
        for name in member.activities:
            yield PillSpec(text=name)
    if member.discount is not None:
        size = format_discount_size(member.discount, setting.currency)
        yield PillSpec(text=_("{name}: {value}", name=_("Discount"), value=size))
    if member.detail.is_archived:
        yield PillSpec(text=_("Archived"), sign="none")


def build_contact_entry(contact: ContactRow, today: date) -> ListEntry:
    """Build the list entry of a contact, mentioning a future start date or an end date."""
    pills = tuple(PillSpec(text=_(ROLE_LABELS[role]), tone=cell_values.ROLE_TONES[role]) for role in contact.roles)
    phones = [
        locale_formatting.format_phone(number) for number in dict.fromkeys((contact.mobile, contact.phone)) if number
    ]
    detail = join_details(*phones, contact.function or contact.email)
    if contact.since is not None and contact.since > today:
        detail = _("from {day} on", day=locale_formatting.format_short_day_month(contact.since, today))
    elif contact.until is not None:
        detail = join_details(
            _("until {day}", day=locale_formatting.format_short_day_month(contact.until, today)), detail
        )
    return ListEntry(title=contact.name, detail=detail, pills=pills, avatar=True, tip=_("Open the contact"))


def build_relative_entries(detail: MemberDetail) -> dict[int, ListEntry]:
    """Build one list entry per guardian, child and housemate of a member, by party id."""
    links = (
        (_("Legal guardian"), (detail.guardian,) if detail.guardian else ()),
        (_("Child"), detail.wards),
        (_("Same household"), detail.household),
    )
    entries: dict[int, ListEntry] = {}
    for title, persons in links:
        for person in persons:
            phone = locale_formatting.format_phone(person.phone) if person.phone and person is detail.guardian else ""
            text = join_details(title, phone)
            entries.setdefault(person.party_id, ListEntry(title=person.name, detail=text, avatar=True, tip=_("Open")))
    return entries


def build_due_entry(due: DueRow, setting: MemberPageSettings) -> ListEntry:
    """Build the list entry of a due, with its payment status and remaining amount."""
    currency = setting.currency
    if due.unpaid > 0 and not due.is_cancelled:
        right = _("{amount} left", amount=locale_formatting.format_money(due.unpaid, currency))
    else:
        right = locale_formatting.format_money(due.called + due.settled, currency)

    icon, tone = _DUE_STYLES.get(due.standing, ("clock", "info"))
    return ListEntry(
        title=join_details(due.label, due.reference),
        detail=_format_due_payment(due, currency),
        right=right,
        icon=icon,
        icon_tone=tone,
        tip=_("See the dues"),
    )


def _format_due_payment(due: DueRow, currency: str) -> str:
    if due.is_cancelled:
        return _("cancelled")
    if due.held:
        return _("Cheques handed in: {amount}", amount=locale_formatting.format_money(due.held, currency))
    if due.settled and not due.called:
        return _("Settled before the import")

    if due.balance > 0:
        return _(
            "{paid} paid of {called}",
            paid=locale_formatting.format_money(due.paid, currency),
            called=locale_formatting.format_money(due.called, currency),
        )
    if due.last_paid_on:
        return _("paid on {date}", date=locale_formatting.format_short_date(due.last_paid_on))
    return ""


def build_attendance_entry(attendance: AttendedRow, member_name: str, today: date) -> ListEntry:
    """Build the list entry of a member's attendance at a meeting or an event."""
    parts = (
        locale_formatting.format_short_day_month(attendance.held_on, today),
        attendance.presence,
        attendance.person if attendance.person != member_name else "",
    )
    icon = "calendar" if attendance.occasion is GatheringKind.EVENT else "meeting"
    return ListEntry(title=attendance.title, detail=join_details(*parts), icon=icon, tip=_("Open"))


def build_message_entry(message: MessageRow, setting: MemberPageSettings) -> ListEntry:
    """Build the list entry of a sent message, with a red icon if its delivery failed."""
    day = message.state_at.astimezone(ZoneInfo(setting.time_zone)).date()
    return ListEntry(
        title=message.title,
        detail=_format_delivery_status(message, setting),
        icon=mailing_text.get_channel_icon(message),
        right=mailing_text.format_date_or_today(day, setting.today),
        icon_tone="bad" if message.state in NEEDS_REVIEW_STATES else "text2",
        tip=_("See what was sent"),
    )


def build_history_entry(line: MemberTimelineEntry, today: date) -> ListEntry:
    """Build the list entry of one line of a member's history."""
    return ListEntry(
        title=line.title,
        detail=line.detail,
        right=format_journal_time(line, today),
        icon=line.icon,
        icon_tone=get_tone_text_token(line.tone),
        tip=_("Open"),
    )


def select_recent_history(record: FullMemberRecord) -> list[MemberTimelineEntry]:
    """Return the most recent history lines, without the pinned one and always with the latest note."""
    pinned = record.pinned_line
    lines = [line for line in record.journal if line is not pinned]
    latest_note = next((line for line in lines if line.note is not None), None)
    if latest_note is None or latest_note in lines[:_RECENT_LINE_COUNT]:
        return lines[:_RECENT_LINE_COUNT]
    return [*lines[: _RECENT_LINE_COUNT - 1], latest_note]


def add_delivery_status(lines: Sequence[MemberTimelineEntry], setting: MemberPageSettings) -> list[MemberTimelineEntry]:
    """Return the history lines, with the delivery status as the detail of those about a message."""
    return [
        replace(line, detail=_format_delivery_status(line.message, setting)) if line.message else line for line in lines
    ]


def _format_delivery_status(message: MessageRow, setting: MemberPageSettings) -> str:
    zone = ZoneInfo(setting.time_zone)
    return mailing_text.format_delivery_status(
        message, lambda moment: moment.astimezone(zone), message.state_at.astimezone(zone).date()
    )


class MemberDraftList(QWidget):
    """Show one line with a Resume button per draft. Hidden when there is no draft."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self.hide()

    def set_drafts(self, drafts: list[DraftAction]) -> None:
        """Replace the listed drafts, and hide the widget if there are none."""
        clear_layout(self._lines)
        for text, on_resume in drafts:
            resume = button(_("Resume"), "link", compact=True, on=on_resume, tip=_("Resume the unsaved entry"))
            resume.setAccessibleDescription(text)
            line = wrap_layout(row(ThemedIcon("edit", "warn", 16), (ElidedLabel(text, "small"), 1), resume, spacing=6))
            self._lines.addWidget(line)
        self.setVisible(bool(drafts))


class PhoneSuggestionPanel(Panel):
    """Suggest adding a phone number from an e-mail signature to its contact."""

    def __init__(self, add: Callable[[], object]) -> None:
        super().__init__("soft", margins=(12, 8, 8, 4), spacing=0)
        self._message = label("", "small", wrap=True)
        self.add_button = button("", "link", compact=True, on=add)
        self.add(self._message, (self.add_button, Qt.AlignmentFlag.AlignRight))
        self.hide()

    def set_suggestion(self, suggestion: PhoneSuggestion | None) -> None:
        """Show a suggested phone number, or hide the panel for None."""
        if suggestion is not None:
            self._message.setText(
                _(
                    "The e-mail from {name} gives a number that is not on the record: {number}.",
                    name=suggestion.contact.name,
                    number=locale_formatting.format_phone(suggestion.number),
                )
            )
            if suggestion.replaced_number:
                replaced_number = locale_formatting.format_phone(suggestion.replaced_number)
                self.add_button.setText(_("Replace {number}", number=replaced_number))
            else:
                self.add_button.setText(_("Add to the contact"))
        self.setVisible(suggestion is not None)


class CustomFieldValuesPanel(QWidget):
    """Show field titles and values in two columns."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        set_layout_spacing(self._grid, spacing=4)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self._values: Mapping[str, str] | None = None

    def set_values(self, values: Mapping[str, str]) -> None:
        """Show the values by field title, or a placeholder if there are none."""
        if values == self._values:
            return

        self._values = values
        clear_layout(self._grid)
        for index, (title, text) in enumerate(values.items()):
            title_label = ElidedLabel(title, "small")
            title_label.setFixedWidth(min(_MAX_TITLE_WIDTH, title_label.sizeHint().width() + 4))
            self._grid.addWidget(title_label, index, 0)
            self._grid.addWidget(ElidedLabel(text), index, 1)
        if not values:
            self._grid.addWidget(label(_("No field is filled in."), "small"), 0, 0, 1, 2)
        show_added_widgets(self._grid)


class PinnedNoteBox(Panel):
    """Show the pinned note and the next task, or hide if there is neither.

    An enlarged record shows its tasks elsewhere.
    """

    def __init__(self, page: Page) -> None:
        super().__init__("soft", margins=(8, 6), spacing=4)
        self._pinned: MemberTimelineEntry | None = None
        self._is_expanded = False
        self._byline = ""
        self.note = CaptionedTextButton(_("Change the note"), column(1, ThemedIcon("note"), None, spacing=0))
        self.expand_button = button(_("See all"), "link", on=self._expand, compact=True)
        self._rule = divider_line()
        self.tasks = TaskList(page, most=1)
        self.add(self.note, (self.expand_button, Qt.AlignmentFlag.AlignRight), self._rule, self.tasks)

    def set_record(self, record: FullMemberRecord, today: date, *, is_large: bool) -> None:
        """Show the pinned note and next task of a member's record."""
        pinned = record.pinned_line
        if pinned != self._pinned:
            self._is_expanded = False
        self._pinned = pinned

        self._byline = ""
        if is_large and pinned and pinned.note and pinned.on:
            byline_parts = (
                pinned.note.author.partition(" ")[0],
                locale_formatting.format_short_day_month(pinned.on, today),
            )
            self._byline = ", ".join(filter(None, byline_parts))
        self._show_note()

        self.tasks.set_tasks(record.tasks)
        has_tasks = bool(self.tasks.lines()) and not is_large
        self.note.setVisible(pinned is not None)
        self.tasks.setVisible(has_tasks)
        self._rule.setVisible(pinned is not None and has_tasks)
        self.setVisible(pinned is not None or has_tasks)

    def _show_note(self) -> None:
        text = self._pinned.text if self._pinned else ""
        start = "\n".join(text.splitlines()[:_MAX_NOTE_LINES])[:_MAX_NOTE_CHARS].rstrip()
        is_cut = len(start) < len(text) and not self._is_expanded
        self.note.set_texts(f"{start}…" if is_cut else text, self._byline)
        self.expand_button.setVisible(is_cut)

    def _expand(self) -> None:
        self._is_expanded = True
        self.note.setFocus()
        self._show_note()


_IS_CONNECTED_PROPERTY = "answers"


def connect_click_once(line: QWidget, call: Callable[[], object]) -> None:
    """Connect the click of a reused line only once, since the callback looks up the current record."""
    if not line.property(_IS_CONNECTED_PROPERTY):
        line.setProperty(_IS_CONNECTED_PROPERTY, True)
        line.clicked.connect(lambda _checked=False: call())  # type: ignore[attr-defined]
