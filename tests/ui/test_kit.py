"""Test the toolkit of the screens: jobs, actions, notices, dialogs and simple widgets."""

from __future__ import annotations

import sys
import threading
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QObject, Qt
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication, QMainWindow, QMenu, QPushButton, QWidget
from pytestqt.qtbot import QtBot

import secretariat.ui
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.progress import Progress
from secretariat.core.questions import ActionQuestion, UnansweredQuestionError
from secretariat.shell.ui.qt_translations import install_translator
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job, JobRunner
from secretariat.ui.chart_painting import BarPart
from secretariat.ui.context import Notice, UiChangeFeed, UiContext, make_context
from secretariat.ui.dialogs.confirmation_dialog import ConfirmationDialog
from secretariat.ui.dialogs.problem_report_dialog import ProblemReportDialog
from secretariat.ui.dialogs.uncaught_exception_dialog import BugReporter
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.filter_chips import Chip, ChipBar
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.list_footer import BulkActionBar, ListFooterStack, StatusFooter
from secretariat.ui.widgets.notice_bar import NoticeBar
from secretariat.ui.widgets.pdf_preview import PdfPreview
from secretariat.ui.widgets.progress_stepper import ProgressStep, ProgressStepper
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.timeline import TimelineItem, TimelineWidget
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.widget_gallery import build_gallery


class Listener(QObject):
    """Record the values received, and the threads in which they arrived."""

    def __init__(self) -> None:
        super().__init__()
        self.received: list[Any] = []
        self.threads: set[int] = set()

    def receive(self, *values: Any) -> None:
        self.received.append(values[0] if len(values) == 1 else values)
        self.threads.add(threading.get_ident())


@pytest.fixture
def context(qapp: QApplication, app_theme: Theme) -> Any:
    owner = QObject()
    ui_context = make_context(owner, app_theme)
    yield ui_context
    ui_context.runner.close()


def test_job_runs_in_another_thread_and_its_result_arrives_in_the_gui_thread(runner: JobRunner) -> None:
    listener = Listener()
    runner.submit(lambda progress: threading.get_ident(), on_done=listener.receive)
    assert runner.wait_idle(5000)
    assert listener.threads == {threading.get_ident()}
    assert listener.received[0] != threading.get_ident()
    assert runner.pending() == 0


def test_database_lane_runs_one_job_at_a_time(runner: JobRunner) -> None:
    running = 0
    most_at_once = 0
    lock = threading.Lock()

    def work(progress: Progress) -> None:
        nonlocal running, most_at_once
        with lock:
            running += 1
            most_at_once = max(most_at_once, running)
        threading.Event().wait(0.01)
        with lock:
            running -= 1

    for _again in range(4):
        runner.submit(work)
    assert runner.wait_idle(5000)
    assert most_at_once == 1


def test_stopping_ends_a_job_as_cancelled_and_not_as_failed(runner: JobRunner) -> None:
    listener = Listener()
    failed = Listener()
    started = threading.Event()

    def work(progress: Progress) -> None:
        for step in range(10_000):
            started.set()
            progress.update(step, 10_000)
            threading.Event().wait(0.001)

    job = runner.submit(work, lane="files", on_cancelled=listener.receive, on_failed=failed.receive)
    started.wait(60)
    job.cancel()
    assert runner.wait_idle(5000)
    assert listener.received == [()]
    assert failed.received == []


def test_closing_the_runner_stops_its_jobs_and_waits_for_them(runner: JobRunner) -> None:
    def work(progress: Progress) -> None:
        while True:
            progress.update(0, 0)
            threading.Event().wait(0.001)

    runner.submit(work)
    runner.submit(work)
    assert runner.close()
    assert runner.pending() == 0


def test_progress_shows_itself_only_when_a_job_is_slow(runner: JobRunner, qtbot: QtBot) -> None:
    bar = JobProgressBar()
    qtbot.addWidget(bar)
    bar.watch(runner)
    release = threading.Event()

    runner.submit(lambda progress: None)
    runner.wait_idle()
    assert not bar.isVisible()

    def work(progress: Progress) -> None:
        progress.update(97, 186)
        while not release.is_set():
            progress.update(97, 186)
            release.wait(0.005)

    job = runner.submit(work, title="Création des convocations")
    job.slow.emit()
    assert bar.isVisible()
    qtbot.waitUntil(lambda: bar.detail.text() == "97 sur 186")
    assert bar.title.text() == "Création des convocations"
    assert bar.stop.text() == "Arrêter"

    bar.cancel_job()
    assert runner.wait_idle(5000)
    assert not bar.isVisible()


def test_user_error_goes_to_the_callback_or_else_to_a_notice(context: UiContext) -> None:
    refusals = Listener()
    notices_listener = Listener()
    context.notices.posted.connect(notices_listener.receive)

    def fail(progress: Progress) -> None:
        raise UserError("Ce numéro est déjà pris.")

    act(context, fail, on_refused=refusals.receive)
    act(context, fail)
    assert context.runner.wait_idle(5000)
    assert [str(error) for error in refusals.received] == ["Ce numéro est déjà pris."]
    assert [(notice.text, notice.kind) for notice in notices_listener.received] == [
        ("Ce numéro est déjà pris.", "refused")
    ]


@pytest.mark.expects_warnings  # a system failure is logged
def test_infrastructure_error_shows_a_notice_that_retries_the_action(context: UiContext) -> None:
    notices_listener = Listener()
    done = Listener()
    context.notices.posted.connect(notices_listener.receive)
    tries = []

    def work(progress: Progress) -> str:
        tries.append(1)
        if len(tries) == 1:
            raise InfrastructureError("Le disque est plein.")
        return "fait"

    act(context, work, on_done=done.receive)
    context.runner.wait_idle(5000)
    notice: Notice = notices_listener.received[0]
    assert notice.action == "Réessayer"
    assert notice.on_action is not None

    notice.on_action()
    context.runner.wait_idle(5000)
    assert done.received == ["fait"]


def test_result_is_dropped_when_its_owner_was_deleted(context: UiContext) -> None:
    received: list[object] = []
    page = QWidget()
    act(context, lambda progress: 1, on_done=received.append, owner=page)
    page.deleteLater()
    QApplication.sendPostedEvents(page, 0)
    del page
    context.runner.wait_idle(5000)
    assert received == []


@pytest.mark.expects_warnings
def test_a_bug_is_shown_once_with_a_report_to_save(context: UiContext, qtbot: QtBot, monkeypatch: Any) -> None:
    qtbot.addWidget(window := QWidget())
    window.resize(1000, 700)
    reporter = BugReporter(window, context)
    monkeypatch.setattr(sys, "excepthook", reporter.handle_exception)

    def broken(progress: Progress) -> None:
        raise ZeroDivisionError("Morel")

    for _again in range(2):
        act(context, broken)
        context.runner.wait_idle(5000)

    dialogs = [w for w in QApplication.topLevelWidgets() if isinstance(w, ProblemReportDialog) and w.isVisible()]
    assert len(dialogs) == 1
    assert_accessible(dialogs[0])
    assert_no_cut_text(dialogs[0])
    report = dialogs[0].text.toPlainText()
    assert "ZeroDivisionError" in report
    assert "broken" in report
    assert "Morel" not in report, "the text of an error may hold personal data"
    dialogs[0].accept()


def test_changes_reach_the_window_thread_from_any_thread(qtbot: QtBot, app_theme: Theme) -> None:
    feed = UiChangeFeed()
    listener = Listener()
    feed.changed.connect(listener.receive)
    thread = threading.Thread(target=feed.post, args=("changes",))
    thread.start()
    thread.join()
    qtbot.waitUntil(lambda: listener.received == ["changes"])
    assert listener.threads == {threading.get_ident()}


def test_notice_of_an_undoable_action_has_a_button_that_undoes_it(qtbot: QtBot, app_theme: Theme) -> None:
    bar = NoticeBar()
    qtbot.addWidget(bar)
    bar.resize(600, 44)
    undone: list[str] = []

    bar.show_message("Paiement enregistré", undo=True, on_action=lambda: undone.append("payment"))
    assert bar.action.text() == "Défaire"
    assert_no_cut_text(bar)
    qtbot.mouseClick(bar.action, Qt.MouseButton.LeftButton)
    assert undone == ["payment"]


def test_notice_hides_itself_unless_it_is_a_warning(qtbot: QtBot, app_theme: Theme) -> None:
    bar = NoticeBar()
    qtbot.addWidget(bar)
    bar.resize(600, 44)

    bar.show_message("Paiement enregistré", undo=True)
    bar._hide_timer.timeout.emit()
    assert not bar.isVisible()

    bar.show_message("Deux lignes illisibles", kind="warning")
    assert not bar._hide_timer.isActive()
    for kind in ("done", "refused"):
        bar.show_message("Il n’y a rien à rétablir", kind=kind)
        assert bar._hide_timer.isActive()
    assert bar.height() == 44


def test_the_next_action_replaces_a_notice_without_a_deadline(qtbot: QtBot, app_theme: Theme) -> None:
    bar = NoticeBar()
    qtbot.addWidget(bar)
    bar.show_notice(Notice(text="", seconds=3, text_at=lambda _left: "6 lettres à imprimer", has_deadline=False))
    bar.show_notice(Notice(text="6 lettres postées", is_undoable=True))
    assert bar.text.text() == "6 lettres postées"


def test_countdown_notice_stays_visible_beside_later_notices_until_it_ends(qtbot: QtBot, app_theme: Theme) -> None:
    bar = NoticeBar()
    qtbot.addWidget(bar)
    clicks: list[bool] = []
    outgoing_notice = Notice(
        text="",
        action="Retenir",
        seconds=3,
        text_at=lambda left: f"Départ dans {left} s",
        on_action=lambda: clicks.append(True),
    )

    bar.show_notice(outgoing_notice)
    bar.show_notice(Notice(text="« lettres.pdf » enregistré"))
    assert bar.text.text() == "« lettres.pdf » enregistré\nEnvoi déjà demandé\u00a0: Départ dans 3 s"

    # Once the countdown has ended, only the later notice remains.
    bar.show_notice(Notice(text="Paiement enregistré", is_undoable=True))
    assert not bar.trigger_countdown_action(), "Ctrl+Z undoes the latest action instead"
    for _second in range(3):
        bar._countdown_timer.timeout.emit()
    assert (bar.text.text(), bar.action.text()) == ("Paiement enregistré", "Défaire")

    # Beside a notice without an action, the button is that of the countdown.
    bar.show_notice(outgoing_notice)
    bar.show_notice(Notice(text="« lettres.pdf » enregistré"))
    qtbot.mouseClick(bar.action, Qt.MouseButton.LeftButton)
    assert clicks == [True]
    assert not bar.isVisible()


def test_bulk_bar_replaces_the_footer_when_several_rows_are_selected(qtbot: QtBot, app_theme: Theme) -> None:
    foot = ListFooterStack(
        StatusFooter(), BulkActionBar([("Cartes", "card", lambda: None)], lambda menu: menu.addAction("Archiver"))
    )
    qtbot.addWidget(foot)
    foot.footer.set_texts("184 adhérents", "2\u202f891 emplois représentés")
    assert foot.footer.left.text() == "184 adhérents · 2\u202f891 emplois représentés"

    foot.set_selected(1, "")
    assert foot.currentWidget() is foot.footer

    foot.set_selected(4, "4 adhérents sélectionnés")
    assert foot.bulk.count.text() == "4 adhérents sélectionnés"
    assert foot.height() == 64


def test_the_bulk_bars_menu_reads_from_left_to_right(qtbot: QtBot, app_theme: Theme) -> None:
    bar = BulkActionBar([], lambda menu: menu.addAction("Archiver"))
    qtbot.addWidget(bar)
    (menu,) = bar.findChildren(QMenu)
    menu.popup(bar.pos())
    menu.close()
    assert menu.isLeftToRight()


def test_the_safe_answer_is_the_default_of_a_question_that_cannot_be_undone(qtbot: QtBot, app_theme: Theme) -> None:
    window = QMainWindow()
    qtbot.addWidget(window)
    window.resize(1000, 700)
    window.show()
    title = "Envoyer 152 e-mails\u202f?"
    question = ConfirmationDialog(window, title, "Rien ne pourra être rappelé.", verb="Envoyer 152 e-mails")
    question.open()
    qtbot.waitExposed(question)

    assert question.safe.isDefault()
    assert not question.act.isDefault()
    assert question.safe.text() == "Fermer"
    assert_no_cut_text(question)
    assert window.geometry().contains(question.geometry())

    qtbot.keyClick(question, Qt.Key.Key_Return)
    assert question.result() == ConfirmationDialog.DialogCode.Rejected


def test_chip_bar_starts_on_its_first_state_and_reports_a_click_on_a_state_or_on_the_cross_of_a_field(
    qtbot: QtBot, app_theme: Theme
) -> None:
    bar = ChipBar()
    qtbot.addWidget(bar)
    bar.add_state("all", "Tous", 158)
    bar.add_state("late", "En retard", 1900)
    field: Chip = bar.add_field("college", "Collège")
    bar.show()
    assert bar.current() == "all"

    with qtbot.waitSignal(bar.chosen, check_params_cb=lambda key: key == "late"):
        qtbot.mouseClick(bar.chip("late"), Qt.MouseButton.LeftButton)
    assert bar.chip("late").text() == "En retard 1\u202f900"

    field.set_value("Entreprises")
    QApplication.processEvents()
    with qtbot.waitSignal(field.removed):
        qtbot.mouseClick(field, Qt.MouseButton.LeftButton, pos=field._get_icon_rect().center())
    assert_no_cut_text(bar)


def test_arrow_key_selects_the_next_segment(qtbot: QtBot, app_theme: Theme) -> None:
    segment = SegmentedControl([("month", "Mois"), ("list", "Liste")], name="Vue")
    qtbot.addWidget(segment)
    with qtbot.waitSignal(segment.chosen, check_params_cb=lambda key: key == "list"):
        qtbot.keyClick(segment, Qt.Key.Key_Right)


def test_stepper_describes_its_steps_and_is_operated_with_the_keyboard(qtbot: QtBot, app_theme: Theme) -> None:
    stepper = ProgressStepper(
        [ProgressStep(key="a", name="Préparer", state="done"), ProgressStep(key="b", name="Convoquer", state="current")]
    )
    qtbot.addWidget(stepper)
    assert stepper.accessibleDescription() == "Préparer, faite; Convoquer, étape en cours"
    with qtbot.waitSignal(stepper.chosen, check_params_cb=lambda key: key == "a"):
        qtbot.keyClick(stepper, Qt.Key.Key_Left)
        qtbot.keyClick(stepper, Qt.Key.Key_Return)


def test_a_timeline_shows_four_lines_then_all(qtbot: QtBot, app_theme: Theme) -> None:
    timeline = TimelineWidget()
    qtbot.addWidget(timeline)
    timeline.set_items([TimelineItem(when=f"{day} mars", title="Cotisation encaissée") for day in range(1, 8)])
    timeline.show()
    assert timeline.more.isVisible()
    short = timeline.sizeHint().height()

    timeline.show_all()
    assert not timeline.more.isVisible()
    assert timeline.sizeHint().height() > short


def test_pdf_preview_keeps_the_current_page_while_the_next_one_is_rendered(
    runner: JobRunner, qtbot: QtBot, app_theme: Theme
) -> None:
    from io import BytesIO

    import pypdfium2

    document = pypdfium2.PdfDocument.new()
    for _page in range(3):
        document.new_page(595, 842)

    buffer = BytesIO()
    document.save(buffer)

    preview = PdfPreview(runner)
    qtbot.addWidget(preview)
    preview.resize(440, 600)
    preview.show()

    preview.show_pdf(buffer.getvalue())
    assert runner.wait_idle(5000)
    assert (preview.page, preview.page_count) == (1, 3)

    first: QImage = preview._canvas.image  # type: ignore[assignment]
    preview.turn(1)
    assert preview._canvas.image is first
    assert runner.wait_idle(5000)
    assert preview.page == 2
    assert preview.position_label.text() == "page 2 sur 3"

    # A page beyond the end leads to the last one.
    preview.go_to(99)
    runner.wait_idle(5000)
    assert preview.page == 3
    assert_accessible(preview)


def test_qts_own_words_are_french(qapp: QApplication) -> None:
    install_translator()
    assert qapp.translate("QPlatformTheme", "Cancel") == "Annuler"
    assert qapp.translate("secretariat", "Nothing like this") == "Nothing like this"


@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_every_component_is_named_and_none_cuts_its_text(scheme: str, app_theme: Theme, qtbot: QtBot) -> None:
    app_theme.choose(scheme=scheme)
    page = build_gallery()
    qtbot.addWidget(page)
    page.resize(1366, 900)
    page.show()
    QApplication.processEvents()
    assert_no_cut_text(page)
    assert_accessible(page)


def test_screen_checks_detect_a_cut_text_and_a_button_without_a_name(qtbot: QtBot, app_theme: Theme) -> None:
    holder = QWidget()
    qtbot.addWidget(holder)
    push_button = QPushButton("Créer l’adhérent", holder)
    push_button.setFixedWidth(40)
    holder.show()
    with pytest.raises(AssertionError, match="Créer"):
        assert_no_cut_text(holder)

    push_button.setText("")
    with pytest.raises(AssertionError, match="QPushButton"):
        assert_accessible(holder)


def test_stacked_bar_uses_its_sentence_as_accessible_name_and_tooltip(app_theme: Theme, qtbot: QtBot) -> None:
    from secretariat.ui.widgets.charts import StackBar

    bar = StackBar([BarPart(value=3, token="ok_fill")], sentence="3 sur 4", total=4)
    qtbot.addWidget(bar)
    assert bar.accessibleName() == bar.toolTip() == "3 sur 4"


def test_a_job_belongs_to_the_window_thread(runner: JobRunner) -> None:
    job: Job = runner.submit(lambda progress: None)
    assert job.thread() is QApplication.instance().thread()  # type: ignore[union-attr]
    runner.wait_idle()


def test_sql_that_a_screen_runs_in_the_window_thread_is_noticed(app_theme: Theme) -> None:
    from sqlalchemy import create_engine, text

    from tests.helpers.ui import guards

    engine = create_engine("sqlite://")

    def read() -> None:
        with engine.connect() as connection:
            connection.execute(text("SELECT 1"))

    read()
    assert guards.gui_thread_statements == []

    # The same call, from code that seems to be in the package of the screens.
    screen = compile("read()", str(Path(secretariat.ui.__path__[0]) / "page.py"), "exec")
    exec(screen, {"read": read})
    assert len(guards.gui_thread_statements) == 1
    guards.gui_thread_statements.clear()


def test_progress_is_hidden_while_a_question_waits(runner: JobRunner, qtbot: QtBot) -> None:
    bar = JobProgressBar()
    qtbot.addWidget(bar)
    bar.watch(runner)
    was_visible = []

    def work(_progress: Progress) -> None:
        raise UnansweredQuestionError(ActionQuestion(title="", text="", proposed="", alternative=""))

    def give_up(_question: ActionQuestion) -> bool:
        was_visible.append(bar.isVisible())
        return False

    job = runner.submit(work)
    job.obtain_answer = give_up
    job.slow.emit()
    runner.wait_idle()

    assert was_visible == [False]
