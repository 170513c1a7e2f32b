"""Show the composer's options, with the checks made before sending."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Sequence
from itertools import islice
from typing import Literal

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QCheckBox, QFrame, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_shortened_names
from secretariat.core.postal_addresses import lacks_street
from secretariat.features.mail.common_message import MAX_BCC_ADDRESSES
from secretariat.features.mail.rows import Addressee, Enclosure
from secretariat.features.mail.sender_details import format_missing_sender_details
from secretariat.features.mail.ui.composer.recipients import DeliveryChannels
from secretariat.features.mail.ui.composer.recipients_panel import format_channels
from secretariat.features.mail.ui.composer.validation import MailValidationResult
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    clear_layout,
    column,
    divider_line,
    label,
    row,
    set_shown,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, SectionTitle
from secretariat.ui.widgets.wrapped_checkbox import WrappedCheckBox

OPTIONS_WIDTH = 304
_ENCLOSURE_TEXT_WIDTH = OPTIONS_WIDTH - 80  # less the margins, the tick and a scroll bar
_MAX_NAMES = 4
_MAX_TOOLTIP_LINES = 20
_SIGNS = {"ok": "checkcircle", "wait": "clock", "warn": "alert"}


class SendChecklistItem(QWidget):
    """Show one passed or pending check before sending."""

    def __init__(self) -> None:
        super().__init__()
        self._sign = ThemedIcon("clock", "warn_fill", 16)
        self.text = label("", "medium", wrap=True)
        self._detail = label("", "small", wrap=True)
        self.setLayout(
            row((self._sign, Qt.AlignmentFlag.AlignTop), (column(self.text, self._detail, spacing=0), 1), spacing=10)
        )

    def set_status(self, status: Literal["ok", "wait", "warn"], text: str, detail: str) -> None:
        """Set the check's icon and texts."""
        self._sign.set_picture(_SIGNS[status], "ok_fill" if status == "ok" else "warn_fill")
        self.text.setText(text)
        self._detail.setText(detail)


class ComposerOptionsPanel(QFrame):
    """Show the composer's options; ``kind_chosen`` carries a template name, ``sender_chosen`` a sender key."""

    kind_chosen = Signal(str)
    sender_chosen = Signal(str)
    signer_chosen = Signal(str)
    channels_chosen = Signal(object)
    enclosures_changed = Signal()
    edit_requested = Signal()
    attach_requested = Signal()
    proof_requested = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("panel", "surface")
        self.setFixedWidth(OPTIONS_WIDTH)
        self._create_message_options()

        self.files = SectionTitle(_("Attachments"), link=_("Attach"), on_link=self.attach_requested.emit, icon="plus")
        self._boxes: dict[str, QCheckBox] = {}
        self._notes: dict[str, QWidget] = {}
        self._enclosures = column(spacing=6)
        self._email_only_rows: list[QWidget] = []
        self._is_paper_only = False

        self.streets_check = SendChecklistItem()
        self.duplicates_check = SendChecklistItem()
        self.fields_check = SendChecklistItem()
        self.test_check = SendChecklistItem()
        self.bounces_check = SendChecklistItem()
        self.pages_check = SendChecklistItem()
        self.caution_check = SendChecklistItem()
        self.show_deliveries((), ())

        body = self._build_body()
        self.show_letter_warnings((), 0, 0, ())
        self.show_caution("", ())
        self.setLayout(row(divider_line(vertical=True), (ScrollColumn(body), 1), spacing=0))

    def _create_message_options(self) -> None:
        self.text = SectionTitle(_("Message"), link=_("Edit the text"), on_link=self.edit_requested.emit, icon="edit")
        self.kinds = ComboField()
        self.kinds.activated.connect(lambda _index: self.kind_chosen.emit(self.kinds.value()))
        self.senders = ComboField()
        self.senders.activated.connect(lambda _index: self.sender_chosen.emit(self.senders.value()))

        self.signers = ComboField()
        self.signers.activated.connect(lambda _index: self.signer_chosen.emit(self.signers.value()))
        self._signers = FieldRow(_("Signed by"), self.signers)

        self.channels = ComboField()
        self.channels.activated.connect(lambda _index: self.channels_chosen.emit(self.channels.value()))
        self._channels_row = FieldRow(_("Channel"), self.channels)
        self._channels_row.hide()

        self.bcc = QCheckBox(_("Group e-mail, with everybody in Bcc"))
        self.bcc.setChecked(True)
        self.bcc.hide()
        self.all_on_paper = QCheckBox(_("Print everything on paper"))
        self.all_on_paper.hide()
        self.parent_copies = QCheckBox(_("Send a copy to the second parent"))
        self.parent_copies.setChecked(True)
        self.parent_copies.hide()
        self.copy_addresses = label("", "small", wrap=True)
        self.copy_addresses.hide()

    def _build_body(self) -> Panel:
        proof = SectionTitle(_("Checks before sending"), link=_("Preview"), on_link=self.proof_requested.emit)
        if proof.link is not None:
            proof.link.setToolTip(_("Show all the letters for proofreading, without sending them"))

        body = Panel("surface", margins=(16, 12, 16, 12), spacing=10)
        body.add(
            self.text,
            FieldRow(_("Template"), self.kinds),
            FieldRow(_("Sender"), self.senders),
            self.bcc,
            self._signers,
            self._channels_row,
            self.all_on_paper,
            self.parent_copies,
            self.copy_addresses,
            divider_line(),
            self.files,
            self._enclosures,
        )
        body.add(
            divider_line(),
            proof,
            self.streets_check,
            self.caution_check,
            self.bounces_check,
            self.pages_check,
            self.duplicates_check,
            self.fields_check,
            self.test_check,
            None,
        )
        return body

    def show_templates(self, kinds: Sequence[tuple[str, str]], kind: str) -> None:
        """List the available templates as (name, label) pairs and select ``kind``."""
        self.kinds.set_options(kinds)
        self.kinds.set_value(kind)

    def show_senders(self, senders: Sequence[tuple[str, str]], sender: str) -> None:
        """List the available senders as (key, label) pairs and select ``sender``."""
        self.senders.set_options(senders)
        self.senders.set_value(sender)

    def show_signers(self, choices: Sequence[tuple[str, str]], key: str) -> None:
        """List the possible signatures as (key, label) pairs if there are several, and select ``key``."""
        self.signers.set_options(choices)
        self.signers.set_value(key)
        self._signers.setVisible(len(choices) > 1)

    def show_channels(self, options: Sequence[DeliveryChannels], chosen: DeliveryChannels) -> None:
        """List the delivery channels of a sole recipient; hide the field if there are no options."""
        self.channels.set_options([(option, format_channels(option)) for option in options])
        self.channels.set_value(chosen)
        self._channels_row.setVisible(bool(options))

    def show_enclosures(self, enclosures: Sequence[Enclosure], keys: Collection[str]) -> None:
        """Show a checkbox per enclosure, ticking those in ``keys``."""
        labels = {enclosure.key: enclosure.label for enclosure in enclosures}
        if {key: box.accessibleName() for key, box in self._boxes.items()} == labels:
            for key, box in self._boxes.items():
                box.setChecked(key in keys)
            return

        clear_layout(self._enclosures)
        self._boxes.clear()
        self._notes.clear()
        self._email_only_rows.clear()
        for enclosure in enclosures:
            self._add_enclosure(enclosure, is_ticked=enclosure.key in keys)

    def _add_enclosure(self, enclosure: Enclosure, *, is_ticked: bool) -> None:
        box = self._boxes[enclosure.key] = WrappedCheckBox(enclosure.label, _ENCLOSURE_TEXT_WIDTH)
        box.setChecked(is_ticked)
        box.toggled.connect(lambda _on: self.enclosures_changed.emit())

        default_detail = _("Personalised for each recipient") if enclosure.is_personal else _("The same file for all")
        detail = enclosure.detail or default_detail
        is_email_only = enclosure.is_email_only or enclosure.make is not None
        if enclosure.is_printed:
            note = label(_("{whose}, by e-mail", whose=detail) if is_email_only else detail, "small", wrap=True)
        else:
            note = label(_("Attached to e-mails only (only PDFs are printed)"), "small", tone="warn", wrap=True)

        self._notes[enclosure.key] = note
        holder = wrap_layout(column(box, row(24, note), spacing=0))
        self._enclosures.addWidget(holder)
        if is_email_only:
            self._email_only_rows.append(holder)
            holder.setVisible(not self._is_paper_only)

    def enclosure_states(self) -> dict[str, bool]:
        """Return whether each enclosure is ticked, by key."""
        return {key: box.isChecked() for key, box in self._boxes.items()}

    def enclosure_keys(self) -> tuple[str, ...]:
        """Return the keys of the ticked enclosures."""
        return tuple(key for key, box in self._boxes.items() if box.isChecked())

    def show_copy_addresses(self, addresses: Sequence[str]) -> None:
        """Name the addresses that get a copy, below the box that declines the copies."""
        self.copy_addresses.setText(format_shortened_names(addresses, limit=3))
        self.copy_addresses.setVisible(bool(addresses))

    def show_deliveries(
        self, emails: Sequence[Sequence[Addressee]], envelopes: Sequence[Sequence[Addressee]], contents: str = ""
    ) -> None:
        """Show who shares an e-mail or an envelope, and whose envelope has no street.

        ``contents`` comes from ``Correspondence.format_shared_contents``.
        """
        self._is_paper_only = bool(envelopes) and not emails
        for holder in self._email_only_rows:
            holder.setVisible(not self._is_paper_only)
        self._show_missing_streets([group[0].name for group in envelopes if lacks_street(group[0].address_lines)])

        shared_emails = [group for group in emails if len(group) > 1]
        shared_envelopes = [group for group in envelopes if len(group) > 1]
        names = (", ".join(addressee.name for addressee in group) for group in (*shared_emails, *shared_envelopes))
        self.duplicates_check.setToolTip("\n".join(islice(names, _MAX_TOOLTIP_LINES)))

        family_count = sum(group[0].family is not None for group in shared_emails)
        emails_by_address = Counter(group[0].email.casefold() for group in emails)
        sentences = _describe_sharing(
            family_emails=family_count,
            family_envelopes=len(shared_envelopes),
            shared_addresses=len(shared_emails) - family_count,
            repeated_addresses=sum(count > 1 for count in emails_by_address.values()),
        )
        if not sentences:
            sentences = [_("One message for each person"), _("Nobody sees the other addresses.") if emails else ""]
        elif contents and (shared_emails or shared_envelopes):
            sentences[0] = f"{sentences[0].removesuffix('.')}, {contents}"
        self.duplicates_check.set_status("ok", sentences[0].removesuffix("."), " ".join(sentences[1:]))

    def show_enclosure_note(self, key: str, is_shown: bool) -> None:
        """Show or hide the line that says whether an enclosure is personalised."""
        if key in self._notes:
            set_shown(self._notes[key], is_shown)

    def show_bcc(self, personal_names: Sequence[str]) -> None:
        """Replace the line about shared e-mails by one about Bcc, which names those who need a personal draft."""
        if personal_names:
            text = ngettext(
                "{count} recipient will get a separate draft, because the text is personal",
                "{count} recipients will get separate drafts, because the text is personal",
                len(personal_names),
            )
            self.duplicates_check.set_status("warn", text, format_shortened_names(personal_names, _MAX_NAMES))
        else:
            detail = _("Each e-mail has at most {count} addresses.", count=MAX_BCC_ADDRESSES)
            self.duplicates_check.set_status("ok", _("Nobody sees the other addresses.").removesuffix("."), detail)

    def _show_missing_streets(self, names: Sequence[str]) -> None:
        text = ngettext("{count} address has no street", "{count} addresses have no street", len(names))
        self.streets_check.set_status("warn", text, format_shortened_names(names, _MAX_NAMES))
        self.streets_check.setToolTip("\n".join(names[:_MAX_TOOLTIP_LINES]))
        set_shown(self.streets_check, bool(names))

    def show_validation(self, checked: MailValidationResult | None, count: int, test_sent_at: str) -> None:
        """Show the validation result for ``count`` recipients (None while running) and the test e-mail status."""
        if checked is None:
            self.fields_check.set_status("wait", _("Checking the texts"), "")
        elif checked.fault:
            self.fields_check.set_status("warn", _("The text is not complete"), checked.fault)
        elif missing := checked.text.list_missing_sender_details():
            self.fields_check.set_status("warn", _("Settings to complete"), format_missing_sender_details(missing))
        elif checked.text.obstacle:
            self.fields_check.set_status("warn", _("The text is not complete"), checked.text.obstacle)
        else:
            text = ngettext("{count} text checked.", "{count} texts checked.", count)
            self.fields_check.set_status("ok", _("No empty field"), text)

        if test_sent_at:
            self.test_check.set_status("ok", _("Test sent at {time}", time=test_sent_at), _("Check it in your inbox."))
        else:
            self.test_check.set_status("wait", _("No test sent yet"), _("Send yourself a test to check the message."))

    def show_caution(self, text: str, names: Sequence[str]) -> None:
        """Show what this kind of letter has to say about some recipients; nothing without names."""
        self.caution_check.set_status("warn", text, format_shortened_names(names, _MAX_NAMES))
        self.caution_check.setToolTip("\n".join(names[:_MAX_TOOLTIP_LINES]))
        set_shown(self.caution_check, bool(names))

    def show_letter_warnings(
        self, bounced: Sequence[str], letter_count: int, page_count: int, longer: Sequence[str]
    ) -> None:
        """Warn about recipients moved to paper after a bounce, and about letters with extra pages.

        ``bounced`` and ``longer`` are lists of names.
        """
        text = ngettext(
            "{count} address bounced: a letter is printed",
            "{count} addresses bounced: letters are printed",
            len(bounced),
        )
        self.bounces_check.set_status("warn", text, format_shortened_names(bounced, _MAX_NAMES))
        set_shown(self.bounces_check, bool(bounced))

        detail = format_shortened_names(longer, _MAX_NAMES) or _("Check the preview before filling the envelopes.")
        self.pages_check.set_status("warn", _("Some letters are longer"), detail)
        have_unequal_lengths = letter_count > 0 and page_count % letter_count != 0
        set_shown(self.pages_check, have_unequal_lengths)

    def set_read_only(self, is_read_only: bool) -> None:
        """Disable or enable the controls that change the options."""
        for link in (self.text.link, self.files.link):
            if link is not None:
                set_shown(link, not is_read_only)
        for box in (self.kinds, self.senders, self.signers, self.channels, self.all_on_paper, *self._boxes.values()):
            box.setEnabled(not is_read_only)
        for option in (self.bcc, self.parent_copies):
            option.setEnabled(not is_read_only)


def _describe_sharing(
    *, family_emails: int, family_envelopes: int, shared_addresses: int, repeated_addresses: int
) -> list[str]:
    """Return one sentence for each count that is not zero."""
    sentences = []
    if family_emails:
        sentences.append(_format_family_emails(family_emails))
    if family_envelopes:
        sentences.append(_format_family_envelopes(family_envelopes))
    if shared_addresses:
        sentences.append(_format_shared_addresses(shared_addresses))
    if repeated_addresses:
        sentences.append(_format_repeated_addresses(repeated_addresses))
    return sentences


def _format_family_emails(count: int) -> str:
    return ngettext("{count} family will get a single e-mail.", "{count} families will get a single e-mail.", count)


def _format_family_envelopes(count: int) -> str:
    return ngettext("{count} family will get a single envelope.", "{count} families will get a single envelope.", count)


def _format_shared_addresses(count: int) -> str:
    return ngettext(
        "{count} shared address will get a single e-mail.", "{count} shared addresses will get a single e-mail.", count
    )


def _format_repeated_addresses(count: int) -> str:
    return ngettext(
        "{count} address will get one e-mail for each member.",
        "{count} addresses will get one e-mail for each member.",
        count,
    )
