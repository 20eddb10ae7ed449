package main

import (
	"context"
	"encoding/json"
	"net/http"
	"time"
)

// call runs an operation of the server API (the HTTP API for an app's back end), as a user or as the app. Unlike
// opening a client session, this does not mark the user as online.
func (a *requestFlags) call(ctx context.Context, e *env, op apiOperation, request, into any) error {
	return a.adminRequest(ctx, e, nodeRequest{method: http.MethodPost, path: "/v1/" + op.name, body: request, user: op.user, serverAPI: true}, into)
}

// apiOperation names a server API operation and the user to run it as. An empty user means the app.
type apiOperation struct{ name, user string }

// apiTime is a timestamp in a server API response: Unix milliseconds in a string.
type apiTime string

func (t apiTime) String() string {
	millis, err := json.Number(t).Int64()
	if err != nil {
		return "never"
	}
	return formatLocalTime(time.UnixMilli(millis))
}
