package main

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
)

type conversationPolicyCmd struct {
	asking
	ID     string   `arg:"" help:"The conversation."`
	Change []string `arg:"" optional:"" sep:"none" help:"What is to be otherwise, as NAME=VALUE."`
	JSON   bool     `name:"json" help:"Print JSON."`
}

// Help is what --help adds.
func (conversationPolicyCmd) Help() string {
	return `Who may is app, owner, manager or member. Join is anyone, invited, approval or nobody.

Examples:
  quorate conversation policy $tea
  quorate conversation policy $tea join=approval speak=manager past=false`
}

// Run changes the policy if that is wanted, and shows it.
func (c *conversationPolicyCmd) Run(ctx context.Context, e *env) error {
	change, err := policyOf(c.Change)
	if err == nil && len(change) > 0 {
		err = c.call(ctx, e, apiOperation{name: "set_policy"}, map[string]any{"conversation": c.ID, "policy": change}, &struct{}{})
	}
	var got struct{ Policy map[string]json.RawMessage }
	if err == nil {
		err = c.call(ctx, e, apiOperation{name: "get_conversation"}, map[string]string{"conversation": c.ID}, &got)
	}
	if err != nil {
		return err
	}
	if c.JSON {
		return e.printJSON(got.Policy)
	}
	w := table(e, false, "")
	for _, name := range slices.Sorted(maps.Keys(got.Policy)) {
		value := string(got.Policy[name])
		if strings.HasPrefix(value, `"`) {
			value = word(strings.Trim(value, `"`))
		}
		fmt.Fprintf(w, "%s\t%s\n", name, oneLine(value))
	}
	return w.Flush()
}

// policyOf makes the JSON of a policy of words.
func policyOf(changes []string) (map[string]any, error) {
	policy := map[string]any{}
	for _, change := range changes {
		switch name, value, ok := strings.Cut(change, "="); {
		case !ok || value == "":
			return nil, misused("%q is not NAME=VALUE, such as speak=manager", change)
		case json.Valid([]byte(value)):
			policy[name] = json.RawMessage(value)
		case name == "join":
			policy[name] = "JOIN_" + strings.ToUpper(value)
		default:
			policy[name] = "WHO_" + strings.ToUpper(value)
		}
	}
	return policy, nil
}
