package quorate.client

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import kotlinx.coroutines.flow.update
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import quorate.client.records.FileRecord
import quorate.client.records.UnsentRecord
import quorate.v1.SendMessage
import java.io.File
import java.io.IOException
import quorate.v1.Error as WireError

/** The cluster remembers a client id for a day. An hour is left for clocks that differ. */
private const val MAX_AGE_MILLIS = 23 * 3_600_000L
private const val MAX_UNSENT = 10_000
private const val PREFIX = "unsent-"

/**
 * A message that the cluster has not acknowledged.
 *
 * @property progress That of the file which is being uploaded.
 */
public class Unsent internal constructor(internal val key: String, internal val record: UnsentRecord, public val progress: Progress? = null) {
    /** The message, without its [files]. */
    public val draft: SendMessage get() = record.draft

    /** The `clientId` that it will have in a timeline. */
    public val clientId: String get() = draft.clientId

    /** Where it goes. */
    public val conversation: String get() = draft.conversation

    /** When it was queued. */
    public val millis: Long get() = record.millis

    /** The attached files. */
    public val files: List<File> get() = record.filesList.map { File(it.path) }

    /** Why it was refused. It then waits for [Outbox.retry] or [Outbox.discard]. */
    public val failure: QuorateException? = if (record.hasFailure()) errorOf(record.failure) else null
}

/**
 * Stores each message before it sends it. The next client on that store sends what is left, and the cluster drops duplicates by their
 * `clientId`. The messages of a conversation go in order, and one that was refused does not hold up the others.
 */
public class Outbox internal constructor(private val client: Client) {
    private val loop = client.loop
    private val items = MutableStateFlow(emptyList<Unsent>())

    /** Guards each change of both the store and [items]. It starts locked, until the store is read. */
    private val mutex = Mutex(locked = true)

    /** For each conversation, the client id that is being sent, and its job. */
    private val sending = HashMap<String, Pair<String, Job>>()
    private var lastNumber = 0L

    /** What is not acknowledged, oldest first, including what was refused. */
    public val unsent: StateFlow<List<Unsent>> = items.asStateFlow()

    /**
     * Queues a message, and returns when it is in the store. If the store fails, it throws and nothing is sent.
     *
     * @param files They are not copied, so keep them unchanged until the message has left [unsent].
     */
    public suspend fun send(conversation: String, text: String = "", files: List<File> = emptyList(), draft: Draft = {}): Unsent {
        val message = draftOf(text, draft, asElement = files.isNotEmpty()).toBuilder().setConversation(client.conversation(conversation).id)
        if (message.transient) throw QuorateException(Code.INVALID, "a transient message cannot be queued")
        if (message.build().serializedSize > MAX_REQUEST_BYTES) throw QuorateException(Code.LIMIT, "the message exceeds $MAX_REQUEST_BYTES bytes")
        if (message.clientId.isEmpty()) message.clientId = randomHex(16)
        return change {
            if (find(message.clientId) != null) throw QuorateException(Code.EXISTS, "a message with this client id is queued already")
            if (items.value.size >= MAX_UNSENT) throw QuorateException(Code.LIMIT, "the outbox has $MAX_UNSENT messages already")
            val record = UnsentRecord.newBuilder().setDraft(message).setMillis(now()).addAllFiles(files.map { describe(it) })
            Unsent("$PREFIX${(++lastNumber).toHexString()}-${randomHex(8)}", record.build()).also { item ->
                write(item)
                items.update { it + item }
            }
        }
    }

    /** Waits until each message is acknowledged or refused, including those of earlier runs. */
    public suspend fun flush() {
        while (true) change { sending.values.firstOrNull()?.second }?.join() ?: return
    }

    /** Sends a refused message again. After [Code.TOO_OLD], it may then be in the conversation twice. */
    public suspend fun retry(clientId: String): Unit = change {
        val item = find(clientId)?.takeIf { it.failure != null } ?: return@change
        show(Unsent(item.key, item.record.toBuilder().clearFailure().setMillis(now()).build()).also { write(it) })
    }

    /** Forgets a message, and stops sending it. If it has reached the cluster, it stays there. */
    public suspend fun discard(clientId: String): Unit = change {
        val item = find(clientId) ?: return@change
        client.records.access { delete(item.key) }
        if (sending[item.conversation]?.first == clientId) sending.remove(item.conversation)?.second?.cancel()
        forget(item)
    }

    internal fun start() {
        loop.scope.launch {
            val keys = loop.reporting("list the store") { client.records.access { keys() } }.orEmpty().filter { it.startsWith(PREFIX) }.sorted()
            lastNumber = keys.lastOrNull()?.removePrefix(PREFIX)?.substringBefore('-')?.toLongOrNull(16) ?: 0
            items.value = keys.mapNotNull { read(it) }
            sendNext()
        }.invokeOnCompletion { mutex.unlock() }
    }

    /** An unreadable record becomes a failed message, so that the app learns of it. */
    private suspend fun read(key: String): Unsent? = attempt { client.records.access { get(key) }?.let { UnsentRecord.parseFrom(it) } }
        .getOrElse { UnsentRecord.newBuilder().setDraft(SendMessage.newBuilder().setClientId(key)).failed(it.wrapped(Code.INTERNAL, "read $key")) }
        ?.let { Unsent(key, it) }

    /** Runs a change in the client's scope: a cancelled caller must not leave it half done, and [Client.close] waits for it. */
    private suspend fun <T> change(block: suspend () -> T): T = loop.confined {
        val result = CompletableDeferred<Result<T>>()
        loop.scope.launch(start = CoroutineStart.UNDISPATCHED) {
            withContext(NonCancellable) {
                mutex.withLock {
                    result.complete(client.error?.let { Result.failure(it) } ?: attempt { block() })
                    sendNext()
                }
            }
        }
        result.await().getOrThrow()
    }

    private fun sendNext() {
        for (item in items.value) {
            if (item.failure == null) sending.getOrPut(item.conversation) { item.clientId to loop.scope.launch { deliver(item) } }
        }
    }

    private suspend fun deliver(item: Unsent) {
        val failure = attempt {
            val draft = uploadFiles(item)
            client.link.call(Requests.sendMessage.operation { mergeFrom(draft) }, notAfterMillis = item.millis + MAX_AGE_MILLIS)
        }.exceptionOrNull()?.wrapped(Code.INVALID, "send a file")
        mutex.withLock {
            val latest = find(item.clientId) ?: return
            val failed = failure?.let { Unsent(item.key, latest.record.toBuilder().failed(it)) }
            // If the store fails, the next run sends the message again, which is harmless.
            loop.reporting("update the outbox") { if (failed == null) client.records.access { delete(item.key) } else write(failed) }
            if (failed == null) forget(item) else show(failed)
            sending -= item.conversation
            sendNext()
        }
    }

    /** Returns the draft with its files. An upload's key resumes it after a restart, and changes with [retry], because uploads expire. */
    private suspend fun uploadFiles(item: Unsent): SendMessage {
        val elements = item.record.filesList.mapIndexed { index, stored ->
            val file = File(stored.path)
            if (describe(file) != stored) throw IOException("$file has changed since the message was queued")
            val source = FileSource(file.name, stored.size) { file.inputStream() }
            client.conversation(item.conversation).upload(source, "${item.key}-${item.millis}-$index") { show(Unsent(item.key, item.record, it)) }
        }
        return item.draft.toBuilder().addAllElements(elements).build()
    }

    private suspend fun describe(file: File): FileRecord = withContext(Dispatchers.IO) {
        if (!file.isFile || !file.canRead()) throw IOException("$file is not a readable file")
        FileRecord.newBuilder().setPath(file.absolutePath).setSize(file.length()).setModifiedMillis(file.lastModified()).build()
    }

    private suspend fun write(item: Unsent) = client.records.access { put(item.key, item.record.toByteArray()) }

    private fun find(clientId: String) = items.value.find { it.clientId == clientId }

    private fun show(item: Unsent) = items.update { all -> all.map { if (it.key == item.key) item else it } }

    private fun forget(item: Unsent) = items.update { all -> all.filter { it.key != item.key } }

    private fun UnsentRecord.Builder.failed(error: QuorateException): UnsentRecord =
        setFailure(WireError.newBuilder().setCode(error.code.ordinal).setText(error.message).setOp(error.op)).build()
}
