package quorate.client

import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineStart
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.completeWith
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.launch
import kotlinx.coroutines.sync.Mutex
import kotlinx.coroutines.sync.withLock
import kotlinx.coroutines.withContext
import quorate.client.records.ActionRecord
import quorate.v1.Done
import quorate.v1.EditMessage
import quorate.v1.Request
import quorate.v1.Response

private const val PREFIX = "action-"
private const val MAX_ACTIONS = 10_000

/** How long a current list may take to show an action. It never does if a later one has undone it. */
private const val LIST_MILLIS = 3000L

private class ActionType(val request: RequestType<*, Done>, val targets: Request.() -> List<String>)

/** An action can be repeated, and means the same when it runs late. `clearHistory` would then delete messages that the user has not seen. */
private val actionTypes = listOf(
    ActionType(Requests.moveCursor) { listOf(moveCursor.conversation) },
    ActionType(Requests.react) { listOf(react.conversation) },
    ActionType(Requests.editMessage) { listOf(editMessage.conversation) },
    ActionType(Requests.recallMessage) { listOf(recallMessage.conversation) },
    ActionType(Requests.hideMessages) { listOf(hideMessages.conversation) },
    ActionType(Requests.setChats) { setChats.conversationsList },
    ActionType(Requests.setNotify) { setNotify.conversationsList },
    ActionType(Requests.archiveChats) { archiveChats.conversationsList },
).associateBy { it.request.op }

internal val Request.isAction: Boolean get() = opCase in actionTypes

internal val Request.changesMessages: Boolean get() = actionTypes[opCase]?.request?.order == Order.CONVERSATION

/** The conversations that an action changes. */
internal val Request.targets: List<String> get() = actionTypes.getValue(opCase).targets(this)

/**
 * Keeps what the user does besides sending: read marks, reactions, edits, deletions and settings.
 *
 * An action is shown, stored and sent. Once acknowledged, it is marked as done, so that a restart does not repeat it over another device's
 * change. It goes when the views and the cache have it from the cluster, and after the earlier actions of its chats, so that nothing flickers.
 */
internal class Actions(private val records: Records, private val link: Link, private val clock: ServerClock, private val cache: Cache) {
    private class Action(val key: String, var record: ActionRecord, val restored: Boolean = false) {
        val request: Request = record.request
        val targets = request.targets
        val order = actionTypes.getValue(request.opCase).request.order
        val changesMessages = request.changesMessages

        /** Orders the writes of its record. */
        val writing = Mutex()

        /** It waits for the store, and so do the later ones. */
        var held = false
        var started = record.hasDone()

        /** Null unless a caller waits. */
        var response: CompletableDeferred<Response>? = null
    }

    private val loop = records.loop
    private val views = cache.views
    private val actions = LinkedHashSet<Action>()

    /** The versions that edits have shown before the cluster chose the real ones, with their messages' ids. */
    private val provisional = LinkedHashMap<Pair<String, Long>, EditMessage>()
    private val loading = Mutex()
    private var loaded = false
    private var lastNumber = 0L

    val unanswered = MutableStateFlow(emptyList<Request>())
    val all: List<ActionRecord> get() = actions.map { it.record }

    /** Returns the actions that messages lack if they reflect their conversation's log up to an offset. */
    fun after(conversation: String, offset: Long): List<ActionRecord> =
        actions.filter { it.changesMessages && conversation in it.targets }.map { it.record }.missingAt(offset)

    /** Reads and sends the actions of earlier runs. After a failure, the next call tries again. */
    suspend fun load(): Unit = loading.withLock {
        if (loaded) return
        val keys = records.keys(PREFIX)
        val found = keys.mapNotNull { key -> records.get(key, ActionRecord.parser())?.let { key to it } }
        lastNumber = keys.lastOrNull()?.removePrefix(PREFIX)?.toLongOrNull(16) ?: 0
        loaded = true
        // What a later version has queued stays in the store for that version.
        update(found.filter { it.second.request.isAction }.map { (key, record) -> add(Action(key, record, restored = true)) })
        loop.scope.launch { while (true) retire() }
    }

    /**
     * Sends an action while it is being stored, so that it keeps its place among other calls. Cancelling the caller does not withdraw it,
     * because leaving a screen cancels its coroutines.
     */
    suspend fun call(operation: Operation): Response {
        val response = CompletableDeferred<Response>()
        try {
            val queued = loop.uninterrupted {
                if (link.ended == null) loop.reporting("read the outbox") { load() }
                if (!loaded || isCovered(operation.request)) return@uninterrupted false
                val action = create(operation).also { it.response = response }
                update(listOf(action))
                loop.reporting("store an action") { store(action) }
                true
            }
            return if (queued) response.await() else link.call(operation)
        } finally {
            response.cancel()
        }
    }

    /** Waits for the actions that wait for [load], so that a later command does not overtake them. */
    suspend fun awaitTurn(): Unit = loading.withLock {}

    /** Stores an action, and then sends it. */
    suspend fun perform(operation: Operation): Unit = loop.uninterrupted {
        link.ended?.let { throw it }
        load()
        if (isCovered(operation.request)) return@uninterrupted
        val action = create(operation).also { it.held = true }
        update(listOf(action))
        attempt { store(action) }.onFailure { remove(listOf(action)) }.getOrThrow()
        action.held = false
        update(listOf(action))
    }

    /** Fails the calls that wait. Their actions stay in the store. */
    fun end(error: QuorateException) {
        for (action in actions) action.response?.completeExceptionally(error)
    }

    /** A scroll listener marks the same message many times. */
    private fun isCovered(request: Request): Boolean {
        val mark = request.moveCursor.takeIf { it.readSeq > 0 && it.deliveredSeq <= it.readSeq } ?: return false
        return actions.any { !it.held && mark.conversation in it.targets && it.request.moveCursor.readSeq >= mark.readSeq }
    }

    private fun create(operation: Operation): Action {
        if (!operation.request.isAction) throw QuorateException(Code.INVALID, "${operation.name} cannot be queued: send it with call", operation.name)
        link.admit(operation, bound = false, serial = true)
        if (actions.size >= MAX_ACTIONS) throw QuorateException(Code.LIMIT, "the outbox has $MAX_ACTIONS actions already", operation.name)
        val record = ActionRecord.newBuilder().setRequest(operation.request).setMillis(clock.millis)
        val edit = operation.request.editMessage
        if (edit.hasIfEditedMillis()) provisional[edit.id to edit.ifEditedMillis]?.let { record.setBase(it) }
        return add(Action(PREFIX + (++lastNumber).toHexString(), record.build()))
    }

    private fun add(action: Action): Action {
        actions += action
        if (action.request.hasEditMessage()) provisional[action.request.editMessage.id to action.record.millis] = action.request.editMessage
        if (provisional.size > MAX_ACTIONS) provisional -= provisional.keys.first()
        return action
    }

    private suspend fun store(action: Action) = action.writing.withLock { cache.putEvicting(action.key, action.record.toByteArray()) }

    private suspend fun remove(some: List<Action>) = withContext(NonCancellable) {
        actions -= some.toSet()
        update(some)
        for (action in some) action.writing.withLock { records.discard(listOf(action.key)) }
    }

    /** Starts the actions that are ready, in order, and tells the views. */
    private fun update(changed: List<Action>) {
        if (changed.isEmpty()) return
        for (action in actions.takeWhile { !it.held }.filter { !it.started }) {
            action.started = true
            loop.scope.launch(start = CoroutineStart.UNDISPATCHED) { deliver(action) }
        }
        unanswered.value = actions.filter { !it.record.hasDone() }.map { it.request }
        for (list in views.lists.toList()) list.publish()
        views.publish(changed.filter { it.changesMessages }.flatMap { it.targets })
    }

    private suspend fun deliver(action: Action) {
        val result = attempt { send(action) }
        val response = result.getOrNull()
        withContext(NonCancellable) { if (response == null) remove(listOf(action)) else acknowledge(action, response.done) }
        if (action.response?.completeWith(result) == true) return
        val refusals = listOfNotNull(result.exceptionOrNull()) + response?.done?.skippedList.orEmpty().map { errorOf(it.error) }
        for (refusal in refusals) loop.emit(Event.Failed(refusal.wrapped(Code.INTERNAL, "send an action")))
    }

    private suspend fun send(action: Action): Response = try {
        val operation = Operation(action.request, action.order, if (action.order == Order.USER) "" else action.targets.single())
        val prepare = suspend { rebase(action.request.editMessage, action.record.base) }
        // An upgrade can be held for days, and the action would block its lane meanwhile.
        link.call(operation, serial = true, prepare = prepare.takeIf { action.record.hasBase() }, giveUp = { it.needsUpgrade })
    } catch (e: QuorateException) {
        if (!action.request.hasEditMessage() || e.code != Code.CONFLICT || !(action.restored || e.unheard)) throw e
        // An edit whose response was lost conflicts with itself. A later one may have run by now.
        val edit = action.request.editMessage
        val own = actions.dropWhile { it !== action }.map { it.request.editMessage }.filter { it.id == edit.id }
        if (read(edit).any { own.any(it::hasContentOf) }) Response.getDefaultInstance() else throw e
    }

    /** Gives an edit the real version of its base. If the message has other content, it conflicts. */
    private suspend fun rebase(edit: EditMessage, base: EditMessage): Operation {
        val version = read(edit).find { it.hasContentOf(base) }?.editedMillis ?: edit.ifEditedMillis
        return Requests.editMessage.operation { mergeFrom(edit).setIfEditedMillis(version) }
    }

    private suspend fun read(edit: EditMessage) =
        link.call(Requests.getMessages.operation { setConversation(edit.conversation).addIds(edit.id) }).messages.messagesList

    private suspend fun acknowledge(action: Action, done: Done) {
        action.record = action.record.toBuilder().setDone(done).build()
        update(listOf(action))
        action.writing.withLock { attempt { records.put(action.key, action.record) }.onFailure { records.discard(listOf(action.key)) } }
    }

    /** Returns the acknowledged actions that no unanswered one of their chats precedes. */
    private fun settled(): List<Action> {
        val blocked = HashSet<String>()
        return actions.filter { action ->
            (action.record.hasDone() && action.targets.none { it in blocked }).also { if (!it) blocked += action.targets }
        }
    }

    /** Waits for acknowledged actions, and hands them over to the views and the cache. */
    private suspend fun retire() {
        views.await { settled().isNotEmpty() }
        val batch = settled()
        val done = batch.map { it.record }
        for (action in batch) if (action.changesMessages) cache.reach(action.targets.single(), action.record.done.offset)
        views.await(LIST_MILLIS, live = { views.lists.all { it.current } }) { views.lists.all { it.current && it.chats.reflect(done) } }
        val stored = cache.chats.get()
        if (stored != null && views.lists.isEmpty() && !stored.chats.reflect(done)) cache.chats.put(stored.overlay(done).copy(cursor = ""))
        records.flush()
        remove(batch)
    }
}
