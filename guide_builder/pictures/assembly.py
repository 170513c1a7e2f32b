"""Stage the officers, the statutes, a board's minutes and the weeks around a general assembly."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.routes import CommitteesRoute, HomeRoute, StatutesRoute
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.ui.shared.board_dialog import BoardForm
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep, SendConvocationRoute
from secretariat.features.meetings.rules.states import MinutesState
from secretariat.features.meetings.ui.deadlines_card import MeetingDeadlinesCard
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
from secretariat.features.meetings.ui.prefecture_pack_dialog import open_prefecture_pack_dialog
from secretariat.features.meetings.ui.proxies_view import ProxiesView
from tests.helpers.families import add_person

_WIDE = (1366, 720)  # the side panels fold in a narrower window


def _find_next_assembly(scene: Scene) -> int:
    return scene.app.meetings.find(scene.app.meetings.next_assembly_reference())


@picture("bureau", on="empty", size=(1200, 640))
def officers(scene: Scene) -> Subject:
    names = ("Hélène Barreau", "Marc Texier", "Camille Morel", "Paul Roux")
    for name in names:
        add_person(scene.app, name)
    scene.go_to(CommitteesRoute(asks_officers=True))
    form = scene.find(BoardForm)
    for row, name in enumerate(names):
        form.get_control(f"person_{row}", QLineEdit).setText(name)
        form.refresh()
    scene.wait()
    return scene.dialog


@picture("compte-rendu")
def meeting_notes(scene: Scene) -> Subject:
    meeting = next(row for row in scene.app.meetings.meetings() if row.minutes_state is MinutesState.DRAFT)
    scene.go_to(MeetingRoute(meeting.id, MeetingStep.MINUTES))
    return scene.crop(scene.find(MinutesView))


@picture("statuts", on="club", size=(1200, 860))
def statutes(scene: Scene) -> Subject:
    return scene.go_to(StatutesRoute())


@picture("ag-calendrier", size=(1366, 1100))
def deadlines(scene: Scene) -> Subject:
    scene.go_to(MeetingRoute(_find_next_assembly(scene)))
    scene.find(MeetingView).unfold_button.click()
    scene.wait()
    return scene.crop(scene.find(MeetingDeadlinesCard), margin=8)


@picture("ag-preparer", size=_WIDE)
def agenda(scene: Scene) -> Subject:
    scene.go_to(MeetingRoute(_find_next_assembly(scene)))
    return scene.crop(scene.find(MeetingView), height=530)


@picture("ag-convoquer", size=_WIDE)
def convocations(scene: Scene) -> Subject:
    scene.go_to(HomeRoute())  # the back button names the previous page
    scene.go_to(SendConvocationRoute(_find_next_assembly(scene)))
    return scene.window


@picture("ag-convocation", size=_WIDE)
def printed_convocation(scene: Scene) -> Subject:
    scene.go_to(SendConvocationRoute(_find_next_assembly(scene)))
    scene.click("Tout imprimer sur papier")
    scene.click("Aperçu")
    return scene.get_previewed_pdf()


@picture("ag-pouvoirs", size=(1280, 600))
def proxies(scene: Scene) -> Subject:
    app = scene.app
    meeting_id = _find_next_assembly(scene)
    voters = [entry.party_id for entry in app.meetings.roll(meeting_id).entries if entry.may_vote and not entry.reasons]
    for giver_id, holder_id in zip(voters[2:12:4], voters[20::4], strict=False):
        app.proxies.record(
            RecordProxy(meeting_id=meeting_id, giver_id=giver_id, holder_id=holder_id, dated_on=app.today)
        )
    scene.go_to(MeetingRoute(meeting_id, MeetingStep.PROXIES))
    return scene.crop(scene.find(ProxiesView))


@picture("ag-declarer")
def prefecture_folder(scene: Scene) -> Subject:
    meetings = scene.app.meetings
    meeting = next(row for row in meetings.meetings() if row.kind in ASSEMBLIES and row.is_past)
    scene.go_to(MeetingRoute(meeting.id, MeetingStep.MINUTES))
    open_prefecture_pack_dialog(scene.context, scene.page, meetings.detail(meeting.id))
    scene.wait()
    return scene.dialog
