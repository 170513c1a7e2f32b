"""Lists that are kept by hand and come every month: nobody twice, nothing taken back, nobody's details to another."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from pathlib import Path
from typing import Any

import pytest
import xlsxwriter

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.member_import.errors import NotMemberListError
from secretariat.features.member_import.rows import ImportMembers, ImportReport, MemberImportAction
from secretariat.features.members.commands import (
    AddMember,
    ChangeState,
    EditContact,
    EditMember,
    NewAddress,
    SetHeadcount,
)
from secretariat.features.members.fields.enum_parsing import are_dues_statuses, parse_member_state
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import AddressKind, PartyKind, State
from secretariat.features.members_tab.member_display_status import STATUS_LABELS
from tests.helpers.services.import_files import counts, create_association, names


class Office:
    """An association into which lists are imported, one file each."""

    def __init__(self, app: Application, folder: Path) -> None:
        self.app = create_association(app)
        self._folder = folder

    def take(self, *lines: str, choices: dict[int, MemberImportAction] | None = None, end: str = "\n") -> ImportReport:
        path = self._folder / "liste.csv"
        path.write_text("\n".join(lines) + end, encoding="utf-8")
        source = self.app.imports.read_source(path)
        return self.app.imports.run(ImportMembers(source=source, mapping=source.mapping, choices=choices or {}))

    def __getitem__(self, name: str) -> MemberDetail:
        (row,) = (row for row in self.app.overview.rows() if row.name == name)
        return self.app.members.member(row.id)

    def correct(self, name: str, /, **typed: Any) -> None:
        self.app.members.edit_member(EditMember(party_id=self[name].id, version=None, **typed))

    def state(self, name: str) -> State:
        return next(row.state for row in self.app.overview.rows() if row.name == name)


pytestmark = pytest.mark.release  # imports of whole files


@pytest.fixture
def office(app: Application, tmp_path: Path) -> Office:
    return Office(app, tmp_path)


PEOPLE = "Nom;Prénom;E-mail;Téléphone;Ville;Taille"
JEAN = "Dupond;Jean;j@example.org;0545123401;Lyon;M"
NEW = "Neuf;Zoé;;;Pau;S"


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
def test_what_was_corrected_or_erased_by_hand_stays_and_the_member_is_still_known(
    office: Office, typed: dict[str, Any]
) -> None:
    office.take(PEOPLE, JEAN)
    party_id = office["Jean Dupond"].id
    office.correct("Jean Dupond", **typed)
    before = office.app.members.member(party_id)
    for lines in ((JEAN,), (JEAN, NEW)):
        assert "doubtful" not in counts(office.take(PEOPLE, *lines))
        assert office.app.members.member(party_id) == before
    assert len(names(office.app)) == 2


@pytest.mark.parametrize("counted", ["", "01/02/2024"])
def test_a_headcount_that_was_corrected_stays(office: Office, counted: str) -> None:
    office.take("Société;Ville;Effectif;Date de l’effectif", f"Alpha;Niort;41;{counted}")
    today = office.app.store.clock.today("Europe/Paris")
    office.app.members.set_headcount(SetHeadcount(party_id=office["Alpha"].id, count=45, counted_on=today))
    report = office.take("Société;Ville;Effectif", "Alpha;Niort;41", "Beta;Pau;3")
    assert (counts(report), report.warnings) == ({"unchanged": 1, "new": 1}, 1)


FIRM = "Société;Contact;Fonction;E-mail du contact;Ville;Domaines;Statut;Adresse de facturation"
ALPHA = "Alpha;Jean Dupond;Gérant;j@example.org;Niort;Bois;Actif;1 rue A"
BY_HAND: dict[str, Callable[[Any, MemberDetail], object]] = {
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


@pytest.mark.parametrize("name", BY_HAND)
def test_a_list_that_says_the_same_again_undoes_nothing_around_a_record(office: Office, name: str) -> None:
    office.take(FIRM, ALPHA)
    BY_HAND[name](office.app.members, office["Alpha"])
    before = office["Alpha"]
    for more in ((), ("Zêta;;;;Pau;;;",)):
        assert "changed" not in counts(office.take(FIRM, ALPHA, *more))
        assert office["Alpha"] == before


def test_a_renamed_contact_gets_what_a_list_says_anew(office: Office) -> None:
    office.take(FIRM, ALPHA)
    BY_HAND["a contact renamed"](office.app.members, office["Alpha"])
    office.take(FIRM, ALPHA.replace("Gérant", "Directeur"))
    assert [(contact.name, contact.function) for contact in office["Alpha"].contacts] == [("Jean Dupont", "Directeur")]


def test_an_address_is_held_or_moved_whole(office: Office) -> None:
    headers = "Société;E-mail;Adresse;CP;Ville"
    office.take(headers, "Alpha;a@example.org;1 rue A;79000;Niort")
    office.correct("Alpha", street="9 rue B")
    for choices, street, city in (({}, "9 rue B", "Niort"), ({2: MemberImportAction.MERGE}, "5 rue C", "Brest")):
        office.take(headers, "Alpha;a@example.org;5 rue C;29200;Brest", choices=choices)
        assert (office["Alpha"].street, office["Alpha"].city) == (street, city)


def test_a_line_that_fits_two_namesakes_is_asked_about(office: Office) -> None:
    office.take("Nom;Prénom;CP;Né le", "Martin;Jean;79000;01/01/1950", "Martin;Jean;79000;01/01/1990")
    assert counts(office.take("Nom;Prénom;CP;E-mail", "Martin;Jean;79000;j@example.org")) == {"doubtful": 1}


def test_cells_that_say_two_things_give_each_its_place(office: Office) -> None:
    office.take(
        "Nom;Prénom;Adresse;E-mail;Entrée",
        "Mme PETIT;Sophie;1 rue A 79000 Niort;a@example.org ou b@example.org;janv-15",
        "FABRE (décédé);Luc;3 rue Haute 01100 Oyonnax / été : 8 quai Sud 83000 Toulon;;",
    )
    sophie = office["Sophie PETIT"]
    luc = office["Luc FABRE"]
    assert (sophie.civility, sophie.email, sophie.extra["second_email"]) == ("Mme", "a@example.org", "b@example.org")
    assert date(2015, 1, 1) in [row.joined_on for row in office.app.overview.rows()]
    assert (luc.street, luc.city, office.state("Luc FABRE")) == ("3 rue Haute", "Oyonnax", State.DECEASED)
    assert "8 quai Sud 83000 Toulon" in luc.notes
    office.take("Société;CP Ville;Effectif", "Léman;1204 Genève (Suisse);env. 15")
    assert (office["Léman"].postcode, office["Léman"].city, office["Léman"].country) == ("1204", "Genève", "CH")
    assert 15 in [row.headcount for row in office.app.overview.rows()]


def test_people_with_a_number_among_firms_are_members_and_one_doubled_number_spoils_no_other(office: Office) -> None:
    firms = (f"{number};Firme {letter};Vidal;Jean" for number, letter in zip("12355", "ABCDE", strict=True))
    report = office.take("N°;Entreprise;Nom du responsable;Prénom du responsable", *firms, "8;;Aubert;Claire")
    assert counts(report) == {"new": 6}
    assert office["Claire Aubert"].kind is PartyKind.PERSON
    assert sorted(row.number for row in office.app.overview.rows()) == ["1", "2", "3", "5", "8", "9"]


def test_who_a_line_was_said_to_be_is_remembered(office: Office) -> None:
    office.take("Nom;Prénom;Ville", "Dupont;Jean;Lyon")
    assert counts(office.take("Nom;Prénom;Ville", "Dupond;Jean;Lyon", choices={2: MemberImportAction.MERGE})) == {
        "doubtful": 1
    }
    assert counts(office.take(PEOPLE, JEAN, NEW)) == {"changed": 1, "new": 1}
    assert office["Jean Dupont"].email == "j@example.org"


def test_an_older_file_that_comes_again_takes_nothing_back(office: Office) -> None:
    for town in ("Niort", "Pau", "Niort"):
        report = office.take("Société;E-mail;Ville", f"Alpha;a@example.org;{town}")
    assert (report.was_imported, office["Alpha"].city) == (True, "Pau")


def test_who_was_left_out_of_a_file_does_not_come_in_with_it_again(office: Office) -> None:
    office.take(PEOPLE, JEAN, NEW, choices={3: MemberImportAction.SKIP})
    assert counts(office.take(PEOPLE, JEAN, NEW)) == {"unchanged": 1, "doubtful": 1}
    assert names(office.app) == ["Jean Dupond"]


@pytest.mark.parametrize(
    ("headers", "first", "second", "status"),
    [
        ("Ville;Portable", "Niort;0612345601", "Lille;0612345602", "doubtful"),
        ("E-mail;Né le", "m@example.org;01/02/1950", "m@example.org;03/04/2012", "doubtful"),
        ("E-mail;Né le", "a@example.org;01/02/1950", "b@example.org;01/02/1950", "changed"),
        ("E-mail;Portable", "a@example.org;0612345601", "b@example.org;0612345601", "changed"),
    ],
)
def test_a_namesake_overwrites_nobody_and_a_birthday_or_a_mobile_tells_the_same_person(
    office: Office, headers: str, first: str, second: str, status: str
) -> None:
    office.take(f"Nom;Prénom;{headers}", f"Martin;Jean;{first}")
    assert counts(office.take(f"Nom;Prénom;{headers}", f"Martin;Jean;{second}")) == {status: 1}


def test_a_family_that_shares_everything_is_not_asked_about(office: Office) -> None:
    lines = (f"Aubert;{first};f@example.org;0545123401;Niort;" for first in ("Claire", "Marc", "Léo", "Léa"))
    assert counts(office.take(PEOPLE, *lines)) == {"new": 4}


@pytest.mark.parametrize("typed", ["MARTIN P.", "Sylvie Rou", "Mme Roux"])
def test_a_name_typed_from_memory_is_asked_about(office: Office, typed: str) -> None:
    office.take("Nom;Prénom;Ville", "Martin;Paul;Niort", "Roux;Sylvie;Niort")
    assert counts(office.take("Nom et prénom;Taille", f"{typed};M")) == {"doubtful": 1}


def test_a_firm_with_and_without_its_legal_form_is_one(office: Office) -> None:
    office.take("Société;Contact;Ville", "SARL Boulons Réunis;Jean Vidal;Niort", "Boulons Réunis;Pierre Durand;")
    assert [contact.name for contact in office["SARL Boulons Réunis"].contacts] == ["Jean Vidal", "Pierre Durand"]


def test_a_new_contact_s_details_are_not_the_firm_s(office: Office) -> None:
    office.take("Société;E-mail;Tél;Ville", "Tilleul;contact@tilleul.example;0545123401;Niort")
    office.take("Société;Contact;E-mail;Tél", "Tilleul;Max Roy;stagiaire@example.org;")
    firm = office["Tilleul"]
    assert (firm.email, firm.contacts[0].email) == ("contact@tilleul.example", "stagiaire@example.org")
    office.take("Société;Contact;E-mail;Tél;Ville", "Tilleul;Max Roy;accueil@tilleul.example;0612345601;Niort")
    firm = office["Tilleul"]
    assert (firm.email, firm.phone) == ("accueil@tilleul.example", "+33545123401")
    assert firm.contacts[0].phone == "+33612345601"


def test_a_line_that_repeats_another_gives_it_what_it_says_more(office: Office) -> None:
    office.take("Nom;Prénom;Tél;Activité;Remarque", "Martin;Jean;;Judo;", "Martin;Jean;0612345601;Yoga;allergie")
    jean = office["Jean Martin"]
    assert (jean.phone, jean.extra) == ("+33612345601", {"Activité": "Judo"})
    assert jean.notes.splitlines() == ["allergie", "Activité\u00a0: Yoga"]


def test_two_columns_of_one_title_and_two_telephones_in_a_cell_are_both_kept(office: Office) -> None:
    office.take("Société;Activité;Activité;Tél", "Alpha;Judo;Yoga;05 45 12 34 01, 05 45 12 34 02")
    assert office["Alpha"].extra == {"Activité": "Judo", "Activité (2)": "Yoga"}
    assert "05 45 12 34 02" in office["Alpha"].notes


def test_who_moves_leaves_the_rest_of_the_old_address(office: Office) -> None:
    headers = "Société;E-mail;Adresse;Complément;CP;Ville"
    office.take(headers, "Alpha;a@example.org;1 rue A;Bât. C;69001;Lyon", "Beta;b@example.org;2 rue B;;69001;Lyon")
    office.take(headers, "Alpha;a@example.org;8 route de Brest;;29000;Quimper", "Beta;b@example.org;;;;Paris")
    assert (office["Alpha"].building, office["Beta"].postcode) == ("", "")


def test_titles_speak_of_the_lines_below_them_and_totals_of_nobody(office: Office) -> None:
    report = office.take(
        "N°;Nom;Prénom;Adresse;Ville;Don",
        "ADULTES;;;;;",
        "17;Garcia;Inès;7 rue Bara;Niort;30",
        "12;Garcia;Hugo;idem;;30",
        ";Sous-total Niort;;;;60",
        "ANCIENS MEMBRES (partis);;;;;",
        "31;Moreau;Denis;;Pau;",
        ";Total;3;;;",
        ";Reste à encaisser;;;;30",
    )
    assert names(office.app) == ["Hugo Garcia", "Inès Garcia", "Denis Moreau"]
    assert all(line.handling for line in report.lines if line.reasons)
    assert "ADULTES" in report.lines[0].reasons[1]
    assert "section" in report.lines[0].reasons[1]
    hugo = office["Hugo Garcia"]
    assert (hugo.street, hugo.city, hugo.extra["Section"]) == ("7 rue Bara", "Niort", "ADULTES")
    assert hugo.membership is not None
    assert hugo.membership.number == "12"
    assert (office.state("Hugo Garcia"), office.state("Denis Moreau")) == (State.ACTIVE, State.RESIGNED)


def test_what_stands_for_nothing_or_for_a_sum_names_nobody(office: Office) -> None:
    report = office.take(
        "N°;Entreprise;Nom;Prénom;Adresse;CP;Ville;Mail",
        "1;Alpha SAS;M. Roux;;-;CH-1003;Lausanne;a@example.org",
        ";Sous-total;8;;;;;",
        "2;-;Benali;Karim;;42000;Firminy;",
        "3;Particulier;Leroy;Anne;;;;",
        "4;Alpha;;;;;;b@example.org",
    )
    assert [bool(line.handling) for line in report.lines] == [False, True, False, False, False]
    assert {office[name].kind for name in ("Karim Benali", "Anne Leroy")} == {PartyKind.PERSON}
    alpha = office["Alpha SAS"]
    assert (alpha.contacts[0].last_name, alpha.street, alpha.postcode, alpha.country) == ("Roux", "", "1003", "CH")
    assert report.lines[-1].needs_choice


def test_the_order_of_an_undated_member_needs_no_warning(office: Office) -> None:
    office.take("Nom;Prénom;Ville", "Moreau;Denis;Pau")
    report = office.take("Date de la commande;Nom;Prénom", "03/09/2026;Moreau;Denis", "03/09/2026;Adam;Lucie")
    assert [len(line.warnings) for line in report.lines] == [0, 0]


FIRMS = ("Alpha", "Brume", "Cèdre", "Dune", "Écume")


def test_numbers_that_only_count_the_lines_move_nobody(office: Office) -> None:
    for firms in (FIRMS, ("Abeille", *FIRMS)):
        report = office.take("N°;Société;Ville", *(f"{at};{name};Pau" for at, name in enumerate(firms, start=1)))
    assert (report.new, report.unchanged, len(report.notes)) == (1, 5, 1)


def test_of_a_line_under_anothers_number_its_namesake_is_offered(office: Office) -> None:
    office.take("N°;Société;Ville", "1;Alpha;Pau", "2;Brume;Pau", "3;Dune;Pau")
    report = office.take("N°;Société;Ville", "1;Brume;Pau", "3;Dune;Pau", choices={2: MemberImportAction.SKIP})
    assert getattr(report.lines[0].duplicate, "name", "") == "Brume"


def test_firms_named_from_memory_are_asked_about_unless_they_are_elsewhere(office: Office) -> None:
    firms = ("Fonderie Roux;Bourg-en-Bresse", "Laboratoire Hubert Curien;Pau", "École des Mines d’Alès;Saint-Étienne")
    office.take("Société;Ville", *firms, "Garage Martin;Niort")
    recalled = ("Fonderie Roux SA;Bourg", "Labo Hubert Curien;", "Ecole des mines;St Etienne", "Garage Martin Fils;Pau")
    assert [line.needs_choice for line in office.take("Société;Ville", *recalled).lines] == [True, True, True, False]


def test_a_firm_in_capitals_of_which_nothing_is_known_is_no_title(office: Office) -> None:
    headers = "Société;Contact;Ville"
    lines = ("Acier;Luc Roy;Lyon", "Bois;Eva Gil;Lille", "Carton;Max Rey;Vienne")
    assert office.take(headers, lines[0], "SNF;;", "Dumas Frères;;", *lines[1:]).to_create == 5
    assert office.take(headers, lines[0], "SNF;;", *lines[1:]).unchanged == 4
    (line,) = office.take("Nom;Prénom", "Roy;Luc").lines
    assert "Acier" in line.warnings[0]


def test_what_our_export_calls_a_field_of_the_record_stays_one(office: Office) -> None:
    office.take("Société;Champ\u00a0: Date de la commande", "Alpha;03/09/2026")
    assert office["Alpha"].extra == {"Date de la commande": "03/09/2026"}


def test_a_column_of_members_holds_people_and_firms_and_one_of_standings_the_dead(office: Office) -> None:
    office.take(
        "Adhérent;Adresse 1;Adresse 2;Année d’adhésion;Statut",
        "Jean Dupont;Rés. Les Pins;12 rue Hoche;2015;Actif",
        "Boulangerie Martin;;;;Bienfaiteur",
        "Anne Le Bihan;;;;Décédée",
        "Saint-Gobain;;;;Bienfaiteur",
        "Cycles SA;;;;",
    )
    people = [row.name for row in office.app.overview.rows() if row.kind is PartyKind.PERSON]
    assert sorted(people) == ["Anne Le Bihan", "Jean Dupont"]
    assert office.state("Anne Le Bihan") is State.DECEASED
    jean = office["Jean Dupont"]
    assert (jean.street, getattr(jean.membership, "joined_on", None)) == ("12 rue Hoche", date(2015, 1, 1))


def test_who_bears_another_name_with_the_same_first_name_and_birthday_is_asked_about(office: Office) -> None:
    office.take("Nom;Prénom;Né le", "France;Marie;01/01/2001", "Mairie de Bron;;")
    assert office["Mairie de Bron"].kind is PartyKind.ORGANISATION
    report = office.take("Nom;Prénom;Né le", "Legrand;Marie;01/01/2001", "Legrand;Hugo;01/01/2001")
    assert [line.needs_choice for line in report.lines] == [True, False]


def test_the_title_of_a_second_list_is_nobody_and_one_at_the_right_is_told(office: Office) -> None:
    office.take("Société;Contact;Ville", "Acier;Luc Roy;Lyon", "Individuels;;", "Nom;Prénom;Mail", "Adam;Luc;")
    assert names(office.app) == ["Acier"]
    assert "droite" in office.take("Nom;Prénom;;Nom;Prénom", "Adam;Luc;;Marin;Eva").notes[0]


def test_what_was_typed_in_the_form_of_a_new_member_is_held_too(office: Office) -> None:
    office.take("Société;Ville", "Alpha;Pau")
    category = office.app.members.categories()[0].id
    office.app.members.add_member(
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
    assert office.take(*lines).lines[0].is_held
    main = office["Main"]
    assert (main.email, main.headcounts[0].count) == ("bon@example.org", 7)
    office.take(*lines, choices={2: MemberImportAction.MERGE})
    office.take(lines[0], "Main;neuf@example.org;4;;42300")
    assert (office["Main"].email, office["Main"].headcounts[0].count) == ("neuf@example.org", 4)


def test_a_siret_that_slipped_by_a_line_renames_nobody(office: Office) -> None:
    office.take("Société;SIRET;Ville", "Ancre Réseaux;73282932000074;Bressuire", "Ancre Médias;55210055400013;Niort")
    assert office.take("Société;SIRET;Ville", "Ancre Médias;73282932000074;Niort").lines[0].needs_choice
    assert office["Ancre Réseaux"].city == "Bressuire"


def test_contacts_below_their_firm_are_its_own_and_one_whose_name_is_put_right_stays_one(office: Office) -> None:
    headers = "Société;Nom;Prénom;Fonction;Mail;Ville"
    office.take(headers, "Acier;Roy;Luc;DG;royer@example.org;Lyon", ";Gil;Eva;RH;;", ";Seul;Tom;;;Nice")
    office.take(headers, "Acier;Royer;Luc;DG;royer@example.org;Lyon")
    assert names(office.app) == ["Acier", "Tom Seul"]
    assert [contact.name for contact in office["Acier"].contacts] == ["Luc Royer", "Eva Gil"]


def test_namesakes_in_two_streets_are_two_and_one_odd_date_turns_no_column(office: Office) -> None:
    report = office.take(
        "Votre nom;Votre prénom;Nom de votre entreprise;Adresse;Date d’adhésion",
        "Martin;Jean;;50 av Brune;05/03/2019",
        "Martin;Jean;;7 rue Neuve;12/13/2020",
        "Roy;Eva;Acier;;01/09/2020",
        "Gil;Max;Bois;;02/10/2021",
        "Ott;Ana;Cuir;;07/01/2018",
    )
    assert report.to_create == 5
    assert getattr(office["Acier"].membership, "joined_on", None) == date(2020, 9, 1)


def test_whatever_way_a_list_says_gone_nobody_comes_in_as_active_and_its_foot_is_nobody(office: Office) -> None:
    headers = "Nom;Prénom;Ville;Actif;Décédé le"
    office.take(
        headers,
        "Adam;Luc;Pau;oui;",
        "Brun;Eva;Pau;non;",
        "Colin;Max;Pau;non;03/04/2025",
        "Fait à Lyon le 3/12/2026;;La secrétaire;;",
    )
    states = [row.state for row in office.app.overview.rows()]
    assert states == [State.ACTIVE, State.RESIGNED, State.DECEASED]
    office.take(headers, "Adam;Luc;Pau;oui;01/05/2027")
    assert office.state("Luc Adam") is State.DECEASED


def test_a_line_that_was_left_out_is_asked_about_next_month(office: Office) -> None:
    office.take("Société;Ville", "Alpha;Pau", "Omega;Pau", choices={3: MemberImportAction.SKIP})
    report = office.take("Société;Ville", "Omega;Pau", "Brume;Pau")
    assert [line.needs_choice for line in report.lines] == [True, False]


def test_a_town_that_is_written_short_takes_nothing_from_an_address(office: Office) -> None:
    office.take("Société;E-mail;CP;Ville", "Alpha;a@example.org;43000;Le Puy-en-Velay", "Brume;;1000;Bruxelles")
    assert office.take("Société;E-mail;Ville", "Alpha;a@example.org;Le Puy (43)").unchanged == 1
    assert office["Brume"].country == "BE"


def test_a_headcount_is_of_the_year_above_it_and_the_latest_is_taken(office: Office) -> None:
    office.take("Société;Effectif", "Alpha;306")
    office.take("Société;Effectif 2018;Effectif 2019", "Alpha;10;12")
    assert [(headcount.counted_on.year, headcount.count) for headcount in office["Alpha"].headcounts] == [
        (2027, 306),
        (2019, 12),
    ]


def test_of_people_with_their_birthdays_it_is_said_that_their_employers_become_the_members(office: Office) -> None:
    report = office.take("Nom;Prénom;Entreprise;Date de naissance", "Adam;Luc;Acier;01/01/1980")
    assert "Entreprise" in report.notes[0]


def test_a_line_that_was_put_off_brings_all_it_says_once_it_is_decided(office: Office) -> None:
    office.take("Société;Ville", "Abeille;Pau")
    lines = ("Société;Ville", "Abeille;Nice", "Brume;Pau")
    office.take(*lines, choices={2: MemberImportAction.SKIP})
    office.take(*lines, choices={2: MemberImportAction.MERGE})
    assert office["Abeille"].city == "Nice"


def test_words_that_only_resemble_a_departure_or_a_remark_turn_nobody_away(office: Office) -> None:
    office.take(
        "Adhérents 2026 (hors démissionnaires et radiés);;;;",
        "Société;Statut;CP;Mail;Don",
        "Alpha;Nouveau;64000;;5",
        "Brume;Ancien;64000;;5",
        "Légende Automobiles;Nouveau;64000;;5",
        "Total encaissé;;;;15",
    )
    assert [row.state for row in office.app.overview.rows()] == [State.ACTIVE] * 3


def test_who_has_a_dash_for_a_firm_or_an_e_mail_elsewhere_is_not_of_the_firm_above(office: Office) -> None:
    lines = (
        "Acier;Roy;Luc;DG;luc@acier.example;Lyon",
        ";Seul;Tom;Consultant;tom@example.org;",
        "Bois;Rey;Max;DG;;Lille",
        "-;Benali;Karim;Retraité;;",
    )
    assert office.take("Société;Nom;Prénom;Fonction;Mail;Ville", *lines).to_create == 4


def test_who_was_deleted_is_asked_about_and_who_is_left_out_is_named(office: Office) -> None:
    office.take("Société;Ville", *(f"{name};Pau" for name in (*FIRMS, "Zut")))
    office.app.members.delete_members([office["Zut"].id])
    report = office.take("Société;Ville", *(f"{name};Pau" for name in (*FIRMS[1:], "Zut")))
    assert (report.to_create, report.lines[-1].needs_choice) == (0, True)
    assert "Alpha" in report.notes[0]


def test_what_was_remarked_last_month_is_not_remarked_again(office: Office) -> None:
    headers = "Société;Contact;Effectif;Adhérent depuis;Remarque"
    assert office.take(headers, "Alpha;Anne Roy;41;avant 2009;au CA").warnings == 1
    (line,) = office.take(headers, "Alpha;Anne Roy;45;avant 2009;à rappeler").lines
    assert (line.warnings, sorted(difference.after for difference in line.differences)) == ((), ["45", "à rappeler"])
    (line,) = office.take(headers, "Alpha;Max Moulin;45;avant 2009;").lines
    assert "Anne Roy reste représentant titulaire" in line.warnings[0]


def test_a_title_changes_the_state_of_nobody_who_is_a_member(office: Office) -> None:
    office.take("Nom;Prénom;Ville", "Moreau;Denis;Pau")
    office.take("Nom;Prénom;Ville", "Adam;Lucie;Pau", "Cler;Tom;Pau", "Ont démissionné;;", "Moreau;Denis;Pau")
    assert office.state("Denis Moreau") is State.ACTIVE


def test_somebody_without_a_firm_in_a_list_of_firms_is_a_member_if_she_says_so(office: Office) -> None:
    lines = ("Société;Contact;Fonction;Ville", "Alpha;Jean Vidal;Gérant;Niort", ";Yves Colin;retraité;Pau")
    assert office.take(*lines, choices={3: MemberImportAction.CREATE}).to_create == 2
    assert (office["Yves Colin"].kind, office["Yves Colin"].city) == (PartyKind.PERSON, "Pau")


def test_firms_among_people_and_people_among_firms_are_told_by_their_names(office: Office) -> None:
    office.take("Nom;Ville", "AUBERT Claire;Niort", "MARTIN Paul;Niort", "LE GALL Anne;Pau", "Boulangerie du Port;Pau")
    office.take("Nom;CP", "Alpha;16000", "Mr Bricolage;17000", "M. et Mme Dupont;79000")
    kinds = {row.name: row.kind for row in office.app.overview.rows() if row.kind is PartyKind.ORGANISATION}
    assert sorted(kinds) == ["Alpha", "Boulangerie du Port", "Mr Bricolage"]


def test_a_second_list_below_the_first_is_told_and_left_out(office: Office) -> None:
    first = ("Nom;Prénom;Ville", "Aubert;Claire;Niort", "Martin;Paul;Lyon")
    report = office.take(*first, "NOM;PRENOM;COMMUNE", "Roux;Eve;Pau", "Société;Contact;Téléphone", "Garage;Eve;0545")
    assert names(office.app) == ["Claire Aubert", "Paul Martin", "Eve Roux"]
    assert "ligne 6" in report.lines[-1].reasons[0]


def test_the_line_in_which_a_file_stops_is_told_and_left_out(office: Office) -> None:
    report = office.take("Nom;Prénom;Adresse;Ville", "Aubert;Claire;1 rue A;Niort", "Roux;Eve;14 av", end="")
    assert names(office.app) == ["Claire Aubert"]
    assert "ligne 3" in report.notes[0]


def test_the_list_of_another_association_changes_neither_numbers_nor_categories(office: Office) -> None:
    headers = "N° adhérent;Nom;Prénom;E-mail;Catégorie"
    office.take(headers, "1;Aubert;Claire;c@example.org;Honneur")
    report = office.take(headers, "457;Aubert;Claire;c@example.org;Judoka", "1;Roux;Eve;;", "900;Blanc;Luc;;")
    assert "autre association" in report.notes[0]
    assert ("1", "Honneur") in [(row.number, row.category) for row in office.app.overview.rows()]
    assert sorted(row.number for row in office.app.overview.rows()) == ["1", "2", "3"]


def test_a_statement_that_names_who_paid_is_a_statement(office: Office) -> None:
    with pytest.raises(NotMemberListError, match="relevé"):
        office.take("Date;Nom;Référence;Montant;Solde", "02/01/2027;EDF;F12;-45,00;955,00")


@pytest.mark.parametrize("state_header", ["État", "Statut"])
def test_our_own_list_as_the_screen_shows_it_changes_nothing(office: Office, state_header: str) -> None:
    office.take("Nom;Prénom;Ville", "Aubert;Claire;Niort")
    headers = f"N°;Organisation;Représentant;Ville;{state_header};Cotisation 2027"
    report = office.take(headers, "0001;Claire Aubert;;Niort;À régler;45 € à venir")
    assert (counts(report), report.warnings) == ({"unchanged": 1}, 0)
    assert all(parse_member_state(_(label)) or are_dues_statuses([_(label)]) for label in STATUS_LABELS.values())


def test_who_is_active_again_has_not_joined_that_day(office: Office) -> None:
    for state in ("Suspendu", "Actif"):
        office.take("Société;Statut", f"Alpha;{state}")
    assert office.app.overview.rows()[0].joined_on is None


def test_colours_and_comments_are_told_and_stripes_are_not(office: Office, tmp_path: Path) -> None:
    with xlsxwriter.Workbook(str(tmp_path / "a.xlsx")) as book:
        worksheet = book.add_worksheet()
        worksheet.write_row(0, 0, ("Société", "Ville"), book.add_format({"bg_color": "#2746A6"}))
        for at in range(1, 11):
            looks = {"bg_color": "#EEEEEE"} if at % 2 else {}
            looks |= {4: {"font_color": "#FF0000"}, 7: {"font_strikeout": True}}.get(at, {})
            worksheet.write_row(at, 0, (f"Société {at}", "Niort"), book.add_format(looks))
        worksheet.write_comment(2, 0, "décédé")
    colours, comments = office.app.imports.import_file(tmp_path / "a.xlsx").notes
    assert colours.endswith("lignes 5, 8.")
    assert "commentaires" in comments
