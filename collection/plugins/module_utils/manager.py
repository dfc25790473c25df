"""The REST API. A request outlasts a change of leader, and has one effect."""

from __future__ import annotations

import glob
import json
import os
import re
import socket
import ssl
import time
import uuid
from contextlib import suppress
from http.client import HTTPException
from typing import Any, Callable, Dict, Mapping
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import HTTPRedirectHandler, HTTPSHandler, Request, build_opener

Json = Dict[str, Any]

ANSWER_SECONDS = 120
PAUSE_SECONDS = 0.5
LONGEST_PAUSE_SECONDS = 2
# By OpenSSL's numbers for what is wrong with a certificate.
CERTIFICATE_ADVICE = {
    (2, 7, 18, 19, 20, 21): "Set ca_file to its authority: a copy of the manager's pki/ca.pem.",
    (9, 10): "Check the clocks of this machine and of the manager, and the certificate's dates.",
    (62, 64): "Set server to a name or address that the certificate bears.",
}


class Refusal(Exception):
    """Says what is wrong, and what to do. The code is the manager's, if it has refused."""

    def __init__(self, text: str, code: str = "", status: int = 0) -> None:
        super().__init__(text)
        self.code = code
        self.status = status

    @property
    def missing(self) -> bool:
        # A proxy's page has no code, and says nothing of the thing.
        return self.status == 404 and bool(self.code)


class Missing(Refusal):
    """Something that the task names does not exist."""

    def __init__(self, kind: str, name: str) -> None:
        super().__init__(f"There is no {kind} {name}. Check its name, and the token's roles.", "not-found", 404)


def path(*segments: str) -> str:
    return "".join("/" + quote(segment, safe="") for segment in segments)


def english(text: Json | None) -> str:
    return str(text["text"]["en"]) if text else ""


def tls(ca_file: str | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=ca_file)
    # Python 3.13 demands key identifiers, which a manager before 0.3.0 lacks. Chain, dates and name are still checked.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    # Ansible's own modules trust these too.
    for file in [] if ca_file else glob.glob("/etc/ansible/*.pem") + glob.glob("/etc/ansible/*.crt"):
        with suppress(OSError):
            context.load_verify_locations(file)
    return context


class NoRedirect(HTTPRedirectHandler):
    """The token goes only to the server that was named."""

    def redirect_request(self, *arguments: Any, **options: Any) -> None:
        return None


class Manager:
    def __init__(self, options: Mapping[str, Any]) -> None:
        def setting(name: str) -> str:
            return str(options[name] or os.environ.get("HOLDFAST_" + name.upper(), "")).strip()

        self.server = setting("server").rstrip("/")
        self.token = setting("token")
        self.ca_file = setting("ca_file") or None
        self.cluster: str | None = options["cluster"]
        self.timeout_seconds: int = options["timeout_seconds"]
        self.retry_seconds: int = options["retry_seconds"]
        if not re.fullmatch(r"https?://(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d{1,5})?", self.server):
            raise Refusal("Set server, or HOLDFAST_SERVER, to an address such as https://10.0.0.10:7480.")
        # Python would quote a malformed one in its error.
        if not re.fullmatch(r"[!-~]+", self.token):
            raise Refusal('Set token, or HOLDFAST_TOKEN, to a token in one line. "holdfast token add" makes one.')
        try:
            self.opener = build_opener(HTTPSHandler(context=tls(self.ca_file)), NoRedirect())
        except OSError:
            raise Refusal(
                f"No certificate can be read from {self.ca_file}. Name a copy of the manager's pki/ca.pem."
            ) from None

    def get(self, where: str) -> Json:
        return self.send("GET", where)

    def find(self, where: str) -> Json | None:
        try:
            return self.get(where)
        except Refusal as refusal:
            if refusal.missing:
                return None
            raise

    def items(self, collection: str, **filters: str | None) -> list[Json]:
        query = urlencode({name: value for name, value in dict(filters, cluster=self.cluster).items() if value})
        return list(self.get(f"/{collection}?{query}")["items"])

    def named(self, collection: str, name: str) -> Json | None:
        """By name or id. A path would also match a display name, and so another thing than the one to be made."""
        is_id = re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", name)
        candidates = self.items(collection, search=None if is_id else name)
        found = [each for each in candidates if name in (each["name"], each["id"])]
        found = found or [each for each in candidates if name in each.get("formerNames", ())]
        if len(found) > 1:
            raise Refusal(f"Several clusters have {name}. Say which one, with the option cluster.")
        return found[0] if found else None

    def vm(self, name: str) -> Json:
        found = self.named("vms", name)
        if found is None:
            raise Missing("virtual machine", name)
        return found

    def send(self, method: str, where: str, body: Json | None = None) -> Json:
        headers = {"Authorization": "Bearer " + self.token, "Accept-Language": "en"}
        if method != "GET":
            headers["Idempotency-Key"] = str(uuid.uuid4())
        if body is not None:
            headers["Content-Type"] = "application/json"
        deadline = time.monotonic() + self.retry_seconds
        while True:
            try:
                return self._once(method, where, headers, body)
            except Refusal as refusal:
                if refusal.status != 503 or time.monotonic() >= deadline:
                    raise
            time.sleep(PAUSE_SECONDS)

    def _once(self, method: str, where: str, headers: dict[str, str], body: Json | None) -> Json:
        data = None if body is None else json.dumps(body).encode()
        request = Request(self.server + "/api/v1" + where, data, headers, method=method)
        try:
            with self.opener.open(request, timeout=ANSWER_SECONDS) as answer:
                return dict(json.loads(answer.read() or "{}"))
        except HTTPError as error:
            raise self._refused(error) from None
        except (OSError, HTTPException) as error:
            raise self._unreached(error) from None
        except ValueError:
            raise Refusal(f"What answers at {self.server} is no manager. Check the option server.") from None

    def _refused(self, error: HTTPError) -> Refusal:
        if error.code < 400:
            return Refusal(f"The manager at {self.server} wants to be asked over HTTPS. Change the option server.")
        try:
            problem = json.loads(error.read())
            text, code = problem["detail"], problem["code"]
        except (ValueError, KeyError, TypeError, OSError, HTTPException):
            return Refusal(f"{self.server} has answered with HTTP status {error.code}.", status=error.code)
        if code == "second-person":
            text += " Run the task again afterwards."
        return Refusal(text + (f" (field {problem['field']})" if problem.get("field") else ""), code, error.code)

    def _unreached(self, error: Exception) -> Refusal:
        cause = getattr(error, "reason", error)
        for each in (error, cause):
            if isinstance(each, ssl.SSLCertVerificationError):
                known = (advice for codes, advice in CERTIFICATE_ADVICE.items() if each.verify_code in codes)
                advice = next(known, "No option helps: the manager needs another certificate.")
                why = each.verify_message.rstrip(".")
                return Refusal(f"The certificate of {self.server} is not trusted: {why}. {advice}")
        passes = not isinstance(cause, socket.gaierror)
        text = f"No manager answers at {self.server}: {cause}. Check the option server."
        return Refusal(text, "unreachable", 503 if passes else 0)

    def until(self, pending: Callable[[], str | None]) -> None:
        """Waits while it names something that is not finished."""
        began = time.monotonic()
        while True:
            what = pending()
            passed = time.monotonic() - began
            if what is None:
                return
            if passed >= self.timeout_seconds:
                raise Refusal(
                    f"Not finished after {self.timeout_seconds} s: {what} The work goes on. "
                    "timeout_seconds lets the task wait longer."
                )
            time.sleep(min(PAUSE_SECONDS + passed / 30, LONGEST_PAUSE_SECONDS))

    def finish(self, answer: Json) -> None:
        """Waits for the task that this answer has begun, if any."""

        def pending() -> str | None:
            task = self.get(path("tasks", answer["taskId"]))
            what = f"{english(task['title'])}: {english(task['failure'] or task['step'])}"
            if task["state"] in ("waiting", "running"):
                return what
            if task["state"] != "done":
                raise Refusal(what)
            return None

        if answer.get("taskId"):
            self.until(pending)
