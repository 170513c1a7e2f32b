"""Test what becomes of the press releases, articles and template of version 1.2.0."""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

import pytest

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.features.press.letters import PressLettersService
from secretariat.features.press.service import PressService
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade

RELEASE = "Les entreprises du numérique s’engagent à faire durer leur matériel"


def customise_template(subject: str, body: str) -> str:
    return f"INSERT INTO wording (version, name, subject, body) VALUES (1, 'press_release', '{subject}', '{body}')"


def check_press_data(app: Application) -> None:
    press = app.service(PressService)
    assert [row.name for row in press.contacts() if row.refused_on] == ["Ismaël Daubrac"]

    notes = {article.author: article.note for article in press.coverage()}
    assert notes["Gaspard Thuillier"] == f"Une demi-page, avec la photo du conseil. · Communiqué\u00a0: {RELEASE}"
    assert notes["Salomé Kerbrat"] == f"Communiqué\u00a0: {RELEASE}"
    assert len(press.coverage()) == 14

    (mailing,) = (row for row in app.outbox.mailings() if RELEASE in row.title)
    message = app.outbox.message_content(app.outbox.messages(mailing.id)[0].id)
    assert "deuxième version de sa charte" in " ".join(message.text.split())
    assert message.files[0].is_pdf
    assert app.annual_report.report(2026).value("press_messages") == 1


def test_a_file_keeps_its_contacts_articles_and_sent_release(tmp_path: Path) -> None:
    with closing(bootstrap.open_association(unpack_file("cluster", tmp_path), Settings())) as app:
        check_press_data(app)


@pytest.mark.postgresql
def test_a_server_keeps_its_contacts_articles_and_sent_release(server: str) -> None:
    url = restore_dump(server, customise_template("Presse", "[communiqué]"))
    with closing(bootstrap.open_association(url, Settings())) as app:
        check_press_data(app)


@pytest.mark.parametrize(
    ("body", "expected"),
    [
        ("Chers amis,\n\n[communiqué]\n\nÀ bientôt", "Chers amis,\n\nÉcrivez ici votre message.\n\nÀ bientôt"),
        ("{% if embargo %}Attention{% endif %}\n\n[communiqué]", "{{ greeting }}\n\nÉcrivez ici votre message.\n"),
    ],
    ids=["plain text", "text about the embargo"],
)
def test_a_customised_template_keeps_what_needs_no_release(tmp_path: Path, body: str, expected: str) -> None:
    file = unpack_file("cluster", tmp_path, customise_template("Info : {{ release }}", body))
    with closing(bootstrap.open_association(file, Settings())) as app:
        letters = app.service(PressLettersService).build_letters()
    assert (letters.subject, letters.body) == ("Communiqué de l’association {{ association }}", expected)
