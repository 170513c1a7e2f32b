"""Test the link for enrolling or paying online in the letters about dues."""

import io
from datetime import date

import pytest
import zxingcpp

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience
from secretariat.features.mail.letter_correspondence import LetterCorrespondence
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from tests.helpers.enrolment_sheets import print_sheets, read_pdf
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import render_grey_page
from tests.helpers.renewing_club import RenewingClub

LINK = "https://www.example.org/associations/chorale-la-cle-des-champs/adhesions/adhesion-saison-2027-2028?a=1&b=2"
SHORT_LINK = "https://example.org/adhesion"


def save_link(app: Application, link: str, year: int | None = None) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(
            version=detail.version,
            territory=detail.territory,
            enrolment_url=link,
            enrolment_url_year=year,
            iban="FR7699999000010001234567809",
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


def read_first_letter(letters: LetterCorrespondence) -> str:
    return render_letter_text(letters.build_letter(letters.addressees[0], by_email=True))


@pytest.mark.parametrize("year", [2026, 2027, None])
def test_the_papers_of_a_season_without_new_prices_give_no_link_of_another(app: Application, year: int | None) -> None:
    club = RenewingClub(app)
    save_link(app, SHORT_LINK, year)
    club.go_to(date(2027, 9, 5))
    papers = [
        read_pdf(print_sheets(app, SheetAudience.BLANK_PERSON)),
        read_first_letter(app.dues_letters.prepare_renewals(2027, [club.anne])),
        read_first_letter(app.dues_letters.prepare_renewal_notices(2027, [club.anne])),
    ]
    newcomer = add_person(app, "Karim Amar", joined_on=app.today)
    club.go_to(date(2027, 12, 5))
    papers.append(read_first_letter(app.dues_letters.prepare_reminders([newcomer])))

    assert [SHORT_LINK in text for text in papers] == [year != 2026] * len(papers)
    assert (SHORT_LINK in read_first_letter(app.dues_letters.prepare_reminders([club.paul]))) is (year != 2027)
