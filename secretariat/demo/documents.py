"""What stands in the demonstration for a document that an association would bring."""

from __future__ import annotations

from io import BytesIO
from typing import Any

from secretariat.association.printing import letterhead
from secretariat.documents.summary import Part, Summary, write_summary


def specimen(services: Any, title: str) -> bytes:
    """A PDF of one page that bears the title."""
    made = BytesIO()
    part = Part(title="Document d’exemple", prose=("Ici se range le vrai document de l’association.",))
    head = letterhead(services.association.sheet(), None)
    write_summary(made, Summary(letterhead=head, title=title, notes=(), parts=(part,)))
    return made.getvalue()
