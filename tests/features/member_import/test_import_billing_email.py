"""Test that a column of billing addresses gives the contact who receives invoices and reminders."""

import pytest

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportReport
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES, LETTER_RECIPIENT_ROLES
from tests.helpers import member_imports
from tests.helpers.services.import_files import create_association

DIRECTOR = "anne.aubert@altosoft.example"
ACCOUNTS = "compta@altosoft.example"


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    create_association(app)


def import_line(app: Application, cells: str, headers: str = "Email facturation") -> ImportReport:
    text = f"Raison sociale;Prénom contact;Nom contact;Email;{headers}\nAltosoft;Anne;Aubert;{DIRECTOR};{cells}\n"
    source = app.imports.read_source(text.encode())
    return member_imports.run(app, ImportMembers(source=source, mapping=source.mapping))


def load_recipients(app: Application) -> list[str]:
    """Return the addresses for letters, then for invoices."""
    with app.store.read() as unit:
        books = [
            load_addressees(unit.session, app.today, roles) for roles in (LETTER_RECIPIENT_ROLES, DUES_RECIPIENT_ROLES)
        ]
    return [addressee.email for book in books for addressee in book.values()]


@pytest.mark.parametrize(
    "header",
    [
        "Email facturation",
        "E-mail de facturation",
        "Mail compta",
        "Courriel comptabilité",
        "Email pour les factures",
        "Contact facturation",
        "Adresse de facturation",
        "Billing email",
    ],
)
def test_only_invoices_go_to_the_billing_address(app: Application, header: str) -> None:
    assert not import_line(app, ACCOUNTS, header).new_fields
    assert load_recipients(app) == [DIRECTOR, ACCOUNTS]


def test_a_known_member_gets_the_billing_address_and_follows_its_change(app: Application) -> None:
    import_line(app, "")
    for email in (ACCOUNTS, "factures@altosoft.example"):
        assert import_line(app, email).warnings == 0
        assert load_recipients(app) == [DIRECTOR, email]


def test_the_address_of_a_contact_adds_no_other(app: Application) -> None:
    import_line(app, DIRECTOR)
    (row,) = app.overview.rows()
    assert len(app.members.member(row.id).contacts) == 1


def test_a_named_contact_still_receives_the_invoices_and_the_line_says_so(app: Application) -> None:
    import_line(
        app,
        "Luc;Roy;Comptable;luc@altosoft.example",
        "Prénom référent;Nom référent;Fonction référent;Email référent",
    )

    (line,) = import_line(app, ACCOUNTS).lines

    assert load_recipients(app) == [DIRECTOR, "luc@altosoft.example"]
    assert "Luc Roy reçoit toujours les factures" in line.warnings[0]


@pytest.mark.parametrize("first_email", ["Email", "Email contact", "Email contact 1"])
def test_an_address_goes_to_the_contact_whose_number_it_has(app: Application, first_email: str) -> None:
    headers = f"Raison sociale;Contact 1;{first_email};Contact 2;Email contact 2"
    source = app.imports.read_source(f"{headers}\nAltosoft;Anne Aubert;{DIRECTOR};Paul Martin;{ACCOUNTS}\n".encode())

    assert source.mapping.keys[3:] == ("contact.2.name", "contact.2.email")


def test_the_address_of_a_contact_is_not_copied_to_the_company_even_by_a_second_import(app: Application) -> None:
    for city in ("", "Niort"):
        import_line(app, city, "Ville")
        (row,) = app.overview.rows()
        assert app.members.member(row.id).email == ""
        assert load_recipients(app) == [DIRECTOR, DIRECTOR]


def test_a_renamed_company_is_suspected_from_the_address_of_its_contact(app: Application) -> None:
    import_line(app, "")
    text = f"Raison sociale;Prénom contact;Nom contact;Email\nZenith;Anne;Aubert;{DIRECTOR}\n"
    source = app.imports.read_source(text.encode())
    (line,) = member_imports.run(app, ImportMembers(source=source, mapping=source.mapping)).lines
    assert "Même e-mail" in repr(line)
