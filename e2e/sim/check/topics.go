package check

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/e2e/sim/history"
)

// topics checks A8 for the readers of a topic, and A1 and A3 for the replies in its thread. One goroutine makes all
// these calls, so they never overlap.
func topics(x *index) {
	t := &topicCalls{index: x, sent: map[string]int{}, banned: map[string]int{}}
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op == history.OpThreadReply:
			if t.sent[e.Text] = i; e.Outcome == history.OK {
				t.stored = append(t.stored, e.Text)
			}
		case e.Op == history.OpTopicHeard:
			t.delivered(i, e)
		case e.Outcome != history.OK:
		case e.Op == history.OpTopicBan:
			t.banned[e.Text] = i
		case e.Op == history.OpThreadRead:
			t.read(i, e)
		case e.Op == history.OpThreadCount:
			if n, _ := strconv.Atoi(e.Text); n < len(t.stored) || n > len(t.sent) {
				x.report("A3", []int{i}, "the thread counts %d replies, but %d were stored and %d sent", n, len(t.stored), len(t.sent))
			}
		}
	}
}

// topicCalls holds the state accumulated from the events processed so far.
type topicCalls struct {
	*index

	sent   map[string]int // event index of each reply, whatever its outcome
	stored []string       // replies that were acknowledged
	banned map[string]int // event index of each acknowledged ban
}

func (t *topicCalls) delivered(i int, e *history.Event) {
	for text := range strings.FieldsSeq(e.Text) {
		if ban, ok := t.banned[e.Client]; ok && t.sent[text] > ban {
			t.report("A8", []int{ban, t.sent[text], i}, "%s gets %s of a topic after their ban from its community", e.Client, text)
		}
	}
}

func (t *topicCalls) read(i int, e *history.Event) {
	if ban, ok := t.banned[e.Client]; ok {
		t.report("A8", []int{ban, i}, "%s reads a topic after their ban from its community", e.Client)
	}
	texts := strings.Fields(e.Text)
	for _, text := range t.stored {
		if !slices.Contains(texts, text) {
			t.report("A1", []int{t.sent[text], i}, "the thread has lost %s", text)
		}
	}
	for at, text := range texts {
		if _, ok := t.sent[text]; !ok || slices.Index(texts, text) != at {
			t.report("A3", []int{i}, "the thread has %s more often than it was sent", text)
		}
	}
}
