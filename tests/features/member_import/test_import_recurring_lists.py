"""Test lists that are kept by hand and imported every month: no duplicates, and no manual correction lost."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
import xlsxwriter

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.errors import NotMemberListError
from secretariat.features.member_import.rows import ImportReport, MemberImportAction
from secretariat.features.members.commands import (
    AddMember,
    ChangeState,
    EditContact,
    EditMember,
    NewAddress,
    SetHeadcount,
)
from secretariat.features.members.fields.state_parsing import are_dues_statuses, parse_member_state
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import AddressKind, PartyKind, State
from secretariat.features.members_tab.member_display_status import STATUS_LABELS
from tests.helpers import member_imports
from tests.helpers.services.import_files import counts, create_association, names


class ListImporter:
    """Imports lists into a new association. ``importer[name]`` returns the member of that name."""

    def __init__(self, app: Application, folder: Path) -> None:
        self.app = create_association(app)
        self._folder = folder

    def import_lines(
        self, *lines: str, choices: dict[int, MemberImportAction] | None = None, end: str = "\n"
    ) -> ImportReport:
        path = self._folder / "liste.csv"
        path.write_text("\n".join(lines) + end, encoding="utf-8")
        source = self.app.imports.read_source(path)
        return member_imports.run(self.app, ImportMembers(source=source, mapping=source.mapping, choices=choices or {}))

    def __getitem__(self, name: str) -> MemberDetail:
        (row,) = (row for row in self.app.overview.rows() if row.name == name)
        return self.app.members.member(row.id)

    def correct(self, name: str, /, **typed: Any) -> None:
        self.app.members.edit_member(EditMember(party_id=self[name].id, version=None, **typed))

    def state(self, name: str) -> State:
        return next(row.state for row in self.app.overview.rows() if row.name == name)


pytestmark = pytest.mark.release  # imports of whole files


@pytest.fixture
def importer(app: Application, tmp_path: Path) -> ListImporter:
    return ListImporter(app, tmp_path)


PEOPLE_HEADER = "Nom;Prénom;E-mail;Téléphone;Ville;Taille"
JEAN = "Dupond;Jean;j@example.org;0545123401;Lyon;M"
NEWCOMER = "Neuf;Zoé;;;Pau;S"


@pytest.mark.parametrize(
    "typed",
    [
        {"last_name": "Dupont"},
        {"email": ""},
        {"phone": ""},
        {"extra": {"Taille": "XL"}},
        {"extra": {}},
        {"last_name": "Dupont", "email": "jean@example.org", "phone": "0545123499", "city": "Brest"},
    ],
    ids=str,
)
def test_a_manual_correction_survives_the_next_import_and_the_member_is_still_recognised(
    importer: ListImporter, typed: dict[str, Any]
) -> None:
    importer.import_lines(PEOPLE_HEADER, JEAN)
    party_id = importer["Jean Dupond"].id
    importer.correct("Jean Dupond", **typed)
    before = importer.app.members.member(party_id)

    for lines in ((JEAN,), (JEAN, NEWCOMER)):
        assert "doubtful" not in counts(importer.import_lines(PEOPLE_HEADER, *lines))
        assert importer.app.members.member(party_id) == before
    assert len(names(importer.app)) == 2


@pytest.mark.parametrize("counted", ["", "01/02/2024"])
def test_a_headcount_that_was_corrected_stays(importer: ListImporter, counted: str) -> None:
    importer.import_lines("Société;Ville;Effectif;Date de l’effectif", f"Alpha;Niort;41;{counted}")
    today = importer.app.store.clock.today("Europe/Paris")
    importer.app.members.set_headcount(SetHeadcount(party_id=importer["Alpha"].id, count=45, counted_on=today))

    report = importer.import_lines("Société;Ville;Effectif", "Alpha;Niort;41", "Beta;Pau;3")
    assert counts(report) == {"unchanged": 1, "new": 1}
    assert report.warnings == 1


FIRM_HEADER = "Société;Contact;Fonction;E-mail du contact;Ville;Domaines;Statut;Adresse de facturation"
ALPHA = "Alpha;Jean Dupond;Gérant;j@example.org;Niort;Bois;Actif;1 rue A"
MANUAL_EDITS: dict[str, Callable[[Any, MemberDetail], object]] = {
    "a contact renamed": lambda members, firm: members.edit_contact(
        EditContact(contact_id=firm.contacts[0].id, last_name="Dupont")
    ),
    "a contact changed": lambda members, firm: members.edit_contact(
        EditContact(contact_id=firm.contacts[0].id, function="Président", email="jd@example.org")
    ),
    "a contact removed": lambda members, firm: members.remove_contact(firm.contacts[0].id),
    "a domain erased": lambda members, firm: members.edit_member(
        EditMember(party_id=firm.id, version=None, domains=())
    ),
    "another address": lambda members, firm: members.edit_member(
        EditMember(party_id=firm.id, version=None, addresses=(NewAddress(kind=AddressKind.BILLING, street="9 rue B"),))
    ),
    "a suspension": lambda members, firm: members.change_state(
        ChangeState(party_id=firm.id, state=State.SUSPENDED, since=firm.membership.state_since, decided_by="CA")
    ),
}


@pytest.mark.parametrize("name", MANUAL_EDITS)
def test_importing_the_same_line_again_keeps_manual_edits_to_contacts_addresses_and_state(
    importer: ListImporter, name: str
) -> None:
    importer.import_lines(FIRM_HEADER, ALPHA)
    MANUAL_EDITS[name](importer.app.members, importer["Alpha"])
    before = importer["Alpha"]

    for more in ((), ("Zêta;;;;Pau;;;",)):
        assert "changed" not in counts(importer.import_lines(FIRM_HEADER, ALPHA, *more))
        assert importer["Alpha"] == before


def test_a_renamed_contact_is_still_updated_by_a_later_list(importer: ListImporter) -> None:
    importer.import_lines(FIRM_HEADER, ALPHA)
    MANUAL_EDITS["a contact renamed"](importer.app.members, importer["Alpha"])
    importer.import_lines(FIRM_HEADER, ALPHA.replace("Gérant", "Directeur"))
    assert [(contact.name, contact.function) for contact in importer["Alpha"].contacts] == [
        ("Jean Dupont", "Directeur")
    ]


def test_a_corrected_address_is_kept_whole_unless_the_line_is_merged(importer: ListImporter) -> None:
    headers = "Société;E-mail;Adresse;CP;Ville"
    importer.import_lines(headers, "Alpha;a@example.org;1 rue A;79000;Niort")
    importer.correct("Alpha", street="9 rue B")

    moved_line = "Alpha;a@example.org;5 rue C;29200;Brest"
    importer.import_lines(headers, moved_line)
    assert (importer["Alpha"].street, importer["Alpha"].city) == ("9 rue B", "Niort")

    importer.import_lines(headers, moved_line, choices={2: MemberImportAction.MERGE})
    assert (importer["Alpha"].street, importer["Alpha"].city) == ("5 rue C", "Brest")


def test_a_line_that_fits_two_namesakes_is_asked_about(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;CP;Né le", "Martin;Jean;79000;01/01/1950", "Martin;Jean;79000;01/01/1990")
    assert counts(importer.import_lines("Nom;Prénom;CP;E-mail", "Martin;Jean;79000;j@example.org")) == {"doubtful": 1}


def test_cells_that_hold_two_values_are_split_into_their_fields(importer: ListImporter) -> None:
    importer.import_lines(
        "Nom;Prénom;Adresse;E-mail;Entrée",
        "Mme PETIT;Sophie;1 rue A 79000 Niort;a@example.org ou b@example.org;janv-15",
        "FABRE (décédé);Luc;3 rue Haute 01100 Oyonnax / été : 8 quai Sud 83000 Toulon;;",
    )

    sophie = importer["Sophie PETIT"]
    luc = importer["Luc FABRE"]
    assert (sophie.civility, sophie.email, sophie.extra["second_email"]) == ("Mme", "a@example.org", "b@example.org")
    assert date(2015, 1, 1) in [row.joined_on for row in importer.app.overview.rows()]
    assert luc.street == "3 rue Haute"
    assert luc.city == "Oyonnax"
    assert importer.state("Luc FABRE") == State.DECEASED
    assert "8 quai Sud 83000 Toulon" in luc.notes


def test_a_foreign_town_with_its_postcode_and_country_is_parsed(importer: ListImporter) -> None:
    importer.import_lines("Société;CP Ville;Effectif", "Léman;1204 Genève (Suisse);env. 15")
    firm = importer["Léman"]
    assert (firm.postcode, firm.city, firm.country) == ("1204", "Genève", "CH")


def test_an_approximate_headcount_is_parsed(importer: ListImporter) -> None:
    importer.import_lines("Société;CP Ville;Effectif", "Léman;1204 Genève (Suisse);env. 15")
    assert 15 in [row.headcount for row in importer.app.overview.rows()]


def import_numbered_firms(importer: ListImporter) -> ImportReport:
    """Import five firms, of which the last two have the number 5, and a person with the number 8."""
    firms = (f"{number};Firme {letter};Vidal;Jean" for number, letter in zip("12355", "ABCDE", strict=True))
    return importer.import_lines("N°;Entreprise;Nom du responsable;Prénom du responsable", *firms, "8;;Aubert;Claire")


def test_a_numbered_person_among_firms_is_a_member(importer: ListImporter) -> None:
    assert counts(import_numbered_firms(importer)) == {"new": 6}
    assert importer["Claire Aubert"].kind is PartyKind.PERSON


def test_only_a_duplicate_number_is_replaced(importer: ListImporter) -> None:
    import_numbered_firms(importer)
    assert sorted(row.number for row in importer.app.overview.rows()) == ["1", "2", "3", "5", "8", "9"]


def test_a_merge_choice_is_remembered_for_later_lists(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Ville", "Dupont;Jean;Lyon")
    assert counts(
        importer.import_lines("Nom;Prénom;Ville", "Dupond;Jean;Lyon", choices={2: MemberImportAction.MERGE})
    ) == {"doubtful": 1}
    assert counts(importer.import_lines(PEOPLE_HEADER, JEAN, NEWCOMER)) == {"changed": 1, "new": 1}
    assert importer["Jean Dupont"].email == "j@example.org"


def test_importing_an_older_file_again_reverts_nothing(importer: ListImporter) -> None:
    for town in ("Niort", "Pau", "Niort"):
        report = importer.import_lines("Société;E-mail;Ville", f"Alpha;a@example.org;{town}")
    assert report.was_imported
    assert importer["Alpha"].city == "Pau"


def test_a_skipped_line_is_not_created_when_its_file_is_imported_again(importer: ListImporter) -> None:
    importer.import_lines(PEOPLE_HEADER, JEAN, NEWCOMER, choices={3: MemberImportAction.SKIP})
    assert counts(importer.import_lines(PEOPLE_HEADER, JEAN, NEWCOMER)) == {"unchanged": 1, "doubtful": 1}
    assert names(importer.app) == ["Jean Dupond"]


@pytest.mark.parametrize(
    ("headers", "first", "second", "status"),
    [
        ("Ville;Portable", "Niort;0612345601", "Lille;0612345602", "doubtful"),
        ("E-mail;Né le", "m@example.org;01/02/1950", "m@example.org;03/04/2012", "doubtful"),
        ("E-mail;Né le", "a@example.org;01/02/1950", "b@example.org;01/02/1950", "changed"),
        ("E-mail;Portable", "a@example.org;0612345601", "b@example.org;0612345601", "changed"),
    ],
)
def test_a_namesake_is_doubtful_unless_the_birth_date_or_mobile_matches(
    importer: ListImporter, headers: str, first: str, second: str, status: str
) -> None:
    importer.import_lines(f"Nom;Prénom;{headers}", f"Martin;Jean;{first}")
    assert counts(importer.import_lines(f"Nom;Prénom;{headers}", f"Martin;Jean;{second}")) == {status: 1}


def test_a_family_that_shares_everything_is_not_asked_about(importer: ListImporter) -> None:
    lines = (f"Aubert;{first};f@example.org;0545123401;Niort;" for first in ("Claire", "Marc", "Léo", "Léa"))
    assert counts(importer.import_lines(PEOPLE_HEADER, *lines)) == {"new": 4}


@pytest.mark.parametrize("typed", ["MARTIN P.", "Sylvie Rou", "Mme Roux"])
def test_an_abbreviated_or_misspelt_name_is_doubtful(importer: ListImporter, typed: str) -> None:
    importer.import_lines("Nom;Prénom;Ville", "Martin;Paul;Niort", "Roux;Sylvie;Niort")
    assert counts(importer.import_lines("Nom et prénom;Taille", f"{typed};M")) == {"doubtful": 1}


def test_a_firm_with_and_without_its_legal_form_is_one(importer: ListImporter) -> None:
    importer.import_lines(
        "Société;Contact;Ville", "SARL Boulons Réunis;Jean Vidal;Niort", "Boulons Réunis;Pierre Durand;"
    )
    assert [contact.name for contact in importer["SARL Boulons Réunis"].contacts] == ["Jean Vidal", "Pierre Durand"]


def test_a_new_contacts_email_and_phone_do_not_overwrite_the_firms(importer: ListImporter) -> None:
    importer.import_lines("Société;E-mail;Tél;Ville", "Tilleul;contact@tilleul.example;0545123401;Niort")
    importer.import_lines("Société;Contact;E-mail;Tél", "Tilleul;Max Roy;stagiaire@example.org;")
    firm = importer["Tilleul"]
    assert (firm.email, firm.contacts[0].email) == ("contact@tilleul.example", "stagiaire@example.org")

    importer.import_lines(
        "Société;Contact;E-mail;Tél;Ville", "Tilleul;Max Roy;accueil@tilleul.example;0612345601;Niort"
    )
    firm = importer["Tilleul"]
    assert (firm.email, firm.phone) == ("accueil@tilleul.example", "+33545123401")
    assert firm.contacts[0].phone == "+33612345601"


def test_a_repeated_line_adds_its_extra_values_to_the_first(importer: ListImporter) -> None:
    importer.import_lines(
        "Nom;Prénom;Tél;Activité;Remarque", "Martin;Jean;;Judo;", "Martin;Jean;0612345601;Yoga;allergie"
    )
    jean = importer["Jean Martin"]
    assert (jean.phone, jean.extra) == ("+33612345601", {"Activité": "Judo"})
    assert jean.notes.splitlines() == ["allergie", "Activité\u00a0: Yoga"]


def test_two_columns_with_one_header_become_two_custom_fields(importer: ListImporter) -> None:
    importer.import_lines("Société;Activité;Activité;Tél", "Alpha;Judo;Yoga;05 45 12 34 01, 05 45 12 34 02")
    assert importer["Alpha"].extra == {"Activité": "Judo", "Activité (2)": "Yoga"}


def test_the_second_phone_of_a_cell_goes_to_the_notes(importer: ListImporter) -> None:
    importer.import_lines("Société;Activité;Activité;Tél", "Alpha;Judo;Yoga;05 45 12 34 01, 05 45 12 34 02")
    assert "05 45 12 34 02" in importer["Alpha"].notes


def test_a_new_address_clears_the_remaining_parts_of_the_old_one(importer: ListImporter) -> None:
    headers = "Société;E-mail;Adresse;Complément;CP;Ville"
    importer.import_lines(
        headers, "Alpha;a@example.org;1 rue A;Bât. C;69001;Lyon", "Beta;b@example.org;2 rue B;;69001;Lyon"
    )
    importer.import_lines(headers, "Alpha;a@example.org;8 route de Brest;;29000;Quimper", "Beta;b@example.org;;;;Paris")
    assert (importer["Alpha"].building, importer["Beta"].postcode) == ("", "")


def test_section_titles_apply_to_the_lines_below_and_totals_create_no_member(importer: ListImporter) -> None:
    report = importer.import_lines(
        "N°;Nom;Prénom;Adresse;Ville;Points",
        "ADULTES;;;;;",
        "17;Garcia;Inès;7 rue Bara;Niort;30",
        "12;Garcia;Hugo;idem;;30",
        ";Sous-total Niort;;;;60",
        "ANCIENS MEMBRES (partis);;;;;",
        "31;Moreau;Denis;;Pau;",
        ";Total;3;;;",
        ";Reste à encaisser;;;;30",
    )

    assert names(importer.app) == ["Hugo Garcia", "Inès Garcia", "Denis Moreau"]
    assert all(line.handling for line in report.lines if line.reasons)
    assert "ADULTES" in report.lines[0].reasons[1]
    assert "section" in report.lines[0].reasons[1]

    hugo = importer["Hugo Garcia"]
    assert (hugo.street, hugo.city, hugo.extra["Section"]) == ("7 rue Bara", "Niort", "ADULTES")
    assert hugo.membership is not None
    assert hugo.membership.number == "12"
    assert (importer.state("Hugo Garcia"), importer.state("Denis Moreau")) == (State.ACTIVE, State.RESIGNED)


def test_dashes_placeholder_words_and_subtotals_are_not_read_as_names(importer: ListImporter) -> None:
    report = importer.import_lines(
        "N°;Entreprise;Nom;Prénom;Adresse;CP;Ville;Mail",
        "1;Alpha SAS;M. Roux;;-;CH-1003;Lausanne;a@example.org",
        ";Sous-total;8;;;;;",
        "2;-;Benali;Karim;;42000;Firminy;",
        "3;Particulier;Leroy;Anne;;;;",
        "4;Alpha;;;;;;b@example.org",
    )

    assert [bool(line.handling) for line in report.lines] == [False, True, False, False, False]
    assert {importer[name].kind for name in ("Karim Benali", "Anne Leroy")} == {PartyKind.PERSON}
    alpha = importer["Alpha SAS"]
    assert (alpha.contacts[0].last_name, alpha.street, alpha.postcode, alpha.country) == ("Roux", "", "1003", "CH")

    # « Alpha » may be the « Alpha SAS » of the first line.
    assert report.lines[-1].needs_choice


def test_the_order_of_an_undated_member_needs_no_warning(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Ville", "Moreau;Denis;Pau")
    report = importer.import_lines("Date de la commande;Nom;Prénom", "03/09/2026;Moreau;Denis", "03/09/2026;Adam;Lucie")
    assert [len(line.warnings) for line in report.lines] == [0, 0]


FIRMS = ("Alpha", "Brume", "Cèdre", "Dune", "Écume")


def test_line_numbers_are_not_used_to_match_members(importer: ListImporter) -> None:
    for firms in (FIRMS, ("Abeille", *FIRMS)):
        report = importer.import_lines(
            "N°;Société;Ville", *(f"{rank};{name};Pau" for rank, name in enumerate(firms, start=1))
        )
    assert (report.new, report.unchanged, len(report.notes)) == (1, 5, 1)


def test_a_line_with_another_members_number_is_offered_the_member_of_its_name(importer: ListImporter) -> None:
    importer.import_lines("N°;Société;Ville", "1;Alpha;Pau", "2;Brume;Pau", "3;Dune;Pau")
    report = importer.import_lines(
        "N°;Société;Ville", "1;Brume;Pau", "3;Dune;Pau", choices={2: MemberImportAction.SKIP}
    )
    duplicate = report.lines[0].duplicate
    assert duplicate is not None
    assert duplicate.name == "Brume"


def test_approximate_firm_names_are_doubtful_unless_the_town_differs(importer: ListImporter) -> None:
    firms = ("Fonderie Roux;Bourg-en-Bresse", "Laboratoire Hubert Curien;Pau", "École des Mines d’Alès;Saint-Étienne")
    importer.import_lines("Société;Ville", *firms, "Garage Martin;Niort")
    recalled = ("Fonderie Roux SA;Bourg", "Labo Hubert Curien;", "Ecole des mines;St Etienne", "Garage Martin Fils;Pau")
    assert [line.needs_choice for line in importer.import_lines("Société;Ville", *recalled).lines] == [
        True,
        True,
        True,
        False,
    ]


def test_a_firm_in_capitals_without_details_is_not_read_as_a_section_title(importer: ListImporter) -> None:
    headers = "Société;Contact;Ville"
    lines = ("Acier;Luc Roy;Lyon", "Bois;Eva Gil;Lille", "Carton;Max Rey;Vienne")
    assert importer.import_lines(headers, lines[0], "SNF;;", "Dumas Frères;;", *lines[1:]).to_create == 5
    assert importer.import_lines(headers, lines[0], "SNF;;", *lines[1:]).unchanged == 4


def test_a_person_who_is_already_the_contact_of_a_firm_gets_a_warning(importer: ListImporter) -> None:
    importer.import_lines("Société;Contact;Ville", "Acier;Luc Roy;Lyon", "Bois;Eva Gil;Lille", "Carton;Max Rey;Vienne")
    (line,) = importer.import_lines("Nom;Prénom", "Roy;Luc").lines
    assert "Acier" in line.warnings[0]


def test_a_column_exported_as_a_custom_field_is_imported_as_one(importer: ListImporter) -> None:
    importer.import_lines("Société;Champ\u00a0: Date de la commande", "Alpha;03/09/2026")
    assert importer["Alpha"].extra == {"Date de la commande": "03/09/2026"}


MIXED_LIST = (
    "Adhérent;Adresse 1;Adresse 2;Année d’adhésion;Statut",
    "Jean Dupont;Rés. Les Pins;12 rue Hoche;2015;Actif",
    "Boulangerie Martin;;;;Bienfaiteur",
    "Anne Le Bihan;;;;Décédée",
    "Saint-Gobain;;;;Bienfaiteur",
    "Cycles SA;;;;",
)


def test_people_are_told_from_firms_in_a_member_column(importer: ListImporter) -> None:
    importer.import_lines(*MIXED_LIST)
    people = [row.name for row in importer.app.overview.rows() if row.kind is PartyKind.PERSON]
    assert sorted(people) == ["Anne Le Bihan", "Jean Dupont"]


def test_a_status_column_marks_the_deceased(importer: ListImporter) -> None:
    importer.import_lines(*MIXED_LIST)
    assert importer.state("Anne Le Bihan") is State.DECEASED


def test_a_person_in_a_mixed_list_gets_the_street_and_the_joining_year(importer: ListImporter) -> None:
    importer.import_lines(*MIXED_LIST)
    jean = importer["Jean Dupont"]
    assert jean.street == "12 rue Hoche"
    assert jean.membership is not None
    assert jean.membership.joined_on == date(2015, 1, 1)


def test_a_town_hall_in_a_list_of_people_is_an_organisation(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Né le", "France;Marie;01/01/2001", "Mairie de Bron;;")
    assert importer["Mairie de Bron"].kind is PartyKind.ORGANISATION


def test_another_last_name_with_the_same_first_name_and_birth_date_is_doubtful(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Né le", "France;Marie;01/01/2001", "Mairie de Bron;;")
    report = importer.import_lines("Nom;Prénom;Né le", "Legrand;Marie;01/01/2001", "Legrand;Hugo;01/01/2001")
    assert [line.needs_choice for line in report.lines] == [True, False]


def test_a_second_list_below_the_first_creates_no_member_from_its_title(importer: ListImporter) -> None:
    importer.import_lines(
        "Société;Contact;Ville", "Acier;Luc Roy;Lyon", "Individuels;;", "Nom;Prénom;Mail", "Adam;Luc;"
    )
    assert names(importer.app) == ["Acier"]


def test_a_second_list_to_the_right_of_the_first_gives_a_note(importer: ListImporter) -> None:
    assert "droite" in importer.import_lines("Nom;Prénom;;Nom;Prénom", "Adam;Luc;;Marin;Eva").notes[0]


def test_values_typed_for_a_new_member_are_protected_until_a_line_is_merged(importer: ListImporter) -> None:
    importer.import_lines("Société;Ville", "Alpha;Pau")
    category = importer.app.members.categories()[0].id
    importer.app.members.add_member(
        AddMember(
            kind=PartyKind.ORGANISATION,
            name="Main",
            category_id=category,
            email="bon@example.org",
            headcount=7,
            postcode="42300",
            city="Roanne",
        )
    )

    lines = ("Société;E-mail;Effectif;Ville;CP", "Main;vieux@example.org;3;Roanne;42300")
    assert importer.import_lines(*lines).lines[0].is_held
    main = importer["Main"]
    assert (main.email, main.headcounts[0].count) == ("bon@example.org", 7)

    importer.import_lines(*lines, choices={2: MemberImportAction.MERGE})
    importer.import_lines(lines[0], "Main;neuf@example.org;4;;42300")
    assert (importer["Main"].email, importer["Main"].headcounts[0].count) == ("neuf@example.org", 4)


def test_a_siret_that_belongs_to_another_member_is_doubtful_and_renames_nobody(importer: ListImporter) -> None:
    importer.import_lines(
        "Société;SIRET;Ville", "Ancre Réseaux;73282932000074;Bressuire", "Ancre Médias;55210055400013;Niort"
    )
    assert importer.import_lines("Société;SIRET;Ville", "Ancre Médias;73282932000074;Niort").lines[0].needs_choice
    assert importer["Ancre Réseaux"].city == "Bressuire"


def test_a_list_that_corrects_the_name_of_one_of_a_firms_contacts_creates_no_duplicate(importer: ListImporter) -> None:
    headers = "Société;Nom;Prénom;Fonction;Mail;Ville"

    # Eva is a second contact of the firm above her. Tom, in another town, is a member.
    importer.import_lines(headers, "Acier;Roy;Luc;DG;royer@example.org;Lyon", ";Gil;Eva;RH;;", ";Seul;Tom;;;Nice")
    importer.import_lines(headers, "Acier;Royer;Luc;DG;royer@example.org;Lyon")
    assert names(importer.app) == ["Acier", "Tom Seul"]
    assert [contact.name for contact in importer["Acier"].contacts] == ["Luc Royer", "Eva Gil"]


FORM_ANSWERS = (
    "Votre nom;Votre prénom;Nom de votre entreprise;Adresse;Date d’adhésion",
    "Martin;Jean;;50 av Brune;05/03/2019",
    "Martin;Jean;;7 rue Neuve;12/13/2020",
    "Roy;Eva;Acier;;01/09/2020",
    "Gil;Max;Bois;;02/10/2021",
    "Ott;Ana;Cuir;;07/01/2018",
)


def test_namesakes_in_two_streets_stay_separate(importer: ListImporter) -> None:
    assert importer.import_lines(*FORM_ANSWERS).to_create == 5


def test_one_invalid_date_keeps_the_french_order(importer: ListImporter) -> None:
    importer.import_lines(*FORM_ANSWERS)
    membership = importer["Acier"].membership
    assert membership is not None
    assert membership.joined_on == date(2020, 9, 1)


def test_active_and_death_columns_set_the_state(importer: ListImporter) -> None:
    headers = "Nom;Prénom;Ville;Actif;Décédé le"
    importer.import_lines(
        headers,
        "Adam;Luc;Pau;oui;",
        "Brun;Eva;Pau;non;",
        "Colin;Max;Pau;non;03/04/2025",
        "Fait à Lyon le 3/12/2026;;La secrétaire;;",
    )

    # The signature line at the bottom creates no member.
    states = [row.state for row in importer.app.overview.rows()]
    assert states == [State.ACTIVE, State.RESIGNED, State.DECEASED]

    # A date of death outweighs « oui », also for an existing member.
    importer.import_lines(headers, "Adam;Luc;Pau;oui;01/05/2027")
    assert importer.state("Luc Adam") is State.DECEASED


def test_a_line_that_was_left_out_is_asked_about_next_month(importer: ListImporter) -> None:
    importer.import_lines("Société;Ville", "Alpha;Pau", "Omega;Pau", choices={3: MemberImportAction.SKIP})
    report = importer.import_lines("Société;Ville", "Omega;Pau", "Brume;Pau")
    assert [line.needs_choice for line in report.lines] == [True, False]


def test_a_shortened_town_name_does_not_change_the_stored_address(importer: ListImporter) -> None:
    importer.import_lines(
        "Société;E-mail;CP;Ville", "Alpha;a@example.org;43000;Le Puy-en-Velay", "Brume;;1000;Bruxelles"
    )
    assert importer.import_lines("Société;E-mail;Ville", "Alpha;a@example.org;Le Puy (43)").unchanged == 1


def test_a_belgian_postcode_with_its_town_gives_the_country(importer: ListImporter) -> None:
    importer.import_lines(
        "Société;E-mail;CP;Ville", "Alpha;a@example.org;43000;Le Puy-en-Velay", "Brume;;1000;Bruxelles"
    )
    assert importer["Brume"].country == "BE"


def test_of_several_yearly_headcount_columns_the_latest_is_stored_under_its_year(importer: ListImporter) -> None:
    importer.import_lines("Société;Effectif", "Alpha;306")
    importer.import_lines("Société;Effectif 2018;Effectif 2019", "Alpha;10;12")
    assert [(headcount.counted_on.year, headcount.count) for headcount in importer["Alpha"].headcounts] == [
        (2027, 306),
        (2019, 12),
    ]


def test_a_list_of_people_with_birth_dates_and_employers_gives_a_note_about_the_employer_column(
    importer: ListImporter,
) -> None:
    report = importer.import_lines("Nom;Prénom;Entreprise;Date de naissance", "Adam;Luc;Acier;01/01/1980")
    assert "Entreprise" in report.notes[0]


def test_a_skipped_line_is_applied_in_full_when_merged_later(importer: ListImporter) -> None:
    importer.import_lines("Société;Ville", "Abeille;Pau")
    lines = ("Société;Ville", "Abeille;Nice", "Brume;Pau")
    importer.import_lines(*lines, choices={2: MemberImportAction.SKIP})
    importer.import_lines(*lines, choices={2: MemberImportAction.MERGE})
    assert importer["Abeille"].city == "Nice"


def test_words_that_only_resemble_a_departure_or_a_remark_exclude_no_member(
    importer: ListImporter, tmp_path: Path
) -> None:
    lines = (
        "Adhérents 2026 (hors démissionnaires et radiés);;;;",
        "Société;Statut;CP;Mail;Points",
        "Alpha;Nouveau;64000;;5",
        "Brume;Ancien;64000;;5",
        "Légende Automobiles;Nouveau;64000;;5",
        "Total encaissé;;;;15",
    )
    (tmp_path / "points.csv").write_text("\n".join(lines), encoding="utf-8")
    member_imports.import_file(importer.app, tmp_path / "points.csv", {"Points": "skip"})
    assert [row.state for row in importer.app.overview.rows()] == [State.ACTIVE] * 3


def test_a_person_with_a_dash_as_firm_or_another_email_domain_is_not_a_contact_of_the_firm_above(
    importer: ListImporter,
) -> None:
    lines = (
        "Acier;Roy;Luc;DG;luc@acier.example;Lyon",
        ";Seul;Tom;Consultant;tom@example.org;",
        "Bois;Rey;Max;DG;;Lille",
        "-;Benali;Karim;Retraité;;",
    )
    assert importer.import_lines("Société;Nom;Prénom;Fonction;Mail;Ville", *lines).to_create == 4


def test_a_deleted_member_is_asked_about_and_a_member_missing_from_the_list_is_named(importer: ListImporter) -> None:
    importer.import_lines("Société;Ville", *(f"{name};Pau" for name in (*FIRMS, "Zut")))
    importer.app.members.delete_members([importer["Zut"].id])
    report = importer.import_lines("Société;Ville", *(f"{name};Pau" for name in (*FIRMS[1:], "Zut")))
    assert report.to_create == 0
    assert report.lines[-1].needs_choice
    assert "Alpha" in report.notes[0]


def test_a_warning_given_by_an_earlier_import_is_not_repeated(importer: ListImporter) -> None:
    headers = "Société;Contact;Effectif;Adhérent depuis;Remarque"
    assert importer.import_lines(headers, "Alpha;Anne Roy;41;avant 2009;au CA").warnings == 1

    # The unreadable date gives no second warning.
    (line,) = importer.import_lines(headers, "Alpha;Anne Roy;45;avant 2009;à rappeler").lines
    assert line.warnings == ()
    assert sorted(difference.after for difference in line.differences) == ["45", "à rappeler"]

    # A new reason still gives one.
    (line,) = importer.import_lines(headers, "Alpha;Max Moulin;45;avant 2009;").lines
    assert "Anne Roy reste représentant titulaire" in line.warnings[0]


def test_representative_who_stays_can_be_replaced_by_the_one_in_the_file(importer: ListImporter) -> None:
    importer.import_lines("Société;Contact", "Alpha;Anne Roy")
    (line,) = importer.import_lines("Société;Contact", "Alpha;Max Moulin").lines
    assert line.is_held

    importer.import_lines("Société;Contact", "Alpha;Léa Brun", choices={line.key: MemberImportAction.MERGE})
    assert [row.name for row in importer["Alpha"].contacts if row.roles] == ["Léa Brun"]


def test_a_section_title_does_not_change_the_state_of_an_existing_member(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Ville", "Moreau;Denis;Pau")
    importer.import_lines("Nom;Prénom;Ville", "Adam;Lucie;Pau", "Cler;Tom;Pau", "Ont démissionné;;", "Moreau;Denis;Pau")
    assert importer.state("Denis Moreau") is State.ACTIVE


def test_a_person_without_a_firm_in_a_list_of_firms_becomes_a_member_on_request(importer: ListImporter) -> None:
    lines = ("Société;Contact;Fonction;Ville", "Alpha;Jean Vidal;Gérant;Niort", ";Yves Colin;retraité;Pau")
    assert importer.import_lines(*lines, choices={3: MemberImportAction.CREATE}).to_create == 2
    assert (importer["Yves Colin"].kind, importer["Yves Colin"].city) == (PartyKind.PERSON, "Pau")


def test_firms_among_people_and_people_among_firms_are_recognised_by_their_names(importer: ListImporter) -> None:
    importer.import_lines(
        "Nom;Ville", "AUBERT Claire;Niort", "MARTIN Paul;Niort", "LE GALL Anne;Pau", "Boulangerie du Port;Pau"
    )
    importer.import_lines("Nom;CP", "Alpha;16000", "Mr Bricolage;17000", "M. et Mme Dupont;79000")
    organisations = {row.name for row in importer.app.overview.rows() if row.kind is PartyKind.ORGANISATION}
    assert sorted(organisations) == ["Alpha", "Boulangerie du Port", "Mr Bricolage"]


def test_a_second_list_with_other_headers_below_the_first_is_left_out_with_a_reason(importer: ListImporter) -> None:
    first = ("Nom;Prénom;Ville", "Aubert;Claire;Niort", "Martin;Paul;Lyon")
    report = importer.import_lines(
        *first, "NOM;PRENOM;COMMUNE", "Roux;Eve;Pau", "Société;Contact;Téléphone", "Garage;Eve;0545"
    )
    assert names(importer.app) == ["Claire Aubert", "Paul Martin", "Eve Roux"]
    assert "ligne 6" in report.lines[-1].reasons[0]


def test_a_truncated_last_line_is_left_out_with_a_note(importer: ListImporter) -> None:
    report = importer.import_lines("Nom;Prénom;Adresse;Ville", "Aubert;Claire;1 rue A;Niort", "Roux;Eve;14 av", end="")
    assert names(importer.app) == ["Claire Aubert"]
    assert "ligne 3" in report.notes[0]


def test_the_list_of_another_association_changes_neither_numbers_nor_categories(importer: ListImporter) -> None:
    headers = "N° adhérent;Nom;Prénom;E-mail;Catégorie"
    importer.import_lines(headers, "1;Aubert;Claire;c@example.org;Honneur")
    report = importer.import_lines(headers, "457;Aubert;Claire;c@example.org;Judoka", "1;Roux;Eve;;", "900;Blanc;Luc;;")
    assert "autre association" in report.notes[0]
    assert ("1", "Honneur") in [(row.number, row.category) for row in importer.app.overview.rows()]
    assert sorted(row.number for row in importer.app.overview.rows()) == ["1", "2", "3"]


def test_a_bank_statement_with_a_name_column_is_refused(importer: ListImporter) -> None:
    with pytest.raises(NotMemberListError, match="relevé"):
        importer.import_lines("Date;Nom;Référence;Montant;Solde", "02/01/2027;EDF;F12;-45,00;955,00")


def test_importing_the_exported_member_list_changes_nothing(importer: ListImporter) -> None:
    importer.import_lines("Nom;Prénom;Ville", "Aubert;Claire;Niort")
    headers = "N°;Organisation;Représentant;Ville;État;Cotisation 2027"
    report = importer.import_lines(headers, "0001;Claire Aubert;;Niort;À régler;45 € à venir")
    assert counts(report) == {"unchanged": 1}
    assert report.warnings == 0


@pytest.mark.usefixtures("importer")
def test_each_status_label_of_the_member_list_is_understood_by_the_import() -> None:
    for label in STATUS_LABELS.values():
        assert parse_member_state(_(label)) or are_dues_statuses([_(label)]), label


def test_reactivating_a_suspended_member_sets_no_joining_date(importer: ListImporter) -> None:
    for state in ("Suspendu", "Actif"):
        importer.import_lines("Société;Statut", f"Alpha;{state}")
    assert importer.app.overview.rows()[0].joined_on is None


def test_coloured_rows_and_comments_give_notes_but_alternating_stripes_do_not(
    importer: ListImporter, tmp_path: Path
) -> None:
    marks_by_row = {4: {"font_color": "#FF0000"}, 7: {"font_strikeout": True}}
    with xlsxwriter.Workbook(str(tmp_path / "a.xlsx")) as book:
        worksheet = book.add_worksheet()
        worksheet.write_row(0, 0, ("Société", "Ville"), book.add_format({"bg_color": "#2746A6"}))
        for row in range(1, 11):
            stripe = {"bg_color": "#EEEEEE"} if row % 2 else {}
            style = book.add_format(stripe | marks_by_row.get(row, {}))
            worksheet.write_row(row, 0, (f"Société {row}", "Niort"), style)
        worksheet.write_comment(2, 0, "décédé")

    struck, colours, comments = member_imports.import_file(importer.app, tmp_path / "a.xlsx").notes
    assert struck.endswith(" 8.")
    assert colours.endswith("lignes 5.")
    assert "commentaires" in comments
