package client_test

import (
	"context"
	"crypto/x509"
	"fmt"
	"log"
	"os"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/transport"
	"github.com/quorate/quorate/wire"
)

// Connect over QUIC to nodes whose certificates come from the cluster's own
// authority, with a token that the app's server has made.
func ExampleDial_quic() {
	authority, err := os.ReadFile("ca.crt")
	if err != nil {
		log.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(authority)

	tom, err := client.Dial(context.Background(), client.Options{
		Servers: []string{"quic://chat-1.example.com:7400", "quic://chat-2.example.com:7400"},
		App:     "the app's id",
		TLS:     transport.ClientTLS(pool),
		TokenFunc: func(context.Context) (string, error) {
			return "what the app's server says", nil
		},
		Handlers: client.Handlers{
			Connected:    func(node wire.NodeID) { log.Print("on ", node) },
			Disconnected: func(err error) { log.Print("going on elsewhere: ", err) },
		},
	})
	if err != nil {
		log.Fatal(err)
	}
	defer tom.Close()
	fmt.Println("signed in as", tom.User())
}

// A bot answers in all its chats, and continues after a restart where it stopped.
func ExampleClient_Messages() {
	ctx := context.Background()
	var bot *client.Client // from Dial
	var stored string      // in a file or a database
	loadCursor, saveCursor := func() string { return stored }, func(cursor string) { stored = cursor }

	stream, err := bot.Messages(ctx, loadCursor())
	if err != nil {
		log.Fatal(err)
	}
	defer stream.Close()
	saveCursor(stream.Cursor()) // else a restart before the first batch would skip messages
	for batch, err := range stream.Batches(ctx) {
		if err != nil {
			log.Fatal(err)
		}
		for _, m := range batch.Messages {
			if text, _ := m.Text(); text == "ping" && m.From != bot.User() {
				pong := client.Draft{Body: []byte("pong"), ClientID: string(m.ID)}
				if _, err := bot.Conversation(m.Conversation).Send(ctx, pong); err != nil {
					log.Print(err)
				}
			}
		}
		saveCursor(batch.Cursor)
	}
}

// Follow every conversation that the user is in, and those he joins: the user's
// own log says which.
func ExampleClient_Subscribe() {
	ctx := context.Background()
	var tom *client.Client // from Dial
	follow := func(id wire.ConversationID, after wire.Offset) {
		// Subscribe to the conversation in a goroutine of its own.
	}

	own, err := tom.Subscribe(ctx, client.FromEnd) // first, so that nothing falls in between
	if err != nil {
		log.Fatal(err)
	}
	defer own.Close()
	for after := ""; ; {
		page, next, err := tom.Conversations(ctx, after, 100)
		if err != nil {
			log.Fatal(err)
		}
		for _, m := range page {
			follow(m.Conversation, client.FromEnd)
		}
		if after = next; next == "" {
			break
		}
	}
	for entry, err := range own.Entries(ctx) {
		switch {
		case err != nil:
			log.Fatal(err)
		case entry.Kind == client.EntryJoined:
			follow(entry.Conversation, entry.At) // from the join on
		case entry.Kind == client.EntryLeft:
			fmt.Println("left", entry.Conversation) // its subscription ends by itself
		}
	}
}

// Show what is unread, and mark it read.
func ExampleClient_Unread() {
	ctx := context.Background()
	var tom *client.Client // from Dial

	unread, err := tom.Unread(ctx, "66f0c0de0000a1b2c3d4e5f6")
	if err != nil {
		log.Fatal(err)
	}
	for _, u := range unread {
		if u.Err != nil {
			log.Print(u.Conversation, ": ", u.Err)
			continue
		}
		fmt.Println(u.Conversation, u.Count, "unread, mentioned:", u.Mentioned)
		// MarkRead waits until it is stored; Mark does not, for marking as one shows.
		if err := tom.Conversation(u.Conversation).MarkRead(ctx, u.Last); err != nil {
			log.Fatal(err)
		}
	}
}

// Keep a user's chats in their order, and show them whenever they change.
func ExampleChatList() {
	ctx := context.Background()
	var list client.ChatList
	tom, err := client.Dial(ctx, client.Options{
		Servers: []string{"ws://127.0.0.1:7400"}, App: "the app's id", User: "tom", Key: "the app's key",
		Handlers: client.Handlers{Chats: func(changed client.ChatsChanged) {
			list.Apply(changed)
			chats, totals := list.All()
			fmt.Println(len(chats), "chats,", totals.Unread, "unread")
		}},
	})
	if err != nil {
		log.Fatal(err)
	}
	defer tom.Close()
	if err := tom.Chats().Watch(ctx, 20); err != nil {
		log.Print(err)
		return
	}
	<-tom.Done()
}
