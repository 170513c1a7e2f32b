"""Test a contact's own phone and e-mail on an imported line, and both orders of a double family name."""

from __future__ import annotations

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.members.commands import EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.privacy.rules.personal_traces import TraceMatcher, iter_name_traces
from tests.helpers import member_imports
from tests.helpers.services.mail_sample import add_association

MOBILE = "+33639981353"


def import_firm(app: Application, folder: Path, phones: str) -> MemberDetail:
    add_association(app)
    text = f"Raison sociale;Prénom;Nom;E-mail;Téléphone;Portable\nDatavenir;Julien;Dumas;jd@example.org;{phones}"
    (folder / "liste.csv").write_text(text, encoding="utf-8")
    member_imports.import_file(app, folder / "liste.csv")
    return app.members.member(app.overview.rows()[0].id)


def test_the_imported_mobile_and_personal_email_belong_to_the_contact(app: Application, tmp_path: Path) -> None:
    firm = import_firm(app, tmp_path, "04 65 71 13 23;06 39 98 13 53")
    assert (firm.phone, firm.mobile) == ("+33465711323", "")
    assert [(contact.mobile, contact.email) for contact in firm.contacts] == [(MOBILE, "jd@example.org")]


@pytest.mark.parametrize("is_erased", [False, True])
def test_an_erasure_asks_about_the_details_left_on_the_firm(app: Application, tmp_path: Path, is_erased: bool) -> None:
    firm = import_firm(app, tmp_path, "06 39 98 13 53;")
    (contact,) = firm.contacts
    app.members.edit_member(EditMember(party_id=firm.id, version=firm.version, email="jd@example.org"))
    with answering(lambda _question: True):  # the firm keeps the address
        app.members.remove_contact(contact.id)
    assert len(app.privacy.plan_erasure([contact.person_id]).firm_details) == 2

    app.anonymise([contact.person_id], with_firm_details=is_erased)
    firm = app.members.member(firm.id)
    assert (firm.phone, firm.email) == (("", "") if is_erased else (MOBILE, "jd@example.org"))


@pytest.mark.parametrize("parts", [(), ("Anne", "Martin Durand"), ("Anne", "Martin-Durand")])
def test_a_double_family_name_is_found_in_both_orders(parts: tuple[str, ...]) -> None:
    traces = TraceMatcher()
    traces.add(1, iter_name_traces("Anne Martin Durand", *parts))
    assert traces.redact("Vu Anne Durand Martin et DURAND MARTIN Anne", {1: "X"}) == "Vu X et X"
