import socket
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from threading import Event

import httpx
import pytest
from cluster import App, running, until
from servers import Proxy, Request, failing

from quorate import Quorate, QuorateError


def texts(chat: Quorate) -> list[str]:
    return [message["text"] for message in chat.iter_history(conversation="tea", oldest_first=True)]


@pytest.fixture
def dead() -> Iterator[str]:
    """The URL of a port that refuses connections."""
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        yield f"http://127.0.0.1:{bound.getsockname()[1]}"


def test_a_killed_node_loses_and_repeats_nothing(connect: Callable[..., Quorate], tmp_path: Path) -> None:
    with running(tmp_path, nodes=3) as cluster, ThreadPoolExecutor(6) as pool:
        chat = connect(cluster.operator)
        sent = {f"chat-{i}": [] for i in range(6)}
        enough = Event()

        def write(conversation: str) -> None:
            chat.create_conversation(id=conversation, members=["ann"])
            while not enough.is_set():
                text = str(len(sent[conversation]))
                chat.send_message(conversation=conversation, text=text)
                sent[conversation].append(text)

        def wait_for_more() -> None:
            before = {conversation: len(sent[conversation]) for conversation in sent}
            until(lambda: all(len(sent[one]) >= before[one] + 5 for one in sent) or any(w.done() for w in writers))

        writers = [pool.submit(write, conversation) for conversation in sent]
        try:
            wait_for_more()
            cluster.kill(0)  # the one that the client uses
            wait_for_more()
        finally:
            enough.set()
        for writer in writers:
            writer.result()
        for conversation, acknowledged in sent.items():
            stored = chat.iter_history(conversation=conversation, oldest_first=True, limit=1000)
            assert [message["text"] for message in stored] == acknowledged


def test_a_lost_response_is_fetched_from_the_next_server(
    chat: Quorate, connect: Callable[..., Quorate], app: App, proxy: Proxy, dead: str
) -> None:
    proxy.faults = [("send_message", proxy.lose_response)]
    client = connect(app, servers=[dead, proxy.url, *app.servers])
    assert client.send_message(conversation="tea", text="once")["duplicate"]
    client.as_user("ann").send_message(conversation="tea", text="once")
    assert texts(chat) == ["once", "once"]
    assert len(proxy.seen) == 1, "the client stays with the server that works"


def test_retries_are_bounded_and_can_be_continued(chat: Quorate, proxied: Quorate, proxy: Proxy) -> None:
    proxy.faults = [("send", proxy.lose_response), ("send", lambda _: httpx.Response(502, text="<h1>Bad gateway"))]
    with pytest.raises(QuorateError) as raised:
        proxied.with_options(retries=1).send_message(conversation="tea", text="once")
    assert (raised.value.code, raised.value.status, len(proxy.seen)) == ("unavailable", 502, 2)
    proxied.send_message(conversation="tea", text="once", idempotency_key=raised.value.idempotency_key)
    assert texts(chat) == ["once"]


def test_a_silent_server_times_out(proxied: Quorate, proxy: Proxy, monkeypatch: pytest.MonkeyPatch) -> None:
    # On a busy machine, the short timeout could pass while the client still connects or writes.
    timeout = httpx.Timeout
    monkeypatch.setattr(httpx, "Timeout", lambda seconds, connect: timeout(60, read=seconds))
    over = Event()
    proxy.faults = [("history", lambda _: over.wait(120) and None)]
    with pytest.raises(QuorateError, match="ReadTimeout") as raised:
        proxied.with_options(timeout=0.5, retries=0).history(conversation="tea")
    over.set()
    assert (raised.value.code, raised.value.status) == ("unavailable", None)


@pytest.mark.parametrize(
    "send",
    [
        lambda chat: chat.send_message(conversation="tea", text="typing", transient=True),
        lambda chat: chat.batch(
            [{"operation": "send_message", "body": {"conversation": "tea", "text": "", "transient": True}}]
        ),
        lambda chat: chat.update_app(settings={"messages.retention": "365d"}),
    ],
    ids=["transient", "transient in a batch", "admin"],
)
def test_what_has_no_key_is_repeated_only_if_it_has_not_run(
    chat: Quorate, connect: Callable[..., Quorate], app: App, proxy: Proxy, dead: str, send: Callable[..., object]
) -> None:
    proxy.faults = [("", failing(503, "unavailable", {"X-Quorate-Done": "no"})), ("", proxy.lose_response)]
    with pytest.raises(QuorateError, match="no response"):
        send(connect(app, servers=[dead, proxy.url]))
    assert len(proxy.seen) == 2


def test_idempotent_admin_routes_are_repeated(proxied: Quorate, proxy: Proxy) -> None:
    proxy.faults = [("ban", proxy.lose_response)]
    assert proxied.ban_user("eve")["banned"]
    assert len(proxy.seen) == 2


@pytest.mark.parametrize(("status", "code"), [(403, "forbidden"), (400, "limit"), (503, "storage_full")])
def test_a_refusal_is_final(proxied: Quorate, proxy: Proxy, status: int, code: str) -> None:
    proxy.faults = [("send", failing(status, code))]
    with pytest.raises(QuorateError, match=code):
        proxied.send_message(conversation="tea", text="Hello")


def test_rate_limits(chat: Quorate, proxied: Quorate, proxy: Proxy) -> None:
    chat.set_policy(conversation="tea", policy={"slow_seconds": 1})
    for text in "ab":
        proxied.as_user("ann").with_options(retries=1).send_message(conversation="tea", text=text)
    assert texts(chat) == ["a", "b"]

    chat.set_policy(conversation="tea", policy={"slow_seconds": 600})
    proxied.as_user("bob").send_message(conversation="tea", text="c")
    proxy.seen.clear()
    with pytest.raises(QuorateError) as raised:
        proxied.as_user("bob").send_message(conversation="tea", text="d")
    assert (raised.value.code, raised.value.status, len(proxy.seen)) == ("limit", 429, 1)
    assert 400 < raised.value.retry_after <= 600


def test_another_web_server_is_named_as_the_cause(proxied: Quorate, proxy: Proxy, app: App) -> None:
    def echo(request: Request) -> httpx.Response:
        return httpx.Response(404, text=str(request.headers))

    proxy.faults = [("", echo), ("", lambda _: httpx.Response(200, text="<html>"))]
    for _ in range(2):
        with pytest.raises(QuorateError, match="check the") as raised:
            proxied.get_app()
        assert app.master_key not in repr(raised.value)


def test_other_commands_run_once_too(chat: Quorate, proxied: Quorate, proxy: Proxy) -> None:
    proxy.faults = [(name, proxy.lose_response) for name in ("create_conv", "counters", "invite_link", "destroy")]
    assert proxied.create_conversation(id="room", preset="PRESET_LIVE")["id"] == "room"  # and not "exists"
    assert proxied.change_counters(conversation="room", add={"likes": 1})["values"] == {"likes": 1}
    link = proxied.create_invite_link(conversation="tea")
    assert [one["invite_code"] for one in chat.iter_list_invite_links(conversation="tea")] == [link["invite_code"]]
    proxied.destroy_conversation(conversation="room")  # and not "gone"
    assert proxy.faults == []
