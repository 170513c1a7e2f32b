"""Test ends of mandates, co-options, limits from the statutes, warnings, declarations and volunteer hours."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest
from pypdfium2 import PdfDocument
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import EndMandate, RecordDeclaration, SaveCommittee, SaveMandate
from secretariat.features.committees.mandate_checks import (
    CoOptionForbiddenError,
    InvalidPredecessorError,
    SeatLimitExceededError,
)
from secretariat.features.committees.queries.officers import load_officers_change
from secretariat.features.committees.rows import CommitteeWarningKind
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, MandateOrigin, SignaturePower
from secretariat.features.committees.service import NotCoOptedError
from tests.helpers.services.committee_terms import company, create_board, person
from tests.helpers.tables import assert_undoable

TODAY = date(2027, 6, 1)
ASSEMBLY = date(2027, 6, 17)


def add_mandate(
    app: Application, committee_id: int, person_id: int, starts_on: date = date(2025, 6, 18), **more: object
) -> int:
    values: dict[str, object] = {"committee_id": committee_id, "person_id": person_id, "starts_on": starts_on, **more}
    return app.committees.save_mandate(SaveMandate(**values))  # type: ignore[arg-type]


def set_rule(app: Application, name: str, value: object, kind: MeetingKind = MeetingKind.BOARD) -> None:
    app.association.set_statute(SetStatute(meeting_kind=kind, name=name, value=value, effective_on=date(2000, 1, 1)))


def load_warning_kinds(
    app: Application, on: date = TODAY, assembly_on: date | None = ASSEMBLY
) -> set[CommitteeWarningKind]:
    return {warning.kind for detail in app.committees.committee_details(on, assembly_on) for warning in detail.warnings}


def test_a_co_opted_mandate_ends_on_the_planned_end_of_the_one_that_it_replaces(app: Application) -> None:
    board = create_board(app)
    first = add_mandate(app, board, person(app, "Ali Zeller"))
    app.committees.end_mandate(EndMandate(mandate_id=first, ended_on=date(2026, 3, 1), reason="Démission"))
    add_mandate(app, board, person(app, "Zoé Abel"), date(2026, 4, 2), origin=MandateOrigin.CO_OPTED, replaces_id=first)

    zoe, ali = app.committees.mandates(board)
    assert (ali.planned_end_on, ali.end_reason) == (date(2028, 6, 18), "Démission")
    assert (zoe.planned_end_on, zoe.replaces) == (date(2028, 6, 18), "Ali Zeller")


def test_a_mandate_by_right_has_no_planned_end_and_no_warning(app: Application) -> None:
    board = create_board(app)
    add_mandate(app, board, person(app, "Maire"), origin=MandateOrigin.BY_RIGHT)
    assert app.committees.mandates(board)[0].planned_end_on is None
    assert CommitteeWarningKind.NO_END not in load_warning_kinds(app)


def test_a_predecessor_from_another_committee_is_refused(app: Application) -> None:
    board = create_board(app)
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    other = add_mandate(app, bureau, person(app, "Ali Zeller"))
    with pytest.raises(InvalidPredecessorError):
        add_mandate(app, board, person(app, "Zoé Abel"), replaces_id=other)


def test_the_statutes_may_forbid_co_options(app: Application) -> None:
    board = create_board(app)
    set_rule(app, "co_option_allowed", False)
    with pytest.raises(CoOptionForbiddenError):
        add_mandate(app, board, person(app, "Zoé Abel"), origin=MandateOrigin.CO_OPTED)


def test_a_co_option_waits_for_the_assembly_until_it_is_ratified(app: Application) -> None:
    board = create_board(app)
    mandate = add_mandate(app, board, person(app, "Zoé Abel"), origin=MandateOrigin.CO_OPTED)
    elected = add_mandate(app, board, person(app, "Ali Zeller"))

    assert CommitteeWarningKind.TO_RATIFY in load_warning_kinds(app)
    assert_undoable(app, lambda: app.committees.ratify(mandate, ASSEMBLY))
    assert CommitteeWarningKind.TO_RATIFY not in load_warning_kinds(app)

    # An elected member's mandate cannot be ratified.
    with pytest.raises(NotCoOptedError):
        app.committees.ratify(elected, ASSEMBLY)


def test_an_organisation_holds_no_more_seats_than_the_statutes_allow(app: Application) -> None:
    board = create_board(app)
    subsidiary = company(app, "Filiale A", company(app, "Groupe"))
    add_mandate(app, board, person(app, "Ali Zeller"), organisation_id=subsidiary)

    with pytest.raises(SeatLimitExceededError, match="Filiale A"):
        add_mandate(app, board, person(app, "Zoé Abel"), organisation_id=subsidiary)


def test_a_groups_seat_limit_refuses_one_more_mandate_and_warns_of_those_above_it(app: Application) -> None:
    board = create_board(app)
    group = company(app, "Groupe")
    first = company(app, "Filiale A", group)
    second = company(app, "Filiale B", group)
    add_mandate(app, board, person(app, "Ali Zeller"), organisation_id=first)
    add_mandate(app, board, person(app, "Luc Petit"), organisation_id=second)
    assert CommitteeWarningKind.GROUP not in load_warning_kinds(app)

    set_rule(app, "seats_per_group", 2)
    with pytest.raises(SeatLimitExceededError, match="Groupe"):
        add_mandate(app, board, person(app, "Eva Roy"), organisation_id=group)

    set_rule(app, "seats_per_group", 1)
    assert CommitteeWarningKind.GROUP in load_warning_kinds(app)


def test_a_seat_that_is_free_again_may_be_taken_by_the_same_organisation(app: Application) -> None:
    board = create_board(app)
    organisation = company(app, "Filiale A")
    add_mandate(app, board, person(app, "Ali Zeller"), organisation_id=organisation, ended_on=date(2026, 1, 1))
    add_mandate(app, board, person(app, "Zoé Abel"), date(2026, 1, 1), organisation_id=organisation)

    assert [row.person for row in app.committees.mandates(board) if row.is_sitting] == ["Zoé Abel"]


def test_a_board_warns_of_too_few_members_and_of_expired_expiring_and_successive_mandates(app: Application) -> None:
    board = create_board(app)
    set_rule(app, "max_successive_mandates", 1)
    ali = person(app, "Ali Zeller")
    add_mandate(app, board, ali, date(2021, 6, 17), planned_end_on=date(2024, 6, 17))
    add_mandate(app, board, ali, date(2024, 6, 17), planned_end_on=date(2027, 6, 10))
    add_mandate(app, board, person(app, "Zoé Abel"), date(2024, 1, 1), planned_end_on=date(2027, 1, 1))

    warnings = {
        warning.kind: warning
        for detail in app.committees.committee_details(TODAY, ASSEMBLY)
        for warning in detail.warnings
    }
    assert set(warnings) == {
        CommitteeWarningKind.BELOW_MINIMUM,
        CommitteeWarningKind.OVER,
        CommitteeWarningKind.BEFORE_ASSEMBLY,
        CommitteeWarningKind.SUCCESSIVE,
    }
    assert warnings[CommitteeWarningKind.BELOW_MINIMUM].values == {"count": 2, "least": 3}
    assert warnings[CommitteeWarningKind.SUCCESSIVE].values == {"name": "Ali Zeller", "count": 2, "limit": 1}


def test_seats_to_fill_are_those_that_end_and_those_that_are_empty(app: Application) -> None:
    board = create_board(app)
    add_mandate(app, board, person(app, "Ali Zeller"), planned_end_on=ASSEMBLY)
    add_mandate(app, board, person(app, "Zoé Abel"), planned_end_on=date(2029, 6, 17))
    (detail,) = app.committees.committee_details(TODAY, ASSEMBLY)
    assert [mandate.person for mandate in detail.ending] == ["Ali Zeller"]
    assert detail.vacancy_count == 5
    assert detail.to_fill_count == 6

    # Without a planned assembly, the seats are counted one year from today.
    (without_assembly,) = app.committees.committee_details(TODAY)
    assert without_assembly.assembly_on == date(2028, 6, 1)
    assert not without_assembly.has_assembly


def test_an_assembly_held_a_few_days_early_still_fills_the_seats_that_end(app: Application) -> None:
    board = create_board(app)
    add_mandate(app, board, person(app, "Ali Zeller"), planned_end_on=date(2027, 6, 29))
    add_mandate(app, board, person(app, "Zoé Abel"), planned_end_on=date(2028, 6, 1))
    (detail,) = app.committees.committee_details(TODAY, ASSEMBLY)
    assert [mandate.person for mandate in detail.ending] == ["Ali Zeller"]


def test_loading_a_board_takes_the_same_number_of_sql_statements_whatever_its_size(app: Application) -> None:
    board = create_board(app)

    def count_statements() -> int:
        statements: list[str] = []

        def note(_connection: object, _cursor: object, statement: str, *_details: object) -> None:
            statements.append(statement)

        with app.store.read() as unit:
            engine = unit.session.get_bind()
        event.listen(engine, "before_cursor_execute", note)
        app.committees.committee_details(TODAY, ASSEMBLY)
        event.remove(engine, "before_cursor_execute", note)
        return len(statements)

    for name in ("Ali Zeller", "Zoé Abel"):
        add_mandate(app, board, person(app, name))
    count_for_two_members = count_statements()

    for name in ("Luc Petit", "Eva Roy", "Max Sow"):
        add_mandate(app, board, person(app, name), organisation_id=company(app, f"Société de {name}"))
    assert count_statements() == count_for_two_members


def test_mandates_on_a_past_day_give_the_president_of_that_day(app: Application) -> None:
    board = create_board(app)
    old = person(app, "Odile Ray", civility="Mme")
    new = person(app, "Ali Zeller", civility="M.")
    add_mandate(app, board, old, date(2016, 6, 1), ended_on=date(2020, 6, 1), function=MandateFunction.PRESIDENT)
    add_mandate(app, board, new, date(2020, 6, 1), function=MandateFunction.PRESIDENT)
    then = [row for row in app.committees.mandates(board, on=date(2018, 7, 1)) if row.is_sitting]
    assert [(row.person, row.title) for row in then] == [("Odile Ray", "Présidente")]


def create_board_with_new_president(app: Application) -> int:
    """Create a board whose president changes on 17 May 2027 and return its id."""
    board = create_board(app)
    old = person(app, "Odile Ray", civility="Mme")
    new = person(
        app,
        "Ali Zeller",
        civility="M.",
        profession="Ingénieur",
        nationality="Française",
        street="3 rue du Port",
        postcode="63000",
        city="Clermont-Ferrand",
    )
    stays = person(app, "Luc Petit", civility="M.")
    add_mandate(app, board, old, date(2024, 5, 17), function=MandateFunction.PRESIDENT, ended_on=date(2027, 5, 17))
    add_mandate(app, board, stays, date(2026, 3, 1), function=MandateFunction.TREASURER)
    add_mandate(app, board, new, date(2027, 5, 17), function=MandateFunction.PRESIDENT)
    return board


def test_a_change_of_officers_lists_outgoing_incoming_and_unchanged_officers(app: Application) -> None:
    create_board_with_new_president(app)
    with app.store.read() as unit:
        change = load_officers_change(unit.session, date(2027, 5, 16), date(2027, 5, 17))
        later_change = load_officers_change(unit.session, date(2027, 5, 17), TODAY)

    assert [officer.last_name for officer in change.outgoing] == ["Ray"]
    assert [(officer.last_name, officer.functions) for officer in change.incoming] == [("Zeller", ("Président",))]
    assert [officer.last_name for officer in change.unchanged] == ["Petit"]
    assert later_change.is_empty


def test_a_change_of_officers_is_due_in_three_months_and_its_declaration_is_recorded(app: Application) -> None:
    create_board_with_new_president(app)
    first = app.committees.declarations()[0]
    assert (first.changed_on, first.deadline.target, first.days_left) == (date(2027, 5, 17), date(2027, 8, 17), 77)

    command = RecordDeclaration(changed_on=date(2027, 5, 17), declared_on=TODAY, receipt="W632000001")
    assert_undoable(app, lambda: app.committees.record_declaration(command))
    (declared,) = app.committees.declarations()
    assert (declared.declared_on, declared.receipt, declared.is_late) == (TODAY, "W632000001", False)


def test_a_declaration_dated_before_the_change_is_rejected() -> None:
    with pytest.raises(ValidationError):
        RecordDeclaration(changed_on=date(2027, 5, 17), declared_on=date(2027, 5, 1))


def test_a_person_elected_again_to_the_same_function_is_no_change(app: Application) -> None:
    board = create_board(app)
    ali = person(app, "Ali Zeller")
    add_mandate(app, board, ali, date(2024, 5, 17), planned_end_on=date(2027, 5, 17))
    add_mandate(app, board, ali, date(2027, 5, 17))
    assert app.committees.declarations() == ()


def test_the_list_for_the_prefecture_gives_every_officer_with_the_required_details(
    app: Application, tmp_path: Path
) -> None:
    create_board_with_new_president(app)
    pages = app.committees.print_officers(tmp_path / "list.pdf", date(2027, 5, 17), invariant=True)
    document = PdfDocument(tmp_path / "list.pdf")
    text = " ".join(document[0].get_textpage().get_text_bounded().split())
    assert pages == 1
    for phrase in (
        "M. ZELLER Ali",
        "Mme RAY Odile",
        "M. PETIT Luc",
        "Président",
        "Ingénieur",
        "Française",
        "3 rue du Port, 63000 Clermont-Ferrand",
        "17 août 2027",
    ):
        assert phrase in text, phrase


def test_co_presidents_sign_jointly_until_one_gets_the_power_to_sign_alone(app: Application, tmp_path: Path) -> None:
    board = create_board(app)
    first = person(app, "Odile Ray", civility="Mme")
    second = person(app, "Ali Zeller", civility="M.")

    # A single joint signatory has nobody to sign with.
    mandate_id = add_mandate(
        app, board, first, date(2027, 5, 17), function=MandateFunction.CO_PRESIDENT, signature=SignaturePower.JOINT
    )
    signature_warnings = [
        warning
        for warning in app.committees.committee_details(TODAY)[0].warnings
        if warning.kind is CommitteeWarningKind.SIGNATURE
    ]
    assert [(warning.mandate_id, warning.values["name"]) for warning in signature_warnings] == [
        (mandate_id, "Odile Ray")
    ]

    # With a second one, the warning goes and the list of officers says that both sign jointly.
    add_mandate(
        app, board, second, date(2027, 5, 17), function=MandateFunction.CO_PRESIDENT, signature=SignaturePower.JOINT
    )
    (detail,) = app.committees.committee_details(TODAY)
    assert [warning for warning in detail.warnings if warning.kind is CommitteeWarningKind.SIGNATURE] == []
    assert {seat.signature for seat in detail.seats} == {SignaturePower.JOINT}
    assert [officer.signature for officer in app.committees.officers(TODAY)] == [SignaturePower.JOINT] * 2

    app.committees.print_officers(tmp_path / "list.pdf", date(2027, 5, 17), invariant=True)
    text = " ".join(PdfDocument(tmp_path / "list.pdf")[0].get_textpage().get_text_bounded().split())
    assert text.count("(signe avec une autre personne)") == 2

    # The power to sign alone, from another mandate, prevails.
    bureau = app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU))
    add_mandate(
        app, bureau, second, date(2027, 5, 17), function=MandateFunction.CO_PRESIDENT, signature=SignaturePower.SEPARATE
    )
    signing = {officer.last_name: officer.signature for officer in app.committees.officers(TODAY)}
    assert signing == {"Ray": SignaturePower.JOINT, "Zeller": SignaturePower.SEPARATE}


def test_a_committee_keeps_its_minimum_size_term_and_renewal_lots(app: Application) -> None:
    create_board(app)
    (committee,) = app.committees.committees()
    assert (committee.min_seats, committee.term_months, committee.lots) == (3, 36, 3)


def test_an_impossible_minimum_size_term_or_number_of_lots_is_rejected() -> None:
    with pytest.raises(ValidationError) as refused:
        SaveCommittee(name="A", kind=CommitteeKind.BOARD, seats=3, min_seats=4, term_months=0, lots=1)
    assert set(refused.value.errors) == {"min_seats", "term_months", "lots"}
