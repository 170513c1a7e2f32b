"""What is shown beside a model while nobody could get its letter."""

from __future__ import annotations

from io import BytesIO

import pytest

from secretariat.application import Application
from secretariat.application.specimens import specimen
from secretariat.application.wordings import WORDINGS
from tests.helpers.reading import pages_of
from tests.services.mail_sample import founded

pytestmark = pytest.mark.both_databases


def test_an_association_without_members_sees_each_letter_on_its_own_paper(app: Application) -> None:
    founded(app)
    for kind in WORDINGS:
        text, pages = specimen(app, kind.name), BytesIO()
        assert (text.kind, bool(text.remark)) == (kind.name, True)
        text.write_pages(pages, text.addressees, ())
        assert "Caillou" in pages_of(pages.getvalue())
        assert app.association.sheet().name in pages_of(pages.getvalue())
