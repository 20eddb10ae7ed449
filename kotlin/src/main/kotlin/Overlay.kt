package quorate.client

import quorate.client.records.ActionRecord
import quorate.v1.Chat
import quorate.v1.EditMessage
import quorate.v1.Message
import quorate.v1.Notify
import quorate.v1.React
import quorate.v1.Reacted
import quorate.v1.Reaction
import quorate.v1.Request.OpCase
import quorate.v1.SetChats

// Views and the store hold only the cluster's data, and these functions apply the user's actions on top. They change nothing that already
// reflects an action. To undo one is to leave it out.

/** Returns those of a conversation's actions that its log may lack at an offset. It has all changes of messages before one that it has. */
internal fun List<ActionRecord>.missingAt(offset: Long): List<ActionRecord> {
    val last = indexOfLast { it.isLogged(offset) }
    return filterIndexed { index, action -> index > last || !action.request.changesMessages }
}

private fun ActionRecord.isLogged(offset: Long) = request.changesMessages && done.offset in 1..offset

/** Applies an action of their conversation to messages. */
internal fun List<Message>.overlay(action: ActionRecord): List<Message> = with(action.request) {
    fun change(id: String, to: Message.() -> Message) = map { if (it.id == id && !it.recalled) it.to() else it }
    when (opCase) {
        OpCase.REACT -> change(react.id) { withReaction(react) }
        OpCase.EDIT_MESSAGE -> change(editMessage.id) { withEdit(editMessage, action.millis) }
        OpCase.RECALL_MESSAGE -> change(recallMessage.id) { asRecalled() }.withoutQuotesOf(setOfNotNull(find { it.id == recallMessage.id }?.seq))
        OpCase.HIDE_MESSAGES -> filter { it.id !in hideMessages.idsList }
        else -> this@overlay
    }
}

/** Applies actions to the chats that they name, and to the totals. */
internal fun ListTop.overlay(actions: List<ActionRecord>): ListTop {
    if (actions.isEmpty()) return this
    val byChat = actions.flatMap { action -> action.request.targets.map { it to action } }.groupBy({ it.first }, { it.second })
    val changed = chats.map { chat -> byChat[chat.conversation].orEmpty().missingAt(chat.lastOffset).fold(chat) { old, one -> old.overlay(one) } }
    fun moved(total: Long, count: Chat.() -> Long): Long {
        fun sum(all: Collection<Chat>) = all.filter { !it.archived }.sumOf { it.count() }
        return maxOf(total + sum(changed) - sum(chats), 0)
    }
    val next = totals.toBuilder()
        .setUnread(moved(totals.unread) { unread })
        .setLoud(moved(totals.loud) { if (notify == Notify.NOTIFY_ALL) unread else 0 })
        .setUnreadThreads(moved(totals.unreadThreads) { unreadThreads.toLong() })
        .setUnreadTopics(moved(totals.unreadTopics) { unreadTopics.toLong() })
    return copy(chats = changed.sortedWith(chatOrder), totals = next.build())
}

/** Whether the chats look the same without each of the actions. */
internal fun List<Chat>.reflect(actions: List<ActionRecord>): Boolean {
    val byId = associateBy { it.conversation }
    return actions.all { action -> action.request.targets.mapNotNull(byId::get).all { action.isLogged(it.lastOffset) || it.overlay(action) == it } }
}

internal fun Message.hasContentOf(edit: EditMessage): Boolean =
    (if (edit.elementsCount > 0) elementsList == edit.elementsList else body == edit.body) && (!edit.hasCustom() || custom == edit.custom)

private fun Chat.overlay(action: ActionRecord): Chat {
    if (action.done.skippedList.any { it.subject == conversation }) return this
    val request = action.request
    val chat = toBuilder()
    when (request.opCase) {
        OpCase.MOVE_CURSOR -> chat.markRead(request.moveCursor.readSeq)
        OpCase.SET_CHATS -> chat.change(request.setChats, action.millis)
        OpCase.SET_NOTIFY -> chat.setNotifyValue(request.setNotify.notifyValue).setQuietUntilMillis(request.setNotify.untilMillis)
        OpCase.ARCHIVE_CHATS -> chat.archived = !request.archiveChats.unarchive
        OpCase.REACT -> Unit
        else -> if (hasLast()) listOf(last).overlay(action).firstOrNull()?.let { chat.setLast(it) } ?: chat.clearLast()
    }
    return chat.build()
}

private fun Chat.Builder.markRead(seq: Long) {
    if (seq <= readSeq) return
    val later = mentionsList.filter { it.seq > seq }
    unread = ((if (hasLast()) last.seq else readSeq + unread) - seq).coerceIn(0, unread) // only the cluster knows which later messages count
    setReadSeq(seq).clearMentions().addAllMentions(later)
}

private fun Chat.Builder.change(to: SetChats, millis: Long) {
    if (to.hasPinned()) pinned = to.pinned
    marks = (marks or to.mark) and to.unmark.inv()
    if (!to.hasDraft() || to.draft == draft) return
    draft = to.draft
    draftMillis = if (draft.isEmpty()) 0 else millis
    activeMillis = maxOf(activeMillis, draftMillis)
}

private fun Message.withReaction(react: React): Message {
    fun plain(emoji: String) = emoji.filter { it !in '\ufe00'..'\ufe0f' } // the cluster ignores variation selectors
    val old = reactionsList.find { plain(it.emoji) == plain(react.emoji) } ?: Reaction.newBuilder().setEmoji(react.emoji).build()
    if (old.own != react.remove) return this
    val change = Reacted.newBuilder().setEmoji(old.emoji).setRemoved(react.remove).setCount(old.count + if (react.remove) -1 else 1)
    return toBuilder().react(change.build(), byUser = true).build()
}

private fun Message.withEdit(edit: EditMessage, millis: Long): Message {
    if (hasContentOf(edit)) return this
    return toBuilder().setBody(edit.body).setContentType(edit.contentType).clearElements().addAllElements(edit.elementsList)
        .clearMentions().addAllMentions(edit.mentionsList).setMentionAll(edit.mentionAll)
        .setCustom(if (edit.hasCustom()) edit.custom else custom).setEditedMillis(millis).build()
}

private fun Message.asRecalled(): Message = toBuilder().setRecalled(true).clearBody().clearElements().clearCustom().clearMentions().clearMentionAll()
    .clearReactions().clearPinned().clearStreaming().clearReply().clearPoll().clearPollResults().build()
