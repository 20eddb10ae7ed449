package ask

import (
	"github.com/quorate/quorate/shard/document"
	"github.com/quorate/quorate/wire"
)

// maxCounted is how many waiting objects, and dead letters, a shard counts.
const maxCounted = 100_000

// HookEvents asks for the events of an app's after-hooks that wait or were given up. It needs format
// level 10.
type HookEvents struct {
	// After has the [HookEventList.Cursor] of an earlier answer, by [HookEventList.Shard]. Then nothing is counted.
	After map[wire.Slot][]byte `json:"after,omitempty"`
}

// HookEventList is what a shard has of them.
type HookEventList struct {
	Shard   wire.Slot    `json:"shard"`   // its first slot
	Waiting int          `json:"waiting"` // objects with events
	Dead    int          `json:"dead"`    // dead letters
	Letters []HookLetter `json:"letters,omitempty"`
	Cursor  []byte       `json:"cursor,omitempty"` // of the last of Letters

	Reason string `json:"reason,omitempty"` // why events wait

	// One of the objects that wait.
	Class string `json:"class,omitempty"`
	ID    string `json:"id,omitempty"`
}

// HookLetter is a dead letter.
type HookLetter struct {
	Class  string `json:"class"`
	ID     string `json:"id"`
	Hook   string `json:"hook"`
	Number uint64 `json:"number"`
	Since  int64  `json:"since"`
	Tries  uint32 `json:"tries"`
	Reason string `json:"reason"`
}

func (q *HookEvents) answer(e executor, a *Answer) error {
	list := &HookEventList{Shard: e.st.Slots().First}
	a.HookEvents = list
	counts := len(q.After) == 0
	err := e.st.Documents.Letters(e.app, q.After[list.Shard], func(cursor []byte, l *document.Event) bool {
		if list.Dead++; len(list.Letters) < document.MaxSettled {
			list.Letters = append(list.Letters, HookLetter{l.Class, l.Object.ID, l.Hook, l.Number, l.Since, l.Tries, l.Reason})
			list.Cursor = append(list.Cursor[:0], cursor...)
		}
		return e.ctx.Err() == nil && (counts && list.Dead < maxCounted || len(list.Letters) < document.MaxSettled)
	})
	if err != nil || !counts {
		return err
	}
	if e.hooks != nil {
		list.Reason = e.hooks.Reason(e.app)
	}
	return e.st.Documents.Queues(e.app, func(key document.Key) bool {
		list.Waiting, list.Class, list.ID = list.Waiting+1, key.Class, key.ID
		return e.ctx.Err() == nil && list.Waiting < maxCounted
	})
}
