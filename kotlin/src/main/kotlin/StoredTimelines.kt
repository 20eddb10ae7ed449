package quorate.client

import okio.Buffer
import quorate.client.records.TimelineHead
import quorate.client.records.TimelineRecord
import quorate.v1.Message

private const val HEAD_PREFIX = "head-"
private const val PAGE_PREFIX = "page-"

/** Earlier versions kept a timeline in one record. That is read as a page with an empty id. */
private const val WHOLE_PREFIX = "timeline-"
private const val SEQS_IN_PAGE = 16
private const val MIN_STORED_MESSAGES = 200

/** Old messages go a page at a time, so that a new one does not rewrite the oldest page too. */
internal const val MAX_STORED_MESSAGES = MIN_STORED_MESSAGES + SEQS_IN_PAGE - 1

/** Bounds what a start reads, and what each connection compares with the cluster. */
private const val MAX_TIMELINES = 500

/** The newest messages of a conversation. [TimelineHead] explains the other fields. */
internal class StoredTimeline(
    val messages: List<Message>,
    val more: Boolean,
    val offset: Long,
    val partial: Boolean = false,
    val droppedMillis: Long = 0,
)

/**
 * Keeps the newest messages of the conversations that were opened, within the [room] that the cache's budget leaves.
 *
 * A timeline is a small head and immutable pages, which are named by their content. A save writes the new pages, then the head, and then
 * deletes the old pages. So a new message costs one page, and a crash leaves the old version or the new one. A start reads only the heads.
 */
internal class StoredTimelines(
    private val records: Records,
    private val clock: ServerClock,
    private val views: OpenViews,
    private val logger: Logger,
    private val room: suspend () -> Long,
) {
    private val loop = records.loop
    private val heads = HashMap<String, TimelineHead>()

    /** What waits to be saved. Null deletes a timeline. */
    private val dirty = HashMap<String, StoredTimeline?>()
    private val opened = HashMap<String, Long>()
    private var lastOpened = 1L
    private var indexed = false
    private val disappearing: DueTimer = DueTimer(loop.scope, clock::millis) { records.later("disappearing messages") { dropDue() } }

    suspend fun conversations(): Set<String> = exclusive { heads.keys + dirty.keys }

    /** Returns how far a timeline reflects its log, if it is stored. Call [conversations] first. */
    fun offsetOf(id: String): Long? = if (id in dirty) dirty[id]?.offset else heads[id]?.offset

    /** Whether a wrong clock has deleted messages whose time is not over. */
    fun hasDroppedEarly(id: String): Boolean = (heads[id]?.droppedMillis ?: 0) > clock.millis

    suspend fun get(id: String): StoredTimeline? = exclusive { read(id) }

    /** Like [get], and makes the timeline the last to be evicted. */
    suspend fun open(id: String): StoredTimeline? = exclusive {
        if (opened[id] != lastOpened) opened[id] = ++lastOpened
        read(id)?.also { if (id !in dirty) put(id, it) }
    }

    /** Saves a timeline soon. Null deletes it. */
    fun put(id: String, timeline: StoredTimeline?) {
        dirty[id] = timeline
        records.later(headKey(id)) {
            try {
                index()
                if (timeline == null) delete(id) else save(id, timeline)
            } finally {
                if (dirty[id] === timeline) dirty -= id
            }
        }
    }

    /** Deletes the least recently opened timeline, and returns whether there was one. */
    suspend fun evictOne(): Boolean = exclusive { heads.keys.minByOrNull(::rank)?.also { evict(it) } != null }

    private suspend fun <T> exclusive(work: suspend () -> T): T = records.exclusive {
        index()
        work()
    }

    private suspend fun index() {
        if (indexed) return
        val keys = records.keys("").toSet()
        for (key in keys) {
            val head = when {
                key.startsWith(HEAD_PREFIX) -> records.cached(key, TimelineHead.parser())
                key.startsWith(WHOLE_PREFIX) && key.replace(WHOLE_PREFIX, HEAD_PREFIX) !in keys -> adopt(key)
                else -> null
            } ?: continue
            heads[head.conversation] = head
            opened[head.conversation] = head.opened
            lastOpened = maxOf(lastOpened, head.opened)
        }
        indexed = true
        setTimer()
        // A crash leaves pages that no head names.
        records.discard((keys - heads.values.flatMap(::pageKeys).toSet()).filter { it.startsWith(PAGE_PREFIX) || it.startsWith(WHOLE_PREFIX) })
    }

    /** Gives a head to the record of an earlier version. */
    private suspend fun adopt(key: String): TimelineHead? {
        val whole = records.cached(key, TimelineRecord.parser()) ?: return null
        val head = headOf(whole.conversation, listOf(whole)).addPages("").setMore(whole.more).setOffset(whole.offset).setPartial(true).build()
        loop.reporting("write to the store") { records.put(headKey(head.conversation), head) }
        return head
    }

    private suspend fun read(id: String): StoredTimeline? {
        val head = heads[id]?.takeIf { id !in dirty } ?: return dirty[id]
        val pages = pageKeys(head).mapNotNull { records.cached(it, TimelineRecord.parser()) }
        if (pages.size < head.pagesCount) {
            delete(id)
            return null
        }
        return StoredTimeline(pages.flatMap { it.messagesList }, head.more, head.offset, head.partial, head.droppedMillis)
    }

    private suspend fun save(id: String, timeline: StoredTimeline) {
        val (head, pages) = layOut(id, timeline)
        if (!makeRoom(head)) return delete(id)
        if (head == heads[id]) return
        val before = heads[id]?.let(::pageKeys).orEmpty()
        val after = pageKeys(head)
        attempt {
            for ((key, page) in after.zip(pages)) if (key !in before) records.put(key, page)
            records.put(headKey(id), head)
        }.onFailure { records.discard(after - before) }.getOrThrow()
        heads[id] = head
        setTimer()
        records.discard(before - after)
    }

    private fun layOut(id: String, timeline: StoredTimeline): Pair<TimelineHead, List<TimelineRecord>> {
        val millis = clock.millis
        val live = timeline.messages.withoutDue(millis)
        val firstPage = (live.getOrNull(live.size - MIN_STORED_MESSAGES)?.seq ?: 0) / SEQS_IN_PAGE
        val kept = live.takeLastWhile { it.seq / SEQS_IN_PAGE >= firstPage }
        val pages = kept.groupBy { it.seq / SEQS_IN_PAGE }.values.map { TimelineRecord.newBuilder().addAllMessages(it).build() }
        val head = headOf(id, pages)
            .addAllPages(pages.map { Buffer().write(it.toByteArray()).sha256().hex().take(16) })
            .setMore(timeline.more || kept.size < live.size)
            .setOffset(timeline.offset)
            .setPartial(timeline.partial)
            .setDroppedMillis(maxOf(timeline.droppedMillis, timeline.messages.filter { it.due <= millis }.maxOfOrNull { it.due } ?: 0))
        return head.build() to pages
    }

    private fun headOf(id: String, pages: List<TimelineRecord>) = TimelineHead.newBuilder()
        .setConversation(id)
        .setOpened(opened[id] ?: 0)
        .setSize(2 * RECORD_OVERHEAD + pages.sumOf { it.serializedSize + RECORD_OVERHEAD })
        .setDueMillis(pages.flatMap { it.messagesList }.nextDue())

    /** Evicts until a timeline fits. It returns false if that timeline is the one to go. */
    private suspend fun makeRoom(head: TimelineHead): Boolean {
        val left = room() - head.size
        while (left >= 0) {
            val others = heads - head.conversation
            if (others.size < MAX_TIMELINES && others.values.sumOf { it.size } <= left) return true
            evict(others.keys.minBy(::rank).takeIf { rank(it) <= rank(head.conversation) } ?: break)
        }
        return false
    }

    /** The lowest is evicted first. */
    private fun rank(id: String): Long = (opened[id] ?: 0) + if (views.isSaving(id)) lastOpened else 0

    private suspend fun evict(id: String) {
        logger.log(ClientLogLevel.DEBUG, "cache.evict", "conversation" to id, "bytes" to heads.getValue(id).size)
        delete(id)
    }

    private suspend fun delete(id: String) {
        heads.remove(id)?.let { records.discard(listOf(headKey(id)) + pageKeys(it)) }
    }

    private suspend fun dropDue() {
        for (id in heads.filterValues { it.dueMillis <= clock.millis }.keys) {
            loop.reporting("write to the store") { read(id)?.let { save(id, it) } } ?: delete(id) // a full disk must not keep them
        }
        setTimer()
    }

    private fun setTimer(): Unit = disappearing.set(heads.values.minOfOrNull { it.dueMillis } ?: NEVER)

    private fun headKey(id: String) = keyOf(HEAD_PREFIX, id)

    private fun pageKeys(head: TimelineHead): Set<String> {
        val prefix = keyOf(PAGE_PREFIX, head.conversation)
        return head.pagesList.map { if (it.isEmpty()) keyOf(WHOLE_PREFIX, head.conversation) else "$prefix-$it" }.toSet()
    }
}
