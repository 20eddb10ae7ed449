"""Uses the client that openapi-python-client has generated, as an app's back end would."""

import os

from quorate import AuthenticatedClient
from quorate.api.chat_list import list_chats
from quorate.api.conversations import create_conversation, get_conversation
from quorate.api.messages import edit_message, history, send_message
from quorate.api.moderation import report
from quorate.models import (
    CreateConversation,
    EditMessage,
    GetConversation,
    History,
    ListChats,
    Preset,
    Report,
    SendMessage,
    WebhookEvent,
    WebhookEventType,
)

client = AuthenticatedClient(
    base_url=os.environ["SERVER"],
    token=os.environ["MASTER_KEY"],
    headers={"X-Quorate-App": os.environ["APP"]},
)


def call(operation, body):
    return operation.sync(client=client, body=body)


call(create_conversation, CreateConversation(id="news", preset=Preset.PRESET_WORK, owner="张三", members=["tom"]))
assert call(get_conversation, GetConversation("news")).policy.preset is Preset.PRESET_WORK
assert call(history, History("news")).messages == []
assert call(list_chats, ListChats(as_user="李四")).chats == []

for mistake in SendMessage("news"), SendMessage("news", body="Shipped"):
    assert "text" in call(send_message, mistake).error

sent = call(send_message, SendMessage("news", text="Packed", as_user="张三"))
assert call(edit_message, EditMessage("news", sent.id, text="已发货", as_user="张三")).skipped == []
[message] = call(history, History("news")).messages
assert (message.from_, message.text, message.mentions, message.reactions) == ("张三", "已发货", [], [])
assert call(report, Report(conversation="news", id=sent.id, as_user="tom")).skipped == []

event = WebhookEvent.from_dict(
    {"type": "members.added", "timestamp": "2026-12-23T04:57:15.926Z", "data": {"app": "a", "conversation": "news", "offset": 2, "users": ["tom"]}}
)
assert (event.type_, event.data.users) == (WebhookEventType.MEMBERS_ADDED, ["tom"])
print("ok")
