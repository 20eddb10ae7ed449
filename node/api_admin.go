package node

import "github.com/quorate/quorate/node/internal/admin/adminapi"

// The JSON bodies of the admin API.

// HeaderDone is the name of a response header. Its value is "no" if the node has not started to execute the request,
// or if the request has failed and is safe to repeat. The client can then retry at any node.
const HeaderDone = adminapi.HeaderDone

// The levels of a [Finding].
const (
	FindingOK      = adminapi.FindingOK
	FindingFixed   = adminapi.FindingFixed
	FindingWarning = adminapi.FindingWarning
	FindingProblem = adminapi.FindingProblem
)

// Status is the state of a cluster, as one node sees it.
type Status = adminapi.Status

// ProcessStatus is the status that one node reports. If the node does not
// respond, Up is false and Error gives the reason.
type ProcessStatus = adminapi.ProcessStatus

// MetaStatus is the state of the meta group (the Raft group that holds the cluster's metadata), as one node sees it.
type MetaStatus = adminapi.MetaStatus

// ReplicaStatus is the state of one replica of a shard.
type ReplicaStatus = adminapi.ReplicaStatus

// ShardStatus is the state of a shard and its replicas.
type ShardStatus = adminapi.ShardStatus

// Load is the load that a shard puts on its leader.
type Load = adminapi.Load

// BackupStatus is the state of a node's scheduled backups.
type BackupStatus = adminapi.BackupStatus

// AppInfo describes an app to the holder of its master key. The keys are
// returned only once, when the app is created.
type AppInfo = adminapi.AppInfo

// AppStats is an app's daily active users.
type AppStats = adminapi.AppStats

// DayStats is one day of [AppStats].
type DayStats = adminapi.DayStats

// NewApp is the request to create an app.
type NewApp = adminapi.NewApp

// AppChange is the request to change an app's settings.
type AppChange = adminapi.AppChange

// NewOperator is the request to choose the operator app, whose master key also administers the cluster.
type NewOperator = adminapi.NewOperator

// AppKey describes one key of an app.
type AppKey = adminapi.AppKey

// NewAppKey is the request to create a key.
type NewAppKey = adminapi.NewAppKey

// Invitation is the request for a join token, and the response.
type Invitation = adminapi.JoinToken

// Finding is one result of a check by "quorate doctor".
type Finding = adminapi.Finding

// Examination is both the request to run the checks of "quorate doctor" and the response with their findings.
type Examination = adminapi.Examination

// OutletInfo is the backlog of one of an app's event sinks. A sink is a receiver of events, such as a webhook.
type OutletInfo = adminapi.SinkInfo

// Letter is a dead letter: a range of a conversation's entries that could not be delivered to an event sink.
type Letter = adminapi.DeadLetter

// Letters lists an app's undelivered events.
type Letters = adminapi.DeadLetters

// LetterDecision is the request to retry or drop dead letters. Exactly one of its fields Again (retry) and Drop must be
// set.
type LetterDecision = adminapi.DeadLetterDecision

// LettersDecided is the response to a [LetterDecision].
type LettersDecided = adminapi.DeadLettersDecided

// UserInfo is the response to banning or unbanning a user.
type UserInfo = adminapi.UserInfo

// WordLists are an app's word lists, by the action taken on a matching message:
// "replace", "refuse" or "report".
type WordLists = adminapi.WordLists

// ListsChanged gives the number of words in each list that was replaced.
type ListsChanged = adminapi.ListsChanged

// ReportList is one page of message reports, with the total count.
type ReportList = adminapi.ReportList

// ReportDecision is a moderator's verdict on a reported message.
type ReportDecision = adminapi.ReportDecision

// Erased is the proof that a user or a conversation was erased.
type Erased = adminapi.Erased

// Retention is how long one conversation keeps its messages.
type Retention = adminapi.Retention

// Pushes lists the push services that an app has credentials for.
type Pushes = adminapi.PushServices

// PushTrial is the request to send a test notification to a user's devices.
type PushTrial = adminapi.PushTest

// PushTried is the response to a [PushTrial].
type PushTried = adminapi.PushTested

// MailTest is the request to send a test mail through an app's SMTP server.
type MailTest = adminapi.MailTest

// MailTested means that the SMTP server accepted the test mail.
type MailTested = adminapi.MailTested

// Memory is the memory use of a node's process right after a garbage collection.
type Memory = adminapi.Memory

// Usage reports the resources that a node's process has used since it started. A benchmark reads it before and after a
// run. Unlike [Memory], it is cheap to get.
type Usage = adminapi.Usage

// LinkFault is a peer to which a node has no direct connection.
type LinkFault = adminapi.LinkFault
