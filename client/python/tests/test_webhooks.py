import base64
import json
import time
from collections.abc import Callable, Iterator
from typing import Any

import httpx
import pytest
from cluster import App, Cluster, until
from manual import block
from servers import Request, serving

from quorate import Quorate, QuorateError, verify_hook, verify_push, verify_webhook

SECRET, OTHER = ("whsec_" + base64.b64encode(byte * 32).decode() for byte in (b"a", b"b"))
# A busy machine can stall a hook for longer than the default, which refuses the request.
HOOK_TIMEOUT = {"events.before.timeout": "8s"}


def from_guide(page: str, name: str) -> Callable[..., Any]:
    names = {}
    exec(block(page, "python"), names)
    return names[name]


@pytest.fixture(scope="module")
def received(cluster: Cluster) -> Iterator[dict[str, Request]]:
    """The first request of each type that a cluster has sent."""
    requests = {}

    def record(request: Request) -> httpx.Response:
        requests.setdefault(json.loads(request.body)["type"], request)
        return httpx.Response(200)

    app = cluster.new_app()
    with serving(record) as url, Quorate(app.servers, app.id, app.master_key) as chat:
        app.admin("PUT", "app/push/webhook", {"url": url, "secret": SECRET, "old_secret": OTHER})
        events = {"events.webhook": url, "events.before": url, "events.types": "all bans", "events.secret": SECRET}
        chat.update_app(settings={**events, **HOOK_TIMEOUT, "push.notice": '{"alert":"New"}'})
        chat.create_conversation(id="tea", members=["ann", "bob"])
        chat.as_user("bob").set_device(id="phone", service="webhook", token="bobs-token")

        def cause_all() -> bool:  # a new webhook takes a moment to start
            chat.as_user("ann").send_message(conversation="tea", text="Tee? 🍵", custom=b"\xff")
            chat.ban_user("eve", reason="Spam")
            time.sleep(0.2)
            return requests.keys() >= {"message.sent", "message.send", "user.banned", "push"}

        until(cause_all)
        yield requests


def test_events_hooks_and_pushes(received: dict[str, Request], capsys: pytest.CaptureFixture[str]) -> None:
    sent, banned, hook, push = (received[name] for name in ("message.sent", "user.banned", "message.send", "push"))
    message = verify_webhook(sent.body, sent.headers, SECRET)["data"]["message"]
    assert (message["from"], message["custom"], message["timestamp_millis"]) == ("ann", b"\xff", message["timestamp"])
    assert verify_webhook(banned.body.decode(), dict(banned.headers), SECRET)["data"]["reason"] == "Spam"
    assert verify_hook(hook.body, hook.headers, SECRET)["data"]["back_end"]
    for secret in (SECRET, OTHER):  # it has a signature for each
        assert verify_push(push.body, push.headers, secret)["data"]["devices"][0]["token"] == "bobs-token"

    from_guide("events.md", "on_event")(sent.body, sent.headers, [OTHER, SECRET])
    assert capsys.readouterr().out == "Tee? 🍵\n"
    with pytest.raises(QuorateError, match=r"invalid: .* is for verify_hook"):
        verify_webhook(hook.body, hook.headers, SECRET)


def test_what_is_not_genuine(received: dict[str, Request], monkeypatch: pytest.MonkeyPatch) -> None:
    body, headers = received["message.sent"].body, dict(received["message.sent"].headers)

    def refused(body: bytes, headers: dict[str, str], secret: str = SECRET) -> str:
        with pytest.raises(QuorateError) as raised:
            verify_webhook(body, headers, secret)
        assert (raised.value.code, raised.value.status) == ("unauthenticated", 401)
        return raised.value.message

    assert "does not match" in refused(body, headers, OTHER)
    assert "does not match" in refused(body.replace(b"ann", b"bob"), headers)
    for name in ("Webhook-Id", "Webhook-Timestamp", "Webhook-Signature"):
        assert "does not match" in refused(body, headers | {name: "é\udc80,"})
        assert "is missing" in refused(body, {key: value for key, value in headers.items() if key != name})
    for offset in (301, -301):
        monkeypatch.setattr(time, "time", lambda offset=offset: int(headers["Webhook-Timestamp"]) + offset)
        assert "replay" in refused(body, headers)
        assert verify_webhook(body, headers, SECRET, tolerance=301)["type"] == "message.sent"

    for secret in ("", None, [], [SECRET, None], "whsec_", SECRET.removeprefix("whsec_")):
        with pytest.raises(ValueError, match="whsec_"):
            verify_webhook(body, headers, secret)
    with pytest.raises(TypeError, match="raw bytes"):
        verify_webhook(json.loads(body), headers, SECRET)


def test_the_guides_hook_refuses_links(app: App) -> None:
    on_hook = from_guide("hooks.md", "on_hook")
    with (
        serving(lambda request: httpx.Response(200, json=on_hook(request.body, request.headers, SECRET))) as url,
        Quorate(app.servers, app.id, app.master_key) as chat,
    ):
        chat.update_app(settings={"events.before": url, "events.secret": SECRET, **HOOK_TIMEOUT})
        ann = chat.as_user("ann")
        chat.create_conversation(id="tea", owner="ann", members=["bob"])
        assert ann.send_message(conversation="tea", text="Hello")["seq"] == 1
        with pytest.raises(QuorateError, match=r"refused: .*no links") as raised:
            ann.send_message(conversation="tea", text="See https://example.com")
        assert (raised.value.app_code, raised.value.app_detail) == (7, "no links")
        body = {"conversation": "tea", "elements": [{"file": {"url": "/a.pdf", "name": "See https://example.com"}}]}
        [result] = ann.batch([{"operation": "send_message", "body": body}])
        assert (result["code"], result["app_code"], result["app_detail"]) == ("refused", 7, "no links")
