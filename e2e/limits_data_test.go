//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
)

const (
	limitsOwner    = "ann" // is in every conversation
	limitsPassword = "a long secret"
	manyObjects    = 10_000
	largestValue   = 1023 << 10
)

// seeded names the data that the cases read.
type seeded struct {
	conversation, room, service string // the first has 500 members and 1,000 of the largest messages
	group                       string // the same for the native API, with messages
	groupMessages               []string
	conversations               []string
	people, users, files        []string // ids of objects
	session                     string   // of the first user
}

func jsonOf(v any) string { return string(sure(json.Marshal(v))) }

// joined formats n things, each with its number, and puts commas between them.
func joined(n int, format string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = strings.ReplaceAll(format, "#", fmt.Sprint(i))
	}
	return strings.Join(all, ",")
}

// longIDs are ids of users of the greatest length.
func longIDs(prefix string, n int) []string {
	ids := make([]string, n)
	for i := range ids {
		ids[i] = fmt.Sprintf("%s%0*d", prefix, 64-len(prefix), i)
	}
	return ids
}

func pointers(class string, ids []string) string {
	all := make([]string, len(ids))
	for i, id := range ids {
		all[i] = fmt.Sprintf(`{"__type":"Pointer","className":%q,"objectId":%q}`, class, id)
	}
	return "[" + strings.Join(all, ",") + "]"
}

// The most expensive values: texts, and lists with the most parts. A budget refuses many requests for
// one largest object at once, so smaller ones are needed to use it up.
func largestText() string        { return `"` + strings.Repeat("a", largestValue) + `"` }
func longText() string           { return `"` + strings.Repeat("a", 127<<10) + `"` }
func denseList(bytes int) string { return "[" + joined(bytes/3, "{}") + "]" }

// inParallel is atOnce for steps that panic when they fail: the caller gets the panic.
func inParallel(n, workers int, do func(i int)) {
	var failed atomic.Pointer[any]
	atOnce(n, workers, func(i int) {
		defer func() {
			if cause := recover(); cause != nil {
				failed.Store(&cause)
			}
		}()
		do(i)
	})
	if cause := failed.Load(); cause != nil {
		panic(*cause)
	}
}

// create makes n objects, and returns their ids. A # in the body is the object's number.
func (l *limitsRun) create(path string, n int, body string) []string {
	const bytesInFlight = 512 << 10                                // on a busy machine, a longer queue makes the last requests time out
	if class, ok := strings.CutPrefix(path, "/1.1/classes/"); ok { // clients use what the master key creates
		const open = `{"create":{"*":true},"find":{"*":true},"get":{"*":true},"update":{"*":true},"delete":{"*":true}}`
		l.must(call{method: http.MethodPut, path: "/1.1/classes/_Permission/" + class, body: open, master: true})
	}
	ids := make([]string, n)
	inParallel(n, min(64, 1+bytesInFlight/len(body)), func(i int) {
		made := l.must(call{method: http.MethodPost, path: path, body: strings.ReplaceAll(body, "#", fmt.Sprint(i)), master: true})
		ids[i], _ = made["objectId"].(string)
	})
	return ids
}

func (l *limitsRun) seed() {
	l.create("/1.1/classes/Text", 210, `{"text":`+longText()+`}`)
	l.create("/1.1/classes/Lists", 30, `{"list":`+denseList(127<<10)+`}`)
	l.create("/1.1/classes/LargestText", 26, `{"text":`+largestText()+`}`)
	l.create("/1.1/classes/LargestLists", 3, `{"list":`+denseList(largestValue)+`}`)
	l.create("/1.1/classes/Numbers", 8, `{"list":[`+joined(20_000, "#")+`]}`)
	var columns []string
	for i := range 990 {
		columns = append(columns, fmt.Sprintf(`"c%d":0`, i))
	}
	l.create("/1.1/classes/Wide", 250, "{"+strings.Join(columns, ",")+"}")
	l.files = l.create("/1.1/files", 1000, `{"name":"#.png","url":"http://127.0.0.1/#.png"}`)
	l.users = l.create("/1.1/users", 1000, `{"authData":{"anonymous":{"id":"an-id-that-is-long-enough-#"}}}`)
	l.people = l.create("/1.1/classes/Person", 20, `{}`)
	for _, id := range l.people {
		l.must(call{method: http.MethodPut, path: "/1.1/classes/Person/" + id, body: `{"friends":` + pointers("Person", l.people) + `}`})
	}
	inParallel(manyObjects, 128, func(i int) {
		l.must(call{method: http.MethodPost, path: "/1.1/classes/Post", body: fmt.Sprintf(
			`{"n":%d,"title":"post %[1]d","text":%q,"author":%s,"picture":{"__type":"File","id":%q},"about":%s,"ACL":{"*":{"read":true},%q:{"write":true}}}`,
			i, strings.Repeat("some words ", 30), strings.Trim(pointers("_User", l.users[i%1000:][:1]), "[]"), l.files[i%1000], pointers("Person", l.people[i%20:][:1]), l.users[i%1000])})
	})
	l.create("/1.1/classes/Strangers", 2, `{"all":[`+joined(2000, `{"__type":"Pointer","className":"C#","objectId":"x"}`)+`]}`)
	for path, more := range map[string]string{
		"/1.1/roles": `"name":"role#"`, "/1.1/installations": `"deviceType":"android","installationId":"device#"`,
		"/1.1/users": `"authData":{"anonymous":{"id":"another-id-that-is-long-#"}}`,
	} {
		l.create(path, 15, `{`+more+`,"text":`+longText()+`}`)
	}
	l.create("/1.1/files", 15, `{"name":"#","url":"http://127.0.0.1/#","metaData":{"text":`+longText()+`}}`)
	_, l.session = l.newUser()
	l.seedConversations()
	l.seedGroup()
	l.setPushService()
}

// setPushService names a server that takes every notification: without one, pushes are refused.
func (l *limitsRun) setPushService() {
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	l.t.Cleanup(server.Close)
	file := filepath.Join(l.t.TempDir(), "webhook.json")
	if err := os.WriteFile(file, fmt.Appendf(nil, `{"url":%q,"secret":"whsec_%s="}`, server.URL, strings.Repeat("A", 43)), 0o600); err != nil {
		l.t.Fatal(err)
	}
	if _, err := l.Try(nil, "push", "set", "webhook", file); err != nil {
		l.t.Error(err)
	}
}

// newUser returns the id and the session of a user with a password.
func (l *limitsRun) newUser() (id, session string) {
	made := l.must(call{method: http.MethodPost, path: "/1.1/users", body: fmt.Sprintf(`{"username":%q,"password":%q}`, l.unique("user"), limitsPassword)})
	return made["objectId"].(string), made["sessionToken"].(string)
}

// newConversation makes one of a family of paths, with the largest columns.
func (l *limitsRun) newConversation(family string, members []string) string {
	body := map[string]any{"attr": map[string]any{"text": strings.Repeat("a", 8000), "list": json.RawMessage(denseList(8000))}}
	if family == "conversations" {
		body["m"], body["c"] = append(members, limitsOwner), limitsOwner
	}
	return l.must(call{method: http.MethodPost, path: "/1.2/rtm/" + family, body: jsonOf(body), master: true})["objectId"].(string)
}

// largestMessage takes six times its size in JSON.
func largestMessage() string { return strings.Repeat("\x01", 5000) }

func (l *limitsRun) say(family, id string) map[string]any {
	body := map[string]any{"from_client": limitsOwner, "message": largestMessage()}
	if family == "service-conversations" {
		body["to_clients"] = []string{limitsOwner}
	}
	return l.must(call{method: http.MethodPost, path: "/1.2/rtm/" + family + "/" + id + "/messages", body: jsonOf(body), master: true})
}

func (l *limitsRun) seedConversations() {
	l.conversations = make([]string, 300)
	inParallel(len(l.conversations), 16, func(i int) { l.conversations[i] = l.newConversation("conversations", nil) })
	l.conversation = l.newConversation("conversations", longIDs("m", 499))
	l.room, l.service = l.newConversation("chatrooms", nil), l.newConversation("service-conversations", nil)
	post := func(path string, body any) {
		l.must(call{method: http.MethodPost, path: "/1.2/rtm/" + path, body: jsonOf(body), master: true})
	}
	for _, one := range []string{"conversations/" + l.conversation, "chatrooms/" + l.room} {
		post(one+"/blacklists", map[string]any{"client_ids": longIDs("b", 500)})
		post(one+"/permanent-silenceds", map[string]any{"client_ids": longIDs("m", 499)})
	}
	post("conversations/"+l.conversation+"/mutes", map[string]any{"client_ids": longIDs("m", 499)})
	subscribers := append(longIDs("s", 100), limitsOwner)
	inParallel(len(subscribers), 16, func(i int) {
		post("service-conversations/"+l.service+"/subscribers", map[string]any{"client_id": subscribers[i]})
	})
	inParallel(1000, 32, func(i int) {
		l.say("conversations", l.conversation)
		if i%5 == 0 {
			l.say("chatrooms", l.room)
			l.say("service-conversations", l.service)
		}
	})
}

// native is an operation of the native API, for a user or for the app.
func native(operation, user string, body any) call {
	c := call{method: http.MethodPost, path: "/v1/" + operation, body: jsonOf(body), master: true}
	if user != "" {
		c.header = map[string]string{"X-Quorate-User": user}
	}
	return c
}

func (l *limitsRun) newGroup(members []string) string {
	body := map[string]any{
		"preset": "PRESET_PUBLIC", "members": members, "policy": map[string]any{"receipts": true, "extensions": true, "invite": "WHO_MEMBER"},
		"properties": map[string]any{"list": json.RawMessage(denseList(16_000))},
	}
	return l.must(native("create_conversation", limitsOwner, body))["id"].(string)
}

func (l *limitsRun) sayInGroup(group string) string {
	body := map[string]any{"conversation": group, "body": []byte(largestMessage()), "extensible": true, "ask_receipts": true}
	return l.must(native("send_message", limitsOwner, body))["id"].(string)
}

func (l *limitsRun) seedGroup() {
	l.group, l.groupMessages = l.newGroup(longIDs("m", 199)), make([]string, 200)
	inParallel(len(l.groupMessages), 16, func(i int) { l.groupMessages[i] = l.sayInGroup(l.group) })
	for _, id := range l.groupMessages[:50] {
		l.must(native("pin_message", limitsOwner, map[string]any{"conversation": l.group, "id": id}))
	}
	for some := range slices.Chunk(extensions(300), 20) {
		l.must(native("set_extensions", limitsOwner, map[string]any{"conversation": l.group, "id": l.groupMessages[0], "changes": some}))
	}
	for some := range slices.Chunk(longIDs("b", 500), 100) {
		l.must(native("ban", limitsOwner, map[string]any{"conversation": l.group, "users": some}))
	}
}

func extensions(n int) (all []map[string]string) {
	for _, key := range longIDs("k", n) {
		all = append(all, map[string]string{"key": key, "value": strings.Repeat("v", 500)})
	}
	return all
}
