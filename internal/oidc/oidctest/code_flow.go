package oidctest

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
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

// PostForm acts as the token endpoint. A code works once.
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
	case !known, form.Get("grant_type") != "authorization_code", form.Get("redirect_uri") != RedirectURL, encode(challenge[:]) != g.request.Get("code_challenge"):
		return http.StatusBadRequest, []byte(`{"error":"invalid_grant"}`), nil
	}
	access := rand.Text()
	p.grants.Store("Bearer "+access, change(Object{"sub": g.Subject}, g.UserInfo))
	token := g.Key.Token(g.Subject, change(Object{"nonce": g.request.Get("nonce")}, g.Claims))
	return http.StatusOK, must(json.Marshal(Object{"token_type": "Bearer", "access_token": access, "id_token": token})), nil
}
