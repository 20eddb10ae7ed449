package main

import (
	"context"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/node"
	"github.com/quorate/quorate/shard/state"
	"github.com/quorate/quorate/wire"
)

// eraseFlags holds the flags shared by the erase commands.
type eraseFlags struct {
	connection
	Yes  bool `help:"Confirm the erasure, which cannot be undone."`
	JSON bool `name:"json" help:"Print JSON."`
}

const eraseHelp = `

The command scans all rows until no match is left. Each node then rewrites its stores, which takes about as long as copying them. Existing backups are not changed: "quorate backup find" lists those that have the data. A restore repeats the erasure, in this cluster always, and in another if the location has a schedule or has received a backup since.`

func (c *eraseFlags) erase(ctx context.Context, e *env, what state.Erasure, text string) error {
	if !c.Yes {
		return misused("this permanently erases %s: add --yes to confirm", text)
	}
	p, err := c.profile()
	if err != nil {
		return err
	}
	e.say("erasing %s…", text)
	var proof node.Erased
	if err := p.request(ctx, nodeRequest{method: http.MethodPost, path: "/v1/app/erase", body: what}, &proof); err != nil {
		return err
	}
	if c.JSON {
		return e.printJSON(proof)
	}
	for _, warning := range proof.BackupWarnings {
		e.say("warning: %s", oneLine(warning))
	}
	if proof.OldNodes {
		e.say("Some nodes run an older release, which leaves quotes and uploads: erase again when all are upgraded.")
	}
	if proof.NothingFound {
		_, err = fmt.Fprintf(e.stdout, "nothing of %q was found in the %d rows of app %s: the id is wrong, or it was erased before; the stores of %s were rewritten\n",
			string(what.User)+string(what.Conversation), proof.Checked, p.App, joined(proof.Purged))
		return err
	}
	_, err = fmt.Fprintf(e.stdout, "%d rows were erased; none of the remaining %d has a trace of it; the stores of %s were rewritten\n", proof.Rows, proof.Checked, joined(proof.Purged))
	e.say(`Existing backups are not changed: "quorate backup find" lists those that have the data. A location without a schedule learns of the erasure from its next backup.`)
	return err
}

type userEraseCmd struct {
	eraseFlags
	User wire.UserID `arg:"" help:"The user's id."`
}

// Help returns the extended text for --help.
func (userEraseCmd) Help() string {
	return "Erases the user's messages, uploads, memberships, read marks, devices and reports, and the account with the same id. The app must delete the objects of its own classes itself." + eraseHelp +
		"\n\nExample: quorate user erase jerry --yes"
}

// Run erases the user.
func (c *userEraseCmd) Run(ctx context.Context, e *env) error {
	return c.erase(ctx, e, state.Erasure{User: c.User}, fmt.Sprintf("user %s and all their messages", c.User))
}

type conversationEraseCmd struct {
	eraseFlags
	ID wire.ConversationID `arg:"" help:"The conversation's id."`
}

// Help returns the extended text for --help.
func (conversationEraseCmd) Help() string {
	return "The id stays reserved, so that it is never used again." + eraseHelp + "\n\nExample: quorate conversation erase CONVERSATION --yes"
}

// Run erases the conversation.
func (c *conversationEraseCmd) Run(ctx context.Context, e *env) error {
	return c.erase(ctx, e, state.Erasure{Conversation: c.ID}, fmt.Sprintf("conversation %s and all its messages", c.ID))
}
