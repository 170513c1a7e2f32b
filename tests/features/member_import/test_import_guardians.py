"""Test that the parents and payers in a list become guardians, and that their payments are recognised."""

from datetime import datetime
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from secretariat.features.members.models import Party
from secretariat.features.members.queries.households import load_guardian_ids
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines

FAMILIES = """\
Nom;Prénom;Date de naissance;Tarif;Parent;Email parent;Téléphone parent
Petit;Chloé;04/05/2016;Enfant;Sophie Roux;;
Petit;David;04/05/2018;Enfant;Sophie Roux;sophie@example.org;0639982000
Amiot;Tom;09/02/2015;Enfant;Luc Amiot;luc@example.org;
Amiot;Luc;09/02/1980;Adulte;;;
Blanc;Zoé;09/02/2015;Enfant;;blanc@example.org;
"""
ORDERS = """\
Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;Nom payeur;Prénom payeur;\
Email payeur;Moyen de paiement;Tarif;Montant tarif;Date de naissance
1;08/09/2026 18:22;Validé;Petit;Chloé;Roux;Sophie;sophie@example.org;Carte bancaire;Enfant;80,00;04/05/2016
1;08/09/2026 18:22;Validé;Petit;David;Roux;Sophie;sophie@example.org;Carte bancaire;Enfant;80,00;
2;09/09/2026 18:22;Validé;Caron;Léa;Caron;Bruno;bruno@example.org;Carte bancaire;Adulte;120,00;
3;10/09/2026 18:22;Validé;Blanc;Zoé;Zoé;BLANC;blanc@example.org;Carte bancaire;Enfant;80,00;04/05/2012
"""


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    app.store.clock = FixedClock(datetime(2026, 12, 29, 10, tzinfo=ZoneInfo("Europe/Paris")))
    create_club(app, (Rate(name="Adulte", amount=Decimal(120)), Rate(name="Enfant", amount=Decimal(80))))


def import_list(
    app: Application, folder: Path, text: str, *, accepts_all: bool = False, ticks: dict[str, bool] | None = None
) -> ImportReport:
    path = folder / "liste.csv"
    path.write_text(text, encoding="utf-8")
    return member_imports.import_file(
        app, path, answers=ImportAnswers(accepts_all=accepts_all, proposals=ticks or {}, lowers_dues=True)
    )


def load_guardians(app: Application) -> dict[str, tuple[str, str, str]]:
    guardians = {}
    with app.store.read() as unit:
        for child_id, guardian_id in load_guardian_ids(unit.session).items():
            guardian = unit.session.get_one(Party, guardian_id)
            child = unit.session.get_one(Party, child_id)
            guardians[child.first_name] = (guardian.name, guardian.email, guardian.mobile)
    return guardians


def test_a_parents_email_goes_to_the_guardian_or_else_to_the_child(app: Application, tmp_path: Path) -> None:
    assert not import_list(app, tmp_path, FAMILIES).new_fields
    sophie = ("Sophie Roux", "sophie@example.org", "+33639982000")
    assert load_guardians(app) == {"Chloé": sophie, "David": sophie, "Tom": ("Luc Amiot", "luc@example.org", "")}

    emails = {row.name: app.members.member(row.id).email for row in app.overview.rows()}
    assert (emails["David Petit"], emails["Zoé Blanc"]) == ("", "blanc@example.org")
    assert not import_list(app, tmp_path, FAMILIES).to_change


def test_parents_of_the_same_name_in_other_families_stay_apart(app: Application, tmp_path: Path) -> None:
    text = FAMILIES + "Guy;Léo;04/05/2016;Enfant;Sophie Roux;guy@example.org;\n"
    import_list(app, tmp_path, text)
    import_list(app, tmp_path, text + "Roy;Eva;04/05/2017;Enfant;Luc Amiot;roy@example.org;\n")
    guardians = load_guardians(app)
    emails = {child: email for child, (_name, email, _mobile) in guardians.items()}
    assert (emails["Léo"], emails["Eva"]) == ("guy@example.org", "roy@example.org")


MARTIN_HEADERS = "Nom;Prénom;Date de naissance;Mère;Mail mère;Téléphone;Adresse;CP\n"
HUGO = "Martin;Hugo;04/05/2016;Sophie Martin;sophie@example.org;0639981000;1 rue des Lilas;45000\n"
JULES = "Martin;Jules;01/02/2018;Sophie Martin;{}\n"
MARTIN_ORDER = "1;08/09/2026 18:22;Validé;Martin;{};Martin;Sophie;other@example.org;Carte bancaire;Enfant;80,00;{}\n"


def count_guardians(app: Application) -> int:
    with app.store.read() as unit:
        return len(set(load_guardian_ids(unit.session).values()))


@pytest.mark.parametrize("is_same_list", [False, True])
@pytest.mark.parametrize(
    "details",
    [
        "other@example.org;;20 rue Loin;45000",
        "other@example.org;;1 rue des Lilas;79000",
        "other@example.org;;;",
        ";;20 rue Loin;45000",
    ],
)
def test_a_parent_with_only_the_name_of_a_guardian_is_another_person(
    app: Application, tmp_path: Path, details: str, is_same_list: bool
) -> None:
    text = MARTIN_HEADERS + HUGO + JULES.format(details)
    if not is_same_list:
        import_list(app, tmp_path, MARTIN_HEADERS + HUGO)
    report = import_list(app, tmp_path, text)

    guardians = load_guardians(app)
    assert (guardians["Hugo"][1], guardians["Jules"][1]) == ("sophie@example.org", details.split(";", maxsplit=1)[0])
    assert "Hugo Martin" in report.lines[-1].warnings[0]
    assert not import_list(app, tmp_path, text).to_change


@pytest.mark.parametrize("is_same_list", [False, True])
@pytest.mark.parametrize(
    "details",
    [
        "Sophie@example.org;;20 rue Loin;45000",
        "other@example.org;;1, r. Lilas;",
        "other@example.org;06 39 98 10 00;20 rue Loin;45000",
        ";;;",
    ],
)
def test_a_parent_who_shares_a_detail_with_a_guardians_family_or_gives_none_is_that_guardian(
    app: Application, tmp_path: Path, details: str, is_same_list: bool
) -> None:
    if not is_same_list:
        import_list(app, tmp_path, MARTIN_HEADERS + HUGO)
    report = import_list(app, tmp_path, MARTIN_HEADERS + HUGO + JULES.format(details))

    assert count_guardians(app) == 1
    assert not any("distinct" in warning for warning in report.lines[-1].warnings)


def test_a_later_child_gets_the_namesake_who_lives_at_her_address(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, MARTIN_HEADERS + HUGO + JULES.format("other@example.org;;20 rue Loin;45000"))
    import_list(app, tmp_path, MARTIN_HEADERS + "Martin;Eva;01/02/2020;Sophie Martin;;;20 rue Loin;45000\n")
    assert load_guardians(app)["Eva"][1] == "other@example.org"


def test_a_guardians_new_email_on_her_wards_line_identifies_her_for_a_brother(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, MARTIN_HEADERS + HUGO)
    text = MARTIN_HEADERS + JULES.format("other@example.org;;;") + HUGO.replace("sophie@", "other@")
    import_list(app, tmp_path, text)
    assert count_guardians(app) == 1


@pytest.mark.parametrize(("pays_for_ward", "guardian_count"), [(False, 2), (True, 1)])
def test_a_payer_with_another_email_is_a_known_guardian_only_if_she_pays_for_her_ward(
    app: Application, tmp_path: Path, pays_for_ward: bool, guardian_count: int
) -> None:
    import_list(app, tmp_path, MARTIN_HEADERS + HUGO)
    text = ORDERS.splitlines(keepends=True)[0] + MARTIN_ORDER.format("Jules", "01/02/2018")
    if pays_for_ward:
        text += MARTIN_ORDER.format("Hugo", "04/05/2016")

    import_list(app, tmp_path, text, accepts_all=True)

    assert load_guardians(app).keys() == {"Hugo", "Jules"}
    assert count_guardians(app) == guardian_count


def test_payer_of_children_becomes_their_guardian(app: Application, tmp_path: Path) -> None:
    report = import_list(app, tmp_path, ORDERS, ticks={"guardian:3": True, "guardian:4": False})
    boxes = [(proposal.line, proposal.is_accepted) for proposal in report.proposals if proposal.is_guardian]
    assert boxes == [(2, True), (3, True), (4, False)]
    assert not any("payeur" in note for note in report.notes)
    assert load_guardians(app) == dict.fromkeys(("Chloé", "David"), ("Sophie Roux", "sophie@example.org", ""))
    assert [payment.paid_by for payment in app.dues.payments()] == [
        "Zoé Blanc",
        "Bruno Caron (Léa Caron)",
        "Sophie Roux (Chloé Petit)",
    ]

    assert not import_list(app, tmp_path, ORDERS).proposals


def build_order(*members: tuple[str, str, str]) -> str:
    """Return Claire Faure's order for members given by first name, rate and date of birth."""
    line = "7;08/09/2026 18:22;Validé;Faure;{};Faure;Claire;claire@example.org;Carte bancaire;{};80,00;{}\n"
    return ORDERS.splitlines(keepends=True)[0] + "".join(line.format(*member) for member in members)


def test_a_payer_is_proposed_for_each_member_of_unknown_age_whatever_the_rate(app: Application, tmp_path: Path) -> None:
    order = build_order(("Emma", "Enfant", ""), ("Jules", "Adulte", ""))
    emma, jules = (proposal for proposal in import_list(app, tmp_path, order).proposals if proposal.is_guardian)
    assert "Emma Faure" in emma.text
    assert "Jules Faure" in jules.text
    assert not load_guardians(app)

    import_list(app, tmp_path, order, ticks={emma.key: True, jules.key: True})
    assert load_guardians(app) == dict.fromkeys(("Emma", "Jules"), ("Claire Faure", "claire@example.org", ""))


def test_a_member_who_pays_for_somebody_of_unknown_age_is_a_guardian_only_once_ticked(
    app: Application, tmp_path: Path
) -> None:
    order = build_order(("Claire", "Adulte", ""), ("Marc", "Enfant", ""))
    report = import_list(app, tmp_path, order)
    assert [proposal.is_accepted for proposal in report.proposals if proposal.is_guardian] == [False]
    assert not load_guardians(app)

    import_list(app, tmp_path, order, ticks={"guardian:3": True})
    assert load_guardians(app).keys() == {"Marc"}


def test_a_payer_who_has_a_guardian_herself_does_not_stop_the_import(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, "Nom;Prénom;Parent\nFaure;Claire;Marc Faure\n")
    assert import_list(app, tmp_path, build_order(("Emma", "Enfant", "01/02/2018"))).to_create == 1
    assert load_guardians(app).keys() == {"Claire"}


def test_a_payer_is_never_proposed_for_a_known_adult(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, "Nom;Prénom;Date de naissance\nFaure;Marc;01/02/1980\n")
    order = build_order(("Claire", "Enfant", ""), ("Marc", "Enfant", ""), ("Léa", "Enfant", "01/02/2005"))
    report = import_list(app, tmp_path, order, accepts_all=True)
    assert not any(proposal.is_guardian for proposal in report.proposals)
    assert not load_guardians(app)


@pytest.mark.parametrize(
    ("line", "names"),
    [
        ("VIR MME ROUX SOPHIE;;160,00", {"Chloé Petit", "David Petit"}),
        ("VIR SOPHIE ROUX COTISATION DAVID;;80,00", {"David Petit"}),
        ("VIR LUC AMIOT;;200,00", {"Luc Amiot", "Tom Amiot"}),
        ("VIR LUC AMIOT;;80,00", {"Tom Amiot"}),
        ("VIR LUC AMIOT;;120,00", {"Luc Amiot"}),
        ("VIR SOPHIE ROUX DON;;50,00", {"Sophie Roux"}),
    ],
)
def test_a_guardians_transfer_is_proposed_for_the_members_whose_dues_it_matches(
    app: Application, tmp_path: Path, line: str, names: set[str]
) -> None:
    import_list(app, tmp_path, FAMILIES)
    (row,) = import_bank_lines(app, f"29/12/2026;{line}")
    assert {share.name for share in row.proposals[0].shares} == names
    assert not row.is_certain

    # Accepting the proposal must not be refused.
    accept_first_proposals(app, row)


def test_the_mother_is_the_guardian_where_no_father_is_named(app: Application, tmp_path: Path) -> None:
    text = (
        "Nom;Prénom;Date de naissance;Nom du père;Nom de la mère;E-mail de la mère\n"
        "Marin;Lou;02/03/2018;Yves Marin;Anne Marin;anne@example.org\n"
        "Ozan;Tom;04/05/2017;;Béatrice Ozan;bea@example.org\n"
    )
    import_list(app, tmp_path, text)
    assert load_guardians(app) == {"Lou": ("Yves Marin", "", ""), "Tom": ("Béatrice Ozan", "bea@example.org", "")}


CHILD = "Nom;Prénom;Date de naissance;Parent;Email parent;Adresse\nDurand;Inès;21/01/2016;{}\n"
WITH_FATHER = CHILD.format("Paul Durand;paul@example.org;8 avenue de Lavaur")
WITH_MOTHER = CHILD.format("Claire Petit;claire@example.org;40 rue Neuve")
FATHER = ("Paul Durand", "paul@example.org", "")
MOTHER = ("Claire Petit", "claire@example.org", "")


def test_the_other_parent_becomes_the_guardian_when_the_child_takes_her_address(
    app: Application, tmp_path: Path
) -> None:
    import_list(app, tmp_path, WITH_FATHER)
    (line,) = import_list(app, tmp_path, WITH_MOTHER).lines

    assert load_guardians(app) == {"Inès": MOTHER}
    assert "Paul Durand → Claire Petit" in line.summary
    assert "Paul Durand" in line.warnings[0]


def test_the_other_parent_at_the_same_address_is_only_proposed(app: Application, tmp_path: Path) -> None:
    text = WITH_MOTHER.replace("40 rue Neuve", "8 avenue de Lavaur")
    import_list(app, tmp_path, WITH_FATHER)

    assert "Claire Petit" in import_list(app, tmp_path, text).lines[0].warnings[0]
    assert load_guardians(app) == {"Inès": FATHER}

    import_list(app, tmp_path, text, accepts_all=True)
    assert load_guardians(app) == {"Inès": MOTHER}


def test_an_old_list_does_not_bring_back_the_former_guardian(app: Application, tmp_path: Path) -> None:
    for text in (WITH_FATHER, WITH_MOTHER, WITH_FATHER):
        import_list(app, tmp_path, text)
    assert load_guardians(app) == {"Inès": MOTHER}


@pytest.mark.parametrize("name", ["DURAND Paul", "M. Durand", "Paul", "Claire et Paul Durand"])
def test_the_guardian_written_in_another_way_is_not_replaced(app: Application, tmp_path: Path, name: str) -> None:
    import_list(app, tmp_path, WITH_FATHER)
    assert not import_list(app, tmp_path, CHILD.format(f"{name};;40 rue Neuve")).proposals


def test_the_guardian_named_as_the_second_parent_is_not_replaced(app: Application, tmp_path: Path) -> None:
    text = "Nom;Prénom;Date de naissance;Nom du père;Nom de la mère\nDurand;Inès;21/01/2016;Paul Durand;Claire Petit\n"
    import_list(app, tmp_path, WITH_MOTHER)
    assert not import_list(app, tmp_path, text).proposals


def test_a_replaced_guardian_can_become_that_of_another_child(app: Application, tmp_path: Path) -> None:
    import_list(app, tmp_path, WITH_FATHER)
    import_list(app, tmp_path, WITH_MOTHER + "Durand;Léo;04/05/2020;Paul Durand;paul@example.org;8 avenue de Lavaur\n")
    assert load_guardians(app) == {"Inès": MOTHER, "Léo": FATHER}


def load_emails(app: Application) -> dict[str, tuple[str, str]]:
    """Return by first name each member's own address and second address."""
    members = (app.members.member(row.id) for row in app.overview.rows())
    return {member.first_name: (member.email, member.extra.get("second_email", "")) for member in members}


@pytest.mark.parametrize(
    "headers",
    [
        "Parent;Mail parent;Mail 2e parent",
        "Parent;Mail parent;E-mail du second parent",
        "Parent 1;Email parent 1;Email parent 2",
        "Responsable 1;Mail responsable 1;Mail responsable 2",
        "Mère;Mail mère;Mail père",
    ],
)
def test_the_second_parents_column_gives_the_second_email(app: Application, tmp_path: Path, headers: str) -> None:
    text = f"Nom;Prénom;Né le;{headers}\nPetit;Chloé;04/05/2016;Sophie Roux;sophie@example.org;marc@example.org\n"

    assert not import_list(app, tmp_path, text).new_fields
    assert load_guardians(app) == {"Chloé": ("Sophie Roux", "sophie@example.org", "")}
    assert load_emails(app) == {"Chloé": ("", "marc@example.org")}
    assert not import_list(app, tmp_path, text).to_change


@pytest.mark.parametrize("header", ["Mail grand-parent", "Mail urgence parent", "Mail école"])
def test_another_persons_column_is_not_the_second_email(app: Application, tmp_path: Path, header: str) -> None:
    line = "Petit;Chloé;04/05/2016;Sophie Roux;sophie@example.org;marc@example.org"
    import_list(app, tmp_path, f"Nom;Prénom;Né le;Parent;Mail parent;{header}\n{line}\n")
    assert load_emails(app) == {"Chloé": ("", "")}


def test_two_addresses_in_a_parents_cell_are_the_guardians_and_the_second(app: Application, tmp_path: Path) -> None:
    text = FAMILIES + 'Guy;Léo;04/05/2016;Enfant;Mai Guy;"mai@example.org ; duc@example.org";\n'
    import_list(app, tmp_path, text)

    assert load_guardians(app)["Léo"] == ("Mai Guy", "mai@example.org", "")
    assert load_emails(app)["Léo"] == ("", "duc@example.org")
    assert not import_list(app, tmp_path, text).to_change


def test_an_adults_address_in_the_parents_column_is_his_unless_a_parent_is_named(
    app: Application, tmp_path: Path
) -> None:
    text = FAMILIES + "Leroy;Jean;01/03/1970;Adulte;;jean@example.org;\n"
    text += "Guy;Léo;04/05/2007;Adulte;Mai Guy;mai@example.org;\n"
    import_list(app, tmp_path, text)

    emails = load_emails(app)
    assert (emails["Jean"], emails["Léo"]) == (("jean@example.org", ""), ("", ""))
    assert not import_list(app, tmp_path, text).to_change
