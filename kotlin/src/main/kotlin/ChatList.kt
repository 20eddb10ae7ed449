package quorate.client

import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.SupervisorJob
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.flow.MutableStateFlow
import kotlinx.coroutines.flow.StateFlow
import kotlinx.coroutines.flow.asStateFlow
import kotlinx.coroutines.flow.update
import kotlinx.coroutines.launch
import quorate.v1.Chat
import quorate.v1.ChatPage
import quorate.v1.ChatsChanged
import quorate.v1.Totals
import java.io.Closeable

private const val KEY = "chats"
private const val MAX_SAVED = 200
private const val MAX_PAGE = 100

/** The cluster's order: pinned chats first, then the later activity, then the higher id. */
private val chatOrder = compareByDescending<Chat> { it.pinned }.thenByDescending { it.activeMillis }.thenByDescending { it.conversation }

/**
 * What a [ChatList] shows.
 *
 * @property chats The top of the list, without gaps.
 * @property totals The unread messages of all chats, including those that are not loaded.
 * @property more Whether [ChatList.loadMore] has anything to load.
 * @property current False while the list comes from the store, or the client has no node.
 * @property error Why the list is no longer kept current.
 */
public data class ChatListState(
    val chats: List<Chat> = emptyList(),
    val totals: Totals = Totals.getDefaultInstance(),
    val more: Boolean = false,
    val current: Boolean = false,
    val error: QuorateException? = null,
)

/** The user's chats, in order and current, until it is closed. */
public class ChatList(private val client: Client, private val pageSize: Int = 50) : Closeable {
    init {
        require(pageSize in 1..MAX_PAGE) { "pageSize must be 1 to $MAX_PAGE" }
    }

    /** What is known since the cluster last reset the list. */
    private class Listing(var next: String, var last: Chat?) {
        /** Null marks a chat that is gone, so that an older page does not bring it back. */
        val chats = HashMap<String, Chat?>()
        var totals: Totals = Totals.getDefaultInstance()
        var pages = 1
        var refilling = true
        var current = true
    }

    private val job = SupervisorJob(client.loop.job)
    private val scope = CoroutineScope(client.loop.scope.coroutineContext + job)
    private val shown = MutableStateFlow(ChatListState())
    private val disappearing = DueTimer(scope, { client.serverMillis }) { show(shown.value) }
    private var listing: Listing? = null
    private var wantedPages = 1

    /** The current state. */
    public val state: StateFlow<ChatListState> = shown.asStateFlow()

    init {
        job.invokeOnCompletion { shown.update { it.copy(current = false, error = client.error ?: it.error) } }
        scope.launch {
            client.records.cached(KEY) { ChatPage.parseFrom(it) }?.let { show(ChatListState(it.chatsList, it.totals)) }
            client.loop.listen(scope) { event ->
                if (event is Event.Chats) take(event.change)
                if (event is ConnectionState.Disconnected) {
                    listing?.current = false
                    shown.update { it.copy(current = false) }
                }
            }
            watch()
        }
    }

    /** Adds the next page. If the cluster resets the list meanwhile, the page comes with a later state. */
    public suspend fun loadMore(): Unit = client.loop.confined {
        val list = listing?.takeIf { it.next.isNotEmpty() } ?: return@confined
        val cursor = list.next
        wantedPages = maxOf(wantedPages, list.pages + 1)
        val page = client.call(Requests.listChats) { setAfter(cursor).setLimit(pageSize) }
        if (list.next != cursor) return@confined
        for (chat in page.chatsList) if (chat.conversation !in list.chats) list.chats[chat.conversation] = chat // events are newer than pages
        list.next = page.next
        list.last = page.chatsList.lastOrNull() ?: list.last
        list.pages++
        show(list)
    }

    /** Stops keeping it current. */
    override fun close(): Unit = job.cancel()

    private suspend fun watch() {
        val sizes = client.chatListSizes
        sizes += pageSize
        try {
            client.call(Requests.watchChats) { limit = sizes.max() } // every list gets the reset, so its page must fill the longest
            awaitCancellation()
        } catch (e: QuorateException) {
            shown.update { it.copy(error = e) }
        } finally {
            sizes -= pageSize
            client.loop.scope.launch {
                if (sizes.isEmpty()) client.loop.reporting("stop watching chats") { client.call(Requests.watchChats) { stop = true } }
            }
        }
    }

    private fun take(change: ChatsChanged) {
        if (change.reset) listing = Listing(change.next, change.chatsList.lastOrNull()).also { scope.launch { refill(it) } }
        val list = listing ?: return // the event belongs to an earlier watch
        list.current = true // a resumed watch begins without a reset
        for (chat in change.chatsList) list.chats[chat.conversation] = chat
        for (id in change.goneList) list.chats[id] = null
        if (change.hasTotals()) list.totals = change.totals
        show(list)
    }

    /** Makes the list as long as it was before a reset, so that it does not shrink under the reader. */
    private suspend fun refill(list: Listing) {
        client.loop.reporting("reload the chat list") { while (listing === list && list.next.isNotEmpty() && list.pages < wantedPages) loadMore() }
        list.refilling = false
        show(list)
    }

    private fun show(list: Listing) {
        if (list !== listing || list.refilling) return
        // A chat beyond the loaded pages waits for those before it.
        val last = list.last?.takeIf { list.next.isNotEmpty() }
        val chats = list.chats.values.filterNotNull().filter { last == null || chatOrder.compare(it, last) <= 0 }
        show(ChatListState(chats.sortedWith(chatOrder), list.totals, more = list.next.isNotEmpty(), current = list.current))
    }

    private fun show(next: ChatListState) {
        if (!job.isActive) return
        val chats = next.chats.map { if (it.last.due <= client.serverMillis) it.toBuilder().clearLast().build() else it }
        disappearing.set(chats.map { it.last }.nextDue())
        client.records.cache(KEY, ChatPage.newBuilder().addAllChats(chats.take(MAX_SAVED)).setTotals(next.totals).build())
        shown.value = next.copy(chats = chats)
    }
}
