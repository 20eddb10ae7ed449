package oidctest

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"
)

// The provider's one client, whose id is [Audience].
const (
	ClientSecret = "S3CR3T +:%" // RFC 6749 has it form-encoded in the Authorization header
	RedirectURL  = "https://chat.test/console/"

	tokenURL    = Issuer + "token"
	userInfoURL = Issuer + "userinfo"
)

// Login is what the provider says about a person who logs in.
type Login struct {
	Key      *Key
	Subject  string
	Claims   Object // changes to the ID token
	UserInfo Object // changes to the response of the UserInfo endpoint

	Seconds   int64 // how long the tokens last; 0: an hour
	NoRefresh bool  // the provider issues no refresh token
	NoNewID   bool  // a refresh gives no ID token
}

type grant struct {
	Login

	request url.Values
}

// Authorize acts as the authorization endpoint of RFC 6749 and RFC 7636. It returns a code, or "" for a bad request.
func (p *Provider) Authorize(address string, login Login) string {
	q := must(url.Parse(address)).Query()
	if q.Get("response_type") != "code" || q.Get("client_id") != Audience || q.Get("redirect_uri") != RedirectURL || q.Get("code_challenge_method") != "S256" {
		return ""
	}
	code := rand.Text()
	p.grants.Store(code, grant{login, q})
	return code
}

// Change replaces what the provider says about a person from now on. A login without a key disables them.
func (p *Provider) Change(login Login) { p.people.Store(login.Subject, login) }

// PostForm acts as the token endpoint. A code works once, and so does a refresh token. As RFC 9700 recommends, the
// second use of a refresh token also revokes its successors.
func (p *Provider) PostForm(_ context.Context, address string, header http.Header, form url.Values) (status int, body []byte, err error) {
	p.Requests.Add(1)
	id, secret, basic := (&http.Request{Header: header}).BasicAuth()
	if id, secret = must(url.QueryUnescape(id)), must(url.QueryUnescape(secret)); !basic {
		id, secret = form.Get("client_id"), form.Get("client_secret")
	}
	stored, _ := p.grants.LoadAndDelete(form.Get("code"))
	g, known := stored.(grant)
	challenge := sha256.Sum256([]byte(form.Get("code_verifier")))
	switch {
	case p.Down.Load():
		return 0, nil, errors.New("connection refused")
	case address != tokenURL:
		return http.StatusNotFound, nil, nil
	case id != Audience || secret != ClientSecret:
		return http.StatusUnauthorized, must(json.Marshal(Object{"error": "invalid_client", "error_description": "wrong secret " + secret})), nil
	case form.Get("grant_type") == "refresh_token":
		status, body = p.refresh(form.Get("refresh_token"))
		return status, body, nil
	case !known, form.Get("grant_type") != "authorization_code", form.Get("redirect_uri") != RedirectURL, encode(challenge[:]) != g.request.Get("code_challenge"):
		return http.StatusBadRequest, []byte(`{"error":"invalid_grant"}`), nil
	}
	p.Change(g.Login)
	g.Claims = change(Object{"nonce": g.request.Get("nonce")}, g.Claims)
	return http.StatusOK, p.issue(g.Login, &family{subject: g.Subject}, true), nil
}

// RefreshPrefix begins every refresh token.
const RefreshPrefix = "R3FR3SH"

// family is the refresh tokens that stem from one code.
type family struct {
	subject string
	current atomic.Value // the one that works
}

func (p *Provider) refresh(token string) (status int, body []byte) {
	p.Refreshes.Add(1)
	stored, _ := p.grants.Load(token)
	if f, known := stored.(*family); known && f.current.Swap("") == token {
		if login := p.person(f.subject); login.Key != nil {
			time.Sleep(50 * time.Millisecond)
			return http.StatusOK, p.issue(login, f, !login.NoNewID)
		}
	}
	return http.StatusBadRequest, must(json.Marshal(Object{"error": "invalid_grant", "error_description": "revoked: " + token}))
}

func (p *Provider) person(subject string) Login {
	stored, _ := p.people.Load(subject)
	login, _ := stored.(Login)
	return login
}

func (p *Provider) issue(login Login, f *family, withID bool) []byte {
	seconds, access := cmp.Or(login.Seconds, 3600), rand.Text()
	p.grants.Store("Bearer "+access, login.Subject)
	tokens := Object{"token_type": "Bearer", "access_token": access, "expires_in": seconds}
	if withID {
		claims := Object{"exp": time.Now().Unix() + seconds}
		maps.Copy(claims, login.Claims)
		tokens["id_token"] = login.Key.Token(login.Subject, claims)
	}
	if !login.NoRefresh {
		refresh := RefreshPrefix + rand.Text()
		f.current.Store(refresh)
		p.grants.Store(refresh, f)
		tokens["refresh_token"] = refresh
	}
	return must(json.Marshal(tokens))
}

// userInfo returns the response of the UserInfo endpoint, or false if it refuses the access token.
func (p *Provider) userInfo(authorization string) (Object, bool) {
	stored, _ := p.grants.Load(authorization)
	subject, known := stored.(string)
	login := p.person(subject)
	return change(Object{"sub": subject}, login.UserInfo), known && login.Key != nil
}
