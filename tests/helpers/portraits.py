"""Draw pictures that stand for members' photographs, and read the stored ones."""

import io

from PIL import Image, ImageDraw

from secretariat.application import Application
from secretariat.features.members.queries.photos import load_photos


def draw_portrait(colour: str = "navy") -> bytes:
    """Return the PNG of a head, above shoulders of this colour."""
    picture = Image.new("RGB", (300, 400), "lightblue")
    pen = ImageDraw.Draw(picture)
    pen.ellipse((10, 250, 290, 560), fill=colour)
    pen.ellipse((70, 80, 230, 260), fill="tan")
    file = io.BytesIO()
    picture.save(file, "PNG")
    return file.getvalue()


def load_photo(app: Application, party_id: int) -> bytes:
    """Load a member's photograph, or no bytes if there is none."""
    with app.store.read() as unit:
        return load_photos(unit.session, [party_id]).get(party_id, b"")
