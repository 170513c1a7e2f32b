"""Test that an upgrade keeps, in readable French, what somebody typed or attached and no field holds any more."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import closing
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.kept_items.service import KeptItemService
from tests.helpers.kept_items import EVERYTHING_TYPED, EVERYTHING_TYPED_ON_SERVER, NOTHING_TYPED, list_items, read_lines
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.upgrade


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Application]:
    file = unpack_file("cluster", tmp_path_factory.mktemp("kept"), *EVERYTHING_TYPED)
    with closing(Store.open(file)) as store:
        yield Application(store)


@pytest.mark.parametrize("name", ["empty", "club"])
def test_an_association_that_used_no_former_feature_has_no_item(tmp_path: Path, name: str) -> None:
    with closing(Store.open(unpack_file(name, tmp_path, *NOTHING_TYPED))) as store:
        assert not Application(store).service(KeptItemService).has_items()


def test_an_issue_that_has_only_the_default_greeting_is_not_kept(tmp_path: Path) -> None:
    file = unpack_file(
        "empty",
        tmp_path,
        "INSERT INTO issue (id, version, week, subject, is_skipped, left_out) VALUES (1, 1, '2026-12-21', '', 0, '[]')",
        "INSERT INTO issue_block (version, issue_id, kind, position, is_on, file_name, text)"
        " VALUES (1, 1, 'greeting', 0, 1, '', 'Bonjour {{ first_name }},\n\n"
        "Voici les prochains rendez-vous de l’association et les annonces qui vous concernent.\n')",
    )
    with closing(Store.open(file)) as store:
        assert list_items(Application(store)) == []


def test_an_unsent_release_keeps_its_texts_and_the_local_time_of_its_embargo(cluster: Application) -> None:
    embargo, lead, text, quote, *_others = read_lines(cluster, "Communiqué : Quarante petites entreprises")
    assert embargo == "Sous embargo jusqu’au : 08/01/2027 à 06 h 00"
    assert lead.startswith("Pendant quatre jours")
    assert text == "<b>Gras</b> & <img src=x>"
    assert quote.startswith("Citation : Une petite entreprise")


def test_an_agreement_to_embargoes_names_its_journalist(cluster: Application) -> None:
    (item,) = list_items(cluster, "Embargos acceptés : Le Courrier des Marais")
    assert item.people == "Noémie Varlet"


def test_every_dropped_template_is_kept_as_typed(cluster: Application) -> None:
    texts = {" ".join(item.text.split()) for item in list_items(cluster, "Modèle de courrier")}
    assert texts == {"Gare à {{ embargo }} !", *(f"Objet : Objet {index} Corps {index}" for index in range(5))}


def test_an_issue_keeps_its_subject_texts_and_file(cluster: Application) -> None:
    lines = read_lines(cluster, "Lettre de la semaine du 21/12/2026")
    assert (lines[0], lines[-1]) == ("Objet : Numéro de Noël", "Texte (hors de la lettre) : Brève retenue")
    assert any(line.startswith("L’assemblée générale approche") for line in lines)

    (poster,) = list_items(cluster, "Lettre de la semaine du 21/12/2026 : Affiche.png")
    assert cluster.service(KeptItemService).file_content(poster.digest) == b"poster"


def test_the_lobbying_log_is_kept_with_its_dates(cluster: Application) -> None:
    assert [item.dated_on for item in list_items(cluster, "Démarche")] == [date(2026, 10, 31), date(2026, 11, 21)]
    assert read_lines(cluster, "Démarche")[1:] == [
        "Présenté à : Présidence du conseil régional",
        "Par : La coprésidente",
    ]


def test_projects_keep_their_rapporteurs_scores_grid_and_lead_times(cluster: Application) -> None:
    reviews = list_items(cluster, "Notes du rapporteur")
    assert len(reviews) == 18
    assert all(review.people for review in reviews)
    assert {"Ancrage territorial : 5 sur 5 (poids 10)", "Commentaire : Dossier solide"} < set(
        read_lines(cluster, "Notes du rapporteur : Capteurs")
    )
    assert {
        "Audace : poids 60",
        "Note minimale pour être labellisé : 4,05",
        "Jours entre le dossier complet et le comité : 30",
        "Projets réservés aux adhérents actifs : non",
    } < set(read_lines(cluster, "Grille de notation"))
    assert "Motifs : Motif orphelin" in read_lines(cluster, "Avis retiré")


def test_grants_keep_their_budgets_shares_papers_and_plans(cluster: Application) -> None:
    assert "Salaires : 100 000,00 €" in read_lines(cluster, "Budget 2025 : Animation")
    assert "20/04/2025, Salaires, 3 postes, 84 000,00 € : 60 %" in read_lines(cluster, "Part des dépenses 2025 : Anim")
    assert read_lines(cluster, "Pièces à fournir : État") == [
        "Rapport du commissaire aux comptes (demande) : pièce demandée",
        "Relevé d’identité bancaire (demande) : pièce non demandée",
    ]

    dossiers = " ".join(" ".join(item.text for item in list_items(cluster, "Dossier")).split())
    assert "Demande, prévision : échéance le 31/10/2024" in dossiers
    assert "2025.pdf » : Justificatif (compte rendu), pour la dépense « Salaires, 3 postes »" in dossiers
    assert "Écart à justifier : à partir de 25 % Écart sur une catégorie supprimée : Poste disparu" in dossiers


def test_the_table_of_hourly_rates_is_kept(cluster: Application) -> None:
    assert read_lines(cluster, "Valeur de l’heure") == ["À partir du 01/03/2025 : 18,50 € de l’heure"]


def test_titles_and_images_that_no_signature_holds_are_kept_under_their_person(cluster: Application) -> None:
    items = [item for item in list_items(cluster) if item.area == "Signatures"]
    assert [(item.people, item.text.splitlines()[-1].replace("\u00a0", " "), item.digest) for item in items] == [
        ("Léa Ursin", "Fonction : Pour le bureau", None),
        ("Léa Ursin", "Fonction : Présidente", "second"),
        ("Ugo Brassac", "Fonction : Trésorier", None),
        ("Zoé Quillec", "Fonction : Trésorière", "former"),
    ]


def test_no_item_shows_a_stored_value(cluster: Application) -> None:
    for item in list_items(cluster):
        text = re.sub(r"\{\{ \w+ \}\}", "", f"{item.title}\n{item.text}")  # the fields of templates are typed
        assert not re.search(r"[_{}\[\]]|None|True|False|\d{4}-\d\d-\d\d", text), text


def test_a_queued_release_is_not_sent_but_stays_readable(tmp_path: Path) -> None:
    file = unpack_file("cluster", tmp_path, "UPDATE message SET state = 'waiting', sent_on = NULL")
    with closing(Store.open(file)) as store:
        outbox = Application(store).outbox
        (mailing,) = (row for row in outbox.mailings() if row.kind == "press_release")
        messages = outbox.messages(mailing.id)
        assert {message.state for message in messages} == {"withdrawn"}
        assert "charte" in outbox.message_content(messages[0].id).text


@pytest.mark.postgresql
def test_a_server_keeps_the_same_items_as_a_file(cluster: Application, server: str) -> None:
    with closing(Store.open(restore_dump(server, *EVERYTHING_TYPED_ON_SERVER))) as store:
        assert list_items(Application(store)) == list_items(cluster)
