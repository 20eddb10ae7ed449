package hooks

import (
	"context"
	"slices"

	"github.com/quorate/quorate/internal/appsettings"
	"github.com/quorate/quorate/node/gate"
	"github.com/quorate/quorate/wire"
)

// hookOf returns the name of the hook to call on the app's server before an action, or "" if there is none. No hook is
// called when a user leaves a conversation.
func hookOf(a *gate.Act) string {
	switch a.Kind {
	case gate.Send:
		return "_messageReceived"
	case gate.Edit, gate.Recall:
		return "_messageUpdate"
	case gate.Start:
		return "_conversationStart"
	case gate.Add:
		return "_conversationAdd"
	case gate.Remove:
		if slices.Equal(a.Users, []wire.UserID{a.By}) {
			return ""
		}
		return "_conversationRemove"
	case gate.Update:
		return "_conversationUpdate"
	case gate.SignIn:
		return "_rtmClientSign"
	default:
		return ""
	}
}

// Waits implements [gate.Gate].
func (*Engine) Waits() bool { return true }

// Pass implements [gate.Gate].
func (e *Engine) Pass(ctx context.Context, a *gate.Act) *gate.Refusal {
	hook := hookOf(a)
	if a.By == "" || !e.has(hook) {
		return nil
	}
	check := e.checkConversation
	switch a.Kind {
	case gate.Send, gate.Edit, gate.Recall:
		check = e.checkMessage
	case gate.SignIn:
		check = e.checkLogin
	default:
	}
	ctx, cancel := context.WithTimeout(ctx, e.settings.Hooks.Patience)
	defer cancel()
	refusal, err := check(ctx, hook, a)
	if err != nil && e.settings.Hooks.Down == appsettings.HookDownRefuse {
		return &gate.Refusal{Detail: "hook failed", Later: true}
	}
	return refusal
}

// Asks reports whether the app's server has any hook that is called before an action.
func (e *Engine) Asks() bool {
	return slices.ContainsFunc([]string{
		"_messageReceived", "_messageUpdate", "_conversationStart", "_conversationAdd", "_conversationRemove", "_conversationUpdate", "_rtmClientSign",
	}, e.has)
}
