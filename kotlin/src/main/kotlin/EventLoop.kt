package quorate.client

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.Job
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.withContext
import java.util.concurrent.CopyOnWriteArrayList

/**
 * Runs a client's coroutines one at a time, in the order of their dispatch. All mutable state of this package is confined to it, unless it is
 * volatile or a flow. So public functions enter it, and nothing on it blocks or calls the app's code.
 */
internal class EventLoop {
    private val dispatcher = Dispatchers.Default.limitedParallelism(1)
    private val listeners = CopyOnWriteArrayList<(Event) -> Unit>()

    /** Is cancelled when the client ends. */
    val job: Job = SupervisorJob()
    val scope = CoroutineScope(dispatcher + job)

    suspend fun <T> confined(block: suspend CoroutineScope.() -> T): T = withContext(dispatcher, block)

    fun emit(event: Event) {
        for (listener in listeners) listener(event)
    }

    /** Calls the listener on the loop with each event, until the [owner] has completed. */
    fun listen(owner: CoroutineScope, listener: (Event) -> Unit) {
        listeners += listener
        owner.coroutineContext[Job]?.invokeOnCompletion { listeners -= listener }
    }

    /** Runs work that no caller waits for. A failure becomes an event, and the result is null. */
    suspend fun <T> reporting(doing: String, block: suspend () -> T): T? =
        attempt { block() }.onFailure { emit(Event.Failed(it.wrapped(Code.INTERNAL, doing))) }.getOrNull()
}
