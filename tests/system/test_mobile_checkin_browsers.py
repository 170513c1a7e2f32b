"""Test the mobile check-in in real browsers, with several phones, a failing network and badge photographs."""

from __future__ import annotations

import io
import json
import random
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress
from datetime import date, datetime
from itertools import count
from pathlib import Path

import pytest
from PIL import Image, ImageChops, ImageDraw, ImageFilter

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import BulkEvent, BulkRegistration
from secretariat.features.events.documents.badges import write_badges
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.service.registrations import ParticipantAlreadyPresentError
from secretariat.features.mobile_checkin.server import MobileCheckInServer
from secretariat.net.local_web_server import HttpResponse
from tests.helpers import browser
from tests.helpers.browser import Browser
from tests.helpers.pdf.pdf_samples import render_grey_page
from tests.helpers.services.events import PARIS, draft
from tests.helpers.ui.page_setup import new_file

pytestmark = pytest.mark.browser

NOW = datetime(2027, 6, 1, 8, 20, tzinfo=PARIS)
FIRST_NAMES = ("Amélie", "Bruno", "Chloé", "Dylan", "Élodie", "Farid", "Gaëlle", "Hugo", "Inès", "Jules") * 2
LAST_NAMES = [
    f"{start}{end}" for start in ("Mar", "Le Go", "N’Dia", "Cœu") for end in ("tin", "ret", "lin", "sec", "vel")
]
# The test taps faster than a person, so the page's clock is moved forward before each tap.
SHIFT_CLOCK = (
    "{ const now = Date.now; let ahead = 0; Date.now = () => now() + ahead; window.later = () => (ahead += 600); }"
)
TOUCH_ALL = """(async (names) => {{
  const lines = [...document.querySelectorAll("#people button")];
  for (const name of names) {{
    later();
    lines.find((line) => line.querySelector("b").textContent === name).click();
    await new Promise((resolve) => setTimeout(resolve));
  }}
}})({0})"""
ALL_SENT = "(dispatchEvent(new Event('online')), !queue.gestures.length && !trouble)"


@pytest.fixture
def app(tmp_path: Path) -> Iterator[Application]:
    for application in new_file(tmp_path, FixedClock(NOW)):
        application.association.create_association(CreateAssociation(name="Arvenne Numérique"))
        yield application


def create_event(app: Application, names: list[str]) -> int:
    people = tuple(BulkRegistration(name=name, organisation_name="Quai Libre", registered_at=NOW) for name in names)
    return app.events.add_events_in_bulk([BulkEvent(details=draft(on=date(2027, 6, 1)), registrations=people)])[0]


def start_phones(stack: ExitStack, folder: Path, how_many: int) -> list[Browser]:
    executable = browser.find_browser()
    if executable is None:
        pytest.skip("no browser is installed here: it is Debian's package chromium")
    return [stack.enter_context(closing(Browser(executable, folder / f"phone-{index}"))) for index in range(how_many)]


def open_check_in_page(phone: Browser, server: MobileCheckInServer) -> None:
    phone.open(server.link)
    phone.wait_until("document.querySelector('#people button')")
    phone.evaluate(SHIFT_CLOCK)


def touch(phone: Browser, selector: str) -> None:
    phone.evaluate("later()")
    phone.touch(selector)


def list_present_names(app: Application, event_id: int) -> list[str]:
    return [row.name for row in app.events.registrations(event_id) if row.state is RegistrationState.PRESENT]


def test_three_phones_and_the_laptop_check_in_400_people_exactly_once(app: Application, tmp_path: Path) -> None:
    """Each device checks in a quarter of the people, and ten of the next device's.

    Every seventh answer is lost after its check-ins were saved. One phone works offline for a while, and another is
    reloaded while its check-ins are still queued.
    """
    first_names = [*FIRST_NAMES[:10], *(f"{first}-Lou" for first in FIRST_NAMES[10:])]
    names = [f"{first} {last}" for first in first_names for last in LAST_NAMES]
    random.Random(15).shuffle(names)
    shares = [(names * 2)[index : index + 110] for index in range(0, 400, 100)]
    event_id = create_event(app, names)
    ids = {row.name: row.id for row in app.events.registrations(event_id)}

    with ExitStack() as stack, ThreadPoolExecutor(4) as executor:
        phones = start_phones(stack, tmp_path, 3)
        server = stack.enter_context(closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)))
        list(executor.map(lambda phone: open_check_in_page(phone, server), phones))
        exchange = server._server._exchange
        turns = count(1)

        def exchange_and_lose_answers(body: bytes) -> HttpResponse:
            answer = exchange(body)
            if next(turns) % 7 == 2:
                raise ConnectionResetError
            return answer

        server._server._exchange = exchange_and_lose_answers

        def check_in_on_laptop() -> None:
            for name in shares[3]:
                with suppress(ParticipantAlreadyPresentError):
                    app.events.check_in(ids[name])

        def check_in_on_phone(index: int) -> None:
            phone = phones[index]
            phone.evaluate(TOUCH_ALL.format(json.dumps(shares[index][:50])))
            phone.set_network(is_online=index == 0)
            phone.evaluate(TOUCH_ALL.format(json.dumps(shares[index][50:])))
            if index:
                phone.wait_until("part('network').innerText.includes('pointages sont en attente')")
            if index == 2:
                phone.open(server.link)
            phone.set_network(is_online=True)
            phone.wait_until(ALL_SENT)

        for future in [
            executor.submit(check_in_on_laptop),
            *(executor.submit(check_in_on_phone, index) for index in range(3)),
        ]:
            future.result()

        assert sorted(list_present_names(app, event_id)) == sorted(names)
        arrivals = [row for row in app.history(limit=1000) if row.message == "{name} checked in"]
        assert Counter(row.values["name"] for row in arrivals) == Counter(names)
        assert {row.actor for row in arrivals} == {"Camille Morel", "Téléphone 1", "Téléphone 2", "Téléphone 3"}

        for phone in phones:
            phone.wait_until(f"{ALL_SENT} && document.querySelector('[value=here] b').textContent === '400'")
            assert (phone.text("#missed"), phone.errors) == ("", [])


def photograph(app: Application, event_id: int, name: str, file: Path) -> Path:
    """Simulate a badge photo that is skewed, blurred and shaded, with a spot on the code."""
    (wearer,) = (row.id for row in app.events.registrations(event_id) if row.name == name)
    buffer = io.BytesIO()
    write_badges(buffer, app.attendance.build_badges(event_id, only=wearer))
    page = render_grey_page(buffer.getvalue()).convert("L")
    mm = page.width / 210
    ImageDraw.Draw(page).ellipse([coordinate * mm for coordinate in (92, 80, 94, 82)], fill=0)
    corners = [coordinate * mm for coordinate in (35, 15, 12, 98, 110, 125, 128, 52)]
    taken = page.transform((1600, 1500), Image.Transform.QUAD, corners, Image.Resampling.BICUBIC)
    shade = Image.linear_gradient("L").resize(taken.size).point(lambda light: 240 - light // 2)
    ImageChops.multiply(taken.filter(ImageFilter.GaussianBlur(1.2)), shade).save(file, quality=70)
    return file


def test_one_phone_checks_in_by_name_as_a_guest_and_by_badge_and_cancels_a_mistake_offline(
    app: Application, tmp_path: Path
) -> None:
    hostile = "<img src=x onerror=alert(1)> Zed"
    event_id = create_event(app, ["Amélie Cœuret", "Bruno N’Diaye", "Chloé Le Goff", "Dylan Martin", hostile])
    other_event_id = create_event(app, ["Hugo Delmas"])

    with ExitStack() as stack:
        (phone,) = start_phones(stack, tmp_path, 1)
        server = stack.enter_context(closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)))
        open_check_in_page(phone, server)

        # Names are escaped, and controls are large enough for a finger and have accessible names.
        assert hostile in phone.text("#people")
        sizes = "[...document.querySelectorAll('button, input')].map((each) => each.offsetHeight).filter(Boolean)"
        assert min(phone.evaluate(sizes)) >= 44
        assert phone.evaluate("document.documentElement.scrollWidth <= innerWidth")
        nodes = phone.send_command("Accessibility.getFullAXTree")["nodes"]
        assert all(node["name"]["value"] for node in nodes if node["role"]["value"] in ("button", "searchbox"))

        # Check in by name, then cancel it with the button of the confirmation.
        phone.type("#search", "coeur ame")
        assert phone.text("#people") == "Amélie Cœuret Quai Libre Pointer"
        touch(phone, "#people li:not([hidden]) button")
        phone.wait_until(ALL_SENT)
        assert phone.text("#said") == "Arrivée d’Amélie Cœuret pointée"
        assert list_present_names(app, event_id) == ["Amélie Cœuret"]
        touch(phone, "#next")
        phone.wait_until(ALL_SENT)
        assert list_present_names(app, event_id) == []

        # Check in somebody who is not registered, as a guest.
        phone.type("#search", "zoé aubert")
        touch(phone, "#invite")
        phone.type("#guest-from", "Dioptrix")
        touch(phone, "#guest .primary")
        phone.wait_until(ALL_SENT)
        assert list_present_names(app, event_id) == ["Zoé Aubert"]

        # Photograph a badge of another event, then one of this event.
        for event, name, verdict in ((other_event_id, "Hugo Delmas", "refusé"), (event_id, "Chloé Le Goff", "valide")):
            phone.choose_file("#picture", photograph(app, event, name, tmp_path / f"{event}.jpg"))
            phone.wait_until(
                f"part('verdict').textContent.match('{verdict}') || part('said').innerText == words.unread"
            )
            assert phone.text("#verdict").lower() == f"code qr {verdict}"
        assert list_present_names(app, event_id) == ["Chloé Le Goff", "Zoé Aubert"]

        # Checked in by mistake and cancelled, both offline; meanwhile he is checked in on the laptop.
        phone.set_network(is_online=False)
        phone.type("#search", "ndiaye")
        touch(phone, "#people li:not([hidden]) button")
        touch(phone, "#next")
        assert phone.evaluate("queue.gestures.map((each) => each.act)") == ["in", "out"]
        app.events.check_in(next(row.id for row in app.events.registrations(event_id) if "Bruno" in row.name))
        phone.set_network(is_online=True)
        phone.wait_until(ALL_SENT)
        assert list_present_names(app, event_id) == ["Bruno N’Diaye", "Chloé Le Goff", "Zoé Aubert"]
        assert phone.evaluate("Object.keys(localStorage)") == ["phone"], "no name stays on the telephone"
        assert phone.errors == []
