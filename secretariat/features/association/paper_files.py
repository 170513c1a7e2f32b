"""Read the papers that users attach to members, transactions, grants and charters."""

from pathlib import Path

from secretariat.core.progress import Progress
from secretariat.db.attachments import read_attachment_file


def read_paper_file(path: Path, progress: Progress | None = None) -> bytes:
    """Read a paper as ``read_attachment_file`` does, and reduce it if it is a photograph: each backup repeats it."""
    from secretariat.pdf.image_reduction import reduce_paper_photo

    return reduce_paper_photo(read_attachment_file(path, progress))
