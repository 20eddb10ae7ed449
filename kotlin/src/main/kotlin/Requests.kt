package quorate.client

import quorate.v1.AcceptCall
import quorate.v1.AddFriend
import quorate.v1.AddMembers
import quorate.v1.AppendMessage
import quorate.v1.Appended
import quorate.v1.Asked
import quorate.v1.Ban
import quorate.v1.BanPage
import quorate.v1.BeginUpload
import quorate.v1.BlockConversation
import quorate.v1.BlockUsers
import quorate.v1.Call
import quorate.v1.CallList
import quorate.v1.CallStarted
import quorate.v1.CallToken
import quorate.v1.CancelCall
import quorate.v1.CancelScheduled
import quorate.v1.ChangeCounters
import quorate.v1.ChangeLabel
import quorate.v1.ChatPage
import quorate.v1.ClearHistory
import quorate.v1.ClosePoll
import quorate.v1.CloseSession
import quorate.v1.ConfigureRoom
import quorate.v1.ConversationList
import quorate.v1.ConversationPage
import quorate.v1.Counters
import quorate.v1.CreateConversation
import quorate.v1.CreateTopic
import quorate.v1.Cursors
import quorate.v1.DecideFriend
import quorate.v1.DecideJoin
import quorate.v1.DeleteTopics
import quorate.v1.DestroyConversation
import quorate.v1.DeviceList
import quorate.v1.Done
import quorate.v1.EditMessage
import quorate.v1.Element
import quorate.v1.EnterRoom
import quorate.v1.Extensions
import quorate.v1.FileLinks
import quorate.v1.FinishUpload
import quorate.v1.FollowThread
import quorate.v1.FoundGroups
import quorate.v1.FoundMembers
import quorate.v1.FoundMessages
import quorate.v1.GetCall
import quorate.v1.GetCallToken
import quorate.v1.GetConversation
import quorate.v1.GetConversations
import quorate.v1.GetCursors
import quorate.v1.GetExtensions
import quorate.v1.GetFileLinks
import quorate.v1.GetMembers
import quorate.v1.GetMerged
import quorate.v1.GetMessages
import quorate.v1.GetPeople
import quorate.v1.GetReceipts
import quorate.v1.GetRoom
import quorate.v1.GetStream
import quorate.v1.GetUnread
import quorate.v1.HideMessages
import quorate.v1.History
import quorate.v1.JoinRequestPage
import quorate.v1.KickUser
import quorate.v1.Labels
import quorate.v1.LeaveRoom
import quorate.v1.ListBans
import quorate.v1.ListCalls
import quorate.v1.ListChats
import quorate.v1.ListContacts
import quorate.v1.ListConversations
import quorate.v1.ListDevices
import quorate.v1.ListFollowedThreads
import quorate.v1.ListJoinRequests
import quorate.v1.ListLabels
import quorate.v1.ListMembers
import quorate.v1.ListMentions
import quorate.v1.ListPinned
import quorate.v1.ListReactors
import quorate.v1.ListReaders
import quorate.v1.ListScheduled
import quorate.v1.ListThreadFollowers
import quorate.v1.ListThreads
import quorate.v1.ListTopics
import quorate.v1.ListViewers
import quorate.v1.ListVoters
import quorate.v1.LogBatch
import quorate.v1.MarkAllRead
import quorate.v1.MarkRequestsRead
import quorate.v1.MarkThreadRead
import quorate.v1.MarkViewers
import quorate.v1.MemberPage
import quorate.v1.MentionPage
import quorate.v1.MessagePage
import quorate.v1.MoveCursor
import quorate.v1.Mute
import quorate.v1.OpenPair
import quorate.v1.PeoplePage
import quorate.v1.PinMessage
import quorate.v1.PrepareForward
import quorate.v1.PreparedForward
import quorate.v1.React
import quorate.v1.ReadLog
import quorate.v1.RecallMessage
import quorate.v1.Receipts
import quorate.v1.RefreshToken
import quorate.v1.Refreshed
import quorate.v1.RejectCall
import quorate.v1.RemoveDevice
import quorate.v1.RemoveFriends
import quorate.v1.RemoveMembers
import quorate.v1.Report
import quorate.v1.Request.OpCase
import quorate.v1.RequestJoin
import quorate.v1.RoomState
import quorate.v1.ScheduleMessage
import quorate.v1.Scheduled
import quorate.v1.ScheduledPage
import quorate.v1.SearchFriends
import quorate.v1.SearchGroups
import quorate.v1.SearchMembers
import quorate.v1.SearchMessages
import quorate.v1.SendMessage
import quorate.v1.SendReceipts
import quorate.v1.Sent
import quorate.v1.SetAttributes
import quorate.v1.SetChats
import quorate.v1.SetDevice
import quorate.v1.SetDisappearing
import quorate.v1.SetExtensions
import quorate.v1.SetForeground
import quorate.v1.SetFriend
import quorate.v1.SetMember
import quorate.v1.SetNotify
import quorate.v1.SetPolicy
import quorate.v1.SetProfile
import quorate.v1.SetQuiet
import quorate.v1.SetRole
import quorate.v1.SetStatus
import quorate.v1.SignOut
import quorate.v1.StartCall
import quorate.v1.StopMessage
import quorate.v1.StreamState
import quorate.v1.Subscribe
import quorate.v1.Subscribed
import quorate.v1.ThreadPage
import quorate.v1.TopicPage
import quorate.v1.Unreads
import quorate.v1.Unsubscribe
import quorate.v1.UpdateConversation
import quorate.v1.Upload
import quorate.v1.UserPage
import quorate.v1.ViewerPage
import quorate.v1.Vote
import quorate.v1.WatchChats
import quorate.v1.WatchMessages
import quorate.v1.WatchPeople
import quorate.v1.Conversation as ConversationInfo

/**
 * Every request of the protocol, by its name in wire/quorate.proto in camel case. The generated class of the same name documents its fields.
 *
 * ```
 * client.call(Requests.setProfile) { name = "Tom" }
 * ```
 */
public object Requests {
    public val createConversation: RequestType<CreateConversation.Builder, ConversationInfo>
        get() = RequestType(OpCase.CREATE_CONVERSATION, Order.CONVERSATION, CreateConversation.newBuilder()) { conversation }
    public val getConversation: ConversationRequest<GetConversation.Builder, ConversationInfo>
        get() = ConversationRequest(OpCase.GET_CONVERSATION, Order.FREE, GetConversation.newBuilder()) { conversation }
    public val listConversations: RequestType<ListConversations.Builder, ConversationPage>
        get() = RequestType(OpCase.LIST_CONVERSATIONS, Order.FREE, ListConversations.newBuilder()) { conversations }
    public val updateConversation: ConversationRequest<UpdateConversation.Builder, Done>
        get() = ConversationRequest(OpCase.UPDATE_CONVERSATION, Order.CONVERSATION, UpdateConversation.newBuilder()) { done }
    public val destroyConversation: ConversationRequest<DestroyConversation.Builder, Done>
        get() = ConversationRequest(OpCase.DESTROY_CONVERSATION, Order.CONVERSATION, DestroyConversation.newBuilder()) { done }
    public val addMembers: ConversationRequest<AddMembers.Builder, Done>
        get() = ConversationRequest(OpCase.ADD_MEMBERS, Order.CONVERSATION, AddMembers.newBuilder()) { done }
    public val removeMembers: ConversationRequest<RemoveMembers.Builder, Done>
        get() = ConversationRequest(OpCase.REMOVE_MEMBERS, Order.CONVERSATION, RemoveMembers.newBuilder()) { done }
    public val listMembers: ConversationRequest<ListMembers.Builder, MemberPage>
        get() = ConversationRequest(OpCase.LIST_MEMBERS, Order.FREE, ListMembers.newBuilder()) { members }
    public val setRole: ConversationRequest<SetRole.Builder, Done>
        get() = ConversationRequest(OpCase.SET_ROLE, Order.CONVERSATION, SetRole.newBuilder()) { done }
    public val sendMessage: ConversationRequest<SendMessage.Builder, Sent>
        get() = ConversationRequest(OpCase.SEND_MESSAGE, Order.CONVERSATION, SendMessage.newBuilder()) { sent }
    public val editMessage: ConversationRequest<EditMessage.Builder, Done>
        get() = ConversationRequest(OpCase.EDIT_MESSAGE, Order.CONVERSATION, EditMessage.newBuilder()) { done }
    public val recallMessage: ConversationRequest<RecallMessage.Builder, Done>
        get() = ConversationRequest(OpCase.RECALL_MESSAGE, Order.CONVERSATION, RecallMessage.newBuilder()) { done }
    public val appendMessage: ConversationRequest<AppendMessage.Builder, Appended>
        get() = ConversationRequest(OpCase.APPEND_MESSAGE, Order.CONVERSATION, AppendMessage.newBuilder()) { appended }
    public val stopMessage: ConversationRequest<StopMessage.Builder, Done>
        get() = ConversationRequest(OpCase.STOP_MESSAGE, Order.CONVERSATION, StopMessage.newBuilder()) { done }
    public val getStream: ConversationRequest<GetStream.Builder, StreamState>
        get() = ConversationRequest(OpCase.GET_STREAM, Order.FREE, GetStream.newBuilder()) { stream }
    public val history: ConversationRequest<History.Builder, MessagePage>
        get() = ConversationRequest(OpCase.HISTORY, Order.FREE, History.newBuilder()) { messages }
    public val readLog: RequestType<ReadLog.Builder, LogBatch>
        get() = RequestType(OpCase.READ_LOG, Order.FREE, ReadLog.newBuilder()) { log }
    public val moveCursor: ConversationRequest<MoveCursor.Builder, Done>
        get() = ConversationRequest(OpCase.MOVE_CURSOR, Order.FREE, MoveCursor.newBuilder()) { done }
    public val getCursors: ConversationRequest<GetCursors.Builder, Cursors>
        get() = ConversationRequest(OpCase.GET_CURSORS, Order.FREE, GetCursors.newBuilder()) { cursors }
    public val getUnread: RequestType<GetUnread.Builder, Unreads>
        get() = RequestType(OpCase.GET_UNREAD, Order.FREE, GetUnread.newBuilder()) { unreads }
    internal val subscribe: RequestType<Subscribe.Builder, Subscribed>
        get() = RequestType(OpCase.SUBSCRIBE, Order.FREE, Subscribe.newBuilder()) { subscribed }
    internal val unsubscribe: RequestType<Unsubscribe.Builder, Done>
        get() = RequestType(OpCase.UNSUBSCRIBE, Order.FREE, Unsubscribe.newBuilder()) { done }
    public val blockConversation: ConversationRequest<BlockConversation.Builder, Done>
        get() = ConversationRequest(OpCase.BLOCK_CONVERSATION, Order.USER, BlockConversation.newBuilder()) { done }
    public val enterRoom: ConversationRequest<EnterRoom.Builder, Done>
        get() = ConversationRequest(OpCase.ENTER_ROOM, Order.ROOMS, EnterRoom.newBuilder()) { done }
    public val leaveRoom: ConversationRequest<LeaveRoom.Builder, Done>
        get() = ConversationRequest(OpCase.LEAVE_ROOM, Order.ROOMS, LeaveRoom.newBuilder()) { done }
    public val configureRoom: ConversationRequest<ConfigureRoom.Builder, Done>
        get() = ConversationRequest(OpCase.CONFIGURE_ROOM, Order.CONVERSATION, ConfigureRoom.newBuilder()) { done }
    public val getRoom: ConversationRequest<GetRoom.Builder, RoomState>
        get() = ConversationRequest(OpCase.GET_ROOM, Order.FREE, GetRoom.newBuilder()) { room }
    public val setAttributes: ConversationRequest<SetAttributes.Builder, Done>
        get() = ConversationRequest(OpCase.SET_ATTRIBUTES, Order.CONVERSATION, SetAttributes.newBuilder()) { done }
    public val changeCounters: ConversationRequest<ChangeCounters.Builder, Counters>
        get() = ConversationRequest(OpCase.CHANGE_COUNTERS, Order.CONVERSATION, ChangeCounters.newBuilder()) { counters }
    public val listViewers: ConversationRequest<ListViewers.Builder, ViewerPage>
        get() = ConversationRequest(OpCase.LIST_VIEWERS, Order.FREE, ListViewers.newBuilder()) { viewers }
    public val markViewers: ConversationRequest<MarkViewers.Builder, Done>
        get() = ConversationRequest(OpCase.MARK_VIEWERS, Order.ROOMS, MarkViewers.newBuilder()) { done }
    public val mute: ConversationRequest<Mute.Builder, Done>
        get() = ConversationRequest(OpCase.MUTE, Order.CONVERSATION, Mute.newBuilder()) { done }
    internal val closeSession: RequestType<CloseSession.Builder, Done>
        get() = RequestType(OpCase.CLOSE_SESSION, Order.FREE, CloseSession.newBuilder()) { done }
    public val setDevice: RequestType<SetDevice.Builder, Done>
        get() = RequestType(OpCase.SET_DEVICE, Order.DEVICES, SetDevice.newBuilder()) { done }
    public val removeDevice: RequestType<RemoveDevice.Builder, Done>
        get() = RequestType(OpCase.REMOVE_DEVICE, Order.DEVICES, RemoveDevice.newBuilder()) { done }
    public val setQuiet: ConversationRequest<SetQuiet.Builder, Done>
        get() = ConversationRequest(OpCase.SET_QUIET, Order.CONVERSATION, SetQuiet.newBuilder()) { done }
    public val getConversations: RequestType<GetConversations.Builder, ConversationList>
        get() = RequestType(OpCase.GET_CONVERSATIONS, Order.FREE, GetConversations.newBuilder()) { conversationList }
    public val setPolicy: ConversationRequest<SetPolicy.Builder, Done>
        get() = ConversationRequest(OpCase.SET_POLICY, Order.CONVERSATION, SetPolicy.newBuilder()) { done }
    public val requestJoin: ConversationRequest<RequestJoin.Builder, Asked>
        get() = ConversationRequest(OpCase.REQUEST_JOIN, Order.CONVERSATION, RequestJoin.newBuilder()) { asked }
    public val decideJoin: ConversationRequest<DecideJoin.Builder, Done>
        get() = ConversationRequest(OpCase.DECIDE_JOIN, Order.CONVERSATION, DecideJoin.newBuilder()) { done }
    public val listJoinRequests: ConversationRequest<ListJoinRequests.Builder, JoinRequestPage>
        get() = ConversationRequest(OpCase.LIST_JOIN_REQUESTS, Order.FREE, ListJoinRequests.newBuilder()) { joinRequests }
    public val markRequestsRead: RequestType<MarkRequestsRead.Builder, Done>
        get() = RequestType(OpCase.MARK_REQUESTS_READ, Order.USER, MarkRequestsRead.newBuilder()) { done }
    public val ban: ConversationRequest<Ban.Builder, Done>
        get() = ConversationRequest(OpCase.BAN, Order.CONVERSATION, Ban.newBuilder()) { done }
    public val listBans: ConversationRequest<ListBans.Builder, BanPage>
        get() = ConversationRequest(OpCase.LIST_BANS, Order.FREE, ListBans.newBuilder()) { bans }
    public val setMember: ConversationRequest<SetMember.Builder, Done>
        get() = ConversationRequest(OpCase.SET_MEMBER, Order.CONVERSATION, SetMember.newBuilder()) { done }
    public val getMembers: ConversationRequest<GetMembers.Builder, MemberPage>
        get() = ConversationRequest(OpCase.GET_MEMBERS, Order.FREE, GetMembers.newBuilder()) { members }
    public val getMessages: ConversationRequest<GetMessages.Builder, MessagePage>
        get() = ConversationRequest(OpCase.GET_MESSAGES, Order.FREE, GetMessages.newBuilder()) { messages }
    public val react: ConversationRequest<React.Builder, Done>
        get() = ConversationRequest(OpCase.REACT, Order.CONVERSATION, React.newBuilder()) { done }
    public val listReactors: ConversationRequest<ListReactors.Builder, UserPage>
        get() = ConversationRequest(OpCase.LIST_REACTORS, Order.FREE, ListReactors.newBuilder()) { users }
    public val setExtensions: ConversationRequest<SetExtensions.Builder, Extensions>
        get() = ConversationRequest(OpCase.SET_EXTENSIONS, Order.CONVERSATION, SetExtensions.newBuilder()) { extensions }
    public val getExtensions: ConversationRequest<GetExtensions.Builder, Extensions>
        get() = ConversationRequest(OpCase.GET_EXTENSIONS, Order.FREE, GetExtensions.newBuilder()) { extensions }
    public val sendReceipts: ConversationRequest<SendReceipts.Builder, Done>
        get() = ConversationRequest(OpCase.SEND_RECEIPTS, Order.FREE, SendReceipts.newBuilder()) { done }
    public val getReceipts: ConversationRequest<GetReceipts.Builder, Receipts>
        get() = ConversationRequest(OpCase.GET_RECEIPTS, Order.FREE, GetReceipts.newBuilder()) { receipts }
    public val listReaders: ConversationRequest<ListReaders.Builder, UserPage>
        get() = ConversationRequest(OpCase.LIST_READERS, Order.FREE, ListReaders.newBuilder()) { users }
    public val pinMessage: ConversationRequest<PinMessage.Builder, Done>
        get() = ConversationRequest(OpCase.PIN_MESSAGE, Order.CONVERSATION, PinMessage.newBuilder()) { done }
    public val listPinned: ConversationRequest<ListPinned.Builder, MessagePage>
        get() = ConversationRequest(OpCase.LIST_PINNED, Order.FREE, ListPinned.newBuilder()) { messages }
    public val listThreads: ConversationRequest<ListThreads.Builder, ThreadPage>
        get() = ConversationRequest(OpCase.LIST_THREADS, Order.FREE, ListThreads.newBuilder()) { threads }
    public val followThread: ConversationRequest<FollowThread.Builder, Done>
        get() = ConversationRequest(OpCase.FOLLOW_THREAD, Order.CONVERSATION, FollowThread.newBuilder()) { done }
    public val markThreadRead: ConversationRequest<MarkThreadRead.Builder, Done>
        get() = ConversationRequest(OpCase.MARK_THREAD_READ, Order.CONVERSATION, MarkThreadRead.newBuilder()) { done }
    public val listThreadFollowers: ConversationRequest<ListThreadFollowers.Builder, UserPage>
        get() = ConversationRequest(OpCase.LIST_THREAD_FOLLOWERS, Order.FREE, ListThreadFollowers.newBuilder()) { users }
    public val createTopic: ConversationRequest<CreateTopic.Builder, ConversationInfo>
        get() = ConversationRequest(OpCase.CREATE_TOPIC, Order.CONVERSATION, CreateTopic.newBuilder()) { conversation }
    public val deleteTopics: ConversationRequest<DeleteTopics.Builder, Done>
        get() = ConversationRequest(OpCase.DELETE_TOPICS, Order.CONVERSATION, DeleteTopics.newBuilder()) { done }
    public val listTopics: ConversationRequest<ListTopics.Builder, TopicPage>
        get() = ConversationRequest(OpCase.LIST_TOPICS, Order.FREE, ListTopics.newBuilder()) { topics }
    public val prepareForward: ConversationRequest<PrepareForward.Builder, PreparedForward>
        get() = ConversationRequest(OpCase.PREPARE_FORWARD, Order.FREE, PrepareForward.newBuilder()) { preparedForward }
    public val getMerged: ConversationRequest<GetMerged.Builder, MessagePage>
        get() = ConversationRequest(OpCase.GET_MERGED, Order.FREE, GetMerged.newBuilder()) { messages }
    public val vote: ConversationRequest<Vote.Builder, Done>
        get() = ConversationRequest(OpCase.VOTE, Order.CONVERSATION, Vote.newBuilder()) { done }
    public val closePoll: ConversationRequest<ClosePoll.Builder, Done>
        get() = ConversationRequest(OpCase.CLOSE_POLL, Order.CONVERSATION, ClosePoll.newBuilder()) { done }
    public val listVoters: ConversationRequest<ListVoters.Builder, UserPage>
        get() = ConversationRequest(OpCase.LIST_VOTERS, Order.FREE, ListVoters.newBuilder()) { users }
    public val scheduleMessage: ConversationRequest<ScheduleMessage.Builder, Scheduled>
        get() = ConversationRequest(OpCase.SCHEDULE_MESSAGE, Order.CONVERSATION, ScheduleMessage.newBuilder()) { scheduled }
    public val cancelScheduled: ConversationRequest<CancelScheduled.Builder, Done>
        get() = ConversationRequest(OpCase.CANCEL_SCHEDULED, Order.CONVERSATION, CancelScheduled.newBuilder()) { done }
    public val listScheduled: ConversationRequest<ListScheduled.Builder, ScheduledPage>
        get() = ConversationRequest(OpCase.LIST_SCHEDULED, Order.FREE, ListScheduled.newBuilder()) { scheduledPage }
    public val setDisappearing: ConversationRequest<SetDisappearing.Builder, Done>
        get() = ConversationRequest(OpCase.SET_DISAPPEARING, Order.CONVERSATION, SetDisappearing.newBuilder()) { done }
    public val searchMessages: RequestType<SearchMessages.Builder, FoundMessages>
        get() = RequestType(OpCase.SEARCH_MESSAGES, Order.FREE, SearchMessages.newBuilder()) { foundMessages }
    public val searchFriends: RequestType<SearchFriends.Builder, PeoplePage>
        get() = RequestType(OpCase.SEARCH_FRIENDS, Order.FREE, SearchFriends.newBuilder()) { people }
    public val searchGroups: RequestType<SearchGroups.Builder, FoundGroups>
        get() = RequestType(OpCase.SEARCH_GROUPS, Order.FREE, SearchGroups.newBuilder()) { foundGroups }
    public val searchMembers: RequestType<SearchMembers.Builder, FoundMembers>
        get() = RequestType(OpCase.SEARCH_MEMBERS, Order.FREE, SearchMembers.newBuilder()) { foundMembers }
    public val listChats: RequestType<ListChats.Builder, ChatPage>
        get() = RequestType(OpCase.LIST_CHATS, Order.FREE, ListChats.newBuilder()) { chats }
    public val watchChats: RequestType<WatchChats.Builder, Done>
        get() = RequestType(OpCase.WATCH_CHATS, Order.CHATS, WatchChats.newBuilder()) { done }
    internal val watchMessages: RequestType<WatchMessages.Builder, Done>
        get() = RequestType(OpCase.WATCH_MESSAGES, Order.FREE, WatchMessages.newBuilder()) { done }
    public val setChats: RequestType<SetChats.Builder, Done>
        get() = RequestType(OpCase.SET_CHATS, Order.USER, SetChats.newBuilder()) { done }
    public val setNotify: RequestType<SetNotify.Builder, Done>
        get() = RequestType(OpCase.SET_NOTIFY, Order.USER, SetNotify.newBuilder()) { done }
    public val hideMessages: ConversationRequest<HideMessages.Builder, Done>
        get() = ConversationRequest(OpCase.HIDE_MESSAGES, Order.CONVERSATION, HideMessages.newBuilder()) { done }
    public val clearHistory: ConversationRequest<ClearHistory.Builder, Done>
        get() = ConversationRequest(OpCase.CLEAR_HISTORY, Order.CONVERSATION, ClearHistory.newBuilder()) { done }
    public val listFollowedThreads: RequestType<ListFollowedThreads.Builder, ThreadPage>
        get() = RequestType(OpCase.LIST_FOLLOWED_THREADS, Order.FREE, ListFollowedThreads.newBuilder()) { threads }
    public val listMentions: RequestType<ListMentions.Builder, MentionPage>
        get() = RequestType(OpCase.LIST_MENTIONS, Order.FREE, ListMentions.newBuilder()) { mentions }
    public val markAllRead: RequestType<MarkAllRead.Builder, Done>
        get() = RequestType(OpCase.MARK_ALL_READ, Order.USER, MarkAllRead.newBuilder()) { done }
    public val changeLabel: RequestType<ChangeLabel.Builder, Done>
        get() = RequestType(OpCase.CHANGE_LABEL, Order.USER, ChangeLabel.newBuilder()) { done }
    public val listLabels: RequestType<ListLabels.Builder, Labels>
        get() = RequestType(OpCase.LIST_LABELS, Order.FREE, ListLabels.newBuilder()) { labels }
    public val setProfile: RequestType<SetProfile.Builder, Done>
        get() = RequestType(OpCase.SET_PROFILE, Order.USER, SetProfile.newBuilder()) { done }
    public val getPeople: RequestType<GetPeople.Builder, PeoplePage>
        get() = RequestType(OpCase.GET_PEOPLE, Order.FREE, GetPeople.newBuilder()) { people }
    public val watchPeople: RequestType<WatchPeople.Builder, Done>
        get() = RequestType(OpCase.WATCH_PEOPLE, Order.PEOPLE, WatchPeople.newBuilder()) { done }
    public val setStatus: RequestType<SetStatus.Builder, Done>
        get() = RequestType(OpCase.SET_STATUS, Order.USER, SetStatus.newBuilder()) { done }
    public val openPair: RequestType<OpenPair.Builder, ConversationInfo>
        get() = RequestType(OpCase.OPEN_PAIR, Order.FREE, OpenPair.newBuilder()) { conversation }
    public val addFriend: RequestType<AddFriend.Builder, Asked>
        get() = RequestType(OpCase.ADD_FRIEND, Order.USER, AddFriend.newBuilder()) { asked }
    public val decideFriend: RequestType<DecideFriend.Builder, Done>
        get() = RequestType(OpCase.DECIDE_FRIEND, Order.USER, DecideFriend.newBuilder()) { done }
    public val removeFriends: RequestType<RemoveFriends.Builder, Done>
        get() = RequestType(OpCase.REMOVE_FRIENDS, Order.USER, RemoveFriends.newBuilder()) { done }
    public val blockUsers: RequestType<BlockUsers.Builder, Done>
        get() = RequestType(OpCase.BLOCK_USERS, Order.USER, BlockUsers.newBuilder()) { done }
    public val setFriend: RequestType<SetFriend.Builder, Done>
        get() = RequestType(OpCase.SET_FRIEND, Order.USER, SetFriend.newBuilder()) { done }
    public val listContacts: RequestType<ListContacts.Builder, PeoplePage>
        get() = RequestType(OpCase.LIST_CONTACTS, Order.FREE, ListContacts.newBuilder()) { people }
    public val kickUser: RequestType<KickUser.Builder, Done>
        get() = RequestType(OpCase.KICK_USER, Order.USER, KickUser.newBuilder()) { done }
    public val report: ConversationRequest<Report.Builder, Done>
        get() = ConversationRequest(OpCase.REPORT, Order.FREE, Report.newBuilder()) { done }
    public val startCall: ConversationRequest<StartCall.Builder, CallStarted>
        get() = ConversationRequest(OpCase.START_CALL, Order.CONVERSATION, StartCall.newBuilder()) { callStarted }
    public val acceptCall: ConversationRequest<AcceptCall.Builder, Done>
        get() = ConversationRequest(OpCase.ACCEPT_CALL, Order.CONVERSATION, AcceptCall.newBuilder()) { done }
    public val rejectCall: ConversationRequest<RejectCall.Builder, Done>
        get() = ConversationRequest(OpCase.REJECT_CALL, Order.CONVERSATION, RejectCall.newBuilder()) { done }
    public val cancelCall: ConversationRequest<CancelCall.Builder, Done>
        get() = ConversationRequest(OpCase.CANCEL_CALL, Order.CONVERSATION, CancelCall.newBuilder()) { done }
    public val getCall: ConversationRequest<GetCall.Builder, Call>
        get() = ConversationRequest(OpCase.GET_CALL, Order.FREE, GetCall.newBuilder()) { call }
    public val listCalls: ConversationRequest<ListCalls.Builder, CallList>
        get() = ConversationRequest(OpCase.LIST_CALLS, Order.FREE, ListCalls.newBuilder()) { calls }
    public val getCallToken: ConversationRequest<GetCallToken.Builder, CallToken>
        get() = ConversationRequest(OpCase.GET_CALL_TOKEN, Order.FREE, GetCallToken.newBuilder()) { callToken }
    public val listDevices: RequestType<ListDevices.Builder, DeviceList>
        get() = RequestType(OpCase.LIST_DEVICES, Order.FREE, ListDevices.newBuilder()) { devices }
    public val signOut: RequestType<SignOut.Builder, Done>
        get() = RequestType(OpCase.SIGN_OUT, Order.USER, SignOut.newBuilder()) { done }
    public val refreshToken: RequestType<RefreshToken.Builder, Refreshed>
        get() = RequestType(OpCase.REFRESH_TOKEN, Order.TOKEN, RefreshToken.newBuilder()) { refreshed }
    public val setForeground: RequestType<SetForeground.Builder, Done>
        get() = RequestType(OpCase.SET_FOREGROUND, Order.FOREGROUND, SetForeground.newBuilder()) { done }
    public val beginUpload: ConversationRequest<BeginUpload.Builder, Upload>
        get() = ConversationRequest(OpCase.BEGIN_UPLOAD, Order.FREE, BeginUpload.newBuilder()) { upload }
    public val finishUpload: ConversationRequest<FinishUpload.Builder, Element>
        get() = ConversationRequest(OpCase.FINISH_UPLOAD, Order.FREE, FinishUpload.newBuilder()) { uploaded }
    public val getFileLinks: ConversationRequest<GetFileLinks.Builder, FileLinks>
        get() = ConversationRequest(OpCase.GET_FILE_LINKS, Order.FREE, GetFileLinks.newBuilder()) { fileLinks }
}
