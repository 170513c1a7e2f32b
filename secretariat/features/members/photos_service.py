"""Set, remove and import the members' photographs."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.sandbox import WorkerDiedError
from secretariat.core.structs import Struct
from secretariat.db.attachments import read_attachment_file, store_attachments
from secretariat.db.server_limits import wait_for_other_imports
from secretariat.db.statement_cache import load_record_groups, load_records_by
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
            self._replace_photos(unit, {party_id: portrait})

    def remove_photo(self, party_id: int) -> None:
        with self._store.write() as unit:
            unit.label(N_("Photo removed: {name}"), name=unit.get(Party, party_id).name)
            unit.delete(*load_records_by(unit.session, MemberPhoto.party_id, party_id))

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
                self._replace_photos(unit, portraits)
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

    def _replace_photos(self, unit: WriteUnit, portraits: Mapping[int, bytes]) -> None:
        """Store portraits, given by party id. A person who already has hers keeps its date."""
        if any(party.kind is not PartyKind.PERSON for party in unit.get_all(Party, portraits).values()):
            raise UserError(N_("Only a person can have a photo."))

        digests = store_attachments(unit.session, [*portraits.values()], file_name="photo.jpg", media_type="image/jpeg")
        former = load_record_groups(unit.session, MemberPhoto.party_id, portraits)
        today = self._today(unit)
        photos = [
            MemberPhoto(party_id=party_id, digest=digest, added_on=today)
            for party_id, digest in zip(portraits, digests, strict=True)
            if not any(photo.digest == digest for photo in former[party_id])
        ]
        unit.delete(*(replaced for photo in photos for replaced in former[photo.party_id]))
        unit.add_all(photos)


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
