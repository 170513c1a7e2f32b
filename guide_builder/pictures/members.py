"""Stage the member list, its dialogs and the import of a list."""

from __future__ import annotations

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.routes import MembersRoute
from secretariat.features.classes.routes import ClassesRoute, PrintClassListsRoute
from secretariat.features.member_import.ui.shared.import_wizard import open_member_import
from secretariat.features.members.routes import CustomFieldsRoute
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.routes import PrintCardsRoute, PrintLabelsRoute
from secretariat.features.members_tab.ui.merge_dialogs import merge_records_in_sequence
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.features.privacy.routes import DataRequestsRoute

_LIST = """Nom;Prénom;Adresse;Code postal;Ville;E-mail;Tarif;Payé
Aubert;Claire;4 rue des Tilleuls;79000;Niort;claire.aubert@example.org;Adulte;oui
Aubert;Paul;4 rue des Tilleuls;79000;Niort;paul.aubert@example.org;Adulte;oui
Caron;Léa;12 quai de la Sèvre;79510;Coulon;lea.caron@example.org;Adulte;
Duval;Michel;7 chemin du Port;79210;Arçais;michel.duval@example.org;Adulte;oui
Morin;Annie;2 place du Marché;79000;Niort;annie.morin@example.org;Adulte;
"""
_HELLOASSO = (
    "Référence commande;Date de la commande;Statut de la commande;Nom adhérent;Prénom adhérent;"
    "Nom payeur;Prénom payeur;Email payeur;Moyen de paiement;Tarif;Montant tarif\n"
    "4101;{day};Validé;Aubert;Claire;Aubert;Claire;claire.aubert@example.org;Carte bancaire;Adulte;35,00\n"
    "4102;{day};Validé;Caron;Léa;Caron;Bruno;bruno.caron@example.org;Carte bancaire;Adulte;35,00\n"
    "4103;{day};Validé;Duval;Michel;Duval;Michel;michel.duval@example.org;Carte bancaire;Adulte;35,00\n"
)


def _open_list(scene: Scene) -> MembersPage:
    scene.go_to(MembersRoute())
    assert isinstance(scene.page, MembersPage)
    return scene.page


def _open_import(scene: Scene, text: str) -> None:
    file = scene.folder / "Adhérents.csv"
    file.write_text(text, encoding="utf-8")
    open_member_import(scene.window, scene.context, file)
    scene.wait()


@picture("importer-excel", on="empty", size=(1280, 760))
def import_review(scene: Scene) -> Subject:
    _open_import(scene, _LIST)
    scene.fill("Montant", "35")
    return scene.dialog


@picture("importer-helloasso", on="empty", size=(1280, 700))
def import_orders(scene: Scene) -> Subject:
    _open_import(scene, _HELLOASSO.format(day=f"{scene.context.today():%d/%m/%Y}"))
    scene.fill("Montant", "35")
    return scene.dialog


@picture("importer-colonnes", on="empty")
def import_columns(scene: Scene) -> Subject:
    _open_import(scene, _LIST)
    return scene.click("Colonnes")


@picture("reduction")
def discount(scene: Scene) -> Subject:
    page = _open_list(scene)
    page.actions_.change_enrolment(page.view.shown_rows()[:3])
    scene.wait()
    scene.fill("Réduction", "20")
    scene.fill("Motif", "Bénévole")
    return scene.dialog


@picture("ajouter-adherent", size=(1100, 790))
def new_member(scene: Scene) -> Subject:
    _open_list(scene)
    scene.click("Nouvel adhérent")
    scene.fill("Prénom", "Sophie")
    scene.fill("Nom de famille", "Lemoine")
    return scene.window


@picture("retrouver-adherent", size=(1366, 720))
def member_record(scene: Scene) -> Subject:
    page = _open_list(scene)
    page.show_record(page.model.shown_rows()[2].id)
    scene.wait()
    return scene.window


@picture("familles", size=(1100, 750))
def minor(scene: Scene) -> Subject:
    adult = next(row for row in _open_list(scene).model.shown_rows() if not row.guardian_id)
    scene.click("Nouvel adhérent")
    scene.fill("Prénom", "Jade")
    scene.fill("Nom de famille", scene.app.members.member(adult.id).last_name)
    scene.fill("Né(e) le", f"14/03/{scene.context.today().year - 9}")
    scene.fill("Tarif", "Famille")
    scene.fill("Même famille que", adult.name)
    return scene.front


@picture("champs-personnalises")
def custom_fields(scene: Scene) -> Subject:
    return scene.go_to(CustomFieldsRoute())


@picture("doublons", on="empty")
def merge(scene: Scene) -> Subject:
    file = scene.folder / "Adhérents.csv"
    file.write_text(
        "Nom;Prénom;Adresse;Code postal;Ville;Téléphone\n"
        "Aubert;Claire;4 rue des Tilleuls;79000;Niort;01 99 00 12 34\n"
        "Aubert-Roy;Marie-Claire;9 rue du Port;79510;Coulon;\n",
        encoding="utf-8",
    )
    scene.app.imports.import_file(file)
    merge_records_in_sequence(_open_list(scene), [row.id for row in scene.app.overview.rows()])
    scene.wait()
    return scene.dialog


@picture("cours", size=(1280, 720))
def classes(scene: Scene) -> Subject:
    return scene.go_to(ClassesRoute())


@picture("liste-cours", size=(1100, 800))
def teacher_list(scene: Scene) -> Subject:
    scene.go_to(PrintClassListsRoute(next(iter(scene.app.members.class_names()))))
    return scene.dialog


@picture("cartes")
def cards(scene: Scene) -> Subject:
    scene.go_to(PrintCardsRoute())
    return scene.dialog


@picture("cartes-apparence")
def card_look(scene: Scene) -> Subject:
    scene.go_to(PrintCardsRoute())
    scene.click("Logo, couleur, textes")
    scene.fill("Texte du verso", "Départ des sorties le dimanche à 9 h.\nCette carte est personnelle.")
    return scene.dialog


@picture("couleur")
def colour(scene: Scene) -> Subject:
    scene.open_settings("signatories")
    return scene.dialog


@picture("etiquettes")
def labels(scene: Scene) -> Subject:
    scene.go_to(PrintLabelsRoute())
    return scene.dialog


@picture("depart")
def departure(scene: Scene) -> Subject:
    page = _open_list(scene)
    page.actions_.change_state(page.model.shown_rows()[:1], state=State.RESIGNED)
    scene.wait()
    return scene.dialog


@picture("donnees-personnelles")
def data_request(scene: Scene) -> Subject:
    name = _open_list(scene).model.shown_rows()[0].name
    scene.go_to(DataRequestsRoute())
    scene.click("Ajouter une demande")
    scene.fill("Demandeur", name)
    return scene.dialog


@picture("cartes-imprimees")
def printed_cards(scene: Scene) -> Subject:
    scene.go_to(PrintCardsRoute())
    scene.choose_file(file := scene.folder / "cartes.pdf")
    scene.click("Enregistrer en PDF")
    return file
