"""Show a member's contact details in the inspector."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from PySide6.QtCore import Signal
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QBoxLayout, QSizePolicy

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.members_tab.rows import MemberOverview
from secretariat.features.members_tab.ui import cell_values
from secretariat.ui.widgets.basic_controls import (
    label,
    row,
)
from secretariat.ui.widgets.inspector_items import FactButton
from secretariat.ui.widgets.inspector_panel import SidePanelSection


class ContactDetailsSection(SidePanelSection):
    """Show a member's addresses, phones and identifiers. A click copies one, or writes to the e-mail address.

    ``header_phone`` is the button of the record's header that shows the phone when the panel is short.
    """

    address_clicked = Signal()
    copied = Signal(str)

    def __init__(self, header_phone: FactButton) -> None:
        super().__init__(_("Contact details"))
        self._header_phone = header_phone
        self._address = FactButton("pin")
        self._phone = FactButton("phone")
        self._website = FactButton("globe")
        self._mobile = FactButton("phone")
        self.mail = FactButton("mail")
        self._own_mail = FactButton("mail")
        self._parent_phone = FactButton("phone")
        self._identifier = FactButton("building")
        self._represents = FactButton("people")
        self._birth_date = FactButton("calendar")

        copyable_facts = (
            self._address,
            self._phone,
            self._mobile,
            self._header_phone,
            self._identifier,
            self._website,
            self._own_mail,
            self._parent_phone,
            self._birth_date,
        )
        for fact in copyable_facts:
            fact.clicked.connect(self._build_copy_handler(fact))
        self.mail.clicked.connect(lambda _checked=False: self.address_clicked.emit())

        self._no_details = label(_("No address, phone or e-mail yet."), "small")
        self._phone.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed)
        self._phone_website_row = row(self._phone, (self._website, 1), spacing=20)
        self.content.setSpacing(4)
        self.add(
            self._address,
            self._phone_website_row,
            self._mobile,
            self._parent_phone,
            self.mail,
            self._own_mail,
            self._birth_date,
            self._identifier,
            self._represents,
            self._no_details,
        )

    def set_large(self, is_large: bool) -> None:
        """Put the phone above the website in the enlarged record, and beside it otherwise."""
        self._phone_website_row.setDirection(
            QBoxLayout.Direction.TopToBottom if is_large else QBoxLayout.Direction.LeftToRight
        )
        self._phone_website_row.setSpacing(4 if is_large else 20)

    def set_member(
        self, member: MemberOverview, today: date, *, with_headcount: bool, is_phone_in_header: bool
    ) -> None:
        detail = member.detail
        copy = _("Click to copy")

        street = ", ".join(part for part in (detail.building, detail.street, detail.locality) if part)
        town = f"{detail.postcode} {detail.city}".strip()
        departement = cell_values.format_departement(detail.departement) if detail.departement else ""
        town_line = join_details(town, departement)
        self._address.set_fact(street or town_line, town_line if street else "", hint=copy)

        phone = detail.phone or detail.mobile
        self._show_phone(locale_formatting.format_phone(phone) if phone else "", is_phone_in_header)
        mobile = locale_formatting.format_phone(detail.mobile) if detail.mobile not in ("", phone) else ""
        self._mobile.set_fact(mobile, hint=copy)
        self._website.set_fact(detail.website.removeprefix("https://").removeprefix("http://").rstrip("/"), hint=copy)
        self._show_email_and_parent_phone(member)

        birth_text = ""
        if detail.born_on:
            birth_text = _("Date of birth: {date}", date=locale_formatting.format_short_date(detail.born_on))
        self._birth_date.set_fact(birth_text, hint=copy)

        identifier = ""
        if detail.siret:
            identifier = f"SIRET{locale_formatting.NO_BREAK}{locale_formatting.format_siret(detail.siret)}"
        elif detail.ridet:
            identifier = f"RIDET{locale_formatting.NO_BREAK}{locale_formatting.format_ridet(detail.ridet)}"
        jobs = ""
        if member.headcount is not None and with_headcount:
            jobs = cell_values.format_employee_count(member.headcount)
        self._identifier.set_fact("  ·  ".join(part for part in (identifier, jobs) if part), hint=copy)

        represented = ", ".join(contact.name for contact in detail.represents if contact.is_present(today))
        self._represents.set_fact(represented, hint=copy)
        facts = (street, town_line, phone, detail.website, detail.email, identifier, *member.family_contact)
        self._no_details.setVisible(not any(facts))

    def _show_email_and_parent_phone(self, member: MemberOverview) -> None:
        """Show the address that mail uses and the parent's phone, each with the name of the relative who owns it."""
        contact = member.family_contact
        own_email = member.detail.email
        copy = _("Click to copy")
        self.mail.set_fact(contact.email or own_email, contact.email_owner, hint=_("Click to write"))
        if own_email and contact.email not in ("", own_email):
            self._own_mail.set_fact(own_email, _("Not used for mailings"), hint=copy)
        else:
            self._own_mail.set_fact("", hint=copy)

        phone = locale_formatting.format_phone(contact.phone) if contact.phone else ""
        self._parent_phone.set_fact(phone, contact.phone_owner, hint=copy)

    def move_phone(self, *, is_in_header: bool) -> None:
        """Show the current phone number in the header or in this section."""
        self._show_phone(self._phone.text() or self._header_phone.text(), is_in_header)

    def _show_phone(self, number: str, is_in_header: bool) -> None:
        for fact, is_shown in ((self._header_phone, is_in_header), (self._phone, not is_in_header)):
            fact.set_fact(number if is_shown else "", hint=_("Click to copy"))

    def _build_copy_handler(self, fact: FactButton) -> Callable[[], None]:
        def copy() -> None:
            # Only the second line of a postal address is part of the value.
            text = fact.accessibleName() if fact is self._address else fact.text()
            QGuiApplication.clipboard().setText(text)
            self.copied.emit(text)

        return copy
