"""Send mail through Microsoft Graph, and give its replies the same results as those of SMTP.

See docs/design/mail.md#microsoft.
"""

from __future__ import annotations

import time
from base64 import b64encode
from contextlib import suppress
from email.utils import parsedate_to_datetime
from http import HTTPStatus
from io import BytesIO
from typing import TYPE_CHECKING, Self

from secretariat.net.mail_results import MailConnectionError, MailConnectionFault, SmtpOutcome, SmtpResult
from secretariat.net.microsoft_sign_in import MicrosoftSignIn
from secretariat.net.smtp_replies import BAD_ADDRESS_REPLY, GRAPH_ERROR_MARK, TOO_LARGE_REPLY

if TYPE_CHECKING:
    from requests import PreparedRequest, Response

SEND_MAIL_URL = "https://graph.microsoft.com/v1.0/me/sendMail"
"""A constant, never a setting: a shared association file must not decide where tokens go."""
INTERVAL_S = 2.0
"""Pause after each message, because Exchange Online takes at most 30 a minute."""
_DEFAULT_RETRY_S = 60
_OUTAGE_RETRY_S = 900
_QUOTA_RETRY_S = 3_600
_MAX_RETRY_S = 86_400
_MAX_BLOCKING_WAIT_S = 5
_MAX_UNCERTAIN_IN_A_ROW = 2
_MAX_THROTTLED_IN_A_ROW = 5
_MAX_REPLY_LENGTH = 280
_BANDWIDTH_LIMIT_EXCEEDED = 509
_THROTTLING_STATUSES = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_MANY_REQUESTS, _BANDWIDTH_LIMIT_EXCEEDED)
_DAILY_LIMIT_CODES = ("ErrorExceededMessageLimit", "ErrorSubmissionQuotaExceeded")
_MESSAGE_STATUSES = {"ErrorInvalidRecipients": BAD_ADDRESS_REPLY, "ErrorMessageSizeExceeded": TOO_LARGE_REPLY}
"""By Graph error code, the SMTP status that means the same; the outbox reads replies in that form."""
_SENDER_CODES = ("ErrorSendAsDenied", "ErrorQuotaExceeded", "ErrorMessageSubmissionBlocked", "ErrorAccountSuspend")

_next_send_times: dict[str, float] = {}
"""By sender address, the monotonic time before which nothing may be sent. It outlives a delivery run."""


class GraphConnection:
    """Send messages with ``sendMail``, through the same interface as ``SmtpConnection``.

    Each message has its own HTTPS connection: on a reused one, a closure for idleness would look like a lost reply.
    """

    def __init__(self, address: str, sign_in: MicrosoftSignIn) -> None:
        self._address = address.lower()
        self._sign_in = sign_in
        self._uncertain_count = 0
        self._throttled_count = 0
        self._token = ""

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        self._token = ""

    @property
    def is_open(self) -> bool:
        return bool(self._token)

    def open(self) -> None:
        """Obtain a token, which is used until Graph refuses it. Raises ``MailConnectionError``."""
        self._token = self._token or self._sign_in.acquire_token()

    @property
    def delay_s(self) -> float:
        """Return how long Microsoft's limits require waiting before the next message."""
        return max(_next_send_times.get(self._address, 0) - time.monotonic(), 0)

    def _delay_next_message(self, seconds: float) -> None:
        _next_send_times[self._address] = time.monotonic() + max(seconds, self.delay_s)

    def send(self, sender: str, recipient: str, content: bytes) -> SmtpResult:
        """Send one message; Graph reads the sender and the recipient in its headers.

        Raises ``MailConnectionError`` only if the message was certainly not accepted.
        """
        if self.delay_s > _MAX_BLOCKING_WAIT_S:
            raise MailConnectionError(MailConnectionFault.THROTTLED)
        time.sleep(self.delay_s)
        self.open()

        try:
            result = self._post(content)
            if result is None:  # the token was refused: try once with a new one
                self._token = self._sign_in.acquire_token(force_refresh=True)
                result = self._post(content)
        finally:
            self._delay_next_message(INTERVAL_S)
        if result is None:
            self._sign_in.forget()
            raise MailConnectionError(MailConnectionFault.SIGN_IN, "HTTP 401")

        self._throttled_count = 0
        self._uncertain_count = self._uncertain_count + 1 if result.outcome is SmtpOutcome.UNCERTAIN else 0
        if self._uncertain_count >= _MAX_UNCERTAIN_IN_A_ROW:  # an outage must not make a whole mailing uncertain
            self._delay_next_message(_OUTAGE_RETRY_S)
        return result

    def _post(self, content: bytes) -> SmtpResult | None:
        """Make one request, and return its result or None if the token was refused."""
        from secretariat.net.https_session import build_connection_error, create_https_session

        def authorize(request: PreparedRequest) -> PreparedRequest:  # a plain header would be replaced by .netrc
            request.headers["Authorization"] = f"Bearer {self._token}"
            return request

        body = BytesIO(b64encode(content))
        with create_https_session() as session:
            try:
                response = session.post(
                    SEND_MAIL_URL,
                    data=body,
                    headers={"Content-Type": "text/plain"},
                    auth=authorize,
                    allow_redirects=False,
                    stream=True,  # the status counts even if the rest of the reply is lost
                )
            except OSError as error:
                if not body.tell():
                    raise build_connection_error(error, SEND_MAIL_URL) from None
                # Microsoft cannot have accepted a message whose end was never written.
                return SmtpResult(SmtpOutcome.LATER if body.read(1) else SmtpOutcome.UNCERTAIN)
            with response:
                return None if response.status_code == HTTPStatus.UNAUTHORIZED else self._read_result(response)

    def _read_result(self, response: Response) -> SmtpResult:
        status = response.status_code
        if status == HTTPStatus.ACCEPTED:
            return SmtpResult(SmtpOutcome.ACCEPTED, "202 Accepted")

        code, reply = _read_error(response)
        retry_s = _read_retry_after(response)
        if code in _MESSAGE_STATUSES or status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            smtp_status = _MESSAGE_STATUSES.get(code, TOO_LARGE_REPLY)
            return SmtpResult(SmtpOutcome.REFUSED, f"{smtp_status}{GRAPH_ERROR_MARK}{reply}")
        if code in _SENDER_CODES:
            raise MailConnectionError(MailConnectionFault.SENDER, reply)

        is_asked_to_wait = status == HTTPStatus.SERVICE_UNAVAILABLE and retry_s is not None
        if code in _DAILY_LIMIT_CODES or status in _THROTTLING_STATUSES or is_asked_to_wait:
            self._record_throttling(code, retry_s)
            raise MailConnectionError(MailConnectionFault.THROTTLED, reply)

        if status == HTTPStatus.BAD_REQUEST:
            return SmtpResult(SmtpOutcome.REFUSED, f"554 5.6.0{GRAPH_ERROR_MARK}{reply}")
        if HTTPStatus.MULTIPLE_CHOICES <= status < HTTPStatus.INTERNAL_SERVER_ERROR:  # any other 3xx or 4xx
            raise MailConnectionError(MailConnectionFault.SENDER, reply)

        self._delay_next_message(retry_s or 0)
        return SmtpResult(SmtpOutcome.UNCERTAIN, reply)  # a gateway may fail after the mailbox took the message

    def _record_throttling(self, code: str, retry_s: float | None) -> None:
        """Delay the next message by the time that Graph asked for, or else by the default for this error code."""
        default_s = _QUOTA_RETRY_S if code in _DAILY_LIMIT_CODES else _DEFAULT_RETRY_S
        self._delay_next_message(default_s if retry_s is None else retry_s)
        self._throttled_count += 1
        if self._throttled_count >= _MAX_THROTTLED_IN_A_ROW:  # a run must end, even if each delay is short
            self._delay_next_message(_OUTAGE_RETRY_S)


def _read_error(response: Response) -> tuple[str, str]:
    """Return Graph's error code, empty if the reply has none, and a line that quotes the reply."""
    with suppress(OSError, ValueError, KeyError, TypeError):
        error = response.json()["error"]
        return str(error["code"]), " ".join(f"{error['message']} ({error['code']})".split())[:_MAX_REPLY_LENGTH]
    return "", f"HTTP {response.status_code} {response.reason}"


def _read_retry_after(response: Response) -> float | None:
    """Return the seconds of the ``Retry-After`` header, which holds a number or a date; None if it is unreadable."""
    value = response.headers.get("Retry-After", "").strip()
    if value.isdecimal():
        return min(int(value), _MAX_RETRY_S)
    with suppress(ValueError, TypeError):
        delay = parsedate_to_datetime(value) - parsedate_to_datetime(response.headers.get("Date", ""))
        return min(delay.total_seconds(), _MAX_RETRY_S)
    return None
