"""Test the link for enrolling or paying online in the letters about dues."""

import io
from datetime import date

import pytest
import zxingcpp

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError, UserError
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from tests.helpers.pdf.pdf_samples import render_grey_page
from tests.helpers.renewing_club import RenewingClub

LINK = "https://www.example.org/associations/chorale-la-cle-des-champs/adhesions/adhesion-saison-2027-2028?a=1&b=2"


def save_link(app: Application, link: str) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(
            version=detail.version, territory=detail.territory, enrolment_url=link, iban="FR7699999000010001234567809"
        )
    )


@pytest.mark.parametrize("kind", ["renewal", "call", "reminder"])
def test_a_letter_about_dues_gives_the_link_and_its_qr_code(app: Application, kind: str) -> None:
    club = RenewingClub(app)
    club.open_next_season()
    save_link(app, LINK.removeprefix("https://"))
    letters = {
        "renewal": app.dues_letters.prepare_renewals(2027, [club.anne]),
        "call": app.dues_letters.prepare_calls(2026, [club.paul]),
        "reminder": app.dues_letters.prepare_reminders([club.paul]),
    }[kind]

    email = letters.build_letter(letters.addressees[0], by_email=True)
    assert LINK in render_letter_text(email).splitlines()
    assert f'href="{LINK.replace("&", "&amp;")}"' in render_letter_html(email)
    assert "il vous suffit" not in render_letter_html(email)

    pdf = io.BytesIO()
    letters.write_pages(pdf, letters.addressees, ())
    codes = [code.text for code in zxingcpp.read_barcodes(render_grey_page(pdf.getvalue()))]
    assert LINK in codes
    assert len(codes) == 2  # the other code is for a bank transfer


@pytest.mark.parametrize(
    "text",
    ["voir le site", "club@example.org", "file:///C:/fiche.pdf", LINK + "x" * 200],
    ids=["words", "e-mail address", "local file", "too long"],
)
def test_a_text_that_is_no_usable_link_is_refused(app: Application, text: str) -> None:
    RenewingClub(app)
    with pytest.raises(UserError):
        save_link(app, text)


@pytest.mark.parametrize("is_removed", [False, True], ids=["kept", "removed"])
def test_opening_a_season_asks_once_whether_the_link_still_serves(app: Application, is_removed: bool) -> None:
    club = RenewingClub(app)
    save_link(app, LINK)
    questions: list[ActionQuestion] = []

    def answer(question: ActionQuestion) -> bool:
        questions.append(question)
        return is_removed

    with answering(answer):
        club.open_next_season()
        club.open_next_season()

    assert [(LINK in question.text, question.has_default) for question in questions] == [(True, False)]
    letters = app.dues_letters.prepare_renewals(2027, [club.anne])
    text = render_letter_text(letters.build_letter(letters.addressees[0], by_email=True))
    assert (LINK in text) is not is_removed


@pytest.mark.parametrize("is_priced", [False, True], ids=["same prices", "new prices"])
def test_a_season_without_new_prices_asks_about_the_link_at_its_first_letter(app: Application, is_priced: bool) -> None:
    club = RenewingClub(app)
    save_link(app, LINK)
    if is_priced:
        club.open_next_season()
    club.go_to(date(2027, 9, 5))
    questions: list[ActionQuestion] = []

    def send(party_id: int, *, is_link_right: bool) -> None:
        def answer(question: ActionQuestion) -> bool:
            questions.append(question)
            return not is_link_right

        letters = app.dues_letters.prepare_renewals(2027, [party_id])
        with answering(answer):
            queue_mailing(app, letters, {party_id: (Channel.PAPER,)}, enclosures=())

    if not is_priced:
        with pytest.raises(OperationCancelledError):
            send(club.anne, is_link_right=False)
    send(club.anne, is_link_right=True)
    send(club.michel, is_link_right=True)
    assert [LINK in question.text for question in questions] == ([] if is_priced else [True, True])
