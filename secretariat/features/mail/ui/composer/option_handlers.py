"""Apply the composer's options: template, sender, signatory, recipients, channel and attachments."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from secretariat.core.i18n import _
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.ui.composer.correspondence_loading import can_add_recipients
from secretariat.features.mail.ui.composer.drafts import has_draft_text
from secretariat.features.mail.ui.composer.excluded_recipients import format_exclusion_reason
from secretariat.features.mail.ui.composer.preview_rendering import list_enclosures, read_mail_attachment
from secretariat.features.mail.ui.composer.recipient_selection import DeliveryChannels
from secretariat.ui.actions import act
from secretariat.ui.widgets.basic_controls import button

if TYPE_CHECKING:
    from secretariat.features.mail.ui.composer.page import MailComposerPage

_SIGNERS = "signers"


class ComposerOptionHandlers(QObject):
    """Handle the requests from the composer's options panel and recipient list."""

    def __init__(self, composer: MailComposerPage) -> None:
        super().__init__(composer)
        self._composer = composer
        self.files: dict[str, str] = {}  # paths of the attached files, by name
        composer.list.added.connect(self._add_recipient)
        options = composer.options
        options.kind_chosen.connect(self._choose_kind)
        options.sender_chosen.connect(self._choose_sender)
        options.signer_chosen.connect(self._choose_signer)
        options.channels_chosen.connect(self._choose_channels)
        options.attach_requested.connect(self._choose_attachment)

    def show_enclosures(self, text: Correspondence, ticks: Mapping[str, bool]) -> None:
        """Show the available enclosures, ticked as in ``ticks`` or else as by default."""
        available = list_enclosures(text)
        self._composer.options.show_enclosures(
            available, [enclosure.key for enclosure in available if ticks.get(enclosure.key, enclosure.is_selected)]
        )

    def _choose_sender(self, key: str) -> None:
        self._composer.senders.choose(key)
        self._composer.show_senders()
        self._composer.refresh_summary()

    def apply_saved_signer(self, text: Correspondence) -> Correspondence:
        """Return the text with the signatory last chosen for its kind at this workstation, and show that choice."""
        name = self._composer.context.settings.ui.get(_SIGNERS, {}).get(text.kind, "")
        self._composer.options.show_signers(text.signers, name)
        return text.with_sole_signer(name)

    def _choose_signer(self, name: str) -> None:
        composer, settings = self._composer, self._composer.context.settings
        if composer.correspondence is not None:
            settings.ui[_SIGNERS] = {**settings.ui.get(_SIGNERS, {}), composer.correspondence.kind: name}
            settings.save()
            composer.reload()

    def _choose_kind(self, kind: str) -> None:
        """Switch to another template for the same recipients."""
        composer = self._composer
        composer.keep_draft()
        if not has_draft_text(composer.context.drafts, composer.draft_name()):
            # the recipients move to the new template's draft
            composer.context.drafts.discard(composer.draft_name())
        if composer.route is not None:
            composer.route = composer.route.with_kind(kind)
            composer.reload()

    def _choose_channels(self, channels: DeliveryChannels) -> None:
        reader = self._composer.current_recipient()
        if reader is not None:
            self._composer.recipients.set_channels(reader, channels)
            self._composer.refresh_summary()

    def _add_recipient(self, party_id: int, person: str) -> None:
        """Add and preview a member; one found by a contact's name is addressed to that contact."""
        composer = self._composer
        existing = composer.recipients.all.get(party_id)
        if existing is not None:
            composer.list.include(existing)
            if can_add_recipients(composer.route) and person and existing.addressee.person not in ("", person):
                message = _(
                    "One reader for each member: {new} takes the place of {old}.",
                    new=person,
                    old=existing.addressee.person,
                )
                composer.context.notify(message, kind="warning")
        if can_add_recipients(composer.route) and (existing is None or person):
            composer.added = {**composer.added, party_id: person}
            composer.reload()
            composer.query.call_when_loaded(lambda: composer.list.select_recipient(party_id))
        elif existing is None:
            composer.context.notify(_("This text is not for this member."), kind="refused")

    def show_empty_state(self) -> None:
        """Explain why there is no message to preview, and offer to add or fix recipients."""
        composer = self._composer
        recipients = list(composer.recipients.all.values())
        exclusion = composer.recipients.find_exclusion(recipients[0]) if len(recipients) == 1 else None
        if not composer.recipients.all:
            find = button(_("Add"), icon="plus", on=composer.list.open_member_picker)
            everyone = button(_("All active members"), icon="people", on=self.add_all_members)
            message = _("Find by name whom you write to. For a group: tick it among the members, then “Write”.")
            composer.message.set_empty_state(
                _("Nobody is chosen"), message, find, *([everyone] if can_add_recipients(composer.route) else [])
            )
        elif exclusion is None:
            composer.message.set_empty_state(_("Nobody is chosen"), _("Tick at least one person in the list."))
        else:
            remedy = button(_(exclusion.remedy.label), on=partial(composer.list.resolve_exclusion, exclusion))
            composer.message.set_empty_state(
                exclusion.recipient.addressee.name, format_exclusion_reason(exclusion), remedy
            )

    def add_all_members(self) -> None:
        """Add all active members as recipients."""
        composer, app = self._composer, self._composer.context.opened

        def add(party_ids: tuple[int, ...]) -> None:
            composer.added = dict.fromkeys(party_ids, "")
            composer.list.show_all()
            composer.reload()

        act(
            composer.context,
            lambda _progress: app.members.active_ids(),
            on_done=add,
            owner=composer,
        )

    def _choose_attachment(self) -> None:
        """Ask for a file to attach to every message."""
        composer = self._composer
        path = composer.context.ask_open(composer, _("Attach a file"), ((_("All files"), "*"),))
        if path is not None:
            self.attach_file(path)

    def attach_file(self, path: Path) -> None:
        """Read a file in the background and attach it to every message; errors are shown as notices."""
        composer = self._composer
        on_read = partial(self._on_file_read, self.files, path)
        act(
            composer.context,
            lambda _progress: read_mail_attachment(path),
            on_done=on_read,
            owner=composer,
            lane="files",
        )

    def _on_file_read(self, files: dict[str, str], path: Path, file: MailAttachment) -> None:
        composer, text = self._composer, self._composer.correspondence
        if text is not None and files is self.files:  # otherwise another letter was started meanwhile
            files[file.name] = str(path)
            others = tuple(attachment for attachment in text.attached_files if attachment.name != file.name)
            composer.correspondence = replace(text, attached_files=(*others, file))
            self.show_enclosures(composer.correspondence, composer.options.enclosure_states() | {file.name: True})
            composer.refresh_preview()
