package state

import (
	"slices"

	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// scheduleList is one sender's scheduled messages in a conversation, while a command changes them.
type scheduleList struct {
	t      *txn
	scope  kernel.Scope
	sender wire.UserID
	all    []*Scheduled
}

func (t *txn) scheduleList(s kernel.Scope, sender wire.UserID) *scheduleList {
	return &scheduleList{t, s, sender, loadScheduled(t, s, sender)}
}

func (l *scheduleList) key(s *Scheduled) []byte {
	return l.scope.NameNumber(nil, tableScheduled, string(l.sender), s.ID)
}

func (l *scheduleList) find(id uint64) *Scheduled {
	if i := slices.IndexFunc(l.all, func(s *Scheduled) bool { return s.ID == id }); i >= 0 {
		return l.all[i]
	}
	return nil
}

func (l *scheduleList) add(s *Scheduled) {
	l.all = append(l.all, s)
	l.t.Put(l.key(s), encodeRow(s))
	l.t.SetTimer(s.due(), timerScheduled, l.key(s))
	l.setFilesExpiry(s, s.At+failedMillis)
}

// remove deletes a scheduled message. The message's files are then treated like new uploads: they expire in a day,
// unless another message uses them.
func (l *scheduleList) remove(s *Scheduled) {
	l.all = slices.DeleteFunc(l.all, func(other *Scheduled) bool { return other == s })
	l.t.Delete(l.key(s))
	l.t.ClearTimer(s.due(), timerScheduled, l.key(s))
	l.setFilesExpiry(s, l.t.Stamp+unsentMillis)
}

// setFilesExpiry sets when the message's uploaded files are deleted if they are still unsent.
func (l *scheduleList) setFilesExpiry(s *Scheduled, until int64) {
	for _, id := range s.Send.Files {
		if file := loadFile(l.t, l.scope, id); file != nil && file.Seq == 0 && !file.Dropped {
			file.Expires = until
			putFile(l.t, l.scope, id, file)
		}
	}
}

// sendOf returns the command that sends a scheduled message. If the scheduled message is a reply, and the actor can no
// longer see the original, the command sends an ordinary message without the quote.
func (l *scheduleList) sendOf(s *Scheduled) SendMessage {
	return s.resolved(func(id wire.MessageID) *Message {
		_, m, _ := findVisibleMessage(l.t, l.t.Header, s.Send.Conversation, id)
		return m
	})
}

// notify reports a change of the list to the sender's user log, to which all of the sender's devices subscribe.
func (l *scheduleList) notify() {
	if l.sender != "" {
		failed := slices.ContainsFunc(l.all, func(s *Scheduled) bool { return s.Refusal != kernel.None })
		enqueueNote(l.t, l.scope, OutboxScheduled, kernel.OutboxNote{On: failed}, l.sender)
	}
}

// applyScheduledChange records in the sender's log that their scheduled messages have changed. It reports false for a
// duplicate or outdated outbox row.
func applyScheduledChange(t *txn, o *kernel.OutboxRow) bool {
	if !t.News(&o.OutboxRef) {
		return false
	}
	t.user(o.App, o.User).appendAndWrite(t, &Entry{Kind: EntryScheduleChanged, Conversation: o.Conversation, Expired: o.On})
	return true
}

// HasFailedScheduled reports whether the entry is an [EntryScheduleChanged], and some of the user's scheduled messages
// have failed. That kind of entry uses the field Expired for this flag.
func (e *Entry) HasFailedScheduled() bool { return e.Kind == EntryScheduleChanged && e.Expired }
