"""Test that the log explains what the program did, and names nobody."""

import ast
import faulthandler
import logging
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import keyring
import pytest

import secretariat
from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core import credentials
from secretariat.core.error_trace import read_recent_log, suppress_and_log
from secretariat.core.logging_setup import start_logging
from secretariat.core.progress import Progress
from secretariat.core.user_dirs import logs_folder
from secretariat.core.workstation_settings import Settings
from secretariat.db.sharing.sharing_links import start_sharing
from secretariat.db.store import Store
from secretariat.features.mail.sender import MailSender
from tests.helpers import member_imports
from tests.helpers.cli.runner import Run
from tests.helpers.mail_server import CERTIFICATE, PASSWORD, SmtpBehaviour, mail_server
from tests.helpers.services.mail_sample import account, add_recipient, build_email, queue_messages
from tests.helpers.shared_association import create_club
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.gate

MEMBER_LIST = "Nom;Prénom;E-mail;Adresse\nKervadec;Tugdual;tugdual@breizh.example;3 rue des Goémons\n"


@pytest.fixture(autouse=True)
def _restore_logging(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    logger = logging.getLogger("secretariat")
    level = logger.level
    monkeypatch.setattr(logger, "handlers", [])
    monkeypatch.setattr(faulthandler, "enable", lambda file: file.close())  # pytest keeps its own crash report
    yield
    for handler in logger.handlers:
        handler.close()
    logger.setLevel(level)


def send_refused_email(app: Application, monkeypatch: pytest.MonkeyPatch) -> None:
    """Send an e-mail while the keyring's error quotes the password and the server's reply quotes the address."""

    def refuse_password(*secrets: str) -> None:
        raise RuntimeError(secrets)

    monkeypatch.setattr(keyring, "set_password", refuse_password)
    monkeypatch.setattr(credentials, "_session_passwords", {})
    monkeypatch.setenv("SSL_CERT_FILE", str(CERTIFICATE))
    monkeypatch.setattr(MailSender, "pace_s", 0.0)

    address = "morvan@breizh.example"
    with mail_server(SmtpBehaviour(rcpt_replies={address: f"550 5.1.1 {address} unknown"})) as server:
        mail_account = account(server)
        credentials.save_password(mail_account.keyring_key, PASSWORD)
        queue_messages(app, build_email(add_recipient(app, "Morvan", address), "Morvan", address))
        MailSender(app.outbox, lambda: [mail_account], app.clock).deliver(Progress())


def test_the_log_lists_each_operation_without_personal_data(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = tmp_path / "Camille" / "OneDrive"
    folder.mkdir(parents=True)
    member_list = folder / "Kervadec.csv"
    member_list.write_text(MEMBER_LIST, encoding="utf-8")
    old_file = unpack_file("club", folder.parent).rename(folder.parent / "Chorale.secretariat")
    settings = Settings(actor="Camille")
    start_logging()

    Store.open(old_file).close()
    file = create_club(folder.parent / "Bagad.secretariat", settings)
    start_sharing(file, folder)
    with closing(bootstrap.open_association(file, settings)) as app:
        member_imports.import_file(app, member_list)
        app.backup_now()
        send_refused_email(app, monkeypatch)

    for operation in (
        "upgrading the schema from 62",
        "opened an association",
        "add_member",
        "imported members: new=1",
        "wrote a backup",
        "the keyring did not save a password\nRuntimeError",
        "sent e-mails: accepted=0 undelivered=1",
        "published the file",
        "code=550",
        f"version {secretariat.__version__}",
    ):
        assert operation in read_recent_log()

    logs = "".join(log.read_text("utf-8") for log in logs_folder().iterdir()).lower()
    for private in ("kervadec", "tugdual", "goémons", "morvan", "durand", "camille", "bagad", "chorale", "@", PASSWORD):
        assert private.lower() not in logs


@pytest.mark.parametrize(("ending", "count"), [("os._exit(1)", 1), ("sys.exit(1)", 0)])
def test_only_a_run_that_ended_abruptly_is_logged_by_the_next(ending: str, count: int) -> None:
    for last_step in (ending, "pass", "pass"):
        script = f"import os, sys; from secretariat.__main__ import main; main(['--version']); {last_step}"
        subprocess.run([sys.executable, "-c", script], check=False, capture_output=True)

    assert read_recent_log().count("an earlier run ended abruptly") == count


def test_a_system_failure_is_not_logged_like_a_mistake(run: Run, tmp_path: Path) -> None:
    run("--db", str(tmp_path / "absent.secretariat"), "check")
    assert "WARNING" not in read_recent_log()

    run("--db", "postgresql://127.0.0.1:1/club", "check")
    assert "a command met a system failure" in read_recent_log()


def test_a_repeated_error_is_logged_once_without_its_message() -> None:
    start_logging()

    for _attempt in range(3):
        with suppress_and_log("the folder was not read", OSError):
            raise PermissionError(13, "Kervadec")

    assert read_recent_log().count("the folder was not read\nPermissionError errno=13") == 1
    assert "Kervadec" not in read_recent_log()


def test_text_arguments_are_hidden() -> None:
    start_logging()

    logging.getLogger("secretariat").info("line %d of %s: %s", 4, Path("Kervadec.csv"), "Tugdual")

    assert read_recent_log().endswith("line 4 of <hidden>: <hidden>")


def test_every_log_message_is_a_string_literal() -> None:
    computed = []
    for file in Path(secretariat.__file__).parent.rglob("*.py"):
        source = file.read_text("utf-8")
        if "logging" not in source and "suppress_and_log" not in source:
            continue
        for node in ast.walk(ast.parse(source)):
            if is_log_call(node) and not isinstance(node.args[0], ast.Constant):
                computed.append(file.name)

    assert computed == ["error_trace.py"]  # ``suppress_and_log`` passes on its caller's literal


def is_log_call(node: ast.AST) -> bool:
    if not isinstance(node, ast.Call):
        return False
    name = ast.unparse(node.func)
    is_level = name.rpartition(".")[2] in {"debug", "info", "warning", "error", "exception", "critical"}
    return name == "suppress_and_log" or (is_level and "log" in name)
