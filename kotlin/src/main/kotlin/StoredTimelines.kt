package quorate.client

import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.launch
import kotlinx.coroutines.withTimeoutOrNull
import okio.ByteString.Companion.encodeUtf8
import quorate.client.records.TimelineRecord
import quorate.v1.Message
import quorate.v1.Unread

private const val PREFIX = "timeline-"
private const val MAX_SAVED = 200
private const val CHECKED_AT_ONCE = 50
private const val CHECK_MILLIS = 5 * 60_000L

/**
 * Owns the stored timelines. An open [Timeline] keeps its record current. The others are compared with the cluster, so that the device does
 * not keep what was removed there: on each connection, when a chat leaves the list, and every five minutes.
 */
internal class StoredTimelines(private val client: Client) {
    /** Each write makes a new one, so its identity tells whether a record has changed meanwhile. */
    private class Version(val offset: Long, val count: Int, var due: Long)

    private val loop = client.loop
    private val versions = HashMap<String, Version>()

    /** The conversation of each open timeline. */
    private val opened = ArrayList<String>()
    private val disappearing = DueTimer(loop.scope, { client.serverMillis }) { dropDisappeared() }

    suspend fun get(conversation: String): TimelineRecord? = read(keyOf(conversation))

    /** Says that a timeline keeps the record current, until [close]. */
    fun open(conversation: String) {
        opened += conversation
    }

    fun close(conversation: String) {
        opened -= conversation
    }

    fun put(conversation: String, messages: List<Message>, more: Boolean, offset: Long) {
        val record = TimelineRecord.newBuilder()
            .setConversation(conversation)
            .addAllMessages(messages.takeLast(MAX_SAVED))
            .setMore(more || messages.size > MAX_SAVED)
            .setOffset(offset)
            .build()
        client.records.cache(keyOf(conversation), record)
        note(record)
    }

    fun delete(conversation: String) {
        client.records.cache(keyOf(conversation), null)
        versions -= conversation
    }

    suspend fun keepCurrent() {
        val wake = Channel<Unit>(Channel.CONFLATED)
        loop.listen(loop.scope) { if (it is ConnectionState.Connected || (it is Event.Chats && it.change.goneCount > 0)) wake.trySend(Unit) }
        for (key in loop.reporting("list the store") { client.records.access { keys() } }.orEmpty().filter { it.startsWith(PREFIX) }) {
            read(key)?.let { if (it.conversation !in versions) note(it) }
        }
        while (true) {
            withTimeoutOrNull(CHECK_MILLIS) { wake.receive() }
            for (some in (versions.keys - opened.toSet()).chunked(CHECKED_AT_ONCE)) {
                val heads = loop.reporting("check stored timelines") { client.call(Requests.getUnread) { addAllConversations(some) }.unreadsList }
                for (head in heads.orEmpty()) loop.reporting("refresh a stored timeline") { refresh(head) }
            }
        }
    }

    private suspend fun refresh(head: Unread) {
        val id = head.conversation
        val version = versions[id]?.takeIf { head.hasError() || it.offset != head.lastOffset } ?: return
        val page = try {
            client.conversation(id).history { setLimit(maxOf(version.count, 20)).setAtLeastOffset(0) }
        } catch (e: QuorateException) {
            if (e.accessLost) null else throw e
        }
        if (versions[id] !== version) return
        if (page == null) delete(id) else put(id, page.messagesList.asReversed(), page.more, page.lastOffset)
    }

    private fun dropDisappeared() {
        for ((id, version) in versions.filterValues { it.due <= client.serverMillis }) {
            version.due = NEVER
            loop.scope.launch {
                val record = read(keyOf(id))?.takeIf { versions[id] === version } ?: return@launch
                put(id, record.messagesList.withoutDue(client.serverMillis), record.more, record.offset)
            }
        }
        setTimer()
    }

    private fun note(record: TimelineRecord) {
        versions[record.conversation] = Version(record.offset, record.messagesCount, record.messagesList.nextDue())
        setTimer()
    }

    private fun setTimer(): Unit = disappearing.set(versions.values.minOfOrNull { it.due } ?: NEVER)

    private suspend fun read(key: String) = client.records.cached(key) { TimelineRecord.parseFrom(it) }

    private fun keyOf(conversation: String) = PREFIX + conversation.encodeUtf8().sha256().hex()
}
