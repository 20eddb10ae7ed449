package state

import (
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/wire"
)

// apply changes the members and their notification settings, all or nothing. It returns the combined result in done, or
// a refusal in refused.
//
// Each of the four lists in [UserChange] runs as a separate command. After the initial checks, only the first command
// that runs can be refused, because at most one of Add and Remove is set, and its command runs first. So a refusal
// leaves the state unchanged.
func (u *UserChange) apply(t *txn, h *kernel.Header, conv *conversation) (done, refused kernel.Result) {
	done = kernel.Result{Conversation: conv.id(), Timestamp: conv.info.Updated}
	if u.isEmpty() {
		return done, kernel.Result{}
	}
	if len(u.Add) > 0 && len(u.Remove) > 0 || len(u.Quiet) > 0 && len(u.Loud) > 0 {
		return done, kernel.Refuse(kernel.Invalid, "users are added or removed, not both")
	}
	for _, users := range u.lists() {
		if len(*users) == 0 {
			continue
		}
		if r := checkUsers(conv, t.Stamp, distinct(*users)); r.Refusal != kernel.None {
			return done, r
		}
	}
	for _, step := range []struct {
		users []wire.UserID
		command
	}{
		{u.Add, &AddMembers{Conversation: conv.id(), Users: u.Add}},
		{u.Remove, &RemoveMembers{Conversation: conv.id(), Users: u.Remove}},
		{u.Quiet, &Quiet{Conversation: conv.id(), Users: u.Quiet}},
		{u.Loud, &Quiet{Conversation: conv.id(), Users: u.Loud, Off: true}},
	} {
		if len(step.users) == 0 {
			continue
		}
		r := step.apply(t, h)
		if r := refusalForAll(&r, len(distinct(step.users))); r.Refusal != kernel.None {
			return done, r
		}
		done.Timestamp, done.Offset = max(done.Timestamp, r.Timestamp), max(done.Offset, r.Offset)
		done.Users = append(done.Users, r.Users...)
	}
	return done, kernel.Result{}
}

// refusalForAll examines r, the result of a command for userCount users. It returns a refusal if the command was
// refused as a whole, or if it changed none of those users and refused at least one. A user who was already in the
// requested state does not count as refused.
func refusalForAll(r *kernel.Result, userCount int) kernel.Result {
	already := func(r kernel.Refusal) bool { return r == kernel.Exists || r == kernel.NotMember }
	if r.Refusal != kernel.None && !already(r.Refusal) {
		return kernel.Refuse(r.Refusal, r.Text)
	}
	if len(r.Users) < userCount {
		return kernel.Result{}
	}
	for _, u := range r.Users {
		if !already(u.Refusal) {
			return kernel.Refuse(u.Refusal, "")
		}
	}
	return kernel.Result{}
}

// UserChange changes a conversation's members and their push notification settings. Each list holds at most 500 users.
// Users who are already in the requested state are skipped.
type UserChange struct {
	Add, Remove []wire.UserID
	Quiet, Loud []wire.UserID // the users whose push notifications are turned off (Quiet) or on (Loud)
}

func (u *UserChange) lists() []*[]wire.UserID {
	return []*[]wire.UserID{&u.Add, &u.Remove, &u.Quiet, &u.Loud}
}

func (u *UserChange) isEmpty() bool { return len(u.Add)+len(u.Remove)+len(u.Quiet)+len(u.Loud) == 0 }
