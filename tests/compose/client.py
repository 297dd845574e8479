"""Uses Deskbell through Caddy, as a customer and as the owner, and controls the Twilio simulator."""

import http.client
import json
import socket
import ssl
import uuid
from contextlib import closing
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

from stack import SETTINGS, TIMEOUT_S, compose, wait_until

CHAT_URL, ADMIN_URL = SETTINGS["PUBLIC_CHAT_URL"], SETTINGS["PUBLIC_ADMIN_URL"]
OWNER, BUSINESS = SETTINGS["OWNER_PHONE_NUMBER"], SETTINGS["TWILIO_PHONE_NUMBER"]
DEMO_LOGIN = {"email": SETTINGS["ADMIN_EMAIL"], "password": SETTINGS["ADMIN_PASSWORD"]}


def new_id() -> str:
    return str(uuid.uuid4())


@dataclass
class Chat:
    path: str
    token: str


class Client:
    """Waits until the stack is healthy, and logs in. A failed request raises OSError."""

    def __init__(self, login: dict[str, str] = DEMO_LOGIN) -> None:
        self._cookie = ""
        self._tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        wait_until("the stack is healthy", self._is_healthy)
        self.admin("POST", "session", login)

    def admin(self, method: str, path: str, body: object = None) -> Any:
        return self._request(method, f"{ADMIN_URL}/api/v1/{path}", body, Origin=ADMIN_URL, Cookie=self._cookie)

    def customer(self, method: str, chat: Chat, path: str, body: object = None) -> Any:
        url = f"{CHAT_URL}/api/v1/{chat.path}/{path}"
        return self._request(method, url, body, Authorization=f"Bearer {chat.token}")

    def twilio(self, method: str, path: str, body: object = None) -> Any:
        return self._request(method, f"http://127.0.0.1:8090/control/{path}", body)

    def start_chat(self, name: str, **fields: object) -> Chat:
        message = {"client_message_id": new_id(), "name": name, "body": "Can you fix a faucet?", **fields}
        chat = self._request("POST", f"{CHAT_URL}/api/v1/conversations", message)
        return Chat(f"conversations/{chat['conversation_id']}", chat["visitor_token"])

    def start_chat_with_file(self, name: str, kind: str, content: bytes) -> Chat:
        file_id = new_id()
        chat = self.start_chat(name, files=[{"id": file_id, "kind": kind}])
        self.customer("PUT", chat, f"files/{file_id}", content)
        return chat

    def download_files(self, chat_path: str) -> list[bytes]:
        messages = self.admin("GET", f"{chat_path}/messages")["messages"]
        files = [file for message in messages for file in message.get("files", [])]
        return [self._request("GET", file["url"]) for file in files if file["state"] == "here"]

    def change_settings(self, **changes: object) -> None:
        self.admin("PUT", "notifications/settings", self.admin("GET", "notifications/settings") | changes)

    def owner_texts(self, owner: str = OWNER) -> str:
        return "\n".join(text["body"] for text in self.twilio("GET", "messages")["messages"] if text["to"] == owner)

    def wait_for_text(self, words: str, owner: str = OWNER) -> None:
        wait_until(f"the owner is texted {words!r}", lambda: words in self.owner_texts(owner))

    def wait_for_health(self, words: str) -> None:
        wait_until(f"Health says {words!r}", lambda: words in str(self.admin("GET", "health")))

    def _is_healthy(self) -> bool:
        root = compose("exec", "-T", "caddy", "cat", "/data/caddy/pki/authorities/local/root.crt")
        self._tls.load_verify_locations(cadata=root)
        self._request("GET", f"{CHAT_URL}/readyz")
        self._request("GET", f"{ADMIN_URL}/statusz")
        return True

    def _request(self, method: str, url: str, body: object = None, **headers: str) -> Any:
        if not (body is None or isinstance(body, bytes)):
            body, headers["Content-Type"] = json.dumps(body).encode(), "application/json"
        parts = urlsplit(url)
        with closing(http.client.HTTPConnection(parts.netloc)) as connection:
            # Not every resolver knows the subdomains of localhost.
            connection.sock = socket.create_connection(("127.0.0.1", parts.port or 443), TIMEOUT_S)
            if parts.scheme == "https":
                connection.sock = self._tls.wrap_socket(connection.sock, server_hostname=parts.hostname)
            connection.request(method, parts._replace(scheme="", netloc="").geturl(), body, headers)
            response = connection.getresponse()
            content = response.read()
        if response.status >= 300:
            raise OSError(f"{method} {parts.path} returned {response.status}: {content[:300]!r}")
        self._cookie = response.getheader("Set-Cookie", self._cookie).split(";")[0]
        return json.loads(content) if "json" in response.getheader("Content-Type", "") else content
