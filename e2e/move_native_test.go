//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// serverAPI sends a request to the server API, and returns its response, which must contain a text.
func (o *cutover) serverAPI(want, op, format string, args ...any) (response map[string]any) {
	o.t.Helper()
	body := fmt.Sprintf(format, args...)
	r := must[*http.Request](o.t)(http.NewRequestWithContext(o.t.Context(), http.MethodPost, o.c.HTTP(0)+"/v1/"+op, strings.NewReader(body)))
	r.Header = http.Header{"X-Quorate-App": {o.c.App.ID}, "Authorization": {"Bearer " + o.c.App.MasterKey}}
	text := o.c.answerTo(r)
	if json.Unmarshal([]byte(text), &response) != nil || !strings.Contains(text, want) || want == "" && response["code"] != nil {
		o.t.Fatalf("%s %s: %s, want %q", op, body, text, want)
	}
	return response
}

// fillWithNativeRules returns an ordinary conversation. Whatever must not be exported contains "SECRET".
func fillWithNativeRules(o *cutover) (chat any) {
	send := func(id any, text, more string) any {
		return o.serverAPI("", "send_message", `{"as_user":"ann","conversation":%q,"text":%q%s}`, id, text, more)["id"]
	}
	banned := o.rest(http.MethodPost, "/1.1/users", `{"username":"SECRET","password":"x"}`)["objectId"]
	chat = o.rest(http.MethodPost, "/1.2/rtm/conversations", `{"m":["ann","bob","cat","SECRET"]}`)["objectId"]
	send(chat, "SECRET, cleared", "")
	o.serverAPI("", "clear_history", `{"as_user":"bob","conversation":%q}`, chat)
	o.serverAPI("", "hide_messages", `{"as_user":"bob","conversation":%q,"ids":[%q]}`, chat, send(chat, "SECRET, hidden", ""))
	send(chat, "reply", fmt.Sprintf(`,"thread":%q`, send(chat, "for all", "")))
	send(chat, "SECRET", `,"targets":["bob"]`)
	send(chat, "SECRET", `,"disappear_seconds":3600`)
	o.serverAPI("", "send_message", `{"as_user":"cat","conversation":%q,"text":"to be erased"}`, chat)
	o.serverAPI("", "ban", `{"conversation":%q,"users":["eve"],"seconds":3600}`, chat)
	handed := o.rest(http.MethodPost, "/1.2/rtm/conversations", `{"name":"SECRET","c":"ann","m":["ann","bob"]}`)["objectId"]
	o.serverAPI("", "set_role", `{"conversation":%q,"user":"bob","role":"ROLE_OWNER"}`, handed)
	for _, preset := range []string{"WORK", "COMMUNITY"} {
		o.serverAPI("", "create_conversation", `{"id":"SECRET-%s","preset":"PRESET_%[1]s","members":["ann"]}`, preset)
		send("SECRET-"+preset, "SECRET", "")
	}
	send(o.serverAPI("", "create_topic", `{"conversation":"SECRET-COMMUNITY","name":"a"}`)["id"], "SECRET", "")
	send(o.serverAPI("", "open_pair", `{"as_user":"ann","user":"bob"}`)["id"], "SECRET", "")
	for _, id := range []string{"shop", "SECRET-staff"} {
		o.serverAPI("", "create_conversation", `{"id":%q,"kind":"KIND_SYSTEM","members":["ann","bob","SECRET"]}`, id)
		o.serverAPI("", "send_message", `{"conversation":%q,"text":"SECRET","disappear_seconds":3600}`, id)
		o.serverAPI("", "announce", `{"account":%q,"everyone":true,"message":{"text":"news"}}`, id)
		o.serverAPI("", "announce", `{"account":%q,"users":["ann"],"message":{"text":"her order"}}`, id)
	}
	o.serverAPI("", "set_policy", `{"conversation":"SECRET-staff","policy":{"join":"JOIN_NOBODY"}}`)
	o.expect(true, "", "user", "ban", "SECRET")
	o.expect(true, "", "user", "ban", fmt.Sprint(banned), "--for=1h")
	return chat
}

func TestFetchFromAClusterWidensNothing(t *testing.T) {
	slow(t)
	c := Start(t)
	from, to := newCutover(t, c), newCutover(t, c)
	from.to, to.to = c.HTTP(0), c.HTTP(0) // other nodes learn of a new setting a moment later
	from.expect(true, "", "app", "set", "conversation.join=invited", "leanmessage.private-queries=on")
	chat := fillWithNativeRules(from)
	fetch := []string{"leancloud", "fetch", "--server", c.HTTP(0), from.dir}
	from.expect(true, "1 in messages: targeted messages", fetch...)
	from.expect(true, "", "user", "erase", "cat", "--yes")
	from.expect(true, "1 in classes/_Conversation: direct chats", fetch...)
	for _, pattern := range []string{"*.jsonl", "classes/*", "lists/*"} {
		for _, path := range must[[]string](t)(filepath.Glob(filepath.Join(from.dir, pattern))) {
			if text := string(must[[]byte](t)(os.ReadFile(path))); strings.Contains(text, "SECRET") || strings.Contains(text, "to be erased") {
				t.Errorf("%s has:\n%s", path, text)
			}
		}
	}

	to.expect(false, "app set conversation.join=invited leanmessage.private-queries=on", "app", "import", from.dir)
	to.serverAPI("not_found", "history", `{"conversation":%q}`, chat)
	to.expect(true, "", "app", "set", "conversation.join=invited", "leanmessage.private-queries=on")
	to.expect(true, "", "app", "import", from.dir)
	to.serverAPI("for all", "history", `{"as_user":"bob","conversation":%q}`, chat)
	to.serverAPI("not_member", "add_members", `{"as_user":"dan","conversation":%q,"users":["dan"]}`, chat)
	to.serverAPI("eve", "list_bans", `{"conversation":%q}`, chat)
	for user, want := range map[string]bool{"ann": true, "bob": false} {
		var seen any
		to.request(http.MethodGet, "/1.2/rtm/service-conversations/shop/subscribers/"+user+"/messages", "", &seen)
		if strings.Contains(fmt.Sprint(seen), "her order") != want {
			t.Errorf("%s reads %v", user, seen)
		}
	}
}

func TestImportOfNewlyWithheldRows(t *testing.T) {
	slow(t)
	c := Start(t)
	from, to, fresh := newCutover(t, c), newCutover(t, c), newCutover(t, c)
	for _, o := range []*cutover{from, to, fresh} {
		o.to = c.HTTP(0)
		o.expect(true, "", "app", "set", "conversation.join=invited")
	}
	var users, chats []any
	for i := range 4 {
		users = append(users, from.rest(http.MethodPost, "/1.1/users", fmt.Sprintf(`{"username":"u%d","password":"x"}`, i))["objectId"])
		chats = append(chats, from.rest(http.MethodPost, "/1.2/rtm/conversations", `{"m":["ann","bob"]}`)["objectId"])
	}
	members := fmt.Sprintf(`{"__op":"AddRelation","objects":[{"__type":"Pointer","className":"_User","objectId":%q}]}`, users[0])
	from.rest(http.MethodPost, "/1.1/roles", `{"name":"staff","ACL":{"*":{"read":true}},"users":`+members+`}`)
	from.rest(http.MethodPost, "/1.1/classes/Team", `{"players":`+members+`}`)
	from.serverAPI("", "send_message", `{"as_user":"ann","conversation":%q,"text":"hello"}`, chats[0])
	from.serverAPI("", "ban", `{"conversation":%q,"users":["eve"]}`, chats[0])
	fetch := []string{"leancloud", "fetch", "--server", c.HTTP(0), from.dir}
	from.expect(true, "", fetch...)
	to.expect(true, "", "app", "import", from.dir)

	from.expect(true, "", "user", "ban", fmt.Sprint(users[0]))
	from.serverAPI("", "set_policy", `{"conversation":%q,"policy":{"member_limit":100}}`, chats[0])
	from.rest(http.MethodDelete, fmt.Sprint("/1.2/rtm/conversations/", chats[1]), "")
	from.expect(true, "banned users", fetch...)
	fresh.expect(true, "", "app", "import", from.dir)
	for _, flags := range [][]string{nil, {"--as-of=2100-01-01T00:00:00Z"}} {
		to.expect(true, fmt.Sprint("no longer updated: conversation ", chats[0]), append([]string{"app", "import", from.dir}, flags...)...)
	}
	if err := os.RemoveAll(filepath.Join(from.dir, "earlier")); err != nil {
		t.Fatal(err)
	}
	to.expect(true, "count as withheld", "app", "import", from.dir)
	to.serverAPI("hello", "history", `{"as_user":"bob","conversation":%q}`, chats[0])
	to.serverAPI("eve", "list_bans", `{"conversation":%q}`, chats[0])
	to.serverAPI("gone", "history", `{"as_user":"bob","conversation":%q}`, chats[1])
	if left := to.find("_User", `{"username":"u0"}`); len(left) > 0 {
		t.Errorf("the banned account stays: %v", left)
	}
}
