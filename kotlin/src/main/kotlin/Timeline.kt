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
import quorate.v1.History
import quorate.v1.LogEntry
import quorate.v1.Message
import quorate.v1.MessagePage
import quorate.v1.Receipt
import java.io.Closeable

/** How many messages may arrive on top of those that were loaded, before the oldest are dropped. */
private const val MAX_GROWTH = 1000
private const val MAX_PAGE = 1000

/** How long a subscription must last for the backoff between subscriptions to start again. */
private const val STEADY_MILLIS = 1000

/**
 * What a [Timeline] shows.
 *
 * @property messages The newest messages without gaps, oldest first.
 * @property more Whether [Timeline.loadOlder] may find more.
 * @property loaded Whether the messages were read from the cluster, and not only from the store.
 * @property receipts The readers of the user's own messages that ask for receipts, by message id.
 * @property error Why it is not kept current. If the user has lost access, it is empty, and resumes when they join again.
 */
public data class TimelineState(
    val messages: List<Message> = emptyList(),
    val more: Boolean = false,
    val loaded: Boolean = false,
    val receipts: Map<String, Receipt> = emptyMap(),
    val error: QuorateException? = null,
)

/**
 * The messages of a [conversation] as they are now, with edits, recalls, reactions and streamed text, until it is closed.
 *
 * @param thread Shows only the replies to the message with this id. Such a timeline is not stored.
 * @param withoutReplies Leaves out the replies of all threads.
 */
public class Timeline(
    public val conversation: Conversation,
    private val pageSize: Int = 50,
    private val thread: String = "",
    private val withoutReplies: Boolean = false,
) : Closeable {
    init {
        require(pageSize in 1..MAX_PAGE) { "pageSize must be 1 to $MAX_PAGE" }
    }

    private val client = conversation.client
    private val job = SupervisorJob(client.loop.job)
    private val scope = CoroutineScope(client.loop.scope.coroutineContext + job)
    private val stored = client.storedTimelines.takeIf { thread.isEmpty() }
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
                stored?.open(conversation.id)?.let { saved -> show(TimelineState(saved.messagesList.filter(::selects), saved.more)) }
                keepCurrent()
            } catch (e: QuorateException) {
                show(shown.value.copy(error = e))
            } finally {
                stored?.close(conversation.id)
            }
        }
    }

    /** Adds a page of older messages. Concurrent calls add one page together. It does nothing until the state is `loaded`. */
    public suspend fun loadOlder(): Unit = client.loop.confined {
        val oldest = messages.firstOrNull()?.seq
        if (!shown.value.loaded) return@confined
        mutex.withLock {
            if (!shown.value.more || messages.firstOrNull()?.seq != oldest) return@confined
            val page = if (oldest == 1L) MessagePage.getDefaultInstance() else read(fromSeq = oldest?.dec() ?: 0, pageSize) { it.isNotEmpty() }
            val older = page.messagesList.filter { it.offset <= position }.asReversed()
            capacity = older.size + messages.size + MAX_GROWTH
            showAndSave(shown.value.copy(messages = older + messages, more = page.more))
            receipts.refresh(older)
        }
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
                    mutex.withLock { show(TimelineState(error = e)) }
                    stored?.delete(conversation.id)
                }
            }
            if (now() - began >= STEADY_MILLIS) rounds = 0
            delay(backoff(++rounds))
        }
    }

    /** Reads the newest page, and as many more as it takes to replace the messages that were loaded before. */
    private suspend fun load() = mutex.withLock {
        val held = if (shown.value.loaded) messages else emptyList()
        val oldest = held.firstOrNull()?.seq ?: Long.MAX_VALUE
        val page = read(0, held.size.coerceIn(pageSize, MAX_PAGE)) { it.size >= capacity || (it.size >= pageSize && it.last().seq <= oldest) }
        val needed = page.messagesList.filterIndexed { newer, message -> newer < pageSize || message.seq >= oldest }
        position = page.lastOffset
        receipts.invalidate()
        showAndSave(TimelineState(needed.asReversed(), more = page.more || needed.size < page.messagesCount, loaded = true))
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

    /** Reads strongly, newest first, until it has [enough]. The result has the offset of the first page. */
    private suspend fun read(fromSeq: Long, limit: Int, enough: (List<Message>) -> Boolean): MessagePage {
        val query = History.newBuilder().setThread(thread).setWithoutReplies(withoutReplies).setLimit(limit).build()
        val all = conversation.history { mergeFrom(query).setFromSeq(fromSeq).setAtLeastOffset(0) }.toBuilder()
        while (all.more && all.nextSeq > 0 && !enough(all.messagesList)) {
            val page = conversation.history { mergeFrom(query).setFromSeq(all.nextSeq) }
            all.addAllMessages(page.messagesList).setMore(page.more).setNextSeq(page.nextSeq)
        }
        return all.build()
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

    private fun selects(message: Message) = (thread.isEmpty() && !withoutReplies) || message.thread == thread

    private fun take(entry: LogEntry) {
        position = entry.offset
        if (entry.hasMessage() && !selects(entry.message)) return
        val noOlder = entry.hasCleared() || (entry.hasTrimmed() && entry.trimmed.uptoSeq + 1 >= (messages.firstOrNull()?.seq ?: Long.MAX_VALUE))
        val all = messages.applyEntry(entry, client.user)
        showAndSave(shown.value.copy(messages = all.takeLast(capacity), more = all.size > capacity || (shown.value.more && !noOlder)))
    }

    private fun showAndSave(next: TimelineState) {
        show(next)
        if (job.isActive) stored?.put(conversation.id, messages, next.more, position)
    }

    private fun show(next: TimelineState) {
        if (!job.isActive) return
        val visible = streams.extend(next.messages.withoutDue(client.serverMillis))
        receipts.dropBefore(if (next.error != null) Long.MAX_VALUE else visible.firstOrNull()?.seq ?: 0)
        disappearing.set(visible.nextDue())
        shown.value = next.copy(messages = visible, receipts = receipts.counts)
    }
}
