package quorate.client

import kotlinx.coroutines.Job
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.launch
import kotlinx.coroutines.withTimeoutOrNull
import quorate.v1.History

private const val CHECKED_AT_ONCE = 50
private const val REFRESHED_AT_ONCE = 8
private const val CHECK_MILLIS = 5 * 60_000L

/** How long a loaded timeline may take to get an entry. It never gets one that the user cannot see. */
private const val ENTRY_MILLIS = 10_000L

/** Further behind, the history is cheaper than the log. */
private const val MAX_ENTRIES = 1000
private const val PAGE_ENTRIES = 256
private const val END_OF_LOG = Long.MAX_VALUE

/** Failures that more room does not cure. Only an exception's text has the cause. */
private val accessDenied = Regex("Permission denied|Read-only file system|Required key not available")

/**
 * Keeps what the device has from the cluster current.
 *
 * An open timeline saves itself. The other stored ones catch up when the chat list says that they are behind. They are also compared with the
 * cluster, so that the device does not keep what was removed there: on each connection, when a chat leaves the list, and every five minutes.
 */
internal class Cache(private val records: Records, private val link: Link, private val clock: ServerClock, logger: Logger, maxBytes: Long) {
    private val loop = records.loop
    val views = OpenViews { link.session != null }
    val chats = StoredChats(records, clock, maxBytes / 2)
    val timelines = StoredTimelines(records, clock, views, logger) { maxBytes - chats.bytes() }
    private val refreshing = HashMap<String, Job>()

    /** The offset that each timeline should have. That of an open one waits here, because it may close before it has caught up. */
    private val behind = HashMap<String, Long>()

    /** Writes a record of the outbox. If that fails, the cache makes room for it. */
    suspend fun putEvicting(key: String, record: ByteArray) {
        while (true) {
            val failure = attempt { records.access { put(key, record) } }.exceptionOrNull() ?: return
            if (accessDenied in failure.message.orEmpty()) throw failure
            if (!attempt { timelines.evictOne() || chats.evict() }.getOrDefault(false)) throw failure
        }
    }

    /** Waits until the open timelines of a conversation have an entry, and the stored one is about to. The offset 0 is the end of the log. */
    suspend fun reach(id: String, offset: Long) {
        val wanted = if (offset == 0L && views.timelines.any { it.conversation == id }) lastOffsetOf(id) else offset
        fun allHave(offset: Long) = views.timelines.all { it.conversation != id || (it.offset ?: -1) >= offset }
        suspend fun awaitOpen() = views.await(ENTRY_MILLIS, live = { allHave(0) }) { allHave(wanted) }
        awaitOpen()
        if (!records.hasStore || views.isSaving(id)) return
        loop.reporting("read the store") { timelines.conversations() }
        refresh(id, if (offset == 0L) END_OF_LOG else offset)
        awaitOpen() // one may have opened meanwhile
    }

    /** Applies the log since a stored timeline's offset. It returns null if the history must be read instead. */
    suspend fun catchUp(id: String, old: StoredTimeline): StoredTimeline? {
        var messages = old.messages
        var more = old.more
        var offset = old.offset
        while (true) {
            val read = Requests.readLog.operation { setLog(logRef(id)).setAfter(offset).setLimit(PAGE_ENTRIES) }
            val batch = attempt { link.call(read).log }.getOrNull() ?: return null
            if (old.droppedMillis > clock.millis || batch.ended || batch.last - old.offset !in 0..MAX_ENTRIES) return null
            for (entry in batch.entriesList) {
                if (entry.invalidates(messages, more, records.user)) return null
                more = more && !entry.removesOlder(messages)
                messages = messages.applyEntry(entry, records.user)
            }
            if (batch.upto >= batch.last) return StoredTimeline(messages.map { it.inConversation(id) }, more, batch.upto, old.partial)
            if (batch.upto <= offset) return null
            offset = batch.upto
        }
    }

    suspend fun keepCurrent() {
        val check = Channel<Unit>(Channel.CONFLATED)
        loop.listen(loop.scope) { event ->
            if (event is ConnectionState.Connected || (event is Event.Chats && event.change.goneCount > 0)) check.trySend(Unit)
            if (event is Event.Chats) for (chat in event.change.chatsList) noteBehind(chat.conversation, chat.lastOffset)
        }
        loop.reporting("read the store") { timelines.conversations() }
        loop.scope.launch { refreshBehind() }
        while (true) {
            withTimeoutOrNull(CHECK_MILLIS) { check.receive() }
            loop.reporting("check stored timelines") { checkAll() }
        }
    }

    private suspend fun checkAll() {
        for (some in timelines.conversations().chunked(CHECKED_AT_ONCE)) {
            for (head in link.call(Requests.getUnread.operation { addAllConversations(some) }).unreads.unreadsList) {
                val id = head.conversation
                if (head.hasError() || head.lastOffset != timelines.offsetOf(id) || timelines.hasDroppedEarly(id)) noteBehind(id, END_OF_LOG)
            }
        }
    }

    private fun noteBehind(id: String, offset: Long) {
        behind[id] = maxOf(behind[id] ?: 0, offset)
        views.changed()
    }

    private suspend fun refreshBehind() {
        while (true) {
            views.await { !behind.keys.all(views::isSaving) }
            val some = behind.keys.filterNot(views::isSaving).take(REFRESHED_AT_ONCE)
            coroutineScope { for (id in some) launch { behind.remove(id)?.let { refresh(id, it) } } }
        }
    }

    /** Catches a stored timeline up, unless it has the offset. A failure is reported. */
    private suspend fun refresh(id: String, offset: Long) {
        while (true) refreshing[id]?.join() ?: break
        if ((timelines.offsetOf(id) ?: return) >= offset) return
        loop.scope.launch {
            loop.reporting("refresh a stored timeline") {
                val old = timelines.get(id) ?: return@reporting
                val fresh = catchUp(id, old) ?: readAgain(id, old)
                if (timelines.offsetOf(id) == old.offset) timelines.put(id, fresh) else noteBehind(id, offset)
            }
            refreshing -= id
        }.also { refreshing[id] = it }.join()
    }

    private suspend fun lastOffsetOf(id: String): Long =
        attempt { link.call(Requests.history.operation { setConversation(id).setLimit(1) }).messages.lastOffset }.getOrDefault(0)

    /** Reads at least as many messages as were stored. It returns null if the user has lost access. */
    private suspend fun readAgain(id: String, old: StoredTimeline): StoredTimeline? = try {
        val partial = old.partial && old.messages.all { it.thread.isEmpty() }
        val query = History.newBuilder().setConversation(id).setLimit(MAX_STORED_MESSAGES).setWithoutReplies(partial).build()
        val page = readPages({ it.size >= minOf(old.messages.size, MAX_STORED_MESSAGES) }) { from ->
            link.call(Requests.history.operation { mergeFrom(query).setFromSeq(from ?: 0) }).messages
        }
        StoredTimeline(page.messagesList.asReversed().map { it.inConversation(id) }, page.more, page.lastOffset, partial)
    } catch (e: QuorateException) {
        if (e.accessLost && link.ended == null) null else throw e
    }
}
