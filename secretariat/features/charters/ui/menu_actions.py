"""Build the menus of the charters page and run its print, file and delete actions."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtWidgets import QMenu

from secretariat.core.atomic_write import write_atomically
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.routes import MemberRoute, RequestSignaturesRoute, SendSignatureCertificatesRoute
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.features.charters.rows import CharterRow, EditionRow, SignatoryLine
from secretariat.features.charters.rules import SignatureStatus
from secretariat.features.charters.text import format_edition
from secretariat.ui.actions import act
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu
from secretariat.ui.open_external import open_file
from secretariat.ui.pdf_preview_and_printing import preview_print
from secretariat.ui.save_file import get_spreadsheet_file_types, write_file

if TYPE_CHECKING:
    from secretariat.features.charters.ui.page import ChartersPage


class CharterActions:
    """Run the menu actions on the charter that the page shows."""

    def __init__(self, page: ChartersPage) -> None:
        self._page, self._context = page, page.context

    @property
    def _charter(self) -> CharterRow:
        return self._page.charter

    def build_charter_menu(self) -> QMenu:
        """Build the menu that edits, prints and deletes the charter's editions."""
        page, charter, can_write = self._page, self._charter, self._page.can_write
        attach = partial(self._context.opened.charters.attach_document, charter.edition.id)
        print_items = [
            (format_edition(edition), partial(self.print_edition, edition), True)
            for edition in reversed(charter.editions)
        ]
        digest = charter.edition.digest or ""
        return build_grouped_menu(
            page,
            [
                (_("Correct the text"), partial(page.edit_charter, is_correction=True), can_write),
                (_("New version"), partial(page.edit_charter, is_correction=False), can_write),
            ],
            print_items,
            [
                (
                    _("Attach the text as laid out…"),
                    partial(self._choose_and_attach, _("Text to sign"), attach),
                    can_write,
                ),
                (_("Open the attached text"), partial(self.open_file, digest), bool(digest)),
            ],
            [
                (
                    _("Delete version {number}", number=charter.edition.number),
                    partial(self.run_on_record, self._context.opened.charters.remove_edition, charter.id),
                    can_write,
                ),
            ],
        )

    def build_publish_menu(self) -> QMenu:
        """Build the menu for the public list, the website export and the certificates."""
        write = partial(self._context.go_to, SendSignatureCertificatesRoute(self._charter.id))
        return build_grouped_menu(
            self._page,
            [(_("List to put up"), self.print_poster, True), (_("For the web site…"), self.export, True)],
            [(_("Print the certificates"), self.print_certificates, True), (_("Send the certificates"), write, True)],
        )

    def build_signatory_menu(self, signatory: SignatoryLine) -> QMenu:
        page, go, charters, last = self._page, self._context.go_to, self._context.opened.charters, signatory.signature
        can_write, ids = page.can_write, (signatory.id,)
        is_to_sign = signatory.is_counted and not signatory.is_signatory
        signing: list[MenuItem] = (
            [
                (_("Record the signature"), partial(page.open_signature_form, signatory), can_write),
                (_("Ask to sign"), partial(go, RequestSignaturesRoute(self._charter.id, ids)), True),
                (_("Print the text to sign"), partial(self.print_signing_forms, ids), True),
            ]
            if is_to_sign
            else [
                (_("Print the certificate"), partial(self.print_certificates, ids), signatory.is_signatory),
                (
                    _("Send the certificate"),
                    partial(go, SendSignatureCertificatesRoute(self._charter.id, ids)),
                    signatory.is_signatory,
                ),
            ]
        )
        changing: list[MenuItem] = (
            []
            if last is None
            else [
                (_("Change the signature"), partial(page.open_signature_form, signatory, last), can_write),
                (
                    _("Attach the proof…"),
                    partial(self._choose_and_attach, _("Signed sheet"), partial(charters.attach_proof, last.id)),
                    can_write,
                ),
                (
                    _("Take the signature back"),
                    partial(page.open_withdrawal_form, signatory),
                    can_write and signatory.commitment is not SignatureStatus.WITHDRAWN,
                ),
                (
                    _("Delete: recorded by mistake"),
                    partial(self.run_on_record, charters.remove_signature, last.id),
                    can_write,
                ),
            ]
        )
        return build_grouped_menu(
            page, signing, changing, [(_("Open the member"), partial(go, MemberRoute(signatory.id)), signatory.id > 0)]
        )

    def run_on_record(self, call: Callable[[int], object], row_id: int, then: Callable[[], object] = tuple) -> None:
        """Run an undoable service call on a record id in the background, then call ``then``."""
        act(self._context, lambda _progress: call(row_id), on_done=lambda _result: then(), owner=self._page)

    def _print(self, title: str, write: Callable[[int, Path], object]) -> None:
        charter = self._charter
        preview_print(
            self._context,
            self._page,
            lambda target, _progress: write(charter.id, target),
            title=title,
            file_name=safe_file_name(f"{title} - {charter.title}.pdf"),
        )

    def print_poster(self) -> None:
        """Preview the list of signatories who agreed to be published."""
        self._print(_("List to put up"), self._context.opened.charter_documents.write_poster)

    def print_signing_forms(self, ids: Sequence[int]) -> None:
        """Preview a personal signing form for each of these signatories."""
        self._print(_("Text to sign"), partial(self._context.opened.charter_documents.write_signing_forms, only=ids))

    def print_edition(self, edition: EditionRow) -> None:
        """Preview an edition of the charter as a blank signing form."""
        self._print(
            format_edition(edition),
            partial(self._context.opened.charter_documents.write_signing_forms, number=edition.number),
        )

    def print_certificates(self, ids: Sequence[int] = ()) -> None:
        """Preview the certificates of these signatories, or of all if ``ids`` is empty."""
        self._print(
            _("Certificate of signature"), partial(self._context.opened.charter_documents.write_certificates, only=ids)
        )

    def export(self) -> None:
        """Ask for a file and export the published signatories as HTML, JSON or a spreadsheet."""
        charter, title, documents = self._charter, _("For the web site…"), self._context.opened.charter_documents
        kinds = ((_("Web page"), "*.html"), (_("Data for a web site"), "*.json"), *get_spreadsheet_file_types())
        if target := self._context.ask_save(self._page, title, safe_file_name(f"{charter.title}.html"), kinds):
            write_file(
                self._context,
                target,
                lambda _progress: documents.export_for_website(charter.id, target),
                title=title,
                format_message=lambda count: ngettext(
                    "{count} signatory who agreed to be published: {file}",
                    "{count} signatories who agreed to be published: {file}",
                    count,
                    file=target.name,
                ),
                owner=self._page,
            )

    def _choose_and_attach(self, title: str, attach: Callable[[Path], object]) -> None:
        if path := self._context.ask_open(self._page, title):
            act(self._context, lambda _progress: attach(path), owner=self._page)

    def open_file(self, digest: str) -> None:
        """Open a temporary copy of a proof or document in the system's default application."""
        charters = self._context.opened.charters

        def copy(_progress: Progress) -> Path:
            name, content = charters.load_attachment(digest)
            target = register_temp_path(ensure_private_temp_folder("records") / safe_file_name(name))
            with write_atomically(target) as file:
                file.write_bytes(content)
            return target

        act(self._context, copy, on_done=partial(open_file, self._context), owner=self._page)
