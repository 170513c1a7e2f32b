"""Store and load the pictures of messages, minutes and reports."""

from __future__ import annotations

from pathlib import Path, PurePath

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.sandbox import WorkerDiedError
from secretariat.core.text_pictures import PICTURE_PREFIX, get_picture_extension
from secretariat.db.attachments import read_attachment_file, store_attachment
from secretariat.db.pictures import load_pictures
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.pdf.image_reduction import TEXT_PICTURE_LIMITS, reduce_image


class PicturesService(BaseService):
    """The pictures of formatted texts. Only a reduced copy is stored, without the camera's metadata."""

    load = query_method(load_pictures)

    def add(self, source: Path | bytes, file_name: str) -> str:
        """Store a picture and return its name for a text. Raises ``UserError`` unless it is a PNG or JPEG.

        This is no step of the history: saving the text that shows the picture is.
        """
        content = read_attachment_file(source) if isinstance(source, Path) else source
        try:
            reduced = reduce_image(content, TEXT_PICTURE_LIMITS)
        except WorkerDiedError as error:
            raise UserError(N_("“{name}” cannot be read. Choose a PNG or JPEG picture."), name=file_name) from error

        extension = get_picture_extension(reduced)
        stored_name = f"{PurePath(file_name).stem}.{extension}"
        with self._store.write() as unit:
            digest = store_attachment(unit.session, reduced, file_name=stored_name, media_type=f"image/{extension}")
        return PICTURE_PREFIX + digest
