"""Test the sample shown beside a template that has no real recipient."""

from __future__ import annotations

from io import BytesIO

import pytest

from secretariat.application import Application
from secretariat.features.mail.templates import build_template_sample
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.rules.template_passages import TEMPLATES
from tests.helpers.services.mail_sample import add_association

pytestmark = pytest.mark.both_databases


@pytest.mark.release
def test_an_association_without_members_gets_a_sample_of_each_template_with_its_own_name(app: Application) -> None:
    add_association(app)
    for kind in TEMPLATES:
        text = build_template_sample(app, kind.name)
        pages = BytesIO()
        assert text.kind == kind.name
        assert text.remark
        text.write_pages(pages, text.addressees, ())
        assert "Caillou" in extract_pdf_text(pages.getvalue())
        assert app.association.detail().name in extract_pdf_text(pages.getvalue())
