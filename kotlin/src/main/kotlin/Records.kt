package quorate.client

import com.google.protobuf.InvalidProtocolBufferException
import com.google.protobuf.MessageLite
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull

internal const val OWNER_KEY = "owner"

/** The owner is stored twice, because no other record can be used without it. */
internal val ownerKeys = listOf(OWNER_KEY, "owner-copy")

/** How long changes of cached records are gathered, to spare the device's flash memory. */
private const val WRITE_DELAY_MILLIS = 500L

/** How long a client without [Options.user] waits for a token, before it takes the store's owner for its user. */
private const val TOKEN_WAIT_MILLIS = 1000L

/** A client's access to its store: one call at a time, in order, off the loop. Without a store it keeps nothing. */
internal class Records(private val store: Store?, private val identity: Identity, private val loop: EventLoop) {
    private val io = Dispatchers.IO.limitedParallelism(1)

    /** Cached records that wait to be written. Null deletes one. */
    private val dirty = LinkedHashMap<String, MessageLite?>()

    private val claiming = Mutex()
    private var waited = false
    private var claimed = false

    suspend fun <T> access(block: Store.() -> T): T? = store?.let {
        claim()
        withContext(io) { it.block() }
    }

    /** Ends the client if the store is another user's. A store without an owner gets one as soon as the user is known. */
    suspend fun claim(): Unit = claiming.withLock {
        if (store == null || claimed) return
        if (!waited && identity.owner == null) withTimeoutOrNull(TOKEN_WAIT_MILLIS) { identity.settled.await() }
        waited = true
        val copies = ownerKeys.associateWith { key -> attempt { withContext(io) { store.get(key) }?.decodeToString() } }
        val recorded = copies.values.firstNotNullOfOrNull { it.getOrNull() }
        val failure = copies.values.firstNotNullOfOrNull { it.exceptionOrNull() }
        if (recorded != null) identity.checkStore(recorded)
        if (recorded == null && failure != null) throw if (failure is DamagedRecordException) identity.unknownStore(failure) else failure
        if (failure != null) loop.emit(Event.Failed(failure.wrapped(Code.INTERNAL, "read the store's owner")))
        val owner = identity.owner ?: return
        val missing = copies.filterValues { it.getOrNull() != owner }.keys
        val written = loop.reporting("write to the store") { withContext(io) { for (key in missing) store.put(key, owner.toByteArray()) } }
        claimed = recorded != null || written != null
    }

    /** Returns a cached record. One that cannot be read is reported, and counts as absent. A damaged one is also deleted. */
    suspend fun <T> cached(key: String, parse: (ByteArray) -> T): T? = loop.reporting("read $key from the store") {
        attempt { (if (key in dirty) dirty[key]?.toByteArray() else access { get(key) })?.let(parse) }
            .onFailure { if ((it is DamagedRecordException || it is InvalidProtocolBufferException) && key !in dirty) cache(key, null) }
            .getOrThrow()
    }

    /** Writes a record that the cluster can replace: soon, and at the latest when the client ends. */
    fun cache(key: String, record: MessageLite?) {
        if (store == null || !loop.job.isActive) return
        val scheduled = key in dirty
        dirty[key] = record
        if (scheduled) return
        loop.scope.launch(start = CoroutineStart.UNDISPATCHED) {
            try {
                delay(WRITE_DELAY_MILLIS)
            } finally {
                withContext(NonCancellable) { write(key, dirty.remove(key)) }
            }
        }
    }

    private suspend fun write(key: String, record: MessageLite?) = loop.reporting("write $key to the store") {
        access { if (record == null) delete(key) else put(key, record.toByteArray()) }
    }
}
