package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/quorate/quorate/wire/pb"
)

type conversationPolicyCmd struct {
	requestFlags
	ID     string   `arg:"" help:"The conversation's id."`
	Change []string `arg:"" optional:"" sep:"none" help:"The fields to change, each as NAME=VALUE."`
	JSON   bool     `name:"json" help:"Print JSON."`
}

// Help returns the extended text for --help.
func (conversationPolicyCmd) Help() string {
	return `These fields give the lowest rank with the permission (member, manager, owner or app):
  invite remove speak mute ban pin mention_all destroy
  change         change the name and the properties
  recall, edit   recall or edit other users' messages
  approve        approve requests to join
  appoint        assign ranks and custom roles
  configure      change this policy

These fields are true or false:
  unread receipts extensions managers owner_leaves
  past           new members can read earlier history
  findable       non-members can read the name, properties and policy
  targets        messages can be targeted at some members

The field join is anyone, invited, approval or nobody. member_limit and recall_seconds are numbers. slow_seconds is the time between two messages of a member below manager; 0 turns slow mode off.

Examples:
  quorate conversation policy $tea
  quorate conversation policy $tea join=approval speak=manager past=false`
}

// Run applies the given changes, if any, and prints the policy.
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
	w := newTable(e, false, "")
	for _, name := range slices.Sorted(maps.Keys(got.Policy)) {
		value := string(got.Policy[name])
		if strings.HasPrefix(value, `"`) {
			value = enumLabel(strings.Trim(value, `"`))
		}
		fmt.Fprintf(w, "%s\t%s\n", name, oneLine(value))
	}
	return w.Flush()
}

// policyOf converts NAME=VALUE arguments to the JSON fields of a policy.
func policyOf(changes []string) (map[string]any, error) {
	policy := map[string]any{}
	for _, change := range changes {
		name, text, _ := strings.Cut(change, "=")
		if text == "" {
			return nil, misused("%q is not NAME=VALUE, such as speak=manager", change)
		}
		value, err := policyValue(name, text)
		if err != nil {
			return nil, err
		}
		policy[name] = value
	}
	return policy, nil
}

// policyValue converts the text for one policy field to its JSON value. It takes the field's type from the protobuf
// schema.
func policyValue(name, text string) (any, error) {
	switch f := (&pb.Policy{}).ProtoReflect().Descriptor().Fields().ByName(protoreflect.Name(name)); {
	case f == nil || name == "preset":
		return nil, misused("a policy has no field %q to change: --help lists the fields", name)
	case name == "retention_seconds": // a shorter retention deletes messages, so it has its own command, which requires confirmation
		return nil, misused(`use "quorate conversation retention" to change how long messages are kept`)
	case f.Enum() != nil:
		var words []string
		for i := 1; i < f.Enum().Values().Len(); i++ {
			value := string(f.Enum().Values().Get(i).Name())
			if words = append(words, enumLabel(value)); enumLabel(value) == text {
				return value, nil
			}
		}
		return nil, misused("%s is %q, expected one of %s", name, text, strings.Join(words, ", "))
	case !json.Valid([]byte(text)):
		kinds := map[protoreflect.Kind]string{protoreflect.BoolKind: "true or false", protoreflect.Uint32Kind: "a number"}
		return nil, misused("%s is %q, expected %s", name, text, cmp.Or(kinds[f.Kind()], "JSON"))
	default:
		return json.RawMessage(text), nil
	}
}
