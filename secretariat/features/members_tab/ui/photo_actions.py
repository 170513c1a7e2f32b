"""Choose, drop, paste or remove a member's photograph."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import QBuffer, QByteArray, QObject, Qt
from PySide6.QtGui import QGuiApplication, QImageWriter, QKeySequence, QShortcut

from secretariat.core.i18n import N_, _
from secretariat.core.roles import Permission
from secretariat.features.members.photos_service import PICTURE_EXTENSIONS
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act
from secretariat.ui.icons import icon
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.file_drop import FileDropOverlay


class MemberPhotoController(QObject):
    """Run the actions on the displayed member's photograph. The main window reports them and offers Undo."""

    def __init__(self, page: BaseMembersPage) -> None:
        super().__init__(page)
        self._page = page
        header = page.inspector.identity
        self._button = header.photo
        self._button.clicked.connect(self._show_menu)
        self.drop_overlay = FileDropOverlay(
            header,
            self._get_writable_name,
            self._drop,
            message=N_("Use as the photo of {name}"),
            accepts=_is_one_picture,
        )
        # A text field of the record keeps its own Ctrl+V.
        scope = Qt.ShortcutContext.WidgetWithChildrenShortcut
        QShortcut(QKeySequence("Ctrl+V"), page.inspector, context=scope, autoRepeat=False).activated.connect(self.paste)

    def _show_menu(self) -> None:
        menu = PlainMenu(self._button)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        menu.addAction(icon("folder"), _("Choose a file…"), self.choose_file)
        menu.addAction(_("Paste the copied picture"), self.paste)
        if self._button.has_photo:
            menu.addAction(icon("trash"), _("Remove the photo"), self.remove)
        menu.addSeparator()
        menu.addAction(icon("upload"), _("Import a folder of photos…"), self.import_folder)
        menu.popup(self._button.mapToGlobal(self._button.rect().bottomLeft()))

    @needs(Permission.COMMON)
    def choose_file(self) -> None:
        """Ask for a picture and make it the member's photograph."""
        person = self._get_person()
        if file := self._page.context.ask_open(self._page, _("Add a photo"), [(_("Images"), "*.png *.jpg *.jpeg")]):
            self._save(person, file)

    @needs(Permission.COMMON)
    def paste(self) -> None:
        """Make the copied picture or file the member's photograph."""
        person = self._get_person()
        if person is None:
            return
        if source := _read_clipboard_picture():
            self._save(person, source)
        else:
            self._page.context.notify(_("No picture is copied. Copy one, then try again."), kind="refused")

    @needs(Permission.COMMON)
    def remove(self) -> None:
        photos = self._page.app.photos
        if person := self._get_person():
            party_id = person.id
            act(self._page.context, lambda _progress: photos.remove_photo(party_id))

    @needs(Permission.COMMON)
    def import_folder(self) -> None:
        from secretariat.features.members_tab.ui.photo_folder_dialog import PhotoFolderDialog

        PhotoFolderDialog(self._page, self._page.context).open()

    @needs(Permission.COMMON)
    def _drop(self, paths: Sequence[Path]) -> None:
        self._save(self._get_person(), paths[0])

    def _save(self, person: MemberDetail | None, source: Path | bytes) -> None:
        photos = self._page.app.photos
        if person is not None:
            act(self._page.context, lambda _progress: photos.set_photo(person.id, source))

    def _get_person(self) -> MemberDetail | None:
        member = self._page.member
        return member.detail if member and member.detail.kind is PartyKind.PERSON else None

    def _get_writable_name(self) -> str:
        person = self._get_person()
        return person.name if person and self._page.inspector.composer.is_writable else ""


def _is_one_picture(paths: Sequence[Path]) -> bool:
    return len(paths) == 1 and paths[0].suffix.lower() in PICTURE_EXTENSIONS


def _read_clipboard_picture() -> Path | bytes | None:
    clipboard = QGuiApplication.clipboard()
    copied = clipboard.mimeData()
    if not copied:
        return None
    if files := [Path(url.toLocalFile()) for url in copied.urls() if url.isLocalFile()]:
        return files[0]

    # An encoded picture goes to the sandbox undecoded. Qt reads only what is offered in no such form.
    for media_type in ("image/png", "image/jpeg"):
        if media_type not in copied.formats():
            continue
        if content := bytes(copied.data(media_type).data()):
            return content

    buffer = QBuffer()
    QImageWriter(buffer, QByteArray(b"png")).write(clipboard.image())
    return bytes(buffer.data().data()) or None
