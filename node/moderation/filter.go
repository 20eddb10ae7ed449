package moderation

import (
	"bytes"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/clock"
	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/gate"
	"github.com/quorate/quorate/node/words"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// CodeHidden tells SDKs of LeanMessage that words of a message were replaced, or that they are why it was
// not sent.
const CodeHidden = -4408

const (
	// listTimeout is how long a message waits for a list that the node has not read yet.
	listTimeout = 5 * time.Second
	// listPause is between two tries to read one.
	listPause = 200 * time.Millisecond
)

// Filter is the gate of an app that has word lists. Its methods may be called from any goroutine.
type Filter struct{ held }

var _ gate.NameFilter = (*Filter)(nil)

// NewFilter returns the filter of an app, which lets all pass until [Filter.Want] is called. lists is not
// called before [Filter.Pass] is.
func NewFilter(lists func() Lists, app wire.AppID) *Filter { return &Filter{newHeld(lists, app)} }

// Want says which lists are in force from now on.
func (f *Filter) Want(s appsettings.WordSettings) {
	s.Report = "" // those are told by [Watch]
	f.want(s)
}

// Waits implements [gate.Gate].
func (*Filter) Waits() bool { return true }

// Pass implements [gate.Gate].
func (f *Filter) Pass(ctx context.Context, a *gate.Act) *gate.Refusal {
	hasBody := a.Kind == gate.Send || a.Kind == gate.Edit
	hasAttributes := a.Attributes != nil && (a.Kind == gate.Start || a.Kind == gate.Update || a.Kind == gate.Name)
	if !hasBody && !hasAttributes && len(a.Names) == 0 {
		return nil
	}
	list, err := f.list(ctx)
	if err != nil {
		return &gate.Refusal{Detail: "the word list of the app cannot be read now: send it again in a moment", Later: true}
	}
	if !filterNames(list, a.Names) || hasAttributes && !filterConversationName(list, a) {
		return &gate.Refusal{Code: CodeHidden, Detail: "a name or text has a word that is not allowed here"}
	}
	if !hasBody {
		return nil
	}
	switch c := checkMessage(list, a); c.Action {
	case words.Refuse:
		return &gate.Refusal{Code: CodeHidden, Detail: "the message has a word that is not allowed here"}
	case words.Replace:
		a.Replace(c.Body, gate.Change{Code: CodeHidden, Reason: "words that are not allowed here were replaced"})
	default:
	}
	return nil
}

// Allows tells whether JSON has no word that would be replaced or refused, in any of its texts.
func (f *Filter) Allows(ctx context.Context, document []byte) (bool, error) {
	list, err := f.list(ctx)
	if err != nil {
		return false, err
	}
	whole := slices.Concat([]byte(`{"all":`), bytes.ToValidUTF8(document, []byte("\ufffd")), []byte("}")) // of a typed message only one text would count
	return list.CheckBody("", whole).Action == 0, nil
}

// check looks at a message as it is stored.
func check(list *words.List, contentType string, body []byte, mayBeStreamed bool) words.Checked {
	if mayBeStreamed {
		return list.CheckMarkdown(state.ShownType(contentType), body)
	}
	return list.CheckBody(state.ShownType(contentType), body)
}

// held is a list that a node has read, and reads anew when another one is in force.
type held struct {
	lists func() Lists
	app   wire.AppID
	turn  chan struct{} // of one who reads

	mu     sync.Mutex
	wanted appsettings.WordSettings
	have   appsettings.WordSettings // what now was made of
	now    *words.List              // nil: nothing was read yet
}

func newHeld(lists func() Lists, app wire.AppID) held {
	return held{lists: lists, app: app, turn: make(chan struct{}, 1)}
}

func (h *held) want(s appsettings.WordSettings) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.wanted = s
}

// ready returns the list that is in force; nil: it was not read yet.
func (h *held) ready() (*words.List, appsettings.WordSettings) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.have != h.wanted {
		return nil, h.wanted
	}
	return h.now, h.wanted
}

func (h *held) take(l *words.List, of appsettings.WordSettings) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.now, h.have = l, of
}

// list returns the list that is in force. The first who wants it reads it.
func (h *held) list(ctx context.Context) (*words.List, error) {
	if l, _ := h.ready(); l != nil {
		return l, nil
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	select {
	case h.turn <- struct{}{}:
		defer func() { <-h.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	for {
		l, wanted := h.ready()
		if l != nil {
			return l, nil
		}
		l, err := h.lists().read(ctx, h.app, wanted)
		if err == nil {
			h.take(l, wanted)
			continue // it may have changed meanwhile
		}
		if clock.Sleep(ctx, listPause) != nil {
			return nil, err
		}
	}
}

// ListsOf returns what the settings of an app name: the list of each action for which there is one.
func ListsOf(s appsettings.WordSettings) map[words.Action]string {
	all := map[words.Action]string{words.Replace: s.Replace, words.Refuse: s.Refuse, words.Report: s.Report}
	maps.DeleteFunc(all, func(_ words.Action, setting string) bool { return setting == "" })
	return all
}

// read makes one list of those that settings name.
func (l Lists) read(ctx context.Context, app wire.AppID, s appsettings.WordSettings) (*words.List, error) {
	var all []words.Entry
	for action, setting := range ListsOf(s) {
		list, err := l.Get(ctx, app, setting)
		if err != nil {
			return nil, err
		}
		for _, w := range list {
			all = append(all, words.Entry{Text: w, Action: action})
		}
	}
	return words.New(all)
}
