"""Set, remove and import the members' photographs."""

from __future__ import annotations

from collections import defaultdict
from pathlib import Path

from sqlalchemy import select

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.sandbox import WorkerDiedError
from secretariat.core.structs import Struct
from secretariat.db.attachments import read_attachment_file, store_attachment
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService
from secretariat.features.members.models import MemberPhoto, Party
from secretariat.features.members.queries.photos import PhotoOwnerFinder
from secretariat.features.members.rules.members import PartyKind
from secretariat.pdf.image_sanitizing import crop_portrait

PICTURE_EXTENSIONS = (".jpg", ".jpeg", ".jfif", ".png", ".heic", ".heif", ".webp", ".gif", ".bmp", ".tif", ".tiff")
"""Extensions of pictures. Those that cannot be read are included, so that they get a message."""


class PhotoImportReport(Struct, frozen=True, kw_only=True):
    """Hold the number of photographs taken from a folder, and a sentence for each picture that was left out."""

    count: int
    problems: tuple[str, ...]

    def format_count(self) -> str:
        return ngettext("{count} photo imported", "{count} photos imported", self.count)


class PhotosService(BaseService):
    """Store one small portrait for each person. The original picture is never kept."""

    def set_photo(self, party_id: int, source: Path | bytes) -> None:
        """Add or replace a person's photograph.

        Raises ``UserError`` for an organisation, or unless the source is a PNG or JPEG.
        """
        portrait = _read_portrait(source)
        with self._store.write() as unit:
            unit.label(N_("Photo saved: {name}"), name=unit.get(Party, party_id).name)
            self._replace_photo(unit, party_id, portrait)

    def remove_photo(self, party_id: int) -> None:
        with self._store.write() as unit:
            unit.label(N_("Photo removed: {name}"), name=unit.get(Party, party_id).name)
            if photo := _find_photo(unit, party_id):
                unit.delete(photo)

    def import_folder(self, folder: Path, progress: Progress | None = None) -> PhotoImportReport:
        """Give each member the picture that bears their name or number, as one undo step.

        Raises ``UserError`` if the folder cannot be read or holds no picture.
        """
        progress = progress or Progress()
        files, problems = self._match_pictures(folder)

        portraits = {}
        for done, (party_id, file) in enumerate(files.items()):
            progress.update(done, len(files))
            try:
                portraits[party_id] = _read_portrait(file)
            except (UserError, InfrastructureError) as error:
                problems.append(str(error))

        if portraits:
            with self._store.write(N_("Photos imported: {count}"), count=len(portraits)) as unit:
                wait_for_other_imports(unit.session.connection(), progress)
                for party_id, portrait in portraits.items():
                    self._replace_photo(unit, party_id, portrait)
        return PhotoImportReport(count=len(portraits), problems=tuple(problems))

    def _match_pictures(self, folder: Path) -> tuple[dict[int, Path], list[str]]:
        """Return the picture of each member by party id, and why the other pictures are left out."""
        with self._store.read() as unit:
            finder = PhotoOwnerFinder(unit.session)

        candidates = defaultdict(list)
        problems = []
        for file in _list_pictures(folder):
            party_ids = finder.find(file.stem)
            if not party_ids:
                problems.append(_("“{name}” matches no member’s name or number.", name=file.name))
            elif len(party_ids) > 1:
                problems.append(
                    _("“{name}” matches several members. Add the member number to its name.", name=file.name)
                )
            else:
                candidates[party_ids.pop()].append(file)

        pictures = {}
        for party_id, files in candidates.items():
            if len(files) == 1:
                pictures[party_id] = files[0]
                continue
            for file in files:
                problems.append(_("“{name}” is not the only picture of this member. Keep only one.", name=file.name))
        return pictures, problems

    def _replace_photo(self, unit: WriteUnit, party_id: int, portrait: bytes) -> None:
        if unit.get(Party, party_id).kind is not PartyKind.PERSON:
            raise UserError(N_("Only a person can have a photo."))

        digest = store_attachment(unit.session, portrait, file_name="photo.jpg", media_type="image/jpeg")
        if former := _find_photo(unit, party_id):
            if former.digest == digest:
                return
            unit.delete(former)
        unit.add(MemberPhoto(party_id=party_id, digest=digest, added_on=self._today(unit)))


def _find_photo(unit: WriteUnit, party_id: int) -> MemberPhoto | None:
    return unit.session.scalar(select(MemberPhoto).filter_by(party_id=party_id))


def _read_portrait(source: Path | bytes) -> bytes:
    try:
        return crop_portrait(read_attachment_file(source) if isinstance(source, Path) else source)
    except WorkerDiedError:
        if isinstance(source, Path):
            raise UserError(N_("“{name}” cannot be read. Choose a PNG or JPEG picture."), name=source.name) from None
        raise UserError(N_("This picture cannot be read. Choose a PNG or JPEG picture.")) from None


def _list_pictures(folder: Path) -> list[Path]:
    try:
        # A Mac leaves a hidden « ._ » file beside each picture on a USB stick.
        files = sorted(file for file in folder.iterdir() if not file.name.startswith("."))
    except OSError:
        raise UserError(N_("The folder “{name}” cannot be opened. Choose another one."), name=folder.name) from None

    pictures = [file for file in files if file.suffix.lower() in PICTURE_EXTENSIONS]
    if not pictures:
        raise UserError(N_("The folder “{name}” holds no picture. Choose another one."), name=folder.name)
    return pictures
