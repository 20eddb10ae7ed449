package quorate.client

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import kotlinx.coroutines.flow.first
import kotlinx.coroutines.flow.update
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import quorate.v1.LogEntry
import quorate.v1.Message
import quorate.v1.Receipt
import java.io.Closeable

/** How many messages may arrive on top of those that were loaded, before the oldest are dropped. */
private const val MAX_GROWTH = 1000

/** How long a subscription must last for the backoff between subscriptions to start again. */
private const val STEADY_MILLIS = 1000

/**
 * What a [Timeline] shows.
 *
 * @property messages Messages without gaps, oldest first.
 * @property more Whether [Timeline.loadOlder] may find more.
 * @property loaded Whether the messages were read from the cluster, and not only from the store.
 * @property receipts The readers of the user's own messages that ask for receipts, by message id.
 * @property error Why it is not kept current. If the user has lost access, it is empty, and resumes when they join again.
 * @property moreNewer Whether [Timeline.loadNewer] has anything to load. While it has, new messages are not added.
 */
public data class TimelineState @JvmOverloads constructor(
    val messages: List<Message> = emptyList(),
    val more: Boolean = false,
    val loaded: Boolean = false,
    val receipts: Map<String, Receipt> = emptyMap(),
    val error: QuorateException? = null,
    val moreNewer: Boolean = false,
)

/**
 * The messages of a [conversation] as they are now, with edits, recalls, reactions and streamed text, until it is closed.
 *
 * @param thread Shows only the replies to the message with this id. Such a timeline is not stored.
 * @param withoutReplies Leaves out the replies of all threads.
 * @param at Where to open. Default: at the end. An unknown message is an [Event.Failed], and the timeline opens at the end.
 */
public class Timeline @JvmOverloads constructor(
    public val conversation: Conversation,
    private val pageSize: Int = 50,
    thread: String = "",
    withoutReplies: Boolean = false,
    private var at: TimelineTarget? = null,
) : Closeable {
    init {
        require(pageSize in 1..MAX_HISTORY_PAGE) { "pageSize must be 1 to $MAX_HISTORY_PAGE" }
    }

    private val client = conversation.client
    private val job = SupervisorJob(client.loop.job)
    private val scope = CoroutineScope(client.loop.scope.coroutineContext + job)
    private val stored = client.storedTimelines.takeIf { thread.isEmpty() }
    private val history = TimelineHistory(conversation, pageSize, thread, withoutReplies)
    private val shown = MutableStateFlow(TimelineState())
    private val messages get() = shown.value.messages
    private val streams = StreamReader(conversation, scope) { show(shown.value) }
    private val receipts = ReceiptCounts(conversation, scope) { show(shown.value) }
    private val disappearing = DueTimer(scope, { client.serverMillis }) { show(shown.value) }

    /** Is held during each read of a page and each entry, so that no page misses an entry. */
    private val mutex = Mutex()

    /** The messages reflect the log up to here. */
    private var position = 0L
    private var capacity = pageSize + MAX_GROWTH

    /** The sequence number at which the messages after the loaded ones begin. Null: the timeline is at the end. */
    private var newerFrom: Long? = null

    /** Counts the jumps. Only the latest takes effect. */
    private var jumps = 0

    /** Whether this timeline keeps the store's record current. That holds the newest messages, so it does only at the end. */
    private var saving = false
        set(value) {
            if (value && !field) stored?.open(conversation.id)
            if (field && !value) stored?.close(conversation.id)
            field = value
        }

    /** The current state. */
    public val state: StateFlow<TimelineState> = shown.asStateFlow()

    init {
        job.invokeOnCompletion { shown.update { it.copy(error = client.error ?: it.error) } }
        client.loop.listen(scope) {
            if (it is Event.Piece && it.piece.conversation == conversation.id) streams.take(it.piece)
            if (it is Event.Receipt && it.receipt.conversation == conversation.id) receipts.take(listOf(it.receipt))
        }
        scope.launch {
            try {
                saving = true
                val saved = stored?.get(conversation.id)?.let { TimelineState(it.messagesList.filter(history::selects), it.more) }
                if (saved != null && at.let { it == null || saved.find(it) != null }) show(saved)
                keepCurrent()
            } catch (e: QuorateException) {
                show(shown.value.copy(error = e))
            } finally {
                saving = false
            }
        }
    }

    /** Adds a page of older messages. Concurrent calls add one page together. It does nothing until the state is `loaded`. */
    public suspend fun loadOlder(): Unit = client.loop.confined {
        val oldest = messages.firstOrNull()?.seq
        if (!shown.value.loaded) return@confined
        mutex.withLock {
            if (!shown.value.more || messages.firstOrNull()?.seq != oldest) return@confined
            val before = oldest ?: newerFrom
            val page = history.older(before)
            val older = page.messages.filter { before != null || it.offset <= position }
            showRead(older + messages, page.more, older)
        }
    }

    /** Adds a page of newer messages. Concurrent calls add one page together. After the last page, new messages are added as they arrive. */
    public suspend fun loadNewer(): Unit = client.loop.confined {
        val from = newerFrom ?: return@confined
        mutex.withLock {
            if (newerFrom != from) return@confined
            val page = history.newer(from)
            newerFrom = page.newerFrom
            showRead(messages + page.messages, shown.value.more, page.messages)
        }
    }

    /**
     * Makes a message part of the state, and returns it. Unless it is loaded, a page on each side of it replaces the messages. An unknown id
     * throws [Code.NOT_FOUND]. It returns null if there are no messages, or if a later jump has overtaken this one.
     */
    public suspend fun jumpTo(target: TimelineTarget): Message? = client.loop.confined {
        val held = shown.value.find(target)
        val jump = beginJump(held)
        held ?: history.resolve(target).let { seq -> if (replace(jump) { history.around(seq) }) messages.nearest(seq) else null }
    }

    /** Shows the newest messages, without loading those in between. */
    public suspend fun jumpToLatest(): Unit = client.loop.confined {
        val jump = beginJump(null)
        if (newerFrom != null) replace(jump) { history.older(null) }
    }

    /** Overtakes earlier jumps and [at]. A [held] message that came from the store must still be there after the first load. */
    private fun beginJump(held: Message?): Int {
        if (!shown.value.loaded) at = held?.let { TimelineTarget.Seq(it.seq) }
        return ++jumps
    }

    /** Replaces the messages, unless a later jump overtakes this one. */
    private suspend fun replace(jump: Int, read: suspend () -> Span): Boolean {
        scope.launch { shown.first { it.loaded || it.error != null } }.join()
        mutex.withLock {
            shown.value.error?.let { throw it }
            if (!job.isActive) throw client.error ?: closedByCaller()
            val span = if (jump == jumps) read() else null
            if (span == null || jump != jumps) return false
            newerFrom = span.newerFrom
            showRead(span.messages, span.more, span.messages)
        }
        return true
    }

    /** Stops keeping it current. */
    override fun close(): Unit = job.cancel()

    private suspend fun keepCurrent() {
        var rounds = 0
        while (true) {
            val began = now()
            try {
                if (shown.value.error == null) load() else loadAfterJoin()
                follow()
            } catch (e: QuorateException) {
                if (client.error != null || !(e.accessLost || e.code == Code.START_OVER)) throw e
                if (e.accessLost) {
                    mutex.withLock {
                        newerFrom = null
                        show(TimelineState(error = e))
                    }
                    stored?.delete(conversation.id)
                }
            }
            if (now() - began >= STEADY_MILLIS) rounds = 0
            delay(backoff(++rounds))
        }
    }

    private suspend fun load() = mutex.withLock {
        var span: Span
        do {
            val target = at
            span = target?.let { readAt(it) } ?: readHeld()
        } while (at != target)
        at = null
        position = span.offset
        newerFrom = span.newerFrom
        capacity = maxOf(capacity, span.messages.size)
        receipts.invalidate()
        showAndSave(TimelineState(span.messages, span.more, loaded = true))
    }

    private suspend fun readAt(target: TimelineTarget): Span? {
        val seq = history.resolveOrNull(target)
        if (seq == null) client.loop.emit(Event.Failed(noSuchMessage()))
        return seq?.let { history.around(it) }
    }

    /** Reads the last page, and as many more as it takes to replace the messages that were loaded before. */
    private suspend fun readHeld(): Span {
        val held = if (shown.value.loaded) messages else emptyList()
        val oldest = held.firstOrNull()?.seq ?: Long.MAX_VALUE
        val span = history.older(newerFrom, held.size.coerceIn(pageSize, MAX_HISTORY_PAGE)) {
            it.size >= capacity || (it.size >= pageSize && it.last().seq <= oldest)
        }
        val needed = span.messages.filterIndexed { index, message -> index >= span.messages.size - pageSize || message.seq >= oldest }
        return span.copy(messages = needed, more = span.more || needed.size < span.messages.size)
    }

    /** Subscribes to the user's log before it reads, so that no join falls between the two. */
    private suspend fun loadAfterJoin() = client.subscribe().use { log ->
        try {
            load()
        } catch (e: QuorateException) {
            if (!e.accessLost) throw e
            val joinable = communityOf(conversation.id) ?: conversation.id
            log.entries.first { it.joined.conversation == joinable }
            load()
        }
    }

    /** Applies entries. It returns when the messages must be read again, which also tells whether the user still may. */
    private suspend fun follow() {
        try {
            conversation.subscribe(position).use { log ->
                // Receipts are pushed only while a node serves the subscription.
                var missedUpto = 0L
                log.onServed = {
                    missedUpto = log.buffer.last
                    receipts.refresh(messages)
                }
                log.onServed()
                while (true) {
                    val entry = log.next()
                    mutex.withLock { if (invalidates(entry)) return else take(entry) }
                    if (entry.offset <= missedUpto) receipts.refresh(listOf(entry.message))
                }
            }
        } catch (e: QuorateException) {
            if (e.code != Code.NOT_MEMBER) throw e
        }
    }

    private fun invalidates(entry: LogEntry): Boolean = entry.hasPolicyChanged() ||
        client.user in entry.membersAdded.usersList ||
        client.user in entry.membersRemoved.usersList ||
        (entry.hasRewritten() && (!shown.value.more || entry.rewritten.uptoSeq >= (messages.firstOrNull()?.seq ?: 0)))

    private fun take(entry: LogEntry) {
        position = entry.offset
        if (entry.hasMessage() && (newerFrom != null || !history.selects(entry.message))) return
        val noOlder = entry.hasCleared() || (entry.hasTrimmed() && entry.trimmed.uptoSeq + 1 >= (messages.firstOrNull()?.seq ?: Long.MAX_VALUE))
        val all = messages.applyEntry(entry, client.user)
        showAndSave(shown.value.copy(messages = all.takeLast(capacity), more = all.size > capacity || (shown.value.more && !noOlder)))
    }

    private fun showRead(all: List<Message>, more: Boolean, added: List<Message>) {
        capacity = all.size + MAX_GROWTH
        showAndSave(shown.value.copy(messages = all, more = more))
        receipts.refresh(added)
    }

    private fun showAndSave(next: TimelineState) {
        show(next)
        saving = job.isActive && newerFrom == null && next.error == null
        if (saving) stored?.put(conversation.id, messages, next.more, position)
    }

    private fun show(next: TimelineState) {
        if (!job.isActive) return
        val visible = streams.extend(next.messages.withoutDue(client.serverMillis))
        receipts.dropBefore(if (next.error != null) Long.MAX_VALUE else visible.firstOrNull()?.seq ?: 0)
        disappearing.set(visible.nextDue())
        shown.value = next.copy(messages = visible, receipts = receipts.counts, moreNewer = newerFrom != null)
        // An empty list cannot be scrolled to load more.
        if (visible.isEmpty() && newerFrom != null) scope.launch { client.loop.reporting("load newer messages") { loadNewer() } }
    }
}
