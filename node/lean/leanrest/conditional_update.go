package leanrest

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/quorate/quorate/node/ask"
	"github.com/quorate/quorate/node/lean/leandoc"
	"github.com/quorate/quorate/node/lean/where"
	"github.com/quorate/quorate/shard/kernel"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// conditionOf returns the where condition of a write, or an empty value if there is none. A where that is present but
// empty or null is an error, because ignoring it would make the write unconditional.
func conditionOf(q *request) (json.RawMessage, error) {
	condition := strings.TrimSpace(q.parameter("where"))
	if q.query.Has("where") && (condition == "" || condition == "null") {
		return nil, badRequest(codeQuery, "where is empty: leave it out, or say what must hold")
	}
	return json.RawMessage(condition), nil
}

// maxConditionAttempts limits how often changeIfMatches tries while a conversation keeps changing between the check and
// the write.
const maxConditionAttempts = 20

// changeIfMatches calls do if the conversation matches the request's where. It uses optimistic concurrency: the shard
// returns the version that matched, and refuses the command if the version has changed since. After such a conflict,
// the condition is checked again.
func (q *request) changeIfMatches(id wire.ConversationID, do func(state.Known) (kernel.Result, error)) (kernel.Result, error) {
	condition, err := conditionOf(q)
	if err != nil {
		return kernel.Result{}, err
	}
	if len(condition) == 0 {
		return do(state.Known{})
	}
	if _, err := where.Parse(condition); err != nil {
		return kernel.Result{}, queryFailed(err)
	}
	for range maxConditionAttempts {
		a, err := q.host.Ask(q.ctx(), q.app.ID, "", string(id), &ask.Request{Holds: &ask.Holds{Conversation: id, Where: condition}})
		if err != nil {
			return kernel.Result{}, queryFailed(err)
		}
		if !a.Holds.Holds {
			return kernel.Result{}, badRequest(codeCondition, "the conversation is not as where says: nothing was changed")
		}
		if result, err := do(a.Holds.Known); err != nil || result.Refusal != kernel.Conflict {
			return result, err
		}
	}
	return kernel.Result{}, &failure{status: http.StatusServiceUnavailable, code: codeInternal, text: "the conversation changes too often: nothing was changed, ask again"}
}

// reason returns the text of an error about attributes, without the prefix that package leandoc adds.
func reason(err error) string {
	text := err.Error()
	if errors.Is(err, leandoc.ErrAttributes) {
		text = strings.TrimPrefix(text, leandoc.ErrAttributes.Error()+": ")
	}
	return text
}
