"""Test comparing, merging and separating two records."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, OperationCancelledError, StaleRecordError
from secretariat.core.questions import answering
from secretariat.core.text_normalization import matches_search_key
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.dues.models import Due
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.members.commands import AddConsent, AddMember, ChangeState
from secretariat.features.members.rules.members import Channel, ContactRoleKind, PartyKind, Purpose, State
from secretariat.features.merge.rules import CannotMergeError, CannotUnmergeError, PartyKindMismatchError
from secretariat.features.tasks.models import Task
from tests.helpers import member_imports
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services.accounting_sample import add_invoicing_details, pay, set_clock_date
from tests.helpers.services.duplicates_sample import SIRET, edit, merge, prepare_duplicates
from tests.helpers.services.evoting_sample import import_votes
from tests.helpers.services.meetings_sample import COMPANIES, HELD_ON
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

SPRING = AccountingPeriod(date(2027, 1, 1), date(2027, 3, 31))


def test_the_comparison_keeps_the_older_record_and_proposes_a_source_for_each_difference(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    preview = app.merge.compare(duplicates.new, duplicates.old)
    assert preview.kept.id == duplicates.old
    assert preview.signs == ("SIRET",)
    assert preview.doubt == ""
    assert preview.obstacle == ""
    assert {point.key: point.source for point in preview.differences} == {
        "name": duplicates.new,
        "headcount": duplicates.new,
        "address": duplicates.new,  # the more recent
        "phone": duplicates.old,  # the new record has none
        "email": duplicates.old,  # that of the new record is Élodie's
        "channel": duplicates.old,  # was chosen, while the new record has the default
    }
    assert "SIRET" in [point.title for point in preview.same]
    assert app.merge.compare(duplicates.new, duplicates.old, kept_id=duplicates.new).kept.id == duplicates.new
    assert [item.title for item in preview.effects][1:3] == ["2 contacts", "1 cotisation, 1 paiement"]
    assert "Karim Khelifi figurait parmi les contacts des deux fiches" in preview.effects[1].detail


def test_a_merge_leaves_one_record_with_the_chosen_values_all_contacts_and_one_due(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    number = app.members.member(duplicates.new).memberships[0].number

    assert_undoable(app, lambda: merge(app, duplicates.old, duplicates.new, sources={"address": duplicates.old}))

    kept = app.members.member(duplicates.old)
    assert (kept.name, kept.street, kept.channel) == ("Tramontane IA", "5, rue des Tisserands", Channel.PAPER)
    assert kept.headcounts[0].count == 38
    assert kept.notes == "Vu au salon"
    assert kept.memberships[0].joined_on.year == 2020
    assert [(contact.name, contact.roles, contact.mobile) for contact in kept.contacts] == [
        ("Karim Khelifi", (ContactRoleKind.REPRESENTATIVE, ContactRoleKind.INVOICING), "+33612345678"),
        ("Élodie Lambert", (ContactRoleKind.ALTERNATE,), ""),
    ]

    assert [due.paid for due in app.dues.member_dues(duplicates.old) if not due.is_cancelled] == [300]
    assert not {due.party_id for due in app.dues.debts()} & {duplicates.old, duplicates.new}

    # The absorbed record is listed nowhere, and its number leads to the kept one.
    listed = {row.id: row for row in (*app.overview.rows(), *app.overview.rows(archived=True))}
    assert duplicates.new not in listed
    assert matches_search_key(number, listed[duplicates.old].search_key)
    assert app.merge.find_id_by_member_number(number) == duplicates.old
    assert duplicates.new not in [entry.party_id for entry in app.meetings.roll(duplicates.meeting_id).entries]
    assert app.members.next_number() > number


def test_an_older_headcount_becomes_the_current_one_when_it_is_chosen(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    merge(app, duplicates.old, duplicates.new, sources={"headcount": duplicates.old})
    assert app.overview.detail(duplicates.old).headcount == 12


def test_the_absorbed_name_becomes_a_former_name_that_an_import_recognises(app: Application, tmp_path: Path) -> None:
    duplicates = prepare_duplicates(app)
    edit(app, duplicates.new, name="Vent du Nord")
    number = app.members.member(duplicates.new).memberships[0].number
    merge(app, duplicates.old, duplicates.new, sources={"name": duplicates.old})
    assert "Vent du Nord" in app.members.member(duplicates.old).former_names

    file = tmp_path / "liste.csv"
    file.write_text(f"Numéro;Raison sociale\n{number};Vent du Nord\n", encoding="utf-8")
    report = member_imports.import_file(app, file, {}, False)
    assert (report.new, report.changed, report.doubtful, report.unchanged) == (0, 0, 0, 1)


def test_the_payment_of_the_cancelled_due_pays_the_kept_one_and_the_rest_is_credit(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    pay(app, duplicates.new, 100)
    before = dump_tables(app.store)
    duplicate_due = app.merge.compare(duplicates.old, duplicates.new).duplicate_dues[0]

    merge_id = merge(app, duplicates.old, duplicates.new, staying=frozenset({duplicate_due.calls[1].id}))
    active_dues = [(due.id, due.paid) for due in app.dues.member_dues(duplicates.old) if not due.is_cancelled]
    assert active_dues == [(duplicate_due.calls[1].id, 300)]
    assert app.dues.payment_draft(duplicates.old).credit == 100

    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


def test_an_invoiced_due_of_the_absorbed_record_is_not_preferred_when_the_amounts_differ(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    add_invoicing_details(app)
    (due,) = app.dues.member_dues(duplicates.new)
    set_due_amount(app, due, 150, "Arrivée en mars")
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=Taxation.OUTSIDE))
    (duplicate_due,) = app.merge.compare(duplicates.old, duplicates.new).duplicate_dues
    assert [(due.amount, due.id == duplicate_due.staying) for due in duplicate_due.calls] == [(300, True), (150, False)]


def test_cancelling_an_invoiced_due_issues_a_credit_note_that_undo_keeps(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    add_invoicing_details(app)
    calls = app.merge.compare(duplicates.old, duplicates.new).duplicate_dues[0].calls
    app.service(InvoicesService).issue_invoices(IssueInvoices(due_ids=(calls[1].id,), taxation=Taxation.OUTSIDE))
    assert app.merge.compare(duplicates.old, duplicates.new).duplicate_dues[0].staying == calls[1].id

    # By default the invoiced due stays, so the merge can be undone entirely.
    assert_undoable(app, lambda: merge(app, duplicates.old, duplicates.new))
    app.undo()

    # Keeping the other due cancels the invoiced one.
    merge_id = merge(app, duplicates.old, duplicates.new, staying=frozenset({calls[0].id}))
    assert "AV-2027-0001" in app.merge.preview_unmerge(merge_id).stays[0].title

    app.undo()
    assert [(row.number, row.party_id) for row in app.service(InvoicesService).invoices().rows] == [
        ("FAC-2027-0001", duplicates.new),
        ("AV-2027-0001", duplicates.new),
    ]
    assert [due.reference for due in app.dues.debts() if due.party_id == duplicates.new] == [calls[1].reference]

    app.redo()
    assert app.merge.merges()[0].id == merge_id


def test_locked_figures_do_not_change_whether_locked_before_or_after_the_merge(
    app: Application, clock: FixedClock
) -> None:
    duplicates = prepare_duplicates(app)
    pay(app, duplicates.new, 100, date(2027, 3, 10))
    app.closing.lock(SPRING.last_on)
    locked = app.closing.accounts(SPRING)

    merge_id = merge(app, duplicates.old, duplicates.new)
    assert app.closing.accounts(SPRING).entries_hash == locked.entries_hash
    assert len(app.dues.payments_for(duplicates.old)) == 2

    set_clock_date(clock, date(2027, 6, 10))
    app.closing.lock(date(2027, 6, 5))
    half = AccountingPeriod(SPRING.first_on, date(2027, 6, 5))
    locked = app.closing.accounts(half)

    assert "reste annulé" in app.merge.preview_unmerge(merge_id).stays[0].title
    app.merge.unmerge(merge_id)
    assert app.closing.accounts(half).entries_hash == locked.entries_hash
    assert [(due.is_cancelled, due.paid) for due in app.dues.member_dues(duplicates.new)] == [(True, 0)]


def test_locked_figures_do_not_change_for_a_due_paid_in_the_locked_period_and_called_after_it(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    pay(app, duplicates.new, 100, date(2027, 3, 10))
    with app.store.write("Called after it was paid") as unit:
        unit.session.query(Due).filter_by(party_id=duplicates.new).one().called_on = date(2027, 4, 2)
    app.closing.lock(SPRING.last_on)
    locked = app.closing.accounts(SPRING).entries_hash

    merge_id = merge(app, duplicates.old, duplicates.new)
    assert app.closing.accounts(SPRING).entries_hash == locked
    app.merge.unmerge(merge_id)
    assert app.closing.accounts(SPRING).entries_hash == locked


def test_a_frozen_roll_keeps_both_lines_with_one_vote_and_a_proxy_follows_the_merge(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    app.meetings.freeze_roll(duplicates.meeting_id)
    app.proxies.record(
        RecordProxy(meeting_id=duplicates.meeting_id, giver_id=duplicates.members["Abeille"], holder_id=duplicates.new),
        even_if_void=True,
    )
    before = app.meetings.roll(duplicates.meeting_id)
    tables = dump_tables(app.store)

    assert "la liste électorale sera corrigée" in app.merge.compare(duplicates.old, duplicates.new).effects[0].detail
    merge_id = merge(app, duplicates.new, duplicates.old)
    after = app.meetings.roll(duplicates.meeting_id)
    votes = {entry.party_id: entry.votes for entry in after.entries}
    assert len(after.entries) == len(before.entries)
    assert votes[duplicates.old] == 0
    assert votes[duplicates.new] == 1
    assert after.quorum.base == before.quorum.base - 1

    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == tables

    merge(app, duplicates.old, duplicates.new)
    assert app.proxies.detail(duplicates.meeting_id).rows[0].holder_id == duplicates.old


def test_nobody_is_merged_or_separated_while_imported_votes_await_their_assembly(
    app: Application, clock: FixedClock
) -> None:
    duplicates = prepare_duplicates(app)
    merge_id = merge(app, duplicates.members["Abeille"], duplicates.members["Brume"])
    set_clock_date(clock, HELD_ON)
    set_rule(app, "electronic_vote_allowed", True, MeetingKind.ORDINARY)
    add_resolution(app, duplicates.meeting_id, "Budget")
    number = next(row.number for row in app.meetings.roll(duplicates.meeting_id).entries if row.may_vote)
    import_votes(app, duplicates.meeting_id, "Numéro;Budget", f"{number};Pour")

    assert "ont été importés" in app.merge.compare(duplicates.old, duplicates.new).obstacle
    with pytest.raises(CannotMergeError, match="ont été importés"):
        merge(app, duplicates.old, duplicates.new)
    with pytest.raises(CannotUnmergeError, match="ont été importés"):
        app.merge.unmerge(merge_id)


def test_the_same_person_at_the_same_event_counts_once(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    day = date(2027, 6, 24)
    event = app.events.create_event(CreateEvent(title="IA", starts_on=day, starts=time(9), ends_on=day, ends=time(12)))
    for firm in (duplicates.old, duplicates.new):
        karim = next(contact for contact in app.members.member(firm).contacts if contact.first_name == "Karim")
        app.events.register(RegisterParticipant(event_id=event, person_id=karim.person_id, organisation_id=firm))

    consequence = next(
        item for item in app.merge.compare(duplicates.old, duplicates.new).effects if item.icon == "calendar"
    )
    assert (consequence.title, consequence.detail) == (
        "1 inscription à venir",
        "1 inscription en double ne sera comptée qu’une fois",
    )

    merge(app, duplicates.old, duplicates.new)
    assert sorted(registration.state for registration in app.events.detail(event).registrations) == [
        "cancelled",
        "registered",
    ]


def test_a_former_member_entered_anew_is_readmitted_under_the_old_number(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    app.members.change_state(ChangeState(party_id=duplicates.old, state=State.RESIGNED, since=date(2027, 2, 15)))
    before = dump_tables(app.store)
    number = app.members.member(duplicates.old).memberships[0].number

    merge_id = merge(app, duplicates.old, duplicates.new)
    periods = [(membership.state, membership.number) for membership in app.members.member(duplicates.old).memberships]
    assert periods == [(State.ACTIVE, number), (State.RESIGNED, number)]

    app.merge.unmerge(merge_id)
    assert dump_tables(app.store) == before


def test_a_refused_consent_of_the_absorbed_record_is_kept(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    for party_id in (duplicates.old, duplicates.new):
        app.members.add_consent(AddConsent(party_id=party_id, purpose=Purpose.NEWSLETTER, given_on=SPRING.first_on))
    app.members.add_consent(
        AddConsent(party_id=duplicates.new, purpose=Purpose.NEWSLETTER, given_on=app.today, is_refused=True)
    )

    merge(app, duplicates.old, duplicates.new)
    consents = app.members.member(duplicates.old).consents
    assert consents
    assert all(consent.withdrawn_on for consent in consents)


def test_a_future_resignation_of_the_absorbed_record_is_kept(app: Application, clock: FixedClock) -> None:
    duplicates = prepare_duplicates(app)
    app.members.change_state(ChangeState(party_id=duplicates.new, state=State.RESIGNED, since=date(2027, 12, 31)))
    merge(app, duplicates.old, duplicates.new)

    set_clock_date(clock, date(2028, 1, 2))
    assert app.members.apply_scheduled_states() == 1
    assert app.members.member(duplicates.old).memberships[0].state is State.RESIGNED


def test_changes_made_after_a_merge_stay_with_the_kept_record_as_the_preview_says(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    merge_id = merge(app, duplicates.old, duplicates.new)
    edit(app, duplicates.old, street="9, rue Neuve")
    pay(app, duplicates.old, Decimal(20), keep_credit=True)
    with app.store.write("Task") as unit:
        unit.add(Task(party_id=duplicates.old, text="Rappeler"))

    preview = app.merge.preview_unmerge(merge_id)
    assert {item.title for item in preview.stays} == {"1 paiement", "1 tâche"}
    assert {"2 contacts", "1 cotisation"} <= {item.title for item in preview.returns}

    assert_undoable(app, lambda: app.merge.unmerge(merge_id))
    old = app.members.member(duplicates.old)
    new = app.members.member(duplicates.new)
    assert old.name == "Tramontane I.A."
    assert old.street == "9, rue Neuve"
    assert len(old.contacts) == 1
    assert not new.is_archived
    assert new.memberships[0].state == State.ACTIVE
    assert len(new.contacts) == 2
    assert len(app.dues.payments_for(duplicates.old)) == 2

    # A merge is separated only once.
    with pytest.raises(NotFoundError, match="déjà séparées"):
        app.merge.unmerge(merge_id)


def test_chained_merges_are_separated_latest_first(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    before = dump_tables(app.store)
    first = merge(app, duplicates.old, duplicates.new)
    second = merge(app, duplicates.members["Abeille"], duplicates.old)
    assert [row.kept_id for row in app.merge.merges()] == [duplicates.members["Abeille"]] * 2

    with pytest.raises(CannotUnmergeError, match="Défaites d’abord"):
        app.merge.unmerge(first)

    app.merge.unmerge(second)
    app.merge.unmerge(first)
    assert dump_tables(app.store) == before


def test_a_merge_of_a_firm_with_a_person_is_refused(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Khelifi", category_id=COMPANIES))
    with pytest.raises(PartyKindMismatchError):
        merge(app, duplicates.old, person)


def test_a_merge_of_a_record_with_itself_is_refused(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    with pytest.raises(CannotMergeError, match="deux fois la même fiche"):
        merge(app, duplicates.old, duplicates.old)


def test_a_merge_of_a_member_into_a_contact_is_refused(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    person = app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Khelifi", category_id=COMPANIES))
    contact = app.members.member(duplicates.old).contacts[0].person_id
    with pytest.raises(CannotMergeError, match="Conservez cette fiche"):
        merge(app, contact, person)


def test_a_merge_is_refused_when_a_record_changed_since_the_comparison(
    app: Application, target: str, clock: FixedClock
) -> None:
    duplicates = prepare_duplicates(app)
    preview = app.merge.compare(duplicates.old, duplicates.new)
    colleague = Application(Store.open(target, clock=clock, actor="Baptiste", workstation="seat-2"))
    edit(colleague, duplicates.new, phone="04 71 00 00 52")
    colleague.close_without_backup()
    with pytest.raises(StaleRecordError):
        merge(app, duplicates.old, duplicates.new, versions=(preview.kept.version, preview.absorbed.version))


def test_an_absorbed_record_cannot_be_merged_again(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    merge(app, duplicates.old, duplicates.new)
    with pytest.raises(CannotMergeError, match="déjà"):
        merge(app, duplicates.members["Brume"], duplicates.new)


def test_duplicates_are_proposed_until_marked_as_distinct(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    for postcode in ("63000", "42000"):  # a branch elsewhere is no duplicate
        last = app.members.add_member(AddMember(name="Abeille-Data", postcode=postcode, category_id=COMPANIES))
    assert [(duplicate.name, duplicate.other) for duplicate in app.members.duplicates()] == [
        ("Abeille Data", "Abeille-Data"),
        ("Tramontane I.A.", "Tramontane IA"),
    ]

    assert_undoable(app, lambda: app.merge.mark_not_duplicates(duplicates.new, duplicates.old))
    assert len(app.members.duplicates()) == 1
    assert not app.members.find_similar("Tramontane IA", siret=SIRET, except_id=duplicates.new)

    # The mark does not prevent deleting a record.
    app.merge.mark_not_duplicates(last, duplicates.old)
    app.members.delete_members([last])


def test_a_name_entered_again_with_its_legal_form_is_a_duplicate(app: Application) -> None:
    prepare_duplicates(app)
    for name in ("Tartempion Robotique", "TARTEMPION ROBOTIQUE S.A.S.", "SARL", "SAS"):
        app.members.add_member(AddMember(name=name, category_id=COMPANIES))
    assert [duplicate.name for duplicate in app.members.duplicates()] == ["Tartempion Robotique", "Tramontane I.A."]


def test_the_journal_shows_a_merge_once_and_none_of_the_moved_rows(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    merge(app, duplicates.old, duplicates.new)
    record = app.overview.load_record(duplicates.old)
    (line,) = (entry for entry in record.journal if entry.title.startswith("Fusion avec"))
    assert line.hour is not None
    assert not [text for text in record.overview.history[0].details if text.startswith(("Effectif", "Domaines"))]


def test_the_preview_of_a_separation_names_the_number_of_the_absorbed_record(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    merge(app, duplicates.old, duplicates.new)
    merge_row = app.merge.merges()[0]
    assert app.merge.preview_unmerge(merge_row.id).sections[0][0].endswith(merge_row.number)


def test_merging_two_companies_with_different_sirens_asks_first(app: Application) -> None:
    duplicates = prepare_duplicates(app)
    edit(app, duplicates.new, siret="73282932000074")

    with answering(lambda question: question.highlights_alternative), pytest.raises(OperationCancelledError):
        merge(app, duplicates.old, duplicates.new)
    assert not app.merge.merges()

    with answering(lambda _question: False):
        merge(app, duplicates.old, duplicates.new)
    assert len(app.merge.merges()) == 1
