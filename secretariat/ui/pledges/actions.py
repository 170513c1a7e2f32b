"""The menus of « Engagements », and what they do that needs no form: papers, files, removals."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.base.i18n import _, ngettext
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.directory.places import AskingSignatures, CertifyingSignatures, OneMember
from secretariat.pledges.phrases import edition_words
from secretariat.pledges.rows import EditionRow, PledgeRow, SignatoryLine
from secretariat.pledges.rules import Commitment
from secretariat.ui.act import act
from secretariat.ui.handing import open_file
from secretariat.ui.printing import preview_print
from secretariat.ui.widgets.plain import PlainMenu
from secretariat.ui.written import table_kinds, write_file

if TYPE_CHECKING:
    from secretariat.ui.pledges.page import PledgesPage

Offer = tuple[str, Callable[[], object], bool]
"""Words, what they do, and whether that can be done now."""


def menu_of(owner: QWidget, *groups: Sequence[Offer]) -> QMenu:
    """A menu with a line between its groups."""
    menu = PlainMenu(owner)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    for group in groups:
        for text, call, is_possible in group:
            action = menu.addAction(text)
            action.triggered.connect(lambda _checked=False, call=call: call())
            action.setEnabled(is_possible)
        menu.addSeparator()
    return menu


def drop(menu: QMenu, button: QWidget) -> None:
    """Open a menu below its button."""
    menu.popup(button.mapToGlobal(QPoint(0, button.height() + 4)))


class PledgeActions:
    """Acts on the text that the page shows."""

    def __init__(self, page: PledgesPage) -> None:
        self._page, self._context = page, page.context

    @property
    def _text(self) -> PledgeRow:
        return self._page.pledge

    def text_menu(self) -> QMenu:
        """What is done with the text itself."""
        page, text, can = self._page, self._text, self._page.can_write
        keep = partial(self._context.opened.pledges.keep_document, text.edition.id)
        read = [(edition_words(each), partial(self.print_edition, each), True) for each in reversed(text.editions)]
        digest = text.edition.digest or ""
        return menu_of(
            page,
            [
                (_("Correct the text"), partial(page.change_text, is_correction=True), can),
                (_("New version"), partial(page.change_text, is_correction=False), can),
            ],
            read,
            [
                (_("Attach the text as laid out…"), partial(self._keep, _("Text to sign"), keep), can),
                (_("Open the attached text"), partial(self.open_file, digest), bool(digest)),
            ],
            [
                (
                    _("Delete version {number}", number=text.edition.number),
                    partial(self.do, self._context.opened.pledges.remove_edition, text.id),
                    can,
                ),
            ],
        )

    def publish_menu(self) -> QMenu:
        """What shows who signed."""
        write = partial(self._context.go_to, CertifyingSignatures(self._text.id))
        return menu_of(
            self._page,
            [(_("List to put up"), self.print_wall, True), (_("For the web site…"), self.export, True)],
            [(_("Print the certificates"), self.print_certificates, True), (_("Send the certificates"), write, True)],
        )

    def line_menu(self, who: SignatoryLine) -> QMenu:
        """What is done about one signatory."""
        page, go, pledges, last = self._page, self._context.go_to, self._context.opened.pledges, who.signature
        can, ids = page.can_write, (who.id,)
        is_to_sign = who.is_counted and not who.is_signatory
        signing: list[Offer] = (
            [
                (_("Record the signature"), partial(page.sign, who), can),
                (_("Ask to sign"), partial(go, AskingSignatures(self._text.id, ids)), True),
                (_("Print the text to sign"), partial(self.print_sheets, ids), True),
            ]
            if is_to_sign
            else [
                (_("Print the certificate"), partial(self.print_certificates, ids), who.is_signatory),
                (_("Send the certificate"), partial(go, CertifyingSignatures(self._text.id, ids)), who.is_signatory),
            ]
        )
        changing: list[Offer] = (
            []
            if last is None
            else [
                (_("Change the signature"), partial(page.sign, who, last), can),
                (
                    _("Attach the proof…"),
                    partial(self._keep, _("Signed sheet"), partial(pledges.keep_proof, last.id)),
                    can,
                ),
                (
                    _("Take the signature back"),
                    partial(page.withdraw, who),
                    can and who.commitment is not Commitment.WITHDRAWN,
                ),
                (_("Delete: recorded by mistake"), partial(self.do, pledges.remove_signature, last.id), can),
            ]
        )
        return menu_of(page, signing, changing, [(_("Open the member"), partial(go, OneMember(who.id)), who.id > 0)])

    def do(self, call: Callable[[int], object], row_id: int, then: Callable[[], object] = tuple) -> None:
        """One action on one row, which the notice offers to undo."""
        act(self._context, lambda _progress: call(row_id), on_done=lambda _result: then(), owner=self._page)

    def _print(self, title: str, write: Callable[[int, Path], object]) -> None:
        text = self._text
        preview_print(
            self._context,
            self._page,
            lambda target, _progress: write(text.id, target),
            title=title,
            file_name=safe_file_name(f"{title} - {text.title}.pdf"),
        )

    def print_wall(self) -> None:
        """The signatories who gave their leave."""
        self._print(_("List to put up"), self._context.opened.pledge_papers.write_wall)

    def print_sheets(self, ids: Sequence[int]) -> None:
        """The text in the name of each."""
        self._print(_("Text to sign"), partial(self._context.opened.pledge_papers.write_sheets, only=ids))

    def print_edition(self, edition: EditionRow) -> None:
        """A version as it was signed, in nobody's name."""
        self._print(
            edition_words(edition), partial(self._context.opened.pledge_papers.write_sheets, number=edition.number)
        )

    def print_certificates(self, ids: Sequence[int] = ()) -> None:
        """Of these signatories, or of all."""
        self._print(
            _("Certificate of signature"), partial(self._context.opened.pledge_papers.write_certificates, only=ids)
        )

    def export(self) -> None:
        """The published list as a page to paste, as data, or as a table."""
        text, title, papers = self._text, _("For the web site…"), self._context.opened.pledge_papers
        kinds = ((_("Web page"), "*.html"), (_("Data for a web site"), "*.json"), *table_kinds())
        if target := self._context.ask_save(self._page, title, safe_file_name(f"{text.title}.html"), kinds):
            write_file(
                self._context,
                target,
                lambda _progress: papers.write_for_site(text.id, target),
                title=title,
                said=lambda count: ngettext(
                    "{count} signatory who agreed to be published: {file}",
                    "{count} signatories who agreed to be published: {file}",
                    count,
                    file=target.name,
                ),
                owner=self._page,
            )

    def _keep(self, title: str, keep: Callable[[Path], object]) -> None:
        if path := self._context.ask_open(self._page, title):
            act(self._context, lambda _progress: keep(path), owner=self._page)

    def open_file(self, digest: str) -> None:
        """A copy of a proof or a document, in the program of the system."""
        pledges = self._context.opened.pledges

        def copy(_progress: Progress) -> Path:
            name, content = pledges.file(digest)
            target = passing(passing_folder("records") / safe_file_name(name))
            with replacing(target) as file:
                file.write_bytes(content)
            return target

        act(self._context, copy, on_done=partial(open_file, self._context), owner=self._page)
