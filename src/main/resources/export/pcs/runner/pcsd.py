"""Sends to pcsd the read-only requests with which pcs validates a host."""
import concurrent.futures
import json
import os
import urllib.parse

KNOWN_HOSTS = "/var/lib/pcsd/known-hosts"
PORT = 2224
OK, BAD_REQUEST = 200, 400
TIMEOUT = 60
PARALLEL_HOSTS = 16


class NoAnswer(Exception):
    """pcsd gave no usable answer, so nothing is known."""


class Refused(NoAnswer):
    """pcsd could not do what was requested."""


class WrongPassword(NoAnswer):
    pass


def in_parallel(function, hosts):
    with concurrent.futures.ThreadPoolExecutor(PARALLEL_HOSTS) as pool:
        return list(pool.map(function, hosts))


def note_warning():
    """Tells the runner that a check has not passed, although the run may continue."""
    open("warned", "w").close()


def known_hosts():
    try:
        with open(KNOWN_HOSTS, encoding="utf-8") as file:
            return json.load(file)["known_hosts"]
    except (OSError, ValueError, KeyError):
        return {}


def destination(name):
    """Returns the address and the port at which pcs reaches a host, or None."""
    places = known_hosts().get(name, {}).get("dest_list")
    return (places[0]["addr"], places[0]["port"]) if places else None


class Session:
    """Uses the token of pcs, or else logs in with HACLUSTER_PASSWORD. The token of that login is not saved."""

    def __init__(self, name, address, port=PORT):
        self.address, self.port = address, port
        self.token = known_hosts().get(name, {}).get("token")
        if not self.token or self.send("check_auth", {"check_auth_only": 1})[0] != OK:
            self.log_in()

    def log_in(self):
        password = os.environb.get(b"HACLUSTER_PASSWORD")
        if not password:
            raise NoAnswer("HACLUSTER_PASSWORD is not set")
        self.token = self.text("auth", username="hacluster", password=password).strip()
        if not self.token:
            raise WrongPassword("the password of hacluster is wrong")

    def send(self, command, values):
        # Importing these at the top would slow down every command of helper.py.
        import http.client
        import ssl

        # The certificate of pcsd is self-signed. pcs does not verify it either.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        headers = {"Content-Type": "application/x-www-form-urlencoded"}
        if self.token:
            headers["Cookie"] = "token=" + self.token
        try:
            connection = http.client.HTTPSConnection(self.address, self.port, timeout=TIMEOUT, context=context)
            connection.request("POST", "/remote/" + command, urllib.parse.urlencode(values), headers)
            with connection.getresponse() as response:
                return response.status, response.read().decode("utf-8", "replace")
        except (OSError, ValueError, http.client.HTTPException) as error:
            raise NoAnswer(f"pcsd does not answer ({type(error).__name__})")

    def text(self, command, **values):
        status, body = self.send(command, values)
        if status == BAD_REQUEST:
            raise Refused(" ".join(body.split()))
        if status != OK:
            raise NoAnswer(f"pcsd answers {command} with status {status}")
        return body

    def json(self, command, **values):
        try:
            return json.loads(self.text(command, **values))
        except ValueError:
            raise NoAnswer(f"pcsd answers {command} in an unknown format")
