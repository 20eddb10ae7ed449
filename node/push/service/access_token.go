package service

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/tokencache"
)

const (
	// youngest is how old an access token must be before it is renewed because the service
	// refused it: what refuses new ones too has another reason.
	youngest = time.Minute
	// failedFor is how long nobody asks again for an access token that was refused.
	failedFor = 5 * time.Second
)

// login keeps an access token, which is renewed once for all who want it.
type login struct{ cache *tokencache.Cache[struct{}] }

// loginError carries the answer to a failed fetch through the cache.
type loginError struct{ answer *Answer }

func (e loginError) Error() string { return e.answer.Detail }

// newLogin takes a function that gets a new token and its lifetime, or says why there is none.
func newLogin(fetch func(ctx context.Context) (string, time.Duration, *Answer)) *login {
	renew := func(ctx context.Context, _ struct{}) (string, time.Duration, error) {
		var err error
		token, life, failed := fetch(ctx)
		if failed != nil {
			life, err = max(failed.After, failedFor), loginError{failed}
		}
		return token, life - min(life/10, 5*time.Minute), err
	}
	return &login{tokencache.New(renew, tokencache.Options{MinAge: youngest, SingleFlight: true})}
}

// get returns the token, or why there is none. Who waits for another one's renewal waits no
// longer than their own context.
func (l *login) get(ctx context.Context) (string, *Answer) {
	token, err := l.cache.Get(ctx, struct{}{})
	if err == nil {
		return token, nil
	}
	if failed, ok := errors.AsType[loginError](err); ok {
		return "", failed.answer
	}
	return "", new(unanswered(err))
}

// refused says that the service did not take a token, and returns whether another one is
// worth a try.
func (l *login) refused(token string) bool { return l.cache.Refused(struct{}{}, token) }

// use calls with the token, and once more with another one if the service does not take the
// first. It returns why there is no token; what the service said is the caller's to keep.
func (l *login) use(ctx context.Context, call func(token string) (taken bool)) *Answer {
	for range 2 {
		token, failed := l.get(ctx)
		if failed != nil || call(token) || !l.refused(token) {
			return failed
		}
	}
	return nil
}

// readAccess reads what OAuth answers to a request for an access token.
func readAccess(r *reply) (string, time.Duration, *Answer) {
	var access struct {
		Token   string      `json:"access_token"`
		Expires json.Number `json:"expires_in"`
		Error   code        `json:"error"`
		Text    string      `json:"error_description"`
	}
	err := json.Unmarshal(r.body, &access)
	if r.status == http.StatusOK && err == nil && access.Token != "" {
		life, _ := access.Expires.Int64() // 0 if there is none
		if life <= 0 || life > int64(longestWait/time.Second) {
			life = int64(time.Hour / time.Second)
		}
		return access.Token, time.Duration(life) * time.Second, nil
	}
	failed := &Answer{Outcome: Credentials, After: r.after, Code: detail(string(access.Error)), Detail: "no access token: " + said(strings.TrimSpace(access.Text))}
	if r.outcome() == Wait {
		failed.Outcome = Wait
	}
	return "", 0, failed
}
