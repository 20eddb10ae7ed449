// Examplebot answers the messages of its chats with a language model, and streams each answer. It works
// with any endpoint that has OpenAI's chat completions API. See docs/guides/bots.md.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/signal"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/wire"
)

func main() {
	server := flag.String("server", "ws://127.0.0.1:7400", "URL of a Quorate node")
	app := flag.String("app", "", "id of the app")
	user := flag.String("user", "bot", "the bot's user id")
	conversation := flag.String("conversation", "", "answer only in this conversation")
	position := flag.String("position", "", "file that keeps the bot's position, so that a restart misses nothing")
	endpoint := flag.String("endpoint", "", "base URL of an OpenAI-compatible API, usually ending in /v1")
	name := flag.String("model", "", "name of the model")
	flag.Parse()
	if *app == "" || *endpoint == "" || *name == "" {
		fmt.Fprintln(os.Stderr, "examplebot needs -app, -endpoint and -model. It reads QUORATE_KEY and OPENAI_API_KEY.")
		os.Exit(2)
	}
	opts := client.Options{Servers: []string{*server}, App: wire.AppID(*app), User: wire.UserID(*user), Key: os.Getenv("QUORATE_KEY")}
	err := run(opts, bot{only: wire.ConversationID(*conversation), model: model{endpoint: *endpoint, name: *name, key: os.Getenv("OPENAI_API_KEY")}}, *position)
	if !errors.Is(err, context.Canceled) {
		fmt.Fprintln(os.Stderr, "examplebot:", err)
		os.Exit(1)
	}
}

// run answers new messages until it is interrupted.
func run(opts client.Options, b bot, positionFile string) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	c, err := client.Dial(ctx, opts)
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }() // the program is exiting
	b.client, b.user = c, c.User()
	options := client.BotOptions{OnMessage: b.answer}
	if positionFile != "" {
		saved, err := os.ReadFile(positionFile)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		options.Position, options.Save = string(saved), func(position string) error {
			if err := os.WriteFile(positionFile+".new", []byte(position), 0o600); err != nil {
				return err
			}
			return os.Rename(positionFile+".new", positionFile)
		}
	}
	running, err := c.StartBot(ctx, options)
	if err != nil {
		return err
	}
	_, _ = fmt.Fprintln(os.Stdout, "listening")
	return running.Wait()
}
