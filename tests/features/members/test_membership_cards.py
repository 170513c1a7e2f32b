"""Test that each active member, or each contact, gets one card with a code that verifies."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pypdfium2
import pytest
import zxingcpp

from secretariat.application import Application
from secretariat.core.signed_qr_codes import has_valid_signature
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.record_following import follow_record_changes
from secretariat.features.members.cards_service import CardsService, build_membership_card
from secretariat.features.members.commands import AddContact, AddMember, ChangeState, NewContact, SaveCustomField
from secretariat.features.members.mutations.bulk_insert import insert_members
from secretariat.features.members.queries.dues_options import load_activity_names
from secretariat.features.members.rules.members import PartyKind, State
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import render_grey_page
from tests.helpers.portraits import draw_portrait
from tests.helpers.services.convocations import text_of
from tests.helpers.services.meetings_sample import prepare


def test_each_active_member_has_one_card_for_the_present_year(app: Application) -> None:
    prepare(app)
    draft = CardsService(app.store).draft()
    assert {row.name for row in draft.cards} == {
        "Abeille Data",
        "L’Amie du numérique",
        "Atelier Brume",
        "Doyenne",
        "Société Perdue",
        "Tramontane",
    }
    assert len(draft.cards) == 6

    card = build_membership_card(draft, next(row for row in draft.cards if row.name == "Abeille Data"))
    assert (card.holder, card.year_label, card.valid_until_text) == (
        "Claire Aubert",
        "2027",
        "Valable jusqu’au 31/12/2027",
    )
    assert card.token.startswith("ASSO1|M0001|20271231|")
    assert has_valid_signature(app.association.detail().card_key, card.token)


def test_contacts_get_their_own_numbered_cards(app: Application) -> None:
    sample = prepare(app)
    abeille = sample.members["Abeille"]
    app.members.add_contact(
        AddContact(organisation_id=abeille, contact=NewContact(first_name="Ali", last_name="Zeller"))
    )
    cards = CardsService(app.store).draft(party_ids={abeille}, with_contacts=True).cards
    assert [(card.number, card.holder) for card in cards] == [("0001-01", "Claire Aubert"), ("0001-02", "Ali Zeller")]


def test_the_cards_of_another_year_run_until_its_end(app: Application) -> None:
    prepare(app)
    draft = CardsService(app.store).draft(year=2028)
    assert {card.valid_until for card in draft.cards} == {date(2028, 12, 31)}


def test_card_is_valid_only_until_a_planned_departure(app: Application) -> None:
    sample = prepare(app)
    leaver = sample.members["Abeille"]
    app.members.change_state(ChangeState(party_id=leaver, state=State.RESIGNED, since=date(2027, 9, 30)))

    cards = CardsService(app.store).draft().cards

    assert [card.valid_until for card in cards if card.party_id == leaver] == [date(2027, 9, 30)]
    assert {card.valid_until for card in cards if card.party_id != leaver} == {date(2027, 12, 31)}


def test_every_name_is_on_the_printed_sheets(app: Application, tmp_path: Path) -> None:
    prepare(app)
    cards = CardsService(app.store)
    draft = cards.draft()
    printed = cards.print_cards(draft, tmp_path / "cartes.pdf", start_cell=7)
    assert (printed.cards, printed.pages) == (6, 2)
    text = text_of(tmp_path / "cartes.pdf")
    assert len(draft.cards) == 6
    assert all(card.name in text for card in draft.cards)


def test_member_who_joins_next_season_gets_only_that_seasons_card(app: Application) -> None:
    category_id = create_club(app)["Normal"]
    app.members.add_member(
        AddMember(kind=PartyKind.PERSON, last_name="Roy", category_id=category_id, joined_on=date(2027, 9, 1))
    )
    assert app.cards.draft().cards == ()
    assert [card.valid_until for card in app.cards.draft(year=2027).cards] == [date(2028, 8, 31)]


def test_member_first_enrolled_for_next_season_gets_no_card_for_this_one(app: Application) -> None:
    member = AddMember(kind=PartyKind.PERSON, last_name="Roy", category_id=create_club(app)["Normal"])
    today = app.today
    with app.store.write() as unit:
        insert_members(unit, [member], today)
        follow_record_changes(unit, year=2027)
    assert app.cards.draft().cards == ()
    assert len(app.cards.draft(year=2027).cards) == 1


def test_cards_go_to_those_enrolled_or_else_to_all_and_always_to_ticked_members(app: Application) -> None:
    create_club(app)
    anne = add_person(app, "Anne Roy")
    luc = add_person(app, "Luc Bon")

    # While nobody is enrolled for the season, everybody gets a card.
    assert [card.party_id for card in app.cards.draft(year=2027).cards] == [luc, anne]

    app.dues.enrol([anne], 2027)
    assert [card.party_id for card in app.cards.draft(year=2027).cards] == [anne]

    # A member who is not enrolled gets one only when ticked, not when merely listed.
    assert app.cards.draft(year=2027, listed_ids=[luc]).cards == ()
    assert [card.party_id for card in app.cards.draft(year=2027, party_ids=[luc]).cards] == [luc]


@pytest.fixture
def activity_ids(app: Application) -> tuple[int, ...]:
    """Create a club whose cards show the activities and the licence number."""
    create_club(app)
    app.dues.save_activities([PricedActivity(name=name, amount=Decimal(50)) for name in ("Piano", "Solfège")])
    app.members.save_custom_field(SaveCustomField(name="Licence"))
    app.cards.choose_fields(list(app.cards.draft().field_titles))
    with app.store.read() as unit:
        return tuple(load_activity_names(unit.session))


def test_card_follows_a_field_that_is_renamed_or_removed(app: Application, activity_ids: tuple[int, ...]) -> None:
    add_person(app, "Anne Roy", extra={"Licence": "BC1"}, activity_ids=activity_ids)
    add_person(app, "Luc Bon")

    (field,) = app.members.custom_fields()
    app.members.save_custom_field(SaveCustomField(id=field.id, version=field.version, name="FFBB"))
    assert [card.details for card in app.cards.draft().cards] == [(), ("Piano, Solfège", "FFBB\u00a0: BC1")]

    app.members.remove_custom_field(field.id)
    assert app.cards.draft().cards[1].details == ("Piano, Solfège",)


def test_ten_cards_with_photos_and_fields_keep_readable_codes(
    app: Application, activity_ids: tuple[int, ...], tmp_path: Path
) -> None:
    names = ["Anne Roy", "Luc Bon", "Eva Morel", "Hugo Aubert", "Léa Petit", "Paul Fabre", "Inès Caron", "Ali Zeller"]
    names += ["Marie-Bénédicte de La Rochefoucauld-Montbel", "Jean-Philippe Andrianampoinimerina-Delaunay"]
    for rank, name in enumerate(names):
        extra = {"Licence": f"BC10427{rank}"} if rank % 3 else {}
        party_id = add_person(app, name, extra=extra, activity_ids=activity_ids[: rank % 3])
        if rank % 2 == 0:
            app.photos.set_photo(party_id, draw_portrait(f"hsl({rank * 36}, 60%, 35%)"))

    draft = app.cards.draft()
    tokens = sorted(build_membership_card(draft, row).token for row in draft.cards)
    assert len(tokens) == 10

    for sheet in ("C32011", "L4785", "PLAIN"):
        file = tmp_path / f"{sheet}.pdf"
        app.cards.print_cards(draft, file, sheet=sheet)
        assert sorted(code.text for code in zxingcpp.read_barcodes(render_grey_page(file.read_bytes()))) == tokens
        assert "BC104278" in text_of(file)

        with pypdfium2.PdfDocument(file) as document:
            images = [part for part in document[0].get_objects() if isinstance(part, pypdfium2.PdfImage)]

            # Every other member has a photo.
            assert sum(image.get_px_size() == (280, 360) for image in images) == 5
