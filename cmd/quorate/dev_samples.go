package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/quorate/quorate/web"
	"github.com/quorate/quorate/wire"
)

// seededProperty is a property in a user's profile. It records that the user's sample chats have been created. For the
// owner of the sample group, it records that the chats shared by all users have been created, once for each language.
// Its value is
// samplesVersion. A profile with any other value is seeded again, so a data directory with an older version of the
// samples gets the current samples too.
const (
	seededProperty = "has_samples"
	samplesVersion = "2"
)

// jsonFields is a JSON object of the server API.
type jsonFields = map[string]any

// addSamples creates the shared chats, and installs a hook that creates each user's own sample chats at sign-in. The
// app's settings may forbid a step. A failure is therefore only printed, and stops neither the cluster's start nor the
// sign-in.
func (d *devCluster) addSamples(ctx context.Context, demo *web.Cluster) {
	once := func(ctx context.Context, user, property string, language sampleLanguage, seed func(*seeder, context.Context, string)) {
		ctx, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		s := &seeder{profile: d.layout.profile(), language: language}
		if !s.seeded(ctx, user, property) {
			seed(s, ctx, user)
			s.call(ctx, "", "set_profile", jsonFields{"user": user, "set": jsonFields{property: samplesVersion}})
		}
		if s.err != nil {
			d.e.say("the sample chats of %q are incomplete: %v", user, s.err)
		}
	}
	once(ctx, sampleHatter, seededProperty, sampleEnglish, (*seeder).createChats)
	demo.Users = sampleUsers()
	demo.BeforeSignIn = func(ctx context.Context, user wire.UserID) {
		if user != sampleAssistant && !slices.ContainsFunc(demo.Users, func(u web.User) bool { return u.ID == user }) {
			language := sampleEnglish
			if strings.HasPrefix(web.SignInLocale(ctx), "zh") {
				language = sampleChinese
				once(ctx, sampleHatter, language.id(seededProperty), language, (*seeder).createChats)
			}
			once(ctx, string(user), seededProperty, language, (*seeder).welcome)
		}
	}
}

// seeder creates the samples through the server API, the HTTP API for an app's back end. After its first error, its
// methods do nothing. The server deduplicates the requests for a day, so an interrupted or concurrent run leaves no
// duplicates.
type seeder struct {
	profile  profile
	language sampleLanguage
	err      error
}

// seederResponse has the fields that the seeder reads from any response.
type seederResponse struct {
	ID, URL      string
	Count        int
	FileID       string `json:"file_id"`
	Image, Audio json.RawMessage
	People       []struct {
		Profile struct{ Properties jsonFields }
	}
}

// call runs an operation as a user, or as the app if user is empty.
func (s *seeder) call(ctx context.Context, user, operation string, body jsonFields) seederResponse {
	return s.request(ctx, operation, nodeRequest{method: http.MethodPost, path: "/v1/" + operation, body: body, user: user})
}

func (s *seeder) request(ctx context.Context, what string, q nodeRequest) (response seederResponse) {
	if s.err != nil {
		return response
	}
	q.serverAPI = true
	if err := s.profile.request(ctx, q, &response); err != nil {
		s.err = fmt.Errorf("%s: %w", what, err)
	}
	return response
}

func (s *seeder) seeded(ctx context.Context, user, property string) bool {
	people := s.call(ctx, "", "get_people", jsonFields{"users": []string{user}}).People
	return len(people) == 1 && people[0].Profile.Properties[property] == samplesVersion
}

func (s *seeder) createChats(ctx context.Context, owner string) {
	faces := map[wire.UserID]string{sampleAlice: "🐇", sampleHatter: "🎩", sampleWukong: "🐒", sampleAssistant: "🤖"}
	var members []wire.UserID
	for _, u := range append(sampleUsers(), web.User{ID: sampleAssistant, Name: "Sample Assistant"}) {
		s.call(ctx, "", "set_profile", jsonFields{"user": u.ID, "name": u.Name, "avatar": sampleAvatar(faces[u.ID])})
		members = append(members, u.ID)
	}
	for _, chat := range sampleChats() {
		id := s.language.id(chat.id)
		policy := jsonFields{"past": true, "listed": chat.listed}
		fields := jsonFields{"id": id, "name": s.language.text(chat.name), "policy": policy, "properties": jsonFields{"avatar": sampleAvatar(chat.emoji)}}
		switch chat.id {
		case sampleAccount:
			fields["kind"] = "KIND_SYSTEM"
		case sampleRoom:
			fields["preset"] = chat.preset
		default:
			fields["preset"], fields["owner"], fields["members"], policy["member_limit"] = chat.preset, owner, members, 10_000
		}
		s.create(ctx, "create_conversation", fields)
		s.sendScript(ctx, id, chat.script)
		for _, topic := range chat.topics {
			fields := jsonFields{"conversation": id, "name": s.language.text(topic.name), "key": topic.name}
			if created := s.create(ctx, "create_topic", fields); created != "" {
				s.sendScript(ctx, created, topic.script)
			}
		}
	}
	s.call(ctx, "", "change_counters", jsonFields{"conversation": s.language.id(sampleRoom), "set": jsonFields{"likes": 42}})
}

// create creates a conversation or topic, and returns its id. It ignores a refusal, because the conversation might
// already exist from an interrupted run. If the refusal had another cause, the error shows up later, when the
// conversation's first message is sent.
func (s *seeder) create(ctx context.Context, operation string, fields jsonFields) (id string) {
	if s.err != nil {
		return ""
	}
	id = s.call(ctx, "", operation, fields).ID
	if errors.As(s.err, new(*refusedError)) {
		s.err = nil
	}
	return id
}

// welcome creates a new user's direct chats, and adds the user to the shared chats.
func (s *seeder) welcome(ctx context.Context, user string) {
	for _, chat := range sampleDirectChats(s.language) {
		s.sendScript(ctx, s.call(ctx, chat[0].from, "open_pair", jsonFields{"user": user}).ID, chat)
	}
	for _, id := range []string{sampleAccount, sampleCommunity, sampleGroup} {
		s.call(ctx, "", "add_members", jsonFields{"conversation": s.language.id(id), "users": []string{user}})
	}
	fields := sampleFields(s.language.id(sampleGroup), fmt.Sprintf("%.16x", sha256.Sum256([]byte(user))))
	fields["text"], fields["mentions"] = "@"+user+" "+s.language.text(sampleGreeting), []string{user}
	s.call(ctx, sampleAlice, "send_message", fields)
}

// sampleFields returns the request fields that all sample messages have. The parameter key becomes part of the
// message's client id, which the server uses to deduplicate messages. The message causes no push notification.
func sampleFields(conversation string, key any) jsonFields {
	id := fmt.Sprintf("%s%s-%v", sampleIDPrefix, samplesVersion, key)
	return jsonFields{"conversation": conversation, "client_id": id, "push_options": jsonFields{"disabled": true}}
}

// sendScript sends the messages of a sample chat, with their votes and reactions.
func (s *seeder) sendScript(ctx context.Context, conversation string, script []sampleMessage) {
	var previous string // the last message outside a thread
	for i, m := range script {
		fields := sampleFields(conversation, i)
		m.text = s.language.text(m.text)
		for j, option := range m.options {
			m.options[j] = s.language.text(option)
		}
		switch {
		case m.streamed:
			fields["streaming"], fields["content_type"] = true, "text/markdown"
		case m.options != nil:
			fields["poll"] = jsonFields{"question": m.text, "options": m.options}
		default:
			fields["elements"] = s.elements(ctx, conversation, m)
		}
		if m.inThread {
			fields["thread"] = previous
		}
		if m.quote != "" {
			fields["reply_to"], fields["quote"] = previous, m.quote
		}
		id := s.call(ctx, m.from, "send_message", fields).ID
		if m.streamed {
			s.call(ctx, m.from, "append_message", jsonFields{"conversation": conversation, "id": id, "at": 0, "text": m.text, "end": true})
		}
		if m.pinned {
			s.call(ctx, m.from, "pin_message", jsonFields{"conversation": conversation, "id": id})
		}
		for voter, option := range m.votes {
			s.call(ctx, voter, "vote", jsonFields{"conversation": conversation, "id": id, "options": []int{option}})
		}
		for _, r := range m.reactions {
			s.call(ctx, r.from, "react", jsonFields{"conversation": conversation, "id": id, "emoji": r.emoji})
		}
		if !m.inThread {
			previous = id
		}
	}
}

// elements uploads a message's files, and returns the elements of the message's content: one for each file, and one for
// the text.
func (s *seeder) elements(ctx context.Context, conversation string, m sampleMessage) (elements []jsonFields) {
	for _, f := range m.files {
		content, err := f.content()
		s.err = cmp.Or(s.err, err)
		file := s.call(ctx, m.from, "begin_upload", jsonFields{"conversation": conversation, "name": f.name, "size": len(content)})
		s.request(ctx, "upload "+f.name, nodeRequest{method: http.MethodPut, path: file.URL, body: json.RawMessage(content)}) // a RawMessage is sent unencoded
		file = s.call(ctx, m.from, "finish_upload", jsonFields{"conversation": conversation, "file_id": file.FileID})
		if file.Audio != nil {
			elements = append(elements, jsonFields{"audio": file.Audio})
		} else {
			elements = append(elements, jsonFields{"image": file.Image})
		}
	}
	if m.text != "" {
		elements = append(elements, jsonFields{"text": m.text})
	}
	return elements
}
