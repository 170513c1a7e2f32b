"""Test the composer in an association of persons: families, and who signs a quick message."""

from datetime import date, time, timedelta
from pathlib import Path

import pytest
from pytestqt.qtbot import QtBot

from secretariat import bootstrap
from secretariat.core.clock import FixedClock
from secretariat.core.routes import Route
from secretariat.features.association.commands import CompleteSender
from secretariat.features.association.rules import MeetingKind
from secretariat.features.mail.routes import ComposerRoute, WriteToMembersRoute
from secretariat.features.mail.ui.composer.email_preview import MailAttachmentTile
from secretariat.features.mail.ui.composer.page import MailComposerPage
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.routes import SendConvocationRoute
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.backdating import on_day
from tests.helpers.club import create_club
from tests.helpers.families import add_families, add_person
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.signers import add_signer
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def demo_window(window: MainWindow, home: Path) -> MainWindow:
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_club(app)
    families = add_families(app)
    child = add_person(app, "Tom Barbier", born_on=date(app.today.year - 9, 1, 1))
    app.members.group_into_household([child, families.monique])
    app.members.delete_members([families.hugo, families.lea])
    couple = [add_person(app, name, street="2 rue Haute") for name in ("Patrick Lemoine", "Brigitte Morel")]
    app.members.group_into_household(couple)
    add_signer(app, "Françoise Allain", "La présidente")
    app.mail_accounts.choose_sender("drafts")
    app.store.close()
    open_on_blank_page(window, str(home / "club.secretariat"))
    return window


def compose(demo_window: MainWindow, user: SimulatedUser, route: Route) -> MailComposerPage:
    demo_window.go_to(route)
    user.wait(400)
    composer = demo_window.current_page()
    assert isinstance(composer, MailComposerPage)
    return composer


def test_the_checks_counts_and_preview_of_a_convocation_group_families(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    app.association.complete_sender(CompleteSender(city="Riom"))
    held_on = app.today + timedelta(days=40)
    meeting = SaveMeeting(
        kind=MeetingKind.ORDINARY, held_on=held_on, starts=time(18), room="Salle", with_typical_agenda=True
    )

    composer = compose(demo_window, user, SendConvocationRoute(app.meetings.save_meeting(meeting)))
    check = composer.options.duplicates_check
    assert check.text.text() == "1 famille recevra un seul e-mail pour tous ses membres, avec la convocation de chacun"
    assert composer.count_messages() == (1, 1)  # e-mails, envelopes
    assert len(composer.recipients.selected()) == 5

    text = composer.message.mail.text.toPlainText()
    assert text.startswith("Madame, Monsieur, chers adhérents,\nCe message concerne aussi Tom Barbier.")
    assert "Vous êtes convoqués" in text
    tiles = [tile.accessibleName() for tile in composer.message.mail.findChildren(MailAttachmentTile)]
    assert [sum(name in tile for tile in tiles) for name in ("Jean-Pierre", "Monique", "Tom", "agenda")] == [1] * 4

    # Sending everything on paper keeps the same recipients, and a second click goes back to e-mail.
    composer.options.all_on_paper.click()
    emails, _envelopes = composer.count_messages()
    assert emails == 0
    assert len(composer.recipients.selected()) == 5
    composer.options.all_on_paper.click()
    assert composer.count_messages() == (1, 1)


def test_quick_message_is_signed_by_its_writer_unless_she_chooses(demo_window: MainWindow, user: SimulatedUser) -> None:
    party_ids = demo_window.context.opened.members.active_ids()
    composer = compose(demo_window, user, WriteToMembersRoute(party_ids))
    user.click(composer.header.back)
    signers = composer.options.signers
    labels = [signers.itemText(index) for index in range(signers.count())]
    assert labels == ["Moi (Camille Morel)", "Françoise Allain · La présidente", "Personne"]

    for index, ending in enumerate(("message.\nCamille Morel", "Françoise Allain\nLa présidente", "message.")):
        signers.setCurrentIndex(index)
        signers.activated.emit(index)
        user.wait(400)
        assert composer.message.mail.text.toPlainText().endswith(ending)

    # The choice is not remembered for the next quick message.
    signers = compose(demo_window, user, WriteToMembersRoute(party_ids[:2])).options.signers
    assert signers.currentText() == "Moi (Camille Morel)"


def test_persons_are_offered_no_merge_field_of_a_company(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = compose(demo_window, user, WriteToMembersRoute(demo_window.context.opened.members.active_ids()))
    composer.editing.open()
    user.wait(400)
    labels = {row.text for row in composer.editing.editor.fields.rows}
    assert "Bonjour Prénom," in labels
    assert "SIRET" not in labels


def test_a_letter_to_one_address_is_copied_to_the_second_parent_only_on_request(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    born_on = date(app.today.year - 9, 1, 1)
    child = add_person(
        app, "Maël Roux", born_on=born_on, email="a@example.org", extra={"second_email": "b@example.org"}
    )
    composer = compose(demo_window, user, WriteToMembersRoute((child,)))
    demo_window.resize(1366, 768)
    user.wait(300)
    assert not composer.message.fault.isVisible()

    user.click(composer.header.back)
    user.wait(300)
    assert composer.options.parent_copies.isVisible()
    assert "2" not in composer.foot.send.text()
    assert not composer.wants_parent_copies()

    composer.options.parent_copies.click()
    assert "2" in composer.foot.send.text()


def compose_to_half_brothers(window: MainWindow, user: SimulatedUser) -> MailComposerPage:
    """Write to two children of one mother, and to an adult. Only the first child has a second parent."""
    app = window.context.opened
    born_on = date(app.today.year - 9, 1, 1)
    adam = add_person(app, "Adam Roux", born_on=born_on, email="a@example.org", extra={"second_email": "b@example.org"})
    tim = add_person(app, "Tim Roux", born_on=born_on, email="a@example.org")
    anne = add_person(app, "Anne Roy", email="anne@example.org")
    return compose(window, user, WriteToMembersRoute((adam, tim, anne)))


def list_rows_with_a_copy(composer: MailComposerPage) -> list[str]:
    model = composer.list.table.rows_model()
    describe = next(column.second for column in model.columns if column.second)
    return [row.addressee.name for row in model.rows if "b@example.org" in describe(row)]


def test_the_recipients_and_the_options_show_who_gets_a_copy(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = compose_to_half_brothers(demo_window, user)

    assert list_rows_with_a_copy(composer) == ["Adam Roux"]
    assert "b@example.org" in composer.options.copy_addresses.text()


def test_a_declined_copy_leaves_the_list_of_recipients(demo_window: MainWindow, user: SimulatedUser) -> None:
    composer = compose_to_half_brothers(demo_window, user)

    composer.options.parent_copies.click()

    assert list_rows_with_a_copy(composer) == []
    assert composer.options.copy_addresses.isHidden()


def test_a_declined_copy_does_not_hold_for_the_next_mailing(demo_window: MainWindow, user: SimulatedUser) -> None:
    compose_to_half_brothers(demo_window, user).options.parent_copies.click()

    composer = compose(demo_window, user, WriteToMembersRoute(demo_window.context.opened.members.active_ids()))

    assert composer.wants_parent_copies()


def test_a_page_count_that_ends_while_another_letter_loads_is_ignored(
    demo_window: MainWindow, user: SimulatedUser, qtbot: QtBot
) -> None:
    party_ids = demo_window.context.opened.members.active_ids()
    composer = compose(demo_window, user, WriteToMembersRoute(party_ids))
    demo_window.go_to(WriteToMembersRoute(party_ids[:1]))
    assert composer.correspondence is None
    with qtbot.captureExceptions() as errors:
        composer.page_counter.counted.emit()
    assert errors == []
    user.wait(400)
    assert len(composer.recipients.selected()) == 1


def test_a_plain_message_opens_ready_to_type_and_asks_for_recipients_next(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(1366, 728)
    composer = compose(demo_window, user, ComposerRoute())
    user.press("Tab")
    user.type("Gymnase fermé")
    editor = composer.editing.editor
    assert not editor.fields.isVisible()

    # The merge fields appear only on request.
    user.click(editor.insert)
    assert editor.fields.isVisible()

    # Accepting the text moves the focus to the recipient picker.
    user.press("Ctrl+Return")
    user.type("monique")
    user.wait(200)
    assert "Gymnase fermé" in composer.correspondence.body
    assert composer.list.member_picker.text() == "monique"


def test_a_group_message_names_those_who_have_not_renewed_and_can_untick_them(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    next_year = app.association.period().year + 1
    renewed_ids = [add_person(app, name, email=f"{name[:3]}@example.org") for name in ("Zoe Roux", "Luc Petit")]
    lapsed_id = add_person(app, "Eva Blanc", email="eva@example.org")

    app.store.clock = FixedClock(app.clock.now())
    with on_day(app, date(next_year + 1, 6, 1)):
        app.dues.enrol(renewed_ids)
        composer = compose(demo_window, user, WriteToMembersRoute((*renewed_ids, lapsed_id)))
        composer.editing.leave()
        user.wait(400)
        assert flat(composer.list.unrenewed_title.text()) == "1 adhérent n’a pas renouvelé"
        assert len(composer.recipients.selected()) == 3

        user.click(composer.list.untick_unrenewed)
        assert {recipient.id for recipient in composer.recipients.selected()} == set(renewed_ids)
        assert not composer.list.unrenewed_title.isVisible()
