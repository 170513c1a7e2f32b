"""Provide the member editor's sections that are edited in their own dialogs: contacts, states, consents."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QVBoxLayout, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.members import ENDED, ROLE_LABELS, STATE_LABELS
from secretariat.features.members.ui.shared.consent_dialog import open_consent_dialog
from secretariat.features.members.ui.shared.consents import ConsentHistoryWidget, list_unused_purposes
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.indicator_painting import PillSpec
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.inspector_items import EntryList, ListEntry
from secretariat.ui.widgets.layout_containers import SectionTitle

_MAX_STATES_SHOWN = 4


class _EditorSection(QWidget):
    def __init__(self, page: BaseMembersPage, on_saved: Callable[[], None]) -> None:
        super().__init__()
        self.page = page
        self._on_saved = on_saved
        self.box = QVBoxLayout(self)
        self.box.setContentsMargins(0, 0, 0, 0)
        self.box.setSpacing(8)


class ContactsBox(_EditorSection):
    """List the organisation's current contacts. A click opens the contact dialog."""

    def __init__(self, page: BaseMembersPage, detail: MemberDetail, on_saved: Callable[[], None]) -> None:
        super().__init__(page, on_saved)
        self._detail = detail
        title = SectionTitle(_("Contacts"), link=_("Add"), icon="plus", on_link=self._add, role="sub")
        self.box.addWidget(title)

        self._contacts = [person for person in detail.contacts if person.is_present(page.setting.today)]
        entries = EntryList()
        entries.set_entries([_build_contact_entry(contact) for contact in self._contacts])
        for line, contact in zip(entries.lines(), self._contacts, strict=True):
            line.clicked.connect(lambda _checked=False, contact=contact: self._open_contact_dialog(contact))
        self.box.addWidget(entries)
        if not self._contacts:
            self.box.addWidget(label(_("Nobody yet."), "small"))

    def _add(self) -> None:
        self._open_contact_dialog(None)

    def _open_contact_dialog(self, contact: ContactRow | None) -> None:
        from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog

        open_contact_dialog(self.page, self._detail.id, self._detail.name, contact, then=self._on_saved)


def _build_contact_entry(contact: ContactRow) -> ListEntry:
    return ListEntry(
        title=contact.name,
        detail=contact.function or contact.email,
        avatar=True,
        tip=_("Open the contact"),
        pills=tuple(PillSpec(text=_(ROLE_LABELS[role]), tone=cell_values.ROLE_TONES[role]) for role in contact.roles),
    )


class MemberStatesBox(_EditorSection):
    """Show the latest membership states, with a button to change the state."""

    def __init__(self, page: BaseMembersPage, detail: MemberDetail, on_saved: Callable[[], None]) -> None:
        super().__init__(page, on_saved)
        self._detail = detail
        membership = detail.membership
        if membership is None:
            return

        ended = membership.state in ENDED
        change = button(
            _("Readmit…") if ended else _("Departure or change of status…"),
            icon="usercheck",
            compact=True,
            on=self._change_state,
        )
        self.box.addLayout(row(label(_("State"), "field"), None, change))

        for state in membership.states[:_MAX_STATES_SHOWN]:
            day = locale_formatting.format_short_date(state.since)
            since = _("from {date}", date=day) if state is membership.scheduled_state else _("since {date}", date=day)
            details = locale_formatting.join_details(since, state.decided_by, state.reason)
            text = f"{_(STATE_LABELS[state.state])} – {details}"
            self.box.addWidget(label(text, "small", wrap=True))

    @needs(Permission.COMMON)
    def _change_state(self) -> None:
        from secretariat.features.members_tab.ui.state_dialogs import open_readmission_dialog, open_state_change_dialog

        membership = self._detail.membership
        member_row = next((member for member in self.page.model.rows if member.id == self._detail.id), None)
        if membership is None or member_row is None:
            return
        if membership.state in ENDED:
            open_readmission_dialog(self.page, member_row, then=self._on_saved)
        else:
            open_state_change_dialog(self.page, [member_row], then=self._on_saved)


class ConsentsBox(_EditorSection):
    """Show the member's consents. A withdrawn consent stays listed as proof."""

    def __init__(self, page: BaseMembersPage, detail: MemberDetail, on_saved: Callable[[], None]) -> None:
        super().__init__(page, on_saved)
        self._detail = detail
        unused = list_unused_purposes(page.context.features, page.context.member_kind)
        consents = [consent for consent in detail.consents if consent.purpose not in unused]
        self.box.addWidget(ConsentHistoryWidget(consents, self._record_consent, unused))

    def _record_consent(self, purpose: str, is_refused: bool) -> None:
        page = self.page
        detail = self._detail
        open_consent_dialog(page, detail.id, detail.name, purpose, is_refused=is_refused, then=self._on_saved)
