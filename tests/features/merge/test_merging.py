"""Two records become one with all that follows, and two again."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, StaleRecordError
from secretariat.core.text_normalization import matches_search_key
from secretariat.db.store import Store
from secretariat.features.dues.commands import AdjustDue
from secretariat.features.dues.models import Due
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.members.commands import AddConsent, AddMember, ChangeState
from secretariat.features.members.rules.members import Channel, ContactRoleKind, PartyKind, Purpose, State
from secretariat.features.merge.rules import CannotMergeError, CannotUnmergeError, PartyKindMismatchError
from secretariat.features.tasks.models import Task
from tests.helpers.services.accounting_sample import add_invoicing_details, pay, set_clock_date
from tests.helpers.services.duplicates_sample import SIRET, edit, merge, prepare_duplicates
from tests.helpers.services.meetings_sample import COMPANIES, HELD_ON
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

SPRING = AccountingPeriod(date(2027, 1, 1), date(2027, 3, 31))


def test_the_older_record_is_kept_and_each_difference_has_its_proposal(app: Application) -> None:
    both = prepare_duplicates(app)
    seen = app.merge.compare(both.new, both.old)
    assert (seen.kept.id, seen.signs, seen.doubt, seen.obstacle) == (both.old, ("SIRET",), "", "")
    assert {point.key: point.source for point in seen.differences} == {
        "name": both.new,
        "headcount": both.new,
        "address": both.new,  # the more recent
        "phone": both.old,  # against nothing
        "email": both.old,  # the other is Élodie's
        "channel": both.old,  # chosen, against what any record has
    }
    assert "SIRET" in [point.title for point in seen.same]
    assert app.merge.compare(both.new, both.old, kept_id=both.new).kept.id == both.new
    assert [item.title for item in seen.effects][1:3] == ["2 contacts", "1 cotisation, 1 paiement"]
    assert "Karim Khelifi figurait parmi les contacts des deux fiches" in seen.effects[1].detail


def test_one_record_is_left_with_the_chosen_values_its_people_and_one_call(app: Application) -> None:
    both = prepare_duplicates(app)
    number = app.members.member(both.new).memberships[0].number
    assert_undoable(app, lambda: merge(app, both.old, both.new, sources={"address": both.old}))
    kept = app.members.member(both.old)
    assert (kept.name, kept.street, kept.channel) == ("Tramontane IA", "5, rue des Tisserands", Channel.PAPER)
    assert (kept.headcounts[0].count, kept.notes, kept.memberships[0].joined_on.year) == (38, "Vu au salon", 2020)
    assert [(contact.name, contact.roles, contact.mobile) for contact in kept.contacts] == [
        ("Karim Khelifi", (ContactRoleKind.REPRESENTATIVE, ContactRoleKind.INVOICING), "+33612345678"),
        ("Élodie Lambert", (ContactRoleKind.ALTERNATE,), ""),
    ]
    assert [due.paid for due in app.dues.member_dues(both.old) if not due.is_cancelled] == [300]
    assert not {due.party_id for due in app.dues.debts()} & {both.old, both.new}
    listed = {row.id: row for row in (*app.overview.rows(), *app.overview.rows(archived=True))}
    assert both.new not in listed
    assert matches_search_key(number, listed[both.old].search_key)
    assert app.merge.find_id_by_member_number(number) == both.old
    assert both.new not in [entry.party_id for entry in app.meetings.roll(both.meeting_id).entries]
    assert app.members.next_number() > number


def test_an_older_headcount_that_is_chosen_is_the_one_that_counts(app: Application) -> None:
    both = prepare_duplicates(app)
    merge(app, both.old, both.new, sources={"headcount": both.old})
    assert app.overview.detail(both.old).headcount == 12


def test_the_name_that_was_given_up_is_still_found_and_a_list_that_bears_it_adds_nobody(
    app: Application, tmp_path: Path
) -> None:
    both = prepare_duplicates(app)
    edit(app, both.new, name="Vent du Nord")
    number = app.members.member(both.new).memberships[0].number
    merge(app, both.old, both.new, sources={"name": both.old})
    assert "Vent du Nord" in app.members.member(both.old).former_names
    (file := tmp_path / "liste.csv").write_text(f"Numéro;Raison sociale\n{number};Vent du Nord\n", encoding="utf-8")
    report = app.imports.import_file(file, {}, False)
    assert (report.new, report.changed, report.doubtful, report.unchanged) == (0, 0, 0, 1)


def test_what_was_paid_for_the_cancelled_call_goes_to_the_other_and_the_rest_is_credit(app: Application) -> None:
    both = prepare_duplicates(app)
    pay(app, both.new, 100)
    before = dump_tables(app.store)
    double = app.merge.compare(both.old, both.new).duplicate_dues[0]
    merge_id = merge(app, both.old, both.new, staying=frozenset({double.calls[1].id}))
    active_dues = [(due.id, due.paid) for due in app.dues.member_dues(both.old) if not due.is_cancelled]
    assert active_dues == [(double.calls[1].id, 300)]
    assert app.dues.payment_draft(both.old).credit == 100
    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


def test_an_invoice_does_not_make_the_absorbed_record_s_call_stay_where_amounts_differ(app: Application) -> None:
    both = prepare_duplicates(app)
    add_invoicing_details(app)
    (due,) = app.dues.member_dues(both.new)
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=Decimal(150), reason="Arrivée en mars"))
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))
    (double,) = app.merge.compare(both.old, both.new).duplicate_dues
    assert [(due.amount, due.id == double.staying) for due in double.calls] == [(300, True), (150, False)]


def test_an_invoiced_call_is_cancelled_by_a_credit_note_that_no_undo_erases(app: Application) -> None:
    both = prepare_duplicates(app)
    add_invoicing_details(app)
    calls = app.merge.compare(both.old, both.new).duplicate_dues[0].calls
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(calls[1].id,), taxation=Taxation.OUTSIDE))
    assert app.merge.compare(both.old, both.new).duplicate_dues[0].staying == calls[1].id
    assert_undoable(app, lambda: merge(app, both.old, both.new))
    app.undo()
    merge_id = merge(app, both.old, both.new, staying=frozenset({calls[0].id}))
    assert "AV-2027-0001" in app.merge.preview_unmerge(merge_id).stays[0].title
    app.undo()
    assert [(row.number, row.party_id) for row in app.service(InvoicesService).invoices().rows] == [
        ("FAC-2027-0001", both.new),
        ("AV-2027-0001", both.new),
    ]
    assert [due.reference for due in app.dues.debts() if due.party_id == both.new] == [calls[1].reference]
    app.redo()
    assert app.merge.merges()[0].id == merge_id


def test_nothing_moves_in_locked_accounts_whether_they_were_locked_before_or_since(
    app: Application, clock: FixedClock
) -> None:
    both = prepare_duplicates(app)
    pay(app, both.new, 100, date(2027, 3, 10))
    app.closing.lock(SPRING.last_on)
    locked = app.closing.accounts(SPRING)
    merge_id = merge(app, both.old, both.new)
    assert app.closing.accounts(SPRING).figures == locked.figures
    assert len(app.dues.payments_for(both.old)) == 2
    set_clock_date(clock, date(2027, 6, 10))
    app.closing.lock(date(2027, 6, 5))
    half = AccountingPeriod(SPRING.first_on, date(2027, 6, 5))
    locked = app.closing.accounts(half)
    assert "reste annulé" in app.merge.preview_unmerge(merge_id).stays[0].title
    app.merge.unmerge(merge_id)
    assert app.closing.accounts(half).figures == locked.figures
    assert [(due.is_cancelled, due.paid) for due in app.dues.member_dues(both.new)] == [(True, 0)]


def test_nor_where_a_due_was_paid_in_locked_days_and_only_called_since(app: Application) -> None:
    both = prepare_duplicates(app)
    pay(app, both.new, 100, date(2027, 3, 10))
    with app.store.write("Called after it was paid") as unit:
        unit.session.query(Due).filter_by(party_id=both.new).one().called_on = date(2027, 4, 2)
    app.closing.lock(SPRING.last_on)
    locked = app.closing.accounts(SPRING).figures
    merge_id = merge(app, both.old, both.new)
    assert app.closing.accounts(SPRING).figures == locked
    app.merge.unmerge(merge_id)
    assert app.closing.accounts(SPRING).figures == locked


def test_a_frozen_roll_keeps_both_lines_and_one_vote_and_the_pouvoir_follows(app: Application) -> None:
    both = prepare_duplicates(app)
    app.meetings.freeze_roll(both.meeting_id)
    app.proxies.record(
        RecordProxy(meeting_id=both.meeting_id, giver_id=both.members["Abeille"], holder_id=both.new), even_if_void=True
    )
    before = app.meetings.roll(both.meeting_id)
    tables = dump_tables(app.store)
    assert "la liste électorale sera corrigée" in app.merge.compare(both.old, both.new).effects[0].detail
    merge_id = merge(app, both.new, both.old)
    after = app.meetings.roll(both.meeting_id)
    votes = {entry.party_id: entry.votes for entry in after.entries}
    assert (len(after.entries), votes[both.old], votes[both.new]) == (len(before.entries), 0, 1)
    assert after.quorum.base == before.quorum.base - 1
    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == tables
    merge(app, both.old, both.new)
    assert app.proxies.detail(both.meeting_id).rows[0].holder_id == both.old


def test_nobody_is_merged_or_separated_while_the_assembly_is_held(app: Application, clock: FixedClock) -> None:
    both = prepare_duplicates(app)
    merge_id = merge(app, both.members["Abeille"], both.members["Brume"])
    set_clock_date(clock, HELD_ON)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=both.meeting_id, party_id=both.members["Perdue"]))
    assert "est en cours" in app.merge.compare(both.old, both.new).obstacle
    with pytest.raises(CannotMergeError, match="est en cours"):
        merge(app, both.old, both.new)
    with pytest.raises(CannotUnmergeError, match="est en cours"):
        app.merge.unmerge(merge_id)


def test_the_same_person_at_the_same_event_counts_once(app: Application) -> None:
    both = prepare_duplicates(app)
    day = date(2027, 6, 24)
    event = app.events.create_event(CreateEvent(title="IA", starts_on=day, starts=time(9), ends_on=day, ends=time(12)))
    for firm in (both.old, both.new):
        karim = next(contact for contact in app.members.member(firm).contacts if contact.first_name == "Karim")
        app.events.register(RegisterParticipant(event_id=event, person_id=karim.person_id, organisation_id=firm))
    consequence = next(item for item in app.merge.compare(both.old, both.new).effects if item.icon == "calendar")
    assert (consequence.title, consequence.detail) == (
        "1 inscription à venir",
        "1 inscription en double ne sera comptée qu’une fois",
    )
    merge(app, both.old, both.new)
    assert sorted(registration.state for registration in app.events.detail(event).registrations) == [
        "cancelled",
        "registered",
    ]


def test_who_left_and_was_typed_anew_is_a_member_again_under_the_old_number(app: Application) -> None:
    both = prepare_duplicates(app)
    app.members.change_state(ChangeState(party_id=both.old, state=State.RESIGNED, since=date(2027, 2, 15)))
    before = dump_tables(app.store)
    number = app.members.member(both.old).memberships[0].number
    merge_id = merge(app, both.old, both.new)
    periods = [(membership.state, membership.number) for membership in app.members.member(both.old).memberships]
    assert periods == [(State.ACTIVE, number), (State.RESIGNED, number)]
    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


def test_a_resignation_ahead_and_a_later_refusal_are_not_lost_with_the_absorbed_record(
    app: Application, clock: FixedClock
) -> None:
    both = prepare_duplicates(app)
    app.members.change_state(ChangeState(party_id=both.new, state=State.RESIGNED, since=date(2027, 12, 31)))
    for party_id in (both.old, both.new):
        app.members.add_consent(AddConsent(party_id=party_id, purpose=Purpose.NEWSLETTER, given_on=SPRING[0]))
    app.members.add_consent(
        AddConsent(party_id=both.new, purpose=Purpose.NEWSLETTER, given_on=app.today, is_refused=True)
    )
    merge(app, both.old, both.new)
    assert all(consent.withdrawn_on for consent in app.members.member(both.old).consents)
    set_clock_date(clock, date(2028, 1, 2))
    assert app.members.apply_scheduled_states() == 1
    assert app.members.member(both.old).memberships[0].state is State.RESIGNED


def test_what_was_done_since_stays_with_the_kept_record_and_is_told_before(app: Application) -> None:
    both = prepare_duplicates(app)
    merge_id = merge(app, both.old, both.new)
    edit(app, both.old, street="9, rue Neuve")
    pay(app, both.old, Decimal(20), keep_credit=True)
    with app.store.write("Task") as unit:
        unit.add(Task(party_id=both.old, text="Rappeler"))
    seen = app.merge.preview_unmerge(merge_id)
    assert {item.title for item in seen.stays} == {"1 paiement", "1 tâche"}
    assert {"2 contacts", "1 cotisation"} <= {item.title for item in seen.returns}
    assert_undoable(app, lambda: app.merge.unmerge(merge_id))
    old = app.members.member(both.old)
    new = app.members.member(both.new)
    assert (old.name, old.street, len(old.contacts)) == ("Tramontane I.A.", "9, rue Neuve", 1)
    assert (new.is_archived, new.memberships[0].state, len(new.contacts)) == (False, State.ACTIVE, 2)
    assert len(app.dues.payments_for(both.old)) == 2
    with pytest.raises(NotFoundError, match="déjà séparées"):
        app.merge.unmerge(merge_id)


def test_merges_upon_merges_are_separated_from_the_last(app: Application) -> None:
    both = prepare_duplicates(app)
    before = dump_tables(app.store)
    first = merge(app, both.old, both.new)
    second = merge(app, both.members["Abeille"], both.old)
    assert [row.kept_id for row in app.merge.merges()] == [both.members["Abeille"]] * 2
    with pytest.raises(CannotUnmergeError, match="Défaites d’abord"):
        app.merge.unmerge(first)
    app.merge.unmerge(second)
    app.merge.unmerge(first)
    assert dump_tables(app.store) == before


def test_what_cannot_be_merged_is_refused_in_a_sentence(app: Application, target: str, clock: FixedClock) -> None:
    both = prepare_duplicates(app)
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Khelifi", category_id=COMPANIES))
    contact = app.members.member(both.old).contacts[0].person_id
    with pytest.raises(PartyKindMismatchError):
        merge(app, both.old, person)
    with pytest.raises(CannotMergeError, match="deux fois la même fiche"):
        merge(app, both.old, both.old)
    with pytest.raises(CannotMergeError, match="Conservez cette fiche"):
        merge(app, contact, person)
    seen = app.merge.compare(both.old, both.new)
    colleague = Application(Store.open(target, clock=clock, actor="Baptiste", workstation="seat-2"))
    edit(colleague, both.new, phone="04 71 00 00 52")
    colleague.close_without_backup()
    with pytest.raises(StaleRecordError):
        merge(app, both.old, both.new, versions=(seen.kept.version, seen.absorbed.version))
    merge(app, both.old, both.new)
    with pytest.raises(CannotMergeError, match="déjà"):
        merge(app, both.members["Brume"], both.new)


def test_twins_are_proposed_until_somebody_says_that_they_are_two(app: Application) -> None:
    both = prepare_duplicates(app)
    for postcode in ("63000", "42000"):  # a branch elsewhere is no twin
        last = app.members.add_member(AddMember(name="Abeille-Data", postcode=postcode, category_id=COMPANIES))
    assert [(duplicate.name, duplicate.other) for duplicate in app.members.duplicates()] == [
        ("Abeille Data", "Abeille-Data"),
        ("Tramontane I.A.", "Tramontane IA"),
    ]
    assert_undoable(app, lambda: app.merge.mark_not_duplicates(both.new, both.old))
    assert len(app.members.duplicates()) == 1
    assert not app.members.find_similar("Tramontane IA", siret=SIRET, except_id=both.new)
    app.merge.mark_not_duplicates(last, both.old)
    app.members.delete_members([last])


def test_a_name_typed_again_with_its_legal_form_is_a_twin(app: Application) -> None:
    prepare_duplicates(app)
    for name in ("Tartempion Robotique", "TARTEMPION ROBOTIQUE S.A.S.", "SARL", "SAS"):
        app.members.add_member(AddMember(name=name, category_id=COMPANIES))
    assert [duplicate.name for duplicate in app.members.duplicates()] == ["Tartempion Robotique", "Tramontane I.A."]


def test_the_journal_tells_a_merge_once_and_none_of_the_rows_that_it_moved(app: Application) -> None:
    both = prepare_duplicates(app)
    merge(app, both.old, both.new)
    record = app.overview.load_record(both.old)
    (line,) = (entry for entry in record.journal if entry.title.startswith("Fusion avec"))
    assert line.hour is not None
    assert not [text for text in record.overview.history[0].details if text.startswith(("Effectif", "Domaines"))]
    assert app.merge.preview_unmerge(app.merge.merges()[0].id).sections[0][0].endswith(app.merge.merges()[0].number)
