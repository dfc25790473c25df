#!/usr/bin/python3
"""Fence agent for Pacemaker: has Holdfast end a guest, and waits for the proof.

Install it as /usr/sbin/fence_holdfast. It needs only Python 3.6 or later.
Options come as NAME=VALUE, in arguments or in lines on standard input.
"""

import http.client
import json
import ssl
import sys
import time
import urllib.parse
import uuid
from typing import Any, Dict, Iterable, List, Optional
from xml.sax.saxutils import escape

ACTIONS = ("on", "off", "reboot", "status", "list", "monitor", "metadata")
PARAMETERS = {
    "url": "Address of the manager, such as https://10.0.0.10:7480",
    "token_file": "File with a token that has the role fencer on the VMs",
    "ca_file": "Certificate that signs the manager's; default: the system's",
    "plug": "Name of the VM",
    "power_timeout": "Seconds to wait for the proof; default: 55",
    "action": "One of " + ", ".join(ACTIONS),
}
REQUIRED = ("url", "token_file")
SHORT = {"-o": "action=", "-n": "plug="}
EXIT_OFF = 2
# A request to a management node that has died ends only by its time-out.
WAIT_MILLIS = 2000
REQUEST_SECONDS = 5
PAGE = 500
# By OpenSSL's numbers for what is wrong with a certificate. Python 3.6 tells none.
CERTIFICATE_ADVICE = {
    (2, 7, 18, 19, 20, 21): "Set ca_file to a copy of the manager's pki/ca.pem",
    (9, 10): "Check the clocks of this guest and of the manager",
    (62, 64): "Set url to a name or address that the certificate bears",
    (None,): "Check url and ca_file",
}


class FenceError(Exception):
    """What is wrong, in words for Pacemaker's log."""


def refused(error: Exception) -> FenceError:
    """Of a certificate."""
    code = getattr(error, "verify_code", None)
    known = (text for codes, text in CERTIFICATE_ADVICE.items() if code in codes)
    advice = next(known, "No option helps: the manager needs another certificate")
    why = str(getattr(error, "verify_message", error)).rstrip(".")
    return FenceError(f"the manager's certificate is not trusted: {why}. {advice}")


class Manager:
    """The REST interface, asked again while no management node leads."""

    def __init__(self, options: Dict[str, str]) -> None:
        for name in REQUIRED:
            if not options.get(name):
                raise FenceError(f"{name} is missing: {PARAMETERS[name]}")
        self.url = urllib.parse.urlsplit(options["url"])
        if self.url.scheme not in ("https", "http") or not self.url.netloc:
            raise FenceError(f"url is wrong: {PARAMETERS['url']}")
        seconds = options.get("power_timeout", "55")
        if not seconds.isdecimal():
            raise FenceError("power_timeout must be a number of seconds")
        # Pacemaker passes 0 when its own time-out is to be the only one.
        self.deadline = time.monotonic() + (int(seconds) or float("inf"))
        try:
            with open(options["token_file"], encoding="utf-8-sig") as file:
                self.token = file.read().strip()
        except (OSError, UnicodeError) as error:
            raise FenceError(f"token_file can't be read: {error}") from error
        if len(self.token.split()) != 1:
            raise FenceError("token_file must hold the token and nothing else")
        try:
            self.tls = ssl.create_default_context(cafile=options.get("ca_file"))
        except OSError as error:
            raise FenceError(f"ca_file can't be used: {error}") from error
        # Python 3.13 demands key identifiers, which a manager before 0.3.0 lacks.
        # Chain, dates and name are still checked.
        self.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT

    def ask(self, path: str, body: Optional[Dict[str, bool]] = None) -> Any:
        """A GET, or with a body a POST that is carried out at most once."""
        key = str(uuid.uuid4())
        while True:
            try:
                return self._send(path, body, key)
            except (OSError, http.client.HTTPException, ValueError) as error:
                if isinstance(error, ssl.CertificateError) or (
                    "CERTIFICATE_VERIFY_FAILED" in str(error)
                ):
                    raise refused(error) from error
                self.go_on(f"{self.url.netloc} does not answer: {error}")

    def go_on(self, why_not: str) -> None:
        """Pauses before another try, or gives up."""
        if time.monotonic() > self.deadline:
            raise FenceError(why_not)
        time.sleep(0.1)

    def _send(self, path: str, body: Optional[Dict[str, bool]], key: str) -> Any:
        line = http.client.HTTPConnection(self.url.netloc, timeout=REQUEST_SECONDS)
        if self.url.scheme == "https":
            line = http.client.HTTPSConnection(
                self.url.netloc, timeout=REQUEST_SECONDS, context=self.tls
            )
        headers = {"Authorization": "Bearer " + self.token, "Accept-Language": "en"}
        try:
            if body is None:
                line.request("GET", "/api/v1" + path, headers=headers)
            else:
                headers["Content-Type"] = "application/json"
                headers["Idempotency-Key"] = key
                line.request("POST", "/api/v1" + path, json.dumps(body), headers)
            response = line.getresponse()
            answer = json.loads(response.read())
        finally:
            line.close()
        if response.status >= 500:
            raise ConnectionError(answer.get("detail", response.reason))
        if response.status >= 300:
            raise FenceError(answer.get("detail", response.reason))
        return answer


def end(manager: Manager, vm: str, hold: bool) -> None:
    """Returns only when the guest can neither write nor answer any more."""
    fence = manager.ask(vm + "/actions/fence", {"kill": True, "hold": hold})
    while not fence["ended"]:
        manager.go_on("the guest's end is not proven yet; the order stands")
        fence = manager.ask(f"{vm}/fence?run={fence['run']}&waitMillis={WAIT_MILLIS}")


def switch_on(manager: Manager, vm: str) -> None:
    manager.ask(vm + "/actions/release", {})
    while "presentRun" not in manager.ask(vm + "/fence"):
        if manager.ask(vm)["desired"] != "started":
            raise FenceError("somebody has stopped this VM; an operator must start it")
        manager.go_on("the VM is released, but does not run yet")


def names(manager: Manager) -> List[str]:
    found: List[str] = []
    while True:
        page = manager.ask(f"/vms?from={len(found)}&limit={PAGE}")["items"]
        found += [vm["name"] for vm in page]
        if len(page) < PAGE:
            return found


def metadata() -> str:
    parameters = "".join(
        f'<parameter name="{name}" unique="0" required="{int(name in REQUIRED)}">'
        f'<content type="string"/><shortdesc lang="en">{escape(text)}</shortdesc>'
        "</parameter>\n"
        for name, text in PARAMETERS.items()
    )
    actions = "".join(f'<action name="{name}"/>\n' for name in ACTIONS)
    return (
        '<?xml version="1.0" ?>\n'
        '<resource-agent name="fence_holdfast" shortdesc="Fence agent for Holdfast">\n'
        "<longdesc>Ends a guest of Holdfast, also when its host is dead.</longdesc>\n"
        f"<parameters>\n{parameters}</parameters>\n"
        f"<actions>\n{actions}</actions>\n</resource-agent>"
    )


def read(lines: Iterable[str]) -> Dict[str, str]:
    """Pacemaker adds options of its own, so its unknown ones are no error."""
    pairs = (line.strip().lstrip("-").partition("=") for line in lines)
    return {name.replace("-", "_"): value for name, _, value in pairs}


def act(options: Dict[str, str]) -> int:
    # No default: a mistyped option must not cut a guest's power.
    action = options.get("action")
    if action not in ACTIONS:
        raise FenceError(f"action is missing or unknown. {PARAMETERS['action']}")
    if action == "metadata":
        print(metadata())
        return 0
    manager = Manager(options)
    if action == "monitor":
        manager.ask("/vms?from=0&limit=1")
        return 0
    if action == "list":
        print("\n".join(name + "," for name in names(manager)))
        return 0
    name = options.get("plug") or options.get("port")
    if not name:
        raise FenceError("plug is missing: " + PARAMETERS["plug"])
    vm = "/vms/" + urllib.parse.quote(name, safe="")
    if action == "status":
        off = manager.ask(vm + "/fence")["ended"]
        print("Status: " + ("OFF" if off else "ON"))
        return EXIT_OFF if off else 0
    if action == "on":
        switch_on(manager, vm)
    else:
        end(manager, vm, hold=action == "off")
    return 0


def main() -> int:
    words = iter(sys.argv[1:])
    arguments = [SHORT[word] + next(words, "") if word in SHORT else word for word in words]
    if "--help" in arguments or "-h" in arguments:
        print(__doc__)
        print("\n".join(f"  {name:14} {text}" for name, text in PARAMETERS.items()))
        return 0
    try:
        for name in read(arguments).keys() - PARAMETERS.keys():
            raise FenceError(f"the option {name} is unknown; see --help")
        return act(read(arguments or sys.stdin))
    except FenceError as error:
        print(f"fence_holdfast: {error}", file=sys.stderr)
        return 1


if __name__ == "__main__":
    sys.exit(main())
