package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"

	"github.com/quorate/quorate/web"
	"github.com/quorate/quorate/wire"
)

// seededProperty is the profile property of users who have their sample chats. On the group's
// owner, it says that the group is complete.
const seededProperty = "has_samples"

// jsonFields is a JSON object of the server API.
type jsonFields = map[string]any

// addSamples creates the sample group, and has the demo give the samples to whoever signs in. The
// app's settings may forbid a step, so a failure is reported and stops neither a start nor a sign-in.
func (d *devCluster) addSamples(ctx context.Context, demo *web.Cluster) {
	once := func(ctx context.Context, user string, seed func(*seeder, context.Context, string)) {
		ctx, cancel := context.WithTimeout(ctx, callTimeout)
		defer cancel()
		s := &seeder{profile: d.layout.profile()}
		if !s.seeded(ctx, user) {
			seed(s, ctx, user)
			s.call(ctx, "", "set_profile", jsonFields{"user": user, "set": jsonFields{seededProperty: true}})
		}
		if s.err != nil {
			d.e.say("the sample chats of %q are incomplete: %v", user, s.err)
		}
	}
	once(ctx, sampleHatter, (*seeder).createGroup)
	demo.Users = sampleUsers()
	demo.BeforeSignIn = func(ctx context.Context, user wire.UserID) {
		if user != sampleAssistant && !slices.ContainsFunc(demo.Users, func(u web.User) bool { return u.ID == user }) {
			once(ctx, string(user), (*seeder).welcome)
		}
	}
}

// seeder writes samples through the server API, and does nothing after its first error. For a day,
// repeating a step changes nothing, so an interrupted or concurrent run leaves no duplicates.
type seeder struct {
	profile profile
	err     error
}

// seederResponse has the fields that the seeder reads from any response.
type seederResponse struct {
	ID, URL string
	FileID  string `json:"file_id"`
	Image   json.RawMessage
	People  []struct {
		Profile struct{ Properties jsonFields }
	}
}

// call runs an operation as a user, or as the app if user is empty.
func (s *seeder) call(ctx context.Context, user, operation string, body jsonFields) seederResponse {
	return s.request(ctx, operation, question{method: http.MethodPost, path: "/v1/" + operation, body: body, user: user})
}

func (s *seeder) request(ctx context.Context, what string, q question) (response seederResponse) {
	if s.err != nil {
		return response
	}
	q.serverAPI = true
	if err := s.profile.ask(ctx, q, &response); err != nil {
		s.err = fmt.Errorf("%s: %w", what, err)
	}
	return response
}

func (s *seeder) seeded(ctx context.Context, user string) bool {
	people := s.call(ctx, "", "get_people", jsonFields{"users": []string{user}}).People
	return len(people) == 1 && people[0].Profile.Properties[seededProperty] != nil
}

func (s *seeder) createGroup(ctx context.Context, owner string) {
	var members []wire.UserID
	for _, u := range append(sampleUsers(), web.User{ID: sampleAssistant, Name: "Sample Assistant"}) {
		s.call(ctx, "", "set_profile", jsonFields{"user": u.ID, "name": u.Name})
		members = append(members, u.ID)
	}
	s.call(ctx, "", "create_conversation", jsonFields{
		"id": sampleGroup, "name": "Tea party", "preset": "PRESET_WORK", "owner": owner, "members": members,
		"policy": jsonFields{"past": true, "member_limit": 10_000},
	})
	if errors.As(s.err, new(*refusedError)) {
		s.err = nil // it exists after an interrupted run; otherwise the first send fails
	}
	s.play(ctx, sampleGroup, sampleGroupChat())
}

func (s *seeder) welcome(ctx context.Context, user string) {
	for _, chat := range sampleDirectChats() {
		s.play(ctx, s.call(ctx, chat[0].from, "open_pair", jsonFields{"user": user}).ID, chat)
	}
	s.call(ctx, "", "add_members", jsonFields{"conversation": sampleGroup, "users": []string{user}})
}

func (s *seeder) play(ctx context.Context, conversation string, script []sampleMessage) {
	var previous string // the last message outside a thread
	for i, m := range script {
		fields := jsonFields{"conversation": conversation, "client_id": "sample-" + strconv.Itoa(i), "push_options": jsonFields{"disabled": true}}
		switch {
		case m.streamed:
			fields["streaming"], fields["content_type"] = true, "text/markdown"
		case m.picture != nil:
			fields["elements"] = []jsonFields{{"image": s.upload(ctx, conversation, m)}, {"text": m.text}}
		default:
			fields["elements"] = []jsonFields{{"text": m.text}}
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
		for _, r := range m.reactions {
			s.call(ctx, r.from, "react", jsonFields{"conversation": conversation, "id": id, "emoji": r.emoji})
		}
		if !m.inThread {
			previous = id
		}
	}
}

// upload stores a message's picture, and returns its Media.
func (s *seeder) upload(ctx context.Context, conversation string, m sampleMessage) json.RawMessage {
	file := s.call(ctx, m.from, "begin_upload", jsonFields{"conversation": conversation, "name": "garden.jpg", "size": len(m.picture)})
	s.request(ctx, "upload a picture", question{method: http.MethodPut, path: file.URL, body: json.RawMessage(m.picture)}) // sent as it is
	return s.call(ctx, m.from, "finish_upload", jsonFields{"conversation": conversation, "file_id": file.FileID}).Image
}
