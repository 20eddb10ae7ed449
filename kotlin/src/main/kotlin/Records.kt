package quorate.client

import com.google.protobuf.MessageLite
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext

internal const val OWNER_KEY = "owner"

/** How long changes of cached records are gathered, to spare the device's flash memory. */
private const val WRITE_DELAY_MILLIS = 500L

/** A client's access to its store: one call at a time, in order, off the loop. Without a store it keeps nothing. */
internal class Records(private val store: Store?, private val loop: EventLoop) {
    private val io = Dispatchers.IO.limitedParallelism(1)

    /** Cached records that wait to be written. Null deletes one. */
    private val dirty = LinkedHashMap<String, MessageLite?>()

    suspend fun <T> access(block: Store.() -> T): T? = store?.let { withContext(io) { it.block() } }

    /** Refuses another user's store, whose unsent messages would go out under the wrong name. */
    suspend fun claim(app: String, user: String) {
        val owner = "$app $user".toByteArray()
        val stored = access { get(OWNER_KEY) }
        if (stored == null) {
            loop.reporting("write to the store") { access { put(OWNER_KEY, owner) } }
        } else if (!stored.contentEquals(owner)) {
            throw QuorateException(Code.INVALID, "the store belongs to another user or app: clear it, or use one store for each user")
        }
    }

    /** Returns a cached record. One that cannot be read is reported, and counts as absent. */
    suspend fun <T> cached(key: String, parse: (ByteArray) -> T): T? = loop.reporting("read $key from the store") {
        (if (key in dirty) dirty[key]?.toByteArray() else access { get(key) })?.let(parse)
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
