"""Sign in to Microsoft in the user's browser, and keep the tokens encrypted on this computer.

See docs/design/mail.md#microsoft.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from hashlib import sha256
from html import escape
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from socketserver import ThreadingTCPServer
from typing import Any
from urllib.parse import parse_qsl, quote, urlsplit

from secretariat.core.atomic_write import write_atomically
from secretariat.core.credentials import forget_password, get_password, save_password
from secretariat.core.encryption import EncryptionKey, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, OperationCancelledError
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.core.user_dirs import sign_ins_folder
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault

AUTHORITY = "https://login.microsoftonline.com/common"
"""A constant, never a setting: a shared association file must not decide where a user signs in."""
_SEND_SCOPE = "https://graph.microsoft.com/Mail.Send"
_SEND_AS_SCOPE = "https://graph.microsoft.com/Mail.Send.Shared"
_PERSONAL_TENANT = "9188040d-6c67-4c5b-b112-36a304b66dad"  # holds every personal Microsoft account
_TEMPORARY_ERRORS = ("temporarily_unavailable", "server_error")
_BROWSER_TIMEOUT_S = 600
_MAX_FORM_BYTES = 100_000
_MAX_REPLY_LENGTH = 300


class MicrosoftUser(Struct, frozen=True):
    """Hold the address that a user signed in with, and whether it is a personal account rather than a work one."""

    login: str
    is_personal: bool


class MicrosoftSignIn:
    """Obtain the access tokens of one sender address.

    The tokens are too large for the Windows keyring, so it holds a key and the tokens go in a file encrypted with it.
    """

    def __init__(self, address: str, client_id: str, *, is_personal: bool) -> None:
        self._address = address
        self._client_id = client_id
        # Only work accounts can be allowed to send from a shared mailbox.
        self._scopes = [_SEND_SCOPE] if is_personal else [_SEND_SCOPE, _SEND_AS_SCOPE]
        name = sha256(f"{client_id} {address.lower()}".encode()).hexdigest()[:32]
        self._keyring_key = f"microsoft://{quote(address.lower(), safe='')}@sign-in/{name}"
        self._file = sign_ins_folder() / name
        self._application: Any = None

    @property
    def is_signed_in(self) -> bool:
        """Return whether this computer holds tokens; Microsoft may have revoked them since."""
        return bool(self._read_cache())

    def forget(self) -> None:
        """Delete the tokens and their key from this computer."""
        self._application = None
        forget_password(self._keyring_key)
        with suppress(OSError):
            self._file.unlink()

    def sign_in(self, open_browser: Callable[[str], object], progress: Progress) -> MicrosoftUser:
        """Pass the address of the sign-in page to ``open_browser``, wait for the user, and keep the tokens.

        Raises ``MailConnectionError``, whose reply is empty if the user never finished, or ``OperationCancelledError``.
        """
        with _convert_network_errors():
            application = self._create_application("")
            with _RedirectServer() as server:
                flow = application.initiate_auth_code_flow(
                    self._scopes,
                    redirect_uri=f"http://localhost:{server.server_address[1]}",
                    login_hint=self._address,
                    prompt="select_account",  # the browser may be signed in to another mailbox
                    response_mode="form_post",
                )
                server.state = flow["state"]
                _check_not_cancelled(progress)
                open_browser(flow["auth_uri"])
                answer = server.wait_for_answer(progress)
            result = application.acquire_token_by_auth_code_flow(flow, answer)

        _check_not_cancelled(progress)
        if "access_token" not in result:
            raise _build_sign_in_error(result)

        self._application = application
        self._write_cache()
        claims = result.get("id_token_claims", {})
        return MicrosoftUser(claims.get("preferred_username", ""), claims.get("tid") == _PERSONAL_TENANT)

    def acquire_token(self, *, force_refresh: bool = False) -> str:
        """Return an access token, renewed if it has expired. Raises ``MailConnectionError``.

        A sign-in that Microsoft has revoked is forgotten.
        """
        with _convert_network_errors():
            if self._application is None:
                if not (cache := self._read_cache()):
                    raise MailConnectionError(MailConnectionFault.SIGN_IN)
                self._application = self._create_application(cache)
            account = next(iter(self._application.get_accounts()), None)
            result = self._application.acquire_token_silent_with_error(
                self._scopes, account, force_refresh=force_refresh
            )

        if not result or "access_token" not in result:
            error = _build_sign_in_error(result or {})
            if error.fault is MailConnectionFault.SIGN_IN:
                self.forget()
            raise error

        if self._application.token_cache.has_state_changed and self._file.exists():  # else signed out meanwhile
            # The previous refresh token stays valid.
            with suppress_and_log("the Microsoft sign-in was not saved", InfrastructureError):
                self._write_cache()
        return str(result["access_token"])

    def _create_application(self, serialized_cache: str) -> Any:
        import msal  # type: ignore[import-untyped]

        from secretariat.net.https_session import create_https_session

        cache = msal.SerializableTokenCache()
        cache.deserialize(serialized_cache)
        return msal.PublicClientApplication(
            self._client_id,
            authority=AUTHORITY,
            instance_discovery=False,
            token_cache=cache,
            http_client=create_https_session(),
        )

    def _read_cache(self) -> str:
        """Return the serialised tokens; empty if the file or its key is missing or damaged."""
        with suppress(OSError, ValueError):
            content = self._file.read_bytes()
            if secret := get_password(self._keyring_key):
                return decrypt_bytes(content, EncryptionKey(bytes.fromhex(secret))).decode()
        return ""

    def _write_cache(self) -> None:
        if not self.is_signed_in:
            save_password(self._keyring_key, EncryptionKey.generate().secret.hex())
        key = EncryptionKey(bytes.fromhex(get_password(self._keyring_key) or ""))
        ensure_folder(self._file.parent)
        with write_atomically(self._file) as partial:
            partial.write_bytes(encrypt_bytes(self._application.token_cache.serialize().encode(), key))


@contextmanager
def _convert_network_errors() -> Iterator[None]:
    from msal.exceptions import MsalError  # type: ignore[import-untyped]

    from secretariat.net.https_session import build_connection_error

    try:
        yield
    except (OSError, ValueError, RuntimeError, MsalError) as error:  # msal raises these for an unreadable answer
        raise build_connection_error(error, AUTHORITY) from None


def _check_not_cancelled(progress: Progress) -> None:
    if progress.is_cancelled:
        raise OperationCancelledError


def _build_sign_in_error(result: dict[str, Any]) -> MailConnectionError:
    """Convert an OAuth error, keeping Microsoft's sentence without the trace identifiers that follow it."""
    sentence = str(result.get("error_description") or result.get("error", "")).partition("Trace ID")[0]
    is_temporary = result.get("error") in _TEMPORARY_ERRORS
    fault = MailConnectionFault.BUSY if is_temporary else MailConnectionFault.SIGN_IN
    return MailConnectionError(fault, " ".join(sentence.split())[:_MAX_REPLY_LENGTH])


class _RedirectServer(ThreadingTCPServer):
    """Receive the browser's return from Microsoft. The receiver of ``msal`` has no public way to be cancelled."""

    daemon_threads = True  # a browser opens spare connections and leaves them idle
    timeout = 0.1

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _RedirectHandler)
        self.state = ""
        self.answer: dict[str, str] = {}
        self.closing_text = _("You can close this page and return to Secrétariat.")

    def wait_for_answer(self, progress: Progress) -> dict[str, str]:
        deadline = time.monotonic() + _BROWSER_TIMEOUT_S
        while not self.answer:
            _check_not_cancelled(progress)
            if time.monotonic() > deadline:
                raise MailConnectionError(MailConnectionFault.SIGN_IN)
            self.handle_request()
        return self.answer

    def handle_error(self, request: Any, client_address: Any) -> None:
        """Ignore a malformed or interrupted request, and keep waiting for the right one."""


class _RedirectHandler(BaseHTTPRequestHandler):
    server: _RedirectServer
    timeout = 10

    def do_GET(self) -> None:
        self._receive(urlsplit(self.path).query)

    def do_POST(self) -> None:
        length = min(int(self.headers.get("Content-Length", 0)), _MAX_FORM_BYTES)
        self._receive(self.rfile.read(max(length, 0)).decode())

    def _receive(self, form: str) -> None:
        answer = dict(parse_qsl(form))
        if answer.get("state") != self.server.state or not answer.keys() & {"code", "error"}:
            self.send_error(HTTPStatus.NOT_FOUND)
            return

        self.server.answer = answer
        self.send_response(HTTPStatus.OK)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.end_headers()
        self.wfile.write(f"<!doctype html><title>Secrétariat</title><p>{escape(self.server.closing_text)}".encode())

    def log_message(self, *_arguments: object) -> None:
        """Log nothing, because the request may hold the authorisation code."""
