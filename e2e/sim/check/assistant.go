package check

import (
	"strings"

	"github.com/quorate/quorate/e2e/sim/history"
)

// assistant checks A34 for a bot that is killed repeatedly. The bot echoes each question, and each acknowledged
// question must get exactly one answer.
func assistant(x *index) {
	asked := map[string]int{}
	var acknowledged []string
	for i := range x.h.Events {
		switch e := &x.h.Events[i]; {
		case e.Op == history.OpBotAsk:
			if asked[e.Text] = i; e.Outcome == history.OK {
				acknowledged = append(acknowledged, e.Text)
			}
		case e.Op == history.OpBotAnswers && e.Outcome == history.OK:
			answered := map[string]bool{}
			for text := range strings.FieldsSeq(e.Text) {
				if _, ok := asked[text]; !ok || answered[text] {
					x.report("A34", []int{i}, "the bot's answer %s is incomplete, or is there twice", text)
				}
				answered[text] = true
			}
			for _, text := range acknowledged {
				if !answered[text] {
					x.report("A34", []int{asked[text], i}, "the bot has not answered %s", text)
				}
			}
		}
	}
}
